/// Transfer of leadership (§3.10):
///
/// 1. The leader refuses new proposals and sends the target all missing entries.
/// 2. Then it asks the target to become a candidate at once, without a pre-vote. Voters grant their votes even though
///    the leader is still active.
/// 3. If the leader still leads after one election timeout, it accepts proposals again.
extension Replica {
    mutating func transfer(context: UInt64, to wanted: ReplicaID?) {
        guard let leading else {
            return effects.append(.refused(context: context, .notLeader(leader: leader)))
        }
        if let transfer = leading.transfer {
            return effects.append(.refused(context: context, .transferring(to: transfer.target)))
        }
        guard let target = wanted ?? furthestVoter, target != id, membership.voters.contains(target) else {
            return effects.append(.refused(context: context, .badTarget))
        }
        self.leading?.transfer = Leadership.Transfer(target: target)
        finishTransfer()
    }

    /// Voter with the longest log among the other members; if several are equal, the one with the lowest number.
    var furthestVoter: ReplicaID? {
        guard let leading else { return nil }
        var best: Progress?
        for follower in leading.followers where membership.voters.contains(follower.id) {
            if best.map({ $0.match < follower.match }) ?? true { best = follower }
        }
        return best?.id
    }

    /// Rule 2. The request is repeated, because a message can be lost.
    mutating func finishTransfer() {
        guard let leading, let target = leading.transfer?.target else { return }
        if leading.match(of: target) == log.last {
            send(.timeoutNow, to: target)
        }
    }

    mutating func tickTransfer() {
        guard leading?.transfer != nil else {
            // A candidate can still win after it was forbidden to lead.
            if !mayLead { giveUpLeadership() }
            return
        }
        leading?.transfer?.ticks += 1
        guard let transfer = leading?.transfer, transfer.ticks >= limits.electionTicks else { return finishTransfer() }
        leading?.transfer = nil
        // The target may be forbidden to lead as well. Without a leader, any other voter can become a candidate.
        if !mayLead { follow(nil, in: term) }
    }

    /// Transfers leadership to the voter with the longest log, or becomes a follower if there is no other voter. A
    /// transfer that has begun keeps its target.
    mutating func giveUpLeadership() {
        guard leading != nil, leading?.transfer == nil else { return }
        guard let target = furthestVoter, target != id else { return follow(nil, in: term) }
        leading?.transfer = Leadership.Transfer(target: target)
        finishTransfer()
    }

    mutating func timeoutNow() {
        guard canBeCandidate else { return }
        startElection(transfer: true)
    }
}
