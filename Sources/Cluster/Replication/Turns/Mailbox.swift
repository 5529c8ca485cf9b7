import Synchronization

/// Queue of inputs for the next turn. Any thread may add inputs. A turn takes all of them, up to its limit.
package final class Mailbox<Input: Sendable>: Sendable {
    private struct State {
        var waiting: [Input] = []
        var isScheduled = false
        /// Number of periodic inputs since the last turn.
        var periodic = 0
    }

    /// Limit for periodic inputs between two turns. Only a stalled node reaches it, but a disk can hang for days.
    static var periodicMost: Int { 10_000 }

    private let state = Mutex(State())

    package init() {}

    /// Adds an input. True if no turn is scheduled: the caller must then schedule one.
    ///
    /// - Parameter isPeriodic: True if the source repeats the input, so that it may be dropped at the limit.
    package func put(_ input: Input, isPeriodic: Bool = false) -> Bool {
        state.withLock { state in
            if isPeriodic {
                guard state.periodic < Self.periodicMost else { return false }
                state.periodic += 1
            }
            state.waiting.append(input)
            defer { state.isScheduled = true }
            return !state.isScheduled
        }
    }

    /// Returns the inputs of one turn.
    ///
    /// - Parameter isLast: True if the caller has no other inputs. If the mailbox is empty as well, the turns pause,
    /// and the next `put` must schedule one.
    package func take(atMost limit: Int, isLast: Bool = true) -> [Input] {
        state.withLock { state in
            state.periodic = 0
            if state.waiting.isEmpty {
                if isLast { state.isScheduled = false }
                return []
            }
            if state.waiting.count <= limit {
                defer { state.waiting = [] }
                return state.waiting
            }
            defer { state.waiting.removeFirst(limit) }
            return Array(state.waiting.prefix(limit))
        }
    }

    package var count: Int { state.withLock { $0.waiting.count } }
}
