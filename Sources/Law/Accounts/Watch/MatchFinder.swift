package import Law

/// A person who is perhaps a watched one, or a namesake whom an official has parted from that person.
package struct PersonMatch: Hashable, Sendable {
    package enum Kind: UInt8, Comparable, Sendable {
        /// Fits loosely, and no card states a number, an identity document or a birth date.
        case vague
        case loose, close, parted

        package static func < (left: Kind, right: Kind) -> Bool { left.rawValue < right.rawValue }
    }

    package var person: SubjectNumber
    package var kind: Kind
    /// Subjects of the person that cards describe, ascending.
    package var subjects: [SubjectNumber]

    package init(person: SubjectNumber, kind: Kind, subjects: [SubjectNumber]) {
        self.person = person
        self.kind = kind
        self.subjects = subjects
    }
}

/// Result of comparing one watched person with the stored persons. It has no personal data besides subject numbers.
package struct PersonMatches: Hashable, Sendable {
    /// Subjects of the person, and those that are tied to them; ascending.
    package var own: [SubjectNumber] = []
    /// Other subjects on whose cards and rulings the result depends, ascending.
    package var related: [SubjectNumber] = []
    /// The closest come first.
    package var matches: [PersonMatch] = []
    /// True if more persons fit than the result keeps. A check then compares its own person.
    package var isCut = false

    /// Matches that a comparison keeps. A notice with a usual name and no birth date fits thousands.
    package static let limit = 200

    package init() {}

    package var isFull: Bool { isCut && matches.count >= Self.limit }

    /// Replaces the matches among some subjects with those of a newer comparison of only these subjects.
    package mutating func update(_ subjects: Set<SubjectNumber>, from newer: PersonMatches) {
        let renewed = newer.matches.filter { !subjects.isDisjoint(with: $0.subjects) }
        let former = matches.filter { !subjects.isDisjoint(with: $0.subjects) }
        guard Set(renewed) != Set(former) else { return }
        matches.removeAll { old in former.contains(old) || renewed.contains { $0.person == old.person } }
        let surplus = matches.count + renewed.count - 2 * Self.limit
        if surplus > 0 {
            matches.removeLast(min(surplus, matches.count))
            isCut = true
        }
        matches.insert(contentsOf: renewed, at: 0)
        related = Set(matches.flatMap(\.subjects)).union(isCut ? [] : related).sorted()
    }
}

/// The subjects of a store with their decrypted cards.
package protocol MatchSource: SearchSource {
    /// Returns what some cards of a subject state. Claims and consents about own data do not count.
    func cards(of subject: SubjectNumber) throws -> [PartyIdentity]
    /// False if only claims and consents about own data describe the subject.
    func hasOtherCards(_ subject: SubjectNumber) throws -> Bool
}

