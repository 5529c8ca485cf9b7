package import Records
import Roles
package import Storage
package import StoreBase
import Uplink
import Vault
import Wire

/// Copies entries from another copy of the node's directory (design, "Lost data").
extension TerritoryStore {
    /// Limit for one read of the other copy's table `aside`.
    private static let rowsAtOnce = 256

    /// Sets aside the entries that only the other copy holds. The node moves them into its log at the next start. The
    /// entries come from the other copy's own log, its former logs, and its table `aside`. Calling it twice changes
    /// nothing.
    ///
    /// - Parameters:
    ///   - isTrial: true to count the entries without storing them.
    ///   - inspect: receives each entry that this shard lacks. It must not use the shard.
    package func adopt(
        _ other: AdoptedShard, isTrial: Bool, inspect: @escaping (QuarantineEntry) -> Void = { _ in }
    ) throws(StorageError) -> Adoption {
        var adoption = Adoption(isTrial: isTrial, inspect: inspect)
        // The adopted cards can need an edition that the centre has lost.
        let decisions = try other.read { store throws(StorageError) -> [LostActs.Row]? in
            try store.file.read(LostActs.adoptable)
        }
        adoption.lacksDecisions = decisions == nil
        if let decisions, !isTrial { try file.transaction { try LostActs.adopt(decisions, $0) } }
        let isAsideRead = try adoptAside(of: other, &adoption)
        adoption.lacksQuarantined = !isAsideRead && other.mayHaveWaitingEntries
        var end: Origin?
        for log in other.logs { end = try adopt(log, of: other, from: end, &adoption) }
        for (author, range) in adoption.lost {
            let numbers = try other.read { store throws(StorageError) -> [String]? in
                try store.numbers(of: author, range)
            }
            adoption.lostCards += numbers ?? []
        }
        return adoption
    }

    package func adopt(_ other: TerritoryStore, isTrial: Bool) throws(StorageError) -> Adoption {
        try adopt(AdoptedShard(other), isTrial: isTrial)
    }

    /// Lets adopted entries wait until the node has received its whole downlink. A new node does not know before which
    /// editions their blocks need, and whose data were destroyed.
    package func awaitDownlink() throws(StorageError) {
        var state = recovered
        state.awaitsDownlink = true
        try file.transaction { connection in
            var writer = try TerritoryWriter(connection, seat: seat)
            try writer.save(state, author: seat.author)
        }
    }

    // MARK: Logs

    /// Compares a log from the entry that the centre has acknowledged, which both copies should hold. If this shard
    /// does not, the log is compared from the beginning.
    ///
    /// - Parameter former: last entry of the log that this one continues.
    /// - Returns: the last entry of the log.
    private func adopt(
        _ source: AdoptedShard.Log, of other: AdoptedShard, from former: Origin?, _ adoption: inout Adoption
    ) throws(StorageError) -> Origin {
        let author = source.author
        let past = TerritorySeat(cluster: seat.cluster, territory: seat.territory, author: author, seat: 1)
        var log = AdoptedLog(author: author, seat: source.seat, former: former)
        log.chain = try file.read { connection -> LogChain in
            guard let common = source.digest, try Self.digest(connection, past, at: source.acknowledged) == common
            else { return LogChain.genesis(cluster: seat.cluster, author: author.number) }
            return LogChain(index: source.acknowledged, digest: common)
        }
        log.salt = try salt(of: LogAddress(author: author, index: log.chain.index)) ?? 0
        // After a lost entry, the digests differ from the true ones until the next stored digest. They still identify
        // each entry, so a repeated adoption adds nothing.
        var hasTrueDigests = true
        while log.chain.index < source.last {
            let first = LogAddress(author: author, index: log.chain.index + 1)
            let entries = try other.entries(from: first, through: source.last, endsAtDigest: !hasTrueDigests)
            if entries.isEmpty {
                if first.index > source.acknowledged { adoption.lose(first) }
                log.chain.extend([0])
                hasTrueDigests = false
            } else {
                let lastStart = log.lastStart
                let stored = try other.read { store throws(StorageError) -> UInt64? in
                    // The table lacks the salt of a start that SQLite has dropped with a damaged write-ahead log.
                    if author == store.seat.author, lastStart > store.recovered.last { return nil }
                    return try store.salt(of: first)
                }
                log.salt = stored ?? log.salt
                let read = try other.read { store throws(StorageError) -> [Serial?]? in
                    try store.confirmedNumbers(from: first, count: entries.count)
                }
                let confirmed = read ?? [Serial?](repeating: nil, count: entries.count)
                try adopt(zip(entries, confirmed).map { ($0, $1) }, &log, &adoption)
            }
            if !hasTrueDigests, let digest = try other.digest(after: log.end.at) {
                log.chain = LogChain(index: log.chain.index, digest: digest)
                hasTrueDigests = true
            }
        }
        return log.end
    }

    /// Sets aside those of the next entries of the other copy's log that this shard lacks. Calling it twice changes
    /// nothing.
    private func adopt(
        _ entries: [(bytes: [UInt8], confirmed: Serial?)], _ begunLog: inout AdoptedLog,
        _ begun: inout Adoption
    ) throws(StorageError) {
        let before = (begunLog, begun)
        (begunLog, begun) = try file.transaction { connection in
            var (log, adoption) = before
            let held = try connection.statement("SELECT bytes FROM entries WHERE at = ?")
            for (bytes, confirmed) in entries {
                let previous = log.end
                log.chain.extend(bytes)
                let at = LogAddress(author: log.author, index: log.chain.index)
                if case .control(.started(let drawn, _))? = (try? EntryCodec.decode(bytes))?.body {
                    (log.salt, log.lastStart) = (drawn, at.index)
                }
                if log.isCommon {
                    held.bind(at.packed)
                    let isHeld = try held.next()
                    log.isCommon = isHeld && held.bytes(0) == bytes
                    if isHeld, !log.isCommon { adoption.hasDiverged = true }
                    held.reset()
                    if log.isCommon { continue }
                }
                let entry = QuarantineEntry(
                    at: at, digest: log.chain.digest, salt: log.salt, bytes: bytes, seat: log.seat, confirmed: confirmed
                )
                try adoption.take(entry, after: previous, &log.run, connection, of: seat)
            }
            return (log, adoption)
        }
    }

