import Storage

/// Statements that apply entries at the centre. Each is prepared once for a connection.
enum CentreSQL: Int, CaseIterable {
    case insertArchive, insertSalt, insertSuspect, insertChain, updateAuthor, insertLeaf, insertTile
    case insertRecord, updateRecord, insertAmendment, insertConfirmed, insertProvisional
    case insertParty, deleteParty, insertFormer, selectParties, deleteLink, selectLinks
    case selectLinkedKinds
    case insertPerson, insertSaid, insertDatedLink
    case raiseFinding, withdrawFinding, selectOpenFindings
    case insertAwaited, deleteAwaited, selectAwaited, insertDue, deleteDue, advanceDue, selectDue
    case selectStanding
    case insertDiscrepancy, deleteDiscrepancies
    case insertEvent, deleteEvents, selectEvents, insertAccount, deleteAccount, insertPlaces
    case insertDownlink, updateDownlinkEnd
    case insertJournal, insertJournalSubject
    case insertPosition

    /// Text for the tables that answer.
    var text: String { text(in: .present) }

    func text(in set: TableSet) -> String {
        switch self {
        case .insertArchive: "INSERT INTO archive(at, bytes) VALUES(?, ?)"
        case .insertSalt: "INSERT INTO salt(at, salt) VALUES(?, ?)"
        case .insertSuspect: "INSERT INTO suspect(at) VALUES(?)"
        case .insertChain: "INSERT OR REPLACE INTO chain(at, digest, leaf) VALUES(?, ?, ?)"
        case .insertLeaf: "INSERT INTO leaf(n, hash) VALUES(?, ?)"
        case .insertTile: "INSERT INTO tile(level, n, hash) VALUES(?, ?, ?)"
        case .updateAuthor: "UPDATE author SET last = ?, digest = ? WHERE number = ?"
        case .insertRecord:
            """
            INSERT INTO record(at, high, low, kind, territory, year, serial, day, state)
            VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?)
            """
        case .updateRecord: "UPDATE record SET state = ?, day = ?, territory = ? WHERE at = ?"
        case .insertAmendment: "INSERT INTO amendment(record, at, year, serial, place) VALUES(?, ?, ?, ?, ?)"
        case .insertConfirmed: "INSERT INTO confirmed(number, record) VALUES(?, ?)"
        case .insertProvisional:
            "INSERT INTO provisional(author, kind, year, serial, record) VALUES(?, ?, ?, ?, ?)"
        case .insertParty: "INSERT OR REPLACE INTO \(set.name("party"))(record, slot, subject) VALUES(?, ?, ?)"
        case .deleteParty: "DELETE FROM \(set.name("party")) WHERE record = ? AND slot = ?"
        case .insertFormer: "INSERT INTO \(set.name("former"))(record, slot, place, subject) VALUES(?, ?, ?, ?)"
        case .selectParties: "SELECT slot, subject FROM \(set.name("party")) WHERE record = ? ORDER BY slot"
        case .deleteLink: "DELETE FROM \(set.name("link")) WHERE subject = ? AND record = ?"
        case .selectLinks: "SELECT record FROM \(set.name("link")) WHERE subject = ? ORDER BY record LIMIT ?"
        case .selectLinkedKinds:
            """
            SELECT link.record, record.kind FROM link LEFT JOIN record ON record.at = link.record
            WHERE link.subject = ? ORDER BY link.record LIMIT ?
            """
        case .insertPerson:
            "INSERT INTO \(set.name("subject"))(number, numbered, person, core, matter) VALUES(?1, ?4, ?1, ?2, ?3)"
        case .insertSaid: "INSERT INTO said(subject, facts) VALUES(?, ?)"
        case .insertDatedLink:
            """
            INSERT INTO \(set.name("link"))(subject, record, event) VALUES(?, ?, ?)
            ON CONFLICT(subject, record) DO UPDATE SET event = excluded.event WHERE event IS NOT excluded.event
            """
        case .raiseFinding:
            """
            INSERT INTO finding(record, at, code, severity, path, other, raised, body) VALUES(?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT(record, at, code, path, other)
            DO UPDATE SET severity = excluded.severity, raised = excluded.raised, withdrawn = NULL
            """
        case .withdrawFinding:
            "UPDATE finding SET withdrawn = ? WHERE record = ? AND at = ? AND code = ? AND path = ? AND other = ?"
        case .selectOpenFindings:
            """
            SELECT at, code, severity, path, other FROM finding WHERE record = ? AND withdrawn IS NULL
            ORDER BY at, code, path, other
            """
        case .insertAwaited: "INSERT OR IGNORE INTO awaited(high, low, record, code, path) VALUES(?, ?, ?, ?, ?)"
        case .deleteAwaited: "DELETE FROM awaited WHERE record = ? AND code = ? AND path = ?"
        case .selectAwaited: "SELECT record, code, path FROM awaited WHERE high = ? AND low = ?"
        case .insertDue: "INSERT OR IGNORE INTO due(day, record, code, path) VALUES(?, ?, ?, ?)"
        case .deleteDue: "DELETE FROM due WHERE day = ? AND record = ? AND code = ? AND path = ?"
        case .advanceDue:
            """
            UPDATE OR REPLACE due SET day = day - 1 WHERE day = ? AND record >= ? AND record < ? AND code = ?
            """
        case .selectDue:
            """
            SELECT day, record, code, path FROM due WHERE day BETWEEN ? AND ? ORDER BY day, record, code, path LIMIT ?
            """
        case .selectStanding:
            """
            SELECT kind, year, serial, state, EXISTS(SELECT 1 FROM amendment WHERE amendment.record = record.at)
            FROM record WHERE at = ?
            """
        case .insertDiscrepancy: "INSERT INTO discrepancy(record, field, kind, territory) VALUES(?, ?, ?, ?)"
        case .deleteDiscrepancies: "DELETE FROM discrepancy WHERE record = ?"
        case .insertEvent:
            """
            INSERT OR REPLACE INTO \(set.name("account_event"))(
                type, scope, record, part, effect, state, subject, day, until, year, serial, stamp, cancelled,
                act)
            VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """
        case .deleteEvents: "DELETE FROM \(set.name("account_event")) WHERE type = ? AND scope = ? AND record = ?"
        case .selectEvents:
            """
            SELECT part, effect, state, subject, day, until, year, serial, stamp, cancelled, act
            FROM \(set.name("account_event")) WHERE type = ? AND scope = ?
            """
        case .insertAccount:
            """
            INSERT OR REPLACE INTO \(set.name("account"))(
                type, scope, subject, year, serial, part, state, is_ended, opened, ended, until, conflict)
            VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """
        case .insertPlaces:
            """
            INSERT OR IGNORE INTO account_place(place, type, scope)
            SELECT \(CentreAccounts.territory), type, scope FROM \(set.name("account")) AS account
            WHERE type = ? AND scope = ?
            """
        case .deleteAccount: "DELETE FROM \(set.name("account")) WHERE type = ? AND scope = ? AND subject = ?"
        case .insertDownlink: "INSERT INTO downlink(territory, position, at, bytes) VALUES(?, ?, ?, ?)"
        case .updateDownlinkEnd:
            """
            INSERT INTO downlink_end(territory, last) VALUES(?, ?)
            ON CONFLICT(territory) DO UPDATE SET last = excluded.last
            """
        case .insertJournal: "INSERT INTO journal(at, stamp, officer, action) VALUES(?, ?, ?, ?)"
        case .insertJournalSubject: "INSERT OR IGNORE INTO journal_subject(subject, at) VALUES(?, ?)"
        case .insertPosition: "INSERT OR REPLACE INTO past_position(author, idx, last, leader) VALUES(?, ?, ?, ?)"
        }
    }
}

