package import Records
package import Roles
package import Storage
import StoreBase
package import Vault
import Wire

/// Quarantined entry, with the salt needed to decrypt its blocks.
package struct QuarantineEntry: Sendable {
    package internal(set) var row: Int64 = 0
    /// Number of a run of consecutive entries from one log. The table `stretch` names the entry before the run.
    var source: Int64 = 0
    package var at: LogAddress
    /// Digest of the old log's chain after the entry. For a document of the centre see `LostDocuments.swift`.
    package var digest: Digest
    package var salt: UInt64
    package var bytes: [UInt8]
    /// Seat of the old log's author; 0 if unknown.
    var seat: UInt32
    /// Confirmed number that had arrived for the entry.
    var confirmed: Serial?
}

extension Entry {
    /// Numbers of the keys of all blocks.
    var leaves: [UInt64] {
        switch body {
        case .document(let document): document.blocks.map(\.leaf)
        case .access(let access): [access.block, access.terms].compactMap { $0?.leaf }
        case .control: []
        }
    }
}

/// Entry identified by the address where it was first stored, even if it was moved several times.
struct RootEntry {
    var origin: Origin
    var stamp: Stamp
    /// Bytes at the first address. Nil if the entry had been moved before.
    var bytes: [UInt8]?

    init(_ entry: Entry, at: LogAddress, digest: Digest, bytes: [UInt8]) {
        stamp = entry.stamp
        if let first = entry.origin {
            origin = first
        } else {
            origin = Origin(at: at, digest: digest.bytes)
            self.bytes = bytes
        }
    }
}

/// Entry that was quarantined and then moved to a new log.
package struct MovedFromQuarantine: Hashable, Sendable {
    package var from: LogAddress
    /// New address. Nil for a control entry, which is not copied to another log.
    package var to: LogAddress?
    package var bytes: [UInt8]
    /// Provisional number that a document had at the old address. Nil for other entries, and if its seat is unknown.
    package var number: String?
}

