import Consensus
import Contract
import NodeBase
import Records
import Replication
import Roles
import Wire

/// Transfer of leadership.
///
/// A transfer has no Raft entry, and the former leader cannot commit afterwards. The audit log therefore records the
/// request before, and a failure after it. A success shows as the start of the next leader.
extension MemberOperations {
    func transferLead(to wanted: String?, isDryRun: Bool, caller: Caller) async throws(NodeError) -> TransferAnswer {
        let known = try await settledKnowledge()
        var target: ReplicaID?
        if let wanted { target = try known.replica(wanted) }
        let group = known.group(known.membership.voters, learners: known.membership.learners)
        var outcome = TransferAnswer(
            leader: known.name(replica), before: known.name(replica), quorum: group.quorum, tolerated: group.tolerated)
        guard target != replica else {
            // A leader that was cut off can have a successor already.
            _ = try await acts.confirmedReadIndex()
            outcome.isDone = !isDryRun
            return outcome
        }
        let (successor, planned) = (try permittedSuccessor(target, known), known.membership)
        outcome.leader = known.name(successor)
        if isDryRun { return outcome }
        let check: Preconditions.Check = { () throws(NodeError) in
            _ = try permittedSuccessor(successor, knowledge(unchangedSince: planned))
        }
        let request = entry("transfer", about: successor, known, caller)
        let recorded = try await Preconditions.holding(check) { () async throws(NodeError) in
            try await acts.commit([.control(request)])
        }
        guard case .recorded? = recorded.first else { throw .movedOn }
        let begun = ContinuousClock.now
        do throws(NodeError) {
            try await Preconditions.holding(check) { () async throws(NodeError) in
                try await transfer(to: successor, known)
            }
        } catch {
            let failure = entry("transfer-failed", about: successor, known, caller)
            // The caller needs the first error. This commit fails if leadership has moved after all.
            _ = await Preconditions.lifted { try? await acts.commit([.control(failure)]) }
            throw error
        }
        outcome.leader = known.name(try await nextLeader())
        outcome.milliseconds = UInt64((ContinuousClock.now - begun) / .milliseconds(1))
        (outcome.isDone, outcome.isChanged) = (true, true)
        return outcome
    }

    /// Returns the target of the transfer, or throws the reason why it is refused now.
    private func permittedSuccessor(
        _ target: ReplicaID?, _ known: MembershipPlan.Knowledge
    ) throws(NodeError) -> ReplicaID {
        let published = node.published
        // A slow voter ranks last, because it must apply its log before it can serve.
        let followers = published.followers.map {
            (id: $0.id, match: peers.lastState(of: $0.id)?.isSlow == true ? 0 : $0.match)
        }
        let successor = try known.successor(
            target, leader: replica, followers: followers, obstacles: published.leadObstacles)
        try requireWritable()
        return successor
    }

    private func transfer(to successor: ReplicaID, _ known: MembershipPlan.Knowledge) async throws(NodeError) {
        switch try await acts.changeGroup({ .transfer($0, to: successor, plannedOn: known.membership) }) {
        case .done: return
        case .refused(let refusal): throw NodeError(refusal: refusal) { known.name($0) }
        case .indefinite:
            throw NodeError(
                .timedOut, "No other node became leader in time. This node still leads.",
                remedy: "`esep centre member list` shows which nodes are behind.")
        }
    }

    /// Returns the node that leads after a transfer.
    private func nextLeader() async throws(NodeError) -> ReplicaID {
        for _ in 0..<400 {
            if let leader = node.published.standing?.leader, leader != replica { return leader }
            do {
                try await Task.sleep(for: .milliseconds(5))
            } catch {
                throw .movedOn
            }
        }
        throw .movedOn
    }
}
