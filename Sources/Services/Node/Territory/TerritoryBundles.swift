import Contract
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

extension TerritoryState {
    /// Closure of this node's seat or office; nil if there is none.
    var closure: SeatClosure? { fence.flatMap { SeatClosure($0) } }

    var unconfirmed: UInt64 { last - min(last, frontier) }

    fileprivate var hasStoppedForClosure: Bool { closure?.isOfOffice ?? false }
}

/// Bundles of a territory's node: export of the log, and import of the receipt.
struct TerritoryBundles {
    let node: TerritoryNode
    let journal: TerritoryAuditLog
    let files: OpenedFiles
    let own: OwnCertificate
    let link: CentreLink
    let reseating: TerritoryReseating

    var keys: BundleKeys { BundleKeys(keyring: files.keyring) }

    func export(_ request: BundlePartQuestion, caller: Caller) async throws(NodeError) -> BundlePartAnswer {
        let before = await node.standing
        let most = min(
            max(request.bytes.map { Int(clamping: $0) } ?? UplinkLimits.batchBytes, 1), UplinkLimits.batchBytes)
        guard request.step.isEmpty else { return try messages(request.step, bytes: most, before) }
        // The recovered centre lacks entries that the lost one had confirmed.
        let confirmed = min(before.state.frontier, try notice()?.frontier ?? .max)
        let after = request.after ?? confirmed
        // A node that must not continue its log has no journal. The centre journals the import.
        if request.until == nil, before.state.fence == nil, requests(before).cause == nil {
            try await journal.write("bundle.export", "after entry \(after)", at: before.state.last, caller)
        }
        let state = await node.standing.state
        let until = request.until ?? state.last
        guard after <= until, until <= state.last else {
            throw NodeError(
                .invalid, "The log ends at entry \(state.last). Entries \(after + 1) to \(until) were requested.",
                remedy: "Start the export again.", field: "after")
        }
        return try entries(after: after, until: until, bytes: most, state)
    }

    /// Returns a part with the next entries of the own log.
    func entries(
        after: EntryIndex, until: EntryIndex, bytes most: Int, _ state: TerritoryState
    ) throws(NodeError) -> BundlePartAnswer {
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
        let body = BundleEntries(
            previous: start.digest, digest: entries.reduce(start.digest) { LogChain.digest(after: $0, $1) },
            isFenced: state.fence != nil && (state.isCloned || !state.hasStoppedForClosure), entries: entries)
        let last = after + UInt64(entries.count)
        let frame = try sealed(.entries, body.encoded(), after + 1, last, state)
        return BundlePartAnswer(
            author: UInt64(node.seat.author.number), first: after + 1, last: last, until: until, frame: frame)
    }

    /// Returns the bytes of a frame for the centre.
    func sealed(
        _ what: BundleFrame.What, _ body: [UInt8], _ first: UInt64, _ last: UInt64, _ state: TerritoryState,
        at time: UInt64 = SystemClock.wallMilliseconds
    ) throws(NodeError) -> [UInt8] {
        guard let epoch = try NodeError.translated(keys.epoch()) else {
            throw NodeError(
                .refused, "This node has no key of the centre to encrypt a bundle with.",
                remedy:
                    "Make one at the centre with `esep bundle rekey`. The node receives it with its next connection.")
        }
        let reply = try NodeError.translated(keys.replyForExport())
        let head = BundleSealing.Head(
            what: what, cluster: node.seat.cluster, author: node.seat.author.number, first: first, last: last,
            keyNumber: epoch.number, wallMilliseconds: time,
            reply: BundleFrame.Reply(
                downlink: state.downlink, number: reply.number, key: Envelope.publicKey(of: reply.secret),
                takesCredentials: true),
            certificate: own.identity.certificates[0])
        return try BundleSealing.sealed(head, body, to: epoch.key) { bytes throws(TransportError) in
            try own.identity.signature(over: bytes)
        }.bytes
    }

