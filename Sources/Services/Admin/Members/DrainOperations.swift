package import CentreState
import Consensus
import Contract
package import NodeBase
import Records
package import Replication
import Roles
import Storage
import Wire

/// Brings all connected members to one applied index, so that none needs a snapshot after an upgrade.
package struct DrainOperations {
    let store: CentreStore
    let node: CentreNode
    let acts: CentreActs
    let peers: Peers

    package init(store: CentreStore, node: CentreNode, acts: CentreActs, peers: Peers) {
        (self.store, self.node, self.acts, self.peers) = (store, node, acts, peers)
    }

    /// Longest wait of one request. It is far below the length of a drain, so the operator has time to stop the nodes.
    private static let patience = Duration.seconds(20)
    /// Length of a drain, which the leader enforces.
    private static let seconds: UInt64 = 120

    package func add(to handlers: inout Handlers) {
        handlers[.drainCentre] = { call throws(NodeError) in
            let request: DrainRequest = try call.request()
            return .value(try await drain(isDryRun: request.isDryRun, caller: call.caller))
        }
    }

    private func drain(isDryRun: Bool, caller: Caller) async throws(NodeError) -> DrainAnswer {
        guard let standing = node.published.standing, standing.role == .leader else { throw .noLeader }
        guard !isDryRun else {
            if !node.published.isDraining { try acts.requireWritable() }
            _ = try await acts.confirmedReadIndex(.cards)
            var progress = try progress(in: standing.term)
            progress.isFinal = false
            return progress.answer(endsAfterSeconds: Self.seconds)
        }
        try await audit(caller)
        // The audit log entry belongs to this term, so a later term must not be drained without one.
        _ = try progress(in: standing.term)
        node.give(.drain)
        // The read index follows the input above, and proves that no other member leads and still proposes.
        _ = try await acts.confirmedReadIndex(.cards)
        let end = ContinuousClock.now + Self.patience
        while true {
            let progress = try progress(in: standing.term)
            if progress.isComplete {
                // The operator gets the full time, however long the members took.
                node.give(.drain)
                return progress.answer(endsAfterSeconds: Self.seconds)
            }
            guard ContinuousClock.now < end else { throw progress.timeout }
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { throw .stopping }
        }
    }

    /// Commits the audit log entry of a new drain. A draining leader commits nothing, so a repetition has no entry.
    private func audit(_ caller: Caller) async throws(NodeError) {
        guard !node.published.isDraining else { return }
        let entry = ControlEntry.member(
            action: "drain", number: peers.own.replica.number, name: peers.own.name, address: peers.own.address,
            officer: caller.officer)
        do throws(NodeError) {
            guard case .recorded? = try await acts.commit([.control(entry)]).first else { throw .interruptedDrain }
        } catch {
            // A concurrent request can have begun the drain.
            guard node.published.isDraining else { throw error }
        }
    }

    /// Throws if this node no longer leads in `term`.
    private func progress(in term: Term) throws(NodeError) -> DrainProgress {
        let published = node.published
        guard published.standing?.role == .leader, published.standing?.term == term else { throw .interruptedDrain }
        let others = (published.membership?.members ?? []).filter { $0 != peers.own.replica }
        let stored = try NodeError.translated(store.members())
        return DrainProgress(
            leader: .init(name: peers.own.name, applied: published.applied.number),
            followers: others.map { id in
                let report = peers.lastState(of: id)
                return DrainProgress.Member(
                    name: stored.first { $0.replica == id }?.name ?? "number \(id)",
                    applied: report?.applied.number, isBehind: report?.upgrade == .behind)
            }, index: (published.drainedIndex ?? published.last).number, isFinal: published.drainedIndex != nil)
    }
}

extension NodeError {
    fileprivate static let interruptedDrain = NodeError(
        .noLeader, "The centre is not drained, because its leader changed.",
        remedy: "Stop no node yet. Repeat `esep centre drain`.")
}
