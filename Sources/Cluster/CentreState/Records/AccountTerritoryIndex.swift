import Accounts
import Records
import Storage

/// Writes the index of register scopes by territory, which exists from level 6 on. Its rows are replicated state.
///
/// A row only selects candidates, and a list tests each entry's card. A changed entry therefore needs no delete.
struct AccountTerritoryIndex: ApplyComponent {
    let apply: CentreApply

    /// Counter that is 0 without an index, 1 during the backfill and 2 afterwards.
    private static let progress = "accounts indexed"
    /// Entries that the backfill indexes with one proposal, besides the rest of the last scope.
    private static let stepEntries = 2_000

    static func isComplete(_ connection: Connection) throws -> Bool {
        var counters = CentreCounters(connection: connection)
        return try counters.value(progress) == 2
    }

    func begin() throws {
        try connection.execute(
            """
            CREATE TABLE account_place(
                place TEXT NOT NULL, type TEXT NOT NULL, scope TEXT NOT NULL,
                PRIMARY KEY(place, type, scope)) WITHOUT ROWID
            """)
        let hasRecords = try connection.holds("SELECT 1 FROM record")
        apply.counters.set(Self.progress, hasRecords ? 1 : 2)
        if hasRecords { try apply.deferredTasks.put(off: .places, on: 0) }
    }

    /// Indexes the next scopes, and schedules the rest.
    ///
    /// - Parameter cursor: type and key of the last indexed scope, on two lines; empty at first.
    func backfill(after cursor: String) throws {
        // A table that is about to be replaced can have other scopes, with case numbers in plaintext.
        guard try law.persons == .present && TableSet.all(in: connection) == [.present] else {
            return try apply.deferredTasks.put(off: .places, on: 0)
        }
        let type = String(cursor.prefix { $0 != "\n" })
        let key = String(cursor.dropFirst(type.count + 1))
        let scopes: [AccountScope] = try connection.rows(
            "SELECT type, scope FROM account WHERE (type, scope) > (?, ?) ORDER BY type, scope LIMIT ?",
            type, key, Self.stepEntries
        ) { AccountScope(type: $0.text(0), key: $0.text(1)) }
        for scope in Set(scopes).sorted() { try add(scope) }
        guard let last = scopes.last, scopes.count == Self.stepEntries else {
            return apply.counters.set(Self.progress, 2)
        }
        try apply.deferredTasks.put(off: .places, on: 0, last.type + "\n" + last.key)
    }

    /// Indexes the stored entries of a scope.
    func add(_ scope: AccountScope, in set: TableSet = .present) throws {
        guard try apply.counters.value(Self.progress) > 0 else { return }
        try apply.statements[.insertPlaces, in: set].run(scope.type, scope.key)
    }

    /// Deletes the rows of a scope that has lost its last entry.
    func remove(_ scope: AccountScope) throws {
        guard statements.sets == [.present], try apply.counters.value(Self.progress) > 0 else { return }
        try connection.statement(
            "DELETE FROM account_place WHERE place IN (SELECT territory FROM author) AND type = ? AND scope = ?"
        ).run(scope.type, scope.key)
    }
}
