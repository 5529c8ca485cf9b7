import Consensus
import Basics
import Records
import Uplink
import Vault
import Wire

extension Centre {
    // MARK: The centre's own operations

    /// Proposes the start entry of a new leader. Every term needs one, because another leader may have encrypted with
    /// another salt in between. All operations wait until the entry is in the log, so nothing encrypted with this salt
    /// precedes it.
    mutating func proposeStart(_ events: inout [Replica.Event], _ moment: Moment) {
        guard case .beforeStart(let term) = lead, isLeader, applied >= lastBeforeLead, upgrade != .behind else {
            return
        }
        lead = .startProposed(term)
        ownActs.rewind()
        let entries = [startEntry, upgradeEntry].compactMap(\.self).map { ownActs.encode($0, by: clock, moment) }
        propose(.own(entries), from: .start, &events, moment)
    }

    /// Proposes an entry that holds only the leader's time, if a grace period has expired by this clock. All voters
    /// then process the expiry at the same log index, without waiting for another proposal.
    mutating func proposeTime(_ events: inout [Replica.Event], _ moment: Moment) {
        guard doesOwnWork, isLeader, lead.isReady, !isDraining, !isTimeProposed, voterLag.allowsDeferredWork,
            let nextDue,
            nextDue < Day(milliseconds: moment.wallMilliseconds)
        else {
            return
        }
        isTimeProposed = true
        propose(.own([]), from: .time, &events, moment)
    }

    /// Submits the waiting operations. Those of one turn share one entry, which saves cost on every voter. The applier
    /// decides each operation separately.
    mutating func proposeActs(_ events: inout [Replica.Event], _ turn: inout CentreTurn, _ moment: Moment) {
        guard lead.isReady else { return }
        for (ticket, acts) in ownActs.release(uncommitted: underWay.tickets) {
            if isDraining {
                turn.answer(ticket, .refused(code: OwnOutcome.draining, reason: "the centre drains"), acts: acts.count)
            } else if underWay.bytes + ownActs.bytes >= CentreTurnLimits.waitingBytes {
                turn.answer(ticket, .busy, acts: acts.count)
            } else if seats.isRecoveringNumbers, acts.contains(where: \.drawsNumber) {
                turn.answer(ticket, .numbersMissing, acts: acts.count)
            } else if let full = ownActs.add(ticket, acts, by: clock, &turn, moment) {
                propose(full, &events, moment)
            }
        }
        if let rest = ownActs.takeTurnActs() { propose(rest, &events, moment) }
    }

    private mutating func propose(_ acts: TurnActs, _ events: inout [Replica.Event], _ moment: Moment) {
        propose(.own(acts.entries), from: .own(acts.shares), numbers: acts.numbers, &events, moment)
    }

    // MARK: Received numbers

    /// Proposes the reports of received numbers. They must precede the batches of their nodes.
    mutating func proposeNumberReports(_ events: inout [Replica.Event], _ moment: Moment) {
        guard !isDraining else { return }
        let all = numberReports
        numberReports = []
        guard isLeader else { return }
        for (session, told) in all where links[session] != nil {
            propose(.told(told), from: .numberReport(session), &events, moment)
        }
    }

    mutating func propose(
        _ payload: Proposal.Payload, from origin: Proposed.Origin, numbers: [String: UInt32] = [:],
        last: BatchEnd? = nil, _ events: inout [Replica.Event], _ moment: Moment
    ) {
        let bytes = Proposal(leaderMilliseconds: moment.wallMilliseconds, payload: payload).encoded()
        var proposed = Proposed(origin: origin, numbers: numbers, last: last, payload: bytes)
        proposed.askedAt = moment.steadyMilliseconds
        underWay.ask(nextContext, proposed)
        events.append(.propose(context: nextContext, payloads: [bytes]))
        nextContext += 1
    }

    /// Answers all callers whose entries are lost from this replica's log after it lost leadership. If no new leader
    /// appears in time, the fate of uncommitted entries is unknown, and their callers are answered, too.
    mutating func endLost(_ turn: inout CentreTurn, _ moment: Moment) {
        guard !isLeader, !underWay.isEmpty || !group.isEmpty else { return }
        let isLong = moment.steadyMilliseconds >= leadLostAt + CentreTurnLimits.patienceMilliseconds
        let replica = replica
        func isLost(_ mark: LogPosition) -> Bool { !replica.holds(mark) || isLong && mark.index > replica.commitIndex }
        for proposed in underWay.removeAll(where: isLost) { lost(proposed, &turn, moment) }
        group.endLost(where: isLost, &turn)
    }