/// Reads quarantined entries, and finds their current addresses.
package struct QuarantineEntries {
    let file: DatabaseFile
    let seat: TerritorySeat

    /// Returns the next entries that were set aside and not yet moved, by their stamps.
    ///
    /// - Parameter skipping: number of the first ones that are left out.
    package func next(limit: Int, skipping: Int = 0) throws(StorageError) -> [QuarantineEntry] {
        try file.read { connection in
            return try connection.rows(
                "\(QuarantineRows.columns) FROM aside WHERE moved IS NULL ORDER BY stamp, id LIMIT ? OFFSET ?",
                Int64(limit), Int64(skipping)
            ) { try QuarantineRows.read($0, connection) }
        }
    }

    /// Returns the blocks of entries that must still be moved and whose keys the keyring has deleted.
    package func blocksWithoutKey(in keyring: Keyring) throws(StorageError) -> [Keyring.Block] {
        let deleted = try keyring.deleted()
        guard !deleted.isEmpty else { return [] }
        let waiting = try file.read { connection in
            return try connection.rows("\(QuarantineRows.columns) FROM aside WHERE moved IS NULL ORDER BY id") {
                select -> (root: RootEntry, blocks: [Keyring.Block])? in
                let row = try QuarantineRows.read(select, connection)
                let author = row.at.author.number
                guard let gone = deleted[author], let entry = try? EntryCodec.decode(row.bytes) else { return nil }
                let leaves = entry.leaves.filter(gone.contains)
                guard !leaves.isEmpty else { return nil }
                let root = RootEntry(entry, at: row.at, digest: row.digest, bytes: row.bytes)
                return (root, leaves.map { (author, $0) })
            }
        }
        var blocks: [Keyring.Block] = []
        for (root, own) in waiting where try currentAddress(of: root) == nil { blocks += own }
        return blocks
    }

    /// Returns all entries that were ever set aside, in the order of their rows.
    func all(after row: Int64, limit: Int) throws(StorageError) -> [QuarantineEntry] {
        try file.read { connection in
            return try connection.rows(
                "\(QuarantineRows.columns) FROM aside WHERE id > ? ORDER BY id LIMIT ?", row, Int64(limit)
            ) { try QuarantineRows.read($0, connection) }
        }
    }

    /// Returns the place of a document that was set aside at this address. Nil if none was.
    func place(at first: Origin) throws(StorageError) -> FormerPlace? {
        try file.read { connection in
            return try connection.row(
                "\(QuarantineRows.columns) FROM aside WHERE at = ? AND digest = ?", first.at.packed, first.digest
            ) { select in
                let row = try QuarantineRows.read(select, connection)
                guard case .document(let document)? = (try? EntryCodec.decode(row.bytes))?.body else { return nil }
                return row.place(of: document)
            }
        }
    }

    /// Returns the places of a document in all its copies that wait to be moved. An adopted directory has a document
    /// both in the log where it was written and in the one to which it was moved. Only the first copy is moved.
    func waitingPlaces(of root: RootEntry) throws(StorageError) -> [FormerPlace] {
        try file.read { connection in
            // A moved entry keeps its stamp.
            let select = try connection.statement(
                "\(QuarantineRows.columns) FROM aside WHERE stamp = ? AND moved IS NULL")
            select.bind(Int64(bitPattern: root.stamp.bits))
            defer { select.reset() }
            var places: [FormerPlace] = []
            while try select.next() {
                let row = try QuarantineRows.read(select, connection)
                guard let entry = try? EntryCodec.decode(row.bytes), case .document(let document) = entry.body,
                    RootEntry(entry, at: row.at, digest: row.digest, bytes: row.bytes).origin == root.origin
                else { continue }
                places += entry.formerPlaces + [row.place(of: document)]
            }
            return places
        }
    }

    /// Returns the entry before a run. Nil if unknown.
    func entry(beforeSource source: Int64) throws(StorageError) -> Origin? {
        try file.read { connection in
            return try connection.row("SELECT at, digest FROM stretch WHERE source = ?", source) {
                Origin(at: LogAddress(packed: $0.integer(0)), digest: $0.bytes(1))
            }
        }
    }

    /// Returns the entry at `place` of the old log, or of an earlier one, to which `row` refers, if that entry was set
    /// aside, too. Nil if it is still in the log.
    func entry(named place: LogAddress, by row: QuarantineEntry) throws(StorageError) -> RootEntry? {
        try file.read { connection in
            var source = row.source
            while true {
                let find = try connection.statement("SELECT digest, bytes FROM aside WHERE source = ? AND at = ?")
                find.bind(source, place.packed)
                if try find.next() {
                    defer { find.reset() }
                    guard let digest = Digest(find.bytes(0)), let entry = try? EntryCodec.decode(find.bytes(1)) else {
                        throw StorageError.damaged(file: connection.file, what: "an entry that was quarantined")
                    }
                    return RootEntry(entry, at: place, digest: digest, bytes: find.bytes(1))
                }
                // The entry may precede this run and belong to another run of the same log, or to an earlier log.
                guard let next = try Self.source(before: source, place, connection) else {
                    return nil
                }
                source = next
            }
        }
    }

    private static func source(
        before source: Int64, _ place: LogAddress, _ connection: Connection
    ) throws -> Int64? {
        return try connection.row(
            """
            SELECT aside.source FROM stretch JOIN aside ON aside.at = stretch.at AND aside.digest = stretch.digest
            WHERE stretch.source = ?1 AND stretch.at >= ?2 AND aside.source <> ?1
            """, source, place.packed
        ) { $0.integer(0) }
    }

    /// Returns the current address of an entry in this territory's logs, moved or not. Nil if no log holds the entry.
    func currentAddress(of root: RootEntry) throws(StorageError) -> LogAddress? {
        try file.read { connection in
            let moved = try connection.statement("SELECT stands FROM origin WHERE at = ? AND digest = ?")
            moved.bind(root.origin.at.packed, root.origin.digest)
            defer { moved.reset() }
            if try moved.next() { return LogAddress(packed: moved.integer(0)) }
            return try isAtFirstAddress(root, connection) ? root.origin.at : nil
        }
    }

    private func isAtFirstAddress(_ root: RootEntry, _ connection: Connection) throws -> Bool {
        let held = try connection.statement("SELECT bytes FROM entries WHERE at = ?")
        held.bind(root.origin.at.packed)
        defer { held.reset() }
        guard try held.next() else { return false }
        if let bytes = root.bytes { return held.bytes(0) == bytes }
        // A moved entry keeps its stamp. If the entry at this address has another stamp, no hashing is needed.
        guard let entry = try? EntryCodec.decode(held.bytes(0)), entry.stamp == root.stamp,
            root.origin.at.author != .centre
        else { return false }
        return try LogRows.digest(connection, seat: seat, of: root.origin.at).bytes == root.origin.digest
    }

    /// Returns the documents whose indexed address no longer holds them.
    package func displaced(among documents: [RecordID: KnownDocument]) throws(StorageError) -> Set<RecordID> {
        try file.read { connection in
            let held = try connection.statement("SELECT bytes FROM entries WHERE at = ?")
            var gone: Set<RecordID> = []
            for (identity, known) in documents {
                held.bind(known.at.packed)
                defer { held.reset() }
                guard try held.next(), case .document(let document)? = (try? EntryCodec.decode(held.bytes(0)))?.body,
                    document.identity == identity
                else {
                    gone.insert(identity)
                    continue
                }
            }
            return gone
        }
    }

    /// Returns how many entries that were set aside wait, how many were moved, and the first of the moved entries.
    package func moved(
        limit: Int
    ) throws(StorageError) -> (waiting: UInt64, moved: UInt64, entries: [MovedFromQuarantine]) {
        try file.read { connection in
            let count = try connection.statement("SELECT count(*) - count(moved), count(moved) FROM aside")
            _ = try count.next()
            let (waiting, moved) = (UInt64(count.integer(0)), UInt64(count.integer(1)))
            count.reset()
            let select = try connection.statement(
                "\(QuarantineRows.columns), moved FROM aside WHERE moved IS NOT NULL ORDER BY id LIMIT ?")
            select.bind(Int64(limit))
            var entries: [MovedFromQuarantine] = []
            while try select.next() {
                let row = try QuarantineRows.read(select, connection)
                let to = select.integer(8)
                var moved = MovedFromQuarantine(
                    from: row.at, to: to > 0 ? LogAddress(packed: to) : nil, bytes: row.bytes)
                if case .document(let document)? = (try? EntryCodec.decode(row.bytes))?.body {
                    moved.number = row.place(of: document).provisionalText(
                        territory: seat.territory, kind: document.kind)
                }
                entries.append(moved)
            }
            return (waiting, moved, entries)
        }
    }

    /// Returns the openings of records that contain moved entries. An entry that was moved twice is found by its
    /// current address.
    package func movedRecords(limit: Int) throws(StorageError) -> [LogAddress] {
        try file.read { connection in
            return try connection.rows(
                """
                SELECT DISTINCT IFNULL((SELECT record FROM amendments WHERE amendments.at = moved), moved)
                FROM aside JOIN entries ON entries.at = moved WHERE moved > 0 ORDER BY 1 LIMIT ?
                """, Int64(limit)
            ) { LogAddress(packed: $0.integer(0)) }
        }
    }
}

