import Accounts
import Law
import Records
import Testing

/// Checks each term of the Criminal Code, Art. 79 and 89, on its last day and on the day after.
struct ConvictionTermTests {
    private typealias Draft = ConvictRecord.Draft
    private let twoYears = Draft.prison(24)
    private let conditional = #""conditional":true"#
    private let ban = #""deprivation":{"kind":"POST","post":"Мемлекеттік қызмет","months":24}"#

    // MARK: The table

    @Test(arguments: [
        ("CC-108-1/2", "2025-09-16", "2031-03-01"), ("CC-188/2", "2025-09-16", "2031-03-01"),
        ("CC-188/3", "2025-09-16", "2034-03-01"), ("CC-366/4", "2025-09-16", "2036-03-01"),
        ("CC-106/1", "2025-09-15", "2034-03-01"), ("CC-106/1", "2025-09-16", "2036-03-01"),
        ("CC-99/1", "2025-09-15", "2036-03-01"), ("CC-99/1", "2025-09-16", "2038-03-01"),
        ("CC-192/1", "2025-09-15", "2034-03-01"),
    ])
    func anAdultsTermFollowsTheOffence(article: String, committed: String, last: String) throws {
        let record = try ConvictRecord(
            .verdict(article, twoYears, committed: committed, on: "2026-03-01"), .notice("SERVED", "2028-03-01"))
        #expect(record.on("2028-02-29") == .serving(isInCustody: true))
        record.expectLastDay(last)
    }

    @Test(arguments: [("CC-188/2", "2024-01-10"), ("CC-106/1", "2025-01-10"), ("CC-99/1", "2026-01-10")])
    func aMinorHasShorterTerms(article: String, last: String) throws {
        let cards: [Draft] = [
            .verdict(article, twoYears, committed: "2020-07-06", on: "2021-01-10"), .notice("SERVED", "2023-01-10"),
        ]
        try ConvictRecord(cards, person: ConvictRecord.young).expectLastDay(last)
    }

    @Test(arguments: [("CC-106/1", "2030-03-01"), ("CC-99/1", "2031-03-01")])
    func theLongerTermsOf2025SpareMinors(article: String, last: String) throws {
        try ConvictRecord(
            .verdict(article, twoYears, committed: "2025-10-01", on: "2026-03-01"), .notice("SERVED", "2028-03-01")
        ).setting("person.birth_date", to: .day(day("2009-01-01"))).expectLastDay(last)
    }

    @Test(arguments: [ConvictRecord.adult, ConvictRecord.young])
    func adultsAndMinorsShareTheRowsWithoutPrison(person: String) throws {
        func record(_ article: String, _ sentence: String, _ more: Draft...) throws -> ConvictRecord {
            try ConvictRecord(
                [.verdict(article, sentence, committed: "2020-01-10", on: "2020-06-01")] + more, person: person)
        }
        let (first, served) = (day("2020-06-01"), Draft.notice("SERVED", "2020-12-01"))
        #expect(try record("CC-108-1/1", Draft.fine).on("2020-06-01") == .ended(since: first, .misdemeanour))
        #expect(try record("CC-188/2", #""no_penalty":true"#).on("2020-06-01") == .ended(since: first, .noPenalty))
        let restriction = #""sentence_kind":"RESTRICTION","sentence_months":6"#
        for sentence in [Draft.fine, restriction, Draft.prison(6) + "," + conditional] {
            let record = try record("CC-188/2", sentence, served)
            #expect(record.on("2020-11-30") == .serving(isInCustody: false))
            record.expectLastDay("2020-12-01")
        }
    }

    // MARK: Unknown facts

