import Accounts
import Law
import Records
import Storage
import StoreBase

/// Derives the rows again whose inputs a decision or an upgrade has changed. It writes only rows that differ.
///
/// The work has two passes (`DerivationPass`). Each empty proposal does one step of the first stage that has work:
///
/// 1. List the records of the pass that rest on a changed input (`StaleRecords`), and the scopes of their events.
/// 2. Open each record (`RecordDerivation`). Subjects, facts, search terms and proceedings change at once. Events are
///    staged.
/// 3. Store the staged events scope by scope, with the account entries that follow from them. The first pass stores
///    only those of the search registers.
/// 4. Judge the records by the national rules. The first pass judges only the findings that a wanted answer rests on.
///
/// Progress is kept in tables. Another change adds to the lists, and repeats no work that it does not concern. If it
/// concerns the search registers, the second pass waits for the first one again.
struct InPlaceDerivation: ApplyComponent {
    let apply: CentreApply

    /// Records that one step reads. Many of them delay the registrations behind the proposal.
    static let recordLimit = 200
    private static let scopeLimit = 500

    /// Names of counters. All are 0 while no derivation runs.
    enum Counter {
        /// 1 until all accounts are derived.
        static let isRunning = "stale"
        /// 1 until the first pass has ended.
        static let isFirstRunning = "stale first"
        /// 1 if the subjects of all cards are found and grouped again (`SubjectRenewal`).
        static let renewsSubjects = "stale subjects"
        /// 1 if `changed_account` has no rows of an earlier derivation.
        static let notesChanges = "stale notes"
    }

    private func records(_ pass: DerivationPass) -> StaleRecords { StaleRecords(connection: connection, pass: pass) }
    private var events: StagedEvents { StagedEvents(connection: connection) }

    private func isSet(_ counter: String) throws -> Bool { try apply.counters.value(counter) != 0 }

    func isRunning() throws -> Bool { try isSet(Counter.isRunning) }

    // MARK: Beginning

    /// Marks every card and register stale, after an upgrade. Reads no card and no index.
    ///
    /// - Parameter changesNameKeys: true if the release has other name keys, or groups subjects by other rules. Any
    ///   card can then tie a search to a person, so checks wait for both passes.
    func beginAll(changesNameKeys: Bool) throws {
        let inputs = ChangedInputs(allOf: law.catalogue, today: Day(milliseconds: apply.latestMilliseconds))
        guard try begin(inputs, formerKinds: nil) else { return }
        try scheduleComparing(on: inputs.likenessDays)
        guard changesNameKeys else { return }
        apply.counters.set(Counter.renewsSubjects, 1)
        // New cards of a restricted person are recognised only by the new keys.
        try list(try records(.search).addRestricted(), in: .search)
    }

