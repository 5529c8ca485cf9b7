import Accounts
import Law
import Storage
import Synchronization
import Vault

/// Answer of a search for persons or organisations.
package struct FoundSubjects: Sendable {
    package var subjects: [StoredSubject]
    /// True if more subjects match than the answer has, or if there were too many to compare all.
    package var isCut = false
    /// Persons who fit as well and are left out.
    package var leftOut = 0
}

/// Searches for persons. Any two facts find, and so does a number or a paper alone. Then what the cards
/// say is compared with the question (`SoughtPerson`). Only blocks of persons who are shown are opened.
extension CentreSubjects {
    /// Subjects that one question compares, so that thousands of namesakes delay nobody.
    private static let comparedSubjects = 1_000

    /// Returns the persons who fit best, the likeliest first.
    ///
    /// - Parameter limit: the largest number of persons with a number. Of those with a name, `FoundPerson.maxShown` are
    ///   enough.
    func searchPersons(_ query: SubjectQuery, limit: Int, _ connection: Connection) throws -> FoundSubjects {
        let party = query.party
        let persons = try store.persons(connection)
        guard !query.isNumber else {
            let (found, isCut) = try numbered(party, connection)
            let subjects = try found.prefix(limit).map { number in
                var subject = try subject(number, persons)
                subject.facts.same = [.number]
                return subject
            }
            return FoundSubjects(
                subjects: subjects, isCut: isCut || found.count > limit, leftOut: found.count - subjects.count)
        }
        let sought = SoughtPerson(party, hash: store.blind.short)
        let asked = PersonGroup(asked: party, hash: store.blind.short)
        let (found, isCut) = try fitting(party, sought, connection)
        let (shown, leftOut) = FoundPerson.likeliest(found)
        let rows = store.subjectRows(connection)
        let subjects = try shown.prefix(limit).map { person in
            var subject = try subject(person.number, persons)
            let known = PersonGroup(try subject.members.prefix(Self.comparedMembers).compactMap(rows.known))
            if let asked { subject.facts = asked.comparison(with: known) }
            subject.hasUnknownBirth = party.birthDay != nil && !subject.facts.states(.birth)
            return subject
        }
        let others = leftOut + shown.count - subjects.count
        return FoundSubjects(subjects: subjects, isCut: isCut || others > 0, leftOut: others)
    }

    /// Returns all persons and organisations with a number, those with an open account entry first.
    private func numbered(
        _ party: PartyIdentity, _ connection: Connection
    ) throws -> (persons: [SubjectNumber], isCut: Bool) {
        let keys =
            PersonFacts(party).map { StatedIdentity($0, hash: store.blind.short).numberKeys.map(store.blind.token) }
            ?? [StatedSubject(party, of: "", store.blind).core]
        let (bearers, isCut) = try bearers(of: keys, connection)
        let described = try connection.statement("SELECT 1 FROM link WHERE subject = ? LIMIT 1")
        var persons: Set<SubjectNumber> = []
        for subject in bearers {
            described.bind(Int64(subject.number))
            let isDescribed = try described.next()
            described.reset()
            // A number that was corrected belongs to somebody else.
            if isDescribed, let person = try person(of: subject, connection) { persons.insert(person) }
        }
        let open = try withOpenAccounts(persons, connection)
        return (open.sorted() + persons.subtracting(open).sorted(), isCut)
    }

    /// Returns the persons to whom two facts or a paper of the question lead.
    private func fitting(
        _ party: PartyIdentity, _ sought: SoughtPerson, _ connection: Connection
    ) throws -> (persons: [FoundPerson], isCut: Bool) {
        guard let facts = PersonFacts(party) else { return ([], false) }
        let said = StatedIdentity(facts, hash: store.blind.short)
        let rows = store.subjectRows(connection)
        var points: [SubjectNumber: Int] = [:]
        var isCut = false
        let datedKeys = party.birthDay == nil ? [] : said.datedKeys + said.undatedKeys
        // Pairs of words have many bearers. They are needed only if nobody agrees in everything.
        for (keys, isDated) in [(said.numberKeys, false), (datedKeys, true), (said.wordKeys, false)] {
            if points.values.contains(where: sought.isFound) { break }
            let bearers = try bearers(of: keys.map(store.blind.token), connection)
            isCut = isCut || bearers.isCut
            for subject in bearers.subjects {
                // A corrected card goes on leading to its person under the former name.
                guard let known = try rows.known(subject), try !isOnlyInDestroyedData(subject, connection),
                    let person = try person(of: subject, connection)
                else { continue }
                if isDated, !known.said.hasBirth, try hasBirth(person, rows) { continue }
                points[person] = max(points[person] ?? .min, sought.points(for: known.said))
            }
        }
        let near = points.filter { $0.value >= (points.values.max() ?? 0) - FoundPerson.nearPoints }
        let open = try withOpenAccounts(near.keys, connection)
        let found = near.map { FoundPerson(number: $0.key, points: $0.value, hasOpenSearch: open.contains($0.key)) }
        return (found, isCut)
    }

