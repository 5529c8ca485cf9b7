import CentreState
import Consensus
import Foundation
import Law
import Records
import Roles
import Simulation
import Storage
import Synchronization
import Uplink
import Vault
import Wire

/// Notes when an index syncs its store, which it does before it writes or deletes rows.
private final class IndexSyncs: Sendable {
    private let isSeen = Atomic(false)

    init(_ index: NodeIndex) {
        let sync = index.makeStoreDurable
        index.makeStoreDurable = { () throws(StorageError) in
            try sync?()
            self.isSeen.store(true, ordering: .relaxed)
        }
    }

    /// Returns true if there was a sync since the last call.
    func take() -> Bool { isSeen.exchange(false, ordering: .relaxed) }
}

/// Copy of the leader's store for one follower.
struct SentCopy {
    let disk: DiskImage
    let head: SnapshotHead
    /// True if the follower has the whole copy.
    var hasArrived = false
}

/// Simulated node of the centre: the real role and the real store, run turn by turn as in `CentreNode`.
final class CentreHost {
    let id: ReplicaID
    private let founding: StoredState
    private let mix: SystemMix
    var disk: DiskImage
    /// Copy of the keyring's files.
    var keyringCopy: DiskImage?
    private(set) var store: CentreStore?
    private(set) var log: RaftStore?
    private(set) var keys: NodeKeys?
    private var preparer: CentrePreparer?
    /// Batches that are prepared and not applied yet.
    private var prepared = PreparedBatches()
    var role: Centre?
    var run = 0
    var inbox: [CentreInput] = []
    var deferred: [CentreInput] = []
    /// Committed entries that are not applied yet. `applyNext` applies them in parts, outside the turns.
    private(set) var toApply: [Replica.CommittedRange] = []
    var bug: ApplyBug?
    /// Last batch that this process failed to apply.
    private(set) var failure: BatchRejection?
    var hasTurn = false
    var isApplying = false
    var pausedUntil: UInt64 = 0
    /// Time at which the last turn began.
    var turnedAt: UInt64 = 0
    /// Time until which the disk is full.
    var fullUntil: UInt64 = 0
    /// Free bytes on the disk beside the node's own files, for copies of its store; nil if there is no limit.
    var room: UInt64?
    var isWaitingForSpace = false
    var skew: Int64 = 0
    /// Term that the node led at the last check although it doubted its clock.
    var doubtfulLead: Term?
    /// Stage of the next turn at which the process ends.
    var endsAt: Stage?
    /// True if the node left the group for good. Its number never returns.
    var isRetired = false
    /// True after a byte of its Raft log changed while the node was stopped.
    var isDamaged = false
    /// Identity of the mark file beside the Raft log. A copy of the directory has another one.
    private var placeFile: InodeMark?
    private var backup: DiskImage?
    var lacksPatch: Bool
    /// True once the directory was restored from a copy. The node then refuses to start.
    var isRestored = false
    /// Copies of this node's store on their way to followers. The log is not cut meanwhile.
    var copies: [ReplicaID: SentCopy] = [:]
    /// Copies of the store that this node offers to followers, and the files of the present copy.
    var offers = SnapshotOffers(now: SystemWorld.origin)
    var copy: DiskImage?
    /// Copy that this node receives, and the bytes received so far.
    var inHand = HeldSnapshot()
    var incoming: [UInt8] = []
    /// Pieces of logs that arrived in bundles, by author.
    var stagedBundles: [UInt32: SystemWorld.StagedBundles] = [:]
    /// Head of the complete copy that is ready to be installed here.
    var staged: SnapshotHead?
    /// Synced bytes of the store's write-ahead log. They survive a loss of power.
    private var synced = 0
    private var indexSyncs: IndexSyncs?
    private var commitsSinceCheckpoint = 0
    var erasureCut = CentreHost.newErasureCut
    /// Log index through which the log was cut, because keys for earlier entries are deleted.
    var cut: LogIndex { erasureCut.cut }
    /// Keys are deleted every half second, so a member gets ten whole seconds to apply a destruction.
    private static var newErasureCut: ErasureCompaction { ErasureCompaction(patience: .milliseconds(10_500)) }

