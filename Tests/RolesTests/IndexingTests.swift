import Consensus
import Records
import Roles
import Testing
import Uplink
import Wire

/// Nodes that have started without a complete search index.
struct IndexingTests {
    private func territory(_ trust: DirectoryTrust) -> TerritoryBench {
        var bench = TerritoryBench()
        bench.role = Territory(
            seat: TerritoryBench.seat, state: Territory.genesis(of: TerritoryBench.seat), trust: trust, hasIndex: false)
        _ = bench.run(.started(nonceSalt: 1, software: "test"))
        return bench
    }

    /// A clerk can read cards meanwhile.
    @Test func aTerritoryRecordsAccessesButNoDocumentsUntilItsIndexIsComplete() {
        var bench = territory(.unconfirmed)
        #expect(bench.submit(TerritoryBench.draft("a")) == [.unavailable(.indexing)])
        let turn = bench.run(.access(Ticket(2), .sample))
        #expect(turn.effectsAfterCommit.contains { if case .recorded(Ticket(2), _) = $0 { true } else { false } })
        bench.moment.steadyMilliseconds += 3_600_000
        #expect(!bench.run(.tick).remarks.contains { $0.contains("provisional numbers offline") })
        _ = bench.run(.indexed)
        #expect(bench.submit(TerritoryBench.draft("a")) == [.unavailable(.starting)], "the centre is asked first")
        _ = bench.connect(Session(1))
        guard case .registered? = bench.submit(TerritoryBench.draft("a")).first else {
            Issue.record("the document is not registered")
            return
        }
    }

    /// A crash loses the rows in memory. The node must not report that it is ready, and then refuse cards.
    @Test(arguments: [true, false])
    func callersWaitFiveSecondsForTheIndex(isCompleteInTime: Bool) {
        var bench = TerritoryBench()
        let state = Territory.genesis(of: TerritoryBench.seat)
        bench.role = Territory(seat: TerritoryBench.seat, state: state, trust: .unconfirmed, hasIndex: false)
        func endsWait(_ input: TerritoryInput, after milliseconds: UInt64) -> Bool {
            bench.moment.steadyMilliseconds += milliseconds
            return bench.run(input).effectsAfterCommit.contains { if case .startDecided = $0 { true } else { false } }
        }
        #expect(!endsWait(.started(nonceSalt: 1, software: "test"), after: 0))
        #expect(!endsWait(isCompleteInTime ? .indexed : .tick, after: 4_000))
        #expect(endsWait(.tick, after: isCompleteInTime ? 5_000 : 1_000))
        #expect(bench.role.registrationStop == (isCompleteInTime ? nil : .indexing))
    }

    @Test func aReceiptInAFileIsRefusedUntilTheIndexIsComplete() {
        var bench = territory(.confirmed)
        let frontier = Frontier(author: 4, index: 0, digest: Territory.genesis(of: TerritoryBench.seat).digest)
        let receipt = TerritoryInput.carried(Ticket(3), frontier, Downlink(first: 1, items: []))
        func outcome(_ turn: TerritoryTurn) -> ReceiptOutcome? {
            for case .carried(Ticket(3), let outcome) in turn.effectsAfterCommit { return outcome }
            return nil
        }
        #expect(outcome(bench.run(receipt)) == .indexing)
        _ = bench.run(.indexed)
        #expect(outcome(bench.run(receipt)) == .stored)
    }

    /// Returns a voter without an index that has one entry of its leader, voter 2, and has lost that connection.
    private func voterAfterLostLeader() throws -> CentreBench {
        var bench = try CentreBench(voters: [1, 2, 3], hasIndex: false)
        let entry = RaftEntry(index: 1, term: 1, payload: .nothing)
        let append = RaftMessage.Append(previous: .zero, entries: [entry], commit: 0, acknowledged: 0)
        bench.give(.peer(RaftMessage(from: 2, to: 1, term: 1, body: .append(append))))
        bench.give(.tick)
        bench.give(.unreachable(2))
        return bench
    }

    private func ticksUntilCandidacy(_ bench: inout CentreBench) -> Int? {
        (1...200).first { _ in
            bench.give(.tick)
            return bench.centre.standing.role != .follower
        }
    }

    /// It could apply nothing for hours.
    @Test func aVoterWithoutIndexLetsOthersCampaignFirst() throws {
        var bench = try voterAfterLostLeader()
        let ticks = ticksUntilCandidacy(&bench)
        #expect(ticks == 10 * ReplicaLimits().electionTicks)
    }

    @Test func aVoterThatHasCompletedItsIndexDoesNotDelayAFailover() throws {
        var bench = try voterAfterLostLeader()
        bench.give(.indexed)
        let ticks = ticksUntilCandidacy(&bench)
        #expect(ticks == 1)
    }

    @Test func aVoterWithoutIndexDoesNotWaitForACandidateWithAShorterLog() throws {
        var bench = try voterAfterLostLeader()
        bench.give(.peer(RaftMessage(from: 3, to: 1, term: 1, body: .requestPreVote(last: .zero))))
        let ticks = ticksUntilCandidacy(&bench)
        #expect(ticks == 1)
    }
}
