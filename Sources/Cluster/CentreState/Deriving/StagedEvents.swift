import Accounts
import Storage

/// Account events by new rules that differ from the stored ones. They wait until all records are derived, and then all
/// events of a scope change at once. So no answer has the opening of an entry by one law and its end by another.
struct StagedEvents {
    let connection: Connection

    /// `stale_scope`: scopes in which a stale record has events. If `is_staged` is 1, the rows of `stale_event` replace
    /// these events; record 0 stands for the account entries of the scope alone. `stale_search`: last scope that the
    /// search has passed.
    static let tables = """
        CREATE TABLE IF NOT EXISTS stale_scope(
            record INTEGER NOT NULL, type TEXT NOT NULL, scope TEXT NOT NULL, is_staged INTEGER NOT NULL,
            PRIMARY KEY(record, type, scope)) WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS stale_scope_staged ON stale_scope(scope, type) WHERE is_staged = 1;
        CREATE TABLE IF NOT EXISTS stale_event(
            type TEXT NOT NULL, scope TEXT NOT NULL, record INTEGER NOT NULL, part INTEGER NOT NULL,
            effect, state, subject, day, until, year, serial, stamp, cancelled, act,
            PRIMARY KEY(scope, type, record, part)) WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS stale_search(id INTEGER PRIMARY KEY, type TEXT NOT NULL, scope TEXT NOT NULL);
        """

    private static let columns =
        "type, scope, record, part, effect, state, subject, day, until, year, serial, stamp, cancelled, act"
    /// Events that one step of the search passes.
    private static let searchLimit = 10_000
    /// Text after all scopes.
    private static let end = "\u{10FFFF}"

    // MARK: Former scopes

    /// Begins the search for the scopes of stale records. Events have no index by record, and only the former rules
    /// could tell where they are.
    func beginSearch() throws {
        try connection.execute("INSERT OR REPLACE INTO stale_search(id, type, scope) VALUES(1, '', '')")
    }

    /// Searches the next scopes. Returns false if the search had ended before.
    func search() throws -> Bool {
        guard let first = try connection.row("SELECT type, scope FROM stale_search", read: Self.scope) else {
            return false
        }
        let isNeeded =
            try StaleRecords(connection: connection).hasAny(.derive) || connection.holds("SELECT 1 FROM stale_input")
        let next =
            "SELECT type, scope FROM account_event WHERE (scope, type) > (?2, ?1) ORDER BY 2, 1 LIMIT 1 OFFSET ?3"
        let last = isNeeded ? try connection.row(next, first.type, first.key, Self.searchLimit, read: Self.scope) : nil
        if isNeeded { try list(after: first, through: last ?? AccountScope(type: "", key: Self.end)) }
        if let last {
            try connection.statement("UPDATE stale_search SET type = ?, scope = ?").run(last.type, last.key)
        } else {
            try connection.execute("DELETE FROM stale_search; DELETE FROM stale_input")
        }
        return true
    }

    private func list(after first: AccountScope, through last: AccountScope) throws {
        let events = "FROM account_event AS event WHERE (scope, type) > (?2, ?1) AND (scope, type) <= (?4, ?3)"
        for select in [
            """
            SELECT record, type, scope, 0 \(events)
            AND EXISTS(SELECT 1 FROM stale_record WHERE stage = 0 AND stale_record.record = event.record)
            """,
            """
            SELECT 0, type, scope, 1 \(events)
            AND day >= (SELECT since FROM stale_input WHERE what = 'account' AND name = event.type)
            """,
        ] {
            try connection.statement("INSERT OR IGNORE INTO stale_scope(record, type, scope, is_staged) \(select)")
                .run(first.type, first.key, last.type, last.key)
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

    func hasAny() throws -> Bool { try connection.holds("SELECT 1 FROM stale_scope WHERE is_staged = 1") }

    /// Stores the staged events of the first scopes. Returns these scopes, whose account entries must follow. All
    /// accounts of one case change together.
    func storeNext(limit: Int) throws -> [AccountScope] {
        let keys = try connection.rows(
            "SELECT DISTINCT scope FROM stale_scope WHERE is_staged = 1 ORDER BY scope LIMIT ?", limit
        ) { $0.text(0) }
        guard let last = keys.last else { return [] }
        let range = "scope <= ?"
        let scopes = try connection.rows(
            "SELECT DISTINCT type, scope FROM stale_scope WHERE is_staged = 1 AND \(range) ORDER BY scope, type", last,
            read: Self.scope)
        for change in [
            """
            DELETE FROM account_event WHERE (type, scope, record) IN (
                SELECT type, scope, record FROM stale_scope WHERE is_staged = 1 AND \(range))
            """,
            "INSERT INTO account_event(\(Self.columns)) SELECT \(Self.columns) FROM stale_event WHERE \(range)",
            "DELETE FROM stale_event WHERE \(range)", "DELETE FROM stale_scope WHERE is_staged = 1 AND \(range)",
        ] {
            try connection.statement(change).run(last)
        }
        return scopes
    }
}
