package import Consensus
package import Contract
package import NodeBase
package import Roles

/// Plan for a change of the centre's group: the steps, the group before and after, and a warning. It is computed before
/// anything is proposed, and depends only on `Knowledge`.
package struct MembershipPlan {
    /// Empty if the group is already as requested.
    package var steps: [MembershipStep]
    package var before: GroupAnswer
    package var after: GroupAnswer
    /// Reason why the change could stop the group; empty if there is none.
    package var warning: String

    /// Facts about the group at the time of the request.
    package struct Knowledge {
        package var membership: Membership
        /// Names of all nodes that ever joined the centre.
        package var names: [ReplicaID: String]
        /// Members that are connected to the leader, and the leader.
        package var live: Set<ReplicaID>
        /// Members that run on copied or older files, each with the message for the operator.
        var troubles: [ReplicaID: String] = [:]
        var isCaughtUp: (ReplicaID) -> Bool

        package init(
            membership: Membership, names: [ReplicaID: String], live: Set<ReplicaID>,
            troubles: [ReplicaID: String] = [:], isCaughtUp: @escaping (ReplicaID) -> Bool
        ) {
            self.membership = membership
            self.names = names
            self.live = live
            self.troubles = troubles
            self.isCaughtUp = isCaughtUp
        }

        package func replica(_ text: String) throws(NodeError) -> ReplicaID {
            // Several nodes can have had this name, one after another. The last one is meant.
            if let named = names.filter({ $0.value == text }).keys.max() { return named }
            if let number = UInt64(text), names[ReplicaID(number)] != nil { return ReplicaID(number) }
            let known = names.sorted { $0.key < $1.key }.map { "\($0.value) (\($0.key))" }.joined(separator: ", ")
            throw NodeError(
                .notFound, "No node of the centre is called \(text).", remedy: "There are \(known).", field: "nodes")
        }

        /// Returns the target of a leadership transfer: `wanted`, or else the connected voter with the mildest
        /// `LeadershipObstacle` and the longest log. A voter with a worse obstacle than the leader's is refused,
        /// because it would transfer leadership back.
        package func successor(
            _ wanted: ReplicaID?, leader: ReplicaID, followers: [(id: ReplicaID, match: LogIndex)],
            obstacles: [ReplicaID: LeadershipObstacle] = [:]
        ) throws(NodeError) -> ReplicaID {
            let list: Sentence = "`esep centre member list` shows which nodes are connected and how far each one is."
            guard let wanted else {
                let ready = followers.filter { membership.voters.contains($0.id) && live.contains($0.id) }
                let furthestFirst = ready.sorted { ($0.match, $1.id) > ($1.match, $0.id) }.map(\.id)
                guard
                    let best = furthestFirst.min(by: { LeadershipObstacle.isLess(obstacles[$0], than: obstacles[$1]) })
                else {
                    throw NodeError(
                        .refused, "No other voter is connected, so no node can become leader.", remedy: list)
                }
                return try successor(best, leader: leader, followers: followers, obstacles: obstacles)
            }
            guard wanted != leader else {
                throw NodeError(.conflict, "\(name(wanted)) leads already.", remedy: list, field: "node")
            }
            guard membership.voters.contains(wanted) else {
                throw NodeError(
                    .refused, "\(name(wanted)) is no voter. Only a voter can become leader.",
                    remedy: list, field: "node")
            }
            guard live.contains(wanted) else {
                throw NodeError(.refused, "\(name(wanted)) is not connected now.", remedy: list, field: "node")
            }
            if let obstacle = obstacles[wanted], LeadershipObstacle.isLess(obstacles[leader], than: obstacle) {
                throw refusal(of: name(wanted), with: obstacle)
            }
            return wanted
        }

        private func refusal(of name: String, with obstacle: LeadershipObstacle) -> NodeError {
            let sentence: Sentence =
                switch obstacle {
                case .differentStore: "\(name) cannot become leader: its derived data differ from those of most voters."
                case .incompleteIndex: "\(name) cannot become leader: its search index is not complete yet."
                case .wrongClock: "\(name) cannot become leader: its clock is wrong."
                case .behind: "\(name) cannot become leader: it needs a Raft snapshot after the upgrade."
                }
            return NodeError(
                .refused, sentence, remedy: "`esep node status` on that node says more. Name another voter, or wait.",
                field: "node")
        }

        package func name(_ replica: ReplicaID) -> String { names[replica] ?? "\(replica)" }

        package func group(_ voters: [ReplicaID], learners: [ReplicaID]) -> GroupAnswer {
            let quorum = voters.count / 2 + 1
            let connected = voters.count(where: live.contains)
            return GroupAnswer(
                voters: voters.map(name), learners: learners.map(name), quorum: UInt64(quorum),
                tolerated: UInt64(max(0, connected - quorum)), live: UInt64(connected))
        }
    }

    /// Plans only the steps that are not in effect yet, so every request can be repeated.
    ///
    /// A new voter may be a node that has only joined. The caller must add such a node before it proposes the steps.
    ///
    /// - Parameter running: nodes that are connected to the leader, including those that are not members.
    package init(_ change: MemberChangeRequest, _ known: Knowledge, running: Set<ReplicaID> = []) throws(NodeError) {
        var known = known
        var replicas: [ReplicaID] = []
        for node in change.nodes { replicas.append(try known.replica(node)) }
        guard !replicas.isEmpty, change.verb != .replace || replicas.count == 2 else {
            throw NodeError(
                .invalid, change.verb == .replace ? "replace takes OLD and NEW." : "No node is named.",
                remedy: "`esep centre member list` shows names and numbers.", field: "nodes")
        }
        let membership = known.membership
        switch change.verb {
        case .add: steps = replicas.sorted().filter { !membership.isMember($0) }.map { .addLearner($0) }
        case .promote: steps = replicas.filter { !membership.voters.contains($0) }.map { .promote($0) }
        case .demote: steps = replicas.filter { !membership.learners.contains($0) }.map { .demote($0) }
        case .remove:
            steps = replicas.filter { !membership.isRetired($0) }.map {
                membership.isMember($0) ? .remove($0) : .retire($0)
            }
        case .replace where membership.isRetired(replicas[0]) && membership.voters.contains(replicas[1]): steps = []
        case .replace: steps = [.remove(replicas[0]), .promote(replicas[1])]
        // `MemberOperations.change` handles these verbs without a plan.
        case .goOn, .rekey: steps = []
        }
        guard !membership.isJoint else {
            throw NodeError(
                .busy, "Another change of the group is in progress.", remedy: "Try again when it has ended.")
        }
        var joined: Set<ReplicaID> = []
        for case .promote(let replica) in steps where !membership.isMember(replica) { joined.insert(replica) }
        known.live.formUnion(joined.intersection(running))
        let changed: Membership
        do throws(MembershipFault) {
            let additions = joined.sorted().map(MembershipStep.addLearner)
            let grown = additions.isEmpty ? membership : try membership.changed(by: additions)
            changed = steps.isEmpty ? grown : try grown.changed(by: steps)
        } catch {
            throw NodeError(fault: error, known)
        }
        for case .promote(let replica) in steps where !known.live.contains(replica) {
            throw NodeError(
                .refused, "\(known.name(replica)) is not connected now.",
                remedy: "Start that node, and check its address in `esep centre member list`.", field: "nodes")
        }
        for case .promote(let replica) in steps where !joined.contains(replica) && !known.isCaughtUp(replica) {
            throw NodeError(
                .refused, "\(known.name(replica)) has not caught up. As a voter it would slow the group down.",
                remedy: "Wait until `esep centre member list` shows that it is hardly behind, then try again.",
                field: "nodes")
        }
        let final = changed.isJoint ? changed.left : changed
        before = known.group(membership.voters, learners: membership.learners)
        after = known.group(final.voters, learners: final.learners)
        warning = Self.warning(before, after)
    }

    private static func warning(_ before: GroupAnswer, _ after: GroupAnswer) -> String {
        if before.voters == after.voters { return "" }
        if before.live < before.quorum {
            return "only \(before.live) of the \(before.voters.count) voters are connected, but \(before.quorum) must "
                + "agree to a change"
        }
        if after.live < after.quorum {
            return """
                of the \(after.voters.count) voters after the change only \(after.live) are connected now, but \
                \(after.quorum) must agree: the group would stop
                """
        }
        return ""
    }
}

