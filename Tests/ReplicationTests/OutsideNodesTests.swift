import Consensus
import Testing

@testable import Replication

struct OutsideNodesTests {
    private let recovered = ReplicaID(68)

    @Test func aStartedVoterWithoutALeaderGivesNoVoteWhileItJudgesARecovery() {
        let nodes = OutsideNodes()
        #expect(!nodes.withholdsVotes)
        #expect(nodes.beginJudging(recovered))
        #expect(nodes.withholdsVotes)
        nodes.endJudging(recovered)
        #expect(!nodes.withholdsVotes)
    }

    @Test func aVoterThatHasSeenALeaderKeepsVoting() {
        let nodes = OutsideNodes()
        nodes.heard(leader: true)
        #expect(nodes.beginJudging(recovered))
        #expect(!nodes.withholdsVotes)
        nodes.heard(leader: false)
        #expect(!nodes.withholdsVotes, "its centre may still have a quorum")
    }
}
