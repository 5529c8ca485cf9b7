package import Accounts
package import Storage

/// Rows of `changed_account`: account entries whose state follows from new rules, and not from a new card.
///
/// Cards that arrive during the derivation are in both sets of tables, so the two sets differ by the rules alone.
struct ChangedAccounts {
    let connection: Connection

    private static let columns = "subject, year, serial, part, state, is_ended, opened, ended, until, conflict"

    func deleteAll() throws { try connection.execute("DELETE FROM changed_account") }

    /// Deletes the rows of a scope, because a person's data in it were destroyed.
    func delete(_ scope: AccountScope) throws {
        let delete = try connection.statement("DELETE FROM changed_account WHERE type = ? AND scope = ?")
        try delete.run(scope.type, scope.key)
    }

    /// Compares the entries of a scope in both sets.
    ///
    /// - Parameters:
    ///   - scope: the scope as the next set has it.
    ///   - former: the same scope as the present set has it.
    func note(_ scope: AccountScope, former: AccountScope) throws {
        try delete(scope)
        for (set, key, other, otherKey) in [
            (TableSet.present, former.key, TableSet.next, scope.key), (.next, scope.key, .present, former.key),
        ] {
            let insert = try connection.statement(
                """
                INSERT INTO changed_account(type, scope, \(Self.columns), is_former)
                SELECT type, ?1, \(Self.columns), \(set == .present ? 1 : 0) FROM \(set.name("account")) AS own
                WHERE type = ?2 AND scope = ?3 AND NOT EXISTS(
                    SELECT 1 FROM \(other.name("account")) AS other
                    WHERE other.type = own.type AND other.scope = ?4
                        AND (other.year, other.serial, other.part) = (own.year, own.serial, own.part)
                        AND other.state = own.state AND other.is_ended = own.is_ended AND other.until IS own.until)
                """)
            try insert.run(scope.key, scope.type, key, otherKey)
        }
    }
}

extension CentreAccounts {
    /// Account entry that new rules have changed: as it was, and as it became. Nil where there was no entry.
    package struct Change: Hashable, Sendable {
        package var former: StoredAccount?
        package var present: StoredAccount?
    }

    /// Returns the account entries whose state the last derivation has changed, by type and scope; at most `limit`.
    /// Returns none while a derivation runs, because it may still reach the other cards of an entry.
    ///
    /// - Parameter blocked: subjects whose entries are left out.
    package func changes(
        type: String? = nil, except blocked: Set<SubjectNumber> = [], limit: Int
    ) throws(StorageError) -> [Change] {
        try file.read { connection in
            guard try TableSet.all(in: connection) == [.present] else { return [] }
            let rows = try connection.statement(
                """
                SELECT type, scope, subject, year, serial, part, state, is_ended, opened, ended, until, conflict,
                    is_former
                FROM changed_account WHERE ?1 IS NULL OR type = ?1 ORDER BY type, scope, subject, is_former DESC
                """)
            rows.bind(type)
            defer { rows.reset() }
            var changes: [Change] = []
            while let account = try Self.next(rows) {
                if let subject = account.subject, blocked.contains(subject) { continue }
                if rows.integer(12) != 0 {
                    if changes.count == limit { break }
                    changes.append(Change(former: account))
                } else if let last = changes.last, last.present == nil, last.former?.scope == account.scope,
                    last.former?.subject == account.subject
                {
                    changes[changes.count - 1].present = account
                } else {
                    if changes.count == limit { break }
                    changes.append(Change(present: account))
                }
            }
            return changes
        }
    }
}
