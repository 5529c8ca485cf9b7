import Law
import Logging
import NodeBase
import Records
import Replication
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Uplink
import Vault
import Wire

/// Simulated node of a territory: the real role and the real shard, run turn by turn as in `TerritoryNode`.
final class TerritoryHost {
    /// Number of this machine.
    let number: Int
    let site: Site
    private let sealing: SimulatedKeys
    var disk: DiskImage
    /// Copy of the keyring's files, and its mark of the key numbers.
    var keyringCopy: DiskImage?
    var leafCopy: UInt64 = 0
    var reusedKeys = ReusedKeys()
    private(set) var store: TerritoryStore?
    private(set) var index: NodeIndex?
    private(set) var keys: NodeKeys?
    /// The law as the centre's decisions have changed it.
    private(set) var law = PersonalActs.law()
    private var moving: QuarantineMover?
    var role: Territory?
    var run = 0
    private(set) var sealer: Sealer
    var inbox: [TerritoryInput] = []
    var deferred: [TerritoryInput] = []
    var hasTurn = false
    var pausedUntil: UInt64 = 0
    /// True while a turn waits for the end of a pause. A later, shorter pause does not move that turn.
    var isTurnPostponed = false
    var fullUntil: UInt64 = 0
    var skew: Int64 = 0
    /// True if the last turn has set entries of another log aside.
    var hasJustSetAside = false
    /// Deletion of keys in this process.
    var erasure = Erasure()
    var receipts = TakenReceipts()
    /// True after any clock has jumped. The node may then doubt its own clock.
    var mayDoubtClock = false
    /// True if the centre sent the right time to this process.
    var knowsTime = false
    /// True if the centre sent a time to this process that is days off.
    var isMisled = false
    var endsAt: Stage?
    var dials = 0
    var dialled = SystemWorld.Dials()
    private var synced = 0
    private var turnsSinceCheckpoint = 0
    let leaves = Leaves(after: 0)

    var shard: Shard
    /// File with the node's identity. If it names another seat than the shard, the next start begins a new log.
    var identity: NodeIdentityFile
    /// Identity of the mark file beside the store. A copy of the directory has another one.
    var placeFile: InodeMark?
    /// Number of mark files that this machine has created.
    private var places: UInt64 = 0
    /// Seeds of key trees for the next seats, as the keyring holds them.
    var seeds: [SeedName: Secret] = [:]
    /// True if the files lie where the node wrote them, as far as the node can tell.
    private(set) var isInPlace = true
    /// Received items that a planted bug stores one turn late.
    private var later: [ShardChange] = []
    var submittedCount = 0
    /// Documents that the clerks submit in addition to `SystemMix.documents`.
    var extraDocuments = 0
    /// Copy of the whole directory, made while the node ran.
    var backup: Backup?
    /// True if the centre may refuse the node: its files were copied or restored, or its body may be closed.
    var isSuspect = false
    /// Number of times that the line still breaks right after a welcome, and whether the last break also cuts the
    /// power.
    var flaps = 0
    var losesPowerAfterFlaps = false
    /// True if the whole machine will be copied once the centre refuses its log.
    var isImagedWhenRefused = false
    /// True if the directory will be copied once the node has a new seat.
    var isCopiedWhenSeated = false
    /// Pass that was stored last, and the last one that survives a loss of power.
    private var pass: [UInt8] = []
    private(set) var durablePass: [UInt8] = []
    /// True if the whole machine was restored or copied, which the node cannot detect.
    var isExcused = false
    /// True if the machine is gone, or if another node has adopted its directory.
    var isRetired = false

    var partnerSettings: PartnerSettings?
    /// True if turns are stored by the product's `TerritoryStoring`. Older seeds plant bugs in steps of their own.
    var storesAsNode = false
    private(set) var storing: (turns: TerritoryStoring, opener: BlockOpener)?
    var losesDiskAt: LossPoint?
    /// Number of destructions at the partner when this node last looked.
    var lateDestructions = 0
    /// True once the node has set aside entries of another node's log. It refuses documents while it moves them.
    private var hasCutCopy = false

    private static let dictionaries = BlockDictionaries(Papers.catalogue)

    static let file = "store.sqlite"
    private static let indexFile = "index.sqlite"
    /// Mark file that a join creates.
    private static let joined = InodeMark(inode: 0, born: 0, written: 0)

