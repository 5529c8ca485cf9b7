import Accounts
import Law
import Testing

/// A register in memory with the keys of searches. Its only account entries are open searches.
final class SearchedRegister: SearchSource {
    private let register = PersonRegister()
    private var index: [PersonTie: [SubjectNumber]] = [:]
    private var cards: [PartyIdentity] = []
    private var wanted: Set<SubjectNumber> = []
    /// The subject of each card.
    let subjects: [SubjectNumber]
    /// The number of statements that searches have compared.
    private(set) var reads = 0

    init(_ cards: [(party: PartyIdentity, isSearch: Bool)]) throws {
        subjects = try register.load(cards.map(\.party))
        self.cards = cards.map(\.party)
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
        let found = try lookup.persons(for: SoughtPerson(question, year: year, hash: PersonRegister.hash)!)
        // Each test of the centre's search also tests that of an office.
        let search = NameSearch(question, year: year)
        for one in found.all.prefix(20) where one.fit > .none {
            let own = zip(cards, subjects).filter { $1 == one.number }.map(\.0)
            let isByDigits = own.flatMap(\.wideTerms).contains(where: question.wideTerms.contains)
            #expect(isByDigits || own.contains(where: search.finds), "an office misses \(own) for \(question)")
        }
        return found
    }

    // MARK: SearchSource

    func subject(_ number: SubjectNumber) -> KnownSubject? { register.subject(number) }

    func mention(_ number: SubjectNumber) -> KnownSubject? { nil }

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

extension NameSearch {
    /// True if an office's index has the card as a candidate, and the card matches.
    func finds(_ card: PartyIdentity) -> Bool {
        let keys = Set(Self.keys(of: card))
        return keySets.contains { $0.keys.count(where: keys.contains) >= $0.least } && match(card) > .none
    }
}
