import Accounts
import Consensus
import Records
import Storage

/// Keeps what a proposal replaces, so that figures can be counted at an earlier position (`PastFacts`).
///
/// A new card writes nothing here: its address and the frontier of its author tell when it arrived. Every row names
/// the index of a proposal, never that of a transaction, so all voters store equal rows.
struct PastRows: ApplyComponent {
    let apply: CentreApply

    /// `past_position`: frontier of an author, and the leader's clock, after a proposal. `past_person`: person of a
    /// subject before the proposal `until`. `past_handed`: proposal with the first document or zero report of a row
    /// in `handed`.
    static let tables = """
        CREATE TABLE past_position(
            author INTEGER NOT NULL, idx INTEGER NOT NULL, last INTEGER NOT NULL, leader INTEGER NOT NULL,
            PRIMARY KEY(author, idx)) WITHOUT ROWID;
        CREATE TABLE past_person(
            subject INTEGER NOT NULL, until INTEGER NOT NULL, person INTEGER NOT NULL,
            PRIMARY KEY(subject, until)) WITHOUT ROWID;
        CREATE INDEX past_person_of_person ON past_person(person);
        CREATE TABLE past_handed(
            month INTEGER NOT NULL, sender TEXT NOT NULL, kind TEXT NOT NULL, is_zero INTEGER NOT NULL,
            since INTEGER NOT NULL, PRIMARY KEY(month, sender, kind, is_zero)) WITHOUT ROWID;
        """

    /// Name of the counter with the oldest position that can be counted.
    static let oldest = "oldest position"

    private var index: Int64 { Int64(apply.index.number) }

    /// Refuses all earlier positions, because a derivation has replaced rows without keeping them.
    func restart() throws {
        apply.counters.set(Self.oldest, index)
    }

    /// Stores the frontier and the time after a proposal.
    ///
    /// - Parameters:
    ///   - author: author whose entries the proposal has brought.
    ///   - hasNewAuthors: true if the proposal has seated a node.
    func notePosition(of author: AuthorNumber, hasNewAuthors: Bool, milliseconds: UInt64) throws {
        let oldest = try apply.counters.value(Self.oldest)
        let insert = try statements[.insertPosition]
        for number in hasNewAuthors || oldest == index ? Array(apply.authors.keys) : [author] {
            let last = Int64(apply.authors[number]?.last ?? 0)
            try insert.run(Int64(number.number), index, last, Int64(bitPattern: milliseconds))
        }
    }

    /// Keeps the facts of a record that are about to change. A record without facts gets a row without a day.
    func keepFacts(of anchor: Int64, in table: FactTable) throws {
        guard table.hasRoomForPast else { return try restart() }
        if try !table.hasPast(connection) { try table.createPast(in: connection) }
        let columns = table.valueColumns.joined(separator: ", ")
        try connection.statement(
            """
            INSERT OR IGNORE INTO \(table.pastName)(record, until, number, \(columns))
            SELECT ?1, ?2, (SELECT year << 32 | serial FROM record WHERE at = ?1), \(columns)
            FROM (SELECT 1) LEFT JOIN \(table.name) ON record = ?1
            """
        ).run(anchor, index)
    }

    /// Keeps the person that a subject is about to leave.
    func keep(_ person: SubjectNumber, of subject: SubjectNumber) throws {
        // A subject of this proposal had no person. If it stands for a destroyed one, earlier facts name it, too, and
        // need its present person.
        guard subject <= apply.lastEarlierSubject else { return }
        try connection.statement("INSERT OR IGNORE INTO past_person(subject, until, person) VALUES(?, ?, ?)")
            .run(Int64(subject.number), index, Int64(person.number))
    }

    /// Removes everything that leads from the former persons of a record to its facts, after a destruction.
    ///
    /// - Parameters:
    ///   - former: subjects of the record before the destruction.
    ///   - present: subjects that take their place in all earlier facts.
    func forgetPersons(
        of record: CentreReading.Record, former: Set<SubjectNumber>, present: [UInt16: SubjectNumber]
    ) throws {
        var forgotten = Set(former.map { Int64($0.number) })
        if let table = law.tables[record.kind], try table.hasPast(connection) {
            // The earlier facts of a record that was joined to this one are under the address of its first entry.
            for anchor in record.documents.map(\.at.packed) {
                for slot in table.slots {
                    let (column, new) = ("subject_\(slot)", present[slot].map { Int64($0.number) })
                    let own = "record = ?1 AND \(column) IS NOT NULL"
                    let select = "SELECT \(column) FROM \(table.pastName) WHERE \(own)"
                    forgotten.formUnion(try connection.rows(select, anchor) { $0.integer(0) })
                    try connection.statement("UPDATE \(table.pastName) SET \(column) = ?2 WHERE \(own)")
                        .run(anchor, new)
                }
            }
        }
        for subject in forgotten where try !connection.holds("SELECT 1 FROM link WHERE subject = ?", subject) {
            try connection.statement("DELETE FROM past_person WHERE subject = ?1 OR person = ?1").run(subject)
        }
    }
}

extension CentreApply {
    var pastRows: PastRows { PastRows(apply: self) }
}
