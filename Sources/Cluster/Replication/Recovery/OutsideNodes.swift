import Consensus
import Storage
import Synchronization

/// Tracks removed and rival nodes outside this node's group, and the reason if this node must itself leave the group.
package final class OutsideNodes: Sendable {
    private struct State {
        /// Reason why this node must stop.
        var end: String?
        /// Times of the operations that removed nodes, in Unix milliseconds.
        var removals: [ReplicaID: UInt64] = [:]
        /// Nodes whose claim to be the centre is being judged.
        var judged: Set<ReplicaID> = []
        /// True while this node leads or is in contact with a leader, and the time at which that last ended.
        var hasLeader = false
        var leaderLostAt: ContinuousClock.Instant?
        /// Recovered node that this node refuses, and the time of its last message.
        var rival: (sentence: String, at: ContinuousClock.Instant)?
    }

    /// Time without a message after which a refused node no longer appears in the status.
    private static let patience = Duration.seconds(300)

    /// Time after the loss of a leader in which the voters usually elect the next one.
    private static let electionTime = Duration.seconds(10)

    private let state = Mutex(State())

    package init() {}

    /// Reason why this node must stop. Only the first one counts.
    package var end: String? { state.withLock { $0.end } }

    func end(because reason: String) { state.withLock { $0.end = $0.end ?? reason } }

    /// Warning about a recovered node that runs as a rival centre; nil if none has connected lately.
    package var warning: String? {
        state.withLock { state in
            state.rival.flatMap { ContinuousClock.now - $0.at < Self.patience ? $0.sentence : nil }
        }
    }

    func refused(_ sentence: String) { state.withLock { $0.rival = (sentence, .now) } }

    /// Returns the time of a removal. `read` searches the audit log for it, and is not called again once it has found
    /// it.
    func removal(
        of replica: ReplicaID, _ read: () throws(StorageError) -> UInt64?
    ) throws(StorageError) -> UInt64? {
        if let known = state.withLock({ $0.removals[replica] }) { return known }
        let time = try read()
        state.withLock { $0.removals[replica] = time }
        return time
    }

    func heard(leader: Bool) {
        state.withLock { state in
            if state.hasLeader, !leader { state.leaderLostAt = .now }
            state.hasLeader = leader
        }
    }

    /// True if this node lost its leader moments ago.
    var hadLeaderLately: Bool {
        state.withLock { state in state.leaderLostAt.map { ContinuousClock.now - $0 < Self.electionTime } ?? false }
    }

    /// True while a recovered node's claim is being checked and this process has not yet seen a leader. Two voters that
    /// a valid recovery excluded may start one after the other, and must not elect a leader meanwhile.
    var withholdsVotes: Bool {
        state.withLock { !$0.judged.isEmpty && !$0.hasLeader && $0.leaderLostAt == nil }
    }

    /// Returns false if the claim of this node is being judged already.
    func beginJudging(_ replica: ReplicaID) -> Bool { state.withLock { $0.judged.insert(replica).inserted } }

    func endJudging(_ replica: ReplicaID) { state.withLock { _ = $0.judged.remove(replica) } }
}
