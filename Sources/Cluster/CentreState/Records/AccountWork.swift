import Accounts
import Law
import Records
import Roles
import Storage
import Vault

/// Derives the special accounts from records.
struct AccountWork: ApplyComponent {
    let apply: CentreApply
    /// Nil while an entry can change records.
    var opened: OpenedFollowUps?

    /// Code of the task that derives a record again on the day of its next pending event.
    static let pendingCode = "pending"

    /// Result of replacing the events of a record.
    private struct Replaced {
        /// Scopes that must be derived again.
        var scopes: Set<AccountScope> = []
        /// The parts that suffice in large cases.
        var parts: [AccountScope: LargeCaseWork.Part] = [:]
        /// Subjects whose entries can change.
        var subjects: Set<SubjectNumber> = []
        var events: [AccountEvent] = []
    }

    /// Replaces the account events of a record, and derives every scope again that has or had such an event.
    ///
    /// - Parameters:
    ///   - subjects: the record's subjects by slot. Subjects of one person share their accounts.
    ///   - formerScopes: scopes of the events that the record had before.
    ///   - last: last subject before a new record. No other card and no finding is about a later one yet.
    func update(
        _ record: DescribedRecord, anchor: Int64, number: Serial, subjects: [UInt16: SubjectNumber],
        formerScopes: [AccountScope], after last: SubjectNumber = SubjectNumber(.max)
    ) throws {
        let isNew = last < SubjectNumber(.max)
        let replaced = try replaceEvents(
            record, anchor: anchor, number: number, subjects: subjects, formerScopes: formerScopes, isNew: isNew)
        let hadNoEvents = formerScopes.isEmpty && statements.sets == [.present]
        for scope in replaced.scopes.sorted() {
            let newEvents = hadNoEvents ? replaced.events.count { $0.scope == scope } : 0
            try derive(scope, newEvents: newEvents, only: replaced.parts[scope])
        }
        let (types, concerned) = (Set(replaced.scopes.map(\.type)), replaced.subjects)
        let known = concerned.filter { $0 <= last }
        if known.count < concerned.count {
            apply.judge.noteLastingTests(of: record.kind.code, anchor: anchor, types: types)
        }
        if known.isEmpty { return }
        try apply.judge.noteTestsOfAccounts(types: types, of: known, in: replaced.scopes, except: isNew ? anchor : nil)
    }

    /// Derives the accounts of a stored record again.
    ///
    /// - Parameter isRaised: true if a `Derivation` replaces the stored rows.
    /// - Returns: the record as it is stored and merged; nil if there is none.
    @discardableResult
    func deriveAgain(
        _ anchor: Int64, isRaised: Bool = false
    ) throws -> (stored: CentreReading.Record, record: DescribedRecord)? {
        let reading = apply.reading
        guard let stored = try reading.record(anchor), let record = try reading.describe(stored, apply.preparer)
        else { return nil }
        try apply.unread.note(stored.documents, of: anchor)
        var formerScopes = record.claims.map(\.scope)
        if isRaised {
            // Stored scopes can have the numbers as they were written.
            for values in Set([record.values, record.written]) {
                formerScopes += law.rules.scopes(
                    of: AccountRecord(
                        kind: record.kind.code, reference: record.name, accounted: record.accounted, values: values,
                        slots: []))
            }
        }
        let replaced = try replaceEvents(
            record, anchor: anchor, number: stored.number, subjects: try apply.subjects(of: anchor),
            formerScopes: formerScopes)
        for scope in replaced.scopes.sorted() { try derive(scope, only: replaced.parts[scope]) }
        if statements.sets.contains(.present) {
            try apply.judge.noteTestsOfAccounts(
                types: Set(replaced.scopes.map(\.type)), of: replaced.subjects, in: replaced.scopes)
        }
        return (stored, record)
    }

