import Contract
import NodeBase
import Records
import Replication
import Storage
import Synchronization
import TerritoryShard

/// Damaged entries in a territory's shard. Lists and the status name them.
extension TerritoryService {
    func decode(_ bytes: [UInt8], at: LogAddress) throws(NodeError) -> Entry {
        do throws(StorageError) {
            return try Entry(stored: bytes, at: at)
        } catch {
            noteUnread(at)
            throw NodeError(error)
        }
    }

    /// Reads a part of the status. Returns nil at a damaged page, because the status must name the damage.
    func unlessPageIsDamaged<Value>(_ read: () async throws(NodeError) -> Value?) async throws(NodeError) -> Value? {
        do throws(NodeError) {
            return try await read()
        } catch {
            guard error.isDamage, !scan.findings.isEmpty else { throw error }
            return nil
        }
    }

    /// Remembers an entry for the status.
    func noteUnread(_ at: LogAddress) { seenUnread.withLock { if $0.count < 100 { _ = $0.insert(at) } } }

    /// Reads the record with this entry for a list. Returns nil if it is damaged.
    func skippingDamage<Value>(
        in entry: LogAddress, _ read: () throws(NodeError) -> Value?
    ) throws(NodeError) -> Value? {
        try SkippedRecords.skipping(node.store.name(ofDamaged: entry), read)
    }

    /// Names the records that a list from the search index can lack.
    func noteUnindexed(and others: [LogAddress] = []) {
        for at in node.store.unindexed + others { SkippedRecords.current?.add(node.store.name(ofDamaged: at)) }
    }
}
