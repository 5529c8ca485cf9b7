import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import Testing
import Wire

@testable import TerritoryShard

/// Numbers that a document had before it was moved to another log are on papers. A territory finds the document by
/// them.
extension QuarantineMoverTests {
    private static func number(_ serial: UInt32, seat: UInt32 = 1) -> ProvisionalNumber {
        ProvisionalNumber(territory: "KZ-75", kind: "AD-1", number: Serial(year: 2026, serial: serial), seat: seat)
    }

    private static func confirmed(_ serial: UInt32) -> ConfirmedNumber {
        ConfirmedNumber(Serial(year: 2026, serial: serial))
    }

    /// Registers two documents, and lets confirmed numbers arrive for them.
    private func registered(_ scratch: Scratch) throws -> StoreBench {
        var bench = try StoreBench(scratch)
        _ = try bench.submit([Fixture.draft(1), Fixture.draft(2)])
        var turn = TerritoryTurn()
        turn.taken = [.receipts(first: Self.at(4, 1), year: 2026, serials: [51, 52], findings: [])]
        try bench.store.commit(turn)
        return bench
    }

    @Test func aMovedDocumentIsFoundByItsFormerNumbers() throws {
        try registered(scratch).store.close()
        var second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 2, in: second.store)
        let (provisional, confirmed) = (Self.number(2), Self.confirmed(52))
        #expect(try second.store.address(of: provisional) == nil, "the document waits to be moved")
        let moved = try next(second)
        #expect(
            moved.map(\.entry.formerPlaces) == [
                [FormerPlace(at: Self.at(4, 2), seat: 1, provisional: provisional.number, confirmed: confirmed.number)]
            ])
        try move(moved, &second)
        #expect(try second.store.address(of: provisional) == Self.at(9, 1))
        #expect(try second.store.address(of: confirmed) == Self.at(9, 1))
        #expect(try second.store.formerNumbers(of: [Self.at(9, 1)]) == [confirmed.text, provisional.text])
        #expect(try second.store.aside.moved(limit: 9).entries.map(\.number) == [provisional.text])
        // The number that the document has now, and that of a document that stayed, are not touched.
        #expect(try second.store.address(of: Self.number(1, seat: 2)) == Self.at(9, 1))
        #expect(try second.store.address(of: Self.number(1)) == Self.at(4, 1))
        try second.store.close()

        // The second log cannot continue, either.
        var third = try StoreBench(
            scratch, seat: Self.seat(10, 3), formers: [Self.log(4, 1, last: 1), Self.log(9, 2, last: 0)])
        try setAside(after: Self.at(9, 0), last: 1, in: third.store)
        let again = try next(third)
        #expect(again.first?.entry.formerPlaces.map(\.at) == [Self.at(4, 2), Self.at(9, 1)])
        try move(again, &third)
        for number in [provisional, Self.number(1, seat: 2), Self.number(1, seat: 3)] {
            #expect(try third.store.address(of: number) == Self.at(10, 1), "\(number.text)")
        }
        #expect(try third.store.address(of: confirmed) == Self.at(10, 1))
    }

    @Test func anAdoptedDocumentIsFoundByItsFormerNumbers() throws {
        try registered(other).store.close()
        let copy = try StoreBench(other)
        var heir = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 0)])
        #expect(try heir.store.adopt(copy.store, isTrial: false).count == 2)
        let moved = try next(heir)
        #expect(moved.flatMap(\.entry.formerPlaces).map(\.confirmed?.serial) == [51, 52])
        try move(moved, &heir)
        #expect(try heir.store.address(of: Self.number(1)) == Self.at(9, 1))
        #expect(try heir.store.address(of: Self.number(2)) == Self.at(9, 2))
        #expect(try heir.store.address(of: Self.confirmed(52)) == Self.at(9, 2))
    }

    /// The failed node had moved the document from its first log. Its directory has both copies.
    @Test func anAdoptedDocumentNamesThePlacesOfAllItsCopies() throws {
        try registered(other).store.close()
        var failed = try StoreBench(other, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 2, in: failed.store)
        try move(next(failed), &failed)
        var turn = TerritoryTurn()
        turn.taken = [.receipts(first: Self.at(9, 1), year: 2026, serials: [53], findings: [])]
        try failed.store.commit(turn)
        try failed.store.close()
        failed = try StoreBench(other, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])

        let formers = [Self.log(4, 1, last: 0), Self.log(9, 2, last: 0)]
        let heir = try StoreBench(scratch, seat: Self.seat(10, 3), formers: formers)
        _ = try heir.store.adopt(failed.store, isTrial: false)
        let moved = try next(heir).filter { $0.origin.at == Self.at(4, 2) && $0.stands == nil }
        #expect(moved.map { $0.entry.formerPlaces.map(\.at) } == [[Self.at(4, 2), Self.at(9, 1)]])
        #expect(moved.first?.entry.formerPlaces.map(\.confirmed?.serial) == [52, 53])
    }

    @Test func aSecondAdoptionAddsTheConfirmedNumberThatTheFirstLacked() throws {
        try registered(other).store.close()
        let failed = try StoreBench(other)
        let heir = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 0)])
        _ = try heir.store.adopt(failed.store, isTrial: false)
        try heir.store.file.transaction { try $0.execute("UPDATE aside SET confirmed = NULL") }
        #expect(try heir.store.adopt(failed.store, isTrial: false).count == 0)
        let moved = try next(heir).first { $0.origin.at == Self.at(4, 2) }
        #expect(moved?.entry.formerPlaces.map(\.confirmed?.serial) == [52])
    }

    @Test func aStoredShardWithoutFormerNumbersGetsThemAtItsOpening() throws {
        try registered(scratch).store.close()
        var second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        try setAside(after: Self.at(4, 1), last: 2, in: second.store)
        var moved = try next(second)
        for place in moved.indices { moved[place].entry.formerPlaces = [] }
        try move(moved, &second)
        #expect(try second.store.address(of: Self.number(2)) == Self.at(9, 1))

        // The shard as release 3 left it.
        try second.store.close()
        let path = scratch.file("store.sqlite")
        let file = try DatabaseFile(
            path: path, schema: TerritorySchema.schema, owner: Fixture.owner, durability: .durable)
        try file.transaction { connection in
            try connection.execute(
                """
                DROP TABLE former_number; DROP INDEX aside_unread;
                ALTER TABLE aside DROP COLUMN confirmed; ALTER TABLE aside DROP COLUMN seat;
                PRAGMA user_version=10
                """)
        }
        try file.close()
        second = try StoreBench(scratch, seat: Self.seat(9, 2), formers: [Self.log(4, 1, last: 1)])
        #expect(try second.store.address(of: Self.number(2)) == Self.at(9, 1))
        try second.store.close()
        let third = try StoreBench(
            scratch, seat: Self.seat(10, 3), formers: [Self.log(4, 1, last: 1), Self.log(9, 2, last: 0)])
        try setAside(after: Self.at(9, 0), last: 1, in: third.store)
        #expect(try next(third).first?.entry.formerPlaces.map(\.at) == [Self.at(4, 2), Self.at(9, 1)])
    }
}
