import Accounts
import Law
import Records
import Roles
import Storage
import Vault

/// Notes the tests of other records whose result a new or changed record may change.
extension NationalRuleEvaluator {
    /// Notes the tests of other records whose result this record may change.
    func noteTests(
        affectedBy record: DescribedRecord, anchor: Int64, subjects: [UInt16: SubjectNumber], previous: DescribedRecord?
    ) throws {
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        var tokens = record.heard
        if let previous {
            let names = [record.name, previous.name].map { store.blind.token(AwaitedDomain.record, $0) }
            tokens = Array(Set(tokens + previous.heard + names))
            try noteTestsSatisfiedBefore(record, previous)
            try noteTestsOfRecordsLeftOutBefore(record, previous)
            try noteTestsExplainedBefore(by: previous)
            try noteComparisons(with: record)
        } else {
            // Findings wait for a new card by its name only if other cards name it.
            if plan.isAwaitedByName, record.isCounted, try isNamed(record) {
                tokens.append(store.blind.token(AwaitedDomain.record, record.name))
                try noteComparisons(with: record)
            }
            try noteCounts(changedBy: record)
        }
        for token in tokens { try noteAwaiting(token) }
        try noteComparisons(inCasesOf: record, previous: previous)
        try noteEnds(affectedBy: record, anchor: anchor, previous: previous)
        try noteTestsOfSearches(affectedBy: record, subjects: subjects, previous: previous)
        guard record.isCounted, record.isOpened, !record.isCancelled else { return }
        for test in law.holding.subjectTests[record.kind.code] ?? [] { try note(test, about: subjects, except: anchor) }
        guard !plan.presenceElsewhere.isEmpty else { return }
        let context = ConditionContext(edition: record.judgingEdition, received: today)
        for test in plan.presenceElsewhere {
            guard case .found(let search) = test.probe, search.condition.holds(over: record.values, in: context) else {
                continue
            }
            try note(test, about: subjects, except: anchor)
        }
    }

    /// Notes a test for the other records about some subjects.
    private func note(_ test: NationalTest, about subjects: [UInt16: SubjectNumber], except anchor: Int64) throws {
        for subject in try apply.compared(Set(subjects.values)) {
            for (place, other) in try apply.recordsToJudge(of: test.kind, about: subject).enumerated()
            where other != anchor {
                try note([test], of: other, at: place)
            }
        }
    }

    /// Notes the tests of records that were accepted after this one and look for earlier records. Such a record may
    /// have been judged already, because the log with this one arrived late.
    ///
    /// - Parameter new: anchor and subjects of the record if it has the greatest number.
    func noteTestsOfLaterRecords(
        affectedBy record: DescribedRecord, asNew new: (anchor: Int64, subjects: [UInt16: SubjectNumber])? = nil
    ) throws {
        guard record.isCounted, record.isOpened, !record.isCancelled else { return }
        let context = ConditionContext(edition: record.judgingEdition, received: today)
        // The record's own tests mostly ask for the same keys.
        let view = NationalRecordView(
            apply: apply, judged: NationRecord(record), subjects: new?.subjects, asking: record.asking)
        for test in record.judgingEdition.nationPlan(of: record.kind.code).presenceOfEarlier {
            guard case .found(let search) = test.probe, search.condition.holds(over: record.values, in: context),
                let key = search.key, let text = record.values.text(key.other),
                let path = record.judgingEdition.kind(test.kind)?.field(key.own)?.path
            else { continue }
            // A test about one person does not find the cards of the others in the case.
            var related: Set<Int64>?
            if let new, search.subject != nil {
                related = try records(of: test.kind, about: new.subjects)?.subtracting([new.anchor])
            }
            if related?.isEmpty ?? false { continue }
            // The greater number decides which of two cards with one time is the later.
            let first = record.accepted.milliseconds + (test.holdsAnything && new == nil ? 0 : 1)
            // A card, such as the decision that joins a case, can concern all cards of a large case.
            let isWide = search.subject == nil && search.kind != test.kind && WrittenNumbers.isNumber(text)
            let isWhole =
                isWide || test.seeksDuplicateAmongAll(edition: record.judgingEdition) && WrittenNumbers.isNumber(text)
            view.uncut = RuleLookups(
                domains: isWhole ? [test.kind + "." + path] : [], includesPersons: search.subject != nil)
            var others = view.records(kind: test.kind, keyPath: path, text: text)
            if search.isOfOtherSender, others.count >= CentreLimits.nationRecords, isFirst(record, among: others) {
                view.uncut.domains.insert(test.kind + "." + path)
                others = view.records(kind: test.kind, keyPath: path, text: text)
            }
            for (place, other) in others.enumerated()
            where (test.isLasting || other.acceptedMilliseconds >= first)
                && !(test.holdsAnything && other.document == record.document && other.sender == record.sender)
            {
                if isWide, place >= CentreLimits.nationRecords, !test.condition.holds(over: other.values, in: context) {
                    continue
                }
                guard let known = try apply.known(RecordID(name: other.name)),
                    related?.contains(known.opening.packed) ?? true
                else { continue }
                apply.judging.again.insert(
                    PendingRuleChecks.Key(anchor: known.opening.packed, code: test.code, path: test.path))
            }
        }
        if let failure = view.failure { throw failure }
    }