    /// Replaces the account events of a record. The caller must derive the returned scopes before any other events
    /// change.
    ///
    /// - Parameter isNew: true for a record that has just arrived.
    private func replaceEvents(
        _ record: DescribedRecord, anchor: Int64, number: Serial, subjects: [UInt16: SubjectNumber],
        formerScopes: [AccountScope], isNew: Bool = false
    ) throws -> Replaced {
        if record.claims.isEmpty && formerScopes.isEmpty { return Replaced() }
        var formerScopes = Set(formerScopes)
        let all = try events(of: record, anchor: anchor, number: number, subjects: subjects, isNew: isNew)
        if !isNew, try apply.inPlaceDerivation.isRunning() {
            // Events by the former rules can be in these scopes, too.
            formerScopes.formUnion(all.map(\.scope))
            for scope in formerScopes { try StagedEvents(connection: connection).drop(anchor, in: apply.sealed(scope)) }
        }
        let scopes = formerScopes.union(all.map(\.scope))
        let parts = try LargeCaseWork(apply: apply).replacingEvents(of: anchor, in: scopes) {
            try store(all, of: anchor, deletingFrom: formerScopes)
        }
        var concerned = Set(subjects.values).union(all.compactMap(\.concerns.subject))
        for part in parts.values { concerned.formUnion(part.entries.compactMap(\.subject)) }
        let namesNobody = all.contains { $0.concerns == .everyone }
        if namesNobody || !formerScopes.isEmpty { concerned.formUnion(try persons(on: scopes.subtracting(parts.keys))) }
        return Replaced(scopes: scopes, parts: parts, subjects: try apply.persons().members(of: concerned), events: all)
    }

    private func store(_ events: [AccountEvent], of anchor: Int64, deletingFrom scopes: Set<AccountScope>) throws {
        for set in statements.sets {
            for scope in scopes {
                let delete = try statements[.deleteEvents, in: set]
                try delete.run(scope.type, apply.sealed(scope).key, anchor)
            }
            let insert = try statements[.insertEvent, in: set]
            for var event in events {
                event.scope = apply.sealed(event.scope)
                try AccountRows(connection).insert(event, record: anchor, insert)
            }
        }
    }

    /// Returns the subjects of all entries in these scopes. A card that ends a matter often names nobody.
    private func persons(on scopes: Set<AccountScope>) throws -> Set<SubjectNumber> {
        var subjects: Set<SubjectNumber> = []
        let select = try connection.statement(
            "SELECT subject FROM account WHERE type = ? AND scope = ? AND subject > 0")
        for scope in scopes {
            select.bind(scope.type, apply.sealed(scope).key)
            while try select.next() { subjects.insert(SubjectNumber(UInt64(select.integer(0)))) }
        }
        return subjects
    }

    /// Makes events pending again that have taken effect while the leader's clock was ahead.
    func revertEarlyEvents() throws {
        let early = """
            SELECT DISTINCT event.record FROM account_event AS event CROSS JOIN record ON record.at = event.record
            WHERE event.day > ? AND event.day > record.day ORDER BY 1
            """
        let anchors: [Int64] = try connection.rows(early, Int64(Day(milliseconds: apply.latestMilliseconds).number)) {
            $0.integer(0)
        }
        for anchor in anchors { try apply.deferredTasks.put(off: .accounts, on: anchor) }
    }

    /// Returns the events that count today, and schedules the record for the day of the next one. The day of the
    /// record's arrival has come, even if the leader's clock is behind.
    func events(
        of record: DescribedRecord, anchor: Int64, number: Serial, subjects: [UInt16: SubjectNumber], isNew: Bool
    ) throws -> [AccountEvent] {
        let all = try statedEvents(of: record, anchor: anchor, number: number, subjects: subjects, isNew: isNew)
        let day = max(record.accounted, Day(milliseconds: apply.latestMilliseconds))
        guard let next = all.filter({ $0.isPending(on: day) }).map(\.day).min() else { return all }
        try DueRows(statements: statements)
            .insert(PendingRuleChecks.Key(anchor: anchor, code: Self.pendingCode, path: ""), on: next.adding(days: -1))
        return all.filter { !$0.isPending(on: day) }
    }

    private func statedEvents(
        of record: DescribedRecord, anchor: Int64, number: Serial, subjects: [UInt16: SubjectNumber], isNew: Bool
    ) throws -> [AccountEvent] {
        guard record.isOpened, !record.claims.isEmpty else { return [] }
        let persons = apply.persons()
        let rows = AccountRows(connection)
        let slots = try rows.slots(of: anchor, subjects, persons, isNew: isNew)
        // Many claims of one card ask for the same other cards.
        let later = followUpReading(persons)
        func resolve(
            _ claims: [AccountClaim], _ followUps: (AccountClaim.FollowUp) throws -> [FollowUpCard]
        ) throws -> [AccountEvent] {
            try accountEvents(
                of: claims, basis: number, stamp: record.latest,
                isCancelled: record.isCancelled,
                slot: { slots[$0] },
                partiesOf: { name in
                    guard let (other, subjects) = try self.record(named: name), try !apply.reading.isHeld(other, law)
                    else { return [] }
                    return try rows.slots(of: other, subjects, persons, since: number)
                        .sorted { $0.key < $1.key }.map(\.value)
                },
                standing: { named in
                    guard let known = try apply.known(RecordID(name: named.name)) else {
                        return named.isOptional ? .holds : .fails
                    }
                    return apply.preparer.standing(of: named, in: try apply.reading.record(known.opening.packed))
                },
                followUps: followUps)
        }
        func subject(_ slot: UInt16) -> SubjectNumber? { subjects[slot] }
        // Most suspects have no card in another case, so the decisions and notices of their own case cause nothing.
        func canCount(_ followUp: AccountClaim.FollowUp) throws -> Bool {
            guard let rest = record.claims.remainders(after: followUp) else { return true }
            let found = try resolve(rest) { try later.cards(for: $0, subject: subject) }
            return !found.isEmpty
        }
        return try resolve(record.claims) { followUp in
            try later.cards(for: followUp, canCount: { try canCount(followUp) }, subject: subject)
        }
    }

