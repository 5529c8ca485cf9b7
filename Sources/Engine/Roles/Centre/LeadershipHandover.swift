import Consensus
package import Wire

/// Reason why a voter is a worse leader than others. A later case is worse than an earlier one.
package enum LeadershipObstacle: Comparable, Sendable {
    /// The store is damaged, or differs from those of most voters. The voter can install a snapshot only as a follower.
    case differentStore
    /// The voter can apply nothing until its search index is complete.
    case incompleteIndex
    /// The leader's clock sets the year of numbers and expires deadlines, so this voter must not lead at all.
    case wrongClock
    /// The voter was migrated at another index than the store that counts. It cannot lead until it has a snapshot.
    case behind

    /// Returns the worst obstacle that a node reports of itself.
    package init?(reportedIn state: PeerState) {
        guard !state.hasDamagedStore else {
            self = .differentStore
            return
        }
        self.init(upgrade: state.upgrade, hasWrongClock: state.hasWrongClock, lacksIndex: state.lacksIndex)
    }

    init?(upgrade: UpgradeState, hasWrongClock: Bool, lacksIndex: Bool) {
        guard upgrade == .behind || hasWrongClock || lacksIndex else { return nil }
        self = upgrade == .behind ? .behind : hasWrongClock ? .wrongClock : .incompleteIndex
    }

    /// Returns true if the first voter is healthier than the second. Nil stands for a voter without an obstacle.
    package static func isLess(_ first: Self?, than second: Self?) -> Bool {
        guard let second else { return false }
        return first.map { $0 < second } ?? true
    }
}

/// Decides when a leader transfers leadership automatically.
///
/// Leadership goes only to a strictly healthier voter, so it never cycles among voters whose states stay the same. A
/// report can be stale, so a node also waits between two attempts.
struct LeadershipHandover: Sendable {
    /// Time between two attempts of one node. During an attempt, the group accepts nothing.
    static let pauseMilliseconds: UInt64 = 60_000

    /// Last report of each connected node. It ends with the connection, because the node can restart without an index.
    private var reports: [ReplicaID: LeadershipObstacle?] = [:]
    /// Members whose derived tables differ from those of most voters.
    var strays: [ReplicaID] = []
    /// Monotonic time of the last attempt.
    private var lastAttempt: UInt64?

    mutating func note(_ obstacle: LeadershipObstacle?, of peer: ReplicaID) {
        reports.updateValue(obstacle, forKey: peer)
    }

    mutating func forget(_ peer: ReplicaID) { reports.removeValue(forKey: peer) }

    /// Returns the obstacle of every node that has one.
    var obstacles: [ReplicaID: LeadershipObstacle] {
        var known = reports.compactMapValues(\.self)
        for stray in strays where known[stray] == nil { known[stray] = .differentStore }
        return known
    }

    /// Returns the healthiest voter among those that are healthier than the leader.
    ///
    /// - Parameter voters: voters that could become leader at once, the preferred one first.
    func heir(of leader: ReplicaID, among voters: [ReplicaID]) -> ReplicaID? {
        let obstacles = obstacles
        let better = voters.filter {
            reports[$0] != nil && LeadershipObstacle.isLess(obstacles[$0], than: obstacles[leader])
        }
        return better.min { LeadershipObstacle.isLess(obstacles[$0], than: obstacles[$1]) }
    }

    /// Returns false during the pause after the last attempt.
    mutating func beginAttempt(at now: UInt64) -> Bool {
        if let lastAttempt, now < lastAttempt + Self.pauseMilliseconds { return false }
        lastAttempt = now
        return true
    }
}
