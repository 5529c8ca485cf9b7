import Accounts
import CentreState
import Consensus
import Records
import Roles
import Storage
import Wire

/// Gives a store the form of an older release, so that opening it runs the migrations. The rows still follow the
/// present rules, unless a test changes them. Whole stores of those releases are in `Tests/Archive`.
extension CentreFixture {
    /// Rewrites the store as one of an older release, and opens it. The background work has not begun on return.
    ///
    /// - Parameter sql: statements that give the rows the form that the release stored.
    func upgrade(from release: Int, changing sql: String = "") throws {
        var statements = ["DELETE FROM upgrade", "DELETE FROM level"]
        if release > 1 { statements.append("INSERT INTO level VALUES(\(release), 'esep \(release).0.0', 0)") }
        if release < 6 { statements.append(Self.withoutIndexes) }
        if release < 5 {
            let past = try rows("SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB 'past_*'")
            statements += past.map { "DROP TABLE \($0[0])" } + ["DELETE FROM counter WHERE name = 'oldest position'"]
        }
        if release < 4 { statements.append(Self.withoutPersons) }
        if release < 3 { statements.append("DELETE FROM leaf; DELETE FROM tile; UPDATE chain SET leaf = NULL") }
        if release < 4 { hasLostPersons = true }
        try edit((statements + [sql]).filter { !$0.isEmpty }.joined(separator: ";"), withoutIndex: release < 4)
    }

    /// Rewrites the store as release 3 kept persons, and opens it: subjects without persons, and answers of officials
    /// as bonds and decided conflicts.
    ///
    /// - Parameter joined: groups of cards to which the linker of that release gave one subject.
    func rewindToLevelThree(joining joined: [[String]] = [], changing sql: String = "") throws {
        if !history.isEmpty { try finishDeferredWork() }
        var joining = ""
        for group in joined {
            let subjects = try group.map { try subject(of: $0).number }
            let others = subjects.dropFirst().map(String.init).joined(separator: ", ")
            joining += """
                UPDATE party SET subject = \(subjects[0]) WHERE subject IN (\(others));
                UPDATE link SET subject = \(subjects[0]) WHERE subject IN (\(others));
                DELETE FROM subject WHERE number IN (\(others));
                """
        }
        try upgrade(from: 3, changing: joining + sql)
    }

    /// Applies the upgrade entry that this member proposes when it leads. A store that is not pending gets none.
    func applyUpgradeEntry() throws {
        guard case .pending(let after) = store.upgrade else { return }
        let raise = LevelRaise(level: Level.newest.number, software: "test", upgradedAfter: after.number)
        try own(.control(.levelRaised(raise)))
    }

    private static let withoutIndexes = """
        DROP TABLE audit_term; DROP TABLE audit_block; DROP TABLE audit_count; DROP TABLE account_place;
        DROP TABLE record_term; DROP TABLE record_term_by_number; DROP TABLE feed_change;
        DELETE FROM counter
        WHERE name IN ('audit indexed', 'accounts indexed', 'records indexed', 'oldest feed position')
        """

    private static let withoutPersons = """
        INSERT INTO bond SELECT first, second, at FROM answer WHERE same = 1 AND is_named = 1;
        INSERT INTO conflict(first, second, code, record, day, decided)
            SELECT first, second, 'V110', 0, 0, at FROM answer WHERE same = 0 AND is_named = 1;
        INSERT INTO conflict(first, second, code, record, day) SELECT first, second, 'V110', record, day FROM question;
        DELETE FROM answer; DELETE FROM question; DELETE FROM said; DELETE FROM walk;
        DELETE FROM late_card; DELETE FROM restricted_person;
        UPDATE subject SET person = NULL, core = NULL, matter = NULL, death = NULL;
        UPDATE link SET event = NULL;
        DELETE FROM counter WHERE name = 'persons'
        """
}
