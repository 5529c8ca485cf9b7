import Consensus

/// Tracks how long committed entries wait for this node's applier.
struct OwnLag: Sendable {
    /// Ticks for which a committed entry may wait for the applier.
    private static let ticks = 6

    /// Commit index at each recent tick, oldest first.
    private var commits: [LogIndex] = []
    private var worked: LogIndex = 0
    /// Consecutive ticks with a long lag.
    private var longTicks = 0

    /// True if the lag has been long for a second. During a backlog, healthy voters also lag for moments.
    var isLasting: Bool { longTicks >= 20 }

    mutating func tick(committed: LogIndex, applied: LogIndex) {
        longTicks = isLong(applied: applied) ? longTicks + 1 : 0
        commits.append(committed)
        if commits.count > Self.ticks { commits.removeFirst() }
    }

    mutating func work(through index: LogIndex) { worked = max(worked, index) }

    func isLong(applied: LogIndex) -> Bool { commits.count == Self.ticks && max(worked, applied) < commits[0] }
}

/// Throttles a backlog at the leader while no quorum applies it fast enough.
///
/// A new leader answers no operation before it has applied its whole log. A follower stores entries much faster than it
/// applies them, so without this rule that wait would grow with the length of a backlog. If a quorum keeps up, one of
/// its voters can succeed the leader, so slower voters do not matter.
///
/// No voter can stop the centre by this rule. Operations are never held, some cards always get through, and a voter
/// that applies nothing is not waited for.
struct VoterLag: Sendable {
    /// Bytes of batches for each tick while the backlog is slowed: some 100 cards a second.
    private static let bytesPerTick = 4 << 10
    /// Longest pause of batches, and the time between two steps of deferred work.
    private static let pauseTicks = 20
    /// Time after which a voter without progress no longer counts. It covers three transactions.
    private static let patienceTicks = 60

    /// Applied index of each voter that lags, and the tick at which it first reported that index.
    private var reports: [ReplicaID: (applied: LogIndex, since: Int)] = [:]
    /// Connected nodes that have reported no lag.
    private var current: Set<ReplicaID> = []
    private var isQuorumCurrent = false
    private var ticks = 0
    /// Negative after a batch that cannot be split.
    private var allowance = bytesPerTick

    private var isSlowed: Bool { !isQuorumCurrent && reports.values.contains { ticks - $0.since < Self.patienceTicks } }

    /// Bytes of batches that may be proposed now.
    var room: Int { isSlowed ? allowance : .max }

    var allowsDeferredWork: Bool { !isSlowed || ticks.isMultiple(of: Self.pauseTicks) }

    /// - Parameter applied: applied index of a voter that lags; nil for any other node.
    mutating func note(_ applied: LogIndex?, of peer: ReplicaID) {
        if reports[peer]?.applied != applied { reports[peer] = applied.map { ($0, ticks) } }
        if applied == nil { current.insert(peer) } else { current.remove(peer) }
    }

    mutating func forget(_ peer: ReplicaID) {
        reports[peer] = nil
        current.remove(peer)
    }

    mutating func spend(_ bytes: Int) {
        if isSlowed { allowance = max(allowance - bytes, -Self.pauseTicks * Self.bytesPerTick) }
    }

    mutating func tick(_ replica: Replica) {
        // A voter that receives no entries reports no lag either.
        let answering = replica.followers.filter(\.isAnswering).map(\.id).filter(current.contains)
        isQuorumCurrent = Quorum.holds(replica.membership) { $0 == replica.id || answering.contains($0) }
        ticks += 1
        allowance = min(allowance, 0) + Self.bytesPerTick
    }
}
