import CentreState
import Consensus
import Law
import Node
import NodeBase
import Records
import Replication
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Uplink
import Wire

/// Simulator of a cluster whose operators enact editions, replace the authority, and make and restore backups, in any
/// order. Its nodes have real directories, keys and certificates. Whenever the cluster comes to rest, the centre must
/// find every person who was acknowledged and not destroyed (`PersonsFound`).
///
/// The seed decides all events. The product draws keys and salts by itself, and no event depends on their values.
final class RestoreWorld {
    let steps: [OperatorStep]
    let hasPartners: Bool
    private let writeLine: ((String) -> Void)?
    private let disk: DiskImage
    let centre: CentreMachine
    var territories: [TerritoryMachine] = []
    var persons = PersonsFound()
    var access = AccessKept()
    /// True from the reset of the centre to an image until its recovery.
    var isRolledBack = false
    /// Virtual microseconds since the start, without the days that `passDays` has skipped.
    var now: UInt64 = 0
    var skippedDays = 0
    private(set) var stepsTaken = 0
    var turns = 0
    var kills: [Kill] = []
    var arePartnersCutOff = false
    /// Generation of the last restore of the centre.
    var lastGeneration: UInt32 = 0
    /// True if the centre has named a gap between editions since the cluster was last at rest.
    var hadEditionGap = false
    private var lastNumber: UInt64 = 0
    /// Outcomes of acts at the centre that nobody has read yet, by ticket.
    var outcomes: [UInt64: [OwnOutcome]] = [:]
    /// Requests of nodes for new seats that the centre has not answered yet.
    var reseats: [(session: Session, peer: CentrePeer, request: Reseat)] = []

    /// Time between two ticks of the centre, in virtual microseconds.
    private static let tick: UInt64 = 100_000
    /// Largest number of ticks until the cluster is at rest, with all that operators must do for it.
    private static let ticksToRest = 2_400

    init(seed: UInt64, reduction: Reduction, writeLine: ((String) -> Void)?) throws {
        steps = OperatorStep.draw(seed: seed).filter { reduction.kept?.contains($0.number) ?? true }
        hasPartners =
            SystemRung.restoresWithPartners.contains(seed) || SystemRung.withRollbacks.contains(seed) && seed % 2 == 1
        self.writeLine = writeLine
        disk = try DiskImage.make("cluster")
        centre = try CentreMachine(in: disk.path)
    }

    var folder: String { disk.path }
    var machines: [any Machine] { [centre] + territories }
    var today: Day { Day(milliseconds: moment.wallMilliseconds) }

    var moment: Moment {
        let passed = now / 1000 + UInt64(skippedDays) * 86_400_000
        return Moment(wallMilliseconds: Papers.noon + passed, steadyMilliseconds: passed + 1_000)
    }

    /// Returns a number for a ticket, session or name. No number is returned twice.
    func nextNumber() -> UInt64 {
        lastNumber += 1
        return lastNumber
    }

    func say(_ sentence: @autoclosure () -> String) {
        writeLine?("\(now / 1_000_000).\(now / 100_000 % 10) s  \(sentence())")
    }

    /// Runs the seed and deletes its files. Returns nil if every check passed.
    func run() -> Violation? {
        defer {
            for machine in machines { try? machine.stop() }
            disk.remove()
        }
        do {
            try begin()
            for step in steps { try take(step) }
            try rest()
            return nil
        } catch {
            let violation = error as? Violation ?? Violation("storage", "\(error)")
            say("\(violation)")
            return violation
        }
    }

    /// Starts a centre and a territory, and backs up both, so that every restore finds a backup.
    private func begin() throws {
        try makeBackupKey()
        try startCentre()
        try hasPartners ? joinPartners() : joinTerritory()
        try rest()
        for machine in machines where !hasPartners { try backUp(machine, withKeys: true, keep: nil) }
    }

