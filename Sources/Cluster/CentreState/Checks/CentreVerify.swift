package import Consensus
import Records
package import Storage
package import Vault

/// Checks the whole store: the archive against its digests, and derived rows against the archive.
package struct CentreCheck {
    let store: CentreStore

    /// Result of a check.
    package struct Verification: Sendable {
        package var compared: Int
        /// Differences as sentences, at most a hundred.
        package var differences: [String]
        /// Reason why the check is incomplete. Nil for a complete check.
        package var obstacle: Obstacle?

        package var holds: Bool { differences.isEmpty && obstacle == nil }

        package enum Obstacle: Hashable, Sendable {
            /// The caller ended the check.
            case cut
            /// Accounts are still being derived again, so the tables contain old ones.
            case deriving
            /// The store is of an older release, so its accounts follow other rules.
            case notMigrated
        }

        mutating func differs(_ sentence: String) {
            if differences.count < 100 { differences.append(sentence) }
        }
    }

    /// Progress of a check: rows read, and all rows.
    package struct Progress: Hashable, Sendable {
        package var done: UInt64
        package var total: UInt64
    }

    /// Computes every author's chain again and names the first entry that differs.
    package func archive() throws(StorageError) -> Verification {
        try store.file.read { connection in
            var verification = Verification(compared: 0, differences: [])
            for author in try CentreAuthor.all(connection).values.sorted(by: { $0.number < $1.number }) {
                var chain = LogChain.genesis(cluster: store.cluster, author: author.number.number)
                let rows = try connection.statement(
                    """
                    SELECT at, bytes, digest FROM archive LEFT JOIN chain USING(at)
                    WHERE at BETWEEN ? AND ? ORDER BY at
                    """)
                rows.bind(
                    LogAddress(author: author.number, index: 0).packed,
                    LogAddress(author: author.number, index: (1 << 40) - 1).packed)
                while try rows.next() {
                    let at = LogAddress(packed: rows.integer(0))
                    chain.extend(rows.bytes(1))
                    verification.compared += 1
                    if at.index != chain.index {
                        verification.differs("author \(author.number.number): entry \(chain.index) is missing")
                        break
                    }
                    if let digest = rows.isNull(2) ? nil : Digest(rows.bytes(2)), digest != chain.digest {
                        verification.differs(
                            "author \(author.number.number): an entry up to \(at.index) is not what was sent")
                        break
                    }
                }
                rows.reset()
                if chain.index != author.last || chain.digest != author.digest {
                    verification.differs(
                        "author \(author.number.number): the archive does not end at the frontier")
                }
            }
            return verification
        }
    }

    /// Derives every account again from the archive and compares the result with the stored rows, in one snapshot.
    ///
    /// The links of parties to subjects and the officials' acts are taken from the tables. Everything else is derived
    /// from the bytes of the entries. Memory never holds more than one scope. The events of all records are compared as
    /// a sum of digests, which needs no order; then the account entries are compared scope by scope.
    ///
    /// - Parameter goesOn: called every few thousand rows; false ends the check as `cut`. The snapshot keeps the
    ///   write-ahead log from being emptied, so a running node limits the duration here.
    package func accounts(
        goesOn: @escaping (Progress) -> Bool = { _ in true }
    ) throws(StorageError) -> Verification {
        guard store.isMigrated else { return Verification(compared: 0, differences: [], obstacle: .notMigrated) }
        return try store.file.read { connection in
            let check = try AccountsCheck(store: store, connection: connection, goesOn: goesOn)
            do {
                if try check.isDeriving() {
                    check.verification.obstacle = .deriving
                } else {
                    try check.run()
                }
            } catch is AccountsCheck.Cut {
                check.verification.obstacle = .cut
            }
            return check.verification
        }
    }

    /// Computes a SHA-256 digest of each table over its sorted rows. At the same applied index, the digests must be
    /// equal on all voters.
    ///
    /// - Returns: applied index of the snapshot, and the digest of each table by name.
    package func stateDigests() throws(StorageError) -> (applied: LogIndex, tables: [(name: String, digest: Digest)]) {
        try store.file.read { connection in
            var tables: [(name: String, digest: Digest)] = []
            let list: [String] = try connection.rows(
                "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%' ORDER BY name"
            ) { $0.text(0) }
            for name in list where name != StoredUpgrade.table {
                tables.append((name, try digest(of: name, connection)))
            }
            return (try CentreStore.applied(connection), tables)
        }
    }

    private func digest(of table: String, _ connection: Connection) throws -> Digest {
        var columns: [String] = []
        let info = try connection.statement("SELECT name FROM pragma_table_info('\(table)')")
        while try info.next() { columns.append(info.text(0)) }
        let wanted = columns.map(SQLText.name)
        // `quote` gives text, numbers and NULL different forms.
        let row = wanted.map { "quote(\($0))" }.joined(separator: " || ',' || ")
        let select = try connection.statement(
            "SELECT \(row) FROM \"\(table)\" ORDER BY \(wanted.joined(separator: ", "))")
        var digest = Digest.of(Array(table.utf8))
        while try select.next() { digest = Digest.of(digest.bytes + Array(select.text(0).utf8)) }
        return digest
    }
}
