package import Records
import Roles
package import Storage
import StoreBase
package import Uplink
import Wire

/// Stores the receipts of own entries. Rows never overlap: newer numbers replace older ones.
extension TerritoryWriter {
    /// Stores the serials of consecutive entries. A centre that was recovered with loss sends receipts again with other
    /// boundaries, so the new range is cut out of older rows.
    func insert(first: LogAddress, year: UInt16, serials: [UInt32]) throws {
        let end = first.packed + Int64(serials.count)
        let older = try connection.statement(ReceiptRows.overlapping)
        older.bind(first.packed, end)
        var cut: [(first: Int64, year: UInt16, serials: [UInt32])] = []
        while try older.next() {
            let row = (older.integer(0), UInt16(clamping: older.integer(1)), SerialBytes.decode(older.bytes(2)))
            if row.0 + Int64(row.2.count) > first.packed { cut.append(row) }
        }
        for row in cut {
            let delete = try connection.statement("DELETE FROM receipts WHERE first = ?")
            try delete.run(row.first)
            let before = Int(clamping: first.packed - row.first)
            if before > 0 { try write(row.first, row.year, Array(row.serials.prefix(before))) }
            let after = Int(clamping: end - row.first)
            if after < row.serials.count { try write(end, row.year, Array(row.serials.dropFirst(max(0, after)))) }
        }
        try write(first.packed, year, serials)
    }

    private func write(_ first: Int64, _ year: UInt16, _ serials: [UInt32]) throws {
        let insert = try connection.statement(
            "INSERT INTO receipts(first, year, lowest, serials) VALUES(?, ?, ?, ?)")
        try insert.run(
            first, Int64(year), serials.filter { $0 != 0 }.min().map { Int64(year) << 32 | Int64($0) },
            SerialBytes.encode(serials))
    }

    /// Deletes the confirmed numbers of a log's entries after `last`. The row with the number of `last` can contain
    /// some.
    func deleteReceipts(after last: LogAddress) throws {
        let select = try connection.statement(
            "SELECT first, year, serials FROM receipts WHERE first <= ? ORDER BY first DESC LIMIT 1")
        select.bind(last.packed)
        defer { select.reset() }
        guard try select.next() else { return }
        let (first, year) = (select.integer(0), UInt16(clamping: select.integer(1)))
        let serials = SerialBytes.decode(select.bytes(2))
        select.reset()
        let kept = Int(clamping: last.packed - first + 1)
        guard kept < serials.count else { return }
        let delete = try connection.statement("DELETE FROM receipts WHERE first = ?")
        try delete.run(first)
        try write(first, year, Array(serials.prefix(kept)))
    }

    /// Deletes everything received from the centre's own log after an entry, because the centre has lost it.
    func deleteReceived(after last: LogAddress) throws {
        try LostActs.keep(after: last, connection)
        let end = LogAddress(author: last.author, index: (1 << 40) - 1).packed
        for (table, column) in ReceiptRows.ofCentre {
            let delete = try connection.statement("DELETE FROM \(table) WHERE \(column) > ? AND \(column) <= ?")
            try delete.run(last.packed, end)
        }
    }
}

enum ReceiptRows {
    /// Query for the rows that can have an address from `?1` to before `?2`. Only one of them can begin earlier.
    static let overlapping = """
        SELECT first, year, serials FROM receipts
        WHERE first >= coalesce((SELECT max(first) FROM receipts WHERE first <= ?1), 0) AND first < ?2 ORDER BY first
        """

    /// Query for the rows of year `?2` that can have the number `?1`. The row of a single card has only its `lowest`.
    static let numbered = """
        SELECT first, serials, lowest FROM receipts WHERE lowest = ?1
        UNION ALL SELECT first, serials, lowest FROM receipts
        WHERE length(serials) > 4 AND lowest < ?1 AND lowest >= ?2 << 32 ORDER BY lowest DESC
        """

    /// `ShardMigration` creates the index.
    static let batchIndex = "CREATE INDEX IF NOT EXISTS receipts_of_batch ON receipts(lowest) WHERE length(serials) > 4"

    /// Tables with rows that depend on an entry of the centre's own log.
    static let ofCentre = [
        ("entries", "at"), ("amendments", "at"), ("unlinked", "at"), ("salts", "at"), ("decisions", "at"),
    ]

    /// Returns the confirmed number of an own entry. Nil if none has arrived.
    static func confirmed(_ address: LogAddress, _ connection: Connection) throws -> Serial? {
        return try connection.row(
            "SELECT first, year, serials FROM receipts WHERE first <= ? ORDER BY first DESC LIMIT 1", address.packed
        ) { select in
            let serials = select.bytes(2)
            let place = address.packed - select.integer(0)
            guard place < serials.count / 4 else { return nil }
            let serial = SerialBytes.serial(serials, at: Int(place))
            return serial == 0 ? nil : Serial(year: UInt16(clamping: select.integer(1)), serial: serial)
        }
    }
}

extension TerritoryStore {
    /// Returns the confirmed numbers of consecutive entries of this territory's logs.
    func confirmedNumbers(from first: LogAddress, count: Int) throws(StorageError) -> [Serial?] {
        try file.read { connection in
            try (0..<count).map { offset in
                let at = LogAddress(author: first.author, index: first.index + EntryIndex(offset))
                return try ReceiptRows.confirmed(at, connection)
            }
        }
    }

    /// Returns the confirmed numbers received for own entries after `index`, split into messages for the recovered
    /// centre. Numbers after a gap are left out, because they were not received in order. The first messages bring back
    /// decisions that the centre has lost.
    ///
    /// - Parameter other: author of a copied log, to report its numbers without decisions; nil for the own log.
    package func told(
        of other: AuthorNumber? = nil, after index: EntryIndex
    ) throws(StorageError) -> [Uplink.ReceivedNumbers] {
        let author = other ?? seat.author
        return try file.read { connection in
            let begin = LogAddress(author: author, index: 0).packed
            let select = try connection.statement(ReceiptRows.overlapping)
            select.bind(LogAddress(author: author, index: index).packed, begin + 1 << 40)
            var all = try (other == nil ? LostActs.messages(connection) : []).map {
                Uplink.ReceivedNumbers(author: author.number, through: index, items: $0, isLast: false)
            }
            var through = index
            var items: [[UInt8]] = []
            var bytes = 0
            while try select.next() {
                guard select.integer(0) > begin else { continue }
                let first = LogAddress(packed: select.integer(0)).index
                let serials = SerialBytes.decode(select.bytes(2))
                let last = first + EntryIndex(serials.count) - 1
                guard last > through else { continue }
                guard first <= through + 1 else { break }
                let item = DownlinkItem.receipts(
                    Receipts(
                        author: author, first: through + 1, year: UInt16(clamping: select.integer(1)),
                        confirmed: Array(serials.dropFirst(Int(through + 1 - first))), findings: [])
                ).encoded()
                items.append(item)
                bytes += item.count
                through = last
                if bytes >= UplinkLimits.numberReportBytes || items.count == UplinkLimits.downlinkItems {
                    all.append(
                        Uplink.ReceivedNumbers(
                            author: author.number, through: through, items: items, isLast: false))
                    (items, bytes) = ([], 0)
                }
            }
            select.reset()
            all.append(Uplink.ReceivedNumbers(author: author.number, through: through, items: items, isLast: true))
            return all
        }
    }
}