    static let cluster = [UInt8](repeating: 7, count: 16)
    static let owner = FileOwner(cluster: cluster, node: "centre")
    static let file = "store.sqlite"
    static let logFolder = "raft"
    /// Size of a log segment. It is far smaller than in a real node, so that segments are often begun, freed and
    /// overwritten.
    private static let segmentBytes = 16 << 10
    static let indexFile = "index.sqlite"

    /// - Parameter member: node whose keys a new member of the group gets; nil for a founder.
    init(_ id: ReplicaID, founding: StoredState, mix: SystemMix, lacksPatch: Bool, keysOf member: NodeKeys?) throws {
        self.id = id
        self.lacksPatch = lacksPatch
        self.founding = founding
        self.mix = mix
        let voters = founding.base.membership.voters.count
        disk = try Templates.disk("centre-of-\(voters)", as: "centre-\(id)") { disk in
            let index = try NodeIndex(path: disk.file(Self.indexFile), owner: Self.owner, limits: .small)
            let keys = try NodeKeys(disk, owner: Self.owner)
            if member == nil { try keys.plant(.centre) }
            let (store, log) = try Self.open(disk, founding: founding, keys: keys, index: index)
            try log.close()
            try store.close()
            try index.close()
            try keys.close()
        }
        guard let member else { return }
        let keys = try NodeKeys(disk, owner: Self.owner)
        try keys.merge(from: member)
        try keys.close()
    }

    var isUp: Bool { role != nil }
    var staging: StagedStore {
        StagedStore(store: disk.file(Self.file), log: disk.file(Self.logFolder), index: disk.file(Self.indexFile))
    }
    var salt: UInt64 { id.number << 32 | UInt64(run) }

    private static func open(
        _ disk: DiskImage, founding: StoredState, keys: NodeKeys, index: NodeIndex
    ) throws -> (CentreStore, RaftStore) {
        let store = try CentreStore(
            path: disk.file(file), owner: owner, centre: "centre-1", catalogue: Papers.catalogue,
            authorities: PersonalActs.authorities, blind: SimulatedKeys.blind, opening: keys, index: index)
        let log = try RaftStore(
            path: disk.file(logFolder), owner: owner, founding: founding, beside: store, segmentBytes: segmentBytes)
        return (store, log)
    }

    /// Returns false if the files were copied here, as `CentreDirectoryTrust.check` finds.
    func isInPlace() throws -> Bool {
        guard let kept = try RaftDirectoryMark(log: disk.file(Self.logFolder)).place() else { return true }
        return kept == placeFile
    }

    func start() throws {
        staged = nil
        if try staging.carryOutPlan() { try NodeIndex.remove(path: disk.file(Self.indexFile)) }
        let index = try NodeIndex(path: disk.file(Self.indexFile), owner: Self.owner, limits: .small)
        let keys = try NodeKeys(disk, owner: Self.owner)
        let (store, log) = try Self.open(disk, founding: founding, keys: keys, index: index)
        // The process can end after it applied a seat and before it stored the key tree.
        for seat in try store.seats() { try keys.plant(seat.author) }
        run += 1
        let place = InodeMark(inode: id.number << 32 | UInt64(run), born: 0, written: 0)
        try RaftDirectoryMark(log: disk.file(Self.logFolder)).keep(place)
        placeFile = place
        var limits = ReplicaLimits()
        limits.cacheCost = 64 << 10
        var start = try store.load(
            log, replica: id, limits: limits, opening: .started(nonceSalt: salt, software: "simulated"),
            logStep: mix.logBytes)
        start.log.stepsForAbsent = 8
        role = try Centre(start)
        (self.store, self.log, self.keys) = (store, log, keys)
        preparer = try store.preparer()
        indexSyncs = IndexSyncs(store.index)
        synced = disk.committedLogBytes(Self.file) ?? 0
    }

