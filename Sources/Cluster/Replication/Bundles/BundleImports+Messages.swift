import CentreState
import Contract
import NodeBase
import Records
import Roles
import Storage
import Transport
import Uplink
import Vault
import Wire

/// Messages of bundles at the centre (design, "Offline bundles").
///
/// Reports take effect at the import. Requests are stored, and answered when a receipt is written: by then all files of
/// the bundle are here, in whatever order they came. Each answer can be repeated, because a receipt can be lost.
extension BundleImports {
    /// Bytes of former logs in one receipt. The file must fit on removable media with FAT, which limits files to 4 GiB.
    private static let formerBytesMost: UInt64 = 2 << 30

    // MARK: Reports

    /// The caller holds the lock of `desk`.
    func take(_ said: BundleMessages, of frame: BundleFrame, _ signer: PeerCertificate) async throws(NodeError) {
        let seat = try seated(frame.author)
        // A replaced node must not report in the name of its successor.
        guard seat.isInUse else { return }
        if let greeting = said.greeting {
            for case .nodeReport(let report) in said.messages {
                takeReport(report, said.asked.hello, signer.peer, greeting)
            }
        }
        for case .carried(let piece) in said.uplink { try await take(piece, carriedBy: seat) }
        for case .told(let sent) in said.uplink {
            let own = seat.accepts(reportAnswering: said.asked.notice) && !sent.isByPartner ? sent : nil
            guard
                let told = sent.author == frame.author
                    ? own : try report(sent, carriedBy: seat, answering: said.asked.notice)
            else {
                // A report for another log can follow.
                if await desk.continuesReport(frame) { await desk.noteReport(frame) }
                continue
            }
            guard await desk.continuesReport(frame) else {
                throw NodeError(
                    .refused, "The earlier parts of this report are missing. This part was not imported.",
                    remedy: "Import all files of the bundle with one command, in the order of their numbers.",
                    field: "bundle")
            }
            let (ticket, reply) = node.carried.open()
            node.give(.carriedReport(Ticket(ticket), told))
            guard await reply.value() == .reported else { throw .leadChanged }
            await desk.noteReport(frame)
        }
    }

    /// Ends the log of a node whose bundle acknowledges the closure of its office.
    func endDrainedLog(after frame: BundleFrame, officer: String) async throws(NodeError) {
        let seat = try seated(frame.author)
        guard seat.isClosing, let asked = try await requests(of: frame.author)?.said.asked,
            asked.acknowledgesClosure(of: seat), try !awaitsEntries(of: asked.copies, at: seat)
        else { return }
        try await acts.commit(.drained, of: seat, officer: officer)
    }

    /// Accepts the log of a closed office's node again, if a frame brings entries of the node or announces some of its
    /// partner.
    ///
    /// - Parameter last: last entry of the node in the frame; 0 for a frame with messages.
    func resume(
        _ seat: CentreSeat, through last: UInt64, _ said: BundleMessages?, officer: String
    ) async throws(NodeError) {
        guard seat.isResumable else { return }
        let carries = try awaitsEntries(of: said?.asked.copies ?? [], at: seat)
        if carries || last > seat.frontier { try await acts.commit(.resumed, of: seat, officer: officer) }
    }

    /// Returns true if a node holds entries of a partner that the centre lacks and still accepts.
    private func awaitsEntries(of copies: [LogCopy], at seat: CentreSeat) throws(NodeError) -> Bool {
        try NodeError.translated(store.seats()).others(beside: seat.author).contains { partner in
            partner.isInUse && copies.contains { $0.author == partner.author.number && $0.last > partner.frontier }
        }
    }

    /// Returns what the operator must do after the import of a frame; empty if a receipt is not urgent.
    func advice(after frame: BundleFrame) async throws(NodeError) -> String {
        let seat = try seated(frame.author)
        guard let (_, said) = try await requests(of: frame.author) else { return "" }
        if seat.owesReport, said.asked.hello != nil, !seat.accepts(reportAnswering: said.asked.notice) {
            return Self.reportAdvice(seat)
        }
        if seat.isClosing {
            let isOlder = said.greeting?.level.isOlder ?? false
            let upgrade = isOlder ? "Install \(Release.software) at \(seat.name) first. " : ""
            return """
                \(seat.territory) is being closed. \(upgrade)Carry a receipt to \(seat.name), which stops it. Then \
                export there once more, and import that bundle.
                """
        }
        guard said.asked.reseat != nil, seat.isInUse else {
            return [try advice(on: said.asked.copies, of: seat), Self.upgradeAdvice(seat, said.greeting)]
                .filter { !$0.isEmpty }.joined(separator: " ")
        }
        return "\(seat.name) requests a new seat, and registers nothing until it has imported a receipt."
    }

