import Law
import Records
import Storage
import StoreBase
import StoreFixtures
import Testing
import Uplink
import Vault
import Wire

@testable import Roles
@testable import TerritoryShard

/// Entries of a partner that arrive before or after the data that they need.
struct LateCopyTests {
    private static let partner = AuthorNumber(9)
    private let blind = BlindIndexKey(Secret(Array(repeating: 5, count: 32))!)

    /// Opener of a node that lacks the partner's keys.
    private struct Keyless: BlockDecryptor {
        func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] { [] }
        func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? { nil }
        func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? { nil }
        func learn(_ catalogue: Catalogue) {}
    }

    private func id(_ document: String) -> RecordID {
        let name = RecordName.id(sender: "SUBJ-1", document: document)
        return RecordID(high: name.high, low: name.low)
    }

    /// Returns the opening of the record `a`, or its correction `b` as it arrives before the opening.
    private func entry(_ name: String, at: LogAddress) -> AppendedEntry {
        let number = Serial(year: 2026, serial: UInt32(at.index))
        let document = DocumentEntry(
            act: name == "a" ? .register : .correct, record: id("a"), kind: "CR-1", edition: Day(20_500),
            number: number,
            sender: "SUBJ-1", document: name, writes: [],
            blocks: [MirrorOpening.seal([], slot: 0, leaf: at.index, content: Digest.of([1]))])
        let entry = Entry(stamp: Stamp(milliseconds: 1_772_521_200_000), seen: 0, body: .document(document))
        let known = KnownDocument(at: at, content: nil, record: id("a"), opening: at, number: number, kind: "CR-1")
        return AppendedEntry(
            at: at, entry: entry, bytes: EntryCodec.encode(entry),
            indexed: name == "a" ? AppendedEntry.Indexed(identity: id("a"), document: known, tokens: []) : nil)
    }

    private var opening: AppendedEntry { entry("a", at: LogAddress(author: Self.partner, index: 1)) }

    /// Commits a turn that leaves a copy with these entries.
    private func commit(_ changes: [ShardChange], copy: [AppendedEntry], to store: TerritoryStore) throws {
        var chain = LogChain.genesis(cluster: Fixture.seat.cluster, author: Self.partner.number)
        for entry in copy { chain.extend(entry.bytes) }
        var log = LogCopyProgress(
            author: Self.partner, seat: 2, held: chain.index, digest: chain.digest, local: chain.index, goal: 0, told: 0
        )
        log.kind = .partner
        var (turn, state) = (TerritoryTurn(), store.recovered)
        (state.formers, state.downlink) = ([log], 1)
        (turn.taken, turn.formers, turn.state) = (changes, [log], state)
        try store.commit(turn)
    }

    private func indexing(
        _ store: TerritoryStore, _ index: NodeIndex, _ opener: any BlockDecryptor
    ) throws -> TerritoryIndexing {
        TerritoryIndexing(store: store, index: index, opener: opener, blind: blind, catalogue: try Catalogue.embedded())
    }

    @Test func aCorrectionOfTheCentreJoinsItsRecordWhenThePartnersOpeningArrives() throws {
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        let index = try TerritoryIndexing.open(path: scratch.file("index.sqlite"), owner: Fixture.owner, for: store)
        let correction = entry("b", at: LogAddress(author: .centre, index: 5))
        try commit([.entry(correction, nonceSalt: 0, keys: [])], copy: [], to: store)
        try commit([.former(opening, seat: 2)], copy: [opening], to: store)
        try index.insert([opening])
        try indexing(store, index, MirrorOpening()).follow([opening])
        #expect(try store.record(opening: opening.at).map(\.at).sorted() == [correction.at, opening.at])
        #expect(try index.known([id("b")])[id("b")]?.opening == opening.at)
        try index.close()
        try store.close()
    }

    @Test(arguments: [false, true])
    func aRebuiltIndexKeepsTheFirstOwnCopyOfAnotherTerritorysCard(isPartnerFirst: Bool) throws {
        let scratch = try Scratch()
        var store = try StoreBench(scratch).store
        let foreign = entry("a", at: LogAddress(author: AuthorNumber(20), index: 4))
        var (own, copy) = (entry("a", at: LogAddress(author: store.seat.author, index: 1)), opening)
        var first = try #require((isPartnerFirst ? copy : own).indexed)
        first.document.opening = foreign.at
        (own.indexed, copy.indexed) = (first, first)
        try commit([.entry(foreign, nonceSalt: 0, keys: []), .former(copy, seat: 2)], copy: [copy], to: store)
        var (turn, state) = (TerritoryTurn(), store.recovered)
        var chain = LogChain.genesis(cluster: Fixture.seat.cluster, author: store.seat.author.number)
        chain.extend(own.bytes)
        (state.last, state.digest, state.downlink) = (1, chain.digest, 1)
        (turn.appended, turn.state) = ([own], state)
        try store.commit(turn)
        try store.close()
        store = try StoreBench(scratch).store
        let index = try TerritoryIndexing.open(path: scratch.file("index.sqlite"), owner: Fixture.owner, for: store)
        try indexing(store, index, MirrorOpening()).complete()
        #expect(try index.known([id("a")])[id("a")]?.at == first.document.at)
        try index.close()
        try store.close()
    }

    @Test func aDocumentThatWasCopiedBeforeItsKeyIsIndexedAtTheNextStart() throws {
        let scratch = try Scratch()
        for hasKey in [false, true] {
            let store = try StoreBench(scratch).store
            let index = try TerritoryIndexing.open(path: scratch.file("index.sqlite"), owner: Fixture.owner, for: store)
            if hasKey {
                #expect(try indexing(store, index, MirrorOpening()).complete() == 0, "no entry is new to the index")
            } else {
                try commit([.former(opening, seat: 2)], copy: [opening], to: store)
                try index.insert([opening])
                try index.cover(downlink: 1)
                try indexing(store, index, Keyless()).follow([opening])
            }
            #expect(try (index.known([id("a")])[id("a")]?.content != nil) == hasKey)
            try index.close()
            try store.close()
        }
    }

    @Test(arguments: [false, true])
    func anEntryThatIsSetAsideTwiceWaitsAgainUnlessItIsInAnotherLog(isInAnotherLog: Bool) throws {
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        let cut = ShardChange.setAside(after: LogAddress(author: Self.partner, index: 0), last: 1)
        try commit([.former(opening, seat: 2)], copy: [opening], to: store)
        try commit([cut], copy: [], to: store)
        try commit([.former(opening, seat: 2)], copy: [opening], to: store)
        let row = try #require(try store.aside.next(limit: 2).first).row
        let address = isInAnotherLog ? LogAddress(author: store.seat.author, index: 1) : opening.at
        var turn = TerritoryTurn()
        (turn.moved, turn.state) = ([MovedRow(row: row, to: address)], store.recovered)
        try store.commit(turn)
        #expect(try store.aside.next(limit: 2).isEmpty)
        try commit([cut], copy: [], to: store)
        #expect(try store.aside.next(limit: 2).map(\.at) == (isInAnotherLog ? [] : [opening.at]))
        try store.close()
    }

    @Test func anEntryOfAnotherBranchIsSetAsideWithoutTheNumberOfTheCentresEntry() throws {
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        let receipt = ShardChange.receipts(first: opening.at, year: 2026, serials: [51], findings: [])
        try commit([receipt, .former(opening, seat: 2)], copy: [opening], to: store)
        try commit([.setAside(after: LogAddress(author: Self.partner, index: 0), last: 1)], copy: [], to: store)
        #expect(try store.aside.next(limit: 5).map(\.confirmed) == [nil])
        #expect(try store.told(of: Self.partner, after: 0).map(\.through) == [1], "the receipt stays")
        try store.close()
    }
}
