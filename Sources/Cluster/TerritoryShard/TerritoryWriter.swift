import Records
import Roles
import Storage
import StoreBase
import Vault
import Wire

/// Writes the rows of one turn.
struct TerritoryWriter {
    let connection: Connection
    let seat: TerritorySeat
    var memory: Memory
    /// Number of audit log entries that this writer has stored.
    private(set) var journalEntries = 0
    /// Packed openings of the records to which this writer has linked an entry.
    private(set) var amended: [Int64] = []
    /// True if this writer has deleted the end of a log, which can contain the resolution of a discrepancy.
    private(set) var hasDeleted = false
    private let insertEntry: Statement
    private let insertNumber: Statement

    /// Content of tables that few turns change. The store keeps it after each commit, so that no turn reads it again.
    struct Memory {
        /// Number of each card kind, by its code.
        var kinds: [String: Int64]
        /// True if the table `unlinked` holds amendments whose opening has not arrived.
        var hasUnlinked: Bool
        /// True if the table `reopened` holds records whose opening in the index is outdated.
        var hasReopened: Bool

        init(_ connection: Connection) throws {
            kinds = try TerritoryRecovery.kinds(connection)
            hasUnlinked = try connection.holds("SELECT 1 FROM unlinked LIMIT 1")
            hasReopened = try connection.holds("SELECT 1 FROM reopened LIMIT 1")
        }
    }

    /// - Parameter memory: content after the last commit; nil to read it.
    init(_ connection: Connection, seat: TerritorySeat, memory: Memory? = nil) throws {
        self.connection = connection
        self.seat = seat
        self.memory = try memory ?? Memory(connection)
        insertEntry = try connection.statement("INSERT INTO entries(at, bytes) VALUES(?, ?)")
        insertNumber = try connection.statement("INSERT INTO numbers(number, at) VALUES(?, ?)")
    }

    mutating func append(_ appended: AppendedEntry) throws {
        try append(appended, seat: seat.seat)
    }

    /// Stores an entry of this territory's logs.
    ///
    /// - Parameter seat: number of the seat that wrote the entry; it is part of the provisional number.
    private mutating func append(_ appended: AppendedEntry, seat: UInt32) throws {
        try insert(appended)
        if let origin = appended.entry.origin { try save(origin, movedTo: appended.at) }
        switch appended.entry.body {
        case .document(let document):
            let kind = try number(ofKind: document.kind)
            guard let number = ProvisionalKey.packed(seat: seat, kind: kind, number: document.number) else {
                throw StorageError.failed(
                    file: connection.file, code: 0, message: "the number \(document.number) cannot be stored")
            }
            try insertNumber.run(number, appended.at.packed)
        case .access:
            try addToJournal(appended.at)
        case .control(let control):
            try addToJournal(appended.at)
            if case .started(let salt, _) = control { try insert(salt: salt, from: appended.at) }
        }
    }

    mutating func take(_ item: ShardChange) throws {
        switch item {
        case .receipts(let first, let year, let serials, let findings):
            if !serials.isEmpty { try insert(first: first, year: year, serials: serials) }
            for finding in findings { try finding.isWithdrawn ? delete(finding) : insert(finding) }
        case .entry(let appended, let salt, _):
            // A record that returns to a former holder brings its whole history, which may be stored already.
            guard try !holds(appended.at) else { break }
            try insert(appended)
            try insert(salt: salt, from: appended.at)
        case .held(let held): try insert(held)
        case .decision(let at, let bytes, _):
            // A downlink that restarts from the beginning sends decisions again. A decision has no effect until its
            // signature is checked.
            let insert = try connection.statement(
                "INSERT OR IGNORE INTO decisions(at, bytes, refused) VALUES(?, ?, 'not proved yet')")
            try insert.run(at.packed, bytes)
        case .bundleEpoch:
            // The key is stored in the keyring.
            break
        case .givenUp(let last):
            hasDeleted = true
            try deleteReceived(after: last)
        case .former(let appended, let number):
            // The history of a transferred record can bring an entry of the partner before the copy of its log does.
            if try holds(appended.at) { try unlink(appended.at) }
            try append(appended, seat: number)
            try FormerNumbers(connection: connection, seat: seat).insert(returned: appended.entry)
        case .setAside(let common, let last):
            hasDeleted = true
            try setAside(after: common, last: last, cluster: seat.cluster, territory: seat.territory)
        case .checkpoint(let bytes): try CheckpointRow.save(bytes, connection)
        case .notice(let code, let text):
            let insert = try connection.statement("INSERT INTO notices(code, text) VALUES(?, ?)")
            try insert.run(code, text)
        }
    }

    func chain(_ at: LogAddress, _ digest: Digest) throws {
        let insert = try connection.statement("INSERT INTO chain(at, digest) VALUES(?, ?)")
        try insert.run(at.packed, digest.bytes)
    }

    mutating func save(_ state: TerritoryState, author: AuthorNumber) throws {
        let save = try connection.statement(
            """
            INSERT OR REPLACE INTO state(
                id, author, last, digest, stamp, counters, downlink, pass, frontier, frontier_digest, fence, cloned,
                unheard, wants_index)
            VALUES(1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """)
        try save.run(
            Int64(author.number), Int64(state.last), state.digest.bytes, Int64(bitPattern: state.stamp.bits),
            CounterBytes.encode(state.counters), Int64(state.downlink), state.pass, Int64(state.frontier),
            state.frontierDigest.bytes, state.fence, state.isCloned, state.awaitsDownlink, state.mustRebuildIndex)
        if memory.hasReopened, !state.awaitsDownlink, !state.mustRebuildIndex { try forgetReopened() }
    }

