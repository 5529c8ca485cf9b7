package import Consensus
package import Law
package import Records
package import Roles
package import Storage
import StoreBase
package import Uplink
package import Vault
import Wire

/// Reads seats, logs and downlinks. Each query reads one snapshot, the last committed transaction.
extension CentreStore {
    package struct AuthorLine: Hashable, Sendable {
        /// Code of the territory, or `centre`.
        package var territory: String
        package var name: String
        package var seat: UInt32
    }

    /// Runs `body`, whose successive queries share one snapshot. `body` must not refresh an in-memory index, which
    /// would then miss the changes after the snapshot.
    package func pinningSnapshot<Value, Failure>(
        _ body: () throws(Failure) -> Value
    ) throws(StorageError) -> Result<Value, Failure> {
        try file.pinningSnapshot { Result(catching: body) }
    }

    /// Returns the index of the last applied Raft entry, which answers reflect.
    package func applied() throws(StorageError) -> LogIndex {
        try file.read { try Self.applied($0) }
    }

    static func applied(_ connection: Connection) throws -> LogIndex {
        return try connection.row("SELECT idx FROM applied WHERE id = 1") { LogIndex(UInt64($0.integer(0))) } ?? 0
    }

    /// Returns the day (UTC+5) of the last leader's time in the log. Terms of account entries end by this day, so all
    /// voters agree.
    package func day() throws(StorageError) -> Day {
        try file.read { try Self.day($0) }
    }

    static func day(_ connection: Connection) throws -> Day {
        Day(milliseconds: try leaderMilliseconds(connection))
    }

    /// Returns the leader's time in the last applied proposal. 0 before the first proposal.
    static func leaderMilliseconds(_ connection: Connection) throws -> UInt64 {
        return try connection.row("SELECT leader FROM applied WHERE id = 1") { UInt64(bitPattern: $0.integer(0)) } ?? 0
    }

    /// Returns the seats of all territories, ascending by author, with frontiers and downlink positions.
    package func seats() throws(StorageError) -> [CentreSeat] {
        try file.read { try CentreSeats(connection: $0).all() }
    }

    package func seat(of author: AuthorNumber) throws(StorageError) -> CentreSeat? {
        try file.read { try CentreSeats(connection: $0).seat(of: author) }
    }

    static func line(of author: AuthorNumber, _ connection: Connection) throws -> AuthorLine? {
        let select = try connection.statement("SELECT territory, name, seat FROM author WHERE number = ?")
        select.bind(Int64(author.number))
        defer { select.reset() }
        guard try select.next() else { return nil }
        return AuthorLine(territory: select.text(0), name: select.text(1), seat: UInt32(select.integer(2)))
    }

    package func author(_ author: AuthorNumber) throws(StorageError) -> AuthorLine? {
        try file.read { try Self.line(of: author, $0) }
    }

    package func counts() throws(StorageError) -> (records: UInt64, entries: UInt64) {
        try file.read { connection in
            let records = try recordCount.read(connection)
            return (records, try connection.row("SELECT SUM(last) FROM author") { UInt64($0.integer(0)) } ?? 0)
        }
    }

    // MARK: Logs and downlinks

    /// Returns the digest of the author's chain after an entry. Nil if the centre does not hold the entry.
    package func digest(of author: AuthorNumber, at index: EntryIndex) throws(StorageError) -> Digest? {
        try file.read { try Self.digest(of: author, at: index, cluster: cluster, $0) }
    }

    static func digest(
        of author: AuthorNumber, at index: EntryIndex, cluster: [UInt8], _ connection: Connection
    ) throws -> Digest? {
        let select = try connection.statement(
            "SELECT at, digest FROM chain WHERE at BETWEEN ? AND ? ORDER BY at DESC LIMIT 1")
        select.bind(LogAddress(author: author, index: 0).packed, LogAddress(author: author, index: index).packed)
        var chain = LogChain.genesis(cluster: cluster, author: author.number)
        if try select.next(), let digest = Digest(select.bytes(1)) {
            chain = LogChain(index: LogAddress(packed: select.integer(0)).index, digest: digest)
        }
        select.reset()
        // Only one digest per batch is stored. The others are computed from the entries.
        let entries = try connection.statement("SELECT bytes FROM archive WHERE at BETWEEN ? AND ? ORDER BY at")
        entries.bind(
            LogAddress(author: author, index: chain.index + 1).packed,
            LogAddress(author: author, index: max(index, chain.index)).packed)
        while chain.index < index, try entries.next() { chain.extend(entries.bytes(0)) }
        entries.reset()
        return chain.index == index ? chain.digest : nil
    }

