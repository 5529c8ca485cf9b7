package import Accounts
import Law
package import Storage
import Vault

/// Person who is perhaps the same as another one. Only an official can decide it.
package struct PossiblePerson: Hashable, Sendable {
    package var number: SubjectNumber
    package var members: [SubjectNumber]
    /// Facts that both persons' cards state.
    package var facts: PersonComparison
    package var accounts: [StoredAccount]

    package var hasOpenSearch: Bool { accounts.contains(where: \.isOpenSearch) }
}

/// Persons who are perhaps the same as another one, and about whom no official has decided.
package struct PossiblePersons: Hashable, Sendable {
    /// Open searches come first, then convictions, then other open entries; at most `FoundPerson.maxShown`.
    package var shown: [PossiblePerson] = []
    /// True if there are too many others to compare all of them, or if one with an open account entry is not among
    /// `shown`.
    package var areTooMany = false
    /// Persons with an open search who are not among `shown`.
    package var searchesLeftOut = 0
    /// True if there are too many others to compare all of them.
    package var isPartlyCompared = false
    /// Queries and cancelled cards that can be about the person and are attached to nobody. They block nothing.
    package var mentions: [SubjectNumber] = []

    package var isEmpty: Bool { shown.isEmpty && !areTooMany }
}

/// Active wanted notices that match or possibly match a person.
package struct ActiveWantedNotices: Hashable, Sendable {
    package var own: [StoredAccount] = []
    /// Everybody who is perhaps the same person and has an open search.
    package var perhaps: [PossiblePerson] = []
    /// True if there are too many others to compare all of them.
    package var isIncomplete = false

    package var isEmpty: Bool { own.isEmpty && perhaps.isEmpty && !isIncomplete }
}

extension StoredAccount {
    /// The state of an open entry in all accounts of wanted and missing persons.
    static let wanted = "WANTED"

    package var isOpenSearch: Bool { !isEnded && state == Self.wanted }
}

/// Compares persons for one answer. "Perhaps the same" is never replicated, because old rows would be wrong.
extension CentreSubjects {
    /// Subjects of one person whose facts are compared with those of others.
    static let comparedMembers = 64

    /// Returns persons who are perhaps the same as this one: those whom a search for its own cards finds, and the
    /// matches between wanted persons and others.
    ///
    /// - Parameter query: the question of an officer that has found the person.
    package func perhaps(_ person: SubjectNumber, for query: SubjectQuery? = nil) throws(StorageError)
        -> PossiblePersons
    {
        try store.file.read { connection in
            guard try !store.subjectRows(connection).isMention(person) else { return PossiblePersons() }
            var lookup = SearchRows(store, connection).lookup
            let question = query.flatMap { SoughtPerson($0.party, hash: store.blind.short) }
            let found = try lookup.others(like: person, for: question)
                .adding(matched(with: person, for: query, connection))
            let choice = found.choice(of: FoundPerson.maxShown)
            var shown = try possible(choice.shown, like: person, &lookup, connection)
            let persons = try store.persons(connection)
            let own = shown.isEmpty ? [] : try subject(person, persons).identities
            for place in shown.indices {
                shown[place].facts.noteDetails(own, try subject(shown[place].number, persons).identities)
            }
            return PossiblePersons(
                shown: shown, areTooMany: found.isPartlyCompared || choice.leftOut.contains(where: \.isUrgent),
                searchesLeftOut: choice.searchesLeftOut, isPartlyCompared: found.isPartlyCompared,
                mentions: Set(try found.unattached.map(persons.person)).sorted())
        }
    }

    /// Returns the open searches of a person, and of everybody who is perhaps the same.
    package func openSearches(about subject: SubjectNumber) throws(StorageError) -> ActiveWantedNotices {
        try store.file.read { connection in
            let person = try store.persons(connection).person(of: subject)
            var lookup = SearchRows(store, connection).lookup
            let found = try lookup.others(like: person).adding(matched(with: person, connection))
            return ActiveWantedNotices(
                own: try accounts(of: person, connection).filter(\.isOpenSearch),
                perhaps: try possible(found.all.filter { $0.open == .search }, like: person, &lookup, connection),
                isIncomplete: found.isPartlyCompared)
        }
    }

    private func possible(
        _ others: [FoundPerson], like person: SubjectNumber, _ lookup: inout PersonLookup<SearchRows>,
        _ connection: Connection
    ) throws -> [PossiblePerson] {
        guard !others.isEmpty else { return [] }
        let (own, persons) = (try lookup.group(person), try store.persons(connection))
        return try others.map { other in
            PossiblePerson(
                number: other.number, members: try persons.members(of: other.number),
                facts: own.comparison(with: try lookup.group(other.number)),
                accounts: try accounts(of: other.number, connection))
        }
    }

    func accounts(of person: SubjectNumber, _ connection: Connection) throws -> [StoredAccount] {
        let select = try connection.statement(
            CentreAccounts.select + " WHERE subject = ? AND subject > 0 ORDER BY type, year, serial, part")
        select.bind(Int64(person.number))
        return try CentreAccounts.all(select)
    }
}
