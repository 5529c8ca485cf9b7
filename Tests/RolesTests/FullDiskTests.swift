import Records
import Roles
import Testing
import Vault

/// Inputs that wait while a territory's disk is full. The node repeats a turn that it cannot store at once. So the
/// repeated turn must store nothing.
struct FullDiskTests {
    typealias Bench = TerritoryBench

    /// Returns a bench whose node has a second seat and moves an entry of the first seat, and that entry.
    private func moving() throws -> (Bench, MovedEntry) {
        var former = Bench()
        _ = former.submit(Bench.draft("a"))
        let written = try #require(former.log.first)
        let seat = TerritorySeat(
            cluster: Bench.seat.cluster, territory: Bench.seat.territory, author: AuthorNumber(9), seat: 2)
        var state = Territory.genesis(of: seat)
        state.aside = 1
        var bench = Bench()
        bench.role = Territory(seat: seat, state: state)
        let moved = MovedEntry(
            row: 1, origin: Origin(at: written.at, digest: Digest.of([1]).bytes), entry: written.entry,
            identity: Bench.id("a"), content: Token(high: 1, low: 0), tokens: [], keepsNumber: false)
        return (bench, moved)
    }

    private func requestsMove(_ turn: TerritoryTurn) -> Bool {
        turn.immediateEffects.contains { if case .moveQuarantined = $0 { true } else { false } }
    }

    @Test func entriesThatWereQuarantinedAreMovedOnceThereIsSpace() throws {
        var (bench, entry) = try moving()
        let start = bench.run(.space(false), .started(nonceSalt: 1, software: "test"))
        #expect(start.storesNothing && !requestsMove(start))
        #expect(bench.submit(Bench.draft("b")) == [.unavailable(.diskFull)])
        let full = bench.run(.moved(first: 1, [entry]))
        #expect(full.storesNothing && !requestsMove(full))

        bench.moment.steadyMilliseconds += TerritoryLimits.moveAgainMilliseconds
        let free = bench.run(.space(true), .tick)
        #expect(requestsMove(free) && free.appended.count == 1, "the start entry precedes what is sealed after it")
        let moved = bench.run(.moved(first: 2, [entry]))
        #expect(moved.moved.count == 1 && moved.appended.count == 1)
    }

    @Test func entriesThatCannotBeReadDoNotStopNewDocumentsAndAreTriedAgain() throws {
        var (bench, _) = try moving()
        _ = bench.run(.started(nonceSalt: 1, software: "test"))
        #expect(bench.run(.submit(Ticket(1), [Bench.draft("b")])).appended.isEmpty)
        #expect(!requestsMove(bench.run(.moved(first: 2, []))))
        #expect(bench.run(.submit(Ticket(2), [Bench.draft("b")])).appended.count == 1)
        bench.moment.steadyMilliseconds += TerritoryLimits.moveAgainMilliseconds
        #expect(requestsMove(bench.run(.tick)))
    }

    /// The mark for a new index cannot be cleared on a full disk.
    @Test func aNodeThatStartsAfterARestoreWithoutSpaceStartsAgainOnceThereIsSpace() {
        var state = Territory.genesis(of: Bench.seat)
        state.mustRebuildIndex = true
        var bench = Bench(state: state)
        let start = bench.run(.space(false), .started(nonceSalt: 1, software: "test"))
        #expect(start.storesNothing)
        let free = bench.run(.space(true))
        #expect(free.effectsAfterCommit.contains { if case .restartProcess = $0 { true } else { false } })
    }
}
