/// The subjects of a store, as far as they must be known to tell who is who.
package protocol SubjectSource {
    /// Returns the subject, or nil if no card describes it now.
    func subject(_ number: SubjectNumber) throws -> KnownSubject?
    /// Returns the subject if it has cards, and none of them describes it (`Mentions`).
    func mention(_ number: SubjectNumber) throws -> KnownSubject?
    /// Returns the subjects with the tie in any order. Subjects without cards can be among them.
    func subjects(with tie: PersonTie) throws -> [SubjectNumber]
    /// Returns all subjects of the person to whom this one belongs, as last stored. The number of the
    /// person comes first.
    func person(of subject: SubjectNumber) throws -> [SubjectNumber]
}

/// Finds persons in a store. It remembers what it has read, so it is used for one change or question.
package struct PersonFinder<Source: SubjectSource> {
    let source: Source
    private var known: [SubjectNumber: KnownSubject?] = [:]
    private var bearers: [PersonTie: [SubjectNumber]] = [:]
    private var crowds: [PersonTie: Bool] = [:]
    /// First subject of a set that was too large for the rules of names and papers (`Persons.maxUnlike`); nil if there
    /// was none.
    package private(set) var crowded: SubjectNumber?

    /// A number or a paper on cards with more first names than this identifies nobody.
    package static var maxNames: Int { 16 }

    package init(_ source: Source) {
        self.source = source
    }

    /// Returns all persons that can have changed, in the order of their numbers.
    ///
    /// The store calls this after it has written a change, and stores for each subject to whom it belongs now.
    ///
    /// - Parameter changed: subjects that got their first card, lost their last one, or were decided about by an
    ///   official. A subject with an event in a later month than before has changed, too, because the event can be
    ///   after a death. A subject without cards is given as it was with them.
    package mutating func persons(changedBy changed: [KnownSubject]) throws -> [PersonGroup] {
        var left: [SubjectNumber] = []
        for one in changed {
            let isDescribed = try subject(one.number) != nil
            if isDescribed { left.append(one.number) }
            for tie in one.said.ties where try tie.isOfPaper && changesCrowd(one, tie) || !isDescribed && !isCrowd(tie)
            {
                left += try subjects(with: tie)
            }
            if !isDescribed { left += one.same }
        }
        var seen: Set<SubjectNumber> = []
        var persons: [PersonGroup] = []
        for first in left.sorted() where !seen.contains(first) {
            let tied = try tied(to: first)
            seen.formUnion(tied.map(\.number))
            if crowded == nil, Persons.areTooMany(tied) { crowded = tied.map(\.number).min() }
            persons += Persons.among(tied)
        }
        return persons.sorted { $0.subjects[0] < $1.subjects[0] }
    }

    /// Returns the person to whom these subjects belong.
    package mutating func person(_ subjects: [SubjectNumber]) throws -> PersonGroup {
        var members: [KnownSubject] = []
        for number in subjects { if let one = try subject(number) { members.append(one) } }
        return PersonGroup(members)
    }

    /// The largest number of other persons with a tie who are compared with a person. If there are more, they have a
    /// usual name, and nobody can be asked about each of them.
    private static var maxRelated: Int { 16 }

    /// Returns other persons with a number, a paper, or a name and birth date of this person, in the order of their
    /// numbers. For each, `question(about:)` says if an official must decide.
    package mutating func related(to person: PersonGroup) throws -> [PersonGroup] {
        var found: [SubjectNumber: [SubjectNumber]] = [:]
        for number in person.subjects {
            guard let said = try subject(number)?.said else { continue }
            for tie in said.ties {
                var others: [SubjectNumber: [SubjectNumber]] = [:]
                for other in try subjects(with: tie) where others.count <= Self.maxRelated {
                    // An official has decided already about `person.others`.
                    guard !person.subjects.contains(other), !person.others.contains(other), try subject(other) != nil
                    else { continue }
                    let members = try source.person(of: other).sorted()
                    others[members[0]] = members
                }
                if others.count <= Self.maxRelated { found.merge(others) { $1 } }
            }
        }
        return try found.sorted { $0.key < $1.key }.map { try self.person($0.value) }
    }

    /// Returns true if a new subject only adds to many namesakes, each with a number of their own. It is then a person
    /// alone, changes no other person and raises no question.
    ///
    /// Two earlier subjects prove this. They are alike to it (`AlikeSubjects`), so they have had every effect on others
    /// that it can have. The source need only list the first subjects of each tie.
    ///
    /// - Parameter isWitness: returns true for an earlier subject that is not destroyed, and not tied to a death.
    package mutating func isFurtherNamesake(
        _ number: SubjectNumber, isWitness: (SubjectNumber) throws -> Bool
    ) throws -> Bool {
        guard let own = try subject(number), let said = try withoutOwnNumber(own), let tie = said.ties.first
        else { return false }
        let bearers = try said.ties.map { try subjects(with: $0) }
        guard bearers.allSatisfy({ $0.count > Self.maxRelated }) else { return false }
        var witnesses = 0
        for other in try subjects(with: tie) where witnesses < 2 && other != number {
            guard bearers.allSatisfy({ $0.contains(other) }), let known = try subject(other),
                try withoutOwnNumber(known) == said, try source.person(of: other) == [other], try isWitness(other)
            else { continue }
            witnesses += 1
        }
        return try witnesses == 2 && related(to: PersonGroup([own])).isEmpty
    }

    /// Returns the statement without its number. Nil if another subject has the number, or if the subject has no
    /// number, or has a paper, a death or a ruling. No tie shows who shares the digits of a paper.
    private mutating func withoutOwnNumber(_ subject: KnownSubject) throws -> StatedIdentity? {
        var said = subject.said
        guard let number = said.number, said.papers.isEmpty, said.paperDigits.isEmpty, said.death == nil,
            subject.same.isEmpty, subject.others.isEmpty, try subjects(with: .number(number)) == [subject.number]
        else { return nil }
        said.number = nil
        return said
    }

    // MARK: Ties

    /// Returns the subject and all that are tied to it, directly or through others.
    mutating func tied(to first: SubjectNumber) throws -> [KnownSubject] {
        guard let first = try subject(first) else { return [] }
        var (found, waiting): (Set<SubjectNumber>, [KnownSubject]) = ([first.number], [first])
        var tied: [KnownSubject] = []
        /// Subjects with a tie that are not found yet.
        var left: [PersonTie: [SubjectNumber]] = [:]
        while let one = waiting.popLast() {
            tied.append(one)
            let own = PersonGroup([one])
            var next = one.same
            for tie in one.said.ties {
                var others: [SubjectNumber] = []
                for other in try left[tie] ?? subjects(with: tie) where !found.contains(other) {
                    guard let known = try subject(other) else { continue }
                    let isTied = !tie.isOfPaper || own.canShareHolder(with: PersonGroup([known]))
                    if isTied { next.append(other) } else { others.append(other) }
                }
                left[tie] = others
            }
            for number in next where found.insert(number).inserted {
                if let known = try subject(number) { waiting.append(known) }
            }
        }
        return tied
    }

    /// Returns the subject without numbers and papers that identify nobody.
    mutating func subject(_ number: SubjectNumber) throws -> KnownSubject? {
        if let known = known[number] { return known }
        let subject = try source.subject(number).map { try identifying($0) }
        known[number] = .some(subject)
        return subject
    }

    mutating func identifying(_ subject: KnownSubject) throws -> KnownSubject {
        var subject = subject
        if let own = subject.said.number, try isCrowd(.number(own)) { subject.said.number = nil }
        subject.said.papers = try subject.said.papers.filter { try !isCrowd(.paper($0)) }
        if subject.said.papers.isEmpty { subject.said.paperDigits = [] }
        return subject
    }

    /// Returns the subjects with a tie or a ruling in common. A number or a paper that identifies nobody counts only if
    /// that depends on this subject.
    mutating func neighbours(of subject: KnownSubject) throws -> [SubjectNumber] {
        var found = subject.same
        for tie in subject.said.ties where try !isCrowd(tie) || changesCrowd(subject, tie) {
            found += try subjects(with: tie)
        }
        return found
    }

    mutating func subjects(with tie: PersonTie) throws -> [SubjectNumber] {
        if let subjects = bearers[tie] { return subjects }
        let subjects = try source.subjects(with: tie).sorted()
        bearers[tie] = subjects
        return subjects
    }

    private mutating func isCrowd(_ tie: PersonTie) throws -> Bool {
        if let isCrowd = crowds[tie] { return isCrowd }
        let isCrowd = try tie.isOfPaper && names(with: tie, except: nil).count > Self.maxNames
        crowds[tie] = isCrowd
        return isCrowd
    }

    /// Returns true if a number or paper begins or ceases to identify nobody with this subject.
    private mutating func changesCrowd(_ subject: KnownSubject, _ tie: PersonTie) throws -> Bool {
        let names = try names(with: tie, except: subject.number)
        return names.count <= Self.maxNames && names.union(subject.said.names.map(\.key)).count > Self.maxNames
    }

    /// Returns the first names on cards with the tie. It stops when there are too many.
    private mutating func names(with tie: PersonTie, except own: SubjectNumber?) throws -> Set<UInt32> {
        var names: Set<UInt32> = []
        let subjects = try subjects(with: tie)
        guard subjects.count > Self.maxNames else { return names }
        for number in subjects where number != own {
            guard names.count <= Self.maxNames else { break }
            if let said = try source.subject(number)?.said { names.formUnion(said.names.map(\.key)) }
        }
        return names
    }
}

extension PersonGroup {
    /// True if two subjects with a common number or paper can be one person. Others are not compared: if a clerk shifts
    /// a column of numbers by one row, each person would otherwise be tied to the next one, and all of them to each
    /// other.
    fileprivate func canShareHolder(with other: PersonGroup) -> Bool {
        if names.isEmpty || other.names.isEmpty, sharesHolder(with: other) { return true }
        return hasNearName(to: other) && sharesOneMore(with: other)
    }
}
