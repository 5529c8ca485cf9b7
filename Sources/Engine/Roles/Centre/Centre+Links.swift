import Consensus
import Records
import Uplink
import Vault
import Wire

extension Centre {
    /// Changes a session's receiver and performs the resulting actions.
    mutating func with(
        _ session: Session, _ turn: inout CentreTurn, _ moment: Moment,
        _ body: (inout UplinkReceiver) -> [UplinkReceiver.Action]
    ) {
        for action in links.change(session, body) { perform(action, session, &turn, moment) }
    }

    private mutating func perform(
        _ action: UplinkReceiver.Action, _ session: Session, _ turn: inout CentreTurn, _ moment: Moment
    ) {
        switch action {
        case .judge(let hello): judge(hello, session, &turn)
        case .welcome(let welcome, let record):
            guard let author = links[session]?.author else { return }
            seats.keep(record, of: author, &turn)
            seats.certify(author, links[session]?.peer, &turn)
            turn.isDurable = true
            sendLogs(to: session, &turn, moment)
            turn.effectsAfterCommit.append(.send(session, .welcome(welcome)))
        case .passUsed(let record):
            guard let author = links[session]?.author else { return }
            seats.keep(record, of: author, &turn)
        case .stage(let batch, let digests):
            queue.add(batch, digests, of: session)
        case .send(let message): turn.immediateEffects.append(.send(session, message))
        case .sendNotice(let recovered): turn.immediateEffects.append(.send(session, .recovered(recovered)))
        case .numbersReported(let numbers): take(numbers, session, moment)
        case .copies(let copies): take(copies, session, &turn, moment)
        case .carried(let piece): take(carried: piece, session, &turn, moment)
        case .readDownlink(let first, let maximumBytes):
            guard let peer = links[session]?.peer else { return }
            turn.immediateEffects.append(
                .readDownlink(session, territory: peer.territory, first: first, maximumBytes: maximumBytes))
        case .downlinkTaken(let position):
            guard let author = links[session]?.author else { return }
            seats.keepTaken(position, of: author, &turn)
        case .backlogReported(let backlog, let isRestoring, let hasStopped):
            let seat = links[session]?.author.flatMap { seats[$0] }
            links.updateContact(session, seats, moment) { contact in
                contact.report(
                    backlog: backlog, isRestoring: isRestoring, after: seat?.frontier ?? 0, cap: seat?.cap ?? .none,
                    moment)
                contact.refusal = nil
                contact.hasStopped = hasStopped
            }
            if let link = links[session], let author = link.author,
                let acknowledged = link.receiver.acknowledgedFrontier?.index
            {
                seats.keepReported(acknowledged + (backlog ?? 0), of: author, &turn)
            }
        case .question(let number, let bytes):
            guard let peer = links[session]?.peer else { return }
            turn.immediateEffects.append(.question(session, peer, number: number, bytes: bytes))
        case .reseat(let reseat): self.reseat(reseat, session, &turn, moment)
        case .waits(let claim): judge(claim, session, &turn, moment)
        case .readFormer(let ask): readFormer(ask, session, &turn, moment)
        case .refused(let refusal):
            let author = links.updateContact(session, seats, moment) { $0.refusal = refusal }
            guard let author, refusal.code.isAboutLog, refusal.code != .retired else { return }
            noteRefusedLog(of: author, refusal.reason, &turn)
        case .close(let reason):
            close(session, reason, &turn)
        }
    }

    // MARK: Hello

    /// Validates a hello, or defers it while earlier batches of its log are in flight. Those batches can come from a
    /// closed connection or another leader. Once they are applied, the frontier is current, so the node resends none.
    private mutating func judge(_ hello: Hello, _ session: Session, _ turn: inout CentreTurn) {
        guard isLeader else {
            return refuseAndClose(session, Self.notLeader, &turn)
        }
        let last = lastUnderWay(of: AuthorNumber(hello.author))
        if last != nil || isCatchingUp {
            heldHellos.append(HeldHello(session: session, hello: hello, through: last ?? 0))
        } else {
            lookUp(hello, session, &turn)
        }
    }

    /// True until this leader has applied the entries of earlier terms. Meanwhile its frontiers may be older than those
    /// that the territories have received.
    private var isCatchingUp: Bool { applied < lastBeforeLead }

    /// Validates the deferred hellos whose earlier batches are applied or lost. Batches that arrived after a hello over
    /// an older connection do not delay it. Otherwise one log could block another that claims the same author.
    mutating func validateHeldHellos(_ turn: inout CentreTurn) {
        guard !heldHellos.isEmpty, !isCatchingUp else { return }
        let held = heldHellos
        heldHellos = []
        for one in held {
            guard let link = links[one.session], case .judging(one.hello) = link.receiver.state else { continue }
            let author = AuthorNumber(one.hello.author)
            if let frontier = seats[author]?.frontier, frontier < one.through, lastUnderWay(of: author) != nil {
                heldHellos.append(one)
            } else {
                lookUp(one.hello, one.session, &turn)
            }
        }
    }

    /// Returns the last entry of this log for which a hello waits; nil if there is none.
    private func lastUnderWay(of author: AuthorNumber) -> EntryIndex? {
        seats.mayLackEntries(of: seats[author]) ? nil : lastQueued(of: author)
    }

    /// Returns the last entry of this log that is queued or proposed; nil if there is none.
    func lastQueued(of author: AuthorNumber) -> EntryIndex? {
        let all = queue.batches.map(\.last) + underWay.all.compactMap(\.last)
        return all.filter { $0.author == author }.map(\.index).max()
    }

