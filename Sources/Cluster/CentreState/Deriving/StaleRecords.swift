import Law
import Storage

/// Work list of one pass of an `InPlaceDerivation`: the changed inputs, and the records that rest on them.
struct StaleRecords {
    let connection: Connection
    let pass: DerivationPass

    enum Stage: Int64 {
        case derive = 0
        case judge = 1
        /// Records that read another stale record. They wait for all others, so most are derived only once more.
        case dependent = 2
    }

    /// Change of a record's search terms.
    enum Keys: Int64 {
        case same, other
        /// The former law is not known. All records are judged afterwards.
        case unknown
    }

    struct Record {
        var anchor: Int64
        /// Nil if an official has joined the record to another one.
        var kind: String?
        var keys: Keys
    }

    /// Members of `ChangedInputs` that are not searched yet.
    var inputs: String { pass.name("input") }
    /// Records that wait.
    var list: String { pass.name("record") }

    /// Records that one step of the search passes. The first pass lists few of them, and must end soon.
    private var searchLimit: Int { pass == .search ? 50_000 : 10_000 }

    func makeTables() throws {
        try connection.execute(
            """
            CREATE TABLE IF NOT EXISTS \(inputs)(
                what TEXT NOT NULL, name TEXT NOT NULL, since INTEGER NOT NULL, has_keys INTEGER NOT NULL,
                PRIMARY KEY(what, name)) WITHOUT ROWID;
            CREATE TABLE IF NOT EXISTS \(list)(
                stage INTEGER NOT NULL, record INTEGER NOT NULL, has_keys INTEGER NOT NULL,
                PRIMARY KEY(stage, record)) WITHOUT ROWID
            """)
    }

    func add(_ changed: ChangedInputs) throws {
        let insert = try connection.statement(
            """
            INSERT INTO \(inputs)(what, name, since, has_keys) VALUES(?, ?, ?, ?) ON CONFLICT(what, name)
            DO UPDATE SET since = min(since, excluded.since), has_keys = max(has_keys, excluded.has_keys)
            """)
        for (kind, day) in changed.kinds {
            let keys: Keys =
                changed.isEverything ? .unknown : changed.kindsWithOtherKeys.contains(kind) ? .other : .same
            try insert.run("kind", kind, Int64(day.number), keys.rawValue)
        }
        for (type, day) in changed.accountTypes { try insert.run("account", type, Int64(day.number), false) }
        for sender in changed.senders { try insert.run("sender", sender, Int64(0), false) }
        for territory in changed.territories { try insert.run("territory", territory, Int64(0), false) }
    }

    /// Lists those of the next records that rest on a changed input.
    ///
    /// - Parameter searchKinds: card kinds that belong to the first pass if their sender or territory has changed.
    /// - Returns: number of listed records, and the address at which the search continues; nil at its end.
    func search(
        from first: Int64, in tables: [FactTable], searchKinds: Set<String>
    ) throws -> (found: Int, next: Int64?) {
        guard try connection.holds("SELECT 1 FROM \(inputs) WHERE what <> 'account'") else { return (0, nil) }
        let next = try connection.row(
            "SELECT at FROM record WHERE at >= ? ORDER BY at LIMIT 1 OFFSET ?", first, searchLimit
        ) { $0.integer(0) }
        var found = 0
        for select in try selections(tables, searchKinds) {
            let insert = try connection.statement(
                """
                INSERT INTO \(list)(stage, record, has_keys) \(select)
                ON CONFLICT(stage, record) DO UPDATE SET has_keys = excluded.has_keys WHERE excluded.has_keys > has_keys
                """)
            try insert.run(first, next.map { $0 - 1 } ?? .max)
            found += connection.changes
        }
        if next == nil { try connection.execute("DELETE FROM \(inputs) WHERE what <> 'account'") }
        return (found, next)
    }

