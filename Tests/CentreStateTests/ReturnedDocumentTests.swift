import CentreState
import Law
import Records
import Roles
import Testing
import Vault
import Wire

/// Documents that the centre has lost, and that territories bring back.
struct ReturnedDocumentTests {
    private static let given = ConfirmedNumber(Serial(year: 2026, serial: 31))

    @Test func aDocumentThatTwoTerritoriesBringBackIsOneRecordWithItsFormerNumber() throws {
        let centre = try CentreFixture()
        let lost = LogAddress(author: AuthorNumber(1), index: 900)
        for code in ["KZ-75", "KZ-79"] {
            let territory = try centre.seat(code)
            territory.origin = Origin(at: lost, digest: Digest.of(Array(code.utf8)).bytes)
            territory.formerPlaces = [
                FormerPlace(
                    at: lost, seat: 0, provisional: Serial(year: 2026, serial: 1), confirmed: Self.given.number)
            ]
            territory.register(
                "WN-1", "W1",
                [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text("75-1"))]
                    + person(iin: nil, "Әбенова", "Әсел"))
            try centre.send(territory)
        }
        let record = try #require(try centre.store.records.find(Self.given.text))
        #expect(record.documents.count == 2 && record.confirmed == Self.given.number)
        #expect(try centre.store.records.find("centre/2026/WN-1/000001-P")?.anchor == record.anchor)
        let next = try centre.apply([.own([])])
        #expect(
            next.counters.contains(SerialCounter(kind: "WN-1", year: 2026, last: 1)), "no other card gets the number")
        #expect(try centre.store.counts().records == 1)
    }
}
