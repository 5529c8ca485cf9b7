package import Consensus
package import Wire

/// Comparison of the derived tables of all members, which must be equal after the same entry of the log.
///
/// Every member sends its last sums to the others. A sum covers all rows that were digested before, so a member that
/// differs once differs at every later position, and no message is needed at a certain moment.
package struct StateComparison: Sendable {
    /// Sums that a node keeps and sends.
    package static let sent = 8
    /// Positions that are remembered. Members can be some seconds apart.
    private static let positions = 64

    package enum Finding: Hashable, Sendable {
        /// More than half of the voters agree, and these members do not.
        case strays([ReplicaID], at: LogIndex)
        /// These voters differ, and none of their answers has a majority. Nobody knows which one is right.
        case disputed([ReplicaID], at: LogIndex)
    }

    private var sums: [LogIndex: [ReplicaID: UInt64]] = [:]

    package init() {}

    /// - Parameter received: the member's last sums, oldest first.
    package mutating func note(_ received: [StateSum], of member: ReplicaID) {
        // A member that has taken an older copy computes later sums again.
        if let last = received.last {
            for index in sums.keys where index > last.index { sums[index]?[member] = nil }
        }
        for one in received { sums[one.index, default: [:]][member] = one.sum }
        guard sums.count > Self.positions else { return }
        for old in sums.keys.sorted().dropLast(Self.positions) { sums[old] = nil }
    }

    /// Returns the difference at the newest position that decides; nil if there is none.
    package func finding(among voters: [ReplicaID]) -> Finding? {
        let positions = sums.keys.sorted(by: >)
        // The sums of all voters give the final answer. But a voter can be away.
        var decisive = positions.first { index in voters.allSatisfy { sums[index]?[$0] != nil } }
        if decisive == nil { decisive = positions.first { majority(at: $0, of: voters) != nil } }
        if decisive == nil {
            decisive = positions.first { index in Set(voters.compactMap { sums[index]?[$0] }).count > 1 }
        }
        guard let index = decisive, let known = sums[index] else { return nil }
        guard let right = majority(at: index, of: voters) else {
            return .disputed(voters.filter { known[$0] != nil }.sorted(), at: index)
        }
        let strays = known.filter { $0.value != right }.keys.sorted()
        return strays.isEmpty ? nil : .strays(strays, at: index)
    }

    /// Returns the sum of more than half of the voters; nil if there is none.
    private func majority(at index: LogIndex, of voters: [ReplicaID]) -> UInt64? {
        let known = voters.compactMap { sums[index]?[$0] }
        return Set(known).first { sum in known.count { $0 == sum } * 2 > voters.count }
    }
}
