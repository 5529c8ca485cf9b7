import Records
import Uplink
import Vault
import Wire

/// Sessions with the partner: dials, admission and time-outs.
///
/// The functions get the partnership as a parameter. It is moved out of the role while they run.
extension Territory {
    /// State of the second copy; nil for a node without `PartnerSettings`.
    package var pairing: Pairing? { partnership?.pairing }

    package var partnerSettings: PartnerSettings? { partnership?.settings }

    /// Reason why a node that requires two copies registers nothing now.
    var missingCopy: Unavailability? {
        guard let partnership, partnership.settings.requiresCopy else { return nil }
        guard partnership.pairing.phase != .paired || partnership.link == nil else { return nil }
        let reason = partnership.pairing.reason ?? "the partner is catching up"
        return .readOnly("two copies are required, and \(reason). Start the partner, or set `--copies 1`")
    }

    mutating func startPartnership(life: UInt64, _ work: TurnContext) {
        let partners = state.formers.filter { $0.kind == .partner }
        partnership?.life = life
        partnership?.isStarting = !partners.isEmpty
        if let behindPartnerFence {
            partnership?.outrun = behindPartnerFence
            restoring.trust = .copied
        }
        partnership?.heardAt = work.steady
        partnership?.pairing.sinceMilliseconds = work.moment.wallMilliseconds
        partnership?.pairing.acknowledged = min(state.last, partners.map(\.acknowledged).max() ?? 0)
    }

    mutating func take(_ input: PartnerInput, _ work: inout TurnContext) {
        guard var pair = partnership.take() else {
            guard case .shows(let ticket, _) = input else { return }
            let end = LogAddress(author: seat.author, index: state.last)
            return work.turn.effectsAfterCommit.append(.recorded(ticket, at: end))
        }
        defer { partnership = pair }
        switch input {
        case .tick: tick(&pair, &work)
        case .up(let session, let key, let isDialled):
            if isDialled { pair.callAt = work.steady + PartnerLimits.aliveMilliseconds }
            greet(
                PartnerConnection(session: session, key: key, isDialled: isDialled, openedAt: work.steady), &pair,
                &work)
        case .down(let session): pair.forget(session, because: "the connection to the partner has closed")
        case .callFailed(let reason):
            pair.callAt = work.steady + PartnerLimits.aliveMilliseconds
            if pair.link == nil { pair.pairing.reason = "the partner cannot be reached: \(reason)" }
        case .received(let session, let message): take(message, from: session, &pair, &work)
        case .read(let session, let after, let entries):
            if pair.link?.session == session { take(read: entries, after: after, &pair, &work) }
        case .shows(let ticket, let index):
            let at = LogAddress(author: seat.author, index: min(index, state.last))
            pair.held.add(.shows(ticket, at: at), of: seat.author, now: work.steady)
        }
    }

    private mutating func tick(_ pair: inout Partnership, _ work: inout TurnContext) {
        for connection in pair.greetings where work.steady >= connection.openedAt + UplinkLimits.deadMilliseconds {
            pair.close(connection.session, because: "the other node has sent no hello", &work)
        }
        if let link = pair.link, work.steady >= link.heardAt + UplinkLimits.deadMilliseconds {
            pair.close(link.session, because: Self.silence, &work)
        }
        if let link = pair.link, work.steady >= link.aliveAt + PartnerLimits.aliveMilliseconds {
            pair.link?.aliveAt = work.steady
            work.send(.alive(wallMilliseconds: work.moment.wallMilliseconds), to: link.session)
        }
        if pair.settings.dials, hasIndex, pair.link == nil, pair.greetings.isEmpty, work.steady >= pair.callAt ?? .max {
            pair.callAt = nil
            work.turn.effectsAfterCommit.append(.partner(.call))
        }
        // A stale value is safe, so the turns that answer callers need not store it.
        if hasSpace, let place = state.formers.firstIndex(where: { $0.author == pair.pairing.partner }),
            state.formers[place].acknowledged != pair.pairing.acknowledged
        {
            state.formers[place].acknowledged = pair.pairing.acknowledged
            work.turn.formers = state.formers
        }
    }

    static let silence = "the partner has not answered for two seconds"

    // MARK: Sessions

    private func greet(_ connection: PartnerConnection, _ pair: inout Partnership, _ work: inout TurnContext) {
        if pair.greetings.count >= PartnerLimits.greetings {
            pair.close(pair.greetings[0].session, because: "the other node has sent no hello", &work)
        }
        pair.greetings.append(connection)
        let hello = PartnerHello(
            cluster: seat.cluster, territory: seat.territory, author: seat.author.number, last: state.last,
            life: pair.life)
        work.send(.hello(hello), to: connection.session)
    }

    private mutating func take(
        _ message: PartnerMessage, from session: Session, _ pair: inout Partnership, _ work: inout TurnContext
    ) {
        let greeting = pair.greetings.first { $0.session == session }
        guard greeting != nil || pair.link?.session == session else { return }
        switch (message, greeting) {
        case (.refused(let reason), _): return pair.close(session, because: reason, isFault: true, &work)
        case (.hello(let hello), let connection?): return take(hello, on: connection, &pair, &work)
        case (.hello, nil), (_, .some): return pair.refuse(session, "a partner has sent a message out of order", &work)
        case (.asked(let request), nil): take(request, &pair, &work)
        case (.entries(let batch), nil): take(partner: batch, &pair, &work)
        case (.alive(let wall), nil): pair.noteClock(wall, &work)
        }
        pair.link?.heardAt = work.steady
        if pair.link?.sent != nil { pair.noteAnswer(work) }
    }

