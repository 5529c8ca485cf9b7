package import Records
import Uplink
import Vault
import Wire

/// Recovery of a territory's node whose log cannot continue (design, "Lost data"). The node requests a new seat,
/// receives the logs of its former seats, and then the downlink. Only then does it decrypt earlier blocks.
extension Territory {
    // MARK: A new seat

    /// Handles the centre's refusal of this log. A second copy of a directory waits for an operator, who decides which
    /// copy continues.
    mutating func takeRefusal(_ refusal: Refusal, _ work: inout TurnContext) {
        switch refusal.code {
        case .behind: prepareReseat(.behind, &work)
        case .diverged: prepareReseat(.diverged, &work)
        case .cloned: state.isCloned = true
        default: break
        }
        // The node asks again every half minute.
        if state.fence != refusal.reason { work.turn.remarks.append("the centre refuses this log: \(refusal.reason)") }
        state.fence = refusal.reason
        work.turn.isDurable = true
        startServing(unconfirmedBecause: nil, &work)
    }

    mutating func prepareReseat(_ cause: Reseat.Cause, _ work: inout TurnContext) {
        guard !state.isCloned else { return }
        restoring.cause = cause
        if restoring.seed == nil { work.turn.immediateEffects.append(.drawSeed) }
    }

    /// Starts a session with a hello, or with the request for a new seat.
    mutating func openSession(_ hello: Hello, _ work: inout TurnContext) {
        let now = work.moment.steadyMilliseconds
        restoring.isAsking = false
        restoring.batchSize = BatchSize()
        restoring.downlinkGoal = nil
        guard let reseat = reseat(work) else { return perform(uplink.connected(hello, now: now), &work) }
        perform(uplink.reseat(reseat, now: now), &work)
    }

    /// Returns the request for a new seat; nil if none is needed or possible now.
    func reseat(_ work: TurnContext) -> Reseat? {
        guard let cause = restoring.cause, let seed = restoring.seed, !state.isCloned else { return nil }
        return Reseat(
            cluster: seat.cluster, version: UplinkLimits.version, author: seat.author.number,
            last: max(state.last, restoring.told), cause: cause, treeSeed: seed,
            wallMilliseconds: work.moment.wallMilliseconds, pass: state.pass)
    }

    /// True if a request for a new seat needs a seed for the new author's key tree, and none is drawn.
    var needsSeed: Bool { restoring.seed == nil && (restoring.cause != nil || restoring.trust == .copied) }

    // MARK: Former logs

    /// Downlink position for the hello. The downlink waits until all former logs are here, because its items refer to
    /// their records.
    var helloDownlink: DownlinkPosition {
        state.hasAllFormerLogs ? state.downlink : UplinkLimits.noDownlink
    }

    /// Requests the next missing batch of a former log. The centre must have confirmed this node's own log before.
    mutating func requestFormerEntries(_ work: inout TurnContext) {
        guard let session, !restoring.isAsking else { return }
        if state.formers.quarantineTails(&work), state.hasAllFormerLogs {
            return reconnectForDownlink(session, &work)
        }
        // Entries that come back can refer to any former log. So all stored entries are compared before new ones are
        // stored.
        let logs = state.formers.filter { $0.kind == .continued }
        guard let log = logs.first(where: { !$0.isCompared }) ?? logs.first(where: { !$0.isWhole }) else { return }
        restoring.isAsking = true
        restoring.askedAt = work.moment.steadyMilliseconds
        let ask = FormerLogRequest(
            author: log.author.number, after: log.held, digest: log.digest,
            maximumBytes: UInt32(clamping: restoring.batchSize.bytes))
        work.turn.effectsAfterCommit.append(.send(session, .formerAsked(ask)))
    }

    /// Returns the range of stored entries of a former log that must be compared with an incoming batch.
    package func formerReads(for inputs: [TerritoryInput]) -> (first: LogAddress, count: Int)? {
        for case .former(let batch)? in inputs.lazy.map(\.message) {
            guard let log = state.formers.first(where: { $0.author.number == batch.author }) else { continue }
            let last = min(log.local, batch.first + UInt64(batch.entries.count) - 1)
            guard !batch.entries.isEmpty, batch.first <= last else { return nil }
            return (LogAddress(author: log.author, index: batch.first), Int(last - batch.first + 1))
        }
        return nil
    }

    mutating func take(former batch: Batch, _ work: inout TurnContext) {
        guard let session, restoring.isAsking, place(of: batch) != nil else { return }
        restoring.isAsking = false
        restoring.batchSize.adapt(
            to: work.moment.steadyMilliseconds - min(work.moment.steadyMilliseconds, restoring.askedAt))
        if let fault = store(former: batch, &work) { return leave(session, fault, &work) }
        guard state.hasAllFormerLogs else { return requestFormerEntries(&work) }
        reconnectForDownlink(session, &work)
    }

    /// Returns the position of the batch's log in `formers`; nil if the node waits for no entries of it.
    private func place(of batch: Batch) -> Int? {
        state.formers.firstIndex { $0.author.number == batch.author && $0.kind == .continued && !$0.isWhole }
    }

