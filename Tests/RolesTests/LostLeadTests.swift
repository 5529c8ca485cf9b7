import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Loss of leadership: all callers are answered, and nothing delays the next term.
struct LostLeadTests {
    private let query = OwnAct.access(
        AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil))

    private func leading() throws -> CentreBench {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.lead()
        return bench
    }

    private func isIndefinite(_ bench: CentreBench, _ ticket: UInt64) -> Bool {
        bench.answers(Ticket(ticket)).count == 1
            && bench.answers(Ticket(ticket)).allSatisfy { if case .indefinite = $0 { true } else { false } }
    }

    private func changes(_ bench: CentreBench) -> [GroupOutcome] {
        bench.effectsAfterCommit.compactMap { if case .changed(_, let outcome) = $0 { outcome } else { nil } }
    }

    /// The next leader's log is much shorter, so no other entries replace theirs for a while.
    @Test func callersAreAnsweredWhenTheirEntriesAreGoneFromTheLog() throws {
        var bench = try leading()
        let before = bench.centre.replica.lastMark
        for ticket in [11, 12] as [UInt64] { bench.give(.submit(Ticket(ticket), [query])) }
        bench.give([.submit(Ticket(13), [query]), .submit(Ticket(14), [query])])
        #expect(bench.centre.replica.lastMark.index.number == before.index.number + 3)
        #expect(bench.answers(Ticket(11)).isEmpty)
        bench.loseLead(after: before)
        for ticket in 11...14 as ClosedRange<UInt64> { #expect(isIndefinite(bench, ticket), "\(ticket)") }
    }

    @Test func actsOfTheNextTermDoNotWaitForLostEntries() throws {
        var bench = try leading()
        let before = bench.centre.replica.lastMark
        for tickets in [11...11, 12...12, 13...14, 15...18] as [ClosedRange<UInt64>] {
            bench.give(tickets.map { .submit(Ticket($0), [query]) })
        }
        #expect(bench.centre.replica.lastMark.index.number == before.index.number + 4)
        // The next term replaces three of the four entries: by the other leader's entry, a no-op and its own start
        // entry.
        bench.loseLead(after: before)
        bench.lead()
        let last = bench.centre.replica.lastMark.index
        bench.give(.submit(Ticket(19), [query]))
        #expect(bench.centre.replica.lastMark.index == last.next)
        bench.answerAsSecond()
        #expect(bench.answers(Ticket(19)).count == 1)
        for ticket in 11...18 as ClosedRange<UInt64> { #expect(isIndefinite(bench, ticket), "\(ticket)") }
    }

    @Test func aTerritoryWithLostBatchesIsAdmittedInTheNextTerm() throws {
        var bench = try leading()
        bench.link(Session(1))
        bench.answerAsSecond()
        let before = bench.centre.replica.lastMark
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        for number in 0..<6 as Range<UInt8> {
            bench.give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: [[number]]))))
        }
        #expect(bench.centre.replica.lastMark.index.number == before.index.number + 6)
        bench.loseLead(after: before)
        bench.lead()
        bench.link(Session(2), pass: Array(repeating: 1, count: 16), drawn: 2, last: 6, digest: chain.digest)
        bench.answerAsSecond()
        #expect(bench.sent(Session(2)).contains { if case .welcome = $0 { true } else { false } })
    }

    @Test func aChangeOfTheGroupThatWasLostIsAnswered() throws {
        var bench = try leading()
        let before = bench.centre.replica.lastMark
        bench.give(.submit(Ticket(4), [query]))
        bench.give(.change(Ticket(5), [.addLearner(4)]))
        #expect(changes(bench).isEmpty)
        bench.loseLead(after: before)
        #expect(changes(bench) == [.indefinite])
    }

    /// An isolated leader cannot know if other voters have stored the entry.
    @Test func callersOfAnIsolatedLeaderAreAnsweredAfterATimeout() throws {
        var bench = try leading()
        bench.give(.submit(Ticket(11), [query]))
        for _ in 0..<30 { bench.give(.tick) }
        #expect(!bench.centre.isLeader && bench.answers(Ticket(11)).isEmpty)
        bench.now += 60_000
        bench.give(.tick)
        #expect(isIndefinite(bench, 11))
        #expect(bench.centre.replica.lastMark.term == 1, "the entry remains in the log and can still be committed")
    }

    @Test func aReadIsRefusedIfAnotherNodeLeads() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        let heartbeat = RaftMessage.Heartbeat(commit: 0, acknowledged: 0, round: 0)
        bench.give(.read(Ticket(3)))
        #expect(bench.readable(Ticket(3)).isEmpty)
        bench.give(.peer(RaftMessage(from: 2, to: 1, term: 1, body: .heartbeat(heartbeat))))
        bench.give(.tick)
        #expect(bench.readable(Ticket(3)) == [nil])
    }

    @Test func aReadIsRefusedAfterTooLongWithoutALeader() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.give(.read(Ticket(3)))
        bench.give(.tick)
        #expect(bench.readable(Ticket(3)).isEmpty)
        bench.now += 60_000
        bench.give(.tick)
        #expect(bench.readable(Ticket(3)) == [nil])
    }

    /// A disk can stay full for days, and each other voter sends twenty heartbeats a second.
    @Test func inputsDoNotAccumulateWhileTheDiskIsFull() throws {
        var bench = try CentreBench()
        bench.give(.tick)
        bench.link(Session(1))
        let heartbeat = RaftMessage.Heartbeat(commit: 0, acknowledged: 0, round: 0)
        let dropped: [CentreInput] = [
            .tick, .unreachable(2), .reachable(2), .greeted(2, .current), .linkDown(Session(9)),
            .clockHeard(2, wallMilliseconds: bench.moment.wallMilliseconds),
            .received(Session(1), .keepAlive(wallMilliseconds: 0, backlog: 0)),
            .peer(RaftMessage(from: 2, to: 1, term: 1, body: .heartbeat(heartbeat))),
        ]
        let kept: [CentreInput] = [.stored(3), .linkDown(Session(1))]
        for (inputs, wait) in [(dropped, false), (kept, true)] {
            for input in inputs {
                let waits = bench.centre.handleWhileDiskFull(input, at: bench.moment)
                #expect(waits == wait, "\(input)")
            }
        }
    }
}
