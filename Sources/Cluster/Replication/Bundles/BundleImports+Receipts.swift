import CentreState
import Contract
import Law
import NodeBase
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Transport
import Uplink
import Vault
import Wire

/// Receipts: the frontier of a log, and the downlink items that its node lacks.
extension BundleImports {
    func receipt(_ request: BundlePartQuestion, caller: Caller) async throws(NodeError) -> BundlePartAnswer {
        guard try NodeError.translated(store.rollback()) == nil else { throw .rolledBack }
        let author: UInt32
        if let asked = request.author {
            author = UInt32(clamping: asked)
        } else {
            author = try await newest(of: request.territory)
        }
        let seat = try seated(author)
        guard let reply = try await desk.reply(to: author) else {
            throw NodeError(
                .notFound, "No bundle of author \(author) of \(seat.territory) was imported at this node.",
                remedy: "Import one first. It contains the key to which the receipt is encrypted.", field: "territory")
        }
        guard request.step.isEmpty else { return try await messages(request.step, to: seat, reply) }
        if request.after == nil {
            var caller = caller
            caller.purpose = "for \(seat.territory), author \(author), up to entry \(seat.frontier)"
            try await acts.journal("bundle.receipt", [], at: seat.frontier, terms: "", caller)
        }
        let after = request.after ?? min(reply.content.downlink, seat.downlinkLast)
        let until = request.until ?? seat.downlinkLast
        var items: [[UInt8]] = []
        if after < until {
            items = try NodeError.translated(
                store.downlink(of: seat.territory, from: after + 1, maximumBytes: UplinkLimits.downlinkBytes))
            items = Array(items.prefix(Int(clamping: until - after)))
        }
        // Items that the node cannot read wait for its upgrade. A node that is too old imports the receipt after it.
        if let level = try await requests(of: author)?.said.greeting?.level, level.isServedTerritory {
            items = DownlinkItem.readable(items, at: level)
        }
        var receipt = BundleReceipt(frontier: seat.frontier, digest: seat.digest, items: items)
        receipt.checkpoint = try NodeError.translated(rollbacks.checkpoints.issue())
        if request.after == nil, reply.content.takesCredentials {
            receipt.credentials = try credentials(for: seat)
            if let held = try? certificate(reply.certificate), let next = try? renewal.carried(to: held) {
                let credentials = receipt.credentials?.secrets ?? []
                receipt.credentials = KeyringCopy(nodes: next.nodes, secrets: credentials + next.secrets)
            }
        }
        let last = after + UInt64(items.count)
        let frame = try sealed(.receipt, receipt.encoded(), after + 1, last, for: author, reply)
        return BundlePartAnswer(
            author: UInt64(author), first: after + 1, last: last, until: items.isEmpty ? last : until,
            frame: frame)
    }

    /// Returns the bytes of a frame for a territory's node.
    func sealed(
        _ what: BundleFrame.What, _ body: [UInt8], _ first: UInt64, _ last: UInt64, for author: UInt32,
        _ reply: BundleStore.Reply
    ) throws(NodeError) -> [UInt8] {
        // A frame has room for the last five CA rotations. A node that missed more must connect to the centre.
        let successions = Array(own.identity.successions.prefix(5))
        let head = BundleSealing.Head(
            what: what, cluster: authority.cluster, author: author, first: first, last: last,
            keyNumber: reply.content.number, wallMilliseconds: SystemClock.wallMilliseconds,
            reply: .ofReceipt, certificate: NodeCertificates.text(of: successions))
        return try BundleSealing.sealed(head, body, to: reply.content.key) { bytes throws(TransportError) in
            try authority.signature(over: bytes)
        }.bytes
    }

    /// Returns the credentials with which officers sign in at an offline territory. Only its present node gets them.
    private func credentials(for seat: CentreSeat) throws(NodeError) -> KeyringCopy? {
        let officers = law.current.officers.list
        guard !officers.isEmpty, seat.closed.isEmpty else { return nil }
        return try NodeError.translated(
            KeyringCopy(credentialsOf: officers, in: seat.territory) { name throws(StorageError) in
                try keys.secret(name)
            })
    }

    /// Returns the author of the territory's newest bundle among its seats in use, or else of its newest seat.
    private func newest(of territory: String?) async throws(NodeError) -> UInt32 {
        guard let territory else {
            throw NodeError(
                .invalid, "territory is missing.", remedy: "Give the territory that the receipt is for.",
                field: "territory")
        }
        let code = try TerritoryCodes(store, law).spelling(ofOpenOrClosed: territory)
        let seats = try NodeError.translated(store.seats()).filter { $0.territory == code }
        var exports: [(time: UInt64, author: UInt32)] = []
        for author in seats.filter(\.isInUse).map(\.author.number) {
            if let reply = try await desk.reply(to: author) { exports.append((reply.wallMilliseconds, author)) }
        }
        if let newest = exports.max(by: <) { return newest.author }
        guard let seat = seats.last else {
            throw NodeError(
                .notFound, "No node has joined for \(territory).", remedy: "See `esep territory list`.",
                field: "territory")
        }
        return seat.author.number
    }
}
