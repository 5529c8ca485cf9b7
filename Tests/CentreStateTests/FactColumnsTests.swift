import Accounts
import Consensus
import Law
@testable import Reports
@testable import CentreState
import Storage
import Testing

/// Tests of the columns in memory and of their limits.
struct FactColumnsTests {
    @Test func aColumnKeepsItsCodesWhenItWidens() {
        let column = CodeColumn(ValueCodes(.integer))
        let codes = [0, 255, 1, 256, 65_535, 7, 65_536, Int(UInt32.max)]
        for (place, code) in codes.enumerated() {
            column.set(code, at: place * 50)
            #expect((0...place).map { column.codes[$0 * 50] } == Array(codes[...place]))
        }
        #expect(column.codes[349] == 0)
    }

    @Test func valuesKeepTheirCodes() {
        let (numbers, texts) = (ValueCodes(.integer), ValueCodes(.text))
        let words = (0..<300).map { String(repeating: "ж", count: $0 % 7) + "\($0)" } + [""]
        for _ in 0..<2 {
            for (place, word) in words.enumerated() {
                #expect(Array(word.utf8).withUnsafeBytes { texts.insert($0) } == place + 1)
                #expect(numbers.insert(Int64(-place) << 32) == place + 1)
            }
        }
        #expect(words.map { texts.text(of: texts.find($0)) } == words)
        #expect(texts.find("other") == 0 && numbers.find(1) == 0 && numbers.find(0) == 1)
    }

    @Test func notesWaitForTheirCommitAndEndAtALimit() {
        let pending = DirtyFactQueue(limit: 3)
        var notes = DirtyFactRows()
        notes.notePerson(of: SubjectNumber(1))
        for index: LogIndex in [4, 5, 6] { pending.add(notes, at: index) }
        #expect(pending.take(after: 0, upTo: 5)?.count == 2)
        #expect(pending.take(after: 5, upTo: 6)?.count == 1)
        for index: LogIndex in [7, 8, 9, 10, 11] { pending.add(notes, at: index) }
        #expect(pending.take(after: 6, upTo: 9) == nil)
        #expect(pending.take(after: 9, upTo: 10) == nil, "columns that were loaded at 9 lack the changes of 10")
        #expect(pending.take(after: 10, upTo: 11)?.count == 1)
        notes.noteEverything()
        pending.add(notes, at: 12)
        #expect(pending.take(after: 11, upTo: 12) == nil)
    }

    /// Fills fact tables with rows that all have one case.
    private func fill(_ kinds: [String], rows: Int, in fixture: CentreFixture) throws {
        for table in kinds.compactMap({ fixture.store.tables[$0] }) {
            try fixture.damage(
                """
                WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < \(rows))
                INSERT INTO \(table.name)(record, day, territory, sender, name, is_late, f_case_no)
                SELECT n, 20500, 'KZ-75', 'MVD', n, 0, 'one' FROM numbers
                """)
        }
    }

    @Test func theLeastRecentlyUsedColumnsLeaveFirst() throws {
        let fixture = try CentreFixture()
        let kinds = ["CR-1", "CR-2", "CR-3"]
        try fill(kinds, rows: 1_000, in: fixture)
        func loaded(after asked: [String], budget: Int) throws -> (kinds: [String], bytes: Int) {
            let present = LiveFactColumns(budget: budget)
            for kind in asked {
                let plan = CountPlan(kind: kind, test: .always, accounted: nil, joins: [], measure: .rows, groups: [])
                #expect(try present.read(fixture.store) { count, _ in try count.answers([plan]) }[0][0].value == 1_000)
            }
            let names = present.columns.tables.keys
            return (kinds.filter { names.contains(fixture.store.tables[$0]?.name ?? "") }, present.columns.bytes)
        }
        let one = try loaded(after: ["CR-1"], budget: .max).bytes
        #expect(try loaded(after: ["CR-1", "CR-2", "CR-1", "CR-3"], budget: one * 5 / 2).kinds == ["CR-1", "CR-3"])
        #expect(try loaded(after: kinds, budget: one / 2) == ([], 0), "a form above the budget is counted, not kept")
    }

    /// A comparison of each row with each other one would take 400 million steps.
    @Test func rowsThatAllShareOneKeyAreJoinedInOnePass() throws {
        let fixture = try CentreFixture()
        try fill(["CR-3"], rows: 20_000, in: fixture)
        try fixture.damage("UPDATE fact_cr_3 SET f_decision_date = record")
        let columns = try #require(fixture.store.tables["CR-3"]).columns
        let key = try #require(columns.first { $0.name == "case_no" })
        let day = try #require(columns.first { $0.name == "decision_date" })
        var join = FactJoin(kind: "CR-3", test: .always, accounted: nil, keys: [], exists: true)
        join.keys = [.columns(own: key, other: key)]
        join.later = .init(own: day, other: day)
        let plan = CountPlan(kind: "CR-3", test: .always, accounted: nil, joins: [join], measure: .rows, groups: [])
        #expect(try fixture.store.count(plan).first?.value == 19_999)
    }

    @Test func aMigrationDeletesTheIndexesOfDates() throws {
        let fixture = try CentreFixture()
        let indexes = "SELECT name FROM sqlite_schema WHERE type = 'index' ORDER BY name"
        let before = try fixture.rows(indexes)
        try fixture.upgrade(
            from: 7,
            changing:
                #"CREATE INDEX fact_ct_1_40 ON fact_ct_1("f_court_in_force") WHERE "f_court_in_force" IS NOT NULL"#)
        #expect(try fixture.rows(indexes) == before)
    }
}
