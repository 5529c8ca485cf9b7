import CSQLite
import Synchronization

/// Highest mark of unsynced transactions that is durable. Transactions become durable without their own sync, because a
/// checkpoint syncs the write-ahead log first.
struct DurableMarks: Sendable {
    private var last: UInt64 = 0
    private(set) var durable: UInt64 = 0
    /// Last mark and length of the log (in pages) when the running checkpoint began.
    private var running: (mark: UInt64, length: Int)?

    mutating func committed(_ mark: UInt64?, synced: Bool) {
        if let mark { last = mark }
        if synced { durable = last }
    }

    mutating func checkpointBegan(length: Int) { running = (last, length) }

    /// - Parameter copied: pages of the log that the file now contains. A reader may have held back some of them.
    mutating func checkpointEnded(copied: Int) {
        if let running, copied >= running.length { durable = max(durable, running.mark) }
        running = nil
    }

    mutating func checkpointCompleted() { durable = last }
}

/// Growth of a write-ahead log since the last checkpoint, in pages.
///
/// Checkpoints start by length, not by time or number of transactions. A transaction for one document writes a few
/// pages, mostly the same ones as the transaction before. Frequent checkpoints would write each of them to the file as
/// often as to the log.
final class LogGrowth: Sendable {
    private struct State {
        var pages = 0
        /// Transactions that have written pages.
        var commits = 0
        /// Length of the log at the last checkpoint. 0 after the log has restarted.
        var atCheckpoint = 0
        /// Pages that the last checkpoint copied into the file. They can exceed `atCheckpoint`, because transactions
        /// continue during a checkpoint.
        var copied = 0
    }

    private let state = Mutex(State())

    var pages: Int { state.withLock { $0.pages - $0.atCheckpoint } }

    /// Pages that were appended since the last checkpoint and are not in the file.
    var uncopied: Int { state.withLock { $0.pages - max($0.atCheckpoint, $0.copied) } }

    /// Length of the log after the last commit.
    var length: Int { state.withLock { $0.pages } }

    /// Number of transactions that have written to the log. A transaction that changes no byte writes nothing, and
    /// SQLite then syncs nothing either.
    var commits: Int { state.withLock { $0.commits } }

    func noteCheckpoint() {
        state.withLock { $0.atCheckpoint = $0.pages }
    }

    /// Records the result of a checkpoint.
    func checkpointEnded(copied: Int) {
        state.withLock { $0.copied = min(copied, $0.pages) }
    }

    private func committed(_ pages: Int) {
        state.withLock { state in
            // After a complete checkpoint, the next commit restarts the log. Only the smaller length shows this.
            if pages < state.pages { (state.atCheckpoint, state.copied) = (0, 0) }
            state.pages = pages
            state.commits += 1
        }
    }

    /// Records the length of the log after each commit of a connection. This object must outlive the connection.
    func watch(_ connection: OpaquePointer?) {
        let count: @convention(c) (UnsafeMutableRawPointer?, OpaquePointer?, UnsafePointer<CChar>?, Int32) -> Int32 = {
            context, _, _, pages in
            guard let context else { return SQLITE_OK }
            let growth = Unmanaged<LogGrowth>.fromOpaque(context).takeUnretainedValue()
            growth.committed(Int(pages))
            return SQLITE_OK
        }
        sqlite3_wal_hook(connection, count, Unmanaged.passUnretained(self).toOpaque())
    }
}
