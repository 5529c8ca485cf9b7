import Consensus
import Testing

@testable import Replication

struct RewriteTurnsTests {
    private typealias Member = RewriteTurns.Member

    private static func waiting(voters: UInt64, learners: UInt64 = 0) -> [Member] {
        (1...voters + learners).map {
            Member(id: ReplicaID($0), isVoter: $0 <= voters, lacksChecksums: true, awaitsRewrite: true)
        }
    }

    /// Returns the step after enough equal rounds.
    private static func step(
        _ turns: inout RewriteTurns, _ members: [Member], leader: ReplicaID = 1, isSettled: Bool = true
    ) -> RewriteTurns.Step {
        for _ in 1..<RewriteTurns.steadyRounds {
            _ = turns.step(members: members, leader: leader, isSettled: isSettled)
        }
        return turns.step(members: members, leader: leader, isSettled: isSettled)
    }

    private static func firstStep(_ members: [Member], isSettled: Bool = true) -> RewriteTurns.Step {
        var turns = RewriteTurns()
        return step(&turns, members, isSettled: isSettled)
    }

    @Test func membersGoOneAtATimeAndTheLeaderLast() {
        var (turns, members) = (RewriteTurns(), Self.waiting(voters: 5, learners: 1))
        for place in 1..<members.count {
            let granted = Self.step(&turns, members)
            #expect(granted == .turn(members[place].id))
            members[place].isConnected = false
            let meanwhile = Self.step(&turns, members)
            #expect(meanwhile == .wait && turns.holder == members[place].id)
            members[place] = Member(id: members[place].id, isVoter: members[place].isVoter)
        }
        let handover = Self.step(&turns, members)
        #expect(handover == .handOver(to: 2) && turns.holder == nil)
        var next = RewriteTurns()
        let last = Self.step(&next, members, leader: 2)
        #expect(last == .turn(1))
    }

    @Test func aNewChoiceWaitsUntilAnEarlierOneHasTakenEffect() {
        var (turns, members) = (RewriteTurns(), Self.waiting(voters: 3))
        _ = Self.step(&turns, members)
        members[1].awaitsRewrite = false
        let steps = (0..<RewriteTurns.steadyRounds).map { _ in
            turns.step(members: members, leader: 1, isSettled: true)
        }
        #expect(steps.dropLast().allSatisfy { $0 == .wait } && steps.last == .turn(3))
    }

    @Test(arguments: 0..<3) func anAbsentOrUnhealthyVoterBlocksAllTurns(place: Int) {
        var members = Self.waiting(voters: 3)
        members[place].isHealthy = false
        #expect(Self.firstStep(members) == .wait)
        members[place] = Member(id: members[place].id, isConnected: false)
        #expect(Self.firstStep(members) == .wait)
    }

    @Test func noTurnBeginsDuringAnUpgrade() {
        #expect(Self.firstStep(Self.waiting(voters: 3), isSettled: false) == .wait)
    }

    @Test func aMemberWithoutSpaceAndADeadLearnerBlockNoOther() {
        var members = Self.waiting(voters: 3, learners: 1)
        members[1].awaitsRewrite = false
        members[3].isConnected = false
        #expect(Self.firstStep(members) == .turn(3))
        members[2] = Member(id: 3)
        #expect(Self.firstStep(members) == .handOver(to: 3))
        members[0].awaitsRewrite = false
        #expect(Self.firstStep(members) == .wait)
    }

    @Test(arguments: [1, 2] as [UInt64]) func aVoterThatTheQuorumNeedsGetsNoTurn(voters: UInt64) {
        #expect(Self.firstStep(Self.waiting(voters: voters)) == .wait)
        #expect(Self.firstStep(Self.waiting(voters: voters, learners: 1)) == .turn(ReplicaID(voters + 1)))
    }
}
