package import Law

/// The events of all registers under one case number, indexed so that a card costs only the entries that it can change.
///
/// Every answer depends on the events alone, never on the order in which they were added.
package struct IndexedMatter: Sendable {
    /// Effect of a record's new events that can be limited to some entries.
    package struct Change: Sendable {
        /// The entries that can have changed, by account type.
        package var entries: [String: Set<AccountEvent.Concerns>] = [:]
        /// Persons of the record, with the groups of others whom `CasePersons` compares with them. The change is
        /// limited only if no such pair fits, with or without the record (`PersonGroup.mayBeMeant`).
        package var partners: [SubjectNumber: [Set<SubjectNumber>]] = [:]
        /// Persons whose decisions must be judged again, ascending, by account type.
        package var strangers: [String: [SubjectNumber]] = [:]
    }

    package enum Outcome: Sendable {
        case limited(Change)
        /// A decision can mean another person now, so all entries must be derived.
        case unlimited
        /// An account type has another edition now. All entries must be derived, and this value must be discarded.
        case invalid
    }

    private var scopes: [String: IndexedScope] = [:]
    private var roles = CaseRoles()

    /// Returns nil if the law lacks one of the types.
    ///
    /// - Parameters:
    ///   - events: all events by account type and record.
    ///   - typeOn: returns the edition of an account type for a scope that begins on a day.
    package init?(_ events: [String: [Int64: [AccountEvent]]], typeOn: (String, Day) -> AccountType?) {
        for (code, records) in events {
            // The earliest record comes first, so that the type never changes.
            let dated = records.map { (day: $0.value.map(\.day).min()?.number ?? .max, record: $0.key) }
            for (_, record) in dated.sorted(by: { $0.day < $1.day }) {
                guard store(records[record] ?? [], of: record, in: code, typeOn) else { return nil }
            }
        }
    }

    /// Number of records, summed over the registers.
    package var size: Int { scopes.values.reduce(0) { $0 + $1.events.count } }

    /// Replaces the events of a record on some account types.
    package mutating func replace(
        _ record: Int64, by events: [String: [AccountEvent]], typeOn: (String, Day) -> AccountType?
    ) -> Outcome {
        var change = Change()
        var isAddition = !scopes.values.contains { $0.events[record] != nil }
        for (code, new) in events {
            var concerned = Set((new + (scopes[code]?.events[record] ?? [])).map(\.concerns))
            if concerned.remove(.everyone) != nil {
                concerned.formUnion(scopes[code]?.opened ?? [])
                isAddition = false
            }
            change.entries[code] = concerned
        }
        let persons = Set(change.entries.values.joined().compactMap(\.subject))
        let (before, limits) = (roles.partners(of: persons), roles.exceededLimits)
        let hadCancelled = typesWithCancelledEvents(of: persons)
        for (code, new) in events {
            guard store(new, of: record, in: code, typeOn) else { return .invalid }
        }
        change.partners = before.merging(roles.partners(of: persons), uniquingKeysWith: +)
        // Only an addition shows what the cards stated about its persons before.
        guard roles.exceededLimits == limits, change.partners.isEmpty || isAddition && !roles.hasTooManyNamed else {
            return .unlimited
        }
        let cancelled = hadCancelled.union(typesWithCancelledEvents(of: persons))
        for code in events.keys {
            if cancelled.contains(code) {
                // A cancelled card can stand for any stranger whom it fits.
                change.strangers[code] = roles.strangers(type: code)
            } else if !isAddition || !cancelledPersons(type: code).isEmpty {
                let own = persons.filter { roles[$0].all.contains(code) && !roles[$0].named.contains(code) }
                change.strangers[code] = own.sorted()
            }
        }
        return .limited(change)
    }

    private func typesWithCancelledEvents(of persons: Set<SubjectNumber>) -> Set<String> {
        Set(scopes.filter { persons.contains(where: $0.value.cancelled.contains) }.keys)
    }

    private mutating func store(
        _ events: [AccountEvent], of record: Int64, in code: String, _ typeOn: (String, Day) -> AccountType?
    ) -> Bool {
        let persons = Set((events + (scopes[code]?.events[record] ?? [])).compactMap(\.concerns.subject))
        guard scopes[code, default: IndexedScope()].replace(record, by: events, typeOn: { typeOn(code, $0) }) else {
            return false
        }
        func update(_ types: inout Set<String>, count: Int) {
            if count > 0 { types.insert(code) } else { types.remove(code) }
        }
        for person in persons {
            let tally = scopes[code]?.tallies[.subject(person)] ?? IndexedScope.Tally()
            var role = roles[person]
            update(&role.all, count: tally.valid)
            update(&role.named, count: tally.named)
            update(&role.decided, count: tally.decided)
            roles[person] = role
        }
        return true
    }

    // MARK: Answers

    /// Returns the entry of a person whom no other person's decision means; nil if no event opens it.
    package mutating func entry(of concerns: AccountEvent.Concerns, type: String) -> AccountEntry? {
        scopes[type]?.entry(of: concerns)
    }

    package func hasEntries(type: String) -> Bool { !(scopes[type]?.opened.isEmpty ?? true) }

    package func hasEventsForEveryone(type: String) -> Bool { scopes[type]?.tallies[.everyone] != nil }

    /// True if `CasePersons.candidates` returns anybody.
    package func hasCandidates(for person: SubjectNumber, type: String) -> Bool {
        roles.hasCandidates(for: roles[person], type: type)
    }

    package func cancelledPersons(type: String) -> Set<SubjectNumber> { scopes[type]?.cancelled ?? [] }

    /// Returns the records with an event about a person that is not cancelled.
    ///
    /// - Parameter type: nil for all account types.
    package func records(about person: SubjectNumber, type: String? = nil) -> Set<Int64> {
        var records: Set<Int64> = []
        for (code, scope) in scopes where type == nil || code == type {
            records.formUnion(scope.records(about: person))
        }
        return records
    }
}
