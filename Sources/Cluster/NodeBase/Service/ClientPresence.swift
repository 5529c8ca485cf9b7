package import Contract
import Storage
import Synchronization

/// Records whether a client still waits for its response.
package final class ClientPresence: Sendable {
    /// Client of the running request; nil if the request must complete in any case.
    @TaskLocal package static var current: ClientPresence?

    private let departure = Mutex<ContinuousClock.Instant?>(nil)

    package init() {}

    /// Never changes back to false.
    package var hasLeft: Bool { departure.withLock { $0.map { $0 <= .now } ?? false } }

    package func leave(after delay: Duration = .zero) {
        let time = ContinuousClock.now + delay
        departure.withLock { $0 = min($0 ?? time, time) }
    }

    /// Runs `body`, whose reads on `threads` fail once the client has left. The node's event loop can inherit
    /// task-local values, so other threads are exempt.
    package func interruptingReads<Value: Sendable>(
        on threads: WorkThreads, _ body: @Sendable () async -> Value
    ) async -> Value {
        let interruption = ReadInterruption { self.hasLeft && threads.isCurrent }
        return await ReadInterruption.$current.withValue(interruption) { await body() }
    }
}
