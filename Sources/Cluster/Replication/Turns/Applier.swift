import CentreState
import Consensus
import Dispatch
import Logging
import NodeBase
import Records
import Roles
import Storage
import Synchronization

/// Applies committed entries to the centre's store, in log order, on a separate thread. A backlog therefore delays no
/// commit, and the store delays no turn.
///
/// Each transaction takes the entries that are prepared, up to a limit. The transactions are not synced, because the
/// log can repeat them. Memory holds a limited number of waiting entries; the applier reads the others from the log
/// again.
///
/// Decisions depend on the search index. If a start finds that much of it is missing, the applier first completes it.
final class Applier: Sendable {
    /// Receives the result of each transaction. After a failure, nothing is applied before `resume`.
    typealias Listener = @Sendable (Result<CentreApplied, StorageError>) -> Void

    fileprivate struct State {
        var waiting: [Replica.CommittedRange] = []
        /// Bytes of the entries in `waiting`.
        var held = 0
        /// Called when the search index is complete. Nil if it is already.
        var whenIndexed: (@Sendable () -> Void)?
        var isRunning = false
        /// True after a failure, such as a full disk, until `resume`.
        var isPaused = false
        var isClosed = false
        var idleness = Idleness()
    }

    private let store: CentreStore
    private let log: RaftStore
    private let lane: PreparationLane
    private let logger: Logger
    /// Derives and stores the keys of an author that was just seated, before any entry of the author is read. The
    /// effect is durable when the call returns.
    private let plant: @Sendable (AuthorNumber) throws(StorageError) -> Void
    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "esep.centre.apply", qos: BulkWork.priority)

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
        // An unreadable entry is reported when its turn comes.
        guard let fatal = try? store.fatalEntry(in: log) else { return }
        logger.log(
            level: fatal.isRepeated ? .error : .notice,
            """
            the last run ended while it applied entry \(fatal.index) of the Raft log (\(fatal.what)). The node tries \
            it again. If all voters keep ending here: `esep centre recover apply --leave-out \(fatal.index)`
            """, metadata: ["runs": "\(fatal.ends)"])
    }

    /// Completes the search index, if rows are missing since the start, and then calls `whenIndexed`.
    func completeIndex(listener: @escaping Listener, _ whenIndexed: @escaping @Sendable () -> Void) {
        guard store.index.lacks > 0 else { return whenIndexed() }
        let mustStart = state.withLock { state in
            state.whenIndexed = whenIndexed
            return state.startRunning()
        }
        if mustStart { queue.async { [self] in run(listener) } }
    }

    func apply(_ applications: [Replica.CommittedRange], listener: @escaping Listener) {
        let mustStart = state.withLock { state in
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
    func takeStandstill() -> Bool {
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
        while let waiting = state.withLock({ $0.next() }) {
            do throws(StorageError) {
                defer { store.applying.end() }
                let slice = try nextSlice(of: waiting)
                let applied = try store.apply(slice)
                guard let last = applied.entries.last?.mark.index else { preconditionFailure("nothing was applied") }
                state.withLock { $0.forget(through: last) }
                lane.release(through: last)
                for author in applied.seated { try plant(author) }
                listener(.success(applied))
            } catch {
                return pause(after: error, listener)
            }
            if store.needsCheckpoint {
                runCheckpoint(listener) { () throws(StorageError) in try store.startCheckpoint() }
            }
        }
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

    /// Returns the committed entries of the next transaction with their prepared content. The first entry may have to
    /// wait for its preparation; later entries join only if they are ready.
    ///
    /// The transaction ends early after the seating of a territory: its keys must be stored before anything sealed
    /// under them is prepared. The transaction also ends before a territory's batch if it has acts of the centre,
    /// because callers wait for these acts.
    private func nextSlice(of waiting: [Replica.CommittedRange]) throws(StorageError) -> [CentreStore.Application] {
        var slice: [CentreStore.Application] = []
        var bytes = 0
        for next in waiting {
            let entries =
                next.entries.isEmpty
                ? try log.entries(
                    from: next.first, through: next.last, costLimit: max(0, CentreTurnLimits.appliedBytes - bytes))
                : next.entries
            for entry in entries {
                if !slice.isEmpty, bytes + entry.cost > CentreTurnLimits.appliedBytes { return slice }
                bytes += entry.cost
                guard case .proposal(let payload) = entry.payload else {
                    slice.append(.nothing(entry.mark))
                    continue
                }
                if !slice.isEmpty, !lane.isReady(entry.mark) { return slice }
                store.applying.begin(entry.mark)
                let batch = lane.batch(entry.mark, payload)
                if !batch.isOwn, slice.contains(where: \.isAwaited) { return slice }
                slice.append(.proposal(entry.mark, batch))
                if batch.isSeating { return slice }
            }
            guard entries.last?.index == next.last else { break }
        }
        guard !slice.isEmpty else {
            let first = waiting.first?.first ?? 0
            throw .damaged(file: "raft", what: "entry \(first) of the Raft log is missing, and is to be applied")
        }
        return slice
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

extension Applier.State {
    fileprivate mutating func add(_ application: Replica.CommittedRange) {
        var application = application
        let cost = application.entries.reduce(0) { $0 + $1.cost }
        if held + cost > CentreTurnLimits.proposedBytes, !waiting.isEmpty {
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
        guard !waiting.isEmpty || whenIndexed != nil, !isRunning, !isPaused, !isClosed else { return false }
        (isRunning, idleness) = (true, Idleness())
        return true
    }

    /// Returns the waiting ranges; nil if there is nothing to do now.
    fileprivate mutating func next() -> [Replica.CommittedRange]? {
        guard !waiting.isEmpty, !isClosed, !isPaused else {
            isRunning = false
            return nil
        }
        return waiting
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
