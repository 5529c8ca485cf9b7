import Contract
import NodeBase
import Records
import Replication
import Roles
import Storage
import Synchronization
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

/// Bundles of a territory's node: export of the log, and import of the receipt.
struct TerritoryBundles {
    let node: TerritoryNode
    let journal: TerritoryJournal
    let files: OpenedFiles
    let own: OwnCertificate
    let link: CentreLink
    let reseating: TerritoryReseating

    private var keys: BundleKeys { BundleKeys(keyring: files.keyring) }

    func export(_ request: BundlePartQuestion, caller: Caller) async throws(NodeError) -> BundlePartAnswer {
        guard let epoch = try NodeError.translated(keys.epoch()) else {
            throw NodeError(
                .refused, "This node has no key of the centre to seal a bundle to.",
                remedy:
                    "Make one at the centre with `esep bundle rekey`. The node receives it with its next connection.")
        }
        let before = await node.standing.state
        if request.until == nil, before.fence == nil {
            let after = request.after ?? before.frontier
            try await journal.write("bundle.export", "after entry \(after)", at: before.last, caller)
        }
        let state = await node.standing.state
        let after = request.after ?? state.frontier
        let until = request.until ?? state.last
        guard after <= until, until <= state.last else {
            throw NodeError(
                .invalid, "The log ends at entry \(state.last). Entries \(after + 1) to \(until) were requested.",
                remedy: "Start the export again.", field: "after")
        }
        let most = min(
            max(request.bytes.map { Int(clamping: $0) } ?? UplinkLimits.batchBytes, 1), UplinkLimits.batchBytes)
        let (start, entries) = try NodeError.translating { () throws(StorageError) in
            guard let start = try node.store.digest(at: after) else {
                throw StorageError.damaged(file: files.directory.store, what: "entry \(after) is missing")
            }
            guard after < until else { return (start, [[UInt8]]()) }
            let entries = try node.store.readLog(
                from: after + 1, maximumBytes: most,
                maximumEntries: Int(min(until - after, UInt64(UplinkLimits.batchEntries))))
            return (start, entries)
        }
        let reply = try NodeError.translated(keys.replyForExport())
        let body = BundleEntries(
            previous: start.digest, digest: entries.reduce(start.digest) { LogChain.digest(after: $0, $1) },
            isFenced: state.fence != nil, entries: entries)
        let last = after + UInt64(entries.count)
        let head = BundleSealing.Head(
            what: .entries, cluster: node.seat.cluster, author: node.seat.author.number, first: after + 1, last: last,
            keyNumber: epoch.number, wallMilliseconds: SystemClock.wallMilliseconds,
            reply: BundleFrame.Reply(
                downlink: state.downlink, number: reply.number, key: Envelope.publicKey(of: reply.secret),
                takesCredentials: true),
            certificate: own.identity.certificates[0])
        let frame = try BundleSealing.sealed(head, body.encoded(), to: epoch.key) { bytes throws(TransportError) in
            try own.identity.signature(over: bytes)
        }
        return BundlePartAnswer(
            author: UInt64(node.seat.author.number), first: after + 1, last: last, until: until, frame: frame.bytes)
    }

    // MARK: Receipts

    func take(
        _ bytes: [UInt8], isCheck: Bool, caller: Caller
    ) async throws(NodeError) -> BundleImportAnswer {
        let frame = try BundleSealing.frame(bytes)
        let receipt = try await read(frame)
        let state = await node.standing.state
        var taken = BundleImportAnswer(
            author: UInt64(frame.author), territory: node.seat.territory, first: frame.first, last: frame.last,
            outcome: .sound, frontier: state.frontier, downlink: state.downlink)
        if isCheck { return taken }
        guard frame.first <= state.downlink + 1 else {
            throw NodeError(
                .refused,
                "The receipt starts at position \(frame.first) of the downlink. This node has only the positions up to "
                    + "\(state.downlink).",
                remedy: "Import the earlier receipts first, or export again and import the receipt of that bundle.",
                field: "bundle")
        }
        if state.fence == nil {
            try await journal.write(
                "bundle.import", "receipt up to entry \(receipt.frontier)", at: receipt.frontier, caller)
        }
        // Its decisions can need the law of the centre's level.
        link.raiseLevel(to: frame.reply.centreLevel)
        // The receipt can bring a destruction, which deletes used keys as soon as the receipt is stored.
        let key = BundleFrame.Reply.number(frame.keyNumber)
        try NodeError.translated(keys.used(key))
        let frontier = Frontier(author: frame.author, index: receipt.frontier, digest: receipt.digest)
        let refusal = try await node.take(Downlink(first: frame.first, items: receipt.items), frontier)()
        if let refusal { throw .changedBundle(refusal) }
        if let copy = receipt.credentials {
            // An earlier receipt can come again. It must not delete passwords that later decisions name.
            link.credentials.replace(
                with: copy, keeping: node.law.current.secretNames(on: SystemClock.today), isReceipt: true)
            try follow(copy)
        }
        let after = await node.standing.state
        (taken.outcome, taken.frontier, taken.downlink) = (.taken, after.frontier, after.downlink)
        return taken
    }

