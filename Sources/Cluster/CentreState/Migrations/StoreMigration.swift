import Consensus
import Law
import Records
import Storage
import StoreBase
import Wire

/// Brings a store of an older release, or a new store, to the form of this release.
///
/// Opening the store runs all steps in one transaction. They must be a function of the store alone, because
/// stores that were migrated at the same index count as identical. So no step reads the clock, the keyring or the
/// search index. Work for each card belongs in a `DeferredWork` task, because the centre is down meanwhile.
struct StoreMigration: ApplyComponent {
    let apply: CentreApply
    /// Release whose rules have written the rows. An older program can have held the store below its own release.
    private let former: Level

    private struct Step {
        /// First release whose stores do not need the step.
        var level: UInt32
        /// True if the release finds persons by other keys. No check can then say "Not wanted" until all cards are
        /// derived again.
        var changesNameKeys = false
        var run: () throws -> Void
    }

    /// Append a step for each release that needs one. Never edit or remove a step that was released.
    private var steps: [Step] {
        [
            Step(level: 3, run: beginTree),
            Step(level: 4, run: beginPersons),
            Step(level: 4, run: apply.downlinkPacking.begin),
            Step(level: 5) { try FactTable.rename(law.tables, in: connection) },
            Step(level: 5) { try EventOrder.sortByScope(in: connection) },
            Step(level: 5, run: apply.pastRows.begin),
            Step(level: 5, changesNameKeys: true, run: repairDestroyedPersons),
            Step(level: 6, run: AuditIndex(apply: apply).begin),
            Step(level: 6, run: RecordTermIndex(apply: apply).begin),
            Step(level: 6, run: AccountTerritoryIndex(apply: apply).begin),
            Step(level: 6, run: apply.feedChanges.restart),
            Step(level: 7, run: apply.judge.beginValidatingCorrected),
            Step(level: 7, run: RestrictionPropagation(apply: apply).forgetAllAbsentPersons),
            Step(level: 8) { try FactTable.dropIndexesOfDates(in: connection) },
            Step(level: 8, run: apply.inheritedCards.begin),
            Step(level: 8, run: apply.forgetEndedChanges),
            // Subjects get narrow keys of names, digits of papers and keys of birth dates.
            Step(level: 8, changesNameKeys: true) {},
        ]
    }

    /// Runs the pending steps, creates the tables of the law, and marks every card stale.
    ///
    /// - Returns: the stored state, and the law after the steps.
    static func run(on store: CentreStore, _ connection: Connection) throws -> (StoredUpgrade, CentreLaw) {
        let before = try StoredUpgrade(readingFrom: connection)
        let former = try before?.level ?? CentreStore.level(connection)
        let apply = try CentreApply(store: store, connection: connection)
        var upgrade = StoredUpgrade.ofNewStore
        if try before != nil || !isNew(connection) {
            let applied = try CentreStore.applied(connection)
            upgrade = StoredUpgrade(migratedAt: applied, from: former, before)
        }
        try apply.extendLastEntry {
            let migration = StoreMigration(apply: apply, former: former)
            try migration.runSteps()
            // The rows of the feed can differ at the same position, so earlier stamps and saved columns are invalid.
            if upgrade.state != .current { apply.counters.set(FeedChanges.oldest, Int64(apply.index.next.number)) }
        }
        try upgrade.save(in: connection)
        return (upgrade, apply.law)
    }

    /// True if no Raft log has begun beside the store (`RaftLogBootstrap`). An old store can have an applied index of 0
    /// and a log with entries.
    private static func isNew(_ connection: Connection) throws -> Bool {
        try CentreStore.applied(connection) == 0
            && connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'raft_log'")
    }

    private func runSteps() throws {
        let pending = steps.filter { $0.level > former.number }
        // Otherwise `PersonDerivation` finds all persons by the present keys.
        let hasPersons = law.persons != .former
        for step in pending { try step.run() }
        try CentreStore.makeTables(of: law, in: connection)
        try apply.derivation.resume(isOfFormerPersons: former.number < 4)
        try apply.inPlaceDerivation.beginAll(changesNameKeys: hasPersons && pending.contains(where: \.changesNameKeys))
    }

    private func beginTree() throws {
        try apply.tree.begin(with: Array(apply.authors.values))
        apply.noteFirstLeaf()
    }

    private func beginPersons() throws {
        if law.persons == .former { try apply.personDerivation.begin() }
    }

    private func repairDestroyedPersons() throws {
        if former.number == 4, law.persons == .present { try DestroyedSubjectRepair(apply: apply).join() }
        for matter in law.nation.personal.destroyed { try apply.fingerprints.note(matter) }
    }
}

extension StorageError {
    /// Adds the next step to an error that has undone a migration. Most errors name their own remedy.
    var ofMigration: StorageError {
        guard case .failed(let file, let code, let message, let cause) = self else { return self }
        let sentence = """
            the migration to release \(Level.newest.number) failed and was undone. The next start repeats it. If it \
            fails again, restore the backup with the former release. The cause: \(message)
            """
        return .failed(file: file, code: code, message: sentence, cause: cause)
    }
}
