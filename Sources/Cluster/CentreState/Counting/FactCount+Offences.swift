import Law
import Reports

/// The histories of the offences of a count. It must not leave the closure that receives the count.
struct OffenceView {
    fileprivate let table: TableColumns?
    fileprivate let parts: [OffenceHistories]
    fileprivate let values: [OffenceFact: [FactValue]]
    fileprivate let articles: CodeColumn

    /// Returns no spans for a card that does not count.
    func spans(of anchor: Int64) -> [OffenceSpan] {
        guard let row = table?.find(anchor) else { return [] }
        return parts[row / OffenceColumns.partRows].spans(
            of: row, values: values, article: articles.values[articles.codes[row]])
    }
}

extension FactCount {
    func offences(by rules: OffenceRules) throws -> OffenceView {
        let cells = [OffenceFact.state, .article].map { rules.column($0, days: .last ... .last, today: .last).cell }
        try load([rules.kind: Set(cells)])
        let histories = columns.offences[rules]?.histories
        let values = OffenceFact.allCases.map { ($0, histories?.words.values(of: $0) ?? []) }
        return OffenceView(
            table: tables[rules.kind].flatMap(loaded), parts: histories?.parts ?? [],
            values: Dictionary(uniqueKeysWithValues: values),
            articles: RowSelector(columns, tables).column(cells[1], of: rules.kind))
    }

    /// Returns the cells with the inputs of each derived one in its place.
    func stored(_ cells: [String: Set<FactCell>]) -> [String: Set<FactCell>] {
        var stored = cells.mapValues { $0.filter { $0.offence == nil } }
        for (rules, derived) in Dictionary(grouping: cells.values.joined().compactMap(\.offence), by: \.rules) {
            for input in Set(derived.map(\.fact)).flatMap(rules.inputs) {
                // Rules that come from another edition can name a field that no card has.
                let isCommon = input.column == .accountingDay || input.column == .territory
                guard let table = tables[input.kind],
                    isCommon || table.columns.contains(where: { $0.name == input.column.name })
                else { continue }
                stored[input.kind, default: []].insert(input.cell)
            }
        }
        return stored
    }

    /// Returns the ascending anchors of the records that both counts have, with other values in some derived columns.
    func records(of kind: String, differingIn derived: [FactColumn], from other: FactCount) throws -> [Int64] {
        guard let table = tables[kind], !derived.isEmpty else { return [] }
        for count in [self, other] { try count.load([kind: Set(derived.map(\.cell))]) }
        guard let own = loaded(table), let others = other.loaded(table) else { return [] }
        let rows = own.records.map(others.find)
        var differs = [Bool](repeating: false, count: rows.count)
        for cell in Set(derived.map(\.cell)) {
            let left = RowSelector(columns, tables).column(cell, of: kind)
            let right = RowSelector(other.columns, tables).column(cell, of: kind)
            let known = Dictionary(uniqueKeysWithValues: (0..<right.values.count).map { (right.values[$0], $0) })
            let translated = (0..<left.values.count).map { known[left.values[$0]] }
            let (leftCodes, rightCodes) = (left.codes, right.codes)
            for (row, twin) in rows.enumerated() {
                if let twin, translated[leftCodes[row]] != rightCodes[twin] { differs[row] = true }
            }
        }
        return zip(own.records, differs).filter(\.1).map(\.0).sorted()
    }
}