extension NodeError {
    init(fault: MembershipFault, _ known: MembershipPlan.Knowledge) {
        let list: Sentence = "`esep centre member list` shows the role of each node."
        switch fault {
        case .nothingToDo: self.init(.conflict, "The group is already as requested.", remedy: list)
        case .alreadySeated(let id): self.init(.conflict, "\(known.name(id)) is a member already.", remedy: list)
        case .retired(let id):
            self.init(
                .refused,
                "\(known.name(id)) has number \(id), which was removed or is lower than the number of a later member. "
                    + "Such a number can never become a member.",
                remedy: "Join the node again, in an empty directory, with a new token.")
        case .notLearner(let id): self.init(.refused, "\(known.name(id)) is no learner.", remedy: list)
        case .notVoter(let id): self.init(.refused, "\(known.name(id)) is no voter.", remedy: list)
        case .notMember(let id): self.init(.refused, "\(known.name(id)) is no member.", remedy: list)
        case .notCaughtUp(let id): self.init(.refused, "\(known.name(id)) has not caught up.", remedy: list)
        case .namedTwice(let id): self.init(.invalid, "\(known.name(id)) is named twice.", field: "nodes")
        case .noVoterLeft: self.init(.refused, "No voter would be left.", remedy: "Promote another node first.")
        case .tooManyMembers:
            self.init(.refused, "A group has at most \(Membership.membersMax) members.", remedy: "Remove some first.")
        }
    }

