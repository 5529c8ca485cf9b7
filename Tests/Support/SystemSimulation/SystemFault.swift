import Simulation

/// Fault in the system rung, or act of an operator. All faults of a seed are drawn before the run, each with its own
/// dice. So a run can leave out some faults and keep the others unchanged.
package struct SystemFault: Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        // Process: killed, or ended at a drawn stage of its next turn, with or without a loss of unsynced data.
        case killCentre, killTerritory, cutPowerCentre, cutPowerTerritory
        case endWithinTurnCentre, endWithinTurnTerritory
        case pauseCentre, pauseTerritory
        // Disk.
        case diskFullCentre, diskFullTerritory, indexLost
        // Clock.
        case clockJumpCentre, clockJumpTerritory
        // Lines: cut without notice, broken so that both ends notice, cut between voters.
        case cutLine, breakLine, cutPeer, isolateVoter, territoryAway, allAway
        // Operators.
        case transferLead, replaceVoter, addLearner
        // Bundle: a log travels as a file, and a receipt returns.
        case carryBundle
        // Files of a territory: copied, restored from the copy, run twice at once, lost.
        case copyDirectory, putBackDirectory, putBackMachine, putBackStore, copiedTwice, diskLost
        // Bodies: closed with or without a successor, or given another node. `drawBodyActs` draws these two.
        case retireBody, reseatBody
        // Sequences at one territory, drawn in storms: a line that breaks after each welcome, a machine that is copied
        // as a whole once the centre has refused its log, a directory that is copied once its node has a new seat.
        case lineFlaps, imagedWhenRefused, copiedWhenSeated
        // Rare events, only in seeds from `withAllEvents` on: a voter's directory is restored, a copy of the store
        // arrives with the first entry of a new leader, a machine starts with a wrong clock and without a line.
        case putBackVoter, copyBetweenLeads, startsWithWrongClock
        // Only in seeds from `withHostileTexts` on: a byte changes in the Raft log of a stopped voter.
        case damageVoter
        // Only in seeds of `withSecondSeats`: a second node joins or is closed, a backup starts beside its node.
        case secondSeat, secondSeatClosed, backupTried
        // Only in seeds from `withDials` on: the leader's turns stand still for long, a territory reaches one node of
        // the centre only, a line works in one direction.
        case stallLeader, reachOneVoter, oneWayLine
        // Only in seeds of `withPartners`.
        case diskLostInTurn, bothLosePower, cutPartners, partnerDies, partnerCarries
        case partnerSlow, partnerFull, partnerClock, partnerOlder

        static let ofPartners: [Kind] = [
            .diskLostInTurn, .bothLosePower, .cutPartners, .partnerDies, .partnerCarries, .partnerSlow, .partnerFull,
            .partnerClock, .partnerOlder,
        ]
        fileprivate static let rare: [Kind] = [.putBackVoter, .copyBetweenLeads, .startsWithWrongClock]
        fileprivate static let half: [Kind] = [.stallLeader, .reachOneVoter, .oneWayLine]
        fileprivate static let apart: [Kind] =
            [.retireBody, .reseatBody, .lineFlaps, .imagedWhenRefused, .copiedWhenSeated, .damageVoter] + rare
            + [.secondSeat, .secondSeatClosed, .backupTried] + half + ofPartners
        fileprivate static let weighed = allCases.filter { !apart.contains($0) }
        fileprivate static let ofStorms: [Kind] = [
            .copyDirectory, .putBackDirectory, .putBackMachine, .putBackMachine, .putBackStore, .copiedTwice,
            .copiedTwice, .copiedTwice, .diskLost, .killTerritory, .killTerritory, .cutPowerTerritory, .cutLine,
            .carryBundle, .lineFlaps, .lineFlaps, .imagedWhenRefused, .imagedWhenRefused, .copiedWhenSeated,
        ]
    }

    package var number: Int
    package var time: UInt64
    package var kind: Kind
    /// Territory whose machines the fault can hit; nil for any.
    var place: Int?
    var dice: SplitMix
}

