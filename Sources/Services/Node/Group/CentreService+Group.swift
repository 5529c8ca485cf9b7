import Consensus
import Contract
import Logging
import Roles
import Storage
import Synchronization
import Transport
import Vault
import Wire

/// Connection from a centre's turns to its `CentreService`, which is created after them. `connect` sets the service.
final class Wiring: Sendable {
    private struct Ends: Sendable {
        weak var service: CentreService?
    }

    private let ends = Mutex(Ends())
    private var service: CentreService? { ends.withLock { $0.service } }

    func connect(_ service: CentreService) { ends.withLock { $0.service = service } }

    func duties(_ keys: CentreKeys) -> CentreDuties {
        CentreDuties(
            send: { self.service?.peers.send($0) },
            refused: { self.service?.peers.refuse($0, $1) },
            copyNeeded: { self.service?.copyNeeded(by: $0) },
            install: { self.service?.leave(for: $0) },
            plant: { author throws(StorageError) in try keys.plant(author) },
            reseat: { self.service?.seats.reseat($0, $1, $2) },
            became: { self.service?.became($0) },
            opened: { self.service?.opened() })
    }
}

/// Messages between the centre's nodes, and the effects of changes in their group.
extension CentreService {
    // MARK: Messages of other nodes

    func peerTakers() -> Peers.Handlers {
        Peers.Handlers(
            raft: { self.take($0) },
            message: { self.take($0, from: $1) },
            up: { self.copies.sender.up($0) },
            clock: { self.node.give(.clockHeard($0, wallMilliseconds: $1)) },
            down: { self.node.give(.unreachable($0)) },
            question: { bytes, peer, name in
                let asker = self.node.said.isMember(peer) ? Asker.centre(name) : .stranger(name)
                return await self.answer(bytes, from: asker) ?? []
            },
            greeting: { self.refusal(of: $0, from: $1) }, level: levelInForce,
            logEnd: { self.node.said.last.number })
    }

    private func take(_ message: RaftMessage) {
        // The sender counts this node as a member of its group, so it will send the group's keys.
        if files.awaitsKeys { return askForKeys(message.from) }
        switch message.body {
        case .append(let append) where lacksKeys(before: append.previous.index):
            peers.refuse(
                message.from, "keys of entries after \(append.previous.index) were destroyed; a copy is needed")
        // The leader sends these entries again, because they are not acknowledged. By then the keys have arrived.
        case .append(let append) where keys.lacksSecret(append.entries): askForKeys(message.from)
        case .askPreVote where outside.withholdsVotes, .preVote where outside.withholdsVotes,
            .askVote where outside.withholdsVotes, .vote where outside.withholdsVotes:
            break
        case .snapshot(let head) where head.mark.index > node.said.applied && !copies.receiver.holds(head):
            peers.refuse(message.from, "it refers to a copy of the store as of \(head.mark), which this node lacks")
        default: node.hear(message)
        }
    }

    /// Returns true if this node would apply entries after this index without the keys that the other nodes had for
    /// them.
    private func lacksKeys(before index: LogIndex) -> Bool {
        let missing = (try? keys.missingBefore()) ?? 0
        return index < missing && node.said.applied < missing
    }