    // MARK: Receipts

    /// - Parameter after: last downlink position in the frames that a check has passed; nil if it is unknown.
    func take(
        _ bytes: [UInt8], isCheck: Bool, after checked: UInt64?, caller: Caller
    ) async throws(NodeError) -> BundleImportAnswer {
        let frame = try BundleSealing.frame(bytes)
        let before = await node.standing
        // The first part of a receipt can bring a new seat, whose author the other parts name.
        let mayBeForHeir = isCheck && requests(before).cause != nil && frame.author > node.seat.author.number
        let body = try open(frame, isAnyAuthor: mayBeForHeir || frame.what == .messages && frame.first == 1)
        if frame.what == .messages {
            try await take(try BundleSealing.messages(body), of: frame, isCheck: isCheck, caller)
        } else if !mayBeForHeir {
            try await take(receipt: body, of: frame, isCheck: isCheck, after: checked, caller)
        }
        let after = await node.standing
        var taken = BundleImportAnswer(
            author: UInt64(frame.author), territory: node.seat.territory, first: frame.first, last: frame.last,
            outcome: isCheck ? .sound : .taken, frontier: after.state.frontier, downlink: after.state.downlink)
        if !isCheck { (taken.restarts, taken.next) = (reseating.wantsRestart, try advice(after)) }
        return taken
    }

    /// Prepares the import of a frame that has passed its checks.
    func begin(_ frame: BundleFrame, _ what: String?, at position: UInt64, _ caller: Caller) async throws(NodeError) {
        do throws(NodeError) {
            if let what { try await journal.write("bundle.import", what, at: position, caller) }
        } catch {
            // A node that must not continue its log has no journal. The centre has journaled the receipt.
            guard error.code == .readOnly, await node.standing.unavailability != .diskFull else { throw error }
        }
        // Messages can restart the node, and the rest of their receipt needs the key afterwards.
        guard frame.what == .receipt else { return }
        // The receipt can bring a destruction, which deletes used keys as soon as the receipt is stored.
        try NodeError.translated(keys.used(BundleFrame.Reply.number(frame.keyNumber)))
    }

