import Records
import Uplink
import Vault
import Wire

/// Streams of a session with the partner: the copy of its log, and this node's log.
///
/// A request names the end of the copy, with the digest there. The owner compares that with its log before it sends or
/// counts anything. It then sends each turn's entries without a further request, as far as the window allows.
extension Territory {
    // MARK: The copy

    /// Stores the entries of a batch that continue the copy of another node's log. Skips those that the copy has.
    ///
    /// - Returns: false if the batch does not continue the copy, or an entry cannot be decoded. Nothing is stored then.
    mutating func copy(_ batch: Batch, _ work: inout TurnContext) -> Bool {
        guard let place = state.formers.firstIndex(where: { $0.author.number == batch.author && $0.kind != .continued })
        else { return false }
        var log = state.formers[place]
        guard log.held == log.local, batch.first <= log.held + 1 else { return false }
        let fresh = batch.entries.dropFirst(Int(clamping: log.held + 1 - batch.first))
        guard !fresh.isEmpty else { return true }
        guard fresh.reduce(log.digest, { LogChain.digest(after: $0, $1) }) == batch.digest,
            let entries = try? fresh.map({ try EntryCodec.decode($0) })
        else { return false }
        let latest = work.moment.wallMilliseconds + UInt64(ClockWatch.remarkMilliseconds)
        for (bytes, entry) in zip(fresh, entries) {
            log.held += 1
            let at = LogAddress(author: log.author, index: log.held)
            let appended = AppendedEntry(at: at, entry: entry, bytes: bytes, indexed: copied(entry, at: at, &work))
            work.turn.taken.append(.former(appended, seat: log.seat))
            // A correction gets a later timestamp than its record. A clock that is far ahead must not reach this log.
            if entry.stamp.milliseconds <= latest { state.stamp = max(state.stamp, entry.stamp) }
        }
        (log.local, log.digest) = (log.held, batch.digest)
        state.formers[place] = log
        work.turn.formers = state.formers
        work.turn.isDurable = true
        return true
    }

    /// Returns the index row of a copied entry. The shell adds content and search terms, because it has the keys.
    private func copied(_ entry: Entry, at: LogAddress, _ work: inout TurnContext) -> AppendedEntry.Indexed? {
        guard case .document(let document) = entry.body else { return nil }
        let identity = document.indexKey(beside: work.current(document.identity))
        if let known = work.current(identity), known.at != at, isOwn(known.at.author) {
            // Both nodes have registered the document. Each keeps answering with the number that it gave.
            return AppendedEntry.Indexed(identity: identity, document: known, tokens: [])
        }
        let before = work.current(document.record).flatMap { $0.at == at ? nil : $0 }
        guard
            let indexed = AppendedEntry.Indexed(document, identity: identity, at: at, joining: before, isRepeat: false)
        else { return nil }
        work.written[identity] = indexed.document
        work.copied.insert(identity)
        return indexed
    }

    mutating func take(partner batch: Batch, _ pair: inout Partnership, _ work: inout TurnContext) {
        // Without space, `requestPartnerEntries` ends the session.
        guard let link = pair.link, hasSpace else { return }
        guard batch.author != link.author.number || !copy(batch, &work) else { return }
        pair.refuse(link.session, "the entries of author \(batch.author) do not continue the partner's copy", &work)
    }

    /// Requests the entries after the end of the copy, if that has moved. The request leaves after the commit.
    func requestPartnerEntries(_ pair: inout Partnership, _ work: inout TurnContext) {
        guard let link = pair.link else { return }
        guard hasSpace else {
            return pair.refuse(
                link.session, "the disk of the node of seat \(seat.seat) is full: free space there", &work)
        }
        guard let log = state.formers.first(where: { $0.author == link.author && $0.kind == .partner }) else {
            return pair.refuse(link.session, "the seat of author \(link.author.number) has ended", &work)
        }
        guard link.asked != log.held else { return }
        pair.link?.asked = log.held
        let request = FormerLogRequest(
            author: log.author.number, after: log.held, digest: log.digest,
            maximumBytes: UInt32(PartnerLimits.batchBytes))
        work.send(.asked(request), to: link.session)
    }

    // MARK: This node's log

    mutating func take(_ request: FormerLogRequest, _ pair: inout Partnership, _ work: inout TurnContext) {
        guard let link = pair.link else { return }
        guard request.author == seat.author.number else {
            return pair.refuse(link.session, "a partner has asked for the log of author \(request.author)", &work)
        }
        let end = Frontier(author: request.author, index: request.after, digest: request.digest)
        if end == held || link.underWay.contains(where: { $0.end == end }) { return acknowledge(end, &pair, work) }
        guard end.index < state.last else { return fenceBehindPartner(by: end, &pair, &work) }
        pair.link?.unchecked = end
        work.turn.effectsAfterCommit.append(.partner(.read(link.session, after: end.index, maximumBytes: 0)))
    }

