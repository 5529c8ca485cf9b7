/// The most urgent open account entry of a person.
package enum OpenEntry: Comparable, Sendable {
    case none, other, conviction, search
}

/// The subjects of a store, as far as a search reads them.
package protocol SearchSource: SubjectSource {
    /// Returns the subjects of each key, at most `limit` for each.
    func bearers(of keys: [PersonTie], limit: Int) throws -> [[SubjectNumber]]
    /// Returns what a subject states, even if no card states it now.
    func statement(of subject: SubjectNumber) throws -> StatedIdentity?
    /// Returns the person to whom a subject leads; nil if the data were destroyed, or if no card describes it.
    /// `isFormer` is true if only cards before their corrections have stated the subject.
    func lead(from subject: SubjectNumber) throws -> (person: SubjectNumber, isFormer: Bool)?
    /// Returns the names as in the identity document that the cards of a subject state.
    func documentNames(of subject: SubjectNumber) throws -> [StatedIdentity]
    func openEntry(of person: SubjectNumber) throws -> OpenEntry
    /// True if an open entry of the person rests on a card of this subject.
    func hasOpenEntry(_ subject: SubjectNumber, of person: SubjectNumber) throws -> Bool
}

/// The one search for persons. It answers a question, and it finds who is perhaps the same as a known person: then the
/// cards of that person are the questions. It is used for one answer.
///
/// A further card can part a person, but only adds ties (`PersonFinder`). So the search follows ties and not persons,
/// and a further card takes no open entry out of its result.
package struct PersonLookup<Source: SearchSource> {
    let source: Source
    private let hash: ([UInt8]) -> UInt64
    private var finder: PersonFinder<Source>
    var isPartlyCompared = false
    /// Subjects that fit so far, with their persons.
    private var fitting: [SubjectNumber: (person: SubjectNumber, fit: PersonFit)] = [:]
    /// Mentions that a question has met so far.
    private var mentioned: [FoundPerson] = []

    /// Subjects that one search compares, so that no name delays other requests for long.
    package static var maxCompared: Int { 20_000 }
    /// Subjects that are compared although they cannot fit, if nobody agrees in everything. Also the number of fitting
    /// subjects whose ties a question follows.
    private static var maxUnlikely: Int { 1_000 }
    /// Subjects of one person that are read, and different statements among them that are sought.
    private static var maxMembers: Int { 2_000 }
    private static var maxStatements: Int { 64 }

    /// - Parameter hash: the function with which the stored subjects were made.
    package init(_ source: Source, hash: @escaping ([UInt8]) -> UInt64) {
        self.source = source
        self.hash = hash
        finder = PersonFinder(source)
    }

    // MARK: Perhaps the same

    /// Returns the others who may be this person, unless an official has decided about them.
    ///
    /// - Parameter question: the question that has found the person. Then only its IIN excludes others, because a
    ///   further card can give the person any IIN.
    package mutating func others(like person: SubjectNumber, for question: SoughtPerson? = nil) throws -> FoundPersons {
        let members = try source.person(of: person)
        let own = try finder.person(Array(members.prefix(Self.maxMembers)))
        var numbers = own.numbers
        if let question, !(question.said.number.map(numbers.contains) ?? false) {
            numbers = question.said.number.map { [$0] } ?? []
        }
        fitting = own.subjects.first.map { [$0: (person, .close)] } ?? [:]
        let tied = try finder.tied(to: own.subjects.first ?? person).map(\.number).filter { card in
            try !members.contains(card) && source.lead(from: card) != nil && !isParted(card, from: own)
        }
        var found: [SubjectNumber: FoundPerson] = [:]
        var unattached: [FoundPerson] = []
        let sought = try statements(of: members + tied.sorted(), numbers).map { SoughtPerson(card: $0, hash: hash) }
        for subject in try bearers(of: sought.flatMap(\.keys)).subtracting(members).sorted() {
            guard let said = try source.statement(of: subject) else { continue }
            let fit =
                sought.map { own in
                    let fit = own.fit(said)
                    return fit == .loose && said.hasOther(than: own.said.number.map { [$0] } ?? []) ? .none : fit
                }.max() ?? PersonFit.none
            let hasNumber = said.number.map(numbers.contains) ?? false
            if fit > .none || hasNumber, try source.mention(subject) != nil, try !isAttached(subject),
                !own.others.contains(subject)
            {
                unattached.append(FoundPerson(subject, open: .none, fit: hasNumber ? .close : fit))
            }
            guard let one = try candidate(subject, said, fit, numbers: numbers), one.fit == .close || one.open > .none
            else { continue }
            found[one.number] = one.best(with: found[one.number])
        }
        try addTied(to: &found, numbers, limit: Self.maxCompared) { _ in 0 }
        let others = try found.values.filter { try !members.contains($0.number) && !isParted($0.number, from: own) }
        let closest = unattached.sorted { ($1.fit, $0.number) < ($0.fit, $1.number) }.prefix(FoundPerson.maxShown)
        return FoundPersons(others: others, unattached: closest.map(\.number), isPartlyCompared: isPartlyCompared)
    }

    /// Returns the different statements of a person's cards. Those that differ only in their papers become one.
    private mutating func statements(of members: [SubjectNumber], _ numbers: [UInt64]) throws -> [StatedIdentity] {
        var statements: [StatedIdentity] = []
        if members.count > Self.maxMembers { isPartlyCompared = true }
        for member in members.prefix(Self.maxMembers) {
            guard let own = try finder.subject(member)?.said, !own.isOfAnother, !own.hasOther(than: numbers) else {
                continue
            }
            let names = try source.documentNames(of: member).map { name in
                var name = name
                name.number = own.number
                return name
            }
            for said in [own] + names {
                if let known = statements.firstIndex(where: { $0.isAlike(said) }) {
                    statements[known].papers = Set(statements[known].papers + said.papers).sorted()
                    statements[known].paperDigits = Set(statements[known].paperDigits + said.paperDigits).sorted()
                } else if statements.count < Self.maxStatements {
                    statements.append(said)
                } else {
                    isPartlyCompared = true
                }
            }
        }
        return statements
    }

    // MARK: A question

    /// Returns the persons whom a question finds.
    package mutating func persons(for sought: SoughtPerson) throws -> FoundPersons {
        let holders = try holders(of: sought)
        (fitting, mentioned) = ([:], [])
        let owners = holders.filter { !sought.comparison(with: $0.group).different.contains(.name) }.map(\.group)
        let numbers = try isNumberDoubted(in: sought) ? [] : sought.said.number.map { [$0] } ?? []
        var found: [SubjectNumber: FoundPerson] = [:]
        let keys = sought.keys
        let likely = try bearers(of: keys.filter(\.isListed))
        let compared = likely.union(try bearers(of: keys.filter { !$0.isListed }))
        for subject in compared.sorted() {
            let listing = likely.contains(subject) ? Listing.likely : .never
            try add(subject, listing, sought, numbers, to: &found)
        }
        var isCut = fitting.count > Self.maxUnlikely
        try addTied(to: &found, numbers, limit: Self.maxUnlikely, points: sought.points)
        func isKept(_ one: FoundPerson) throws -> Bool { try !owners.contains { try isParted(one.number, from: $0) } }
        found = try found.filter { try isKept($0.value) }
        if sought.said.hasBirth || sought.hasYear, !found.values.contains(where: { sought.isFound(with: $0.points) }) {
            let lists = try source.bearers(of: sought.said.wordKeys, limit: Self.maxUnlikely + 1)
            let unlikely = Self.union(of: lists, limit: Self.maxUnlikely)
            isCut = isCut || unlikely.isCut
            for subject in unlikely.subjects.sorted() {
                try add(subject, .unlikely, sought, numbers, to: &found)
            }
            found = try found.filter { try isKept($0.value) }
        }
        for holder in holders {
            var one = try found[holder.person] ?? FoundPerson(holder.person, open: source.openEntry(of: holder.person))
            (one.hasNumber, one.fit) = (true, .close)
            found[holder.person] = one
        }
        let mentions = try mentions(for: sought, besides: found)
        return FoundPersons(asked: Array(found.values) + mentions, isPartlyCompared: isPartlyCompared, isCut: isCut)
    }

    // MARK: Mentions

    /// Returns the one line for all mentions of a number that no person has; nil if there are none. A mention does not
    /// lead to its host, because a wrong number may be the reason for a cancellation.
    package func line(ofMentionsAmong subjects: some Sequence<SubjectNumber>) throws -> FoundPerson? {
        var members: Set<SubjectNumber> = []
        for subject in subjects where try !members.contains(subject) && source.mention(subject) != nil {
            members.formUnion(try isAttached(subject) ? [subject] : source.person(of: subject))
        }
        guard let first = members.min() else { return nil }
        var line = FoundPerson(first, open: .none, fit: .close)
        line.mentions = members.sorted()
        return line
    }

    /// Returns the mentions that an answer lists, so that their data can be reached: those of an IIN that nobody has,
    /// and those that agree better than everybody else.
    private mutating func mentions(
        for sought: SoughtPerson, besides found: [SubjectNumber: FoundPerson]
    ) throws -> [FoundPerson] {
        let numbered = try bearers(of: sought.said.number.map { [SearchKeySet([.number($0)])] } ?? [])
        var lines: [FoundPerson] = []
        if !found.values.contains(where: \.hasNumber), var line = try line(ofMentionsAmong: numbered) {
            line.hasNumber = true
            line.points = mentioned.filter { line.mentions.contains($0.number) }.map(\.points).max() ?? 0
            lines.append(line)
        }
        let best = mentioned.map(\.points).max()
        guard let best, (Array(found.values) + lines).allSatisfy({ $0.points < best }) else { return lines }
        var listed = numbered.union(lines.flatMap(\.mentions))
        for one in mentioned where one.points == best && !listed.contains(one.number) {
            guard found[try source.person(of: one.number)[0]] == nil, var line = try line(ofMentionsAmong: [one.number])
            else { continue }
            (line.points, line.fit) = (best, one.fit)
            listed.formUnion(line.mentions)
            lines.append(line)
        }
        return lines
    }

    private func isAttached(_ mention: SubjectNumber) throws -> Bool {
        try source.subject(source.person(of: mention)[0]) != nil
    }

    // MARK: Subjects of a question

    /// When a subject is listed by its points, without an open entry that fits.
    private enum Listing {
        /// It has the birth date of the question, or states none.
        case likely
        /// It has two words of the question, and nobody agrees in everything.
        case unlikely
        case never
    }

    private mutating func add(
        _ subject: SubjectNumber, _ listing: Listing, _ sought: SoughtPerson, _ numbers: [UInt64],
        to found: inout [SubjectNumber: FoundPerson]
    ) throws {
        guard let said = try source.statement(of: subject) else { return }
        // Unlikely subjects are no longer read once somebody fits better, so the first line must not rest on them.
        let fit =
            listing == .unlikely
            ? nil : try candidate(subject, said, sought.fit(said), numbers: numbers, orFormer: true)
        var one: FoundPerson
        if let fit, fit.open > .none || listing != .never {
            one = fit
        } else {
            // An initial is compared with all bearers of a surname, and only the initial tells them apart.
            guard listing != .never, sought.said.wordCount > 1 || !sought.hasOtherInitial(than: said) else { return }
            guard let person = try source.lead(from: subject)?.person else {
                guard !said.hasOther(than: numbers), try source.mention(subject) != nil else { return }
                let fit = listing == .likely ? sought.fit(said) : PersonFit.none
                return mentioned.append(FoundPerson(subject, open: .none, points: sought.points(for: said), fit: fit))
            }
            guard try !hasOtherNumber(person, than: numbers) else { return }
            one = FoundPerson(person, open: try source.openEntry(of: person))
        }
        // Another card of this person states a birth date, and the keys of that date would have found it.
        if !one.isUrgent, listing == .likely, sought.said.hasBirth, !said.hasBirth, one.fit < .close,
            try !group(one.number).births.isEmpty
        {
            return
        }
        one.points = sought.points(for: said)
        found[one.number] = one.best(with: found[one.number])
    }

    /// Returns the persons whose cards state the IIN of the question now.
    private mutating func holders(of sought: SoughtPerson) throws -> [(person: SubjectNumber, group: PersonGroup)] {
        guard let number = sought.said.number else { return [] }
        var persons: Set<SubjectNumber> = []
        for subject in try bearers(of: [SearchKeySet([.number(number)])]) {
            if let lead = try source.lead(from: subject), !lead.isFormer { persons.insert(lead.person) }
        }
        return try persons.sorted().map { ($0, try group($0)) }
    }

    /// True if a card has the IIN of the question with another first name. The number can then be borrowed or
    /// mistyped, so it excludes nobody.
    package mutating func isNumberDoubted(in sought: SoughtPerson) throws -> Bool {
        guard let number = sought.said.number else { return false }
        return try bearers(of: [SearchKeySet([.number(number)])]).contains { subject in
            guard let card = try source.subject(subject), try source.lead(from: subject) != nil else { return false }
            return sought.comparison(with: PersonGroup([card])).different.contains(.name)
        }
    }

    // MARK: Both

    /// Adds the persons with an open entry who are tied to a subject that fits. They can have been its person, until a
    /// further card fitted two persons.
    ///
    /// - Parameter limit: the largest number of fitting subjects whose ties are followed.
    private mutating func addTied(
        to found: inout [SubjectNumber: FoundPerson], _ numbers: [UInt64], limit: Int, points: (StatedIdentity) -> Int
    ) throws {
        var seen: Set<SubjectNumber> = []
        for (subject, lead) in fitting.sorted(by: { ($1.value.fit, $0.key) < ($0.value.fit, $1.key) }).prefix(limit) {
            // No card describes a former name, or a name as in the identity document.
            let first = try finder.subject(subject) == nil ? lead.person : subject
            guard !seen.contains(first) else { continue }
            let tied = try finder.tied(to: first)
            seen.formUnion(tied.map(\.number))
            guard tied.count > 1 else { continue }
            var open: [FoundPerson] = []
            // An entry without an IIN can be joined to a namesake by its name alone, and be about the sought person.
            var canBeSought = lead.fit == .close || numbers.isEmpty
            for card in tied {
                guard let person = try source.lead(from: card.number)?.person else { continue }
                let entry = try found[person]?.open ?? source.openEntry(of: person)
                guard entry > .none else { continue }
                open.append(FoundPerson(person, open: entry, points: points(card.said), fit: .loose))
                if !canBeSought, !card.said.hasOther(than: numbers) {
                    canBeSought = try source.hasOpenEntry(card.number, of: person)
                }
            }
            for one in open where canBeSought { found[one.number] = one.best(with: found[one.number]) }
        }
    }

    /// Returns the person of a subject that fits; nil if it does not fit, or if the IINs show that it is somebody else.
    ///
    /// - Parameters:
    ///   - numbers: IINs of the person who is sought.
    ///   - orFormer: true if a card also leads to its person by what it stated before a correction.
    private mutating func candidate(
        _ subject: SubjectNumber, _ said: StatedIdentity, _ fit: PersonFit, numbers: [UInt64], orFormer: Bool = false
    ) throws -> FoundPerson? {
        guard fit == .close || fit == .loose && !said.hasOther(than: numbers) else { return nil }
        guard let lead = try source.lead(from: subject), orFormer || !lead.isFormer else { return nil }
        let isNumber = said.number.map(numbers.contains) ?? false
        // A number that a correction has removed belongs to somebody else.
        if lead.isFormer, isNumber { return nil }
        fitting[subject] = (lead.person, fit)
        if fit == .loose, !isNumber, try hasOtherNumber(lead.person, than: numbers) { return nil }
        var found = FoundPerson(lead.person, open: try source.openEntry(of: lead.person))
        found.fit = fit
        return found
    }

    private mutating func hasOtherNumber(_ person: SubjectNumber, than numbers: [UInt64]) throws -> Bool {
        guard !numbers.isEmpty else { return false }
        let own = try group(person).numbers
        return !own.isEmpty && !own.contains(where: numbers.contains)
    }

    private func isParted(_ person: SubjectNumber, from own: PersonGroup) throws -> Bool {
        guard !own.others.isEmpty else { return false }
        // A ruling about a mention says nothing about its host.
        return try source.person(of: person).contains { try own.others.contains($0) && source.subject($0) != nil }
    }

    /// Returns what the cards of a person state, with the names as in the identity documents.
    package mutating func group(_ person: SubjectNumber) throws -> PersonGroup {
        let all = try source.person(of: person)
        var members: [KnownSubject] = []
        var left = Self.maxStatements
        for number in all.prefix(Self.maxMembers) where left > 0 {
            guard let member = try source.subject(number) else { continue }
            left -= 1
            members += try [member] + source.documentNames(of: number).map { KnownSubject(number: number, said: $0) }
        }
        return members.isEmpty ? try group(ofMentions: all) : PersonGroup(members)
    }

    /// Returns what the cards of a found person state.
    package mutating func group(of found: FoundPerson) throws -> PersonGroup {
        try found.mentions.isEmpty ? group(found.number) : group(ofMentions: found.mentions)
    }

    private func group(ofMentions subjects: [SubjectNumber]) throws -> PersonGroup {
        PersonGroup(
            try subjects.prefix(Self.maxStatements).compactMap { subject in
                try source.statement(of: subject).map { KnownSubject(number: subject, said: $0) }
            })
    }

    /// Returns the subjects that have enough keys of any set. Small sets come first, because they say more.
    mutating func bearers(of sets: [SearchKeySet]) throws -> Set<SubjectNumber> {
        var lists: [[SubjectNumber]] = []
        var known: Set<SearchKeySet> = []
        for set in sets where !set.keys.isEmpty && known.insert(set).inserted {
            let found = try source.bearers(of: set.keys, limit: Self.maxCompared + 1)
            // A subject with two keys is in a complete list, unless two lists are cut.
            if found.count(where: { $0.count > Self.maxCompared }) >= set.least { isPartlyCompared = true }
            if let sound = set.repeatedSound {
                lists.append(try subjects(in: found, repeating: sound))
            } else {
                lists += set.least == 1 ? found : [Self.repeated(in: found)]
            }
        }
        let all = Self.union(of: lists, limit: Self.maxCompared)
        if all.isCut { isPartlyCompared = true }
        return all.subjects
    }

    private mutating func subjects(in lists: [[SubjectNumber]], repeating sound: UInt16) throws -> [SubjectNumber] {
        let all = Self.union(of: lists, limit: Self.maxCompared)
        if all.isCut { isPartlyCompared = true }
        return try all.subjects.sorted().filter { try source.statement(of: $0)?.repeatedSounds.contains(sound) == true }
    }

    /// Returns the subjects that are in two lists. A list that was cut may have any subject.
    private static func repeated(in lists: [[SubjectNumber]]) -> [SubjectNumber] {
        let whole = lists.filter { !$0.isEmpty && $0.count <= maxCompared }
        if lists.contains(where: { $0.count > maxCompared }) { return Set(whole.joined()).sorted() }
        let all = whole.joined().sorted()
        return zip(all, all.dropFirst()).filter { $0 == $1 }.map(\.0)
    }

    private static func union(of lists: [[SubjectNumber]], limit: Int) -> (subjects: Set<SubjectNumber>, isCut: Bool) {
        var found: Set<SubjectNumber> = []
        for subject in lists.filter({ !$0.isEmpty }).sorted(by: { $0.count < $1.count }).joined() {
            guard found.count < limit || found.contains(subject) else { return (found, true) }
            found.insert(subject)
        }
        return (found, false)
    }
}

extension StatedIdentity {
    /// True if the card states an IIN, and the sought person has only others.
    func hasOther(than numbers: [UInt64]) -> Bool {
        !numbers.isEmpty && !(number.map(numbers.contains) ?? true)
    }

    /// True if the two state the same about everything that `PersonFit` compares, except for papers.
    fileprivate func isAlike(_ other: StatedIdentity) -> Bool {
        number == other.number && sex == other.sex && births == other.births && surnames == other.surnames
            && names == other.names && nameParts == other.nameParts && fathers == other.fathers
            && citizenship == other.citizenship
    }
}
