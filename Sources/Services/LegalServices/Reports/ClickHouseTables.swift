import CentreState
import Contract
import Law
import Vault

/// Tables and rows of the feed in the types and literals of ClickHouse.
struct ClickHouseTables: Sendable {
    private let tables: [FeedTable]
    /// Definitions of the fact tables and of the states of offences, without rows.
    let definitions: [FeedAnswer.Table]
    /// Codes, settlements and the descriptions of columns.
    let dictionaries: [FeedAnswer.Table]

    init(_ tables: [FeedTable], in catalogue: Catalogue) {
        var names: Set<String> = []
        var definitions: [FeedAnswer.Table] = []
        var fields: [[String?]] = []
        for table in tables {
            // Kinds whose codes differ only in case or punctuation have the same readable name.
            let isFree = names.insert(table.shortName).inserted
            let name = table.shortName + (isFree ? "" : "_" + Hex.encode(Array(table.kind.utf8)))
            definitions.append(
                FeedAnswer.Table(
                    name: name, columns: ["page", "line"] + table.columns.map(\.name),
                    types: ["UInt64", "UInt16"] + table.clickHouseTypes))
            fields += [[name, "", table.comment]] + table.columns.map { [name, $0.name, $0.comment] }
        }
        definitions.append(OffenceTable.clickHouseDefinition)
        fields.append([OffenceTable.shortName, "", OffenceTable.comment])
        fields += OffenceTable.columns.map { [OffenceTable.shortName, $0.name, $0.comment] }
        let (codes, settlements) = FactFeed.names(in: catalogue)
        self.tables = tables
        self.definitions = definitions
        dictionaries = [
            Self.dictionary("code", FactFeed.codeColumns, codes),
            Self.dictionary("field", ["table_name", "name", "description"], fields),
            Self.dictionary(
                "settlement", FactFeed.settlementColumns, settlements,
                numbers: ["id": "Int64", "latitude": "Float64", "longitude": "Float64", "population": "Int64"]),
        ]
    }

    /// Returns the tables that have cards on a page, with their rows.
    func rows(_ cards: [String: [CentreFacts.Card]], on page: Int64, _ numbering: ShortHash) -> [FeedAnswer.Table] {
        let facts = zip(tables, definitions).compactMap { table, definition -> FeedAnswer.Table? in
            guard let own = cards[table.kind] else { return nil }
            var filled = definition
            filled.rows = own.map { table.clickHouseRow($0, on: page, numbering) }
            return filled
        }
        return facts + [OffenceTable.clickHouseRows(cards, on: page, numbering)].compactMap(\.self)
    }

    private static func dictionary(
        _ name: String, _ columns: [String], _ rows: [[String?]], numbers: [String: String] = [:]
    ) -> FeedAnswer.Table {
        let tuples = rows.map { row in
            ClickHouseText.tuple(
                zip(columns, row).map { numbers[$0] == nil ? ClickHouseText.string($1 ?? "") : $1 ?? "0" })
        }
        return FeedAnswer.Table(
            name: name, columns: columns, types: columns.map { numbers[$0] ?? "String" }, rows: tuples)
    }
}

extension FeedTable {
    /// Types in the order of `columns`.
    fileprivate var clickHouseTypes: [String] {
        let common = ["Int64", "String", "String", "String", "UInt8"]
        let own = facts.compactMap(\.self).map { "\($0.isSet ? "Array" : "Nullable")(\($0.form.clickHouseType))" }
        let persons = Array(repeating: "Nullable(Int64)", count: columns.count - common.count - own.count)
        return common + persons + own
    }

    fileprivate func clickHouseRow(_ card: CentreFacts.Card, on page: Int64, _ numbering: ShortHash) -> String {
        var cells = [String(page), String(card.line), numbering.number(of: card.name)]
        cells += [card.day.text, card.territory, card.sender].map(ClickHouseText.string)
        cells.append(card.isLate ? "1" : "0")
        cells += pseudonyms(in: card, numbering).map { $0 ?? "NULL" }
        for (fact, value) in zip(facts, card.facts) {
            if let fact { cells.append(fact.form.clickHouseLiteral(value, isSet: fact.isSet, numbering)) }
        }
        return ClickHouseText.tuple(cells)
    }
}

extension FeedForm {
    /// Days and hours are ISO 8601 text, because `Date` and `DateTime` silently change values before 1970.
    fileprivate var clickHouseType: String {
        switch self {
        case .code, .ageGroup, .day, .hour: "String"
        case .integer, .card: "Int64"
        case .flag: "UInt8"
        case .decimal(let scale): "Decimal(38, \(scale))"
        }
    }

    /// An absent set is an empty array, because ClickHouse has no nullable arrays.
    func clickHouseLiteral(_ value: FactValue, isSet: Bool, _ numbering: ShortHash) -> String {
        guard isSet else { return text(value, numbering).map(literal) ?? "NULL" }
        return "[" + (elements(value, numbering) ?? []).map(literal).joined(separator: ",") + "]"
    }

    private func literal(_ text: String) -> String {
        switch self {
        case .code, .ageGroup, .day, .hour: ClickHouseText.string(text)
        case .flag: text == "t" ? "1" : "0"
        case .integer, .card, .decimal:
            // An earlier edition can have stored text in a field that is now a number.
            text.utf8.allSatisfy { "-.0123456789".utf8.contains($0) } ? text : ClickHouseText.string(text)
        }
    }
}