    private func take(
        receipt body: [UInt8], of frame: BundleFrame, isCheck: Bool, after checked: UInt64?, _ caller: Caller
    ) async throws(NodeError) {
        guard let receipt = try? BundleReceipt(decoding: body),
            frame.last == frame.first - 1 + UInt64(receipt.items.count)
        else { throw .changedBundle("its content is not a receipt") }
        let frontier = Frontier(author: frame.author, index: receipt.frontier, digest: receipt.digest)
        let refusal = try await refusal(at: frontier)
        if isCheck, checked == nil { return }
        let stored = max(await node.standing.state.downlink, checked ?? 0)
        guard frame.first - 1 <= stored || refusal != nil else {
            throw NodeError(
                .refused,
                "The receipt starts at position \(frame.first) of the downlink. This node has only the positions up to "
                    + "\(stored).",
                remedy: "Import the earlier receipts first, or export again and import the receipt of that bundle.",
                field: "bundle")
        }
        if isCheck { return }
        try await begin(frame, "receipt up to entry \(receipt.frontier)", at: receipt.frontier, caller)
        if let refusal { return try await submit(.refused(refusal)) }
        let downlink = Downlink(first: frame.first, items: receipt.items, checkpoint: receipt.checkpoint)
        if let fault = try await node.take(downlink, frontier)() {
            throw .changedBundle(fault)
        }
        guard let copy = receipt.credentials else { return }
        // An earlier receipt can come again. It must not delete passwords that later decisions name.
        link.credentials.replace(
            with: copy, keeping: node.law.current.secretNames(on: SystemClock.today), isReceipt: true)
        try follow(copy)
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

    /// Checks the author and the signature of a frame, and decrypts it.
    private func open(_ frame: BundleFrame, isAnyAuthor: Bool) throws(NodeError) -> [UInt8] {
        guard frame.isOfCentre else {
            throw NodeError(
                .wrongRole, "This bundle contains a territory's log. A territory imports only receipts.",
                remedy: "Import the bundle at the centre.", field: "bundle")
        }
        guard frame.cluster == node.seat.cluster else { throw .foreignBundle("it belongs to another cluster") }
        guard isAnyAuthor || frame.author == node.seat.author.number else { throw foreign(frame) }
        let successions = NodeCertificates.certificates(String(decoding: frame.certificate, as: UTF8.self))
        let authorities = try NodeCertificates.authorityKeys(of: own.identity, after: successions)
        guard authorities.contains(where: { $0.verifies(frame.signature, over: frame.signed) }) else {
            throw .changedBundle("the centre's authority has not signed these bytes")
        }
        let key = BundleFrame.Reply.number(frame.keyNumber)
        let reply = try NodeError.translated(keys.reply(key))
        // The signature proves that the bytes are unchanged. So only another key can fail to open them.
        if let reply, let body = try? BundleSealing.body(of: frame, with: reply.secret) { return body }
        guard frame.author == node.seat.author.number else { throw foreign(frame) }
        let whose = reply == nil ? ", which this node has deleted" : " of another copy of this node"
        throw NodeError(
            .refused, "The receipt is encrypted to key \(key)\(whose).",
            remedy: "Export a new bundle, import it at the centre, and bring its receipt here.", field: "bundle")
    }

    func foreign(_ frame: BundleFrame) -> NodeError {
        .foreignBundle(
            "it is the receipt of author \(frame.author), and this node is author \(node.seat.author.number)")
    }

    /// Returns why this log cannot continue the centre's copy of it; nil if it can.
    func refusal(at frontier: Frontier) async throws(NodeError) -> Refusal? {
        let last = await node.standing.state.last
        let own = try NodeError.translated(node.store.digest(at: min(frontier.index, last)))
        return FrontierComparison(frontier, last: last, own: own?.digest).refusal(at: frontier.index, last: last)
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
            var after: UInt64?
            if isCheck, let text = call.query["reached"] {
                guard let position = UInt64(text) else {
                    throw NodeError(
                        .invalid, "reached is \(text).", remedy: "`/v1/openapi.json` describes the request.",
                        field: "reached")
                }
                after = position
            }
            return .value(try await self.importBundle(call.body, isCheck: isCheck, after: after, caller: call.caller))
        }
        handlers[.listBundles] = { _ throws(NodeError) in
            // An import learns from this answer that a restart has ended.
            let files = self.bundleFiles
            return .value(try await files.reseating.delayingRestart(files.status))
        }
        handlers[.receiptOfBundle] = { _ throws(NodeError) in
            throw NodeError(.wrongRole, "Only the centre writes receipts.", remedy: "Give --data of a centre's node.")
        }
        handlers[.rekeyBundles] = { _ throws(NodeError) in
            throw NodeError(
                .wrongRole, "Only the centre makes new keys for bundles.", remedy: "Give --data of a centre's node.")
        }
    }

    func importBundle(
        _ bytes: [UInt8], isCheck: Bool, after: UInt64? = nil, caller: Caller
    ) async throws(NodeError) -> BundleImportAnswer {
        if !isCheck { lastReceipt.withLock { $0 = .now } }
        defer { if !isCheck { lastReceipt.withLock { $0 = .now } } }
        return try await bundleFiles.reseating.delayingRestart { () async throws(NodeError) in
            try await bundleFiles.take(bytes, isCheck: isCheck, after: after, caller: caller)
        }
    }
}

extension NodeError {
    static let receiptWithoutSpace = NodeError(
        .readOnly, "The disk is full, so the receipt was not stored.",
        remedy: "Free some space, then import the receipt again. The node needs no restart.")
}