    /// Looks up the seat of the hello's author. If the hello ends before the frontier, the centre's digest at that
    /// entry must be read first.
    private mutating func lookUp(_ hello: Hello, _ session: Session, _ turn: inout CentreTurn) {
        let author = AuthorNumber(hello.author)
        guard seats.isOwnNode(links[session]?.peer, of: author) else {
            return refuseAndClose(session, .replaced, &turn)
        }
        guard let seat = seats[author], hello.last < seat.frontier else {
            let digest = seats[author].flatMap { hello.last == $0.frontier ? $0.digest : nil }
            let compared = ComparedHello(session: session, author: author, index: hello.last, digest: digest)
            return confirmLeadership(for: compared)
        }
        turn.immediateEffects.append(.readDigest(session, author: author, index: hello.last))
    }

    mutating func confirmLeadership(for compared: ComparedHello) {
        guard links[compared.session] != nil else { return }
        reads.add(.hello(compared))
    }

    /// Validates a hello after a quorum has confirmed this leader. A deposed leader would not know the session token
    /// that its successor has issued, and would fence the node that presents it. It could also issue a token that makes
    /// the successor fence the node.
    mutating func judge(_ compared: ComparedHello, _ turn: inout CentreTurn, _ moment: Moment) {
        let session = compared.session
        let author = compared.author
        guard let link = links[session], case .judging(let hello) = link.receiver.state,
            hello.author == author.number, hello.last == compared.index
        else { return }
        // A bundle or a partner can move the frontier past the hello while the quorum is asked. Without the centre's
        // digest at that entry, the logs would seem to differ.
        if compared.digest == nil, !compared.isRead, let seat = seats[author], hello.last < seat.frontier {
            return lookUp(hello, session, &turn)
        }
        var knowledge = seats.knowledge(of: compared, shown: hello.pass)
        // An older program cannot report that it has stopped. It returns after the refusal without a new entry.
        if let seat = seats[author], seat.isClosing, seat.territory == link.peer.territory,
            links.contacts[author]?.refusal?.code == .retired, hello.last == seat.frontier, hello.digest == seat.digest
        {
            knowledge?.closed = seat.officeClosure
            links.updateContact(session, seats, moment) { contact in
                contact.report(backlog: 0, after: seat.frontier, moment)
                contact.hasStopped = true
            }
        }
        knowledge?.logRefusal = appliers.reasonToHold(author)
        knowledge?.isConnected = !links.sessions(of: author).isEmpty
        knowledge?.windowBytes = CentreTurnLimits.window(ofEach: links.sessions.count)
        with(session, &turn, moment) {
            $0.judge(
                knowledge, drawn: link.pass, wallMilliseconds: moment.wallMilliseconds, now: moment.steadyMilliseconds)
        }
    }

    private static let notLeader = Refusal(
        code: .notLeader, reason: "this node does not lead the centre: try the other nodes, or this one again later")

    /// Decides on a hello or a request for a new seat that waits for the open session of its log.
    private mutating func judge(_ claim: SeatClaim, _ session: Session, _ turn: inout CentreTurn, _ moment: Moment) {
        guard let open = links.sessions(of: AuthorNumber(claim.author)).first.flatMap({ links[$0] }) else {
            return with(session, &turn, moment) { $0.resume() }
        }
        guard open.receiver.refutes(claim) else { return }
        links.noteCopy(of: AuthorNumber(claim.author), moment)
        refuseAndClose(session, .copyOfConnected, &turn)
    }

    // MARK: Refused logs

    /// Notes unreadable entries of a welcomed session. The node keeps its session if they are from its partner's log.
    mutating func refuseUnreadable(
        _ session: Session, copyOf copy: AuthorNumber?, _ reason: String, _ turn: inout CentreTurn
    ) {
        guard let own = links[session]?.author else { return }
        if let copy {
            guard seats.others(beside: own).contains(where: { $0.author == copy }) else { return }
            decline(copy, reason, session, &turn)
        }
        noteRefusedLog(of: copy ?? own, reason, after: lastQueued(of: copy ?? own), &turn)
    }

    /// - Parameter last: last entry that is not refused, if it is beyond the frontier.
    func noteRefusedLog(
        of author: AuthorNumber, _ reason: String, after last: EntryIndex? = nil, _ turn: inout CentreTurn
    ) {
        guard let seat = seats[author], seat.isInUse else { return }
        turn.immediateEffects.append(.logRefused(author, first: max(seat.frontier, last ?? 0) + 1, reason: reason))
    }

    // MARK: End of a session

    /// Closes the sessions of a log.
    mutating func endSessions(of author: AuthorNumber, _ reason: String, _ turn: inout CentreTurn) {
        for session in links.sessions(of: author) { close(session, reason, &turn) }
    }

    /// Refuses a node before its receiver decides. The seat's contact does not change, because another node may be
    /// connected for the seat.
    mutating func refuseAndClose(_ session: Session, _ refusal: Refusal, _ turn: inout CentreTurn) {
        turn.immediateEffects.append(.send(session, .refused(refusal)))
        close(session, refusal.reason, &turn)
    }

    mutating func close(_ session: Session, _ reason: String, _ turn: inout CentreTurn) {
        turn.immediateEffects.append(.close(session, reason: reason))
        drop(session)
    }

    /// Removes a session.
    ///
    /// - Parameter keepingBatches: true if complete batches of this connection are still proposed, because only the
    ///   connection has ended.
    mutating func drop(_ session: Session, keepingBatches: Bool = false) {
        guard let link = links.remove(session, seats) else { return }
        let mayLackEntries = link.author.map { seats.mayLackEntries(of: seats[$0]) } ?? true
        queue.close(session, keepingBatches: keepingBatches && !mayLackEntries)
    }
}
