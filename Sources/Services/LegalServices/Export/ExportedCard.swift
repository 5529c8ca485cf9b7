import CentreState
import Contract
import Law
import NodeBase
import Records

/// Current state of a record as a new document for intake, without computed, restricted and destroyed values.
struct ExportedCard {
    let record: ReadRecord
    let opening: ReadDocument
    let resolved: CentreExport.Resolved
    let rendering: Rendering

    func json() throws(NodeError) -> JSONValue {
        let current = record.kind.datingArticles(record.computedValues, in: record.edition, isAboutPerson: false)
        // Corrections have their own id, date and official, which the history shows.
        let original = Values(
            (opening.entry.writes + opening.openedWrites).compactMap { write in
                write.value.map { FieldValue(field: write.field, value: $0) }
            })
        let members = record.kind.fields.compactMap { field -> JSONValue.Member? in
            guard Self.isWritable(field) else { return nil }
            return value(of: field, in: field.isOfAct ? original : current).map { .init(field.path, $0) }
        }
        do {
            return try Nesting.document(.object(members))
        } catch {
            throw NodeError(
                .damaged, "Record \(record.provisional(of: opening)) cannot be read.", remedy: "Run `esep node verify`."
            )
        }
    }

    private func value(of field: Field, in values: Values) -> JSONValue? {
        switch field.role {
        case .documentID: return .string(resolved.document)
        case .form: return .string(record.kind.code)
        case .sender: return .string(opening.entry.sender)
        case .act: return .string(opening.entry.act == .zero ? "ZERO" : "NEW")
        // The editions of another cluster can begin on other days.
        case .formEdition: return nil
        case .signature, .certificate: if record.documents.count > 1 { return nil }
        default: break
        }
        let stated = values[field.number].map { element($0.value, of: field) }
        guard let first = stated.first else { return nil }
        return field.isSet ? .array(stated) : resolved.references[field.number].map { .string($0) } ?? first
    }

    private func element(_ value: Value, of field: Field) -> JSONValue {
        switch value {
        case .group(let members):
            let written = members.filter { member in
                field.members.contains { $0.number == member.field && Self.isWritable($0) }
            }
            return rendering.value(.group(written), of: field)
        default: return rendering.value(value, of: field)
        }
    }

    private static func isWritable(_ field: Field) -> Bool {
        field.requirement != .computed && field.requirement != .assigned
    }
}
