import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import Synchronization
import TerritoryShard
import Testing
import Uplink
import Vault
import Wire

/// Tests of moving entries that were set aside: each is moved once, identified by its first address, and its references
/// are rewritten to current addresses.
@Suite struct QuarantineMoverTests {
    let scratch: Scratch
    let other: Scratch

    init() throws {
        (scratch, other) = (try Scratch(), try Scratch())
    }

    static func seat(_ author: UInt32, _ number: UInt32) -> TerritorySeat {
        var seat = Fixture.seat
        (seat.author, seat.seat) = (AuthorNumber(author), number)
        return seat
    }

    static func at(_ author: UInt32, _ index: EntryIndex) -> LogAddress {
        LogAddress(author: AuthorNumber(author), index: index)
    }

    static func log(_ author: UInt32, _ seat: UInt32, last: EntryIndex) -> FormerLog {
        FormerLog(author: author, seat: seat, last: last, told: last)
    }

    /// Returns a correction that replaces a value of an entry.
    private static func correction(_ number: Int, of record: Int, replacing: LogAddress) -> Draft {
        var draft = Fixture.draft(number, act: .correct, of: record)
        draft.writes = [Write(field: 1, place: 0, value: .integer(9), replaces: [Dot(at: replacing, place: 0)])]
        return draft
    }

    func setAside(after common: LogAddress, last: EntryIndex, in store: TerritoryStore) throws {
        var turn = TerritoryTurn()
        turn.taken = [.setAside(after: common, last: last)]
        turn.formers = store.recovered.formers.map { former in
            var former = former
            if former.author == common.author { former.local = common.index }
            return former
        }
        try store.commit(turn)
    }

    /// Returns a block of a look that contains these numbers of records in readable form.
    private static func block(_ terms: String) -> SealedBlock {
        SealedBlock(leaf: 1, slot: 0, rawLength: UInt32(terms.utf8.count), sealed: Array(terms.utf8))
    }

    private static func terms(of access: AccessEntry) -> String? {
        access.block.map { String(decoding: $0.sealed, as: UTF8.self) }
    }

    func next(_ bench: StoreBench) throws -> [MovedEntry] {
        let blind = BlindIndexKey(try #require(Secret([UInt8](repeating: 5, count: 32))))
        let catalogue = try Catalogue.embedded()
        let moving = QuarantineMover(
            store: bench.store, blind: blind, catalogue: { catalogue }
        ) { entry, _, _ in
            guard case .access(let access) = entry.body, let text = Self.terms(of: access) else { return [] }
            return [(0, BlockPlain(writes: [Write(field: AuditedReadCounts.termsField, place: 0, value: .text(text))]))]
        } seal: { plain, _, _ throws(StorageError) in
            guard case .text(let text)? = plain.writes.first?.value else {
                throw .failed(file: "none", code: 0, message: "no document here has a block")
            }
            return Self.block(text)
        }
        guard case .moved(_, let entries)? = try moving.next(after: bench.role.state.last) else { return [] }
        return entries
    }

    func move(_ entries: [MovedEntry], _ bench: inout StoreBench) throws {
        _ = try bench.run([.moved(first: bench.role.state.last + 1, entries)])
    }

    @Test func anEntryThatDoesNotOpenStaysAsideWithItsCorrectionUntilItOpens() throws {
        var first = try StoreBench(scratch)
        let correction = Self.correction(2, of: 1, replacing: Self.at(4, 2))
        _ = try first.submit([Fixture.draft(0), Fixture.draft(1), correction, Fixture.draft(3)])
        try first.store.close()
        var bench = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 4, in: bench.store)
        let opens = Mutex(false)
        let catalogue = try Catalogue.embedded()
        let moving = QuarantineMover(
            store: bench.store, blind: BlindIndexKey(try #require(Secret([UInt8](repeating: 5, count: 32)))),
            catalogue: { catalogue }, damage: { _, _, _ in .missingKey },
            open: { _, at, _ in
                opens.withLock { $0 } || at.index != 2 ? [(slot: UInt16(0), plain: BlockPlain(writes: []))] : []
            },
            seal: { _, _, _ in Self.block("sealed again") })
        func moveNext() throws -> [EntryIndex]? {
            guard case .moved(_, let entries)? = try moving.next(after: bench.role.state.last) else { return nil }
            try move(entries, &bench)
            return entries.map { $0.origin.at.index }
        }
        #expect(try moveNext() == [4] && moveNext() == [] && moveNext() == [])
        #expect(moving.unread.examples == [2, 3].map { "entry \($0) of author 4: its key is missing" })
        opens.withLock { $0 = true }
        #expect(try moveNext() == [2, 3] && moveNext() == nil && moving.unread.count == 0)
    }

    @Test func anEntryMovedTwiceKeepsItsFirstAddress() throws {
        var first = try StoreBench(scratch)
        _ = try first.submit([Fixture.draft(0), Fixture.draft(1)])
        try first.store.close()
        var second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 2, in: second.store)
        let origin = try #require(try next(second).first).origin
        #expect(origin.at == Self.at(4, 2))
        try move(next(second), &second)
        try second.store.close()

        let third = try StoreBench(
            scratch, seat: Self.seat(10, 3), formers: [Self.log(4, 1, last: 1), Self.log(9, 2, last: 0)])
        try setAside(after: Self.at(9, 0), last: 1, in: third.store)
        let again = try #require(try next(third).first)
        #expect(again.origin == origin, "not the address to which it was moved before")
        #expect(again.stands == nil, "no log holds it, because that address was set aside")
        // Another copy of the directory had moved the entry, too, and had sent it. It returns with that copy's log.
        guard case .document(let document) = again.entry.body else {
            Issue.record("the entry is no document")
            return
        }
        var back = TerritoryTurn()
        let entry = Entry(stamp: again.entry.stamp, seen: 0, body: .document(document), origin: origin)
        let appended = AppendedEntry(at: Self.at(9, 1), entry: entry, bytes: EntryCodec.encode(entry), indexed: nil)
        back.taken = [.former(appended, seat: 2)]
        try third.store.commit(back)
        #expect(try next(third).map(\.stands) == [Self.at(9, 1)], "each origin is stored once")
    }

