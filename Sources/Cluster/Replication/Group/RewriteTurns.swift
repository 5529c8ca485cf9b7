import Consensus
import NodeBase

/// Rule by which the leader lets one member at a time stop and rewrite its files with page checksums.
///
/// An absent voter blocks all turns, because it may be rewriting. A member that cannot rewrite, for example for lack of
/// space, asks for no turn, and so blocks no other.
struct RewriteTurns: Sendable {
    /// Member as the leader sees it.
    struct Member: Hashable, Sendable {
        var id: ReplicaID
        var isVoter = true
        var isConnected = true
        /// True if the member is upgraded and caught up, and could lead.
        var isHealthy = true
        var lacksChecksums = false
        var awaitsRewrite = false
    }

    enum Step: Hashable, Sendable {
        case wait
        case turn(ReplicaID)
        /// Only the leader still awaits its turn, which the next leader grants.
        case handOver(to: ReplicaID)
    }

    /// Number of rounds for which a choice must stay the same. A member that has acted on an earlier choice, also of an
    /// earlier leader, has left by then.
    static let steadyRounds = 6

    private var choice = Step.wait
    private var rounds = 0
    /// Member that got the last turn, until it is back.
    private(set) var holder: ReplicaID?

    /// Returns the step of this round.
    ///
    /// - Parameter isSettled: false during an upgrade, a derivation, a drain or a change of members.
    mutating func step(members: [Member], leader: ReplicaID, isSettled: Bool) -> Step {
        if !members.contains(where: { $0.id == holder && (!$0.isConnected || $0.awaitsRewrite) }) { holder = nil }
        let next = isSettled ? choose(members, leader: leader) : .wait
        rounds = next == choice ? min(rounds + 1, Self.steadyRounds) : 1
        choice = next
        guard rounds == Self.steadyRounds else { return .wait }
        if case .turn(let member) = next { holder = member }
        return next
    }

    private func choose(_ members: [Member], leader: ReplicaID) -> Step {
        let voters = members.filter(\.isVoter).sorted { $0.id < $1.id }
        guard voters.allSatisfy({ $0.isConnected && $0.isHealthy }),
            !members.contains(where: { $0.id == holder && !$0.isConnected })
        else { return .wait }
        let waiting = members.filter { member in
            member.isConnected && member.isHealthy && member.awaitsRewrite
                && RewriteHistory.takesTurns(isVoter: member.isVoter, voterCount: voters.count)
        }
        if let follower = waiting.map(\.id).filter({ $0 != leader }).min() { return .turn(follower) }
        // A successor with checksums sends snapshots with checksums.
        let others = voters.filter { $0.id != leader }
        guard !waiting.isEmpty, let successor = others.first(where: { !$0.lacksChecksums }) ?? others.first else {
            return .wait
        }
        return .handOver(to: successor.id)
    }
}
