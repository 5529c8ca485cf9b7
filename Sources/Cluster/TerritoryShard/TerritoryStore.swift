package import Records
package import Roles
package import Storage
import StoreBase
import Synchronization
package import Uplink
import Vault
import Wire

/// Store of one territory (`store.sqlite`): its own log, entries and numbers from the centre, and the address of each
/// document.
///
/// A single thread calls `commit`, and `checkpoint` between turns. Lookups may run on any thread and see complete turns
/// only.
package final class TerritoryStore: Sendable {
    package let seat: TerritorySeat
    /// State with which the role starts.
    package let recovered: TerritoryState

    let file: DatabaseFile
    let disputable = Mutex(DiscrepancyCandidates())
    let undecodable = Mutex<Set<LogAddress>>([])
    /// Last index of the own log that this node has acknowledged (`AcknowledgedIndexFile`). If the stored log is
    /// shorter, the store was replaced by an older copy or has lost entries, and the role refuses to continue it.
    package let toldIndex: EntryIndex
    private let toldMark: AcknowledgedIndexFile
    let hasTermIndex: Bool
    private let memory: Mutex<TerritoryWriter.Memory>
    private let logs: Mutex<[LogCopyProgress]>

    /// Logs of the territory's other seats, as of the last commit. A partner can join while the node runs.
    package var formers: [LogCopyProgress] { logs.withLock { $0 } }

    /// Opens or creates the shard, and checks that the end of the log matches the stored state.
    ///
    /// - Parameters:
    ///   - path: path of `store.sqlite`. The file `told` beside it holds the `AcknowledgedIndexFile`.
    ///   - formers: logs of the territory's earlier seats; empty for the first seat.
    ///   - isReadOnly: true for a command that only reads: no node has the shard open, and the file stays unchanged.
    package init(
        path: String, seat: TerritorySeat, formers: [FormerLog] = [], isReadOnly: Bool = false
    ) throws(StorageError) {
        self.seat = seat
        let owner = FileOwner(cluster: seat.cluster, node: "territory \(seat.territory)")
        let file = try DatabaseFile(
            path: path, schema: TerritorySchema.schema, owner: owner, durability: .durable, isReadOnly: isReadOnly)
        self.file = file
        let toldMark = try AcknowledgedIndexFile(beside: path, isReadOnly: isReadOnly)
        self.toldMark = toldMark
        if !formers.isEmpty {
            let mark = formers.map { [toldMark] in toldMark.lastAcknowledged(by: $0.author) }.max() ?? 0
            try file.transaction { try TerritorySeating.settle($0, seat, formers, told: mark) }
        }
        let (state, memory) = try file.read { connection in
            (try TerritoryRecovery.state(connection, seat: seat), try TerritoryWriter.Memory(connection))
        }
        self.memory = Mutex(memory)
        logs = Mutex(state.formers)
        try ShardMigration(file: file, seat: seat).run(formers: state.formers, isReadOnly: isReadOnly)
        hasTermIndex = try file.read(EntryTermIndex.exists)
        toldIndex = toldMark.lastAcknowledged(by: seat.author.number)
        recovered = state
    }

    package var pages: DatabasePages { DatabasePages(file) }

    package func close() throws(StorageError) {
        try file.close()
    }

    /// Stores all decisions of a turn in one transaction, or none of them. A durable turn is synced once.
    package func commit(_ turn: TerritoryTurn) throws(StorageError) {
        guard !turn.storesNothing else { return }
        let before = memory.withLock { $0 }
        let (after, amended, hasDeleted) = try file.transaction(synced: turn.isDurable) { connection in
            var writer = try TerritoryWriter(connection, seat: seat, memory: before)
            for entry in turn.appended { try writer.append(entry) }
            for item in turn.taken {
                if case .givenUp(let last) = item { try writer.setAsideDocuments(ofCentreAfter: last) }
                try writer.take(item)
            }
            for row in turn.moved { try writer.save(row) }
            for former in turn.formers { try writer.save(former) }
            if let state = turn.state {
                if let last = turn.appended.last { try writer.chain(last.at, state.digest) }
                try writer.save(state, author: seat.author)
            }
            if writer.journalEntries > 0 {
                try AuditLogIndex(connection: connection)
                    .advance(by: writer.journalEntries + AuditLogIndex.stepEntries, in: seat.territory)
            }
            try EntryTermIndex(connection: connection).advance(after: turn.appended, taken: turn.taken.count)
            return (writer.memory, writer.amended, writer.hasDeleted)
        }
        memory.withLock { $0 = after }
        disputable.withLock { hasDeleted ? $0.reset() : $0.insert(amended) }
        if !turn.formers.isEmpty { logs.withLock { $0 = turn.formers } }
        if let last = turn.appended.last { toldMark.store(author: last.at.author.number, last: last.at.index) }
    }

    /// True if the write-ahead log needs `startCheckpoint` although the node has work (`DatabaseFile.needsCheckpoint`).
    package var needsCheckpoint: Bool { file.needsCheckpoint }

    /// Starts a checkpoint of a long write-ahead log on another thread.
    package func startCheckpoint() throws(StorageError) { try file.startCheckpoint() }

    /// True if the write-ahead log holds pages for a checkpoint.
    package var canCheckpoint: Bool { file.canCheckpoint }

    /// Moves the write-ahead log into the file as far as readers allow. Called while the node is idle.
    @discardableResult
    package func checkpoint() throws(StorageError) -> Int {
        try file.checkpoint()
    }

    /// Holds the shard as it is now, so that a backup can read it without a copy.
    ///
    /// - Parameter goesOn: as for `DatabaseFile.hold`.
    /// - Returns: the held file, which the caller closes, and the last entry of the own log in it.
    package func hold(
        goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) -> (file: PinnedDatabaseFile, last: EntryIndex) {
        let held = try file.hold(goesOn: goesOn)
        do throws(StorageError) {
            return (held, try held.number("SELECT last FROM state WHERE id = 1"))
        } catch {
            held.close()
            throw error
        }
    }

    /// True if an amendment may have arrived before the opening of its record.
    var hasUnlinked: Bool { memory.withLock { $0.hasUnlinked } }

    package var aside: QuarantineEntries { QuarantineEntries(file: file, seat: seat) }

    func kindNumber(_ kind: String) -> Int64? {
        memory.withLock { $0.kinds[kind] }
    }
}

