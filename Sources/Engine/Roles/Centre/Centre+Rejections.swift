import Consensus
import Records
package import Wire

/// Batches that fail at apply. A voter never skips a batch by itself, because another voter may apply it.
///
/// 1. The applier waits before the batch, and the node reports the failure to the other members.
/// 2. If no voter has applied the batch, the leader appends a rejection. Every member then skips the batch.
/// 3. If a quorum has applied it, the failure is local and the node stops.
/// 4. If fewer have applied it, one of those leads. The others keep storing entries and voting.
extension Centre {
    /// Batch before which this node's applier waits; nil if there is none.
    package var failedBatch: BatchRejection? { appliers.failure.flatMap { $0.batch == applied.next ? $0 : nil } }

    /// Failure that no rejection can resolve, so that the node must stop; nil if there is none.
    package var fatalFailure: BatchRejection? {
        guard let failure = undecidedFailure else { return nil }
        let isAlone = isLeader && replica.membership.isSoleVoter(replica.id)
        let lacksFormerVoters = isAlone && !isUnacknowledged(failure.batch)
        let isLocal = Quorum.holds(replica.membership) { hasApplied(failure.batch, $0) }
        return lacksFormerVoters || isLocal ? failure : nil
    }

    var undecidedFailure: BatchRejection? {
        failedBatch.flatMap { rejections.verdict(on: $0.batch) == .apply ? $0 : nil }
    }

    /// True if a member has reported an entry as applied. A member that knows more rejections may have skipped it.
    func hasApplied(_ index: LogIndex, _ member: ReplicaID) -> Bool {
        appliers[member].map { $0.applied >= index && $0.lastRejection <= replica.commitIndex } ?? false
    }

    /// A report from an earlier term does not count: the member may have been repaired and elected since.
    private func hasFailed(_ index: LogIndex, _ member: ReplicaID) -> Bool {
        member == replica.id || appliers[member].map { $0.failedBatch == index && $0.term == standing.term } ?? false
    }

    /// True if no leader can have sent confirmed numbers for the batch at which this leader has failed.
    private func isUnacknowledged(_ index: LogIndex) -> Bool {
        if replica.term(at: index) == standing.term { return true }
        guard let former = replica.snapshotHead(at: index)?.membership else { return false }
        return [former, replica.membership].allSatisfy { group in
            group.members.filter(group.isVoter).allSatisfy { hasFailed(index, $0) }
        }
    }

    mutating func proposeRejection(_ events: inout [Replica.Event], _ moment: Moment) {
        guard let failure = undecidedFailure, isLeader, isUnacknowledged(failure.batch) else { return }
        let group = replica.membership
        let others = group.members.filter { group.isVoter($0) && !hasFailed(failure.batch, $0) }
        guard Quorum.holds(group, { !others.contains($0) }), !others.contains(where: { hasApplied(failure.batch, $0) }),
            !appliers.awaitsSlowVoters || others.allSatisfy({ upgrades.peers[$0] == nil })
        else { return }
        appliers.hold(after: failure)
        // No caller waits for the result. If the replica refuses the proposal, the next turn repeats it.
        let proposal = Proposal(leaderMilliseconds: moment.wallMilliseconds, payload: .rejection(failure))
        events.append(.propose(context: nextContext, payloads: [proposal.encoded()]))
        nextContext += 1
    }

    /// Discards a batch of a rejected log, and returns true if it did. Each retry would pause all other logs. The
    /// session stays open, so the territory keeps its downlink and its national queries.
    mutating func discardIfHeld(_ queued: QueuedBatch, _ turn: inout CentreTurn) -> Bool {
        guard let reason = appliers.reasonToHold(queued.last.author) else { return false }
        switch queued.origin {
        case .carried(let ticket): turn.effectsAfterCommit.append(.carried(ticket, .rejected(reason)))
        case .copy(let session): decline(queued.last.author, reason, session, &turn)
        default: break
        }
        return true
    }

    /// Closes the sessions of territories whose logs are due for a retry, so that they resend the discarded batches.
    mutating func retryHeldLogs(_ turn: inout CentreTurn) {
        for author in appliers.tick() {
            for session in links.sessions where links[session]?.peer.territory == seats[author]?.territory {
                close(session, "the centre retries entries that it failed to apply", &turn)
            }
        }
    }
}