    private static func digest(
        _ connection: Connection, _ seat: TerritorySeat, at index: EntryIndex
    ) throws -> Digest? {
        let before = try LogRows.chain(connection, seat: seat, before: index + 1)
        guard before.index < index else { return before.digest }
        return try connection.row(
            "SELECT 1 FROM entries WHERE at = ?", LogAddress(author: seat.author, index: index).packed
        ) { _ in try LogRows.digest(connection, seat: seat, at: index, from: before) }
    }

    // MARK: What was set aside there

    /// Copies the other copy's table `aside`, including moved entries, because waiting entries may refer to them.
    ///
    /// - Returns: false if damage has ended the copy early.
    private func adoptAside(of other: AdoptedShard, _ begun: inout Adoption) throws(StorageError) -> Bool {
        var runs: [Int64: (run: QuarantineRun, before: Origin?)] = [:]
        var last: Int64 = 0
        while true {
            let read = try other.read { store throws(StorageError) -> [QuarantineEntry]? in
                let rows = try store.aside.all(after: last, limit: Self.rowsAtOnce)
                for row in rows where runs[row.source] == nil {
                    runs[row.source] = (QuarantineRun(), try store.aside.entry(beforeSource: row.source))
                }
                return rows
            }
            guard let rows = read else { return false }
            guard let end = rows.last else { return true }
            last = end.row
            let before = (runs, begun)
            (runs, begun) = try file.transaction { connection in
                var (runs, adoption) = before
                for row in rows {
                    guard var (run, previous) = runs[row.source] else { continue }
                    try adoption.take(row, after: previous, &run, connection, of: seat)
                    previous = Origin(at: row.at, digest: row.digest.bytes)
                    runs[row.source] = (run, previous)
                }
                return (runs, adoption)
            }
        }
    }
}

/// Progress of comparing one log of the other copy with this shard.
private struct AdoptedLog {
    let author: AuthorNumber
    let seat: UInt32
    /// Last entry of the log that this one continues. Its author's entries refer to that log, too.
    let former: Origin?
    var chain = LogChain(index: 0, digest: Digest.of([]))
    /// Salt of the nonces in the next entry.
    var salt: UInt64 = 0
    /// Last entry so far that has set the salt.
    var lastStart: EntryIndex = 0
    var isCommon = true
    var run = QuarantineRun()

    /// Last entry so far. Before the first entry, it is that of the former log.
    var end: Origin {
        let own = Origin(at: LogAddress(author: author, index: chain.index), digest: chain.digest.bytes)
        return chain.index == 0 ? former ?? own : own
    }
}

/// Result of `adopt`.
package struct Adoption {
    /// Number of entries that were set aside. The node moves them at its next start.
    package private(set) var count: UInt64 = 0
    /// Entries that damage has destroyed, and that the centre had not acknowledged.
    package private(set) var lost: [(author: AuthorNumber, range: ClosedRange<EntryIndex>)] = []
    /// Provisional numbers of the cards among them, as far as the numbers can be read.
    package fileprivate(set) var lostCards: [String] = []
    /// True if damage hides entries that the other node had yet to move into its log.
    package fileprivate(set) var lacksQuarantined = false
    /// True if damage hides the centre's decisions that the other node has kept.
    package fileprivate(set) var lacksDecisions = false
    /// True if the two copies hold different entries at one address.
    fileprivate var hasDiverged = false
    private let isTrial: Bool
    private let inspect: (QuarantineEntry) -> Void

    fileprivate init(isTrial: Bool, inspect: @escaping (QuarantineEntry) -> Void) {
        self.isTrial = isTrial
        self.inspect = inspect
    }

    /// Returns the notes for the centre.
    ///
    /// - Parameter end: last entry of the other copy; nil if that copy has the author of this shard.
    package func notes(end: LogAddress?) -> [AdoptionNote] {
        let lastLost = Dictionary(lost.map { ($0.author, $0.range.upperBound) }) { max($0, $1) }
        var losses: [LogAddress?] = lastLost.map { LogAddress(author: $0.key, index: $0.value) }.sorted()
        // The addresses of a copy that has diverged name other entries at the centre.
        if lacksQuarantined || hasDiverged && !losses.isEmpty { losses = [nil] }
        let notes = losses.map { AdoptionNote(.lost, last: $0) }
        return end == nil ? notes : notes + [AdoptionNote(.adopted, last: hasDiverged ? nil : end)]
    }

    fileprivate mutating func lose(_ at: LogAddress) {
        if let (author, range) = lost.last, author == at.author, range.upperBound + 1 == at.index {
            lost[lost.count - 1].range = range.lowerBound...at.index
        } else {
            lost.append((at.author, at.index...at.index))
        }
    }

    fileprivate mutating func take(
        _ entry: QuarantineEntry, after before: Origin?, _ run: inout QuarantineRun, _ connection: Connection,
        of seat: TerritorySeat
    ) throws {
        let isNew =
            try isTrial
            ? !QuarantineRows.holds(entry, connection) : run.insert(entry, after: before, connection, of: seat)
        guard isNew else { return }
        count += 1
        inspect(entry)
    }
}
