import Contract

/// Lets one caller after another do something that takes several turns of the node.
package actor SerialAccess {
    private var isTaken = false
    private var waiting: [CheckedContinuation<Void, Never>] = []
    /// Greatest number of callers that wait.
    private let waitingMost: Int

    package init(waitingMost: Int) {
        self.waitingMost = waitingMost
    }

    /// Does something while no other caller does.
    ///
    /// - Throws: the error of `body`, or a refusal if too many others wait.
    package nonisolated func runAlone<Value>(
        _ body: () async throws(NodeError) -> Value
    ) async throws(NodeError) -> Value {
        try await enter()
        do throws(NodeError) {
            let value = try await body()
            await leave()
            return value
        } catch {
            await leave()
            throw error
        }
    }

    /// Returns when the caller may begin.
    private func enter() async throws(NodeError) {
        if isTaken {
            guard waiting.count < waitingMost else {
                throw NodeError(
                    .busy, "Too many others wait for the same. Nothing was done.", remedy: "Try again in a moment.")
            }
            // `leave` passes the access on without releasing it.
            await withCheckedContinuation { waiting.append($0) }
        }
        isTaken = true
    }

    private func leave() {
        guard waiting.isEmpty else { return waiting.removeFirst().resume() }
        isTaken = false
    }
}
