import Consensus
import Law
import Records
import Roles
package import Simulation
import Uplink
import Wire

/// Simulator of the whole system: the real roles and stores, run turn by turn in virtual time over simulated lines.
/// Territories register, correct and send documents. The centre, with 1, 3 or 5 voters, archives, merges and derives
/// accounts. A run has a phase with faults and then one without. At its end, every node must have everything that it
/// should have.
package final class SystemWorld {
    enum Item {
        case tickCentre(CentreHost, run: Int)
        case tickTerritory(TerritoryHost, run: Int)
        case turnCentre(CentreHost, run: Int)
        case applyCentre(CentreHost, run: Int)
        case turnTerritory(TerritoryHost, run: Int)
        /// Effect that reads the store outside the turns.
        case readCentre(CentreHost, run: Int, CentreTurn.ImmediateEffect)
        case readTerritory(TerritoryHost, run: Int, TerritoryTurn.EffectAfterCommit)
        case giveCentre(CentreHost, run: Int, CentreInput)
        case copyArrives(CentreHost, run: Int, to: ReplicaID)
        case copyEnds(CentreHost, run: Int, to: ReplicaID, tries: Int)
        case provideCopy(CentreHost, run: Int)
        case copyMade(CentreHost, run: Int, LogIndex)
        case putBack(CentreHost)
        case joinBetweenLeads
        case copyMessage(PeerMessage, from: ReplicaID, to: ReplicaID)
        case peer(RaftMessage)
        case toCentre(Line, UplinkMessage)
        case toTerritory(Line, UplinkMessage)
        case lineDown(Line)
        case dial(TerritoryHost, run: Int)
        case dialEnds(TerritoryHost, run: Int, CentreHost, CentreHost?, isBlocked: Bool)
        case unblock(Set<Direction>)
        case giveTerritory(TerritoryHost, TerritoryInput)
        case lineTrialEnds(LineTrial, [(TerritoryHost, EntryIndex)])
        case seatNext
        case startCentre(CentreHost)
        case startTerritory(TerritoryHost)
        case restart(TerritoryHost, run: Int)
        case frame(Frame)
        case receipt(CentreHost, UInt32)
        case receiptArrives(CarriedReceipt)
        case stick(StickEvent)
        case work(TerritoryHost)
        case retry(Retry)
        case operate
        case compare
        case mendLine(Int, Int)
        case cutLine(TerritoryHost, Int)
        case closing(Int, SplitMix)
        case fault
        case heal
        case judgePersons
        case tendKeyrings
        case eraseCentre(CentreHost, run: Int)
        case eraseTerritory(TerritoryHost, run: Int)
        case keysAgain(CentreHost, run: Int)
        case lastAct
        case partner(PartnerItem)
        case territoryDies(TerritoryHost, pause: Int)
        case export(TerritoryHost)
    }

    /// Connection between a territory and one node of the centre. Messages arrive in order or not at all.
    final class Line {
        let session: Session
        let territory: TerritoryHost
        let centre: CentreHost
        let runs: (territory: Int, centre: Int)
        /// Node that the territory has dialled: `centre`, or a follower that passes the bytes on.
        let door: CentreHost
        let doorRun: Int
        /// Directions in which the connection delivers nothing any more; true is the one to the centre.
        var lost: Set<Bool> = []
        var isUp = true
        var arrival: (up: UInt64, down: UInt64) = (0, 0)
        /// Messages that were sent while the line was cut.
        var held: [(UplinkMessage, isUpward: Bool)] = []
        /// True if the connection is half open: it delivers nothing, and neither end notices.
        var isStuck = false
        /// Hello that the territory's node sent.
        var hello: Hello?
        /// Pass and frontier in the centre's welcome.
        var pass: [UInt8]?
        var frontier: Frontier?

        init(_ session: Session, _ territory: TerritoryHost, _ centre: CentreHost, through: CentreHost?) {
            door = through ?? centre
            doorRun = door.run
            self.session = session
            self.territory = territory
            self.centre = centre
            runs = (territory.run, centre.run)
        }
    }

    package let seed: UInt64
    let hasSecondSeats: Bool
    let hasPartners: Bool
    let hasApplyBugs: Bool
    /// Outcomes of an `ApplyBug` that this run has reached.
    package internal(set) var hasRejectedBatch = false
    package internal(set) var hasStoppedAtBatch = false
    package let features: Set<SystemFeature>
    /// Features that have had an effect on this run.
    package internal(set) var reached: Set<SystemFeature> = []
    /// Connections of partners to the leader that a follower relayed.
    package internal(set) var relayedPartners = 0
    /// Nil without restores by bundle.
    var sticks: Sticks?
    package let mix: SystemMix
    package var writeLine: ((String) -> Void)?
    /// Name of the planted bug that is switched on.
    let planted: String?
    let reduction: Reduction
    var chance: SplitMix
    package let faults: [SystemFault]
    /// Longest delay of a restart that a node requested itself, in virtual microseconds.
    let reopenPause: Int
    /// Nodes of all territories. Copies of a machine share the site of their original.
    let sites: [Site]
    var nextFault = 0
    var agenda = Agenda<Item>()
    /// Dice of their own, so that acts about persons shift no other event.
    var personalDice: SplitMix
    let keys = SimulatedKeys()
    var centres: [CentreHost] = []
    var territories: [TerritoryHost] = []
    var lines: [Session: Line] = [:]
    var partnerConnections: [Session: PartnerLine] = [:]
    /// Time until which the messages of a site do not reach its partner.
    var mutedUntil: [Site: UInt64] = [:]
    /// Last entries of the batches that a node has sent for its partner.
    var delivered: Set<LogAddress> = []
    var nextSession: UInt64 = 1
    /// Cut connections, as values of `line(_:_:)`: between voters, and between a territory's node and a voter.
    var cutPeers: Set<Int> = []
    var cutLines: Set<Int> = []
    /// Directions of lines that lose all messages.
    var blocked: Set<Direction> = []
    /// Number of trials of lines that have begun.
    var lineTrials = 0
    var isInLineTrial = false
    var isHealing = false
    var healingSince: UInt64 = 0
    var nextHealingCheck: UInt64 = 0
    var alike = AppliedAlike()
    var downlinks = DownlinkInOrder()
    var oracle = ClientOracle()
    var written = WrittenLogs()
    var archive = Archive()
    var given = NumbersGiven()
    var passes = PassesKept()
    var sessions = SessionsKept()
    var callers = CallersAnswered<Process>()
    var receipts = ErasureReceipts()
    var paired = PairedNumbers()
    package internal(set) var cases: [PartnerCase: Int] = [:]
    package internal(set) var trace = SystemTrace()
    package internal(set) var turns = 0
    /// Key numbers of the blocks that the centre seals, shared by all its nodes.
    let centreLeaves = Leaves(after: 0)
    var acts: UInt64 = 0
    /// Number of `sites` that have a seat, and number of machines that were created for territories.
    var seatedSites = 0
    var nextMachine = 0
    var seating: Seating?
    var nextSeating = SystemWorld.firstSeating
    var questions: [UInt64: SeatQuestion] = [:]
    /// Closings that an operator requested, by territory, with their kind.
    var closings: [Int: SystemFault.Kind] = [:]
    /// Time until which officers write nothing at the centre.
    var quietUntil: UInt64 = 0
    /// Follower that pauses while its copy of the store arrives.
    var pausedFollower: ReplicaID?
    /// Acts after the first healing, in seeds from `withLastActs` on.
    var lastActs: LastActs?
    /// Files of a node of the centre from the time when the faults ended.
    var centreToLose: DiskImage?
    /// Bundles on their way: number of the last export, last ticket, and author of each ticket.
    var nextExport: UInt64 = 0
    var nextTicket = SystemWorld.firstCarried
    var carried: [UInt64: UInt32] = [:]
    static let firstCarried: UInt64 = 1 << 42
    static let firstSeating: UInt64 = 1 << 40
    static let firstChange: UInt64 = 1 << 41
    var nextChange = SystemWorld.firstChange

    package init(seed: UInt64, reduction: Reduction = .none, planted: String? = nil) {
        let hasApplyBugs = Self.withApplyBugs.contains(seed)
        self.hasApplyBugs = hasApplyBugs
        var seed = hasApplyBugs ? Self.withPersonalActs + seed % Self.withAllEvents : seed
        let isMixed = Self.mixed.contains(seed)
        let isSpecial = [Self.withSecondSeats, Self.withPartners, Self.withSticks].contains { $0.contains(seed) }
        let like = Self.withPartners.contains(seed) && seed % 2 == 1 ? Self.withPersonalActs : Self.withAllEvents
        let base = isSpecial ? like + seed % Self.withAllEvents : seed
        let features = isMixed ? SystemFeature.drawn(for: seed) : SystemFeature.fixed(for: seed, base: base)
        self.features = features
        hasSecondSeats = features.contains(.secondSeats)
        hasPartners = features.contains(.partners)
        if features.contains(.sticks) { sticks = Sticks() }
        var dice = SplitMix(seed: seed ^ 0x5e5)
        seed = base
        self.seed = seed
        self.planted = planted
        self.reduction = reduction
        personalDice = SplitMix(seed: seed ^ 0x94)
        chance = SplitMix(seed: dice.next())
        var mix = SystemMix(&dice, reduction)
        if isMixed { mix.prepareMixed(features, &dice) }
        if features.contains(.cases), !isMixed { mix.prepareCases(isLogShort: seed % 2 == 0) }
        // The time for cards to arrive is promised for lines within a country.
        if seed >= Self.withDials { mix.delay = 200...min(mix.delay.upperBound, 50_000) }
        if hasPartners, !isMixed { mix.preparePartners(&dice, hasStorms: seed % 8 >= 6) }
        self.mix = mix
        sites = (0..<mix.territories).flatMap { [hasPartners] place in
            (0..<(hasPartners && place % 2 == 0 ? 2 : 1)).map { Site(place: place, side: $0) }
        }
        var drawn = mix.drawFaults(&dice)
        if features.contains(.clockJumps) { drawn += mix.drawClockJumps(&dice, after: drawn.count) }
        reopenPause = dice.pick([200_000, 200_000, 3_000_000])
        if features.contains(.rareEvents) { drawn += mix.drawRareEvents(&dice, after: drawn.count) }
        if features.contains(.cases), !isMixed { drawn += mix.drawQuietJoin(&dice, after: drawn.count) }
        if features.contains(.bundles) { drawn += mix.drawBundles(&dice, after: drawn.count) }
        if features.contains(.damagedLogs) { drawn += mix.drawDamage(&dice, after: drawn.count) }
        if features.contains(.halfFaults) {
            drawn += mix.drawHalfFaults(&dice, after: drawn.count)
            // These faults remove a voter for good, and the trials of lines need three.
            if !isMixed { drawn.removeAll { $0.kind == .putBackVoter || $0.kind == .damageVoter } }
        }
        if hasSecondSeats { drawn += mix.drawSecondSeats(&dice, after: drawn.count) }
        if hasPartners { drawn += mix.drawPartnerFaults(&dice, after: drawn.count) }
        if features.contains(.sticks) { drawn += mix.drawSticks(&dice, after: drawn.count) }
        faults = drawn.sorted { ($0.time, $0.number) < ($1.time, $1.number) }
    }

    package var now: UInt64 { agenda.now }
    package var virtualSeconds: Double { Double(agenda.now) / 1_000_000 }

    func say(_ sentence: @autoclosure () -> String) {
        guard let writeLine else { return }
        let milliseconds = agenda.now / 1000
        let fraction = String(1000 + milliseconds % 1000).dropFirst()
        writeLine("\(milliseconds / 1000).\(fraction) s  \(sentence())")
    }

    func simulate() -> Violation? {
        defer { removeFiles() }
        do {
            try createCentre()
            while let item = agenda.next() {
                try execute(item)
                if isHealing, !isInLineTrial, try isHealed(), try !beginLineTrial(), !beginLastActs() { break }
            }
            try checkAtRest()
            try loseCentre()
            if hasPartners { say(casesMet) }
            return nil
        } catch let violation as Violation {
            say("\(violation)")
            return violation
        } catch {
            say("\(error)")
            return Violation("storage", "\(error)")
        }
    }

    private func createCentre() throws {
        let voters = (1...mix.voters).map { ReplicaID(UInt64($0)) }
        for id in voters {
            let host = try CentreHost(
                id, founding: .founding(voters: voters), mix: mix, lacksPatch: drawLacksPatch(), keysOf: nil)
            host.skew = Int64(chance.next(in: -mix.skew...mix.skew))
            centres.append(host)
            agenda.add(.startCentre(host), after: 0)
        }
        say(
            """
            \(mix.voters) voters, \(mix.territories) territories with \(mix.documents) documents each, \
            \(mix.wallRate == 1 ? "a short" : "a long") horizon
            """)
        say("features: \(SystemFeature.allCases.filter(has).map(\.rawValue).joined(separator: ", "))")
        agenda.add(.seatNext, after: 1_000_000)
        agenda.add(.operate, after: mix.operatorInterval)
        agenda.add(.compare, after: 5_000_000)
        agenda.add(.heal, after: mix.duration)
        scheduleFault()
        if isMixed, sticks != nil { agenda.add(.stick(.round), after: 4_000_000) }
        guard hasPersonalActs else { return }
        if has(.personalActs) { agenda.add(.judgePersons, after: 3_000_000) }
        agenda.add(.tendKeyrings, after: 4_000_000)
    }

    private func removeFiles() {
        centreToLose?.remove()
        for host in centres {
            try? host.close()
            host.removeDisk()
        }
        for host in territories where !host.isRetired {
            try? host.close()
            host.removeDisk()
        }
    }

    private func execute(_ item: Item) throws {
        switch item {
        case .tickCentre(let host, let run):
            guard host.run == run, host.isUp else { return }
            give(.tick, to: host)
            maintainSnapshots(host)
            agenda.add(item, after: mix.centreTick)
            try tendApplier(of: host)
        case .tickTerritory(let host, let run):
            guard host.run == run, host.isUp else { return }
            give(.tick, to: host)
            agenda.add(item, after: 1_000_000)
        case .turnCentre(let host, let run): try turn(host, run)
        case .applyCentre(let host, let run): if host.run == run, host.isUp { try apply(host) }
        case .turnTerritory(let host, let run): try turn(host, run)
        case .readCentre(let host, let run, let effect): if host.run == run, host.isUp { try read(effect, host) }
        case .readTerritory(let host, let run, let effect): if host.run == run, host.isUp { try read(effect, host) }
        case .giveCentre(let host, let run, let input): if host.run == run { give(input, to: host) }
        case .copyArrives(let host, let run, let peer):
            if host.run == run, host.isUp { try copyArrives(from: host, to: peer) }
        case .copyEnds(let host, let run, let peer, let tries):
            if host.run == run, host.isUp { copyEnds(host, to: peer, tries) }
        case .provideCopy(let host, let run): if host.run == run, host.isUp { try provideCopy(host) }
        case .copyMade(let host, let run, let applied): if host.run == run { try copyIsMade(host, as: applied) }
        case .putBack(let host): try putBack(host)
        case .joinBetweenLeads: try joinBetweenLeads()
        case .copyMessage(let message, let peer, let id): try arrives(message, from: peer, to: id)
        case .peer(let message): try arrives(message)
        case .toCentre(let line, let message):
            if carries(line) { give(.received(line.session, message), to: line.centre) }
        case .toTerritory(let line, let message):
            guard carries(line) else { return }
            if case .welcome(let welcome) = message { (line.pass, line.frontier) = (welcome.pass, welcome.frontier) }
            give(.received(line.session, message), to: line.territory)
        case .lineDown(let line): lineDown(line)
        case .dial(let host, let run): dial(host, run)
        case .dialEnds(let host, let run, let door, let target, let isBlocked):
            if host.run == run, host.isUp { endDial(of: host, door, target, isBlocked: isBlocked) }
        case .unblock(let directions): if !isInLineTrial { blocked.subtract(directions) }
        case .giveTerritory(let host, let input): give(input, to: host)
        case .lineTrialEnds(let trial, let due): try endLineTrial(trial, due)
        case .seatNext: seatNext()
        case .startCentre(let host): try start(host)
        case .startTerritory(let host): try start(host)
        case .restart(let host, let run): try restart(host, run)
        case .frame(let frame): try arrives(frame)
        case .receipt(let host, let author): try writeReceipt(author, at: host)
        case .receiptArrives(let receipt): try arrives(receipt)
        case .stick(let event): try execute(event)
        case .work(let host): try work(host)
        case .retry(let retry): try submit(retry)
        case .operate: try operate()
        case .compare: try compare()
        case .mendLine(let territory, let centre): mendLine(territory, centre)
        case .closing(let place, var dice): if !isHealing { askClosing(of: place, .retireBody, &dice) }
        case .cutLine(let host, let pause): for centre in centres { cutOff(host, from: centre, for: pause) }
        case .fault: try fault()
        case .heal: try heal()
        case .judgePersons: try judgePersons()
        case .tendKeyrings: try tendKeyrings()
        case .eraseCentre(let host, let run): if host.run == run, host.isUp { try erase(host) }
        case .eraseTerritory(let host, let run): if host.run == run, host.isUp { try erase(host) }
        case .keysAgain(let host, let run): if host.run == run, host.isUp { try getKeysAgain(host) }
        case .lastAct: try continueLastActs()
        case .partner(let item): try execute(item)
        case .territoryDies(let host, let pause): if !isHealing { try crash(host, restartAfter: pause) }
        case .export(let host): try export(host)
        }
    }

    private func mendLine(_ territory: Int, _ centre: Int) {
        if territory < 0 {
            cutPeers.remove(centre)
        } else {
            cutLines.remove(Self.line(territory, centre))
            mend { $0.territory.number == territory && Int($0.door.id.number) == centre }
        }
    }

    static func line(_ territory: Int, _ centre: Int) -> Int { territory * 64 + centre }

    // MARK: - Starts

    func start(_ host: CentreHost) throws {
        guard !host.isUp, !host.isRetired else { return }
        guard agenda.now >= host.fullUntil else {
            return agenda.add(.startCentre(host), after: Int(host.fullUntil - agenda.now))
        }
        replaceProgram(of: host)
        installApplyBug(at: host)
        do {
            guard try nodeBug == .putBackVotes || host.isInPlace() else {
                return refuseToStart(host, because: "its files were copied")
            }
            guard try startsWithLog(host) else { return refuseToStart(host, because: "its Raft log is damaged") }
        } catch let violation as Violation {
            throw violation
        } catch {
            throw Violation("restart", "centre-\(host.id) does not start: \(error)")
        }
        drawRoom(of: host)
        alike.starts(host)
        say("centre-\(host.id) starts at \(host.role?.applied ?? 0)")
        give(.electionTicks(chance.next(in: 10...19)), to: host)
        greet(host)
        agenda.add(.tickCentre(host, run: host.run), after: chance.next(in: 1...mix.centreTick))
        if hasPersonalActs { agenda.add(.eraseCentre(host, run: host.run), after: 500_000) }
    }

    func start(_ host: TerritoryHost) throws {
        guard !host.isUp, !host.isRetired else { return }
        do {
            try host.start(planted: nodeBug)
        } catch let violation as Violation {
            throw violation
        } catch {
            throw Violation("restart", "\(host.label) does not start: \(error)")
        }
        host.dialled = Dials()
        say("\(host.label) starts at \(host.last)")
        give(.started(nonceSalt: host.sealer.salt, software: "simulated"), to: host)
        agenda.add(.tickTerritory(host, run: host.run), after: chance.next(in: 1...1_000_000))
        if hasPersonalActs { agenda.add(.eraseTerritory(host, run: host.run), after: 1_000_000) }
        guard host.partnerSettings != nil else { return }
        countStart(of: host)
        agenda.add(.partner(.tick(host, run: host.run)), after: chance.next(in: 1...250_000))
    }

    /// Leader of the newest term.
    var leader: CentreHost? {
        var best: CentreHost?
        for host in centres where host.role?.isLeader == true {
            if best.map({ $0.role?.standing.term ?? 0 < host.role?.standing.term ?? 0 }) ?? true { best = host }
        }
        return best
    }

    /// Number of territories that have a seat.
    var places: Int { seatedSites == 0 ? 0 : sites[seatedSites - 1].place + 1 }

    /// Nodes of the centre that are not retired.
    var members: [CentreHost] { centres.filter { !$0.isRetired } }

    // MARK: - Inputs and time

    func give(_ input: CentreInput, to host: CentreHost) {
        guard host.isUp else { return }
        note(input, at: host)
        host.inbox.append(input)
        schedule(host)
    }

    func give(_ input: TerritoryInput, to host: TerritoryHost) {
        guard host.isUp else { return }
        note(input, at: host)
        host.inbox.append(input)
        schedule(host)
    }

    func schedule(_ host: CentreHost) {
        guard !host.hasTurn else { return }
        host.hasTurn = true
        agenda.add(.turnCentre(host, run: host.run), after: chance.next(in: 100...mix.turn))
    }

    func schedule(_ host: TerritoryHost) {
        guard !host.hasTurn else { return }
        host.hasTurn = true
        agenda.add(.turnTerritory(host, run: host.run), after: chance.next(in: 100...mix.turn))
    }

    func moment(_ skew: Int64) -> Moment {
        let passed = agenda.now / 1000
        let wall = Int64(Papers.noon + agenda.now * UInt64(mix.wallRate) / 1000) + skew
        return Moment(wallMilliseconds: UInt64(wall), steadyMilliseconds: passed + 1_000)
    }
}