    /// Ends the process. Copies the files before it closes them, because closing would complete them.
    func end(losesPower: Bool, torn: Int, losesIndex: Bool) throws {
        guard isUp, let log else { return }
        let written = log.written
        let logName = written.file.dropFirst(disk.path.count + 1)
        let cut = [Self.file + "-wal": synced, String(logName): written.synced]
        let next = try disk.afterEnd(as: "centre-\(id)", cut: losesPower ? cut : [:], torn: torn)
        try close()
        if losesIndex { try NodeIndex.remove(path: next.file(Self.indexFile)) }
        disk.remove()
        disk = next
    }

    /// Closes the node in good order, with everything stored.
    func close() throws {
        guard let store, let log, let keys else { return }
        role = nil
        (inbox, deferred, toApply, prepared) = ([], [], [], PreparedBatches())
        (hasTurn, endsAt, pausedUntil, isWaitingForSpace) = (false, nil, 0, false)
        (isApplying, failure) = (false, nil)
        for copy in copies.values { copy.disk.remove() }
        (copies, staged) = ([:], nil)
        removeCopy()
        (offers, inHand, incoming) = (SnapshotOffers(now: SystemWorld.origin), HeldSnapshot(), [])
        try log.close()
        try store.close()
        try store.index.close()
        try keys.close()
        (self.store, self.log, self.keys) = (nil, nil, nil)
        erasureCut = Self.newErasureCut
    }

    // MARK: Parts of a turn

    func prepare(_ mark: LogPosition, _ payload: [UInt8]) {
        guard prepared.batch(mark, of: payload) == nil, let batch = preparer?.prepare(payload: payload) else { return }
        prepared.keep(batch, of: payload, at: mark)
    }

    func commit(_ turn: CentreTurn) throws {
        guard let log, !turn.storesNothing else { return }
        try log.commit(turn.persist, seats: turn.seats, synced: turn.isDurable)
    }

    /// Queues the committed entries of a turn for `applyNext`.
    func take(_ turn: CentreTurn) { toApply += turn.apply }

    // MARK: Outside the turns

    var canApply: Bool { toApply.first.map { verdict(on: $0.first) != .wait } ?? false }

    private func verdict(on index: LogIndex) -> RejectionLog.Verdict {
        role?.rejections.verdict(on: index, failed: failure?.batch) ?? .wait
    }

    /// Applies the next part of the committed entries, as `Node.Applier` does.
    func applyNext() throws -> CentreApplied? {
        guard let store, canApply else { return nil }
        let (slice, destruction) = try nextSlice()
        if let failed = try bug?.failure(in: slice, store) {
            failure = failed
            return nil
        }
        guard let last = slice.last?.mark.index else { return nil }
        let before = disk.committedLogBytes(Self.file) ?? 0
        let former = try destruction.map { try BeforeDestruction($0, store) }
        // A sync before this transaction does not cover it.
        _ = indexSyncs?.take()
        let applied = try store.apply(slice)
        try former?.check(store, "centre-\(id)")
        for entry in applied.entries {
            guard case .own(let outcomes) = entry.result else { continue }
            for case .seated(_, let author, _) in outcomes { try keys?.plant(author) }
        }
        let after = disk.committedLogBytes(Self.file) ?? 0
        // A shorter log means that a checkpoint has moved all old frames into the database file.
        if after < before { synced = 0 }
        while try store.index.work() {}
        if indexSyncs?.take() == true, let length = disk.committedLogBytes(Self.file) { synced = length }
        commitsSinceCheckpoint += 1
        toApply.removeAll { $0.last <= last }
        if let next = toApply.first, next.first <= last {
            toApply[0] = Replica.CommittedRange(
                first: last.next, last: next.last, entries: Array(next.entries.drop { $0.index <= last }))
        }
        _ = prepared.release(through: last)
        return applied
    }

