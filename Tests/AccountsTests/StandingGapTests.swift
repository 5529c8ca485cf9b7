import Accounts
import Law
import Records
import Testing

/// Checks that a missing, held or contradictory fact goes to an officer, and what the officer's decision settles.
struct StandingGapTests {
    private typealias Draft = ConvictRecord.Draft
    private let verdict = Draft.verdict("CC-188/2", Draft.prison(24))
    private let served = Draft.notice("SERVED", "2018-06-01")
    private let today = "2027-01-01"

    @Test(arguments: [(0, "articles"), (0, "event_date"), (0, "court.in_force"), (0, "sentence_kind"), (1, "date")])
    func aDoubtedFactIsNamed(place: Int, path: String) throws {
        let record = try ConvictRecord(verdict, served)
        let card = ConvictRecord.serial(place)
        let held = record.changing(place) { $0.held = [$0.number(of: path)] }
        #expect(held.on(today) == .undecided([StandingGap(reason: .held, card: card, path: path)]))
        let disputed = record.changing(place) { $0.conflicting = [$0.number(of: path)] }
        #expect(disputed.on(today) == .undecided([StandingGap(reason: .conflict, card: card, path: path)]))
        #expect(record.changing(place) { $0.isUnreadable = true }.reasons(on: today) == [.unreadable])
        #expect(record.changing(place) { $0.held = [$0.number(of: "region")] }.on(today)?.isEnded == true)
    }

    @Test func impossibleDatesNeverGiveAStanding() throws {
        let plain = try ConvictRecord(verdict, served)
        let records = [
            try ConvictRecord(verdict, .notice("SERVED", "2016-02-29")),
            try ConvictRecord(verdict, .notice("SPENT", "2016-05-31")),
            try ConvictRecord(verdict, .notice("REVOKED", "2016-05-31"), served),
            try ConvictRecord(.verdict("CC-188/2", Draft.prison(24), committed: "2016-06-02"), served),
            plain.setting("person.birth_date", to: .day(day("2016-01-11"))),
            plain.setting("court.in_force", to: .day(day("2016-05-31"))),
        ]
        for (place, var record) in records.enumerated() {
            record.decided[record.cases[0].entry.number] = .ended(since: day("2020-01-01"), .decision)
            #expect(record.reasons(on: today).contains(.impossibleDates), "record \(place)")
        }
        // An appeal can put the sentence in force after the release.
        try ConvictRecord(.verdict("CC-188/2", Draft.prison(1)), .notice("SERVED", "2016-03-01"))
            .expectLastDay("2019-03-01")
    }

