package import Records
package import Roles
package import Storage
import StoreBase
package import Vault

/// Reads of the copies of other nodes' logs.
extension TerritoryStore {
    /// Answers `EffectAfterCommit.readCopy`.
    package func read(_ read: CopyRead) throws(StorageError) -> TerritoryInput {
        switch read {
        case .entries(let session, let first, let count, let maximumBytes):
            let entries = try readLog(
                of: first.author, from: first.index, maximumBytes: maximumBytes, maximumEntries: count)
            return .copyRead(session, first: first, entries: entries)
        case .numbers(let session, let last):
            return .receivedNumbersRead(session, try told(of: last.author, after: last.index))
        }
    }

    /// Returns the digests that `Territory.copyReads` names.
    package func digests(of addresses: [LogAddress]) throws(StorageError) -> [LogAddress: Digest] {
        var digests: [LogAddress: Digest] = [:]
        for at in addresses { digests[at] = try digest(of: at) }
        return digests
    }

    /// Notes entries that could not be read. The table is created with its first row, as `other_log` is.
    func noteUnread(_ addresses: [LogAddress]) throws(StorageError) {
        guard !addresses.isEmpty else { return }
        try file.transaction { connection in
            try connection.statement("CREATE TABLE IF NOT EXISTS unread_copy(at INTEGER PRIMARY KEY)").run()
            let insert = try connection.statement("INSERT OR IGNORE INTO unread_copy(at) VALUES(?)")
            for at in addresses { try insert.run(at.packed) }
        }
    }

    func forgetUnread(_ addresses: [LogAddress]) throws(StorageError) {
        guard !addresses.isEmpty else { return }
        try file.transaction { connection in
            let delete = try connection.statement("DELETE FROM unread_copy WHERE at = ?")
            for at in addresses { try delete.run(at.packed) }
        }
    }

    /// Returns the next entries that `noteUnread` has noted.
    func unread(after last: LogAddress?, limit: Int) throws(StorageError) -> [(at: LogAddress, bytes: [UInt8])] {
        try file.read { connection in
            guard try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'unread_copy'") else { return [] }
            return try connection.rows(
                "SELECT at, bytes FROM unread_copy JOIN entries USING(at) WHERE at > ? ORDER BY at LIMIT ?",
                last?.packed ?? 0, Int64(limit)
            ) { (at: LogAddress(packed: $0.integer(0)), bytes: $0.bytes(1)) }
        }
    }

    /// Returns the later entries of the records that these entries open.
    func amendments(of openings: [LogAddress]) throws(StorageError) -> [(at: LogAddress, bytes: [UInt8])] {
        try file.read { connection in
            try openings.flatMap { opening in
                try connection.rows(
                    "SELECT at, bytes FROM amendments JOIN entries USING(at) WHERE record = ? ORDER BY at",
                    opening.packed
                ) { (at: LogAddress(packed: $0.integer(0)), bytes: $0.bytes(1)) }
            }
        }
    }
}
