import Contract

/// Checks that must still pass when a request commits an administrative operation.
///
/// A request waits between its checks and its commit: for a password hash, a quorum or the applier. Another request can
/// commit meanwhile. The leader therefore repeats these checks directly before each proposal, at a moment when all
/// earlier operations are applied and no other one can begin (`CentreActs`).
package enum Preconditions {
    /// Reads the present state, and throws if the request must not continue. It must not commit anything.
    package typealias Check = @Sendable () throws(NodeError) -> Void

    private struct Entry: Sendable {
        let check: Check
    }

    @TaskLocal private static var entries: [Entry] = []

    package static var isEmpty: Bool { entries.isEmpty }

    /// Runs `body`, whose operations are committed only if `check` and the checks of all callers pass.
    package static func holding<Value, Failure>(
        _ check: @escaping Check, _ body: () async throws(Failure) -> Value
    ) async throws(Failure) -> Value {
        try await run(with: entries + [Entry(check: check)], body)
    }

    /// Runs `body` without the checks of the callers. It is for the node's own work that follows a request.
    package static func lifted<Value, Failure>(
        _ body: () async throws(Failure) -> Value
    ) async throws(Failure) -> Value {
        try await run(with: [], body)
    }

    /// Runs the checks of the current task, the outermost first.
    package static func require() throws(NodeError) {
        for entry in entries { try entry.check() }
    }

    private static func run<Value, Failure>(
        with checks: [Entry], _ body: () async throws(Failure) -> Value
    ) async throws(Failure) -> Value {
        let result = await $entries.withValue(checks) { () async -> Result<Value, Failure> in
            do throws(Failure) { return .success(try await body()) } catch { return .failure(error) }
        }
        return try result.get()
    }
}

extension NodeError {
    /// Refusal of a request whose plan no longer fits the state.
    package static let outdatedPlan = NodeError(
        .conflict, "Another change came first, so this one was not made.",
        remedy: "Look at the present state, then repeat the command if it is still needed.")
}