    private func followUpReading(_ persons: PersonNumbers) -> FollowUpReading {
        FollowUpReading(
            reading: apply.reading, preparer: apply.preparer, persons: persons, values: apply.values,
            opened: opened ?? OpenedFollowUps())
    }

    /// Derives the accounts of cards that name persons of this record and arrived before it. If there are many cards,
    /// the rest is deferred.
    func deriveAwaiting(_ record: DescribedRecord, anchor: Int64) throws {
        for token in record.awaiting {
            let waiting = try apply.values(of: token).map { Int64($0) }
            for other in waiting.prefix(CentreLimits.awaitingRecords) where other != anchor { try deriveAgain(other) }
            for other in waiting.dropFirst(CentreLimits.awaitingRecords) where other != anchor {
                try apply.deferredTasks.put(off: .accounts, on: other)
            }
        }
    }

    /// Derives the accounts of earlier records again whose claims this card causes, or caused before it changed.
    ///
    /// - Parameters:
    ///   - subjects: persons of the card, now and before it changed.
    ///   - areKeysNew: true for only those records that find the card by a common number.
    ///   - hasArrived: true for a card that has just arrived.
    func deriveCaused(
        by record: DescribedRecord, anchor: Int64, previous: DescribedRecord?, subjects: Set<SubjectNumber>,
        areKeysNew: Bool = false, hasArrived: Bool = false
    ) throws {
        let earlier = try records(
            causedBy: record, anchor: anchor, previous: previous, subjects: subjects, areKeysNew: areKeysNew,
            hasArrived: hasArrived)
        if earlier.isEmpty { return }
        let work = AccountWork(apply: apply, opened: OpenedFollowUps())
        for other in earlier.sorted() where other != anchor { try work.deriveAgain(other) }
    }

    /// Returns the records that `deriveCaused` derives.
    func records(
        causedBy record: DescribedRecord, anchor: Int64, previous: DescribedRecord?, subjects: Set<SubjectNumber>,
        areKeysNew: Bool = false, hasArrived: Bool = false
    ) throws -> Set<Int64> {
        var earlier = try earlierRecords(about: subjects, than: record, anchor: anchor, isNew: previous == nil)
        for rule in law.rules.followUpsByName[record.kind.code] ?? [] {
            if areKeysNew {
                guard case .common = rule.link else { continue }
            }
            func named(_ field: FieldNumber) -> Set<String> {
                let cards = [record, previous].compactMap { $0 }.filter { card in
                    let context = ConditionContext(edition: card.edition, received: card.accounted)
                    return rule.condition.holds(over: card.effective, in: context)
                }
                return Set(cards.compactMap { $0.values.text(field) })
            }
            switch rule.link {
            case .reference(let field, _):
                for name in named(field) {
                    guard let named = try apply.known(RecordID(name: name))?.opening.packed, !earlier.contains(named)
                    else { continue }
                    if hasArrived, try isPreceded(anchor, under: rule, naming: name) { continue }
                    earlier.insert(named)
                }
            case .common(let link):
                for name in named(link.field) {
                    let holders = try apply.values(of: store.blind.token(link.domain, name))
                    if hasArrived, holders.count >= FollowUpReading.manyCards,
                        try isPreceded(anchor, under: rule, naming: name)
                    {
                        continue
                    }
                    earlier.formUnion(holders.map { Int64($0) })
                }
            case .alike(let alike):
                var subjects = subjects
                var unchanged: Int64?
                if let reference = alike.reference, rule.kind == record.kind.code {
                    let names = named(reference.field)
                    for name in names {
                        guard let target = try self.record(named: name) else { continue }
                        subjects.formUnion(target.subjects.values)
                        // This link causes no claim of the record that the card names, unless other cards can name
                        // this card in turn.
                        if names.count == 1, alike.kind != rule.kind, hasArrived || previous != nil {
                            unchanged = target.anchor
                        }
                    }
                }
                earlier.formUnion(
                    try records(of: alike.kind, about: subjects, in: alike.slot).filter { $0 != unchanged })
            case .person, .moved: continue
            }
        }
        return earlier
    }

