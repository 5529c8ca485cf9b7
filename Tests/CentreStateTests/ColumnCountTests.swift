import Accounts
import Consensus
import Dispatch
import Law
import Records
import Reports
import Roles
@testable import CentreState
@testable import Storage
@testable import TerritoryShard
import StoreBase
import Synchronization
import TestSupport
import Testing
import Wire

extension CentreFixture {
    /// Returns the plans of all forms and their sections for a month, without those about duties.
    func plansOfAllForms(_ month: String) throws -> [CountPlan] {
        let (edition, period) = (catalogue.newest, try #require(ReportPeriod(month)))
        return try edition.forms.filter { !$0.indicators.isEmpty }.flatMap { form in
            try FormCounting(form: form, edition: edition, period: period).plans
                + form.sections.flatMap { try SectionCounting(section: $0, edition: edition, period: period).plans }
        }.filter { $0.kind != CountPlan.duties }
    }

    /// Records an issue for the first plan whose answer differs from the count row by row.
    ///
    /// - Returns: number of figures that are not zero.
    @discardableResult
    func judge(_ plans: [CountPlan], _ moment: String, by columns: LiveFactColumns? = nil) throws -> Int {
        try (columns ?? store.columns).read(store) { count, connection in
            var run = try CountRun(plans: plans, tables: store.tables, connection: connection)
            let (expected, found) = (try run.answers(), try count.answers(plans))
            let wrong = plans.indices.first {
                found[$0].count != expected[$0].count || Set(found[$0]) != Set(expected[$0])
            }
            if let wrong {
                Issue.record("\(moment): \(found[wrong]) in place of \(expected[wrong]) for \(plans[wrong])")
            }
            return expected.joined().count { $0.value != 0 }
        }
    }
}

/// Tests that the count over columns gives the figures of the count row by row (`CountRun`).
struct ColumnCountTests {
    private static let months = ["2026-02", "2026-03"].compactMap { ReportPeriod($0) }

    private static func plan(_ kind: String, in month: ReportPeriod? = nil) -> CountPlan {
        CountPlan(kind: kind, test: .always, accounted: month?.days, joins: [], measure: .rows, groups: [])
    }

    private static func search(_ document: String, at territory: TestTerritory, in fixture: CentreFixture) throws {
        territory.register("WN-1", document, [("wanted_ground", .text("INQ")), ("started", .day(Day(20_480)))])
        try fixture.send(territory)
    }

    /// The test deletes the rows itself, so only a new loading would miss them.
    @Test func aNewCardIsAddedWithoutReadingTheOtherRows() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        func figure() throws -> Int64? { try fixture.store.count(Self.plan("WN-1")).first?.value }
        for name in ["W1", "W2"] { try Self.search(name, at: almaty, in: fixture) }
        #expect(try figure() == 2)
        try fixture.damage("DELETE FROM fact_wn_1")
        try Self.search("W3", at: almaty, in: fixture)
        #expect(try figure() == 3)
        try fixture.reopen()
        #expect(try figure() == 1)
    }

    @Test func aCardThatMovesToAnotherMonthChangesBoth() throws {
        let fixture = try CentreFixture()
        let (almaty, kostanay) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-39"))
        func figures() throws -> [Int64?] {
            try (Self.months + [nil]).map { try fixture.store.count(Self.plan("WN-1", in: $0)).first?.value }
        }
        try Self.search("W1", at: almaty, in: fixture)
        #expect(try figures() == [0, 1, 1])
        // Another territory had accepted the same card earlier.
        kostanay.stamp = Stamp(milliseconds: CentreFixture.noon - 20 * 86_400_000)
        try Self.search("W1", at: kostanay, in: fixture)
        #expect(try figures() == [1, 0, 1])
        almaty.amend(.cancel, "WN-1", record: ("MVD", "W1"), "W1-x", [])
        try fixture.send(almaty)
        #expect(try figures() == [0, 0, 0])
    }

