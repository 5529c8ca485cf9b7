import Consensus
import Records
import Roles
import Simulation
import Uplink

/// Injects the faults of the system rung, and ends them.
extension SystemWorld {
    func scheduleFault() {
        while nextFault < faults.count, !(reduction.kept?.contains(faults[nextFault].number) ?? true) { nextFault += 1 }
        guard nextFault < faults.count else { return }
        agenda.add(.fault, after: Int(faults[nextFault].time) - Int(agenda.now))
    }

    func fault() throws {
        guard !isHealing, nextFault < faults.count else { return }
        let fault = faults[nextFault]
        nextFault += 1
        scheduleFault()
        guard !isQuiet else { return }
        var dice = fault.dice
        let centre = centres[dice.next(below: centres.count)]
        let hosts = active
        guard !hosts.isEmpty else { return }
        let meant = hosts.filter { $0.place == fault.place }
        let territory = dice.pick(meant.isEmpty ? hosts : meant)
        say("fault \(fault.number), \(fault.kind.rawValue): centre-\(centre.id) or \(territory.label)")
        switch fault.kind {
        case .killCentre, .cutPowerCentre:
            try crash(
                centre, restartAfter: dice.next(in: 10_000...8_000_000), losesPower: fault.kind == .cutPowerCentre)
        case .killTerritory, .cutPowerTerritory:
            try crash(
                territory, restartAfter: dice.next(in: 10_000...8_000_000),
                losesPower: fault.kind == .cutPowerTerritory)
        case .endWithinTurnCentre: centre.endsAt = dice.pick(Stage.allCases)
        case .endWithinTurnTerritory: territory.endsAt = dice.pick(Stage.allCases)
        case .pauseCentre: centre.pausedUntil = agenda.now + UInt64(dice.next(in: 100_000...6_000_000))
        case .pauseTerritory: territory.pausedUntil = agenda.now + UInt64(dice.next(in: 100_000...15_000_000))
        case .diskFullCentre: centre.fullUntil = agenda.now + UInt64(dice.next(in: 500_000...6_000_000))
        case .diskFullTerritory: territory.fullUntil = agenda.now + UInt64(dice.next(in: 500_000...8_000_000))
        case .indexLost:
            try crash(territory, restartAfter: dice.next(in: 10_000...1_000_000), losesPower: false, losesIndex: true)
            try crash(centre, restartAfter: dice.next(in: 10_000...1_000_000), losesPower: false, losesIndex: true)
        case .clockJumpCentre, .clockJumpTerritory:
            reach(.clockJumps)
            let skew = drawClockError(&dice)
            if fault.kind == .clockJumpCentre { centre.skew = skew } else { territory.skew = skew }
            for host in territories { host.mayDoubtClock = judgesClocks }
        case .cutLine, .breakLine, .cutPeer, .isolateVoter, .territoryAway, .allAway:
            cut(fault.kind, centre, territory, &dice)
        case .transferLead, .addLearner, .replaceVoter: try change(fault.kind, centre)
        case .carryBundle: try export(territory)
        case .copyDirectory, .putBackDirectory, .putBackMachine, .putBackStore, .copiedTwice, .diskLost:
            try copies(fault.kind, territory, &dice)
        case .retireBody, .reseatBody: askClosing(of: territory.place, fault.kind, &dice)
        case .lineFlaps:
            territory.flaps = dice.next(in: 2...4)
            territory.losesPowerAfterFlaps = dice.next(below: 3) > 0
        case .imagedWhenRefused: territory.isImagedWhenRefused = true
        case .copiedWhenSeated: territory.isCopiedWhenSeated = true
        case .putBackVoter:
            say("centre-\(centre.id) is copied")
            try centre.backUp()
            agenda.add(.putBack(centre), after: dice.next(in: 500_000...6_000_000))
        case .secondSeat, .secondSeatClosed, .backupTried: try secondSeatEvent(fault.kind, territory)
        case .copyBetweenLeads: prepareQuietJoin()
        case .stallLeader, .reachOneVoter, .oneWayLine: impair(fault.kind, centre, territory, &dice)
        case .diskLostInTurn, .bothLosePower, .cutPartners, .partnerDies, .partnerCarries, .partnerSlow, .partnerFull,
            .partnerClock, .partnerOlder:
            try partnerFault(fault.kind, territory, &dice)
        case .damageVoter: try damage(centre, &dice)
        case .startsWithWrongClock: try startWithWrongClock(territory, &dice)
        }
    }

    /// Copies, restores or loses the directory of a territory. Often also cuts its lines, so that the node works for a
    /// while before it reaches the centre.
    private func copies(_ kind: SystemFault.Kind, _ territory: TerritoryHost, _ dice: inout SplitMix) throws {
        let isAlone = dice.next(below: 2) == 0
        let pause = dice.next(in: 1_000_000...12_000_000)
        switch kind {
        case .copyDirectory: return try backUp(territory)
        case .putBackDirectory: try putBack(territory, .directory)
        case .putBackMachine: try putBack(territory, .machine)
        case .putBackStore: try putBack(territory, .store)
        case .copiedTwice: try clone(territory, isMachine: dice.next(below: 2) == 0)
        default: return try loseDisk(territory)
        }
        guard isAlone else { return }
        for centre in centres { cutOff(territory, from: centre, for: pause) }
    }

