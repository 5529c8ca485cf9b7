import Synchronization

/// Queue of inputs for the next turn. Any thread may add inputs. A turn takes all of them, up to its limit.
package final class Mailbox<Input: Sendable>: Sendable {
    private struct State {
        var waiting: [Input] = []
        var isScheduled = false
    }

    private let state = Mutex(State())

    package init() {}

    /// Adds an input. True if no turn is scheduled: the caller must then schedule one.
    package func put(_ input: Input) -> Bool {
        state.withLock { state in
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