    /// Each batch has one card, so the frontier of a position tells its figure.
    @Test func aCountBesideTheApplierSeesOnePosition() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        try fixture.send(almaty)
        let (store, plan) = (fixture.store, Self.plan("WN-1"))
        let before = try #require(try store.count([plan]).position.frontiers.first).last
        let differences = Mutex<[Int64?]>([])
        let ended = DispatchSemaphore(value: 0)
        DispatchQueue(label: "counts").async {
            for _ in 0..<150 {
                let counted = try? store.count([plan])
                let difference = counted.map { Int64($0.position.frontiers[0].last - before) - $0.answers[0][0].value }
                differences.withLock { $0.append(difference) }
            }
            ended.signal()
        }
        defer {
            ended.wait()
            #expect(differences.withLock { $0 } == Array(repeating: 0, count: 150))
        }
        for number in 0..<40 { try Self.search("W\(number)", at: almaty, in: fixture) }
    }

    // MARK: Random histories

    /// Blocks and destroys the data of a random person.
    static func destroyOne(in fixture: CentreFixture, _ dice: inout Dice) throws {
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

    static func enacting(on day: Day) -> ControlEntry {
        .decision(TestAuthority.decided(.editionEnacted(TestAuthority.edition(from: day))))
    }

    /// Cards, corrections and cancellations of three territories, with joins and destructions of persons between them.
    /// Meanwhile, editions are tried and enacted, so that cards are derived again.
    @Test(arguments: [(1, FactColumns.defaultBudget), (2, 20_000)] as [(UInt64, Int)])
    func columnsFollowEveryChangeOfTheStore(seed: UInt64, budget: Int) throws {
        let fixture = try CentreFixture()
        let history = try AccountHistory(seed: seed, fixture: fixture, days: 28)
        let plans = try fixture.plansOfAllForms("2026-02")
        let columns = LiveFactColumns(budget: budget)
        var dice = Dice(seed: seed &+ 50)
        var acts = SubjectActs()
        for (turn, payload) in history.shuffled(&dice).enumerated() {
            try fixture.apply([payload])
            if dice.below(4) == 0 { try acts.one(in: fixture, &dice) }
            if turn % 10 == 9 { try Self.destroyOne(in: fixture, &dice) }
            if turn == 10 { try fixture.own(.control(Self.enacting(on: Day(year: 2026, month: 2, day: 20)))) }
            if turn == 35 {
                let tried = OwnAct.control(Self.enacting(on: Day(year: 2026, month: 3, day: 1)))
                #expect(try fixture.store.failure(of: [tried], wallMilliseconds: fixture.leaderMilliseconds) == nil)
            }
            if turn == 45 { try fixture.own(.control(Self.enacting(on: Day(year: 2026, month: 3, day: 1)))) }
            try fixture.apply([.own([])])
            // Columns above the small budget are loaded again for each count, so the usual run counts less often.
            guard turn % (budget == FactColumns.defaultBudget ? 3 : Sweep.of(12, long: 3)) == 0 else { continue }
            let some = stride(from: turn / 3 % 23, to: plans.count, by: 23).map { plans[$0] }
            try fixture.judge(some, "seed \(seed), turn \(turn)", by: columns)
            #expect(columns.columns.bytes <= budget)
        }
        #expect(try fixture.judge(plans, "seed \(seed), at the end", by: columns) > 500)
    }

    /// Rows with few different values match in every join, which generated cards seldom do.
    @Test func allFormsAndLongSeriesAreRightOverRowsThatShareTheirKeys() throws {
        let fixture = try CentreFixture()
        let year = try fixture.plansOfAllForms("2024")
        var rows = CrowdedRows(plans: year, dice: Dice(seed: 7))
        try fixture.damage(rows.statements(for: fixture.store.tables))
        #expect(try fixture.judge(year, "a year") > 2_000)

        let edition = fixture.catalogue.newest
        let series = try #require(ReportSeries("2020-10..2026-07"))
        let indicators = ["1M.03", "1E.01.TAKEN", "1E.04", "1E.21", "F10.03.MINOR", "SR.01.4.END"]
        let plans = try edition.forms.flatMap { form -> [CountPlan] in
            var form = form.withTotalsOnly
            form.indicators.removeAll { !indicators.contains($0.code) }
            guard !form.indicators.isEmpty else { return [] }
            return try series.periods.flatMap { try FormCounting(form: form, edition: edition, period: $0).plans }
        }
        #expect(try fixture.judge(plans, "70 months") > 300)
    }

    @Test(arguments: [50, 1 << 40])
    func pairsGetTheNumbersThatADictionaryGives(firsts: Int) {
        var (dice, expected) = (Dice(seed: 3), [[Int]: Int]())
        var pairs = PairNumbers(firsts: firsts, most: 3_000, StepMemory())
        for _ in 0..<3_000 {
            let pair = [dice.below(50), dice.below(30)]
            let (found, inserted) = (pairs.find(pair[0], pair[1]), pairs.insert(pair[0], pair[1]))
            #expect(found == expected[pair] ?? 0)
            #expect(inserted == expected[pair] ?? expected.count + 1)
            expected[pair] = inserted
        }
    }

    /// The rows fill three blocks of `GroupedRows`, and need several threads. Most persons are in several groups.
    @Test(arguments: [1, 3, 17, 64])
    func thousandsOfRowsCountRightInAnyNumberOfLanes(lanes: Int32) throws {
        let fixture = try CentreFixture()
        let sets = try #require(fixture.store.tables["CR-2"]?.columns.first { $0.storage == .textSet })
        let numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)"
        try fixture.damage(
            """
            \(numbers) INSERT INTO subject(number, numbered, person) SELECT i, 0, i FROM n;
            \(numbers)
            INSERT INTO fact_cr_2(record, day, territory, sender, name, is_late, subject_1, \(sets.quotedName))
            SELECT i, i % \(lanes), 'KZ-' || (i % 7), 'S', 'K' || i, 0, 1 + i % 601, ',A' || (i % 5) || ',B,' FROM n
            """)
        let layouts: [(CountPlan.Measure, [CountPlan.Group])] = [
            (.rows, [.territory]), (.distinctSubjects(slot: 1), [.territory]),
            (.distinctSubjects(slot: 1), [.territory, .elements(of: sets)]),
        ]
        let plans = layouts.flatMap { measure, groups in
            (0..<lanes).map { day in
                CountPlan(
                    kind: "CR-2", test: .always, accounted: Day(day)...Day(day + 1), joins: [], measure: measure,
                    groups: groups)
            }
        }
        #expect(try fixture.judge(plans, "\(lanes) lanes") >= 7 * plans.count)
    }

    @Test(arguments: [5, 1_000])
    func aSelectionOfFewOrManyRowsIsSortedWithItsLanes(count: Int) {
        let (memory, column) = (StepMemory(), CodeColumn(ValueCodes(.integer)))
        for value in 1...1_000 { _ = column.values.insert(Int64(value)) }
        for row in 0..<count { column.set(row * 2 % 3, at: row) }
        let passed = LaneTable(codes: column.values.count, lanes: 64, memory)
        for code in 0..<3 { passed.insert(1 << Lanes(code), at: code) }
        memory.scope {
            let sorted = Selection(Selection(of: count, column.codes, passed, memory), sortedBy: column, memory)
            let rows = sorted.rows.map { Int($0) }
            #expect(rows == (0..<count).sorted { column.codes[$0] < column.codes[$1] })
            #expect(Array(sorted.lanes) == rows.map { Lanes(1) << column.codes[$0] })
        }
    }

    @Test func afterAPreloadNoFormLoadsAColumnAndLaterCardsCount() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        try Self.search("W1", at: almaty, in: fixture)
        var preload = try ColumnPreload(for: fixture.plansOfAllForms("2026-02"), queriesOf: [], in: fixture.store)
        #expect(try (0..<200).contains { _ in try !preload.step() })
        func cached() -> [String: Set<FactCell>] {
            fixture.store.columns.columns.tables.mapValues { Set($0.columns.keys) }
        }
        let preloaded = cached()
        try Self.search("W2", at: almaty, in: fixture)
        #expect(try fixture.judge(fixture.plansOfAllForms("2026-03"), "after a preload") > 0)
        #expect(cached() == preloaded)
    }

    @Test func theRecordsOfAPlanAreThoseThatItCounts() throws {
        let fixture = try CentreFixture()
        let (almaty, kostanay) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-39"))
        try Self.search("W1", at: kostanay, in: fixture)
        #expect(try fixture.store.count(Self.plan("WN-1")).first?.value == 1)
        try Self.search("W2", at: almaty, in: fixture)
        let anchors = try fixture.rows("SELECT record FROM fact_wn_1 ORDER BY record").compactMap { Int64($0[0]) }
        let found = try fixture.store.columns.read(fixture.store) { count, _ in
            try count.records(Self.months.map { Self.plan("WN-1", in: $0) })
        }
        #expect(found == [[], anchors] && anchors.count == 2)
    }
}