    @Test func aMovedLookNamesTheNewNumbersOfMovedDocuments() throws {
        func number(at address: LogAddress, seat: UInt32, in store: TerritoryStore) throws -> String {
            let bytes = try #require(try store.entry(address)?.bytes)
            guard case .document(let document) = try EntryCodec.decode(bytes).body else { return "no document" }
            return ProvisionalNumber(
                territory: "KZ-75", kind: document.kind, number: document.number, seat: seat
            ).text
        }
        var first = try StoreBench(scratch)
        _ = try first.submit([Fixture.draft(0), Fixture.draft(1)])
        let kept = try number(at: Self.at(4, 1), seat: 1, in: first.store)
        let old = try number(at: Self.at(4, 2), seat: 1, in: first.store)
        let look = AccessEntry(
            officer: "o", action: "record.show", subjects: [], position: 0, block: Self.block("\(kept) \(old)"))
        _ = try first.run([.access(Ticket(2), look)])
        let last = first.role.state.last
        try first.store.close()

        var second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        _ = try second.submit([Fixture.draft(4)])
        try setAside(after: Self.at(4, 1), last: last, in: second.store)
        let document = try next(second)
        #expect(document.map(\.origin.at) == [Self.at(4, 2)], "the look waits until the document has its new number")
        try move(document, &second)
        let new = try number(at: Self.at(9, 2), seat: 2, in: second.store)
        #expect(new.hasSuffix("000002-P2"))
        guard case .access(let moved)? = try next(second).first?.entry.body else {
            Issue.record("the look should be next")
            return
        }
        #expect(Self.terms(of: moved) == "\(kept) \(new)")
    }

