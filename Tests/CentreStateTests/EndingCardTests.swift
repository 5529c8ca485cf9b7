import CentreState
import Law
import Storage
import Testing

/// Cards that are valid until a day.
struct EndingCardTests {
    /// The day of the fixture's clock.
    private static let today = Day(year: 2026, month: 3, day: 3)

    @Test func aConfirmedCardIsListedAroundItsLastDayUntilOfficersEndIt() throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        let last = Self.today.adding(days: 20)
        for (document, state) in [("S1", "AE"), ("S2", "TR")] {
            territory.register(
                "XS-1", document,
                [("state", .text(state)), ("status", .text("PROTECTS")), ("valid_to", .day(last))])
        }
        func decide(_ document: String, _ outcome: String, after seen: String) throws {
            territory.register(
                "XS-2", document, sender: "KZ-75",
                [
                    ("entry_ref", .text("MVD/S1")), ("outcome", .text(outcome)), ("doc_date", .day(Self.today)),
                    ("seen", .text(seen)),
                ])
            try fixture.send(territory)
        }
        func ending(from first: Int, to end: Int) throws -> [CentreProceedings.Ending] {
            try fixture.store.proceedings.ending(
                in: last.adding(days: first)...last.adding(days: end), by: fixture.catalogue.edition(on: Self.today))
        }
        try fixture.send(territory)
        #expect(try ending(from: 0, to: 0).isEmpty, "nobody has confirmed the cards")
        try decide("D1", "CONFIRMED", after: "MVD/S1")
        let found = try ending(from: -30, to: 30)
        #expect(found.map(\.kind) == ["XS-1"] && found.map(\.sender) == ["MVD"] && found.map(\.last) == [last])
        #expect(try ending(from: 0, to: 0) == found)
        #expect(try ending(from: 1, to: 30).isEmpty)
        #expect(try ending(from: -30, to: -1).isEmpty)
        try decide("D2", "ENDED", after: "KZ-75/D1")
        #expect(try ending(from: -30, to: 30).isEmpty)
    }
}