    /// Begins to derive what depends on a difference between an earlier law and the one in force.
    func begin(since before: NationLaw) throws {
        // The clock of a territory may be some minutes ahead.
        let last = Day(milliseconds: apply.leaderMilliseconds + CentrePreparer.toleranceMilliseconds)
        var inputs = ChangedInputs(from: before, to: law.nation, today: last)
        try scheduleComparing(on: inputs.likenessDays)
        for load in law.nation.senders.closedLoads where before.senders.sender(load.sender)?.closedLoad == nil {
            if try hasDecisionsToConfirm(load.sender) { inputs.senders.insert(load.sender) }
        }
        // Most decisions are about officers or single persons.
        let isEnacted = !before.catalogue.editions.elementsEqual(law.catalogue.editions, by: ===)
        guard isEnacted || !inputs.isEmpty else { return }
        try beginChange(inputs, formerKinds: SearchInputs(before.catalogue).kinds)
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

    private func scheduleComparing(on days: Set<Day>) throws {
        for day in days { try DueRows(statements: statements).insert(Self.likeness, on: day.adding(days: -1)) }
    }

    /// Begins to compare all open records about unnamed persons. Returns false if the key belongs to another duty.
    func beginComparing(_ key: PendingRuleChecks.Key) throws -> Bool {
        guard key == Self.likeness else { return false }
        var inputs = ChangedInputs()
        inputs.addCompared(by: law.catalogue.editions)
        try beginChange(inputs, formerKinds: nil)
        return true
    }

    /// Returns false if nothing is stale.
    ///
    /// - Parameter formerKinds: card kinds that the search registers read before; nil for the same ones as now.
    private func begin(_ inputs: ChangedInputs, formerKinds: Set<String>?) throws -> Bool {
        let searches = SearchInputs(law.catalogue)
        let parts = DerivationPass.allCases
            .map { (pass: $0, inputs: inputs.part($0, searches, formerKinds: formerKinds ?? searches.kinds)) }
            .filter { !$0.inputs.isEmpty }
        guard !parts.isEmpty, try connection.holds("SELECT 1 FROM record") else { return false }
        for pass in DerivationPass.allCases { try records(pass).makeTables() }
        try connection.execute(StagedEvents.tables)
        for (pass, inputs) in parts {
            try records(pass).add(inputs)
            try events.beginSearch(pass)
            apply.counters.set(PassCounters(pass).position, 1)
            if pass == .search { apply.counters.set(Counter.isFirstRunning, 1) }
        }
        apply.counters.set(Counter.isRunning, 1)
        try apply.deferredTasks.put(off: .stale, on: 0)
        return true
    }

    /// Begins with one step of the search, so that a change without a stale search card causes no gap.
    private func beginChange(_ inputs: ChangedInputs, formerKinds: Set<String>?) throws {
        let wasFirstRunning = try isSet(Counter.isFirstRunning)
        guard try begin(inputs, formerKinds: formerKinds), !wasFirstRunning,
            try searchRecords(.search, SearchInputs(law.catalogue))
        else { return }
        if try !records(.search).hasInputs(), try !records(.search).hasUnderived() { endFirstPass() }
    }

    private func endFirstPass() {
        for name in [Counter.isFirstRunning] + PassCounters(.search).all { apply.counters.set(name, 0) }
    }

    // MARK: Steps

    /// Does the next step before the judging of all records. Returns the tests that must be judged now.
    func step() throws -> [PendingRuleChecks.Key] {
        guard law.persons == .present, statements.sets == [.present] else {
            // The persons of a migrated store come first. Officials see the changes of both derivations as one list.
            apply.counters.set(Counter.notesChanges, 1)
            try apply.deferredTasks.put(off: .stale, on: 0)
            return []
        }
        let searches = SearchInputs(law.catalogue)
        if try isSet(Counter.isFirstRunning) {
            let tests = try derive(.search, searches) ? [] : judgeSearches()
            if let tests {
                try apply.deferredTasks.put(off: .stale, on: 0)
                return tests
            }
            endFirstPass()
        }
        guard try derive(.other, searches) else {
            try end()
            return []
        }
        // No such card is known, but a search entry that is known to be stale must not wait for the second pass.
        if try events.hasAny(of: searches.types) { apply.counters.set(Counter.isFirstRunning, 1) }
        try apply.deferredTasks.put(off: .stale, on: 0)
        return []
    }

    /// Does one step of the first three stages. Returns false if they have no work.
    private func derive(_ pass: DerivationPass, _ searches: SearchInputs) throws -> Bool {
        if try searchRecords(pass, searches) { return true }
        if let added = try events.search(for: records(pass), searchTypes: searches.types) {
            try list(added, in: pass)
            return true
        }
        return try deriveRecords(pass, searches) || deriveScopes(of: pass == .search ? searches.types : nil)
    }

    private func end() throws {
        if try isSet(Counter.notesChanges) {
            apply.counters.set(CentreCounters.rulesSince, Int64(apply.leaderMilliseconds))
        }
        for name in [Counter.isRunning, Counter.notesChanges, Counter.renewsSubjects] + PassCounters(.other).all {
            apply.counters.set(name, 0)
        }
        if try records(.other).hasAny(.judge) || apply.inheritedCards.isRunning() {
            try apply.deferredTasks.put(off: .staleFindings, on: 0)
        }
    }

    /// Counts records that were added to a pass.
    private func list(_ count: Int, in pass: DerivationPass, isJudged: Bool = true) throws {
        let name = PassCounters(pass).listed
        let work = pass == .search && isJudged ? 2 * count : count
        apply.counters.set(name, try apply.counters.value(name) + Int64(work))
    }

    private func searchRecords(_ pass: DerivationPass, _ searches: SearchInputs) throws -> Bool {
        let name = PassCounters(pass).position
        let position = try apply.counters.value(name)
        guard position > 0 else { return false }
        let (found, next) = try records(pass)
            .search(from: position - 1, in: Array(law.tables.values), searchKinds: searches.kinds)
        try list(found, in: pass)
        apply.counters.set(name, next.map { $0 + 1 } ?? 0)
        return true
    }

    // MARK: Records

    private func deriveRecords(_ pass: DerivationPass, _ searches: SearchInputs) throws -> Bool {
        let stale = try records(pass).take(
            records(pass).hasAny(.derive) ? .derive : .dependent, limit: Self.recordLimit)
        guard !stale.isEmpty else { return false }
        let work = RecordDerivation(apply: apply, renewsSubjects: try isSet(Counter.renewsSubjects))
        for record in stale {
            for other in try work.derive(record).sorted() {
                // No card of the second pass changes a search entry.
                let isFirst = try pass == .search && isCard(other, of: searches.kinds)
                let own: DerivationPass = isFirst ? .search : .other
                if try records(own).addDependent(other) { try list(1, in: own, isJudged: false) }
            }
        }
        try PassCounters(pass).note(done: stale.count, at: apply.leaderMilliseconds, in: &apply.counters)
        try apply.noteDerived(stale.map(\.anchor), isLast: try !records(pass).hasUnderived())
        return true
    }

    private func isCard(_ anchor: Int64, of kinds: Set<String>) throws -> Bool {
        try connection.holds("SELECT 1 FROM record WHERE at = ? AND kind IN \(kinds.sqlList)", anchor)
    }

    // MARK: Scopes

    /// - Parameter types: the registers to derive; nil for all.
    private func deriveScopes(of types: Set<String>?) throws -> Bool {
        guard try events.hasAny(of: types) else { return false }
        let changes = ChangedAccounts(connection: connection)
        if try !isSet(Counter.notesChanges) {
            if try changes.deleteSome() { return true }
            apply.counters.set(Counter.notesChanges, 1)
        }
        let scopes = try events.storeNext(of: types, limit: Self.scopeLimit)
        apply.largeCases = LargeCases()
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

    /// Returns those tests of the next search cards whose findings hold something or appear beside an entry. Returns
    /// nil if all cards of the first pass are judged.
    private func judgeSearches() throws -> [PendingRuleChecks.Key]? {
        let stale = try records(.search).take(.judge, limit: Self.recordLimit)
        guard !stale.isEmpty else { return nil }
        // Their tests can read registers that the second pass still changes.
        for record in stale { try records(.other).add(record.anchor, to: .judge) }
        try PassCounters(.search).note(done: stale.count, at: apply.leaderMilliseconds, in: &apply.counters)
        return tests(of: stale) { $0.isShownBeside || $0.holdsAnything }
    }

    /// Returns the tests of the next records, which rest on the new accounts.
    func judge() throws -> [PendingRuleChecks.Key] {
        // The end of the accounts stores this task again.
        guard try !isRunning() else { return [] }
        let stale = try records(.other).take(.judge, limit: Self.recordLimit)
        if stale.isEmpty { try apply.inheritedCards.end() }
        if try stale.count == Self.recordLimit || apply.inheritedCards.isRunning() {
            try apply.deferredTasks.put(off: .staleFindings, on: 0)
        }
        let editions = law.catalogue.editions
        let comparedTypes = Set(editions.flatMap(\.likeness.accounts))
        let compared = Set(
            editions.flatMap(\.accountTypes).filter { comparedTypes.contains($0.code) }.flatMap(\.rules).map(\.kind))
        for record in stale where record.kind.map(compared.contains) == true {
            try apply.likenessReview.noteAgain(record.anchor)
        }
        return tests(of: stale) { _ in true }
    }

    private func tests(
        of stale: [StaleRecords.Record], where isIncluded: (NationalTest) -> Bool
    ) -> [PendingRuleChecks.Key] {
        let tests = Dictionary(grouping: law.catalogue.editions.flatMap(\.nationalTests).filter(isIncluded), by: \.kind)
        return stale.flatMap { record in
            (record.kind.flatMap { tests[$0] } ?? []).map {
                PendingRuleChecks.Key(anchor: record.anchor, code: $0.code, path: $0.path)
            }
        }
    }
}

extension CentreApply {
    var inPlaceDerivation: InPlaceDerivation { InPlaceDerivation(apply: self) }
}
