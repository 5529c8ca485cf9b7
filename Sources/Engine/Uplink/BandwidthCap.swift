/// Bandwidth cap for data on a territory's link: a rate and a daily time window. It is set at the centre and applies at
/// both ends. Control messages (hello, frontiers, keep-alives, queries) are never delayed, because they are small and
/// callers wait for them. Their bytes count all the same, as do handshakes, so data wait longer.
package struct BandwidthCap: Hashable, Sendable {
    /// Maximum bytes per second and direction; 0 means no limit. Data count with their size before compression.
    package var bytesPerSecond: UInt32
    /// Minutes of the day (UTC+5) between which data can be sent. `to` before `from` spans midnight. Equal values mean
    /// always.
    package var from: UInt16
    package var to: UInt16

    package init(bytesPerSecond: UInt32 = 0, from: UInt16 = 0, to: UInt16 = 0) {
        self.bytesPerSecond = bytesPerSecond
        self.from = from
        self.to = to
    }

    package static let none = BandwidthCap()
    /// Minimum limit. With less, a small batch would take longer than the timeout of a session.
    package static let leastBytesPerSecond: UInt32 = 1_024
    package static let minutesOfDay: UInt16 = 24 * 60

    package var isWellFormed: Bool {
        (bytesPerSecond == 0 || bytesPerSecond >= Self.leastBytesPerSecond) && from < Self.minutesOfDay
            && to < Self.minutesOfDay
    }

    /// True if data can be sent at this time, in milliseconds since 1970.
    package func isOpen(wallMilliseconds: UInt64) -> Bool {
        guard from != to else { return true }
        let minute = UInt16((wallMilliseconds / 60_000 + 5 * 60) % UInt64(Self.minutesOfDay))
        return from < to ? (from..<to).contains(minute) : minute >= from || minute < to
    }
}

/// Token bucket that enforces a bandwidth cap at one end of a session. Credit grows with time. A single batch may
/// exceed the credit, so that a large batch can be sent at all. Later batches wait until the credit is positive again.
struct CapMeter: Sendable {
    private(set) var cap = BandwidthCap.none
    private var credit: Int64 = 0
    private var filledAt: UInt64?
    private var isOpen = true
    /// Data bytes that were charged to the credit, but that the socket's byte counter has not included yet.
    private var prepaid = 0
    /// Last value of the socket's byte counter.
    private var counted = 0

    mutating func set(_ cap: BandwidthCap) {
        guard cap != self.cap else { return }
        self.cap = cap
        credit = Int64(cap.bytesPerSecond)
        filledAt = nil
        isOpen = true
    }

    /// Adds the credit for the elapsed time, up to two seconds' worth.
    mutating func pass(now: UInt64, wallMilliseconds: UInt64) {
        isOpen = cap.isOpen(wallMilliseconds: wallMilliseconds)
        defer { filledAt = now }
        guard cap.bytesPerSecond > 0, let before = filledAt, now > before else { return }
        let gained = Int64(
            clamping: (now - before).multipliedReportingOverflow(by: UInt64(cap.bytesPerSecond)).0 / 1000)
        credit = min(credit + gained, 2 * Int64(cap.bytesPerSecond))
    }

    /// True if the next batch can be sent now.
    var allowsNextBatch: Bool { isOpen && (cap.bytesPerSecond == 0 || credit > 0) }

    /// Returns the size of the next batch: at most about two seconds of the cap.
    func batchBytes(_ wanted: Int) -> Int {
        cap.bytesPerSecond == 0 ? wanted : max(1, min(wanted, 2 * Int(cap.bytesPerSecond)))
    }

    mutating func spend(_ bytes: Int) {
        guard cap.bytesPerSecond > 0 else { return }
        credit -= Int64(bytes)
        prepaid += bytes
    }

    /// Charges the bytes on the link that were not data: handshakes, headers, control messages and answers.
    ///
    /// - Parameters:
    ///   - total: bytes that this end has passed to its sockets since the meter was created.
    ///   - isSettled: true if no data are in flight. Bytes saved by compression are then no longer credited to later
    ///     traffic.
    mutating func count(total: Int, isSettled: Bool) {
        let bytes = max(0, total - counted)
        counted = max(counted, total)
        if cap.bytesPerSecond > 0 { credit -= Int64(max(0, bytes - prepaid)) }
        prepaid = isSettled ? 0 : max(0, prepaid - bytes)
    }
}
