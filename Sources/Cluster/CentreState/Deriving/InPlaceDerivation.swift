import Accounts
import Law
import Records
import Storage
import StoreBase
import Synchronization
import Vault

/// Derives the rows again whose inputs a decision or a level has changed, from level 5 on. It writes only rows that
/// differ.
///
/// Each empty proposal does one step of the first stage that has work:
///
/// 1. List the records that rest on a changed input (`StaleRecords`), and the scopes of their events.
/// 2. Open each record once. Subjects, facts, search terms and proceedings change at once. Events are staged.
/// 3. Store the staged events scope by scope, with the account entries that follow from them.
/// 4. Judge the records by the national rules.
///
/// Progress is kept in tables. Another change adds to the list, and repeats no work that it does not concern.
struct InPlaceDerivation: ApplyComponent {
    let apply: CentreApply

    /// Records that one step reads. Many of them delay the registrations behind the proposal.
    static let recordLimit = 200
    private static let scopeLimit = 500

    /// Names of counters. All are 0 while no derivation runs.
    enum Counter {
        /// 1 until all accounts are derived.
        static let isRunning = "stale"
        /// Address at which the search for stale records continues, plus 1.
        static let search = "stale search"
        static let listed = "stale listed"
        static let done = "stale done"
        /// 1 if `changed_account` has no rows of an earlier derivation.
        static let notesChanges = "stale notes"
    }

    private var records: StaleRecords { StaleRecords(connection: connection) }
    private var events: StagedEvents { StagedEvents(connection: connection) }

    func isRunning() throws -> Bool { try apply.counters.value(Counter.isRunning) != 0 }

    /// Begins to derive what depends on a difference between an earlier law and the one in force.
    func begin(since before: NationLaw) throws {
        // The clock of a territory may be some minutes ahead.
        let last = Day(milliseconds: apply.leaderMilliseconds + CentrePreparer.toleranceMilliseconds)
        var inputs = ChangedInputs(from: before, to: law.nation, today: last)
        for day in inputs.likenessDays {
            try DueRows(statements: statements).insert(Self.likeness, on: day.adding(days: -1))
        }
        inputs.likenessDays = []
        for load in law.nation.senders.closedLoads where before.senders.sender(load.sender)?.closedLoad == nil {
            if try hasDecisionsToConfirm(load.sender) { inputs.senders.insert(load.sender) }
        }
        try begin(inputs)
    }

    /// True if a sender has cards whose own statement of a decision counts once its load is closed.
    private func hasDecisionsToConfirm(_ sender: String) throws -> Bool {
        let kinds = Set(law.catalogue.editions.flatMap(\.kinds).filter(\.confirmsMigrated).map(\.code))
        return try kinds.compactMap { law.tables[$0] }.contains {
            try connection.holds("SELECT 1 FROM \($0.name) WHERE sender = ?", sender)
        }
    }

    /// Key that is due when other rules for the comparison of unnamed persons come into force.
    private static let likeness = PendingRuleChecks.Key(anchor: 0, code: "likeness", path: "")

    /// Begins to compare all open records about unnamed persons. Returns false if the key belongs to another duty.
    func beginComparing(_ key: PendingRuleChecks.Key) throws -> Bool {
        guard key == Self.likeness else { return false }
        var inputs = ChangedInputs()
        inputs.addCompared(by: law.catalogue.editions)
        try begin(inputs)
        return true
    }

    private func begin(_ inputs: ChangedInputs) throws {
        guard !inputs.isEmpty, try connection.holds("SELECT 1 FROM record") else { return }
        try connection.execute(StaleRecords.tables + StagedEvents.tables)
        try records.add(inputs)
        try events.beginSearch()
        apply.counters.set(Counter.isRunning, 1)
        apply.counters.set(Counter.search, 1)
        try apply.deferredTasks.put(off: .stale, on: 0)
    }

