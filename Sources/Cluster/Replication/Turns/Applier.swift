import CentreState
import Consensus
import Dispatch
import Logging
import NodeBase
import Records
import Roles
import Storage
import Synchronization
import Wire

/// Applies committed entries to the centre's store, in log order, on a separate thread. A backlog therefore delays no
/// commit, and the store delays no turn.
///
/// A transaction takes entries while it is open (`TransactionSpan`), and reports each batch, so that the role proposes
/// the next. The transactions are not synced, because the log can repeat them. Memory holds a limited number of waiting
/// entries; the applier reads the others from the log again.
///
/// Decisions depend on the search index. If a start finds that much of it is missing, the applier first completes it.
final class Applier: Sendable {
    enum Report: Sendable {
        case progress(ApplyProgress)
        /// Result of a committed transaction.
        case applied(CentreApplied)
        /// After a failure of a transaction, nothing is applied before `resume`.
        case failure(StorageError)
        /// The applier waits before this batch until its rejection is committed.
        case failedBatch(BatchRejection)
    }

    typealias Listener = @Sendable (Report) -> Void

    fileprivate struct State {
        var waiting: [Replica.CommittedRange] = []
        /// Bytes of the entries in `waiting`.
        var held = 0
        /// Lowest index for which a read waits.
        var awaitedIndex: LogIndex?
        /// Called when the search index is complete. Nil if it is already.
        var whenIndexed: (@Sendable () -> Void)?
        var isRunning = false
        /// True after a failure, such as a full disk, until `resume`.
        var isPaused = false
        var isClosed = false
        var idleness = Idleness()
        var rejections = RejectionLog()
        var failedBatch: LogIndex?
    }

