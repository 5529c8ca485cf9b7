import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Wire

/// Sums over the derived tables, which voters compare.
@Suite struct RollingStateDigestTests {
    private let first: CentreFixture

    init() throws {
        first = try CentreFixture()
        let almaty = try first.seat("KZ-75")
        for number in 1...60 {
            almaty.register(
                "WN-1", "W\(number)",
                [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text("75-\(number)"))]
                    + person(iin: "850707100017", "Әбенова", "Әсел-\(number)"))
            try first.send(almaty)
        }
        try pass(100)
    }

    /// Applies entries that only carry the leader's time, a second after each other.
    private func pass(_ entries: Int) throws {
        for _ in 0..<entries {
            first.leaderMilliseconds += 1_000
            try first.apply([.own([])])
        }
    }

    /// - Returns: a voter with the same log, and the number of entries that it has applied.
    private func voter(inGroupsOf size: Int) throws -> (CentreFixture, applied: Int) {
        let voter = try CentreFixture(isStarted: false)
        try voter.replay(first.history, inGroupsOf: size, reopening: false)
        return (voter, first.history.count)
    }

    @Test(arguments: [1, 7, 1_000]) func votersWithOtherTransactionsHaveTheSameSums(size: Int) throws {
        let (other, _) = try voter(inGroupsOf: size)
        #expect(first.store.sums.count == StateComparison.sent)
        #expect(Set(first.store.sums.map(\.sum)).count == StateComparison.sent)
        #expect(other.store.sums == first.store.sums)
        try other.reopen()
        #expect(other.store.sums == Array(first.store.sums.suffix(1)))
    }

    /// Each table is read to its end, so a changed value is found wherever it is.
    @Test(arguments: [
        "UPDATE account SET opened = opened + 1 WHERE subject = (SELECT MAX(subject) FROM account)",
        "UPDATE fact_wn_1 SET day = day + 1 WHERE record = (SELECT MIN(record) FROM fact_wn_1)",
        "DELETE FROM provisional WHERE serial = 30", "UPDATE salt SET salt = salt + 1",
    ]) func aChangedRowIsFound(change: String) throws {
        let (sound, applied) = try voter(inGroupsOf: 9)
        let (damaged, _) = try voter(inGroupsOf: 9)
        try damaged.reopen { try damaged.damage(change) }
        #expect(damaged.store.sums == Array(first.store.sums.suffix(1)))
        try pass(40)
        let later = Array(first.history[applied...])
        for voter in [sound, damaged] { try voter.replay(later, inGroupsOf: 4, reopening: false) }
        #expect(sound.store.sums == first.store.sums)
        #expect(damaged.store.sums.last?.index == first.store.sums.last?.index)
        #expect(damaged.store.sums.last != first.store.sums.last)
    }

    /// The key of the last row must fit into the table that holds the progress.
    @Test func noTableIsLeftOutForItsKey() throws {
        let without = try first.rows(
            """
            SELECT name FROM sqlite_schema s WHERE type = 'table' AND name NOT LIKE 'sqlite_%' AND name <> 'owner'
                AND (SELECT COUNT(*) FROM pragma_table_info(s.name) WHERE pk > 0) NOT BETWEEN 1 AND 6
            """)
        #expect(without == [])
    }
}