/// Settings of one seed of the system rung: sizes, delays and rates of faults. Times are in virtual microseconds.
package struct SystemMix: Sendable {
    package var voters: Int
    package var territories: Int
    package var duration: Int
    var centreTick: Int
    var turn: Int
    var delay: ClosedRange<Int>
    var lossPerMille: Int
    var duplicatePerMille: Int
    var workInterval: Int
    var operatorInterval: Int
    /// Most documents that a territory submits.
    var documents: Int
    /// Percentages of a clerk's rounds in which the clerk also submits a document of another territory, or a
    /// correction.
    var sharedPerCent: Int
    var correctionPerCent: Int
    /// Most bytes of entries in one read of the log. Small batches make many proposals.
    var batchBytes: Int
    /// Bytes of applied proposals after which the Raft log is cut. A small value makes followers need copies of the
    /// store.
    var logBytes: Int
    /// The smallest value of `logBytes`.
    static let shortLog = 4_000
    /// Bytes of proposals that are applied in one transaction.
    var applyBytes: Int
    var preparesEarly: Bool
    /// Largest error of a clock in normal operation, in milliseconds.
    var skew: Int
    /// Wall milliseconds per virtual millisecond. In seeds with a long horizon a day lasts a tenth of a second or less.
    var wallRate: Int
    var faultInterval: Int
    var weights: [Int]
    /// Number of storms: sequences of copies, restores and losses at one territory.
    var storms: Int
    /// Number of seeds in four in which bodies are closed.
    var closingShare = 1

    init(_ dice: inout SplitMix, _ reduction: Reduction) {
        voters = dice.pick([1, 1, 3, 3, 3, 5])
        territories = dice.spread(from: 2, to: 20)
        duration = dice.next(in: 8_000_000...25_000_000)
        centreTick = 100_000
        turn = dice.spread(from: 1_000, to: 20_000)
        delay = 200...dice.spread(from: 2_000, to: 300_000)
        lossPerMille = dice.pick([0, 0, 20, 100])
        duplicatePerMille = dice.pick([0, 0, 20, 200])
        workInterval = dice.magnitude(from: 200_000, to: 3_000_000)
        operatorInterval = dice.magnitude(from: 200_000, to: 6_000_000)
        documents = dice.next(in: 3...max(4, 60 / territories))
        sharedPerCent = dice.pick([0, 10, 40])
        correctionPerCent = dice.pick([0, 20, 60])
        batchBytes = dice.pick([500, 5_000, 4 << 20])
        logBytes = dice.pick([4_000, 40_000, 16 << 20])
        applyBytes = dice.pick([1, 4_000, 1 << 20])
        preparesEarly = dice.next(below: 2) == 0
        skew = dice.pick([0, 1_000, 200_000, 900_000])
        wallRate = dice.next(below: 6) == 0 ? dice.pick([864_000, 2_400_000]) : 1
        faultInterval = dice.magnitude(from: 200_000, to: 5_000_000)
        weights = SystemMix.drawWeights(&dice)
        storms = dice.next(below: 4) == 0 ? 1 : 0
        if dice.next(below: 3) == 0 { narrow(&dice) }
        if reduction.without.contains(.loss) { lossPerMille = 0 }
        if reduction.without.contains(.duplicates) { duplicatePerMille = 0 }
        if reduction.without.contains(.slowTurns) { turn = 1_000 }
        if reduction.without.contains(.clocks) { (skew, wallRate) = (0, 1) }
        // Some faults are drawn from 2.5 s on, so the run must last at least that long.
        if let until = reduction.until { duration = min(duration, max(until, 2_500_000)) }
    }

    /// Makes a small and busy world with few other faults, so that long sequences of events at one territory can
    /// finish.
    private mutating func narrow(_ dice: inout SplitMix) {
        voters = dice.pick([1, 1, 1, 3])
        territories = dice.next(in: 2...3)
        delay = 200...dice.spread(from: 1_000, to: 20_000)
        (lossPerMille, duplicatePerMille, wallRate) = (0, 0, 1)
        workInterval = dice.magnitude(from: 50_000, to: 800_000)
        documents = dice.next(in: 10...40)
        (sharedPerCent, correctionPerCent) = (dice.pick([0, 40, 70]), dice.pick([20, 60]))
        faultInterval = dice.magnitude(from: 2_000_000, to: 20_000_000)
        storms = dice.next(in: 1...4)
        closingShare = 2
    }

    /// Draws the weight of each kind of fault. A seed has few kinds that occur often, or many that occur rarely.
    private static func drawWeights(_ dice: inout SplitMix) -> [Int] {
        let share = dice.pick([2, 4, 8])
        return SystemFault.Kind.weighed.map { kind in
            let isDrawn = dice.next(below: 8) < share
            let weight = dice.spread(from: 1, to: 8)
            // These faults cut every line, or add or remove a node for good. A low weight is enough.
            let isRare =
                kind == .allAway || kind == .replaceVoter || kind == .addLearner
                || kind == .copiedTwice || kind == .diskLost
            return !isDrawn ? 0 : isRare ? 1 : weight
        }
    }

    func drawFaults(_ dice: inout SplitMix) -> [SystemFault] {
        var faults = dice.events(
            of: SystemFault.Kind.weighed, weights: weights, from: 2_000_000, to: duration, every: faultInterval
        ).enumerated().map { SystemFault(number: $0, time: $1.time, kind: $1.kind, dice: $1.dice) }
        faults += drawBodyActs(&dice, after: faults.count)
        let place = dice.next(below: territories)
        for _ in 0..<storms { faults += drawStorm(&dice, at: place, after: faults.count) }
        return faults + drawFlaps(&dice, after: faults.count)
    }

    /// Draws clock jumps at any node, in half of the seeds.
    func drawClockJumps(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        guard dice.next(below: 2) == 0 else { return [] }
        return (0..<dice.next(in: 1...6)).map { number in
            SystemFault(
                number: count + number, time: UInt64(dice.next(in: 2_000_000...duration)),
                kind: dice.pick([.clockJumpCentre, .clockJumpTerritory]), dice: SplitMix(seed: dice.next()))
        }
    }

    /// Draws each kind of rare event in a third of the seeds.
    func drawRareEvents(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        SystemFault.Kind.rare.filter { _ in dice.next(below: 3) == 0 }.enumerated().map { number, kind in
            SystemFault(
                number: count + number, time: UInt64(dice.next(in: 2_500_000...duration)), kind: kind,
                dice: SplitMix(seed: dice.next()))
        }
    }

    /// Sets what seeds with cases need. Several voters can differ, and a storm makes copies of a directory.
    ///
    /// - Parameter isLogShort: true if followers often need a copy of the store. With a long log, a new member gets all
    ///   entries from the first on, unless keys for them are deleted.
    mutating func prepareCases(isLogShort: Bool) {
        voters = max(voters, 3)
        storms = max(storms, 1)
        logBytes = isLogShort ? Self.shortLog : 16 << 20
    }

    /// Draws a copy of the store that arrives with the first entry of a new leader, in seeds with a short log.
    func drawQuietJoin(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        guard logBytes == Self.shortLog else { return [] }
        let time = UInt64(dice.next(in: 4_000_000...7_000_000))
        return [SystemFault(number: count, time: time, kind: .copyBetweenLeads, dice: SplitMix(seed: dice.next()))]
    }

    /// Draws damaged logs of voters. Most change nothing, because the group then needs every voter.
    func drawDamage(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        (0..<4).map { number in
            SystemFault(
                number: count + number, time: UInt64(dice.next(in: 3_000_000...duration)), kind: .damageVoter,
                dice: SplitMix(seed: dice.next()))
        }
    }

    /// Draws nodes and lines that neither work nor fail.
    func drawHalfFaults(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        (0..<dice.next(in: 2...8)).map { number in
            SystemFault(
                number: count + number, time: UInt64(dice.next(in: 2_000_000...duration)),
                kind: dice.pick(SystemFault.Kind.half), dice: SplitMix(seed: dice.next()))
        }
    }

    /// Draws lines that break after each welcome, in a third of the seeds and at any territory.
    private func drawFlaps(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        guard dice.next(below: 3) == 0 else { return [] }
        return (0..<dice.next(in: 1...4)).map { number in
            SystemFault(
                number: count + number, time: UInt64(dice.next(in: 2_500_000...duration)), kind: .lineFlaps,
                dice: SplitMix(seed: dice.next()))
        }
    }

    /// Draws a storm: copies, restores and losses of one territory's directory shortly after one another.
    private func drawStorm(_ dice: inout SplitMix, at place: Int, after count: Int) -> [SystemFault] {
        let pause = dice.magnitude(from: 100_000, to: 2_000_000)
        var time = dice.next(in: 2_500_000...duration)
        return (0..<dice.next(in: 4...16)).compactMap { number in
            time += dice.next(in: pause / 2...pause * 3 / 2)
            let kind = dice.pick(SystemFault.Kind.ofStorms)
            let own = SplitMix(seed: dice.next())
            guard time < duration else { return nil }
            return SystemFault(number: count + number, time: UInt64(time), kind: kind, place: place, dice: own)
        }
    }

    /// Draws a few closings only, because a closed body has no more clerks.
    private func drawBodyActs(_ dice: inout SplitMix, after count: Int) -> [SystemFault] {
        guard dice.next(below: 4) < closingShare else { return [] }
        let share = dice.pick([1, 2, 3])
        return (0..<dice.next(in: 1...4)).map { number in
            let kind = dice.next(below: 4) < share ? SystemFault.Kind.retireBody : .reseatBody
            return SystemFault(
                number: count + number, time: UInt64(dice.next(in: 2_500_000...duration)), kind: kind,
                dice: SplitMix(seed: dice.next()))
        }
    }
}

/// Point in a turn at which the process ends.
enum Stage: CaseIterable {
    case beforeDeeds, beforeCommit, beforePromises, amongPromises, afterPromises
}
