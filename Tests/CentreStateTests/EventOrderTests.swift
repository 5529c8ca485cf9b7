import Storage
import TestSupport
import Testing
import Wire

@testable import CentreState

/// Order of the account events, which changes with level 5.
@Suite struct EventOrderTests {
    private static let key = "SELECT name FROM pragma_table_info('account_event') WHERE pk > 0 ORDER BY pk LIMIT 2"

    @Test func theRaiseSortsTheStoredEventsByScopeAndKeepsThemAll() throws {
        let fixture = try CentreFixture(at: .fourth)
        var dice = Dice(seed: 7)
        for payload in try AccountHistory(seed: 7, fixture: fixture).shuffled(&dice) { try fixture.apply([payload]) }
        try fixture.finishDeferredWork()
        let columns = try fixture.rows("SELECT name FROM pragma_table_info('account_event')").joined()
        let all = "SELECT \(columns.joined(separator: ", ")) FROM account_event ORDER BY type, scope, record, part"
        let before = try fixture.rows(all)
        #expect(before.count > 20)
        #expect(try fixture.rows(Self.key) == [["type"], ["scope"]], "voters of release 4 digest them in this order")
        #expect(try fixture.store.check.accounts().holds)
        try fixture.raise(to: .fifth)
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
