package import CentreState
import Contract
package import NodeBase

/// Guard of an act that files, publishes or releases figures or register entries.
///
/// A derivation changes the facts card by card, so a count during it is right by neither the old nor the new rules.
/// Create the guard before the first read, and call `requireUnchanged` after the last one.
package struct DerivationGuard {
    private let store: CentreStore
    private let steps: Int64

    /// Most decisions start a derivation of a few cards. A script that files right afterwards must not fail.
    private static let patience = Duration.seconds(10)

    /// Waits for a short derivation, and throws if it is still running.
    package init(_ store: CentreStore) async throws(NodeError) {
        let deadline = ContinuousClock.now + Self.patience
        while try NodeError.translated(store.isRecomputing()) {
            guard ContinuousClock.now < deadline, (try? await Task.sleep(for: .milliseconds(100))) != nil else {
                throw .recomputing
            }
        }
        self.store = store
        steps = try NodeError.translated(store.derivationSteps())
    }

    /// Throws if a derivation has begun since the guard was created.
    package func requireUnchanged() throws(NodeError) {
        // A short derivation can have ended already.
        guard try !NodeError.translated(store.isRecomputing()),
            try NodeError.translated(store.derivationSteps()) == steps
        else { throw .recomputing }
    }

    /// Runs `body`, whose decisions are committed only if no derivation has begun before them.
    package func committing(_ body: () async throws(NodeError) -> Void) async throws(NodeError) {
        try await Preconditions.holding({ () throws(NodeError) in try requireUnchanged() }, body)
    }

    /// Returns the result of a read that no derivation has overlapped.
    package static func read<Value>(
        _ store: CentreStore, _ body: () async throws(NodeError) -> Value
    ) async throws(NodeError) -> Value {
        let derivation = try await DerivationGuard(store)
        let value = try await body()
        try derivation.requireUnchanged()
        return value
    }
}

extension NodeError {
    fileprivate static let recomputing = NodeError(
        .busy,
        "The centre is recomputing its statistics and registers, so they are incomplete now. Nothing was changed.",
        remedy: "Repeat the command later. `esep cluster status` shows the progress.")
}