    /// Returns an author's entries as received, from `first` on, up to `maximumBytes` but at least one.
    package func entries(
        of author: AuthorNumber, from first: EntryIndex, maximumBytes: Int
    ) throws(StorageError) -> [[UInt8]] {
        try file.read { connection in
            let select = try connection.statement("SELECT bytes FROM archive WHERE at BETWEEN ? AND ? ORDER BY at")
            select.bind(
                LogAddress(author: author, index: first).packed, LogAddress(author: author, index: (1 << 40) - 1).packed
            )
            var entries: [[UInt8]] = []
            var bytes = 0
            while try select.next() {
                bytes += select.byteCount(0)
                if bytes > maximumBytes, !entries.isEmpty { break }
                entries.append(select.bytes(0))
            }
            select.reset()
            return entries
        }
    }

    /// Returns the entries of a former log that a territory's node requests. They begin after the entry that the
    /// request names, or at the first entry if the digests differ there.
    package func former(_ ask: FormerLogRequest) throws(StorageError) -> Batch {
        let author = AuthorNumber(ask.author)
        let isKnown = try digest(of: author, at: ask.after) == ask.digest
        var chain =
            isKnown
            ? LogChain(index: ask.after, digest: ask.digest) : .genesis(cluster: cluster, author: ask.author)
        let bytes = min(max(Int(ask.maximumBytes), UplinkLimits.leastBatchBytes), UplinkLimits.batchBytes)
        let entries = try entries(of: author, from: chain.index + 1, maximumBytes: bytes)
            .prefix(UplinkLimits.batchEntries)
        let first = chain.index + 1
        for entry in entries { chain.extend(entry) }
        return Batch(author: ask.author, first: first, entries: Array(entries), digest: chain.digest)
    }

    /// Returns a territory's downlink items from `first` on, encoded, up to `maximumBytes` but at least one, and never
    /// more than one message can hold. The keys of an entry's blocks are added here, because no row may contain a key.
    package func downlink(
        of territory: String, from first: DownlinkPosition, maximumBytes: Int
    ) throws(StorageError) -> [[UInt8]] {
        try file.read { connection in
            let reading = CentreReading(store: self, connection: connection)
            let select = try connection.statement(
                "SELECT position, at, bytes FROM downlink WHERE territory = ? AND position >= ? ORDER BY position")
            select.bind(territory, Int64(first))
            defer { select.reset() }
            var items: [[UInt8]] = []
            var bytes = 0
            while try select.next() {
                // A row of several items has the position of the last one.
                let missing = DownlinkPosition(select.integer(0)) - first + 1 - DownlinkPosition(items.count)
                for item in try self.items(in: select, reading).suffix(Int(missing)) {
                    bytes += item.count
                    if items.count == UplinkLimits.downlinkItems || bytes > maximumBytes && !items.isEmpty {
                        return items
                    }
                    items.append(item)
                }
            }
            return items
        }
    }

    /// Returns the items in a row of `downlink`: an entry, an item as it is sent, or several items of receipts.
    private func items(in row: Statement, _ reading: CentreReading) throws -> [[UInt8]] {
        guard let at = row.optionalInteger(1).map({ LogAddress(packed: $0) }) else { return [row.bytes(2)] }
        guard !row.isNull(2) else { return [try foreign(at, reading).encoded()] }
        do {
            return try PackedItems(decoding: row.bytes(2), first: at).items(numbers: reading.numbers)
        } catch let error as WireError {
            throw StorageError.damaged(
                file: reading.connection.file, what: "receipts at position \(row.integer(0)) of a downlink: \(error)")
        }
    }

    private func foreign(_ at: LogAddress, _ reading: CentreReading) throws -> DownlinkItem {
        let entry = try reading.entry(at)
        var granted: [ForeignEntry.GrantedLeaf] = []
        if case .document(let document) = entry.body {
            let hasDestroyed = lawInForce.current.personal.closures(of: document.record).contains {
                $0.state == .destroyed
            }
            for block in document.blocks {
                // The key may still exist here, if the destruction is not on this node's disk yet.
                if hasDestroyed, try CentreErasures.isErased(block, by: at.author, reading.connection) { continue }
                guard let key = opening.leafKey(author: at.author, leaf: block.leaf) else { continue }
                granted.append(.init(leaf: block.leaf, key: key))
            }
        }
        return .entry(
            ForeignEntry(
                at: at, bytes: try reading.bytes(at) ?? [], nonceSalt: try reading.salt(of: at), granted: granted))
    }
}