    /// At the centre, the old number can belong to a card about another person.
    @Test func aMovedCardNamesTheNewNumberOfAMovedOneAndNoCorrectionOvertakesIt() throws {
        let edition = try Catalogue.embedded().newest
        let field = try #require(edition.kind("CR-2")?.field(path: "offence")).number
        func number(_ index: EntryIndex, of author: UInt32, seat: UInt32, in store: TerritoryStore) throws -> Value? {
            let bytes = try #require(try store.entry(Self.at(author, index))?.bytes)
            guard case .document(let own) = try EntryCodec.decode(bytes).body else { return nil }
            return .text(ProvisionalNumber(territory: "KZ-75", kind: own.kind, number: own.number, seat: seat).text)
        }
        var first = try StoreBench(scratch)
        _ = try first.submit([Fixture.draft(0), Fixture.draft(3)])
        var naming = Fixture.draft(1)
        (naming.kind, naming.edition) = ("CR-2", edition.from)
        naming.writes = [Write(field: field, place: 0, value: try number(2, of: 4, seat: 1, in: first.store))]
        _ = try first.submit([naming])
        var correction = Self.correction(2, of: 1, replacing: Self.at(4, 3))
        (correction.kind, correction.edition) = (naming.kind, naming.edition)
        _ = try first.submit([correction])
        try first.store.close()

        var second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 4, in: second.store)
        let named = try next(second)
        #expect(named.map(\.origin.at.index) == [2])
        try move(named, &second)
        let rest = try next(second)
        #expect(rest.map(\.origin.at.index) == [3, 4])
        guard case .document(let moved)? = rest.first?.entry.body else {
            Issue.record("the moved entry is no document")
            return
        }
        #expect(try moved.writes.map(\.value) == [number(1, of: 9, seat: 2, in: second.store)])
    }

    @Test func anAdoptedEntryRefersToTheNewAddressOfAMovedOne() throws {
        var own = try StoreBench(scratch)
        var copy = try StoreBench(other)
        for number in [0, 1] {
            _ = try own.submit([Fixture.draft(number)])
            _ = try copy.submit([Fixture.draft(number)])
        }
        #expect(own.role.state.digest == copy.role.state.digest, "two copies of one log")
        _ = try copy.submit([Self.correction(4, of: 1, replacing: Self.at(4, 2))])
        try own.store.close()
        try copy.store.close()
        copy = try StoreBench(other)

        var restored = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 2, in: restored.store)
        try move(next(restored), &restored)
        #expect(try restored.store.adopt(copy.store, isTrial: true).count == 1)
        #expect(try restored.store.adopt(copy.store, isTrial: false).count == 1)
        let moved = try next(restored)
        guard moved.count == 1, case .document(let document) = moved[0].entry.body else {
            Issue.record("only the correction should be left: \(moved)")
            return
        }
        #expect(document.writes.flatMap(\.replaces) == [Dot(at: Self.at(9, 1), place: 0)])
    }

    /// The centre has lost the second seat, and the last entry of the first one. Regression: corrections under the
    /// second seat still named that entry by its old address, so they replaced nothing.
    ///
    /// - Parameter isAdoptedTwice: true if another node adopted the directory first and never started.
    @Test(arguments: [false, true])
    func anAdoptedCorrectionRefersToTheNewAddressOfAnEntryOfAnEarlierSeat(isAdoptedTwice: Bool) throws {
        var lost = try StoreBench(other)
        _ = try lost.submit([Fixture.draft(0), Fixture.draft(1)])
        let known = lost.index
        try lost.store.close()
        lost = try StoreBench(other, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 2)])
        lost.index = known
        for number in [0, 1] {
            let replaced = Self.at(4, EntryIndex(number + 1))
            _ = try lost.submit([Self.correction(number + 3, of: number, replacing: replaced)])
        }
        #expect(lost.role.state.last == 2)
        let kept = try #require(try lost.store.entry(Self.at(4, 1))?.bytes)
        try lost.store.close()
        lost = try StoreBench(other, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 2)])
        let first = try Scratch()
        defer { withExtendedLifetime(first) {} }
        if isAdoptedTwice {
            let unused = try StoreBench(first, seat: Self.seat(70, 10))
            #expect(try unused.store.adopt(lost.store, isTrial: false).count == 4)
            try lost.store.close()
            lost = unused
        }

        let heir = try StoreBench(scratch, seat: Self.seat(71, 11), formers: [Self.log(4, 1, last: 1)])
        #expect(try heir.store.adopt(lost.store, isTrial: false).count == 4)
        var back = TerritoryTurn()
        let entry = AppendedEntry(at: Self.at(4, 1), entry: try EntryCodec.decode(kept), bytes: kept, indexed: nil)
        back.taken = [.former(entry, seat: 1)]
        try heir.store.commit(back)
        let moved = try next(heir)
        #expect(moved.map(\.stands) == [Self.at(4, 1), nil, nil, nil])
        let replaced = moved.flatMap { entry -> [Dot] in
            if case .document(let document) = entry.entry.body { document.writes.flatMap(\.replaces) } else { [] }
        }
        #expect(replaced == [Dot(at: Self.at(4, 1), place: 0), Dot(at: Self.at(71, 1), place: 0)])
    }

    @Test func formerLogsAndWaitingEntriesOfACopyAreAdopted() throws {
        var own = try StoreBench(scratch)
        var copy = try StoreBench(other)
        _ = try own.submit([Fixture.draft(0)])
        for number in [0, 1, 2] { _ = try copy.submit([Fixture.draft(number)]) }
        try own.store.close()
        try copy.store.close()
        // The copy received a new seat, wrote an entry, and was fenced before its former log returned.
        copy = try StoreBench(other, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        _ = try copy.submit([Fixture.draft(5)])
        try copy.store.close()
        copy = try StoreBench(other, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        let formers = [Self.log(4, 1, last: 1), Self.log(9, 2, last: 0)]
        let host = try StoreBench(scratch, seat: Self.seat(10, 3), formers: formers)
        #expect(try host.store.adopt(copy.store, isTrial: true).count == 3)
        // Second case: the former log returned, but the entries that were set aside were not moved yet.
        try setAside(after: Self.at(4, 1), last: 3, in: copy.store)
        try copy.store.close()
        copy = try StoreBench(other, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        #expect(try host.store.adopt(copy.store, isTrial: false).count == 3)
        #expect(try host.store.adopt(copy.store, isTrial: false).count == 0, "again changes nothing")
        #expect(try next(host).map(\.origin.at) == [Self.at(4, 2), Self.at(4, 3), Self.at(9, 1)])
    }

    /// A waiting entry needs its old key. Another copy of its log can have used the same key number for destroyed data.
    @Test func noKeyIsDeletedWhileAnEntryWaits() throws {
        var first = try StoreBench(scratch)
        _ = try first.submit([Fixture.draft(0), Fixture.draft(1)])
        try first.store.close()
        var second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 2, in: second.store)
        let waiting = try next(second)
        guard case .document(let document)? = waiting.first?.entry.body else {
            Issue.record("no document waits")
            return
        }
        let index = try NodeIndex(path: scratch.file("index.sqlite"), owner: Fixture.owner)
        let parts = [PersonalAct.Part(record: document.record, slot: 0)]
        #expect(try DestroyedBlocks(in: second.store, index).keys(of: parts) == nil)
        try move(waiting, &second)
        let leaf = try #require(Fixture.draft(1).blocks.first).leaf
        #expect(try DestroyedBlocks(in: second.store, index).keys(of: parts) == [4: [leaf]], "of the old copy")
        try index.close()
    }

    /// A restored machine writes its start where the centre has a document. Its next document uses the same key number.
    @Test func aDocumentInPlaceOfAStartThatWasSetAsideKeepsItsKey() throws {
        var centre = try StoreBench(other)
        var document = Fixture.draft(2)
        document.blocks = Fixture.draft(1).blocks
        _ = try centre.submit([Fixture.draft(0), document])
        let kept = try #require(try centre.store.entry(Self.at(4, 2))?.bytes)

        var first = try StoreBench(scratch)
        _ = try first.submit([Fixture.draft(0)])
        _ = try first.run([.started(nonceSalt: 99, software: "1")])
        _ = try first.submit([Fixture.draft(1)])
        #expect(first.role.state.last == 3)
        try first.store.close()
        var second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 2)])
        try setAside(after: Self.at(4, 1), last: 3, in: second.store)
        var back = TerritoryTurn()
        let entry = AppendedEntry(at: Self.at(4, 2), entry: try EntryCodec.decode(kept), bytes: kept, indexed: nil)
        back.taken = [.former(entry, seat: 1)]
        try second.store.commit(back)
        let waiting = try next(second)
        #expect(waiting.count == 2)
        try move(waiting, &second)

        let index = try NodeIndex(path: scratch.file("index.sqlite"), owner: Fixture.owner)
        let parts = [PersonalAct.Part(record: Fixture.identity(1), slot: 0)]
        #expect(try DestroyedBlocks(in: second.store, index).keys(of: parts) == [:])
        try index.close()
    }

    @Test func documentsWhoseIndexedAddressHoldsAnotherAreFound() throws {
        var bench = try StoreBench(scratch)
        _ = try bench.submit([Fixture.draft(0), Fixture.draft(1)])
        var known: [RecordID: KnownDocument] = [:]
        for (place, number) in [0, 1].enumerated() {
            let bytes = try #require(try bench.store.entry(Self.at(4, EntryIndex(place + 1)))?.bytes)
            guard case .document(let document) = try EntryCodec.decode(bytes).body else { continue }
            let name = RecordName.id(sender: document.sender, document: document.document)
            known[RecordID(high: name.high, low: name.low)] = bench.index[Fixture.identity(number)]
        }
        #expect(known.count == 2)
        #expect(try bench.store.aside.displaced(among: known).isEmpty)
        let identities = known.keys.sorted()
        (known[identities[0]], known[identities[1]]) = (known[identities[1]], known[identities[0]])
        #expect(try bench.store.aside.displaced(among: known) == Set(identities))
    }
}
