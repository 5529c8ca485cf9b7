import Consensus
import Contract
import Roles
import Testing
import Transport

@testable import Admin
@testable import NodeBase
@testable import Replication

/// Plans for changes of the centre's group, and advice about restarts of its members.
struct MembershipPlanTests {
    private typealias Knowledge = MembershipPlan.Knowledge

    /// Returns a group of three voters and one learner, `centre-4`, in which all nodes are connected and caught up.
    private static func group(
        voters: [ReplicaID] = [1, 2, 3], learners: [ReplicaID] = [4], live: Set<ReplicaID> = [1, 2, 3, 4],
        caughtUp: Set<ReplicaID> = [1, 2, 3, 4]
    ) -> Knowledge {
        Knowledge(
            membership: Membership(voters: voters, learners: learners),
            names: [1: "centre-1", 2: "centre-2", 3: "centre-3", 4: "centre-4", 5: "centre-5"], live: live,
            isCaughtUp: caughtUp.contains)
    }

    private static func plan(
        _ verb: MemberChangeRequest.Verb, _ nodes: [String], _ group: Knowledge
    ) throws(NodeError) -> MembershipPlan {
        try MembershipPlan(MemberChangeRequest(verb: verb, nodes: nodes, isDryRun: false, force: ""), group)
    }

    // MARK: Changes

    @Test func theAuthorityIsReplacedOnlyWhileNodesAcceptTheChains() throws {
        let most = UInt32(Transport.Identity.replacementsMost)
        try MemberOperations.requireShortChains(after: most)
        let refusal = #expect(throws: NodeError.self) { try MemberOperations.requireShortChains(after: most + 1) }
        #expect(refusal?.code == .refused)
    }

    /// The stolen node is removed first. An operator who reads that nothing was changed would look for it.
    @Test func aFailedReplacementOfTheAuthoritySaysWhichNodesAreRemoved() {
        let error = NodeError.onlyRemoved(["centre-2"], .noLeader)
        #expect(error.sentence.contains("removal of centre-2 is certain: \(NodeError.noLeader.sentence)"))
        #expect(error.code == .noLeader && !error.isDefinite)
    }

    @Test func aReplacementRemovesOneVoterAndPromotesALearner() throws {
        let plan = try Self.plan(.replace, ["centre-3", "centre-4"], Self.group())
        #expect(plan.steps == [.remove(3), .promote(4)])
        #expect(plan.before.voters == ["centre-1", "centre-2", "centre-3"] && plan.before.learners == ["centre-4"])
        #expect(plan.after.voters == ["centre-1", "centre-2", "centre-4"] && plan.after.learners.isEmpty)
        #expect(plan.after.quorum == 2 && plan.after.tolerated == 1 && plan.after.live == 3)
        #expect(plan.warning.isEmpty)
    }

    @Test func aRepeatedReplacementNeedsNoStep() throws {
        let done = Self.group(voters: [1, 2, 4], learners: [])
        #expect(try Self.plan(.replace, ["centre-3", "centre-4"], done).steps.isEmpty)
        #expect(throws: NodeError.self) { try Self.plan(.replace, ["centre-5", "centre-4"], done) }
    }

    @Test func aRepeatedRemovalOrDemotionNeedsNoStep() throws {
        let done = Self.group(voters: [1, 2])
        #expect(try Self.plan(.remove, ["centre-3"], done).steps.isEmpty)
        #expect(try Self.plan(.demote, ["centre-4"], done).steps.isEmpty)
        #expect(try Self.plan(.remove, ["centre-3", "centre-4", "centre-5"], done).steps == [.remove(4), .retire(5)])
        #expect(throws: NodeError.self) { try Self.plan(.remove, ["centre-9"], done) }
        #expect(throws: NodeError.self) { try Self.plan(.demote, ["centre-3"], done) }
    }

    @Test func aWaitingRequestIsBoundToItsVotersAndNodes() throws {
        let request = MemberChangeRequest(verb: .replace, nodes: ["centre-3", "centre-5"], isDryRun: false, force: "")
        let basis = MembershipBasis(text: MembershipBasis(request, Self.group()).text)
        let (grown, shrunk) = (Membership(voters: [1, 2, 3], learners: [4, 5]), Membership(voters: [1, 3]))
        try basis.require([.remove(3), .promote(5)], in: grown)
        try basis.require([], in: shrunk)
        #expect(throws: NodeError.self) { try basis.require([.remove(3), .promote(5)], in: shrunk) }
        #expect(throws: NodeError.self, "another node has the name now") { try basis.require([.promote(6)], in: grown) }
        #expect(throws: NodeError.self) { try MembershipBasis(text: "").require([.remove(3)], in: grown) }
    }

