import Law
import Storage

/// Work list of `InPlaceDerivation`: the changed inputs, and the records that rest on them.
///
/// Its tables are no step of the schema. A node of release 4 must open a copy of the store until the raise to level 5.
struct StaleRecords {
    let connection: Connection

    enum Stage: Int64 { case derive, judge }

    struct Record {
        var anchor: Int64
        /// Nil if an official has joined the record to another one.
        var kind: String?
        var hasOtherKeys: Bool
    }

    /// `stale_input`: members of `ChangedInputs` that are not searched yet. `stale_record`: records that wait.
    static let tables = """
        CREATE TABLE IF NOT EXISTS stale_input(
            what TEXT NOT NULL, name TEXT NOT NULL, since INTEGER NOT NULL, has_keys INTEGER NOT NULL,
            PRIMARY KEY(what, name)) WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS stale_record(
            stage INTEGER NOT NULL, record INTEGER NOT NULL, has_keys INTEGER NOT NULL,
            PRIMARY KEY(stage, record)) WITHOUT ROWID;
        """

    /// Records that one step of the search passes.
    private static let searchLimit = 10_000

    func add(_ inputs: ChangedInputs) throws {
        let insert = try connection.statement(
            """
            INSERT INTO stale_input(what, name, since, has_keys) VALUES(?, ?, ?, ?) ON CONFLICT(what, name)
            DO UPDATE SET since = min(since, excluded.since), has_keys = max(has_keys, excluded.has_keys)
            """)
        for (kind, day) in inputs.kinds {
            try insert.run("kind", kind, Int64(day.number), inputs.kindsWithOtherKeys.contains(kind))
        }
        for (type, day) in inputs.accountTypes { try insert.run("account", type, Int64(day.number), false) }
        for sender in inputs.senders { try insert.run("sender", sender, Int64(0), false) }
        for territory in inputs.territories { try insert.run("territory", territory, Int64(0), false) }
    }

    /// Lists those of the next records that rest on a changed input.
    ///
    /// - Returns: number of listed records, and the address at which the search continues; nil at its end.
    func search(from first: Int64, in tables: [FactTable]) throws -> (found: Int, next: Int64?) {
        guard try connection.holds("SELECT 1 FROM stale_input WHERE what <> 'account'") else { return (0, nil) }
        let next = try connection.row(
            "SELECT at FROM record WHERE at >= ? ORDER BY at LIMIT 1 OFFSET ?", first, Self.searchLimit
        ) { $0.integer(0) }
        var found = 0
        for select in try selections(tables) {
            let insert = try connection.statement(
                """
                INSERT INTO stale_record(stage, record, has_keys) \(select)
                ON CONFLICT(stage, record) DO UPDATE SET has_keys = 1 WHERE excluded.has_keys > has_keys
                """)
            try insert.run(first, next.map { $0 - 1 } ?? .max)
            found += connection.changes
        }
        if next == nil { try connection.execute("DELETE FROM stale_input WHERE what <> 'account'") }
        return (found, next)
    }

    /// Returns queries for the stale records between two addresses.
    private func selections(_ tables: [FactTable]) throws -> [String] {
        let records = "SELECT 0, at, has_keys FROM record CROSS JOIN stale_input WHERE at BETWEEN ?1 AND ?2"
        // A card of a node whose clock was ahead can be dated after its accounting day.
        let ofKinds = """
            \(records) AND what = 'kind' AND name = kind
            AND (day >= since OR EXISTS(SELECT 1 FROM suspect WHERE suspect.at = record.at))
            """
        let selections = [ofKinds, "\(records) AND what = 'territory' AND name = territory"]
        guard try connection.holds("SELECT 1 FROM stale_input WHERE what = 'sender'") else { return selections }
        // Only facts tell the sender. A cancelled record has none, but can have a proceeding with a term.
        let cancelled = """
            SELECT 0, at, 0 FROM proceeding CROSS JOIN record ON record.at = proceeding.record
            WHERE proceeding.record BETWEEN ?1 AND ?2 AND record.state = \(RecordStatus.cancelled.rawValue)
            """
        return selections + [cancelled]
            + tables.map { table in
                """
                SELECT 0, record, 0 FROM \(table.name) WHERE record BETWEEN ?1 AND ?2
                AND sender IN (SELECT stale_input.name FROM stale_input WHERE what = 'sender')
                """
            }
    }

    /// Lists one record. Returns false if it waits already.
    func add(_ anchor: Int64) throws -> Bool {
        try connection.statement("INSERT OR IGNORE INTO stale_record(stage, record, has_keys) VALUES(0, ?, 0)")
            .run(anchor)
        return connection.changes > 0
    }

    /// Takes the first records of a stage from the list. Those that are derived wait for the judge next.
    func take(_ stage: Stage, limit: Int) throws -> [Record] {
        let records = try connection.rows(
            """
            SELECT stale_record.record, kind, has_keys FROM stale_record
            LEFT JOIN record ON record.at = stale_record.record WHERE stage = ? ORDER BY stale_record.record LIMIT ?
            """, stage.rawValue, limit
        ) { Record(anchor: $0.integer(0), kind: $0.isNull(1) ? nil : $0.text(1), hasOtherKeys: $0.integer(2) != 0) }
        guard let last = records.last else { return [] }
        let change =
            stage == .derive
            ? "UPDATE OR REPLACE stale_record SET stage = 1 WHERE stage = 0 AND record <= ?"
            : "DELETE FROM stale_record WHERE stage = 1 AND record <= ?"
        try connection.statement(change).run(last.anchor)
        return records
    }

    func hasAny(_ stage: Stage) throws -> Bool {
        try connection.holds("SELECT 1 FROM stale_record WHERE stage = ?", stage.rawValue)
    }
}
