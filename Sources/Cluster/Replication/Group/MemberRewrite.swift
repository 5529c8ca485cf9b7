package import CentreState
import Consensus
import Contract
package import Logging
package import NodeBase
import Roles
import Storage
import Synchronization
import Wire

/// Carries out `RewriteTurns`. The leader names a member in its `PeerState`, and that member restarts to rewrite.
package final class MemberRewrite: Sendable {
    private struct State {
        var awaitsRewrite = false
        /// Member that this leader allows to stop now.
        var turn: ReplicaID?
        var holder: ReplicaID?
    }

    private let old: OldFiles
    private let store: CentreStore
    private let node: CentreNode
    private let peers: Peers
    private let backups: Backups
    private let restart: CentreRestart
    private let stopping: StopSignal
    private let logger: Logger
    private let state = Mutex(State())

    private static let round = Duration.milliseconds(500)
    /// Time between two attempts to hand over. During an attempt, the group accepts nothing.
    private static let handoverPause = Duration.seconds(300)

    package init(
        old: OldFiles, store: CentreStore, node: CentreNode, peers: Peers, backups: Backups, restart: CentreRestart,
        stopping: StopSignal, logger: Logger
    ) {
        self.old = old
        self.store = store
        self.node = node
        self.peers = peers
        self.backups = backups
        self.restart = restart
        self.stopping = stopping
        self.logger = logger
    }

    private var replica: ReplicaID { peers.own.replica }

    func describe(in own: inout PeerState) {
        (own.awaitsRewrite, own.rewriteTurn) = state.withLock { ($0.awaitsRewrite, $0.turn) }
    }

    /// Explains the absence of the member that got the last turn.
    package var warnings: [String] {
        guard let holder = state.withLock({ $0.holder }), peers.lastState(of: holder) == nil else { return [] }
        let name = peers.name(of: holder) ?? "number \(holder)"
        let warning: Sentence = "\(name) has stopped to rewrite its files with page checksums, and returns by itself."
        return [warning.text]
    }

    /// Asks for turns, and grants them while this node leads, until the task is cancelled.
    func run() async {
        var turns = RewriteTurns()
        var nextHandover = ContinuousClock.now
        while true {
            do { try await Task.sleep(for: Self.round) } catch { return }
            // A member that is leaving keeps its report, so that the leader chooses no other.
            guard !stopping.isStopped, let membership = node.published.membership else { continue }
            let takesTurns = RewriteHistory.takesTurns(
                isVoter: membership.isVoter(replica), voterCount: membership.voters.count)
            old.setTakesTurns(takesTurns)
            let awaitsRewrite = takesTurns && old.wantsTurn && backups.answer.state != .running
            var step = RewriteTurns.Step.wait
            if node.published.standing?.role == .leader {
                let members = membership.members.map { member($0, of: membership, ownWish: awaitsRewrite) }
                let isSettled = members.contains(where: \.awaitsRewrite) && isSettled(membership)
                step = turns.step(members: members, leader: replica, isSettled: isSettled)
            } else {
                turns = RewriteTurns()
                if awaitsRewrite, hasTurn(in: membership) { takeTurn() }
            }
            let turn: ReplicaID? = if case .turn(let member) = step { member } else { nil }
            let new = State(awaitsRewrite: awaitsRewrite, turn: turn, holder: turns.holder)
            state.withLock { $0 = new }
            if case .handOver(let successor) = step, .now >= nextHandover {
                nextHandover = .now + Self.handoverPause
                logger.notice("transferring leadership, so that this member can rewrite its files")
                // The next rounds see the outcome.
                _ = node.change { .transfer($0, to: successor) }
            }
        }
    }

    private func member(_ id: ReplicaID, of membership: Membership, ownWish: Bool) -> RewriteTurns.Member {
        let published = node.published
        var member = RewriteTurns.Member(id: id, isVoter: membership.isVoter(id))
        if id == replica {
            member.isHealthy = published.upgrade == .current && !published.isLagging && !published.isWaitingForSpace
            (member.lacksChecksums, member.awaitsRewrite) = (!old.isEmpty, ownWish)
        } else if let peer = peers.lastState(of: id), let report = peer.report {
            member.isHealthy =
                peer.upgrade == .current && published.caughtUp.contains(id) && !peer.isStalled && !peer.isLagging
                && !peer.wantsCopy && peer.failedBatch == 0 && report.damagedFile.isEmpty
            (member.lacksChecksums, member.awaitsRewrite) = (report.lacksChecksums, peer.awaitsRewrite)
        } else {
            member.isConnected = false
        }
        if published.leadObstacles[id] != nil { member.isHealthy = false }
        return member
    }

    /// A store that cannot be read allows no turn. The status reports its error.
    private func isSettled(_ membership: Membership) -> Bool {
        let published = node.published
        guard published.openTerm != nil, !published.isDraining, !membership.isJoint else { return false }
        do throws(StorageError) { return try store.derivedPercent() == nil } catch { return false }
    }

    /// Returns true if the present leader names this member, and this member sees all other voters, too.
    private func hasTurn(in membership: Membership) -> Bool {
        guard let standing = node.published.standing, let leader = standing.leader.flatMap(peers.lastState),
            leader.term == standing.term, leader.rewriteTurn == replica
        else { return false }
        return membership.voters.allSatisfy { $0 == replica || peers.lastState(of: $0) != nil }
    }

    private func takeTurn() {
        do throws(StorageError) {
            try old.takeTurn()
            logger.notice("stopping: it is this member's turn to rewrite its files with page checksums")
            restart.reopen()
        } catch {
            logger.warning("this member cannot rewrite its files now, and tries again later: \(error)")
            if case .failedSync = error { stopping.fail("\(error)") }
        }
    }
}