    /// Prepares a replacement of centre-3 by the joined node centre-5, and returns the resulting learners.
    private static func prepare(
        _ group: Knowledge, running: Set<ReplicaID>
    ) async throws -> (delay: NodeError?, learners: [ReplicaID]) {
        var group = group
        let voters = NewVoters(pause: .zero) { request throws(NodeError) in
            let plan = try MembershipPlan(request, group, running: running)
            if !request.isDryRun {
                #expect(plan.steps == [.addLearner(5)])
                group.membership = Membership(voters: [1, 2, 3], learners: [4, 5])
                group.live.insert(5)
            }
            return MemberChangeAnswer(before: plan.before, after: plan.after, isDone: false, warning: plan.warning)
        }
        let delay = try await voters.prepare(
            MemberChangeRequest(verb: .replace, nodes: ["centre-3", "centre-5"], isDryRun: false, force: ""))
        return (delay, group.membership.learners)
    }

    @Test func aJoinedNodeIsAddedAndAwaitedBeforeItVotes() async throws {
        let quick = try await Self.prepare(Self.group(caughtUp: [5]), running: [5])
        #expect(quick.delay == nil && quick.learners == [4, 5])
        let slow = try await Self.prepare(Self.group(), running: [5])
        #expect(slow.delay?.code == .conflict && slow.learners == [4, 5])
    }

    @Test func aChangeThatCannotSucceedAddsNoLearner() async throws {
        let stopped = try await Self.prepare(Self.group(), running: [])
        #expect(stopped.delay?.sentence.contains("centre-5 is not connected") == true && stopped.learners == [4])
        #expect(try await Self.prepare(Self.group(live: [1]), running: [5]).learners == [4])
    }

    @Test func aChangeThatCouldStopTheGroupHasAWarning() throws {
        let twoLive = Self.group(live: [1, 2])
        #expect(try Self.plan(.remove, ["centre-2"], twoLive).warning.contains("the group would stop"))
        #expect(try Self.plan(.remove, ["centre-3"], twoLive).warning.isEmpty)
        let oneLive = Self.group(live: [1])
        #expect(try Self.plan(.demote, ["centre-3"], oneLive).warning.hasPrefix("only 1 of the 3 voters"))
        #expect(try Self.plan(.add, ["centre-5"], oneLive).warning.isEmpty, "learners are in no quorum")
    }

