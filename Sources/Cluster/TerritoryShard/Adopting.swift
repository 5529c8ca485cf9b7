import Records
import Roles
package import Storage
import StoreBase
import Uplink
import Vault
import Wire

/// Copies entries from another copy of the node's directory (design, "Lost data").
extension TerritoryStore {
    /// Limits for one read from the other copy.
    private static let bytesAtOnce = 1 << 20
    private static let rowsAtOnce = 256

    /// Sets aside the entries that only the other copy holds. The node moves them into its log at the next start. The
    /// entries come from the other copy's own log, its former logs, and its table `aside`. Calling it twice changes
    /// nothing.
    ///
    /// - Parameter isTrial: true to count the entries without storing them.
    package func adopt(_ other: TerritoryStore, isTrial: Bool) throws(StorageError) -> Adoption {
        var adoption = Adoption(isTrial: isTrial)
        if !isTrial {
            // The adopted cards can need an edition that the centre has lost.
            let decisions = try other.file.read(LostActs.adoptable)
            try file.transaction { try LostActs.adopt(decisions, $0) }
        }
        try adoptAside(of: other, &adoption)
        let state = other.recovered
        var end: Origin?
        // A log that another node still writes is not lost.
        for former in state.formers where former.local > 0 && former.kind != .partner {
            let common = Frontier(author: former.author.number, index: former.held, digest: former.digest)
            end = try adopt(logOf: former.author, after: common, through: former.local, of: other, from: end, &adoption)
        }
        let author = other.seat.author
        let common = Frontier(author: author.number, index: state.frontier, digest: state.frontierDigest)
        _ = try adopt(logOf: author, after: common, through: state.last, of: other, from: end, &adoption)
        return adoption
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

    /// - Parameters:
    ///   - common: entry that the centre has acknowledged, so both copies should hold it. If this shard does not, the
    ///     log is compared from the beginning.
    ///   - former: last entry of the log that this one continues.
    /// - Returns: the last entry of the log.
    private func adopt(
        logOf author: AuthorNumber, after common: Frontier, through last: EntryIndex, of other: TerritoryStore,
        from former: Origin?, _ adoption: inout Adoption
    ) throws(StorageError) -> Origin {
        let past = TerritorySeat(cluster: seat.cluster, territory: seat.territory, author: author, seat: 1)
        let number = other.seat.number(of: author, other.recovered.formers) ?? 0
        var log = AdoptedLog(author: author, seat: number, former: former)
        log.chain = try file.read { connection in
            let own = try Self.digest(connection, past, at: common.index)
            return own == common.digest
                ? LogChain(index: common.index, digest: common.digest)
                : LogChain.genesis(cluster: seat.cluster, author: author.number)
        }
        while log.chain.index < last {
            let first = LogAddress(author: author, index: log.chain.index + 1)
            let entries = try other.readLog(of: author, from: first.index, maximumBytes: Self.bytesAtOnce)
            guard !entries.isEmpty else {
                throw .damaged(
                    file: other.file.path, what: "entry \(first.index) of author \(author.number) is missing")
            }
            let salt = try other.entry(first)?.nonceSalt ?? 0
            let confirmed = try other.confirmedNumbers(from: first, count: entries.count)
            try adopt(zip(entries, confirmed).map { ($0, $1) }, salt: salt, &log, &adoption)
        }
        return log.end
    }

    /// Sets aside those of the next entries of the other copy's log that this shard lacks. Calling it twice changes
    /// nothing.
    private func adopt(
        _ entries: [(bytes: [UInt8], confirmed: Serial?)], salt: UInt64, _ begunLog: inout AdoptedLog,
        _ begun: inout Adoption
    ) throws(StorageError) {
        let before = (begunLog, begun)
        (begunLog, begun) = try file.transaction { connection in
            var (log, adoption) = before
            var salt = salt
            let held = try connection.statement("SELECT bytes FROM entries WHERE at = ?")
            for (bytes, confirmed) in entries {
                let previous = log.end
                log.chain.extend(bytes)
                let at = LogAddress(author: log.author, index: log.chain.index)
                if case .control(.started(let drawn, _))? = (try? EntryCodec.decode(bytes))?.body { salt = drawn }
                if log.isCommon {
                    held.bind(at.packed)
                    log.isCommon = try held.next() && held.bytes(0) == bytes
                    held.reset()
                    if log.isCommon { continue }
                }
                let entry = QuarantineEntry(
                    at: at, digest: log.chain.digest, salt: salt, bytes: bytes, seat: log.seat, confirmed: confirmed)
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
    private func adoptAside(of other: TerritoryStore, _ begun: inout Adoption) throws(StorageError) {
        var runs: [Int64: (run: QuarantineRun, before: Origin?)] = [:]
        var last: Int64 = 0
        while true {
            let rows = try other.aside.all(after: last, limit: Self.rowsAtOnce)
            guard let end = rows.last else { return }
            last = end.row
            for row in rows where runs[row.source] == nil {
                runs[row.source] = (QuarantineRun(), try other.aside.entry(beforeSource: row.source))
            }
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
    var isCommon = true
    var run = QuarantineRun()

    /// Last entry so far. Before the first entry, it is that of the former log.
    var end: Origin {
        let own = Origin(at: LogAddress(author: author, index: chain.index), digest: chain.digest.bytes)
        return chain.index == 0 ? former ?? own : own
    }
}

/// Result of `adopt`.
package struct Adoption: Sendable {
    /// Number of entries that were set aside. The node moves them at its next start.
    package private(set) var count: UInt64 = 0
    private let isTrial: Bool

    fileprivate init(isTrial: Bool) {
        self.isTrial = isTrial
    }

    fileprivate mutating func take(
        _ entry: QuarantineEntry, after before: Origin?, _ run: inout QuarantineRun, _ connection: Connection,
        of seat: TerritorySeat
    ) throws {
        let isNew =
            try isTrial
            ? !QuarantineRows.holds(entry, connection) : run.insert(entry, after: before, connection, of: seat)
        if isNew { count += 1 }
    }
}
