import Records
import Storage

/// Order of arrival of this territory's copies of one card, if another entry opened their record.
///
/// A retry gets the number of the first copy. A start indexes log by log, so it needs the order to find that copy
/// again. The table is created with its first row, and older programs ignore it.
struct LaterCopies {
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
