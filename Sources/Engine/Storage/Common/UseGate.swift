import Dispatch
import Synchronization

/// Counter of running uses of a file. The file is closed after the last use, and no use begins later.
final class UseGate: Sendable {
    private struct State {
        var uses = 0
        var isClosed = false
    }

    private let state = Mutex(State())
    private let idle = DispatchSemaphore(value: 0)

    var isClosed: Bool { state.withLock { $0.isClosed } }

    /// Begins a use. Returns false if the gate is closed; `leave` must not be called then.
    func enter() -> Bool {
        state.withLock { state in
            guard !state.isClosed else { return false }
            state.uses += 1
            return true
        }
    }

    func leave() {
        let isLast = state.withLock { state in
            state.uses -= 1
            return state.isClosed && state.uses == 0
        }
        if isLast { idle.signal() }
    }

    /// Closes the gate and waits for the running uses. A second call returns at once.
    func close() {
        let waits = state.withLock { state in
            defer { state.isClosed = true }
            return !state.isClosed && state.uses > 0
        }
        if waits { idle.wait() }
    }
}
