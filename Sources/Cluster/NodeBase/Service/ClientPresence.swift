package import Contract
import Storage
import Synchronization

/// Records whether a client still waits for its response.
package final class ClientPresence: Sendable {
    /// Client of the running request; nil if the request must complete in any case.
    @TaskLocal package static var current: ClientPresence?

    private let isGone = Atomic(false)

    package init() {}

    /// Never changes back to false.
    package var hasLeft: Bool { isGone.load(ordering: .acquiring) }

    package func leave() { isGone.store(true, ordering: .releasing) }

    /// Runs `body`, whose reads on `threads` fail once the client has left. The node's event loop can inherit
    /// task-local values, so other threads are exempt.
    package func interruptingReads<Value: Sendable>(
        on threads: WorkThreads, _ body: @Sendable () async -> Value
    ) async -> Value {
        let interruption = ReadInterruption { self.hasLeft && threads.isCurrent }
        return await ReadInterruption.$current.withValue(interruption) { await body() }
    }
}
