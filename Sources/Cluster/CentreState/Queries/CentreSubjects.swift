package import Accounts
package import Law
package import Records
package import Storage
import StoreBase

/// Subject with the identities that its records state, and its account entries.
package struct StoredSubject: Sendable {
    /// Number of the person. Accounts use this number.
    package var number: SubjectNumber
    /// Subjects that acts have linked, including this one, ascending.
    package var members: [SubjectNumber]
    /// Pairs that the acts have linked, ascending. Only these links can be undone.
    package var bonds: [SubjectBonds.Bond]
    /// Different identities that the records state, those of the latest record first. Queries and cancelled cards
    /// count only if there are no others.
    package var identities: [PartyIdentity]
    package var records: [RecordLine]
    package var accounts: [StoredAccount]
    /// True if all records are queries or cancelled cards, which assert nothing about a person.
    package var isOnlyMentioned = false
    /// True if a search by name and birth date found the subject by the name alone, because no card states a date.
    package var hasUnknownBirth = false
    /// Facts of the query that the subject has, too, and those in which it differs.
    package var facts = PersonComparison()
    /// False if a search lists the subject only because nobody fits better, such as a namesake of another age.
    package var canBeSought = true
    /// True if the subject fits with a mistake, so that a person who fits better can take its place in the answer.
    package var isApproximate = false

    package var hasOpenSearch: Bool { accounts.contains(where: \.isOpenSearch) }

    package struct RecordLine: Hashable, Sendable {
        package var anchor: Int64
        package var kind: String
        package var territory: String
        package var confirmed: Serial
        package var isCancelled: Bool
        /// Matters that hide personal data of the record, ascending.
        package var closures: [UInt32]
    }
}

