import CentreState
package import Consensus
package import NodeBase
import Records
import Roles
package import Storage
import Uplink
package import Wire

/// Checks whether the programs of other nodes support the level of the centre's group.
package struct GroupLevel {
    package let levelInForce: LevelInForce
    let node: CentreNode
    let peers: Peers
    let sender: SnapshotSender
    let stopping: StopSignal
    let directory: NodeDirectory

    package init(
        levelInForce: LevelInForce, node: CentreNode, peers: Peers, sender: SnapshotSender, stopping: StopSignal,
        directory: NodeDirectory
    ) {
        self.directory = directory
        self.levelInForce = levelInForce
        self.node = node
        self.peers = peers
        self.sender = sender
        self.stopping = stopping
    }

    /// Lets this node support a feature level that an operator has approved. The other members learn of the decision
    /// from this node's reports. The leader raises the level once all of them have stored the decision.
    package func follow(decision: Level) throws(NodeError) {
        guard try levelInForce.follow(decision: decision, in: directory) else { return }
        node.give(.greeted(peers.own.replica, levelInForce.highest))
    }

    /// Follows the decision in the report of another member, which supports that level from now on.
    func heed(_ state: PeerState) {
        let published = node.published
        guard published.isMember(state.replica), let greeted = peers.greetedLevel(of: state.replica) else { return }
        // The event loop forgets a peer's level on a disconnect, which it may see after the next greeting.
        let supported = max(greeted, state.decidedLevel)
        if published.supportedLevels[state.replica] != supported { node.give(.greeted(state.replica, supported)) }
        do { try follow(decision: state.decidedLevel) } catch { peers.refuse(state.replica, "\(error)") }
    }

    /// Checks the greeting of another node of the centre. Returns the reason if the connection is refused, otherwise
    /// nil.
    func refusal(of greeting: Greeting, from peer: ReplicaID) -> String? {
        let level = levelInForce.current
        // The level of a node outside the group does not count.
        let isOfGroup = !node.published.isRetired(peer) && !node.isUnknown(peer)
        do {
            if isOfGroup { try follow(decision: greeting.decidedLevel) }
        } catch {
            // On a full disk, the node stays a member at its level.
            if greeting.groupLevel > levelInForce.highest { return "\(error)" }
        }
        if greeting.groupLevel > levelInForce.highest, isOfGroup {
            let raise = LevelRaise(level: greeting.groupLevel.number, software: greeting.software)
            let reason = "\(StorageError(above: levelInForce.highest, raise))"
            stopping.fail(reason)
            return reason
        }
        guard greeting.level >= level else {
            let whole =
                greeting.level < .oldest ? ". A centre of that release is upgraded whole: first stop its nodes" : ""
            return """
                it (\(greeting.software)) supports the levels up to \(greeting.level.number), and the group works at \
                level \(level.number): \(greeting.remedy(for: level, release: Release.software))\(whole)
                """
        }
        node.give(.greeted(peer, greeting.level))
        // The peer may need a snapshot that was refused while it ran an older release. This input lets the replica
        // request the snapshot again.
        if greeting.programLevel >= .newest, !sender.serves(peer) { node.give(.snapshotFailed(to: peer)) }
        return nil
    }

    /// Starts the transfer of a Raft snapshot, unless the follower has an older release. The snapshot has the schema of
    /// this program. An older release could not open it and would request it again and again.
    package func copyNeeded(by peer: ReplicaID) {
        if let known = peers.programLevel(of: peer), known < .newest {
            peers.refuse(
                peer, "it needs a Raft snapshot, which its program cannot open: install \(Release.software) there")
            return
        }
        sender.needed(by: peer)
    }
}

extension LevelInForce {
    /// Describes the first entry of a territory's batch that cannot be read. Returns nil if all entries can be read. An
    /// unreadable entry would stop every node of the centre after its commit, so it must not reach the log.
    func fault(in batch: Batch) -> String? {
        EntryCodec.fault(in: batch.entries, from: batch.first, at: current)
    }
}
