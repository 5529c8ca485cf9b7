import Records
import Uplink
import Vault
import Wire

/// Batch that waits for room in the log. Its session or its bundle has been checked.
struct QueuedBatch: Sendable {
    var origin: Proposed.Origin
    var batch: Batch
    var previous: Digest
    /// Digests of the entries. Nil for a batch from a bundle, which is split only while the centre recovers numbers.
    var digests: ChainDigests?
    let bytes: Int

    init(origin: Proposed.Origin, batch: Batch, previous: Digest, digests: ChainDigests?) {
        self.origin = origin
        self.batch = batch
        self.previous = previous
        self.digests = digests
        bytes = batch.entries.reduce(0) { $0 + $1.count }
    }

    /// Source within which batches keep their order: one connection or one bundle.
    enum Source: Hashable, Sendable {
        case line(Session)
        case copy(Session)
        case other(Ticket)
    }

    var source: Source? {
        switch origin {
        case .batch(let session): .line(session)
        case .copy(let session): .copy(session)
        case .carried(let ticket): .other(ticket)
        case .own, .start, .time, .numberReport: nil
        }
    }

    /// Session of the connection, which may be closed; nil for a batch from a bundle.
    var session: Session? {
        if case .line(let session) = source { session } else { nil }
    }

    var last: BatchEnd {
        BatchEnd(author: AuthorNumber(batch.author), index: batch.first &+ UInt64(batch.entries.count) &- 1)
    }
}

/// Last entry of a batch that is queued or proposed.
struct BatchEnd: Sendable {
    var author: AuthorNumber
    var index: EntryIndex
}

/// Batches that wait for room in the Raft log.
///
/// 1. While all waiting batches fit, they are proposed in order of arrival.
/// 2. Otherwise the connection with the lowest share goes first (start-time fair queueing). So the backlog of one
///    territory does not delay twenty others.
/// 3. A turn proposes only a small piece, so that other callers do not wait long for its end.
struct BatchQueue: Sendable {
    /// Waiting batches in order of arrival.
    private(set) var batches: [QueuedBatch] = []
    /// Bytes proposed from each open connection, raised to `shareServed` with each new batch. The connection with the
    /// lowest share is served next.
    private var shares: [Session: UInt64] = [:]
    /// Share of the connection that was served last: the virtual time of the fair queue.
    private var shareServed: UInt64 = 0

    mutating func open(_ session: Session) { shares[session] = 0 }

    mutating func close(_ session: Session, keepingBatches: Bool) {
        shares[session] = nil
        if !keepingBatches { batches.removeAll { $0.session == session } }
    }

    mutating func add(_ batch: Batch, _ digests: ChainDigests, of session: Session) {
        // An idle connection earns no credit: its share restarts at the current virtual time.
        if let share = shares[session] { shares[session] = max(share, shareServed) }
        batches.append(QueuedBatch(origin: .batch(session), batch: batch, previous: digests.before, digests: digests))
    }

    /// Adds a batch from a bundle.
    mutating func add(_ batch: Batch, previous: Digest, for ticket: Ticket) {
        batches.append(QueuedBatch(origin: .carried(ticket), batch: batch, previous: previous, digests: nil))
    }

    /// Adds a batch of another log that a node has sent on its connection. The batch stays if the connection ends.
    mutating func add(_ batch: Batch, previous: Digest, carriedOn session: Session) {
        batches.append(QueuedBatch(origin: .copy(session), batch: batch, previous: previous, digests: nil))
    }

    /// Removes all batches, and returns the callers of those from bundles.
    mutating func removeAll() -> [Ticket] {
        defer { batches = [] }
        return batches.compactMap { if case .carried(let ticket) = $0.origin { ticket } else { nil } }
    }

    /// Removes the next batch that can be proposed, or the part of it that fits; nil if there is none.
    ///
    /// - Parameters:
    ///   - limit: bytes of entries that this turn can still propose.
    ///   - waiting: bytes of the proposals that the applier has not processed.
    ///   - held: sources whose next batch must wait. The function adds those that it finds.
    mutating func next(
        within limit: Int, waiting: Int, _ pace: ApplyPace, _ seats: CentreSeats,
        except held: inout Set<QueuedBatch.Source>
    ) -> QueuedBatch? {
        while let place = nextPlace(room: pace.waitingBytes - waiting, except: held) {
            let queued = batches[place]
            var count = seats.proposable(queued.batch, isCarried: queued.session == nil)
            guard count > 0 else {
                if let source = queued.source { held.insert(source) }
                continue
            }
            // A batch from a bundle has one answer, so it is not split here.
            if queued.session != nil { count = min(count, queued.entries(within: min(limit, pace.pieceBytes))) }
            // This check precedes the split, because most turns during a backlog find no room.
            guard waiting == 0 || waiting + queued.bytes(upTo: count) <= pace.waitingBytes else { return nil }
            let isWhole = count == queued.batch.entries.count
            let (first, rest) = isWhole ? (queued, nil) : queued.parted(after: count)
            if let rest { batches[place] = rest } else { batches.remove(at: place) }
            if let session = first.session, let share = shares[session] {
                shareServed = max(shareServed, share)
                shares[session] = share + UInt64(first.bytes)
            }
            return first
        }
        return nil
    }

    /// Returns the index of the next batch: the oldest if all fit, otherwise the oldest of the connection with the
    /// lowest share.
    private func nextPlace(room: Int, except held: Set<QueuedBatch.Source>) -> Int? {
        let isRoomForAll = batches.reduce(0) { $0 + $1.bytes } <= room
        var seen = held
        var best: (place: Int, share: UInt64)?
        for (place, queued) in batches.enumerated() {
            guard let source = queued.source, seen.insert(source).inserted else { continue }
            if isRoomForAll { return place }
            let share = queued.session.flatMap { shares[$0] } ?? shareServed
            if best.map({ share < $0.share }) ?? true { best = (place, share) }
        }
        return best?.place
    }
}

extension QueuedBatch {
    /// Returns how many entries, from the first on, fit in `limit` bytes; at least one.
    fileprivate func entries(within limit: Int) -> Int {
        var bytes = 0
        let fitting = batch.entries.prefix { entry in
            bytes += entry.count
            return bytes <= limit
        }
        return max(1, fitting.count)
    }

    /// Returns the bytes of the first `count` entries.
    fileprivate func bytes(upTo count: Int) -> Int {
        count == batch.entries.count ? bytes : batch.entries.prefix(count).reduce(0) { $0 + $1.count }
    }

    /// Splits the batch after `count` entries, which must be fewer than it has.
    fileprivate func parted(after count: Int) -> (QueuedBatch, QueuedBatch?) {
        let first = Array(batch.entries.prefix(count))
        let rest = (digests ?? ChainDigests(before: previous, batch.entries)).dropFirst(count)
        let digest = rest.before
        let head = Batch(author: batch.author, first: batch.first, entries: first, digest: digest)
        let tail = Batch(
            author: batch.author, first: batch.first + UInt64(count), entries: Array(batch.entries.dropFirst(count)),
            digest: batch.digest)
        return (
            QueuedBatch(origin: origin, batch: head, previous: previous, digests: nil),
            QueuedBatch(origin: origin, batch: tail, previous: digest, digests: rest)
        )
    }
}
