import Storage

/// Order of the rows of `account_event`: by account type below level 5, and by scope from then on.
///
/// A case has events on some eight accounts, and its scope is a token. By type, each of these events changes a page of
/// its own in a large store. By scope they share one. Queries find the same rows in both orders.
enum EventOrder {
    private static let columns =
        "type, scope, record, part, effect, state, subject, day, until, year, serial, stamp, cancelled, act"

    /// Writes the events of all sets again, ordered by scope.
    static func sortByScope(in connection: Connection) throws {
        for table in try TableSet.all(in: connection).map({ $0.name("account_event") }) {
            let hasRows = try connection.holds("SELECT 1 FROM \(table)")
            connection.endReads()
            // SQLite reads the whole schema for a new name, so a table without rows gets none.
            try connection.execute(hasRows ? "ALTER TABLE \(table) RENAME TO unsorted_event" : "DROP TABLE \(table)")
            try connection.execute(
                """
                CREATE TABLE \(table)(
                    scope TEXT NOT NULL, type TEXT NOT NULL, record INTEGER NOT NULL, part INTEGER NOT NULL,
                    effect INTEGER NOT NULL, state TEXT NOT NULL, subject INTEGER NOT NULL, day INTEGER NOT NULL,
                    until INTEGER, year INTEGER NOT NULL, serial INTEGER NOT NULL, stamp INTEGER NOT NULL,
                    cancelled INTEGER NOT NULL, act INTEGER, PRIMARY KEY(scope, type, record, part)) WITHOUT ROWID
                """)
            guard hasRows else { continue }
            try connection.execute(
                """
                INSERT INTO \(table)(\(columns))
                SELECT \(columns) FROM unsorted_event ORDER BY scope, type, record, part;
                DROP TABLE unsorted_event
                """)
        }
    }
}