    private func take(
        _ hello: PartnerHello, on connection: PartnerConnection, _ pair: inout Partnership, _ work: inout TurnContext
    ) {
        let stranger = refusal(of: hello, key: connection.key)
        if let refusal = stranger ?? pair.outrun ?? refusal(of: hello, beside: pair.link, work.steady) {
            return pair.refuse(connection.session, refusal, &work)
        }
        if let old = pair.link {
            // If both nodes have dialled, both keep the connection that the later author has dialled.
            let keepsOld =
                old.life == hello.life && old.connection.isDialled != connection.isDialled
                && old.connection.isDialled == (seat.author.number > hello.author)
                && work.steady < old.heardAt + PartnerLimits.waitMilliseconds
            pair.close(keepsOld ? connection.session : old.session, because: "another connection is used", &work)
            if keepsOld { return }
        }
        let author = AuthorNumber(hello.author)
        pair.greetings.removeAll { $0.session == connection.session }
        pair.link = PartnerLink(
            connection: connection, author: author, life: hello.life, last: hello.last, heardAt: work.steady)
        pair.rest.noteHello(life: hello.life)
        pair.pairing.partner = author
    }

    /// Returns why the sender is no partner of this node. Both nodes show the sentence.
    private func refusal(of hello: PartnerHello, key: Digest?) -> String? {
        guard hello.cluster == seat.cluster else { return "the two nodes belong to different clusters" }
        guard hello.territory == seat.territory else {
            return
                "a node of \(hello.territory) cannot be the partner of a node of \(seat.territory): check `--partner`"
        }
        guard hello.author != seat.author.number else {
            return """
                both ends have seat \(seat.seat): `--partner` names the node itself, or an image of it runs twice. \
                Stop the copy, and join a partner with a token
                """
        }
        guard let log = state.formers.first(where: { $0.author.number == hello.author }) else {
            return """
                the node of seat \(seat.seat) does not know author \(hello.author) yet: it needs a connection to the \
                centre, or a receipt
                """
        }
        guard log.kind == .partner else { return "seat \(log.seat) has ended: join its machine again with a token" }
        // The transport accepts certificates of any age, so a seat without a known key must admit no node.
        guard log.key == key else {
            return "the node that claims seat \(log.seat) has another key than the centre has named"
        }
        return hasIndex ? nil : "the node of seat \(seat.seat) is still building its search index"
    }

    /// Returns why the sender cannot replace the present partner. A node has one partner at a time.
    private func refusal(of hello: PartnerHello, beside link: PartnerLink?, _ now: UInt64) -> String? {
        guard let link, now < link.heardAt + PartnerLimits.waitMilliseconds else { return nil }
        guard link.author.number == hello.author else {
            return "the node of seat \(seat.seat) has a partner already, author \(link.author.number): close one seat"
        }
        return link.life == hello.life ? nil : "author \(hello.author) runs twice: stop the copy of its machine"
    }
}

extension Partnership {
    mutating func noteAnswer(_ work: TurnContext) {
        heardAt = work.steady
        pairing.heardMilliseconds = work.moment.wallMilliseconds
    }

    /// Warns if the clocks differ. Replication continues, because the other clock changes nothing in this node's log.
    fileprivate mutating func noteClock(_ wall: UInt64, _ work: inout TurnContext) {
        let lead = Int64(clamping: wall) - Int64(clamping: work.moment.wallMilliseconds)
        let isOff = lead.magnitude > ClockWatch.remarkMilliseconds
        if isOff, pairing.clockOffset == nil {
            let side = lead > 0 ? "ahead of" : "behind"
            work.turn.remarks.append(
                "the partner's clock is \(ClockWatch.span(lead)) \(side) this machine's: set the wrong one")
        }
        pairing.clockOffset = isOff ? lead : nil
    }

    /// Sends the reason to the other node, and closes the connection.
    mutating func refuse(_ session: Session, _ reason: String, _ work: inout TurnContext) {
        work.send(.refused(reason), to: session)
        close(session, because: reason, isFault: true, &work)
    }

    /// - Parameter isFault: true if the next session would probably end in the same way.
    mutating func close(_ session: Session, because reason: String, isFault: Bool = false, _ work: inout TurnContext) {
        work.turn.effectsAfterCommit.append(.partner(.close(session, reason: reason)))
        forget(session, because: reason)
        guard isFault else { return }
        if link == nil {
            pairing.reason = reason
            callAt = callAt.map { max($0, work.steady + PartnerLimits.refusedMilliseconds) }
        } else if reason != remarked {
            remarked = reason
            work.turn.remarks.append("a second connection beside the partner's is closed: \(reason)")
        }
    }

    fileprivate mutating func forget(_ session: Session, because reason: String) {
        greetings.removeAll { $0.session == session }
        guard link?.session == session else { return }
        link = nil
        pairing.reason = reason
    }
}

extension TurnContext {
    var steady: UInt64 { moment.steadyMilliseconds }

    mutating func send(_ message: PartnerMessage, to session: Session) {
        turn.effectsAfterCommit.append(.partner(.send(session, message)))
    }
}
