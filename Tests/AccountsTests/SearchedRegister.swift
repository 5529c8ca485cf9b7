import Accounts
import Law

/// A register in memory with the keys of searches. Its only account entries are open searches.
final class SearchedRegister: SearchSource {
    private let register = PersonRegister()
    private var index: [PersonTie: [SubjectNumber]] = [:]
    private var wanted: Set<SubjectNumber> = []
    /// The subject of each card.
    let subjects: [SubjectNumber]
    /// The number of statements that searches have compared.
    private(set) var reads = 0

    init(_ cards: [(party: PartyIdentity, isSearch: Bool)]) throws {
        subjects = try register.load(cards.map(\.party))
        for (card, subject) in zip(cards, subjects) where card.isSearch { wanted.insert(subject) }
        for subject in Set(subjects).sorted() {
            guard let said = register.subject(subject)?.said else { continue }
            for key in Set(said.searchKeys + said.numberKeys) { index[key, default: []].append(subject) }
        }
    }

    func others(like subject: SubjectNumber) throws -> FoundPersons {
        var lookup = PersonLookup(self, hash: PersonRegister.hash)
        return try lookup.others(like: subject)
    }

    func persons(for question: PartyIdentity, year: Int? = nil) throws -> FoundPersons {
        var lookup = PersonLookup(self, hash: PersonRegister.hash)
        return try lookup.persons(for: SoughtPerson(question, year: year, hash: PersonRegister.hash)!)
    }

    // MARK: SearchSource

    func subject(_ number: SubjectNumber) -> KnownSubject? { register.subject(number) }

    func subjects(with tie: PersonTie) -> [SubjectNumber] { register.subjects(with: tie) }

    func person(of subject: SubjectNumber) -> [SubjectNumber] { register.person(of: subject) }

    func bearers(of keys: [PersonTie], limit: Int) -> [[SubjectNumber]] {
        keys.map { key in index[key].map { Array($0.prefix(limit)) } ?? [] }
    }

    func statement(of subject: SubjectNumber) -> StatedIdentity? {
        reads += 1
        return register.subject(subject)?.said
    }

    func lead(from subject: SubjectNumber) -> (person: SubjectNumber, isFormer: Bool)? {
        (person(of: subject)[0], false)
    }

    func documentNames(of subject: SubjectNumber) -> [StatedIdentity] { [] }

    func openEntry(of person: SubjectNumber) -> OpenEntry {
        self.person(of: person).contains(where: wanted.contains) ? .search : .none
    }

    func hasOpenEntry(_ subject: SubjectNumber, of person: SubjectNumber) -> Bool { wanted.contains(subject) }
}