/// Statements of one connection, each looked up once. A class, because all parts of a transaction share them.
final class CentreStatements {
    let connection: Connection
    /// Sets into which accounts and facts are written now.
    var sets: [TableSet] = []
    private var taken: [Statement?] = Array(
        repeating: nil, count: CentreSQL.allCases.count * TableSet.allCases.count)
    private var facts: [String: (insertion: Statement, deletion: Statement)] = [:]

    init(_ connection: Connection) {
        self.connection = connection
    }

    subscript(_ sql: CentreSQL, in set: TableSet = .present) -> Statement {
        get throws {
            let place = set.rawValue * CentreSQL.allCases.count + sql.rawValue
            if let held = taken[place] { return held }
            let statement = try connection.statement(sql.text(in: set))
            taken[place] = statement
            return statement
        }
    }

    /// Drops the statements of the fact tables after an edition has added columns, or a set has replaced another.
    func forgetFacts() {
        facts = [:]
    }

    func facts(_ table: FactTable, in set: TableSet) throws -> (insertion: Statement, deletion: Statement) {
        let name = set.name(table.name)
        if let held = facts[name] { return held }
        let pair = (
            // SQLite would copy all pages that `INSERT OR REPLACE` changes, because the table has an index.
            insertion: try connection.statement("INSERT INTO \(name)\(table.row)"),
            deletion: try connection.statement("DELETE FROM \(name) WHERE record = ?")
        )
        facts[name] = pair
        return pair
    }
}
