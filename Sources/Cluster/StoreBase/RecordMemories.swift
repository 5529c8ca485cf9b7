package import Records
import Synchronization

/// The `RecordMemory` of the large records that a node has read last. They hold plaintext, so they belong to the
/// decryptor, which forgets them when it loses a key.
package final class RecordMemories: Sendable {
    private struct Kept {
        var opening: LogAddress
        var documents: Int
        var memory: RecordMemory

        var bytes: Int { documents * RecordMemories.documentBytes + memory.bytes }
    }

    /// Fewest documents of a record that is kept.
    private static let leastDocuments = 8
    /// Estimated bytes that a document needs besides its content.
    private static let documentBytes = 10_000
    /// Most bytes of all records but the last one. Reading that record needs its memory in any case.
    private static let mostBytes = 40 << 20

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
            var total = 0
            let lastEvicted = records.lastIndex { kept in
                total += kept.bytes
                return total > Self.mostBytes
            }
            if let lastEvicted { records.removeFirst(lastEvicted + 1) }
            let memory = known?.memory ?? RecordMemory()
            records.append(Kept(opening: opening, documents: documents, memory: memory))
            return memory
        }
    }

    /// Drops all records. Call it after a key is deleted.
    package func forget() {
        for kept in records.withLock({ exchange(&$0, with: []) }) { kept.memory.drop() }
    }
}
