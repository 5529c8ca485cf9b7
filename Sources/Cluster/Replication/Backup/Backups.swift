import CentreState
import Consensus
import Contract
import Dispatch
import Foundation
import Law
package import Logging
package import NodeBase
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Wire

/// Makes online backups, one at a time. A backup reads the store's file concurrently with the event loop, so the node's
/// disk needs no space for a copy. Meanwhile, new writes stay in the write-ahead log.
package final class Backups: Sendable {
    typealias Held = BackupRun.Held

    /// Pins the current state of the store's file. Calls `goesOn` while it waits, which throws if the node stops.
    typealias Holding = @Sendable (_ goesOn: @escaping @Sendable () throws(StorageError) -> Void) async throws -> Held

    private struct State {
        var answer = BackupAnswer(state: .none)
        var isClosing = false
        /// Running check of the store, which can take minutes.
        var check: DatabaseCheck?
        var work: Task<Void, Never>?
    }

    private let files: OpenedFiles
    private let index: NodeIndex
    private let logger: Logger
    private let holding: Holding
    private let state = Mutex(State())
    /// Queue for file work, so that it does not block threads of the shared pool.
    private static let queue = DispatchQueue(label: "esep.backup", qos: BackgroundPriority.priority)

    private init(
        _ files: OpenedFiles, index: NodeIndex, logger: Logger, holding: @escaping Holding
    ) {
        self.files = files
        self.index = index
        self.logger = logger
        self.holding = holding
    }

    package convenience init(_ files: OpenedFiles, of node: TerritoryNode, logger: Logger) {
        self.init(files, index: node.index, logger: logger) { goesOn in
            let (file, last) = try await Backups.inBackground { try node.store.hold(goesOn: goesOn) }
            return Held(file: file, position: last, log: nil)
        }
    }

    package convenience init(_ files: OpenedFiles, of node: CentreNode, logger: Logger) {
        self.init(files, index: node.store.index, logger: logger) { goesOn in
            try await node.holdForBackup(goesOn: goesOn)
        }
    }

    var answer: BackupAnswer { state.withLock { $0.answer } }

    package func add(to handlers: inout Handlers) {
        handlers[.startBackup] = { call throws(NodeError) in .value(try self.begin(try call.request())) }
        handlers[.showBackup] = { _ throws(NodeError) in .value(self.answer) }
    }

    /// Runs long calculations on a thread of their own, to which the system gives less time than to the event loop. The
    /// thread must not write to the node's databases, because turns would wait for it.
    private static func withLowPriority(_ body: @escaping @Sendable () throws -> Void) async throws {
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, any Error>) in
            let thread = Thread {
                setpriority(Int32(PRIO_PROCESS.rawValue), 0, 10)
                continuation.resume(with: Result { try body() })
            }
            thread.stackSize = 4 << 20
            thread.start()
        }
    }

    /// Runs file work that blocks.
    static func inBackground<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            queue.async { continuation.resume(with: Result { try body() }) }
        }
    }

    /// Checks the request and begins the backup. Throws if nothing was begun.
    func begin(_ request: BackupRequest) throws(NodeError) -> BackupAnswer {
        let order = try BackupRun(files, request)
        return try state.withLock { state throws(NodeError) in
            guard !state.isClosing else { throw NodeError(.stopping, "The node is stopping. No backup was begun.") }
            guard state.answer.state != .running else {
                throw NodeError(
                    .conflict, "This node is already making a backup. No other was begun.",
                    remedy: "Wait for its end: `esep node status` then shows it.")
            }
            state.answer = BackupAnswer(state: .running)
            state.work = Task { await self.run(order) }
            return state.answer
        }
    }

    /// Ends a running backup and waits until its files are deleted. Called before the node closes its store.
    package func close() async {
        let work = state.withLock { state in
            state.isClosing = true
            state.check?.interrupt()
            return state.work
        }
        await work?.value
    }

    private func run(_ order: BackupRun) async {
        let begun = ContinuousClock.now
        do {
            try await make(order)
            let backup = answer.backup
            logger.notice(
                "a backup was made and read back",
                metadata: [
                    "place": "\(backup?.place ?? "")", "position": "\(backup?.position ?? 0)",
                    "took": "\(ContinuousClock.now - begun)",
                ])
            state.withLock { $0.answer.state = .done }
        } catch let cause {
            // A store can be so damaged that it cannot even be read.
            if case .damaged(_, let what)? = cause as? StorageError {
                try? order.note(LastBackup.Damage(file: "store.sqlite", finding: what))
            }
            let error =
                cause as? NodeError ?? (cause as? StorageError).map { NodeError($0) }
                ?? NodeError(.inner, "\(cause)")
            state.withLock { state in
                let made = state.answer.backup.map { "The data is in \($0.place), but the backup is not complete. " }
                state.answer.problem = (made ?? "No backup was made. ") + error.sentence.text
                state.answer.remedy = error.remedy.text
                state.answer.state = .failed
            }
            logger.error("\(answer.problem ?? "") \(error.remedy)")
        }
    }

    private func make(_ order: BackupRun) async throws {
        try note("reading the store", 0, 0)
        try checkSpace()
        let held = try await hold()
        defer { held.close() }
        try await Self.withLowPriority { [self] in
            try order.judge(try findings(in: held.file))
            // If the machine with the backups does not answer, `write` waits, and the write-ahead log grows meanwhile.
            let watch = watchSpace { held.close() }
            defer { watch.cancel() }
            var made = answer
            defer {
                state.withLock { [made] state in
                    let progress = (state.answer.step, state.answer.done, state.answer.total)
                    state.answer = made
                    (state.answer.step, state.answer.done, state.answer.total) = progress
                }
            }
            try order.write(held, &made) { step, done, total throws(NodeError) in
                try self.note(step, done, total)
                try self.checkSpace()
            }
        }
    }

    /// Holds the index and then the store, so that the index has no entry that the store lacks.
    private func hold() async throws -> Held {
        let index = try await Self.inBackground { [self] () throws -> PinnedDatabaseFile? in
            try self.index.hold { () throws(StorageError) in try checkStop() }
        }
        do {
            var held = try await holding { () throws(StorageError) in try self.checkStop() }
            held.index = index
            return held
        } catch {
            index?.close()
            throw error
        }
    }

    /// Returns what SQLite's own check finds in the store.
    private func findings(in store: PinnedDatabaseFile) throws -> [String] {
        let check = DatabaseCheck(store)
        state.withLock { $0.check = check }
        defer { state.withLock { $0.check = nil } }
        try note("checking the store", 0, 0)
        let watch = watchSpace { check.interrupt() }
        defer { watch.cancel() }
        do {
            return try check.run()
        } catch {
            // `watchSpace` may have interrupted the check.
            try checkSpace()
            throw error
        }
    }

    // MARK: Between two steps

    private func note(_ step: String, _ done: UInt64, _ total: UInt64) throws(NodeError) {
        let isClosing = state.withLock { state in
            (state.answer.step, state.answer.done, state.answer.total) = (step, done, total)
            return state.isClosing
        }
        if isClosing { throw NodeError(.stopping, "The node stops.", remedy: "Repeat the backup after its start.") }
    }

    /// Calls `end` once the disk has too little space.
    private func watchSpace(_ end: @escaping @Sendable () -> Void) -> Task<Void, any Error> {
        Task {
            while (try? self.checkSpace()) != nil { try await Task.sleep(for: .seconds(1)) }
            end()
        }
    }

    private func checkStop() throws(StorageError) {
        if state.withLock({ $0.isClosing }) { throw .nodeStops(files.directory.store) }
    }

    /// Throws if the disk has so little space that the write-ahead log could fill it. The backup of a larger store
    /// takes longer, so more can arrive meanwhile.
    private func checkSpace() throws(NodeError) {
        let store = (try? SmallFile.length(files.directory.store)) ?? 0
        let needed = DiskSpace.needed + min(store / 4, 256 << 20)
        guard let free = DiskSpace.free(at: files.directory.root.path), free < needed else { return }
        throw NodeError(
            .readOnly,
            "What arrives during a backup needs space on the node's own disk: at least \(needed >> 20) MiB. "
                + "\(free >> 20) MiB are free.",
            remedy: "Free space on the disk of \(files.directory.root.path), then repeat the command.")
    }
}