    private func take(_ received: PeerMessage, from peer: ReplicaID) {
        var message = received
        if case .keys(let number, let part) = received {
            guard let copy = keys.gathered(part) else { return }
            message = .keys(number: number, copy)
        }
        do throws(StorageError) {
            switch message {
            case .state(let state):
                if node.said.standing?.role == .leader { node.give(.reachable(peer)) }
                heed(state)
                compare(with: state, of: peer)
            case .refused(let refusal): take(refusal, from: peer, name: peers.name(of: peer) ?? "number \(peer)")
            case _ where isUnknown(peer): peers.refuse(peer, "this group never had a member with its number")
            case .keys(_, let copy) where files.awaitsKeys: try begin(with: copy, of: peer)
            case .keys(let number, let copy):
                try keys.merge(copy)
                peers.post(.keysKept(number: number), to: peer)
                if copy.isLastPart, let (offer, leader) = offered.withLock({ $0 }), leader == peer {
                    // The leader can have deleted keys since it made the copy.
                    if !lacksKeys(before: offer.head.mark.index) { copies.receiver.offered(offer, by: peer) }
                    offered.withLock { $0 = nil }
                }
            case .keysKept(let number): keys.markStored(number, by: peer)
            case .keysWanted where node.said.isMember(peer):
                for part in try keys.copies() { peers.post(.keys(number: 0, part), to: peer) }
            case .copyOffered(let held) where node.said.standing?.role == .leader:
                Task { await copies.sender.holds(held, peer) }
            case .copyOffered(let offer) where offer.head.mark.index <= node.said.applied && !states.wantsCopy:
                // This node already has that state, because it installed the copy or received the entries.
                peers.post(.copyStaged(digest: offer.digest), to: peer)
            // The log after this copy needs destroyed keys. The leader soon has no such log, and makes another copy.
            case .copyOffered(let offer) where lacksKeys(before: offer.head.mark.index): break
            case .copyOffered(let offer):
                // A copy never contains keys. The node must have them before it uses the copy.
                offered.withLock { $0 = (offer, peer) }
                peers.post(.keysWanted, to: peer)
            case .copyWanted(let digest, let offset) where node.said.isMember(peer):
                copies.sender.wanted(digest, offset: offset, by: peer)
            case .copyPart(let digest, let offset, let bytes):
                copies.receiver.part(digest, offset: offset, bytes, from: peer)
            case .copyStaged(let digest): copies.sender.staged(digest, by: peer)
            case .copyGone(let digest): copies.receiver.gone(digest)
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
        guard !wantsRestart, copy.isLastPart else { return }
        let authority = try? Authority.held(own.identity) { name in copy.secrets.first { $0.name == name }?.bytes }
        guard authority != nil else {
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
        reopenWithKeys()
    }

    /// Returns true if the group never had this number. Same rule as `Centre.isUnknown`, but with the state that the
    /// last turn published.
    func isUnknown(_ peer: ReplicaID) -> Bool {
        guard let membership = node.said.membership, let standing = node.said.standing else { return false }
        let hasLeader = standing.role == .leader || standing.leader != nil
        return !membership.isEmpty && peer > membership.highest && hasLeader && standing.leader != peer
    }

    // MARK: Effects of changes in the group

    /// Handles a new role, term or leader.
    func became(_ standing: Replica.RoleStatus) {
        let leader = standing.leader.flatMap { peers.name(of: $0) } ?? "unknown"
        logger.notice(
            "\(standing.role) in term \(standing.term)", metadata: ["leader": "\(leader)"])
        isOpen.withLock { $0 = false }
        outside.heard(leader: standing.leader != nil)
        if standing.role != .leader { copies.sender.stepDown() }
        node.lines.broadcast(.centre(addresses.map(standing)))
    }

    /// Begins to serve requests as leader. The start entry of this lead is applied, so the store contains all blocks of
    /// earlier leaders, and key numbers continue after theirs.
    func opened() {
        do throws(StorageError) {
            leaves.advance(to: try store.nextOwnLeaf())
            isOpen.withLock { $0 = true }
        } catch {
            stopping.fail("\(error)")
        }
    }

    /// Manages copies of the store at intervals. It runs alone, because a voter without a copy can be missing for a
    /// quorum.
    func tendCopies() async {
        while !Task.isCancelled {
            let said = node.said
            if said.standing?.role == .leader {
                await copies.sender.removeOutdated()
                copies.sender.tick(isCaughtUp: said.caughtUp.contains, isRetired: said.isRetired)
            } else {
                copies.sender.tidy()
            }
            copies.receiver.tidy()
            await compareStates()
            do {
                try await Task.sleep(for: .milliseconds(200))
            } catch {
                return
            }
        }
    }

    // MARK: Forwarding to the leader

    /// Time for which a request waits until a leader is elected, and has the rest of its search index after a kill.
    private static let patience = Duration.seconds(3)

    func asksLeader() async -> Bool {
        let begun = ContinuousClock.now
        while true {
            let standing = node.said.standing
            if standing?.role == .leader {
                if isOpen.withLock({ $0 }) { return false }
            } else if standing?.leader != nil {
                return true
            }
            if ContinuousClock.now - begun > Self.patience { return true }
            do {
                try await Task.sleep(for: .milliseconds(50))
            } catch {
                return true
            }
        }
    }

    func forward(_ request: [UInt8]) async throws(NodeError) -> [UInt8] {
        guard let leader = node.said.standing?.leader, leader != replica else { throw leaderless }
        guard let answer = await peers.ask(leader, request) else {
            throw NodeError(
                .noLeader, "\(peers.name(of: leader) ?? "The leader") leads the centre, but does not answer.",
                remedy: "Try again in a moment, or ask that node directly.", isDefinite: false)
        }
        return answer
    }

    /// Error for a centre without a leader that can answer. It names the missing voters if there is no quorum.
    private var leaderless: NodeError {
        let voters = node.said.membership?.voters ?? []
        let away = voters.filter { $0 != replica && peers.lastState(of: $0) == nil }
        let names = away.map { peers.name(of: $0) ?? "number \($0.number)" }
        guard let missing = MissingVoters(voters: voters.count, away: names) else {
            let lacks = store.index.lacks
            return lacks > 0 ? NodeError(.incompleteIndex(lacks: lacks)) : .noLeader
        }
        return NodeError(
            .noLeader, "The centre has no leader: \(missing.count).",
            remedy: "Start \(missing.names). Nodes lost for good: `esep centre recover --help`.")
    }
}

extension NodeError {
    static let noLeader = NodeError(
        .noLeader, "The centre has no leader now.",
        remedy: "Try again in a moment. `esep cluster status` shows which nodes are connected.")
}