    /// Handles a proposal that the log refused or replaced, or whose fate is unknown.
    private mutating func lost(_ proposed: Proposed, _ turn: inout CentreTurn, _ moment: Moment) {
        switch proposed.origin {
        case .batch(let session), .copy(let session), .numberReport(let session):
            with(session, &turn, moment) { $0.dropped("the lead of the centre changed: send again") }
        case .carried(let ticket): turn.effectsAfterCommit.append(.carried(ticket, .notNow))
        case .own(let shares):
            let reason = "the lead of the centre changed: the act may or may not be done"
            for share in shares { turn.answer(share.ticket, .indefinite(reason: reason), acts: share.acts) }
        case .time: isTimeProposed = false
        case .start:
            // The log has no start entry. The next turn proposes it again while this replica leads.
            if isLeader, let term = lead.term { lead = .beforeStart(term) }
        }
    }

    // MARK: Effects of the replica

    mutating func perform(_ effect: Replica.Effect, _ turn: inout CentreTurn, _ moment: Moment) {
        switch effect {
        case .persist(let write):
            turn.persist.append(write)
            turn.isDurable = true
        case .apply(let application):
            committedEntries.append(application)
            noteCommitted(application, &turn, moment)
            cutting.add(application.cost)
        case .send(let message): turn.immediateEffects.append(.sendPeer(rejections.limitingCommit(of: message)))
        case .proposed(let context, let first, _):
            if group.proposed(context, first) { return }
            guard let proposed = underWay.take(context, at: first) else { return }
            if case .start = proposed.origin, let term = lead.term { lead = .ready(term) }
            switch proposed.origin {
            case .batch, .copy, .carried: turn.immediateEffects.append(.prepare(first, payload: proposed.payload))
            case .own where proposed.isLong: turn.immediateEffects.append(.prepare(first, payload: proposed.payload))
            case .own, .start, .time, .numberReport: break
            }
        case .refused(let context, let refusal): refused(context, refusal, &turn, moment)
        case .readReady(let context, let index):
            let hello = reads.confirm(context, at: index, applied: applied, isOpen: openTerm != nil, &turn)
            if let hello { judge(hello, &turn, moment) }
        case .drawElectionTicks(let range): turn.immediateEffects.append(.drawElectionTicks(range))
        case .load(let load): turn.immediateEffects.append(.loadLog(load))
        case .snapshotNeeded(let peer):
            // The snapshot of a member that is behind could replace the only store that counts.
            if upgrade != .behind { turn.immediateEffects.append(.snapshotNeeded(to: peer)) }
        case .became(let standing): became(standing, &turn, moment)
        case .membership(let membership): turn.immediateEffects.append(.membership(membership))
        case .dropped(let peer, let fault):
            refuse(peer, "\(fault)", &turn)
        case .damaged(let damage): turn.immediateEffects.append(.damaged(damage))
        }
    }

    private mutating func refused(
        _ context: UInt64, _ refusal: Replica.Refusal, _ turn: inout CentreTurn, _ moment: Moment
    ) {
        if group.refused(context, refusal, &turn) { return }
        if reads.refused(context, mustRepeat: refusal == .notEstablished && isLeader, &turn) { return }
        guard let proposed = underWay.refuse(context) else { return }
        switch proposed.origin {
        case .own(let shares):
            if !proposed.numbers.isEmpty { ownActs.rewind(underWay: underWay.all) }
            let outcome = OwnOutcome.refused(code: "not-now", reason: "the centre takes nothing now: \(refusal)")
            for share in shares { turn.answer(share.ticket, outcome, acts: share.acts) }
        case .batch, .copy, .carried, .start, .time, .numberReport:
            lost(proposed, &turn, moment)
        }
    }

    private mutating func became(_ standing: Replica.RoleStatus, _ turn: inout CentreTurn, _ moment: Moment) {
        turn.immediateEffects.append(.became(standing))
        guard standing.role != .leader else {
            if lead.term != standing.term {
                lead = .beforeStart(standing.term)
                lastBeforeLead = replica.lastMark.index
                if !replica.membership.isSoleVoter(replica.id) { seats.forgetPasses(&turn) }
            }
            return
        }
        // A follower's session tokens date from before this term, or come from its leader's snapshot. If it later
        // became the sole voter, it would fence nodes that present newer tokens.
        if let leader = standing.leader, leader != replica.id { seats.forgetPasses(&turn) }
        if lead != .none { leadLostAt = moment.steadyMilliseconds }
        lead = .none
        isTimeProposed = false
        drainEnd = nil
        appliers.endLeadership()
        group.leadershipMoved(applied, &turn)
        for (ticket, acts) in ownActs.release(uncommitted: 0) { turn.answer(ticket, .notLeading, acts: acts.count) }
        for ticket in queue.removeAll() { turn.effectsAfterCommit.append(.carried(ticket, .notNow)) }
        reads.endLeadership(&turn)
        for session in links.sessions { close(session, "this node no longer leads the centre", &turn) }
    }
}