    func cut(
        _ kind: SystemFault.Kind, _ centre: CentreHost, _ territory: TerritoryHost, _ dice: inout SplitMix
    ) {
        switch kind {
        case .cutLine:
            cutOff(territory, from: centre, for: dice.next(in: 500_000...20_000_000))
        case .territoryAway:
            for centre in centres { cutOff(territory, from: centre, for: mix.duration) }
        case .allAway:
            let pause = dice.next(in: 2_000_000...mix.duration)
            for territory in active {
                for centre in centres { cutOff(territory, from: centre, for: pause) }
            }
        case .breakLine: breakLines { $0.territory === territory }
        default:
            let others = centres.filter { $0 !== centre }
            guard !others.isEmpty else { return }
            let pause = dice.next(in: 500_000...10_000_000)
            for other in kind == .cutPeer ? [dice.pick(others)] : others {
                for (from, to) in [(centre, other), (other, centre)]
                where kind == .isolateVoter || dice.next(below: 2) == 0 {
                    let place = Self.line(Int(from.id.number), Int(to.id.number))
                    cutPeers.insert(place)
                    agenda.add(.mendLine(-1, place), after: pause)
                }
            }
        }
    }

    func cutOff(_ territory: TerritoryHost, from centre: CentreHost, for pause: Int) {
        cutLines.insert(Self.line(territory.number, Int(centre.id.number)))
        agenda.add(.mendLine(territory.number, Int(centre.id.number)), after: pause)
    }

    // MARK: - Operators

    func change(_ kind: SystemFault.Kind, _ centre: CentreHost) throws {
        guard let leader else { return }
        nextChange += 1
        switch kind {
        case .transferLead: give(.transfer(Ticket(nextChange), to: nil), to: leader)
        case .addLearner:
            guard centres.count < 10, let highest = centres.map(\.id).max() else { return }
            let host = try CentreHost(
                ReplicaID(highest.number + 1), founding: .joining, mix: mix, lacksPatch: drawLacksPatch(),
                keysOf: leader.keys
            )
            centres.append(host)
            try start(host)
            give(.change(Ticket(nextChange), [.addLearner(host.id)]), to: leader)
        default:
            // A single change promotes the learner and removes the voter, with a joint phase between.
            let group = leader.role?.replica.committedMembership
            guard let learner = group?.learners.last, group?.voters.contains(centre.id) == true else { return }
            give(.change(Ticket(nextChange), [.promote(learner), .remove(centre.id)]), to: leader)
        }
    }

    /// Switches off nodes that have left the group for good.
    func retire() throws {
        guard let group = leader?.role?.replica.committedMembership else { return }
        for host in centres where !host.isRetired && group.isRetired(host.id) {
            say("centre-\(host.id) has left the group")
            host.isRetired = true
            breakLines { $0.centre === host }
            try host.close()
        }
    }

    func compare() throws {
        try retire()
        if !isQuiet {
            removeCopied()
            try tendBodies()
            try mendCopies()
        }
        try maintainBundles()
        if !isMixed { try tendSticks() }
        try tendClocks()
        unblockSome()
        try receiptsAreTrue()
        try seatsAreWhole()
        agenda.add(.compare, after: isHealing ? 1_000_000 : 5_000_000)
        guard !isHealing else {
            if agenda.now > healingSince + Self.answerLimit { try callersAreAnswered(before: healingSince) }
            return
        }
        var at: [UInt64: [CentreHost]] = [:]
        for host in centres where host.isUp {
            at[host.role?.applied.number ?? 0, default: []].append(host)
        }
        for (_, hosts) in at.sorted(by: { $0.key < $1.key }) where hosts.count > 1 {
            for host in hosts where host.toApply.isEmpty && host.deferred.isEmpty { try alike.compare(host) }
        }
    }

    // MARK: - Ends

    func crash(
        _ host: CentreHost, restartAfter pause: Int, losesPower: Bool? = nil, losesIndex: Bool = false
    ) throws {
        guard host.isUp else { return }
        let losesPower = losesPower ?? (chance.next(below: 2) == 0)
        let torn = losesPower ? chance.pick([0, 100, 4_120, 20_000]) : 0
        try host.end(losesPower: losesPower, torn: torn, losesIndex: losesIndex)
        breakLines { $0.centre === host }
        // A process that ends closes its connections. A machine without power falls silent.
        for other in centres where other !== host && !losesPower {
            give(.unreachable(host.id), to: other)
        }
        agenda.add(.startCentre(host), after: pause)
    }

    func crash(
        _ host: TerritoryHost, restartAfter pause: Int, losesPower: Bool? = nil, losesIndex: Bool = false
    ) throws {
        guard host.isUp else { return }
        let losesPower = losesPower ?? (chance.next(below: 2) == 0)
        let torn = losesPower ? chance.pick([0, 100, 4_120, 20_000]) : 0
        try host.end(losesPower: losesPower, torn: torn, losesIndex: losesIndex || chance.next(below: 4) == 0)
        breakLines { $0.territory === host }
        agenda.add(.startTerritory(host), after: pause)
    }