    @Test func anOfficerDecidesWhetherARobberyWasAgainstLife() throws {
        func record(_ stated: String) throws -> ConvictRecord {
            try ConvictRecord(
                .verdict("CC-192/1", twoYears + stated, committed: "2025-09-16", on: "2026-03-01"),
                .notice("SERVED", "2028-03-01"))
        }
        try record("").expectOfficer(after: "2034-03-01", until: "2036-03-01", for: .againstLife)
        try record(#","against_life":true"#).expectLastDay("2036-03-01")
        try record(#","against_life":false"#).expectLastDay("2034-03-01")
    }

    @Test func anUnknownAgeOrDayGivesBothReadings() throws {
        var record = try ConvictRecord(.verdict("CC-188/2", twoYears), .notice("SERVED", "2018-06-01"))
            .setting("person.birth_date", to: nil)
        record.expectOfficer(after: "2019-06-01", until: "2021-06-01", for: .age)
        record.birth = day("1985-07-07")
        record.expectLastDay("2021-06-01")
        record.birth = day("1998-01-10")
        record.expectOfficer(after: "2019-06-01", until: "2021-06-01", for: .age)
        record.birth = day("1998-01-09")
        record.expectLastDay("2021-06-01")
        try ConvictRecord(.verdict("CC-106/1", twoYears, on: "2026-03-01"), .notice("SERVED", "2028-03-01"))
            .setting("event_date", to: .unknown).setting("event_from", to: .day(day("2025-09-01")))
            .expectOfficer(after: "2034-03-01", until: "2036-03-01", for: .offenceDay)
    }

    @Test func aFormerCodeOrAMissingPartLeavesTheSeverityOpen() throws {
        func former(_ sentence: String) throws -> ConvictRecord {
            try ConvictRecord(
                .verdict("CC97-175/2", sentence, committed: "2010-01-10", on: "2010-06-01"),
                .notice("SERVED", "2012-06-01"))
        }
        #expect(try former(twoYears).on("2011-01-01") == .serving(isInCustody: true))
        try former(twoYears).expectOfficer(after: "2015-06-01", until: "2020-06-01", for: .severity)
        try former(twoYears + #","severity":"MEDIUM""#).expectLastDay("2015-06-01")
        #expect(try former(Draft.fine).reasons(on: "2010-07-01") == [.severity])
        #expect(try former(Draft.fine).on("2012-06-02")?.isEnded == true)
        try ConvictRecord(.verdict("CC-188", twoYears), .notice("SERVED", "2018-06-01"))
            .expectOfficer(after: "2021-06-01", until: "2024-06-01", for: .severity)
        try ConvictRecord(
            .verdict("CC97-175 CC97-177", twoYears, #""severity":"GRAVE""#, committed: "2010-01-10", on: "2010-06-01"),
            .notice("SERVED", "2012-06-01")
        ).expectLastDay("2018-06-01")
    }

    // MARK: The course of a sentence

    @Test func aSentenceWithoutAClosingCardGoesToAnOfficer() throws {
        let rows: [(sentence: String, last: String, isInCustody: Bool, reason: StandingGap.Reason)] = [
            (twoYears, "2018-06-01", true, .noRelease),
            (twoYears + #","counted_from":"2016-02-01""#, "2018-02-01", true, .noRelease),
            (twoYears + "," + conditional, "2018-06-01", false, .noRelease),
            (Draft.fine, "2017-06-01", false, .noExecution),
        ]
        for row in rows {
            let record = try ConvictRecord(.verdict("CC-188/2", row.sentence))
            #expect(record.on(row.last) == .serving(isInCustody: row.isInCustody))
            #expect(record.reasons(on: day(row.last).adding(days: 1).text) == [row.reason])
        }
        let life = try ConvictRecord(.verdict("CC-99/2", #""sentence_kind":"LIFE""#))
        #expect(life.on("2090-01-01") == .serving(isInCustody: true))
        let extended = try ConvictRecord(
            .verdict("CC-188/2", twoYears, conditional),
            .notice("EXTENDED", "2018-01-01", #""term":{"until":"2019-06-01"}"#))
        #expect(extended.on("2019-06-01") == .serving(isInCustody: false))
        #expect(extended.reasons(on: "2019-06-02") == [.noRelease])
    }

    @Test(arguments: ["EARLY", "AMNESTY", "PARDON"]) func anEarlyReleaseStartsTheTerm(event: String) throws {
        let cards: [Draft] = [.verdict("CC-188/2", twoYears), .notice(event, "2017-06-01")]
        try ConvictRecord(cards).expectLastDay("2020-06-01")
        try ConvictRecord(cards + [.notice("SERVED", "2018-06-01")]).expectLastDay("2020-06-01")
        #expect(try ConvictRecord(cards[0], cards[1].cancelled).on("2018-01-01") == .serving(isInCustody: true))
    }

    @Test func aReturnToPrisonUndoesTheRelease() throws {
        let paroled: [Draft] = [.verdict("CC-188/2", twoYears), .notice("EARLY", "2017-06-01")]
        let revoked = try ConvictRecord(paroled + [.notice("REVOKED", "2017-07-01")])
        #expect(revoked.on("2018-07-01") == .serving(isInCustody: true))
        #expect(revoked.reasons(on: "2018-07-02") == [.noRelease])
        try ConvictRecord(paroled + [.notice("REVOKED", "2017-07-01"), .notice("SERVED", "2018-07-01")])
            .expectLastDay("2021-07-01")
        #expect(
            try ConvictRecord(paroled + [.notice("ARRIVED", "2017-07-01")]).reasons(on: "2025-01-01") == [.conflict])
        try ConvictRecord(
            .verdict("CC-188/2", twoYears, conditional), .notice("REVOKED", "2017-01-01"),
            .notice("SERVED", "2019-01-01")
        ).expectLastDay("2022-01-01")
    }

    @Test func aReplacedPenaltyMustBeServedFirst() throws {
        let milder = try ConvictRecord(
            .verdict("CC-188/2", twoYears), .notice("REPLACED", "2017-06-01", #""new_kind":"RESTRICTION""#),
            .notice("SERVED", "2018-06-01"))
        #expect(milder.on("2018-05-31") == .serving(isInCustody: false))
        milder.expectLastDay("2021-06-01")
        try ConvictRecord(
            .verdict("CC-188/2", Draft.fine), .notice("REPLACED", "2017-01-01", #""new_kind":"PRISON""#),
            .notice("SERVED", "2017-06-01")
        ).expectOfficer(after: "2017-06-01", until: "2020-06-01", for: .replacement)
    }

    @Test func anEscapeAndADeferralStopTheSentence() throws {
        let escaped = try ConvictRecord(
            .verdict("CC-188/2", twoYears), .notice("ESCAPED", "2017-01-01"), .notice("ARRIVED", "2017-01-11"))
        #expect(escaped.reasons(on: "2017-01-05") == [.escape])
        #expect(escaped.on("2018-06-11") == .serving(isInCustody: true))
        #expect(escaped.reasons(on: "2018-06-12") == [.noRelease])
        let deferred = try ConvictRecord(
            .verdict("CC-188/2", twoYears), .notice("DEFERRED", "2016-06-01", #""term":{"months":60}"#))
        #expect(deferred.on("2021-06-01") == .serving(isInCustody: false))
        #expect(deferred.reasons(on: "2021-06-02") == [.noRelease])
    }

    @Test func anExemptionNeedsAnOfficerOnlyIfTheReadingsDiffer() throws {
        func record(_ sentence: String, _ stated: String = #""act_no":"1""#) throws -> ConvictRecord {
            try ConvictRecord(.verdict("CC-188/2", sentence), .notice("EXEMPT", "2017-01-01", stated))
        }
        try record(twoYears).expectOfficer(after: "2017-01-01", until: "2020-01-01", for: .exemption)
        try record(twoYears, #""exemption":false"#).expectLastDay("2020-01-01")
        try record(Draft.fine).expectLastDay("2017-01-01")
        #expect(
            try record(twoYears, #""exemption":true"#).on("2017-01-02") == .ended(since: day("2017-01-02"), .noPenalty))
    }

    @Test func theTermWaitsForAnAdditionalPenalty() throws {
        func record(_ additional: String, _ stated: String = #""act_no":"1""#) throws -> ConvictRecord {
            try ConvictRecord(.verdict("CC-188/2", twoYears, additional), .notice("SERVED", "2018-06-01", stated))
        }
        try record(ban).expectLastDay("2023-06-01")
        try record(ban, #""ban":{"lifted":true}"#).expectLastDay("2021-06-01")
        try record(ban, #""ban":{"until":"2019-01-01"}"#).expectLastDay("2022-01-01")
        try record(#""deprivation":{"kind":"POST","post":"Мұғалім","for_life":true}"#).expectLastDay("2021-06-01")
        let other = #""additional_penalties":"Шығарып жіберу""#
        try record(other).expectOfficer(after: "2021-06-01", until: "2031-06-01", for: .additionalPenalty)
        try record(other, #""additional_ended":"2019-01-01""#).expectLastDay("2022-01-01")
        try ConvictRecord(.verdict("CC-188/2", Draft.fine, ban), .notice("SERVED", "2016-07-01"))
            .expectLastDay("2018-06-01")
    }

    @Test(arguments: ["REMOVED", "DECRIM", "DIED", "AMNESTY"]) func aCardEndsAConviction(event: String) throws {
        let end = Draft.notice(event, "2017-01-01", #""conviction_over":\#(event == "AMNESTY")"#)
        let record = try ConvictRecord(.verdict("CC-188/2", twoYears), end)
        #expect(record.on("2016-12-31") == .serving(isInCustody: true))
        #expect(record.on("2017-01-01") == .ended(since: day("2017-01-01"), .card))
        #expect(try ConvictRecord(.person("CONV", on: "2016-06-01"), end).on("2017-01-01")?.isEnded == true)
    }

    @Test func aLaterActChangesTheVerdict() throws {
        let cards: [Draft] = [.verdict("CC-188/3", twoYears), .notice("SERVED", "2018-06-01")]
        func review(_ article: String, _ sentence: String, outcome: String = "CONV") -> Draft {
            .verdict(article, sentence, on: "2019-01-01", instance: "CASSATION", outcome: outcome)
        }
        try ConvictRecord(cards + [review("CC-188/3", twoYears)]).expectLastDay("2024-06-01")
        try ConvictRecord(cards + [review("CC-188/2", twoYears)]).expectLastDay("2021-06-01")
        try ConvictRecord(cards + [.notice("CHANGED", "2019-01-01", Draft.articles("CC-188/2"))])
            .expectLastDay("2021-06-01")
        #expect(
            try ConvictRecord(cards + [review("CC-188/3", Draft.prison(60))]).reasons(on: "2030-01-01") == [.noRelease])
        let acquitted = try ConvictRecord(cards + [review("CC-188/3", #""review":"ANEW""#, outcome: "ACQ")])
        #expect(acquitted.on("2019-01-01") == nil)
        #expect(acquitted.on("2018-12-31") == .atLiberty(until: day("2024-06-01")))
    }

    // MARK: Several offences

    @Test func offencesOfOneVerdictExpireSeparately() throws {
        let record = try ConvictRecord(.verdict("CC-366/1 CC-188/3", twoYears), .notice("SERVED", "2018-06-01"))
        record.expectLastDay("2024-06-01")
        #expect(record.whole(on: "2021-06-01")?.standing(ofMarks: ["CORR"]) == .atLiberty(until: day("2021-06-01")))
        #expect(record.whole(on: "2021-06-02")?.standing(ofMarks: ["CORR"]).isEnded == true)
    }

    @Test func twoVerdictsCountFromTheEndOfTheirJointSentence() throws {
        let merged = #""merged":[{"case_no":"\#(ConvictRecord.caseNumber(1))"}]"#
        let verdicts: [Draft] = [
            .verdict("CC-188/2", twoYears, conditional),
            .verdict("CC-188/3", Draft.prison(60), committed: "2017-01-10", on: "2017-06-01", case: 2),
        ]
        let courses: [[Draft]] = [
            [.notice("SERVED", "2022-06-01", merged, case: 2)],
            [.notice("SENTENCED", "2017-06-10", merged, case: 2), .notice("SERVED", "2022-06-01", case: 2)],
        ]
        for course in courses {
            let record = try ConvictRecord(verdicts + course)
            record.expectLastDay("2025-06-01")
            record.expectLastDay("2028-06-01", case: 2)
        }
        #expect(try ConvictRecord(verdicts + courses[1]).on("2021-01-01") == .serving(isInCustody: true))
    }

    @Test func aNewCrimeWithinTheTermProlongsBothConvictions() throws {
        func record(_ article: String, _ sentence: String, committed: String) throws -> ConvictRecord {
            try ConvictRecord(
                .verdict("CC-188/2", twoYears), .notice("SERVED", "2018-06-01"),
                .verdict(article, sentence, committed: committed, on: "2022-01-01", case: 2),
                .notice("SERVED", "2024-01-01", case: 2))
        }
        let graver = try record("CC-188/3", twoYears, committed: "2021-06-01")
        #expect(graver.on("2023-01-01") == .serving(isInCustody: true))
        let milder = try record("CC-188/2", Draft.fine, committed: "2021-06-01")
        for number in 1...2 {
            graver.expectLastDay("2030-01-01", case: number)
            milder.expectLastDay("2027-01-01", case: number)
        }
        let harmless = [
            try record("CC-188/3", twoYears, committed: "2021-06-02"),
            try record("CC-188/3", twoYears, committed: "2016-05-31"),
            try record("CC-108-1/1", Draft.fine, committed: "2021-06-01"),
            try ConvictRecord(
                .verdict("CC-188/2", twoYears), .notice("SERVED", "2018-06-01"),
                .person("ACCU", on: "2021-01-01", case: 2)),
        ]
        for record in harmless { #expect(record.on("2024-06-01") == .ended(since: day("2021-06-02"), .term)) }
        let undated = graver.setting("event_date", of: 2, to: .unknown)
            .setting("event_from", of: 2, to: .day(day("2021-05-01")))
        #expect(undated.reasons(on: "2030-01-01") == [.otherCase])
        #expect(undated.on("2030-01-02")?.isEnded == true)
    }
}