    /// Returns true if a record precedes all other cards of its sender, and a card of another sender. Only such a
    /// record can take a number from cards that were judged without it.
    private func isFirst(_ record: DescribedRecord, among others: [NationRecord]) -> Bool {
        let accepted = record.accepted.milliseconds
        return others.contains { $0.sender != record.sender && $0.acceptedMilliseconds > accepted }
            && !others.contains { $0.sender == record.sender && $0.acceptedMilliseconds < accepted }
    }

    /// Returns the records of a kind about the persons of these subjects; nil if there are too many cards to tell.
    private func records(of kind: String, about subjects: [UInt16: SubjectNumber]) throws -> Set<Int64>? {
        var found: Set<Int64> = []
        for subject in try apply.compared(Set(subjects.values)) {
            let cards = try apply.kindsOfRecords(of: subject)
            guard cards.count < CentreLimits.nationRecords else { return nil }
            for card in cards where card.kind == kind { found.insert(card.anchor) }
        }
        return found
    }

    /// Notes the tests that wait for accounts of these subjects.
    ///
    /// - Parameters:
    ///   - scopes: changed scopes, if the caller knows them in clear.
    ///   - new: card that has just arrived. It has no findings yet.
    func noteTestsOfAccounts(
        types: Set<String>, of subjects: Set<SubjectNumber>, in scopes: Set<AccountScope> = [], except new: Int64? = nil
    ) throws {
        for type in types.sorted() {
            guard let kinds = law.watchedTypes[type] else { continue }
            for subject in subjects.sorted() where try mayHaveFindings(kinds, about: subject, except: new) {
                try noteAwaiting(store.blind.token(AwaitedDomain.account, "\(type)|\(subject.number)"))
            }
        }
        // A finding can also begin, and then nothing waits for it yet.
        let tests = law.lastingTests
        guard types.contains(where: { tests[$0] != nil }) else { return }
        let isOfSearches = types.contains { tests[$0]?.keys.contains(where: law.searchKinds.contains) ?? false }
        for subject in subjects.sorted() {
            let first = try isOfSearches ? apply.firstRecordsOfEachKind(of: subject) : apply.kindsOfRecords(of: subject)
            var cards = first.filter { !law.searchKinds.contains($0.kind) }
            if isOfSearches { cards += try searches(about: subject) }
            for (anchor, kind) in cards { noteLastingTests(of: kind, anchor: anchor, types: types) }
            guard first.count >= CentreLimits.nationRecords else { continue }
            try noteLastingTests(ofOpenersOf: scopes)
            try noteTests(probing: types, about: subject, except: cards.map(\.anchor))
        }
    }

