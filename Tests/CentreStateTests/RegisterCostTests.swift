import Accounts
import Law
import Records
import Roles
import Storage
import StoreBase
import TestSupport
import Testing
import Wire

@testable import CentreState

/// Counts the SQLite steps of register queries beside few and many rows that they do not show.
struct RegisterCostTests {
    private static let man = StatedPerson("Бөкенов Досым", birth: "1985-07-07", iin: "850707100017")

    private func steps(_ fixture: CentreFixture, _ read: () throws -> Void) throws -> Int64 {
        func total() throws -> Int64 {
            let sum = "SELECT sum(nstep) FROM sqlite_stmt WHERE sql NOT LIKE '%sqlite_stmt%'"
            return try fixture.store.file.read { try $0.row(sum) { $0.integer(0) } ?? 0 }
        }
        let before = try total()
        try read()
        return try total() - before
    }

    /// - Parameter insert: statement that ends with a `SELECT` of values computed from `n`.
    private func add(_ rows: ClosedRange<Int>, _ insert: String, to fixture: CentreFixture) throws {
        try fixture.damage(
            """
            WITH RECURSIVE series(n) AS
                (SELECT \(rows.lowerBound) UNION ALL SELECT n + 1 FROM series WHERE n < \(rows.upperBound))
            \(insert) FROM series
            """)
    }

    private func expectConstantCost(_ fixture: CentreFixture, _ insert: String, _ read: () throws -> Void) throws {
        let costs = try [1...20, 21...2_000].map { rows in
            try add(rows, insert, to: fixture)
            return try steps(fixture, read)
        }
        #expect(costs[0] > 20 && costs[1] < costs[0] + 500, "\(costs)")
    }

    private func want(_ names: [String], at territory: TestTerritory, _ fixture: CentreFixture) throws {
        for name in names {
            let card = StoryCard.search(name, Self.man, in: "75-" + name)
            territory.register(card.kind, card.name, card.fields)
        }
        try fixture.send(territory)
    }

    /// Reads a short list in pages of one entry, and checks its total.
    private func scopes(_ filter: AccountFilter, of territory: String? = nil, _ fixture: CentreFixture) throws
        -> [String]
    {
        var (filter, found) = (filter, [ListedAccount]())
        filter.territory = territory
        for _ in 0..<5 { found += try fixture.store.accounts.list(filter, after: found.last?.key, limit: 1) }
        #expect(try fixture.store.accounts.total(filter) == UInt64(found.count))
        return found.map(\.key.scope)
    }

    private static let ended = "INSERT INTO account SELECT '3', '=A' || n, 0, 2026, 1, 0, 'FOUND', 1, 1, 2, NULL, 0"

    @Test func aTerritoryAndOpenEntriesSkipTheOthers() throws {
        let fixture = try CentreFixture()
        try want(["W1"], at: fixture.seat("KZ-75"), fixture)
        try want(["W2", "W3"], at: fixture.seat("KZ-10"), fixture)
        var open = AccountFilter(type: "3")
        open.isOpen = true
        try expectConstantCost(fixture, Self.ended) { () throws in
            for filter in [AccountFilter(), AccountFilter(type: "3"), AccountFilter(type: "3", state: "WANTED"), open] {
                #expect(try scopes(filter, of: "KZ-10", fixture) == ["=MVD/W2", "=MVD/W3"])
            }
            #expect(try scopes(open, fixture).count == 3)
            #expect(try scopes(AccountFilter(type: "1"), of: "KZ-10", fixture).isEmpty)
        }
    }

    @Test func aTerritorysListIsCompleteDuringTheBackfill() throws {
        let fixture = try CentreFixture()
        let (almaty, abai) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-10"))
        try want(["W1"], at: almaty, fixture)
        try want(["W2"], at: abai, fixture)
        try add(1...2_500, Self.ended, to: fixture)
        try fixture.upgrade(from: 5)
        try want(["0"], at: abai, fixture)
        for isComplete in [false, false, true] {
            #expect(try fixture.store.file.read(AccountTerritoryIndex.isComplete) == isComplete)
            #expect(try scopes(AccountFilter(type: "3"), of: "KZ-10", fixture) == ["=MVD/0", "=MVD/W2"])
            try fixture.apply([.own([])])
        }
    }

