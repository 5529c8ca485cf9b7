import CentreState
import Records
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Uplink
import Vault
import Wire

/// Logs and receipts that travel as files: in any order, twice, changed or never (design, "Link"). Signatures are not
/// simulated, and only receipts are sealed. Everything else follows `TerritoryService` and `CentreService`.
extension SystemWorld {
    /// Frame of an export.
    struct Frame {
        let from: TerritoryHost
        let piece: BundledBatch
        let isFenced: Bool
        /// True if the entries are those of the partner's log.
        let isCopy: Bool
        /// Downlink position of the node at the export, and a number that grows with each export.
        let downlink: DownlinkPosition
        let export: UInt64
        /// Key to which the receipt is sealed, in seeds from `withLastActs` on.
        let reply: SealedReceipt.ReplyKey?
        /// True if a byte was changed on the way.
        var isChanged = false
    }

    struct CarriedReceipt {
        let to: TerritoryHost
        let frontier: Frontier
        let downlink: Downlink
        let file: SealedReceipt?
    }

    /// Pieces of one author's log that are staged at a node of the centre. They are files, so they survive a restart.
    struct StagedBundles {
        var staging = BundleStaging()
        var frames: [String: Frame] = [:]
        /// Frame of the newest export, which the next receipt answers.
        var reply: Frame?
    }

    // MARK: - At the territory

    func export(_ host: TerritoryHost) throws {
        guard let state = host.role?.state else { return }
        nextExport += 1
        for copy in state.formers where copy.kind == .partner && copy.held > copy.frontier?.index ?? 0 {
            count(.deliveredByBundle)
            reach(.earlyAmendments)
            try export(copy.author, after: copy.frontier?.index ?? 0, through: copy.held, from: host)
        }
        try export(host.seat.author, after: state.frontier, through: state.last, from: host)
    }

    private func export(
        _ author: AuthorNumber, after frontier: EntryIndex, through last: EntryIndex, from host: TerritoryHost
    ) throws {
        guard let state = host.role?.state, let store = host.store else { return }
        let last = try has(.earlyAmendments) ? last : lastInOrder(of: author, after: frontier, through: last, at: host)
        var after = frontier
        repeat {
            let most = chance.pick([1, 3, 40])
            let start = try store.digest(of: LogAddress(author: author, index: after))
            let entries =
                after < last
                ? try store.readLog(
                    of: author, from: after + 1, maximumBytes: mix.batchBytes,
                    maximumEntries: min(most, Int(last - after)))
                : []
            var piece = BundledBatch(
                author: author.number, first: after + 1, previous: start,
                digest: entries.reduce(start) { LogChain.digest(after: $0, $1) }, entries: entries)
            after = piece.last
            let isChanged = !entries.isEmpty && chance.next(below: 12) == 0
            if isChanged { piece.entries[chance.next(below: entries.count)][0] ^= 1 }
            let frame = Frame(
                from: host, piece: piece, isFenced: state.fence != nil, isCopy: author != host.seat.author,
                downlink: author == host.seat.author ? state.downlink : 0, export: nextExport,
                reply: has(.bundles) ? try host.replyKey() : nil, isChanged: isChanged)
            carry(.frame(frame))
        } while after < last
        say("\(host.label) exports entries \(frontier + 1) to \(last) of \(author.number)")
    }

    /// Returns the last entry that passes no opening in the partner's log. Frames arrive in any order.
    private func lastInOrder(
        of author: AuthorNumber, after frontier: EntryIndex, through last: EntryIndex, at host: TerritoryHost
    ) throws -> EntryIndex {
        guard isPaired(host.place), frontier < last, let store = host.store, let index = host.index else { return last }
        let entries = try store.entries(
            from: LogAddress(author: author, index: frontier + 1), count: Int(last - frontier))
        let known = try index.known(entries.compactMap(EntryCodec.record))
        let waiting = OpeningOrder.firstWaiting(in: entries, of: author, { known[$0] }) {
            $0.index > archive.last(of: $0.author.number)
        }
        return waiting.map { frontier + EntryIndex($0.place) } ?? last
    }

    /// Carries a file by hand: usually once, sometimes twice or never.
    func carry(_ item: Item) {
        for _ in 0..<chance.pick([0, 1, 1, 1, 1, 2]) {
            agenda.add(item, after: chance.next(in: 100_000...(isMixed ? 3_000_000 : 6_000_000)))
        }
    }

    func arrives(_ receipt: CarriedReceipt) throws {
        let host = receipt.to
        guard let state = host.role?.state, let store = host.store, host.seat.author.number == receipt.frontier.author
        else { return }
        // The node may have deleted the key of the receipt. It then needs another export and its receipt.
        if let file = receipt.file, try !host.canOpen(file) { return }
        let own = try store.digest(at: min(receipt.frontier.index, state.last))?.digest
        switch FrontierComparison(receipt.frontier, last: state.last, own: own) {
        case .isAhead, .differs:
            // The node may already have a new seat, and not have restarted under it yet.
            guard host.isSuspect || host.identity.seat != host.seat else {
                throw Violation("bundles", "\(host.label) receives \(receipt.frontier), which is not in its log")
            }
        case .agrees:
            guard receipt.downlink.first <= state.downlink + 1 else { return }
            nextTicket += 1
            reach(.bundles)
            host.receipts.arriving[nextTicket] = receipt.file
            give(.carried(Ticket(nextTicket), receipt.frontier, receipt.downlink), to: host)
        }
    }

