package import Records
package import Uplink
import Vault

/// The centre's view of the territory's other logs, and the work on their copies that is under way. Only the copies and
/// their frontiers are stored.
struct OtherLogs: Sendable {
    /// Last list from the centre, without keys. A new session begins without one.
    var list: [TerritoryLog] = []
    /// Authors whose copies differ from the centre's logs at some entry after their `frontier`.
    var differing: Set<UInt32> = []
    /// End of each copy that is shorter than the centre's log, and the time since which it ends there.
    var lagging: [UInt32: (held: EntryIndex, since: UInt64)] = [:]
    var isAsking = false
    var delivery = Delivery()
}

/// Copies of the territory's other logs, reconciled with the centre (design, "Partners").
///
/// 1. A copy begins when the centre sends the author's keys.
/// 2. The partner usually fills it. If the centre has more and the partner sends nothing, the centre fills it.
/// 3. The centre's log is authoritative. Entries that differ from it, or follow the end of an ended log, are
///    quarantined and moved into this node's log.
extension Territory {
    /// True while the centre is known to have entries of the territory that this node lacks.
    package var lacksCopiedEntries: Bool {
        others.list.contains { log in (copy(of: log.author)?.held ?? 0) < log.frontier.index }
    }

    /// True while a new, restored or returning node lacks records of its territory. Paired nodes lack only entries
    /// that no client has seen acknowledged.
    package var lacksRecords: Bool {
        if state.awaitsDownlink || state.mustRebuildIndex { return true }
        if state.formers.contains(where: { $0.held < $0.goal }) { return true }
        guard pairing?.phase != .paired else { return false }
        if let link = partnership?.link, copy(of: link.author.number)?.held ?? 0 < link.last { return true }
        return lacksCopiedEntries || seat.seat > 1 && state.pass.isEmpty && state.downlink == 0
    }

    /// Position in each copy from which a receipt must supply the centre's entries, if the centre has more.
    package var copyRequests: [Frontier] {
        state.formers.filter { $0.kind != .continued }.map { copy in
            let end = Frontier(author: copy.author.number, index: copy.held, digest: copy.digest)
            return others.differing.contains(end.author) ? shared(copy) : end
        }
    }

    func copy(of author: UInt32) -> LogCopyProgress? {
        state.formers.first { $0.author.number == author && $0.kind != .continued }
    }

    /// Returns the last entry that the copy and the centre's log are known to share.
    func shared(_ copy: LogCopyProgress) -> Frontier { copy.frontier ?? genesis(of: copy.author.number) }

    private func genesis(of author: UInt32) -> Frontier {
        Frontier(author: author, index: 0, digest: LogChain.genesis(cluster: seat.cluster, author: author).digest)
    }

    private mutating func keep(_ copy: LogCopyProgress, _ work: inout TurnContext) {
        guard !state.formers.contains(copy) else { return }
        state.formers = (state.formers.filter { $0.author != copy.author } + [copy]).sorted { $0.author < $1.author }
        work.turn.formers = state.formers
    }

    // MARK: The centre's list

    mutating func take(_ logs: [TerritoryLog], _ work: inout TurnContext) {
        others.list = logs.filter { $0.author != seat.author.number }
        for place in others.list.indices { others.list[place].keys = [] }
        // The centre sends keys once in a session, so the session ends with the next turn that has space.
        guard hasSpace else { return others.delivery.hasMissedList = true }
        for log in logs where log.author != seat.author.number {
            guard var copy = copy(of: log.author) ?? beginCopy(of: log, &work) else { continue }
            let kind: LogCopyProgress.Kind = log.state == .ended ? .ended : .partner
            if (copy.kind, copy.key) != (kind, log.key) { work.turn.isDurable = true }
            (copy.kind, copy.name, copy.key) = (kind, log.name, log.key)
            // The goal is stored, so that an interrupted first copy is still known as incomplete offline.
            copy.goal = copy.held == 0 ? log.frontier.index : min(copy.goal, log.frontier.index)
            work.turn.keys += log.keys
            keep(copy, &work)
        }
    }

    private func beginCopy(of log: TerritoryLog, _ work: inout TurnContext) -> LogCopyProgress? {
        guard log.hasKeys, !isOwn(AuthorNumber(log.author)) else { return nil }
        work.turn.remarks.append("this node keeps a copy of the log of \(log.name), seat \(log.seat)")
        return LogCopyProgress(
            author: AuthorNumber(log.author), seat: log.seat, held: 0, digest: genesis(of: log.author).digest, local: 0,
            goal: 0, told: 0)
    }

    /// Returns the entries of copies whose digests a turn must compare with the centre's frontiers.
    package func copyReads(for inputs: [TerritoryInput]) -> [LogAddress] {
        let newest = inputs.reversed().lazy.compactMap(\.logs).first ?? others.list
        return newest.compactMap { log in
            guard let copy = copy(of: log.author), log.frontier != shared(copy), log.frontier.index < copy.held
            else { return nil }
            return LogAddress(author: copy.author, index: log.frontier.index)
        }
    }

