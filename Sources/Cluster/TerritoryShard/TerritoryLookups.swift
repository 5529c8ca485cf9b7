package import Records
package import Roles
package import Storage
package import StoreBase
package import Uplink
import Vault
import Wire

/// Stored entry with its salt, confirmed number and findings.
package struct StoredEntry: Hashable, Sendable {
    package var at: LogAddress
    package var bytes: [UInt8]
    /// Random part of the nonces of its blocks. Nil for an entry from before the first start, which has no blocks.
    package var nonceSalt: UInt64?
    /// Confirmed number. Nil until the centre has sent it.
    package var confirmed: Serial?
    package var findings: [ReceivedFinding]
}

extension TerritoryStore {
    // MARK: The log

    /// Returns entries of the own log, or of a former log, for the uplink and for rebuilding the index.
    package func readLog(
        of author: AuthorNumber? = nil, from first: EntryIndex, maximumBytes: Int,
        maximumEntries: Int = UplinkLimits.batchEntries
    ) throws(StorageError) -> [[UInt8]] {
        try file.read { connection in
            try LogRows.read(
                connection, author: author ?? seat.author, from: first, maximumBytes: maximumBytes,
                maximumEntries: maximumEntries)
        }
    }

    /// Returns the last entries of a log before an address, the newest first.
    package func newestEntries(
        before end: LogAddress, limit: Int
    ) throws(StorageError) -> [(at: LogAddress, bytes: [UInt8])] {
        try file.read { connection in
            return try connection.rows(
                "SELECT at, bytes FROM entries WHERE at >= ? AND at < ? ORDER BY at DESC LIMIT ?",
                LogAddress(author: end.author, index: 0).packed, end.packed, Int64(limit)
            ) { (LogAddress(packed: $0.integer(0)), $0.bytes(1)) }
        }
    }

    /// Returns the same as `newestEntries`, but without the audit log, which can far outnumber the documents.
    package func newestDocuments(
        before end: LogAddress, limit: Int
    ) throws(StorageError) -> [(at: LogAddress, bytes: [UInt8])] {
        try file.read { connection in
            try connection.rows(
                """
                SELECT at, bytes FROM entries WHERE at >= ? AND at < ?
                    AND NOT EXISTS(SELECT 1 FROM journal WHERE journal.at = entries.at) ORDER BY at DESC LIMIT ?
                """, LogAddress(author: end.author, index: 0).packed, end.packed, Int64(limit)
            ) { (LogAddress(packed: $0.integer(0)), $0.bytes(1)) }
        }
    }

    /// Returns the highest key number in the newest entries of the own log. Nil if they have no sealed block.
    package func lastLeaf() throws(StorageError) -> UInt64? {
        // Documents that are sealed at the same time can be stored in another order than their numbers.
        let newest = try newestEntries(before: LogAddress(author: seat.author, index: recovered.last + 1), limit: 1_000)
        return newest.flatMap { (try? EntryCodec.decode($0.bytes))?.leaves ?? [] }.max()
    }

    /// Returns entries of a former log as stored here.
    package func entries(from first: LogAddress, count: Int) throws(StorageError) -> [[UInt8]] {
        try readLog(of: first.author, from: first.index, maximumBytes: .max, maximumEntries: count)
    }

    /// Returns the digest of the own chain after an entry. For 0 it is the digest at the start of the log. Nil after
    /// the end of the log.
    package func digest(at index: EntryIndex) throws(StorageError) -> Frontier? {
        try file.read { connection in
            let before = try LogRows.chain(connection, seat: seat, before: index + 1)
            guard before.index < index else {
                return before.index == index
                    ? Frontier(author: seat.author.number, index: index, digest: before.digest) : nil
            }
            guard try holds(LogAddress(author: seat.author, index: index), connection) else { return nil }
            let digest = try LogRows.digest(connection, seat: seat, at: index, from: before)
            return Frontier(author: seat.author.number, index: index, digest: digest)
        }
    }

