import Dispatch
import Glibc
import Law
package import Logging
package import NodeBase
import Records
package import Roles
package import Storage
package import StoreBase
package import Synchronization
package import TerritoryShard
package import Uplink
import Transport
import Vault
import Wire

/// Event loop of a territory's node: executes the decisions of `Roles.Territory` with a real disk, network and clock.
///
/// The loop runs on one thread that may block. Each iteration (a *turn*) passes all waiting inputs to the role, commits
/// once and then releases the other effects. This type contains no protocol logic.
package actor TerritoryNode: EventLoopActor {
    package nonisolated let executor = TurnExecutor(label: "esep.territory.turns")
    package nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    package nonisolated let mailbox = Mailbox<TerritoryInput>()
    package nonisolated let seat: TerritorySeat
    package nonisolated let store: TerritoryStore
    package nonisolated let index: NodeIndex
    package nonisolated let keyring: Keyring
    nonisolated let directory: String
    package nonisolated let opener: BlockOpener
    package nonisolated let law: LawInForce
    /// Gets the entries of each committed turn after the index has them, and the state that the turn has reached.
    private let onCommit: @Sendable ([[AppendedEntry]], TerritoryState) -> Void
    private let storing: TerritoryStoring
    package nonisolated let lines = OpenConnections()
    package nonisolated let partnerConnections = OpenConnections()
    /// Updated before a turn releases its responses, so that no response reports a stale number of copies.
    private nonisolated let partnerReplicationStatus: Mutex<PartnerReplicationStatus?>
    /// Orders of the role to dial the partner.
    nonisolated let partnerCalls: AsyncStream<Void>
    private let callPartner: AsyncStream<Void>.Continuation
    package nonisolated let watch = TurnWatch()
    /// Reason why no document is registered, as of the last turn. Probes read it without waiting for a turn.
    package nonisolated let registrationStop = Mutex<Unavailability?>(.starting)
    private nonisolated let isLacking: Mutex<Bool>
    /// True if the node lacked records of its territory after the last turn.
    package nonisolated var lacksRecords: Bool { isLacking.withLock { $0 } }
    package nonisolated let submissions = Replies<[SubmitOutcome]>()
    nonisolated let recordings = Replies<Result<LogAddress, NodeError>>(first: Ticket.firstAccess)
    nonisolated let questions = Replies<[UInt8]?>()
    /// Outcomes of receipts that came as files; nil if the node stopped before.
    package nonisolated let receipts = Replies<ReceiptOutcome?>(first: 1 << 62)
    /// Reached when the start check has decided whether this node may assign numbers, or when the node stops before.
    package nonisolated let settled = OneShotEvent()
    /// Orders of the role about dialling. The link's task reads them, and answers each before the next one comes.
    nonisolated let dialing: AsyncStream<DialOrder>

    enum DialOrder: Sendable {
        case wait(milliseconds: UInt64)
        case call(DialPlan.Call)
    }

    private let dial: AsyncStream<DialOrder>.Continuation
    /// Runs the reads for the connection, one after another, so that no turn waits for them.
    private let reading = DispatchQueue(label: "esep.territory.reads", qos: .userInitiated)
    private let clock = SystemClock()
    private let logger: Logger
    package nonisolated let moving: QuarantineMover
    private let reseating: TerritoryReseating
    /// Ends the process. The argument is the reason, such as a failed sync or a damaged file.
    private let onFatal: @Sendable (String) -> Void
    private var role: Territory
    private var deferred: [TerritoryInput] = []
    private var isHalted = false
    /// True once a damaged page has prevented storing what the centre sent. The node then ignores the downlink, as if
    /// it were lost on the line, and continues to register and to send.
    private var ignoresDownlink = false
    /// True if the last call of `takeTurn` ran a turn. Inputs that wait now came during it.
    private var isBusy = false
    private var idleness = Idleness()

    /// Determines why a block cannot be decrypted.
    package nonisolated var blocks: ShardBlocks {
        ShardBlocks(in: store, opener: opener, keyring: keyring, law: law.current)
    }

    /// Largest number of inputs in one turn. The role's own limits keep the transaction near two megabytes.
    static let inputsPerTurn = 512

    package init(
        role: Territory, storing: TerritoryStoring, moving: QuarantineMover, reseating: TerritoryReseating,
        directory: String,
        logger: Logger, onCommit: @escaping @Sendable ([[AppendedEntry]], TerritoryState) -> Void,
        onFatal: @escaping @Sendable (String) -> Void
    ) {
        self.storing = storing
        self.moving = moving
        self.reseating = reseating
        self.role = role
        seat = role.seat
        store = storing.store
        index = storing.index
        keyring = storing.keyring
        opener = storing.opener
        law = storing.law
        self.directory = directory
        self.logger = logger
        self.onCommit = onCommit
        self.onFatal = onFatal
        (dialing, dial) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        (partnerCalls, callPartner) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        partnerReplicationStatus = Mutex(PartnerReplicationStatus(role))
        isLacking = Mutex(role.lacksRecords)
    }

    /// State of replication to the partner; nil for a node without a partner.
    package nonisolated var partner: PartnerReplicationStatus? { partnerReplicationStatus.withLock { $0 } }

    /// State of the role for answers to callers.
    package var standing: Standing {
        Standing(
            state: role.state, lacksCopiedEntries: role.lacksCopiedEntries, copyRequests: role.copyRequests,
            isPaired: role.pairing?.phase == .paired, unavailability: role.unavailability,
            registrationStop: role.registrationStop,
            clockOffset: role.clockOffset, trust: role.trust, cap: role.cap, stalledSeconds: role.stalledSeconds,
            logRefusal: role.logRefusal)
    }

    package struct Standing: Sendable {
        package var state: TerritoryState
        /// True while the centre has entries of another node of the territory that this node lacks.
        package var lacksCopiedEntries: Bool
        package var copyRequests: [Frontier]
        package var isPaired: Bool
        /// Reason why nothing can be written now.
        package var unavailability: Unavailability?
        /// Reason why no document is registered now.
        package var registrationStop: Unavailability?
        package var clockOffset: Int64?
        package var trust: DirectoryTrust
        /// Bandwidth cap from the centre's last welcome.
        package var cap: BandwidthCap
        package var stalledSeconds: UInt64?
        /// Reason why the centre refuses the next entries of this log.
        package var logRefusal: String?
    }

    /// Passes the bytes of all connections so far to the role, which charges them to the bandwidth cap.
    package nonisolated func countTraffic() {
        let traffic = lines.traffic
        give(periodic: .traffic(sent: traffic.wireOut, received: traffic.wireIn))
    }

    /// Progress of the logs that the other seats of this territory wrote.
    package nonisolated var formers: [LogCopyProgress] { store.formers }

    /// Drains the event loop at shutdown. Callers whose entries are not stored get an answer that says so.
    package func finish() {
        drainTurns()
        isHalted = true
        closeReplies()
    }

    /// Closes all files after `finish`. After a failed sync, do not call this: it would sync again, and that can
    /// succeed although data are lost.
    package func close() throws(StorageError) {
        try index.close()
        try store.close()
        try keyring.close()
    }

    private func closeReplies() {
        submissions.close([])
        recordings.close(.failure(.stopping))
        questions.close(nil)
        receipts.close(nil)
        settled.reach()
    }

    // MARK: Turns

    package func takeTurn() -> Bool {
        guard !isHalted else { return false }
        watch.moved()
        // Group commit: each turn costs a sync. Yielding lets other threads on this core prepare more documents, which
        // the same turn then stores. On an idle core, the call returns at once.
        if isBusy, mailbox.count > 0 { sched_yield() }
        let inputs = deferred + mailbox.take(atMost: Self.inputsPerTurn, isLast: deferred.isEmpty)
        isBusy = !inputs.isEmpty
        if inputs.isEmpty {
            checkpointIfIdle()
            return false
        }
        deferred = []
        turn(ignoresDownlink ? withoutDownlink(inputs) : inputs)
        registrationStop.withLock { $0 = role.registrationStop }
        return true
    }

    private func turn(_ inputs: [TerritoryInput]) {
        // The role is a value. If the disk is full, the node restores the state from before the turn.
        let before = role
        let begun = ContinuousClock.now
        var committed = Duration.zero
        var isStored = false
        do {
            var turn = role.step(inputs, rows: try storing.rows(for: inputs, role), at: clock.moment)
            // The partner stores the entries while this node indexes them.
            let batch = turn.appended.isEmpty ? nil : turn.takeBatchForPartner()
            let commit = try storing.commit(turn, downlink: role.state.downlink) {
                isStored = true
                if let batch { release(batch) }
            }
            if let commit {
                (idleness, committed) = (Idleness(), commit.duration)
                onCommit(commit.logs, role.state)
                // The turn is committed, so a full disk must not undo it here.
                carryOut { () throws(StorageError) in try store.mark(commit.marks) }
            }
            deferred = turn.deferred
            isLacking.withLock { $0 = role.lacksRecords }
            if role.pairing != nil { partnerReplicationStatus.withLock { $0 = PartnerReplicationStatus(role) } }
            for remark in turn.remarks { logger.notice("\(remark)") }
            for effect in turn.immediateEffects { carryOut { () throws(StorageError) in try perform(effect) } }
            for effect in turn.effectsAfterCommit { carryOut { () throws(StorageError) in try release(effect) } }
            if !turn.storesNothing { Instruments.note(turn: .now - begun, commit: committed) }
        } catch {
            guard !isStored, error.isPageDamage, inputs.contains(where: \.isDownlink) else {
                return fail(error, inputs: inputs, before: before)
            }
            logger.error("the node stores nothing more from the centre until it is repaired: \(error)")
            (role, deferred, ignoresDownlink) = (before, inputs, true)
            return
        }
        if store.needsCheckpoint { runCheckpoint { () throws(StorageError) in try store.startCheckpoint() } }
    }

    /// Removes the downlink from the inputs, and refuses the receipts among them.
    private func withoutDownlink(_ inputs: [TerritoryInput]) -> [TerritoryInput] {
        for case .carried(let ticket, _, _) in inputs {
            receipts.give(ticket.number, .refused("a file of this node is damaged, see `esep node status`"))
        }
        return inputs.filter { !$0.isDownlink }
    }

    /// Runs a checkpoint of the write-ahead log. A failure undoes no turn. On a full disk the write-ahead log keeps its
    /// content until the next attempt.
    private func runCheckpoint(_ body: () throws(StorageError) -> Void) {
        do throws(StorageError) {
            try body()
        } catch .full(let file) {
            logger.warning("no space to checkpoint", metadata: ["file": "\(file)"])
        } catch {
            halt(error)
        }
    }

    /// Runs a checkpoint if no input waits and nothing was stored for a while.
    private func checkpointIfIdle() {
        if idleness.isLong, store.canCheckpoint { runCheckpoint { () throws(StorageError) in try store.checkpoint() } }
    }

    /// Handles a failure outside the event loop. No turn is undone.
    nonisolated func failOutsideTurn(_ error: StorageError) {
        // Reported at once, because after the last turn this node ignores failures.
        if case .failedSync = error { onFatal("\(error)") }
        executor.run { self.assumeIsolated { $0.fail(error, inputs: [], before: $0.role) } }
    }

    private func fail(_ error: any Error, inputs: [TerritoryInput], before: Territory) {
        guard let error = error as? StorageError else {
            preconditionFailure("a turn failed with an error that no layer names: \(error)")
        }
        if case .full(let file) = error {
            logger.error("no space left", metadata: ["file": "\(file)"])
            role = before
            // The node would also have to store what the connection brings, and would fail again. The centre sends it
            // again in the next session, when there is space.
            lines.closeAll(reason: "the territory's disk is full")
            // After a failure outside the event loop, `deferred` holds inputs that did not fit into the last turn.
            deferred = [.space(false)] + (deferred + inputs).filter { !$0.belongsToSession }
            return
        }
        halt(error)
    }

    private func halt(_ error: StorageError) {
        // A read outside the event loop that ends after the node has closed its files is no failure.
        guard !isHalted else { return }
        isHalted = true
        logger.critical("\(error)")
        closeReplies()
        onFatal("\(error)")
    }

    /// Runs an effect of a turn that is already stored. If the disk is full, the role requests the effect again. Any
    /// other failure ends the node.
    private func carryOut(_ body: () throws(StorageError) -> Void) {
        do throws(StorageError) {
            try body()
        } catch .full(let file) {
            logger.error("no space left", metadata: ["file": "\(file)"])
        } catch {
            halt(error)
        }
    }

    // MARK: Effects, one line each. `Roles` has decided what to do.

    private func perform(_ effect: TerritoryTurn.ImmediateEffect) throws(StorageError) {
        switch effect {
        case .answered(let question, let bytes): questions.give(question, bytes)
        case .dial(let pause): dial.yield(.wait(milliseconds: UInt64.random(in: pause)))
        case .call(let call): dial.yield(.call(call))
        case .probeSpace: give(.space(DiskSpace.isEnough(at: directory)))
        case .drawSeed: give(.seed(try reseating.seed(for: store)))
        case .moveQuarantined:
            // Entries moved out of quarantine go before any other input, because they are encrypted for the indexes
            // that follow this turn.
            if let moved = try moving.next(after: role.state.last) { deferred.insert(moved, at: 0) }
        }
    }

    private func release(_ effect: TerritoryTurn.EffectAfterCommit) throws(StorageError) {
        switch effect {
        case .answer(let ticket, let outcomes): answer(ticket, outcomes)
        case .recorded(let ticket, let at): recordings.give(ticket.number, .success(at))
        case .carried(let ticket, let outcome): receipts.give(ticket.number, outcome)
        case .send(let session, let message):
            lines.send(message, to: session)
        case .readLog(let session, let first, let maximumBytes):
            readInBackground { store throws(StorageError) in
                .logRead(session, first: first, entries: try store.readLog(from: first, maximumBytes: maximumBytes))
            }
        case .readDigest(let session, let index):
            readInBackground { store throws(StorageError) in
                try store.digest(at: index).map { .digestRead(session, $0) }
            }
        case .readReceivedNumbers(let session, let index):
            readInBackground { [keyring] store throws(StorageError) in
                // A receipt of the lost centre can still be on its way. After the report, its items would take the
                // positions of the recovered centre's items.
                try BundleKeys(keyring: keyring).dropAll()
                return .receivedNumbersRead(session, try store.told(after: index))
            }
        case .readCopy(let read): readInBackground { store throws(StorageError) in try store.read(read) }
        case .close(let session, let reason): lines.close(session, reason: reason)
        case .reseated(let answer): try reseating.reseat(answer, store)
        case .restartProcess: reseating.reopen()
        case .startDecided: settled.reach()
        case .partner(let effect): release(effect)
        }
    }

    private func release(_ effect: PartnerEffect) {
        switch effect {
        case .call: callPartner.yield()
        case .send(let session, let message): partnerConnections.send(message, to: session)
        case .close(let session, let reason): partnerConnections.close(session, reason: reason)
        case .read(let session, let after, let maximumBytes):
            readInBackground { store throws(StorageError) in
                .partner(try store.partnerRead(session, after: after, maximumBytes: maximumBytes))
            }
        }
    }

    private func answer(_ ticket: Ticket, _ outcomes: [SubmitOutcome]) {
        if ticket.isAccess {
            guard case .unavailable(let why)? = outcomes.first else { return }
            recordings.give(ticket.number, .failure(NodeError(why)))
        } else {
            submissions.give(ticket.number, outcomes)
        }
    }

    /// Reads from a snapshot outside the event loop. The result stays valid, because stored entries never change.
    private func readInBackground(
        _ read: @escaping @Sendable (TerritoryStore) throws(StorageError) -> TerritoryInput?
    ) {
        reading.async { [self, store] in
            do throws(StorageError) {
                if let input = try read(store) { give(input) }
            } catch {
                // The role keeps waiting for this read, and registers meanwhile. `PageScan` reports the damage.
                if !error.isPageDamage { failOutsideTurn(error) }
            }
        }
    }
}

