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

/// Tests of the links from a record's entries to its opening. They must not depend on the order in which a restored
/// shard receives the entries.
@Suite struct LinkingTests {
    private let scratch: Scratch
    private let store: TerritoryStore
    private let record = Fixture.identity(7)

    init() throws {
        scratch = try Scratch()
        store = try Self.open(scratch)
    }

    private static func open(_ scratch: Scratch) throws -> TerritoryStore {
        var seat = Fixture.seat
        (seat.author, seat.seat) = (AuthorNumber(9), 2)
        return try StoreBench(scratch, seat: seat, formers: [FormerLog(author: 4, seat: 1, last: 1, told: 3)]).store
    }

    private static func at(_ author: UInt32, _ index: EntryIndex) -> LogAddress {
        LogAddress(author: AuthorNumber(author), index: index)
    }

    /// Returns an entry of the record.
    ///
    /// - Parameter opening: opening of the record according to the index. Nil if the index does not know the record.
    private func entry(_ act: DocumentAct, at: LogAddress, opening: LogAddress? = nil) -> AppendedEntry {
        let number = Serial(year: 2026, serial: UInt32(at.index))
        let document = DocumentEntry(
            act: act, record: record, kind: "AD-1", edition: Day(20_000), number: number, sender: "SUBJ-1",
            document: "\(act)", writes: [], blocks: [])
        let entry = Entry(stamp: Stamp(bits: 5), seen: 0, body: .document(document))
        let indexed = opening.map { opening in
            AppendedEntry.Indexed(
                identity: record,
                document: KnownDocument(
                    at: at, content: nil, record: record, opening: opening, number: number,
                    kind: "AD-1"),
                tokens: [])
        }
        return AppendedEntry(at: at, entry: entry, bytes: EntryCodec.encode(entry), indexed: indexed)
    }

    private func take(_ items: ShardChange..., at restarted: TerritoryStore? = nil) throws {
        var turn = TerritoryTurn()
        turn.taken = items
        try (restarted ?? store).commit(turn)
    }

    /// Another territory opened the record and transferred it. Its opening arrives with the downlink, after the former
    /// logs.
    @Test func aRestoredCorrectionIsLinkedWhenItsRecordArrives() throws {
        let (opening, correction) = (Self.at(7, 3), Self.at(4, 1))
        try take(.former(entry(.correct, at: correction), seat: 1))
        #expect(try store.opening(of: correction) == correction, "its record has not arrived")
        try take(.entry(entry(.register, at: opening, opening: opening), nonceSalt: 1, keys: []))
        #expect(try store.record(opening: opening).map(\.at) == [opening, correction])
        #expect(try store.opening(of: correction) == opening)
    }

    @Test func aRestoredCorrectionIsLinkedWhenItsRecordArrivesAfterARestart() throws {
        let (opening, correction) = (Self.at(7, 3), Self.at(4, 1))
        try take(.former(entry(.correct, at: correction), seat: 1))
        try store.close()
        let restarted = try Self.open(scratch)
        try take(.entry(entry(.register, at: opening, opening: opening), nonceSalt: 1, keys: []), at: restarted)
        #expect(try restarted.opening(of: correction) == opening)
    }

    /// The same document arrived from another territory, too. The own copy was set aside.
    @Test func aRestoredCopyIsLinkedToTheOpeningOfAnotherTerritory() throws {
        let (opening, own, next) = (Self.at(7, 3), Self.at(4, 1), Self.at(4, 2))
        try take(
            .entry(entry(.register, at: opening, opening: opening), nonceSalt: 1, keys: []),
            .former(entry(.register, at: own, opening: opening), seat: 1))
        // The index still has the old address, so it names the next entry as the opening.
        try take(
            .setAside(after: Self.at(4, 0), last: 1), .former(entry(.register, at: next, opening: next), seat: 1))
        #expect(try store.record(opening: opening).map(\.at) == [opening, next])
    }

    /// The record was first opened here, and entries of others were linked to that opening.
    @Test func theEntriesLeftAfterALostOpeningStayOneRecord() throws {
        let (early, own, other, correction) = (Self.at(4, 1), Self.at(4, 2), Self.at(7, 3), Self.at(1, 5))
        try take(
            .former(entry(.correct, at: early), seat: 1),
            .former(entry(.register, at: own, opening: own), seat: 1),
            .entry(entry(.register, at: other, opening: own), nonceSalt: 1, keys: []),
            .entry(entry(.correct, at: correction, opening: own), nonceSalt: 1, keys: []))
        try take(.setAside(after: early, last: 2))
        #expect(try store.record(opening: other).map(\.at) == [other, correction, early])
        #expect(try store.record(opening: own).isEmpty)
        // Another document now has this address.
        try take(.former(entry(.register, at: own, opening: own), seat: 1))
        #expect(try store.record(opening: other).map(\.at) == [other, correction, early, own])
    }

    @Test func aCorrectionWaitsForARecordThatWasSetAside() throws {
        let (own, correction) = (Self.at(4, 1), Self.at(1, 5))
        try take(
            .former(entry(.register, at: own, opening: own), seat: 1),
            .entry(entry(.correct, at: correction, opening: own), nonceSalt: 1, keys: []))
        try take(.setAside(after: Self.at(4, 0), last: 1))
        #expect(try store.opening(of: correction) == correction)
        let moved = Self.at(7, 3)
        try take(.entry(entry(.register, at: moved, opening: moved), nonceSalt: 1, keys: []))
        #expect(try store.record(opening: moved).map(\.at) == [moved, correction])
    }
}