    /// Does the next step before the judging.
    func step() throws {
        guard law.persons == .present, statements.sets == [.present] else {
            // A `Derivation` from below level 4 comes first. Officials see the changes of both as one list.
            apply.counters.set(Counter.notesChanges, 1)
            return try apply.deferredTasks.put(off: .stale, on: 0)
        }
        if try searchRecords() || events.search() || deriveRecords() || deriveScopes() {
            return try apply.deferredTasks.put(off: .stale, on: 0)
        }
        if try apply.counters.value(Counter.notesChanges) != 0 {
            apply.counters.set(CentreCounters.rulesSince, Int64(apply.leaderMilliseconds))
        }
        for name in [Counter.isRunning, Counter.listed, Counter.done, Counter.notesChanges] {
            apply.counters.set(name, 0)
        }
        if try records.hasAny(.judge) { try apply.deferredTasks.put(off: .staleFindings, on: 0) }
    }

    private func count(_ name: String, _ more: Int) throws {
        apply.counters.set(name, try apply.counters.value(name) + Int64(more))
    }

    private func searchRecords() throws -> Bool {
        let position = try apply.counters.value(Counter.search)
        guard position > 0 else { return false }
        let (found, next) = try records.search(from: position - 1, in: Array(law.tables.values))
        try count(Counter.listed, found)
        apply.counters.set(Counter.search, next.map { $0 + 1 } ?? 0)
        return true
    }

    // MARK: Records

    private func deriveRecords() throws -> Bool {
        let stale = try records.take(.derive, limit: Self.recordLimit)
        guard !stale.isEmpty else { return false }
        for record in stale { try derive(record) }
        try count(Counter.done, stale.count)
        try apply.noteDerived(stale.map(\.anchor), isLast: try !records.hasAny(.derive))
        return true
    }

    private func derive(_ stale: StaleRecords.Record) throws {
        let (anchor, reading) = (stale.anchor, apply.reading)
        guard let stored = try reading.record(anchor) else { return try events.stage([], of: anchor, claimed: []) }
        // The last step of a proceeding gives values to the opening card.
        if law.openings.contains(stored.kind) { try apply.proceedings.deriveState(of: stored) }
        // Rows by the former rules are better than rows without the person.
        guard try !apply.unread.note(stored.documents, of: anchor),
            let record = try reading.describe(stored, apply.preparer)
        else {
            let doubts = apply.preparer.describe(stored)?.doubts(by: store.blind, under: law.nation) ?? []
            let tokens = apply.preparer.idTokens(of: stored.documents) + doubts
            return try apply.indexing.learnNew(tokens, leadTo: UInt64(anchor))
        }
        // The judge would otherwise open the record again for the tests of other records.
        apply.remember(record, stored)
        let (former, subjects) = try findSubjects(of: record, anchor)
        let hasOtherFacts = try FactRows(apply: apply).correct(record, stored, subjects: subjects)
        if law.nation.detectsAllConflicts, stored.documents.count > 1 {
            try FactRows(apply: apply)
                .writeDiscrepancies(of: record, anchor: anchor, territory: stored.territory, previous: record)
        }
        try apply.indexing.learnNew(record.keys, leadTo: UInt64(anchor))
        try apply.placing.noteNumbers(in: record)
        try apply.judge.raiseNew(apply.judge.brokenByLaterRates(record), record, anchor)
        var own = try apply.accounts.events(
            of: record, anchor: anchor, number: stored.number, subjects: subjects, isNew: false)
        for place in own.indices { own[place].scope = apply.sealed(own[place].scope) }
        try events.stage(own, of: anchor, claimed: record.claims.map { apply.sealed($0.scope) })
        // The index of one voter can have a term earlier than that of another. So the law tells whether keys differ.
        guard stale.hasOtherKeys || hasOtherFacts || former != subjects else { return }
        try listDependents(of: record, anchor, subjects: Set(former.values).union(subjects.values))
        try apply.judge.noteTests(affectedBy: record, anchor: anchor, subjects: subjects, previous: record)
    }

