package import Records
import Uplink
import Vault

/// Read of the copy of another node's log, for the centre.
package enum CopyRead: Hashable, Sendable {
    /// At most `count` entries from this one on. `TerritoryInput.copyRead` returns them.
    case entries(Session, first: LogAddress, count: Int, maximumBytes: Int)
    /// Confirmed numbers of the entries after this one. `TerritoryInput.toldRead` returns them.
    case numbers(Session, after: LogAddress)
}

/// State of the delivery for absent nodes in one session.
struct Delivery: Sendable {
    /// The centre's frontier that the batch under way continues, and the time of its read. One batch is under way at
    /// most, so a returning owner waits for no more.
    var underWay: (after: Frontier, since: UInt64)?
    /// Ends of the own log and of the copies at one moment. Those own entries leave when the centre has those copies.
    var round: (own: EntryIndex, copies: [UInt32: EntryIndex])?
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
    mutating func tendOtherLogs(_ work: inout TurnWork) {
        guard !others.list.isEmpty else { return }
        followCentre(&work)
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
    private var undelivered: [(frontier: Frontier, copy: FormerProgress)] {
        others.list.compactMap { log in
            guard log.state == .absent, let copy = copy(of: log.author), copy.held > log.frontier.index,
                !others.differing.contains(log.author)
            else { return nil }
            return (log.frontier, copy)
        }
    }

    private mutating func reportCopies(on session: Session, _ work: inout TurnWork) {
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
        guard copies != last, !canWait || work.now >= others.delivery.reportedAt + UplinkLimits.keepAliveMilliseconds
        else { return }
        (others.delivery.reported, others.delivery.reportedAt) = (copies, work.now)
        work.turn.effectsAfterCommit.append(.send(session, .copies(copies)))
    }

    /// Holds own entries back behind the undelivered entries that they may name. A partner without a line keeps
    /// writing, so both logs advance in rounds.
    mutating func orderDelivery() {
        let waiting = undelivered
        guard !waiting.isEmpty else { return (uplink.sendsUpTo, others.delivery.round) = (nil, nil) }
        if let round = others.delivery.round {
            guard waiting.allSatisfy({ $0.frontier.index >= round.copies[$0.frontier.author] ?? 0 }) else { return }
            uplink.sendsUpTo = round.own
        } else {
            uplink.sendsUpTo = 0
        }
        let ends = Dictionary(waiting.map { ($0.frontier.author, $0.copy.held) }, uniquingKeysWith: max)
        others.delivery.round = (state.last, ends)
    }

    private mutating func readUndelivered(on session: Session, _ work: inout TurnWork) {
        let waiting = undelivered
        if let sent = others.delivery.underWay {
            let waited = work.now - min(work.now, sent.since)
            guard waited >= Delivery.patienceMilliseconds || !waiting.contains(where: { $0.frontier == sent.after })
            else { return }
            uplink.carriedArrived(after: waited)
            others.delivery.underWay = nil
        }
        // A log that the present round waits for goes first.
        let ends = others.delivery.round?.copies ?? [:]
        let ready = waiting.filter { $0.frontier == shared($0.copy) }.map(\.frontier)
        guard let after = ready.first(where: { $0.index < ends[$0.author] ?? 0 }) ?? ready.first,
            let room = uplink.roomForCarried
        else { return }
        others.delivery.underWay = (after, work.now)
        let first = LogAddress(author: AuthorNumber(after.author), index: after.index + 1)
        // The downlink can have brought single entries from beyond the end of the copy.
        let count = min(Int(clamping: (copy(of: after.author)?.held ?? 0) - after.index), UplinkLimits.batchEntries)
        work.turn.effectsAfterCommit.append(
            .readCopy(.entries(session, first: first, count: count, maximumBytes: room)))
    }

    /// Sends the entries that were read from a copy.
    mutating func carry(_ entries: [[UInt8]], first: LogAddress, _ work: inout TurnWork) {
        guard let session, isStreaming, let after = others.delivery.underWay?.after, !entries.isEmpty,
            first == LogAddress(author: AuthorNumber(after.author), index: after.index + 1)
        else { return }
        uplink.spend(carried: entries.reduce(0) { $0 + $1.count })
        let piece = BundledBatch(
            author: after.author, first: first.index, previous: after.digest,
            digest: entries.reduce(after.digest) { LogChain.digest(after: $0, $1) }, entries: entries)
        work.turn.effectsAfterCommit.append(.send(session, .carried(piece)))
    }
}
