import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Work that waits for the applier, which reports progress apart from its commit.
@Suite struct ApplyPaceTests {
    private let act = OwnAct.access(
        AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil))

    /// Returns a leading centre that has received 3,000 entries of 1 kB on one connection.
    private func backlog() throws -> CentreBench {
        var bench = try CentreBench(pace: .unknown)
        bench.give(.tick)
        bench.link(Session(1))
        bench.appliesAtOnce = false
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        let entries = Array(repeating: [UInt8](repeating: 1, count: 1_000), count: 3_000)
        bench.give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: entries))))
        return bench
    }

    private func progress(_ entry: RaftEntry, bytesPerMillisecond speed: Int) -> CentreInput {
        .progress(ApplyProgress(through: entry.index, bytes: entry.cost, microseconds: entry.cost * 1_000 / speed))
    }

    private func bytes(_ entries: some Sequence<RaftEntry>) -> Int { entries.reduce(0) { $0 + $1.cost } }

    @Test(arguments: [1_000, 3_000, 6_000])
    func anActWaitsForSomeFiftyMillisecondsOfWorkAtAnySpeed(speed: Int) throws {
        var bench = try backlog()
        #expect(bytes(bench.toApply) <= ApplyPace.leastBytes + 1_000, "no speed is known yet")
        for place in 0..<20 {
            try #require(place < bench.toApply.count, "the applier has work")
            bench.give(progress(bench.toApply[place], bytesPerMillisecond: speed))
        }
        let milliseconds = bytes(bench.toApply[20...]) / speed
        #expect((30...52).contains(milliseconds))
        let count = bench.toApply.count
        bench.give(.submit(Ticket(1), [act]))
        #expect(bench.toApply.count > count && bench.toApply[count].cost < 1_000, "the act is the next entry")
    }

    /// The transaction can still roll back, and readers do not see it.
    @Test func progressAnswersNoCallerAndAcknowledgesNoEntry() throws {
        var bench = try backlog()
        bench.give(.submit(Ticket(1), [act]), .read(Ticket(2)))
        bench.give(.read(Ticket(3)))
        let (applied, last) = (bench.centre.applied, try #require(bench.toApply.last))
        #expect(bench.centre.awaitedIndex != nil)
        bench.give(progress(last, bytesPerMillisecond: 3_000))
        #expect(bench.toApply.last?.index ?? 0 > last.index, "further batches are proposed")
        #expect(bench.answers(Ticket(1)).isEmpty && bench.readable(Ticket(3)).isEmpty)
        #expect(bench.frontiers(Session(1)).isEmpty && bench.centre.applied == applied)
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.answers(Ticket(1)).count == 1 && bench.readable(Ticket(3)).count == 1)
        #expect(!bench.frontiers(Session(1)).isEmpty && bench.centre.awaitedIndex == nil)
    }

    /// After a full disk the applier processes the same entries again.
    @Test func aRepeatedReportMakesNoMoreRoom() throws {
        var bench = try backlog()
        let report = progress(bench.toApply[0], bytesPerMillisecond: 100)
        bench.give(report)
        let count = bench.toApply.count
        for _ in 0..<5 { bench.give(report) }
        #expect(bench.toApply.count == count)
    }

    @Test func aBacklogEndsAlsoIfEveryReportIsLost() throws {
        var bench = try backlog()
        for _ in 0..<200 where !bench.toApply.isEmpty { bench.give(.applied(bench.applyHeld())) }
        #expect(bench.frontiers(Session(1)).last == 3_000)
    }

    @Test func slowCommitsRaiseTheLimitAndOneSlowSyncDoesNot() {
        var pace = ApplyPace.unknown
        pace.learn(ApplyProgress(through: 1, bytes: 300_000, microseconds: 100_000))
        #expect(pace.waitingBytes == 150_000)
        pace.learn(commitMilliseconds: 3_000)
        #expect(pace.waitingBytes == 153_000)
        for _ in 0..<100 { pace.learn(commitMilliseconds: 40) }
        #expect(pace.waitingBytes == 270_000)
        for _ in 0..<1_000 { pace.learn(commitMilliseconds: .max) }
        #expect(pace.waitingBytes == 750_000)
    }

    @Test func theLimitFollowsAnApplierThatBecomesSlowWithinASecond() {
        var pace = ApplyPace.unknown
        for _ in 0..<100 { pace.learn(ApplyProgress(through: 1, bytes: 100_000, microseconds: 10_000)) }
        #expect(pace.waitingBytes > 490_000)
        for _ in 0..<20 { pace.learn(ApplyProgress(through: 1, bytes: 100_000, microseconds: 50_000)) }
        #expect(pace.waitingBytes < 115_000)
    }
}
