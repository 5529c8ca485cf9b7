package import Records
import Uplink
import Vault
import Wire

/// Read of the copy of another node's log, for the centre.
package enum CopyRead: Hashable, Sendable {
    /// Read at most `count` entries from this one on. `TerritoryInput.copyRead` returns them.
    case entries(Session, first: LogAddress, count: Int, maximumBytes: Int)
    /// Confirmed numbers of the entries after this one. `TerritoryInput.receivedNumbersRead` returns them.
    case numbers(Session, after: LogAddress)
}

/// State of the delivery for absent nodes in one session.
struct Delivery: Sendable {
    /// The centre's frontier that the batch in flight continues, and the time of its read. One batch is under way at
    /// most, so a returning owner waits for no more.
    var underWay: (after: Frontier, since: UInt64)?
    /// For each author, the opening entry in another log that must reach the centre first (`OpeningOrder`).
    var waitsFor: [UInt32: LogAddress] = [:]
    /// Last report on the copies, and its time.
    var reported: [LogCopy]?
    var reportedAt: UInt64 = 0
    /// Authors whose confirmed numbers were sent to a recovered centre.
    var numbersSent: Set<UInt32> = []
    /// True if a list arrived while the disk was full.
    var hasMissedList = false

    /// Time after which a batch without an answer is sent again. The centre drops a batch while another one of the same
    /// log is under way.
    static let patienceMilliseconds: UInt64 = 30_000
}

/// Delivery of the logs of absent nodes (design, "Partners"). The entries keep their author, addresses and numbers.
extension Territory {
    /// Runs after all inputs of a turn, before the own entries are sent.
    mutating func syncOtherLogs(_ work: inout TurnContext) {
        releaseWaiting()
        guard !others.list.isEmpty else { return }
        reconcileCopies(&work)
        guard let session, isStreaming else { return }
        if others.delivery.hasMissedList, hasSpace {
            return leave(session, "the disk has space again for the keys of the territory's other logs", &work)
        }
        reportCopies(on: session, &work)
        for log in others.list where log.state == .unreported && copy(of: log.author) != nil {
            guard others.delivery.numbersSent.insert(log.author).inserted else { continue }
            let last = LogAddress(author: AuthorNumber(log.author), index: log.frontier.index)
            work.turn.effectsAfterCommit.append(.readCopy(.numbers(session, after: last)))
        }
        readUndelivered(on: session, &work)
    }

    /// Logs of absent nodes of which this node has more than the centre.
    private var undelivered: [(frontier: Frontier, copy: LogCopyProgress)] {
        others.list.compactMap { log in
            guard log.state == .absent, let copy = copy(of: log.author), copy.held > log.frontier.index,
                !others.differing.contains(log.author)
            else { return nil }
            return (log.frontier, copy)
        }
    }

    private mutating func reportCopies(on session: Session, _ work: inout TurnContext) {
        let waiting = undelivered.map(\.frontier.author)
        let copies = others.list.compactMap { log in
            copy(of: log.author).map { copy in
                LogCopy(
                    author: log.author, last: others.differing.contains(log.author) ? shared(copy).index : copy.held,
                    isDelivered: log.state != .connected && !waiting.contains(log.author))
            }
        }
        let last = others.delivery.reported
        let canWait = last?.map(\.isDelivered) == copies.map(\.isDelivered)
        guard copies != last, !canWait || work.steady >= others.delivery.reportedAt + UplinkLimits.keepAliveMilliseconds
        else { return }
        (others.delivery.reported, others.delivery.reportedAt) = (copies, work.steady)
        work.turn.effectsAfterCommit.append(.send(session, .copies(copies)))
    }

    // MARK: Order

    /// Returns the records that a turn must look up before it sends these entries.
    func records(sentIn entries: [[UInt8]]) -> [RecordID] {
        others.list.isEmpty ? [] : entries.compactMap(EntryCodec.record)
    }

    /// Returns the entries that can leave now, and notes the opening for which the next one waits.
    private mutating func sendable(_ entries: [[UInt8]], of author: AuthorNumber, _ work: TurnContext) -> [[UInt8]] {
        guard !others.list.isEmpty,
            let (place, opening) = OpeningOrder.firstWaiting(in: entries, of: author, work.known, isLacking: isLacking)
        else { return entries }
        others.delivery.waitsFor[author.number] = opening
        return Array(entries[..<place])
    }

