package import Law

/// Persons of one case, or of one card that others refer to. Resolves which of them a decision in the case concerns.
///
/// National identity resolution is strict, because millions of persons could match. A decision already identifies its
/// case, so the only candidates are the few persons of that case. A match here does not merge persons.
package struct CasePersons {
    package enum Meaning: Hashable, Sendable {
        /// The decision is about its own person alone.
        case nobody
        /// Human being. Cards that the nation could not join can describe him as several persons.
        case persons([SubjectNumber])
        /// An official must choose among these persons.
        case unclear([SubjectNumber])
    }

    /// Persons whom a card of the inquiry or the search names, by account type.
    private var named: [String: Set<SubjectNumber>] = [:]
    /// Persons whose entry a decision has opened, by account type.
    private var decided: [String: Set<SubjectNumber>] = [:]

    /// The largest number of persons with whom a decision is compared. In a larger matter it reaches its own person.
    package static let maxPersons = 1_024

    package init() {}

    /// Adds the events of one scope of the matter.
    package mutating func add(_ events: [AccountEvent], type: AccountType) {
        for event in events where event.effect == .open && !event.isCancelled {
            guard case .subject(let person) = event.concerns else { continue }
            if event.isOfInquiry(type) {
                named[type.code, default: []].insert(person)
            } else {
                decided[type.code, default: []].insert(person)
            }
        }
    }

    /// Returns the persons of events whom no card of the inquiry or the search names in this scope, ascending.
    package func strangers(in events: [AccountEvent], type: String) -> [SubjectNumber] {
        var found: Set<SubjectNumber> = []
        for case .subject(let person) in events.lazy.filter({ !$0.isCancelled }).map(\.concerns) {
            found.insert(person)
        }
        return found.subtracting(named[type] ?? []).sorted()
    }

    /// Returns the other persons with an entry of this type whom a card about this person could mean, ascending.
    package func candidates(for person: SubjectNumber, type: String) -> [SubjectNumber] {
        let own = decided[type]?.contains(person) ?? false
        let all = (named[type] ?? []).union(own ? [] : decided[type] ?? [])
        return all.count > Self.maxPersons ? [] : others(all, than: person)
    }

    /// Leaves out those whom the matter names beside the person. They are other human beings, whatever their names.
    private func others(_ persons: Set<SubjectNumber>, than person: SubjectNumber) -> [SubjectNumber] {
        named.values.filter { $0.contains(person) }.reduce(persons) { $0.subtracting($1) }.sorted()
    }

    /// - Parameter facts: returns what the cards of this matter state about a person.
    package func meaning(
        of person: SubjectNumber, type: String, facts: (SubjectNumber) throws -> PersonGroup
    ) rethrows -> Meaning {
        let candidates = candidates(for: person, type: type)
        if candidates.isEmpty { return .nobody }
        let own = try facts(person)
        let fitting = try candidates.filter { try own.fit(facts($0)) == .clear }
        // A namesake can be on another account of the matter only, and makes the decision unclear on all of them.
        let elsewhere = others(Set(named.values.joined()), than: person).prefix(Self.maxPersons)
        let rivals = try Set(elsewhere.filter { try own.fit(facts($0)) == .clear }).union(fitting)
        guard !fitting.isEmpty else {
            let doubtful = try candidates.filter { try own.fit(facts($0)) == .doubtful }
            let left = doubtful.filter { one in
                !named.values.contains { $0.contains(one) && !$0.isDisjoint(with: rivals) }
            }
            return left.isEmpty ? .nobody : .unclear(left)
        }
        if named.values.contains(where: { $0.intersection(rivals).count > 1 }) { return .unclear(fitting) }
        let groups = try rivals.map(facts)
        let areOne = groups.indices.allSatisfy { one in groups[..<one].allSatisfy { $0.fit(groups[one]) == .clear } }
        return areOne ? .persons(fitting) : .unclear(fitting)
    }
}

extension AccountEvent {
    /// True for the opening by a card of the inquiry or the search, false for that by a decision.
    func isOfInquiry(_ type: AccountType) -> Bool { act == nil && !ends(type) }

    /// Returns the event for another person whom it means. It opens no entry, because that person has one.
    package func reaching(_ person: SubjectNumber) -> AccountEvent {
        var event = self
        event.concerns = .subject(person)
        if effect == .open { event.effect = .change }
        return event
    }
}