    /// Compares the copies with the centre's frontiers, and requests the entries that are needed for that or missing.
    mutating func reconcileCopies(_ work: inout TurnContext) {
        guard hasSpace, hasIndex else { return }
        for log in others.list where !state.mustRebuildIndex {
            guard var copy = copy(of: log.author) else { continue }
            compare(&copy, with: log, &work)
            keep(copy, &work)
            guard let from = missing(of: copy, log, now: work.steady), let session, isStreaming, !others.isAsking,
                state.hasAllFormerLogs
            else { continue }
            (others.isAsking, restoring.askedAt) = (true, work.steady)
            let ask = FormerLogRequest(
                author: log.author, after: from.index, digest: from.digest,
                maximumBytes: UInt32(clamping: restoring.batchSize.bytes))
            work.turn.effectsAfterCommit.append(.send(session, .formerAsked(ask)))
        }
    }

    private mutating func compare(_ copy: inout LogCopyProgress, with log: TerritoryLog, _ work: inout TurnContext) {
        let end = log.frontier
        let at = LogAddress(author: copy.author, index: end.index)
        let digest = end == shared(copy) ? end.digest : end.index == copy.held ? copy.digest : work.digests[at]
        guard let digest else { return }
        guard digest == end.digest else {
            if shared(copy).index >= end.index { copy.frontier = nil }
            others.differing.insert(log.author)
            return
        }
        copy.frontier = end
        others.differing.remove(log.author)
        if log.state == .ended, copy.held > end.index { cut(&copy, after: end, &work) }
    }

    /// Returns the entry after which the centre must send its log; nil if nothing is needed now.
    private mutating func missing(of copy: LogCopyProgress, _ log: TerritoryLog, now: UInt64) -> Frontier? {
        if others.differing.contains(log.author) {
            return shared(copy).index < log.frontier.index ? shared(copy) : nil
        }
        guard copy.held < log.frontier.index else { return nil }
        let end = Frontier(author: log.author, index: copy.held, digest: copy.digest)
        // Prefer the partner: the connection to the centre is slower, and can have a bandwidth cap.
        guard partnership?.link?.author == copy.author else { return end }
        guard let lag = others.lagging[log.author], lag.held == copy.held else {
            others.lagging[log.author] = (copy.held, now)
            return nil
        }
        return now >= lag.since + PartnerLimits.waitMilliseconds ? end : nil
    }

    // MARK: The centre's entries

    /// Stores entries of another log that the centre has sent, or compares them with the copy.
    mutating func take(fetched batch: Batch, _ work: inout TurnContext) {
        if others.isAsking { restoring.batchSize.adapt(to: work.steady - min(work.steady, restoring.askedAt)) }
        others.isAsking = false
        guard var copy = copy(of: batch.author), hasSpace, !state.mustRebuildIndex, !batch.entries.isEmpty else {
            return
        }
        let end = Frontier(
            author: batch.author, index: batch.first + UInt64(batch.entries.count) - 1, digest: batch.digest)
        if end.index > copy.held, self.copy(batch, &work), var longer = self.copy(of: batch.author) {
            longer.frontier = end
            others.differing.remove(batch.author)
            return keep(longer, &work)
        }
        // The centre starts at its first entry if it does not know the digest of a request.
        if batch.first == 1, copy.held > 0, !others.differing.insert(batch.author).inserted { copy.frontier = nil }
        compare(&copy, with: batch, &work)
        keep(copy, &work)
    }

    /// Advances the shared part of a copy through a batch, and truncates the copy at the first entry that differs.
    private mutating func compare(_ copy: inout LogCopyProgress, with batch: Batch, _ work: inout TurnContext) {
        var common = shared(copy)
        guard batch.first <= common.index + 1, work.localFirst == LogAddress(author: copy.author, index: batch.first)
        else { return }
        let skipped = Int(clamping: common.index + 1 - batch.first)
        let rest = batch.entries.dropFirst(skipped)
        guard rest.reduce(common.digest, { LogChain.digest(after: $0, $1) }) == batch.digest else { return }
        for (sent, stored) in zip(rest, work.local.dropFirst(skipped)) {
            guard sent == stored else { return cut(&copy, after: common, &work) }
            common.index += 1
            common.digest = LogChain.digest(after: common.digest, sent)
        }
        copy.frontier = common
        if common.index == copy.held { others.differing.remove(batch.author) }
    }

    /// Quarantines the entries of a copy that the centre will never accept. The index has their addresses, so the node
    /// restarts, and then moves them into its own log.
    private mutating func cut(_ copy: inout LogCopyProgress, after common: Frontier, _ work: inout TurnContext) {
        copy.setAside(after: common.index, &work)
        (copy.held, copy.digest, copy.frontier) = (common.index, common.digest, common)
        others.differing.remove(common.author)
        state.mustRebuildIndex = true
        work.turn.isDurable = true
        work.turn.effectsAfterCommit.append(.restartProcess)
    }
}

extension TerritoryInput {
    /// The centre's list of the territory's other logs, from the connection or from a receipt.
    fileprivate var logs: [TerritoryLog]? {
        switch self {
        case .received(_, .logs(let logs)), .carriedMessage(_, .logs(let logs)): logs
        default: nil
        }
    }
}
