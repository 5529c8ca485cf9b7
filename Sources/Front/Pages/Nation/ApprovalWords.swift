import Contract
import Law

/// Words for requests that need a second officer.
enum ApprovalWords {
    static func login(_ officer: String) -> String {
        officer.hasPrefix("officer:") ? String(officer.dropFirst(8)) : officer
    }

    /// Returns every member of a request or answer. The second officer is responsible for all of it, so nothing is left
    /// out.
    static func lines(_ json: JSONValue, _ visit: Visit, in group: String = "") -> [(name: String, value: String)] {
        switch json {
        case .object(let fields):
            return fields.flatMap { field in
                let name = visit.name(of: .member, field.name)
                return lines(field.value, visit, in: group.isEmpty ? name : "\(group), \(name)")
            }
        case .array(let elements):
            return elements.enumerated().flatMap { place, element in
                lines(element, visit, in: elements.count == 1 ? group : "\(group) \(place + 1)")
            }
        case .null: return []
        case .bool(let flag): return [(group, visit(Labels.word(for: flag)))]
        case .integer(let integer): return [(group, String(integer))]
        case .number(let digits): return [(group, digits)]
        case .string(let text): return text.isEmpty ? [] : [(group, value(text, visit))]
        }
    }

    /// Returns a day as people write it, and the name of a code before the code.
    private static func value(_ text: String, _ visit: Visit) -> String {
        CodeNames.known(.value, text).map { "\(visit($0)) (\(text))" } ?? LookWords(visit).day(text)
    }
}
