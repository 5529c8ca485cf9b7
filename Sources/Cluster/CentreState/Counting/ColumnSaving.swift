import Storage

/// Writes the loaded columns to `ColumnFiles`, one file in each step.
///
/// A column can be newer than the anchors of its table. That is harmless, because a reader reads all rows again that
/// have changed since the anchors were saved.
struct ColumnSaving {
    private struct Table {
        var kind: String
        /// `TableColumns.number` of the columns that `order` is valid for.
        var number: Int
        var rows: ColumnFiles.Rows
        /// It is written last, so that an interrupted save leaves the earlier files valid.
        var rowsFile: ColumnFiles.File
        /// Row in memory of each saved row. Ascending anchors need no hash table when they are loaded.
        var order: [Int]
        var remaining: [FactCell]
    }

    private let store: CentreStore
    private var remaining: [FactTable]
    private var current: Table?
    private var hasBegun = false
    /// Time that the steps have taken.
    private(set) var duration = Duration.zero

    init(of store: CentreStore) {
        self.store = store
        remaining = Array(store.tables.values)
    }

    /// Returns false when all files are written.
    mutating func step() throws(StorageError) -> Bool {
        let start = ContinuousClock.now
        defer { duration += .now - start }
        let next = try store.columns.read(store) { count, connection -> ColumnFiles.File? in
            guard let files = try ColumnFiles(of: store, connection) else {
                (remaining, current) = ([], nil)
                return nil
            }
            // Later, an outdated folder must stay so. `ColumnUpkeep` then deletes it, and saves all tables again.
            if !hasBegun { try files.makeCurrent() }
            hasBegun = true
            try count.refresh()
            if let cell = current?.remaining.popLast() { return try file(of: cell, count, files) }
            if let done = current.take() { return done.rowsFile }
            current = try remaining.popLast().flatMap { try begin($0, count, files) }
            return nil
        }
        try next?.write()
        return current != nil || !remaining.isEmpty
    }

    private func begin(_ table: FactTable, _ count: FactCount, _ files: ColumnFiles) throws -> Table? {
        guard let loaded = count.loaded(table), !loaded.records.isEmpty else { return nil }
        let records = loaded.records
        let order = records.indices.sorted { records[$0] < records[$1] }
        guard let (file, rows) = try files.file(of: order.map { records[$0] }, in: table) else { return nil }
        return Table(
            kind: table.kind, number: loaded.number, rows: rows, rowsFile: file, order: order,
            remaining: Array(loaded.columns.keys))
    }

    private func file(of cell: FactCell, _ count: FactCount, _ files: ColumnFiles) throws -> ColumnFiles.File? {
        guard let current, let table = store.tables[current.kind], let loaded = count.loaded(table),
            loaded.number == current.number, let column = loaded.columns[cell]
        else { return nil }
        return try files.file(of: column, cell, in: table, current.rows, order: current.order)
    }
}
