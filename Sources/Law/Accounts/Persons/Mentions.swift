/// Attaches mentions to persons. A *mention* is a subject whose cards assert nothing, such as queries and cancelled
/// cards.
///
/// Persons are found without the mentions, so no mention joins or splits anybody. Each mention then attaches to the
/// one person whom it fits best, its *host*. Mentions without a host are grouped among themselves by the usual rules.
private final class Mentions<Source: SubjectSource>: SubjectSource {
    private var finder: PersonFinder<Source>
    /// The person of each described subject that was needed so far.
    private var persons: [SubjectNumber: PersonGroup] = [:]
    private var mentions: [SubjectNumber: KnownSubject?] = [:]
    /// First subject of each mention's host.
    private var hosts: [SubjectNumber: SubjectNumber?] = [:]

    init(_ finder: PersonFinder<Source>, knowing persons: [PersonGroup]) {
        self.finder = finder
        persons.forEach(learn)
    }

    func members(of persons: [PersonGroup], changedBy changed: [KnownSubject]) throws -> [[SubjectNumber]] {
        var near = Set(changed.map(\.number))
        for one in changed { near.formUnion(try finder.neighbours(of: one)) }
        near.formUnion(try neighbours(of: persons.flatMap(\.subjects)))
        let moving = try near.sorted().compactMap(mention)
        guard !moving.isEmpty else { return persons.map(\.subjects) }
        // A mention can have left any person to whom it is tied.
        var concerned = persons
        for one in changed + moving { concerned += try candidates(for: one) }
        var members = try Self.distinct(concerned).map { person in
            let near = try neighbours(of: person.subjects).sorted()
            return try person.subjects + near.filter { try host(of: $0) == person.subjects[0] }
        }
        var homeless = PersonFinder(self)
        members += try homeless.persons(changedBy: moving).map(\.subjects)
        return members
    }

    // MARK: Mentions without a host

    func subject(_ number: SubjectNumber) throws -> KnownSubject? {
        try host(of: number) == nil ? mention(number) : nil
    }

    func subjects(with tie: PersonTie) throws -> [SubjectNumber] { try finder.subjects(with: tie) }

    func person(of subject: SubjectNumber) throws -> [SubjectNumber] { try finder.source.person(of: subject) }

    // MARK: Hosts

    func mention(_ number: SubjectNumber) throws -> KnownSubject? {
        if let known = mentions[number] { return known }
        var mention = try finder.subject(number) == nil ? finder.source.mention(number) : nil
        mention?.said.death = nil
        mentions[number] = .some(mention)
        return mention
    }

    private func host(of number: SubjectNumber) throws -> SubjectNumber? {
        if let known = hosts[number] { return known }
        guard let mention = try mention(number) else { return nil }
        let host = Persons.host(of: try finder.identifying(mention), among: try candidates(for: mention))?.subjects[0]
        hosts[number] = .some(host)
        return host
    }

    /// Returns the persons who share a tie or a ruling with a subject.
    private func candidates(for subject: KnownSubject) throws -> [PersonGroup] {
        var found: [PersonGroup] = []
        for other in try finder.neighbours(of: finder.identifying(subject)) where try finder.subject(other) != nil {
            if persons[other] == nil { Persons.among(try finder.tied(to: other)).forEach(learn) }
            if let person = persons[other] { found.append(person) }
        }
        return Self.distinct(found)
    }

    /// Reads each tie once, because thousands of namesakes can share it.
    private func neighbours(of group: [SubjectNumber]) throws -> Set<SubjectNumber> {
        var found: Set<SubjectNumber> = []
        var ties: Set<PersonTie> = []
        for number in group {
            guard let member = try finder.subject(number) else { continue }
            found.formUnion(member.same)
            for tie in member.said.ties where ties.insert(tie).inserted { found.formUnion(try subjects(with: tie)) }
        }
        return found
    }

    private func learn(_ person: PersonGroup) {
        for subject in person.subjects { persons[subject] = person }
    }

    private static func distinct(_ persons: [PersonGroup]) -> [PersonGroup] {
        var seen: Set<SubjectNumber> = []
        return persons.filter { seen.insert($0.subjects[0]).inserted }.sorted { $0.subjects[0] < $1.subjects[0] }
    }
}

extension PersonFinder {
    /// Returns all subjects of each person who can have changed: the described ones ascending, then the mentions. The
    /// first subject is the number of the person.
    ///
    /// - Parameter persons: the result of `persons(changedBy:)` for the same subjects.
    package func members(of persons: [PersonGroup], changedBy changed: [KnownSubject]) throws -> [[SubjectNumber]] {
        try Mentions(self, knowing: persons).members(of: persons, changedBy: changed)
    }

    package mutating func members(changedBy changed: [KnownSubject]) throws -> [[SubjectNumber]] {
        let persons = try persons(changedBy: changed)
        return try members(of: persons, changedBy: changed)
    }
}

extension Persons {
    /// Returns the person to whom a mention belongs. The first of these rules that fits anybody decides:
    ///
    /// 1. An official has linked the two.
    /// 2. The person has the IIN, and no other first name.
    /// 3. The two would be one person, apart from an IIN that belongs to somebody else.
    /// 4. The person has the IIN. The name is then mistyped.
    ///
    /// If a rule fits several persons, the one with the fewest differences is meant; nil if there is no such one.
    package static func host(of mention: KnownSubject, among persons: [PersonGroup]) -> PersonGroup? {
        let own = PersonGroup([mention])
        let possible = persons.filter { !own.isParted(from: $0) }
        let holders = possible.filter { own.sharesNumber(with: $0) && !own.isStranger(to: $0) }
        var unnumbered = mention
        if persons.contains(where: own.sharesNumber) { unnumbered.said.number = nil }
        let named = PersonGroup([unnumbered])
        let fitting = [
            possible.filter { $0.subjects.contains(where: mention.same.contains) },
            holders.filter { !own.comparison(with: $0).different.contains(.name) },
            possible.filter { !own.sharesNumber(with: $0) && wouldJoin(named, $0) },
            holders,
        ].first { !$0.isEmpty }
        let ranked = (fitting ?? []).map { (person: $0, differences: own.comparison(with: $0).different.count) }
        let least = ranked.map(\.differences).min()
        let best = ranked.filter { $0.differences == least }
        return best.count == 1 ? best[0].person : nil
    }
}

extension PersonGroup {
    /// True if a card with the IIN of a person is about somebody else: the birth date and a name differ.
    fileprivate func isStranger(to other: PersonGroup) -> Bool {
        let different = comparison(with: other).different
        return different.contains(.birth) && (different.contains(.name) || different.contains(.surname))
    }
}