    /// Creates a machine with a copy of another directory, or with a new directory.
    ///
    /// - Parameter formerKeys: keys of earlier seats, which the centre sends to a node on a bare disk.
    init(
        number: Int, site: Site, identity: NodeIdentityFile, sealing: SimulatedKeys, copyOf original: Backup?,
        formerKeys: KeyringCopy = KeyringCopy()
    ) throws {
        self.number = number
        self.site = site
        self.sealing = sealing
        self.identity = identity
        sealer = Sealer(author: identity.seat.author, salt: 0, leaves: leaves)
        if let original {
            shard = original.shard
            seeds = original.seeds
            placeFile = original.placeFile
            disk = try original.disk.copy(as: identity.seat.territory)
        } else {
            shard = Shard(identity.seat)
            let owner = FileOwner(cluster: CentreHost.cluster, node: "territory \(identity.seat.territory)")
            disk = try Templates.disk(identity.seat.territory, as: identity.seat.territory) { disk in
                try NodeIndex(path: disk.file(Self.indexFile), owner: owner).close()
                let store = try TerritoryStore(path: disk.file(Self.file), seat: identity.seat)
                try store.keep(Self.joined)
                try store.close()
                try NodeKeys(disk, owner: owner).close()
            }
            placeFile = Self.joined
            guard !formerKeys.nodes.isEmpty else { return }
            let keys = try NodeKeys(disk, owner: owner)
            try keys.merge(formerKeys)
            try keys.close()
        }
    }

    var owner: FileOwner { FileOwner(cluster: CentreHost.cluster, node: "territory \(name)") }

    /// Number of the territory.
    var place: Int { site.place }
    var isUp: Bool { role != nil }
    var mayRefuseForPartner: Bool { partnerSettings?.requiresCopy == true || hasCutCopy }
    /// True if the node registers nothing because it doubts its clock.
    var doubtsClock: Bool {
        guard let role, role.unavailability == nil, case .readOnly(let why)? = role.registrationStop else {
            return false
        }
        return !why.hasPrefix("two copies")
    }
    var seat: TerritorySeat { shard.seat }
    var last: EntryIndex { shard.last }
    var name: String { identity.seat.territory }
    /// Name of this machine in messages.
    var label: String { "\(name)#\(number)" }

    func start(planted: PlantedNodeBug?) throws {
        if identity.seat != shard.seat { shard.begin(as: identity.seat) }
        let store = try TerritoryStore(path: disk.file(Self.file), seat: identity.seat, formers: identity.formers)
        let state = store.recovered
        guard state.last == last, state.digest == shard.digest else {
            throw Violation("I2", "\(label) committed \(last) entries and starts with \(state.last)")
        }
        guard state.downlink == shard.downlink else {
            throw Violation("downlink", "\(label) stored \(shard.downlink) items and starts at \(state.downlink)")
        }
        run += 1
        let salt = UInt64(number) << 48 | UInt64(seat.author.number) << 32 | UInt64(run)
        sealer = Sealer(author: seat.author, salt: salt, leaves: leaves)
        if shard.countsLeaves, planted != .keyNumbersRepeat, let last = try store.lastLeaf() {
            leaves.mark = max(leaves.mark, last)
        }
        law = PersonalActs.law()
        _ = try store.restore(law, index: disk.file(Self.indexFile))
        let index = try TerritoryIndexing.open(
            path: disk.file(Self.indexFile), owner: owner, for: store, limits: .small)
        let keys = try NodeKeys(disk, owner: owner, only: state.awaitsDownlink ? seat.author : nil)
        try keys.plant(seat.author)
        if planted != .indexNotCompleted {
            try TerritoryIndexing(
                store: store, index: index, opener: keys, blind: SimulatedKeys.blind, catalogue: Papers.catalogue
            ).complete()
        }
        isInPlace = try renewPlace(store)
        moving = QuarantineMover(
            store: store, blind: SimulatedKeys.blind, catalogue: { Papers.catalogue }
        ) { entry, at, salt in
            guard case .document(let document) = entry.body else { return [] }
            return keys.plains(of: document, at: at, salt: salt)
        } seal: { [sealing, sealer] plain, slot, document in
            let record = document.map { SimulatedKeys.identity($0) } ?? RecordID(high: 0, low: 0)
            return sealing.seal(
                plain, slot: slot, leaf: sealer.leaves.draw(), author: sealer.author, salt: sealer.salt, record: record)
        }
        (self.store, self.index, self.keys) = (store, index, keys)
        synced = disk.committedLogBytes(Self.file) ?? 0
        role = Territory(
            seat: seat, state: state, told: store.toldIndex, trust: isInPlace ? .unconfirmed : .copied,
            partner: partnerSettings)
        guard storesAsNode else { return }
        let opener = BlockOpener(
            dictionaries: Self.dictionaries, trees: try keys.keyring.trees(),
            only: state.awaitsDownlink ? seat.author.number : nil)
        let turns = TerritoryStoring(
            store: store, index: index, keyring: keys.keyring, opener: opener, law: law, blind: SimulatedKeys.blind,
            logger: .silent)
        storing = (turns, opener)
    }

