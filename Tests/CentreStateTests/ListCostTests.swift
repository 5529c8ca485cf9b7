import Law
import Records
import Storage
import Testing

@testable import CentreState

/// Counts the SQLite steps of lists beside few and many rows that they do not show.
struct ListCostTests {
    private let fixture: CentreFixture

    /// Stores three rows in each table. They sort after all rows of `addOthers`.
    init() throws {
        fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        for row in 9_001...9_003 {
            let withdrawn = row == 9_002 ? "2" : "NULL"
            try fixture.damage(
                """
                INSERT INTO record VALUES(\(row), 0, 0, 'WN-1', 'KZ-10', 2026, \(row), 0, 0, NULL);
                INSERT INTO finding VALUES(\(row), \(row), 'X001', 1, '', '', 1, \(withdrawn), 'COURT');
                INSERT INTO account VALUES('3', 'z\(row)', 0, 2026, \(row), 0, 'WANTED', 0, 500, NULL, NULL, 0);
                INSERT INTO fact_wn_1(record, day, territory, sender, name, is_late)
                    VALUES(\(row), 0, 'KZ-10', 'COURT-\(row % 2)', '', 1);
                INSERT INTO proceeding VALUES(\(row), 'CLAIM', 'OPEN', 0, \(row == 9_003 ? "7" : "NULL"), 0, 0, 0)
                """)
        }
    }

    private func addOthers(_ rows: ClosedRange<Int>) throws {
        try fixture.damage(
            """
            CREATE TEMP TABLE other AS WITH RECURSIVE series(n) AS
                (SELECT \(rows.lowerBound) UNION ALL SELECT n + 1 FROM series WHERE n < \(rows.upperBound))
                SELECT n FROM series;
            INSERT INTO record SELECT n, 0, 0, 'AD-1', 'KZ-75', 2026, n, 0, 0, NULL FROM other;
            INSERT INTO finding SELECT n, n, 'X002', 2, '', '', 1, 2, 'POLICE' FROM other;
            INSERT INTO account SELECT '3', 'a' || n, 0, 2026, n, 0, 'WANTED', n % 2, 1, NULL, 2, 0 FROM other;
            INSERT INTO account_event(type, scope, record, part, effect, state, subject, day, year, serial, stamp,
                cancelled) SELECT '3', 'a' || n, n, 0, 1, 'WANTED', 0, 1, 2026, n, 0, 0 FROM other;
            INSERT INTO candidate SELECT n, 9003, 50, 0, NULL, NULL FROM other;
            INSERT INTO amendment SELECT n, n, 2026, n, 0 FROM other;
            INSERT INTO fact_wn_1(record, day, territory, sender, name, is_late)
                SELECT n, 0, 'KZ-75', 'POLICE', '', 1 FROM other;
            INSERT INTO proceeding SELECT n, 'REQUEST', 'OPEN', 0, NULL, 0, 0, 0 FROM other
            """)
    }

    /// Consecutive reads use the same connection, whose cached statements keep their counters.
    private func steps() throws -> Int64 {
        try fixture.store.file.read { connection in
            try connection.row("SELECT sum(nstep) FROM sqlite_stmt WHERE sql NOT LIKE '%sqlite_stmt%'") {
                $0.integer(0)
            } ?? 0
        }
    }

    private func expectConstantCost(_ read: () throws -> Void) throws {
        let costs = try [1...20, 21...2_000].map { rows in
            try addOthers(rows)
            let before = try steps()
            try read()
            return try steps() - before
        }
        #expect(costs[0] > 50 && costs[1] < costs[0] + 500, "\(costs)")
    }

    @Test func filteredFindingsSkipTheOthers() throws {
        func list(_ filter: FindingFilter, _ severity: RuleSeverity? = nil) throws -> [UInt32] {
            try fixture.store.findings.list(filter, severity: severity).map(\.number.serial)
        }
        try expectConstantCost { () throws in
            for filter: FindingFilter in [
                .init(territory: "KZ-10"), .init(body: "COURT"), .init(code: "X001"), .init(kind: "WN-1"),
            ] {
                #expect(try list(filter) == [9_001, 9_002, 9_003])
            }
            #expect(try list(.init(limit: 2), .error) == [9_001, 9_002])
            #expect(try list(.init(limit: 2)) == [1, 2])
            #expect(try list(.init(isOpen: true)) == [9_001, 9_003])
            #expect(try list(.init(territory: "KZ-10", kind: "AD-1")).isEmpty)
            #expect(try list(.init(isReconciliation: true)).isEmpty)
        }
    }

    @Test func registersSkipEndedEntriesAndOtherDays() throws {
        let accounts = fixture.store.accounts
        var filter = AccountFilter(type: "3")
        filter.from = Day(400)
        try expectConstantCost { () throws in
            #expect(try accounts.openCounts() == ["3": 3])
            #expect(try accounts.total(filter) == 3)
            let first = try accounts.list(filter, after: nil, limit: 2)
            let rest = try accounts.list(filter, after: first.last?.key, limit: 2)
            #expect((first + rest).map(\.key.scope) == ["z9001", "z9002", "z9003"])
        }
    }

    @Test func lateCardsSkipOtherSendersAndTerritories() throws {
        func list(_ filter: FindingFilter) throws -> [UInt32] {
            try fixture.store.findings.lateCards(filter).map(\.number.serial)
        }
        try expectConstantCost { () throws in
            #expect(try list(.init(territory: "KZ-10")) == [9_001, 9_002, 9_003])
            #expect(try list(.init(body: "COURT-1")) == [9_001, 9_003])
            #expect(try list(.init(territory: "KZ-10", body: "POLICE")).isEmpty)
            #expect(try list(.init(limit: 2)) == [1, 2])
        }
    }