    private static func upgradeAdvice(_ seat: CentreSeat, _ greeting: Greeting?) -> String {
        guard let greeting, !greeting.level.isServedTerritory else { return "" }
        return """
            \(seat.name) wrote this bundle with \(greeting.software), which may be unable to read the receipt. Install \
            \(Release.software) there before you import the receipt.
            """
    }

    private static func reportAdvice(_ seat: CentreSeat) -> String {
        """
        The centre has lost data, and needs the report of \(seat.name). One more trip is needed: import the receipt \
        there, export again, and import that bundle here.
        """
    }

    // MARK: Answers

    /// Cursor over the parts of a receipt after the first.
    private struct Step {
        /// Author that wrote the requests. After a new seat, it is the previous one.
        var asker: UInt64
        /// Position of the log among those that the node lacks, from 1; 0 for the list of the territory's other logs.
        var log: UInt64 = 0
        /// Last entry of that log in the receipt so far; 0 before its first batch.
        var after: UInt64 = 0
        var bytes: UInt64 = 0

        var text: String { "\(asker)-\(log)-\(after)-\(bytes)" }
    }

    /// Returns one part with messages: first keys, addresses and a new seat, then former and other logs, last the
    /// answer to the hello.
    func messages(
        _ text: String, to seat: CentreSeat, _ reply: BundleStore.Reply
    ) async throws(NodeError) -> BundlePartAnswer {
        guard text != BundlePartQuestion.firstStep else { return try await opening(to: seat, reply) }
        let numbers = text.split(separator: "-").compactMap { UInt64($0) }
        guard numbers.count == 4, numbers.allSatisfy({ $0 < 1 << 40 }) else {
            throw NodeError(.invalid, "step is not that of a previous part.", remedy: "Start again.", field: "step")
        }
        var step = Step(asker: numbers[0], log: numbers[1], after: numbers[2], bytes: numbers[3])
        let author = seat.author.number
        let asked = try await requests(of: UInt32(clamping: step.asker))?.said.asked
        let seats = try NodeError.translated(store.seats())
        let logs = asked?.lackingLogs(of: seat, among: seats, cluster: authority.cluster) ?? []
        if step.log == 0 {
            step.log = 1
            let others = try self.logs(for: seat, holding: asked?.copies ?? [])
            let frame =
                others.isEmpty ? [] : try sealed(BundleMessages([.uplink(.logs(others))]), part: 2, for: author, reply)
            let next = try advice(on: asked?.copies ?? [], of: seat)
            return BundlePartAnswer(author: author, messages: frame, step: step.text, next: next)
        }
        guard step.log <= logs.count else { return try closing(to: seat, reply) }
        guard step.bytes < Self.formerBytesMost else {
            let next = "The former logs do not fit into one receipt. The next bundle requests the rest."
            return BundlePartAnswer(author: author, messages: [], isFinal: true, next: next)
        }
        var (ask, goal) = logs[Int(step.log) - 1]
        if step.after > 0,
            let digest = try NodeError.translated(store.digest(of: AuthorNumber(ask.author), at: step.after))
        {
            (ask.after, ask.digest) = (step.after, digest)
        }
        let batch = try NodeError.translated(store.former(ask))
        let last = batch.first - 1 + UInt64(batch.entries.count)
        (step.log, step.after) = last < goal && !batch.entries.isEmpty ? (step.log, last) : (step.log + 1, 0)
        step.bytes += UInt64(batch.entries.reduce(0) { $0 + $1.count })
        let frame = try sealed(BundleMessages([.uplink(.former(batch))]), part: 2, for: author, reply)
        return BundlePartAnswer(author: author, messages: frame, step: step.text)
    }

    private func opening(to seat: CentreSeat, _ reply: BundleStore.Reply) async throws(NodeError) -> BundlePartAnswer {
        var asker = seat
        // The receipt with a new seat can be lost. The node is then still the previous author.
        if seat.frontier == 0, try await desk.requests(of: seat.author.number) == nil {
            let seats = try NodeError.translated(store.seats())
            asker = seats.last { $0.successor == seat.author } ?? seat
        }
        guard let frame = try await desk.requests(of: asker.author.number), frame.reply.key == reply.content.key else {
            return BundlePartAnswer(author: seat.author.number, messages: [])
        }
        let epoch = try await epochs.current()
        var answer = BundleMessages([
            .centre(addresses.map(node.published.standing)),
            .bundleKey(BundleKey(number: epoch.number, key: epoch.key)),
        ])
        var part = BundlePartAnswer(author: frame.author, messages: [], step: Step(asker: UInt64(frame.author)).text)
        if let (signer, said) = try await requests(of: frame.author) {
            for case .webCertificate(let text) in said.messages {
                if let next = renewal.renewed(web: text, of: signer) { answer.messages.append(.webCertificate(next)) }
            }
            if let reseat = said.asked.reseat, reseat.author == frame.author, asker.mayEnd(after: said.asked.hello) {
                let verdict = try await self.reseat(reseat, asker, signer.peer)
                answer.messages.append(.uplink(verdict))
                answer.request = JoinToken.hash(of: reseat.treeSeed).bytes
                if case .reseated(let new) = verdict {
                    try await desk.keepReply(of: frame, for: new.author)
                    part.author = UInt64(new.author)
                    part.next = "The receipt has seat \(new.seat) for \(asker.name), and its former logs."
                }
            } else if said.asked.reseat != nil, !asker.owesReport {
                part.next = """
                    \(asker.name) gets its new seat when the centre has all entries of its bundle. Import the missing \
                    files, then write another receipt.
                    """
            }
        }
        part.frame = try sealed(answer, part: 1, for: frame.author, reply)
        return part
    }

