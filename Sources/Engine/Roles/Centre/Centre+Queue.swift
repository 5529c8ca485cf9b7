package import Consensus
import Uplink
import Wire

/// Proposes queued batches, and passes committed entries to the applier.
extension Centre {
    /// Proposes waiting batches while the log has room.
    mutating func proposeQueued(_ events: inout [Replica.Event], _ turn: inout CentreTurn, _ moment: Moment) {
        guard isCurrentLeader, !isDraining else { return }
        // Callers wait for their operations to commit, so fewer batch bytes are proposed while any is in flight.
        var left = underWay.tickets == 0 ? CentreTurnLimits.pieceBytes : CentreTurnLimits.pieceBytesBesideActs
        left = min(left, voterLag.room)
        var held: Set<QueuedBatch.Source> = []
        while left > 0,
            let next = queue.next(within: left, waiting: underWay.waitingBytes, pace, seats, except: &held)
        {
            if discardIfHeld(next, &turn) { continue }
            left -= next.bytes
            voterLag.spend(next.bytes)
            let batch = Proposal.Batch(
                author: next.last.author, first: next.batch.first, previous: next.previous,
                entries: next.batch.entries, digest: next.batch.digest)
            propose(.batch(batch), from: next.origin, last: next.last, &events, moment)
        }
    }

    /// Releases committed entries to the applier. The leader releases them at once, because callers wait. A follower
    /// collects them until there are enough, a tick comes, or a read waits.
    mutating func handOut(_ turn: inout CentreTurn, _ inputs: [CentreInput]) {
        guard !committedEntries.isEmpty else { return }
        let isMuch = committedEntries.reduce(0) { $0 + $1.cost } >= CentreTurnLimits.gatheredBytes
        let isTick = inputs.contains { if case .tick = $0 { true } else { false } }
        guard isLeader || isMuch || isTick || awaitedIndex != nil else { return }
        turn.apply = committedEntries
        committedEntries = []
    }

    /// Records the applier's progress. No caller is answered yet, because its result is not visible in the store.
    mutating func take(_ progress: ApplyProgress) {
        underWay.work(through: progress.through)
        ownLag.work(through: progress.through)
        pace.learn(progress)
    }

    /// True if committed entries have waited so long for this follower's applier that it does not keep up.
    package var isLagging: Bool { !isLeader && ownLag.isLong(applied: applied) }

    /// Lowest index that a read waits for; nil if no read waits. The applier commits its transaction there.
    package var awaitedIndex: LogIndex? { reads.awaitedIndex }

    /// Answers audited reads whose entries are committed. An entry that is no longer in memory is answered when it is
    /// applied.
    mutating func noteCommitted(_ application: Replica.CommittedRange, _ turn: inout CentreTurn, _ moment: Moment) {
        for entry in application.entries {
            guard let proposed = underWay.commit(entry.mark) else { continue }
            pace.learn(commitMilliseconds: max(moment.steadyMilliseconds, proposed.askedAt) - proposed.askedAt)
            guard case .own(let shares) = proposed.origin else { continue }
            for share in shares where share.isAuditedRead { turn.immediateEffects.append(.committed(share.ticket)) }
        }
    }
}

extension Replica.CommittedRange {
    /// Bytes of the entries. If memory no longer holds them, the value is high enough to apply them without further
    /// waiting.
    var cost: Int {
        entries.isEmpty ? CentreTurnLimits.gatheredBytes : entries.reduce(0) { $0 + $1.cost }
    }
}
