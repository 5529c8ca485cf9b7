package import Records
package import Roles
package import Storage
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
        case .numbers(let session, let last): return .toldRead(session, try told(of: last.author, after: last.index))
        }
    }

    /// Returns the digests that `Territory.copyReads` names.
    package func digests(of addresses: [LogAddress]) throws(StorageError) -> [LogAddress: Digest] {
        var digests: [LogAddress: Digest] = [:]
        for at in addresses { digests[at] = try digest(of: at) }
        return digests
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
