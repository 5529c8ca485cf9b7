import Accounts
import Storage

/// Account events by new rules that differ from the stored ones. They wait until all records of a pass are derived, and
/// then all events of a scope change at once. So no entry opens by one law and ends by another.
struct StagedEvents {
    let connection: Connection

    /// `stale_scope`: scopes in which a stale record has events. If `is_staged` is 1, the rows of `stale_event` replace
    /// these events; record 0 stands for the account entries of the scope alone. `stale_search` and
    /// `stale_first_search`: last scope that the search of a pass has read.
    static let tables = """
        CREATE TABLE IF NOT EXISTS stale_scope(
            record INTEGER NOT NULL, type TEXT NOT NULL, scope TEXT NOT NULL, is_staged INTEGER NOT NULL,
            PRIMARY KEY(record, type, scope)) WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS stale_scope_staged ON stale_scope(scope, type) WHERE is_staged = 1;
        CREATE INDEX IF NOT EXISTS stale_scope_of_type ON stale_scope(type, scope) WHERE is_staged = 1;
        CREATE TABLE IF NOT EXISTS stale_event(
            type TEXT NOT NULL, scope TEXT NOT NULL, record INTEGER NOT NULL, part INTEGER NOT NULL,
            effect, state, subject, day, until, year, serial, stamp, cancelled, act,
            PRIMARY KEY(scope, type, record, part)) WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS stale_search(id INTEGER PRIMARY KEY, type TEXT NOT NULL, scope TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS stale_first_search(id INTEGER PRIMARY KEY, type TEXT NOT NULL, scope TEXT NOT NULL);
        """

    private static let columns =
        "type, scope, record, part, effect, state, subject, day, until, year, serial, stamp, cancelled, act"
    /// Text after all scopes.
    private static let end = "\u{10FFFF}"

    // MARK: Former scopes

    /// Begins the search for the scopes of stale records. Events have no index by record, and only the former rules
    /// could tell where they are.
    func beginSearch(_ pass: DerivationPass) throws {
        try connection.execute("INSERT OR REPLACE INTO \(pass.name("search"))(id, type, scope) VALUES(1, '', '')")
    }

    /// Searches the next scopes.
    ///
    /// - Parameter searchTypes: the search registers.
    /// - Returns: number of further records that belong to the pass; nil if the search had ended before.
    func search(for records: StaleRecords, searchTypes: Set<String>) throws -> Int? {
        let table = records.pass.name("search")
        guard let first = try connection.row("SELECT type, scope FROM \(table)", read: Self.scope) else { return nil }
        let isNeeded = try records.hasAny(.derive) || records.hasInputs()
        // The first pass lists few of the events that it reads, and must end soon.
        let limit = records.pass == .search ? 50_000 : 10_000
        let next =
            "SELECT type, scope FROM account_event WHERE (scope, type) > (?2, ?1) ORDER BY 2, 1 LIMIT 1 OFFSET ?3"
        let last = isNeeded ? try connection.row(next, first.type, first.key, limit, read: Self.scope) : nil
        let range = (after: first, through: last ?? AccountScope(type: "", key: Self.end))
        let added = isNeeded && records.pass == .search ? try addRecords(in: range, of: searchTypes, to: records) : 0
        if isNeeded { try list(range, for: records) }
        if let last {
            try connection.statement("UPDATE \(table) SET type = ?, scope = ?").run(last.type, last.key)
        } else {
            try connection.execute("DELETE FROM \(table); DELETE FROM \(records.inputs)")
        }
        return added
    }

    private typealias Scopes = (after: AccountScope, through: AccountScope)

    private static let events =
        "FROM account_event AS event WHERE (scope, type) > (?2, ?1) AND (scope, type) <= (?4, ?3)"

    private func run(_ sql: String, in range: Scopes) throws {
        try connection.statement(sql).run(range.after.type, range.after.key, range.through.type, range.through.key)
    }

    /// Adds the stale records of other kinds that the rules of another release gave events in the search registers.
    private func addRecords(in range: Scopes, of types: Set<String>, to records: StaleRecords) throws -> Int {
        try run(
            """
            INSERT OR IGNORE INTO \(records.list)(stage, record, has_keys)
            SELECT 0, event.record, 0 \(Self.events) AND +type IN \(types.sqlList) AND EXISTS(
                SELECT 1 FROM record CROSS JOIN \(DerivationPass.other.name("input"))
                WHERE at = event.record AND what = 'kind' AND name = kind)
            """, in: range)
        return connection.changes
    }

