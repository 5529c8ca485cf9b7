package import Consensus
package import Wire

/// Raft snapshot that a follower fetches or holds, and the follower's answer to an offer.
///
/// 1. A follower fetches a snapshot to its end, also after a change of leader. All nodes have the same rows, so any
///    node's snapshot is valid. Only if no part arrives for a while, the follower starts with another snapshot.
/// 2. The follower reports a complete snapshot to the current leader. If the snapshot is older than the leader's log,
///    the leader offers its own again, and the follower fetches that one.
package struct HeldSnapshot: Sendable {
    /// Snapshot that is being fetched, its source, and the time of the last part.
    package private(set) var wanted: (copy: StoreSnapshot, from: ReplicaID, lastPart: ContinuousClock.Instant)?
    /// Complete snapshot on this node.
    package private(set) var staged: StoreSnapshot?
    /// Replica that made the last offer: the current leader.
    package private(set) var leader: ReplicaID?
    /// Last offer to which this follower replied with the snapshot that it already has. The same offer a second time is
    /// accepted.
    private var answeredOffer: StoreSnapshot?

    package enum Answer: Hashable, Sendable {
        /// This snapshot is complete here. The reply is `copyStaged`.
        case staged
        /// Another snapshot is complete here and may be sufficient. The reply is `copyOffered`.
        case another(StoreSnapshot)
        case fetch
        /// Another snapshot is being fetched, so there is no reply yet.
        case wait
    }

    /// Time without a new part after which another offer is accepted.
    package static let patience = Duration.seconds(3)

    package init() {}

    package mutating func answer(
        to copy: StoreSnapshot, of replica: ReplicaID, now: ContinuousClock.Instant
    ) -> Answer {
        leader = replica
        if staged == copy { return .staged }
        if let staged, answeredOffer != copy {
            answeredOffer = copy
            return .another(staged)
        }
        if let wanted, now - wanted.lastPart < Self.patience { return .wait }
        return .fetch
    }

    package mutating func begin(_ copy: StoreSnapshot, from replica: ReplicaID, now: ContinuousClock.Instant) {
        wanted = (copy, replica, now)
        staged = nil
    }

    package mutating func partReceived(now: ContinuousClock.Instant) { wanted?.lastPart = now }

    /// Notes that the snapshot is complete.
    package mutating func finish(_ copy: StoreSnapshot) {
        wanted = nil
        staged = copy
        answeredOffer = nil
    }

    package mutating func forget() { wanted = nil }
}
