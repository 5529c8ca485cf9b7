import Foundation
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Uplink
import Vault
import Wire

@Suite struct TerritoryStoreTests {
    @Test func storedDocumentsAndStateSurviveAReopening() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.run([.started(nonceSalt: 99, software: "1")])
        _ = try bench.submit((0..<9).map { Fixture.draft($0) })
        let number = ProvisionalNumber(
            territory: "KZ-75", kind: "CR-1", number: Serial(year: 2026, serial: 3), seat: 1)
        let at = try #require(try bench.store.address(of: number))
        #expect(at == LogAddress(author: AuthorNumber(4), index: 8))
        let stored = try #require(try bench.store.entry(at))
        #expect(stored.nonceSalt == 99)
        #expect(stored.confirmed == nil)
        guard case .document(let document) = try EntryCodec.decode(stored.bytes).body else {
            Issue.record("a document is stored")
            return
        }
        #expect(document.document == "doc-6")
        let state = bench.role.state
        try bench.store.close()
        let again = try StoreBench(scratch)
        #expect(again.store.recovered == state)
        #expect(try again.store.verifyLog() == 10)
    }

    @Test func aRestartedDownlinkLeavesTheLogUnchanged() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit([Fixture.draft(0)])
        var state = bench.role.state
        state.downlink = 7
        var turn = TerritoryTurn()
        turn.taken = [
            .notice(code: "renumbered", text: RenumberingNotice(index: 1, formerNumber: "2026/00000001").text)
        ]
        turn.state = state
        turn.isDurable = true
        try bench.store.commit(turn)
        try bench.store.restartDownlink()
        #expect(try bench.store.renumberings(limit: 10).isEmpty)
        try bench.store.close()
        state.downlink = 0
        #expect(try StoreBench(scratch).store.recovered == state)
    }

    @Test func aListByKindSkipsOtherKindsInBothOrders() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit((0..<9).map { Fixture.draft($0) })
        let (store, log) = (bench.store, AuthorNumber(4))
        func list(_ kind: String, after index: EntryIndex?, isNewestFirst: Bool) throws -> [EntryIndex] {
            let last = index.map { LogAddress(author: log, index: $0) }
            return try store.candidates(ofKind: kind, in: log, after: last, isNewestFirst: isNewestFirst, limit: 2)
                .map(\.index)
        }
        #expect(try list("CR-1", after: nil, isNewestFirst: false) == [1, 4])
        #expect(try list("CR-1", after: 4, isNewestFirst: false) == [7])
        #expect(try list("CR-1", after: nil, isNewestFirst: true) == [7, 4])
        #expect(try list("CR-1", after: 4, isNewestFirst: true) == [1])
        #expect(try list("WN-1", after: nil, isNewestFirst: true).isEmpty)
    }

    @Test func amendmentsAreLinkedToTheirRecord() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit([
            Fixture.draft(0), Fixture.draft(1), Fixture.draft(3, act: .correct, of: 0),
            Fixture.draft(6, act: .cancel, of: 3),
        ])
        let opening = LogAddress(author: AuthorNumber(4), index: 1)
        let amending = LogAddress(author: AuthorNumber(4), index: 4)
        #expect(try bench.store.opening(of: amending) == opening)
        #expect(try bench.store.opening(of: opening) == opening)
        #expect(try bench.store.record(opening: opening).map(\.at.index) == [1, 3, 4])
        #expect(try bench.store.amendedRecords(after: nil, limit: 10) == [opening])
    }

    @Test func entriesShowTheirReceiptsAndAreFoundByConfirmedNumber() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit((0..<5).map { Fixture.draft($0) })
        var turn = TerritoryTurn()
        let first = LogAddress(author: AuthorNumber(4), index: 2)
        let finding = ReceivedFinding(at: first, code: "V109", field: "person", severity: .warning)
        turn.taken = [.receipts(first: first, year: 2026, serials: [70, 0, 75], findings: [finding])]
        turn.state = bench.role.state
        turn.isDurable = true
        try bench.store.commit(turn)
        let shown = try bench.store.entry(first)
        #expect(shown?.confirmed == Serial(year: 2026, serial: 70))
        #expect(shown?.findings == [finding])
        #expect(try bench.store.entry(LogAddress(author: AuthorNumber(4), index: 3))?.confirmed == nil)
        #expect(try bench.store.entry(LogAddress(author: AuthorNumber(4), index: 5))?.confirmed == nil)
        let last = LogAddress(author: AuthorNumber(4), index: 4)
        #expect(try bench.store.address(of: ConfirmedNumber(Serial(year: 2026, serial: 75))) == last)
        #expect(try bench.store.address(of: ConfirmedNumber(Serial(year: 2026, serial: 71))) == nil)
        #expect(try bench.store.address(of: ConfirmedNumber(Serial(year: 2027, serial: 75))) == nil)
    }

    /// Another territory had registered one document of the last batch long before, so the batch has an old number.
    @Test func aDocumentIsFoundByItsNumberAlthoughItsBatchHasAnOldOne() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit((0..<303).map { Fixture.draft($0) })
        let rows = (101...400).map { [UInt32($0)] } + [[1000, 5, 1001]]
        var turn = TerritoryTurn()
        turn.taken = rows.enumerated().map { place, serials in
            .receipts(
                first: LogAddress(author: Fixture.seat.author, index: EntryIndex(place + 1)), year: 2026,
                serials: serials, findings: [])
        }
        try bench.store.commit(turn)
        for (serial, index) in [(1000, 301), (5, 302), (1001, 303), (400, 300), (101, 1)] as [(UInt32, EntryIndex)] {
            let found = try bench.store.address(of: ConfirmedNumber(Serial(year: 2026, serial: serial)))
            #expect(found == LogAddress(author: Fixture.seat.author, index: index), "\(serial)")
        }
        #expect(try bench.store.address(of: ConfirmedNumber(Serial(year: 2026, serial: 999))) == nil)
    }

    @Test func aRecoveredCentreGetsTheNumbersOfSingleCardsInMessagesThatItCanDecode() throws {
        let scratch = try Scratch()
        let bench = try StoreBench(scratch)
        var turn = TerritoryTurn()
        let count = UplinkLimits.downlinkItems + 1
        turn.taken = (1...count).map { index in
            let first = LogAddress(author: Fixture.seat.author, index: EntryIndex(index))
            return .receipts(first: first, year: 2026, serials: [UInt32(index)], findings: [])
        }
        try bench.store.commit(turn)
        let messages = try bench.store.told(after: 0)
        #expect(messages.map(\.items.count) == [count - 1, 1] && messages.last?.through == EntryIndex(count))
    }

    @Test func theLastNoticeOfARecordDecidesWhetherItIsReleased() throws {
        let scratch = try Scratch()
        let bench = try StoreBench(scratch)
        let records = (1...2).map { LogAddress(author: Fixture.seat.author, index: EntryIndex($0)) }
        for change in [HoldingNotice.released, .regained, .released] {
            var turn = TerritoryTurn()
            turn.taken = [.notice(code: change.rawValue, text: String(records[0].packed))]
            try bench.store.commit(turn)
            #expect(try bench.store.isReleased(records[0]) == (change == .released))
            #expect(try !bench.store.isReleased(records[1]))
        }
    }

    @Test func rangesRespectLimitsAndEveryDigestIsComputed() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        for turn in 0..<4 { _ = try bench.submit((0..<10).map { Fixture.draft(turn * 10 + $0) }) }
        let all = try bench.store.readLog(from: 1, maximumBytes: 1 << 20)
        #expect(all.count == 40)
        #expect(try bench.store.readLog(from: 39, maximumBytes: 1 << 20) == Array(all[38...]))
        #expect(try bench.store.readLog(from: 1, maximumBytes: 1) == [all[0]])
        #expect(try bench.store.readLog(from: 1, maximumBytes: 1 << 20, maximumEntries: 7).count == 7)
        #expect(try bench.store.readLog(from: 41, maximumBytes: 1 << 20).isEmpty)
        var chain = LogChain.genesis(cluster: Fixture.seat.cluster, author: 4)
        for index in 0...40 {
            #expect(
                try bench.store.digest(at: UInt64(index))
                    == Frontier(author: 4, index: UInt64(index), digest: chain.digest))
            if index < 40 { chain.extend(all[index]) }
        }
        #expect(try bench.store.digest(at: 41) == nil)
    }

    @Test func aStoreRestoredFromAnOlderCopyAssignsNoNumber() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit([Fixture.draft(0)])
        let held = try bench.store.hold()
        #expect(held.last == 1)
        let bytes = try held.file.read(at: 0, count: Int(held.file.length))
        held.file.close()
        try Data(bytes).write(to: URL(fileURLWithPath: scratch.file("copy.sqlite")))
        _ = try bench.submit([Fixture.draft(1)])
        try bench.store.close()
        for name in ["store.sqlite", "store.sqlite-wal", "store.sqlite-shm"] {
            try? FileManager.default.removeItem(atPath: scratch.file(name))
        }
        try FileManager.default.moveItem(atPath: scratch.file("copy.sqlite"), toPath: scratch.file("store.sqlite"))
        var again = try StoreBench(scratch)
        #expect(again.store.toldIndex == 2)
        let outcomes = try again.submit([Fixture.draft(2)])
        guard case .unavailable(.readOnly)? = outcomes.first else {
            Issue.record("a number on paper must not be assigned again: \(outcomes)")
            return
        }
        #expect(again.role.state.last == 1)
    }

    @Test func aChangedByteAtTheEndOfTheLogIsFound() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        for turn in 0..<3 { _ = try bench.submit([Fixture.draft(turn * 2), Fixture.draft(turn * 2 + 1)]) }
        try bench.store.close()
        try change(scratch, "UPDATE entries SET bytes = zeroblob(length(bytes)) WHERE at & 0xFFFF = 6")
        let error = try #require(throws: StorageError.self) { try StoreBench(scratch) }
        #expect(error.isFatal)
        guard case .damaged = error else {
            Issue.record("a changed byte is damage, not \(error)")
            return
        }
    }

    @Test func anEarlierChangedByteIsFoundByVerifying() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        for turn in 0..<5 { _ = try bench.submit([Fixture.draft(turn * 2), Fixture.draft(turn * 2 + 1)]) }
        try bench.store.close()
        try change(scratch, "UPDATE entries SET bytes = zeroblob(length(bytes)) WHERE at & 0xFFFF = 3")
        let again = try StoreBench(scratch)
        #expect(throws: StorageError.self) { try again.store.verifyLog() }
    }

    @Test func aLogThatEndsBeforeItsStateIsRefused() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit([Fixture.draft(0), Fixture.draft(1)])
        try bench.store.close()
        try change(scratch, "DELETE FROM entries WHERE at & 0xFFFF = 2")
        #expect(throws: StorageError.shortLog(held: 1, told: 2)) { try StoreBench(scratch) }
    }

    @Test func aFailedTurnStoresNothingAndCanBeRepeated() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit([Fixture.draft(0)])
        let outside = try openDirectly(scratch)
        // A row at the address of the second entry makes the whole turn fail.
        try outside.transaction { try $0.execute("INSERT INTO entries(at, bytes) VALUES(\(4 << 40 + 3), x'00')") }
        #expect(throws: StorageError.self) { try bench.submit([Fixture.draft(1), Fixture.draft(2)]) }
        try outside.transaction { try $0.execute("DELETE FROM entries WHERE at = \(4 << 40 + 3)") }
        #expect(try bench.store.readLog(from: 1, maximumBytes: 1 << 20).count == 1)
        #expect(try bench.submit([Fixture.draft(1), Fixture.draft(2)]).count == 2)
        #expect(try bench.store.verifyLog() == 3)
    }

    @Test func theJournalListsOnlyAccessAndControlEntries() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        let access = AccessEntry(officer: "o", action: "record.show", subjects: [], position: 0, block: nil)
        _ = try bench.run([
            .started(nonceSalt: 1, software: "1"), .submit(Ticket(1), [Fixture.draft(0)]), .access(Ticket(2), access),
        ])
        let newest = try bench.store.journal(before: nil, limit: 1)
        #expect(newest.map(\.index) == [3])
        #expect(try bench.store.journal(before: newest.last, limit: 9).map(\.index) == [1])
    }

    @Test func theStoreHasNoTableForAccounts() throws {
        let scratch = try Scratch()
        _ = try StoreBench(scratch)
        let names = try openDirectly(scratch).read { connection in
            let select = try connection.statement("SELECT name FROM sqlite_schema WHERE name LIKE '%account%'")
            var names: [String] = []
            while try select.next() { names.append(select.text(0)) }
            return names
        }
        #expect(names.isEmpty)
    }

    private func change(_ scratch: Scratch, _ text: String) throws {
        let file = try openDirectly(scratch)
        try file.transaction { try $0.execute(text) }
        try file.close()
    }

    /// Opens the store's file directly, to damage it.
    private func openDirectly(_ scratch: Scratch) throws -> DatabaseFile {
        try DatabaseFile(
            path: scratch.file("store.sqlite"), schema: TerritorySchema.schema, owner: Fixture.owner,
            durability: .durable)
    }
}