    /// True if the centre does not have this entry of the territory yet, and will get it.
    private func isLacking(_ at: LogAddress) -> Bool {
        guard at.author != seat.author else { return at.index > state.frontier }
        return others.list.contains {
            $0.author == at.author.number && $0.state != .ended && $0.frontier.index < at.index
        }
    }

    /// Sends own entries that were read from the log.
    mutating func send(own entries: [[UInt8]], first: EntryIndex, _ work: inout TurnContext) {
        let ready = sendable(entries, of: seat.author, work)
        if ready.count < entries.count { uplink.sendsUpTo = first + UInt64(ready.count) - 1 }
        perform(uplink.read(first: first, entries: ready, now: work.steady), &work)
    }

    /// Ends the wait of the logs whose openings the centre has by now.
    private mutating func releaseWaiting() {
        others.delivery.waitsFor = others.delivery.waitsFor.filter { isLacking($0.value) }
        if others.delivery.waitsFor[seat.author.number] == nil { uplink.sendsUpTo = nil }
    }

    // MARK: Entries of a copy

    private mutating func readUndelivered(on session: Session, _ work: inout TurnContext) {
        let waiting = undelivered
        if let sent = others.delivery.underWay {
            let waited = work.steady - min(work.steady, sent.since)
            guard waited >= Delivery.patienceMilliseconds || !waiting.contains(where: { $0.frontier == sent.after })
            else { return }
            uplink.partnerBatchAcknowledged(after: waited)
            others.delivery.underWay = nil
        }
        let ready = waiting.first {
            $0.frontier == shared($0.copy) && others.delivery.waitsFor[$0.frontier.author] == nil
        }
        guard let after = ready?.frontier, let room = uplink.partnerBatchBytes else { return }
        others.delivery.underWay = (after, work.steady)
        let first = LogAddress(author: AuthorNumber(after.author), index: after.index + 1)
        // The downlink can have brought single entries from beyond the end of the copy.
        let count = min(Int(clamping: (copy(of: after.author)?.held ?? 0) - after.index), UplinkLimits.batchEntries)
        work.turn.effectsAfterCommit.append(
            .readCopy(.entries(session, first: first, count: count, maximumBytes: room)))
    }

    /// Sends the entries that were read from a copy.
    mutating func carry(_ read: [[UInt8]], first: LogAddress, _ work: inout TurnContext) {
        guard let session, isStreaming, let after = others.delivery.underWay?.after, !read.isEmpty,
            first == LogAddress(author: AuthorNumber(after.author), index: after.index + 1)
        else { return }
        let entries = sendable(read, of: first.author, work)
        guard !entries.isEmpty else { return others.delivery.underWay = nil }
        uplink.spend(carried: entries.reduce(0) { $0 + $1.count })
        let piece = BundledBatch(
            author: after.author, first: first.index, previous: after.digest,
            digest: entries.reduce(after.digest) { LogChain.digest(after: $0, $1) }, entries: entries)
        work.turn.effectsAfterCommit.append(.send(session, .carried(piece)))
    }
}

/// Order of the entries of a territory's logs on their way to the centre.
///
/// An amendment must not overtake the entry that opens its record, because the centre would report V011 to its sender
/// until the opening arrives. An opening is older than its amendments, so the waits cannot deadlock.
package enum OpeningOrder {
    /// Returns the offset of the first entry whose record was opened in another log by an entry that the centre lacks,
    /// and that opening.
    package static func firstWaiting(
        in entries: [[UInt8]], of author: AuthorNumber, _ known: (RecordID) -> KnownDocument?,
        isLacking: (LogAddress) -> Bool
    ) -> (place: Int, opening: LogAddress)? {
        for (place, bytes) in entries.enumerated() {
            guard let opening = EntryCodec.record(of: bytes).flatMap(known)?.opening else { continue }
            if opening.author != author, isLacking(opening) { return (place, opening) }
        }
        return nil
    }
}
