import Basics
import Consensus
import Records
import Uplink
import Wire

/// Results of the applier: new state of the seats, answers to callers, frontiers and downlinks for territories.
extension Centre {
    mutating func take(
        _ result: CentreApplied, _ events: inout [Replica.Event], _ turn: inout CentreTurn, _ moment: Moment
    ) {
        ownActs.learn(result.stamp, result.counters)
        nextDue = result.nextDue
        take(result.upgrade, &events)
        for seat in result.seats {
            let (before, wasClosing) = (seats[seat.author]?.cap, seats[seat.author]?.isClosing ?? false)
            let isFromOtherLead = !isLeader || result.entries.last?.mark.index ?? 0 <= lastBeforeLead
            seats.take(seat, isFromOtherLead: isFromOtherLead, &turn)
            // At its next hello the node learns of the successor.
            if seat.successor != nil {
                endSessions(of: seat.author, "another seat has replaced author \(seat.author.number)", &turn)
            }
            // The next welcome contains the closure.
            if seat.isClosing, !wasClosing { endSessions(of: seat.author, "the office is being closed", &turn) }
            // The cap is sent only at the start of a session, so a new session is forced.
            if let before, before != seat.cap { endSessions(of: seat.author, "the bandwidth limit was changed", &turn) }
        }
        for one in result.entries {
            applied = max(applied, one.mark.index)
            answer(one, &turn, moment)
        }
        // Deferred work continues at once. Only one step is in flight, so other proposals interleave with the steps.
        if nextDue == Day(0) { proposeTime(&events, moment) }
        for seat in result.seats where !seat.closed.isEmpty {
            for session in links.sessions(of: seat.author) {
                with(session, &turn, moment) { $0.retire(seat.closed) }
            }
        }
        if seats.endRecovery() {
            // Downlink items contain numbers, which are certain only now.
            for territory in links.territories { downlinkGrew(territory, &turn, moment) }
        }
        for territory in Set(result.seats.map(\.territory)).sorted() { downlinkGrew(territory, &turn, moment) }
        for session in links.sessions { sendLogs(to: session, &turn, moment) }
        reads.answer(applied: applied, &turn)
        let isWhole = upgrades.areConnected(replica.membership.members, own: replica.id)
        if let point = cutting.point(applied: applied, durable: result.durable, replica, isWhole: isWhole) {
            events.append(.compact(through: point))
        }
    }

    private mutating func answer(_ one: CentreApplied.One, _ turn: inout CentreTurn, _ moment: Moment) {
        let proposed = underWay.apply(one.mark)
        if case .rejected(let frontier, let reason) = one.result,
            seats[AuthorNumber(frontier.author)]?.frontier == frontier.index
        {
            noteRefusedLog(of: AuthorNumber(frontier.author), reason, &turn)
        }
        switch (one.result, proposed?.origin) {
        case (.own(let outcomes), .own(let shares)):
            var rest = outcomes[...]
            for share in shares {
                turn.effectsAfterCommit.append(.answer(share.ticket, Array(rest.prefix(share.acts))))
                rest = rest.dropFirst(share.acts)
            }
        case (.own, .time):
            isTimeProposed = false
        case (.own, .start):
            turn.effectsAfterCommit.append(.opened)
        case (.advanced(let frontier), let origin):
            if case .carried(let ticket)? = origin {
                turn.effectsAfterCommit.append(.carried(ticket, .taken(frontier)))
            }
            for session in links.sessions(of: AuthorNumber(frontier.author)) {
                with(session, &turn, moment) {
                    if case .batch(session)? = origin { return $0.applied(frontier, now: moment.steadyMilliseconds) }
                    return $0.appliedElsewhere(frontier, now: moment.steadyMilliseconds)
                }
            }
        case (.repeated(let frontier), .carried(let ticket)):
            turn.effectsAfterCommit.append(.carried(ticket, .repeated(frontier)))
        case (.rejected(_, let reason), .carried(let ticket)):
            turn.effectsAfterCommit.append(.carried(ticket, .rejected(reason)))
        case (.rejected(_, let reason), .copy(let session)):
            if let author = proposed?.last?.author { decline(author, reason, session, &turn) }
        case (.repeated(let frontier), let origin):
            guard case .batch(let session)? = origin else { return }
            with(session, &turn, moment) {
                $0.dropped("the centre's log ends at entry \(frontier.index), and the batch does not continue it")
            }
        case (.rejected(_, let reason), let origin):
            guard case .batch(let session)? = origin else { return }
            with(session, &turn, moment) { $0.rejected(reason) }
        case (.nothing, .carried(let ticket)):
            turn.effectsAfterCommit.append(.carried(ticket, .reported))
        case (.own, _), (.nothing, _):
            group.apply(one.mark, &turn)
        }
    }

    mutating func downlinkGrew(_ territory: String, _ turn: inout CentreTurn, _ moment: Moment) {
        for session in links.sessions where links[session]?.peer.territory == territory {
            guard let seat = links[session]?.author.flatMap({ seats[$0] }), !seats.mayLackEntries(of: seat) else {
                continue
            }
            with(session, &turn, moment) { $0.downlinkGrew(to: seat.downlinkLast) }
        }
    }
}