    /// Returns queries for the stale records between two addresses.
    private func selections(_ tables: [FactTable], _ searchKinds: Set<String>) throws -> [String] {
        func has(_ what: String) throws -> Bool { try connection.holds("SELECT 1 FROM \(inputs) WHERE what = ?", what) }
        let records = "SELECT 0, at, has_keys FROM record CROSS JOIN \(inputs) WHERE at BETWEEN ?1 AND ?2"
        let isOfPass = "record.kind \(pass == .search ? "IN" : "NOT IN") \(searchKinds.sqlList)"
        // A card of a node whose clock was ahead can be dated after its accounting day.
        var selections = [
            """
            \(records) AND what = 'kind' AND name = kind
            AND (day >= since OR EXISTS(SELECT 1 FROM suspect WHERE suspect.at = record.at))
            """
        ]
        if try has("territory") {
            selections.append("\(records) AND what = 'territory' AND name = territory AND \(isOfPass)")
        }
        guard try has("sender") else { return selections }
        // Only facts tell the sender. A cancelled record has none, but can have a proceeding with a term.
        let cancelled = """
            SELECT 0, at, 0 FROM proceeding CROSS JOIN record ON record.at = proceeding.record
            WHERE proceeding.record BETWEEN ?1 AND ?2 AND record.state = \(RecordStatus.cancelled.rawValue)
                AND \(isOfPass)
            """
        return selections + [cancelled]
            + tables.filter { searchKinds.contains($0.kind) == (pass == .search) }.map { table in
                """
                SELECT 0, record, 0 FROM \(table.name) WHERE record BETWEEN ?1 AND ?2
                AND sender IN (SELECT input.name FROM \(inputs) AS input WHERE what = 'sender')
                """
            }
    }

    /// Lists the records about restricted persons. Returns their number.
    func addRestricted() throws -> Int {
        try connection.execute(
            """
            INSERT OR IGNORE INTO \(list)(stage, record, has_keys)
            SELECT 0, record, 0 FROM restricted_person CROSS JOIN link ON link.subject = restricted_person.subject
            """)
        return connection.changes
    }

    /// Lists a record that reads a changed one. Returns false if it waits already.
    func addDependent(_ anchor: Int64) throws -> Bool {
        if try connection.holds("SELECT 1 FROM \(list) WHERE stage = 0 AND record = ?", anchor) { return false }
        return try add(anchor, to: .dependent)
    }

    /// Lists one record. Returns false if the stage has it already.
    @discardableResult
    func add(_ anchor: Int64, to stage: Stage) throws -> Bool {
        try connection.statement("INSERT OR IGNORE INTO \(list)(stage, record, has_keys) VALUES(?, ?, 0)")
            .run(stage.rawValue, anchor)
        return connection.changes > 0
    }

    /// Takes the first records of a stage from the list. Those that are derived wait for the judge next.
    func take(_ stage: Stage, limit: Int) throws -> [Record] {
        let records = try connection.rows(
            """
            SELECT stale.record, kind, has_keys FROM \(list) AS stale
            LEFT JOIN record ON record.at = stale.record WHERE stage = ? ORDER BY stale.record LIMIT ?
            """, stage.rawValue, limit
        ) { row in
            Record(
                anchor: row.integer(0), kind: row.isNull(1) ? nil : row.text(1),
                keys: Keys(rawValue: row.integer(2)) ?? .other)
        }
        guard let last = records.last else { return [] }
        let change = stage == .judge ? "DELETE FROM \(list)" : "UPDATE OR REPLACE \(list) SET stage = 1"
        try connection.statement(change + " WHERE stage = ? AND record <= ?").run(stage.rawValue, last.anchor)
        return records
    }

    func hasAny(_ stage: Stage) throws -> Bool {
        try connection.holds("SELECT 1 FROM \(list) WHERE stage = ?", stage.rawValue)
    }

    /// True if a record waits to be derived.
    func hasUnderived() throws -> Bool { try hasAny(.derive) || hasAny(.dependent) }

    /// True if an input is not searched yet.
    func hasInputs() throws -> Bool { try connection.holds("SELECT 1 FROM \(inputs)") }
}