    /// Stores the entry. Links an amendment to its record, or an opening to the amendments that arrived before it.
    private mutating func insert(_ appended: AppendedEntry) throws {
        try insertEntry.run(appended.at.packed, appended.bytes)
        guard case .document(let entry) = appended.entry.body else { return }
        if entry.act.opens, let first = appended.indexed?.document, first.at != appended.at, first.at != first.opening {
            try DuplicateArrivalOrder(connection: connection).insert(appended.at, after: first.at)
        }
        let act = Int64(entry.act.rawValue)
        if memory.hasReopened, let opening = try reopened(entry.record) {
            return try link(appended.at.packed, act, to: opening)
        }
        guard let document = appended.indexed?.document else {
            guard !entry.act.opens else { return }
            return try keepUnlinked(entry.record, appended.at.packed, act)
        }
        guard document.opening != appended.at else { return try linkWaiting(to: entry.record, appended.at) }
        try link(appended.at.packed, act, to: document.opening.packed)
    }

    mutating func link(_ at: Int64, _ act: Int64, to opening: Int64) throws {
        amended.append(opening)
        let amend = try connection.statement("INSERT INTO amendments(record, at, act) VALUES(?, ?, ?)")
        try amend.run(opening, at, act)
    }

    mutating func keepUnlinked(_ record: RecordID, _ at: Int64, _ act: Int64) throws {
        let insert = try connection.statement("INSERT INTO unlinked(high, low, at, act) VALUES(?, ?, ?, ?)")
        try insert.run(Int64(bitPattern: record.high), Int64(bitPattern: record.low), at, act)
        memory.hasUnlinked = true
    }

    private mutating func linkWaiting(to record: RecordID, _ opening: LogAddress) throws {
        guard memory.hasUnlinked else { return }
        let link = try connection.statement(
            "INSERT INTO amendments(record, at, act) SELECT ?, at, act FROM unlinked WHERE high = ? AND low = ?")
        try link.run(opening.packed, Int64(bitPattern: record.high), Int64(bitPattern: record.low))
        if connection.changes > 0 { amended.append(opening.packed) }
        let delete = try connection.statement("DELETE FROM unlinked WHERE high = ? AND low = ?")
        try delete.run(Int64(bitPattern: record.high), Int64(bitPattern: record.low))
    }

    private func insert(_ finding: ReceivedFinding) throws {
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO findings(at, code, field, severity) VALUES(?, ?, ?, ?)")
        try insert.run(finding.at.packed, finding.code, finding.field, Int64(finding.severity.rawValue))
    }

    private func delete(_ finding: ReceivedFinding) throws {
        let delete = try connection.statement("DELETE FROM findings WHERE at = ? AND code = ? AND field = ?")
        try delete.run(finding.at.packed, finding.code, finding.field)
    }

    private func insert(salt: UInt64, from at: LogAddress) throws {
        let insert = try connection.statement("INSERT INTO salts(at, salt) VALUES(?, ?)")
        try insert.run(at.packed, Int64(bitPattern: salt))
    }

    /// Removes an entry that the downlink has brought, so that it can be stored as part of its log.
    private func unlink(_ at: LogAddress) throws {
        for table in ["entries", "amendments", "unlinked", "salts"] {
            try connection.statement("DELETE FROM \(table) WHERE at = ?").run(at.packed)
        }
    }

    private func holds(_ at: LogAddress) throws -> Bool {
        return try connection.holds("SELECT 1 FROM entries WHERE at = ?", at.packed)
    }

    private func insert(_ held: TransferredRecord) throws {
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO held(at, territory, seat, provisional, confirmed) VALUES(?, ?, ?, ?, ?)")
        let provisional = ProvisionalNumber(
            territory: held.territory, kind: held.kind, number: held.provisional, seat: held.seat)
        try insert.run(
            held.opening.packed, held.territory, Int64(held.seat), provisional.text,
            Int64(held.confirmed.year) << 32 | Int64(held.confirmed.serial))
    }

    private mutating func addToJournal(_ at: LogAddress) throws {
        journalEntries += 1
        let insert = try connection.statement("INSERT INTO journal(at) VALUES(?)")
        try insert.run(at.packed)
    }

    private mutating func number(ofKind kind: String) throws -> Int64 {
        if let number = memory.kinds[kind] { return number }
        let number = Int64(memory.kinds.count) + 1
        let insert = try connection.statement("INSERT INTO kinds(number, code) VALUES(?, ?)")
        try insert.run(number, kind)
        memory.kinds[kind] = number
        return number
    }
}

/// Byte format of the serials in a row of `receipts`: four little-endian bytes each.
enum SerialBytes {
    static func encode(_ serials: [UInt32]) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(serials.count * 4)
        for serial in serials {
            withUnsafeBytes(of: serial.littleEndian) { bytes.append(contentsOf: $0) }
        }
        return bytes
    }

    static func decode(_ bytes: [UInt8]) -> [UInt32] {
        (0..<bytes.count / 4).map { serial(bytes, at: $0) }
    }

    static func serial(_ bytes: [UInt8], at place: Int) -> UInt32 {
        bytes.withUnsafeBytes { UInt32(littleEndian: $0.loadUnaligned(fromByteOffset: place * 4, as: UInt32.self)) }
    }
}