    /// Takes over a renewed certificate or those of a new authority, if the receipt has them. The node restarts with
    /// new keys when all parts of the receipt have arrived.
    private func follow(_ copy: KeyringCopy) throws(NodeError) {
        guard copy.secrets.contains(where: { $0.name == CertificateRenewal.chainName }) else { return }
        do {
            guard try reseating.follow(copy, own) else { return }
            reseating.awaitsRestart.withLock { $0 = true }
        } catch {
            throw NodeError(
                .refused, "The receipt was imported, but not its new certificate: \(error).",
                remedy: "Import the receipt again.", field: "bundle")
        }
    }

    /// Opens the receipt in a frame and checks its author, signature and content.
    private func read(_ frame: BundleFrame) async throws(NodeError) -> BundleReceipt {
        guard frame.what == .receipt else {
            throw NodeError(
                .wrongRole, "This bundle contains a territory's log. A territory imports only receipts.",
                remedy: "Import the bundle at the centre.", field: "bundle")
        }
        guard frame.cluster == node.seat.cluster else { throw .foreignBundle("it belongs to another cluster") }
        guard frame.author == node.seat.author.number else {
            throw .foreignBundle(
                "it is the receipt of author \(frame.author), and this node is author \(node.seat.author.number)")
        }
        let successions = NodeCertificates.certificates(String(decoding: frame.certificate, as: UTF8.self))
        let authorities = try NodeCertificates.authorityKeys(of: own.identity, after: successions)
        guard authorities.contains(where: { $0.verifies(frame.signature, over: frame.signed) }) else {
            throw .changedBundle("the centre's authority has not signed these bytes")
        }
        let key = BundleFrame.Reply.number(frame.keyNumber)
        guard let reply = try NodeError.translated(keys.reply(key)) else {
            throw NodeError(
                .refused, "The receipt is sealed to key \(key), which this node has deleted.",
                remedy: "Export a new bundle, import it at the centre, and bring its receipt here.", field: "bundle")
        }
        let body = try BundleSealing.body(of: frame, with: reply.secret)
        guard let receipt = try? BundleReceipt(decoding: body),
            frame.last == frame.first - 1 + UInt64(receipt.items.count)
        else { throw .changedBundle("its content is not a receipt") }
        try await compare(receipt)
        return receipt
    }

    /// Throws if the centre's copy of this log differs from the log at the receipt's frontier.
    private func compare(_ receipt: BundleReceipt) async throws(NodeError) {
        let last = await node.standing.state.last
        let own = try NodeError.translated(node.store.digest(at: min(receipt.frontier, last)))
        let frontier = Frontier(author: node.seat.author.number, index: receipt.frontier, digest: receipt.digest)
        switch CarriedFrontier(frontier, last: last, own: own?.digest) {
        case .agrees: return
        case .isAhead:
            throw NodeError(
                .refused,
                "The centre has this log up to entry \(receipt.frontier), but this node only up to \(last): its files "
                    + "were restored from an older copy.",
                remedy: "Connect this node to the centre, or replace it with `esep node join --rebuild`.",
                field: "bundle")
        case .differs:
            throw NodeError(
                .refused, "This node and the centre hold different logs up to entry \(receipt.frontier).",
                remedy:
                    "Connect this node to the centre: it then moves the entries that only this node has to a new log.",
                field: "bundle")
        }
    }

    func status() throws(NodeError) -> BundlesAnswer {
        let epoch = try NodeError.translated(keys.epoch()?.number ?? 0)
        return BundlesAnswer(epoch: UInt64(epoch), openFrom: 0, staged: [])
    }
}

extension TerritoryService {
    func addBundles(to handlers: inout Handlers) {
        handlers[.exportBundle] = { call throws(NodeError) in
            .value(try await self.bundleFiles.export(try call.request(), caller: call.caller))
        }
        handlers[.importBundle] = { call throws(NodeError) in
            let isCheck = call.query["check"] == "only"
            return .value(try await self.importBundle(call.body, isCheck: isCheck, caller: call.caller))
        }
        handlers[.listBundles] = { _ throws(NodeError) in .value(try self.bundleFiles.status()) }
        handlers[.receiptOfBundle] = { _ throws(NodeError) in
            throw NodeError(.wrongRole, "Only the centre writes receipts.", remedy: "Give --data of a centre's node.")
        }
        handlers[.rekeyBundles] = { _ throws(NodeError) in
            throw NodeError(
                .wrongRole, "Only the centre makes new keys for bundles.", remedy: "Give --data of a centre's node.")
        }
    }

    func importBundle(_ bytes: [UInt8], isCheck: Bool, caller: Caller) async throws(NodeError) -> BundleImportAnswer {
        if !isCheck { lastReceipt.withLock { $0 = .now } }
        defer { if !isCheck { lastReceipt.withLock { $0 = .now } } }
        return try await bundleFiles.take(bytes, isCheck: isCheck, caller: caller)
    }
}

extension NodeError {
    static let receiptWithoutSpace = NodeError(
        .readOnly, "The disk is full, so the receipt was not stored.",
        remedy: "Free some space, then import the receipt again. The node needs no restart.")
}