    private func closing(to seat: CentreSeat, _ reply: BundleStore.Reply) throws(NodeError) -> BundlePartAnswer {
        let seats = try NodeError.translated(store.seats())
        let now = SystemClock.wallMilliseconds
        guard let verdict = CentreSeats.answer(toBundleOf: seat.author, among: seats, wallMilliseconds: now) else {
            throw .foreignBundle("this centre has no author \(seat.author.number)")
        }
        let frame = try sealed(BundleMessages([.uplink(verdict)]), part: 3, for: seat.author.number, reply)
        var part = BundlePartAnswer(author: seat.author.number, messages: frame)
        // Until the node reads the recovery notice, its downlink positions refer to different items.
        if case .recovered = verdict { (part.isFinal, part.next) = (true, Self.reportAdvice(seat)) }
        if case .refused(let refusal) = verdict {
            (part.isFinal, part.next) = (true, "The receipt refuses \(seat.name): \(refusal.reason).")
        }
        return part
    }

    /// Lets the role decide on a new seat as it does for a connection.
    ///
    /// - Returns: the seat, or the refusal of a log that has ended. Other refusals are thrown: they can cease to apply
    ///   before the receipt arrives.
    private func reseat(_ reseat: Reseat, _ seat: CentreSeat, _ peer: CentrePeer) async throws(NodeError)
        -> UplinkMessage
    {
        if seat.successor == nil, seat.frontier > reseat.last,
            let written = try NodeError.translated(store.newestEntryTime(of: seat)), written > reseat.wallMilliseconds
        {
            throw .seatInUse(seat, "its log has an entry that is newer than the request")
        }
        let (number, reply) = node.seatings.open()
        let session = Session(number)
        node.give(.linkUp(session, peer, pass: SystemRandom.bytes(UplinkLimits.sessionTokenBytes)))
        node.give(.received(session, .reseat(reseat)))
        defer { node.give(.linkDown(session)) }
        guard let answer = await reply.value() else { throw .leadChanged }
        guard case .refused(let refusal) = answer else { return answer }
        guard refusal.code.isLasting else { throw .leadChanged }
        guard seat.successor != nil else { throw .seatInUse(seat, "a node with this log is connected") }
        return answer
    }

    /// Returns the stored requests of an author. Nil if there are none, or if no key decrypts them: the receipt then
    /// brings the key for the next bundle.
    func requests(of author: UInt32) async throws(NodeError) -> (signer: PeerCertificate, said: BundleMessages)? {
        guard let frame = try await desk.requests(of: author) else { return nil }
        do throws(NodeError) {
            let (body, _, signer) = try await open(frame)
            return (signer, try BundleSealing.messages(body))
        } catch {
            guard error.code == .refused else { throw error }
            return nil
        }
    }

    private func sealed(
        _ said: BundleMessages, part: UInt64, for author: UInt32, _ reply: BundleStore.Reply
    ) throws(NodeError) -> [UInt8] {
        try sealed(.messages, said.encoded(), part, part, for: author, reply)
    }
}

extension BundleMessages {
    /// Greeting of the program that wrote the bundle. Only the first part has one.
    var greeting: Greeting? {
        for case .greeting(let greeting) in messages { return greeting }
        return nil
    }

    fileprivate var asked: ParsedBundleRequests { ParsedBundleRequests(uplink) }
}

extension PeerCertificate {
    fileprivate var peer: CentrePeer { CentrePeer(name: name.name, territory: name.place, key: keyDigest) }
}

extension NodeError {
    fileprivate static let leadChanged = NodeError(
        .noLeader, "The centre has no leader with a quorum now, so the request of the bundle may not be done.",
        remedy: "Repeat the command. No request counts twice.", isDefinite: false)

    fileprivate static func seatInUse(_ seat: CentreSeat, _ sign: String) -> NodeError {
        NodeError(
            .conflict, "A copy of \(seat.name) requests a new seat, but \(sign). No seat and no receipt were given.",
            remedy: "If the original still works, stop the copy. Otherwise export at the copy again.", field: "bundle")
    }
}
