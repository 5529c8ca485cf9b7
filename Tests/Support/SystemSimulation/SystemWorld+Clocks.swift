import CentreState
import Consensus
import Law
import Records
import Roles
import Simulation
import Uplink

/// Clocks that jump days ahead, the operator who sets them right, and the years of numbers and reports.
///
/// In seeds before `withAllEvents`, and where a day lasts less than a second, the operator confirms every clock. Stamps
/// and numbers must be correct even then.
extension SystemWorld {
    private static let day: Int64 = 86_400_000

    /// True if nodes judge their clocks. Operators then release only nodes whose clock is right.
    var judgesClocks: Bool { hasAllEvents && mix.wallRate == 1 }

    /// Draws the error of a clock after a jump, in milliseconds. No clock shows a day before the documents were
    /// written.
    func drawClockError(_ dice: inout SplitMix) -> Int64 {
        guard judgesClocks else {
            let size = dice.pick([60_000, 1_200_000, 86_400_000 * 30])
            return Int64(dice.next(in: -size...size))
        }
        let days = dice.pick([-3, 0, 3, 300, 3_652])
        return Int64(days) * Self.day + Int64(dice.next(in: 0...1_200_000))
    }

    /// Starts a machine without a line and with a wrong clock, so that nothing reveals the error. The clock is set
    /// right before the line returns, or later.
    func startWithWrongClock(_ host: TerritoryHost, _ dice: inout SplitMix) throws {
        guard judgesClocks else { return }
        reach(.rareEvents)
        host.skew = 300 * Self.day
        host.extraDocuments += 8
        for host in territories { host.mayDoubtClock = true }
        for centre in centres { cutOff(host, from: centre, for: dice.next(in: 5_000_000...15_000_000)) }
        try crash(host, restartAfter: dice.next(in: 10_000...500_000))
    }

    private func isWrong(_ skew: Int64) -> Bool { skew.magnitude > Self.day }

    /// Sets wrong clocks right some time after they jumped, and releases nodes that doubt a right clock.
    func tendClocks() throws {
        guard judgesClocks else {
            // If years pass in minutes, a centre that paused doubts its clocks and waits for the operator.
            for host in centres where host.isUp && host.role?.clockFault != nil { give(.clockTrusted, to: host) }
            return
        }
        for host in centres where host.isUp {
            if isWrong(host.skew) {
                if isHealing || chance.next(below: 3) == 0 { host.skew = 0 }
            } else if host.role?.clockFault != nil {
                say("the operator releases the clock of centre-\(host.id)")
                give(.clockTrusted, to: host)
            }
        }
        for host in active where host.isUp {
            if isWrong(host.skew) {
                if isHealing || chance.next(below: 3) == 0 { host.skew = 0 }
            } else if host.doubtsClock {
                say("the operator releases the clock of \(host.label)")
                give(.clockTrusted, to: host)
            }
        }
        try wrongClocksDoNotLead()
        // Reports name the day of the last proposal, so an old day needs a new proposal.
        if isHealing, let leader, try !hasRightDay(leader) {
            let look = AccessEntry(officer: "officer", action: "person.find", subjects: [], position: 0, block: nil)
            give(.submit(oracle.submits([], meaning: []), [.access(look)]), to: leader)
        }
    }

    /// Checks that no node keeps the lead while it doubts its clock. Runs every few seconds.
    private func wrongClocksDoNotLead() throws {
        for host in centres {
            let term = host.role?.isLeader == true && host.role?.clockFault != nil ? host.role?.standing.term : nil
            if let term, host.doubtfulLead == term, agenda.now > host.pausedUntil + 5_000_000 {
                throw Violation("clocks", "centre-\(host.id) leads term \(term), though it doubts its clock")
            }
            host.doubtfulLead = term
        }
    }

    /// Returns true if reports of this node name today.
    func hasRightDay(_ host: CentreHost) throws -> Bool {
        guard judgesClocks, let store = host.store else { return true }
        return try store.day() == Day(milliseconds: moment(0).wallMilliseconds)
    }

    /// Checks the numbers that a territory assigned in a turn.
    ///
    /// - A right clock gives the right year, whatever it showed before. This does not hold for nodes that received a
    ///   wrong time from the centre: they cannot know better.
    /// - A clock that was a day ahead when the centre last sent the time gives no number until it is right.
    func yearsAreRight(_ turn: TerritoryTurn, _ host: TerritoryHost, _ inputs: [TerritoryInput]) throws {
        // A wrong time that arrives in this turn may have misled the node before it assigned the numbers.
        guard judgesClocks, !inputs.contains(where: { errorOfTime(in: $0).map(isWrong) ?? false }) else { return }
        let year = Day(milliseconds: moment(0).wallMilliseconds).civil.year
        // A time that arrives in this turn can follow the numbers.
        let wasAhead =
            !inputs.contains { errorOfTime(in: $0) != nil } && host.role?.clockOffset.map { $0 < -Self.day } == true
        for appended in turn.appended where appended.entry.origin == nil {
            guard case .document(let document) = appended.entry.body else { continue }
            if host.knowsTime, wasAhead, host.skew > Self.day + 3_600_000 {
                throw Violation("clocks", "\(host.label) gives \(document.number), and its clock runs days ahead")
            }
            if !isWrong(host.skew), !host.isMisled, document.number.year != year {
                throw Violation("clocks", "\(host.label) gives \(document.number), and its clock is right")
            }
        }
    }

    /// Notes whether the centre sent the time to the node in this turn, and whether that time was right.
    func noteTime(_ host: TerritoryHost, _ inputs: [TerritoryInput]) {
        guard judgesClocks else { return }
        let own = Int64(moment(host.skew).wallMilliseconds) - Int64(moment(0).wallMilliseconds)
        for input in inputs {
            if case .clockTrusted = input { (host.knowsTime, host.isMisled) = (false, false) }
            // The node ignores messages of a closed session.
            guard let error = errorOfTime(in: input), host.role?.clockOffset == error - own else { continue }
            (host.knowsTime, host.isMisled) = (error.magnitude < 3_600_000, isWrong(error))
        }
    }

    /// Returns the error of the centre's time in this input; nil if the input contains no time.
    private func errorOfTime(in input: TerritoryInput) -> Int64? {
        let wall: UInt64
        switch input {
        case .received(_, .welcome(let welcome)): wall = welcome.wallMilliseconds
        case .received(_, .keepAlive(let milliseconds, _, _, _)): wall = milliseconds
        default: return nil
        }
        return Int64(wall) - Int64(moment(0).wallMilliseconds)
    }
}
