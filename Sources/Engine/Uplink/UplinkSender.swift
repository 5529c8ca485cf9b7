import Vault

/// The territory's end of a link. It decides which range of the log to send, and when.
///
/// 1. The hello contains the last durable entry of the log with its digest, and the session token.
/// 2. The welcome contains the centre's frontier. Both logs are compared at the end of the shorter one. If the digests
///    differ, the logs have diverged. If the centre has more entries, this node is behind. In both cases nothing is
///    sent.
/// 3. Ranges of the log are read one at a time and sent as batches. Several batches can be in flight within the
///    centre's window. The first one starts after the frontier, so no acknowledged entry is ever sent again.
/// 4. A new frontier frees the window. Only the frontier proves that the centre has stored entries.
///
/// Actions are executed only after the event-loop iteration that caused them is durable. So no batch is sent before the
/// session token of its session is stored, and no range is read before it is committed.
package struct UplinkSender: Sendable {
    package enum State: Hashable, Sendable {
        case disconnected
        case helloSent
        /// The node has requested a new seat, because its log cannot continue.
        case reseating
        /// The welcome has arrived. This log's digest at the centre's frontier is being read.
        case comparing(Frontier)
        case streaming
        case refused(Refusal)
    }

    package enum Action: Hashable, Sendable {
        case send(UplinkMessage)
        case readLog(first: UInt64, maximumBytes: Int)
        case readDigest(UInt64)
        /// Store this session token for the next hello.
        case keepPass([UInt8])
        /// The centre has stored all entries up to here.
        case acknowledged(Frontier)
        /// Time of the centre's clock, and the last position of the territory's downlink, from the welcome.
        case welcomed(wallMilliseconds: UInt64, downlinkLast: UInt64)
        /// The centre refuses this log until an operator acts or the node gets a new seat.
        case fenced(Refusal)
        case downlink(Downlink)
        case answered(number: UInt64, bytes: [UInt8])
        /// The node has a new seat and continues under its author.
        case reseated(Reseated)
        /// The requested entries of a former log.
        case former(Batch)
        /// The centre has lost data. It asks for the confirmed numbers that this node received.
        case recovered(RecoveryNotice)
        /// The other logs of the territory, as the centre has them.
        case logs([TerritoryLog])
        case close(reason: String)
    }

    package private(set) var state = State.disconnected
    /// Last frontier that the centre has sent, over all sessions.
    package private(set) var acknowledged: Frontier {
        didSet {
            if acknowledged.index > oldValue.index || backlog == 0 { (logRefusal, refusedBatches) = (nil, 0) }
        }
    }
    /// Last entry that is durable here.
    package private(set) var held: Frontier
    /// True while this node may still add earlier entries with their old stamps. The keep-alives report it.
    package var isRestoring = false
    /// Closure of the office, from the latest welcome. The role stores it before the first keep-alive leaves.
    package private(set) var closure: String?

    /// Last entry that may be sent now; nil for no limit. The next one waits for an entry of another log.
    package var sendsUpTo: UInt64?

    /// Last entry sent in this session, or named in its hello until the welcome. The next batch continues after it.
    private var sent: Frontier
    private var inFlight: [InFlightBatch] = []
    private var unacknowledgedBytes = 0
    private var windowBytes = 0
    private var isSlim = false
    private var welcomeRefusal: String?
    private var batchSize = BatchSize()
    private var isReading = false
    private var meter = CapMeter()
    /// Frontier beyond the entries that this session has sent. The centre was still applying batches of an earlier
    /// session.
    private var earlyFrontier: Frontier?
    /// Downlink messages that arrived before the comparison of both logs. They are processed after it.
    package private(set) var unread: [Downlink] = []
    private var lastHeard: UInt64 = 0
    /// Time of the last keep-alive. Batches do not delay the next one, because it contains the backlog.
    private var lastKeepAlive: UInt64 = 0
    private var failures = 0
    /// Number of refusals since the last welcome or new seat.
    private var refusals = 0
    /// Reason why the centre refuses the next entries; nil once it has accepted some. A welcome does not end this.
    package private(set) var logRefusal: String?
    /// Number of sessions that have ended with a refused batch since the frontier last moved.
    private var refusedBatches = 0
    /// True from the refusal of a batch until the next dial is scheduled.
    private var isBatchRefused = false
    private var helloWall: UInt64 = 0
    private var watch = BacklogWatch()
    /// True if the latest session has done its work: the centre has acknowledged entries, or none were due.
    package private(set) var hasDelivered = false

    private struct InFlightBatch: Hashable, Sendable {
        var end: Frontier
        var bytes: Int
        var sentAt: UInt64
    }

    /// Creates the sender.
    ///
    /// - Parameters:
    /// - held: last durable entry of the log.
    /// - acknowledged: last known frontier of the centre.
    package init(held: Frontier, acknowledged: Frontier) {
        self.held = held
        self.acknowledged = acknowledged
        sent = acknowledged
    }

    /// Number of entries that the centre has not acknowledged.
    package var backlog: UInt64 { held.index - min(acknowledged.index, held.index) }

    /// Seconds for which entries have waited on this link without progress; nil if they arrive, and while offline.
    package var stalledSeconds: UInt64? {
        guard case .streaming = state else { return nil }
        return watch.stalledSeconds(at: acknowledged.index)
    }

    /// Limit for data on the link. The value survives the end of a session.
    package var cap: BandwidthCap { meter.cap }

    // MARK: Connection

    /// Starts a session with a hello. `now` comes from a monotonic clock in milliseconds.
    package mutating func connected(_ hello: Hello, now: UInt64) -> [Action] {
        forgetSession()
        state = .helloSent
        hasDelivered = false
        lastHeard = now
        lastKeepAlive = now
        helloWall = hello.wallMilliseconds
        sent = Frontier(author: hello.author, index: hello.last, digest: hello.digest)
        return [.send(.hello(hello))]
    }

    /// Starts a session with the request for a new seat.
    package mutating func reseat(_ reseat: Reseat, now: UInt64) -> [Action] {
        forgetSession()
        state = .reseating
        hasDelivered = false
        lastHeard = now
        lastKeepAlive = now
        return [.send(.reseat(reseat))]
    }

    /// Ends the session, or notes a failed dial. Returns the range of milliseconds to wait before the next dial.
    package mutating func disconnected() -> ClosedRange<UInt64> {
        forgetSession()
        if case .refused(let refusal) = state {
            refusals += 1
            // The node can request a new seat at once, on the next connection. If it gets none, it has to wait for an
            // operator.
            let canRequestSeat = refusal.code == .behind || refusal.code == .diverged
            return canRequestSeat && refusals <= UplinkLimits.quickRefusals
                ? UplinkLimits.dialPauses.lowerBound / 2...UplinkLimits.dialPauses.lowerBound
                : UplinkLimits.refusedPause
        }
        state = .disconnected
        let limits = UplinkLimits.dialPauses
        if isBatchRefused {
            isBatchRefused = false
            refusedBatches += 1
            let pause = min(UplinkLimits.refusedPause.upperBound, limits.lowerBound << UInt64(min(refusedBatches, 16)))
            return pause / 2...pause
        }
        let pause = min(limits.upperBound, limits.lowerBound << UInt64(min(failures, 16)))
        failures += 1
        return pause / 2...pause
    }

    /// Notes the new durable end of the log.
    package mutating func appended(to end: Frontier) -> [Action] {
        precondition(end.index >= held.index, "the log ended at \(held.index) and now at \(end.index)")
        held = end
        return next()
    }

    /// Sets the limit for data on the link, as received from the centre.
    package mutating func capped(_ cap: BandwidthCap, now: UInt64, wallMilliseconds: UInt64) {
        meter.set(cap)
        meter.pass(now: now, wallMilliseconds: wallMilliseconds)
    }

    /// Notes the bytes that this node has sent to the centre since its start, on all connections.
    package mutating func count(sent total: Int) { meter.count(total: total, isSettled: inFlight.isEmpty) }

    /// Bytes of another log's entries that the next batch may have; nil while the cap allows none.
    package var partnerBatchBytes: Int? { meter.allowsNextBatch ? meter.batchBytes(batchSize.bytes) : nil }

    /// Charges entries of another log to the link's cap.
    package mutating func spend(carried bytes: Int) { meter.spend(bytes) }

    /// Adapts the size of batches to the time that the centre took to acknowledge entries of another log.
    package mutating func partnerBatchAcknowledged(after milliseconds: UInt64) { batchSize.adapt(to: milliseconds) }

    /// True if the centre has sent nothing for so long that the session counts as lost.
    package func isSilent(now: UInt64) -> Bool { now >= lastHeard + UplinkLimits.deadMilliseconds }

    /// Notes the frontier from a receipt file. The caller has compared its digest with this log. During a session only
    /// the centre's messages count.
    ///
    /// - Returns: true if the frontier is new.
    package mutating func carried(_ frontier: Frontier) -> Bool {
        switch state {
        case .helloSent, .reseating, .comparing, .streaming: return false
        case .disconnected, .refused: break
        }
        guard frontier.author == held.author, frontier.index > acknowledged.index, frontier.index <= held.index else {
            return false
        }
        acknowledged = frontier
        sent = frontier
        return true
    }

    package mutating func tick(now: UInt64, wallMilliseconds: UInt64) -> [Action] {
        switch state {
        case .disconnected, .refused:
            return []
        case .helloSent, .reseating, .comparing, .streaming:
            if isSilent(now: now) {
                return [.close(reason: "the centre has sent nothing for \(now - lastHeard) ms")]
            }
            meter.pass(now: now, wallMilliseconds: wallMilliseconds)
            guard case .streaming = state else { return [] }
            watch.note(
                backlog: backlog, frontier: acknowledged.index, cap: cap, now: now, wallMilliseconds: wallMilliseconds)
            guard now >= lastKeepAlive + UplinkLimits.keepAliveMilliseconds else { return next() }
            lastKeepAlive = now
            return [keepAlive(wallMilliseconds)] + next()
        }
    }

    private func keepAlive(_ wallMilliseconds: UInt64) -> Action {
        .send(
            .keepAlive(
                wallMilliseconds: wallMilliseconds, backlog: backlog, isRestoring: isRestoring,
                hasStopped: closure != nil))
    }

    /// Notes that part of a message has arrived. On a slow link a long message may take longer than the timeout.
    package mutating func partialMessage(now: UInt64) {
        lastHeard = now
    }

    // MARK: Messages

    package mutating func received(_ message: UplinkMessage, now: UInt64) -> [Action] {
        lastHeard = now
        switch (state, message) {
        case (.disconnected, _), (.refused, _):
            return []
        case (.helloSent, .refused(let refusal)) where refusal.code == .behind && sent.index < held.index:
            // A partner or a bundle can have delivered the newer entries before the hello arrived. If the log was
            // restored instead, the next hello includes them, and the centre finds that the logs have diverged.
            forgetSession()
            state = .disconnected
            return [.close(reason: "the log has grown since the hello: reconnecting to compare it again")]
        case (_, .refused(let refusal)):
            return refused(refusal, tellingCentre: false)
        case (.helloSent, .recovered(let recovered)) where recovered.author == held.author:
            return [.recovered(recovered)]
        case (.helloSent, .welcome(let welcome)):
            return welcomed(welcome)
        case (.reseating, .reseated(let answer)):
            forgetSession()
            state = .disconnected
            refusals = 0
            hasDelivered = true
            return [.reseated(answer), .close(reason: "this node has a new seat, as author \(answer.author)")]
        case (.reseating, .frontier), (.reseating, .downlink), (.reseating, .answer), (.reseating, .keepAlive),
            (.reseating, .former), (.reseating, .logs):
            // The centre sent this before it had read the request.
            return []
        case (.helloSent, .logs(let logs)), (.comparing, .logs(let logs)), (.streaming, .logs(let logs)):
            return [.logs(logs)]
        case (.streaming, .former(let batch)):
            return [.former(batch)]
        case (.streaming, .frontier(let frontier)):
            return moved(to: frontier, now: now)
        case (.comparing, .frontier):
            // Only the welcome's frontier is compared. The centre repeats a later one after the next batch.
            return []
        case (.streaming, .downlink(let downlink)):
            return [.downlink(downlink)]
        case (.comparing, .downlink(let downlink)):
            // The items may refer to entries that differ in this log, so they wait for the comparison.
            unread.append(downlink)
            let bytes = unread.lazy.flatMap(\.items).reduce(0) { $0 + $1.count }
            return bytes <= UplinkLimits.unreadBytes
                ? [] : [.close(reason: "the centre sent more downlink items than the window allows")]
        case (.streaming, .answer(let number, let bytes)), (.comparing, .answer(let number, let bytes)):
            return [.answered(number: number, bytes: bytes)]
        case (.streaming, .keepAlive):
            // A cap can hold the whole backlog for hours.
            if inFlight.isEmpty, !isReading { hasDelivered = true }
            return []
        case (.comparing, .keepAlive):
            return []
        case (.helloSent, _), (.reseating, _), (.comparing, _), (.streaming, _):
            return [.close(reason: "the centre sent a message that is not allowed at this point")]
        }
    }

    private mutating func welcomed(_ welcome: Welcome) -> [Action] {
        failures = 0
        refusals = 0
        windowBytes = Int(welcome.windowBytes)
        isSlim = welcome.takesSlimBatches
        welcomeRefusal = welcome.logRefusal
        closure = welcome.closure
        let greeting: [Action] = [
            .keepPass(welcome.pass),
            .welcomed(wallMilliseconds: welcome.wallMilliseconds, downlinkLast: welcome.downlinkLast),
        ]
        let frontier = welcome.frontier
        guard frontier.author == held.author else {
            return greeting + [
                .close(reason: "the centre's welcome is for author \(frontier.author), not for this node")
            ]
        }
        guard frontier.index <= held.index else {
            let reason = """
                the centre has this log up to entry \(frontier.index), this node only up to \(held.index): \
                it was restored from an older copy
                """
            return greeting + refused(Refusal(code: .behind, reason: reason), tellingCentre: true)
        }
        state = .comparing(frontier)
        if frontier.index == held.index {
            return greeting + compared(with: held)
        }
        return greeting + [.readDigest(frontier.index)]
    }

    /// Continues the comparison with this log's digest at the welcome's frontier.
    package mutating func digestRead(_ own: Frontier) -> [Action] {
        guard case .comparing(let frontier) = state, own.index == frontier.index else { return [] }
        return compared(with: own)
    }

    private mutating func compared(with own: Frontier) -> [Action] {
        guard case .comparing(let frontier) = state else { return [] }
        guard own.digest == frontier.digest else {
            let reason = "this node and the centre hold different logs up to entry \(frontier.index)"
            return refused(Refusal(code: .diverged, reason: reason), tellingCentre: true)
        }
        state = .streaming
        sent = frontier
        // After a recovery with loss, the centre may have less than before. It then receives the missing entries again.
        acknowledged = frontier
        hasDelivered = backlog == 0
        logRefusal = welcomeRefusal ?? logRefusal
        // This message is sent after the session token is stored, so it proves to the centre that the token arrived.
        let word = keepAlive(helloWall)
        defer { unread = [] }
        return [.acknowledged(frontier), word] + unread.map { .downlink($0) } + next()
    }

    private mutating func moved(to frontier: Frontier, now: UInt64) -> [Action] {
        guard frontier.author == held.author, frontier.index <= held.index else {
            return [.close(reason: "the centre confirms entry \(frontier.index), but this log ends at \(held.index)")]
        }
        guard frontier.index > acknowledged.index else { return [] }
        guard frontier.index <= sent.index else {
            earlyFrontier = frontier
            return next()
        }
        while let first = inFlight.first, first.end.index <= frontier.index {
            if first.end.index == frontier.index, first.end.digest != frontier.digest {
                let reason = "this node and the centre hold different logs up to entry \(frontier.index)"
                return refused(Refusal(code: .diverged, reason: reason), tellingCentre: true)
            }
            unacknowledgedBytes -= first.bytes
            batchSize.adapt(to: now - min(now, first.sentAt))
            inFlight.removeFirst()
        }
        acknowledged = frontier
        hasDelivered = true
        return [.acknowledged(frontier)] + next()
    }

    private mutating func refused(_ refusal: Refusal, tellingCentre: Bool) -> [Action] {
        forgetSession()
        var actions: [Action] = tellingCentre ? [.send(.refused(refusal))] : []
        switch refusal.code {
        case .behind, .diverged, .cloned, .retired:
            state = .refused(refusal)
            actions.append(.fenced(refusal))
        case .wrongCluster, .wrongVersion, .unknownAuthor, .wrongName:
            state = .refused(refusal)
        case .badBatch:
            state = .disconnected
            (logRefusal, isBatchRefused) = (refusal.reason, true)
        case .notLeader, .overloaded, .badMessage:
            state = .disconnected
        }
        actions.append(.close(reason: refusal.reason))
        return actions
    }

    // MARK: Sending entries

    /// Sends the entries that were read from the log. They must continue the last batch.
    package mutating func read(first: UInt64, entries: [[UInt8]], now: UInt64) -> [Action] {
        guard case .streaming = state, isReading else { return [] }
        isReading = false
        guard first == sent.index + 1, !entries.isEmpty else { return [] }
        var digest = sent.digest
        var bytes = 0
        for entry in entries {
            digest = LogChain.digest(after: digest, entry)
            bytes += entry.count
        }
        let end = Frontier(author: held.author, index: sent.index + UInt64(entries.count), digest: digest)
        sent = end
        inFlight.append(InFlightBatch(end: end, bytes: bytes, sentAt: now))
        unacknowledgedBytes += bytes
        meter.spend(bytes)
        var actions: [Action] = [
            .send(
                .batch(Batch(author: held.author, first: first, entries: entries, digest: digest, isSlim: isSlim)))
        ]
        if let frontier = earlyFrontier, frontier.index <= sent.index {
            earlyFrontier = nil
            actions += moved(to: frontier, now: now)
        } else {
            actions += next()
        }
        return actions
    }

    /// Reads the next range if there are entries to send and the window has room for a batch of useful size.
    private mutating func next() -> [Action] {
        guard case .streaming = state, !isReading, sent.index < held.index, meter.allowsNextBatch else { return [] }
        guard sent.index < sendsUpTo ?? .max else { return [] }
        let room = windowBytes - unacknowledgedBytes
        let hasRoom = inFlight.count < UplinkLimits.maxBatchesInFlight && room >= min(batchSize.bytes, windowBytes / 4)
        guard inFlight.isEmpty || hasRoom else {
            // The centre acknowledges no batches below `earlyFrontier`, so the window would stay full forever.
            guard let early = earlyFrontier.take() else { return [] }
            hasDelivered = true
            return [.close(reason: "the centre has entries up to \(early.index) already: reconnecting to skip them")]
        }
        isReading = true
        return [.readLog(first: sent.index + 1, maximumBytes: max(1, min(meter.batchBytes(batchSize.bytes), room)))]
    }

    private mutating func forgetSession() {
        inFlight.removeAll()
        unacknowledgedBytes = 0
        batchSize = BatchSize()
        isReading = false
        earlyFrontier = nil
        unread = []
        sent = acknowledged
    }
}