    // MARK: - Healing

    func heal() throws {
        isHealing = true
        healingSince = agenda.now
        say("no more faults from here")
        try copyCentre()
        cutPeers = []
        cutLines = []
        blocked = []
        mend { _ in true }
        for host in centres {
            (host.pausedUntil, host.endsAt, host.fullUntil, host.skew) = (0, nil, 0, 0)
            host.room = nil
            if host.hasTurn { agenda.add(.turnCentre(host, run: host.run), after: 1_000) }
            if host.isApplying { agenda.add(.applyCentre(host, run: host.run), after: 1_000) }
            agenda.add(.startCentre(host), after: 1_000)
        }
        try replacePrograms()
        for host in active {
            (host.pausedUntil, host.endsAt, host.fullUntil, host.flaps) = (0, nil, 0, 0)
            host.losesDiskAt = nil
            if host.hasTurn { agenda.add(.turnTerritory(host, run: host.run), after: 1_000) }
            agenda.add(.startTerritory(host), after: 1_000)
        }
    }

    /// Longest healing in virtual microseconds: an election, the longest pause before a dial, and the backlog.
    static var healingLimit: UInt64 { 240_000_000 }
    /// Time after the last fault within which every earlier request must have an answer, in virtual microseconds.
    static var answerLimit: UInt64 { 15_000_000 }

    /// Returns true if all territories have seats, all voters have applied every document, and every territory has its
    /// receipts.
    func isHealed() throws -> Bool {
        guard agenda.now > healingSince + 3_000_000, agenda.now >= nextHealingCheck else { return false }
        // The check reads the stores. Other seeds run it after each event, and their later events depend on that.
        if isMixed { nextHealingCheck = agenda.now + 100_000 }
        guard let missing = try missingToHealing() else { return true }
        if agenda.now > healingSince + Self.healingLimit { throw Violation("liveness", "\(unhealed); \(missing)") }
        return false
    }

    /// Returns what the group still lacks after its last fault, or nil.
    private func missingToHealing() throws -> String? {
        guard seatedSites == sites.count else { return "territories without seats" }
        guard let leader, let role = leader.role else { return "no leader" }
        guard role.applied == role.replica.commitIndex, role.applied == role.replica.lastMark.index else {
            return "the leader has not applied its log"
        }
        let group = role.replica.committedMembership
        guard !group.isJoint else { return "the group is between two sets of voters" }
        try retire()
        for host in centres where !host.isRetired {
            guard group.isMember(host.id) else {
                // The node started as a new learner, but the group never added it.
                host.isRetired = true
                try host.close()
                continue
            }
            guard host.role?.applied == role.applied else { return "centre-\(host.id) has not applied the log" }
        }
        let closed = try closed()
        let openSites = sites.count { closed[Papers.territories[$0.place]] == nil }
        guard active.count == openSites else { return "a territory has no node" }
        guard try isHandedOver() else { return "a record was not handed over" }
        guard try hasRightDay(leader) else { return "the leader has a wrong day" }
        if let waiting = try missingToErasure() { return waiting }
        return active.first { !hasAll($0, role) }.map { "\($0.label) has not settled" } ?? missingToPairing()
    }

    /// Returns true if the territory's node and the centre have exchanged everything.
    private func hasAll(_ host: TerritoryHost, _ role: Centre) -> Bool {
        guard let here = host.role, host.identity.seat == host.seat, host.submittedCount >= mix.documents,
            host.inbox.isEmpty, host.deferred.isEmpty
        else { return false }
        let (state, seat) = (here.state, role.seats[host.seat.author])
        return here.registrationStop == nil && !state.awaitsDownlink && !state.mustRebuildIndex && state.aside == 0
            && state.hasAllFormerLogs && state.frontier == host.last && seat?.frontier == host.last
            && state.downlink == seat?.downlinkLast && seat?.successor == nil && seat?.closed == ""
    }

    private var unhealed: String {
        let shown = active.map { host in
            "\(host.label) \(host.last) of \(host.seat.author.number) "
                + "\(host.role?.registrationStop.map { "(\($0)) " } ?? "")frontier \(host.role?.state.frontier ?? 0) "
                + "downlink \(host.role?.state.downlink ?? 0)"
        }
        let applied = centres.map { "\($0.role?.applied ?? 0)" }.joined(separator: ", ")
        return
            "not healed after \(Self.healingLimit / 1_000_000) s: \(shown.joined(separator: "; ")); applied \(applied)"
    }
}

extension SystemWorld {
    /// Returns the smallest run in which the same checker still fails, or nil if the seed passes.
    static func shrink(_ seed: UInt64) -> Reduction? {
        let drawn = SystemWorld(seed: seed)
        var shrinker = Shrinker(runsMax: 60) { reduction in
            let world = SystemWorld(seed: seed, reduction: reduction)
            return world.run().map { ($0.checker, world.now) }
        }
        return shrinker.shrink(faults: drawn.faults.map { ($0.number, $0.time) }, duration: drawn.mix.duration)
    }
}
