import Consensus
import Roles
import Testing
import Wire

/// Decision about members whose derived tables differ.
struct StateComparisonTests {
    private static let voters: [ReplicaID] = [1, 2, 3]

    /// Returns the finding after each member has sent its sums, as pairs of a log index and a sum.
    private func finding(_ sums: [ReplicaID: [(UInt64, UInt64)]]) -> StateComparison.Finding? {
        var comparison = StateComparison()
        for (member, sums) in sums.sorted(by: { $0.key < $1.key }) {
            comparison.note(sums.map { StateSum(index: LogIndex($0.0), sum: $0.1) }, of: member)
        }
        return comparison.finding(among: Self.voters)
    }

    @Test func equalVotersAreNotReportedEvenIfOneLags() {
        #expect(finding([1: [(16, 5), (32, 6)], 2: [(16, 5), (32, 6)], 3: [(16, 5)]]) == nil)
        #expect(finding([1: [(16, 5)]]) == nil)
        #expect(finding([:]) == nil)
    }

    @Test func theVoterThatDiffersFromMostTakesASnapshot() {
        #expect(finding([1: [(16, 5)], 2: [(16, 9)], 3: [(16, 5)]]) == .strays([2], at: 16))
        // Voter 2 is offline, and the others agree. A learner is compared, too, but its answer does not count.
        #expect(finding([1: [(16, 5)], 3: [(16, 5)], 4: [(16, 7)]]) == .strays([4], at: 16))
        #expect(finding([1: [(16, 5)], 4: [(16, 7)]]) == nil)
    }

    @Test func noVoterIsReplacedWithoutAMajority() {
        #expect(finding([1: [(16, 5)], 2: [(16, 9)]]) == .disputed([1, 2], at: 16))
        #expect(finding([1: [(16, 5)], 2: [(16, 9)], 3: [(16, 7)]]) == .disputed([1, 2, 3], at: 16))
        // The third voter has not answered yet for the last position.
        let late = finding([1: [(16, 5), (32, 6)], 2: [(16, 9), (32, 8)], 3: [(16, 5)]])
        #expect(late == .strays([2], at: 16))
    }

    @Test func aVoterWithANewSnapshotIsEqualAgain() {
        var comparison = StateComparison()
        for index in [16, 32] as [UInt64] {
            for voter in Self.voters {
                comparison.note([StateSum(index: LogIndex(index), sum: voter == 2 ? 9 : index)], of: voter)
            }
        }
        #expect(comparison.finding(among: Self.voters) == .strays([2], at: 32))
        // The snapshot is from before the last position.
        comparison.note([StateSum(index: 16, sum: 16)], of: 2)
        #expect(comparison.finding(among: Self.voters) == nil)
    }

    @Test func oldPositionsAreForgotten() {
        var comparison = StateComparison()
        comparison.note([StateSum(index: 16, sum: 1)], of: 1)
        comparison.note([StateSum(index: 16, sum: 2)], of: 2)
        #expect(comparison.finding(among: Self.voters) == .disputed([1, 2], at: 16))
        for step in 2...80 as ClosedRange<UInt64> {
            for voter in [1, 3] as [ReplicaID] {
                comparison.note([StateSum(index: LogIndex(step * 16), sum: step)], of: voter)
            }
        }
        #expect(comparison.finding(among: Self.voters) == nil)
    }
}
