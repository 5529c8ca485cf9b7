import Accounts
import Records
import Storage

/// Writes the index of register scopes by territory. Its rows are replicated state.
///
/// A row only selects candidates, and a list tests each entry's card. A changed entry therefore needs no delete.
struct AccountTerritoryIndex: ApplyComponent {
    let apply: CentreApply

    /// Counter that is 1 during the backfill and 2 afterwards.
    static let progress = "accounts indexed"

    static func isComplete(_ connection: Connection) throws -> Bool {
        var counters = CentreCounters(connection: connection)
        return try counters.value(progress) == 2
    }

    /// Indexes the stored entries of a scope.
    func add(_ scope: AccountScope, in set: TableSet = .present) throws {
        try apply.statements[.insertPlaces, in: set].run(scope.type, scope.key)
    }

    /// Indexes one stored entry.
    func add(_ entry: AccountEntry) throws {
        try connection.statement(CentreSQL.insertPlaces.text + " AND subject = ?")
            .run(entry.scope.type, entry.scope.key, AccountRows.column(entry.subject))
    }

    /// Deletes the rows of a scope that has lost its last entry.
    func remove(_ scope: AccountScope) throws {
        guard statements.sets == [.present] else { return }
        try connection.statement(
            "DELETE FROM account_place WHERE place IN (SELECT territory FROM author) AND type = ? AND scope = ?"
        ).run(scope.type, scope.key)
    }
}
