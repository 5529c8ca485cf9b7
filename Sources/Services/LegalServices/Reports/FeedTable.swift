import Accounts
import CentreState
import Law
import Reports
import Storage
import Vault

/// Table of a card kind in an external database, without names and without numbers of cases or acts.
struct FeedTable {
    struct Column {
        var name: String
        var type: String
        var comment: String
    }

    /// Form of a fact. A set has an array.
    struct Fact {
        var form: FeedForm
        var isSet: Bool
    }

    let kind: String
    let shortName: String
    /// Name with its schema.
    var name: String { "esep." + shortName }
    let comment: String
    /// True if the cards leave without their persons. The columns stay, so that the queries of analysts still run.
    private let isNameless: Bool
    private(set) var columns = [
        Column(name: "card", type: "bigint", comment: "Number of the card. References of other cards have it, too."),
        Column(name: "counted_on", type: "date", comment: "Day from which the card counts in report forms."),
        Column(name: "territory", type: "text", comment: "Territory for which the card counts: list region."),
        Column(name: "sender", type: "text", comment: "Agency that sent the card."),
        Column(name: "is_late", type: "boolean", comment: "True if the card came after its term."),
    ]
    /// Facts in the order of the centre's columns; nil for a fact that stays at the centre.
    private(set) var facts: [Fact?] = []

    init(_ table: FactTable, in catalogue: Catalogue) {
        kind = table.kind
        shortName = table.feedName
        let kinds = Array(catalogue.editions.compactMap { $0.kind(table.kind) }.reversed())
        comment = ([table.kind] + (kinds.first.map { [$0.labels.all] } ?? [])).joined(separator: ": ")
        isNameless = catalogue.kindsWithoutPersonsInFeed.contains(table.kind)
        for slot in table.slots {
            let path = kinds.lazy.flatMap(\.fields).first { $0.placement == .person(slot: slot) }?.path ?? ""
            let group = path.split(separator: ".").dropLast().joined(separator: ".")
            let comment = "Number of the person or organisation (\(group)): the same in all cards."
            columns.append(Column(name: "person_\(slot)", type: "bigint", comment: isNameless ? Self.empty : comment))
        }
        for column in table.columns {
            let field = kinds.lazy.compactMap { $0.field(at: column.path) }.first
            guard let field, let form = FeedForm(field) ?? form(ofText: column, in: catalogue) else {
                facts.append(nil)
                continue
            }
            let isSet = column.storage == .textSet
            facts.append(Fact(form: form, isSet: isSet))
            let isTaken = columns.contains { $0.name == column.name } || ["page", "line"].contains(column.name)
            columns.append(
                Column(
                    name: column.name + (isTaken ? "_" : ""), type: form.type + (isSet ? "[]" : ""),
                    comment: field.labels.all + (field.codeList.map { ". List \($0) of esep.code" } ?? "")))
        }
    }

    /// Returns the form of a text that forms show or link cards by; nil for any other.
    private func form(ofText column: FactColumn, in catalogue: Catalogue) -> FeedForm? {
        if column.hasWrittenNumber { return column.name.hasSuffix("case_no") && !isNameless ? .card : nil }
        let isShown = catalogue.editions.contains { edition in
            edition.kind(kind).map { edition.shows(column, of: $0) } ?? false
        }
        return isShown ? .code : nil
    }

    private static let empty = "Always empty: claims, consents and questions leave the centre without persons."

    /// Statements that make the table, or add the columns that an earlier feed did not have.
    var definition: String { Self.definition(of: name, comment, columns) }

    /// - Parameter key: column that tells the rows of one card apart, if a card has several.
    static func definition(of name: String, _ comment: String, _ columns: [Column], key: Column? = nil) -> String {
        let (declared, named) = key.map { ("\($0.name) \($0.type) NOT NULL, ", ", " + $0.name) } ?? ("", "")
        let statements =
            [
                """
                CREATE TABLE IF NOT EXISTS \(name) (page bigint NOT NULL, line integer NOT NULL, \(declared)\
                PRIMARY KEY (page, line\(named)));
                """, "COMMENT ON TABLE \(name) IS \(SQLText.string(comment));",
            ]
            + columns.flatMap { column -> [String] in
                let own = SQLText.name(column.name)
                return [
                    "ALTER TABLE \(name) ADD COLUMN IF NOT EXISTS \(own) \(column.type);",
                    "COMMENT ON COLUMN \(name).\(own) IS \(SQLText.string(column.comment));",
                ]
            }
        return statements.map { $0 + "\n" }.joined()
    }

    /// Text that differs whenever equal cards give other rows. Labels do not affect it.
    var layout: String {
        let forms = facts.map { $0.map { "\($0.form) \($0.isSet)" } ?? "-" }
        return ([name, String(isNameless)] + columns.map(\.name) + forms).joined(separator: ",")
    }

    /// Returns the values of the person columns.
    func pseudonyms(in card: CentreFacts.Card, _ numbering: ShortHash) -> [String?] {
        card.persons.map { isNameless ? nil : $0.map { numbering.number(of: String($0.number)) } }
    }

    /// Returns the statement that writes the cards of a page.
    func copy(_ cards: [CentreFacts.Card], on page: Int64, _ numbering: ShortHash) -> String {
        var rows: [[String?]] = []
        for card in cards {
            var cells: [String?] = [
                String(page), String(card.line), numbering.number(of: card.name),
                FeedForm.day.text(.integer(Int64(card.day.number)), numbering), card.territory, card.sender,
                card.isLate ? "t" : "f",
            ]
            cells += pseudonyms(in: card, numbering)
            for (fact, value) in zip(facts, card.facts) {
                guard let fact else { continue }
                cells.append(fact.isSet ? fact.form.array(value, numbering) : fact.form.text(value, numbering))
            }
            rows.append(cells)
        }
        return CopyText.statement(name, ["page", "line"] + columns.map(\.name), rows)
    }
}

/// Rows in the text format of PostgreSQL's `COPY`.
enum CopyText {
    static func statement(_ table: String, _ columns: [String], _ rows: [[String?]]) -> String {
        let names = columns.map(SQLText.name).joined(separator: ", ")
        return "COPY \(table) (\(names)) FROM STDIN;\n" + rows.map(line).joined() + "\\.\n"
    }

    private static func line(_ cells: [String?]) -> String {
        cells.map { cell in
            cell?.escaping(["\\": "\\\\", "\t": "\\t", "\n": "\\n", "\r": "\\r"]) ?? "\\N"
        }.joined(separator: "\t") + "\n"
    }
}

extension Catalogue {
    /// Card kinds of claims, consents and questions about persons, with their steps. They show who has used a right, or
    /// in whom a body is interested, and no analysis needs that by person.
    var kindsWithoutPersonsInFeed: Set<String> {
        let proceedings = editions.flatMap(\.proceedings).filter { proceeding in
            proceeding.isAboutOwnData || proceeding.steps.contains { $0.answer?.content == .person }
        }
        return Set(proceedings.flatMap { [$0.opening] + $0.stepKinds })
    }
}

extension CardKind {
    /// Returns the field of a fact column, or the member of its elements.
    fileprivate func field(at path: FieldPath) -> Field? {
        let whole = field(path.field)
        guard let member = path.member else { return whole }
        return whole?.members.first { $0.number == member }
    }
}

extension Labels {
    /// The text in all languages, in one line.
    fileprivate var all: String { [en, kk, ru].joined(separator: " / ") }
}