    /// Notes the tests of the records that opened these scopes. A test can apply only while its own entry is open.
    private func noteLastingTests(ofOpenersOf scopes: Set<AccountScope>) throws {
        for scope in scopes where scope.isOfRecord && law.lastingTests[scope.type] != nil {
            guard let anchor = try apply.known(RecordID(name: String(scope.key.dropFirst())))?.opening.packed,
                let kind = try apply.standing(anchor)?.kind
            else { continue }
            noteLastingTests(of: kind, anchor: anchor, types: [scope.type])
        }
    }

    /// Notes the tests of a subject's further cards that read entries of other cards on accounts of these types.
    private func noteTests(probing types: Set<String>, about subject: SubjectNumber, except noted: [Int64]) throws {
        let tests = Dictionary(grouping: types.flatMap { law.probingTests[$0] ?? [] }, by: \.kind)
        if tests.isEmpty { return }
        let noted = Set(noted)
        let cards = try apply.kindsOfManyRecords(of: subject)
            .filter { tests[$0.kind] != nil && !noted.contains($0.anchor) }
        for (place, card) in cards.enumerated() { try note(tests[card.kind] ?? [], of: card.anchor, at: place) }
    }

    /// Returns false if no other card of these kinds is about a subject, so that no finding can wait for its accounts.
    private func mayHaveFindings(
        _ kinds: Set<String>, about subject: SubjectNumber, except new: Int64?
    ) throws -> Bool {
        guard let cards = try apply.linkedCards?.cards(about: subject) else { return true }
        return cards.count >= CentreLimits.nationRecords
            || cards.contains { $0.anchor != new && kinds.contains($0.kind) }
    }

