import Admin
import CentreState
import Consensus
import Contract
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Synchronization
import Transport
import Wire

/// Status of a node of the centre, for operators and for probes.
struct CentreStatus {
    let files: OpenedFiles
    let own: OwnCertificate
    let store: CentreStore
    let node: CentreNode
    let peers: Peers
    let lead: GroupLeadership
    let outside: OutsideNodes
    let repair: StoreRepair
    let signIns: SignIns
    let stored: StoredOutage
    let damage: StoreDamageWatch
    let started: ContinuousClock.Instant

    private var replica: ReplicaID { peers.own.replica }
    var upgrade: UpgradeProgress { UpgradeProgress(node: node, peers: peers) }

    var condition: NodeCondition {
        NodeCondition(outage: .worst(of: ownOutages + [leaderOutage]), isAlive: !node.watch.isDead)
    }

    /// Reason why this member refuses national requests although the centre has a leader.
    var currentOutage: String? {
        if node.watch.outage == nil { stored.refresh(store) }
        return Outage.worst(of: ownOutages)?.reason
    }

    private var ownOutages: [Outage?] {
        let published = node.published
        return [
            node.watch.outage, stored.value, published.isWaitingForSpace ? Unavailability.diskFull.outage : nil,
            published.clockFault.map { Outage(.wrongClock, "This node does not lead: \($0).") },
            files.awaitsKeys ? notMember : nil, store.index.lack.map { Outage(.indexing, $0) },
            upgrade.ownOutage,
        ]
    }

    private var notMember: Outage {
        Outage(
            .notMember,
            "The node has joined, but is not a member of the group yet. "
                + "Add it: `esep centre member add \(files.configuration.name)`.")
    }

    /// Reason why this node can neither serve a national request nor forward it to the leader.
    private var leaderOutage: Outage? {
        guard let leader = node.published.standing?.leader else {
            let reason = upgrade.leaderless.map { "\($0.sentence) \($0.remedy)" }
            return Outage(.noLeader, reason ?? "The centre has no leader.")
        }
        if leader == replica {
            return lead.isOpen ? nil : Outage(.starting, "The node leads, but has not applied all earlier entries yet.")
        }
        guard peers.lastState(of: leader) == nil else { return nil }
        return Outage(.noLeader, "The node has no connection to the centre's leader.")
    }

    private var health: HealthAnswer {
        let published = node.published
        var health = HealthAnswer(condition, files.directory)
        health.clockAheadMilliseconds = published.clockAhead
        health.group = HealthAnswer.Group(
            isLeader: published.standing?.role == .leader, term: published.standing?.term.number ?? 0,
            committed: published.committed.number, applied: published.applied.number)
        return health
    }

    /// Returns warnings if the keys of this node do not fit its data, if it holds work back, or if data were lost.
    private func ownWarnings() throws(NodeError) -> [String] {
        let fit = try NodeError.translated(
            AuthorityMismatch(store.lawInForce.current.authority, own.identity, files.keyring))
        let rollback = try NodeError.translated(store.rollback()).map { _ in Self.rolledBack }
        return [
            damage.warning, rollback, disabledOfficers, fit.olderKeys, lead.isOpen ? fit.olderData : nil,
            files.doesOwnWork ? nil : Self.heldWork, node.published.isDraining ? Self.draining.text : nil,
        ]
        .compactMap(\.self) + (try NodeError.translated(store.editionGaps(on: SystemClock.today)))
            + (try applierWarnings())
    }

    private static let rolledBack = "\(NodeError.rolledBack.sentence) \(NodeError.rolledBack.remedy)"

    /// Names the officers whom a recovery has disabled, until an operator resets or disables them.
    private var disabledOfficers: String? {
        let register = store.lawInForce.current.officers
        let officers = node.unrestored.withLock { $0.compactMap(\.disabled) }
        let logins = Set(officers.filter { register.officer($0.login) == $0 }.map(\.login)).sorted()
        guard !logins.isEmpty else { return nil }
        let sentence: Sentence = """
            The recovery could not restore the credentials of these officers, so they are disabled: \
            \(logins.joined(separator: ", ")). Run `esep officer reset` or `esep officer disable` for each.
            """
        return sentence.text
    }

    /// Lists the other decisions that are not back, for 30 days after a recovery. The log has all of them.
    private func unrestoredDecisions() throws(NodeError) -> [String] {
        let others = node.unrestored.withLock { $0.filter { $0.disabled == nil } }
        guard !others.isEmpty, let recovery = try NodeError.translated(store.lastRecovery()),
            SystemClock.wallMilliseconds < recovery.milliseconds + 30 * 86_400_000
        else { return [] }
        let names = others.prefix(20).map(\.name).joined(separator: "; ")
        let sentence: Sentence = """
            Lost decisions that the recovery could not restore: \(others.count), beginning with \(names). The log \
            of this node has the reasons.
            """
        return [sentence.text]
    }

    private static let draining: Sentence = """
        The centre is drained for an upgrade: batches wait, and audited requests are refused. The drain ends two \
        minutes after the last `esep centre drain`.
        """

    private static let heldWork =
        "This node runs with `--hold-work`, so registers and findings can be out of date. "
        + "Remove the option after the next upgrade."

    /// Warnings about data and keys of this node, for `esep cluster check`.
    var dataWarnings: [String] {
        do throws(NodeError) {
            let unread = try NodeError.translated(store.unread.list()).centreWarning
            return try ownWarnings() + [unread, LastBackup.load(files.directory).keylessWarning].compactMap(\.self)
        } catch {
            return [error.description]
        }
    }

    func nodeStatus(of identity: NodeIdentity) async throws(NodeError) -> NodeStatusAnswer {
        let counts = try NodeError.translating { () throws(StorageError) in try store.counts() }
        var status = try await quickStatus(of: identity)
        status.records = counts.records
        status.entries = counts.entries
        return status
    }

    func quickStatus(of identity: NodeIdentity) async throws(NodeError) -> NodeStatusAnswer {
        var traffic = node.lines.traffic
        traffic.add(peers.traffic)
        var status = NodeStatusAnswer(identity, files, own, traffic: traffic, since: started)
        status.health = health
        status.isInSetup = store.lawInForce.current.isInSetup
        status.refusedMessages = peers.refused
        status.lineFaults = peers.lineFaults
        if let warning = outside.warning { status.warnings.append(warning) }
        if let difference = repair.difference(of: replica) { status.warnings.append(difference) }
        status.warnings += signIns.warnings + (try ownWarnings()) + (try unrestoredDecisions())
        status.add(atCentre: try NodeError.translated(store.unread.list()))
        (status.level, status.upgrade) = (UInt64(store.groupLevel.number), upgrade.ownStage)
        status.derivedPercent = try NodeError.translating { () throws(StorageError) in try store.derivedPercent() }
        status.derivationPasses = try DerivationPassAnswer.all(in: store)
        stored.refresh(store)
        status.report(condition.outage)
        return status
    }
}
