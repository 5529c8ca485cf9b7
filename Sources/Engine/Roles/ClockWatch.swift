/// Checks this machine's clock against other clocks, or without them against the last entry.
///
/// A clock that runs years ahead would put wrong years into numbers and expire deadlines too early. Nothing can correct
/// that later. A clock that is behind is harmless, because timestamps continue from the last entry.
package struct ClockWatch: Hashable, Sendable {
    /// A node whose clock is further ahead of the others assigns no numbers and does not become leader.
    package static let wrongMilliseconds: Int64 = 86_400_000
    /// Difference from the other clocks from which the operator is warned.
    package static let remarkMilliseconds: Int64 = 5 * 60_000
    /// Largest distance from the last entry at which an offline node still trusts its clock.
    package static let silentMilliseconds: UInt64 = 400 * 86_400_000
    /// The first day of 2026. No entry is older, so a clock before that day is wrong.
    static let firstCredibleMilliseconds: UInt64 = 1_767_225_600_000

    /// Time of another clock, with this machine's monotonic clock at its arrival.
    private struct Reference: Hashable {
        var wall: UInt64
        var steady: UInt64
        /// Time by which this machine's clock was ahead at that moment.
        var ahead: Int64 = 0
    }

    private var references: [UInt64: Reference] = [:]
    /// Time that the operator confirmed. It overrides other clocks until they agree with it.
    private var confirmed: Reference?
    /// True after the connection to the other clocks has closed, until one of them reports its time again.
    private var isAlone = false
    private var isRemarked = false
    private var isBehindStamp = false
    /// Reason why no number may be assigned now; nil if the clock is trusted.
    package private(set) var fault: String?

    /// Notes the time of another clock.
    ///
    /// - Parameter from: source of the time. A later value replaces the earlier one of the same source.
    mutating func heard(_ wall: UInt64, from: UInt64 = 0, _ moment: Moment) {
        guard wall >= Self.firstCredibleMilliseconds else { return }
        references[from] = Reference(
            wall: wall, steady: moment.steadyMilliseconds,
            ahead: Int64(clamping: moment.wallMilliseconds) - Int64(clamping: wall))
        isAlone = false
    }

    /// Notes that the connection to the other clocks has closed. If the clock was right until then, it is judged by the
    /// last entry from now on. A virtual machine can pause for days, and its monotonic clock stands still for that
    /// time. The right time then looks like a jump.
    mutating func lostConnection() { isAlone = true }

    /// Notes that the operator has confirmed this clock. A later jump is measured from the present time.
    mutating func trust(_ moment: Moment) {
        confirmed = Reference(wall: moment.wallMilliseconds, steady: moment.steadyMilliseconds)
        fault = nil
    }

    /// Returns the difference between this clock and the median of the other clocks; nil if no other clock is known.
    package func ahead(_ moment: Moment) -> Int64? {
        let differences = references.values.map { difference(from: $0, moment) }.sorted()
        return differences.isEmpty ? nil : differences[(differences.count - 1) / 2]
    }

    private func difference(from reference: Reference, _ moment: Moment) -> Int64 {
        let now = reference.wall + (moment.steadyMilliseconds - min(moment.steadyMilliseconds, reference.steady))
        return Int64(clamping: moment.wallMilliseconds) - Int64(clamping: now)
    }

    /// Returns true if this clock is known to be more than a day behind.
    func isBehind(_ moment: Moment) -> Bool {
        if moment.wallMilliseconds < Self.firstCredibleMilliseconds { return true }
        if let confirmed, abs(difference(from: confirmed, moment)) <= Self.wrongMilliseconds { return false }
        return ahead(moment).map { $0 < -Self.wrongMilliseconds } ?? false
    }

    /// Returns true if the operator or the other clocks agree with this clock to some minutes.
    func isProven(_ moment: Moment) -> Bool {
        guard moment.wallMilliseconds >= Self.firstCredibleMilliseconds else { return false }
        let differences = [confirmed.map { difference(from: $0, moment) }, ahead(moment)]
        return differences.contains { $0.map { abs($0) <= Self.remarkMilliseconds } ?? false }
    }

    /// Updates `fault`. Returns a message for the operator if the result has changed.
    ///
    /// - Parameter last: time of the last entry by its timestamp; 0 if there is none.
    mutating func judge(last: UInt64, _ moment: Moment) -> String? {
        let before = fault
        let ahead = ahead(moment)
        let isOff = ahead.map { abs($0) > Self.remarkMilliseconds } ?? false
        defer { if !isAlone { isRemarked = isOff } }
        if !isOff, ahead != nil { confirmed = nil }
        fault = fault(ahead: ahead, last: last, moment)
        if let fault { return fault == before ? nil : fault }
        if before != nil { return "this machine's clock is trusted again" }
        guard isOff, !isAlone, !isRemarked, let ahead else { return nil }
        return "this machine's clock is \(Self.span(ahead)) \(ahead > 0 ? "ahead of" : "behind") the centre's: set it"
    }

    /// Returns a warning if the clock has fallen behind the last timestamp. Timestamps then continue from the last one.
    mutating func remark(behind last: UInt64, _ moment: Moment) -> String? {
        let wall = moment.wallMilliseconds
        let wasBehind = isBehindStamp
        isBehindStamp = last > wall + TerritoryLimits.clockRemarkMilliseconds
        guard isBehindStamp, !wasBehind else { return nil }
        return "this machine's clock is \(last - wall) ms behind the last entry: new stamps continue from that entry"
    }

    private func fault(ahead: Int64?, last: UInt64, _ moment: Moment) -> String? {
        let remedy = "set it, or confirm it with `esep node trust-clock`"
        if let confirmed {
            let jump = difference(from: confirmed, moment)
            // A jump that was already visible during contact with another clock cannot be an offline pause.
            let wasHeard = references.values.contains { other in
                let own = Moment(
                    wallMilliseconds: UInt64(clamping: Int64(clamping: other.wall) + other.ahead),
                    steadyMilliseconds: other.steady)
                return other.steady >= confirmed.steady && difference(from: confirmed, own) > Self.wrongMilliseconds
            }
            let most = ahead == nil || (isAlone && !wasHeard) ? Int64(Self.silentMilliseconds) : Self.wrongMilliseconds
            guard jump > most else { return nil }
            return "this machine's clock has jumped \(Self.span(jump)) ahead since `trust-clock`: \(remedy)"
        }
        if let ahead {
            guard ahead > Self.wrongMilliseconds else { return nil }
            let wasAhead = references.values.contains { $0.ahead > Self.wrongMilliseconds }
            // Whole days keep the sentence constant while the clocks run.
            if wasAhead || !isAlone {
                return "this machine's clock is \(Self.span(ahead)) ahead of the centre's: \(remedy)"
            }
        }
        guard last >= Self.firstCredibleMilliseconds, moment.wallMilliseconds > last + Self.silentMilliseconds else {
            return nil
        }
        let days = (moment.wallMilliseconds - last) / 86_400_000
        return "this machine's clock is \(days) days after the last entry, and no other clock is known: \(remedy)"
    }

    static func span(_ milliseconds: Int64) -> String {
        let minutes = milliseconds.magnitude / 60_000
        return minutes >= 2_880 ? "\(minutes / 1_440) days" : "\(minutes) minutes"
    }
}
