/// State of a territory's downlink in one session: the last item sent, and the items without an acknowledgement.
struct DownlinkWindow: Sendable {
    /// Last position of the downlink.
    var last: UInt64 = 0
    private var sent: UInt64 = 0
    private var inFlight: [(end: UInt64, bytes: Int, sentAt: UInt64)] = []
    private var batchSize = BatchSize(most: UplinkLimits.downlinkBytes)
    private var unacknowledgedBytes = 0
    private var isReading = false
    /// The last known position when no item could be sent. Reading continues when there are newer items.
    private var heldAt: UInt64 = 0
    /// Meter of all that the centre sends in this session.
    var meter = CapMeter()

    /// Starts after the position that the territory has stored. After a recovery with loss, that position can exceed
    /// the centre's. Then nothing is sent until the downlink is longer.
    mutating func begin(taken position: UInt64) {
        sent = position
    }

    mutating func capped(_ cap: BandwidthCap) { meter.set(cap) }

    /// Notes the bytes that the socket has sent in this session.
    mutating func count(sent total: Int) { meter.count(total: total, isSettled: inFlight.isEmpty) }

    /// Advances the clock, and resumes sending if the bandwidth cap had delayed it.
    mutating func pass(now: UInt64, wallMilliseconds: UInt64) -> [UplinkReceiver.Action] {
        meter.pass(now: now, wallMilliseconds: wallMilliseconds)
        return next()
    }

    mutating func next() -> [UplinkReceiver.Action] {
        guard !isReading, sent < last, heldAt < last,
            unacknowledgedBytes < min(UplinkLimits.downlinkWindowBytes, Self.maxBatchesInFlight * batchSize.bytes),
            meter.allowsNextBatch
        else { return [] }
        isReading = true
        return [.readDownlink(first: sent + 1, maximumBytes: meter.batchBytes(batchSize.bytes))]
    }

    mutating func read(first: UInt64, items: [[UInt8]], now: UInt64) -> [UplinkReceiver.Action] {
        guard isReading else { return [] }
        isReading = false
        guard first == sent + 1 else { return [] }
        guard !items.isEmpty else {
            heldAt = last
            return []
        }
        let bytes = items.reduce(0) { $0 + $1.count }
        sent += UInt64(items.count)
        inFlight.append((sent, bytes, now))
        unacknowledgedBytes += bytes
        meter.spend(bytes)
        return [.send(.downlink(Downlink(first: first, items: items)))] + next()
    }

    /// Notes an acknowledgement. Returns false if this session has not sent the position.
    mutating func taken(_ position: UInt64, now: UInt64) -> Bool {
        guard position <= sent else { return false }
        while let first = inFlight.first, first.end <= position {
            unacknowledgedBytes -= first.bytes
            batchSize.adapt(to: now - min(now, first.sentAt))
            inFlight.removeFirst()
        }
        return true
    }

    /// Maximum number of batches in flight. More would only delay later messages on a slow link.
    private static let maxBatchesInFlight = 4
}
