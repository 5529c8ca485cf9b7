package import Accounts
package import Consensus
import Dispatch
package import Law
package import Records
package import Roles
package import Storage
package import StoreBase
import Synchronization
package import Vault
package import Wire

/// Store of the centre: everything that the applied Raft log results in, from archive to journal.
///
/// `apply` runs one transaction for some entries of the log and stores the applied index with them. Pure functions of
/// `Records`, `Accounts` and `Law` make every decision, so every voter stores the same rows. Reads see the last
/// committed transaction and never wait. The index is filled after the commit. If the process ends between the two, the
/// next start completes the index from the archive, or `completeIndex` does it beside the running node.
package final class CentreStore: Sendable {
    let file: DatabaseFile
    package let index: NodeIndex
    package let applying: ApplyCrashMarker
    package let cluster: [UInt8]
    let owner: FileOwner
    private let isReadOnly: Bool
    private let holder: CentreLawHolder
    /// Release and state of the store after the last committed transaction.
    private let storedUpgrade: Mutex<StoredUpgrade>
    let blind: BlindIndexKey
    let opening: any BlockDecryptor
    let recent = Mutex(RecentRecords())
    /// Empty while a transaction has the cache.
    private let largeCases = Mutex(LargeCases())
    /// Anchors of some records that this process could not open in full (`UnreadableRecords`).
    let seenUnread = Mutex<Set<Int64>>([])
    /// The first records of which a read could not decode an entry.
    let seenDamaged = Mutex<Set<Int64>>([])
    let names = Mutex(RecordNames())
    /// Table of likely pairs of records. After a failed transaction, the next one reads the table again.
    let likeness = LikenessCache()
    let columns = LiveFactColumns()
    let pendingNotes = DirtyFactQueue()
    /// Last applied index whose decisions `law` contains.
    let settledIndex = Atomic<UInt64>(0)
    let recordCount = RecordCount()
    let documentCount = DocumentCount()
    let openEntries = OpenEntryCounts()
    let watchMemory = WatchMemory()
    let possibleMatches: PossibleMatches
    private let revisions = Atomic<UInt64>(0)
    package let limitations = LimitationCache()
    package let conflictIndex = ConflictIndex()
    private let indexTrouble = Mutex<StorageError?>(nil)
    /// Damage that a check of a copy has found. A file without page checksums shows such damage to no reader.
    private let checkedDamage = Mutex<StorageError?>(nil)
    private let appliesDespiteDamage = Atomic(true)
    /// Last record whose names this process has folded again by the current rules.
    let refolded = Mutex<Int64?>(nil)
    /// Last sums over the derived tables, oldest first.
    private let lastSums = Mutex<[StateSum]>([])
    /// True if personal data of a record was destroyed. Most centres never did that, and need no lookup.
    let hasClosures = Mutex(false)
    /// Available between two transactions, when the law and the index have followed the last commit.
    private let idle = DispatchSemaphore(value: 1)
    /// Number of trials that wait for `idle`.
    private let waitingTrials = Atomic(0)
    /// Size of the page cache of the connection that writes; 0 before it is set.
    private let cacheMegabytes = Atomic(0)

    /// Opens or creates the store. A store of an older release is migrated, unless it is opened read-only.
    ///
    /// - Parameters:
    ///   - centre: name of the centre's first node, which is the first author.
    ///   - catalogue: editions that are compiled into the program.
    ///   - authorities: keys that may sign decisions of the nation.
    ///   - verified: note of the decisions whose signatures need no further check; nil to verify all.
    ///   - program: version of the program, for which saved results of comparing names are valid.
    ///   - isReadOnly: true for a command that only reads: no node has the store open, and the file stays unchanged.
    package init(
        path: String, owner: FileOwner, centre: String, catalogue: Catalogue,
        authorities: [SenderKey] = [], verified: VerifiedDecisions? = nil,
        blind: BlindIndexKey, opening: any BlockDecryptor, index: NodeIndex, program: String = "",
        isReadOnly: Bool = false
    ) throws(StorageError) {
        let file = try DatabaseFile(
            path: path, schema: CentreSchema.schema, owner: owner, durability: .durable,
            pageSize: CentreSchema.pageBytes,
            paced: true, isReadOnly: isReadOnly
        ) {
            // This check comes before the first change, so that the later program finds its file as it left it.
            _ = try StoredUpgrade.admitting($0)
        }
        self.file = file
        storedUpgrade = Mutex(try file.read(StoredUpgrade.admitting))
        self.index = index
        possibleMatches = PossibleMatches(program: program)
        applying = ApplyCrashMarker(besideStore: path)
        cluster = owner.cluster
        self.owner = owner
        self.isReadOnly = isReadOnly
        self.blind = blind
        self.opening = opening
        let base = NationLaw(catalogue: catalogue, cluster: owner.cluster, authorities: authorities)
        let law = try file.read { connection in
            CentreLaw(
                try Self.law(base, verified, connection), persons: try PersonLinkingState(readingFrom: connection))
        }
        holder = CentreLawHolder(law)
        opening.learn(law.catalogue)
        let named = try file.read { try RecordNames(readingFrom: $0) }
        names.withLock { $0 = named }
        let isAnyClosed = try file.read { connection in
            let select = try connection.statement("SELECT EXISTS(SELECT 1 FROM closed)")
            defer { select.reset() }
            return try select.next() && select.integer(0) != 0
        }
        hasClosures.withLock { $0 = isAnyClosed }
        try insertAuthor(named: centre)
        if isMigrated {
            try file.transaction { try Self.makeTables(of: law, withIndexes: !isReadOnly, in: $0) }
        } else if !isReadOnly {
            try migrate()
        }
        let lastApplied = try file.read { try Self.applied($0) }
        settledIndex.store(lastApplied.number, ordering: .releasing)
        try file.read(recordCount.load)
        documentCount.add(0, applied: lastApplied.number)
        try file.read(openEntries.reset)
        try file.read { try SavedTotals.load(into: self, $0) }
        try subjects.loadMatches()
        beginLikeness()
        let sum = try file.read { try RollingStateDigest.last($0) }
        lastSums.withLock { $0 = sum.map { [$0] } ?? [] }
        if !isReadOnly {
            index.makeStoreDurable = { () throws(StorageError) in try CentreStore.makeDurable(file) }
        }
        try fitCache()
        try CentreIndexRebuild(store: self).begin(isReadOnly: isReadOnly)
    }

    /// Seats the centre as the first author of a new store.
    private func insertAuthor(named name: String) throws(StorageError) {
        let genesis = LogChain.genesis(cluster: cluster, author: AuthorNumber.centre.number)
        try file.transaction { connection in
            try connection.statement(
                """
                INSERT OR IGNORE INTO author(number, role, territory, name, seat, last, digest)
                VALUES(?, 'centre', 'centre', ?, 1, 0, ?)
                """
            ).run(Int64(AuthorNumber.centre.number), name, genesis.digest.bytes)
        }
    }

    /// Creates the fact tables and columns that the store lacks.
    static func makeTables(of law: CentreLaw, withIndexes: Bool = true, in connection: Connection) throws {
        let tables = law.tables.sorted { $0.key < $1.key }.map(\.value)
        for table in tables { try table.make(in: connection) }
        guard withIndexes else { return }
        try ListIndexes.make(in: connection)
        for table in tables { try table.makeIndexes(in: connection) }
    }

    /// Runs the `StoreMigration` in one durable transaction. A store that is opened read-only changes only in memory.
    func migrate() throws(StorageError) {
        do throws(StorageError) {
            let (upgrade, law) = try file.transaction { try StoreMigration.run(on: self, $0) }
            holder.replace(with: law)
            storedUpgrade.withLock { $0 = upgrade }
        } catch {
            throw error.ofMigration
        }
    }

    /// Gives the connection that writes a cache for the pages that a transaction changes, and for the inner pages of
    /// accounts and links, which it reads at random places. Readers mostly scan, and keep a small one.
    private func fitCache() throws(StorageError) {
        let megabytes = 32 * min(4, 1 + Int(clamping: try SmallFile.length(file.path) >> 29))
        guard cacheMegabytes.exchange(megabytes, ordering: .relaxed) != megabytes else { return }
        try file.transaction(synced: false) { try $0.execute("PRAGMA cache_size=-\(megabytes * 1_000)") }
    }

    /// Adds what the index still lacks after a start (`NodeIndex.lacks`). Entries can be applied only afterwards,
    /// because decisions about them depend on the index.
    ///
    /// - Parameters:
    ///   - note: receives the number of rows that are left.
    ///   - goesOn: called several times a second. An error that it throws ends the work, and the next call continues.
    package func completeIndex(
        _ note: @escaping IndexingReport.Note, goesOn: @escaping () throws(StorageError) -> Void = {}
    ) throws(StorageError) {
        guard index.lacks > 0 else { return }
        try CentreIndexRebuild(store: self, note: note, goesOn: goesOn).run()
        watch.resume()
    }

    /// Syncs everything that was applied so far. Applying is not synced by itself, because the Raft log can repeat it.
    static func makeDurable(_ file: DatabaseFile) throws(StorageError) {
        // After a start, the file does not know the mark of its last transaction.
        let applied = try file.read { try Self.applied($0) }
        // SQLite syncs only a transaction that has changed a page. A value that is replaced by itself changes none.
        try file.transaction(mark: applied.number) { connection in
            try connection.execute("UPDATE applied SET stamp = stamp + 1")
            try connection.execute("UPDATE applied SET stamp = stamp - 1")
        }
    }

    /// First damage of the file that this process has met, even if the reader dropped the error.
    package var damage: StorageError? { file.damage ?? checkedDamage.withLock { $0 } }

    package func noteDamage(_ finding: String) {
        checkedDamage.withLock { $0 = $0 ?? .damaged(file: file.path, what: finding) }
    }

    /// - Parameter stops: true if other members have a copy. Any `damage` then ends applying, also if another reader
    ///   has met it, so that no result of this store can differ from theirs.
    package func stopApplyingAtDamage(_ stops: Bool) { appliesDespiteDamage.store(!stops, ordering: .relaxed) }

    private var damageThatStopsApplying: StorageError? { appliesDespiteDamage.load(ordering: .relaxed) ? nil : damage }

    var upgradeRow: StoredUpgrade { storedUpgrade.withLock { $0 } }
    /// State of the store in the upgrade to this release.
    package var upgrade: UpgradeState { upgradeRow.state }
    /// Release of the last applied upgrade entry: the former one until this release's entry is applied.
    package var groupLevel: Level { upgradeRow.groupLevel }
    /// False for a store of an older release that is opened read-only. Its derived rows follow other rules.
    package var isMigrated: Bool { upgradeRow.isMigrated }

    /// Makes this store the one that counts, because a recovery continues from it. A store that is behind becomes
    /// current. A pending store becomes current with the next upgrade entry. The change is durable.
    package func adoptOwnState() throws(StorageError) {
        idle.wait()
        defer { idle.signal() }
        if let adopted = try StoredUpgrade.adopt(file) { storedUpgrade.withLock { $0 = adopted } }
    }

    /// Last sums over the derived tables (`RollingStateDigest`), which other voters compare with their own. A store
    /// that is not current has none, because it may differ from the others without a fault.
    package var sums: [StateSum] {
        let sums = lastSums.withLock { $0 }
        return upgrade == .current ? sums : []
    }

    /// Number that grows after each transaction that has changed the day, or more than the audit log.
    package var revision: UInt64 { revisions.load(ordering: .acquiring) }

    /// Law after the last committed transaction.
    package var lawInForce: LawInForce { holder.inForce }
    package var catalogue: Catalogue { lawInForce.catalogue }
    var law: CentreLaw { holder.current }
    var tables: [String: FactTable] { law.tables }
    var rules: AccountRules { law.rules }

    package func close() throws(StorageError) {
        // A file that was closed in order is durable.
        index.makeStoreDurable = nil
        // Without the file, the next start counts again.
        if !isReadOnly { try? file.read { try SavedTotals.save(of: self, $0) } }
        if !isReadOnly { try? subjects.saveMatches() }
        defer { watch.release() }
        try file.close()
        // Tasks can hold a closed store while the one that replaces it loads its own columns.
        columns.release()
    }

    /// True if the write-ahead log needs `startCheckpoint` although the applier has work
    /// (`DatabaseFile.needsCheckpoint`).
    package var needsCheckpoint: Bool { file.needsCheckpoint }

    /// Starts a checkpoint of a long write-ahead log on another thread. Also throws an error of the index since the
    /// last call.
    package func startCheckpoint() throws(StorageError) {
        try throwIndexTrouble()
        try file.startCheckpoint()
        try fitCache()
    }

    /// True if a trial or another thread waits for the end of the open transaction.
    package var isAwaited: Bool { waitingTrials.load(ordering: .relaxed) > 0 || file.isTurnAwaited }
    /// As `DatabaseFile.isRestartDue`.
    package var isRestartDue: Bool { file.isRestartDue }
    /// As `DatabaseFile.waitForLateCheckpoint`.
    package func waitForLateCheckpoint() { file.waitForLateCheckpoint() }

    /// True if the write-ahead log holds pages for a checkpoint.
    package var canCheckpoint: Bool { file.canCheckpoint }

    /// Moves the write-ahead log into the file as far as readers allow. Called while the applier is idle.
    package func checkpoint() throws(StorageError) {
        try throwIndexTrouble()
        try file.checkpoint()
    }

    private func throwIndexTrouble() throws(StorageError) {
        let trouble = indexTrouble.withLock { held in
            defer { held = nil }
            return held
        }
        if let trouble { throw trouble }
    }

    /// Returns a preparer that knows the salts of all starts so far.
    package func preparer() throws(StorageError) -> CentrePreparer {
        let salts = try file.read { try AuthorSalts.all($0) }
        return CentrePreparer(law: law, holder: holder, blind: blind, opening: opening, salts: salts)
    }

    /// Returns a preparer that knows these salts. A preparer that only merges stored records needs none.
    func preparer(salts: AuthorSalts) -> CentrePreparer {
        var preparer = CentrePreparer(law: law, blind: blind, opening: opening, salts: salts)
        preparer.names = names.withLock { $0 }
        return preparer
    }

    /// Merges the documents of a stored record.
    func describe(_ record: CentreReading.Record) -> DescribedRecord? {
        preparer(salts: AuthorSalts()).describe(record)
    }

    // MARK: Parts

    // Each part answers queries about one subject matter from the last committed transaction.

    package var accounts: CentreAccounts { CentreAccounts(store: self, law: law) }
    package var check: CentreCheck { CentreCheck(store: self) }
    package var doubts: IntakeWarningList { IntakeWarningList(store: self) }
    package var duties: ReportingObligations { ReportingObligations(file: file, law: law) }
    package var erasures: CentreErasures { CentreErasures(store: self) }
    package var facts: CentreFacts { CentreFacts(store: self) }
    package var findings: CentreFindingList { CentreFindingList(file: file, law: law) }
    package var journal: CentreAuditLog { CentreAuditLog(store: self) }
    package var outbox: CentreOutbox { CentreOutbox(store: self) }
    package var personalData: CentrePersonalData { CentrePersonalData(store: self) }
    package var proceedings: CentreProceedings { CentreProceedings(store: self) }
    package var punctuality: PunctualityCounts { PunctualityCounts(store: self, law: law) }
    package var records: CentreRecords { CentreRecords(store: self) }
    package var refolding: WarningTermBackfill { WarningTermBackfill(store: self) }
    package var seating: CentreSeating { CentreSeating(file: file) }
    package var subjects: CentreSubjects { CentreSubjects(store: self) }
    package var texts: CentreTexts { CentreTexts(store: self) }
    package var tokens: CentreTokens { CentreTokens(file: file) }
    package var unread: UnreadableRecords { UnreadableRecords(store: self) }
    package var watch: CentreWatch { CentreWatch(store: self) }

    /// Returns counts of what waits for a decision.
    ///
    /// - Parameters:
    ///   - limit: number of cases at which a count ends.
    ///   - blocked: subjects whose cases are left out.
    package func waiting(upTo limit: Int, except blocked: Set<SubjectNumber> = []) -> PendingDecisionCounts {
        PendingDecisionCounts(store: self, limit: limit, blocked: blocked)
    }

    package var tree: CentreMerkleTree { CentreMerkleTree(store: self) }

    // MARK: What the role needs

    /// Reads the state with which `Roles.Centre` starts.
    ///
    /// - Parameter opening: entry that this process appends first when it becomes leader.
    package func load(
        _ log: RaftStore, replica: ReplicaID, limits: ReplicaLimits, opening: ControlEntry,
        logStep: Int = CentreTurnLimits.logBytes
    ) throws(StorageError) -> CentreStart {
        let size = try SmallFile.length(file.path)
        return try file.read { connection in
            let applied = try Self.applied(connection)
            let stamp = try connection.statement("SELECT stamp FROM applied WHERE id = 1")
            _ = try stamp.next()
            defer { stamp.reset() }
            var start = CentreStart(
                cluster: cluster, replica: replica, limits: limits,
                stored: log.stored(applied: applied),
                seats: log.completed(try CentreSeats(connection: connection).all()),
                counters: try CentreCounters(connection: connection).ownSeries(),
                stamp: Stamp(bits: UInt64(bitPattern: stamp.integer(0))), opening: opening,
                nextDue: try PendingRuleChecks.nextDue(connection),
                log: CentreStart.Log(step: logStep, steps: log.stretches(of: logStep, applied: applied), store: size))
            start.upgrade = upgrade
            start.rejections = try RejectedBatches(connection: connection).rejections(in: log, applied: applied)
            start.hasIndex = index.lacks == 0
            return start
        }
    }

    /// Content of one committed Raft entry that the store applies.
    package enum Application: Sendable {
        /// No-op or change of membership.
        case nothing(LogPosition)
        case proposal(LogPosition, PreparedBatch)

        /// True for acts of the centre whose caller waits until they are applied. An audited read was already answered
        /// at commit.
        package var isAwaited: Bool {
            guard case .proposal(_, let batch) = self, case .own(let entries) = batch.content else { return false }
            return !entries.allSatisfy(\.isAuditedRead)
        }

        /// True if the entry can change more than the audit log.
        var isRevising: Bool {
            guard case .proposal(_, let batch) = self else { return false }
            guard case .own(let entries) = batch.content else { return true }
            return entries.isEmpty || isAwaited
        }

        package var mark: LogPosition {
            switch self {
            case .nothing(let mark), .proposal(let mark, _): mark
            }
        }
    }

    /// Applies entries in one transaction. If the disk is full, it throws `.full` and stores nothing; fatal errors pass
    /// through. The commit is not synced, because the Raft log can repeat it.
    ///
    /// - Parameter more: called in the open transaction after the last entry. Returns a further one, or nil to commit.
    package func apply(
        _ entries: [Application], more: () throws(StorageError) -> Application? = { nil }
    ) throws(StorageError) -> CentreApplied {
        // Otherwise the index would note these entries as its last ones, and never get the missing rows.
        if index.lacks > 0 { throw .incompleteIndex(lacks: index.lacks) }
        idle.wait()
        defer { idle.signal() }
        var isRevising = entries.contains(where: \.isRevising)
        var changes = WatchChanges()
        defer { if !changes.isEmpty { WatchUpdate(store: self).endCommit() } }
        var (applied, indexing, law) = try transact(entries, noting: &changes) { () throws(StorageError) in
            let next = try more()
            if next?.isRevising == true { isRevising = true }
            return next
        }
        applied.durable = LogIndex(file.durableMark)
        if let law { holder.replace(with: law) }
        if let last = applied.entries.last { settledIndex.store(last.mark.index.number, ordering: .releasing) }
        do {
            try index.insert(
                indexing.documents, terms: indexing.terms, upTo: indexing.upToAddresses, endsLot: indexing.endsLot)
            try index.delete(indexing.deleted)
        } catch {
            // The entries are applied, and the index holds the new rows in memory. Only the move into the index file
            // failed, and it is tried again. An error thrown here would tell the caller that the transaction was
            // undone.
            indexTrouble.withLock { $0 = error }
        }
        if isRevising || !changes.isEmpty { revisions.add(1, ordering: .releasing) }
        updateWatchList(after: changes)
        return applied
    }

    /// Passes the changes of a commit to the possible matches and the watch list, which read the new law and index.
    private func updateWatchList(after changes: WatchChanges) {
        let index = settledIndex.load(ordering: .relaxed)
        if changes.isEverything { possibleMatches.noteEverything(applied: index) }
        let matched = possibleMatches.note(subjects: changes.subjects, applied: index)
        // The entries are applied. After an error, checks wait for the load, and get its error if that fails, too.
        if !changes.isEmpty { try? WatchUpdate(store: self).follow(changes, matched: matched) }
        watch.resume()
    }

    /// Runs `body` in a transaction after the last applied entry, and undoes the transaction.
    func undoing(_ body: (CentreApply) throws -> Void) throws(StorageError) {
        if index.lacks > 0 { throw .incompleteIndex(lacks: index.lacks) }
        waitingTrials.add(1, ordering: .relaxed)
        idle.wait()
        waitingTrials.subtract(1, ordering: .relaxed)
        defer { idle.signal() }
        // `recent` must keep no record of the undone transaction.
        let before = recent.withLock { $0 }
        defer { recent.withLock { $0 = before } }
        try file.transaction(synced: false) { connection in
            try connection.execute("SAVEPOINT trial")
            try body(try CentreApply(store: self, connection: connection, isTrial: true))
            connection.endReads()
            try connection.execute("ROLLBACK TO trial")
        }
    }

    /// - Parameter changes: receives the changes for the watch list before the commit. Unless they are empty, the
    ///   caller must then call `WatchUpdate.endCommit`, also after an error.
    private func transact(
        _ entries: [Application], noting changes: inout WatchChanges, _ more: () throws(StorageError) -> Application?
    ) throws(StorageError) -> (CentreApplied, CentreIndexing, CentreLaw?) {
        defer { conflictIndex.endTransaction() }
        do {
            var last: UInt64?
            var (recordChange, documents): (Int64, Int64) = (0, 0)
            var entryChanges: OpenEntryCounts.Tally?
            var upgrade = upgradeRow
            var cases = LargeCases()
            let (applied, indexing, names, table, law, sums) = try file.transaction(synced: false, mark: last) {
                connection in
                let work = try CentreApply(store: self, connection: connection)
                work.largeCases = largeCases.withLock { held in
                    defer { held = LargeCases() }
                    return held
                }
                let applied = try work.perform(entries) { try more() }
                cases = work.largeCases
                if let damage = damageThatStopsApplying { throw damage }
                last = applied.entries.last?.mark.index.number
                (recordChange, documents) = (work.recordChange, work.confirmedDocuments)
                entryChanges = work.factNotes.isEverything ? nil : work.entryChanges
                upgrade = work.upgrade
                changes = work.watchChanges
                changes.isEverything = work.factNotes.isEverything
                if !changes.isEmpty { WatchUpdate(store: self).beginCommit(of: changes) }
                return (applied, work.indexing, work.preparer.names, work.likeness.table, work.changedLaw, work.sums)
            }
            largeCases.withLock { $0 = cases }
            storedUpgrade.withLock { $0 = upgrade }
            recordCount.add(recordChange, applied: last)
            documentCount.add(documents, applied: last)
            openEntries.add(entryChanges, applied: last)
            lastSums.withLock { $0 = Array(($0 + sums).suffix(StateComparison.sent)) }
            self.names.withLock { $0 = names }
            if let table { likeness.keep(table) }
            return (applied, indexing, law)
        } catch {
            // `recent` may hold records of the undone transaction.
            recent.withLock { $0.forget() }
            // A failure that follows from damage must not count against the entry.
            if case .cannotApply = error, let damage = damageThatStopsApplying { throw damage }
            throw error
        }
    }
}