/// Reads the state that the last turn stored, and compares it with the log.
enum TerritoryRecovery {
    static func kinds(_ connection: Connection) throws -> [String: Int64] {
        var kinds: [String: Int64] = [:]
        let select = try connection.statement("SELECT number, code FROM kinds")
        while try select.next() { kinds[select.text(1)] = select.integer(0) }
        return kinds
    }

    static func state(_ connection: Connection, seat: TerritorySeat) throws -> TerritoryState {
        let select = try connection.statement(
            """
            SELECT author, last, digest, stamp, counters, downlink, pass, frontier, frontier_digest, fence, cloned,
                unheard, wants_index
            FROM state WHERE id = 1
            """)
        guard try select.next() else { return Territory.genesis(of: seat) }
        defer { select.reset() }
        let author = AuthorNumber(UInt32(clamping: select.integer(0)))
        guard author == seat.author else {
            throw StorageError.foreign(
                file: connection.file, expected: "author \(seat.author.number)", found: "author \(author.number)")
        }
        guard let digest = Digest(select.bytes(2)), let frontierDigest = Digest(select.bytes(8)),
            let counters = CounterBytes.decode(select.bytes(4))
        else { throw StorageError.damaged(file: connection.file, what: "the row of the node's own state") }
        var state = TerritoryState(genesis: digest)
        state.last = EntryIndex(select.integer(1))
        state.stamp = Stamp(bits: UInt64(bitPattern: select.integer(3)))
        state.counters = counters
        state.downlink = DownlinkPosition(select.integer(5))
        state.pass = select.bytes(6)
        state.frontier = EntryIndex(select.integer(7))
        state.frontierDigest = frontierDigest
        state.fence = select.isNull(9) ? nil : select.text(9)
        state.isCloned = select.integer(10) != 0
        state.awaitsDownlink = select.integer(11) != 0
        state.mustRebuildIndex = select.integer(12) != 0
        state.formers = try TerritorySeating.formers(connection)
        state.aside = try TerritorySeating.aside(connection)
        state.checkpoint = try CheckpointRow.load(connection)
        state.hasLostDecisions = try LostActs.areReported(hasDownlink: !state.awaitsDownlink, connection)
        try check(state, connection, seat: seat)
        return state
    }

    private static func check(_ state: TerritoryState, _ connection: Connection, seat: TerritorySeat) throws {
        let first = LogAddress(author: seat.author, index: 0).packed
        let end = try connection.statement("SELECT max(at) FROM entries WHERE at >= ? AND at < ?")
        end.bind(first, first + 1 << 40)
        _ = try end.next()
        let held = end.optionalInteger(0).map { LogAddress(packed: $0).index } ?? 0
        end.reset()
        guard held >= state.last else { throw StorageError.shortLog(held: held, told: state.last) }
        guard held == state.last else {
            throw StorageError.damaged(
                file: connection.file, what: "the log ends at entry \(held) instead of entry \(state.last)")
        }
        guard state.last > 0 else { return }
        // The check covers the last turns: their entries are read from the file and hashed again.
        let before = try LogRows.chain(connection, seat: seat, before: state.last)
        let digest = try LogRows.digest(connection, seat: seat, at: state.last, from: before)
        guard digest == state.digest else {
            throw StorageError.damaged(
                file: connection.file, what: "entries \(before.index + 1) to \(state.last) do not match their digest")
        }
    }
}

/// Byte format of serial counters. Each counter has the length of the kind's code (1 byte), the code, the year (2) and
/// the last serial (4), little-endian.
enum CounterBytes {
    static func encode(_ counters: [SerialCounter]) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(counters.count * 16)
        for counter in counters {
            precondition(counter.kind.utf8.count < 256, "a card kind's code is short: \(counter.kind)")
            bytes.append(UInt8(counter.kind.utf8.count))
            bytes.append(contentsOf: counter.kind.utf8)
            withUnsafeBytes(of: counter.year.littleEndian) { bytes.append(contentsOf: $0) }
            withUnsafeBytes(of: counter.last.littleEndian) { bytes.append(contentsOf: $0) }
        }
        return bytes
    }

    static func decode(_ bytes: [UInt8]) -> [SerialCounter]? {
        var counters: [SerialCounter] = []
        var rest = bytes[...]
        while let length = rest.popFirst() {
            guard rest.count >= Int(length) + 6 else { return nil }
            let kind = String(decoding: rest.prefix(Int(length)), as: UTF8.self)
            rest = rest.dropFirst(Int(length))
            let year = rest.prefix(2).reversed().reduce(UInt16(0)) { $0 << 8 | UInt16($1) }
            rest = rest.dropFirst(2)
            let last = rest.prefix(4).reversed().reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
            rest = rest.dropFirst(4)
            counters.append(SerialCounter(kind: kind, year: year, last: last))
        }
        return counters
    }
}
