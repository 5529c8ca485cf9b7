import Contract
import Law

/// Values that later documents of a record have replaced.
struct ReplacedValues {
    struct Former: Hashable, Sendable {
        var value: JSONValue
        /// Time of the document that replaced the value, as the node answers it.
        var until: String
    }

    /// The newest former value of each changed field, by path.
    private(set) var last: [String: Former] = [:]
    /// Former values by place in the history, then by path.
    private(set) var byDocument: [[String: JSONValue]] = []

    /// - Parameter history: documents of the record, oldest first.
    init(_ history: [HistoryAnswer], of kind: CardKind) {
        for document in history {
            var former: [String: JSONValue] = [:]
            for member in Self.members(document.removed) + Self.members(document.replaced)
            where Self.isReplaced(member.name, kind) {
                former[member.name] = member.value
            }
            for (path, value) in former { last[path] = Former(value: value, until: document.at) }
            byDocument.append(former)
        }
    }

    /// False for sets, and for fields in which each document describes itself: their earlier values stay.
    private static func isReplaced(_ path: String, _ kind: CardKind) -> Bool {
        kind.field(path: path)?.accumulates == false
    }

    static func members(_ json: JSONValue) -> [JSONValue.Member] {
        if case .object(let members) = json { members } else { [] }
    }
}

/// Table of a record's documents: when each came, from whom, and what it changed.
struct RecordHistory {
    let words: ClerkWords
    let record: RecordAnswer
    let lines: [HistoryAnswer]

    private var visit: Visit { words.visit }

    var panel: HTML {
        guard !lines.isEmpty, let kind = words.edition(of: record.kind).kind(record.kind) else { return .empty }
        let former = ReplacedValues(lines, of: kind).byDocument
        let rows = zip(lines, former).map { row($0, changes: changes($0, $1, of: kind)) }
        let table = words.table(visit(Self.title), [Self.time, Self.act, Self.sender, Self.changes], rows)
        return "<div class=\"panel part\">\(table)</div>"
    }

    private func row(_ line: HistoryAnswer, changes: HTML) -> HTML {
        let clock: HTML = "<br><span class=\"remark warn\">\(visit(Self.suspect))</span>"
        let time: HTML = "<th scope=\"row\">\(words.time(line.at))\(clock, if: line.isClockSuspect)</th>"
        let act = visit.name(of: .act, line.act)
        let reason = line.reason.isEmpty ? "" : ": " + words.reason(line.reason, of: record.kind)
        let number: HTML = "<br><span class=\"hint\">\(line.number)</span>"
        let field = words.edition(of: record.kind).kind(record.kind)?.field(role: .official)
        let official = if case .string(let name)? = line.written[field?.path ?? ""] { name } else { "" }
        let sender: HTML =
            "<td>\(words.writer(line.sender, official))<br><span class=\"hint\">\(line.document)</span></td>"
        return "<tr>\(time)<td>\(act)\(reason)\(number)</td>\(sender)<td>\(changes)</td></tr>"
    }

    /// Returns the changed fields with the old and the new value. The first document changes nothing.
    private func changes(_ line: HistoryAnswer, _ former: [String: JSONValue], of kind: CardKind) -> HTML {
        guard line.act == "correct", let view = words.view(of: record) else { return "–" }
        let written = ReplacedValues.members(line.written).compactMap { member -> HTML? in
            guard let field = kind.field(path: member.name), !field.isOfAct else { return nil }
            let new = view.text(member.value, at: field.path)
            let before = (former[field.path].map { view.text($0, at: field.path) } ?? "–") + " → "
            let old = field.isSet ? "+ " : before
            return "<li>\(view.name(of: field.path)): \(old)\(new)</li>"
        }
        let removed = ReplacedValues.members(line.removed).map { member -> HTML in
            "<li>\(view.name(of: member.name)): \(view.text(member.value, at: member.name)) → –</li>"
        }
        return "<ul class=\"plain\">\(removed)\(written)</ul>"
    }

    private static let title = Labels(en: "History", kk: "Тарихы", ru: "История")
    private static let time = Labels(en: "Time", kk: "Уақыты", ru: "Время")
    private static let act = Labels(en: "Action", kk: "Әрекет", ru: "Действие")
    private static let sender = Labels(
        en: "Sender and document", kk: "Жіберуші және құжат", ru: "Отправитель и документ")
    private static let changes = Labels(en: "Changes", kk: "Өзгерістер", ru: "Изменения")
    private static let suspect = Labels(
        en: "The clock of the node was wrong.", kk: "Тораптың сағаты қате болған.", ru: "Часы узла шли неверно.")
}
