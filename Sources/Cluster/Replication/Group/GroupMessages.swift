package import CentreState
import Consensus
package import Logging
package import NodeBase
import Roles
import Storage
import Synchronization
import Transport
import Vault
import Wire

/// Receiver of the messages between the centre's nodes: Raft, states, keys and Raft snapshots.
package final class GroupMessages: Sendable {
    private let files: OpenedFiles
    private let own: OwnCertificate
    private let store: CentreStore
    private let node: CentreNode
    private let peers: Peers
    private let keys: CentreKeys
    private let addresses: GroupAddresses
    private let sender: SnapshotSender
    private let receiver: SnapshotReceiver
    private let states: DivergenceWatch
    private let outside: OutsideNodes
    private let repair: StoreRepair
    private let rivals: RivalCentres
    private let restart: CentreRestart
    private let stopping: StopSignal
    private let logger: Logger
    /// Snapshot that a leader offered; nil after the keys that belong to it have arrived.
    private let offered = Mutex<(copy: StoreSnapshot, leader: ReplicaID)?>(nil)

    package init(
        files: OpenedFiles, own: OwnCertificate, store: CentreStore, node: CentreNode, peers: Peers, keys: CentreKeys,
        addresses: GroupAddresses, sender: SnapshotSender, receiver: SnapshotReceiver, states: DivergenceWatch,
        outside: OutsideNodes, repair: StoreRepair, rivals: RivalCentres, restart: CentreRestart,
        stopping: StopSignal, logger: Logger
    ) {
        self.files = files
        self.own = own
        self.store = store
        self.node = node
        self.peers = peers
        self.keys = keys
        self.addresses = addresses
        self.sender = sender
        self.receiver = receiver
        self.states = states
        self.outside = outside
        self.repair = repair
        self.rivals = rivals
        self.restart = restart
        self.stopping = stopping
        self.logger = logger
    }

    /// - Parameter answer: answers a query of another node; nil if this node cannot answer yet.
    func peerHandlers(answer: @escaping @Sendable ([UInt8], ForwardingPeer) async -> [UInt8]?) -> Peers.Handlers {
        Peers.Handlers(
            raft: { self.take($0) },
            message: { self.take($0, from: $1) },
            up: { self.connected($0) },
            clock: { self.node.give(.clockHeard($0, wallMilliseconds: $1)) },
            down: { self.node.give(.unreachable($0)) },
            question: { bytes, peer, name in
                let asker = self.node.published.isMember(peer) ? ForwardingPeer.centre(name) : .stranger(name)
                return await answer(bytes, asker) ?? []
            },
            greeting: { self.refusal(of: $0, from: $1) }, groupLevel: { self.store.groupLevel },
            logEnd: { self.node.published.last.number })
    }

    private func connected(_ peer: ReplicaID) {
        // A transfer that has ended with the former connection must be requested again.
        if !sender.serves(peer) { node.give(.snapshotFailed(to: peer)) }
        sender.up(peer)
    }

    /// Returns why a node with another major version is refused. If its group has left this release, this node stops.
    private func refusal(of greeting: Greeting, from peer: ReplicaID) -> String? {
        // The release of a node outside the group does not count.
        if greeting.isOfLaterGroup, !node.published.isRetired(peer), !node.isUnknown(peer) {
            stopping.fail(
                "The centre was upgraded to \(greeting.software), and this node runs \(Release.software). It stops, "
                    + "and nothing was lost. Install \(greeting.software), then start the node again.")
        }
        return greeting.refusalOfMember(release: Release.software)
    }

    private func take(_ message: RaftMessage) {
        // The sender counts this node as a member of its group, so it will send the group's keys.
        if files.awaitsKeys { return askForKeys(message.from) }
        switch message.body {
        case .append(let append) where lacksKeys(before: append.previous.index):
            peers.refuse(
                message.from,
                "keys of entries after \(append.previous.index) were destroyed; a Raft snapshot is needed")
        // The leader sends these entries again, because they are not acknowledged. By then the keys have arrived.
        case .append(let append) where keys.lacksSecret(append.entries): askForKeys(message.from)
        case .requestPreVote where outside.withholdsVotes, .preVote where outside.withholdsVotes,
            .requestVote where outside.withholdsVotes, .vote where outside.withholdsVotes:
            break
        case .snapshot(let head) where head.mark.index > node.published.applied && !receiver.holds(head):
            peers.refuse(message.from, "it refers to a Raft snapshot as of \(head.mark), which this node lacks")
        default: node.hear(message)
        }
    }

    /// Returns true if this node would apply entries after this index without the keys that the other nodes had for
    /// them.
    private func lacksKeys(before index: LogIndex) -> Bool {
        // A node that cannot read its keyring must not derive rows that can differ.
        guard let missing = try? keys.imports.missingBefore() else { return true }
        return index < missing && node.published.applied < missing
    }

    private func take(_ received: PeerMessage, from peer: ReplicaID) {
        var message = received
        if case .keys(let number, let part) = received {
            guard let copy = keys.imports.gathered(part) else { return }
            message = .keys(number: number, copy)
        }
        do throws(StorageError) {
            switch message {
            case .state(let state):
                let published = node.published
                let isInRaft = !state.hasDamagedStore
                if isInRaft, published.standing?.role == .leader { node.give(periodic: .reachable(peer)) }
                // A damaged store neither wins an upgrade, nor shows that the upgrade has ended.
                let upgrade = isInRaft ? state.upgrade : .pending(after: 0)
                // Each input costs a turn, and most reports repeat the last one.
                if published.peerUpgrades[peer] != upgrade { node.give(periodic: .greeted(peer, upgrade)) }
                let obstacle = LeadershipObstacle(reportedIn: state)
                if published.standing?.role == .leader || published.leadObstacles[peer] != obstacle {
                    node.give(periodic: .reported(peer, obstacle, laggingAt: state.isLagging ? state.applied : nil))
                }
                if isInRaft, published.needsApplierReports {
                    node.give(periodic: .applierReported(peer, ApplierReport(state)))
                }
                rivals.heed(state)
                repair.compare(with: state, of: peer)
            case .refused(let refusal): rivals.take(refusal, from: peer, name: peers.name(of: peer) ?? "number \(peer)")
            case _ where node.isUnknown(peer): peers.refuse(peer, "this group never had a member with its number")
            case .keys(_, let copy) where files.awaitsKeys: try begin(with: copy, of: peer)
            case .keys(let number, let copy):
                try keys.merge(copy)
                peers.post(.keysKept(number: number), to: peer)
                if copy.isLastPart, let (offer, leader) = offered.withLock({ $0 }), leader == peer {
                    // The leader can have deleted keys since it made the snapshot.
                    if !lacksKeys(before: offer.head.mark.index) { receiver.offered(offer, by: peer) }
                    offered.withLock { $0 = nil }
                }
            case .keysKept(let number): keys.markStored(number, by: peer)
            case .keysWanted where node.published.isMember(peer):
                for part in try keys.copies() { peers.post(.keys(number: 0, part), to: peer) }
            case .copyOffered(let held) where node.published.standing?.role == .leader:
                Task { await sender.holds(held, peer) }
            case .copyOffered(let offer) where offer.head.mark.index <= node.published.applied && !states.wantsCopy:
                // This node already has that state, because it installed the snapshot or received the entries.
                peers.post(.copyStaged(digest: offer.digest), to: peer)
            // The log after this snapshot needs destroyed keys. The leader soon compacts it and makes a new snapshot.
            case .copyOffered(let offer) where lacksKeys(before: offer.head.mark.index): break
            case .copyOffered(let offer):
                // A snapshot never contains keys. The node must have them before it uses the snapshot.
                offered.withLock { $0 = (offer, peer) }
                peers.post(.keysWanted, to: peer)
            case .copyWanted(let digest, let offset) where node.published.isMember(peer):
                sender.wanted(digest, offset: offset, by: peer)
            case .copyPart(let digest, let offset, let bytes):
                receiver.part(digest, offset: offset, bytes, from: peer)
            case .copyStaged(let digest): sender.staged(digest, by: peer)
            case .copyGone(let digest): receiver.gone(digest)
            case .keysWanted, .copyWanted: peers.refuse(peer, "it requested keys or data that only members get")
            }
        } catch {
            logger.error("a message of another node of the centre could not be processed: \(error)")
            if error.isFatal { stopping.fail("\(error)") }
        }
    }

    private func askForKeys(_ peer: ReplicaID) {
        if keys.mayAsk(isSender: true) { peers.post(.keysWanted, to: peer) }
    }

    /// Stores the group's keys after this node was added to the group, and restarts the node with them.
    private func begin(with copy: KeyringCopy, of peer: ReplicaID) throws(StorageError) {
        // Another part of the keys follows.
        guard !restart.wantsRestart, copy.isLastPart else { return }
        guard copy.holdsAuthority(of: own.identity) else {
            return peers.refuse(peer, "it sent keys, but not all that a member needs")
        }
        try keys.merge(copy)
        do {
            try NodeConfiguration.change(files.directory) { $0.awaitsKeys = nil }
        } catch {
            // The next start finds the keys in the keyring.
            logger.warning("node.json cannot be written: \(error)")
        }
        logger.notice("this node is now a member of the group: restarting with the group's keys")
        restart.reopen()
    }

    /// State that this node reports to the other nodes of the centre.
    func ownState() -> PeerState {
        var state = addresses.ownState()
        state.erased = (try? keys.erased().number) ?? 0
        state.nextAddress = addresses.next
        state.sums = store.sums
        state.upgrade = store.upgrade
        state.lacksIndex = store.index.lacks > 0
        state.isStalled = node.watch.isStalled
        state.isLagging = node.published.isLagging
        node.published.applier.write(into: &state)
        state.hasWrongClock = node.published.clockFault != nil
        let backup = LastBackup.load(files.directory)
        (state.keysSavedMilliseconds, state.oldestKeysMilliseconds) = (backup.keys?.moment ?? 0, backup.oldestKeys)
        state.wantsCopy = states.wantsCopy && receiver.head == nil
        state.webEndMilliseconds = HTTPSCertificate.shared.nearEnd * 1_000
        return state
    }
}

extension CentreNode {
    /// Returns true if the group never had this number. Same rule as `Centre.isUnknown`, but with the state that the
    /// last turn published.
    nonisolated func isUnknown(_ peer: ReplicaID) -> Bool {
        guard let membership = published.membership, let standing = published.standing else { return false }
        let hasLeader = standing.role == .leader || standing.leader != nil
        return !membership.isEmpty && peer > membership.highest && hasLeader && standing.leader != peer
    }
}
