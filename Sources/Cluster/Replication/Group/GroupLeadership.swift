package import CentreState
package import Consensus
import Contract
package import Logging
package import NodeBase
import Storage
import Synchronization
import Wire

/// Tracks whether this node may serve requests as leader, and otherwise forwards them to the leader.
package final class GroupLeadership: Sendable {
    private let store: CentreStore
    private let node: CentreNode
    private let peers: Peers
    private let addresses: GroupAddresses
    private let outside: OutsideNodes
    private let sender: SnapshotSender
    private let leaves: LeafCounter
    private let stopping: StopSignal
    private let logger: Logger
    private let isServingAsLeader = Mutex(false)

    package init(
        store: CentreStore, node: CentreNode, peers: Peers, addresses: GroupAddresses, outside: OutsideNodes,
        sender: SnapshotSender, leaves: LeafCounter, stopping: StopSignal, logger: Logger
    ) {
        self.store = store
        self.node = node
        self.peers = peers
        self.addresses = addresses
        self.outside = outside
        self.sender = sender
        self.leaves = leaves
        self.stopping = stopping
        self.logger = logger
    }

    private var replica: ReplicaID { peers.own.replica }

    /// True while this node leads and its start entry is applied. Only then can all nodes decrypt what the centre
    /// encrypts.
    package var isOpen: Bool { isServingAsLeader.withLock { $0 } }

    /// Handles a new role, term or leader.
    package func became(_ standing: Replica.RoleStatus) {
        let leader = standing.leader.flatMap { peers.name(of: $0) } ?? "unknown"
        logger.notice(
            "\(standing.role) in term \(standing.term)", metadata: ["leader": "\(leader)"])
        isServingAsLeader.withLock { $0 = false }
        outside.heard(leader: standing.leader != nil)
        if standing.role != .leader { sender.stepDown() }
        node.lines.broadcast(.centre(addresses.map(standing)))
    }

    /// Begins to serve requests as leader. The start entry of this term is applied, so the store contains all blocks of
    /// earlier leaders, and key numbers continue after theirs.
    package func opened() {
        do throws(StorageError) {
            leaves.advance(to: try store.nextOwnLeaf())
            isServingAsLeader.withLock { $0 = true }
        } catch {
            stopping.fail("\(error)")
        }
    }

    // MARK: Forwarding to the leader

    /// Maximum time that a request waits for a leader to be elected and, after a crash, to complete its search index.
    private static let patience = Duration.seconds(3)

    package func asksLeader() async -> Bool {
        let begun = ContinuousClock.now
        while true {
            let standing = node.published.standing
            if standing?.role == .leader {
                if isOpen { return false }
            } else if let leader = standing?.leader, peers.connected().contains(leader) {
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

    package func forward(_ request: [UInt8]) async throws(NodeError) -> [UInt8] {
        guard let leader = node.published.standing?.leader, leader != replica else { throw leaderless }
        // Without a connection nothing is sent, so the error is definite and the client may retry.
        guard peers.connected().contains(leader) else { throw leaderless }
        // A list of officers takes minutes, and its passwords are shown only once.
        let (node, end) = (node, ContinuousClock.now + .seconds(Contract.Limits.longAnswerSeconds))
        let answer = await peers.ask(leader, request) { node.published.standing?.leader == leader && .now < end }
        guard let answer else {
            throw NodeError(
                .noLeader, "\(peers.name(of: leader) ?? "The leader") leads the centre, but does not answer.",
                remedy: "Try again in a moment, or ask that node directly.", isDefinite: false)
        }
        return answer
    }

    /// Error for a centre without a leader that can answer. It names the missing voters if there is no quorum.
    private var leaderless: NodeError {
        let voters = node.published.membership?.voters ?? []
        guard !voters.isEmpty else {
            return NodeError(
                .noLeader, "The node is not a member of the group yet.",
                remedy: "Send the request to a member, or add the node: `esep centre member add`.")
        }
        let away = voters.filter { $0 != replica && peers.lastState(of: $0) == nil }
        let names = away.map { peers.name(of: $0) ?? "number \($0.number)" }
        guard let missing = MissingVoters(voters: voters.count, away: names) else {
            let lacks = store.index.lacks
            return lacks > 0 ? NodeError(.incompleteIndex(lacks: lacks)) : .noLeader
        }
        return NodeError(
            .noLeader, "The centre has no leader: \(missing.count).",
            remedy: """
                Start \(missing.names). If they run, this node is not connected to them: ask another member, or try \
                again. Nodes lost for good: `esep centre recover --help`.
                """)
    }
}
