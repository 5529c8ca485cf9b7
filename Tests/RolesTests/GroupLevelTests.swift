import Consensus
import Records
import Roles
import Testing
import Wire

/// The leader raises the group's level by a log entry when every member supports it.
struct GroupLevelTests {
    /// A group at level 4. Its only voter supports the newest level. Node 2 is a learner.
    private func bench() throws -> CentreBench {
        var bench = try CentreBench(level: .fourth)
        bench.give(.tick)
        bench.give(.change(Ticket(1), [.addLearner(2)]))
        #expect(bench.centre.isLeader && bench.centre.replica.membership.learners == [2])
        return bench
    }

    private func outcomes(_ bench: CentreBench) -> [GroupOutcome] {
        bench.effectsAfterCommit.compactMap { if case .changed(_, let outcome) = $0 { outcome } else { nil } }
    }

    @Test func theLevelRisesWhenAllMembersSupportIt() throws {
        var bench = try bench()
        bench.give(.tick)
        #expect(bench.level == .fourth, "the learner's level is unknown")
        bench.give(.greeted(2, .fourth))
        bench.give(.tick)
        #expect(bench.level == .fourth, "the learner's program is of release 4")
        bench.give(.greeted(2, .fifth))
        bench.give(.tick)
        #expect(bench.level == .fifth && bench.centre.level == .fifth)
        let last = bench.centre.applied
        bench.give(.tick)
        #expect(bench.centre.applied == last, "the level is raised once")
    }

    @Test func theLevelWaitsForADisconnectedMember() throws {
        var bench = try bench()
        bench.give(.greeted(2, .fifth))
        bench.give(.unreachable(2))
        bench.give(.tick)
        #expect(bench.level == .fourth)
        bench.give(.greeted(2, .fifth))
        bench.give(.tick)
        #expect(bench.level == .fifth)
    }

    /// No member with a version from before level 4 can take part, so the others need not wait for it.
    @Test func aGroupOfAnEarlierReleaseRisesWithoutADisconnectedMember() throws {
        var bench = try CentreBench(level: .first, highest: .fourth)
        bench.give(.tick)
        bench.give(.change(Ticket(1), [.addLearner(2)]))
        bench.give(.tick)
        #expect(bench.level == .fourth && bench.centre.replica.membership.learners == [2])
    }

    @Test func aSoleMemberRaisesTheLevelAtOnce() throws {
        var bench = try CentreBench(level: .first)
        bench.give(.tick)
        bench.give(.tick)
        #expect(bench.level == .newest)
    }

    @Test func aHeldLeaderRaisesTheLevelUpToItsOwn() throws {
        for level in [Level.first, .fourth] {
            var held = try CentreBench(level: level, highest: .fourth)
            held.give(.tick)
            held.give(.tick)
            #expect(held.level == .fourth && held.centre.supportedLevels == [1: .fourth])
        }
    }

    @Test func aNodeWithAnOldProgramIsNotAdded() throws {
        var bench = try CentreBench(level: .fifth, highest: .fifth)
        bench.give(.tick)
        bench.give(.greeted(2, .fourth))
        bench.give(.change(Ticket(1), [.addLearner(2)]))
        #expect(outcomes(bench) == [.outdated(2, needed: .fifth)])
        #expect(bench.centre.replica.membership.learners.isEmpty)
        // A node that is not connected is checked when it connects.
        bench.give(.change(Ticket(2), [.addLearner(3)]))
        #expect(bench.centre.replica.membership.learners == [3])
    }

    /// A change and a level upgrade in one turn must not add a member that does not support the new level.
    @Test func aMembershipChangeDuringALevelUpgradeAddsNoOutdatedMember() throws {
        var adding = try CentreBench(level: .fourth)
        adding.give(.tick)
        adding.give([.greeted(2, .fourth), .change(Ticket(1), [.addLearner(2)]), .tick])
        #expect(adding.level == .fourth && adding.centre.replica.membership.learners == [2])
        var raising = try CentreBench(level: .fourth)
        raising.give(.tick)
        raising.give([.greeted(2, .fourth), .tick, .change(Ticket(1), [.addLearner(2)])])
        #expect(raising.level == .newest && raising.centre.replica.membership.learners.isEmpty)
        #expect(outcomes(raising) == [.outdated(2, needed: .newest)])
    }

    /// The connection check uses the applied level, so it would accept the node and send it entries of the next level.
    @Test func aDisconnectedNodeIsNotAddedWhileTheLevelRises() throws {
        var bench = try CentreBench(level: .fourth)
        bench.give(.tick)
        bench.give([.tick, .change(Ticket(1), [.addLearner(2)])])
        #expect(bench.level == .newest && bench.centre.replica.membership.learners.isEmpty)
        #expect(outcomes(bench) == [.refused(.busy)])
        bench.give(.change(Ticket(2), [.addLearner(2)]))
        #expect(bench.centre.replica.membership.learners == [2])
    }

    /// Regression: such a query was answered, but every voter skipped its audit entry.
    @Test func anEntryThatVotersCannotDecodeIsNotProposed() throws {
        var bench = try CentreBench()
        bench.give(.tick)
        let last = bench.centre.replica.lastMark
        let subjects = Array(repeating: UInt64(7), count: Limits.subjects + 1)
        let query = AccessEntry(officer: "officer", action: "person.find", subjects: subjects, position: 1, block: nil)
        bench.give(.submit(Ticket(1), [.look(query)]))
        guard case .refused(OwnOutcome.unreadable, let reason)? = bench.answers(Ticket(1)).first else {
            Issue.record("\(bench.answers(Ticket(1)))")
            return
        }
        #expect(reason.contains("subjects") && bench.centre.replica.lastMark == last)
        var whole = query
        whole.subjects = Array(subjects.dropLast())
        bench.give(.submit(Ticket(2), [.look(whole)]))
        #expect(bench.centre.replica.lastMark.index == last.index.next)
    }
}
