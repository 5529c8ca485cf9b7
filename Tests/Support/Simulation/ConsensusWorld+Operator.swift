import Consensus

/// Acts of operators and clients, and the end of the faults.
extension ConsensusWorld {
    /// Running node that leads the newest term.
    var leader: SimulatedNode? {
        var best: SimulatedNode?
        for node in nodes where node.standing.role == .leader && node.isUp {
            if best.map({ $0.standing.term < node.standing.term }) ?? true { best = node }
        }
        return best
    }

    private func context() -> UInt64 {
        nextContext += 1
        return nextContext
    }

    func operate(_ kind: Fault.Kind, _ node: SimulatedNode, _ dice: inout SplitMix, _ shown: String) {
        switch kind {
        case .compact:
            let applied = Int(node.store.current.state.index.number)
            let index = LogIndex(UInt64(dice.next(in: 0...applied)))
            say("\(shown): \(node.id) cuts its log up to \(index)")
            enqueue(.compact(through: index), for: node)
        case .transfer:
            let target = nodes[dice.next(below: nodes.count)].id
            say("\(shown): \(node.id) must transfer the lead to \(target)")
            enqueue(.transfer(context: context(), to: dice.next(below: 4) == 0 ? nil : target), for: node)
        case .campaign:
            say("\(shown): \(node.id) must start an election")
            enqueue(.campaign, for: node)
        default: change(&dice, shown)
        }
    }

    /// Requests random changes of the membership, mostly from the leader. Like the operator's tool, it sends no change
    /// that would leave no living quorum. The group itself must judge all other changes.
    private func change(_ dice: inout SplitMix, _ shown: String) {
        let anybody = nodes[dice.next(below: nodes.count)]
        guard let leader else { return }
        let membership = leader.membership
        var steps: [MembershipStep] = []
        for _ in 0...dice.next(below: 3) {
            switch dice.next(below: 6) {
            case 0 where nodes.count < 12: steps.append(.addLearner(addNode(SimulatedStore.Image(founding: []))))
            case 1, 2:
                let learners = membership.learners.filter { node($0)?.isDead == false && !countedAsLost.contains($0) }
                if !learners.isEmpty { steps.append(.promote(dice.pick(learners))) }
            case 3 where membership.voters.count > 1: steps.append(.demote(dice.pick(membership.voters)))
            case 4 where membership.members.count > 1: steps.append(.remove(dice.pick(membership.members)))
            case 5:
                // Step without sense: for a number that was used before, or that no node has.
                let id = ReplicaID(UInt64(dice.next(in: 1...nodes.count + 2)))
                if dice.next(below: 3) == 0 { steps.append(dice.pick([.addLearner(id), .promote(id), .remove(id)])) }
            default: break
            }
        }
        if !membership.isJoint, let changed = try? membership.changed(by: steps), !hasQuorum(changed) { return }
        say("\(shown): \(steps)")
        let asked = dice.next(below: 10) == 0 ? anybody : leader
        enqueue(.change(context: context(), steps: steps), for: asked)
    }

    /// Replaces lost members step by step, until the group has all its voters again.
    func repair() {
        guard !isHealing, let leader else { return repairLater() }
        let membership = leader.membership
        let gone = membership.members.filter { node($0)?.isDead == true }
        let waiting = membership.learners.filter { node($0)?.isDead == false }
        if let dead = gone.first {
            var steps: [MembershipStep] = [.remove(dead)]
            if nodes.count < 12, waiting.isEmpty {
                steps.append(.addLearner(addNode(SimulatedStore.Image(founding: []))))
            }
            if !membership.isJoint, let changed = try? membership.changed(by: steps), hasQuorum(changed) {
                say("operator: \(steps)")
                enqueue(.change(context: context(), steps: steps), for: leader)
            }
            return repairLater()
        }
        if membership.voters.count < mix.voters, let learner = waiting.first, !countedAsLost.contains(learner) {
            say("operator: promote \(learner)")
            enqueue(.change(context: context(), steps: [.promote(learner)]), for: leader)
            repairLater()
        }
    }

    private func repairLater() {
        if !isHealing { agenda.add(.repair, after: 2_000_000) }
    }

    // MARK: - Clients

    func propose() {
        agenda.add(.propose, after: chance.next(in: mix.proposeInterval / 2...mix.proposeInterval * 3 / 2))
        let context = context()
        oracle.beginsWrite(context)
        enqueue(.propose(context: context, payloads: [RaftEntry.Payload.write(context)]), for: address())
    }