    private let store: CentreStore
    private let log: RaftStore
    private let lane: PreparationLane
    private let logger: Logger
    /// Derives and stores the keys of an author that was just seated, before any entry of the author is read. The
    /// effect is durable when the call returns.
    private let plant: @Sendable (AuthorNumber) throws(StorageError) -> Void
    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "esep.centre.apply", qos: BackgroundPriority.priority)

    init(
        store: CentreStore, log: RaftStore, lane: PreparationLane, logger: Logger,
        plant: @escaping @Sendable (AuthorNumber) throws(StorageError) -> Void
    ) {
        self.store = store
        self.log = log
        self.lane = lane
        self.logger = logger
        self.plant = plant
        store.applying.open()
        // An unreadable entry is reported when the applier reaches it.
        guard let fatal = try? store.fatalEntry(in: log) else { return }
        logger.log(
            level: fatal.isRepeated ? .error : .notice,
            """
            the last run ended while it applied entry \(fatal.index) of the Raft log (\(fatal.what)). The node tries \
            it again. If all voters keep ending here: `esep centre recover apply --leave-out \(fatal.index)`
            """, metadata: ["runs": "\(fatal.ends)"])
    }

    /// Completes the search index, if rows are missing since the start, and then calls `whenIndexed`. Also starts
    /// to load the watch list.
    func completeIndex(listener: @escaping Listener, _ whenIndexed: @escaping @Sendable () -> Void) {
        store.watch.start()
        guard store.index.lacks > 0 else { return whenIndexed() }
        let mustStart = state.withLock { state in
            state.whenIndexed = whenIndexed
            return state.startRunning()
        }
        if mustStart { queue.async { [self] in run(listener) } }
    }

    /// - Parameter awaited: least index for which a read waits.
    func apply(
        _ applications: [Replica.CommittedRange], awaited: LogIndex?, rejections: RejectionLog,
        listener: @escaping Listener
    ) {
        let mustStart = state.withLock { state in
            (state.awaitedIndex, state.rejections) = (awaited, rejections)
            for application in applications { state.add(application) }
            return state.startRunning()
        }
        if mustStart { queue.async { [self] in run(listener) } }
    }

    /// Continues after a failure, once the disk has space.
    func resume(listener: @escaping Listener) {
        let mustStart = state.withLock { state in
            state.isPaused = false
            return state.startRunning()
        }
        if mustStart { queue.async { [self] in run(listener) } }
    }

    /// Runs a checkpoint of the store if nothing was applied for a while.
    func checkpointIfIdle(listener: @escaping Listener) {
        guard state.withLock({ !$0.isRunning && !$0.isClosed && $0.idleness.isLong }), store.canCheckpoint else {
            return
        }
        queue.async { [self] in runCheckpoint(listener) { () throws(StorageError) in try store.checkpoint() } }
    }

    /// Returns true once for every 3 seconds in which the applier has worked without a result.
    func consumeStallSignal() -> Bool {
        state.withLock { state in
            guard state.isRunning, state.idleness.length >= .seconds(3) else { return false }
            state.idleness = Idleness()
            return true
        }
    }

    /// Returns when all entries that wait now are applied. While the index lacks rows, that could take hours. Then the
    /// next start applies them.
    func finish() {
        if store.index.lacks == 0 { queue.sync {} }
    }

    /// Returns when the current transaction has ended. The next start applies the waiting entries.
    func close() {
        state.withLock { $0.isClosed = true }
        queue.sync {}
    }

    private func run(_ listener: Listener) {
        do throws(StorageError) {
            try store.completeIndex({ [logger] in logger.note(rowsToIndex: $0) }) { [self] () throws(StorageError) in
                try checkOpen()
            }
            state.withLock { $0.whenIndexed.take() }?()
        } catch {
            return pause(after: error, listener)
        }
        var reported = ContinuousClock.now
        while state.withLock({ $0.hasWork() }) {
            var open = OpenTransaction(reported: reported)
            do throws(StorageError) {
                defer { store.applying.end() }
                // A rejection of the first entry can arrive after `hasWork`.
                guard let first = try next(for: &open) else { continue }
                let applied = try store.apply([first]) { () throws(StorageError) in
                    if let progress = open.takeProgress() { listener(.progress(progress)) }
                    return try next(for: &open)
                }
                guard let last = applied.entries.last?.mark.index else { preconditionFailure("nothing was applied") }
                state.withLock { $0.forget(through: last) }
                lane.release(through: last)
                for author in applied.seated { try plant(author) }
                listener(.applied(applied))
            } catch {
                guard let failure = open.latest?.rejection(for: error) else { return pause(after: error, listener) }
                wait(before: failure, listener)
            }
            reported = open.reported
            if store.needsCheckpoint {
                runCheckpoint(listener) { () throws(StorageError) in try store.startCheckpoint() }
            }
            // Many short pauses throttle a backlog to the disk's speed. One long wait would delay admin operations.
            if open.span.hasBatch { store.waitForLateCheckpoint() }
        }
    }

    /// The failed transaction is undone, so the next one repeats the entries before the batch.
    private func wait(before failure: BatchRejection, _ listener: Listener) {
        state.withLock { $0.failedBatch = failure.batch }
        logger.error(
            """
            entry \(failure.batch) of the Raft log failed (entries \(failure.first) to \(failure.last) of author \
            \(failure.author.number)): \(failure.reason). Nothing of it was applied. The node waits for the results \
            of the other voters: see `esep node status`
            """)
        listener(.failedBatch(failure))
    }

    private func checkOpen() throws(StorageError) {
        if state.withLock({ $0.isClosed }) { throw .nodeStops("index.sqlite") }
    }

    private func pause(after error: StorageError, _ listener: Listener) {
        let isClosed = state.withLock { state in
            state.isPaused = true
            state.isRunning = false
            return state.isClosed
        }
        // An interrupted completion of the index is no failure.
        if !isClosed || store.index.lacks == 0 { listener(.failure(error)) }
    }

    /// Returns the next committed entry of a transaction with its prepared content; nil if the transaction ends here.
    private func next(for open: inout OpenTransaction) throws(StorageError) -> CentreStore.Application? {
        let (committed, awaited, isClosed) = state.withLock { ($0.waiting.last?.last, $0.awaitedIndex, $0.isClosed) }
        let demands = TransactionSpan.Demands(
            awaitedIndex: awaited, isStoreAwaited: isClosed || store.isAwaited, isRestartDue: store.isRestartDue)
        guard let committed, open.span.continues(after: .now - open.begun, demands) else { return nil }
        if open.ahead.isEmpty { open.ahead = try entries(after: open.span.last) }
        guard let entry = open.ahead.popFirst(), open.span.fits(bytes: entry.cost) else { return nil }
        let verdict = state.withLock { $0.verdict(on: entry.index) }
        guard verdict != .wait else { return nil }
        var application = CentreStore.Application.nothing(entry.mark)
        if let payload = entry.payload.proposedBytes {
            if open.span.isAwaited, !lane.isReady(entry.mark) { return nil }
            store.applying.begin(entry.mark)
            application = .proposal(entry.mark, lane.batch(entry.mark, payload))
        }
        let content = application.content
        guard open.span.add(content, at: entry.index, bytes: entry.cost, committed: committed) else { return nil }
        if content == .batch { open.unreported = (entry.index, entry.cost) }
        open.latest = application.following(verdict)
        return open.latest
    }

    /// Returns some of the waiting entries that follow an index, or the first ones. Empty if none follows.
    private func entries(after last: LogIndex?) throws(StorageError) -> ArraySlice<RaftEntry> {
        let last = last ?? 0
        guard let range = state.withLock({ $0.waiting.first { $0.last > last } }) else { return [] }
        let first = max(range.first, last.next)
        let entries =
            range.entries.isEmpty
            ? try log.entries(from: first, through: range.last, costLimit: CentreTurnLimits.pieceBytes)[...]
            : range.entries.drop { $0.index < first }
        guard entries.first?.index == first else {
            throw .damaged(file: "raft", what: "entry \(first) of the Raft log is missing, and is to be applied")
        }
        return entries
    }

    /// Runs a checkpoint. A failure does not affect applied entries. On a full disk the write-ahead log keeps its
    /// content until the next attempt.
    private func runCheckpoint(_ listener: Listener, _ body: () throws(StorageError) -> Void) {
        do throws(StorageError) {
            try body()
        } catch .full(let file) {
            logger.warning("no space to checkpoint", metadata: ["file": "\(file)"])
        } catch {
            listener(.failure(error))
        }
    }
}

