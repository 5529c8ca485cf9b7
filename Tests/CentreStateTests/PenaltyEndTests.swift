import Accounts
import CentreState
import Law
import Storage
import Testing

/// The stored entry of a fine follows its payment. The fixture's day is 2026-03-03.
struct PenaltyEndTests {
    private static let person = StatedPerson("Ахметов Ержан", birth: "1985-07-07", iin: "850707100017")
    private static let fine = StoryCard("AD-1", "A1", person, ["outcome": "FINE", "in_force": "2025-01-10"])

    private func expect(_ centre: StoryCentre, _ state: String, until: String?) throws {
        let (accounts, entry) = (centre.fixture.store.accounts, try centre.entry("6", of: "A1"))
        #expect(entry.until?.text == until)
        #expect(try accounts.list(type: "6", state: state, limit: 9).count == 1)
        #expect(try accounts.openCounts()["6"] ?? 0 == (state == "PENALTY" ? 1 : 0))
        #expect(try centre.fixture.store.check.accounts().differences == [])
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aLateCorrectedOrCancelledPaymentMovesTheLastDay(order: StoryCentre.Order) throws {
        let paid = ["decision_ref": "MVD/A1", "state": "PAID", "due": "2025-03-10", "paid": "2025-03-03"]
        let centre = try StoryCentre(order, [Self.fine, StoryCard("AD-2", "P1", Self.person, paid)])
        try expect(centre, "PENALTY", until: "2026-03-03")
        try centre.pass(days: 1)
        try expect(centre, "TERM-END", until: "2026-03-03")
        try centre.correct("P1", "paid", to: "2025-03-06")
        try expect(centre, "PENALTY", until: "2026-03-06")
        try centre.cancel("P1")
        try expect(centre, "PENALTY", until: nil)
    }

    @Test(arguments: StoryCentre.Order.allCases)
    func aCollectedFineCountsFromTheEndOfItsEnforcement(order: StoryCentre.Order) throws {
        let debt = ["decision_ref": "MVD/A1", "document_kind": "ADM", "enforcement_no": "7", "opened": "2025-02-17"]
        let paid = ["enforcement_ref": "MVD/D1", "enforcement_no": "7", "end_ground": "PAID", "date": "2025-03-02"]
        let centre = try StoryCentre(
            order, [Self.fine, StoryCard("ED-1", "D1", Self.person, debt), StoryCard("ED-2", "D2", nil, paid)])
        try expect(centre, "TERM-END", until: "2026-03-02")
        try centre.cancel("D2")
        try expect(centre, "PENALTY", until: nil)
    }
}