/// Row format of quarantined entries.
enum QuarantineRows {
    static let columns = "SELECT id, source, at, digest, salt, bytes, seat, confirmed"

    static func read(_ select: Statement, _ connection: Connection) throws -> QuarantineEntry {
        guard let digest = Digest(select.bytes(3)) else {
            throw StorageError.damaged(file: connection.file, what: "the digest of an entry that was quarantined")
        }
        var entry = QuarantineEntry(
            at: LogAddress(packed: select.integer(2)), digest: digest, salt: UInt64(bitPattern: select.integer(4)),
            bytes: select.bytes(5), seat: UInt32(clamping: select.optionalInteger(6) ?? 0),
            confirmed: select.optionalInteger(7).map { Serial(packed: $0) })
        entry.row = select.integer(0)
        entry.source = select.integer(1)
        return entry
    }

    static func holds(_ entry: QuarantineEntry, _ connection: Connection) throws -> Bool {
        return try connection.holds(
            "SELECT 1 FROM aside WHERE at = ? AND digest = ?", entry.at.packed, entry.digest.bytes)
    }

    /// Completes the row of an entry that was first set aside before its confirmed number arrived.
    fileprivate static func addConfirmedNumber(
        of entry: QuarantineEntry, _ connection: Connection, _ seat: TerritorySeat
    ) throws {
        guard let confirmed = entry.confirmed, let decoded = try? EntryCodec.decode(entry.bytes) else { return }
        let update = try connection.statement(
            "UPDATE aside SET confirmed = ? WHERE at = ? AND digest = ? AND confirmed IS NULL")
        try update.run(confirmed.packed, entry.at.packed, entry.digest.bytes)
        try FormerNumbers(connection: connection, seat: seat).insert(entry, decoded)
    }

    fileprivate static func nextSource(_ connection: Connection) throws -> Int64 {
        let select = try connection.statement("SELECT IFNULL(max(source), 0) + 1 FROM aside")
        _ = try select.next()
        defer { select.reset() }
        return select.integer(0)
    }
}

/// Quarantines consecutive entries of one log, skipping those already quarantined. The entries after a skipped range
/// get a new source number.
struct QuarantineRun {
    private var source: Int64?

    /// - Parameter before: previous entry. For the first entry of a log, the last one of the log that it continues. Nil
    ///   if unknown.
    /// - Returns: false if the entry was set aside before.
    mutating func insert(
        _ entry: QuarantineEntry, after before: Origin?, _ connection: Connection, of seat: TerritorySeat
    ) throws -> Bool {
        guard try !QuarantineRows.holds(entry, connection) else {
            try QuarantineRows.addConfirmedNumber(of: entry, connection, seat)
            source = nil
            return false
        }
        let own = try source ?? QuarantineRows.nextSource(connection)
        if source == nil, let before {
            let stretch = try connection.statement("INSERT INTO stretch(source, at, digest) VALUES(?, ?, ?)")
            try stretch.run(own, before.at.packed, before.digest)
        }
        source = own
        let insert = try connection.statement(
            "INSERT INTO aside(source, at, digest, salt, bytes, stamp, seat, confirmed) VALUES(?, ?, ?, ?, ?, ?, ?, ?)")
        let decoded = try? EntryCodec.decode(entry.bytes)
        try insert.run(
            own, entry.at.packed, entry.digest.bytes, Int64(bitPattern: entry.salt), entry.bytes,
            decoded.map { Int64(bitPattern: $0.stamp.bits) } ?? 0, Int64(entry.seat), entry.confirmed?.packed)
        if let decoded { try FormerNumbers(connection: connection, seat: seat).insert(entry, decoded) }
        return true
    }
}
