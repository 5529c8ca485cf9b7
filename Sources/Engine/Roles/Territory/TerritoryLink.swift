package import Records
import Uplink
import Vault
import Wire

extension Territory {
    mutating func takeLink(_ input: TerritoryInput, _ work: inout TurnContext) {
        let now = work.moment.steadyMilliseconds
        switch input {
        case .linkUp(let newer):
            if let older = session {
                work.turn.effectsAfterCommit.append(.close(older, reason: "a newer connection has replaced this one"))
            }
            session = newer
            others = OtherLogs(differing: others.differing)
            dialling.connected(now: now)
            // Messages leave after the commit, so they may refer to entries of this turn.
            perform(uplink.appended(to: held), &work)
            openSession(hello(work), &work)
        case .linkDown(let lost) where lost == session:
            clock.lostConnection()
            dialAgain(&work)
            startServing(unconfirmedBecause: "the connection to the centre closed before the first answer", &work)
        case .dialDue(let known) where session == nil: perform(dialling.begin(known, now: now, cap: cap), &work)
        case .called(let outcome) where session == nil: perform(dialling.called(outcome, now: now, cap: cap), &work)
        case .traffic(let sent, let received):
            uplink.count(sent: sent)
            dialling.count(sent: sent, received: received)
        case .partialMessage(let from) where from == session: uplink.partialMessage(now: now)
        case .capped(let from, let cap) where from == session:
            uplink.capped(cap, now: now, wallMilliseconds: work.moment.wallMilliseconds)
        case .received(let from, let message) where from == session:
            // The centre's clock can be corrected while the connection is open.
            if case .keepAlive(let wall, _, _, _) = message { noteTime(ofCentre: wall, &work) }
            perform(uplink.received(message, now: now), &work)
        case .logRead(let from, let first, let entries) where from == session:
            send(own: entries, first: first, &work)
        case .receivedNumbersRead(let from, let told) where from == session:
            for message in told { work.turn.effectsAfterCommit.append(.send(from, .told(message))) }
        case .copyRead(let from, let first, let entries) where from == session: carry(entries, first: first, &work)
        case .digestRead(let from, let own) where from == session:
            perform(uplink.digestRead(own), &work)
        default:
            // The session has ended, or the input does not belong to the link.
            return
        }
    }

    private func hello(_ work: TurnContext) -> Hello {
        Hello(
            cluster: seat.cluster, version: UplinkLimits.version, author: seat.author.number, last: state.last,
            digest: state.digest, pass: state.pass, downlink: helloDownlink,
            wallMilliseconds: work.moment.wallMilliseconds, checkpoint: state.checkpoint)
    }

    mutating func perform(_ actions: [UplinkSender.Action], _ work: inout TurnContext) {
        for action in actions {
            guard let session else { return }
            switch action {
            case .send(let message):
                work.turn.effectsAfterCommit.append(.send(session, message))
            case .readLog(let first, let maximumBytes):
                work.turn.effectsAfterCommit.append(.readLog(session, first: first, maximumBytes: maximumBytes))
            case .readDigest(let index):
                work.turn.effectsAfterCommit.append(.readDigest(session, index))
            case .keepPass(let pass):
                state.pass = pass
                work.turn.isDurable = true
            case .acknowledged(let frontier):
                state.keep(frontier)
                // The centre has accepted entries of this log, so an earlier refusal no longer applies.
                keepFence(of: uplink.closure, &work)
                state.isCloned = false
                startServing(unconfirmedBecause: nil, &work)
                requestFormerEntries(&work)
            case .welcomed(let wall, let downlinkLast):
                noteTime(ofCentre: wall, &work)
                awaitDownlink(through: downlinkLast, &work)
                reportLostDecisions(on: session, &work)
            case .former(let batch) where copy(of: batch.author) != nil: take(fetched: batch, &work)
            case .former(let batch):
                take(former: batch, &work)
            case .logs(let logs): take(logs, &work)
            case .recovered(let recovered):
                take(recovered, on: session, &work)
            case .reseated(let answer):
                work.turn.effectsAfterCommit.append(.reseated(answer))
            case .fenced(let refusal): takeRefusal(refusal, &work)
            case .downlink(let downlink):
                take(downlink, &work)
            case .answered(let number, let bytes):
                work.turn.immediateEffects.append(.answered(question: number, bytes: bytes))
            case .close(let reason):
                leave(session, reason, &work)
            }
        }
    }

