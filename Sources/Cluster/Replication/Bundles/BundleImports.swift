package import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Roles
import Storage
package import StoreBase
import TerritoryShard
package import Transport
package import Uplink
import Vault
package import Wire

/// Import of bundles and export of receipts at the centre. Entries from a bundle are checked, staged, and proposed in
/// the same way as batches from a connection.
package struct BundleImports {
    let store: CentreStore
    let node: CentreNode
    let acts: CentreActs
    let keys: CentreKeys
    let epochs: BundleEpochs
    let desk: BundleStore
    let own: OwnCertificate
    let authority: Authority
    let renewal: CertificateRenewal
    let law: LawInForce
    let addresses: GroupAddresses
    let rollbacks: RollbackWatch
    /// Stores a node's report about itself, with the end of its log.
    let takeReport: @Sendable (NodeReport, Hello?, CentrePeer, Greeting) -> Void
    /// Notes that a node uses a certificate of the present CA.
    let noteRenewal: @Sendable (PeerCertificate) -> Void

    package init(
        store: CentreStore, node: CentreNode, acts: CentreActs, keys: CentreKeys, epochs: BundleEpochs,
        desk: BundleStore, own: OwnCertificate, authority: Authority, renewal: CertificateRenewal, law: LawInForce,
        addresses: GroupAddresses, rollbacks: RollbackWatch,
        takeReport: @escaping @Sendable (NodeReport, Hello?, CentrePeer, Greeting) -> Void,
        noteRenewal: @escaping @Sendable (PeerCertificate) -> Void
    ) {
        self.store = store
        self.node = node
        self.acts = acts
        self.keys = keys
        self.epochs = epochs
        self.desk = desk
        self.own = own
        self.authority = authority
        self.renewal = renewal
        self.law = law
        self.addresses = addresses
        self.rollbacks = rollbacks
        self.takeReport = takeReport
        self.noteRenewal = noteRenewal
    }

    package func add(to handlers: inout Handlers) {
        handlers[.importBundle] = { call throws(NodeError) in
            .value(try await take(call.body, isCheck: call.query["check"] == "only", caller: call.caller))
        }
        handlers[.receiptOfBundle] = { call throws(NodeError) in
            .value(try await receipt(try call.request(), caller: call.caller))
        }
        handlers[.rekeyBundles] = { call throws(NodeError) in
            let request: BundleRekeyRequest = try call.request()
            return .value(try await rekey(closing: request.isClosing, caller: call.caller))
        }
        handlers[.listBundles] = { _ throws(NodeError) in .value(try await status()) }
        handlers[.exportBundle] = { _ throws(NodeError) in
            throw NodeError(
                .wrongRole, "This is a node of the centre. Only a territory exports its log.",
                remedy:
                    "Give --data of the territory's node. The centre writes receipts: `esep bundle import --receipt`.")
        }
    }

    func take(_ bytes: [UInt8], isCheck: Bool, caller: Caller) async throws(NodeError) -> BundleImportAnswer {
        let frame = try BundleSealing.frame(bytes)
        // A seat that can resume needs no gap, because this import accepts its entries.
        if !isCheck, frame.what != .messages, !frame.isOfCentre, let seat = try? seated(frame.author), !seat.isInUse,
            !seat.isResumable, (try? signer(of: frame, seat)) != nil
        {
            try NodeError.translated(node.noteShown(frame.last, by: seat))
        }
        do throws(NodeError) {
            return try await take(frame, bytes, isCheck: isCheck, caller)
        } catch {
            // A changed or foreign file says nothing about the log.
            if !isCheck, error.code == .refused, frame.what != .messages, let seat = try? seated(frame.author),
                frame.last > seat.frontier, (try? signer(of: frame, seat)) != nil
            {
                noteRefused(seat, from: frame.first, error.sentence.text)
            }
            throw error
        }
    }

    func noteRefused(_ seat: CentreSeat, from first: EntryIndex, _ reason: String) {
        let clause = reason.hasSuffix(".") ? String(reason.dropLast()) : reason
        node.refusedLogs.note(
            seat.author, first: max(first, seat.frontier + 1), reason: clause, at: SystemClock.wallMilliseconds)
    }

    private func take(
        _ frame: BundleFrame, _ bytes: [UInt8], isCheck: Bool, _ caller: Caller
    ) async throws(NodeError) -> BundleImportAnswer {
        let (body, seat, signer) = try await open(frame)
        let said = frame.what == .messages ? try BundleSealing.messages(body) : nil
        let entries = said == nil ? try entries(of: frame, body) : nil
        if let entries { try await compare(frame, entries, seat) }
        let (first, last) = entries == nil ? (1, 0) : (frame.first, frame.last)
        var view = BundleImportAnswer(
            author: UInt64(frame.author), territory: seat.territory, first: first, last: last, outcome: .sound,
            frontier: seat.frontier)
        // The command checks all files before it imports the first, so their order does not matter for this evidence.
        let checkpoint = said.flatMap { ParsedBundleRequests($0.uplink).hello?.checkpoint } ?? []
        if try await rollbacks.isRolledBack(checkpoint, from: seat.name, isDryRun: isCheck) { throw .rolledBack }
        if isCheck {
            try acts.requireWritable()
            return view
        }
        var caller = caller
        let officer = caller.officer
        let what = entries == nil ? "messages" : "entries \(first) to \(last)"
        caller.purpose = "\(what) of \(seat.territory), author \(frame.author)"
        try await acts.journal("bundle.import", [], at: last, terms: "", caller)
        try await desk.access.runAlone { () async throws(NodeError) in
            try await desk.keepReply(of: frame)
            try await resume(seat, through: last, said, officer: officer)
            if let said { try await take(said, of: frame, signer) }
            if last > seat.frontier { try await desk.stage(bytes, author: frame.author, first: first, last: last) }
            // An empty batch reports how much of the downlink the node has. Positions of a lost centre do not count.
            if let entries, !seat.owesReport {
                let report = Batch(author: frame.author, first: first, entries: [], digest: entries.previous)
                _ = await propose(report, previous: entries.previous, downlinkTaken: frame.reply.downlink)
            }
            try await advance(frame.author)
            try await endDrainedLog(after: frame, officer: officer)
            view.frontier = try seated(frame.author).frontier
            view.missing = try await desk.staging(of: frame.author).missing(after: view.frontier)
        }
        view.outcome = view.frontier >= last ? .taken : .waits
        view.next = try await advice(after: frame)
        if authority.hasSigned(signer) { noteRenewal(signer) }
        return view
    }

    /// Reads the certificate of a node. An earlier CA may have signed it.
    func certificate(_ der: [UInt8]) throws(TransportError) -> PeerCertificate {
        let identity = own.identity
        return try PeerCertificate(
            der: der, cluster: identity.cluster, authorities: identity.authorities + identity.earlierAuthorities)
    }

    /// Proposes all staged entries that continue the frontier. The caller holds the lock of `desk`.
    func advance(_ author: UInt32) async throws(NodeError) {
        // Staged entries wait for the recovery.
        while try NodeError.translated(store.rollback()) == nil {
            let seat = try seated(author)
            switch try await desk.staging(of: author).next(frontier: seat.frontier) {
            case nil, .wait?: return
            case .drop(let piece)?: try await desk.drop(piece, of: author)
            case .take(let piece)?:
                do throws(NodeError) {
                    guard try await propose(piece, seat) else { return }
                } catch {
                    // This frame can never be accepted. After its removal its entries are listed as missing.
                    try await desk.drop(piece, of: author)
                    throw error
                }
            }
        }
    }

    /// Proposes the new entries of a staged frame. Returns false if this node does not lead now.
    private func propose(_ piece: BundleStaging.Piece, _ seat: CentreSeat) async throws(NodeError) -> Bool {
        let frame = try BundleSealing.frame(try await desk.read(piece))
        let body = try entries(of: frame, try await open(frame).body)
        // The archive may already have the first entries of the frame. They must be equal, and are omitted.
        let frontier = Frontier(author: frame.author, index: seat.frontier, digest: seat.digest)
        let (batch, previous): (Batch, Digest)
        switch body.piece(of: frame).rest(after: frontier) {
        case .passed: return true
        case .diverges: throw Self.diverged(frame, at: seat.frontier)
        case .continues(let rest, let before): (batch, previous) = (rest, before)
        }
        var outcome = await propose(batch, previous: previous, downlinkTaken: 0)
        // The same bundle may have restored a lost edition. The leader decides on it within about a second.
        for _ in 0..<20 {
            guard case .rejected(let reason) = outcome, reason.hasPrefix(CentreStore.editionIsLost),
                try NodeError.translated(store.returnedActCount()) > 0
            else { break }
            do { try await Task.sleep(for: .milliseconds(500)) } catch { return false }
            outcome = await propose(batch, previous: previous, downlinkTaken: 0)
        }
        switch outcome {
        case .taken, .repeated, .reported: return true
        case .notNow: return false
        case .rejected(let reason):
            throw NodeError(
                .refused, "Entries \(batch.first) to \(frame.last) cannot be imported: \(reason).",
                remedy: reason.hasPrefix(CentreStore.editionIsLost)
                    ? "Carry a receipt to the territory: its next bundle brings the edition back. Then import again."
                    : seat.successor != nil
                        ? "If the bundle's directory still exists, run `esep node adopt` at the node in use."
                        : "Compare the versions of this program at both ends.", field: "bundle")
        }
    }

    /// Passes a batch to the event loop in parts, so that administrative operations wait for one part only. Returns the
    /// outcome of the last part, or of the first that is not accepted.
    func propose(_ batch: Batch, previous: Digest, downlinkTaken: UInt64) async -> BundledBatchOutcome {
        var outcome = BundledBatchOutcome.notNow
        for (part, previous) in Self.parts(of: batch, previous: previous) {
            let (ticket, reply) = node.carried.open()
            node.give(.carried(Ticket(ticket), part, previous: previous, downlinkTaken: downlinkTaken))
            outcome = await reply.value()
            switch outcome {
            case .taken, .repeated, .reported: continue
            case .notNow, .rejected: return outcome
            }
        }
        return outcome
    }

    /// Bytes of a part: some 80 ms of the applier's work.
    static let partBytes = 192 << 10

    /// Splits a batch into parts, each with the digest before its first entry. There is at least one.
    static func parts(of batch: Batch, previous: Digest) -> [(batch: Batch, previous: Digest)] {
        var parts: [(batch: Batch, previous: Digest)] = []
        var (start, bytes, previous) = (0, 0, previous)
        func add(upTo end: Int, digest: Digest) {
            let entries = Array(batch.entries[start..<end])
            let part = Batch(author: batch.author, first: batch.first + UInt64(start), entries: entries, digest: digest)
            parts.append((part, previous))
            (start, bytes, previous) = (end, 0, digest)
        }
        for (place, entry) in batch.entries.enumerated() {
            if bytes > 0, bytes + entry.count > partBytes {
                add(upTo: place, digest: ChainDigests(before: previous, batch.entries[start..<place]).last)
            }
            bytes += entry.count
        }
        add(upTo: batch.entries.count, digest: batch.digest)
        return parts
    }

    /// Returns the seat of an author. Throws if the centre never assigned the number.
    func seated(_ author: UInt32) throws(NodeError) -> CentreSeat {
        let seat = try NodeError.translated(store.seat(of: AuthorNumber(author)))
        guard let seat else { throw .foreignBundle("this centre has no author \(author)") }
        return seat
    }

    // MARK: Checking a frame

    /// Checks the sender and the signature of a frame, and decrypts it.
    func open(
        _ frame: BundleFrame
    ) async throws(NodeError) -> (body: [UInt8], seat: CentreSeat, signer: PeerCertificate) {
        guard !frame.isOfCentre else {
            throw NodeError(
                .wrongRole, "This bundle is a receipt of the centre.", remedy: "Carry it to the territory's node.",
                field: "bundle")
        }
        guard frame.cluster == authority.cluster else {
            throw .foreignBundle("it belongs to another cluster")
        }
        let seat = try seated(frame.author)
        guard seat.closed.isEmpty || seat.isResumable else {
            throw NodeError(.refused, "\(seat.closed).", field: "bundle")
        }
        let certificate = try signer(of: frame, seat)
        let secret = try await secret(for: frame, seat)
        // The signature proves that the bytes are unchanged. So only another key can fail to decrypt them.
        guard let body = try? BundleSealing.body(of: frame, with: secret) else {
            throw try await lostKey(of: frame, seat)
        }
        // An offline node gets its next certificate late. So a bundle is valid if the certificate was valid when the
        // node wrote the bundle.
        guard
            certificate.life.isValid(at: frame.wallMilliseconds / 1000)
                || certificate.life.isValid(at: SystemClock.wallMilliseconds / 1000)
        else {
            throw NodeError(
                .forbidden,
                "The certificate of \(certificate.name) had ended when it wrote this bundle: its last day was "
                    + "\(Day(milliseconds: certificate.life.end * 1_000).text).",
                remedy: "Renew the certificate (see `esep cert renew --help`), then export the bundle again.",
                field: "bundle")
        }
        return (body, seat, certificate)
    }

    /// Decodes the entries of a frame and checks their digests. `compare` then checks them against the archive.
    private func entries(of frame: BundleFrame, _ body: [UInt8]) throws(NodeError) -> BundleEntries {
        guard let entries = try? BundleEntries(decoding: body) else {
            throw .changedBundle("its content is not a range of log entries")
        }
        let piece = entries.piece(of: frame)
        guard piece.last == frame.last, piece.isWhole else {
            throw .changedBundle("entries \(frame.first) to \(frame.last) do not match their digest")
        }
        let batch = Batch(
            author: frame.author, first: frame.first, entries: entries.entries, digest: entries.digest)
        if let fault = batch.fault {
            throw NodeError(
                .refused, "The bundle cannot be imported: \(fault).",
                remedy: "See “A refused log” in the manual, then import the bundle again.", field: "bundle")
        }
        guard !entries.isFenced else {
            throw NodeError(
                .refused, "The centre has fenced \(try seated(frame.author).name), so its entries cannot be imported.",
                remedy:
                    "Run `esep node status` at that node to see why. `esep node adopt` brings entries that only this "
                    + "node has to the node that remains in use.",
                field: "bundle")
        }
        return entries
    }

    /// Returns the certificate of the node that has signed a frame. Throws unless it is the node with this seat.
    private func signer(of frame: BundleFrame, _ seat: CentreSeat) throws(NodeError) -> PeerCertificate {
        let certificate: PeerCertificate
        do throws(TransportError) {
            certificate = try self.certificate(frame.certificate)
        } catch {
            throw .changedBundle("\(error)")
        }
        guard certificate.name.role == .territory, certificate.name.place == seat.territory,
            certificate.name.name == seat.name, seat.key ?? certificate.keyDigest == certificate.keyDigest
        else {
            throw .foreignBundle(
                "author \(frame.author) is \(seat.name) of \(seat.territory), but \(certificate.name) has signed it")
        }
        // A stolen key of an earlier CA can certify any name. The thief still lacks the node key that the log records.
        guard !law.current.authority.isRefused(certificate.keyDigest.hex),
            authority.hasSigned(certificate) || seat.key != nil
        else {
            throw NodeError(
                .forbidden, "The authority was replaced, and \(certificate.name) gets no new certificate.",
                remedy: "Join a new node for \(seat.territory).", field: "bundle")
        }
        guard certificate.key.verifies(frame.signature, over: frame.signed) else {
            throw .changedBundle("\(certificate.name) has not signed these bytes")
        }
        return certificate
    }

    /// Returns the key that decrypts this frame. Its signature is already checked.
    ///
    /// Throws for an unknown or closed epoch. The reply key of the frame is stored all the same, because the node gets
    /// the newer key with a receipt.
    private func secret(for frame: BundleFrame, _ seat: CentreSeat) async throws(NodeError) -> Secret {
        let epochs = try NodeError.translated(store.bundleEpochs())
        guard let found = epochs.first(where: { $0.number == frame.keyNumber }) else {
            throw try await lostKey(of: frame, seat)
        }
        let openFrom = epochs.last?.openFrom ?? 0
        let held = try NodeError.translated(keys.bundleSecret(found))
        guard frame.keyNumber >= openFrom, let held else {
            try await desk.keepReply(of: frame)
            throw NodeError(
                .refused,
                "The bundle is encrypted to epoch \(frame.keyNumber), which was closed. Only bundles from epoch "
                    + "\(openFrom) on can be opened.",
                remedy: "Write a receipt, which contains the newer key: `esep bundle receipt --territory "
                    + "\(seat.territory) --to FILE`. Import it at the territory's node, then export again.",
                field: "bundle")
        }
        return held
    }

    /// Stores the reply key of a frame that no key of this centre decrypts, and returns the error. The key was lost
    /// when the centre was restored from an older backup.
    private func lostKey(of frame: BundleFrame, _ seat: CentreSeat) async throws(NodeError) -> NodeError {
        try await desk.keepReply(of: frame)
        let last = try NodeError.translated(store.bundleEpochs().last?.number ?? 0)
        let renewal =
            last < frame.keyNumber
            ? "Repeat `esep bundle rekey` until it shows epoch \(frame.keyNumber). Then write" : "Write"
        return NodeError(
            .refused,
            "The bundle is encrypted to a key of epoch \(frame.keyNumber) that this centre does not have. The centre "
                + "was restored from a backup without this key. Nothing was imported.",
            remedy: "\(renewal) a receipt, which contains the newer key: `esep bundle receipt --territory "
                + "\(seat.territory) --to FILE`. Import it at the territory's node, then export again. If the node "
                + "still uses the old key, connect it to the centre once.",
            field: "bundle")
    }

    /// Throws if the archive has different entries in the range of the frame.
    private func compare(_ frame: BundleFrame, _ body: BundleEntries, _ seat: CentreSeat) async throws(NodeError) {
        let differs = try NodeError.translated(
            body.piece(of: frame).disagreement(upTo: seat.frontier) { index throws(StorageError) in
                try store.digest(of: seat.author, at: index)
            })
        guard let differs else { return }
        // The node learns from a receipt that it needs a new seat.
        try await desk.keepReply(of: frame)
        throw Self.diverged(frame, at: differs)
    }

    private static func diverged(_ frame: BundleFrame, at index: UInt64) -> NodeError {
        NodeError(
            .refused,
            "The centre has other entries of author \(frame.author) up to entry \(index). Either another copy of the "
                + "node's directory has sent entries, or the directory was restored from a backup and then used.",
            remedy:
                """
                Connect the node to the centre, or carry a receipt to it: `esep bundle receipt --territory CODE --to \
                FILE`. It then requests a new seat, and sends the entries that only it has under new numbers.
                """,
            field: "bundle")
    }

    // MARK: Epochs

    func rekey(closing: Bool, caller: Caller) async throws(NodeError) -> BundlesAnswer {
        let held = try NodeError.translated(store.bundleEpochs())
        _ = try await epochs.begin(after: held.last, closing: closing, officer: caller.officer)
        try NodeError.translated(keys.dropClosed(store.bundleEpochs()))
        return try await status()
    }

    func status() async throws(NodeError) -> BundlesAnswer {
        let epochs = try NodeError.translated(store.bundleEpochs())
        var view = BundlesAnswer(
            epoch: UInt64(epochs.last?.number ?? 0), openFrom: UInt64(epochs.last?.openFrom ?? 0), staged: [])
        for author in try await desk.authors() {
            let staging = try await desk.staging(of: author)
            guard let last = staging.pieces.map(\.last).max() else { continue }
            let seat = try seated(author)
            view.staged.append(
                .init(
                    author: UInt64(author), territory: seat.territory, frontier: seat.frontier,
                    pieces: UInt64(staging.pieces.count),
                    bytes: UInt64(staging.bytes), last: last, missing: staging.missing(after: seat.frontier)))
        }
        return view
    }
}

extension BundleEntries {
    /// Returns these entries with author and first index from the head of their frame.
    fileprivate func piece(of frame: BundleFrame) -> BundledBatch {
        BundledBatch(author: frame.author, first: frame.first, previous: previous, digest: digest, entries: entries)
    }
}
