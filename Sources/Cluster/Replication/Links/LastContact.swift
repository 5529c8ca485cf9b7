package import Logging
package import NodeBase
import Synchronization

/// Time of a territory's last contact with the centre. It is persisted, so that an offline node does not appear to have
/// been connected at its restart.
package final class LastContact: Sendable {
    private struct State {
        var time: UInt64?
        var written: UInt64 = 0
    }

    /// Least time between two writes of the file. The time of a connection that was lost days ago needs no more
    /// precision.
    private static let interval: UInt64 = 60_000

    private let file: NoteFile
    private let state: Mutex<State>

    package init(_ directory: NodeDirectory, logger: Logger) {
        file = NoteFile(
            directory.lastContact, loss: "the time of the last contact with the centre can be wrong after a start",
            logger: logger)
        state = Mutex(State(time: file.read().flatMap { UInt64($0) }))
    }

    /// Milliseconds since 1970; nil if this directory had no contact yet.
    package var time: UInt64? { state.withLock { $0.time } }

    /// Records that the node is connected now.
    package func note(at time: UInt64 = SystemClock.wallMilliseconds) {
        let isDue = state.withLock { state in
            state.time = time
            guard time < state.written || time - state.written >= Self.interval else { return false }
            state.written = time
            return true
        }
        if isDue { _ = file.write("\(time)") }
    }
}
