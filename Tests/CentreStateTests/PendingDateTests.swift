import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// A date counts when it has arrived. The fixture's day is 2026-03-03.
struct PendingDateTests {
    private static let person = StatedPerson("Ахметов Ержан", birth: "1985-07-07", iin: "850707100017")

    private func states(_ type: String, _ centre: StoryCentre) throws -> [String] {
        #expect(try centre.fixture.store.check.accounts().holds)
        return try centre.fixture.store.accounts.list(type: type, limit: 9).map(\.state)
    }

    @Test func aStateBeginsAndEndsOnItsDayWithoutAFurtherCard() throws {
        let (person, day, next) = (Self.person, "2026-03-05", "2026-03-06")
        let verdict = ["case_no": "75-1", "outcome": "CONV", "court.act_date": "2026-03-02", "court.in_force": day]
        let centre = try StoryCentre(
            .asWritten,
            [
                .suspect("P1", person), StoryCard("CT-1", "V1", person, verdict), .search("W1", person),
                .end("E1", of: "W1", "DETAINED", on: day),
                StoryCard("AD-1", "A1", person, ["outcome": "FINE", "in_force": day]),
                StoryCard("CV-1", "I1", person, ["capacity": "INCAP", "court.in_force": day]),
                StoryCard("DS-1", "O1", person, ["order_date": day, "annulled.on": next]),
            ])
        for expected in [
            "SUSP WANTED", "SUSP WANTED", "CONV DETAINED PENALTY INCAP ORDER", "CONV DETAINED PENALTY INCAP ANNULLED",
        ] {
            let found = try ["1", "3", "6", "7", "11-1"].flatMap { try states($0, centre) }.joined(separator: " ")
            #expect(found == expected)
            try centre.pass(days: 1)
        }
    }

    @Test func aVerdictWaitsAgainWhenAWrongClockIsCorrected() throws {
        let centre = try StoryCentre(.asWritten, [.verdict("V1", Self.person, "FINE", on: "2026-03-20")])
        let now = centre.fixture.leaderMilliseconds
        try centre.pass(days: 30)
        #expect(try states("1", centre) == ["CONV"])
        centre.fixture.leaderMilliseconds = now
        try centre.pass(days: 1)
        try centre.fixture.finishDeferredWork()
        #expect(try states("1", centre) == [])
    }

    @Test func aNoticeThatBeginsLaterIsShownWithARemark() throws {
        let centre = try StoryCentre(.asWritten, [.search("W1", Self.person, from: "2026-03-04")])
        #expect(try centre.says("3", of: "W1") == "WANTED R325 2026-03-04")
        try centre.pass(days: 1)
        #expect(try centre.says("3", of: "W1") == "WANTED")
    }
}