    @Test func aLearnerThatIsBehindDoesNotBecomeAVoter() throws {
        let error = #expect(throws: NodeError.self) {
            try Self.plan(.promote, ["centre-4"], Self.group(caughtUp: [1, 2, 3]))
        }
        #expect(try #require(error).sentence.contains("centre-4 has not caught up"))
    }

    @Test func aWishThatIsAlreadyTrueNeedsNoStep() throws {
        for (verb, nodes) in [(MemberChangeRequest.Verb.add, ["centre-2", "centre-4"]), (.promote, ["centre-2"])] {
            let plan = try Self.plan(verb, nodes, Self.group(live: [1]))
            #expect(plan.steps.isEmpty && plan.before == plan.after && plan.warning.isEmpty)
        }
        #expect(try Self.plan(.add, ["centre-4", "centre-5"], Self.group()).steps == [.addLearner(5)])
        #expect(try Self.plan(.promote, ["centre-3", "centre-4"], Self.group()).steps == [.promote(4)])
    }

    @Test func aPromotionNamesTheLearnerThatIsNotConnected() throws {
        let error = #expect(throws: NodeError.self) {
            try Self.plan(.promote, ["centre-4"], Self.group(live: [1, 2, 3]))
        }
        #expect(try #require(error).sentence.contains("centre-4 is not connected"))
    }

    @Test func aNodeIsNamedByItsNumberOrByTheNameThatItHadLast() throws {
        var group = Self.group()
        group.names[5] = "centre-2"
        #expect(try group.replica("centre-2") == 5)
        #expect(try group.replica("2") == 2)
        let error = #expect(throws: NodeError.self) { try group.replica("centre-9") }
        #expect(error?.code == .notFound)
    }

    // MARK: Transfer of the lead

    @Test func theConnectedVoterWithTheLongestLogGetsTheLead() throws {
        let followers: [(id: ReplicaID, match: LogIndex)] = [(2, 10), (3, 20), (4, 30)]
        #expect(try Self.group().successor(nil, leader: 1, followers: followers) == 3)
        #expect(try Self.group(live: [1, 2]).successor(nil, leader: 1, followers: followers) == 2)
        #expect(try Self.group().successor(nil, leader: 1, followers: [(3, 20), (2, 20)]) == 2)
        #expect(throws: NodeError.self) { try Self.group(live: [1]).successor(nil, leader: 1, followers: followers) }
    }

    @Test func aVoterThatIsWorseOffThanTheLeaderDoesNotGetTheLead() throws {
        func successor(_ wanted: ReplicaID?, _ obstacles: [ReplicaID: LeadershipObstacle]) throws -> ReplicaID {
            try Self.group().successor(wanted, leader: 1, followers: [(2, 10), (3, 20)], obstacles: obstacles)
        }
        #expect(try successor(nil, [3: .incompleteIndex]) == 2)
        #expect(try successor(3, [1: .incompleteIndex, 3: .incompleteIndex]) == 3)
        #expect(throws: NodeError.self) { try successor(3, [3: .incompleteIndex]) }
        #expect(throws: NodeError.self) { try successor(nil, [2: .wrongClock, 3: .differentStore]) }
    }

    @Test func onlyAnotherConnectedVoterCanBeChosenForTheLead() throws {
        let group = Self.group(live: [1, 2, 4])
        #expect(try group.successor(2, leader: 1, followers: []) == 2)
        for wrong in [1, 3, 4] as [ReplicaID] {
            #expect(throws: NodeError.self, "\(wrong)") { try group.successor(wrong, leader: 1, followers: []) }
        }
    }

    // MARK: Restarts

    /// Returns the members whose restart is safe.
    private static func safeRestarts(_ group: Knowledge) -> [String] {
        ClusterCheckAnswer(group, leader: 1).verdicts.filter(\.isSafe).map(\.node)
    }

    @Test func aRestartIsSafeIfTheOtherVotersHaveAQuorum() {
        #expect(Self.safeRestarts(Self.group()) == ["centre-1", "centre-2", "centre-3", "centre-4"])
        #expect(Self.safeRestarts(Self.group(live: [1, 2, 4])) == ["centre-3", "centre-4"])
        #expect(Self.safeRestarts(Self.group(voters: [1], learners: [4])) == ["centre-4"])
    }

    @Test func aVoterThatIsBehindDoesNotCountForARestart() throws {
        let group = Self.group(caughtUp: [1, 2, 4])
        #expect(Self.safeRestarts(group) == ["centre-3", "centre-4"])
        let leader = try #require(ClusterCheckAnswer(group, leader: 1).verdicts.first)
        #expect(leader.why.contains("centre-3 must catch up first"))
    }

    /// Regression: `EsepLearnerBehind` fired for a learner with a slow store, and the check called it 0 entries behind.
    @Test func theCheckNamesALearnerThatLacksEntriesOrHasNotAppliedThem() {
        func warnings(behind: UInt64, unapplied: UInt64) -> [String] {
            var check = ClusterCheckAnswer(Self.group(), leader: 1)
            check.describeLearners(Self.group(), behind: [4: behind], unapplied: [3: 5_000, 4: unapplied])
            return check.warnings
        }
        #expect(warnings(behind: 1_000, unapplied: 1_000).isEmpty)
        #expect(warnings(behind: 1_001, unapplied: 1_200) == ["The learner centre-4 is 1001 entries behind."])
        let slow = "The learner centre-4 has not applied 1001 entries yet. Check its disk."
        #expect(warnings(behind: 0, unapplied: 1_001) == [slow])
    }

    @Test func aMemberOnCopiedFilesIsNotRestarted() throws {
        var group = Self.group()
        group.troubles[4] = "two processes run as centre-4"
        let last = try #require(ClusterCheckAnswer(group, leader: 1).verdicts.last)
        #expect(!last.isSafe && last.why == "two processes run as centre-4")
    }
}
