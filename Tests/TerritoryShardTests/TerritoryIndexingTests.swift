import Law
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

/// Tests of completing a territory's index at a start.
struct TerritoryIndexingTests {
    /// The history of a transferred record arrives after newer entries of the same author. The index had written the
    /// newer entries to its file, but the older one was only in memory when the process ended.
    @Test func aStartIndexesAnOlderEntryThatArrivedLate() throws {
        let scratch = try Scratch()
        let bench = try StoreBench(scratch)
        var turn = TerritoryTurn()
        let author = AuthorNumber(9)
        let entries = [10, 3].map { entry(LogAddress(author: author, index: $0)) }
        turn.taken = entries.map { .entry($0, nonceSalt: 0, keys: []) }
        turn.state = bench.role.state
        turn.isDurable = true
        try bench.store.commit(turn)
        let index = try NodeIndex(path: scratch.file("index.sqlite"), owner: Fixture.owner)
        try index.insert([entries[0]])
        let indexing = TerritoryIndexing(
            store: bench.store, index: index, opener: MirrorOpening(),
            blind: BlindIndexKey(Secret(Array(repeating: 5, count: 32))!), catalogue: try Catalogue.embedded())
        try indexing.complete()
        let identities = entries.compactMap { $0.indexed?.identity }
        let known = try index.known(identities)
        #expect(identities.compactMap { known[$0]?.at.index } == [10, 3])
        try index.close()
        try bench.store.close()
    }

    /// Regression: each start read all entries of other authors, and after a new seat the former logs are such entries.
    @Test func aStartAfterAnOrderlyStopReadsNoEntryAgain() throws {
        let scratch = try Scratch()
        let bench = try StoreBench(scratch)
        var turn = TerritoryTurn()
        turn.taken = (1...3).map {
            .entry(entry(LogAddress(author: AuthorNumber(9), index: $0)), nonceSalt: 0, keys: [])
        }
        var state = bench.role.state
        state.downlink = 3
        turn.state = state
        turn.isDurable = true
        try bench.store.commit(turn)
        try bench.store.close()
        #expect(try entriesRead(atAStartIn: scratch) == 3, "the index is new")
        #expect(try entriesRead(atAStartIn: scratch) == 0)
        // The process ended before the index had this position.
        let later = try StoreBench(scratch)
        turn.taken = [.entry(entry(LogAddress(author: AuthorNumber(9), index: 4)), nonceSalt: 0, keys: [])]
        state.downlink = 4
        turn.state = state
        try later.store.commit(turn)
        try later.store.close()
        #expect(try entriesRead(atAStartIn: scratch) == 4)
    }

    @Test func aStartAfterAKillDoesNotReadTheLogsOfEarlierSeats() throws {
        let scratch = try Scratch()
        var seat = Fixture.seat
        (seat.author, seat.seat) = (AuthorNumber(8), 2)
        let bench = try StoreBench(scratch, seat: seat, formers: [FormerLog(author: 4, seat: 1, last: 3, told: 3)])
        var state = bench.role.state
        for place in state.formers.indices { (state.formers[place].held, state.formers[place].local) = (3, 3) }
        (state.awaitsDownlink, state.downlink) = (false, 1)
        var turn = TerritoryTurn()
        turn.taken = (1...3).map { .former(entry(LogAddress(author: AuthorNumber(4), index: $0)), seat: 1) }
        turn.formers = state.formers
        turn.state = state
        turn.isDurable = true
        try bench.store.commit(turn)
        try bench.store.close()
        var left: [EntryIndex] = []
        let read = try entriesRead(atAStartIn: scratch, by: seat) { left.append($0) }
        #expect(read == 3, "the index is new")
        #expect(left.first == 3, "three entries; the downlink has brought none")
        let later = try StoreBench(scratch, seat: seat)
        turn.taken = [.entry(entry(LogAddress(author: AuthorNumber(9), index: 4)), nonceSalt: 0, keys: [])]
        state.downlink = 2
        turn.state = state
        try later.store.commit(turn)
        try later.store.close()
        #expect(try entriesRead(atAStartIn: scratch, by: seat) == 1)
    }

    /// Both copies of a directory registered the card. The process ended before the index had the centre's copy.
    @Test func aStartDuringARestoreIndexesTheCopyThatReplacesAnEntrySetAside() throws {
        let scratch = try Scratch()
        var seat = Fixture.seat
        (seat.author, seat.seat) = (AuthorNumber(8), 2)
        let bench = try StoreBench(scratch, seat: seat, formers: [FormerLog(author: 4, seat: 1, last: 1, told: 1)])
        let returned = entry(LogAddress(author: AuthorNumber(4), index: 1))
        var state = bench.role.state
        for place in state.formers.indices { (state.formers[place].held, state.formers[place].local) = (1, 1) }
        var turn = TerritoryTurn()
        (turn.taken, turn.formers, turn.state) = ([.former(returned, seat: 1)], state.formers, state)
        try bench.store.commit(turn)
        var aside = entry(LogAddress(author: AuthorNumber(4), index: 9))
        let identity = try #require(returned.indexed?.identity)
        aside.indexed?.identity = identity
        let before = try NodeIndex(path: scratch.file("index.sqlite"), owner: Fixture.owner)
        try before.insert([aside])
        try before.close()
        let index = try NodeIndex(path: scratch.file("index.sqlite"), owner: Fixture.owner)
        try TerritoryIndexing(
            store: bench.store, index: index, opener: MirrorOpening(),
            blind: BlindIndexKey(Secret(Array(repeating: 5, count: 32))!), catalogue: try Catalogue.embedded()
        ).complete()
        #expect(try index.known([identity])[identity]?.opening == returned.at)
        try index.close()
        try bench.store.close()
    }

