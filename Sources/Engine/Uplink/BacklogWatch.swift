/// Measures how long entries have waited on a working link while the frontier did not advance. Keep-alives show only
/// that both ends run. The measurement continues across short disconnections, because a link can fail at every first
/// batch.
package struct BacklogWatch: Hashable, Sendable {
    private var frontier: UInt64 = 0
    private var waitingSince: UInt64?
    private var notedAt: UInt64 = 0
    private var patience = BacklogWatch.patienceMilliseconds

    /// Time without progress that a slow link or an election explains. A longer disconnection restarts the measurement.
    package static let patienceMilliseconds: UInt64 = 60_000

    package init() {}

    /// Notes the backlog and the frontier, as both ends know them at a keep-alive.
    ///
    /// - Parameter now: milliseconds of a monotonic clock.
    package mutating func note(
        backlog: UInt64, frontier: UInt64, cap: BandwidthCap, now: UInt64, wallMilliseconds: UInt64
    ) {
        if frontier != self.frontier || now > notedAt + Self.patienceMilliseconds { waitingSince = nil }
        waitingSince = backlog > 0 && cap.isOpen(wallMilliseconds: wallMilliseconds) ? waitingSince ?? now : nil
        // After a large entry, a capped link pauses until its bandwidth credit has recovered.
        let rate = UInt64(cap.bytesPerSecond)
        patience = Self.patienceMilliseconds + (rate == 0 ? 0 : UInt64(UplinkLimits.batchBytes) * 1_000 / rate)
        (self.frontier, notedAt) = (frontier, now)
    }

    /// Returns the seconds without progress; nil if entries arrive, if none wait, or if the cap holds them back.
    package func stalledSeconds(at frontier: UInt64) -> UInt64? {
        guard frontier == self.frontier, let waitingSince, notedAt >= waitingSince + patience else { return nil }
        return (notedAt - waitingSince) / 1_000
    }
}
