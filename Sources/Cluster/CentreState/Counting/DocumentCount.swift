import Consensus
import Storage
import Synchronization

/// Number of confirmed documents. They are counted once, and then follow the commits.
final class DocumentCount: Sendable {
    /// `added` counts the documents of this process up to `applied`, and `base` those before.
    private let state = Mutex<(applied: UInt64, added: Int64, base: Int64?)>((0, 0, nil))

    /// Takes the count from an earlier process. Call it before the first commit.
    func begin(with documents: Int64) { state.withLock { $0.base = documents } }

    /// Returns the count at a position, if it is in memory.
    func known(at applied: UInt64) -> Int64? {
        state.withLock { state in state.applied == applied ? state.base.map { $0 + state.added } : nil }
    }

    func add(_ documents: Int64, applied: UInt64?) {
        state.withLock { $0 = (applied ?? $0.applied, $0.added + documents, $0.base) }
    }

    /// Returns a count that is at least as new as the connection's snapshot. Only the first read scans the documents,
    /// and one that overlaps a commit.
    func read(_ connection: Connection) throws -> UInt64 {
        let applied = try CentreStore.applied(connection).number
        let known = state.withLock { $0 }
        if let base = known.base, known.applied >= applied { return UInt64(base + known.added) }
        let counted = try connection.row("SELECT count(*) FROM confirmed") { $0.integer(0) } ?? 0
        if known.applied == applied { state.withLock { $0.base = counted - known.added } }
        return UInt64(counted)
    }
}
