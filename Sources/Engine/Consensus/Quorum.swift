/// Majorities of a membership. In a joint phase, both sets of voters need a majority (thesis §4.3). Learners do not
/// count.
package enum Quorum {
    package enum Outcome: Hashable, Sendable { case won, lost, pending }

    /// Returns the number of voters that form a majority of `count`.
    package static func majority(of count: Int) -> Int { count / 2 + 1 }

    /// Returns the highest value that a quorum has reached. Zero if there are no voters.
    package static func reached(_ membership: Membership, by value: (ReplicaID) -> UInt64) -> UInt64 {
        let new = reached(among: membership.voters, by: value)
        return membership.isJoint ? min(new, reached(among: membership.outgoing, by: value)) : new
    }

    /// True if the members for which `says` is true form a quorum.
    package static func holds(_ membership: Membership, _ says: (ReplicaID) -> Bool) -> Bool {
        reached(membership) { says($0) ? 1 : 0 } == 1
    }

    /// Returns the result of a vote. It is lost if the voters that have not responded can no longer complete a quorum.
    package static func outcome(
        _ membership: Membership, granted: (ReplicaID) -> Bool, refused: (ReplicaID) -> Bool
    ) -> Outcome {
        if holds(membership, granted) { return .won }
        return holds(membership) { !refused($0) } ? .pending : .lost
    }

    /// Returns the highest value that a majority has reached: the k-th largest, where k is the size of a majority.
    private static func reached(among voters: [ReplicaID], by value: (ReplicaID) -> UInt64) -> UInt64 {
        guard !voters.isEmpty else { return 0 }
        if voters.count == 1 { return value(voters[0]) }
        let values = voters.map(value).sorted(by: >)
        return values[majority(of: voters.count) - 1]
    }
}