    @Test func aSentenceThatIsServedTooEarlyHasTwoReadings() throws {
        let early = Draft.notice("SERVED", "2016-12-01")
        try ConvictRecord(verdict, early).expectOfficer(after: "2019-12-01", until: "2021-06-01", for: .earlyRelease)
        try ConvictRecord(
            verdict, .notice("SHORTENED", "2016-11-01", #""sentence_months":6,"sentence_ends":"2016-12-01""#), early
        )
        .expectLastDay("2019-12-01")
        // The custody before the verdict can have begun on the day of the offence.
        try ConvictRecord(verdict, .notice("SERVED", "2017-09-01")).expectLastDay("2020-09-01")
    }

    @Test func aParoleBeforeTheCodeAllowsItHasTwoReadings() throws {
        let long = Draft.verdict("CC-99/1", Draft.prison(240))
        try ConvictRecord(long, .notice("EARLY", "2016-06-02"))
            .expectOfficer(after: "2024-06-02", until: "2044-06-01", for: .earlyRelease)
        try ConvictRecord(long, .notice("EARLY", "2020-06-01")).expectLastDay("2028-06-01")
        for event in ["AMNESTY", "PARDON"] {
            try ConvictRecord(long, .notice(event, "2016-06-02")).expectLastDay("2024-06-02")
        }
        let life = Draft.verdict("CC-99/1", #""sentence_kind":"LIFE""#)
        let fined = [Draft.verdict("CC-188/2", Draft.fine), .notice("EARLY", "2016-07-01")]
        for cards in [[life, .notice("EARLY", "2016-07-01")], fined] {
            #expect(try ConvictRecord(cards).reasons(on: "2090-01-01") == [.earlyRelease])
        }
        #expect(try ConvictRecord(fined + [served]).on("2018-06-02")?.isEnded == true)
    }

    @Test func aSpentConvictionNeedsASentenceThatCanBeOver() throws {
        let (early, spent) = (Draft.notice("SPENT", "2017-01-01"), Draft.notice("SPENT", "2020-01-01"))
        let doubted: [[Draft]] = [
            [verdict, early], [verdict, early, served], [verdict, .notice("SERVED", "2016-12-01"), early],
            [verdict, served, .notice("SPENT", "2018-06-01")], [verdict, spent, .notice("ESCAPED", "2020-02-01")],
            [.verdict("CC-99/2", #""sentence_kind":"LIFE""#), spent],
        ]
        for (place, cards) in doubted.enumerated() {
            #expect(try ConvictRecord(cards).reasons(on: "2021-06-01").contains(.conflict), "record \(place)")
        }
        #expect(try ConvictRecord(verdict, early).on(today)?.isEnded == false)
        #expect(try ConvictRecord(verdict, served, .notice("SPENT", "2018-06-01")).on(today)?.isEnded == true)
        for cards in [[verdict, spent], [verdict, served, spent], [.person("CONV", on: "2016-06-01"), spent]] {
            #expect(try ConvictRecord(cards).on("2020-01-01") == .ended(since: day("2020-01-01"), .card))
        }
    }

    @Test func theEarliestEndIsKnownWithoutARelease() throws {
        #expect(try ConvictRecord(verdict).whole(on: today)?.earliestLastDay == day("2019-06-01"))
        #expect(try ConvictRecord(verdict, served).whole(on: today)?.earliestLastDay == day("2021-06-01"))
    }

    @Test func cardsThatContradictEachOtherGoToAnOfficer() throws {
        let records = [
            try ConvictRecord(verdict, served, .verdict("CC-188/2", Draft.fine)),
            try ConvictRecord(verdict, served, .person("ACQ", on: "2019-01-01")),
            try ConvictRecord(verdict, served, .notice("REVOKED", "2019-01-01")),
            try ConvictRecord(.verdict("CC-99/2", #""sentence_kind":"LIFE""#), served),
        ]
        for (place, record) in records.enumerated() {
            #expect(Set(record.reasons(on: today)) == [.conflict], "record \(place)")
        }
        let twice = try ConvictRecord(verdict, served, .notice("SERVED", "2019-06-01"))
        #expect(twice.reasons(on: "2021-06-02") == [.conflict, .conflict])
        #expect(twice.on("2022-06-02")?.isEnded == true)
    }

    @Test func aConvictionWithoutItsFactsGoesToAnOfficer() throws {
        #expect(try ConvictRecord(.person("CONV", on: "2016-06-01"), served).reasons(on: today) == [.noVerdict])
        #expect(try ConvictRecord(.person("SUSP", on: "2016-02-01"), served).reasons(on: "2018-06-01") == [.noVerdict])
        #expect(try ConvictRecord(verdict).reasons(on: "2016-05-31") == [.noVerdict])
        #expect(try ConvictRecord(verdict).setting("sentence_kind", to: nil).reasons(on: "2017-01-01") == [.noPenalty])
        try ConvictRecord(verdict, served).setting("sentence_kind", to: nil)
            .expectOfficer(after: "2018-06-01", until: "2021-06-01", for: .noPenalty)
        #expect(try ConvictRecord(verdict.cancelled).on(today) == nil)
    }

    @Test func aPrisonsReportOfAVerdictSendsASuspectToAnOfficer() throws {
        let suspect = Draft.person("SUSP", on: "2016-02-01")
        let reported = Draft.notice("ARRIVED", "2016-07-01", #""conviction":{"in_force":"2016-06-01"}"#)
        #expect(try ConvictRecord(suspect, reported).reasons(on: "2017-01-01") == [.noVerdict])
        let registered = Draft.notice("PROBATION", "2016-07-01")
        #expect(try ConvictRecord(suspect, registered).reasons(on: "2017-01-01") == [.noVerdict])
        #expect(try ConvictRecord(suspect, .notice("ARRIVED", "2016-07-01")).on("2017-01-01") == nil)
    }

    @Test func aSuspectWithoutADecisionGoesToAnOfficerAfterThreeYears() throws {
        let suspect = Draft.person("SUSP", on: "2016-02-01")
        #expect(try ConvictRecord(suspect).on("2019-02-01") == nil)
        #expect(try ConvictRecord(suspect).reasons(on: "2019-02-02") == [.noDecision])
        #expect(try ConvictRecord(suspect, .person("ACCU", on: "2017-02-01")).on("2019-02-02") == nil)
        #expect(try ConvictRecord(suspect, .person("TERM", on: "2016-03-01")).on(today) == nil)
    }

    @Test func aDecisionAgesAndEndsNoOffenceThatIsInForce() throws {
        var record = try ConvictRecord(verdict)
        record.decided[record.cases[0].entry.number] = .atLiberty(until: day("2021-06-01"))
        #expect(record.on("2021-06-01") == .atLiberty(until: day("2021-06-01")))
        #expect(record.on("2021-06-02") == .ended(since: day("2021-06-02"), .decision))

        record = try ConvictRecord(.verdict("CC-188 CC-99/1", Draft.prison(24)), served)
        record.decided[record.cases[0].entry.number] = .ended(since: day("2021-06-02"), .decision)
        let whole = try #require(record.whole(on: "2022-01-01"))
        #expect(whole.standing == .atLiberty(until: day("2026-06-01")))
        #expect(whole.offences.first { $0.code == "CC-188" }?.standing.isEnded == true)
    }

    @Test func anUndecidedLaterCrimeKeepsTheEarlierConvictionOpen() throws {
        let later = Draft.verdict("CC-188/2", Draft.fine, committed: "2020-01-01", on: "2020-06-01", case: 2)
        var record = try ConvictRecord(verdict, served, later)
        #expect(record.reasons(on: today) == [.otherCase])
        record.decided[record.cases[1].entry.number] = .ended(since: day("2020-07-02"), .decision)
        #expect(record.on(today) == .ended(since: day("2023-07-02"), .term))
    }

    @Test(arguments: StandingGap.Reason.allCases) func aGapHasWordsInEachLanguage(reason: StandingGap.Reason) {
        #expect(Set(Language.allCases.map { StandingGap(reason: reason).words(in: $0) }).count == 3)
    }
}
