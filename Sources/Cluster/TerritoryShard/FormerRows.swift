import Records
import Roles
import Storage
import Uplink
import Vault

extension TerritoryWriter {
    /// Stores the new address of an entry that was set aside, so that it is moved only once.
    func save(_ moved: MovedRow) throws {
        let update = try connection.statement("UPDATE aside SET moved = ? WHERE id = ?")
        try update.run(moved.to?.packed ?? 0, moved.row)
    }

    /// Stores the first address of a moved entry, so that another copy of the same entry is not moved again.
    func save(_ origin: Origin, movedTo at: LogAddress) throws {
        let insert = try connection.statement("INSERT OR IGNORE INTO origin(at, digest, stands) VALUES(?, ?, ?)")
        try insert.run(origin.at.packed, origin.digest, at.packed)
    }

    func save(_ former: LogCopyProgress) throws {
        let save = try connection.statement(
            """
            INSERT OR REPLACE INTO former(author, seat, held, digest, local, goal, told) VALUES(?, ?, ?, ?, ?, ?, ?)
            """)
        try save.run(
            Int64(former.author.number), Int64(former.seat), Int64(former.held), former.digest.bytes,
            Int64(former.local), Int64(former.goal), Int64(former.told))
        try OtherLogRows(connection: connection).save(former)
        guard former.held > 0 else { return }
        let chain = try connection.statement("INSERT OR REPLACE INTO chain(at, digest) VALUES(?, ?)")
        try chain.run(LogAddress(author: former.author, index: former.held).packed, former.digest.bytes)
    }

    /// Removes all entries after `common` from a log, with all rows that depend on them, and stores them in the table
    /// `aside`.
    mutating func setAside(after common: LogAddress, last: EntryIndex, cluster: [UInt8], territory: String) throws {
        let past = TerritorySeat(cluster: cluster, territory: territory, author: common.author, seat: 1)
        let before = try LogRows.chain(connection, seat: past, before: common.index + 1)
        let number = try seatNumber(of: common.author)
        // Receipts for another node's log are about the centre's entries, also where the copy has others.
        let isCopy = try TerritorySeating.formers(connection).contains {
            $0.author == common.author && $0.kind != .continued
        }
        var chain = LogChain(
            index: common.index,
            digest: try LogRows.digest(connection, seat: past, at: common.index, from: before))
        var run = QuarantineRun()
        while chain.index < last {
            let entries = try LogRows.read(
                connection, author: common.author, from: chain.index + 1, maximumBytes: 1 << 20,
                maximumEntries: Int(min(1_024, last - chain.index)))
            guard !entries.isEmpty else {
                throw StorageError.damaged(file: connection.file, what: "entry \(chain.index + 1) is missing")
            }
            for bytes in entries {
                let before = Origin(
                    at: LogAddress(author: common.author, index: chain.index), digest: chain.digest.bytes)
                chain.extend(bytes)
                let at = LogAddress(author: common.author, index: chain.index)
                let entry = QuarantineEntry(
                    at: at, digest: chain.digest, salt: try salt(of: at), bytes: bytes, seat: number,
                    confirmed: isCopy ? nil : try ReceiptRows.confirmed(at, connection))
                _ = try run.insert(entry, after: before, connection, of: seat)
            }
        }
        let end = LogAddress(author: common.author, index: (1 << 40) - 1).packed
        // An entry that was set aside before, and then returned to its address, must move after all.
        let requeue = try connection.statement("UPDATE aside SET moved = NULL WHERE at > ? AND at <= ? AND moved = at")
        try requeue.run(common.packed, end)
        try reopen(without: common.packed + 1...end)
        if !isCopy { try deleteReceipts(after: common) }
        for (table, column) in Self.dependentRows + (isCopy ? [] : Self.receivedRows) {
            let delete = try connection.statement("DELETE FROM \(table) WHERE \(column) > ? AND \(column) <= ?")
            try delete.run(common.packed, end)
        }
    }

    private static let dependentRows = [
        ("entries", "at"), ("chain", "at"), ("numbers", "at"), ("amendments", "at"), ("unlinked", "at"),
        ("salts", "at"), ("journal", "at"), ("origin", "stands"),
    ]
    private static let receivedRows = [("receipts", "first"), ("findings", "at")]