    /// Stores entries of a former log from the connection or from a receipt. Returns the reason if that fails.
    mutating func store(former batch: Batch, _ work: inout TurnContext) -> String? {
        guard let place = place(of: batch) else { return nil }
        var log = state.formers[place]
        if batch.first == 1, log.held > 0 {
            // The centre does not know this digest, so the comparison starts at the first entry.
            log.held = 0
            log.digest = LogChain.genesis(cluster: seat.cluster, author: batch.author).digest
        }
        let end = batch.first + UInt64(batch.entries.count) - 1
        guard batch.first == log.held + 1, !batch.entries.isEmpty, end <= log.goal,
            batch.entries.reduce(log.digest, { LogChain.digest(after: $0, $1) }) == batch.digest
        else { return "the centre's entries do not continue the log of author \(batch.author)" }
        let isReadable = take(former: batch, of: &log, &work)
        if log.held >= log.goal { log.setAside(after: log.goal, &work) }
        state.formers[place] = log
        work.turn.isDurable = true
        work.turn.formers = state.formers
        return isReadable ? nil : "entry \(log.held + 1) of author \(batch.author) cannot be decoded"
    }

    /// Closes the session once all former logs have arrived. Its hello declined the downlink, so a new one is needed.
    mutating func reconnectForDownlink(_ session: Session, _ work: inout TurnContext) {
        work.turn.remarks.append("this node has all former logs of \(seat.territory)")
        leave(session, "all former logs are here: the next session starts the downlink", &work)
    }

    /// Compares a batch of the centre's log with the stored log. At the first difference, the stored entries from there
    /// on are quarantined. Missing entries are then stored, unless another former log is still to be compared. In that
    /// case the centre sends them again later.
    ///
    /// - Returns: false if an entry cannot be decoded. The entries before it are stored.
    private mutating func take(former batch: Batch, of log: inout LogCopyProgress, _ work: inout TurnContext) -> Bool {
        let before = log.held
        let waits = state.formers.contains { $0.author != log.author && $0.kind == .continued && !$0.isCompared }
        var isReadable = true
        for (offset, bytes) in batch.entries.enumerated() {
            if !log.isStored(bytes, offset, work) {
                log.setAside(after: log.held, &work)
                if waits { break }
                isReadable = take(former: bytes, of: &log, &work)
                if !isReadable { break }
            }
            log.held += 1
        }
        let taken = Int(log.held - before)
        log.digest =
            taken == batch.entries.count
            ? batch.digest : batch.entries[..<taken].reduce(log.digest) { LogChain.digest(after: $0, $1) }
        return isReadable
    }

    /// Stores the entry after the last one that is held.
    private mutating func take(former bytes: [UInt8], of log: inout LogCopyProgress, _ work: inout TurnContext) -> Bool
    {
        guard let entry = try? EntryCodec.decode(bytes) else { return false }
        let at = LogAddress(author: log.author, index: log.held + 1)
        let indexed = formerDocument(entry, at: at, log, work)
        if let indexed { work.written[indexed.identity] = indexed.document }
        work.turn.taken.append(
            .former(AppendedEntry(at: at, entry: entry, bytes: bytes, indexed: indexed), seat: log.seat))
        state.stamp = max(state.stamp, entry.stamp)
        log.local = at.index
        return true
    }

    private func formerDocument(
        _ entry: Entry, at: LogAddress, _ log: LogCopyProgress, _ work: TurnContext
    ) -> AppendedEntry.Indexed? {
        guard case .document(let document) = entry.body else { return nil }
        var before = work.current(document.record)
        if let known = before, work.written[document.record] == nil {
            // An entry of a former log counts only if the centre has it, too.
            let former = known.at.author == log.author ? log : state.formers.first { $0.author == known.at.author }
            if let former, known.at.index > former.held { before = nil }
        }
        // The block stays closed until the downlink is complete, so its content is unknown.
        return AppendedEntry.Indexed(
            document, identity: document.identity, at: at, joining: before,
            isRepeat: before.map { isOwn($0.at.author) } ?? false)
    }

    /// True if the index may contain quarantined documents. Other persons' documents can now have their addresses.
    package var mayIndexQuarantined: Bool { !state.formers.isEmpty && (state.awaitsDownlink || state.mustRebuildIndex) }

    // MARK: Downlink after a new seat

    /// Sets the downlink position that the node must reach before it decrypts earlier blocks. A person's data may have
    /// been destroyed since the copy was made.
    mutating func awaitDownlink(through downlinkLast: DownlinkPosition, _ work: inout TurnContext) {
        guard state.awaitsDownlink, state.hasAllFormerLogs else { return }
        restoring.downlinkGoal = downlinkLast
        finishDownlinkWait(&work)
    }

    mutating func finishDownlinkWait(_ work: inout TurnContext) {
        guard state.awaitsDownlink, let goal = restoring.downlinkGoal, state.downlink >= goal else { return }
        restoring.downlinkGoal = nil
        state.awaitsDownlink = false
        state.mustRebuildIndex = true
        work.turn.isDurable = true
        work.turn.remarks.append("the centre has been heard: what is from before may be opened")
        work.turn.effectsAfterCommit.append(.restartProcess)
    }
}

/// State of a recovery between turns. The store holds the rest.
struct Restoring: Sendable {
    var trust = DirectoryTrust.confirmed
    /// Time by the monotonic clock until which an unconfirmed node waits for the centre.
    var waitsUntil = UInt64.max
    var cause: Reseat.Cause?
    /// Seed of the new author's key tree. The shell stores the seed before it is used.
    var seed: Secret?
    /// Last reported index of this node's log, if the log now ends before it; otherwise 0.
    var told: EntryIndex = 0
    var isAsking = false
    var askedAt: UInt64 = 0
    var batchSize = BatchSize()
    var downlinkGoal: DownlinkPosition?
    var moveAskedAt: UInt64 = 0
    /// True once all remaining quarantined entries are unreadable.
    var isMoveBlocked = false
}
