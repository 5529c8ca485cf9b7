package import Accounts
package import Law
package import Storage
import StoreBase
import Vault

/// Facts that a wanted check needs from the store, beside the watch list.
extension CentreSubjects {
    /// Returns the persons whom a query is about, for its audit log entry: those with its number, its document, or its
    /// name and birth date. It opens no card, and runs no statement if there is nobody.
    ///
    /// - Parameter includesSimilar: true to add those whom a search would list.
    package func persons(askedBy query: SubjectQuery, includesSimilar: Bool) throws(StorageError) -> Set<SubjectNumber>
    {
        let party = query.party
        let keys =
            PersonFacts(party).map { StatedIdentity($0, hash: store.blind.short).ties.map(store.blind.token) }
            ?? [StatedSubject(party, of: "", store.blind).core]
        let bearers = try store.index.values(of: keys, limit: Self.maxAsked).joined()
        guard !bearers.isEmpty || includesSimilar else { return [] }
        return try store.file.read { connection in
            let rows = SearchRows(store, connection)
            var persons = Set(try Set(bearers).compactMap { try rows.person(describedAs: SubjectNumber($0)) })
            if includesSimilar, let sought = SoughtPerson(party, year: query.year, hash: store.blind.short) {
                var lookup = rows.lookup
                persons.formUnion(try lookup.persons(for: sought).choice(of: FoundPerson.maxShown).shown.map(\.number))
            }
            return persons
        }
    }

    /// Subjects of one key that an audit log entry names.
    private static let maxAsked = 64

    /// Returns true if a card has the IIN of the question with another first name. It opens no card.
    package func isNumberDoubted(in question: PartyIdentity) throws(StorageError) -> Bool {
        guard let sought = SoughtPerson(question, hash: store.blind.short) else { return false }
        return try store.file.read { connection in
            var lookup = SearchRows(store, connection).lookup
            return try lookup.isNumberDoubted(in: sought)
        }
    }

    /// Returns true if an official has linked subjects of this person.
    package func isLinkedByAct(_ person: SubjectNumber) throws(StorageError) -> Bool {
        try store.file.read { try !store.persons($0).bonds(of: person).isEmpty }
    }

    /// Returns what cards state about the persons of a record, and of the entries that rest on it. The card that ends a
    /// search can name nobody. Blocked data are included, and must not be shown.
    package func identities(affectedBy anchor: Int64) throws(StorageError) -> [PartyIdentity] {
        let persons: Set<SubjectNumber> = try store.file.read { connection in
            let reading = CentreReading(store: store, connection: connection)
            guard let record = try reading.record(anchor) else { return [] }
            let scopes = Set(store.describe(record)?.claims.map { $0.scope.sealed(by: store.blind) } ?? [])
            let entries = try scopes.flatMap { try store.accounts.entries(in: $0, connection) }
            return Set(entries.filter { $0.basis.contains(record.number) }.compactMap(\.subject))
                .union(try reading.subjects(of: anchor).values)
        }
        return try identities(of: persons)
    }

    /// Returns the result of a search together with the persons whom the watch list has found for the same query.
    package func search(
        _ query: SubjectQuery, with hits: [WatchHit], showsSearches: Bool
    ) throws(StorageError) -> (found: FoundSubjects, persons: [(person: StoredSubject, perhaps: PossiblePersons)]) {
        var found = try search(query, limit: FoundPerson.maxShown)
        let question = PlainPerson(query.party, year: query.year)
        var resembling: [WatchHit] = []
        for hit in hits {
            guard let number = hit.person.number else { continue }
            let isDirect = hit.person.statements.contains { $0.source.isOfPerson && question.fit($0.plain) > .none }
            if !isDirect, found.subjects.contains(where: { hit.through.contains($0.number) }) {
                resembling.append(hit)
            } else {
                try add(hit, number, for: query, to: &found.subjects)
            }
        }
        found.keepShown(preferring: Set(hits.flatMap { $0.person.members + $0.through }))
        var persons = try store.personalData.withoutOwnData(found.subjects, for: showsSearches ? query : nil)
        for hit in resembling {
            guard let number = hit.person.number else { continue }
            for place in persons.indices
            where hit.through.contains(persons[place].person.number)
                && !persons[place].perhaps.shown.contains(where: { $0.number == number })
            {
                let other = try subject(number)
                let facts = PersonComparison(persons[place].person.identities, other.identities)
                persons[place].perhaps.shown.insert(
                    PossiblePerson(
                        number: other.number, members: other.members, facts: facts, accounts: other.accounts),
                    at: 0)
            }
        }
        return (found, persons)
    }

    private func add(
        _ hit: WatchHit, _ number: SubjectNumber, for query: SubjectQuery, to subjects: inout [StoredSubject]
    ) throws(StorageError) {
        let listed = subjects.firstIndex { $0.members.contains(number) }
        if listed == nil {
            subjects.append(try subject(number))
            subjects[subjects.count - 1].isApproximate = hit.fit < .close
        }
        let place = listed ?? subjects.count - 1
        subjects[place].canBeSought = true
        // The search has compared a number, too, but only the list compares names by distance.
        guard listed == nil || !query.isNumber else { return }
        subjects[place].facts = hit.facts
        subjects[place].hasUnknownBirth = query.party.birthDay != nil && !hit.facts.states(.birth)
    }
}

extension FoundSubjects {
    /// Cuts the list to its limit. Persons whom the question identifies stay first, then the preferred ones.
    fileprivate mutating func keepShown(preferring preferred: Set<SubjectNumber>) {
        func rank(_ one: StoredSubject) -> Int {
            one.facts.isCertain || one.facts.same.contains(.number) ? 0 : preferred.contains(one.number) ? 1 : 2
        }
        let order = subjects.indices.sorted { (rank(subjects[$0]), $0) < (rank(subjects[$1]), $1) }
        for place in order.dropFirst(FoundPerson.maxShown).sorted(by: >) {
            let person = subjects.remove(at: place)
            isCut = true
            if person.canBeSought { leftOut += 1 }
        }
    }
}

extension WatchedPerson.Source {
    /// True if the statement is, or was, about the watched person.
    fileprivate var isOfPerson: Bool { isPresent || self == .former || self == .removed }
}
