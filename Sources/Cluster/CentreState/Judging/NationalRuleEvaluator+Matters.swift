import Accounts
import Law
import Records
import Storage
import Vault

/// Keeps the findings up to date that rest on a whole matter, or on all cards about a person.
extension NationalRuleEvaluator {
    /// Notes the tests that ask whom a card means in a matter whose entries have been derived.
    ///
    /// - Parameters:
    ///   - scope: the scope, with its number in clear if the caller knows it.
    ///   - changed: persons whose entries in the scope can have changed.
    ///   - strangers: persons of decisions whose meaning can have changed, ascending.
    ///   - records: returns the records with an event about a person in the scope.
    func noteTestsOfMatter(
        _ scope: AccountScope, changed: Set<SubjectNumber>, strangers: [SubjectNumber],
        records: (SubjectNumber) throws -> [Int64]
    ) throws {
        guard let tests = law.meaningTests[scope.type] else { return }
        if scope.key.hasPrefix("#"), WrittenNumbers.isNumber(scope.key) {
            // A search has no event in its case, so only the index leads to it.
            let remarks = Dictionary(grouping: tests.filter(\.isShownBeside)) { $0.kind + "." + ($0.meant?.path ?? "") }
            for (domain, tests) in remarks {
                let all = try apply.values(of: store.blind.token(domain, String(scope.key.dropFirst())))
                let found = try dependent(all.sorted().map { Int64($0) }, on: scope, by: tests, changed: changed)
                for (place, anchor) in found.enumerated() { try note(tests, of: anchor, at: place) }
            }
        }
        for (place, person) in strangers.enumerated() {
            for anchor in try records(person) {
                let kind = try apply.standing(anchor)?.kind
                try note(tests.filter { $0.kind == kind }, of: anchor, at: place)
            }
        }
    }

    /// Number of searches in one case from which it pays to find those that a card cannot concern.
    private static let manySearches = 16

    /// Returns the searches of a case without those whose person has an unchanged entry in it. The tests of such a
    /// search read only this entry, and do not ask whom else the search means.
    private func dependent(
        _ searches: [Int64], on scope: AccountScope, by tests: [NationalTest], changed: Set<SubjectNumber>
    ) throws -> [Int64] {
        guard searches.count >= Self.manySearches, law.persons == .present else { return searches }
        var slots: Set<UInt16> = []
        for test in tests {
            guard case .onAccount(let search) = test.probe, search.type == scope.type, search.each == nil,
                search.key == test.meant?.field
            else { return searches }
            slots.insert(search.slot)
        }
        let (sealed, rows, persons) = (apply.sealed(scope), AccountRows(connection), apply.persons())
        return try searches.filter { anchor in
            let subjects = try apply.slots(of: anchor)
            return try slots.contains { slot in
                guard let subject = subjects[slot] else { return true }
                let person = try persons.person(of: subject)
                return try changed.contains(person) || rows.entry(of: person, in: sealed) == nil
            }
        }
    }

    /// Notes the tests of searches for the persons of a card that states their whereabouts, or did so before.
    func noteTestsOfSearches(
        affectedBy record: DescribedRecord, subjects: [UInt16: SubjectNumber], previous: DescribedRecord?
    ) throws {
        let (tests, sources) = record.judgingEdition.nationPlan(of: record.kind.code).whereabouts
        guard !sources.isEmpty else { return }
        let context = ConditionContext(edition: record.judgingEdition, received: today)
        let states = [record, previous].contains { card in
            card.map { card in sources.contains { $0.whereabouts(in: NationRecord(card), context) != nil } } ?? false
        }
        guard states else { return }
        for subject in try apply.compared(Set(subjects.values)) {
            for (anchor, kind) in try searches(about: subject) {
                note(tests.filter { $0.kind == kind }, of: anchor)
            }
        }
    }

    /// Returns the cards of the newest searches for a subject, as many as a national rule sees.
    func searches(about subject: SubjectNumber) throws -> ArraySlice<(anchor: Int64, kind: String)> {
        try apply.kindsOfRecords(ofSought: subject).filter { law.searchKinds.contains($0.kind) }
            .suffix(CentreLimits.nationRecords)
    }

    /// Notes the tests that a card explained until it was corrected or cancelled. No finding waits for such a card.
    func noteTestsExplainedBefore(by previous: DescribedRecord) throws {
        let edition = previous.judgingEdition
        for test in edition.nationPlan(of: previous.kind.code).presenceExplained {
            for sharing in test.explanations where sharing.kind == previous.kind.code {
                guard let text = previous.values.text(sharing.key.other),
                    let path = edition.kind(test.kind)?.field(sharing.key.own)?.path
                else { continue }
                let found = try apply.values(of: store.blind.token(test.kind + "." + path, text))
                for (place, anchor) in found.sorted().enumerated() { try note([test], of: Int64(anchor), at: place) }
            }
        }
    }

    /// Notes the tests of one of many records. Those of the later records are deferred.
    func note(_ tests: [NationalTest], of anchor: Int64, at place: Int) throws {
        guard place >= CentreLimits.awaitingRecords else { return note(tests, of: anchor) }
        for key in Set(tests.map { PendingRuleChecks.Key(anchor: anchor, code: $0.code, path: $0.path) }) {
            try apply.deferredTasks.put(off: key)
        }
    }

    func note(_ tests: [NationalTest], of anchor: Int64) {
        for test in tests {
            apply.judging.again.insert(PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path))
        }
    }

    /// Schedules the tests of a finding for the day after the custody on which it rests. No card reports that day.
    func scheduleEnd(
        of tests: [NationalTest], about record: NationRecord, anchor: Int64, edition: Edition,
        in view: NationalRecordView
    ) throws {
        let context = ConditionContext(edition: edition, received: today)
        for test in tests {
            guard let last = test.sighting?.whereabouts(of: record, in: view, context)?.until else { continue }
            try DueRows(statements: statements)
                .insert(PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path), on: last)
        }
        if let failure = view.failure { throw failure }
    }

    /// Withdraws the findings of tests that a new release or edition has dropped. Nothing else would judge them again.
    func withdrawFindingsWithoutTest(of came: PendingRuleChecks.Came, anchor: Int64) throws {
        let plan = came.edition.nationPlan(of: came.record.kind)
        for open in try openFindings(of: anchor) where law.testedCodes.contains(open.finding.code) {
            let (code, path) = (open.finding.code, open.finding.path)
            guard came.edition.rule(code)?.scope ?? .nation == .nation,
                !(plan.presence + plan.absence).contains(where: { $0.code == code && $0.path == path })
            else { continue }
            try withdraw(open, of: anchor, isTold: true)
        }
    }
}
