package import Records
package import Roles
import Synchronization
package import Vault

/// Search index of a node. It maps document identities to documents, and search tokens to numbers (design, "Formats").
/// Commits do not wait for it, and it can be rebuilt from the blocks.
///
/// New rows are collected in memory. Full lots are sorted and written as runs, and runs are merged in short steps, up
/// to eight million documents each. The cost of a document therefore stays constant, while one large tree would need
/// more and more random writes. Lookups search memory and all runs, so they miss nothing.
///
/// Methods may be called from any thread. `insert` and lookups share a short lock on the rows in memory and the
/// list of runs; blocks are read outside the lock. One background thread calls `work`, which takes the lock only to
/// publish results.
///
/// Several rows can have one key: a card can arrive from another territory before it is registered here, and at the
/// centre a correction can arrive before its opening. The newest row counts, by its position in the order of the log.
/// The division of the rows into runs has no effect, because voters base decisions on the answers.
package final class NodeIndex: Sendable {
    let file: DatabaseFile
    /// Folder of a temporary index, used when the store is opened read-only.
    private let scratch: ScratchFolder?
    private let isReadOnly: Bool
    package let limits: IndexLimits
    /// Reason why the file was deleted at this opening, so that everything is indexed again. Nil if it was not.
    package let deletion: String?
    /// True if a release with other search terms was the last to add rows to the file before this opening.
    package let hasRowsOfEarlierRelease: Bool
    /// Makes the store's rows durable, if the store does not sync them itself. After a power loss the index file would
    /// otherwise contain documents that the store has lost.
    package var makeStoreDurable: (@Sendable () throws(StorageError) -> Void)? {
        get { storeSync.withLock { $0 }.call }
        set { storeSync.withLock { $0 = Callback(newValue) } }
    }
    private let storeSync = Mutex(Callback<(@Sendable () throws(StorageError) -> Void)?>(nil))
    /// Damage that was found since this opening. Each later lookup and each call of `work` throws it.
    private let damage = Mutex<StorageError?>(nil)
    let state: Mutex<State>
    let worker: Mutex<Worker>
    private let lacking = Atomic<EntryIndex>(0)

    /// Number of stored rows that are still to be added after a start. Lookups throw `.incompleteIndex` until it is 0.
    package var lacks: EntryIndex {
        get { lacking.load(ordering: .acquiring) }
        set { lacking.store(newValue, ordering: .releasing) }
    }

    struct State: Sendable {
        var lot = IndexMemtable()
        /// Full lots, oldest first.
        var waiting: [IndexMemtable] = []
        /// Position of the newest row (`IndexTable`).
        var newest: UInt64 = 0
        /// Complete runs of each table. Their order has no meaning.
        var runs: [[IndexRun]] = IndexTable.allCases.map { _ in [] }
        /// Card kinds by their number in the rows.
        var kinds: [String] = []
        var kindNumbers: [String: Int] = [:]
        /// Last entry of each author that the stored runs contain.
        var covered: [AuthorNumber: EntryIndex] = [:]
    }

    struct Worker: Sendable {
        var job: IndexJob?
        /// Merge, or deletion of merged runs, that continues when no full lot waits.
        var paused: IndexJob?
        var nextRun: Int64 = 1
        var slices = 0
    }

    /// Opens or creates the index. Deletes a file that is damaged or of another release, and notes the reason in
    /// `deletion`. The caller reads `indexedUpTo` and inserts what is missing.
    ///
    /// - Parameter isReadOnly: true to open the index read-only while no node uses it. If it is damaged or missing, a
    ///   temporary one is created elsewhere.
    package init(
        path: String, owner: FileOwner, isReadOnly: Bool = false, limits: IndexLimits = IndexLimits()
    ) throws(StorageError) {
        var deletion: String?
        var opened: DatabaseFile
        var contents: (state: State, worker: Worker)
        var scratch: ScratchFolder?
        do throws(StorageError) {
            guard !isReadOnly || SmallFile.exists(path) else { throw .damaged(file: path, what: "it is missing") }
            opened = try NodeIndex.open(path, owner: owner, isReadOnly: isReadOnly)
            do throws(StorageError) {
                contents = try IndexFile.load(opened)
            } catch {
                // A new file takes this path, and must not share the write-ahead log.
                try? opened.close()
                throw error
            }
        } catch {
            switch error {
            case .damaged, .newer:
                deletion = if case .damaged(_, let what) = error { what } else { "a newer release wrote it" }
                if isReadOnly {
                    scratch = try ScratchFolder()
                } else {
                    try SmallFile.remove([path, path + "-wal", path + "-shm"])
                }
                opened = try NodeIndex.open(scratch.map { $0.path + "/index" } ?? path, owner: owner, isReadOnly: false)
                contents = try IndexFile.load(opened)
            default:
                throw error
            }
        }
        let covered = contents.state.covered
        hasRowsOfEarlierRelease =
            covered.filter { $0.key < .firstMark }.values.reduce(0, &+) &* IndexFile.termsVersion != covered[
                .coveredSum] ?? 0
        self.scratch = scratch
        self.isReadOnly = isReadOnly
        self.limits = limits
        self.deletion = deletion
        file = opened
        state = Mutex(contents.state)
        worker = Mutex(contents.worker)
    }

    /// Writes the rows in memory and closes the file, so that the next start need not index them again.
    package func close() throws(StorageError) {
        do throws(StorageError) {
            try deletingDamage { () throws(StorageError) in
                if !isReadOnly { try writeStaged() }
                try checkFindings()
            }
        } catch {
            switch error {
            // The next start indexes these rows again.
            case .full: break
            case .deletedIndex:
                try? file.close()
                return
            default:
                try? file.close()
                throw error
            }
        }
        try file.close()
    }

    /// Writes the rows in memory as runs.
    func writeStaged() throws(StorageError) {
        state.withLock { state in
            guard !state.lot.isEmpty || !state.lot.covered.isEmpty else { return }
            state.waiting.append(state.lot)
            state.lot = IndexMemtable()
        }
        while state.withLock({ !$0.waiting.isEmpty }) { try work() }
    }

    /// Deletes all rows. Used if the index contains entries that the store lacks.
    package func clear() throws(StorageError) {
        try worker.withLock { worker throws(StorageError) in
            (worker.job, worker.paused) = (nil, nil)
            try deletingDamage { () throws(StorageError) in
                try file.transaction { connection in try IndexFile.clear(connection) }
            }
            state.withLock { state in
                let newest = state.newest
                state = State()
                state.newest = newest
            }
        }
    }

    /// True if the file was deleted because of damage. The node must restart, which builds a new index.
    package var isDeleted: Bool { damage.withLock { $0 != nil } }

    /// Runs `body`. If it finds damage, the file is deleted, and the next start makes a new one.
    func deletingDamage<Result>(_ body: () throws(StorageError) -> Result) throws(StorageError) -> Result {
        if let known = damage.withLock({ $0 }) { throw known }
        do throws(StorageError) {
            return try body()
        } catch {
            if case .failedSync = error { throw error }
            // Another thread has deleted the file meanwhile, which can cause any error here.
            if let known = damage.withLock({ $0 }) { throw known }
            guard !isReadOnly, let what = ownDamage(in: error) else { throw error }
            let found = StorageError.deletedIndex(file: file.path, what: what)
            damage.withLock { $0 = found }
            try NodeIndex.remove(path: file.path)
            throw found
        }
    }

    /// Describes the damage of this file that caused an error. Nil for other errors, such as damage of the store.
    private func ownDamage(in error: StorageError) -> String? {
        if case .damaged(_, let what)? = file.damage { return what }
        guard case .damaged(let path, let what) = error, file.path.hasSuffix(path) else { return nil }
        return what
    }

    /// Throws damage that another reader of the file has met, such as a backup or the background scan.
    private func checkFindings() throws(StorageError) {
        if !isReadOnly, let finding = file.damage { throw finding }
    }

    /// Does one slice of the background work, which takes a few milliseconds. Returns true while there is more to do.
    ///
    /// The background thread calls this until it returns false, and again after later inserts.
    @discardableResult
    package func work() throws(StorageError) -> Bool {
        try deletingDamage { () throws(StorageError) in
            try checkFindings()
            return try workOnce()
        }
    }

    /// Copies the whole index to a new file. Rows in memory are written as runs first.
    ///
    /// The copy contains no entry that the store lacks at the end of the call. It may lack entries that were inserted
    /// meanwhile.
    package func copy(
        to path: String, goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) {
        try SmallFile.remove([path, path + "-wal", path + "-shm", path + "-journal"])
        try writeStaged()
        try deletingDamage { () throws(StorageError) in try file.copy(to: path, goesOn: goesOn) }
    }

    /// Holds the index as it is now, so that a backup can read it without a copy. Returns nil if it lacks rows.
    ///
    /// - Parameter goesOn: as for `DatabaseFile.hold`.
    package func hold(goesOn: () throws(StorageError) -> Void = {}) throws(StorageError) -> PinnedDatabaseFile? {
        if lacks > 0 { return nil }
        try writeStaged()
        return try deletingDamage { () throws(StorageError) in try file.hold(goesOn: goesOn) }
    }

    /// Deletes an index. Used if it contains entries that the store no longer holds.
    package static func remove(path: String) throws(StorageError) {
        try SmallFile.remove([path, path + "-wal", path + "-shm"])
    }

    private static func open(
        _ path: String, owner: FileOwner, isReadOnly: Bool
    ) throws(StorageError) -> DatabaseFile {
        // Blocks are deleted after a merge has written the same rows again, so there is nothing to erase.
        try DatabaseFile(
            path: path, schema: IndexFile.schema, owner: owner, durability: .rebuildable,
            pageSize: IndexLimits.pageBytes, erasing: false, isReadOnly: isReadOnly, admits: IndexFile.check)
    }

    // MARK: Inserting

    /// Document with its search terms.
    package struct Document: Sendable {
        package var identity: RecordID
        package var known: KnownDocument
        package var terms: [Term]

        package init(identity: RecordID, known: KnownDocument, terms: [Term]) {
            self.identity = identity
            self.known = known
            self.terms = terms
        }
    }

    /// Search token and the number that it finds: a packed address or a subject.
    package struct Term: Hashable, Sendable {
        package var token: Token
        package var value: UInt64

        package init(token: Token, value: UInt64) {
            self.token = token
            self.value = value
        }
    }

    /// Adds committed documents and terms. Lookups find them as soon as the call returns. Adding them twice is
    /// harmless.
    ///
    /// - Parameters:
    ///   - upTo: last indexed entry of each author, including entries without documents. A restart indexes everything
    ///     after the last entry that reached the file.
    ///   - endsLot: true to write the rows in memory soon, however few they are. Much work can lead to few rows.
    package func insert(
        _ documents: [Document], terms: [Term] = [], upTo: [LogAddress], endsLot: Bool = false
    ) throws(StorageError) {
        let isBehind = state.withLock { state in
            for document in documents { state.insert(document) }
            for term in terms { state.lot[.terms].insert([term.token.high, term.token.low, term.value]) }
            for address in upTo { state.lot.covered[address.author] = address.index }
            if endsLot || state.lot.isFull(limits) {
                state.waiting.append(state.lot)
                state.lot = IndexMemtable()
            }
            return state.waiting.count > IndexLimits.waitingLots
        }
        // The background thread lags, so the caller does a part of its work. This bounds the memory.
        if isBehind {
            do {
                while state.withLock({ $0.waiting.count > IndexLimits.waitingLots }) { try work() }
            } catch .full {
                // The rows are in memory, and the caller's transaction is committed, so it must not receive this error.
                // The background thread continues when there is space. Until then the node accepts no documents.
            }
        }
    }

    /// Adds the entries of a territory's turn. Their terms find the opening of the record.
    ///
    /// - Parameter areLast: false for entries that are indexed late, after others of their log.
    package func insert(_ appended: [AppendedEntry], areLast: Bool = true) throws(StorageError) {
        guard let last = appended.last else { return }
        // Entries are read in their list, because a copy of one takes longer than this work.
        let documents = appended.indices.compactMap { place in
            appended[place].indexed.map { indexed in
                let opening = UInt64(indexed.document.opening.packed)
                return Document(
                    identity: indexed.identity, known: indexed.document,
                    terms: indexed.tokens.map { Term(token: $0, value: opening) })
            }
        }
        try insert(documents, upTo: areLast ? [last.at] : [])
    }

    /// True if full lots wait because the disk is full. Otherwise the thread that inserted them has written them.
    var awaitsSpace: Bool { state.withLock { $0.waiting.count > IndexLimits.waitingLots } }

    /// Returns every number that the tokens find; nil if the index is incomplete or a token has too many numbers.
    package func allValues(of tokens: [Token]) throws(StorageError) -> Set<Int64>? {
        guard lacks == 0 else { return nil }
        let found = try values(of: tokens)
        return found.contains { $0.count >= IndexLimits.values } ? nil : Set(found.joined().map { Int64(clamping: $0) })
    }

    /// Returns the last entry of an author that a restart need not index again.
    package func indexedUpTo(_ author: AuthorNumber) -> EntryIndex {
        state.withLock { $0.covered[author] ?? 0 }
    }

    /// Notes that the index contains all entries that a territory has received up to this position of its downlink.
    package func cover(downlink position: EntryIndex) throws(StorageError) {
        try insert([], upTo: [LogAddress(author: .downlink, index: position)])
    }

    /// Position of the downlink up to which the index is complete.
    package var downlink: EntryIndex { indexedUpTo(.downlink) }

    /// Returns true if the index contains entries after the last ones of a store.
    package func isAhead(of last: [AuthorNumber: EntryIndex]) -> Bool {
        state.withLock { state in
            state.covered.contains { author, index in
                (author < .firstMark || last[author] != nil) && index > last[author] ?? 0
            }
        }
    }
}