/// Reads persons and organisations.
package struct CentreSubjects {
    let store: CentreStore

    /// Returns subjects that match the query; at most `limit`.
    package func find(_ query: SubjectQuery, limit: Int = 100) throws(StorageError) -> [StoredSubject] {
        try search(query, limit: limit).subjects
    }

    /// Returns subjects that match the query; at most `limit`. Open searches come first, then the likeliest.
    package func search(_ query: SubjectQuery, limit: Int = 100) throws(StorageError) -> FoundSubjects {
        try store.file.read { try searchPersons(query, limit: limit, $0) }
    }

    /// - Parameter showsBlocked: true to read the names of blocked data, too. They must not be shown.
    package func subject(
        _ number: SubjectNumber, showsBlocked: Bool = false
    ) throws(StorageError) -> StoredSubject {
        try store.file.read { connection in
            let persons = try store.persons(connection)
            let number = try PersonNumbers.present(number, connection) ?? number
            return try subject(number, persons, showsBlocked: showsBlocked)
        }
    }

    /// Returns what records state about these persons, blocked data included. It must not be shown.
    package func identities(of subjects: Set<SubjectNumber>) throws(StorageError) -> [PartyIdentity] {
        var identities: [PartyIdentity] = []
        for subject in subjects.sorted() { identities += try self.subject(subject, showsBlocked: true).identities }
        return identities
    }

    /// Returns the valid cards that state a day of death for this person. `identities` has only the newest cards.
    package func cards(statingDeathOf person: StoredSubject) throws(StorageError) -> [Serial] {
        try store.file.read { connection in
            try person.records.filter { line in
                guard !line.isCancelled else { return false }
                let stated = try parties(of: line.anchor, subjects: person.members, connection, showsBlocked: true)
                return stated.contains { $0.deathDay != nil }
            }.map(\.confirmed)
        }
    }

    /// Returns true if an official has decided that a card is about somebody else than it says.
    package func isParted(_ anchor: Int64) throws(StorageError) -> Bool {
        try store.file.read { connection in
            try !connection.rows("SELECT 1 FROM parted WHERE record = ? AND at > 0", anchor) { _ in true }.isEmpty
        }
    }

    /// Returns the cards that are about somebody else than they say (`MisattributedCards`), each with what it says
    /// about that person. Blocked and destroyed data are left out. If there are more than `limit`, the newest decisions
    /// count.
    package func partedCards(
        limit: Int = 5000
    ) throws(StorageError) -> (cards: [(number: Serial, stated: [PartyIdentity])], isCut: Bool) {
        try store.file.read { connection in
            let rows: [(anchor: Int64, subject: SubjectNumber)] = try connection.rows(
                "SELECT record, subject FROM parted ORDER BY number DESC, record, slot LIMIT ?",
                Int64(limit + 1)
            ) { ($0.integer(0), SubjectNumber(UInt64($0.integer(1)))) }
            let reading = CentreReading(store: store, connection: connection)
            var cards: [(number: Serial, stated: [PartyIdentity])] = []
            for (anchor, subject) in rows.prefix(limit) {
                let stated = try parties(of: anchor, subjects: [subject], connection, showsBlocked: false)
                guard !stated.isEmpty, let record = try reading.record(anchor) else { continue }
                cards.append((record.number, stated))
            }
            return (cards, rows.count > limit)
        }
    }

    /// Number of records with a name whose blocks are opened to list the names of one subject.
    private static let namedRecords = 16
    /// Number of records whose blocks are opened to find those with a name. Questions often state only an IIN.
    private static let openedRecords = 64

    /// Returns true if a subject has only queries or cancelled cards.
    package func isMention(_ number: SubjectNumber) throws(StorageError) -> Bool {
        try store.file.read { try store.subjectRows($0).isMention(number) }
    }

    /// - Parameter mentions: subjects to read in place of the whole person; empty for the whole person.
    func subject(
        _ number: SubjectNumber, _ persons: PersonNumbers, only mentions: [SubjectNumber] = [],
        showsBlocked: Bool = false
    ) throws -> StoredSubject {
        let connection = persons.connection
        let members = mentions.isEmpty ? try persons.members(of: number).sorted() : mentions
        let select = try connection.statement(
            """
            SELECT record.at, record.kind, record.territory, record.year, record.serial, record.state, link.event
            FROM link JOIN record ON record.at = link.record WHERE link.subject = ?
            """)
        let reading = CentreReading(store: store, connection: connection)
        var lines: Set<StoredSubject.RecordLine> = []
        var describing: Set<Int64> = []
        for member in members {
            select.bind(Int64(member.number))
            while try select.next() {
                if !select.isNull(6) { describing.insert(select.integer(0)) }
                lines.insert(
                    StoredSubject.RecordLine(
                        anchor: select.integer(0), kind: select.text(1), territory: select.text(2),
                        confirmed: Serial(year: UInt16(select.integer(3)), serial: UInt32(select.integer(4))),
                        isCancelled: select.integer(5) == RecordStatus.cancelled.rawValue,
                        closures: try closures(of: select.integer(0), reading).map(\.number)))
            }
        }
        let ordered = lines.sorted { $0.confirmed.packed < $1.confirmed.packed }
        var identities: [PartyIdentity] = []
        var left = Self.namedRecords
        // The newest records can all state only an IIN. So the newest one of each kind is opened, too.
        var kinds: Set<String> = []
        let stating = describing.isEmpty ? ordered : ordered.filter { describing.contains($0.anchor) }
        let opened = stating.reversed().enumerated().filter { place, line in
            kinds.insert(line.kind).inserted || place < Self.openedRecords
        }
        for (_, line) in opened where left > 0 {
            let parties = try parties(of: line.anchor, subjects: members, connection, showsBlocked: showsBlocked)
            if parties.contains(where: { !$0.allNames.isEmpty || !$0.entityNames.isEmpty }) { left -= 1 }
            for identity in parties {
                var plain = identity
                plain.slot = 0
                if !identities.contains(plain) { identities.append(plain) }
            }
        }
        let roots = mentions.isEmpty ? [try persons.person(of: number)] : mentions
        return StoredSubject(
            number: roots[0], members: members,
            bonds: try persons.bonds(of: number).filter { members.contains($0.first) && members.contains($0.second) },
            identities: identities, records: ordered, accounts: try roots.flatMap { try accounts(of: $0, connection) },
            isOnlyMentioned: describing.isEmpty && !ordered.isEmpty)
    }

    func parties(
        of anchor: Int64, subjects: [SubjectNumber], _ connection: Connection, showsBlocked: Bool
    ) throws -> [PartyIdentity] {
        let slots = try slots(of: subjects, in: anchor, connection)
        let reading = CentreReading(store: store, connection: connection)
        guard var record = try reading.record(anchor), let kind = record.kind(in: store.catalogue)
        else { return [] }
        let blocked =
            showsBlocked ? [] : try closures(of: anchor, reading).filter { $0.state == .blocked }.flatMap(\.parts)
        if !showsBlocked { record.hide(blocked, kind) }
        func merge() -> [PartyIdentity] {
            // A full description would also derive tokens, facts and claims, which cost several times the merge.
            guard var described = store.preparer(salts: AuthorSalts()).merge(record) else { return [] }
            if let closure = record.documents.lazy.compactMap(\.closure).first { described.addClosedParties(closure) }
            return described.kind.parties(in: described.values).filter { !described.closedSlots.contains($0.slot) }
        }
        let cards = blocked.isEmpty && record.closure == nil ? OpenedCards.current : nil
        return (cards?.parties(of: record, in: store, merge: merge) ?? merge()).filter { slots.contains($0.slot) }
    }

    /// Returns the slots of a record that describe these subjects.
    private func slots(
        of subjects: [SubjectNumber], in anchor: Int64, _ connection: Connection
    ) throws -> Set<UInt16> {
        let described = try CentreReading(store: store, connection: connection).subjects(of: anchor)
        return Set(described.filter { subjects.contains($0.value) }.keys)
    }

    func closures(of anchor: Int64, _ reading: CentreReading) throws -> [PersonalRegister.Matter] {
        let personal = store.lawInForce.current.personal
        guard !personal.matters.isEmpty,
            case .document(let document) = try reading.entry(LogAddress(packed: anchor)).body
        else { return [] }
        return personal.closures(of: document.record, isApart: try reading.isApart(anchor, from: document.record))
    }
}