/// Random rows for the fact tables, with the values that plans look for.
private struct CrowdedRows {
    private var dice: Dice
    private var wanted: [String: [String: [FactValue]]] = [:]

    init(plans: [CountPlan], dice: Dice) {
        self.dice = dice
        for filter in Set(plans.map(RowFilter.init)) { learn(filter) }
        wanted = wanted.mapValues { $0.mapValues { Set($0).sorted { "\($0)" < "\($1)" } } }
    }

    private mutating func learn(_ filter: RowFilter) {
        var tests = [filter.test]
        wanted[filter.kind, default: [:]].reserveCapacity(1)
        while let test = tests.popLast() {
            tests += test.parts
            guard case .isOneOf(let column, let values) = test else { continue }
            wanted[filter.kind, default: [:]][column.name, default: []] += values.prefix(2)
        }
        for join in filter.joins.flatMap(\.all) { learn(RowFilter(join)) }
    }

    mutating func statements(for tables: [String: FactTable]) -> String {
        var statements = (1...8).map { "INSERT INTO subject(number, numbered, person) VALUES(\($0), 0, \(min($0, 6)))" }
        for (kind, values) in wanted.sorted(by: { $0.key < $1.key }) {
            guard let table = tables[kind] else { continue }
            let names =
                ["record", "day", "territory", "sender", "name", "is_late"] + table.slots.map { "subject_\($0)" }
                + table.columns.map(\.quotedName)
            for record in 1...(["CR-3", "CT-1", "MS-1"].contains(kind) ? 90 : 30) {
                let common = ["\(record)", day(), "'KZ-\(dice.below(2))'", "'S\(dice.below(2))'", "'K\(record)'"]
                let subjects = table.slots.map { _ in dice.below(9) == 0 ? "NULL" : "\(1 + dice.below(8))" }
                let facts = table.columns.map { value(of: $0, among: values[$0.name] ?? []) }
                let row = (common + ["\(dice.below(2))"] + subjects + facts).joined(separator: ", ")
                statements.append("INSERT INTO \(table.name)(\(names.joined(separator: ", "))) VALUES(\(row))")
            }
        }
        return statements.joined(separator: "; ")
    }

