/// The tests of nation scope that concern one card kind, selected once for each edition. A class, because a copy of all
/// lists takes longer than most tests.
package final class NationPlan: Sendable {
    /// Tests about cards of the kind, in the catalogue's order.
    package let presence: [NationalTest]
    package let absence: [NationalTest]
    /// Reference fields of the kind that these tests check.
    package let references: [FieldNumber]
    /// Reference fields of the kind.
    package let namingFields: [FieldNumber]
    /// Key fields of the kind by which tests of other cards wait for a new card, with the domains of their search
    /// terms.
    package let awaitedKeys: [(field: FieldNumber, domain: String)]
    /// True if a test waits for a card of the kind by the card's name.
    package let isAwaitedByName: Bool
    /// Tests of absence, about cards of any kind, that look for cards of this kind or that these can explain.
    package let absenceElsewhere: [NationalTest]
    /// Tests in `absenceElsewhere` that compare a stated number with a count of cards, or whose sum holds a value.
    package let countsElsewhere: [NationalTest]
    /// Tests of presence, about cards of other kinds, that look for cards of this kind by subject, earlier or later.
    package let presenceElsewhere: [NationalTest]
    /// Tests of presence that look for cards of this kind by a key, and that a card can satisfy that arrives after the
    /// judged one: lasting tests, and tests for cards that were accepted before the judged one.
    package let presenceOfEarlier: [NationalTest]
    /// Tests of presence by subject that leave out a record if a card of this kind names the record.
    package let presenceUnlessNamed: [NationalTest]
    /// Tests of presence, about cards of any kind, that cards of this kind can explain.
    package let presenceExplained: [NationalTest]
    /// Tests that find cards which contradict a card of this kind, or end its search too early.
    package let contradictionsElsewhere: [NationalTest]
    /// Tests of end cards that compare a number with cards of this kind. Several such cards can have that number.
    package let evidenceElsewhere: [NationalTest]
    /// Tests in `presence` for which it matters whether another card has ended a record earlier.
    package let evidenceByEnds: [NationalTest]
    /// Tests about the whereabouts of sought persons, and the ways in which cards of this kind state them.
    package let whereabouts: (tests: [NationalTest], sources: [WhereaboutsSource])

    static func all(_ tests: [NationalTest], _ kinds: [CardKind]) -> [String: NationPlan] {
        var plans: [String: NationPlan] = [:]
        for kind in kinds { plans[kind.code] = NationPlan(kind, tests, kinds) }
        return plans
    }

    static let none = NationPlan()

    private init() {
        presence = []
        absence = []
        references = []
        namingFields = []
        awaitedKeys = []
        isAwaitedByName = false
        absenceElsewhere = []
        countsElsewhere = []
        presenceElsewhere = []
        presenceOfEarlier = []
        presenceUnlessNamed = []
        presenceExplained = []
        contradictionsElsewhere = []
        evidenceElsewhere = []
        evidenceByEnds = []
        whereabouts = ([], [])
    }

    private init(_ kind: CardKind, _ tests: [NationalTest], _ kinds: [CardKind]) {
        presence = tests.filter { $0.kind == kind.code && !$0.isOfAbsence }
        absence = tests.filter { $0.kind == kind.code && $0.isOfAbsence }
        references = (absence + presence).compactMap(\.reference).reduce(into: []) { fields, field in
            if !fields.contains(field) { fields.append(field) }
        }
        namingFields = kind.fields.filter { if case .reference = $0.type { !$0.isSet } else { false } }.map(\.number)
        var keys: [String] = []
        var elsewhere: [NationalTest] = []
        var isReferred = false
        for test in tests {
            let looked = test.lookedFor(in: kinds)
            let isLookedFor = looked.kinds.contains(kind.code)
            let explaining = test.explanations.filter { $0.kind == kind.code }.map(\.key.otherPath)
            if test.isOfAbsence, isLookedFor || !explaining.isEmpty { elsewhere.append(test) }
            for path in explaining where !keys.contains(path) { keys.append(path) }
            guard isLookedFor else { continue }
            if let path = looked.keyPath, !keys.contains(path) { keys.append(path) }
            if looked.keyPath == nil { isReferred = true }
        }
        // A finding of presence concerns another record. It ends when a card that ends that record arrives.
        for test in tests {
            guard case .found(let search) = test.probe, let ending = search.unlessReferred else { continue }
            if ending.kind == kind.code, !keys.contains(ending.path) { keys.append(ending.path) }
        }
        awaitedKeys = keys.compactMap { path in
            kind.field(path: path).map { ($0.number, kind.code + "." + path) }
        }
        isAwaitedByName = isReferred
        absenceElsewhere = elsewhere
        countsElsewhere = elsewhere.filter { test in
            switch test.probe {
            case .countDiffers: true
            case .sumExceeds: test.holds != .nothing
            case .found, .missing, .onAccount, .overdue, .whereabouts, .unclear: false
            }
        }
        presenceElsewhere = tests.filter { test in
            guard case .found(let search) = test.probe else { return false }
            return test.kind != kind.code && search.kind == kind.code && search.subject != nil && search.key == nil
                && search.reference == nil && !search.isEarlier
        }
        presenceOfEarlier = tests.filter { test in
            guard case .found(let search) = test.probe else { return false }
            return search.kind == kind.code && search.key != nil && (search.isEarlier || test.isLasting)
        }
        presenceUnlessNamed = tests.filter { test in
            guard case .found(let search) = test.probe else { return false }
            return search.subject != nil && search.unlessReferred?.kind == kind.code
        }
        presenceExplained = tests.filter { !$0.isOfAbsence && $0.explanations.contains { $0.kind == kind.code } }
        contradictionsElsewhere = tests.filter { test in
            let readsTerm = if case .found(let search) = test.probe { search.unexpired != nil } else { false }
            return (test.isContradiction || readsTerm) && test.lookedFor(in: kinds).kinds.contains(kind.code)
        }
        evidenceElsewhere = tests.filter { $0.referredKind == kind.code && $0.evidence?.numbers.isEmpty == false }
        evidenceByEnds = presence.filter { $0.evidence?.endDay != nil }
        // Such tests all have the same sources.
        let sighted = tests.filter { $0.sighting != nil }
        whereabouts = (sighted, sighted.first?.sighting?.sources.filter { $0.kind == kind.code } ?? [])
    }
}

extension NationalTest {
    package var sighting: Sighting? {
        if case .whereabouts(let sighting) = probe { sighting } else { nil }
    }

    /// Returns the kinds whose new cards can change the answer, and the key field that connects the cards. The key is
    /// nil if cards are connected by name, and empty if no key connects them.
    func lookedFor(in kinds: [CardKind]) -> (kinds: [String], keyPath: String?) {
        switch probe {
        case .missing(let search), .found(let search):
            if let reference = search.reference {
                let own = kinds.first { $0.code == kind }
                guard case .reference(let named)? = own?.field(reference)?.type else { return ([], nil) }
                return (named, nil)
            }
            if isOfAbsence, let path = search.referring { return ([search.kind], path) }
            guard isOfAbsence, let key = search.key else { return ([], "") }
            return ([search.kind], key.otherPath)
        case .countDiffers(let referring, _): return ([referring.kind], referring.path)
        case .sumExceeds(let balance): return ([balance.kind], balance.key.otherPath)
        case .onAccount, .overdue, .whereabouts, .unclear: return ([], "")
        }
    }
}
