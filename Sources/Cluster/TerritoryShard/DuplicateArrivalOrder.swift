import Records
import Storage

/// Arrival order of this territory's duplicates of one card, if another entry opened their record.
///
/// A retry returns the number of the first duplicate. Startup indexes one log at a time, so it needs this order to find
/// that duplicate. The table is created with its first row.
struct DuplicateArrivalOrder {
    let connection: Connection

    func insert(_ later: LogAddress, after first: LogAddress) throws {
        try connection.statement(
            "CREATE TABLE IF NOT EXISTS later_copy(at INTEGER PRIMARY KEY, first INTEGER NOT NULL)"
        ).run()
        try connection.statement("INSERT OR REPLACE INTO later_copy(at, first) VALUES(?, ?)")
            .run(later.packed, first.packed)
    }

    func contains(_ later: LogAddress, after first: LogAddress) throws -> Bool {
        try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'later_copy'")
            && connection.holds("SELECT 1 FROM later_copy WHERE at = ? AND first = ?", later.packed, first.packed)
    }
}
