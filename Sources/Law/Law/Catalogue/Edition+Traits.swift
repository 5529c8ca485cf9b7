// Marks of personal traits. Editions of earlier releases have none, and their own cards can repeat a field of the
// built-in law. So an unmarked field or code inherits the mark of its namesake there.

extension Edition {
    /// Returns how a field describes a person. A set of groups is a trait if one of its members is.
    package func trait(of field: Field) -> FieldTrait {
        if let trait = field.trait { return trait }
        let all = [BuiltInTraits.shared.fields[field.lastName] ?? .impersonal] + field.members.map(trait(of:))
        if field.path.hasPrefix("person.") || all.contains(.personal) { return .personal }
        return all.contains(.inQueries) ? .inQueries : .impersonal
    }

    /// Returns the codes that describe a person among the values of a field.
    package func traitCodes(of field: Field) -> Set<String> {
        guard let name = field.codeList else { return [] }
        return (codeList(name)?.traitCodes ?? []).union(BuiltInTraits.shared.codes[name] ?? [])
    }
}

private struct BuiltInTraits {
    static let shared = BuiltInTraits()

    /// Marks by the last name of a field's path.
    private(set) var fields: [String: FieldTrait] = [:]
    /// Marked codes by the name of their list.
    private(set) var codes: [String: Set<String>] = [:]

    private init() {
        guard let edition = (try? Catalogue.embedded())?.newest else { return }
        for field in edition.kinds.flatMap(\.fields) {
            if let trait = field.trait { fields[field.lastName] = trait }
        }
        for list in edition.codeLists { codes[list.name] = list.traitCodes }
    }
}

extension Field {
    fileprivate var lastName: String { String(path.split(separator: ".").last ?? "") }
}

extension CodeList {
    fileprivate var traitCodes: Set<String> { Set(codes.filter(\.isTrait).map(\.code)) }
}
