import Consensus
import Basics
import Records
import Roles
import Testing
import Wire

/// A grace period expires through the log: when its last day is over, the leader proposes the time.
struct CentreTimeTests {
    /// Returns the days of all proposals that contain only the time.
    private func times(_ bench: CentreBench) -> [Day] {
        bench.persisted.flatMap(\.entries).compactMap { entry in
            guard case .proposal(let bytes) = entry.payload, let proposal = try? Proposal(decoding: bytes),
                case .own(let entries) = proposal.payload, entries.isEmpty
            else { return nil }
            return Day(milliseconds: proposal.leaderMilliseconds)
        }
    }

    @Test func theTimeIsProposedWhenTheAwaitedDayIsOver() throws {
        var bench = try CentreBench()
        let today = Day(milliseconds: bench.moment.wallMilliseconds)
        bench.nextDue = today
        bench.give(.tick)
        bench.give(.tick)
        #expect(times(bench) == [], "the day is not over")
        bench.now += 86_400_000
        bench.give(.tick)
        #expect(times(bench) == [today.adding(days: 1)])
    }

    @Test func theTimeIsProposedAgainOnlyWhileSomethingWaits() throws {
        var bench = try CentreBench()
        bench.nextDue = Day(milliseconds: bench.moment.wallMilliseconds).adding(days: -1)
        bench.give(.tick)
        bench.give(.tick)
        bench.give(.tick)
        let said = times(bench).count
        #expect(said >= 1, "records are judged in groups, one proposal for each")
        bench.nextDue = nil
        bench.give(.tick)
        let last = times(bench).count
        bench.give(.tick)
        bench.give(.tick)
        #expect(times(bench).count == last)
    }

    @Test func deferredWorkDoesNotWaitForTheNextTick() throws {
        var bench = try CentreBench()
        // The node becomes the leader.
        bench.give(.tick)
        bench.appliesAtOnce = false
        bench.nextDue = Day(0)
        for steps in 1...3 {
            bench.give(.applied(bench.applyHeld()))
            #expect(times(bench).count == steps)
        }
        bench.nextDue = nil
        bench.give(.applied(bench.applyHeld()))
        #expect(times(bench).count == 3)
    }

    @Test(arguments: [true, false])
    func aLeaderThatHoldsItsWorkProposesNoDeferredWork(doesOwnWork: Bool) throws {
        var bench = try CentreBench(doesOwnWork: doesOwnWork)
        bench.nextDue = Day(0)
        bench.appliesAtOnce = false
        for _ in 1...4 {
            bench.give(.tick)
            bench.give(.applied(bench.applyHeld()))
        }
        #expect(times(bench).isEmpty != doesOwnWork)
    }

    @Test func theTimeIsNotProposedTwiceAtOnce() throws {
        var bench = try CentreBench()
        bench.nextDue = Day(milliseconds: bench.moment.wallMilliseconds).adding(days: -1)
        bench.give(.tick)
        bench.appliesAtOnce = false
        bench.give(.tick)
        let said = times(bench).count
        bench.give(.tick)
        bench.give(.tick)
        #expect(times(bench).count == said)
    }
}