    /// Returns true if a new card changes no claim under this rule, such as the second wanted notice of a case.
    private func isPreceded(_ anchor: Int64, under rule: AccountRule.FollowUp, naming name: String) throws -> Bool {
        guard statements.sets == [.present], !law.laterFollowUps.contains(rule),
            try !apply.inPlaceDerivation.isRunning()
        else { return false }
        return try followUpReading(apply.persons()).isPreceded(anchor, under: rule, naming: name)
    }

    /// Returns the earlier records about these persons whose claims the card can cause.
    ///
    /// - Parameter isNew: true if no former version of the card can have caused claims.
    private func earlierRecords(
        about subjects: Set<SubjectNumber>, than card: DescribedRecord, anchor: Int64, isNew: Bool
    ) throws -> Set<Int64> {
        if subjects.isEmpty { return [] }
        // While new rules are applied to old cards, all of them are derived again.
        let isCompared = isNew && statements.sets == [.present] && card.holds.isEmpty
        let names = apply.preparer.names
        let view = NationalRecordView(apply: apply)
        var found: Set<Int64> = []
        for cards in law.rules.earlierCards[card.kind.code] ?? [] {
            for other in try records(of: cards.kind, about: subjects, in: cards.slot) where other != anchor {
                // Most cards about a person concern one case, and cause no claims of each other. Only the archive tells
                // whether a card with names of its own counts as amended, so such cards are not compared.
                if isCompared, !names.areOwn(to: LogAddress(packed: other).author),
                    let seen = try view.seen(other), !seen.isAmended, !seen.isHeld,
                    !cards.mayChange(seen.record.values, after: card.values)
                {
                    continue
                }
                found.insert(other)
            }
        }
        return found
    }

    private func records(of kind: String, about subjects: Set<SubjectNumber>, in slot: UInt16) throws -> [Int64] {
        if subjects.isEmpty { return [] }
        let persons = apply.persons()
        return try apply.reading.records(of: kind, about: persons.members(of: subjects).sorted(), in: slot, persons.set)
    }

    /// Returns the subjects of the record with this name by slot; nil if the record has not arrived.
    private func record(named name: String) throws -> (anchor: Int64, subjects: [UInt16: SubjectNumber])? {
        guard let anchor = try apply.known(RecordID(name: name))?.opening.packed else { return nil }
        return (anchor, try apply.subjects(of: anchor))
    }

    /// Derives the account entries of a scope from its events, in all sets that are written.
    ///
    /// - Parameters:
    ///   - newEvents: number of events just inserted for a record that had none. If the scope has no others, it has no
    ///     account entries yet, so none are read.
    ///   - part: the entries that can have changed; nil for all.
    func derive(_ scope: AccountScope, newEvents: Int = 0, only part: LargeCaseWork.Part? = nil) throws {
        if let part {
            try LargeCaseWork(apply: apply).derive(part, of: scope)
        } else {
            for set in statements.sets { try CaseWork(apply: apply, set: set).derive(scope, newEvents: newEvents) }
        }
        if statements.sets.contains(.next) {
            // The rows that a `PersonDerivation` replaces have the numbers in clear.
            let sealed = apply.sealed(scope)
            try ChangedAccounts(connection: connection).note(sealed, former: law.persons == .present ? sealed : scope)
        }
        if statements.sets.contains(.present), law.edition(decidingOn: today).likeness.accounts.contains(scope.type) {
            apply.likeness.touched.insert(scope)
        }
    }
}

extension [AccountClaim] {
    /// Returns the claims that begin with a follow-up, without it. If these give no event, the whole claims give none.
    /// Nil if a claim depends on the follow-up in another way.
    fileprivate func remainders(after followUp: AccountClaim.FollowUp) -> [AccountClaim]? {
        var rest: [AccountClaim] = []
        for var claim in self where claim.followUps.contains(followUp) {
            // An opening can outlast its cause.
            guard claim.effect != .open, claim.followUps.first == followUp else { return nil }
            claim.followUps.removeFirst()
            rest.append(claim)
        }
        return rest
    }
}