/// State of the applier within one transaction.
private struct OpenTransaction {
    var span = TransactionSpan()
    let begun = ContinuousClock.now
    /// Next committed entries.
    var ahead: ArraySlice<RaftEntry> = []
    /// Entry that was passed to the store last.
    var latest: CentreStore.Application?
    /// Batch that was taken last, until its progress is reported.
    var unreported: (index: LogIndex, bytes: Int)?
    /// Time of the last report. Commits and pauses since then count as work, because administrative operations wait for
    /// them, too.
    var reported: ContinuousClock.Instant

    mutating func takeProgress() -> ApplyProgress? {
        guard let (index, bytes) = unreported.take() else { return nil }
        let now = ContinuousClock.now
        defer { reported = now }
        return ApplyProgress(through: index, bytes: bytes, microseconds: Int((now - reported) / .microseconds(1)))
    }
}

extension CentreStore.Application {
    fileprivate var content: TransactionSpan.Content {
        guard case .proposal(_, let batch) = self else { return .awaited }
        return batch.isSeating ? .seating : isAwaited ? .awaited : batch.isOwn ? .unawaited : .batch
    }
}

extension Applier.State {
    fileprivate func verdict(on index: LogIndex) -> RejectionLog.Verdict {
        rejections.verdict(on: index, failed: failedBatch)
    }

    private var hasNextEntry: Bool { waiting.first.map { verdict(on: $0.first) != .wait } ?? false }

    fileprivate mutating func add(_ application: Replica.CommittedRange) {
        var application = application
        let cost = application.entries.reduce(0) { $0 + $1.cost }
        if held + cost > CentreTurnLimits.appliedBytes + CentreTurnLimits.proposedBytes, !waiting.isEmpty {
            application.entries = []
            if let last = waiting.last, last.entries.isEmpty {
                waiting[waiting.count - 1].last = application.last
                return
            }
        } else {
            held += cost
        }
        waiting.append(application)
    }

    /// Marks the applier as running if it has work and no `run` is active. True if the caller must then start `run`.
    fileprivate mutating func startRunning() -> Bool {
        guard hasNextEntry || whenIndexed != nil, !isRunning, !isPaused, !isClosed else { return false }
        (isRunning, idleness) = (true, Idleness())
        return true
    }

    /// Returns true if a transaction can begin. Otherwise the applier no longer counts as running.
    fileprivate mutating func hasWork() -> Bool {
        isRunning = hasNextEntry && !isClosed && !isPaused
        return isRunning
    }

    /// Removes applied entries.
    fileprivate mutating func forget(through index: LogIndex) {
        idleness = Idleness()
        waiting.removeAll { $0.last <= index }
        if let next = waiting.first, next.first <= index {
            waiting[0] = Replica.CommittedRange(
                first: index.next, last: next.last, entries: Array(next.entries.drop { $0.index <= index }))
        }
        held = waiting.reduce(0) { $0 + $1.entries.reduce(0) { $0 + $1.cost } }
    }
}

extension CentreApplied {
    /// Authors that were seated in this transaction.
    fileprivate var seated: [AuthorNumber] {
        entries.flatMap { entry -> [AuthorNumber] in
            guard case .own(let outcomes) = entry.result else { return [] }
            return outcomes.compactMap { if case .seated(_, let author, _) = $0 { author } else { nil } }
        }
    }
}
