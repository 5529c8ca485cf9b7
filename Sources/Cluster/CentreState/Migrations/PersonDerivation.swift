package import Accounts
import Law
import Records
package import Storage
import Vault
import Wire

/// Derives the persons from all cards of a store that a release below 4 wrote.
///
/// The tables `subject`, `party`, `link` and `former` get a next set. The present one is only read, for the numbers
/// that people know. First the subjects of all cards are found, then the answers of officials are taken over, and then
/// the accounts are derived (`Derivation`), whose last step replaces both sets. Cards are accepted meanwhile, but
/// nothing that rests on persons is judged or answered.
struct PersonDerivation: ApplyComponent {
    let apply: CentreApply

    static let tables = ["former", "link", "party", "subject"]
    /// Answers or numbers that one step reads.
    private static let rowLimit = 100

    private var linker: PersonLinker { PersonLinker(apply: apply, set: .next) }
    private var tasks: DeferredTasks { apply.deferredTasks }

    /// True until the accounts can be derived.
    func isRunning() throws -> Bool {
        try connection.holds(
            "SELECT 1 FROM due WHERE day = ? AND code IN (?, ?) LIMIT 1",
            Int64(DeferredWork.day.number), DeferredWork.persons.rawValue, DeferredWork.answers.rawValue)
    }

    /// Begins in the migration of the store. A new store has nothing to derive.
    func begin() throws {
        if try apply.derivation.records(from: 0).isEmpty {
            apply.change(persons: .present)
        } else {
            try ShadowTables(connection: connection).make(for: Self.tables)
            apply.change(persons: .deriving)
            apply.counters.set(CentreCounters.unreadActs, 1)
            try tasks.put(off: .persons, on: 0)
        }
        statements.sets = try apply.writtenSets()
    }

    /// Returns the subjects of a record whose entry arrives during the derivation.
    func link(
        _ record: DescribedRecord, previous: DescribedRecord?, by cause: PersonLinker.Cause
    ) throws -> [UInt16: SubjectNumber] {
        // A corrected card can be about somebody else, who must inherit neither number nor answers of officials.
        let delete = try statements[.deleteParty]
        for party in previous?.parties ?? [] {
            let now = record.parties.first { $0.slot == party.slot }
            if now == nil || now?.stated?.core != party.stated?.core { try delete.run(cause.anchor, Int64(party.slot)) }
        }
        return try linker.link(record, previous: previous, by: cause, former: try apply.slots(of: cause.anchor))
    }

    /// Finds the subjects of the next records.
    func derive(from first: Int64) throws {
        let anchors = try apply.derivation.records(from: first).map(\.anchor)
        for anchor in anchors { try derive(anchor) }
        if anchors.count == Derivation.recordLimit, let last = anchors.last {
            try tasks.put(off: .persons, on: last + 1)
        } else {
            try tasks.put(off: .answers, on: 0)
        }
    }

    /// Finds the subjects of a record before its turn, unless they are known.
    func deriveNow(_ anchor: Int64) throws {
        if try apply.slots(of: anchor, in: .next).isEmpty { try derive(anchor) }
    }

