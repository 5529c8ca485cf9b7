import Basics
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Numbers after a start, when the files may have been restored from a copy.
@Suite struct DirectoryTrustTests {
    typealias Bench = TerritoryBench

    private func started(_ trust: DirectoryTrust, state: TerritoryState? = nil) -> (Bench, TerritoryTurn) {
        var bench = Bench()
        bench.role = Territory(
            seat: Bench.seat, state: state ?? Territory.genesis(of: Bench.seat), trust: trust)
        let turn = bench.run(.started(nonceSalt: 1, software: "test"))
        return (bench, turn)
    }

    private func isSettled(_ turn: TerritoryTurn) -> Bool {
        turn.effectsAfterCommit.contains { if case .startDecided = $0 { true } else { false } }
    }

    private func question(_ turn: TerritoryTurn) -> Reseat? {
        for case .send(_, .reseat(let reseat)) in turn.effectsAfterCommit { return reseat }
        return nil
    }

    @Test func aNodeAssignsNoNumberBeforeTheCentresFirstAnswer() {
        var (bench, turn) = started(.unconfirmed)
        #expect(!isSettled(turn) && turn.appended.isEmpty)
        #expect(bench.submit(Bench.draft("a")) == [.unavailable(.starting)])
        #expect(bench.outcomes(bench.run(.access(Ticket(2), .sample))) == [.unavailable(.starting)])
        #expect(isSettled(bench.connect(Session(1))))
        #expect(
            bench.submit(Bench.draft("a")) == [
                .registered(
                    at: LogAddress(author: Bench.seat.author, index: 2),
                    number: Serial(year: 2026, serial: 1))
            ])
        #expect(bench.log.count == 2, "the start entry is first: \(bench.log.map(\.entry.body))")
    }

    @Test func anOfflineNodeAssignsNumbers() {
        var (bench, _) = started(.unconfirmed)
        #expect(isSettled(bench.run(.called(.failed))))
        #expect(bench.role.unavailability == nil)
        (bench, _) = started(.unconfirmed)
        _ = bench.run(.linkUp(Session(1)))
        #expect(bench.role.unavailability == .starting, "the centre has not answered on the open line")
        #expect(isSettled(bench.run(.linkDown(Session(1)))))
        #expect(bench.role.unavailability == nil)
        (bench, _) = started(.unconfirmed)
        bench.moment.steadyMilliseconds += TerritoryLimits.startupWaitMilliseconds - 1_000
        #expect(!isSettled(bench.run(.tick)))
        bench.moment.steadyMilliseconds += 1_000
        let turn = bench.run(.tick)
        #expect(isSettled(turn) && turn.remarks.contains { $0.contains("provisional numbers offline") })
        #expect(bench.role.unavailability == nil)
    }

    @Test func aNodeThatIsBehindTheCentreAssignsNoNumbers() {
        var (bench, _) = started(.unconfirmed)
        _ = bench.run(.linkUp(Session(1)))
        let turn = bench.run(.received(Session(1), .refused(Refusal(code: .behind, reason: "older"))))
        #expect(isSettled(turn) && turn.appended.isEmpty)
        #expect(bench.submit(Bench.draft("a")) == [.unavailable(.readOnly("older"))])
    }

    @Test func copiedFilesAssignNoNumbersOnlineOrOffline() {
        var (bench, turn) = started(.copied)
        #expect(isSettled(turn), "the start check is complete: no numbers")
        _ = bench.run(.called(.failed))
        bench.moment.steadyMilliseconds += 60_000
        _ = bench.run(.tick)
        guard case .unavailable(.readOnly)? = bench.submit(Bench.draft("a")).first else {
            Issue.record("the document was not refused")
            return
        }
        #expect(bench.log.isEmpty)
    }

    @Test func aNodeThatItsPartnerHasFencedRequestsANewSeatAfterARestart() throws {
        var pair = PartnerBench.paired()
        let image = pair.nodes[1]
        for name in ["a", "b", "c"] { _ = pair.outcome(of: Bench.draft(name), at: 1) }
        pair.restart(1, from: image)
        pair.pass(5_000)
        var state = Territory.genesis(of: Bench.seat)
        state.fence = pair.nodes[1].role.state.fence
        var (bench, _) = started(.unconfirmed, state: state)
        _ = bench.run(.seed(try #require(Secret([UInt8](repeating: 7, count: 32)))))
        #expect(question(bench.connect(Session(1))) != nil)
        #expect(bench.role.state.fence != nil, "the node can restart again before it has the seat")
    }

    @Test func copiedFilesRequestANewSeatAfterTheCentreHasTheirEntries() throws {
        var before = Bench()
        _ = before.submit(Bench.draft("a"), Bench.draft("b"))
        var (bench, turn) = started(.copied, state: before.role.state)
        #expect(turn.immediateEffects.contains { if case .drawSeed = $0 { true } else { false } })
        let seed = try #require(Secret([UInt8](repeating: 7, count: 32)))
        _ = bench.run(.seed(seed))
        #expect(question(bench.connect(Session(1))) == nil, "the existing entries are sent first")
        let sent = bench.run(.logRead(Session(1), first: 1, entries: before.log.map(\.bytes)))
        #expect(question(sent) == nil)
        let frontier = Frontier(author: 4, index: 2, digest: bench.role.state.digest)
        let asked = bench.run(.received(Session(1), .frontier(frontier)))
        guard let reseat = question(asked) else {
            Issue.record("no new seat was requested: \(asked.effectsAfterCommit)")
            return
        }
        #expect(reseat.last == 2 && reseat.treeSeed == seed && reseat.pass == bench.role.state.pass)
        guard case .send(_, .reseat)? = asked.effectsAfterCommit.last else {
            Issue.record("the request was not the last message: \(asked.effectsAfterCommit)")
            return
        }
        // A message that the centre sent before it read the request has no effect.
        let late = bench.run(.received(Session(1), .keepAlive(wallMilliseconds: 1, backlog: 0)))
        #expect(late.effectsAfterCommit.isEmpty && late.immediateEffects.isEmpty)
        let answer = Reseated(author: 9, seat: 2, formers: [FormerLog(author: 4, seat: 1, last: 2, told: 2)])
        let seated = bench.run(.received(Session(1), .reseated(answer)))
        #expect(seated.effectsAfterCommit.contains { if case .reseated(answer) = $0 { true } else { false } })
    }
}

extension AccessEntry {
    static let sample = AccessEntry(
        officer: "o", action: "record.show", subjects: [], position: 0, block: nil)
}
