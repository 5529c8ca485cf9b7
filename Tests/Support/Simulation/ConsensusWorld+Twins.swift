import Consensus

/// Voters whose files were copied. The copy must vote neither beside the voter nor in its place.
extension ConsensusWorld {
    /// Restores a voter's directory from a backup. The node detects that its files were copied, and does not vote.
    func putBack(_ node: SimulatedNode, _ dice: inout SplitMix, _ shown: String) {
        guard !node.isDead, twin == nil, node.store.older != nil, mayLose(node.id) else { return }
        guard shellBug == .putBackVotes else {
            return stopPermanently(node, "detects that its files were restored (\(shown))")
        }
        _ = node.store.rollBack()
        say("\(shown): the files of \(node.id) are restored to \(node.store.current.last)")
        end(node)
        node.hasLostData = true
        agenda.add(.restart(node), after: dice.next(in: 1_000...500_000))
    }

    /// Clones the machine of a voter, so that nothing in the files reveals the copy. Both processes run. The other
    /// nodes are connected to the voter. Each of them refuses both processes once the clone has greeted it as well
    /// (`DuplicatePeers`).
    ///
    /// No other fault is injected until all of them have seen both. If each half of the group saw only one of the two,
    /// nothing could detect the clone.
    func clone(_ node: SimulatedNode, _ shown: String) {
        let others = nodes.filter { $0 !== node && !$0.isDead }
        let isCalm = network.isWhole && others.allSatisfy { $0.isUp && $0.pausedUntil <= agenda.now }
        guard node.isUp, twin == nil, !others.isEmpty, isCalm, node.membership.isVoter(node.id),
            !countedAsLost.contains(node.id), mayLose(node.id)
        else { return }
        let second = SimulatedNode(node.id, node.store.durable, tick: node.tick, life: 1)
        twin = Twin(node: second, unconnected: Set(others.map(\.id)))
        if shellBug == .livesNotCompared {
            // Each process may learn of entries that the other has acknowledged, and then detects that its data are
            // missing.
            second.promised = node.promised
            (node.hasLostData, second.hasLostData) = (true, true)
        }
        say("\(shown): a clone of \(node.id) runs beside it")
        agenda.add(.restart(second), after: 0)
        for other in others {
            agenda.add(.connectsTwin(other), after: chance.next(in: 1_000...1_000_000))
        }
    }

    /// Connects a node to the clone.
    func connectsTwin(_ peer: SimulatedNode) {
        guard peer.isUp || peer.isDead else { return agenda.add(.connectsTwin(peer), after: 100_000) }
        guard let id = twin?.id, twin?.unconnected.remove(peer.id) != nil else { return }
        guard shellBug != .livesNotCompared else {
            // If the clone connected last, this peer sends its messages to the clone.
            if chance.next(below: 2) == 0 { twin?.sendersToClone.insert(peer.id) }
            return
        }
        say("\(peer.id) is greeted by two processes with number \(id) and refuses both")
        network.refuse(id, at: peer.id)
        if twin?.unconnected.isEmpty == true { agenda.add(.endsTwins, after: 2_000_000) }
    }

    /// Ends the clone, and the voter continues. Or the operator cannot tell which is which, ends both, and adds another
    /// node.
    func endTwins() {
        guard let second = twin?.node, let first = node(second.id) else { return }
        second.end()
        twin = nil
        guard !first.isDead else { return }
        guard chance.next(below: 2) == 0 else { return stopPermanently(first, "ran twice") }
        say("the clone of \(first.id) is switched off")
        network.admit(first.id)
        countedAsLost.remove(first.id)
    }

    /// Returns false for messages of the clone on a line that is refused or not connected yet.
    func hasLine(from node: SimulatedNode, to peer: ReplicaID) -> Bool {
        guard node.life > 0, let twin else { return true }
        return shellBug == .livesNotCompared && !twin.unconnected.contains(peer)
    }

    /// Returns the process that receives a message to this number: of two, the one that the sender connected to last.
    func receiver(of message: RaftMessage) -> SimulatedNode? {
        if let twin, twin.id == message.to, twin.sendersToClone.contains(message.from) { return twin.node }
        return node(message.to)
    }

    /// True if a process under this number passes the test.
    func hasLife(_ id: ReplicaID, where isMeant: (SimulatedNode) -> Bool) -> Bool {
        if let twin, twin.id == id, isMeant(twin.node) { return true }
        return node(id).map(isMeant) ?? false
    }
}

/// The second process of a voter that runs twice. `ConsensusWorld.nodes` holds the first.
struct Twin {
    let node: SimulatedNode
    /// Peers that are not connected to the clone yet.
    var unconnected: Set<ReplicaID>
    /// Peers that send the messages for this number to the clone. Only used with a planted bug.
    var sendersToClone: Set<ReplicaID> = []

    var id: ReplicaID { node.id }

    /// True if some peers know only one of the processes. No other fault may be injected then.
    var isHidden: Bool { !unconnected.isEmpty }
}
