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
    func decisiveLookups(hasFired: Bool, edition: Edition) -> RuleLookups {
        let explaining = RuleLookups(domains: Set(explanations.map { $0.kind + "." + $0.key.otherPath }))
        switch probe {
        case .found(let search):
            if let evidence { return explaining.union(lookups(for: evidence, hasFired: hasFired, edition: edition)) }
            if hasFired { return explaining }
            // A card that contradicts the first cards with its key gets a finding, so the others need not be read.
            let isCut = search.subject == nil && search.kind == kind && !seeksDuplicateAmongAll(edition: edition)
            return isCut ? RuleLookups() : search.lookups
        case .missing(let search): return hasFired ? explaining.union(search.lookups) : RuleLookups()
        case .sumExceeds(let balance): return RuleLookups(domains: [balance.kind + "." + balance.key.otherPath])
        case .countDiffers, .onAccount, .overdue, .whereabouts, .unclear: return RuleLookups()
        }
    }

    /// True if the test looks for an earlier card with equal fields, and its rule has no key that leads to that card.
    func seeksDuplicateAmongAll(edition: Edition) -> Bool {
        guard case .found(let search) = probe, search.isEarlier, search.subject == nil, !search.equal.isEmpty else {
            return false
        }
        return !edition.nationPlan(of: kind).presence.contains { other in
            guard other.code == code, other.path == path, case .found(let byKey) = other.probe else { return false }
            return byKey.key != nil && byKey.subject == nil && byKey.equal.isEmpty
        }
    }

    /// An omitted record can be another one that an end card fits. An omitted end card can have ended such a record.
    private func lookups(for evidence: EndEvidence, hasFired: Bool, edition: Edition) -> RuleLookups {
        guard hasFired else {
            return RuleLookups(domains: Set(evidence.numbers.map { (referredKind ?? "") + "." + $0.fields.otherPath }))
        }
        guard let path = reference.flatMap({ edition.kind(kind)?.field($0)?.path }) else { return RuleLookups() }
        return RuleLookups(domains: [kind + "." + path])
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
            let ifFired = test.decisiveLookups(hasFired: true, edition: edition)
            let ifSilent = test.decisiveLookups(hasFired: false, edition: edition)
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
