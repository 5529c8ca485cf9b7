import Synchronization

/// Single value that a turn gives later and one caller awaits.
package final class Reply<Value: Sendable>: Sendable {
    private enum State {
        case open
        case awaited(CheckedContinuation<Value, Never>)
        case given(Value)
    }

    private let state = Mutex(State.open)

    package init() {}

    package func give(_ value: Value) {
        let waiting = state.withLock { state -> CheckedContinuation<Value, Never>? in
            if case .awaited(let continuation) = state {
                state = .given(value)
                return continuation
            }
            state = .given(value)
            return nil
        }
        waiting?.resume(returning: value)
    }

    package func value() async -> Value {
        await withCheckedContinuation { continuation in
            let given = state.withLock { state -> Value? in
                if case .given(let value) = state { return value }
                state = .awaited(continuation)
                return nil
            }
            if let given { continuation.resume(returning: given) }
        }
    }
}

/// Event that happens once and that any number of callers can await.
package final class OneShotEvent: Sendable {
    /// Callers that wait; nil after the event.
    private let waiting = Mutex<[CheckedContinuation<Void, Never>]?>([])

    package init() {}

    package func reach() {
        let released = waiting.withLock { waiting in
            defer { waiting = nil }
            return waiting ?? []
        }
        for one in released { one.resume() }
    }

    package var isReached: Bool { waiting.withLock { $0 == nil } }

    /// Returns after the event; at once if it has already happened.
    package func reached() async {
        guard waiting.withLock({ $0 != nil }) else { return }
        await withCheckedContinuation { continuation in
            let isReached = waiting.withLock { waiting in
                waiting?.append(continuation)
                return waiting == nil
            }
            if isReached { continuation.resume() }
        }
    }
}

/// Replies to callers who wait for a turn, by ticket number.
package final class Replies<Value: Sendable>: Sendable {
    private struct State {
        var next: UInt64
        var waiting: [UInt64: Reply<Value>] = [:]
        /// Answer to all later tickets once no more turns run; nil before.
        var closing: Value?
    }

    private let state: Mutex<State>

    /// - Parameter first: First ticket number. Several kinds of replies share one mailbox, so each kind has its own
    /// range.
    package init(first: UInt64 = 1) {
        state = Mutex(State(next: first))
    }

    var count: Int { state.withLock { $0.waiting.count } }

    package func open() -> (ticket: UInt64, reply: Reply<Value>) {
        let reply = Reply<Value>()
        let (ticket, closing) = state.withLock { state in
            defer { state.next += 1 }
            if state.closing == nil { state.waiting[state.next] = reply }
            return (state.next, state.closing)
        }
        if let closing { reply.give(closing) }
        return (ticket, reply)
    }

    package func give(_ ticket: UInt64, _ value: Value) {
        state.withLock { $0.waiting.removeValue(forKey: ticket) }?.give(value)
    }

    /// Answers all waiting and all later callers with `value`. A caller who waited for a turn after the last one would
    /// keep the node from stopping.
    package func close(_ value: Value) {
        state.withLock { $0.closing = value }
        giveAll(value)
    }

    /// Answers all waiting callers with `value`, for example when the connection is closed.
    package func giveAll(_ value: Value) {
        let waiting = state.withLock { state in
            defer { state.waiting = [:] }
            return state.waiting.sorted { $0.key < $1.key }
        }
        for (_, reply) in waiting { reply.give(value) }
    }
}
