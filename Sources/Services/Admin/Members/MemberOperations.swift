import Accounts
package import CentreState
package import Consensus
package import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Wire

/// Operations about the centre's group: status, and changes of the members.
package struct MemberOperations {
    let store: CentreStore
    let node: CentreNode
    let acts: CentreActs
    let peers: Peers
    let copies: SnapshotSender
    let overview: TerritoryOverview
    let decisions: DecisionOperations
    let secrets: OfficerSecrets
    /// Returns warnings about what ends soon, and about requests that wait for a second officer.
    package let warnings: @Sendable () -> [String]
    /// Describes how the derived data of a member differ from those of others; nil if they do not.
    let difference: @Sendable (ReplicaID) -> String?
    let health: @Sendable () -> MemberHealth

    package init(
        store: CentreStore, node: CentreNode, acts: CentreActs, peers: Peers, copies: SnapshotSender,
        overview: TerritoryOverview, decisions: DecisionOperations, secrets: OfficerSecrets,
        warnings: @escaping @Sendable () -> [String], difference: @escaping @Sendable (ReplicaID) -> String?,
        health: @escaping @Sendable () -> MemberHealth
    ) {
        self.store = store
        self.node = node
        self.acts = acts
        self.peers = peers
        self.copies = copies
        self.overview = overview
        self.decisions = decisions
        self.secrets = secrets
        self.warnings = warnings
        self.difference = difference
        self.health = health
    }

    var replica: ReplicaID { peers.own.replica }
    var upgrade: UpgradeProgress { UpgradeProgress(node: node, peers: peers) }

    package func add(to handlers: inout Handlers) {
        handlers[.listMembers] = { _ throws(NodeError) in .list(try list()) }
        handlers[.checkCluster] = { call throws(NodeError) in
            .value(try await checkCluster(node: call.query["node"]))
        }
        handlers[.changeMembers] = { call throws(NodeError) in
            .value(try await change(call))
        }
        handlers[.transferLead] = { call throws(NodeError) in
            let request: TransferRequest = try call.request()
            return .value(
                try await transferLead(to: request.node, isDryRun: request.isDryRun, caller: call.caller))
        }
    }

    package func status() throws(NodeError) -> ClusterStatusAnswer {
        let published = node.published
        let views = try list()
        let isMember = published.membership?.isMember(replica) ?? false
        let shown = views.filter { !["removed", "joined"].contains($0.role) || !isMember }
        var status = CentreStatusAnswer(
            leader: published.standing?.leader.flatMap { peers.name(of: $0) },
            term: published.standing?.term.number ?? 0,
            members: shown.map {
                .init(
                    name: $0.name, role: $0.role, state: $0.state, applied: $0.applied,
                    highestLevel: majorVersion(of: ReplicaID($0.number)), upgrade: $0.upgrade, trouble: $0.trouble,
                    report: $0.report)
            }, territories: try overview.list().urgentFirst, level: UInt64(store.groupLevel.number),
            derivedPercent: try NodeError.translated(store.derivedPercent()))
        status.lineFaults = peers.lineFaults
        status.derivationPasses = try DerivationPassAnswer.all(in: store)
        status.awaitedVoters = upgrade.awaited.map(\.name)
        status.isDraining = published.isDraining
        status.isInSetup = decisions.law.current.isInSetup
        return .centre(status)
    }

    private func majorVersion(of member: ReplicaID) -> UInt64? {
        (member == replica ? .newest : peers.level(of: member)).map { UInt64($0.number) }
    }

    private func list() throws(NodeError) -> [GroupMemberAnswer] {
        let published = node.published
        let membership = published.membership ?? .empty
        let stored = try NodeError.translated(store.members())
        let all = Set(membership.members + stored.map(\.replica) + [replica]).sorted()
        let upgrade = upgrade
        return all.map { one in
            let follower = published.followers.first { $0.id == one }
            var member = GroupMemberAnswer(
                name: name(one, stored), number: one.number, address: peers.address(of: one) ?? "",
                role: role(one, in: membership), state: state(one, published.standing),
                applied: one == replica ? published.applied.number : peers.lastState(of: one)?.applied.number ?? 0,
                behind: follower.map { published.last.number - min(published.last.number, $0.match.number) },
                upgrade: upgrade.member(one)?.stage, trouble: trouble(with: one, stored, upgrade))
            member.report = peers.report(of: one)
            return member
        }
    }

    /// Returns the fault of a member and the remedy. A cause comes before its effects.
    private func trouble(
        with one: ReplicaID, _ stored: [CentreStore.StoredMember], _ upgrade: UpgradeProgress
    ) -> String? {
        if let fault = peers.trouble(with: one) ?? copies.trouble(with: one) ?? muteness(one, stored) { return fault }
        return upgrade.nextStep(of: one) ?? difference(one)
    }

    /// True if a member runs, but takes no part in Raft. The leader sees that. Other nodes rely on the member's report.
    private func isMute(_ one: ReplicaID) -> Bool {
        if one == replica { return node.watch.isStalled }
        guard let state = peers.lastState(of: one) else { return false }
        let published = node.published
        guard published.standing?.role == .leader else { return state.isStalled }
        return state.isStalled || published.followers.first { $0.id == one }?.isAnswering == false
    }

    private func muteness(_ one: ReplicaID, _ stored: [CentreStore.StoredMember]) -> String? {
        guard isMute(one) else { return nil }
        if let repair = peers.repairNotice(of: one) { return repair }
        return "\(name(one, stored)) runs, but does not answer the leader: check whether its disk hangs or is full"
    }

    private func name(_ one: ReplicaID, _ stored: [CentreStore.StoredMember]) -> String {
        stored.first { $0.replica == one }?.name ?? peers.name(of: one) ?? "number \(one)"
    }

    private func role(_ one: ReplicaID, in membership: Membership) -> String {
        if membership.voters.contains(one) { return "voter" }
        if membership.learners.contains(one) { return "learner" }
        if membership.isMember(one) { return "leaving" }
        return membership.isRetired(one) ? "removed" : "joined"
    }

    private func state(_ one: ReplicaID, _ standing: Replica.RoleStatus?) -> String {
        if isMute(one) { return "unreachable" }
        if one == replica {
            switch standing?.role {
            case .leader: return "leader"
            case .candidate, .preCandidate: return "candidate"
            default: return "follower"
            }
        }
        guard let state = peers.lastState(of: one) else { return "unreachable" }
        if standing?.leader == one { return "leader" }
        // A node that is connected to the leader follows it after one heartbeat. Its last report can be older.
        if standing?.role == .leader { return "follower" }
        return state.leader == nil ? "candidate" : "follower"
    }

    // MARK: Safety

    func knowledge() throws(NodeError) -> MembershipPlan.Knowledge {
        let published = node.published
        guard let membership = published.membership, published.standing?.role == .leader else { throw .noLeader }
        let stored = try NodeError.translated(store.members())
        var names = Dictionary(uniqueKeysWithValues: stored.map { ($0.replica, $0.name) })
        names[replica] = peers.own.name
        let live = Set(membership.members.filter { $0 == replica || peers.lastState(of: $0) != nil && !isMute($0) })
        let troubles = membership.members.compactMap { one in peers.trouble(with: one).map { (one, $0) } }
        return MembershipPlan.Knowledge(
            membership: membership, names: names, live: live, troubles: Dictionary(uniqueKeysWithValues: troubles)
        ) {
            published.caughtUp.contains($0)
        }
    }

    func checkCluster(node wanted: String?) async throws(NodeError) -> ClusterCheckAnswer {
        // A node that has lost the lead without noticing must not say what is safe.
        _ = try await acts.confirmedReadIndex()
        let known = try knowledge()
        var check = ClusterCheckAnswer(known, leader: replica)
        check.level = UInt64(store.groupLevel.number)
        let arrivals = Arrivals(try overview.lines(now: SystemClock.wallMilliseconds))
        check.arrivals = arrivals.heading
        check.refusedLogs = try arrivals.refusals + overview.undeliveredLogWarnings()
        check.damagedNodes = Arrivals(try overview.list()).damage
        let own = health()
        check.outage = own.outage
        let members = await MemberHealth.collect(from: Array(known.live), own: own, peers)
        check.warnings = members.filter { $0.outage != own.outage }.compactMap(\.failure)
        check.warnings += known.membership.members.compactMap(peers.repairNotice).map { $0 + "." }
        check.warnings += MemberHealth.warnings(about: members) + arrivals.concerns
        check.warnings += warnings() + decisions.loads.warnings + decisions.law.renewalWarnings
        try describeSetup(in: &check)
        check.warnings += try overview.releaseWarnings() + overview.replacedNodeWarnings()
        check.warnings += try overview.lostDecisionWarnings()
        check.warnings += try checksumWarnings(members: known.membership.members)
        check.warnings += decisions.law.current.officers.accountWarnings(
            territories: try overview.seats().filter(\.closed.isEmpty).map(\.territory), on: SystemClock.today)
        let awaited = try overview.seats().filter(\.isAwaited).map(\.name).joined(separator: ", ")
        if !awaited.isEmpty {
            check.warnings.append(
                "The recovered centre can lack cards and decisions that these nodes have: \(awaited).")
        }
        let published = node.published
        let behind = published.followers.map { ($0.id, published.last.number - min(published.last, $0.match).number) }
        let unapplied = published.followers.map { follower in
            let applied = peers.lastState(of: follower.id)?.applied.number ?? published.applied.number
            return (follower.id, published.applied.number - min(published.applied.number, applied))
        }
        check.describeLearners(
            known, behind: Dictionary(uniqueKeysWithValues: behind),
            unapplied: Dictionary(uniqueKeysWithValues: unapplied))
        let crowded = try NodeError.translating { () throws(StorageError) in try store.subjects.crowded() }
        if let number = crowded.map({ ConfirmedNumber($0).text }) {
            check.warnings.append(
                """
                More than \(Persons.maxUnlike) unlike cards are tied to record \(number), so only equal numbers join \
                them. Often a sender's program repeats a value: see `esep record show \(number)`.
                """)
        }
        describeUpgrade(in: &check, of: known.membership.members)
        if let wanted {
            let name = known.name(try known.replica(wanted))
            check.verdicts = check.verdicts.filter { $0.node == name }
            guard !check.verdicts.isEmpty else {
                throw NodeError(
                    .notFound, "\(name) is no member of the group.", remedy: "You can stop it at any time.")
            }
        }
        return check
    }

    /// - Parameter members: the members in the order of the verdicts.
    private func describeUpgrade(in check: inout ClusterCheckAnswer, of members: [ReplicaID]) {
        let upgrade = upgrade
        for (place, id) in members.enumerated() {
            check.verdicts[place].highestLevel = majorVersion(of: id)
            check.verdicts[place].upgrade = upgrade.member(id)?.stage
            if check.verdicts[place].isSafe, let obstacle = upgrade.obstacleToRestart(of: id) {
                (check.verdicts[place].isSafe, check.verdicts[place].why) = (false, obstacle)
            }
        }
        // A member of another major version is refused. A member that is behind reports that as its outage.
        let refused = peers.lineFaults.filter { $0.cause == LineFaultAnswer.Cause.rejected.rawValue }
        check.warnings += refused.map { "\($0.node.isEmpty ? $0.address : $0.node): \($0.reason)." }
    }
}

extension NodeError {
    static let movedOn = NodeError(
        .noLeader, "The centre got a new leader during the request, which may or may not have been carried out.",
        remedy: "`esep centre member list` shows the present state.", isDefinite: false)
}
