import Consensus

/// Injects the faults of the consensus rung.
extension ConsensusWorld {
    func scheduleFault() {
        while nextFault < faults.count, !reduction.keeps(faults[nextFault]) { nextFault += 1 }
        guard nextFault < faults.count else { return }
        agenda.add(.fault, after: Int(faults[nextFault].time) - Int(agenda.now))
    }

    func fault() throws(Violation) {
        guard !isHealing, nextFault < faults.count else { return }
        let fault = faults[nextFault]
        nextFault += 1
        scheduleFault()
        guard !isDetectingCopy else { return }
        var dice = fault.dice
        let node = target(&dice)
        let shown = "fault \(fault.number), \(fault.kind.rawValue)"
        switch fault.kind {
        case .crash, .crashAndRestartAtOnce, .crashWithinTurn, .pause, .slowProcess:
            try process(fault.kind, node, &dice, shown)
        case .slowDisk, .writeError, .failedSync, .diskFull, .bitFlip, .diskLost, .diskRolledBack:
            try disk(fault.kind, node, &dice, shown)
        case .clockRate, .clockJump: clock(fault.kind, node, &dice, shown)
        case .partition, .heal, .halfOpen, .clog, .lineDown, .oldMessages:
            lines(fault.kind, node, &dice, shown)
        case .compact, .transfer, .change, .campaign: operate(fault.kind, node, &dice, shown)
        case .directoryPutBack: putBack(node, &dice, shown)
        case .livesTwice: clone(node, shown)
        }
    }

    private func target(_ dice: inout SplitMix) -> SimulatedNode {
        let any = nodes[dice.next(below: nodes.count)]
        return dice.chance(perMille: mix.leaderPerMille) ? leader ?? any : any
    }

    // MARK: - Process

    private func process(
        _ kind: Fault.Kind, _ node: SimulatedNode, _ dice: inout SplitMix, _ shown: String
    ) throws(Violation) {
        switch kind {
        case .crash, .crashAndRestartAtOnce:
            let pause = dice.next(in: kind == .crash ? 100_000...6_000_000 : 100...50_000)
            guard node.isUp else { return }
            // A process that ends closes its lines. A machine that ends falls silent.
            let closesLines = dice.chance(perMille: 500)
            let lines = closesLines ? " and closes its lines" : ""
            say("\(shown): \(node.id) ends\(lines), up again after \(pause / 1000) ms")
            try crash(node, restartAfter: pause)
            if closesLines {
                for other in nodes where other.id != node.id { enqueue(.unreachable(node.id), for: other) }
            }
        case .crashWithinTurn:
            node.endsAfterEffects = dice.next(below: 6)
            say("\(shown): \(node.id) ends after \(node.endsAfterEffects ?? 0) effects of a turn")
        case .pause:
            let pause = dice.next(in: 100_000...5_000_000)
            say("\(shown): \(node.id) pauses for \(pause / 1000) ms")
            node.pausedUntil = agenda.now + UInt64(pause)
        default:
            node.turnDelay = dice.spread(from: 10_000, to: 1_000_000)
            say("\(shown): \(node.id) needs up to \(node.turnDelay / 1000) ms for a turn")
            agenda.add(
                .temporaryFaultEnds(node, run: node.run, .slowProcess), after: dice.next(in: 100_000...5_000_000))
        }
    }

    /// Ends a node. The oldest unsynced operations may have reached the disk.
    func crash(_ node: SimulatedNode, restartAfter delay: Int) throws(Violation) {
        guard node.isUp else { return }
        try node.store.crash(kept: chance.next(in: 0...node.store.unsynced.count))
        end(node)
        trace.note(.crash, node.id, agenda.now)
        agenda.add(.restart(node), after: delay)
    }

    /// Ends the process, and with it the connections of its callers.
    func end(_ node: SimulatedNode) {
        node.end()
        callers.ends { $0 == node.id }
    }

    /// Ends the node for good.
    func stopPermanently(_ node: SimulatedNode, _ why: String) {
        say("\(node.id) \(why): it ends for good")
        if rollback?.id == node.id { rollback = nil }
        end(node)
        node.isDead = true
        node.hasLostData = true
        trace.note(.crash, node.id, agenda.now)
        agenda.add(.repair, after: 1_000_000)
    }

