import Law
import Records
import Roles
import StoreBase
import Synchronization
import TerritoryShard
import Testing
import Transport
import Uplink
import Wire

@testable import Node
@testable import NodeBase
@testable import Replication

/// Turns of a node and calls from outside, which share one actor.
struct TurnTests {
    /// Actor whose turns always cause another input. Its mailbox is never empty before a call of `end`.
    private actor Busy: EventLoopActor {
        nonisolated let executor = TurnExecutor(label: "test.turns")
        nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }
        nonisolated let mailbox = Mailbox<Int>()
        private(set) var inputs: [Int] = []
        private var isEnding = false

        func takeTurn() -> Bool {
            let next = mailbox.take(atMost: 2)
            inputs += next
            if !isEnding, let last = next.last { _ = mailbox.put(last + 1) }
            return !next.isEmpty
        }

        func end() { isEnding = true }
        var count: Int { inputs.count }
    }

    @Test func aStalledNodeDropsOnlyPeriodicInputsAndOnlyUntilItsNextTurn() {
        let mailbox = Mailbox<Int>()
        let most = Mailbox<Int>.periodicMost
        for _ in 0..<2 * most { _ = mailbox.put(0, isPeriodic: true) }
        _ = mailbox.put(1)
        #expect(mailbox.take(atMost: most).count == most)
        _ = mailbox.put(2, isPeriodic: true)
        #expect(mailbox.take(atMost: most) == [1, 2])
    }

    @Test(.timeLimit(.minutes(5))) func aCallIsAnsweredWhileInputsKeepComing() async {
        let busy = Busy()
        busy.give(0)
        var seen = 0
        // Each call is answered although another turn always waits, and turns continue between the calls.
        while seen < 100 {
            seen = await busy.count
            // Without this the loop could stay on the actor's thread from one call to the next.
            await Task.yield()
        }
        await busy.end()
        let inputs = await busy.inputs
        #expect(inputs == Array(0..<inputs.count))
    }

    @Test func drainingHandlesAllWaitingInputsInOrder() async {
        let busy = Busy()
        await busy.end()
        for number in 0..<100 { busy.give(number) }
        await busy.drainTurns()
        #expect(await busy.inputs == Array(0..<100))
        #expect(busy.mailbox.count == 0)
    }

    @Test func anInputDuringDeferredWorkStartsNoSecondRunner() {
        let mailbox = Mailbox<Int>()
        #expect(mailbox.put(1))
        #expect(mailbox.take(atMost: 8) == [1])
        // The turn has left work for the next turn. Its runner continues, so the next input needs no new runner.
        #expect(mailbox.take(atMost: 8, isLast: false).isEmpty)
        #expect(!mailbox.put(2))
        #expect(mailbox.take(atMost: 8) == [2])
        #expect(mailbox.take(atMost: 8).isEmpty)
        #expect(mailbox.put(3))
    }

    /// A territory that was without a line for weeks receives the edition and its first cards in one message.
    @Test(.timeLimit(.minutes(5))) func aCardIsFoundThatArrivesInOneTurnWithItsEdition() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await centre.close()
        try await territory.start()
        let service = try #require(territory.node as? TerritoryService)
        await service.settled()
        #expect(!service.proceedingCodes.contains("PETITION"))

        var source = try #require(EditionSource.embedded().last)
        source.from = Day(year: 2026, month: 3, day: 1)
        // Only the new edition knows that the card opens this proceeding.
        let file = source.files.removeValue(forKey: "REQUEST.json")
        let text = String(decoding: try #require(file), as: UTF8.self)
        source.files["PETITION.json"] = Array(text.replacing("REQUEST", with: "PETITION").utf8)
        var decision = Decision(
            act: Decision.Act(number: "1", date: source.from, basis: "Order 1", officer: "test"),
            matter: .editionEnacted(source.text))
        decision.signature = try centre.authority.signature(
            over: DecisionCodec.signed(decision, cluster: centre.cluster))
        let card = DocumentEntry(
            act: .register, record: Drafter.identity(sender: "KZ-39", document: "a"), kind: "RQ-1",
            edition: source.from, number: Serial(year: 2026, serial: 1), sender: "KZ-39", document: "a", writes: [],
            blocks: [])
        let opening = LogAddress(author: AuthorNumber(90), index: 1)
        let items = [
            (LogAddress(author: .centre, index: 90), Entry.Body.control(.decision(decision))),
            (opening, .document(card)),
        ].map { at, body in
            let entry = Entry(stamp: Stamp(milliseconds: 1_772_348_400_000), seen: 0, body: body)
            return DownlinkItem.entry(
                ForeignEntry(at: at, bytes: EntryCodec.encode(entry), nonceSalt: 0, granted: [])
            ).encoded()
        }
        let state = await service.state()
        let frontier = Frontier(author: service.author.number, index: state.frontier, digest: state.frontierDigest)
        let refusal = try await service.take(Downlink(first: state.downlink + 1, items: items), frontier)()
        #expect(refusal == nil)
        #expect(try service.openings(of: "PETITION", from: 0, limit: 9) == [opening])
        try await territory.stop()
    }
}