    /// Reads the whole own log and compares it with every stored digest.
    ///
    /// - Returns: number of entries read.
    package func verifyLog() throws(StorageError) -> EntryIndex {
        try file.read { connection in
            var chain = LogChain.genesis(cluster: seat.cluster, author: seat.author.number)
            let points = try connection.statement("SELECT at, digest FROM chain WHERE at >= ? AND at < ? ORDER BY at")
            points.bind(
                LogAddress(author: seat.author, index: 0).packed,
                LogAddress(author: seat.author, index: 0).packed + 1 << 40)
            while try points.next() {
                let at = LogAddress(packed: points.integer(0))
                let digest = try LogRows.digest(connection, seat: seat, at: at.index, from: chain)
                guard digest == Digest(points.bytes(1)) else {
                    throw StorageError.damaged(
                        file: connection.file,
                        what: "entries \(chain.index + 1) to \(at.index) do not match their digest")
                }
                chain = LogChain(index: at.index, digest: digest)
            }
            return chain.index
        }
    }

    /// Reads the logs of earlier seats, as far as they agreed with the centre's logs, and compares them with the stored
    /// digests.
    ///
    /// - Returns: number of entries read.
    package func verifyFormerLogs() throws(StorageError) -> EntryIndex {
        try file.read { connection in
            var entries: EntryIndex = 0
            for former in try TerritorySeating.formers(connection) {
                let earlier = TerritorySeat(
                    cluster: seat.cluster, territory: seat.territory, author: former.author, seat: former.seat)
                let start = LogChain.genesis(cluster: seat.cluster, author: former.author.number)
                let digest = try LogRows.digest(connection, seat: earlier, at: former.held, from: start)
                guard digest == former.digest else {
                    throw StorageError.damaged(
                        file: connection.file, what: "entries of seat \(former.seat) do not match their digest")
                }
                entries += former.held
            }
            return entries
        }
    }

    /// Returns entries of other authors after an address, for rebuilding the index.
    package func foreignEntries(
        after address: LogAddress?, limit: Int
    ) throws(StorageError) -> [(at: LogAddress, bytes: [UInt8])] {
        try file.read { connection in
            let select = try connection.statement(
                """
                SELECT at, bytes FROM entries WHERE at > ?1 AND at < ?2
                UNION ALL SELECT at, bytes FROM entries WHERE at >= max(?1 + 1, ?3) ORDER BY at LIMIT ?4
                """)
            let own = LogAddress(author: seat.author, index: 0).packed
            select.bind(address?.packed ?? 0, own, own + 1 << 40, Int64(limit))
            var rows: [(at: LogAddress, bytes: [UInt8])] = []
            while try select.next() { rows.append((LogAddress(packed: select.integer(0)), select.bytes(1))) }
            return rows
        }
    }

    // MARK: Records

    /// Returns the address of the document with this provisional number, which may come from an earlier seat or from a
    /// log from which the document was moved.
    package func address(of number: ProvisionalNumber) throws(StorageError) -> LogAddress? {
        guard number.territory == seat.territory else { return nil }
        let kind = kindNumber(number.kind)
        return try file.read { connection in
            if let kind, let key = ProvisionalKey.packed(seat: number.seat, kind: kind, number: number.number) {
                let select = try connection.statement("SELECT at FROM numbers WHERE number = ?")
                select.bind(key)
                defer { select.reset() }
                if try select.next() { return LogAddress(packed: select.integer(0)) }
            }
            return try FormerNumbers(connection: connection, seat: seat).address(of: number.text)
        }
    }