    private func list(_ range: Scopes, for records: StaleRecords) throws {
        for select in [
            """
            SELECT record, type, scope, 0 \(Self.events)
            AND EXISTS(SELECT 1 FROM \(records.list) AS stale WHERE stage = 0 AND stale.record = event.record)
            """,
            """
            SELECT 0, type, scope, 1 \(Self.events)
            AND day >= (SELECT since FROM \(records.inputs) WHERE what = 'account' AND name = event.type)
            """,
        ] {
            try run("INSERT OR IGNORE INTO stale_scope(record, type, scope, is_staged) \(select)", in: range)
        }
    }

    private static func scope(_ row: Statement) -> AccountScope { AccountScope(type: row.text(0), key: row.text(1)) }

    // MARK: Staging

    /// Compares all events of a record with the stored ones, and stages those of the scopes that differ.
    ///
    /// - Parameters:
    ///   - events: events with their scopes as tables have them.
    ///   - claimed: further scopes in which the record can have stored events.
    func stage(_ events: [AccountEvent], of anchor: Int64, claimed: [AccountScope]) throws {
        let listed = try connection.rows(
            "DELETE FROM stale_scope WHERE record = ? RETURNING type, scope, is_staged", anchor
        ) { (scope: Self.scope($0), isStaged: $0.integer(2) != 0) }
        for one in listed where one.isStaged { try deleteEvents(of: anchor, in: one.scope) }
        let rows = AccountRows(connection)
        for scope in Set(listed.map(\.scope) + claimed + events.map(\.scope)) {
            let own = events.filter { $0.scope == scope }
            let stored = try connection.rows(
                """
                SELECT part, effect, state, subject, day, until, year, serial, stamp, cancelled, act FROM account_event
                WHERE type = ? AND scope = ? AND record = ? ORDER BY part
                """, scope.type, scope.key, anchor
            ) { try rows.event($0, in: scope) }
            guard stored != own else { continue }
            try connection.statement("INSERT INTO stale_scope(record, type, scope, is_staged) VALUES(?, ?, ?, 1)")
                .run(anchor, scope.type, scope.key)
            let insert = try connection.statement(
                "INSERT OR REPLACE INTO stale_event(\(Self.columns)) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")
            for event in own { try rows.insert(event, record: anchor, insert) }
        }
    }

    /// Drops what is staged for a record in a scope, because a later entry has written these events by the new rules.
    func drop(_ anchor: Int64, in scope: AccountScope) throws {
        try connection.statement("DELETE FROM stale_scope WHERE record = ? AND type = ? AND scope = ?")
            .run(anchor, scope.type, scope.key)
        if connection.changes > 0 { try deleteEvents(of: anchor, in: scope) }
    }

    private func deleteEvents(of anchor: Int64, in scope: AccountScope) throws {
        try connection.statement("DELETE FROM stale_event WHERE type = ? AND scope = ? AND record = ?")
            .run(scope.type, scope.key, anchor)
    }

    // MARK: Storing

    /// - Parameter types: the registers that count; nil for all.
    func hasAny(of types: Set<String>? = nil) throws -> Bool { try !firstKeys(of: types, limit: 1).isEmpty }

    /// Returns the first keys of the staged scopes, in the order of the table.
    private func firstKeys(of types: Set<String>?, limit: Int) throws -> [String] {
        let staged = "SELECT DISTINCT scope FROM stale_scope WHERE is_staged = 1"
        guard let types else { return try connection.rows("\(staged) ORDER BY scope LIMIT ?", limit) { $0.text(0) } }
        // A single query for all types would sort all their scopes in each step.
        let keys = try types.flatMap { type in
            try connection.rows("\(staged) AND type = ? ORDER BY scope LIMIT ?", type, limit) { $0.text(0) }
        }
        return Array(keys.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }.prefix(limit))
    }

    /// Stores the staged events of the first scopes. Returns these scopes, whose account entries must follow. All
    /// accounts of one case change together.
    ///
    /// - Parameter types: the registers whose events are stored; nil for all.
    func storeNext(of types: Set<String>?, limit: Int) throws -> [AccountScope] {
        let keys = try firstKeys(of: types, limit: limit)
        guard let first = keys.first, let last = keys.last else { return [] }
        let range = "scope BETWEEN ? AND ?" + (types.map { " AND type IN \($0.sqlList)" } ?? "")
        let scopes = try connection.rows(
            "SELECT DISTINCT type, scope FROM stale_scope WHERE is_staged = 1 AND \(range) ORDER BY scope, type", first,
            last, read: Self.scope)
        for change in [
            """
            DELETE FROM account_event WHERE (type, scope, record) IN (
                SELECT type, scope, record FROM stale_scope WHERE is_staged = 1 AND \(range))
            """,
            "INSERT INTO account_event(\(Self.columns)) SELECT \(Self.columns) FROM stale_event WHERE \(range)",
            "DELETE FROM stale_event WHERE \(range)", "DELETE FROM stale_scope WHERE is_staged = 1 AND \(range)",
        ] {
            try connection.statement(change).run(first, last)
        }
        return scopes
    }
}
