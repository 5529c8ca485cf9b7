import Contract
import NodeBase
import Synchronization

/// Results of the last approved requests that this node has executed, for an officer whose command was interrupted.
package final class ApprovalOutcomes: Sendable {
    enum Outcome {
        case running, done
        case failed(Sentence)
    }

    private static let maxCount = 1_000
    private let outcomes = Mutex<[UInt32: Outcome]>([:])

    package init() {}

    func set(_ outcome: Outcome?, for number: UInt32) {
        outcomes.withLock { outcomes in
            if outcomes.count >= Self.maxCount, let oldest = outcomes.keys.min() { outcomes[oldest] = nil }
            outcomes[number] = outcome
        }
    }

    /// Returns nil if the result is unknown, as after a failover.
    func isDone(_ number: UInt32) -> Bool? {
        outcomes.withLock { $0[number] }.map { if case .done = $0 { true } else { false } }
    }

    /// Returns the response to a repeated approval; nil if the result is unknown, as after a failover.
    func repetition(of number: UInt32) -> NodeError? {
        switch outcomes.withLock({ $0[number] }) {
        case nil: nil
        case .running:
            NodeError(
                .conflict, "Request \(number) is approved, and is still being executed.",
                remedy: "Repeat this command later to see the result.", field: "approval")
        case .done:
            NodeError(
                .conflict, "Request \(number) is approved and done.",
                remedy: "If you lost a password, token or key that it printed, request a new one.", field: "approval")
        case .failed(let reason):
            NodeError(
                .conflict, "Request \(number) was approved, but has failed. " + reason,
                remedy: "If it is still needed, repeat the original command.", field: "approval")
        }
    }
}
