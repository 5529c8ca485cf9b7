import Contract
import Law

/// Words that say who or what the records of a list are about. The catalogue names the fields.
///
/// Clear values come with the list. Sealed ones are a look: a registrar's purpose follows from the page, and other
/// roles give their reasons for this list.
struct ListedCards {
    struct Line {
        var number: String
        var kind: String
        /// Clear values; nil if the list has none, so that the look must bring all values.
        var about: JSONValue?
        /// Proceeding whose state has a column of its own.
        var proceeding: String?
    }

    private let visit: Visit
    /// Values of the look by the numbers of the records.
    private var described: [String: JSONValue] = [:]
    /// Form for the reasons, or the reason why the look has failed; empty if the list needs neither.
    private(set) var note = HTML.empty

    /// Query of a list that asks for the clear values.
    static let query = ["about": "true"]

    /// Shows only the values that come with the list.
    init(_ visit: Visit) { self.visit = visit }

    /// Asks for the sealed values of the lines, if they have any and the officer may see them.
    init(_ visit: Visit, lookingAt lines: [Line]) async {
        self.visit = visit
        let asked = lines.filter { $0.about == nil || fields(of: $0.kind).contains { $0.placement != .clear } }
        let numbers = Set(asked.map(\.number)).sorted()
        guard !numbers.isEmpty, visit.may(.describeRecords) else { return }
        let query = ReadingReasons.shared.query(for: .describeRecords, visit, purpose: Self.purpose)
        if AuditedReadForm.needs(.describeRecords, visit).basis {
            note = ReasonsForm(visit: visit).folded(Self.showNames, given: query)
        }
        guard let query else { return }
        do throws(ProblemAnswer) {
            for first in stride(from: 0, to: numbers.count, by: Limits.listLines) {
                let part = numbers[first...].prefix(Limits.listLines).joined(separator: ",")
                let found: [RecordDescriptionAnswer] = try await visit.node.list(
                    .describeRecords, query: query.merging(["numbers": part]) { $1 })
                for one in found { described[one.number] = one.about }
            }
        } catch {
            note += "<div class=\"panel after\"><h2>\(visit(Self.lacksNames))</h2>\(Refusal(error, visit).reason)</div>"
        }
    }

    private func fields(of code: String) -> [Field] {
        let presentation = visit.catalogue.edition(on: visit.today).presentation
        return ClerkWords(visit).edition(of: code).kind(code).map(presentation.shown) ?? []
    }

    /// Returns the name of the person or organisation, and then the other values.
    ///
    /// - Parameter skipped: role of a field that has a column of its own.
    func words(about line: Line, without skipped: FieldRole? = nil) -> HTML {
        let values = described[line.number] ?? line.about ?? .null
        let words = FieldWords(edition: ClerkWords(visit).edition(of: line.kind), visit: visit)
        var (names, others): ([String], [HTML]) = ([], [])
        for field in fields(of: line.kind) where skipped == nil || field.role != skipped {
            guard let value = values[field.path] else { continue }
            if line.proceeding != nil, field.codeList == line.proceeding { continue }
            let text = words.text(Self.firstMembers(of: value, field), of: field)
            if [.surname, .name, .patronymic, .entityName].contains(field.role) {
                names.append(text)
            } else {
                others.append("<div><span class=\"hint\">\(words.name(field)):</span> \(text)</div>")
            }
        }
        let name: HTML = "<b>\(names.joined(separator: " "))</b>"
        return "\(name, if: !names.isEmpty)\(others)"
    }

    /// Returns the cell of a list that has no column for the kind.
    func cell(_ line: Line) -> HTML {
        "<td><div class=\"hint\">\(ClerkWords(visit).kind(line.kind))</div>\(words(about: line))</td>"
    }

    /// Shortens each element of a set to its first member, such as an article without its part.
    private static func firstMembers(of value: JSONValue, _ field: Field) -> JSONValue {
        guard case .array(let elements) = value, let first = field.members.first?.path else { return value }
        return .array(elements.map { .object([.init(first, $0[first] ?? .null)]) })
    }

    static let column = Labels(en: "Who or what", kk: "Кім немесе не туралы", ru: "О ком или о чём")
    private static let purpose = Labels(en: "Read a list", kk: "Тізімді қарау", ru: "Просмотр списка")
    private static let showNames = Labels(
        en: "Show names in this list", kk: "Тізімде аты-жөндер мен атауларды көрсету",
        ru: "Показать в списке имена и названия")
    private static let lacksNames = Labels(
        en: "The list is shown without names", kk: "Тізім аты-жөндерсіз көрсетілді", ru: "Список показан без имён")
}

extension ListedCards.Line {
    init(_ finding: FindingAnswer) { self.init(number: finding.number, kind: finding.kind) }

    init(_ discrepancy: DiscrepancyAnswer) { self.init(number: discrepancy.provisional, kind: discrepancy.kind) }

    init(_ line: RecordListAnswer.Line) {
        self.init(number: line.number ?? line.provisional, kind: line.kind, about: line.about)
    }

    init(_ line: ProceedingListAnswer.Line) {
        self.init(number: line.number ?? line.provisional, kind: line.kind, about: line.about)
        proceeding = line.proceeding
    }
}
