import Storage

/// Changes the fact tables of older releases.
extension FactTable {
    /// Moves the rows of all kinds whose table had its readable name before release 5. Call it before the tables of the
    /// law are made, because an index of a former table can have the name of a new table.
    static func rename(_ tables: [String: FactTable], in connection: Connection) throws {
        let moved = tables.values.filter { $0.name != $0.feedName }.sorted { $0.kind < $1.kind }
        for table in moved {
            for set in TableSet.allCases { try table.moveRows(in: set, connection) }
        }
        connection.endReads()
        for former in Set(moved.map(\.feedName)).subtracting(tables.values.map(\.name)).sorted() {
            for left in TableSet.allCases.map({ $0.name(former) }) + [ShadowTables.replaced + former] {
                try connection.execute("DROP TABLE IF EXISTS \(left)")
            }
        }
    }

    /// Moves the rows of this kind only, because `DS-1` and `ds-1` have shared a table.
    private func moveRows(in set: TableSet, _ connection: Connection) throws {
        let (former, new) = (set.name(feedName), set.name(name))
        guard try connection.holds("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?", former) else {
            return
        }
        try make(in: connection, set: set)
        // The derivation fills the columns that the present law adds.
        let columns = try connection.rows(
            "SELECT name FROM pragma_table_info(?) WHERE lower(name) IN (SELECT lower(name) FROM pragma_table_info(?))",
            new, former
        ) { SQLText.name($0.text(0)) }.joined(separator: ", ")
        let isOwn = "(SELECT kind FROM record WHERE at = \(former).record) = ?"
        try connection.statement("INSERT INTO \(new)(\(columns)) SELECT \(columns) FROM \(former) WHERE \(isOwn)")
            .run(kind)
        try connection.statement("DELETE FROM \(former) WHERE \(isOwn)").run(kind)
    }

    /// Deletes the indexes of dates by which earlier releases selected the cards of a form. Each one slows down every
    /// new card.
    static func dropIndexesOfDates(in connection: Connection) throws {
        let names = try connection.texts(
            """
            SELECT name FROM sqlite_schema WHERE type = 'index' AND sql GLOB '*("f_*") WHERE "f_*" IS NOT NULL'
            """)
        connection.endReads()
        for name in names { try connection.execute("DROP INDEX \(SQLText.name(name))") }
    }
}
