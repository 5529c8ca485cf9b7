import Storage
import TestSupport
import Testing
import Wire

@testable import CentreState

/// Order of the account events, which releases up to 4 stored by type.
@Suite struct EventOrderTests {
    private static let key = "SELECT name FROM pragma_table_info('account_event') WHERE pk > 0 ORDER BY pk LIMIT 2"

    @Test func aMigrationSortsTheStoredEventsByScopeAndKeepsThemAll() throws {
        let fixture = try CentreFixture()
        var dice = Dice(seed: 7)
        for payload in try AccountHistory(seed: 7, fixture: fixture).shuffled(&dice) { try fixture.apply([payload]) }
        try fixture.finishDeferredWork()
        let columns = try fixture.rows("SELECT name FROM pragma_table_info('account_event')").joined()
        let all = "SELECT \(columns.joined(separator: ", ")) FROM account_event ORDER BY type, scope, record, part"
        let before = try fixture.rows(all)
        #expect(before.count > 20)
        let list = columns.joined(separator: ", ")
        try fixture.upgrade(
            from: 4,
            changing: """
                CREATE TABLE by_type(\(list), PRIMARY KEY(type, scope, record, part)) WITHOUT ROWID;
                INSERT INTO by_type SELECT \(list) FROM account_event; DROP TABLE account_event;
                ALTER TABLE by_type RENAME TO account_event
                """)
        #expect(try fixture.rows(Self.key) == [["scope"], ["type"]])
        #expect(try fixture.rows(all) == before)
        try fixture.finishDeferredWork()
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test(arguments: ["type, '~none', subject", "type, scope, 999999"])
    func theCheckNamesAnEntryThatNoEventCauses(key: String) throws {
        let fixture = try CentreFixture()
        var dice = Dice(seed: 7)
        for payload in try AccountHistory(seed: 7, fixture: fixture).shuffled(&dice) { try fixture.apply([payload]) }
        try fixture.damage(
            """
            INSERT INTO account SELECT \(key), year, serial, part, state, is_ended, opened, ended, until, conflict
            FROM account LIMIT 1
            """)
        let differences = try fixture.store.check.accounts().differences
        #expect(differences.count { $0.contains("the archive gives no such entry") } == 1, "\(differences)")
    }
}
