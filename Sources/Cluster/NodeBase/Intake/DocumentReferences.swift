package import Law
package import Records

extension CheckedDocument {
    /// Reference field that national rules check, and the record that it names.
    package struct Reference {
        package var field: FieldNumber
        package var kinds: [String]
        package var identity: RecordID
    }

    /// True if national rules check a reference field of this kind.
    var isReferring: Bool { !edition.nationPlan(of: kind.code).references.isEmpty }

    package var references: [Reference] {
        edition.nationPlan(of: kind.code).references.compactMap { field in
            // The description of the field is copied only if the card has a value there.
            guard let name = valuesByField.text(field), let slash = name.firstIndex(of: "/"),
                case .reference(let kinds)? = kind.field(field)?.type
            else { return nil }
            let identity = Drafter.identity(
                sender: String(name[..<slash]), document: String(name[slash...].dropFirst()))
            return Reference(field: field, kinds: kinds, identity: identity)
        }
    }
}
