package import Consensus

/// Rule for a node whose event loop has stalled, usually because its disk hangs. Its other threads still keep
/// connections open and answer callers, from the state of the last iteration.
package enum StallRule {
    /// Time without a turn from which the node counts as stalled. Other voters elect a leader much sooner.
    package static let milliseconds: UInt64 = 5_000

    /// Returns the role that a node may claim. A stalled leader claims none, unless no other voter can replace it.
    ///
    /// - Parameter standstill: milliseconds since the last turn began.
    package static func claim(_ last: Replica.RoleStatus, standstill: UInt64, voters: Int) -> Replica.RoleStatus {
        guard last.role == .leader, standstill >= milliseconds, voters > 1 else { return last }
        return Replica.RoleStatus(role: .follower, term: last.term, leader: nil)
    }
}