    /// Deletes keys whose orders are on the disk, as `KeyErasure.runErasures` does.
    func eraseKeys(planted: PlantedNodeBug?) throws {
        guard let store, let keys else { return }
        let before = disk.committedLogBytes(Self.file)
        let orders = try store.erasures.orders(after: try keys.erased().number, limit: 1_000)
        // Only a store that makes an act durable writes here, and it syncs what it writes.
        if let after = disk.committedLogBytes(Self.file), after != before { synced = after }
        try keys.erase(orders, planted: planted)
    }

    /// Returns true if the node would apply entries after this index without keys that the others had for them, as
    /// `GroupMessages.lacksKeys` finds.
    func lacksKeys(before index: LogIndex) throws -> Bool {
        let missing = try keys?.missingBefore() ?? 0
        return index < missing && role?.applied ?? 0 < missing
    }

    /// Returns the next entries to apply. A part ends after an entry that assigns a seat. An act that destroys data is
    /// a part of its own, so that figures before and after it can be compared.
    private func nextSlice() throws -> (slice: [CentreStore.Application], destruction: PersonalActs.Destruction?) {
        guard let log, let next = toApply.first else { return ([], nil) }
        let entries =
            next.entries.isEmpty
            ? try log.entries(from: next.first, through: next.last, costLimit: mix.applyBytes) : next.entries
        var slice: [CentreStore.Application] = []
        var bytes = 0
        for entry in entries {
            let verdict = verdict(on: entry.index)
            if verdict == .wait { break }
            bytes += entry.cost
            guard let payload = entry.payload.proposedBytes else {
                slice.append(.nothing(entry.mark))
                continue
            }
            let destruction = PersonalActs.destruction(in: payload)
            if destruction != nil, !slice.isEmpty { break }
            prepare(entry.mark, payload)
            guard let batch = prepared.batch(entry.mark, of: payload) else { break }
            slice.append(CentreStore.Application.proposal(entry.mark, batch).following(verdict))
            if let destruction { return (slice, destruction) }
            if bytes > mix.applyBytes || batch.isSeating { break }
        }
        guard !slice.isEmpty else {
            throw Violation("storage", "centre-\(id): entries \(next.first) to \(next.last) are missing")
        }
        return (slice, nil)
    }

    /// Runs checkpoints far more often than a real node, whose log first grows to 8 MiB. So a run reveals their faults.
    func checkpointIfDue() throws {
        guard commitsSinceCheckpoint >= 8 else { return }
        commitsSinceCheckpoint = 0
        try store?.checkpoint()
        synced = disk.committedLogBytes(Self.file) ?? 0
    }

    /// Stores a complete copy of the leader's store.
    func stage(_ bytes: Data, _ head: SnapshotHead) throws {
        try bytes.write(to: URL(fileURLWithPath: staging.path))
        staged = head
    }

    /// Plans to replace store and log by the complete copy. The next start carries out the plan.
    func install(_ write: LogWrite) throws {
        try staging.prepare(write, owner: Self.owner)
    }

    func removeDisk() {
        disk.remove()
        keyringCopy?.remove()
        backup?.remove()
    }

    func backUp() throws {
        backup?.remove()
        backup = try disk.copy(as: "backup-of-centre-\(id)")
    }

    /// Restores the whole directory from the last copy. Returns false if there is no copy.
    func putBack() throws -> Bool {
        guard let backup else { return false }
        try close()
        disk.remove()
        disk = try backup.copy(as: "centre-\(id)")
        placeFile = nil
        return true
    }

    /// Size of the store.
    var storeBytes: UInt64 { disk.bytes(Self.file) }

    /// Returns true if the disk has room for a copy, as `SnapshotSender.lack` finds.
    var hasRoomForCopy: Bool {
        guard let room else { return true }
        return SnapshotOffers.bytesNeeded(store: storeBytes, index: disk.bytes(Self.indexFile)) <= room
    }

    /// Deletes the copy that was made for followers.
    func removeCopy() {
        copy?.remove()
        copy = nil
    }

    /// Deletes a staged piece that was used or is useless.
    func drop(_ piece: BundleStaging.Piece, of author: UInt32) {
        stagedBundles[author]?.staging.remove(piece)
        stagedBundles[author]?.frames[piece.name] = nil
    }
}