    /// Returns false if the files were copied here. Otherwise creates a new mark file, as `DirectoryMark` does with a
    /// file's inode.
    private func renewPlace(_ store: TerritoryStore) throws -> Bool {
        if let kept = try store.place(), kept != placeFile { return false }
        try makePlace(store)
        return true
    }

    private func makePlace(_ store: TerritoryStore) throws {
        places += 1
        let next = InodeMark(inode: UInt64(number) << 32 | places, born: 0, written: 0)
        try store.keep(next)
        placeFile = next
    }

    /// Stores the new identity and then a new mark file, as `TerritoryReseating.reseat` does.
    func begin(as identity: NodeIdentityFile) throws {
        self.identity = identity
        guard let store else { return }
        try makePlace(store)
        synced = disk.committedLogBytes(Self.file) ?? 0
    }

    func end(losesPower: Bool, torn: Int, losesIndex: Bool) throws {
        guard isUp else { return }
        let next = try disk.afterEnd(as: name, cut: losesPower ? [Self.file + "-wal": synced] : [:], torn: torn)
        if losesIndex { try NodeIndex.remove(path: next.file(Self.indexFile)) }
        try close()
        disk.remove()
        disk = next
    }

    func close() throws {
        role = nil
        (inbox, deferred, later) = ([], [], [])
        (hasTurn, endsAt, pausedUntil, knowsTime, isMisled) = (false, nil, 0, false, false)
        try index?.close()
        try store?.close()
        try keys?.close()
        (store, index, keys, moving, storing) = (nil, nil, nil, nil, nil)
        erasure = Erasure()
        receipts.arriving = [:]
    }

    func removeDisk() {
        disk.remove()
        keyringCopy?.remove()
        backup?.disk.remove()
    }

    // MARK: Parts of a turn

    func rows(for inputs: [TerritoryInput]) throws -> TerritoryRows {
        guard let role, let index, let store else { return TerritoryRows() }
        if let storing { return try storing.turns.rows(for: inputs, role) }
        let local = try role.formerReads(for: inputs).map { try store.entries(from: $0.first, count: $0.count) }
        let documents = try index.known(role.reads(for: inputs))
        return TerritoryRows(
            documents: documents, local: local ?? [],
            setAside: role.mayIndexQuarantined ? try store.aside.displaced(among: documents) : [],
            digests: try store.digests(of: role.copyReads(for: inputs)))
    }

    /// - Returns: the entries that were written to the node's own log.
    func commit(_ decided: TerritoryTurn, planted: PlantedNodeBug?) throws -> [WrittenLogs.Line] {
        if let storing { return try commit(decided, by: storing.turns) }
        guard let store, let index, !decided.storesNothing else { return [] }
        var turn = decided
        if planted == .receiptsStoredLater { (turn.taken, later) = (later, decided.taken) }
        var came: [AppendedEntry] = []
        var back: [AppendedEntry] = []
        var granted: [GrantedKey] = []
        for item in decided.taken {
            switch item {
            case .entry(let entry, _, let keys):
                came.append(entry)
                granted += keys
            case .former(let entry, _): back.append(entry)
            default: break
            }
        }
        try keys?.grant(granted.map { ($0.author.number, $0.leaf, $0.key) })
        let before = disk.committedLogBytes(Self.file) ?? 0
        try store.commit(turn)
        pass = turn.state?.pass ?? pass
        if turn.isDurable { durablePass = pass }
        let after = disk.committedLogBytes(Self.file) ?? 0
        if turn.isDurable { synced = after } else if after < before { synced = 0 }
        try index.insert(came)
        try index.insert(turn.appended)
        try index.insert(back)
        if let state = turn.state { try index.cover(downlink: state.downlink) }
        while try index.work() {}
        // The index syncs the store before it writes.
        if let length = disk.committedLogBytes(Self.file), length != after { (synced, durablePass) = (length, pass) }
        // A decision that comes again has no effect.
        for case .decision(_, _, let decision) in turn.taken { _ = law.refusal(of: decision) }
        let lines = try turn.appended.map { try shard.append($0) }
        shard.took(decided.taken)
        turnsSinceCheckpoint += 1
        return lines
    }

