package import Vault

/// The centre's end of one session with one territory.
///
/// 1. The first message must be a hello or a request for a new seat. The hello is compared with the centre's data:
///    cluster, version, author, territory in the certificate, digests at the end of the shorter log, and session token.
/// 2. Each batch must continue the one before by its digest. It is then *staged*, which means that the centre role
///    proposes it. The territory gets no answer yet.
/// 3. Only `applied` advances the frontier that the territory receives. The role calls it when the entries are applied
///    and on a quorum.
/// 4. The downlink continues after the position that the territory has acknowledged, and has its own window.
package struct UplinkReceiver: Sendable {
    package enum State: Hashable, Sendable {
        case awaitingHello
        /// The role looks up the author of the hello.
        case judging(Hello)
        /// The node's log cannot continue, and the role assigns a new seat.
        case reseating(Reseat)
        case streaming
        case refused(Refusal)
    }

    package enum Action: Hashable, Sendable {
        /// Look up the author of this hello and call `judge`.
        case judge(Hello)
        /// Send the notice to the node, before the welcome.
        case sendNotice(RecoveryNotice)
        /// Propose this report of received numbers.
        case numbersReported(ReceivedNumbers)
        /// Store the author's session tokens on a quorum, then send the welcome.
        case welcome(Welcome, storing: SessionTokenRecord)
        /// The node has used the latest session token. Store that; the commit needs no sync.
        case passUsed(SessionTokenRecord)
        /// Propose this batch.
        case stage(Batch, ChainDigests)
        case send(UplinkMessage)
        case readDownlink(first: UInt64, maximumBytes: Int)
        /// The territory has stored its downlink up to here.
        case downlinkTaken(UInt64)
        /// The territory's backlog, which is nil after a hello, and whether earlier entries may still follow.
        case backlogReported(UInt64?, isRestoring: Bool = false, hasStopped: Bool = false)
        case question(number: UInt64, bytes: [UInt8])
        /// Assign a new seat to the node, or call `refuseSeat`.
        case reseat(Reseat)
        /// Call `resume` if the other session of the claim's log has ended. Refuse the node if that session stays
        /// alive.
        case waits(SeatClaim)
        /// Read entries of a former log of the same territory, and call `formerRead`.
        case readFormer(FormerLogRequest)
        /// The node's report on its copies of the territory's other logs.
        case copies([LogCopy])
        /// Validate and propose these entries of another log of the territory.
        case carried(BundledBatch)
        /// Show the refusal to the operator. `close` follows.
        case refused(Refusal)
        case close(reason: String)
    }

    package private(set) var state = State.awaitingHello
    /// Author of the accepted hello; nil before.
    package private(set) var author: UInt32?
    /// Author that the hello or the request for a new seat named, accepted or not.
    package private(set) var named: UInt32?
    /// Last frontier that was sent to the territory.
    package private(set) var acknowledgedFrontier: Frontier?

    private let cluster: [UInt8]
    private let territory: String
    private var received: Frontier?
    private var staged: [(end: UInt64, bytes: Int)] = []
    private var stagedBytes = 0
    private var pass: SessionTokenRecord?
    private var downlink = DownlinkWindow()
    private var isReadingFormer = false
    /// Request for entries of a former log that waits for the cap.
    private var heldRequest: FormerLogRequest?
    private var claim: SeatClaim?
    private var closure: String?
    private var lastKeepAlive: MessageTimes?
    private var lastHeard: UInt64
    private var lastSent: UInt64

    /// Creates the receiver.
    ///
    /// - Parameters:
    /// - cluster: the centre's own cluster.
    /// - territory: territory in the peer's certificate.
    package init(cluster: [UInt8], territory: String, now: UInt64) {
        self.cluster = cluster
        self.territory = territory
        lastHeard = now
        lastSent = now
    }

    // MARK: Hello

    /// Accepts or refuses the hello. `drawn` is a new random session token. `knowledge` is nil if the centre has no
    /// such author.
    package mutating func judge(
        _ knowledge: AuthorSessionState?, drawn: [UInt8], wallMilliseconds: UInt64, now: UInt64
    ) -> [Action] {
        guard case .judging(let hello) = state else { return [] }
        guard let knowledge else {
            return refuse(
                .unknownAuthor,
                """
                the centre does not know author \(hello.author). Stop this node and join a new one. Before \
                the new one starts, run `esep node adopt` for it, to copy the entries that only this node has
                """)
        }
        // A closed node needs no other seat, even if a new node of its office has one.
        if let closed = knowledge.closed, knowledge.territory == territory { return refuse(.retired, closed) }
        if let successor = knowledge.successor, knowledge.territory == territory {
            // The node may have crashed before storing its new seat. Its retry gets the same seat; a clone's request
            // gets none.
            guard knowledge.isSuccessorInUse else {
                return refuse(
                    .behind,
                    """
                    this log has ended, and no node has used the new seat for \(territory), author \(successor), yet. \
                    The node that requested the seat requests it again. If another node was joined, stop this one. \
                    Then run `esep node adopt` at the other node, to copy the entries that only this one has
                    """)
            }
            return refuse(
                .cloned,
                """
                a copy of this directory has a new seat for \(territory), author \(successor), so this one is \
                read-only. Stop it. Then run `esep node adopt` at the other node, to copy the entries that only this \
                one has
                """)
        }
        if let refusal = refusal(of: hello, knowledge) { return refuse(refusal.code, refusal.reason) }
        guard let record = SessionTokenRecord.admit(knowledge.pass, shown: hello.pass, drawn: drawn) else {
            return refuse(
                .cloned,
                """
                another copy of this data directory has connected to the centre since, so this one is read-only. \
                Stop one of the two. Then run `esep node adopt` at the other, to copy the entries that only the \
                stopped one has
                """)
        }
        guard !knowledge.isConnected else { return wait(now: now) }
        state = .streaming
        author = hello.author
        received = knowledge.frontier
        acknowledgedFrontier = knowledge.frontier
        pass = record
        lastSent = now
        var taken = hello.downlink
        if let recovered = knowledge.recovered, taken != UplinkLimits.noDownlink {
            taken = min(taken, recovered.downlink)
        }
        downlink.begin(taken: taken)
        downlink.capped(knowledge.cap)
        _ = downlink.pass(now: now, wallMilliseconds: wallMilliseconds)
        var welcome = Welcome(
            frontier: knowledge.frontier, pass: record.current, wallMilliseconds: wallMilliseconds,
            windowBytes: knowledge.windowBytes, downlinkLast: knowledge.downlinkLast, takesSlimBatches: true)
        welcome.logRefusal = knowledge.logRefusal
        (welcome.closure, closure) = (knowledge.closure, knowledge.closure)
        let asked = knowledge.recovered.map { [Action.sendNotice($0)] } ?? []
        return asked
            + [.welcome(welcome, storing: record), .backlogReported(nil)]
            + (knowledge.downlinkWaits ? [] : downlinkGrew(to: knowledge.downlinkLast))
    }

    private mutating func received(_ reseat: Reseat) -> [Action] {
        guard reseat.cluster == cluster else {
            return refuse(.wrongCluster, "the node belongs to another cluster")
        }
        guard reseat.version == UplinkLimits.version else {
            return refuse(
                .wrongVersion,
                "the node speaks version \(reseat.version) of the link, the centre \(UplinkLimits.version)")
        }
        state = .reseating(reseat)
        named = reseat.author
        return [.reseat(reseat)]
    }

    /// Holds the hello or the request for a new seat back, because another session of the same log is open.
    package mutating func wait(now: UInt64) -> [Action] {
        switch state {
        case .judging(let hello):
            claim = SeatClaim(author: hello.author, sign: MessageTimes(sentWall: hello.wallMilliseconds, arrived: now))
        case .reseating(let reseat):
            claim = SeatClaim(
                author: reseat.author, sign: MessageTimes(sentWall: reseat.wallMilliseconds, arrived: now))
        case .awaitingHello, .streaming, .refused: break
        }
        return []
    }

    /// Repeats the request that was held back.
    package mutating func resume() -> [Action] {
        claim = nil
        switch state {
        case .judging(let hello): return [.judge(hello)]
        case .reseating(let reseat): return [.reseat(reseat)]
        case .awaitingHello, .streaming, .refused: return []
        }
    }

    /// True if this session has proved that the claim comes from a different node.
    package func refutes(_ claim: SeatClaim) -> Bool { lastKeepAlive.map(claim.isRefuted) ?? false }

    /// Refuses the request for a new seat.
    package mutating func refuseSeat(_ code: Refusal.Code, _ reason: String) -> [Action] {
        guard case .reseating = state else { return [] }
        return refuse(code, reason)
    }

    /// Sends the new seat. The node reconnects under its new author.
    package mutating func reseated(_ answer: Reseated) -> [Action] {
        guard case .reseating = state else { return [] }
        return [.send(.reseated(answer)), .close(reason: "the node has a new seat, as author \(answer.author)")]
    }

    /// Sends the entries that `readFormer` requested; nil means that there are none for this node.
    package mutating func formerRead(_ batch: Batch?, now: UInt64) -> [Action] {
        guard case .streaming = state, isReadingFormer else { return [] }
        isReadingFormer = false
        guard let batch else {
            return refuse(.badMessage, "the node has requested entries that are not in a former log of its territory")
        }
        lastSent = now
        downlink.meter.spend(batch.entries.reduce(0) { $0 + $1.count })
        return [.send(.former(batch))]
    }

    private mutating func readFormer() -> [Action] {
        guard var ask = heldRequest, downlink.meter.allowsNextBatch else { return [] }
        heldRequest = nil
        ask.maximumBytes = .init(downlink.meter.batchBytes(Int(ask.maximumBytes)))
        return [.readFormer(ask)]
    }

    /// Notes the bytes that the socket has sent in this session. Before the welcome, the cap is not known yet.
    package mutating func count(sent total: Int) -> [Action] {
        if case .streaming = state { downlink.count(sent: total) }
        return []
    }

    private func refusal(of hello: Hello, _ knowledge: AuthorSessionState) -> Refusal? {
        guard knowledge.territory == territory else {
            return Refusal(
                code: .wrongName,
                reason:
                    "author \(hello.author) belongs to \(knowledge.territory), but the certificate is for \(territory)")
        }
        let frontier = knowledge.frontier
        if hello.last == frontier.index, hello.digest != frontier.digest {
            return Refusal(
                code: .diverged, reason: "both logs have entry \(hello.last), with different contents up to it")
        }
        guard hello.last < frontier.index else { return nil }
        guard knowledge.digestAtLast == hello.digest else {
            return Refusal(
                code: .diverged,
                reason: """
                    the node's log ends at entry \(hello.last), the centre's at \(frontier.index), and they differ \
                    before that: the node was restored from an older copy and then written to
                    """)
        }
        return Refusal(
            code: .behind,
            reason: """
                the centre has entries up to \(frontier.index), the node only up to \(hello.last): \
                it was restored from an older copy
                """)
    }

    private mutating func refuse(_ code: Refusal.Code, _ reason: String) -> [Action] {
        let refusal = Refusal(code: code, reason: reason)
        state = .refused(refusal)
        return [.send(.refused(refusal)), .refused(refusal), .close(reason: reason)]
    }

    /// Notes that part of a message has arrived. On a slow link a long message may take longer than the timeout.
    package mutating func partialMessage(now: UInt64) {
        lastHeard = now
    }

    // MARK: Messages

    /// Processes a message.
    ///
    /// - Parameter digests: digests of a batch's entries, if they are computed already. They must continue the batch
    ///   before.
    package mutating func received(
        _ message: UplinkMessage, digests: ChainDigests? = nil, now: UInt64
    ) -> [Action] {
        lastHeard = now
        switch (state, message) {
        case (.refused, _):
            return []
        case (.awaitingHello, .hello(let hello)):
            return received(hello)
        case (.awaitingHello, .reseat(let reseat)):
            return received(reseat)
        case (.streaming, .reseat(let reseat)) where reseat.author == author:
            // The session no longer belongs to an author, because the author's log will have a successor.
            author = nil
            return received(reseat)
        case (.streaming, .formerAsked(let ask)) where !isReadingFormer:
            isReadingFormer = true
            heldRequest = ask
            return markSessionTokenUsed() + readFormer()
        case (.streaming, .told(let told)):
            // The node can send a report or a query before the welcome arrives, so neither marks the token as used.
            return [.numbersReported(told)]
        case (.streaming, .batch(let batch)):
            return markSessionTokenUsed() + received(batch, digests)
        case (.streaming, .copies(let copies)): return markSessionTokenUsed() + [.copies(copies)]
        case (.streaming, .carried(let piece)): return markSessionTokenUsed() + [.carried(piece)]
        case (.streaming, .downlinkTaken(let position)):
            return markSessionTokenUsed() + taken(position, now: now)
        case (.streaming, .keepAlive(let wall, let backlog, let isRestoring, let hasStopped)):
            lastKeepAlive = MessageTimes(sentWall: wall, arrived: now)
            // An older program ignores the closure in the welcome. Only a refusal stops it.
            if let closure, !hasStopped, backlog == 0, !isRestoring {
                return markSessionTokenUsed() + refuse(.retired, closure)
            }
            return markSessionTokenUsed() + [
                .backlogReported(min(backlog, UplinkLimits.backlog), isRestoring: isRestoring, hasStopped: hasStopped)
            ]
        case (.streaming, .question(let number, let bytes)):
            return [.question(number: number, bytes: bytes)]
        case (.streaming, .refused(let refusal)):
            state = .refused(refusal)
            return [.refused(refusal), .close(reason: refusal.reason)]
        case (.reseating, .carried):
            // The request has overtaken these entries on the link.
            return []
        case (.awaitingHello, _), (.judging, _), (.reseating, _), (.streaming, _):
            return refuse(.badMessage, "the node sent a message that is not allowed at this point")
        }
    }

    private mutating func received(_ hello: Hello) -> [Action] {
        guard hello.cluster == cluster else {
            return refuse(.wrongCluster, "the node belongs to another cluster")
        }
        guard hello.version == UplinkLimits.version else {
            return refuse(
                .wrongVersion,
                "the node speaks version \(hello.version) of the link, the centre \(UplinkLimits.version)")
        }
        state = .judging(hello)
        named = hello.author
        return [.judge(hello)]
    }

    private mutating func received(_ batch: Batch, _ known: ChainDigests?) -> [Action] {
        guard let end = received else { return [] }
        let bytes = batch.entries.reduce(0) { $0 + $1.count }
        guard batch.author == end.author, batch.first == end.index + 1, !batch.entries.isEmpty else {
            return refuse(
                .badBatch,
                "the batch begins at entry \(batch.first) of author \(batch.author), not at \(end.index + 1)")
        }
        guard batch.entries.count <= UplinkLimits.batchEntries,
            stagedBytes + bytes <= Int(UplinkLimits.windowBytes) + UplinkLimits.batchBytes
        else {
            return refuse(.badBatch, "the batch is larger than what was agreed")
        }
        let fits = known?.before == end.digest && known?.after.count == batch.entries.count
        let digests = (fits ? known : nil) ?? ChainDigests(before: end.digest, batch.entries)
        guard digests.last == batch.digest else {
            return refuse(.badBatch, "the batch from entry \(batch.first) does not match its digest")
        }
        let last = end.index + UInt64(batch.entries.count)
        received = Frontier(author: batch.author, index: last, digest: digests.last)
        staged.append((last, bytes))
        stagedBytes += bytes
        return [.stage(batch, digests)]
    }

    private mutating func markSessionTokenUsed() -> [Action] {
        guard var record = pass, !record.isCurrentUsed else { return [] }
        record.isCurrentUsed = true
        pass = record
        return [.passUsed(record)]
    }

    // MARK: Results from the role

    /// Sends the new frontier. The author's entries up to it are applied and on a quorum.
    package mutating func applied(_ frontier: Frontier, now: UInt64) -> [Action] {
        guard case .streaming = state, frontier.author == author, let before = acknowledgedFrontier,
            frontier.index > before.index
        else { return [] }
        acknowledgedFrontier = frontier
        while let first = staged.first, first.end <= frontier.index {
            stagedBytes -= first.bytes
            staged.removeFirst()
        }
        lastSent = now
        return [.send(.frontier(frontier))]
    }

    /// Handles entries of this author that were applied from a bundle. They can come from another copy of the node's
    /// directory, which has diverged. If this session has received the same entries, their digests prove that the logs
    /// are equal. Otherwise the session ends, and the next hello compares both logs before a frontier is sent.
    package mutating func appliedElsewhere(_ frontier: Frontier, now: UInt64) -> [Action] {
        if received == frontier { return applied(frontier, now: now) }
        return dropped(
            "the centre received entries up to \(frontier.index) in a bundle: connect again to compare the logs")
    }

    /// Ends the session, because a staged batch was dropped after a change of leader or in favour of other entries. The
    /// territory continues after the frontier.
    package mutating func dropped(_ reason: String) -> [Action] {
        guard case .streaming = state else { return [] }
        return refuse(.overloaded, reason)
    }

    /// Ends the session, because the centre cannot apply a staged batch.
    package mutating func rejected(_ reason: String) -> [Action] {
        guard case .streaming = state else { return [] }
        return refuse(.badBatch, reason)
    }

    /// Ends the session of an author that was closed.
    package mutating func retire(_ reason: String) -> [Action] {
        guard case .streaming = state else { return [] }
        return refuse(.retired, reason)
    }

    package mutating func tick(now: UInt64, wallMilliseconds: UInt64) -> [Action] {
        if case .refused = state { return [] }
        if now >= lastHeard + UplinkLimits.deadMilliseconds {
            return [.close(reason: "the node has sent nothing for \(now - lastHeard) ms")]
        }
        guard case .streaming = state else { return claim.map { [.waits($0)] } ?? [] }
        let held = downlink.pass(now: now, wallMilliseconds: wallMilliseconds) + readFormer()
        guard now >= lastSent + UplinkLimits.keepAliveMilliseconds else { return held }
        lastSent = now
        return [.send(.keepAlive(wallMilliseconds: wallMilliseconds, backlog: 0))] + held
    }

    // MARK: Downlink

    /// Notes the last position of the territory's downlink.
    package mutating func downlinkGrew(to last: UInt64) -> [Action] {
        guard case .streaming = state else { return [] }
        downlink.last = max(downlink.last, last)
        return downlink.next()
    }

    /// Sends the items that `readDownlink` requested.
    package mutating func downlinkRead(first: UInt64, items: [[UInt8]], now: UInt64) -> [Action] {
        guard case .streaming = state else { return [] }
        let actions = downlink.read(first: first, items: items, now: now)
        if !actions.isEmpty { lastSent = now }
        return actions
    }

    private mutating func taken(_ position: UInt64, now: UInt64) -> [Action] {
        guard downlink.taken(position, now: now) else {
            return refuse(.badMessage, "the node acknowledges downlink position \(position), which was not sent")
        }
        return [.downlinkTaken(position)] + downlink.next()
    }
}