    // MARK: - Disk

    private func disk(
        _ kind: Fault.Kind, _ node: SimulatedNode, _ dice: inout SplitMix, _ shown: String
    ) throws(Violation) {
        guard !node.isDead else { return }
        switch kind {
        case .slowDisk:
            node.syncFactor = dice.spread(from: 2, to: 100)
            say("\(shown): the disk of \(node.id) is \(node.syncFactor) times slower")
            agenda.add(.temporaryFaultEnds(node, run: node.run, .slowDisk), after: dice.next(in: 100_000...5_000_000))
        case .writeError:
            say("\(shown): the next write of \(node.id) fails")
            node.failsWrite = true
        case .failedSync:
            say("\(shown): the next sync of \(node.id) fails")
            node.failsSync = true
        case .diskFull:
            let pause = dice.next(in: 100_000...5_000_000)
            say("\(shown): the disk of \(node.id) is full for \(pause / 1000) ms")
            node.fullUntil = agenda.now + UInt64(pause)
        case .bitFlip:
            guard mayLose(node.id), let index = node.store.flip(&dice) else { return }
            say("\(shown): a bit flips in row \(index) of \(node.id)")
            countedAsLost.insert(node.id)
        case .diskLost:
            guard mayLose(node.id) else { return }
            guard shellBug == .lostDiskReturns else { return stopPermanently(node, "loses its disk (\(shown))") }
            end(node)
            node.store = SimulatedStore(SimulatedStore.Image(founding: []))
            agenda.add(.restart(node), after: dice.next(in: 1_000...500_000))
        default: rollBack(node, shown)
        }
    }

    /// Returns true if the group has a quorum without this member, under every membership that a node knows.
    func mayLose(_ id: ReplicaID) -> Bool {
        guard countedAsLost.insert(id).inserted else { return true }
        let keeps = nodes.allSatisfy { $0.isDead || hasQuorum($0.membership) }
        if !keeps { countedAsLost.remove(id) }
        return keeps
    }

    func hasQuorum(_ membership: Membership) -> Bool {
        membership.isEmpty
            || Quorum.holds(membership) { id in !countedAsLost.contains(id) && node(id)?.isDead == false }
    }

    /// Restores a voter's disk to an earlier image, and nothing reveals it. The voter counts as failed until it has
    /// again everything that it had acknowledged.
    ///
    /// Until then no other node may fail, and all nodes must follow one leader. The forgotten entries must be on a
    /// quorum without the voter, because the voter votes: with a half-open line, this voter and one that had never
    /// received the entries elected each other.
    ///
    /// An image of a sole voter is a whole quorum, which elects itself without a message. Raft cannot survive that
    /// fault (ops/docs/design/data-loss.md).
    private func rollBack(_ node: SimulatedNode, _ shown: String) {
        if node.store.older?.membership.isSoleVoter(node.id) == true { return }
        guard let leader, leader.id != node.id, node.isUp, leader.membership.isMember(node.id),
            !leader.membership.isJoint
        else { return }
        let others = nodes.filter { !$0.isDead && leader.membership.isMember($0.id) }
        let isCalm = others.allSatisfy { other in
            other.isUp && other.standing.term == leader.standing.term && other.standing.leader == leader.id
                && !other.isSyncing && other.pausedUntil <= agenda.now && other.fullUntil <= agenda.now
                && other.membership == leader.membership && other.turnDelay == 0
        }
        let promised = node.promised
        guard isCalm, standsWithout(node, upTo: promised, leader.membership), mayLose(node.id) else { return }
        let term = node.standing.term
        guard node.store.rollBack() else { return }
        node.hasLostData = true
        say("\(shown): the disk of \(node.id) is restored to \(node.store.current.last); acknowledged: \(promised)")
        end(node)
        trace.note(.crash, node.id, agenda.now)
        rollback = Rollback(id: node.id, since: agenda.now, promised: promised, term: term)
        for other in nodes {
            for temporary in [TemporaryFault.slowDisk, .lateLines, .clock] { endFault(temporary, at: other) }
        }
        network.heal()
        agenda.add(.restart(node), after: 1_000)
    }