    func read() {
        agenda.add(.read, after: chance.next(in: mix.readInterval / 2...mix.readInterval * 3 / 2))
        let context = context()
        oracle.beginsRead(context)
        enqueue(.read(context: context), for: address())
    }

    /// Returns the node that a client asks: mostly the leader, sometimes an old leader, sometimes any node.
    private func address() -> SimulatedNode {
        let draw = chance.next(below: 100)
        let anybody = nodes[Int(draw) % nodes.count]
        guard draw >= 10, let leader else { return anybody }
        guard draw >= 37 else { return nodes.first { $0.standing.role == .leader && $0.isUp } ?? leader }
        return leader
    }

    // MARK: - Healing

    /// Restores all lines and starts all nodes. No more faults follow, and the group must come to rest within
    /// `healingLimit`.
    func heal() {
        isHealing = true
        healingSince = agenda.now
        let longest = nodes.filter(\.isUp).map(\.replica.lastMark.index).max() ?? 0
        // The next commit can need the voter that is furthest behind, which must first get the committed entries.
        let voters = nodes.filter { !$0.isDead && $0.membership.isVoter($0.id) }
        let shortest = voters.map(\.store.current.state.index).reduce(history.last, min)
        backlogAtHealing = UInt64(shortest.distance(to: max(history.last, longest)))
        replays = 0
        say("no more faults from here")
        network.heal()
        // Operators enlarge disks that have no room for a copy.
        if diskSize == Self.diskSizes[0] { diskSize = nil }
        for node in nodes {
            node.pausedUntil = 0
            node.fullUntil = 0
            node.failsWrite = false
            node.failsSync = false
            node.endsAfterEffects = nil
            node.turnDelay = 0
            for temporary in [TemporaryFault.slowDisk, .lateLines, .clock] { endFault(temporary, at: node) }
            if node.isUp, node.hasTurn {
                agenda.add(.turn(node, run: node.run), after: 1)
            } else {
                agenda.add(.restart(node), after: 1)
            }
        }
    }

    /// Describes a node in one line, for the report of a failure.
    private func describe(_ node: SimulatedNode) -> String {
        guard node.isUp else { return "\(node.id) is \(node.isDead ? "gone" : "down")" }
        let replica = node.replica
        let standing = replica.standing
        let leader = standing.leader.map { " of \($0)" } ?? ""
        let followers = replica.followers.map { "\($0.id) has \($0.match), \($0.mode)" }.joined(separator: ", ")
        let voters = replica.membership.voters.map(\.description).joined(separator: ",")
        let outgoing = replica.membership.outgoing.map(\.description).joined(separator: ",")
        return "\(node.id) \(standing.role)\(leader) t\(standing.term) base \(replica.baseMark) commit "
            + "\(replica.commitIndex) last \(replica.lastMark) voters \(voters)/\(outgoing) [\(followers)]"
    }

    /// Longest healing, in virtual microseconds.
    static var healingLimit: UInt64 { 60_000_000 }
    /// Time after the last fault within which every earlier request must have an answer, in virtual microseconds.
    /// With the smallest limits of messages, each waiting entry needs a round trip of its own.
    private var answerLimit: UInt64 { 15_000_000 + 25_000 * backlogAtHealing }

    /// Returns true if the group has come to rest: the leader has no joint phase, all living members have applied the
    /// goal, and every caller from before the healing has an answer.
    func isHealed() throws(Violation) -> Bool {
        if agenda.now > healingSince + Self.healingLimit {
            // The faults were limited by the memberships that nodes knew then. A change in progress can have cost the
            // quorum.
            if nodes.contains(where: { !$0.isDead && !hasQuorum($0.membership) }) {
                hasLostQuorum = true
                return true
            }
            let pictures = nodes.map(describe).joined(separator: "; ")
            throw Violation("liveness", "not healed after \(Self.healingLimit / 1_000_000) s: " + pictures)
        }
        if agenda.now > healingSince + answerLimit { try callers.check(before: healingSince) }
        guard agenda.now > healingSince + 2_000_000, let leader else { return false }
        guard let goal else {
            self.goal = history.last
            return false
        }
        return leader.summary.commit > goal && !leader.membership.isJoint && rollback == nil
            && callers.hasAnswered(before: healingSince)
            && leader.membership.members.allSatisfy { id in
                // A number without a node stays a learner for ever.
                node(id).map { $0.isDead || $0.store.current.state.index >= goal } ?? true
            }
    }
}
