package import Records
import Synchronization

/// The `RecordMemory` of the large records that a node has read last. They hold plaintext, so they belong to the
/// decryptor, which forgets them when it loses a key.
package final class RecordMemories: Sendable {
    private struct Kept {
        var opening: LogAddress
        var documents: Int
        var memory: RecordMemory
    }

    /// Fewest documents of a record that is kept.
    private static let leastDocuments = 8
    /// Most documents of all records but the last one. A document needs some 10 KB.
    private static let mostDocuments = 4_096

    /// The least recently used record comes first.
    private let records = Mutex<[Kept]>([])

    package init() {}

    package var count: Int { records.withLock { $0.count } }

    /// Returns the memory of a record; nil for a small one.
    ///
    /// Call it before decrypting the record. Plaintext whose key is destroyed meanwhile then goes into a memory that
    /// `forget` has dropped.
    package func memory(of opening: LogAddress, documents: Int) -> RecordMemory? {
        guard documents >= Self.leastDocuments else { return nil }
        return records.withLock { records in
            let known = records.lastIndex { $0.opening == opening }.map { records.remove(at: $0) }
            var total = records.reduce(0) { $0 + $1.documents }
            while total > Self.mostDocuments { total -= records.removeFirst().documents }
            let memory = known?.memory ?? RecordMemory()
            records.append(Kept(opening: opening, documents: documents, memory: memory))
            return memory
        }
    }

    /// Drops all records. Call it after a key is deleted.
    package func forget() { records.withLock { $0 = [] } }
}
