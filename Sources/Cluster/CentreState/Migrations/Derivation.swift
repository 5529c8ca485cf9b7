import Accounts
import Law
import Records
import Storage
import StoreBase
import Wire

/// Derives everything again that follows from the stored cards, for a store of a release before 4. It also finishes the
/// derivation that release 4 has left in a store. All other changes of the rules need only an `InPlaceDerivation`.
///
/// The new rows go into a second set of tables, while the first one answers. Cards that arrive meanwhile are written
/// into both. The entry that ends the derivation replaces the first set, and later ones judge all cards again.
///
/// The work is done with the leader's empty proposals (`DeferredTasks`), so all voters store equal rows.
struct Derivation: ApplyComponent {
    let apply: CentreApply

    /// Records that one step reads. Many of them delay the registrations behind the proposal.
    static let recordLimit = 100
    /// Replaced rows that one step deletes.
    private static let replacedLimit = 10_000
    /// Path of the tasks for a store of a release before 4.
    static let ofLevel = "level"

    private var tasks: DeferredTasks { apply.deferredTasks }

    /// Begins, continues or abandons the derivation after the steps of a migration. The `InPlaceDerivation` that
    /// follows reaches the records that an earlier release has written into the second set.
    ///
    /// - Parameter isOfFormerPersons: true for a store of a release before 4.
    func resume(isOfFormerPersons: Bool) throws {
        if try isOfFormerPersons || law.persons != .present && !tasks.waits(.records) { return try begin() }
        guard statements.sets.contains(.next) else { return }
        // Nothing answers until the second set does.
        guard law.persons == .present else { return try apply.decisions.makeTables() }
        _ = try tasks.forget(.records)
        try ShadowTables(connection: connection).abandon()
        statements.sets = [.present]
        try tasks.put(off: .replaced, on: 0)
    }

    /// Begins with the first record. A derivation that has not ended begins again, but not that of the persons.
    private func begin() throws {
        for work in [DeferredWork.records, .findings] { _ = try tasks.forget(work) }
        try ChangedAccounts(connection: connection).deleteAll()
        if try !records(from: 0).isEmpty, try !apply.personDerivation.isRunning() { try beginAccounts(Self.ofLevel) }
    }

    /// Begins to derive accounts and facts into the next set of tables. The persons of all records are known.
    func beginAccounts(_ path: String) throws {
        try ShadowTables(connection: connection).make(
            for: ["account_event", "account"] + law.tables.values.map(\.name).sorted(),
            keeping: law.persons == .deriving ? PersonDerivation.tables : [])
        statements.sets = try apply.writtenSets()
        try tasks.put(off: .records, on: 0, path)
    }

    /// Derives the next records.
    func derive(from first: Int64, _ path: String) throws {
        let records = try records(from: first)
        statements.sets = [.next]
        for record in records { try derive(record.anchor) }
        statements.sets = try apply.writtenSets()
        try apply.noteDerived(records.map(\.anchor), isLast: records.count < Self.recordLimit)
        if records.count == Self.recordLimit, let last = records.last {
            try tasks.put(off: .records, on: last.anchor + 1, path)
        } else {
            try replaceTables()
            try tasks.put(off: .findings, on: 0, path)
        }
    }

    /// Derives facts, accounts and the proceeding of a record again.
    private func derive(_ anchor: Int64) throws {
        guard let (stored, record) = try apply.accounts.deriveAgain(anchor, isRaised: true) else { return }
        try findSubjectsAgain(of: record, anchor)
        if let table = law.tables[record.kind.code] {
            try FactRows(apply: apply).write(
                record, anchor: anchor, to: table,
                territory: apply.countedRegion(of: record, openedBy: stored.territory),
                subjects: try apply.subjects(of: anchor), isNew: false)
        }
        try apply.indexing.learnNew(record.keys, leadTo: UInt64(anchor))
        // The cards before this one were derived when the index did not have its new keys yet.
        try apply.accounts.deriveCaused(by: record, anchor: anchor, previous: nil, subjects: [], areKeysNew: true)
        try apply.placing.noteNumbers(in: record)
        try apply.proceedings.update(after: record, previous: nil, anchor: anchor)
    }

    /// Finds the subjects of a record again, because an edition can change the fields that tell who somebody is.
    private func findSubjectsAgain(of record: DescribedRecord, _ anchor: Int64) throws {
        let linker = apply.personLinker
        let former = try apply.slots(of: anchor, in: linker.set)
        let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: nil)
        guard try linker.link(record, previous: record, by: cause) != former else { return }
        let written = statements.sets
        statements.sets = try apply.writtenSets()
        defer { statements.sets = written }
        try apply.accounts.deriveAgain(anchor)
    }

    private func replaceTables() throws {
        try ShadowTables(connection: connection).replacePresent()
        apply.largeCases = LargeCases()
        try apply.pastRows.restart()
        apply.factNotes.noteEverything()
        try apply.feedChanges.restart()
        if law.persons == .deriving { try apply.personDerivation.end() }
        apply.counters.set(CentreCounters.rulesSince, Int64(apply.leaderMilliseconds))
        statements.sets = [.present]
        statements.forgetFacts()
        apply.likeness.table = try store.likenessTable(
            connection, rules: law.edition(decidingOn: apply.today).likeness, preparer: apply.preparer)
        try tasks.put(off: .replaced, on: 0)
    }

    /// Deletes some rows of the replaced tables.
    func deleteReplaced() throws {
        let isMore = try ShadowTables(connection: connection).deleteReplaced(rows: Self.replacedLimit)
        if isMore { try tasks.put(off: .replaced, on: 0) }
    }

    /// Returns the tests of the next records, which rest on the new accounts.
    func judge(from first: Int64, _ path: String) throws -> [PendingRuleChecks.Key] {
        let records = try records(from: first)
        if records.count == Self.recordLimit, let last = records.last {
            try tasks.put(off: .findings, on: last.anchor + 1, path)
        }
        for record in records where law.rules.kinds[record.kind] != nil {
            try apply.likenessReview.noteAgain(record.anchor)
        }
        return try tests(of: records, path)
    }

    private func tests(of records: [(anchor: Int64, kind: String)], _ path: String) throws -> [PendingRuleChecks.Key] {
        guard let first = records.first, let last = records.last else { return [] }
        try IdentityConflicts(apply: apply, set: .present).compareFindings(from: first.anchor, to: last.anchor)
        if path == Self.ofLevel { try apply.placing.reportMixed(from: first.anchor, to: last.anchor) }
        let tests = Dictionary(grouping: law.catalogue.editions.flatMap(\.nationalTests), by: \.kind)
        return records.flatMap { record in
            (tests[record.kind] ?? []).map {
                PendingRuleChecks.Key(anchor: record.anchor, code: $0.code, path: $0.path)
            }
        }
    }

    func records(from first: Int64) throws -> [(anchor: Int64, kind: String)] {
        return try connection.rows(
            "SELECT at, kind FROM record WHERE at >= ? ORDER BY at LIMIT ?", first, Self.recordLimit
        ) { ($0.integer(0), $0.text(1)) }
    }
}