    package init(refusal: Replica.Refusal, _ name: (ReplicaID) -> String) {
        switch refusal {
        case .notLeader(let leader):
            self.init(
                .noLeader,
                leader.map { "This node does not lead; \(name($0)) does." } ?? "The centre has no leader now.",
                remedy: "Try again in a moment.")
        case .transferring(let target):
            self.init(.busy, "Leadership is being transferred to \(name(target)).", remedy: "Try again in a moment.")
        case .busy: self.init(.busy, "Too many proposals wait for a quorum.", remedy: "Try again in a moment.")
        case .wrongSize: self.init(.inner, "The log does not accept a change of this size.")
        case .notEstablished: self.init(.busy, "The leader has only just been elected.", remedy: "Try again.")
        case .changeInFlight:
            self.init(.busy, "Another change of the group is in progress.", remedy: "Try again when it has ended.")
        case .outdatedPlan:
            self.init(
                .conflict, "The centre's members have changed since this change was planned. It was not made.",
                remedy: "Look at the present state, then repeat the command if it is still needed.")
        case .badChange(let fault):
            self.init(
                fault: fault,
                MembershipPlan.Knowledge(membership: .empty, names: [:], live: [], isCaughtUp: { _ in false }))
        case .badTarget:
            self.init(
                .refused, "Only another voter can become leader.",
                remedy: "`esep centre member list` shows the voters.")
        }
    }
}

/// Answer that says for each member whether a restart is safe now, and why. Only the leader can compute it.
extension ClusterCheckAnswer {
    package init(_ known: MembershipPlan.Knowledge, leader: ReplicaID) {
        let membership = known.membership
        let group = known.group(membership.voters, learners: membership.learners)
        self.init(
            leader: known.name(leader), quorum: group.quorum, tolerated: group.tolerated, live: group.live,
            verdicts: membership.members.map { Self.verdict($0, known, leader: leader) })
        failures = membership.members.compactMap { member in
            if let trouble = known.troubles[member] { return "\(known.name(member)): \(trouble)" }
            return known.live.contains(member) ? nil : "\(known.name(member)) is not connected."
        }
    }

    /// Lag in Raft entries above which a learner is no longer a useful standby. `EsepLearnerBehind` uses the same
    /// limit.
    private static let learnerLag: UInt64 = 1_000

    /// Adds how far each learner is behind. A recovery from a learner loses what it lacks.
    ///
    /// - Parameters:
    ///   - behind: entries that each member lacks.
    ///   - unapplied: entries that each member has not applied, as the alert counts them.
    package mutating func describeLearners(
        _ known: MembershipPlan.Knowledge, behind: [ReplicaID: UInt64], unapplied: [ReplicaID: UInt64]
    ) {
        for (place, member) in known.membership.members.enumerated() where !known.membership.isVoter(member) {
            let (name, lag) = (known.name(member), behind[member] ?? 0)
            verdicts[place].why += "; it is \(lag) entries behind"
            if !known.live.contains(member) {
                warnings.append("The learner \(name) is not connected, and is up to \(lag) entries behind.")
            } else if lag > Self.learnerLag {
                warnings.append("The learner \(name) is \(lag) entries behind.")
            } else if let count = unapplied[member], count > Self.learnerLag {
                warnings.append("The learner \(name) has not applied \(count) entries yet. Check its disk.")
            }
        }
    }

    private static func verdict(
        _ replica: ReplicaID, _ known: MembershipPlan.Knowledge, leader: ReplicaID
    ) -> ClusterCheckAnswer.Verdict {
        func verdict(_ isSafe: Bool, _ why: String) -> ClusterCheckAnswer.Verdict {
            ClusterCheckAnswer.Verdict(node: known.name(replica), isSafe: isSafe, why: why)
        }
        let membership = known.membership
        if let reason = known.troubles[replica] { return verdict(false, reason) }
        guard membership.isVoter(replica) else { return verdict(true, "it is a learner: no quorum needs it") }
        guard !membership.isJoint else {
            return verdict(false, "a change of the group is in progress: wait until it has ended")
        }
        if membership.isSoleVoter(replica) {
            return verdict(
                false,
                "it is the only voter: the centre stops until it is back; territories continue to register documents "
                    + "and send them later")
        }
        let others = membership.voters.filter { $0 != replica && known.live.contains($0) }
        let quorum = membership.voters.count / 2 + 1
        guard others.count >= quorum else {
            return verdict(false, "without it only \(others.count) voters are connected, but \(quorum) must agree")
        }
        let ready = others.filter { $0 == leader || known.isCaughtUp($0) }
        guard ready.count >= quorum else {
            let behind = others.filter { !ready.contains($0) }.map(known.name).joined(separator: ", ")
            return verdict(false, "\(behind) must catch up first: until then the others cannot continue without it")
        }
        if replica == leader {
            return verdict(
                true, "the others continue; to avoid a pause, transfer leadership first: esep centre member transfer")
        }
        return verdict(true, "\(others.count) other voters are connected and caught up, and \(quorum) must agree")
    }
}