    /// True if a subject is only what cards said before their corrections, and an act has destroyed former data there.
    /// A search must not tell that the person once had this name. Slots of a list change with each correction, so any
    /// destruction in the list counts.
    private func isOnlyInDestroyedData(_ subject: SubjectNumber, _ connection: Connection) throws -> Bool {
        guard store.hasClosures.withLock({ $0 }) else { return false }
        return try connection.holds(
            """
            SELECT 1 WHERE NOT EXISTS(SELECT 1 FROM link WHERE subject = ?1)
                AND EXISTS(SELECT 1 FROM former WHERE subject = ?1)
                AND NOT EXISTS(
                    SELECT 1 FROM former WHERE subject = ?1 AND NOT EXISTS(
                        SELECT 1 FROM closed WHERE closed.record = former.record
                            AND (closed.slot = former.slot OR closed.field IS NOT NULL)))
            """, Int64(subject.number))
    }

    /// True if any card of a person states a birth date.
    private func hasBirth(_ person: SubjectNumber, _ rows: SubjectRows) throws -> Bool {
        try rows.person(of: person).prefix(Self.comparedMembers).contains { member in
            try rows.known(member)?.said.hasBirth ?? false
        }
    }

    /// Returns the subjects to which any of the keys leads. Keys with few bearers come first, because they say more.
    private func bearers(
        of keys: [Token], _ connection: Connection
    ) throws -> (subjects: [SubjectNumber], isCut: Bool) {
        var found: Set<UInt64> = []
        let lists = try store.index.values(of: keys, limit: Self.comparedSubjects + 1)
        for list in lists.sorted(by: { $0.count < $1.count }) {
            for number in list {
                guard found.count < Self.comparedSubjects || found.contains(number) else {
                    return (found.sorted().map { SubjectNumber($0) }, true)
                }
                found.insert(number)
            }
        }
        return (found.sorted().map { SubjectNumber($0) }, false)
    }

    /// Returns the person to whom a subject leads; nil if the data were destroyed, or if no card is left.
    private func person(of subject: SubjectNumber, _ connection: Connection) throws -> SubjectNumber? {
        guard let present = try PersonNumbers.present(subject, connection),
            let place = try store.subjectRows(connection).place(of: present), place.matter == nil
        else { return nil }
        let select = try connection.statement("SELECT 1 FROM link WHERE subject = ? LIMIT 1")
        select.bind(Int64(present.number))
        defer { select.reset() }
        return try select.next() ? place.person : nil
    }

    /// Returns the persons who have an open search, accusation or conviction.
    private func withOpenAccounts(
        _ persons: some Sequence<SubjectNumber>, _ connection: Connection
    ) throws -> Set<SubjectNumber> {
        // Accounts that can also name organisations are about fines and debts.
        let types = store.law.catalogue.allAccountTypes.filter { $0.subject == .person }.map { "'\($0.code)'" }
        let select = try connection.statement(
            """
            SELECT 1 FROM account WHERE subject = ? AND subject > 0 AND is_ended = 0
                AND type IN (\(types.sorted().joined(separator: ", "))) LIMIT 1
            """)
        var found: Set<SubjectNumber> = []
        for person in persons {
            select.bind(Int64(person.number))
            if try select.next() { found.insert(person) }
            select.reset()
        }
        return found
    }
}

extension SubjectQuery {
    /// The question in the form of a card about the person.
    fileprivate var party: PartyIdentity {
        var party = PartyIdentity(slot: 0, isEntity: false)
        switch self {
        case .iin(let number): party.iin = number
        case .bin(let number): (party.bin, party.isEntity) = (number, true)
        case .name(let surname, let name, let birth, let patronymic, let document):
            party.name = PartyIdentity.Name(surname: surname, name: name, patronymic: patronymic)
            party.birthDay = birth
            party.documentNumbers = document.isEmpty ? [] : [document]
        }
        return party
    }
}
