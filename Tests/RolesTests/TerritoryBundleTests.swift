import Basics
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

struct TerritoryBundleTests {
    typealias Bench = TerritoryBench

    private let receipts = DownlinkItem.receipts(
        Receipts(author: Bench.seat.author, first: 1, year: 2026, confirmed: [7, 8], findings: []))

    private func outcomes(_ turn: TerritoryTurn) -> [ReceiptOutcome] {
        turn.effectsAfterCommit.compactMap { if case .carried(_, let outcome) = $0 { outcome } else { nil } }
    }

    @Test func aReceiptMovesTheFrontierAndBringsTheDownlink() {
        var bench = Bench()
        _ = bench.submit(Bench.draft("a"), Bench.draft("b"))
        let frontier = Frontier(author: 4, index: 2, digest: bench.role.state.digest)
        let turn = bench.run(.carried(Ticket(1), frontier, Downlink(first: 1, items: [receipts.encoded()])))
        #expect(outcomes(turn) == [.stored])
        #expect(turn.isDurable && turn.taken.count == 1)
        #expect(turn.state?.frontier == 2 && turn.state?.downlink == 1)
        #expect(bench.role.status().backlog == 0)
        // The same receipt again changes nothing.
        let again = bench.run(.carried(Ticket(2), frontier, Downlink(first: 1, items: [receipts.encoded()])))
        #expect(outcomes(again) == [.stored] && again.taken.isEmpty)
    }

    @Test func anOlderReceiptChangesNothing() {
        var bench = Bench()
        _ = bench.submit(Bench.draft("a"))
        let early = Frontier(author: 4, index: 1, digest: bench.role.state.digest)
        _ = bench.submit(Bench.draft("b"))
        let late = Frontier(author: 4, index: 2, digest: bench.role.state.digest)
        _ = bench.run(.carried(Ticket(1), late, Downlink(first: 1, items: [])))
        _ = bench.run(.carried(Ticket(2), early, Downlink(first: 1, items: [])))
        #expect(bench.role.state.frontier == 2)
    }

    @Test func aReceiptWithAGapBeforeItIsRefused() {
        var bench = Bench()
        let frontier = Frontier(author: 4, index: 0, digest: bench.role.state.digest)
        let turn = bench.run(.carried(Ticket(1), frontier, Downlink(first: 3, items: [receipts.encoded()])))
        #expect(outcomes(turn) == [.refused("downlink item 3 arrived, but 1 was expected")])
        #expect(turn.taken.isEmpty && bench.role.state.downlink == 0)
    }

    /// A turn that stores something on a full disk is repeated at once, and would keep a processor busy.
    @Test func aReceiptOnAFullDiskIsRefusedAndCanBeImportedLater() {
        var bench = Bench()
        _ = bench.submit(Bench.draft("a"), Bench.draft("b"))
        let frontier = Frontier(author: 4, index: 2, digest: bench.role.state.digest)
        let receipt = TerritoryInput.carried(Ticket(1), frontier, Downlink(first: 1, items: [receipts.encoded()]))
        let full = bench.run(.space(false), receipt)
        #expect(full.storesNothing && outcomes(full) == [.diskFull])
        let later = bench.run(.space(true), receipt)
        #expect(outcomes(later) == [.stored] && later.taken.count == 1)
    }

    /// The receipt would refer to entries that are about to be quarantined, and would not be repeated.
    @Test func aReceiptsDownlinkWaitsUntilTheFormerLogsAreWhole() {
        var state = Territory.genesis(of: Bench.seat)
        state.formers = [
            LogCopyProgress(
                author: AuthorNumber(2), seat: 1, held: 0, digest: state.digest, local: 5, goal: 5, told: 5)
        ]
        var bench = Bench(state: state)
        _ = bench.submit(Bench.draft("a"))
        let frontier = Frontier(author: 4, index: bench.role.state.last, digest: bench.role.state.digest)
        let turn = bench.run(.carried(Ticket(1), frontier, Downlink(first: 1, items: [receipts.encoded()])))
        #expect(outcomes(turn) == [.stored])
        #expect(turn.remarks.contains { $0.contains("not whole") })
        #expect(turn.taken.isEmpty && bench.role.state.downlink == 0)
        #expect(bench.role.state.frontier == frontier.index)
    }

    @Test func aFormerLogComesBackFromOverlappingReceipts() throws {
        let start = LogChain.genesis(cluster: Bench.seat.cluster, author: 2).digest
        var writer = Bench()
        let entries = ["a", "b", "c"].flatMap {
            writer.run(.submit(Ticket(1), [Bench.draft($0)])).appended.map(\.bytes)
        }.suffix(3)
        func batch(_ count: Int) -> Batch {
            let some = Array(entries.prefix(count))
            return Batch(
                author: 2, first: 1, entries: some, digest: some.reduce(start) { LogChain.digest(after: $0, $1) })
        }
        var state = Territory.genesis(of: Bench.seat)
        state.awaitsDownlink = true
        state.formers = [
            LogCopyProgress(author: AuthorNumber(2), seat: 1, held: 0, digest: start, local: 0, goal: 3, told: 3)
        ]
        var bench = Bench(state: state)
        let welcome = Welcome(
            frontier: Frontier(author: 4, index: 0, digest: state.digest), pass: [], wallMilliseconds: 0,
            windowBytes: 0, downlinkLast: 0)
        for (count, stored) in [(2, 2), (3, 1)] {
            _ = bench.run(.carriedMessage(Ticket(1), .welcome(welcome)))
            #expect(bench.role.state.awaitsDownlink, "earlier blocks stay closed while entries are missing")
            let wanted = try #require(bench.role.state.wanted(of: batch(count)))
            let turn = bench.run(.carriedMessage(Ticket(2), .former(wanted)))
            #expect(outcomes(turn) == [.stored] && turn.taken.count == stored)
            #expect(bench.role.state.wanted(of: batch(count)) == nil)
        }
        _ = bench.run(.carriedMessage(Ticket(3), .welcome(welcome)))
        #expect(!bench.role.state.awaitsDownlink && bench.role.state.mustRebuildIndex)
    }