    /// Replaces the fence after a welcome. A node of a closed office stays read-only while it sends its last entries.
    mutating func keepFence(of closure: String?, _ work: inout TurnContext) {
        if let closure, state.fence != closure {
            work.turn.remarks.append("\(closure): registration has stopped, and the last entries go to the centre")
            work.turn.isDurable = true
        }
        state.fence = closure ?? behindPartnerFence
    }

    mutating func leave(_ left: Session, _ reason: String, _ work: inout TurnContext) {
        work.turn.effectsAfterCommit.append(.close(left, reason: reason))
        work.turn.remarks.append("the connection to the centre is closed: \(reason)")
        dialAgain(&work)
    }

    // MARK: Downlink

    private mutating func take(_ downlink: Downlink, _ work: inout TurnContext) {
        guard let session else { return }
        if let refusal = store(downlink, &work) { return leave(session, refusal, &work) }
        // Acknowledges only items that this connection has sent. A receipt file may have brought later ones.
        work.downlinkToAcknowledge = min(state.downlink, downlink.first + UInt64(downlink.items.count) - 1)
    }

    /// Stores the new items of a downlink message.
    ///
    /// - Returns: the reason why an item cannot be stored; nil if all are stored. The items before the faulty one are
    ///   stored.
    mutating func store(_ downlink: Downlink, _ work: inout TurnContext) -> String? {
        guard downlink.first <= state.downlink + 1 else {
            return "downlink item \(downlink.first) arrived, but \(state.downlink + 1) was expected"
        }
        // An old receipt has no new items, and must not replace a newer checkpoint.
        if !downlink.checkpoint.isEmpty, downlink.first + UInt64(downlink.items.count) > state.downlink + 1 {
            state.checkpoint = downlink.checkpoint
            work.turn.taken.append(.checkpoint(downlink.checkpoint))
        }
        for (offset, bytes) in downlink.items.enumerated() {
            let position = downlink.first + UInt64(offset)
            // An earlier session may have delivered these items already.
            guard position > state.downlink else { continue }
            guard let item = ShardChange(bytes, for: seat.author, work) else {
                return "downlink item \(position) cannot be decoded"
            }
            if case .entry(let appended, _, _) = item, let indexed = appended.indexed {
                work.written[indexed.identity] = indexed.document
            }
            work.turn.taken.append(item)
            state.downlink = position
        }
        work.turn.isDurable = true
        finishDownlinkWait(&work)
        return nil
    }

    // MARK: Status

    /// Returns the state of this node for the operator.
    package func status() -> TerritoryStatus {
        TerritoryStatus(
            last: state.last, frontier: state.frontier, backlog: uplink.backlog, isConnected: isStreaming,
            downlink: state.downlink, unavailability: registrationStop, clockOffset: clockOffset)
    }

    var isStreaming: Bool {
        if case .streaming = uplink.state { session != nil } else { false }
    }
}

/// State of a territory's node for the operator.
package struct TerritoryStatus: Hashable, Sendable {
    package var last: EntryIndex
    package var frontier: EntryIndex
    package var backlog: UInt64
    /// True if the centre has welcomed the node and the connection is open.
    package var isConnected: Bool
    package var downlink: DownlinkPosition
    package var unavailability: Unavailability?
    /// Difference of the centre's clock from this node's, in milliseconds; nil before the first contact since the
    /// start.
    package var clockOffset: Int64?
}
