import Accounts
import Consensus
import Law
import Records
import Reports
import Roles
@testable import CentreState
@testable import Storage
@testable import TerritoryShard
import TestSupport
import Testing
import Wire

/// Tests that the centre gives an answer again only while it equals a new count.
struct KeptAnswerTests {
    private static let months = ["2026-02", "2026-03"].compactMap { ReportPeriod($0) }

    private static func plan(_ kind: String, in month: ReportPeriod) -> CountPlan {
        CountPlan(kind: kind, test: .always, accounted: month.days, joins: [], measure: .rows, groups: [])
    }

    private static func search(_ document: String, at territory: TestTerritory, in fixture: CentreFixture) throws {
        territory.register("WN-1", document, [("wanted_ground", .text("INQ")), ("started", .day(Day(20_480)))])
        try fixture.send(territory)
    }

    /// The test deletes the rows itself, so only a new count misses them.
    @Test func aMonthIsCountedAgainOnlyAfterACardOfThisMonth() throws {
        let fixture = try CentreFixture()
        let (almaty, kostanay) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-39"))
        func figure() throws -> Int64? { try fixture.store.count(Self.plan("WN-1", in: Self.months[1])).first?.value }
        for name in ["W1", "W2"] { try Self.search(name, at: almaty, in: fixture) }
        #expect(try figure() == 2)
        try fixture.damage("DELETE FROM fact_wn_1")

        almaty.register("AD-1", "A1", [])
        try fixture.send(almaty)
        fixture.leaderMilliseconds += 30 * 86_400_000
        kostanay.stamp = Stamp(milliseconds: CentreFixture.noon + 30 * 86_400_000)
        try Self.search("W3", at: kostanay, in: fixture)
        #expect(try figure() == 2, "other kinds and other months change nothing")

        try Self.search("W4", at: almaty, in: fixture)
        #expect(try figure() == 1)
    }