    /// A batch brings the last missing entry. A welcome quarantines an entry that the centre never received.
    @Test(arguments: [true, false])
    func aNodeRequestsTheDownlinkIfAReceiptCompletesItsFormerLogsWhileItConnects(byBatch: Bool) throws {
        let start = LogChain.genesis(cluster: Bench.seat.cluster, author: 2).digest
        var writer = Bench()
        let entry = try #require(writer.run(.submit(Ticket(1), [Bench.draft("a")])).appended.last).bytes
        let batch = Batch(author: 2, first: 1, entries: [entry], digest: LogChain.digest(after: start, entry))
        var state = Territory.genesis(of: Bench.seat)
        state.awaitsDownlink = true
        let goal: EntryIndex = byBatch ? 1 : 0
        state.formers = [
            LogCopyProgress(
                author: AuthorNumber(2), seat: 1, held: 0, digest: start, local: 1 - goal, goal: goal, told: goal)
        ]
        let welcome = Welcome(
            frontier: Frontier(author: 4, index: 0, digest: state.digest), pass: [], wallMilliseconds: 0,
            windowBytes: 0, downlinkLast: 0)
        var bench = Bench(state: state)
        func requested(_ turn: TerritoryTurn) -> [UInt64] {
            turn.effectsAfterCommit.compactMap {
                if case .send(_, .hello(let hello)) = $0 { hello.downlink } else { nil }
            }
        }
        #expect(requested(bench.run(.linkUp(Session(1)))) == [UplinkLimits.noDownlink])
        let turn = bench.run(.carriedMessage(Ticket(2), byBatch ? .former(batch) : .welcome(welcome)))
        #expect(outcomes(turn) == [.stored])
        #expect(turn.effectsAfterCommit.contains { if case .close(Session(1), _) = $0 { true } else { false } })
        #expect(requested(bench.run(.linkUp(Session(2)))) == [0])
    }

    @Test func onlyALogThatCannotContinueRequestsASeat() {
        func requests(_ trust: DirectoryTrust, fence: String? = nil, isCloned: Bool = false) -> ParsedBundleRequests {
            var state = Territory.genesis(of: Bench.seat)
            (state.fence, state.isCloned) = (fence, isCloned)
            let all = BundleRequests(seat: Bench.seat, state: state, trust: trust, told: 0)
            return ParsedBundleRequests(all.messages(seed: Secret(), wallMilliseconds: 0))
        }
        #expect(requests(.confirmed).reseat == nil && requests(.unconfirmed).reseat == nil)
        #expect(requests(.copied).reseat != nil && requests(.copied).hello != nil)
        let refused = requests(.confirmed, fence: "behind")
        #expect(refused.reseat != nil && refused.hello == nil)
        #expect(requests(.copied, fence: "a copy", isCloned: true).reseat == nil)
    }

    @Test func aFenceIsNotEndedByAReceipt() {
        var bench = Bench()
        _ = bench.submit(Bench.draft("a"))
        _ = bench.run(.linkUp(Session(1)))
        _ = bench.run(.received(Session(1), .refused(Refusal(code: .cloned, reason: "a copy"))))
        let frontier = Frontier(author: 4, index: 1, digest: bench.role.state.digest)
        _ = bench.run(.carried(Ticket(1), frontier, Downlink(first: 1, items: [])))
        #expect(bench.role.state.fence == "a copy")
    }

    /// The connection has sent fewer items than the receipt contained. The centre refuses an acknowledgement of items
    /// that it has not sent.
    @Test func aConnectionGetsAcknowledgementsOnlyForItemsThatItSent() {
        var bench = Bench()
        _ = bench.submit(Bench.draft("a"), Bench.draft("b"))
        let session = Session(1)
        _ = bench.connect(session)
        let frontier = Frontier(author: 4, index: 2, digest: bench.role.state.digest)
        let notice = DownlinkItem.notice(Notice(code: "N", text: "n")).encoded()
        _ = bench.run(.carried(Ticket(1), frontier, Downlink(first: 1, items: [receipts.encoded(), notice])))
        let turn = bench.run(.received(session, .downlink(Downlink(first: 1, items: [receipts.encoded()]))))
        #expect(turn.taken.isEmpty)
        #expect(
            turn.effectsAfterCommit.contains {
                if case .send(_, .downlinkTaken(position: 1)) = $0 { true } else { false }
            })
    }

    @Test func aNewBundleKeyArrivesAsAnEntryOfTheCentre() {
        var bench = Bench()
        let epoch = BundleEpoch(number: 2, key: [UInt8](repeating: 5, count: 32), openFrom: 1, officer: "o")
        let bytes = EntryCodec.encode(Entry(stamp: Stamp(bits: 9), seen: 0, body: .control(.bundleEpoch(epoch))))
        let item = DownlinkItem.entry(
            ForeignEntry(at: LogAddress(author: .centre, index: 3), bytes: bytes, nonceSalt: 0, granted: []))
        let frontier = Frontier(author: 4, index: 0, digest: bench.role.state.digest)
        let turn = bench.run(.carried(Ticket(1), frontier, Downlink(first: 1, items: [item.encoded()])))
        #expect(turn.taken.contains { if case .bundleEpoch(epoch) = $0 { true } else { false } })
    }
}