    // MARK: - At the centre

    func arrives(_ frame: Frame) throws {
        guard let host = leader, let store = host.store else { return }
        let piece = frame.piece
        guard piece.isWhole != frame.isChanged else {
            throw Violation(
                "bundles", "a frame of \(frame.from.label) is \(frame.isChanged ? "not " : "")seen as changed")
        }
        guard !frame.isChanged, !frame.isFenced, let seat = try store.seat(of: AuthorNumber(piece.author)),
            seat.closed.isEmpty
        else { return }
        let differs = try piece.disagreement(upTo: seat.frontier) { index in
            try store.digest(of: seat.author, at: index)
        }
        guard differs == nil else {
            // The node may already have a new seat, and not have restarted under it yet.
            let from = frame.from
            guard from.isSuspect || from.isRetired || from.identity.seat != from.seat || from.seat.author != seat.author
            else {
                throw Violation("bundles", "the log of \(frame.from.label) is seen as that of another node")
            }
            return
        }
        var bundles = host.stagedBundles[piece.author] ?? StagedBundles()
        if !frame.isCopy, bundles.reply.map({ $0.export < frame.export }) ?? true { bundles.reply = frame }
        if piece.last > seat.frontier {
            nextTicket += 1
            let name = "\(piece.author)-\(piece.first)-\(piece.last)-\(nextTicket)"
            let staged = BundleStaging.Piece(
                first: piece.first, last: piece.last, name: name, bytes: piece.entries.reduce(0) { $0 + $1.count })
            if case .staged = bundles.staging.admission(of: staged) {
                bundles.staging.add(staged)
                bundles.frames[name] = frame
            }
        }
        host.stagedBundles[piece.author] = bundles
        let position = Batch(author: piece.author, first: piece.first, entries: [], digest: piece.previous)
        carry(position, previous: piece.previous, downlinkTaken: frame.downlink, to: host)
        try advance(piece.author, at: host)
        agenda.add(.receipt(host, piece.author), after: chance.next(in: 100_000...4_000_000))
    }

    private func carry(
        _ batch: Batch, previous: Digest, downlinkTaken: DownlinkPosition, to host: CentreHost
    ) {
        nextTicket += 1
        carried[nextTicket] = batch.author
        give(.carried(Ticket(nextTicket), batch, previous: previous, downlinkTaken: downlinkTaken), to: host)
    }

    /// Submits the next staged piece that continues the frontier.
    private func advance(_ author: UInt32, at host: CentreHost) throws {
        guard let store = host.store, let seat = try store.seat(of: AuthorNumber(author)) else { return }
        while let bundles = host.stagedBundles[author], let step = bundles.staging.next(frontier: seat.frontier) {
            switch step {
            case .wait: return
            case .drop(let piece): host.drop(piece, of: author)
            case .take(let piece):
                guard let frame = bundles.frames[piece.name] else { return }
                let frontier = Frontier(author: author, index: seat.frontier, digest: seat.digest)
                switch frame.piece.rest(after: frontier) {
                case .passed, .diverges: host.drop(piece, of: author)
                case .continues(let batch, let previous):
                    return carry(batch, previous: previous, downlinkTaken: frame.downlink, to: host)
                }
            }
        }
    }

    func answered(_ ticket: Ticket, _ outcome: BundledBatchOutcome, by host: CentreHost) throws {
        guard let author = carried.removeValue(forKey: ticket.number) else { return }
        switch outcome {
        case .taken, .repeated:
            if host.stagedBundles[author]?.staging.pieces.isEmpty == false { try advance(author, at: host) }
        case .notNow, .reported: return
        case .rejected(let reason):
            guard let seat = try host.store?.seat(of: AuthorNumber(author)),
                seat.successor != nil || !seat.closed.isEmpty || host.bug?.entry.author == seat.author
            else {
                throw Violation("bundles", "a piece of author \(author) is rejected: \(reason)")
            }
            host.stagedBundles[author] = nil
        }
    }

    /// Submits staged pieces after the missing entries before them have arrived, by line or in another bundle.
    func maintainBundles() throws {
        guard let host = leader else { return }
        for author in host.stagedBundles.keys.sorted() { try advance(author, at: host) }
    }

    /// Writes a receipt: the centre's frontier, and the downlink after the position that the node reported.
    func writeReceipt(_ author: UInt32, at host: CentreHost) throws {
        guard let store = host.store, let reply = host.stagedBundles[author]?.reply,
            let seat = try store.seat(of: AuthorNumber(author))
        else { return }
        let after = min(reply.downlink, seat.downlinkLast)
        var items: [[UInt8]] = []
        if after < seat.downlinkLast {
            items = try store.downlink(of: seat.territory, from: after + 1, maximumBytes: mix.batchBytes)
            try downlinks.read(seat.territory, first: after + 1, items)
        }
        let frontier = Frontier(author: author, index: seat.frontier, digest: seat.digest)
        let file = try reply.reply.map { try SealedReceipt(items, to: $0) }
        carry(
            .receiptArrives(
                CarriedReceipt(
                    to: reply.from, frontier: frontier, downlink: Downlink(first: after + 1, items: items), file: file))
        )
    }
}
