import Law

/// Lookups of other records, which a rule's view cuts short in a large case or for a person with many cards.
struct RuleLookups {
    /// Lookups by key, as `KIND.path`.
    var domains: Set<String> = []
    /// True for the lookups of a person's cards.
    var includesPersons = false

    var isEmpty: Bool { domains.isEmpty && !includesPersons }

    func overlaps(_ other: RuleLookups) -> Bool {
        includesPersons && other.includesPersons || !domains.isDisjoint(with: other.domains)
    }

    func union(_ other: RuleLookups) -> RuleLookups {
        RuleLookups(domains: domains.union(other.domains), includesPersons: includesPersons || other.includesPersons)
    }
}

extension NationalTest {
    /// Returns the lookups in which an omitted record can reverse a result of the test.
    func decisiveLookups(hasFired: Bool) -> RuleLookups {
        let explaining = RuleLookups(domains: Set(explanations.map { $0.kind + "." + $0.key.otherPath }))
        switch probe {
        case .found(let search):
            if hasFired { return explaining }
            // Only the first cards with a key are searched for a duplicate. Otherwise each card would read all others.
            return search.subject == nil && search.kind == kind ? RuleLookups() : search.lookups
        case .missing(let search): return hasFired ? explaining.union(search.lookups) : RuleLookups()
        case .sumExceeds(let balance): return RuleLookups(domains: [balance.kind + "." + balance.key.otherPath])
        case .countDiffers, .onAccount, .overdue, .whereabouts, .unclear: return RuleLookups()
        }
    }
}

extension NationalTest.Search {
    /// The lookups that find all candidates. A person's cards include those with the key.
    fileprivate var lookups: RuleLookups {
        if subject != nil { return RuleLookups(includesPersons: true) }
        guard let path = referring ?? key?.otherPath else { return RuleLookups() }
        return RuleLookups(domains: [kind + "." + path])
    }
}

extension NationalRecordView {
    /// Returns the finding of one test, without regard to its grace.
    func finding(of test: NationalTest, about record: NationRecord, edition: Edition) -> Law.Finding? {
        completing([test], about: record, edition: edition) {
            NationalRules.finding(of: test, about: record, in: self, edition: edition, today: apply.today)
        }
    }

    /// Evaluates tests on the first records of each lookup. If an omitted record can reverse a result, evaluates them
    /// again on all records.
    func completing<Answer>(
        _ tests: [NationalTest], about record: NationRecord, edition: Edition, _ evaluate: () -> Answer
    ) -> Answer {
        cut = RuleLookups()
        let first = evaluate()
        let cutForAny = cut
        if cutForAny.isEmpty { return first }
        var needed = RuleLookups()
        for test in tests {
            let (ifFired, ifSilent) = (test.decisiveLookups(hasFired: true), test.decisiveLookups(hasFired: false))
            let both = ifFired.union(ifSilent)
            guard both.overlaps(cutForAny) else { continue }
            cut = RuleLookups()
            let found = NationalRules.finding(of: test, about: record, in: self, edition: edition, today: apply.today)
            if cut.overlaps(found == nil ? ifSilent : ifFired) { needed = needed.union(both) }
        }
        if needed.isEmpty { return first }
        uncut = needed
        defer { uncut = RuleLookups() }
        return evaluate()
    }
}