    mutating func take(read entries: [[UInt8]], after: Frontier, _ pair: inout Partnership, _ work: inout TurnContext) {
        guard entries.isEmpty else {
            let wanted = pair.link?.readsUpTo.take() ?? .max
            guard pair.link?.sent == after else { return }
            pair.link?.isNearEnd = after.index + UInt64(entries.count) >= wanted
            let digest = entries.reduce(after.digest) { LogChain.digest(after: $0, $1) }
            return pair.send(entries, digest: digest, &work)
        }
        guard let end = pair.link?.unchecked, end.index == after.index else { return }
        if end == after { acknowledge(end, &pair, work) } else { fenceBehindPartner(by: end, &pair, &work) }
    }

    /// Notes that the partner has this node's log up to this entry.
    private func acknowledge(_ end: Frontier, _ pair: inout Partnership, _ work: TurnContext) {
        guard var link = pair.link.take() else { return }
        // The partner's disk can be an older image. It then has less than it had acknowledged.
        if end.index < pair.pairing.acknowledged {
            pair.catchUpAgain(work)
            (link.sent, link.underWay) = (nil, [])
        }
        pair.pairing.acknowledged = end.index
        link.unchecked = nil
        if link.underWay.contains(where: { $0.end == end }) { link.batchSize.grow() }
        link.underWay.removeAll { $0.end.index <= end.index }
        // The copy can also grow by entries from the centre.
        if end.index >= link.sent?.index ?? 0 { link.sent = end }
        pair.link = link
        pair.noteAnswer(work)
    }

    static let outrun = """
        that node was restored from an older image, or runs twice. It needs a new seat from the centre, and the copy \
        is kept
        """

    /// The fence that `fenceBehindPartner` has stored. The centre cannot see its cause, so only a new seat ends it.
    var behindPartnerFence: String? { state.fence?.hasSuffix(Self.outrun) == true ? state.fence : nil }

    /// Ends this log, because the partner has entries of it that this node lacks. The next numbers of this seat may be
    /// issued already. As with copied files, the node delivers its entries, and gets a new seat.
    private mutating func fenceBehindPartner(by end: Frontier, _ pair: inout Partnership, _ work: inout TurnContext) {
        let finding = end.index > state.last ? "ends at entry \(state.last), before" : "differs from"
        let reason =
            "the log of seat \(seat.seat) \(finding) the partner's copy of \(end.index) entries: " + Self.outrun
        if let link = pair.link { pair.refuse(link.session, reason, &work) }
        pair.outrun = reason
        restoring.trust = .copied
        restoring.told = max(restoring.told, end.index > state.last ? end.index : 0)
        work.turn.effectsAfterCommit.append(.startDecided)
        // Store the fence, so that it survives a restart while the partner is offline.
        guard hasSpace, state.fence == nil else { return }
        state.fence = reason
        work.turn.isDurable = true
    }

    /// Sends the entries that the partner lacks: those of this turn as they are, and earlier ones from the store.
    func sendToPartner(_ pair: inout Partnership, _ work: inout TurnContext) {
        guard let link = pair.link, let sent = link.sent, sent.index < state.last, link.hasRoom, link.readsUpTo == nil
        else {
            return
        }
        let appended = work.turn.appended
        if sent.index == work.before.last, appended.count <= UplinkLimits.batchEntries,
            work.bytes <= PartnerLimits.windowBytes * 2
        {
            return pair.send(appended.map(\.bytes), digest: state.digest, &work)
        }
        pair.link?.readsUpTo = state.last
        work.turn.effectsAfterCommit.append(
            .partner(.read(link.session, after: sent.index, maximumBytes: link.batchSize.bytes)))
    }
}

extension Partnership {
    fileprivate mutating func catchUpAgain(_ work: TurnContext) {
        goal = nil
        guard pairing.phase == .paired else { return }
        (pairing.phase, pairing.sinceMilliseconds) = (.catchingUp, work.moment.wallMilliseconds)
    }

    /// Sends the entries after the last sent one.
    fileprivate mutating func send(_ entries: [[UInt8]], digest: Digest, _ work: inout TurnContext) {
        guard let session = link?.session, let sent = link?.sent else { return }
        let end = Frontier(author: sent.author, index: sent.index + UInt64(entries.count), digest: digest)
        link?.sent = end
        link?.underWay.append((end, entries.reduce(0) { $0 + $1.count }))
        work.send(
            .entries(Batch(author: end.author, first: sent.index + 1, entries: entries, digest: digest)), to: session)
    }
}

extension Batch {
    /// Documents in the entries, and their records.
    var documents: [RecordID] {
        entries.flatMap { bytes -> [RecordID] in
            guard case .document(let document)? = (try? EntryCodec.decode(bytes))?.body else { return [] }
            return document.indexReads
        }
    }
}