    @Test func aStateThatFollowsExpirySkipsRunningTerms() throws {
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        try fixture.damage(
            """
            INSERT INTO account VALUES('8', 'x', 0, 2026, 1, 0, 'BARRED', 0, 1, NULL, 9, 0),
                ('8', 'y', 0, 2026, 2, 0, 'TERM-END', 1, 1, 2, NULL, 0),
                ('8', 'z', 0, 2026, 3, 0, 'BARRED', 0, 1, NULL, 5, 0)
            """)
        let running = "INSERT INTO account SELECT '8', 'a' || n, 0, 2026, n, 0, 'BARRED', 0, 1, NULL, 99999, 0"
        try expectConstantCost(fixture, running) { () throws in
            for type in ["8", nil] {
                #expect(try scopes(AccountFilter(type: type, state: "TERM-END"), fixture) == ["x", "y", "z"])
            }
        }
        try add(3_001...13_000, running.replacing("99999", with: "9"), to: fixture)
        #expect(try fixture.store.accounts.total(AccountFilter(type: "8", state: "TERM-END")) == 10_003)
    }

    @Test func expiredRecordsSkipNewerCardsInEachLog() throws {
        let (fixture, today) = (try CentreFixture(), Day(year: 2026, month: 3, day: 3))
        for code in ["KZ-75", "KZ-10"] {
            let territory = try fixture.seat(code)
            let old = Value.day(Day(year: 2020, month: 1, day: 10))
            territory.register("CR-2", code, Self.man.fields + [("status", .text("SUSP")), ("event_date", old)])
            try fixture.send(territory)
        }
        let edition = TestAuthority.edition(from: today.adding(days: -1)) { files in
            files["storage_terms.json"] = #"{"terms":[{"kind":"CR-2","law":"Order 7","after":"event_date","years":5}]}"#
        }
        try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(edition)))))
        let newer = """
            INSERT INTO fact_cr_2(record, day, territory, sender, name, is_late, f_event_date)
            SELECT n, 0, '', '', '', 0, \(today.number)
            """
        try expectConstantCost(fixture, newer) { () throws in
            let expired = fixture.store.expiredData(on: today)
            let first = try expired.page(after: 0, limit: 1)
            let rest = try expired.page(after: first.next ?? 0, limit: 5)
            #expect((first.lines + rest.lines).map(\.number.serial) == [1, 2] && rest.next == nil)
        }
    }

    @Test func theRemarksOnANoticeSkipThePersonsOtherEntries() throws {
        let fixture = try CentreFixture()
        try want(["W1"], at: fixture.seat("KZ-75"), fixture)
        let notice = try #require(try fixture.store.accounts.list(type: "3", limit: 1).first)
        let person = try #require(notice.subject).number
        let cases = "INSERT INTO account SELECT '1', '~' || n, \(person), 2026, 1, 0, 'SUSP', 0, 1, NULL, NULL, 0"
        try expectConstantCost(fixture, cases) { () throws in
            #expect(try fixture.store.remarks.grounds(of: notice, on: notice.opened).isEmpty)
        }
    }

    @Test func aDryRunKeepsTheTableOfUnidentifiedPersons() throws {
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        try fixture.reopen()
        try fixture.store.undoing { apply in
            apply.likeness.gone.insert(1)
            try apply.likenessReview.compareTouched()
        }
        #expect(try fixture.store.likeness.take() != nil)
    }

    /// Only an earlier opening changes the territory of a record. It arrives as a copy, or by a join.
    @Test(arguments: [false, true]) func anEntryFollowsTheTerritoryOfItsRecord(isJoined: Bool) throws {
        let fixture = try CentreFixture()
        let (almaty, abai) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-10"))
        almaty.stamp = Stamp(bits: abai.stamp.bits + 100)
        try want(["W1"], at: almaty, fixture)
        let card = StoryCard.search("W1", Self.man, in: isJoined ? "10-1" : "75-W1")
        abai.register(card.kind, card.name, card.fields)
        try fixture.send(abai)
        let join = SubjectAct.join(Serial(year: 2026, serial: 1), Serial(year: 2026, serial: 2))
        if isJoined { #expect(try fixture.act(join) == .recorded) }
        #expect(try scopes(AccountFilter(type: "3"), of: "KZ-10", fixture) == ["=MVD/W1"])
        #expect(try scopes(AccountFilter(type: "3"), of: "KZ-75", fixture).isEmpty)
    }
}