    private func seatNumber(of author: AuthorNumber) throws -> UInt32 {
        try seat.number(of: author, TerritorySeating.formers(connection)) ?? 0
    }

    private func salt(of at: LogAddress) throws -> UInt64 {
        return try connection.row(
            "SELECT salt FROM salts WHERE at BETWEEN ? AND ? ORDER BY at DESC LIMIT 1",
            LogAddress(author: at.author, index: 0).packed, at.packed
        ) { UInt64(bitPattern: $0.integer(0)) } ?? 0
    }
}

/// Changes the shard to a new author. The state row of the previous author becomes a former log.
enum TerritorySeating {
    /// - Parameter formers: logs of the earlier seats, as received from the centre with the new seat; empty for a first
    ///   seat.
    static func settle(_ connection: Connection, _ seat: TerritorySeat, _ formers: [FormerLog], told: EntryIndex) throws
    {
        guard !formers.isEmpty else { return }
        let select = try connection.statement(
            "SELECT author, last, stamp, downlink, frontier, frontier_digest FROM state")
        let isWritten = try select.next()
        let author = isWritten ? AuthorNumber(UInt32(clamping: select.integer(0))) : seat.author
        guard !isWritten || author != seat.author else { return select.reset() }
        guard !isWritten || formers.contains(where: { $0.author == author.number }) else { return select.reset() }
        var state = Territory.genesis(of: seat)
        var own: (last: EntryIndex, frontier: EntryIndex, digest: Digest)?
        if isWritten {
            guard let digest = Digest(select.bytes(5)) else {
                throw StorageError.damaged(file: connection.file, what: "the row of the node's own state")
            }
            state.stamp = Stamp(bits: UInt64(bitPattern: select.integer(2)))
            state.downlink = DownlinkPosition(select.integer(3))
            own = (EntryIndex(select.integer(1)), EntryIndex(select.integer(4)), digest)
        }
        select.reset()
        state.awaitsDownlink = true
        var writer = try TerritoryWriter(connection, seat: seat)
        var held = try Self.formers(connection)
        for place in held.indices where held[place].acknowledged > 0 {
            // The partner has nothing of the new log yet.
            held[place].acknowledged = 0
            try writer.save(held[place])
        }
        for former in formers {
            var progress =
                held.first { $0.author.number == former.author }
                ?? LogCopyProgress(
                    author: AuthorNumber(former.author), seat: former.seat, held: 0,
                    digest: LogChain.genesis(cluster: seat.cluster, author: former.author).digest, local: 0, goal: 0,
                    told: 0)
            if former.author == author.number, isWritten, let own {
                (progress.held, progress.digest, progress.local) = (own.frontier, own.digest, own.last)
                progress.told = told
            }
            progress.kind = .continued
            progress.goal = former.last
            progress.told = max(progress.told, former.told)
            if progress.held > progress.goal {
                // The centre was recovered with loss and holds less than it had acknowledged, so the whole log is
                // compared again.
                progress.held = 0
                progress.digest = LogChain.genesis(cluster: seat.cluster, author: former.author).digest
            }
            try writer.save(progress)
        }
        try writer.save(state, author: seat.author)
    }

    static func formers(_ connection: Connection) throws -> [LogCopyProgress] {
        var logs = try connection.rows(
            "SELECT author, seat, held, digest, local, goal, told FROM former ORDER BY author"
        ) {
            select in
            guard let digest = Digest(select.bytes(3)) else {
                throw StorageError.damaged(file: connection.file, what: "the digest of a former log")
            }
            return LogCopyProgress(
                author: AuthorNumber(UInt32(clamping: select.integer(0))),
                seat: UInt32(clamping: select.integer(1)),
                held: EntryIndex(select.integer(2)), digest: digest, local: EntryIndex(select.integer(4)),
                goal: EntryIndex(select.integer(5)), told: EntryIndex(select.integer(6)))
        }
        try OtherLogRows(connection: connection).complete(&logs)
        return logs
    }

    static func aside(_ connection: Connection) throws -> UInt64 {
        return try connection.row("SELECT count(*) FROM aside WHERE moved IS NULL") { UInt64($0.integer(0)) } ?? 0
    }
}
