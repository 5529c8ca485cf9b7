import Law
import Records
import Storage
import Wire

/// Writes the index of a territory's audit log. It holds only values that the entries have in plaintext.
///
/// The tables are created with the first indexed entry, and can lag behind the log. Triggers apply deletions to them.
struct AuditLogIndex {
    let connection: Connection

    /// Older entries that a commit indexes in addition to its own.
    static let stepEntries = 500

    /// `day` is null unless the entry is an audited read. `place` is empty for a name that means the same officer in
    /// all logs.
    private static let tables = """
        DROP TABLE IF EXISTS journal_line;
        DROP TABLE IF EXISTS journal_count;
        CREATE TABLE journal_line(
            at INTEGER PRIMARY KEY, stamp INTEGER NOT NULL, officer TEXT NOT NULL, place TEXT NOT NULL,
            action TEXT NOT NULL, day INTEGER);
        CREATE INDEX journal_line_of_time ON journal_line(stamp);
        CREATE INDEX journal_line_of_action ON journal_line(action, stamp);
        CREATE INDEX journal_line_of_officer ON journal_line(officer, action, stamp);
        CREATE TABLE journal_count(
            officer TEXT NOT NULL, place TEXT NOT NULL, day INTEGER NOT NULL, reads INTEGER NOT NULL,
            PRIMARY KEY(officer, place, day)) WITHOUT ROWID;
        CREATE TRIGGER journal_line_added AFTER INSERT ON journal_line WHEN new.day IS NOT NULL BEGIN
            INSERT INTO journal_count VALUES(new.officer, new.place, new.day, 1)
            ON CONFLICT(officer, place, day) DO UPDATE SET reads = reads + 1;
        END;
        CREATE TRIGGER journal_deleted AFTER DELETE ON journal BEGIN
            UPDATE journal_count SET reads = reads - 1
            WHERE (officer, place, day) = (SELECT officer, place, day FROM journal_line WHERE at = old.at);
            DELETE FROM journal_line WHERE at = old.at;
        END;
        """

    func isComplete() throws -> Bool { try exists() && unindexed(limit: 1).isEmpty }

    /// Indexes up to `limit` entries. It stops at an entry that cannot be decoded, because only a scan lists that entry
    /// under every filter.
    func advance(by limit: Int, in territory: String) throws {
        if try !exists() { try connection.execute(Self.tables) }
        let insert = try connection.statement(
            "INSERT INTO journal_line(at, stamp, officer, place, action, day) VALUES(?, ?, ?, ?, ?, ?)")
        for at in try unindexed(limit: limit) {
            let bytes = try connection.row("SELECT bytes FROM entries WHERE at = ?", at) { $0.bytes(0) }
            guard let bytes, let entry = try? EntryCodec.decode(bytes) else { return }
            let (officer, action): (String, String) =
                switch entry.body {
                case .access(let access): (access.officer, access.action)
                case .control(let control): (control.journalOfficer, control.journalAction)
                case .document: ("", "")
                }
            let person = AuditedOfficer(officer).person(in: territory)
            let day: Int64? =
                AuditedReadCounts.actions.contains(action)
                ? Int64(Day(milliseconds: entry.stamp.milliseconds).number) : nil
            try insert.run(at, Int64(clamping: entry.stamp.bits), person.officer, person.territory ?? "", action, day)
        }
    }

    /// A stored shard can have lost the triggers in a repair. The tables are then out of date.
    private func exists() throws -> Bool {
        try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'journal_deleted'")
    }

    /// A log grows and shrinks only at its end, so its indexed entries are a prefix.
    private func unindexed(limit: Int) throws -> [Int64] {
        var addresses: [Int64] = []
        var end: Int64 = 0
        while addresses.count < limit, let first = try entries(after: end, through: .max, limit: 1).first {
            end = LogAddress(author: LogAddress(packed: first).author, index: (1 << 40) - 1).packed
            let last = try connection.row(
                "SELECT at FROM journal_line WHERE at BETWEEN ? AND ? ORDER BY at DESC LIMIT 1", first, end
            ) { $0.integer(0) }
            addresses += try entries(after: last ?? first - 1, through: end, limit: limit - addresses.count)
        }
        return addresses
    }

    private func entries(after start: Int64, through end: Int64, limit: Int) throws -> [Int64] {
        try connection.rows("SELECT at FROM journal WHERE at > ? AND at <= ? ORDER BY at LIMIT ?", start, end, limit) {
            $0.integer(0)
        }
    }
}
