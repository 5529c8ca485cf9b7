package import CentreState
package import Consensus
import Foundation
package import Logging
package import NodeBase
import Roles
import Wire

/// Compares the derived tables of all members, and repairs a diverged store.
///
/// A member that differs from most voters installs a snapshot from the leader. A leader that differs first transfers
/// leadership (`LeadershipHandover`). If no checksum has a majority, the correct state is unknown: no store is
/// replaced, and an operator must investigate. A member that is behind after an upgrade installs a snapshot, too.
package struct StoreRepair {
    let directory: NodeDirectory
    let store: CentreStore
    let node: CentreNode
    let peers: Peers
    let sender: SnapshotSender
    let receiver: SnapshotReceiver
    let states: DivergenceWatch
    let restart: CentreRestart
    let logger: Logger

    package init(
        directory: NodeDirectory, store: CentreStore, node: CentreNode, peers: Peers, sender: SnapshotSender,
        receiver: SnapshotReceiver, states: DivergenceWatch, restart: CentreRestart, logger: Logger
    ) {
        self.directory = directory
        self.store = store
        self.node = node
        self.peers = peers
        self.sender = sender
        self.receiver = receiver
        self.states = states
        self.restart = restart
        self.logger = logger
    }

    private var replica: ReplicaID { peers.own.replica }

    /// Minimum time between two replacements of the store. If the store still differs, another snapshot will not help.
    private static let pause: TimeInterval = 86_400

    /// Manages snapshots periodically. It has its own task, because the quorum may need a voter that awaits a snapshot.
    func maintainSnapshots() async {
        while !Task.isCancelled {
            let published = node.published
            let isAsked = (published.membership?.members ?? []).contains(where: sender.serves)
            if published.standing?.role == .leader || isAsked && published.standing?.leader == nil {
                await sender.removeOutdated()
                sender.tick(isCaughtUp: published.caughtUp.contains, isRetired: published.isRetired)
            } else {
                if isAsked { sender.stepDown() }
                sender.tidy()
            }
            receiver.tidy()
            await compareStates()
            do {
                try await Task.sleep(for: .milliseconds(200))
            } catch {
                return
            }
        }
    }

    /// Records another member's checksums, and starts a snapshot transfer if that member needs one.
    func compare(with state: PeerState, of peer: ReplicaID) {
        states.note(state.sums, of: peer)
        let published = node.published
        guard state.wantsCopy, published.isMember(peer), !isStray(replica), store.upgrade == .current,
            let standing = published.standing
        else { return }
        guard state.hasDamagedStore else {
            if standing.role == .leader, !sender.serves(peer) { sender.needed(by: peer) }
            return
        }
        // A damaged member does not vote, so the next election can depend on its repair.
        guard standing.role == .leader || standing.leader == nil && !states.wantsCopy,
            published.applied >= state.applied
        else { return }
        sender.needed(by: peer, atLeast: state.applied)
    }

    private func isStray(_ member: ReplicaID) -> Bool {
        if case .strays(let strays, _)? = states.finding { strays.contains(member) } else { false }
    }

    /// Compares the checksums received so far. Call this periodically.
    private func compareStates() async {
        let published = node.published
        guard let membership = published.membership, membership.isMember(replica) else { return }
        states.note(store.sums, of: replica)
        let (finding, isNew) = states.compare(among: membership.voters)
        if isNew, let finding { report(finding) }
        if isNew { node.give(.strays((finding?.members ?? []).filter(isStray))) }
        let isBehind = store.upgrade == .behind
        if isBehind || isStray(replica) && !hasRenewedStore, states.markSnapshotNeeded() {
            if isBehind { logger.notice("this node was upgraded at another log entry: it fetches a Raft snapshot") }
            node.give(.awaitsCopy)
        }
        guard states.wantsCopy, published.standing?.role != .leader, let head = receiver.head,
            head.mark.index <= published.applied
        else { return }
        guard await node.head(at: head.mark.index) == head else { return receiver.discard() }
        logger.notice(
            "stopping: a Raft snapshot replaces the store of this node, which differs from the leader's",
            metadata: ["index": "\(head.mark.index)"])
        restart.renewStore(head)
    }

    /// True if a snapshot has replaced the store a short time ago.
    private var hasRenewedStore: Bool {
        let attributes = try? FileManager.default.attributesOfItem(atPath: directory.storeRenewed)
        guard let made = attributes?[.modificationDate] as? Date else { return false }
        return Date().timeIntervalSince(made) < Self.pause
    }

    private func report(_ finding: StateComparison.Finding) {
        Instruments.noteDifference()
        for member in finding.members {
            guard let sentence = difference(of: member) else { continue }
            logger.error("\(sentence)")
            if case .disputed = finding { return }
        }
    }

    /// Describes how the derived data of a member differ from those of others; nil if they do not.
    package func difference(of member: ReplicaID) -> String? {
        guard let finding = states.finding, finding.members.contains(member) else { return nil }
        switch finding {
        case .strays(_, let index):
            let name = name(member)
            let what =
                "the registers and other derived data of \(name) differ from those of most voters at log entry \(index)"
            return member == replica && hasRenewedStore
                ? "\(what), and a new Raft snapshot did not help: replace it by a new node "
                    + "(esep centre member replace \(name) \(NodeReplacementCommands(former: name, address: "").name))"
                : "\(what): it will repair itself from a Raft snapshot"
        case .disputed(let members, let index):
            let names = members.map(name).joined(separator: " and ")
            return
                "the registers and other derived data of \(names) differ at log entry \(index), and nothing shows "
                + "which are right: stop one after the other, and run `esep node verify` on each"
        }
    }

    private func name(_ member: ReplicaID) -> String { peers.name(of: member) ?? "number \(member)" }
}