    /// Returns a day of 2021 to 2025. Half of the days are in 2024, and some of these are equal.
    private mutating func day() -> String {
        "\(dice.below(2) == 0 ? 19_723 + 10 * dice.below(37) : 18_628 + dice.below(1_826))"
    }

    private mutating func value(of column: FactColumn, among wanted: [FactValue]) -> String {
        func one() -> String {
            guard !wanted.isEmpty, dice.below(8) > 0 else { return (column.isNumber ? "" : "K") + "\(dice.below(20))" }
            switch wanted[dice.below(wanted.count)] {
            case .text(let text): return text
            case .integer(let number): return "\(number)"
            case .absent: return "0"
            }
        }
        guard dice.below(7) > 0 else { return "NULL" }
        switch column.storage {
        case .day: return day()
        case .integer, .decimal: return one()
        case .text: return "'\(one())'"
        case .textSet: return "',\(Set([one(), one()]).sorted().joined(separator: ",")),'"
        }
    }
}

extension PersonStoreTests {
    @Test func personsWhoAreJoinedOrPartedCountSoAtOnce() throws {
        let plan = CountPlan(
            kind: "WN-1", test: .always, accounted: nil, joins: [], measure: .distinctSubjects(slot: 1), groups: [])
        try want("W2", StatedPerson(Self.ali, iin: Self.one))
        try want("W3", StatedPerson(Self.ali, iin: Self.two))
        #expect(try fixture.store.count(plan).first?.value == 2)
        let pair = SubjectBonds.Bond(try fixture.subject(of: "W2"), try fixture.subject(of: "W3"))
        #expect(try fixture.act(.link(pair)) == .recorded)
        #expect(try fixture.store.count(plan).first?.value == 1)
        #expect(try fixture.act(.unlink(pair)) == .recorded)
        #expect(try fixture.store.count(plan).first?.value == 2)
    }
}