    /// Notes the tests of a record that are judged again after each change of accounts of these types.
    func noteLastingTests(of kind: String, anchor: Int64, types: Set<String>) {
        for type in types {
            for test in law.lastingTests[type]?[kind] ?? [] {
                apply.judging.again.insert(PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path))
            }
        }
    }

    /// Notes the tests of a record that ask whether other cards are about the same person.
    func noteTestsAboutPersons(of record: DescribedRecord, anchor: Int64) throws {
        let plan = record.judgingEdition.nationPlan(of: record.kind.code)
        for test in plan.presence + plan.absence where test.readsPersons {
            apply.judging.again.insert(PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path))
        }
    }

    /// Returns true if a stored card names this one.
    private func isNamed(_ record: DescribedRecord) throws -> Bool {
        try record.referring.contains { try !apply.values(of: $0).isEmpty }
    }

    func noteAwaiting(_ token: Token) throws {
        let select = try statements[.selectAwaited]
        select.bind(Int64(bitPattern: token.high), Int64(bitPattern: token.low))
        while try select.next() {
            apply.judging.again.insert(
                PendingRuleChecks.Key(anchor: select.integer(0), code: select.text(1), path: select.text(2)))
        }
    }

    /// Notes the tests that this record satisfied before a correction or cancellation. Such a test has no finding that
    /// waits, so its record is looked up by its keys. Corrections are rare, so the cost is small.
    private func noteTestsSatisfiedBefore(_ record: DescribedRecord, _ previous: DescribedRecord) throws {
        for test in record.judgingEdition.nationPlan(of: record.kind.code).absenceElsewhere {
            for values in [previous.values, record.values] { try note(test, reliedOn: values, of: record) }
        }
    }

    /// Notes the tests that left out a record because this card named it, if a correction or cancellation has ended
    /// that. Such a test has no finding that waits.
    private func noteTestsOfRecordsLeftOutBefore(_ record: DescribedRecord, _ previous: DescribedRecord) throws {
        for test in record.judgingEdition.nationPlan(of: record.kind.code).presenceUnlessNamed {
            guard case .found(let search) = test.probe, let referring = search.unlessReferred,
                let name = nameLeftOut(by: previous, referring), name != nameLeftOut(by: record, referring),
                let known = try apply.known(RecordID(name: name))
            else { continue }
            try note(test, aboutSubjectsOf: known.opening.packed)
            if referring.includesOwn {
                apply.judging.again.insert(
                    PendingRuleChecks.Key(anchor: known.opening.packed, code: test.code, path: test.path))
            }
        }
    }

    private func nameLeftOut(by record: DescribedRecord, _ referring: NationalTest.Referring) -> String? {
        let context = ConditionContext(edition: record.judgingEdition, received: today)
        guard record.isCounted, record.isOpened, !record.isCancelled,
            referring.condition.holds(over: record.values, in: context)
        else { return nil }
        return record.kind.field(path: referring.path).flatMap { record.values.text($0.number) }
    }

    /// Notes a test for the other records about the subjects of a record. Records of the same kind that came before it
    /// were judged without it, so that only the later one of two cards gets a finding.
    private func note(_ test: NationalTest, aboutSubjectsOf anchor: Int64) throws {
        guard let found = try apply.standing(anchor) else { return }
        let subjects = try apply.persons().members(of: apply.parties(of: anchor).map(\.subject))
        for subject in subjects.sorted() {
            for (place, other) in try apply.recordsToJudge(of: test.kind, about: subject).enumerated()
            where other != anchor {
                guard let standing = try apply.standing(other), standing.kind == test.kind,
                    standing.kind != found.kind || standing.number.packed > found.number.packed
                else { continue }
                try note([test], of: other, at: place)
            }
        }
    }

    /// Notes the tests that count cards like this new one. A count that was right until now has no finding that waits.
    private func noteCounts(changedBy record: DescribedRecord) throws {
        for test in record.judgingEdition.nationPlan(of: record.kind.code).countsElsewhere {
            try note(test, reliedOn: record.values, of: record)
        }
    }

    /// Notes a test for all records whose answer depends on these values of the given record.
    private func note(_ test: NationalTest, reliedOn values: Values, of record: DescribedRecord) throws {
        guard let kind = record.judgingEdition.kind(test.kind) else { return }
        for anchor in try anchors(reliedOn: values, name: record.name, of: record.kind, by: test, on: kind) {
            apply.judging.again.insert(PendingRuleChecks.Key(anchor: anchor, code: test.code, path: test.path))
        }
    }

    private func anchors(
        reliedOn values: Values, name: String, of own: CardKind, by test: NationalTest, on kind: CardKind
    ) throws -> [Int64] {
        func ownText(_ path: String) -> String? { own.field(path: path).flatMap { values.text($0.number) } }
        func holders(_ field: FieldNumber, _ text: String?) throws -> [Int64] {
            guard let text, let path = kind.field(field)?.path else { return [] }
            return try apply.values(of: store.blind.token(kind.code + "." + path, text)).map { Int64($0) }
        }
        func named(_ path: String) throws -> [Int64] {
            guard let name = ownText(path), let known = try apply.known(RecordID(name: name)) else { return [] }
            return [known.opening.packed]
        }
        switch test.probe {
        case .missing(let search):
            if let reference = search.reference { return try holders(reference, name) }
            if let path = search.referring { return try named(path) }
            var found: [Int64] = []
            if let key = search.key, search.kind == own.code { found += try holders(key.own, ownText(key.otherPath)) }
            for sharing in test.explanations where sharing.kind == own.code {
                found += try holders(sharing.key.own, ownText(sharing.key.otherPath))
            }
            return found
        case .countDiffers(let referring, _): return try named(referring.path)
        case .sumExceeds(let balance): return try holders(balance.key.own, ownText(balance.key.otherPath))
        case .found, .onAccount, .overdue, .whereabouts, .unclear: return []
        }
    }
}

extension NationalTest {
    /// True if the answer depends on which cards are about one person.
    var readsPersons: Bool {
        switch probe {
        case .found(let search), .missing(let search): search.subject != nil
        case .onAccount, .whereabouts, .unclear: true
        case .countDiffers, .sumExceeds, .overdue: !accountTypes.isEmpty
        }
    }
}
