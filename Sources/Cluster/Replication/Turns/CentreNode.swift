package import CentreState
package import Consensus
import Dispatch
import Foundation
package import Logging
package import NodeBase
import Records
package import Roles
package import Storage
package import Synchronization
import Uplink
import Vault
import Wire

/// Event loop of a centre node: executes the decisions of `Roles.Centre` with a real disk, network and clock.
///
/// The loop runs on one thread that may block. Each iteration (a *turn*) commits once and then releases its effects.
/// The acknowledgements of the commit become input of the next turn. `Applier` applies committed entries concurrently.
package actor CentreNode: EventLoopActor {
    package nonisolated let executor = TurnExecutor(label: "esep.centre.turns")
    package nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    /// Name of the CA's key in the keyring.
    package static let authorityKeyName = "authority"
    /// Largest number of inputs in one turn. The role also limits the bytes that it proposes.
    static let inputsPerTurn = 512

    package nonisolated let mailbox = Mailbox<CentreInput>()
    nonisolated let store: CentreStore
    nonisolated let log: RaftStore
    nonisolated let trials: ProposalDryRuns
    package nonisolated let lines = OpenConnections()
    package nonisolated let watch = TurnWatch()
    package nonisolated let refusedLogs: RefusedLogs
    nonisolated let acts = Replies<[OwnOutcome]>()
    /// Replies to `look`: nil once the audit log entries are committed, otherwise the reason why they are not.
    nonisolated let looks = Replies<OwnOutcome?>(first: CentreNode.firstAuditTicket)
    static let firstAuditTicket: UInt64 = 1 << 60
    nonisolated let reads = Replies<LogIndex?>(first: 1 << 63)
    nonisolated let changes = Replies<GroupOutcome>(first: 1 << 62)
    nonisolated let carried = Replies<BundledBatchOutcome>(first: 1 << 61)
    /// Answers in sessions without a connection, in which bundles request new seats. Nil if the session is closed.
    nonisolated let seatings = Replies<UplinkMessage?>(first: 1 << 60)

    /// Questions that territories ask the centre, read by the tasks that answer them. Above the limit the node drops a
    /// question, and the waiting territory times out.
    package nonisolated let questions: AsyncStream<NationalQuestion>
    private let questionInput: AsyncStream<NationalQuestion>.Continuation
    static let questionsWaiting = 1_024

    private nonisolated let publishing = Mutex(PublishedState())
    /// State after the last turn. A leader whose event loop is stalled is not reported as leader (`StallRule`).
    package nonisolated var published: PublishedState {
        var state = publishing.withLock { $0 }
        let (standstill, voters) = (watch.standstillMilliseconds, state.membership?.voters.count ?? 1)
        state.standing = state.standing.map { StallRule.claim($0, standstill: standstill, voters: voters) }
        if state.standing?.role != .leader { state.openTerm = nil }
        return state
    }

    /// Resolves to true once this replica leads and its start entry is applied, false if the node stops before.
    nonisolated let opened = Reply<Bool>()

    /// Value of `awaitsLostActs`. Nil until it is needed: the entry about a recovery is applied after the start.
    package nonisolated let knownLostActs = Mutex<Bool?>(nil)
    /// Number of returned decisions that the last finished `LostDecisionReplay` has examined.
    package nonisolated let examinedLostActs = Mutex(0)
    /// Lost decisions that have not come back as they were.
    package nonisolated let unrestored = Mutex<[UnrestoredDecision]>([])
    /// Checkpoint that covers all downlink items that were read so far.
    private nonisolated let checkpoint = Mutex<[UInt8]>([])

    /// Responder to heartbeats while a turn waits for the disk, and the start of that wait. Nil outside such waits.
    private nonisolated let heartbeatResponder = Mutex<
        (heartbeatResponder: HeartbeatResponder, since: ContinuousClock.Instant)?
    >(nil)
    /// Length of the waits in which `heartbeatResponder` answers heartbeats. After a shorter wait the next turn answers
    /// soon enough. A disk that hangs longer counts as dead, and the leader must notice that.
    private static let slowCommits = Duration.milliseconds(100)...Duration.seconds(5)

    private let lane: PreparationLane
    private let applier: Applier
    /// Runs the reads that turns request, one after another. The results are input of later turns, so no turn waits.
    private let reading = DispatchQueue(label: "esep.centre.reads", qos: .userInitiated)
    private let directory: String
    private let clock = SystemClock()
    private let logger: Logger
    /// Ends the process. The argument is the reason, such as a failed sync or a damaged file.
    private let onFatal: @Sendable (String) -> Void
    private let duties: CentreCallbacks
    private var role: Centre
    private var deferred: [CentreInput] = []
    private var isHalted = false

    package init(
        role: Centre, store: CentreStore, log: RaftStore, preparer: CentrePreparer, directory: String,
        duties: CentreCallbacks, logger: Logger, onFatal: @escaping @Sendable (String) -> Void
    ) {
        self.role = role
        self.store = store
        self.log = log
        trials = ProposalDryRuns(store: store)
        refusedLogs = RefusedLogs(path: NodeDirectory(directory).refusedLogs, logger: logger)
        let lane = PreparationLane(preparer)
        self.lane = lane
        applier = Applier(store: store, log: log, lane: lane, logger: logger, plant: duties.plant)
        self.directory = directory
        self.duties = duties
        self.logger = logger
        (questions, questionInput) = AsyncStream.makeStream(bufferingPolicy: .bufferingOldest(Self.questionsWaiting))
        self.onFatal = onFatal
        // Other nodes compare this index with the last one that this node has reported, from the first connection on.
        publishing.withLock { ($0.last, $0.upgrade) = (role.replica.lastMark.index, role.upgrade) }
    }

    /// Submits a message of another voter to the next turn. If the current turn waits for a slow disk,
    /// `heartbeatResponder` also answers a heartbeat at once. Otherwise the leader would consider this node dead.
    nonisolated func hear(_ message: RaftMessage) {
        if let (heartbeatResponder, since) = heartbeatResponder.withLock({ $0 }),
            Self.slowCommits.contains(.now - since),
            let answer = heartbeatResponder.answer(to: message)
        {
            duties.send(answer)
        }
        if case .snapshot = message.body { give(.peer(message)) } else { give(periodic: .peer(message)) }
    }

    /// Returns position and membership for a snapshot at an applied index; nil if the log no longer contains the index.
    package func head(at index: LogIndex) -> SnapshotHead? { role.replica.snapshotHead(at: index) }

    /// Completes the search index outside the event loop, if a start found that much of it is missing.
    nonisolated func completeIndex() {
        applier.completeIndex(listener: receiveApplied) { self.give(.indexed) }
    }

    /// Drains the event loop at shutdown. A leader first applies what is committed, because callers wait for it.
    package func finish() {
        drainTurns()
        if role.isLeader {
            applier.finish()
            drainTurns()
        }
        isHalted = true
        applier.close()
        closeReplies()
    }

    /// Closes all files after `finish`. After a failed sync, do not call this: it would sync again, and that can
    /// succeed although data are lost.
    package func close() throws(StorageError) {
        try log.close()
        try store.index.close()
        try store.close()
    }

    private func closeReplies() {
        acts.close([])
        looks.close(.refused(code: OwnOutcome.stopping, reason: "the node stops"))
        reads.close(nil)
        changes.close(.indefinite)
        carried.close(.notNow)
        seatings.close(nil)
        opened.give(false)
    }

    // MARK: Turns

    package func takeTurn() -> Bool {
        guard !isHalted else { return false }
        watch.moved()
        if isFull { return serveWithoutSpace() }
        let inputs = deferred + mailbox.take(atMost: Self.inputsPerTurn, isLast: deferred.isEmpty)
        if inputs.isEmpty {
            applier.checkpointIfIdle(listener: receiveApplied)
            return false
        }
        deferred = []
        turn(inputs)
        return true
    }

    private func turn(_ inputs: [CentreInput]) {
        let before = stateForUndo
        // Keep only the first of several waiting ticks. During a long turn this node reads no messages, so the silence
        // of the others must not expire a timeout.
        var hasTicked = false
        let inputs = inputs.filter { input in
            defer { if input.isTick { hasTicked = true } }
            return !input.isTick || !hasTicked
        }
        let begun = ContinuousClock.now
        let moment = clock.moment
        let turn = role.step(inputs, moment: moment)
        if let install = turn.persist.last(where: { $0.install != nil }) { return stopToInstallSnapshot(install) }
        for remark in turn.remarks { logger.warning("\(remark)") }
        for effect in turn.immediateEffects { perform(effect) }
        var committed: Duration?
        // If the applier hangs on the disk, the leader stops proposing, and its event loop would never notice the
        // fault. This forced commit makes the loop stall, too. If the applier is merely busy, it costs one sync.
        let triesDisk = applier.consumeStallSignal()
        if !turn.storesNothing || triesDisk {
            let own = role.replica.heartbeatResponder.map { (heartbeatResponder: $0, since: ContinuousClock.now) }
            heartbeatResponder.withLock { $0 = own }
            defer { heartbeatResponder.withLock { $0 = nil } }
            let decided = ContinuousClock.now
            do throws(StorageError) {
                try log.commit(turn.persist, seats: turn.seats, synced: turn.isDurable || triesDisk)
            } catch {
                // The turn itself can have brought followers, by a won election or a first learner.
                return fail(error, inputs: inputs, before: stateForUndo == nil ? nil : before)
            }
            deferred = turn.persist.map { .stored($0.token) }
            committed = .now - decided
        }
        for effect in turn.effectsAfterCommit { release(effect) }
        if let committed { Instruments.note(turn: .now - begun, commit: committed) }
        applier.apply(turn.apply, awaited: role.awaitedIndex, rejections: role.rejections, listener: receiveApplied)
        publishState(moment)
        if let failure = role.fatalFailure { return halt("\(failure.error)") }
        if !turn.storesNothing { reading.async { [log] in log.prepare() } }
    }

    /// Passes the applier's report to the event loop. Runs on the applier's thread.
    private nonisolated func receiveApplied(_ report: Applier.Report) {
        switch report {
        case .progress(let progress): give(.progress(progress))
        case .applied(let applied): give(.applied(applied))
        case .failedBatch(let failure): give(.applyFailed(failure))
        case .failure(let error): failOutsideTurn(error)
        }
    }

    /// State that a turn restores if it finds the disk full; nil at a leader with followers. Such a leader may already
    /// have sent entries of the turn, and must not store others at the same index in the same term. Without this copy,
    /// turns change the role in place.
    private var stateForUndo: Centre? { role.replica.followers.isEmpty ? role : nil }

    private func publishState(_ moment: Moment) {
        publishing.withLock { state in
            state.contacts = role.contacts
            state.deliveries = role.deliveries
            state.downlinksTaken = role.downlinksTaken
            state.openTerm = role.openTerm
            state.drainedIndex = role.drainedIndex
            state.isDraining = role.isDraining
            state.followers = role.replica.followers
            state.caughtUp = Set(state.followers.map(\.id).filter(role.isCaughtUp))
            state.last = role.replica.lastMark.index
            state.committed = role.replica.commitIndex
            state.committedMembership = role.replica.committedMembership
            state.applied = role.applied
            state.isLagging = role.isLagging
            state.applier = role.applierReport
            state.needsApplierReports = role.needsApplierReports
            state.clockAhead = role.clockAhead(moment)
            state.clockFault = role.clockFault
            state.upgrade = role.upgrade
            state.peerUpgrades = role.peerUpgrades
            state.awaitedVoters = role.awaitedVoters
            state.leadObstacles = role.leadObstacles
        }
    }

    /// Stops the node so that a complete snapshot from the leader can replace its store. The Raft log restarts after
    /// the snapshot. `write` holds everything that this turn must persist.
    private func stopToInstallSnapshot(_ write: LogWrite) {
        isHalted = true
        logger.notice("stopping: a Raft snapshot replaces the store of this node")
        closeReplies()
        duties.install(write)
    }

    private func halt(_ reason: String) {
        // A read outside the event loop may fail because the node has already closed its files. That is no failure.
        guard !isHalted else { return }
        isHalted = true
        logger.critical("\(reason)")
        closeReplies()
        onFatal(reason)
    }

    /// Handles a failure outside the event loop. No turn is undone.
    nonisolated func failOutsideTurn(_ error: StorageError) {
        // Reported at once, because after the last turn this node ignores failures.
        if case .failedSync = error { onFatal("\(error)") }
        executor.run { self.assumeIsolated { $0.fail(error, inputs: [], before: $0.stateForUndo) } }
    }

    private func fail(_ error: StorageError, inputs: [CentreInput], before: Centre?) {
        guard case .full(let file) = error else { return halt("\(error)") }
        guard !isFull, !isHalted else { return }
        // A leader with followers stops. Another node leads, and this one rejoins with its log after a restart.
        guard let before else {
            return halt(
                "\(file): no space is left on the disk; nothing was stored. This node led the centre, so it has "
                    + "stopped, and another node leads. Start it again: that works even while the disk is full.")
        }
        logger.error("no space left: the node stores nothing until the disk has space", metadata: ["file": "\(file)"])
        role = before
        isFull = true
        publishing.withLock { $0.isWaitingForSpace = true }
        // After a failure outside the event loop, inputs from the last turn remain, such as its write acknowledgement.
        deferred += inputs.filter(refuseOrDeferUntilSpace)
        lines.closeAll(reason: Self.fullDisk)
        seatings.giveAll(nil)
        Task { await self.waitForSpace() }
    }

    // MARK: Without space

    private static let fullDisk = "the centre's disk is full"
    private var isFull = false

    private func waitForSpace() async {
        while !isHalted, !DiskSpace.isEnough(at: directory) {
            do {
                try await Task.sleep(for: .seconds(1))
            } catch {
                return
            }
        }
        logger.notice("the disk has space again")
        isFull = false
        publishing.withLock { $0.isWaitingForSpace = false }
        applier.resume(listener: receiveApplied)
        runTurns()
    }

    /// Serves reads while the disk is full. Operations are refused, and connections are closed; territories send again
    /// later. The inputs of the failed turn wait for space.
    private func serveWithoutSpace() -> Bool {
        let inputs = mailbox.take(atMost: Self.inputsPerTurn)
        deferred += inputs.filter(refuseOrDeferUntilSpace)
        return !inputs.isEmpty
    }

    /// Refuses an input that cannot be done without space. True if the input waits for space instead.
    private func refuseOrDeferUntilSpace(_ input: CentreInput) -> Bool {
        switch input {
        case .submit(let ticket, let given):
            let refusal = OwnOutcome.refused(code: OwnOutcome.diskFull, reason: Self.fullDisk)
            answer(ticket, given.map { _ in refusal })
        case .linkUp(let session, _, _): perform(.close(session, reason: Self.fullDisk))
        case .read(let ticket, _):
            // The only voter needs no quorum to confirm its leadership, and no answer has shown entries that are not
            // applied yet. Any other node would need a turn to ask the others.
            let isAlone = role.isLeader && role.replica.followers.isEmpty
            reads.give(ticket.number, isAlone ? role.applied : nil)
        case .change(let ticket, _, _, _), .transfer(let ticket, _, _): changes.give(ticket.number, .refused(.busy))
        case .carried(let ticket, _, _, _), .carriedReport(let ticket, _): carried.give(ticket.number, .notNow)
        default: break
        }
        return role.handleWhileDiskFull(input, at: clock.moment)
    }

    // MARK: Effects, one line each. `Roles` has decided what to do.

    private func perform(_ effect: CentreTurn.ImmediateEffect) {
        switch effect {
        case .sendPeer(let message): duties.send(message)
        case .loadLog(let load):
            readInBackground { [log] _ throws(StorageError) in
                let entries = try log.entries(from: load.first, through: load.last, costLimit: load.costLimit)
                return .loaded(to: load.to, entries: entries)
            }
        case .snapshotNeeded(let replica): duties.copyNeeded(replica)
        case .refusedPeer(let replica, let reason): duties.refused(replica, reason)
        case .logRefused(let author, let first, let reason):
            refusedLogs.note(author, first: first, reason: reason, at: SystemClock.wallMilliseconds)
        case .readDownlink(let session, let territory, let first, let maximumBytes):
            let known = lines.level(of: session)
            readInBackground { [self] store throws(StorageError) in
                let stored = try store.downlink(of: territory, from: first, maximumBytes: maximumBytes)
                // Items that the territory's program cannot read wait for its upgrade.
                let items = DownlinkItem.readable(stored, at: known)
                let newest = try duties.checkpoint()
                checkpoint.withLock { $0 = newest }
                return .downlinkRead(session, first: first, items: items)
            }
        case .readDigest(let session, let author, let index):
            readInBackground { store throws(StorageError) in
                .digestRead(session, author: author, index: index, digest: try store.digest(of: author, at: index))
            }
        case .committed(let ticket): looks.give(ticket.number, nil)
        case .drawElectionTicks(let range): give(.electionTicks(Int.random(in: range)))
        case .send(let session, .downlink(var downlink)):
            downlink.checkpoint = checkpoint.withLock { $0 }
            lines.send(.downlink(downlink), to: session)
        case .send(let session, .logs(let logs)):
            lines.send(.logs(duties.addKeys(logs)), to: session)
        case .send(let session, let message):
            lines.send(message, to: session)
            seatings.give(session.number, message)
        case .prepare(let mark, let payload): lane.begin(mark, payload)
        case .reseat(let session, let peer, let reseat): duties.reseat(session, peer, reseat)
        case .certify(let author, let name, let key): _ = act([.certified(author, name: name, key: key)])
        case .readFormer(let session, let ask):
            readInBackground { store throws(StorageError) in .formerRead(session, try store.former(ask)) }
        case .question(let session, let peer, let number, let bytes):
            questionInput.yield(NationalQuestion(session: session, peer: peer, number: number, bytes: bytes))
        case .close(let session, let reason):
            lines.close(session, reason: reason)
            seatings.give(session.number, nil)
        case .became(let standing):
            publishing.withLock { $0.standing = standing }
            duties.became(standing)
        case .membership(let membership): publishing.withLock { $0.membership = membership }
        case .damaged(let damage):
            isHalted = true
            onFatal("the Raft log is damaged: \(damage)")
        }
    }

    private func release(_ effect: CentreTurn.EffectAfterCommit) {
        switch effect {
        case .answer(let ticket, let outcomes): answer(ticket, outcomes)
        case .readable(let ticket, let index): reads.give(ticket.number, index)
        case .opened:
            duties.opened()
            opened.give(true)
        case .changed(let ticket, let outcome): changes.give(ticket.number, outcome)
        case .carried(let ticket, let outcome): carried.give(ticket.number, outcome)
        case .send(let session, let message): lines.send(message, to: session)
        }
    }

    private func answer(_ ticket: Ticket, _ outcomes: [OwnOutcome]) {
        guard ticket.number >= Self.firstAuditTicket else { return acts.give(ticket.number, outcomes) }
        looks.give(ticket.number, outcomes.first { if case .recorded = $0 { false } else { true } })
    }

    private func readInBackground(
        _ read: @escaping @Sendable (CentreStore) throws(StorageError) -> CentreInput
    ) {
        reading.async { [self, store] in
            do throws(StorageError) {
                give(try read(store))
            } catch {
                failOutsideTurn(error)
            }
        }
    }
}
