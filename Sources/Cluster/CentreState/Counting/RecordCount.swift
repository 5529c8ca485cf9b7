import Consensus
import Storage
import Synchronization

/// Number of records, counted when the store opens and updated after each commit.
final class RecordCount: Sendable {
    private let state = Mutex<(applied: UInt64, count: Int64)>((0, 0))

    var latest: Int64 { state.withLock { $0.count } }

    func load(_ connection: Connection) throws {
        let loaded = (try CentreStore.applied(connection).number, try Self.scan(connection))
        state.withLock { $0 = loaded }
    }

    func add(_ change: Int64, applied: UInt64?) {
        state.withLock { $0 = (applied ?? $0.applied, $0.count + change) }
    }

    /// Returns the count in the connection's snapshot. Only a read that overlaps a commit scans the records.
    func read(_ connection: Connection) throws -> UInt64 {
        let applied = try CentreStore.applied(connection).number
        let known = state.withLock { $0 }
        return UInt64(clamping: known.applied == applied ? known.count : try Self.scan(connection))
    }

    private static func scan(_ connection: Connection) throws -> Int64 {
        try connection.row("SELECT COUNT(*) FROM record") { $0.integer(0) } ?? 0
    }
}