    /// Finds the subjects of a record as it was after each of its entries, so that former names go on leading to the
    /// person.
    private func derive(_ anchor: Int64) throws {
        let reading = CentreReading(store: store, connection: connection)
        guard let stored = try reading.record(anchor) else { return }
        let former = try apply.slots(of: anchor)
        let places = try IndexReading(store: store, connection: connection).places(of: anchor)
        let ordered = stored.documents.sorted {
            (places[$0.at.packed] ?? 0, $0.at.packed) < (places[$1.at.packed] ?? 0, $1.at.packed)
        }
        let forget = try connection.statement("DELETE FROM next_former WHERE record = ?")
        try forget.run(anchor)
        for (place, document) in ordered.enumerated() {
            let isLast = place + 1 == ordered.count
            let tellsOfPersons = stored.closure == nil && document.entry.blocks.contains { $0.slot > 0 }
            guard isLast || tellsOfPersons else { continue }
            let documents = Array(ordered[...place]).sorted { $0.at < $1.at }
            guard let record = apply.preparer.describe(documents, accounted: stored.day) else { continue }
            let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: place)
            try linker.link(record, previous: nil, by: cause, former: isLast ? former : [:])
        }
    }

    // MARK: Answers of officials

    /// Takes over the next answers: a bond says "the same", and any other decided conflict says "different".
    func takeAnswers(after first: Int64, _ path: String) throws {
        let select = try connection.statement(
            """
            SELECT first, second, at, 1 FROM bond WHERE (first, second) > (?1, ?2)
            UNION ALL SELECT first, second, decided, 0 FROM conflict
                WHERE decided IS NOT NULL AND (first, second) > (?1, ?2)
                    AND NOT EXISTS(
                        SELECT 1 FROM bond WHERE (bond.first, bond.second) = (conflict.first, conflict.second))
            ORDER BY 1, 2 LIMIT ?3
            """)
        select.bind(first, Int64(path) ?? 0, Int64(Self.rowLimit))
        var rows: [PersonDecisions.Row] = []
        while try select.next() {
            let pair = SubjectBonds.Bond(
                SubjectNumber(UInt64(select.integer(0))), SubjectNumber(UInt64(select.integer(1))))
            rows.append(.init(pair: pair, isSame: select.integer(3) != 0, at: select.integer(2), isNamed: true))
        }
        let bonds = try SubjectBonds(readingFrom: connection)
        // Two subjects can also be joined by decisions about others.
        for row in rows where row.isSame || bonds.root(of: row.pair.first) != bonds.root(of: row.pair.second) {
            try take(row)
        }
        if rows.count == Self.rowLimit, let last = rows.last {
            try tasks.put(off: .answers, on: Int64(last.pair.first.number), String(last.pair.second.number))
        } else {
            try apply.derivation.beginAccounts(Derivation.ofLevel)
        }
    }

    private func take(_ row: PersonDecisions.Row) throws {
        let answers = PersonDecisions(apply: apply, set: .next)
        guard let first = try answers.present(row.pair.first), let second = try answers.present(row.pair.second),
            first != second
        else { return }
        let pair = SubjectBonds.Bond(first, second)
        guard try answers.row(pair) == nil else { return }
        try answers.store([pair], isSame: row.isSame, at: row.at, named: pair)
        try answers.settle([pair])
    }

    /// Notes an answer that the earlier release committed and this node had not applied. Returns false if the node does
    /// not know both subjects.
    func note(_ pair: SubjectBonds.Bond, isSame: Bool, at: LogAddress) throws -> Bool {
        let (first, second) = (Int64(pair.first.number), Int64(pair.second.number))
        let known = try connection.statement("SELECT COUNT(*) FROM subject WHERE number IN (?, ?)")
        known.bind(first, second)
        defer { known.reset() }
        guard try known.next(), known.integer(0) == 2 else { return false }
        if isSame {
            let insert = try connection.statement("INSERT OR IGNORE INTO bond(first, second, at) VALUES(?, ?, ?)")
            try insert.run(first, second, at.packed)
        } else {
            let delete = try connection.statement("DELETE FROM bond WHERE first = ? AND second = ?")
            try delete.run(first, second)
        }
        let decide = try connection.statement("UPDATE conflict SET decided = ? WHERE first = ? AND second = ?")
        try decide.run(at.packed, first, second)
        return true
    }

    /// Makes the next set the one that answers. The other tables follow in the same step.
    func end() throws {
        apply.change(persons: .present)
        for table in ["bond", "conflict"] { try connection.execute("DELETE FROM \(table)") }
        let last = try apply.counters.value(CentreCounters.subject)
        apply.indexing.cover(subjects: EntryIndex(last))
        apply.counters.set(CentreCounters.personsSince, Int64(apply.leaderMilliseconds))
        try tasks.put(off: .divided, on: 0)
        try tasks.put(off: .acts, on: 0)
    }

    // MARK: Persons who fell apart

    /// Notes the next persons whose cards belong to several persons now. An official must know of them, because
    /// somebody may have received data of another.
    func noteDivided(after last: Int64) throws {
        let numbers: [Int64] = try connection.rows(
            "SELECT DISTINCT number FROM earlier WHERE number > ? ORDER BY number LIMIT ?",
            last, Int64(Self.rowLimit)
        ) { $0.integer(0) }
        let insert = try connection.statement(
            """
            INSERT OR IGNORE INTO divided_person(number, person, is_urgent)
            SELECT ?1, person, EXISTS(
                SELECT 1 FROM journal_subject CROSS JOIN journal ON journal.at = journal_subject.at
                WHERE journal_subject.subject = ?1 AND action IN ('person.disclose', 'person.link', 'personal.plan'))
            FROM (SELECT ?1 AS number UNION SELECT subject FROM earlier WHERE number = ?1) AS own
                CROSS JOIN subject ON subject.number = own.number
            WHERE EXISTS(SELECT 1 FROM link WHERE link.subject = subject.number)
            """)
        let whole = try connection.statement(
            """
            DELETE FROM divided_person
            WHERE number = ?1 AND (SELECT COUNT(*) FROM divided_person WHERE number = ?1) = 1
            """)
        for number in numbers {
            try insert.run(number)
            try whole.run(number)
        }
        if numbers.count == Self.rowLimit, let last = numbers.last { try tasks.put(off: .divided, on: last) }
    }
}