    /// Returns the subjects of a record as they were, and as the present rules find them.
    private func findSubjects(
        of record: DescribedRecord, _ anchor: Int64
    ) throws -> (former: [UInt16: SubjectNumber], present: [UInt16: SubjectNumber]) {
        let event = record.isCancelled ? nil : record.event.map { Int64($0.number) } ?? SubjectRows.noEvent
        var former: [UInt16: SubjectNumber] = [:]
        let agreeing = try connection.rows(
            """
            SELECT slot, party.subject, core, event FROM party
            LEFT JOIN subject ON subject.number = party.subject
            LEFT JOIN link ON link.subject = party.subject AND link.record = party.record WHERE party.record = ?
            """, anchor
        ) { row in
            let slot = UInt16(row.integer(0))
            former[slot] = SubjectNumber(UInt64(row.integer(1)))
            let core = record.parties.first { $0.slot == slot }?.stated?.core
            return core?.bytes == row.bytes(2) && row.optionalInteger(3) == event ? slot : nil
        }
        if agreeing.count == former.count, agreeing.count == record.parties.count {
            try apply.personLinker.noteDocumentNames(of: record, anchor: anchor)
            return (former, former)
        }
        let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: nil)
        let subjects = try apply.personLinker.link(record, previous: record, by: cause)
        try RestrictionPropagation(apply: apply).noteRelinked(anchor)
        return (former, subjects)
    }

    /// Lists the records whose accounts or proceedings read a record that has changed.
    private func listDependents(of record: DescribedRecord, _ anchor: Int64, subjects: Set<SubjectNumber>) throws {
        var others = try apply.accounts.records(causedBy: record, anchor: anchor, previous: record, subjects: subjects)
        for token in record.awaiting { others.formUnion(try apply.values(of: token).map { Int64($0) }) }
        if let opening = try apply.proceedings.opening(namedBy: record) { others.insert(opening) }
        others.remove(anchor)
        try count(Counter.listed, others.count(where: records.add))
    }

    // MARK: Scopes

    private func deriveScopes() throws -> Bool {
        guard try events.hasAny() else { return false }
        let changes = ChangedAccounts(connection: connection)
        if try apply.counters.value(Counter.notesChanges) == 0 {
            if try changes.deleteSome() { return true }
            apply.counters.set(Counter.notesChanges, 1)
        }
        let scopes = try events.storeNext(limit: Self.scopeLimit)
        let former = try scopes.map(entries)
        for scope in scopes { try apply.accounts.derive(scope) }
        for (scope, before) in zip(scopes, former) {
            let after = try entries(of: scope)
            guard before != after else { continue }
            try changes.note(scope, from: before, to: after)
            let subjects = try apply.persons().members(of: Set((before + after).compactMap(\.subject)))
            try apply.judge.noteTestsOfAccounts(types: [scope.type], of: subjects)
        }
        return true
    }

    private func entries(of scope: AccountScope) throws -> [StoredAccount] {
        let select = try connection.statement(CentreAccounts.select + " WHERE type = ? AND scope = ? ORDER BY subject")
        select.bind(scope.type, scope.key)
        return try CentreAccounts.all(select)
    }

    // MARK: Findings

    /// Returns the tests of the next records, which rest on the new accounts.
    func judge() throws -> [PendingRuleChecks.Key] {
        // The end of the accounts stores this task again.
        guard try !isRunning() else { return [] }
        let stale = try records.take(.judge, limit: Self.recordLimit)
        if stale.count == Self.recordLimit { try apply.deferredTasks.put(off: .staleFindings, on: 0) }
        let editions = law.catalogue.editions
        let tests = Dictionary(grouping: editions.flatMap(\.nationalTests), by: \.kind)
        let comparedTypes = Set(editions.flatMap(\.likeness.accounts))
        let compared = Set(
            editions.flatMap(\.accountTypes).filter { comparedTypes.contains($0.code) }.flatMap(\.rules).map(\.kind))
        var keys: [PendingRuleChecks.Key] = []
        for record in stale {
            guard let kind = record.kind else { continue }
            if compared.contains(kind) { try apply.likenessReview.noteAgain(record.anchor) }
            keys += (tests[kind] ?? []).map {
                PendingRuleChecks.Key(anchor: record.anchor, code: $0.code, path: $0.path)
            }
        }
        return keys
    }

    /// Returns the progress in percent; nil if no derivation runs.
    static func percent(_ connection: Connection) throws -> UInt64? {
        var counters = CentreCounters(connection: connection)
        guard try counters.value(Counter.isRunning) != 0 else { return nil }
        return UInt64(try min(99, counters.value(Counter.done) * 100 / max(1, counters.value(Counter.listed))))
    }
}

extension CentreApply {
    var inPlaceDerivation: InPlaceDerivation { InPlaceDerivation(apply: self) }
}