    /// Returns the address of the own document with this confirmed number. A document that was moved is also found by
    /// the number that it had before, until the centre gives that number to another.
    package func address(of number: ConfirmedNumber) throws(StorageError) -> LogAddress? {
        try file.read { connection in
            // Usually the first row has the number. But one old number in a batch, of a document that another territory
            // registered long before, moves the batch's row far back. So the search ends only with the year.
            let select = try connection.statement(ReceiptRows.numbered)
            select.bind(Int64(number.number.year) << 32 | Int64(number.number.serial), Int64(number.number.year))
            defer { select.reset() }
            while try select.next() {
                let serials = select.bytes(1)
                for place in 0..<serials.count / 4
                where SerialBytes.serial(serials, at: place) == number.number.serial {
                    return LogAddress(packed: select.integer(0) + Int64(place))
                }
            }
            return try FormerNumbers(connection: connection, seat: seat).address(of: number.text)
        }
    }

    /// Returns the numbers that these entries had in logs from which they were moved.
    package func formerNumbers(of entries: [LogAddress]) throws(StorageError) -> [String] {
        try file.read { connection in
            let select = try connection.statement(
                "SELECT number FROM origin JOIN former_number USING(at, digest) WHERE stands = ? ORDER BY number")
            var numbers: [String] = []
            for at in entries {
                select.bind(at.packed)
                while try select.next() { numbers.append(select.text(0)) }
                select.reset()
            }
            return numbers
        }
    }

    /// Returns the address of the opening of an entry's record. An entry that amends no record is its own opening.
    package func opening(of address: LogAddress) throws(StorageError) -> LogAddress {
        try file.read { connection in try opening(of: address, connection) }
    }

    /// Returns the openings of many entries, with the salts under which their blocks were sealed.
    func sealings(of addresses: [LogAddress]) throws(StorageError) -> [(salt: UInt64?, opening: LogAddress)] {
        try file.read { connection in
            try addresses.map { (try salt(of: $0, connection), try opening(of: $0, connection)) }
        }
    }

    private func opening(of address: LogAddress, _ connection: Connection) throws -> LogAddress {
        return try connection.row("SELECT record FROM amendments WHERE at = ?", address.packed) {
            LogAddress(packed: $0.integer(0))
        } ?? address
    }

    /// Returns all entries of a record, the opening first and the others by address. Empty if there is no such entry.
    package func record(opening: LogAddress) throws(StorageError) -> [StoredEntry] {
        try file.read { connection in
            var addresses = [opening]
            let select = try connection.statement("SELECT at FROM amendments WHERE record = ? ORDER BY at")
            select.bind(opening.packed)
            while try select.next() { addresses.append(LogAddress(packed: select.integer(0))) }
            return try addresses.compactMap { try stored($0, connection) }
        }
    }

    /// Returns one entry with its salt, confirmed number and findings.
    package func entry(_ address: LogAddress) throws(StorageError) -> StoredEntry? {
        try file.read { connection in try stored(address, connection) }
    }

    /// Returns records with corrections or cancellations by any author, by the address of the opening. Only these can
    /// have discrepancies.
    package func amendedRecords(after address: LogAddress?, limit: Int) throws(StorageError) -> [LogAddress] {
        try addresses("SELECT DISTINCT record FROM amendments WHERE record > ? ORDER BY record LIMIT ?", address, limit)
    }

    /// Returns access and control entries of the own log before an address, the newest first.
    package func journal(before address: LogAddress?, limit: Int) throws(StorageError) -> [LogAddress] {
        let end = address ?? LogAddress(packed: .max)
        return try addresses("SELECT at FROM journal WHERE at < ? ORDER BY at DESC LIMIT ?", end, limit)
    }

