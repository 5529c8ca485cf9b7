import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Vault
import Wire

/// Documents of the centre that it has lost, and that territories still hold.
extension QuarantineMoverTests {
    private static let given = ConfirmedNumber(Serial(year: 2026, serial: 31))

    /// Returns a document of the centre as the downlink brings it.
    private static func received(_ number: Int, at index: EntryIndex) -> ShardChange {
        let draft = Fixture.draft(number)
        let document = DocumentEntry(
            act: draft.act, record: draft.record, kind: draft.kind, edition: draft.edition,
            number: Serial(year: 2026, serial: UInt32(number)), sender: draft.sender, document: draft.document,
            writes: draft.writes, blocks: draft.blocks)
        let entry = Entry(stamp: Stamp(bits: index), seen: 0, body: .document(document))
        return .entry(
            AppendedEntry(at: at(1, index), entry: entry, bytes: EntryCodec.encode(entry), indexed: nil), nonceSalt: 7,
            keys: [])
    }

    private static func take(_ changes: [ShardChange], in store: TerritoryStore) throws {
        var turn = TerritoryTurn()
        turn.taken = changes
        try store.commit(turn)
    }

    @Test func aDocumentThatTheCentreHasLostMovesIntoTheLogOfItsTerritory() throws {
        var bench = try StoreBench(scratch)
        _ = try bench.submit([Fixture.draft(0)])
        let held = TransferredRecord(
            opening: Self.at(1, 7), territory: "KZ", seat: 1, kind: "AD-1", provisional: Serial(year: 2026, serial: 2),
            confirmed: Self.given.number)
        try Self.take([Self.received(1, at: 5), Self.received(2, at: 7), .held(held)], in: bench.store)
        try Self.take([.givenUp(after: Self.at(1, 5))], in: bench.store)
        #expect(try bench.store.entry(Self.at(1, 5)) != nil, "the centre still has it")
        #expect(try bench.store.entry(Self.at(1, 7)) == nil)
        // The recovered centre writes another entry at the same place.
        try Self.take([Self.received(4, at: 7)], in: bench.store)
        #expect(try bench.store.address(of: Self.given) == nil, "the document waits")
        try bench.store.close()

        bench = try StoreBench(scratch)
        #expect(bench.role.state.aside == 1)
        let moved = try next(bench)
        #expect(moved.map(\.origin.at) == [Self.at(1, 7)])
        #expect(moved.map(\.entry.stamp) == [Stamp(bits: 7)])
        try move(moved, &bench)
        #expect(try bench.store.address(of: Self.given) == Self.at(4, 2))
        let entry = try EntryCodec.decode(try #require(try bench.store.entry(Self.at(4, 2))?.bytes))
        #expect(entry.formerPlaces.map(\.confirmed) == [Self.given.number], "the centre gives it this number again")
        #expect(try next(bench).isEmpty)
    }
}
