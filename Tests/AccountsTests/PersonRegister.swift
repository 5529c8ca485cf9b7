import Accounts
import Law

/// A store of subjects in memory. It looks at the subjects of one change only, as the centre does.
final class PersonRegister: SubjectSource {
    private struct Entry {
        var said: StatedIdentity
        /// Days of the events on the cards that describe the subject now.
        var events: [Day?] = []
        var same: [SubjectNumber] = []
        var others: [SubjectNumber] = []
    }

    private var entries: [Entry] = []
    private var cores: [[UInt8]: SubjectNumber] = [:]
    private var index: [PersonTie: [SubjectNumber]] = [:]
    private var persons: [SubjectNumber: [SubjectNumber]] = [:]
    /// True while many cards are added, before persons are found once.
    private var isLoading = false
    /// The largest set of persons that one change could affect.
    private(set) var mostAffected = 0
    /// A subject of the last change that was tied to too many others.
    private(set) var crowded: SubjectNumber?
    /// The number of subjects that were read so far.
    private(set) var reads = 0

    /// A hash that is the same in every run (FNV-1a with SplitMix64's last steps).
    static func hash(_ bytes: [UInt8]) -> UInt64 {
        var hash = bytes.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
        hash = (hash ^ (hash >> 30)) &* 0xBF58_476D_1CE4_E5B9
        hash = (hash ^ (hash >> 27)) &* 0x94D0_49BB_1331_11EB
        return hash ^ (hash >> 31)
    }

    // MARK: SubjectSource

    func subject(_ number: SubjectNumber) -> KnownSubject? {
        reads += 1
        return entries[Int(number.number)].events.isEmpty ? nil : described(number)
    }

    func mention(_ number: SubjectNumber) -> KnownSubject? { nil }

    func subjects(with tie: PersonTie) -> [SubjectNumber] { index[tie] ?? [] }

    func person(of subject: SubjectNumber) -> [SubjectNumber] { persons[subject] ?? [subject] }

    // MARK: Changes

    /// - Parameter owner: names the card or the act to which the subject belongs; nil if the card's facts decide.
    /// - Parameter stored: the statement as the store has it, if that differs from the card's.
    @discardableResult
    func add(_ party: PartyIdentity, event: Day? = nil, owner: String? = nil, stored: StatedIdentity? = nil) throws
        -> SubjectNumber
    {
        let facts = PersonFacts(party)!
        var said = stored ?? StatedIdentity(facts, hash: Self.hash)
        let own = owner ?? (facts.areEnough ? "" : "card \(entries.count)")
        let core = facts.core(of: Array(own.utf8)) + said.narrowKeys
        let number = cores[core] ?? SubjectNumber(UInt64(entries.count))
        if cores[core] == nil {
            cores[core] = number
            said.isOfAnother = owner?.hasPrefix("act") ?? false
            entries.append(Entry(said: said))
            for tie in Set(said.ties) { index[tie, default: []].append(number) }
        }
        entries[Int(number.number)].events.append(event)
        if !isLoading { try settle([number]) }
        return number
    }

    /// Adds many cards, and then finds all persons at once. Returns the subjects of the cards.
    @discardableResult
    func load(_ parties: [PartyIdentity]) throws -> [SubjectNumber] {
        isLoading = true
        let numbers = try parties.map { try add($0) }
        isLoading = false
        try settle(Set(numbers).sorted())
        return numbers
    }

    /// Cancels a card.
    func remove(_ number: SubjectNumber, event: Day? = nil) throws {
        let place = entries[Int(number.number)].events.firstIndex(of: event)!
        entries[Int(number.number)].events.remove(at: place)
        if entries[Int(number.number)].events.isEmpty { persons[number] = nil }
        try settle([number])
    }

    /// Stores an official's answer about two subjects.
    func decide(_ one: SubjectNumber, _ other: SubjectNumber, areSame: Bool) throws {
        for (own, theirs) in [(one, other), (other, one)] {
            entries[Int(own.number)].same.removeAll { $0 == theirs }
            entries[Int(own.number)].others.removeAll { $0 == theirs }
            if areSame {
                entries[Int(own.number)].same.append(theirs)
            } else {
                entries[Int(own.number)].others.append(theirs)
            }
        }
        try settle([one, other])
    }

    /// Stores an official's answer about persons: the subjects of a list are one person, those of different lists are
    /// not.
    func sort(_ lists: [SubjectNumber]...) throws {
        for (place, list) in lists.enumerated() {
            for one in list {
                for other in list where one < other { try decide(one, other, areSame: true) }
                for other in lists[(place + 1)...].joined() { try decide(one, other, areSame: false) }
            }
        }
    }

    private func settle(_ changed: [SubjectNumber]) throws {
        var finder = PersonFinder(self)
        let found = try finder.persons(changedBy: changed.map(described))
        crowded = finder.crowded
        mostAffected = max(mostAffected, found.reduce(0) { $0 + $1.subjects.count })
        for person in found {
            for subject in person.subjects { persons[subject] = person.subjects }
        }
    }

    private func described(_ number: SubjectNumber) -> KnownSubject {
        let entry = entries[Int(number.number)]
        return KnownSubject(
            number: number, said: entry.said, lastEvent: entry.events.compactMap(\.self).max(), same: entry.same,
            others: entry.others)
    }

    // MARK: Answers

    /// Persons with cards, in the order of their numbers.
    var all: [[SubjectNumber]] {
        persons.filter { $0.key == $0.value[0] && subject($0.key) != nil }.sorted { $0.key < $1.key }.map(\.value)
    }

    func group(_ subject: SubjectNumber) throws -> PersonGroup {
        var finder = PersonFinder(self)
        return try finder.person(person(of: subject))
    }

    /// Returns the questions to officials, for each pair of persons.
    func questions() throws -> [PersonQuestion] {
        var finder = PersonFinder(self)
        var questions: [PersonQuestion] = []
        for person in all {
            let own = try finder.person(person)
            for other in try finder.related(to: own) where own.subjects[0] < other.subjects[0] {
                if let question = own.question(about: other) { questions.append(question) }
            }
        }
        return questions
    }
}

extension PartyIdentity {
    /// - Parameter text: `surname name patronymic birth`, with `-` for what the card does not state.
    init(
        _ text: String, iin: String? = nil, papers: [String] = [], sex: String? = nil, country: String? = nil,
        death: String? = nil, isUnproven: Bool = false
    ) {
        self.init(slot: 1, isEntity: false)
        let words = text.split(separator: " ").map { $0 == "-" ? "" : String($0).replacing("_", with: " ") }
        if words.count == 4 {
            name = Name(surname: words[0], name: words[1], patronymic: words[2])
            birthDay = Day(text: words[3])
        }
        self.iin = iin
        documentNumbers = papers
        self.sex = sex
        citizenship = country
        birthCountry = country
        deathDay = death.flatMap { Day(text: $0) }
        self.isUnproven = isUnproven
    }
}