    private func take(_ step: OperatorStep) throws {
        stepsTaken += 1
        var dice = step.dice
        let territory = dice.pick(territories)
        say("step \(step.number), \(step.kind.rawValue)")
        switch step.kind {
        case .register: try register(at: territory, &dice)
        case .destroy: try destroy(&dice)
        case .enactEdition: try enactEdition(&dice)
        case .passDays: skippedDays += dice.pick([1, 3, 30])
        case .replaceAuthority: try replaceAuthority()
        case .backUpCentre: try backUp(centre, &dice)
        case .backUpTerritory: try backUp(territory, &dice)
        case .rehearse: try rehearse(dice.pick(machines), &dice)
        case .restoreCentre: try restore(centre, &dice)
        case .restoreTerritory: try restore(territory, &dice)
        case .joinTerritory: try joinTerritory()
        case .cutLine: cutLine(of: territory)
        case .restartCentre: try restartCentre()
        case .restartTerritory: try restart(territory)
        case .losePartner: try losePartner(territory, &dice)
        case .newKeysAtOnePartner: try giveNewKeys(to: territory, &dice)
        case .losePartnerAndCentre: try losePartnerAndCentre(territory, &dice)
        case .decideAtBoth: try decideAtBoth(territory, &dice)
        case .changeAccess: try changeAccess(&dice)
        case .rollBackCentre: try rollBackCentre(&dice)
        case .kill:
            return kills.append(Kill(place: dice.next(below: machines.count), ticksLeft: dice.next(in: 1...25)))
        }
        // Otherwise the next step meets messages on their way, and nodes that have not recovered yet.
        if step.kind != .cutLine, dice.next(below: 2) == 0 { return try rest() }
        for _ in 0..<dice.next(below: 12) { try passTick() }
    }

    // MARK: Time

    /// Lets a tick pass. Each node runs a turn, and then the leader does the work that a real one does in tasks.
    func passTick() throws {
        now += Self.tick
        try passKills()
        centre.inbox.append(.tick)
        try runCentreTurn()
        for territory in territories {
            if now % 1_000_000 == 0 { territory.inbox.append(.tick) }
            if hasPartners, now % 200_000 == 0 { territory.inbox.append(.partner(.tick)) }
            if let time = territory.dialAt, time <= now { try dial(territory) }
            try runTurn(of: territory)
        }
        try assignSeats()
        try decideAgain()
        try followAuthority()
    }

    /// Mends all lines, and lets operators follow the manual until all nodes have everything. Then checks the persons.
    func rest() throws {
        for territory in territories { territory.isCutOff = false }
        var (calm, missing) = (0, "")
        for _ in 0..<Self.ticksToRest {
            try passTick()
            try replaceRefusedNodes()
            let lack = try missingToRest() ?? closeEditionGap()
            (calm, missing) = (lack == nil ? calm + 1 : 0, lack ?? missing)
            if calm == 2, try noteRenewals() { calm = 0 }
            guard calm > 3 else { continue }
            for territory in territories { try territory.eraseKeys() }
            say("the cluster is at rest")
            hadEditionGap = false
            try access.check(try centre.law, at: centre.label)
            for territory in territories { try access.check(territory) }
            return try persons.check(centre, territories)
        }
        throw Violation("liveness", "the cluster does not come to rest: \(missing)")
    }

    /// Returns what the cluster still lacks, or nil.
    private func missingToRest() throws -> String? {
        guard kills.isEmpty else { return "a kill is due" }
        let role = try centre.running.role
        guard role.openTerm != nil, role.applied == role.replica.lastMark.index else {
            return "the centre has not applied its log"
        }
        if try lacksAuthority { return "the centre's log lacks its authority" }
        if try centre.store.returnedActCount() > centre.settledReturns { return "lost decisions are not back" }
        for territory in territories {
            let here = try territory.running.role
            if let reason = territory.refusal ?? here.registrationStop.map({ "\($0)" }) {
                return "\(territory.label): \(reason)"
            }
            let state = here.state
            guard territory.session != nil, !state.isRestoring, state.hasAllFormerLogs,
                let seat = role.seats[here.seat.author], state.frontier == state.last, seat.frontier == state.last,
                state.downlink == seat.downlinkLast
            else { return "\(territory.label) has not settled, with \(state.aside) entries aside" }
            if let lack = try missingToPairing(territory) { return lack }
        }
        return try centre.store.seats().filter(\.isAwaited).map(\.name).min().map { "the centre waits for \($0)" }
    }

    // MARK: Starts

    func startCentre() throws {
        try centre.start()
        for _ in 0..<100 {
            let process = try centre.running
            if process.role.openTerm != nil { return }
            now += Self.tick
            centre.inbox.append(.tick)
            try runCentreTurn()
        }
        throw Violation("liveness", "the only voter does not lead")
    }

    func stop(_ machine: any Machine) throws {
        for territory in territories where machine === centre || machine === territory { close(territory) }
        if let territory = machine as? TerritoryMachine { closePartnerLink(of: territory) }
        try machine.stop()
    }

    func restartCentre() throws {
        try stop(centre)
        try startCentre()
    }

    func restart(_ territory: TerritoryMachine) throws {
        try stop(territory)
        try territory.start()
        if access.informed.contains(territory.label) { try access.check(territory) }
    }
}
