import Storage

/// Indexes that let a filtered list seek to its rows.
///
/// A node creates the missing ones when it opens its store. They are no schema step, because a store can have them
/// under other names. No query names an index, so a read-only store works without them.
enum ListIndexes {
    private static let all: [(name: String, table: String, text: String)] = [
        ("record_of_territory", "record", "(territory)"),
        ("record_of_kind", "record", "(kind)"),
        ("record_newest_of_territory", "record", "(territory, year << 32 | serial)"),
        ("record_newest_of_kind", "record", "(kind, year << 32 | serial)"),
        ("finding_listed", "finding", "(severity, withdrawn IS NULL, record)"),
        ("finding_listed_by_code", "finding", "(severity, withdrawn IS NULL, code, record)"),
        ("finding_listed_by_body", "finding", "(severity, withdrawn IS NULL, body, record)"),
        ("account_open", "account", "(type, until, state, opened, is_ended) WHERE is_ended = 0"),
        ("account_of_day", "account", "(opened)"),
        // The expression keeps queries for open entries on `account_open`.
        ("account_of_state", "account", "(state || '', type, scope, subject)"),
        ("amendment_of_author", "amendment", "(at >> 40, record)"),
        ("proceeding_listed", "proceeding", "(\(CentreProceedings.lastDay)) WHERE closed = 0"),
        ("proceeding_listed_by_code", "proceeding", "(code, \(CentreProceedings.lastDay)) WHERE closed = 0"),
    ]

    /// Compares definitions, because an index has another name after `ShadowTables` has replaced its table.
    static func make(in connection: Connection) throws {
        let existing = try connection.texts(
            "SELECT tbl_name || substr(sql, instr(sql, '(')) FROM sqlite_schema WHERE type = 'index' AND sql NOTNULL")
        for (name, table, text) in all where !existing.contains(table + text) {
            let free = try SchemaNames.freeIndex(name, in: connection)
            try connection.execute("CREATE INDEX \(free) ON \(table)\(text)")
        }
    }
}