    @Test func similarRecordsSkipLessSimilarOnes() throws {
        try fixture.damage(
            "INSERT INTO candidate VALUES(9001, 9002, 90, 0, NULL, NULL), (9001, 9003, 90, 0, NULL, NULL)")
        try expectConstantCost { () throws in
            let first = try fixture.store.candidates(of: nil, limit: 1)
            let rest = try fixture.store.candidates(of: nil, after: first.last?.sortKey, limit: 2)
            #expect((first + rest).map(\.sortKey) == [[90, 9_001, 9_002], [90, 9_001, 9_003], [50, 1, 9_003]])
        }
    }

    @Test func registersSkipOtherStates() throws {
        try fixture.damage("UPDATE account SET state = 'FOUND' WHERE serial > 9001")
        try expectConstantCost { () throws in
            for type in ["3", nil] {
                let page = try fixture.store.accounts.list(.init(type: type, state: "FOUND"), after: nil, limit: 5)
                #expect(page.map(\.key.scope) == ["z9002", "z9003"])
            }
        }
    }

    @Test func retiringAnOfficeSkipsTheRecordsOfOthers() throws {
        let abai = try fixture.seat("KZ-10")
        abai.register("CR-1", "offence", [("case_no", .text("10-1"))])
        try fixture.send(abai)
        try expectConstantCost { () throws in
            #expect(try fixture.store.recordsEverHeld(by: "KZ-10") == 1)
            #expect(try fixture.store.recordsEverHeld(by: "KZ-75") == 0)
        }
    }

    /// SQLite counts a table in one step, so a row that bypasses the store reveals a scan instead.
    @Test func theRecordCountFollowsCommitsWithoutAScan() throws {
        let fixture = try CentreFixture()
        let abai = try fixture.seat("KZ-10")
        abai.register("CR-1", "offence", [("case_no", .text("10-1"))])
        try fixture.send(abai)
        try fixture.damage("INSERT INTO record VALUES(9001, 0, 0, 'WN-1', 'KZ-10', 2026, 9001, 0, 0, NULL)")
        #expect(try fixture.store.counts().records == 1)
        try fixture.reopen(withoutIndex: false) { try fixture.damage("DELETE FROM record WHERE at = 9001") }
        #expect(try fixture.store.counts().records == 1)
    }

    @Test func aMistypedRegisterNumberReadsNoOtherEvents() throws {
        let abai = try fixture.seat("KZ-10")
        abai.register("CR-1", "offence", [("case_no", .text("10-1"))])
        try fixture.send(abai)
        try expectConstantCost { () throws in
            #expect(try fixture.store.accounts.entry(type: "3", number: "3/2026/00000001") == nil)
        }
    }

    @Test func aPageOfProceedingsSeeksToItsCursor() throws {
        func list(_ codes: [String]?, lateOn day: Day? = nil, after anchor: Int64? = nil) throws -> [Int64] {
            let place = anchor.map { CentreProceedings.Place(until: CentreProceedings.endless, anchor: $0) }
            return try fixture.store.proceedings.open(codes: codes, lateOn: day, after: place, limit: 2).map(\.anchor)
        }
        try expectConstantCost { () throws in
            #expect(try list(nil) == [9_003, 1])
            #expect(try list(["REQUEST", "CLAIM"]) == [9_003, 1])
            #expect(try list(["CLAIM"]) == [9_003, 9_001])
            #expect(try list(nil, after: 9_001) == [9_002])
            #expect(try list(nil, lateOn: Day(8)) == [9_003])
            #expect(try list(nil, lateOn: Day(7)).isEmpty)
        }
    }

    @Test func aRecordSearchStartsAtItsTerritoryAndKind() throws {
        let records = fixture.store.records
        try expectConstantCost { () throws in
            #expect(try records.list(territory: "KZ-10", kind: nil, after: nil, scanned: 2).next == 9_002)
            #expect(try records.list(territory: nil, kind: "WN-1", after: nil, scanned: 2).next == 9_002)
            #expect(try records.list(territory: nil, kind: "CR-1", after: nil, scanned: 2).next == nil)
        }
    }

    @Test func theNewestRecordsSkipOtherTerritoriesAndKinds() throws {
        let year: Int64 = 2026 << 32
        func next(_ territory: String?, _ kind: String?, after place: Int64? = nil) throws -> Int64? {
            let records = fixture.store.records
            return try records.list(territory: territory, kind: kind, after: place, scanned: 2, isNewestFirst: true)
                .next.map { $0 - year }
        }
        try expectConstantCost { () throws in
            #expect(try next("KZ-10", nil) == 9_002)
            #expect(try next("KZ-10", "WN-1") == 9_002)
            #expect(try next(nil, "WN-1", after: year + 9_002) == nil)
            #expect(try next("KZ-75", nil, after: year + 10) == 8)
            #expect(try next(nil, "AD-1", after: year + 10) == 8)
        }
    }

    @Test func anOlderStoreGetsEachIndexOnce() throws {
        let fixture = try CentreFixture()
        let count = "SELECT count(*) FROM sqlite_schema WHERE type = 'index'"
        let before = try fixture.rows(count)
        try fixture.reopen(withoutIndex: false) {
            try fixture.damage(
                "DROP INDEX record_of_kind; DROP INDEX account_of_day; CREATE INDEX renamed ON account(opened)")
        }
        #expect(try fixture.rows(count) == before)
        #expect(try fixture.rows("SELECT 1 FROM sqlite_schema WHERE name = 'record_of_kind'").count == 1)
    }
}