    /// Returns a page of the open findings that the centre has sent: errors first, then by address.
    package func openFindings(
        code: String?, after last: ReceivedFinding?, limit: Int
    ) throws(StorageError) -> [ReceivedFinding] {
        try file.read { connection in
            var found: [ReceivedFinding] = []
            for severity in Finding.Severity.allCases.reversed()
            where severity.rawValue <= last?.severity.rawValue ?? .max {
                let start = last?.severity == severity ? last : nil
                found += try connection.rows(
                    """
                    SELECT at, code, field FROM findings
                    WHERE severity = ?1 AND (?2 IS NULL OR code = ?2) AND (at, code, field) > (?3, ?4, ?5)
                    ORDER BY at, code, field LIMIT ?6
                    """, Int64(severity.rawValue), code, start?.at.packed ?? 0, start?.code ?? "", start?.field ?? "",
                    Int64(limit - found.count)
                ) { row in
                    ReceivedFinding(
                        at: LogAddress(packed: row.integer(0)), code: row.text(1), field: row.text(2),
                        severity: severity)
                }
            }
            return found
        }
    }

    /// Returns the notices about replaced confirmed numbers, the newest first.
    ///
    /// - Parameter index: log index of the document; nil for all documents.
    package func renumberings(at index: EntryIndex? = nil, limit: Int) throws(StorageError) -> [RenumberingNotice] {
        try file.read { connection in
            try connection.rows(
                "SELECT text FROM notices WHERE text BETWEEN ?1 AND ?1 || '~' AND code = ?2 ORDER BY +id DESC LIMIT ?3",
                RenumberingNotice.prefix(index: index), RenumberingNotice.code, Int64(limit)
            ) { $0.text(0) }.compactMap(RenumberingNotice.init(text:))
        }
    }

    // MARK: Rows

    private func addresses(
        _ text: String, _ after: LogAddress?, _ limit: Int
    ) throws(StorageError) -> [LogAddress] {
        try file.read { connection in
            return try connection.rows(text, after?.packed ?? 0, Int64(limit)) { LogAddress(packed: $0.integer(0)) }
        }
    }

    private func holds(_ address: LogAddress, _ connection: Connection) throws -> Bool {
        return try connection.holds("SELECT 1 FROM entries WHERE at = ?", address.packed)
    }

    /// True if the shard holds a cancellation of the record with this opening. A later restoring correction does not
    /// change the result.
    package func isCancelled(opening: LogAddress) throws(StorageError) -> Bool {
        try file.read { connection in
            return try connection.holds(
                "SELECT 1 FROM amendments WHERE record = ? AND act = ? LIMIT 1", opening.packed,
                Int64(DocumentAct.cancel.rawValue))
        }
    }

    private func stored(_ address: LogAddress, _ connection: Connection) throws -> StoredEntry? {
        let select = try connection.statement("SELECT bytes FROM entries WHERE at = ?")
        select.bind(address.packed)
        guard try select.next() else { return nil }
        let bytes = select.bytes(0)
        select.reset()
        return StoredEntry(
            at: address, bytes: bytes, nonceSalt: try salt(of: address, connection),
            confirmed: try ReceiptRows.confirmed(address, connection), findings: try findings(address, connection))
    }

    /// Returns the random part of the nonces in an entry's blocks; nil for an entry from before the first start.
    package func salt(of address: LogAddress) throws(StorageError) -> UInt64? {
        try file.read { connection in try salt(of: address, connection) }
    }

    private func salt(of address: LogAddress, _ connection: Connection) throws -> UInt64? {
        let select = try connection.statement("SELECT at, salt FROM salts WHERE at <= ? ORDER BY at DESC LIMIT 1")
        select.bind(address.packed)
        defer { select.reset() }
        guard try select.next(), LogAddress(packed: select.integer(0)).author == address.author else { return nil }
        return UInt64(bitPattern: select.integer(1))
    }

    private func findings(_ address: LogAddress, _ connection: Connection) throws -> [ReceivedFinding] {
        return try connection.rows(
            "SELECT code, field, severity FROM findings WHERE at = ? ORDER BY code, field", address.packed
        ) { select in
            guard let severity = Finding.Severity(rawValue: UInt8(clamping: select.integer(2))) else { return nil }
            return ReceivedFinding(at: address, code: select.text(0), field: select.text(1), severity: severity)
        }
    }
}
