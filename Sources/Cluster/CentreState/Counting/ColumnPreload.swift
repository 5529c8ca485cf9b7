package import Law
package import Reports
package import Storage

/// Loads columns before a request needs them. Each step reads one fact table, so that counts can run in between.
package struct ColumnPreload: Sendable {
    private let store: CentreStore
    private var remaining: ArraySlice<(kind: String, cells: Set<FactCell>)>

    /// Columns in one step for queries. A count waits for the running step, so it must be short.
    private static let queryColumnsPerStep = 4

    /// Covers the columns of these plans and those of `PunctualityCounts`, and then the query fields of these kinds.
    package init(for plans: [CountPlan], queriesOf kinds: [CardKind], in store: CentreStore) throws(StorageError) {
        let all = plans + PunctualityCounts(store: store, law: store.law).plans(for: nil)
        self.store = store
        let (first, areSaved) = try store.columns.read(store) { count, connection in
            (count.cells(of: all), try ColumnFiles(in: store, connection)?.areCurrent ?? false)
        }
        remaining = first.map { ($0, $1) }[...]
        for kind in kinds {
            let persons = (store.tables[kind.code]?.slots ?? []).map { FactCell(.subject($0)) }
            let queried = Set(QueryField.all(of: kind).map(\.column.cell) + persons)
            let cells = Array(queried.subtracting(first[kind.code] ?? []))
            for start in stride(from: 0, to: cells.count, by: Self.queryColumnsPerStep) {
                remaining.append((kind.code, Set(cells[start...].prefix(Self.queryColumnsPerStep))))
            }
        }
        // Files are read one by one anyway, so shorter steps cost little.
        if areSaved { remaining = remaining.flatMap { kind, cells in cells.map { (kind, [$0]) } }[...] }
    }

    /// Returns false when all tables are loaded, or when the next one could evict columns that requests have used.
    mutating func step() throws(StorageError) -> Bool {
        guard let (kind, cells) = remaining.popFirst() else { return false }
        return try store.columns.read(store) { count, _ in
            if count.isHalfFull { return false }
            try count.load([kind: cells])
            return true
        }
    }
}
