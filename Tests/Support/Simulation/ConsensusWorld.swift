import Consensus

/// Simulator of the consensus alone: replicas over simulated disks and lines, in virtual time, from one seed. A run has
/// a phase with faults and then one without, which must end with the same index at every node. The first violation ends
/// the run.
package final class ConsensusWorld {
    enum Item {
        case tick(SimulatedNode, run: Int)
        case turn(SimulatedNode, run: Int)
        case synced(SimulatedNode, run: Int, count: Int)
        case arrives(Envelope)
        case snapshotMade(SimulatedNode, run: Int, to: ReplicaID)
        case snapshotDue(SimulatedNode, run: Int, to: ReplicaID)
        case restart(SimulatedNode)
        case temporaryFaultEnds(SimulatedNode, run: Int, TemporaryFault)
        case mended(from: ReplicaID, to: ReplicaID)
        case fault
        case propose
        case read
        case repair
        case connectsTwin(SimulatedNode)
        case endsTwins
        case heal
    }

    /// Faults that end by themselves.
    enum TemporaryFault { case slowDisk, slowProcess, lateLines, clock }

    package let seed: UInt64
    package let mix: FaultMix
    package internal(set) var trace = Trace()
    /// Receives each line of the run's story; nil if nothing reads the story.
    package var writeLine: ((String) -> Void)?
    /// True if the run ended without a verdict on progress, because no quorum was left.
    package internal(set) var hasLostQuorum = false

    /// Name of the planted bug that is switched on.
    let planted: String?
    let shellBug: PlantedShellBug?
    let reduction: Reduction
    /// Chance of lines, disks and clients. Each fault has its own dice.
    var chance: SplitMix
    package let faults: [Fault]
    /// Size of each node's disk in bytes; nil if a run cannot fill the disk.
    var diskSize: Int?
    var nextFault = 0
    var agenda = Agenda<Item>()
    var network = SimulatedNetwork()
    /// Nodes in the order of their numbers, from 1.
    var nodes: [SimulatedNode] = []
    var isHealing = false
    var healingSince: UInt64 = 0
    /// Number of entries that the last voter still had to apply when the faults ended.
    var backlogAtHealing: UInt64 = 0
    /// Index that all nodes must reach after the faults have ended.
    var goal: LogIndex?
    var nextContext: UInt64 = 1
    var staged: [Staged: AppliedState] = [:]
    var rollback: Rollback?
    /// Clone of a voter, while the clone runs.
    var twin: Twin?
    /// Members that the group can lose for good and still have a quorum. They already count as lost.
    var countedAsLost: Set<ReplicaID> = []
    /// Number of future messages that will arrive a second time, much later.
    var replays = 0
    private var spareInbox: [Replica.Event] = []

    var elections = ElectionSafety()
    var appendOnly = LeaderAppendOnly()
    var matching = LogMatching()
    var history = CommittedHistory()
    var completeness = LeaderCompleteness()
    var quorums = CommittedOnQuorum()
    var promises = PromisesAreStored()
    var stable = StableIsDurable()
    var equality = ReplicaEquality()
    var traffic = BoundedTraffic()
    var callers = CallersAnswered<ReplicaID>()
    var oracle = ClientOracle()

    /// Names of the bugs that this build can switch on.
    package static var bugs: [String] { Planting.bugs + PlantedShellBug.allCases.map(\.rawValue) }

    package init(seed: UInt64, reduction: Reduction = .none, planted: String? = nil) {
        self.seed = seed
        self.planted = planted
        shellBug = planted.flatMap { PlantedShellBug(rawValue: $0) }
        self.reduction = reduction
        var dice = SplitMix(seed: seed)
        chance = SplitMix(seed: dice.next())
        mix = FaultMix(&dice, reduction)
        faults = mix.drawFaults(&dice)
        diskSize = dice.next(below: 4) == 0 ? dice.pick(Self.diskSizes) : nil
        let voters = (1...mix.voters).map { ReplicaID(UInt64($0)) }
        for _ in voters {
            addNode(SimulatedStore.Image(founding: voters))
        }
    }

    /// Runs the seed to its end. Returns nil if every check passed and the group healed in time.
    package func run() -> Violation? {
        scheduleFault()
        agenda.add(.propose, after: mix.proposeInterval)
        agenda.add(.read, after: mix.readInterval)
        agenda.add(.heal, after: mix.duration)
        do throws(Violation) {
            while let item = agenda.next() {
                try execute(item)
                if isHealing, try isHealed() { break }
            }
        } catch {
            say("\(error)")
            return error
        }
        return nil
    }

    package var now: UInt64 { agenda.now }
    package var virtualSeconds: Double { Double(agenda.now) / 1_000_000 }
    package var committed: Int { history.count }
    package var acknowledgedWrites: Int { oracle.writes }
    package var answeredReads: Int { oracle.reads }
    /// Number of faults injected so far.
    package var faultsMet: Int { nextFault }

    func say(_ sentence: @autoclosure () -> String) {
        guard let writeLine else { return }
        let milliseconds = agenda.now / 1000
        let fraction = String(1000 + milliseconds % 1000).dropFirst()
        writeLine("\(milliseconds / 1000).\(fraction) s  \(sentence())")
    }

    private func execute(_ item: Item) throws(Violation) {
        switch item {
        case .tick(let node, let run):
            guard node.run == run, node.isUp else { return }
            enqueue(.tick, for: node)
            agenda.add(item, after: node.tick)
        case .turn(let node, let run): try turn(node, run)
        case .synced(let node, let run, let count): try synced(node, run, count)
        case .arrives(let envelope): arrives(envelope)
        case .snapshotMade(let node, let run, let to): try snapshotMade(node, run, to)
        case .snapshotDue(let node, let run, let to):
            // A copy that has not been acknowledged in its time counts as lost.
            guard node.run == run else { return }
            node.copies[to] = nil
            enqueue(.snapshotFailed(to: to), for: node)
        case .restart(let node): try start(node)
        case .temporaryFaultEnds(let node, let run, let temporary):
            if node.run == run { endFault(temporary, at: node) }
        case .mended(let from, let to): network.mendLine(from: from, to: to)
        case .fault: try fault()
        case .propose: propose()
        case .read: read()
        case .repair: repair()
        case .connectsTwin(let peer): connectsTwin(peer)
        case .endsTwins: endTwins()
        case .heal: heal()
        }
    }

    /// True while no faults are injected: they have ended, or the group must first detect a copied disk.
    var isFaultFree: Bool { isHealing || isDetectingCopy }

    var isDetectingCopy: Bool { rollback != nil || twin?.isHidden == true }

    // MARK: - Nodes

    func node(_ id: ReplicaID) -> SimulatedNode? {
        id.number >= 1 && id.number <= UInt64(nodes.count) ? nodes[Int(id.number) - 1] : nil
    }

    @discardableResult
    func addNode(_ image: SimulatedStore.Image) -> ReplicaID {
        let id = ReplicaID(UInt64(nodes.count) + 1)
        let skew = mix.tick * mix.skewPerMille / 1000
        let tick = mix.tick + (skew == 0 ? 0 : chance.next(in: -skew...skew))
        let node = SimulatedNode(id, image, tick: tick)
        nodes.append(node)
        agenda.add(.restart(node), after: 0)
        return id
    }

    private func start(_ node: SimulatedNode) throws(Violation) {
        guard !node.isUp, !node.isDead else { return }
        if node.store.isDamagedAtStart, shellBug != .damagedRowServed {
            return stopPermanently(node, "finds a damaged row at its start")
        }
        do throws(Replica.Damage) {
            var replica = try Replica(id: node.id, limits: mix.limits, stored: node.store.current.stored)
            Planting.plant(planted, in: &replica)
            _ = replica.step([])
            node.start(replica)
        } catch {
            throw Violation("restart", "\(node.id) does not start from what it stored: \(error)")
        }
        node.run += 1
        node.standing = node.replica.standing
        node.summary = node.replica.summary()
        node.membership = node.replica.membership
        trace.note(.start, node.id, agenda.now)
        say("\(node.id) starts")
        drawElectionTicks(mix.limits.electionTicks...2 * mix.limits.electionTicks - 1, for: node)
        agenda.add(.tick(node, run: node.run), after: chance.next(in: 1...node.tick))
    }

    func drawElectionTicks(_ range: ClosedRange<Int>, for node: SimulatedNode) {
        enqueue(.electionTicks(chance.next(in: range)), for: node)
    }

    func enqueue(_ event: Replica.Event, for node: SimulatedNode) {
        guard node.isUp else { return }
        if let context = event.caller { callers.asks(context, at: node.id, now: agenda.now) }
        node.inbox.append(event)
        guard !node.hasTurn else { return }
        node.hasTurn = true
        var delay = isFaultFree ? min(1_000, mix.turn.upperBound) : mix.turn.upperBound
        if node.turnDelay > 0 { delay += node.turnDelay }
        agenda.add(.turn(node, run: node.run), after: delay == 0 ? 0 : chance.next(below: delay + 1))
    }

    /// Runs one turn: a step with all waiting events, then the effects.
    private func turn(_ node: SimulatedNode, _ run: Int) throws(Violation) {
        guard node.run == run, node.isUp, node.hasTurn else { return }
        guard agenda.now >= node.pausedUntil else {
            return agenda.add(.turn(node, run: run), after: Int(node.pausedUntil - agenda.now))
        }
        if node.isWaitingForSpace, agenda.now >= node.fullUntil { try handleWhileDiskFull(node) }
        if agenda.now < node.fullUntil, try turnOnFullDisk(node) { return }
        let turn = step(node)
        trace.note(.step, node.id, agenda.now)
        try check(turn)
        guard node.isUp else { return }
        var carriedOut = 0
        for effect in turn.effects {
            trace.note(effect)
            if carriedOut == node.endsAfterEffects {
                say("\(node.id) ends within its turn, after \(carriedOut) of \(turn.effects.count) effects")
                return try crash(node, restartAfter: chance.next(in: 100...2_000_000))
            }
            carriedOut += 1
            try carryOut(effect, of: turn)
            guard node.isUp else { return }
        }
        node.endsAfterEffects = nil
        endLost(node)
        sync(node)
        if let rollback, rollback.id == node.id { try judgeRollback(rollback, node) }
    }

    /// Runs the step on the replica in place. With a second copy of the replica, each change would copy the log.
    private func step(_ node: SimulatedNode) -> Turn {
        node.hasTurn = false
        swap(&node.inbox, &spareInbox)
        let before = node.standing
        let commitBefore = node.summary.commit
        let membershipBefore = node.membership
        let effects = node.replica.step(spareInbox)
        spareInbox.removeAll(keepingCapacity: true)
        for case .became(let standing) in effects { node.standing = standing }
        for case .membership(let membership) in effects { node.membership = membership }
        node.summary = node.replica.summary()
        return Turn(
            node: node, before: before, commitBefore: commitBefore, membershipBefore: membershipBefore,
            effects: effects)
    }

    private func check(_ turn: Turn) throws(Violation) {
        let node = turn.node
        let now = node.standing
        if let sentence = node.summary.brokenInvariant {
            throw Violation("invariants", "\(node.id): \(sentence)")
        }
        if now.role == .damaged, rollback?.id != node.id {
            guard node.hasLostData else { throw Violation("no false alarm", "\(node.id) believes its data lost") }
            return stopPermanently(node, "knows that its data are lost")
        }
        try stable.holds(node)
        guard now.role == .leader else { return }
        guard turn.before.role == .leader, turn.before.term == now.term else {
            say("\(node.id) leads term \(now.term)")
            try elections.leads(node.id, in: now.term)
            try promises.leads(node, in: now.term)
            try completeness.leads(node.replica, in: now.term, history: history)
            return
        }
        let commit = node.summary.commit
        if commit > turn.commitBefore, commit > node.summary.base, let term = node.summary.termAtCommit {
            // A turn can commit under one membership and then write the next.
            try quorums.commits(
                LogPosition(index: commit, term: term), by: node.id, in: now.term,
                [node.membership, turn.membershipBefore],
                hasLife: hasLife)
        }
    }
}

/// Step of a node, with the values from before the step.
struct Turn {
    var node: SimulatedNode
    var before: Replica.RoleStatus
    var commitBefore: LogIndex
    var membershipBefore: Membership
    var effects: [Replica.Effect]
}

/// Key of a snapshot whose data have arrived completely.
struct Staged: Hashable {
    var id: ReplicaID
    var mark: LogPosition
}

/// Disk that was restored to an earlier image. The fault ends when the node is detected, or when it has again
/// everything that it had acknowledged. Until then the node counts as failed, and no other fault is injected.
struct Rollback {
    var id: ReplicaID
    var since: UInt64
    var promised: LogIndex
    var term: Term
}
