import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault

struct CentreTests {
    private let session = Session(1)
    private let genesis = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)

    private let query = OwnAct.access(
        AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil))

    /// Returns a centre that leads.
    private func leading() throws -> CentreBench {
        var bench = try CentreBench()
        bench.give(.tick)
        #expect(bench.centre.isLeader)
        return bench
    }

    @Test func aSingleVoterLeadsWithoutWaitingForAnElection() throws {
        _ = try leading()
    }

    @Test func aFrontierIsSentOnlyAfterItsBatchIsApplied() throws {
        var bench = try leading()
        bench.link(session)
        bench.appliesAtOnce = false
        var chain = genesis
        bench.give(.received(session, .batch(CentreBench.batch(after: &chain, entries: [[1], [2]]))))
        #expect(bench.prepared == 1)
        #expect(bench.frontiers(session).isEmpty)
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.frontiers(session) == [2])
    }

    @Test func aWelcomeLeavesOnlyAfterADurableCommit() throws {
        var bench = try leading()
        bench.give(
            .linkUp(session, CentrePeer(name: "kz-75-1", territory: "KZ-75"), pass: Array(repeating: 9, count: 16)))
        let hello = Hello(
            cluster: CentreBench.cluster, version: UplinkLimits.version, author: 2, last: 0, digest: genesis.digest,
            pass: [], downlink: 0, wallMilliseconds: 0)
        let turn = bench.centre.step([.received(session, .hello(hello))], moment: bench.moment)
        #expect(turn.isDurable)
        #expect(turn.seats.map(\.pass) == [Array(repeating: 9, count: 16)])
        #expect(turn.effectsAfterCommit.contains { if case .send(session, .welcome) = $0 { true } else { false } })
    }

    /// Regression: subtracting two clocks crashed the process if one was beyond the year 292 million.
    @Test func aTerritoryWithAnImpossibleClockIsServed() throws {
        var bench = try leading()
        bench.link(session)
        var chain = genesis
        bench.give(
            .received(session, .keepAlive(wallMilliseconds: .max, backlog: 0)),
            .received(session, .batch(CentreBench.batch(after: &chain, entries: [[1]]))))
        #expect(bench.frontiers(session) == [1])
    }

    @Test func anActOfTheCentreIsAnsweredWhenItIsApplied() throws {
        var bench = try leading()
        bench.appliesAtOnce = false
        bench.give(.submit(Ticket(4), [query, query]))
        #expect(bench.answers(Ticket(4)).isEmpty)
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.answers(Ticket(4)).count == 2)
    }

    @Test func anActIsRefusedWithoutALeader() throws {
        var bench = try CentreBench()
        let turn = bench.centre.step([.submit(Ticket(4), [query])], moment: bench.moment)
        guard case .answer(let ticket, let outcomes)? = turn.effectsAfterCommit.first,
            case .refused(let code, _)? = outcomes.first
        else {
            Issue.record("\(turn.effectsAfterCommit)")
            return
        }
        #expect(ticket == Ticket(4))
        #expect(code == "not-leader")
    }

    @Test func aReadWaitsUntilCommittedEntriesAreApplied() throws {
        var bench = try leading()
        bench.appliesAtOnce = false
        bench.give(.submit(Ticket(1), [query]))
        bench.give(.read(Ticket(2)))
        #expect(bench.readable(Ticket(2)).isEmpty)
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.readable(Ticket(2)).count == 1)
        #expect(bench.readable(Ticket(2))[0] != nil)
    }

    @Test func aQueryForCardsWaitsForNoBacklog() throws {
        var bench = try leading()
        bench.appliesAtOnce = false
        bench.give(.submit(Ticket(1), [query]))
        let applied = bench.centre.applied
        bench.give(.read(Ticket(2), .cards))
        #expect(bench.readable(Ticket(2)) == [applied])
        #expect(applied < bench.centre.replica.commitIndex)
    }

    /// Entries that an earlier leader has acknowledged may not be applied yet.
    @Test func aNewLeaderAppliesEarlierEntriesBeforeItAnswersAQueryForCards() throws {
        var bench = try CentreBench()
        bench.appliesAtOnce = false
        bench.give(.read(Ticket(2), .cards), .tick)
        bench.give(.tick)
        #expect(bench.centre.isLeader && bench.readable(Ticket(2)).isEmpty)
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.readable(Ticket(2)).count == 1)
    }

    @Test func aReadBeforeTheElectionIsAnsweredByTheFirstLeader() throws {
        var bench = try CentreBench()
        bench.give(.read(Ticket(2)), .tick)
        bench.give(.tick)
        #expect(bench.readable(Ticket(2)).count == 1)
    }

    @Test func aSecondCopyOfADirectoryIsFenced() throws {
        var bench = try leading()
        bench.link(session, drawn: 1)
        bench.give(.received(session, .keepAlive(wallMilliseconds: 0, backlog: 0)))
        bench.give(.linkDown(session))
        let stranger = Session(2)
        bench.link(stranger, pass: Array(repeating: 8, count: 16), drawn: 2)
        #expect(bench.isClosed(stranger))
        #expect(bench.centre.contacts[CentreBench.territory]?.refusal?.code == .cloned)
        let known = Session(3)
        bench.link(known, pass: Array(repeating: 1, count: 16), drawn: 3)
        #expect(!bench.isClosed(known))
    }

    @Test func aNodeBehindTheCentreIsComparedAtItsLastEntry() throws {
        var bench = try leading()
        bench.link(session)
        var chain = genesis
        let whole = CentreBench.batch(after: &chain, entries: [[1], [2]])
        bench.give(.received(session, .batch(whole)))
        bench.give(.linkDown(session))
        let back = Session(2)
        var short = genesis
        short.extend([1])
        bench.link(back, pass: Array(repeating: 1, count: 16), drawn: 2, last: 1, digest: short.digest)
        let asked = bench.immediateEffects.contains {
            if case .readDigest(back, CentreBench.territory, 1) = $0 { true } else { false }
        }
        #expect(asked)
        bench.give(.digestRead(back, author: CentreBench.territory, index: 1, digest: short.digest))
        #expect(bench.centre.contacts[CentreBench.territory]?.refusal?.code == .behind)
    }

    @Test(arguments: [(UInt8(1), Refusal.Code.behind), (9, .diverged)])
    func aHelloThatABundleOvertakesIsComparedAtItsLastEntry(entry: UInt8, code: Refusal.Code) throws {
        var bench = try leading()
        var (own, first) = (genesis, genesis)
        own.extend([entry])
        first.extend([1])
        var whole = first
        whole.extend([2])
        bench.give(.linkUp(session, CentrePeer(name: "kz-75-1", territory: "KZ-75", key: nil), pass: .init(0..<16)))
        let hello = Hello(
            cluster: CentreBench.cluster, version: UplinkLimits.version, author: CentreBench.territory.number, last: 1,
            digest: own.digest, pass: [], downlink: 0, wallMilliseconds: bench.moment.wallMilliseconds)
        (bench.seats[0].frontier, bench.seats[0].digest) = (2, whole.digest)
        // The entries are applied after the hello has arrived, and before the quorum has confirmed the leader.
        bench.give(.received(session, .hello(hello)), .applied(bench.applyHeld()))
        #expect(bench.sent(session).isEmpty)
        bench.give(.digestRead(session, author: CentreBench.territory, index: 1, digest: first.digest))
        #expect(bench.centre.contacts[CentreBench.territory]?.refusal?.code == code)
    }

    /// The existing entries may come from another copy of the log. The next hello compares both logs before a frontier
    /// is sent.
    @Test func aBatchWhoseEntriesExistEndsTheSessionWithoutAFrontier() throws {
        var bench = try leading()
        bench.link(session)
        bench.appliesAtOnce = false
        var chain = genesis
        bench.give(.received(session, .batch(CentreBench.batch(after: &chain, entries: [[1]]))))
        // Another session of the same log has delivered the same entry in between.
        bench.seats[0].frontier = 1
        bench.seats[0].digest = chain.digest
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.frontiers(session).isEmpty)
        #expect(bench.isClosed(session))
    }

    @Test func theDownlinkIsReadWhenItGrows() throws {
        var bench = try leading()
        bench.link(session)
        var chain = genesis
        bench.give(.received(session, .batch(CentreBench.batch(after: &chain, entries: [[1]]))))
        let asked = bench.immediateEffects.contains {
            if case .readDownlink(session, "KZ-75", 1, _) = $0 { true } else { false }
        }
        #expect(asked)
        bench.give(.downlinkRead(session, first: 1, items: [[42]]))
        #expect(bench.sent(session).contains(.downlink(Downlink(first: 1, items: [[42]]))))
        bench.give(.received(session, .downlinkTaken(position: 1)))
        #expect(bench.seats[0].downlinkTaken == 1)
    }

    @Test func batchesWithoutRoomInTheLogWait() throws {
        var bench = try leading()
        bench.link(session)
        bench.appliesAtOnce = false
        var chain = genesis
        let large = Array(repeating: [UInt8](repeating: 1, count: 150_000), count: 6)
        for _ in 0..<4 { bench.give(.received(session, .batch(CentreBench.batch(after: &chain, entries: large)))) }
        #expect(bench.prepared == 6, "each piece has one entry, and the log has room for six")
        for _ in 0..<5 { bench.give(.applied(bench.applyHeld())) }
        #expect(bench.frontiers(session).last == 24)
    }

    @Test func theLogIsCompactedAfterApplying() throws {
        var bench = try leading()
        bench.link(session)
        var chain = genesis
        let large = Array(repeating: [UInt8](repeating: 1, count: 150_000), count: 6)
        for _ in 0..<24 { bench.give(.received(session, .batch(CentreBench.batch(after: &chain, entries: large)))) }
        #expect(bench.persisted.contains { $0.compact != nil })
        #expect(bench.frontiers(session).last == 144)
    }

    @Test func eachEntryIsAppliedOnce() throws {
        var bench = try leading()
        bench.link(session)
        var chain = genesis
        for value in 0..<20 {
            bench.give(.received(session, .batch(CentreBench.batch(after: &chain, entries: [[UInt8(value)]]))))
        }
        #expect(bench.frontiers(session) == Array(1...20))
        #expect(bench.seats[0].digest == chain.digest)
    }
}
