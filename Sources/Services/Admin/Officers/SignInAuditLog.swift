import Consensus
package import NodeBase
package import Replication
import Roles

/// A node's audit log for entries that concern no person in a record, such as sign-ins.
package protocol SignInAuditLog: Sendable {
    /// Writes a line. `caller.purpose` says what happened.
    func write(_ action: String, _ caller: Caller) async throws(NodeError)
}

extension TerritoryAuditLog: SignInAuditLog {
    package func write(_ action: String, _ caller: Caller) async throws(NodeError) {
        try await write(action, caller.purpose, at: 0, caller)
    }
}

/// The centre's audit log for sign-ins. Only the leader can append, so other centre nodes forward entries to it.
package struct CentreSignInAuditLog: SignInAuditLog {
    let acts: CentreActs
    let peers: Peers

    package init(acts: CentreActs, peers: Peers) {
        self.acts = acts
        self.peers = peers
    }

    package func write(_ action: String, _ caller: Caller) async throws(NodeError) {
        guard let standing = acts.node.published.standing else { throw .noLeader }
        if standing.role == .leader {
            let entry = try acts.access(action, [], at: 0, terms: "", caller)
            guard case .recorded = try await acts.commit([.access(entry)])[0] else { throw .noLeader }
            return
        }
        let line = OfficerQuestion.journal(action: action, caller)
        guard let leader = standing.leader, await peers.ask(leader, line.bytes) == OfficerQuestion.done else {
            throw .noLeader
        }
    }
}

/// Limit for journal lines about refused sign-ins. The journal is kept for ever, and anybody on the network can cause
/// such lines.
struct RefusalBudget {
    /// Lines that can be written at once.
    private static let most: UInt64 = 30
    /// Time after which another line can be written, in milliseconds.
    private static let interval: UInt64 = 10_000

    private var left = most
    private var refilledAt: UInt64 = 0
    private var omitted = 0

    /// Returns the number of refusals without a line since the last line. Returns nil if this one gets no line either.
    mutating func take(at now: UInt64) -> Int? {
        let refilled = now / Self.interval
        left = min(Self.most, left + refilled - min(refilled, refilledAt))
        refilledAt = refilled
        guard left > 0 else {
            omitted += 1
            return nil
        }
        left -= 1
        defer { omitted = 0 }
        return omitted
    }
}