    private func commit(_ turn: TerritoryTurn, by storing: TerritoryStoring) throws -> [WrittenLogs.Line] {
        guard let index, let role else { return [] }
        let before = disk.committedLogBytes(Self.file) ?? 0
        let commit = try storing.commit(turn, downlink: role.state.downlink)
        var keyed = Set(turn.keys.map(\.author))
        for case .entry(_, _, let granted) in turn.taken { keyed.formUnion(granted.map(\.author.number)) }
        try keys?.reload(keyed)
        guard commit != nil else { return [] }
        pass = turn.state?.pass ?? pass
        let after = disk.committedLogBytes(Self.file) ?? 0
        if turn.isDurable { (synced, durablePass) = (after, pass) } else if after < before { synced = 0 }
        while try index.work() {}
        // The index syncs the store before it writes.
        if let length = disk.committedLogBytes(Self.file), length != after { (synced, durablePass) = (length, pass) }
        for case .setAside(let common, _) in turn.taken where role.state.copy(of: common.author) != nil {
            hasCutCopy = true
        }
        // A copy that has grown can have destroyed blocks, so a round follows, as in `ErasureRounds`.
        for case .former(let entry, _) in turn.taken where role.state.copy(of: entry.at.author) != nil {
            erasure.nextRound = 0
        }
        shard.took(turn.taken)
        turnsSinceCheckpoint += 1
        return try turn.appended.map { try shard.append($0) }
    }

    /// Runs checkpoints far more often than a real node, whose log first grows to 8 MiB. So a run reveals their faults.
    func checkpointIfDue() throws {
        guard turnsSinceCheckpoint >= 16 else { return }
        turnsSinceCheckpoint = 0
        try store?.checkpoint()
        synced = disk.committedLogBytes(Self.file) ?? 0
        durablePass = pass
    }

    /// Reads the next entries aside and seals them for their new places after the end of the log.
    func moveQuarantined() throws {
        guard let role, let moved = try moving?.next(after: role.state.last) else { return }
        deferred.insert(moved, at: 0)
    }

    // MARK: Reading

    /// Returns the opening of a record and all entries that the shard has of it, opened with the node's keys. Blocked
    /// and destroyed data are left out. Returns nil if the node does not show the record.
    func read(_ record: RecordID) throws -> (opening: LogAddress, entries: [ReadEntry])? {
        try index?.known([record])[record].flatMap { try read(record, containing: $0.opening) }
    }

    /// Selects one of the records with this id by an entry, as `TerritoryService.records(linkedTo:)` does.
    func read(_ record: RecordID, containing at: LogAddress) throws -> (opening: LogAddress, entries: [ReadEntry])? {
        guard let store, let keys else { return nil }
        let opening = try store.opening(of: at)
        let closures = law.current.personal.closures(of: record)
        guard !store.recovered.awaitsDownlink || opening.author == seat.author else { return nil }
        var numbers: [LogAddress: Serial] = [:]
        let entries = try store.record(opening: opening).compactMap { row -> ReadEntry? in
            numbers[row.at] = try row.confirmed ?? store.held(opening: row.at)?.confirmed
            guard let read = ReadEntry(row.at, bytes: row.bytes) else { return nil }
            var entry = read
            entry.opened = keys.open(read.document, at: row.at, salt: row.nonceSalt ?? 0).filter { block in
                !closures.contains { $0.includes(block.slot, of: record, in: row.at, opens: read.opens) }
            }
            return entry
        }
        let own = store.formers.map(\.author) + [seat.author]
        let records = entries.separated(numbers: numbers, in: Papers.catalogue, isOwn: own.contains)
        return (opening, records.first { $0.contains { $0.at == at } } ?? records[0])
    }
}

/// Copy of a whole directory at one moment.
struct Backup {
    let disk: DiskImage
    let shard: Shard
    let identity: NodeIdentityFile
    let seeds: [SeedName: Secret]
    let placeFile: InodeMark?
    /// Number of answers that the oracle had noted at that moment.
    let answers: UInt64
}

/// Name under which the keyring holds the seed of the next seat.
struct SeedName: Hashable {
    /// Author of the present seat.
    var author: UInt32
    /// Identity of the mark file if the files were copied, else nil.
    var place: InodeMark?
}
