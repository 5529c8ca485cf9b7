import Consensus
import Contract
import NodeBase
import Testing

@testable import Admin

/// Next steps that the status names after an upgrade. The own member is centre-1.
struct UpgradeProgressTests {
    private func progress(_ stages: [UpgradeStage?], awaited: Set<Int> = [], hasLeader: Bool) -> UpgradeProgress {
        let members = zip(1..., stages).map { number, stage in
            UpgradeProgress.Member(
                id: ReplicaID(UInt64(number)), name: "centre-\(number)", isVoter: true, stage: stage,
                isAwaited: awaited.contains(number))
        }
        return UpgradeProgress(members: members, own: 1, hasLeader: hasLeader)
    }

    @Test func aCurrentCentreNeedsNoStep() {
        for hasLeader in [true, false] {
            let upgrade = progress([.current, .current, nil], hasLeader: hasLeader)
            #expect(upgrade.leaderless == nil && upgrade.ownOutage == nil)
            #expect(upgrade.members.allSatisfy { upgrade.nextStep(of: $0.id) == nil })
            #expect(upgrade.members.allSatisfy { upgrade.obstacleToRestart(of: $0.id) == nil })
        }
    }

    @Test func aPendingMemberNamesEachAwaitedVoterWithItsOwnRemedy() throws {
        let upgrade = progress([.pending, nil, .pending], awaited: [2, 3], hasLeader: false)
        let error = try #require(upgrade.leaderless)
        #expect(error.code == .noLeader && error.sentence.contains("waits for centre-2, centre-3"))
        let (absent, ahead) = (try #require(upgrade.nextStep(of: 2)), try #require(upgrade.nextStep(of: 3)))
        #expect(absent.hasPrefix("Start centre-2 with \(Release.software)") && ahead.contains("stop it"))
        #expect([absent, ahead].allSatisfy { $0.contains("--without-absent-voters") && error.remedy.contains($0) })
        #expect(upgrade.nextStep(of: 1) == nil)
    }

    @Test func aMemberThatGoesOnWithoutAbsentVotersSaysThatTheOthersNeedTheOptionToo() {
        let upgrade = progress([.pending, .pending, nil], hasLeader: false)
        #expect(upgrade.nextStep(of: 3)?.contains("restart all other voters") == true)
    }

    @Test func withoutALeaderNoMemberClaimsToFetchASnapshot() {
        let upgrade = progress([.behind, .behind, nil], hasLeader: false)
        #expect(upgrade.ownOutage == nil && upgrade.nextStep(of: 2)?.contains("Start centre-3") == true)
    }

    @Test func noVoterIsAwaitedOnceThereIsALeader() {
        let upgrade = progress([.pending, nil, .pending], awaited: [2], hasLeader: true)
        #expect(upgrade.leaderless == nil && upgrade.awaited.isEmpty && upgrade.nextStep(of: 2) == nil)
    }

    @Test func onlyTheMemberThatIsBehindIsNotReady() {
        #expect(progress([.behind, .current], hasLeader: true).ownOutage?.reason.contains("snapshot") == true)
        let leader = progress([.current, .behind], hasLeader: true)
        #expect(leader.ownOutage == nil && leader.nextStep(of: 2)?.contains("centre-2 is behind") == true)
    }

    @Test func votersThatAreAllBehindWaitForTheFormerLeader() throws {
        let error = try #require(progress([.behind, .behind, nil], hasLeader: false).leaderless)
        #expect(error.remedy.contains("Start centre-3.") && error.remedy.contains("esep centre recover"))
        #expect(progress([.behind, .current, nil], hasLeader: false).leaderless == nil, "centre-2 can be elected")
    }

    @Test func theOnlyVoterThatCanLeadMustKeepRunning() {
        func unsafe(_ upgrade: UpgradeProgress) -> [String] {
            upgrade.members.filter { upgrade.obstacleToRestart(of: $0.id) != nil }.map(\.name)
        }
        #expect(unsafe(progress([.current, .behind, .behind], hasLeader: true)) == ["centre-1"])
        var upgrade = progress([.current, .current, .behind], hasLeader: true)
        #expect(unsafe(upgrade) == [])
        upgrade.members[1].isCaughtUp = false
        #expect(unsafe(upgrade) == ["centre-1"])
        (upgrade.members[1].isCaughtUp, upgrade.members[1].isVoter) = (true, false)
        #expect(unsafe(upgrade) == ["centre-1"], "a learner cannot lead")
    }

    @Test func aChangeOfMembersMustLeaveACurrentVoter() {
        let upgrade = progress([.current, .behind, .behind], hasLeader: true)
        #expect(upgrade.warning(aboutVoters: ["centre-2", "centre-3"]) != nil)
        #expect(upgrade.warning(aboutVoters: ["centre-1", "centre-3"]) == nil)
    }
}
