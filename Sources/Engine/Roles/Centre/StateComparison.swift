package import Consensus
package import Wire

/// Compares the derived tables of all members, which must be equal at the same log index.
///
/// Every member sends its latest checksums to the others. Checksums are cumulative, so a member that differs once
/// differs at every later index. No message therefore has to arrive at a particular time.
package struct StateComparison: Sendable {
    /// Number of checksums that a node keeps and sends.
    package static let sent = 8
    /// Number of log indices whose checksums are kept. Members can be some seconds apart.
    private static let positions = 64

    package enum Finding: Hashable, Sendable {
        /// More than half of the voters agree, and these members do not.
        case strays([ReplicaID], at: LogIndex)
        /// These voters differ, and no checksum has a majority, so the correct one is unknown.
        case disputed([ReplicaID], at: LogIndex)
    }

    private var sums: [LogIndex: [ReplicaID: UInt64]] = [:]

    package init() {}

    /// - Parameter received: the member's last sums, oldest first.
    package mutating func note(_ received: [StateSum], of member: ReplicaID) {
        // A member that has installed an older snapshot recomputes the later checksums.
        if let last = received.last {
            for index in sums.keys where index > last.index { sums[index]?[member] = nil }
        }
        for one in received { sums[one.index, default: [:]][member] = one.sum }
        guard sums.count > Self.positions else { return }
        for old in sums.keys.sorted().dropLast(Self.positions) { sums[old] = nil }
    }

    /// Returns the mismatch at the newest index with enough checksums to decide; nil if there is none.
    package func finding(among voters: [ReplicaID]) -> Finding? {
        let positions = sums.keys.sorted(by: >)
        // An index with checksums from all voters is conclusive, but a voter can be offline.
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
