import Contract
@testable import NodeBase
@testable import Replication
import Testing

/// Answers of the last known voters to a node that somebody wants to recover.
struct AskedVotersTests {
    private static func node(voters: [UInt64] = [1, 2, 3], generation: UInt32 = 0) -> StoppedNodeSummary {
        var node = RecoveryPlanTests.centre("centre-3", 3, terms: [1, 1], voters: voters, generation: generation)
        node.centre?.members = [1, 2, 3].map {
            .init(number: $0, name: "centre-\($0)", address: "10.0.0.\($0):7510")
        }
        return node
    }

    private static func answer(
        _ number: UInt64, leader: UInt64? = nil, generation: UInt32 = 0, removed: UInt64? = nil
    ) -> AskedVoters.Answer {
        AskedVoters.Answer(
            name: "centre-\(number)", number: number, address: "10.0.0.\(number):7510", generation: generation,
            leader: leader, last: 812, removed: removed)
    }

    @Test func oneVoterThatHearsALeaderProvesThatTheCentreWorks() throws {
        let refusal = try #require(AskedVoters(answers: [Self.answer(2, leader: 1)]).refusal(of: Self.node()))
        #expect(refusal.sentence.contains("centre-1 leads it, as centre-2 answered"))
        #expect(refusal.remedy.contains("esep node start --data /centre-3"))
    }

    @Test func votersThatCouldElectALeaderAreAQuorumToo() {
        let two = AskedVoters(answers: [Self.answer(1), Self.answer(2)])
        #expect(two.refusal(of: Self.node()) != nil)
        #expect(two.refusal(of: Self.node(voters: [1, 2, 3, 4, 5])) == nil)
        #expect(AskedVoters(answers: [Self.answer(1)]).refusal(of: Self.node()) == nil)
        // These voters were given up by the recovery that this node belongs to.
        let given = [Self.answer(1, leader: 1), Self.answer(2, leader: 1)]
        #expect(AskedVoters(answers: given).refusal(of: Self.node(generation: 1)) == nil)
    }

    @Test func aRemovedNodeAndOneThatRunsElsewhereAreNamed() throws {
        // 22 December 2026, 20:00 in UTC+5.
        let removed = Self.answer(1, leader: 1, removed: 1_797_951_600_000)
        let refusal = try #require(AskedVoters(answers: [removed]).refusal(of: Self.node()))
        #expect(refusal.sentence.contains("centre-3 was removed from the centre on 2026-12-22"))
        #expect(refusal.remedy.contains("Join as a new node"))
        let copy = try #require(AskedVoters(answers: [Self.answer(3)]).refusal(of: Self.node()))
        #expect(copy.sentence.contains("centre-3 runs at 10.0.0.3:7510, on other files"))
        let later = try #require(AskedVoters(answers: [Self.answer(2, generation: 1)]).refusal(of: Self.node()))
        #expect(later.sentence.contains("was recovered without centre-3"))
    }

    @Test func thePlanNamesWhoRunsWithoutAQuorumAndWhoDidNotAnswer() throws {
        let alone = try RecoveryPlan([Self.node()], asked: AskedVoters(answers: [Self.answer(2)]))
        #expect(
            alone.warnings.contains {
                $0.contains("centre-2 runs at 10.0.0.2:7510 without a quorum, and its log ends at entry 812")
            })
        #expect(alone.warnings.contains { $0.contains("no answer from centre-1. If only the connection is down") })
        #expect(alone.sentence.hasPrefix("centre-1 did not answer, will never run again, and I give up"))
        let all = try RecoveryPlan([Self.node(), RecoveryPlanTests.centre("centre-2", 2, terms: [1])])
        #expect(all.silent == ["centre-1"])
    }
}
