import Law
import Storage

/// Finds the cards of cases that joins connect. The state of an offence depends on no other cards.
///
/// Fact tables have no index of case numbers, so each search scans the loaded columns. The value must not leave the
/// closure of its count.
struct ConnectedCases {
    /// Cards of one kind, with the column of their case and, for offences, that of their main case.
    struct Kind {
        let table: FactTable
        let columns: [FactColumn]

        /// Returns the kinds on which states depend.
        static func all(of rules: OffenceRules, in tables: [String: FactTable]) -> [Kind] {
            let (offences, decisions, acts) = (rules.registrations, rules.decisions, rules.courtActs)
            let named: [(String, [FactColumn])] = [
                (offences.kind, [offences.caseNumber, offences.mainCase].compactMap(\.self)),
                (decisions.kind, [decisions.caseNumber]), (acts.kind, [acts.caseNumber]),
            ]
            return named.compactMap { kind, columns in
                tables[kind].map { table in
                    Kind(
                        table: table, columns: columns.filter { own in table.columns.contains { $0.name == own.name } })
                }
            }
        }
    }

    /// Joins that a search follows in a row, in either direction. States follow far fewer.
    private static let stepLimit = 64

    private let kinds: [(code: String, rows: TableColumns, columns: [CodeColumn])]
    /// Codes of case numbers, which all key columns share.
    private let cases: ValueCodes
    private var joins: [(own: Int, main: Int)] = []

    init(_ kinds: [Kind], _ count: FactCount) throws {
        try count.load(Dictionary(kinds.map { ($0.table.kind, Set($0.columns.map(\.key))) }) { $0.union($1) })
        self.kinds = kinds.compactMap { kind in
            count.loaded(kind.table).map { rows in
                (code: kind.table.kind, rows: rows, columns: kind.columns.compactMap { rows.columns[$0.key] })
            }
        }
        cases = self.kinds.flatMap(\.columns).first?.values ?? ValueCodes(.text)
        for kind in self.kinds where kind.columns.count == 2 {
            let (own, main) = (kind.columns[0].codes, kind.columns[1].codes)
            for row in kind.rows.records.indices where main[row] != 0 && own[row] != 0 {
                joins.append((own[row], main[row]))
            }
        }
    }

    /// Returns the given cards and all that are connected with them or with the given cases, by kind and ascending.
    func cards(connectedWith anchors: [Int64], cases numbers: Set<String> = []) -> [String: [Int64]] {
        var isFound = [Bool](repeating: false, count: cases.count)
        var cards: [String: Set<Int64>] = [:]
        for number in numbers { isFound[cases.find(number)] = true }
        for kind in kinds {
            for anchor in anchors {
                guard let row = kind.rows.find(anchor) else { continue }
                cards[kind.code, default: []].insert(anchor)
                for column in kind.columns { isFound[column.codes[row]] = true }
            }
        }
        // Cards without a number share no case.
        isFound[0] = false
        for _ in 0..<Self.stepLimit {
            var hasGrown = false
            for (own, main) in joins where isFound[own] != isFound[main] {
                (isFound[own], isFound[main], hasGrown) = (true, true, true)
            }
            if !hasGrown { break }
        }
        for kind in kinds {
            let records = kind.rows.records
            for codes in kind.columns.map(\.codes) {
                for row in records.indices where isFound[codes[row]] {
                    cards[kind.code, default: []].insert(records[row])
                }
            }
        }
        return cards.mapValues { $0.sorted() }
    }
}
