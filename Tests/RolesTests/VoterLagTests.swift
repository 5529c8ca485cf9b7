import Basics
import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Three voters whose appliers differ in speed. The first one leads, and has received 3,000 entries of 1 kB.
private struct UnequalVoters {
    var benches: [CentreBench]
    /// Bytes that each voter applies in a tick.
    var speeds: [Int]
    /// Most bytes that have waited for the third voter's applier.
    private(set) var mostWaiting = 0
    private var credits = [0, 0, 0]
    private var ticks = 0

    init(second: Int = 20_000, third speed: Int) throws {
        speeds = [20_000, second, speed]
        benches = try [1, 2, 3].map { try CentreBench(replica: $0, voters: [1, 2, 3], pace: .unknown) }
        for _ in 0..<50 {
            benches[0].give(.tick)
            deliver()
        }
        benches[0].link(Session(1))
        run(ticks: 4)
        for place in benches.indices { benches[place].appliesAtOnce = false }
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        let entries = Array(repeating: [UInt8](repeating: 1, count: 1_000), count: 3_000)
        benches[0].give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: entries))))
    }

    /// Returns the number of the territory's entries that the leader has applied in this time.
    @discardableResult
    mutating func run(ticks count: Int) -> UInt64 {
        let before = benches[0].seats[0].frontier
        for _ in 0..<count {
            ticks += 1
            for place in benches.indices {
                benches[place].now += 50
                benches[place].give(.tick)
                apply(at: place)
                deliver()
            }
            mostWaiting = max(mostWaiting, benches[2].toApply.reduce(0) { $0 + $1.cost })
            for centre in benches.dropFirst().map(\.centre) where ticks.isMultiple(of: 4) {
                benches[0].give(.reported(centre.replica.id, nil, laggingAt: centre.isLagging ? centre.applied : nil))
            }
        }
        return benches[0].seats[0].frontier - before
    }

    private mutating func apply(at place: Int) {
        credits[place] = min(credits[place], 0) + speeds[place]
        var rest = benches[place].toApply[...]
        while credits[place] > 0, let entry = rest.popFirst() { credits[place] -= entry.cost }
        guard rest.count < benches[place].toApply.count else { return }
        benches[place].toApply.removeLast(rest.count)
        let applied = benches[place].applyHeld()
        benches[place].toApply = Array(rest)
        benches[place].give(.applied(applied))
    }

    private mutating func deliver() {
        for _ in 0..<100 where !CentreBench.exchange(&benches) { return }
    }
}

@Suite struct VoterLagTests {
    @Test func oneSlowVoterDoesNotSlowTheLeaderAndReportsItself() throws {
        var voters = try UnequalVoters(third: 5_000)
        #expect(voters.run(ticks: 100) > 1_900)
        #expect(voters.benches.map(\.centre.applierReport.isSlow) == [false, false, true])
    }

    @Test func followersOfHalfTheSpeedStayWithinASecondOfTheLeader() throws {
        var voters = try UnequalVoters(second: 10_000, third: 10_000)
        let applied = voters.run(ticks: 120)
        #expect(voters.mostWaiting < 20 * 10_000)
        #expect(applied > 1_100, "the group keeps the speed of its quorum")
    }

    @Test func votersOfEqualSpeedDoNotSlowTheLeader() throws {
        var voters = try UnequalVoters(third: 20_000)
        #expect(voters.run(ticks: 100) > 1_900)
    }

    @Test func followersThatApplyNothingSlowTheLeaderForThreeSecondsOnly() throws {
        var voters = try UnequalVoters(second: 0, third: 0)
        voters.run(ticks: 80)
        #expect(voters.benches[2].centre.isLagging)
        #expect(voters.run(ticks: 40) > 750)
    }

    @Test func aVoterThatTheQuorumNeedsCatchesUpDuringTheBacklog() throws {
        var voters = try UnequalVoters(second: 0, third: 0)
        voters.run(ticks: 90)
        voters.speeds[2] = 20_000
        voters.run(ticks: 80)
        #expect(voters.benches[0].seats[0].frontier < 3_000)
        #expect(voters.benches[0].seats[0].frontier - voters.benches[2].seats[0].frontier < 150)
    }

    @Test func operationsAndSomeCardsCommitDespiteVerySlowFollowers() throws {
        var voters = try UnequalVoters(second: 500, third: 500)
        voters.run(ticks: 30)
        #expect((140...180).contains(voters.run(ticks: 40)))
        let look = AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil)
        voters.benches[0].give(.submit(Ticket(1), [.access(look)]))
        voters.run(ticks: 2)
        #expect(voters.benches[0].answers(Ticket(1)).count == 1)
    }

    @Test(arguments: [(ReplicaID(3), false, 2), (3, true, 40), (4, false, 40)])
    func onlyAConnectedVoterSlowsDeferredWorkToAStepASecond(peer: ReplicaID, isGone: Bool, steps: UInt64) throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.nextDue = Day(milliseconds: bench.moment.wallMilliseconds).adding(days: -1)
        bench.lead()
        bench.give(.reported(peer, nil, laggingAt: 1))
        if isGone { bench.give(.unreachable(peer)) }
        let before = bench.centre.replica.lastMark.index.number
        for _ in 0..<40 {
            bench.give(.tick)
            bench.answerAsSecond()
        }
        #expect(bench.centre.replica.lastMark.index.number - before == steps)
    }
}