    /// Starts and stops in order.
    private func entriesRead(
        atAStartIn scratch: Scratch, by seat: TerritorySeat = Fixture.seat,
        noting note: @escaping IndexingReport.Note = { _ in }
    ) throws -> Int {
        let store = try StoreBench(scratch, seat: seat).store
        var limits = IndexLimits()
        limits.notedRows = 2
        let index = try TerritoryIndexing.open(
            path: scratch.file("index.sqlite"), owner: Fixture.owner, for: store, limits: limits)
        let count = try TerritoryIndexing(
            store: store, index: index, opener: MirrorOpening(),
            blind: BlindIndexKey(Secret(Array(repeating: 5, count: 32))!), catalogue: try Catalogue.embedded()
        ).complete(note)
        try index.close()
        try store.close()
        return count
    }

    @Test func anIndexThatLacksRowsFindsNothingUntilItIsComplete() throws {
        let scratch = try Scratch()
        let bench = try StoreBench(scratch)
        let came = entry(LogAddress(author: AuthorNumber(9), index: 1))
        var turn = TerritoryTurn()
        turn.taken = [.entry(came, nonceSalt: 0, keys: [])]
        var state = bench.role.state
        state.downlink = 1
        turn.state = state
        turn.isDurable = true
        try bench.store.commit(turn)
        try bench.store.close()
        let store = try StoreBench(scratch).store
        var limits = IndexLimits()
        limits.rowsAtStart = 0
        let index = try TerritoryIndexing.open(
            path: scratch.file("index.sqlite"), owner: Fixture.owner, for: store, limits: limits)
        let indexing = TerritoryIndexing(
            store: store, index: index, opener: MirrorOpening(),
            blind: BlindIndexKey(Secret(Array(repeating: 5, count: 32))!), catalogue: try Catalogue.embedded())
        try indexing.begin()
        let identity = try #require(came.indexed?.identity)
        #expect(throws: StorageError.incompleteIndex(lacks: 1)) { try index.known([identity]) }
        try indexing.complete()
        #expect(index.lacks == 0)
        #expect(try index.known([identity])[identity]?.at == came.at)
        try index.close()
        try store.close()
    }

    /// Regression: the terms were missing until the next start.
    @Test func aReceivedCardIsFoundByItsTermsAtOnce() throws {
        let catalogue = try Catalogue.embedded()
        let blind = BlindIndexKey(Secret(Array(repeating: 5, count: 32))!)
        let kind = try #require(catalogue.newest.kind("CR-2"))
        func write(_ path: String, _ text: String) throws -> Write {
            Write(field: try #require(kind.field(path: path)).number, place: 0, value: .text(text))
        }
        var came = entry(LogAddress(author: AuthorNumber(9), index: 3))
        guard case .document(var document) = came.entry.body else {
            Issue.record("the entry has no document")
            return
        }
        document.kind = "CR-2"
        document.writes = [try write("case_no", "75-1")]
        document.blocks = [
            MirrorOpening.seal([try write("person.iin", "850707100017")], slot: 1, leaf: 1, content: nil)
        ]
        came.entry.body = .document(document)
        #expect(came.indexed?.tokens == [])
        let termed = TerritoryIndexing.withTerms(
            came, salt: 0, opener: MirrorOpening(), blind: blind, catalogue: catalogue)
        let tokens = try #require(termed.indexed?.tokens)
        #expect(tokens.contains(blind.token("CR-2.case_no", "75-1")))
        #expect(tokens.contains(blind.token("iin", "850707100017")))
    }

    private func entry(_ at: LogAddress) -> AppendedEntry {
        let name = RecordName.id(sender: "SUBJ-1", document: "doc-\(at.index)")
        let identity = RecordID(high: name.high, low: name.low)
        let number = Serial(year: 2026, serial: UInt32(at.index))
        let document = DocumentEntry(
            act: .register, record: identity, kind: "CR-1", edition: Day(20_000), number: number, sender: "SUBJ-1",
            document: "doc-\(at.index)", writes: [], blocks: [])
        let entry = Entry(stamp: Stamp(milliseconds: 1_772_521_200_000), seen: 0, body: .document(document))
        let known = KnownDocument(
            at: at, content: nil, record: identity, opening: at, number: number, kind: "CR-1")
        return AppendedEntry(
            at: at, entry: entry, bytes: EntryCodec.encode(entry),
            indexed: AppendedEntry.Indexed(identity: identity, document: known, tokens: []))
    }
}