    /// Some forms count the acts of courts by the day on which they come into force.
    @Test func aMonthIsCountedAgainOnlyAfterACardWithItsDayInTheFieldThatCounts() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let column = try #require(almaty.kind("CT-1").factColumns.first { $0.name == "court_in_force" })
        let month = Self.months[0].days
        let bounds: [(Comparison, Day)] = [(.greaterOrEqual, month.lowerBound), (.lessOrEqual, month.upperBound)]
        let test = FactTest.all(bounds.map { .compare(.column(column), $0, .constant(Int64($1.number))) })
        let plan = CountPlan(kind: "CT-1", test: test, accounted: nil, joins: [], measure: .rows, groups: [])
        func figure() throws -> Int64? { try fixture.store.count(plan).first?.value }
        func judge(_ document: String, inForce day: Day) throws {
            almaty.register("CT-1", document, [("case_no", .text("75-1")), ("court.in_force", .day(day))])
            try fixture.send(almaty)
        }
        for name in ["A1", "A2"] { try judge(name, inForce: month.upperBound) }
        #expect(try figure() == 2)
        try fixture.damage("DELETE FROM fact_ct_1 WHERE record = (SELECT MAX(record) FROM fact_ct_1)")
        try judge("A3", inForce: month.upperBound.adding(days: 1))
        #expect(try figure() == 2)
        // The correction takes the first act out of the month.
        let field = try #require(almaty.kind("CT-1").field(path: "court.in_force")).number
        let opening = LogAddress(author: almaty.author, index: 2)
        almaty.amend(
            .correct, "CT-1", record: ("MVD", "A1"), "A1-c",
            [
                Write(
                    field: field, place: 0, value: .day(month.lowerBound.adding(days: -1)),
                    replaces: [Dot(at: opening, place: 1)])
            ])
        try fixture.send(almaty)
        #expect(try figure() == 0)
    }

    @Test func aCardThatMovesToAnotherMonthChangesBoth() throws {
        let fixture = try CentreFixture()
        let (almaty, kostanay) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-39"))
        func figures() throws -> [Int64?] {
            try Self.months.map { try fixture.store.count(Self.plan("WN-1", in: $0)).first?.value }
        }
        try Self.search("W1", at: almaty, in: fixture)
        #expect(try figures() == [0, 1])
        // Another territory had accepted the same card earlier.
        kostanay.stamp = Stamp(milliseconds: CentreFixture.noon - 20 * 86_400_000)
        try Self.search("W1", at: kostanay, in: fixture)
        #expect(try figures() == [1, 0])
        almaty.amend(.cancel, "WN-1", record: ("MVD", "W1"), "W1-x", [])
        try fixture.send(almaty)
        #expect(try figures() == [0, 0])
    }

    // MARK: Random histories

    private static func sorted(_ answers: [[CountRow]]) -> [[String]] {
        answers.map { rows in rows.map { "\($0.groups) \($0.value)" }.sorted() }
    }

    /// Blocks and destroys the data of a random person.
    private static func destroyOne(in fixture: CentreFixture, _ dice: inout Dice) throws {
        let subjects = try fixture.rows("SELECT DISTINCT subject FROM party ORDER BY subject")
            .compactMap { UInt64($0[0]) }
        guard !subjects.isEmpty else { return }
        let subject = try fixture.store.subjects.subject(SubjectNumber(subjects[dice.below(subjects.count)]))
        let parts = try fixture.parts(of: subject)
        guard !parts.isEmpty, !subject.identities.isEmpty else { return }
        let number = fixture.store.lawInForce.current.personal.next
        for verb in [PersonalAct.Verb.block, .destroy] {
            try fixture.decide(
                PersonalAct(
                    verb, number: number, parts: verb == .block ? parts : [], ground: "94-V/25/2/8", day: Day(20_515)))
        }
    }

    /// Cards, corrections and cancellations of three territories, with acts about persons between them. Meanwhile, the
    /// group is raised and an edition is enacted.
    @Test(arguments: [1, 2] as [UInt64]) func keptAnswersEqualANewCount(seed: UInt64) throws {
        let fixture = try CentreFixture(at: .fourth)
        let store = fixture.store
        let history = try AccountHistory(seed: seed, fixture: fixture, days: 28)
        let edition = fixture.catalogue.newest
        let plans = try edition.forms.filter { !$0.indicators.isEmpty }.flatMap { form in
            try FormCounting(form: form, edition: edition, period: Self.months[0]).plans
        }.filter { $0.kind != CountPlan.duties }.enumerated().filter { $0.offset % 8 == Int(seed) }.map(\.element)
        var dice = Dice(seed: seed &+ 50)
        var acts = SubjectActs()
        var (kept, missing) = (0, 0)
        for (turn, payload) in history.shuffled(&dice).enumerated() {
            try fixture.apply([payload])
            if dice.below(4) == 0 { try acts.one(in: fixture, &dice) }
            if turn % 10 == 9 { try Self.destroyOne(in: fixture, &dice) }
            if turn == 15 { try fixture.raise() }
            if turn == 45 {
                let text = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 1))
                _ = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
            }
            try fixture.apply([.own([])])
            guard turn % 3 == 0 else { continue }
            let index = try store.file.read { try CentreStore.applied($0) }
            let known = store.counted.answers(to: plans, at: index, by: store.law).count { $0 != nil }
            (kept, missing) = (kept + known, missing + plans.count - known)
            let anew = try store.file.read { connection in
                var run = try CountRun(plans: plans, tables: store.tables, connection: connection)
                return try run.answers()
            }
            let answers = Self.sorted(try store.count(plans).answers)
            for (place, rows) in Self.sorted(anew).enumerated() where rows != answers[place] {
                Issue.record("seed \(seed), turn \(turn): \(answers[place]) in place of \(rows) for \(plans[place])")
                return
            }
        }
        #expect(kept > 100 && missing > 100, "seed \(seed): \(kept) kept answers, \(missing) new counts")
    }

    // MARK: The memory alone

    private static let plans = (1...6).map { plan("K-\($0)", in: months[0]) }
    private static let rows = [CountRow(groups: [], value: 7)]

    @Test func anAnswerHoldsForLaterSnapshotsUntilItsRowsChange() {
        var answers = KeptCounts()
        var history = FactHistory()
        func isKept(at index: LogIndex, editions: Int = 1) -> Bool {
            answers.answers(to: [Self.plans[0]], at: index, editions: editions, history) == [Self.rows]
        }
        func insert(_ rows: [CountRow], at index: LogIndex) {
            let plan = Self.plans[0]
            answers.insert(rows, to: plan, from: plan.sources(in: [:]), at: index, editions: 1)
        }
        insert(Self.rows, at: 5)
        #expect(isKept(at: 5) && isKept(at: 9))
        #expect(!isKept(at: 4), "an older snapshot can lack cards")
        #expect(!isKept(at: 5, editions: 2))
        // A reader with an older snapshot ends later.
        insert([], at: 4)
        #expect(isKept(at: 5))
        for (kind, day) in [("K-1", Self.months[1].firstDay), ("K-2", Self.months[0].firstDay)] {
            var changed = ChangedFacts()
            changed.append(Int64(day.number), of: kind)
            changed.hasOtherPersons = true
            history.add(changed, at: 6)
        }
        #expect(isKept(at: 9), "neither its days nor its persons have changed")
        var changed = ChangedFacts()
        changed.append(Int64(Self.months[0].lastDay.number), of: "K-1")
        history.add(changed, at: 5)
        #expect(isKept(at: 9), "the answer was counted after this change")
        history.add(changed, at: 7)
        #expect(!isKept(at: 9))
    }

    @Test func theLeastRecentlyUsedAnswersLeaveFirst() {
        var answers = KeptCounts(limit: 11_000)
        let history = FactHistory()
        for plan in Self.plans.prefix(5) { answers.insert(Self.rows, to: plan, from: [], at: 1, editions: 1) }
        _ = answers.answers(to: [Self.plans[1]], at: 1, editions: 1, history)
        answers.insert(Self.rows, to: Self.plans[5], from: [], at: 1, editions: 1)
        let kept = answers.answers(to: Self.plans, at: 1, editions: 1, history).map { $0 != nil }
        #expect(kept == [false, true, false, false, false, true])
    }
}

extension PersonStoreTests {
    /// The test deletes the row of February itself, so only a new count misses it.
    @Test func personsWhoAreJoinedAreCountedAgainOnlyInTheMonthsOfTheirCards() throws {
        func figures() throws -> [Int64?] {
            try ["2026-02", "2026-03"].map { month in
                let days = try #require(ReportPeriod(month)).days
                let plan = CountPlan(
                    kind: "WN-1", test: .always, accounted: days, joins: [], measure: .distinctSubjects(slot: 1),
                    groups: [])
                return try fixture.store.count(plan).first?.value
            }
        }
        kostanay.stamp = Stamp(milliseconds: CentreFixture.noon - 20 * 86_400_000)
        try want("W1", StatedPerson("Ким Олег Иванович", birth: "1881-06-08", iin: "810608100036"), at: kostanay)
        try want("W2", StatedPerson(Self.ali, iin: Self.one))
        try want("W3", StatedPerson(Self.ali, iin: Self.two))
        #expect(try figures() == [1, 2])
        try fixture.damage("DELETE FROM fact_wn_1 WHERE territory = 'KZ-39'")
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W2"), try fixture.subject(of: "W3"))
        #expect(try fixture.act(.link(pair)) == .recorded)
        #expect(try figures() == [1, 1])
    }
}