extension SubjectBonds {
    fileprivate init(readingFrom connection: Connection) throws {
        var bonds: [Bond] = []
        let select = try connection.statement("SELECT first, second FROM bond")
        while try select.next() {
            bonds.append(Bond(SubjectNumber(UInt64(select.integer(0))), SubjectNumber(UInt64(select.integer(1)))))
        }
        self.init(bonds)
    }
}

extension CentreSubjects {
    /// Returns pairs of persons whose cards were one person before the `PersonDerivation`; at most `limit`. A
    /// decision about a pair ends it. Persons about whom an official has decided or given out data come first.
    ///
    /// - Parameter blocked: subjects whose pairs are left out.
    package func divided(except blocked: Set<SubjectNumber> = [], limit: Int) throws(StorageError) -> [Conflict] {
        try store.file.read { connection in
            let persons = try store.persons(connection)
            let rows = store.subjectRows(connection)
            var counters = CentreCounters(connection: connection)
            let day = Day(milliseconds: UInt64(try counters.value(CentreCounters.personsSince)))
            let select = try connection.statement(
                "SELECT number, person FROM divided_person ORDER BY is_urgent DESC, number, person")
            defer { select.reset() }
            let newest = try connection.statement(
                """
                SELECT record.year, record.serial FROM link JOIN record ON record.at = link.record
                WHERE link.subject = ? ORDER BY record.at DESC LIMIT 1
                """)
            var found: [Conflict] = []
            var former: Int64?
            var first = SubjectNumber(0)
            /// Subjects of whom an official has said that they are not the first person.
            var others: Set<SubjectNumber> = []
            while found.count < limit, try select.next() {
                let person = try persons.person(of: SubjectNumber(UInt64(select.integer(1))))
                newest.bind(Int64(person.number))
                let record: (Int64, Int64)? = try newest.next() ? (newest.integer(0), newest.integer(1)) : nil
                newest.reset()
                // The person's cards can all have been corrected since.
                guard let record else { continue }
                guard former == select.integer(0) else {
                    (former, first) = (select.integer(0), person)
                    let members = try persons.members(of: person).prefix(Self.comparedMembers)
                    others = Set(try members.flatMap { try rows.known($0)?.others ?? [] })
                    continue
                }
                let pair = SubjectBonds.Bond(first, person)
                guard person != first, !others.contains(person), !found.contains(where: { $0.pair == pair }),
                    blocked.isDisjoint(with: [first, person])
                else { continue }
                found.append(
                    Conflict(
                        pair: pair, code: "",
                        record: Serial(year: UInt16(record.0), serial: UInt32(record.1)), day: day))
            }
            return found
        }
    }
}