    private func standsWithout(_ node: SimulatedNode, upTo index: LogIndex, _ membership: Membership) -> Bool {
        let mark = node.store.durable.mark(at: index)
        return Quorum.holds(membership) { id in
            guard id != node.id, let other = self.node(id) else { return false }
            let durable = other.store.durable
            return durable.base.mark.index >= index || mark.map { durable.mark(at: index) == $0 } ?? false
        }
    }

    /// Ends the rollback if the node is detected, or has again everything that it had acknowledged.
    func judgeRollback(_ open: Rollback, _ node: SimulatedNode) throws(Violation) {
        if node.standing.role == .damaged {
            rollback = nil
            return stopPermanently(node, "knows that its data are lost")
        }
        let durable = node.store.durable
        // A leader that has cut its log up to this index cannot answer. Then the commit index of the node itself
        // decides.
        let holds =
            durable.base.mark.index >= open.promised
            || durable.mark(at: open.promised).map { mark in
                node.summary.commit >= mark.index || leader?.replica.holds(mark) ?? false
            } ?? false
        if node.standing.leader != nil, node.standing.term >= open.term, holds {
            say("\(node.id) has again everything that it acknowledged")
            rollback = nil
            node.hasLostData = false
            countedAsLost.remove(node.id)
        }
    }

    // MARK: - Clock

    private func clock(_ kind: Fault.Kind, _ node: SimulatedNode, _ dice: inout SplitMix, _ shown: String) {
        if kind == .clockRate {
            node.tick = mix.tick * dice.next(in: 500...2_000) / 1_000
            say("\(shown): a tick of \(node.id) takes \(node.tick / 1000) ms")
            agenda.add(.temporaryFaultEnds(node, run: node.run, .clock), after: dice.next(in: 1_000_000...10_000_000))
        } else {
            let ticks = dice.next(in: 1...3 * mix.limits.electionTicks)
            say("\(shown): the clock of \(node.id) jumps by \(ticks) ticks")
            for _ in 0..<ticks { enqueue(.tick, for: node) }
        }
    }

    func endFault(_ temporary: TemporaryFault, at node: SimulatedNode) {
        switch temporary {
        case .slowDisk: node.syncFactor = 1
        case .slowProcess: node.turnDelay = 0
        case .lateLines: network.clog(node.id, by: 0)
        case .clock: node.tick = mix.tick
        }
    }

    // MARK: - Lines

    private func lines(_ kind: Fault.Kind, _ node: SimulatedNode, _ dice: inout SplitMix, _ shown: String) {
        let other = nodes[dice.next(below: nodes.count)]
        switch kind {
        case .partition:
            let shape = network.part(nodes.map(\.id), &dice)
            say("\(shown): \(shape)")
        case .heal:
            say("\(shown): all lines are restored")
            network.heal()
        case .halfOpen:
            // Only the receiving end knows that the line is broken. The other end sends, and everything is lost.
            guard other.id != node.id else { return }
            say("\(shown): nothing from \(node.id) reaches \(other.id)")
            network.cutLine(from: node.id, to: other.id)
            enqueue(.unreachable(node.id), for: other)
            agenda.add(.mended(from: node.id, to: other.id), after: dice.next(in: 100_000...10_000_000))
        case .clog:
            let lateness = dice.spread(from: 50_000, to: 2_000_000)
            say("\(shown): all lines of \(node.id) are \(lateness / 1000) ms late")
            network.clog(node.id, by: lateness)
            agenda.add(.temporaryFaultEnds(node, run: node.run, .lateLines), after: dice.next(in: 500_000...8_000_000))
        case .oldMessages:
            replays += dice.next(in: 1...20)
            say("\(shown): old messages will arrive again")
        default:
            guard other.id != node.id else { return }
            say("\(shown): the line between \(node.id) and \(other.id) breaks and is restored")
            enqueue(.unreachable(other.id), for: node)
            enqueue(.unreachable(node.id), for: other)
        }
    }
}
