import Law
import TestSupport
import Testing

/// Cards of ordinary people that a strict rule could refuse or misread.
@Suite struct SampleCardTests {
    private static func cards(_ name: String) throws -> [JSONValue] {
        try Repository.text(of: "Tests/Samples/\(name).ndjson").split(separator: "\n").map {
            try JSONValue(parsing: String($0))
        }
    }

    @Test(arguments: [
        "midnight-in-almaty", "one-name", "joint-surname", "three-men-one-birthday", "reported-twice-1",
        "reported-twice-2", "reported-twice-found",
    ])
    func theCardIsAccepted(name: String) throws {
        var desk = try Desk()
        for card in try Self.cards(name) {
            if case .refused(let problems) = desk.check(card) {
                Issue.record("\(problems.map { "\($0.code) \($0.path): \($0.message.en)" })")
            }
        }
    }

    /// Ten past midnight in Almaty was ten past eleven of the day before in the west of the country.
    @Test func aMomentBelongsToTheDayThatTheClocksOfItsRegionShowed() throws {
        let card = try #require(try Self.cards("midnight-in-almaty").first)
        let late = "V203 act_to"
        var desk = try Desk()
        #expect(!desk.codes(card).contains(late))
        #expect(desk.codes(card.setting("region", .text("KZ-27"))).contains(late))
    }

    @Test func aTimeWithoutItsOffsetMeansWhatTheClocksOfItsRegionShowed() throws {
        let card = try #require(try Self.cards("midnight-in-almaty").first)
        let typed = card.setting("reported_at", .text("10.02.2024 00:20"))
        let context = Desk.context(for: card)
        var desk = try Desk()
        guard case .accepted(let exact) = desk.check(card, in: context) else {
            Issue.record("The card is refused.")
            return
        }
        for card in [typed, typed.setting("region", .text("город Алматы"))] {
            guard case .accepted(let document) = desk.check(card, in: context) else {
                Issue.record("The time is refused.")
                continue
            }
            #expect(document.values == exact.values)
        }
    }

    /// A correction names no region. An office can correct a record of another region.
    @Test func aCorrectedTimeIsByTheClocksOfTheRecord() throws {
        let correction = try JSONValue(
            parsing: """
                {"form_code":"CR-1","kind":"COR","doc_id":"fix-1","sender_subject":"KZ-75","sender_unit":"KZ-75",\
                "official":"b.seitqali","supersedes":"midnight-1","doc_date":"2026-03-03","correction_reason":"ERR",\
                "reported_at":"10.02.2024 00:20"}
                """)
        let noon = Desk.context(for: correction).receivedMilliseconds
        var desk = try Desk()
        let cases: [(region: String?, text: String)] = [
            (nil, "2024-02-10T00:20:00+06:00"), ("KZ-23", "2024-02-10T00:20:00+05:00"),
        ]
        for (region, text) in cases {
            let context = CheckContext(territory: "KZ-75", region: region, receivedMilliseconds: noon)
            guard case .accepted(let document) = desk.check(correction, in: context) else {
                Issue.record("\(desk.codes(correction, in: context))")
                continue
            }
            let written = document.changes.map { change -> Int64? in
                if case .set(_, .time(let moment)) = change { moment } else { nil }
            }
            #expect(try written == [Spelling.time(text)])
        }
        let centre = CheckContext(territory: nil, receivedMilliseconds: noon)
        #expect(desk.codes(correction, in: centre).contains("D002 reported_at"))
    }
}
