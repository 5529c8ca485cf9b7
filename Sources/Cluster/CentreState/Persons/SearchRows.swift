import Accounts
import Law
import Storage
import StoreBase
import Synchronization
import Vault

/// Rows of the last committed transaction, as `PersonLookup` reads them.
struct SearchRows: SearchSource {
    let store: CentreStore
    let connection: Connection
    private let rows: SubjectRows
    /// The states of each account type in which a conviction can be in force.
    private let convicted: [String: Set<String>]

    init(_ store: CentreStore, _ connection: Connection) {
        self.store = store
        self.connection = connection
        rows = store.subjectRows(connection)
        convicted = store.law.convictedStates
    }

    var lookup: PersonLookup<SearchRows> { PersonLookup(self, hash: store.blind.short) }

    func subject(_ number: SubjectNumber) throws -> KnownSubject? { try rows.subject(number) }

    /// Leaves out destroyed data.
    func mention(_ number: SubjectNumber) throws -> KnownSubject? {
        try rows.mention(number).flatMap { try rows.place(of: number)?.matter == nil ? $0 : nil }
    }

    func subjects(with tie: PersonTie) throws -> [SubjectNumber] { try rows.subjects(with: tie) }

    func person(of subject: SubjectNumber) throws -> [SubjectNumber] { try rows.person(of: subject) }

    func bearers(of keys: [PersonTie], limit: Int) throws -> [[SubjectNumber]] {
        try store.index.values(of: keys.map(store.blind.token), limit: limit).map { $0.map { SubjectNumber($0) } }
    }

    func statement(of subject: SubjectNumber) throws -> StatedIdentity? {
        try connection.row("SELECT facts FROM said WHERE subject = ?", Int64(subject.number)) { $0.bytes(0) }
            .map(rows.said)
    }

    func lead(from subject: SubjectNumber) throws -> (person: SubjectNumber, isFormer: Bool)? {
        if let person = try person(describedAs: subject) { return (person, false) }
        if let person = try person(withDocumentName: subject) { return (person, false) }
        // A corrected card goes on leading to its person under the former name.
        guard try !isOnlyInDestroyedData(subject), let present = try PersonNumbers.present(subject, connection)
        else { return nil }
        return try person(describedAs: present).map { ($0, true) }
    }

    /// Returns the person of a subject that a card describes now; nil if there is no such card, or if its data were
    /// destroyed.
    func person(describedAs subject: SubjectNumber) throws -> SubjectNumber? {
        try connection.row(
            """
            SELECT person FROM subject
            WHERE number = ?1 AND matter IS NULL
                AND EXISTS(SELECT 1 FROM link WHERE link.subject = ?1 AND event IS NOT NULL)
            """, Int64(subject.number)
        ) { SubjectNumber(UInt64($0.integer(0))) }
    }

    /// A card that an official has found to be about somebody else than it says does not lead to that person.
    private func person(withDocumentName name: SubjectNumber) throws -> SubjectNumber? {
        try connection.row(
            """
            SELECT subject.person FROM document_name AS name
            CROSS JOIN party ON party.record = name.record AND party.slot = name.slot
            CROSS JOIN subject ON subject.number = party.subject
            CROSS JOIN link ON link.subject = party.subject AND link.record = party.record AND link.event IS NOT NULL
            WHERE name.subject = ? AND subject.matter IS NULL AND NOT EXISTS(
                SELECT 1 FROM parted WHERE parted.record = name.record AND parted.slot = name.slot AND parted.at > 0)
            LIMIT 1
            """, Int64(name.number)
        ) { SubjectNumber(UInt64($0.integer(0))) }
    }

    func documentNames(of subject: SubjectNumber) throws -> [StatedIdentity] {
        try connection.rows(
            """
            SELECT facts FROM said WHERE subject IN (
                SELECT name.subject FROM link CROSS JOIN document_name AS name ON name.record = link.record
                CROSS JOIN party ON party.record = name.record AND party.slot = name.slot
                WHERE link.subject = ?1 AND link.event IS NOT NULL AND party.subject = ?1 AND NOT EXISTS(
                    SELECT 1 FROM parted
                    WHERE parted.record = name.record AND parted.slot = name.slot AND parted.at > 0))
            ORDER BY subject
            """, Int64(subject.number)
        ) { $0.bytes(0) }.map(rows.said)
    }

    func openEntry(of person: SubjectNumber) throws -> OpenEntry {
        try connection.rows(
            "SELECT DISTINCT type, state, is_ended FROM account WHERE subject = ? AND subject > 0", Int64(person.number)
        ) { entry($0) }.max() ?? OpenEntry.none
    }

    func hasOpenEntry(_ subject: SubjectNumber, of person: SubjectNumber) throws -> Bool {
        try connection.rows(
            """
            SELECT DISTINCT account.type, account.state, is_ended FROM account
            CROSS JOIN account_event AS event ON event.type = account.type AND event.scope = account.scope
            CROSS JOIN link ON link.record = event.record
            WHERE account.subject = ? AND account.subject > 0 AND link.subject = ?
            """, Int64(person.number), Int64(subject.number)
        ) { entry($0) }.contains { $0 > OpenEntry.none }
    }

    /// Reads type, state and `is_ended`. A conviction can stay in force after the sentence is served.
    private func entry(_ row: Statement) -> OpenEntry {
        if convicted[row.text(0)]?.contains(row.text(1)) ?? false { return .conviction }
        guard row.integer(2) == 0 else { return .none }
        return row.text(1) == StoredAccount.wanted ? .search : .other
    }

    /// True if a subject is only what cards said before their corrections, and an act has destroyed former data there.
    /// A search must not tell that the person once had this name.
    private func isOnlyInDestroyedData(_ subject: SubjectNumber) throws -> Bool {
        guard store.hasClosures.withLock({ $0 }) else { return false }
        return try connection.holds(
            """
            SELECT 1 WHERE NOT EXISTS(SELECT 1 FROM link WHERE subject = ?1)
                AND EXISTS(SELECT 1 FROM former WHERE subject = ?1)
                AND NOT EXISTS(SELECT 1 FROM former WHERE subject = ?1 AND NOT \(CentreSchema.isFormerClosed))
            """, Int64(subject.number))
    }
}
