package import Accounts
package import Storage

/// Finds the cancelled cards of a person among the subjects that no other card describes.
///
/// Such a subject is stored as a person of its own, so that a withdrawn card cannot join or separate anybody. Its cards
/// are still data of the person. The person leads to them, but they never lead to the person: a wrong number may be the
/// reason for the cancellation.
struct CancelledSubjects: SubjectSource {
    private let rows: SubjectRows
    private let search: SearchRows

    init(_ store: CentreStore, _ connection: Connection) {
        rows = store.subjectRows(connection)
        search = SearchRows(store, connection)
    }

    /// Counts cancelled cards, too, and leaves out destroyed data.
    func subject(_ number: SubjectNumber) throws -> KnownSubject? {
        try search.person(describedAs: number) == nil ? nil : rows.known(number)
    }

    func subjects(with tie: PersonTie) throws -> [SubjectNumber] { try rows.subjects(with: tie) }

    func person(of subject: SubjectNumber) throws -> [SubjectNumber] { try rows.person(of: subject) }

    /// True if the subject has cards, and all of them are cancelled.
    func contains(_ number: SubjectNumber) throws -> Bool {
        try search.person(describedAs: number) != nil && rows.subject(number) == nil
    }

    /// Returns the subjects that would belong to this person alone if their cards counted, or that an official has
    /// linked to the person, ascending.
    func of(_ number: SubjectNumber) throws -> [SubjectNumber] {
        let members = Set(try person(of: number))
        let own = try members.sorted().compactMap(subject)
        let linked = Set(own.flatMap(\.same))
        let tied = linked.union(try own.flatMap(\.said.ties).flatMap(subjects(with:)))
        guard try tied.subtracting(members).contains(where: contains) else { return [] }
        var found = try linked.filter(contains)
        var finder = PersonFinder(self)
        for group in try finder.persons(changedBy: own) where !members.isDisjoint(with: group.subjects) {
            let cancelled = try group.subjects.filter(contains)
            // A card that ties two persons to each other can be about either of them.
            if try contains(number) || members.union(cancelled).isSuperset(of: group.subjects) {
                found.formUnion(cancelled)
            }
        }
        return found.subtracting(members).sorted()
    }
}

extension CentreSubjects {
    /// Returns the subjects of a person that only cancelled cards describe.
    package func cancelledSubjects(of person: SubjectNumber) throws(StorageError) -> [SubjectNumber] {
        try store.file.read { try CancelledSubjects(store, $0).of(person) }
    }

    /// Adds their cancelled cards to persons. A subject that joins another one leaves the list.
    ///
    /// - Parameter addsUnlisted: false to join only the subjects of the list.
    package func withCancelledCards(
        _ listed: [StoredSubject], addsUnlisted: Bool = true
    ) throws(StorageError) -> [StoredSubject] {
        try store.file.read { try withCancelledCards(listed, addsUnlisted: addsUnlisted, $0) }
    }

    func withCancelledCards(
        _ listed: [StoredSubject], addsUnlisted: Bool = true, _ connection: Connection
    ) throws -> [StoredSubject] {
        let (cancelled, numbers) = (CancelledSubjects(store, connection), try store.persons(connection))
        var (persons, joined) = (listed, Set<SubjectNumber>())
        let places = listed.indices
        for place in places.filter({ !listed[$0].isCancelled }) + places.filter({ listed[$0].isCancelled }) {
            guard !joined.contains(listed[place].number) else { continue }
            for number in try cancelled.of(listed[place].number) where !joined.contains(number) {
                let known = listed.first { $0.number == number }
                guard let other = try known ?? (addsUnlisted ? subject(number, numbers) : nil) else { continue }
                persons[place].add(cancelled: other)
                joined.insert(number)
            }
            joined.insert(listed[place].number)
        }
        let added = Set(persons.flatMap { person in person.members.filter { $0 != person.number } })
        return persons.filter { !added.contains($0.number) }
    }
}

extension StoredSubject {
    fileprivate var isCancelled: Bool { records.allSatisfy(\.isCancelled) }

    fileprivate mutating func add(cancelled other: StoredSubject) {
        // The name on a cancelled card can be wrong, so it counts only if the person has no other card.
        if isCancelled { identities += other.identities.filter { !identities.contains($0) } }
        members = (members + other.members).sorted()
        records = Set(records + other.records).sorted { $0.confirmed.packed < $1.confirmed.packed }
        accounts += other.accounts
    }
}
