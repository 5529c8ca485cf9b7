import Accounts
import Storage

extension CentreFixture {
    /// Rewrites the store as release 3 kept persons, and opens it as this program does after the upgrade: subjects
    /// without persons, and answers of officials as bonds and decided conflicts. Whole stores of that release are in
    /// `Tests/Archive`.
    ///
    /// - Parameter joined: groups of cards to which the linker of that release gave one subject.
    func rewindToLevelThree(joining joined: [[String]] = []) throws {
        if !history.isEmpty { try finishDeferredWork() }
        rewoundAfter = history.count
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
        let past = try rows("SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB 'past_*'")
        let dropping = past.map { "DROP TABLE \($0[0]);" }.joined()
        try reopen(withoutIndex: true) { try damage(joining + dropping + Self.rewinding) }
    }

    private static let rewinding = """
        INSERT INTO bond SELECT first, second, at FROM answer WHERE same = 1 AND is_named = 1;
        INSERT INTO conflict(first, second, code, record, day, decided)
            SELECT first, second, 'V110', 0, 0, at FROM answer WHERE same = 0 AND is_named = 1;
        INSERT INTO conflict(first, second, code, record, day) SELECT first, second, 'V110', record, day FROM question;
        DELETE FROM answer; DELETE FROM question; DELETE FROM said; DELETE FROM walk;
        DELETE FROM late_card; DELETE FROM restricted_person;
        UPDATE subject SET person = NULL, core = NULL, matter = NULL, death = NULL;
        UPDATE link SET event = NULL;
        DROP TABLE IF EXISTS audit_term; DROP TABLE IF EXISTS audit_block; DROP TABLE IF EXISTS audit_count;
        DELETE FROM counter WHERE name = 'audit indexed';
        DROP TABLE IF EXISTS account_place; DELETE FROM counter WHERE name = 'accounts indexed';
        DROP TABLE IF EXISTS record_term; DROP TABLE IF EXISTS record_term_by_number;
        DELETE FROM counter WHERE name = 'records indexed';
        DROP TABLE IF EXISTS feed_change; DELETE FROM counter WHERE name = 'oldest feed position';
        DELETE FROM counter WHERE name IN ('persons', 'oldest position');
        DELETE FROM level; INSERT INTO level VALUES(3, 'esep 3.0.0', 0);
        """
}
