import CentreState
import Consensus
import Contract
import NodeBase
import Replication
import Roles
import Storage
import Synchronization

/// Outage that follows from the replicated state. It is cached, because a probe must respond while the disk hangs.
final class StoredOutage: Sendable {
    private let cached = Mutex<Outage?>(nil)

    var value: Outage? { cached.withLock { $0 } }

    /// Keeps the last value if the store cannot be read. The status reports that error itself.
    func refresh(_ store: CentreStore) {
        guard case .success(let outage) = Result(catching: { try Self.read(store) }) else { return }
        cached.withLock { $0 = outage }
    }

    /// Refreshes the value after changes, until the task is cancelled.
    func watch(_ store: CentreStore, _ node: CentreNode) async {
        var seen: UInt64?
        while (try? await Task.sleep(for: .milliseconds(500))) != nil {
            let applied = node.published.applied.number
            if applied != seen || value != nil { refresh(store) }
            seen = applied
        }
    }

    private static func read(_ store: CentreStore) throws -> Outage? {
        if try store.rollback() != nil {
            return Outage(.rolledBack, "\(NodeError.rolledBack.sentence) \(NodeError.rolledBack.remedy)")
        }
        let seats = try store.seats()
        if try store.awaitsLostDecisions() || seats.contains(where: \.holdsNumbersBack) {
            let reason: Sentence = """
                The recovered centre is waiting for the reports of territories. `esep cluster status` names the \
                territories. If none can come back: `esep centre recover go-on`.
                """
            return Outage(.awaitingTerritories, reason.text)
        }
        return try store.isDerivingPersons() ? Outage(.derivingPersons, "\(StorageError.derivingPersons)") : nil
    }
}