/// Compares watched persons with stored ones. It remembers what it has read, so it is used for one snapshot.
///
/// Two subjects match if the index leads from one to the other, and they fit by their hashes or by distance. The
/// matches of a person depend only on the stored subjects, and not on the order of their arrival.
package struct MatchFinder<Source: MatchSource> {
    /// Subjects that are tied to each other, directly or through others.
    private struct Circle {
        var subjects: [KnownSubject] = []
        /// The person of each subject whose data are not destroyed.
        var persons: [SubjectNumber: SubjectNumber] = [:]
    }

    /// A statement of a subject.
    private struct End {
        var subject: SubjectNumber
        var person: SubjectNumber
        var said: StatedIdentity
    }

    private struct Pair {
        var own: End
        var other: End
        var fit: PersonFit
    }

    private let source: Source
    private let hash: ([UInt8]) -> UInt64
    private var finder: PersonFinder<Source>
    private var circles: [SubjectNumber: Circle] = [:]
    private var groups: [SubjectNumber: PersonGroup] = [:]
    private var plain: [SubjectNumber: [PlainPerson]] = [:]
    private var isPartlyCompared = false

    /// Different statements of one circle that are sought, and subjects of one match that are kept.
    private static var maxStatements: Int { 64 }

    /// - Parameter hash: the function with which the stored subjects were made.
    package init(_ source: Source, hash: @escaping ([UInt8]) -> UInt64) {
        self.source = source
        self.hash = hash
        finder = PersonFinder(source)
    }

    // MARK: From a watched person

    /// Returns the matches of a person; nil if the person has no open search.
    ///
    /// - Parameter only: the subjects to compare; nil for all.
    package mutating func matches(of person: SubjectNumber, only: Set<SubjectNumber>? = nil) throws -> PersonMatches? {
        guard try source.openEntry(of: person) == .search else { return nil }
        isPartlyCompared = false
        let (own, group) = (try circle(of: person), try group(person))
        var fits = Dictionary(own.persons.values.map { ($0, PersonFit.close) }) { $1 }
        var related: Set<SubjectNumber> = []
        for pair in try pairs(of: own, only: only, byDistance: { own, _ in own.person == person }) {
            let circle = try circle(of: pair.other.subject, or: pair.other.person)
            related.formUnion(circle.subjects.map(\.number))
            for other in Set(circle.persons.values) where fits[other] ?? .none < pair.fit {
                let isFound =
                    try finds(other, through: pair.other, person, at: pair.own, pair.fit)
                    || finds(person, through: pair.own, other, at: pair.other, pair.fit)
                guard isFound else { continue }
                fits[other] = max(fits[other] ?? .none, other == pair.other.person ? pair.fit : .loose)
            }
        }
        var parted: Set<SubjectNumber> = []
        // A ruling about a mention says nothing about its host.
        for subject in group.others where try finder.subject(subject) != nil {
            guard let other = try source.lead(from: subject)?.person else { continue }
            parted.insert(other)
            related.insert(subject)
        }
        var found: [PersonMatch] = []
        for other in parted.union(fits.keys) where other != person {
            let facts = try self.group(other)
            let isVague = facts.numbers.isEmpty && facts.papers.isEmpty && facts.births.isEmpty
            let kind: PersonMatch.Kind =
                parted.contains(other) ? .parted : fits[other] == .close ? .close : isVague ? .vague : .loose
            let subjects = try facts.subjects.prefix(Self.maxStatements).filter(source.hasOtherCards)
            if !subjects.isEmpty { found.append(PersonMatch(person: other, kind: kind, subjects: subjects)) }
        }
        var result = PersonMatches()
        result.own = Set(own.subjects.map(\.number) + [person]).sorted()
        result.matches = Array(found.sorted { ($1.kind, $0.person) < ($0.kind, $1.person) }.prefix(PersonMatches.limit))
        result.isCut = isPartlyCompared || found.count > PersonMatches.limit
        result.related = Set(result.matches.flatMap(\.subjects)).union(result.isCut ? [] : related).sorted()
        return result
    }

    /// True if a check of one person leads to another through two statements that fit. `PersonLookup.others` excludes
    /// the same pairs by their IINs.
    private mutating func finds(
        _ asker: SubjectNumber, through start: End, _ person: SubjectNumber, at end: End, _ fit: PersonFit
    ) throws -> Bool {
        let own = try group(asker)
        if start.person != asker {
            let isParted = try group(start.person).subjects.contains(where: own.others.contains)
            if isParted || start.said.hasOther(than: own.numbers) { return false }
        }
        if fit == .loose, end.said.hasOther(than: own.numbers) { return false }
        if end.person == person {
            let numbers = try group(person).numbers
            if fit == .close || numbers.isEmpty || own.numbers.isEmpty { return true }
            if numbers.contains(where: own.numbers.contains) { return true }
        }
        // An entry without an IIN can be joined to a namesake by its name alone.
        let tied = try circle(of: end.subject, or: end.person).subjects
        guard tied.count > 1, try source.openEntry(of: person) > .none else { return false }
        if fit == .close || own.numbers.isEmpty { return true }
        return try tied.contains { card in
            try !card.said.hasOther(than: own.numbers) && source.hasOpenEntry(card.number, of: person)
        }
    }

    // MARK: From any person

    /// Returns the subjects of a person, and those that are tied to them.
    package mutating func subjects(around person: SubjectNumber) throws -> Set<SubjectNumber> {
        Set(try circle(of: person).subjects.map(\.number))
    }

    /// Returns the persons with an open search who can have this person among their matches, and some others.
    package mutating func watchedPersons(near person: SubjectNumber) throws -> Set<SubjectNumber> {
        let (own, source) = (try circle(of: person), source)
        var near = Set(own.persons.values)
        let pairs = try pairs(of: own, only: nil) { _, other in try source.openEntry(of: other.person) == .search }
        for pair in pairs { near.formUnion(try circle(of: pair.other.subject, or: pair.other.person).persons.values) }
        return try near.filter { try source.openEntry(of: $0) == .search }
    }

    /// Returns the persons whose cards state a number or an identity document of a question, or its name with its birth
    /// date.
    package func holders(of question: PartyIdentity) throws -> Set<SubjectNumber> {
        guard let facts = PersonFacts(question) else { return [] }
        let ties = StatedIdentity(facts, hash: hash).ties
        let subjects = try source.bearers(of: ties, limit: Self.maxStatements).joined()
        return Set(try subjects.compactMap { try source.lead(from: $0)?.person })
    }

    /// True if a card states this IIN, and a card of its holder states a name.
    package mutating func isKnownByName(iin: String) throws -> Bool {
        var question = PartyIdentity(slot: 0, isEntity: false)
        question.iin = iin
        guard let number = number(of: question) else { return false }
        return try holders(of: question).contains { person in
            let facts = try group(person)
            guard facts.numbers.contains(number) else { return false }
            return try facts.subjects.prefix(Self.maxStatements).contains { subject in
                try finder.subject(subject)?.said.wordCount ?? 0 > 1 && source.hasOtherCards(subject)
            }
        }
    }

    /// True if a question has an IIN that the found person lacks, and another person has only other IINs.
    package mutating func excludes(
        _ other: SubjectNumber, byNumberOf question: PartyIdentity, about person: SubjectNumber
    ) throws -> Bool {
        guard let number = number(of: question), try !group(person).numbers.contains(number) else { return false }
        let numbers = try group(other).numbers
        return !numbers.isEmpty && !numbers.contains(number)
    }

    private func number(of question: PartyIdentity) -> UInt64? {
        PersonFacts(question).flatMap { StatedIdentity($0, hash: hash).number }
    }

    // MARK: From an arriving card

    /// Returns the keys under which arriving cards find the subjects of a result.
    package mutating func keys(of result: PersonMatches) throws -> [(key: MatchKey, subject: SubjectNumber)] {
        var keys: [(key: MatchKey, subject: SubjectNumber)] = []
        for subject in result.own {
            for said in try identifying(statementsOf: subject) { keys += said.watchedKeys.map { ($0, subject) } }
        }
        for subject in result.own + result.related {
            keys += try source.statement(of: subject)?.ties.map { (MatchKey(tie: $0), subject) } ?? []
        }
        return keys
    }

    /// Returns the subjects of earlier results that a subject is tied to, and those that it fits. A subject that shares
    /// no key with them is not decrypted.
    ///
    /// - Parameter known: returns the subjects under some results of `keys(of:)`.
    package mutating func reach(
        of subject: SubjectNumber, known: ([MatchKey]) -> Set<SubjectNumber>
    ) throws -> (tied: [SubjectNumber], fitting: [SubjectNumber: PersonFit]) {
        let stated = try statements(of: subject)
        guard let first = stated.first else { return ([], [:]) }
        let isTied = !known(first.ties.map { MatchKey(tie: $0) }).isEmpty
        let tied = isTied ? try finder.neighbours(of: KnownSubject(number: subject, said: first)) : []
        var fitting: [SubjectNumber: PersonFit] = [:]
        if stated.allSatisfy({ known($0.arrivingKeys).isEmpty }) { return (tied, [:]) }
        for said in try identifying(statementsOf: subject) {
            let sought = SoughtPerson(card: said, hash: hash)
            for watched in known(said.arrivingKeys) where watched != subject {
                for other in try identifying(statementsOf: watched) {
                    let fit = try fit(sought, of: subject, other, of: watched) { true }
                    if fit > fitting[watched] ?? PersonFit.none { fitting[watched] = fit }
                }
            }
        }
        return (tied, fitting)
    }

    // MARK: Statements that fit

    /// Returns the statements outside a circle that fit one of its own.
    private mutating func pairs(
        of circle: Circle, only: Set<SubjectNumber>?, byDistance: (_ own: End, _ other: End) throws -> Bool
    ) throws -> [Pair] {
        var ends: [End] = []
        for card in circle.subjects.sorted(by: { $0.number < $1.number }) where !card.said.isOfAnother {
            guard let person = circle.persons[card.number] else { continue }
            for said in try [card.said] + documentNames(of: card.number, card.said) {
                ends.append(End(subject: card.number, person: person, said: said))
            }
        }
        if ends.count > Self.maxStatements { isPartlyCompared = true }
        var lookup = PersonLookup(source, hash: hash)
        var pairs: [Pair] = []
        var stated: [SubjectNumber: StatedIdentity] = [:]
        for own in ends.prefix(Self.maxStatements) {
            let sought = SoughtPerson(card: own.said, hash: hash)
            let keys = sought.keys + [SearchKeySet(own.said.birthKeys + own.said.paperDigitKeys)]
            for subject in try lookup.bearers(of: keys).sorted() where circle.persons[subject] == nil {
                // No card describes a name as in the identity document.
                if let only, !only.contains(subject), try finder.subject(subject) != nil { continue }
                guard let said = try stated[subject] ?? source.statement(of: subject) else { continue }
                stated[subject] = said
                guard own.said.canMatch(said), let lead = try source.lead(from: subject), !lead.isFormer else {
                    continue
                }
                let other = End(subject: subject, person: lead.person, said: said)
                let fit = try fit(sought, of: own.subject, said, of: subject) { try byDistance(own, other) }
                if fit > .none { pairs.append(Pair(own: own, other: other, fit: fit)) }
            }
        }
        if lookup.isPartlyCompared { isPartlyCompared = true }
        return pairs
    }

    /// Compares the hashes of two statements, and then the names on their cards. Different IINs need a close fit.
    private mutating func fit(
        _ sought: SoughtPerson, of subject: SubjectNumber, _ said: StatedIdentity, of other: SubjectNumber,
        byDistance: () throws -> Bool
    ) throws -> PersonFit {
        guard sought.said.canMatch(said) else { return .none }
        let least: PersonFit = sought.said.hasOtherNumber(than: said) ? .close : .loose
        var fit = sought.fit(said)
        if fit < least, try byDistance() {
            for card in try cards(of: other) {
                for own in try cards(of: subject) { fit = max(fit, own.fit(card), card.fit(own)) }
            }
        }
        return fit < least ? .none : fit
    }

    // MARK: Reading

    private func statements(of subject: SubjectNumber) throws -> [StatedIdentity] {
        guard let said = try source.statement(of: subject), !said.isOfAnother else { return [] }
        return try [said] + documentNames(of: subject, said)
    }

    /// Returns the statements without numbers and identity documents that identify nobody.
    private mutating func identifying(statementsOf subject: SubjectNumber) throws -> [StatedIdentity] {
        try statements(of: subject).map { try finder.identifying(KnownSubject(number: subject, said: $0)).said }
    }

    private func documentNames(of subject: SubjectNumber, _ said: StatedIdentity) throws -> [StatedIdentity] {
        try source.documentNames(of: subject).map { name in
            var name = name
            name.number = said.number
            return name
        }
    }

    /// Returns the cards of a subject without numbers and identity documents that identify nobody.
    private mutating func cards(of subject: SubjectNumber) throws -> [PlainPerson] {
        if let known = plain[subject] { return known }
        guard let said = try finder.subject(subject)?.said else { return [] }
        let hasCrowdedPaper = try source.statement(of: subject)?.papers != said.papers
        let cards = try source.cards(of: subject).map { card in
            var card = card
            if said.number == nil { card.iin = nil }
            if hasCrowdedPaper { card.documentNumbers = [] }
            return PlainPerson(card)
        }
        plain[subject] = cards
        return cards
    }

    private mutating func group(_ person: SubjectNumber) throws -> PersonGroup {
        if let known = groups[person] { return known }
        let group = try finder.person(source.person(of: person).sorted())
        groups[person] = group
        return group
    }

    /// - Parameter person: the person of a subject that no card describes.
    private mutating func circle(of subject: SubjectNumber, or person: SubjectNumber) throws -> Circle {
        try circle(of: finder.subject(subject) == nil ? person : subject)
    }

    private mutating func circle(of subject: SubjectNumber) throws -> Circle {
        if let known = circles[subject] { return known }
        var circle = Circle(subjects: try finder.tied(to: subject))
        for card in circle.subjects { circle.persons[card.number] = try source.lead(from: card.number)?.person }
        for card in circle.subjects { circles[card.number] = circle }
        return circle
    }
}

extension FoundPersons {
    /// Returns these persons together with others whom a comparison by distance has found.
    package func adding(_ others: [FoundPerson]) -> FoundPersons {
        let new = others.filter { other in !all.contains { $0.number == other.number } }
        return FoundPersons(others: all + new, unattached: unattached, isPartlyCompared: isPartlyCompared)
    }
}
