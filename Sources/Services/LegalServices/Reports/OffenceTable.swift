import CentreState
import Contract
import Law
import Vault

/// Table of the states of offences in an external database.
///
/// A row has the page and line of its offence's card, so the feed replaces and hides both together.
enum OffenceTable {
    static let shortName = "offence_state"
    static let name = "esep." + shortName
    static let comment = "States of offences: one row for each span of days, by the cards entered up to these days."

    /// Last day of the present state. It is a value, so that `BETWEEN` finds the state on any day.
    private static let openEnd = "9999-12-31"

    /// The columns after the days are `CentreFacts.spanFacts`.
    private static let parts: [(name: String, type: String, clickHouse: String, comment: String)] = [
        ("card", "bigint", "Int64", "Number of the offence's card."),
        ("counted_on", "date", "String", "Day from which the offence's card counts in report forms."),
        ("first_day", "date", "String", "First day of the span."),
        ("last_day", "date", "String", "Last day of the span; \(openEnd) for the present state."),
        ("state", "text", "String", "State of the offence. List offence_state of esep.code"),
        ("removal", "text", "Nullable(String)", "Cause of a removal. List offence_removal of esep.code"),
        ("office", "text", "String", "Territory that holds the case: list region."),
        ("first_office", "text", "String", "Territory for which the registration counts: list region."),
        ("point", "text", "Nullable(String)", "Ground of an interruption. List offence_point of esep.code"),
        ("article", "text", "Nullable(String)", "Gravest article. List counted_article of esep.code"),
    ]

    static let columns = parts.map { FeedTable.Column(name: $0.name, type: $0.type, comment: $0.comment) }

    static let definition = FeedTable.definition(
        of: name, comment, columns, key: columns.first { $0.name == "first_day" })

    static let clickHouseDefinition = FeedAnswer.Table(
        name: shortName, columns: ["page", "line"] + parts.map(\.name),
        types: ["UInt64", "UInt16"] + parts.map(\.clickHouse))

    /// Returns the statement that writes the states on a page; an empty text if there are none.
    static func copy(_ cards: [String: [CentreFacts.Card]], on page: Int64, _ numbering: ShortHash) -> String {
        let rows = rows(cards, on: page, numbering).map { $0.numbers.map(Optional.some) + $0.texts }
        return rows.isEmpty ? "" : CopyText.statement(name, clickHouseDefinition.columns, rows)
    }

    /// Returns nil for a page without offences.
    static func clickHouseRows(
        _ cards: [String: [CentreFacts.Card]], on page: Int64, _ numbering: ShortHash
    ) -> FeedAnswer.Table? {
        var table = clickHouseDefinition
        table.rows = rows(cards, on: page, numbering).map { row in
            ClickHouseText.tuple(row.numbers + row.texts.map { $0.map(ClickHouseText.string) ?? "NULL" })
        }
        return table.rows.isEmpty ? nil : table
    }

    private static func rows(
        _ cards: [String: [CentreFacts.Card]], on page: Int64, _ numbering: ShortHash
    ) -> [(numbers: [String], texts: [String?])] {
        var rows: [(numbers: [String], texts: [String?])] = []
        // Only one kind has spans, so the order of the kinds has no effect.
        for card in cards.values.joined() where !card.spans.isEmpty {
            let numbers = [String(page), String(card.line), numbering.number(of: card.name)]
            for span in card.spans {
                let days: [String?] = [card.day.text, span.from.text, span.until?.text ?? openEnd]
                rows.append((numbers, days + span.facts.map { FeedForm.code.text($0, numbering) }))
            }
        }
        return rows
    }
}