extension Ticket {
    /// First ticket of audit log entries. Tickets of submissions start at 1.
    static let firstAccess: UInt64 = 1 << 63
    var isAccess: Bool { number >= Self.firstAccess }
}

extension TerritoryTurn {
    /// Removes the effect that sends entries to the partner, and returns it.
    fileprivate mutating func takeBatchForPartner() -> PartnerEffect? {
        for case (let place, .partner(.send(let session, .entries(let batch)))) in effectsAfterCommit.enumerated() {
            effectsAfterCommit.remove(at: place)
            return .send(session, .entries(batch))
        }
        return nil
    }
}

extension TerritoryInput {
    fileprivate var isDownlink: Bool {
        switch self {
        case .received(_, .downlink), .carried: true
        default: false
        }
    }

    /// True if the input belongs to a session and has no use after the session is closed.
    fileprivate var belongsToSession: Bool {
        switch self {
        case .received, .partialMessage, .capped, .logRead, .digestRead, .receivedNumbersRead, .copyRead: true
        case .started, .submit, .access, .linkUp, .linkDown, .dialDue, .called, .traffic, .carried, .carriedMessage,
            .space, .seed,
            .moved,
            .clockHeard, .clockTrusted, .indexed, .partner, .tick:
            false
        }
    }
}
