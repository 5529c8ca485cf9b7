import Accounts
import Law
import Records
import Storage
import StoreBase
import Wire

/// Reads records from the archive, on the connection of a transaction or of a reader.
struct CentreReading {
    let store: CentreStore
    let connection: Connection
    /// Cards that the transaction has applied, by address. They need not be decoded and decrypted again.
    var newCards: [Int64: PreparedEntry] = [:]
    /// Cards about persons, if the transaction remembers them.
    var linked: LinkedCards?

    /// Stored record with all its entries. `CentreDocument.unread` has the blocks that did not open.
    struct Record {
        var anchor: Int64
        /// Id by which the index finds the record.
        var id: RecordID
        var kind: String
        var territory: String
        var number: Serial
        /// Day from which the record counts.
        var day: Day
        var documents: [CentreDocument]
        /// Destroyed parts; nil if there are none.
        var closure: DestroyedRecordParts?
        /// The only document, if the transaction has applied it and no other card decides what it says.
        var prepared: PreparedDocument?
        var holds: [HoldRow] = []
    }

    /// An entry of the archive with all that opening it needs.
    struct ArchiveRow {
        /// Nil if the archive lacks the entry.
        var bytes: [UInt8]?
        var isSuspect = false
        var salt: UInt64 = 0

        /// SQL of the columns that `init` reads, for the row `archive` of a query.
        static let columns = """
            archive.bytes, EXISTS(SELECT 1 FROM suspect WHERE suspect.at = archive.at),
                (SELECT salt.salt FROM salt WHERE salt.at BETWEEN ((archive.at >> 40) << 40) AND archive.at
                    ORDER BY salt.at DESC LIMIT 1)
            """
        static let ofEntry = "SELECT \(columns) FROM archive WHERE archive.at = ?"
        static let ofAmendments = """
            SELECT \(columns), amendment.at, amendment.year, amendment.serial
            FROM amendment LEFT JOIN archive ON archive.at = amendment.at
            WHERE amendment.record = ? ORDER BY amendment.at
            """

        init() {}

        init(_ row: Statement) {
            bytes = row.isNull(0) ? nil : row.bytes(0)
            (isSuspect, salt) = (row.integer(1) != 0, UInt64(bitPattern: row.integer(2)))
        }
    }

    private typealias ListedEntry = (at: Int64, confirmed: Serial, row: ArchiveRow?)

    func record(_ anchor: Int64) throws -> Record? { try record(anchor, sharing: nil) }

    /// Returns a memory for the decrypted documents of many small records that are read together, because they name
    /// one record. Nil if they are few, or if a request has a cache of its own.
    func sharedMemory(forCardsNaming anchor: Int64, count: Int) -> RecordMemory? {
        guard OpenedCards.current == nil else { return nil }
        return store.opening.memories?.memory(of: LogAddress(packed: anchor), documents: count)
    }

    /// - Parameter shared: result of `sharedMemory`. A large record uses its own memory.
    func record(_ anchor: Int64, sharing shared: RecordMemory?) throws -> Record? {
        let select = try connection.statement(
            """
            SELECT kind, territory, year, serial, day, first_number, high, low,
                EXISTS(SELECT 1 FROM amendment WHERE amendment.record = record.at),
                EXISTS(SELECT 1 FROM hold WHERE hold.record = record.at)
            FROM record WHERE at = ?
            """)
        select.bind(anchor)
        guard try select.next() else { return nil }
        var record = Record(
            anchor: anchor,
            id: select.recordID(6),
            kind: select.text(0), territory: select.text(1),
            number: Serial(year: UInt16(select.integer(2)), serial: UInt32(select.integer(3))),
            day: Day(Int32(select.integer(4))), documents: [])
        let first = select.optionalInteger(5).map { Serial(packed: $0) }
        let (isAmended, hasHolds) = (select.integer(8) != 0, select.integer(9) != 0)
        select.reset()
        if hasHolds { record.holds = try HoldRows(connection: connection).all(of: anchor) }
        var entries: [ListedEntry] = [(anchor, first ?? record.number, nil)]
        if isAmended { entries += try store.unread.notingDamage(in: anchor) { try amendments(of: anchor) } }
        // The cache of a request can have plaintext whose key was destroyed since, so it has memories of its own. They
        // keep only merges, because the cache decides how long a decrypted document is valid.
        let ofRequest = isAmended ? OpenedCards.current?.memories(in: store) : nil
        let memories: RecordMemories? = isAmended ? ofRequest ?? store.opening.memories : nil
        let memory = memories?.memory(of: LogAddress(packed: anchor), documents: entries.count)
        let decrypted = ofRequest == nil ? memory ?? shared : nil
        record.documents.reserveCapacity(entries.count)
        try store.unread.notingDamage(in: anchor) {
            for (at, confirmed, row) in entries {
                guard let read = try document(at, confirmed: confirmed, row: row, memory: decrypted) else { continue }
                record.documents.append(read)
            }
        }
        if let memory, !record.documents.isEmpty { record.documents[0].memory = memory }
        record.closure = try closure(of: anchor)
        if let closure = record.closure {
            record.documents = record.documents.map { $0.closed(by: closure) }
        } else if record.documents.count == 1, record.documents[0].numbered.isEmpty,
            case .document(let document)? = newCards[anchor]?.body
        {
            record.prepared = document
        }
        if record.documents.contains(where: { $0.opened.count < $0.entry.blocks.count && !$0.unread.isEmpty }) {
            store.unread.see(anchor)
        }
        return record
    }

    /// Reads the amendments with their entries. One statement for each would cost several times as much.
    private func amendments(of anchor: Int64) throws -> [ListedEntry] {
        try connection.rows(ArchiveRow.ofAmendments, anchor) { row -> ListedEntry? in
            (row.integer(3), Serial(year: UInt16(row.integer(4)), serial: UInt32(row.integer(5))), ArchiveRow(row))
        }
    }

    /// Returns the subjects that a record describes, by slot.
    func subjects(of anchor: Int64) throws -> [UInt16: SubjectNumber] {
        let select = try connection.statement("SELECT slot, subject FROM party WHERE record = ?")
        select.bind(anchor)
        var subjects: [UInt16: SubjectNumber] = [:]
        while try select.next() { subjects[UInt16(select.integer(0))] = SubjectNumber(UInt64(select.integer(1))) }
        return subjects
    }

    /// Returns the document at an address, or nil if the entry is no document.
    ///
    /// - Parameter row: the entry, if the caller has read it.
    func document(_ at: Int64, confirmed: Serial, row: ArchiveRow? = nil, memory: RecordMemory? = nil) throws
        -> CentreDocument?
    {
        var found: CentreDocument
        if let new = newCards[at], case .document(let document) = new.body {
            found = CentreDocument(new, document, confirmed: confirmed)
        } else {
            func open() throws -> CentreDocument? {
                let stored = try row ?? connection.row(ArchiveRow.ofEntry, at) { ArchiveRow($0) } ?? ArchiveRow()
                return try opened(stored, at: LogAddress(packed: at), confirmed: confirmed, memory)
            }
            let cards = OpenedCards.current
            guard let archived = try cards == nil ? open() : cards?.document(at: at, in: store, open: open) else {
                return nil
            }
            found = archived
            found.confirmed = confirmed
        }
        found.numbered = try cards(numberedIn: found.entry)
        return found
    }

    /// Decodes a document and opens its blocks.
    private func opened(_ row: ArchiveRow, at: LogAddress, confirmed: Serial, _ memory: RecordMemory?) throws
        -> CentreDocument?
    {
        let (bytes, salt) = (row.bytes, row.salt)
        func open() throws -> RecordMemory.Opened? {
            let entry = try decode(bytes, at)
            guard case .document(let document) = entry.body else { return nil }
            return (entry.stamp, document, store.opening.open(document, at: at, salt: salt))
        }
        let read =
            if let memory, let bytes { try memory.document(at: at, bytes: bytes, salt: salt, open: open) } else {
                try open()
            }
        return read.map {
            CentreDocument(
                at: at, stamp: $0.stamp, isSuspect: row.isSuspect, entry: $0.entry, opened: $0.blocks,
                confirmed: confirmed)
        }
    }

    /// Returns true if the entry's clock was ahead of the centre's when the centre received the entry.
    func isSuspect(_ at: LogAddress) throws -> Bool {
        try connection.holds("SELECT 1 FROM suspect WHERE at = ?", at.packed)
    }

    /// Returns the confirmed number of a record without decoding its entries.
    func name(ofDamaged anchor: Int64) -> String {
        let number = try? DocumentNumbers(connection: connection).confirmedNumber(of: anchor)
        return number.map { ConfirmedNumber($0).text }
            ?? "entry \(LogAddress(packed: anchor).index) of author \(anchor >> 40)"
    }

    /// Reads a record for a list. Returns nil if it is damaged.
    func skippingDamage<Value>(in anchor: Int64, _ read: () throws -> Value?) throws -> Value? {
        try SkippedRecords.skipping(name(ofDamaged: anchor)) { try store.unread.notingDamage(in: anchor, read) }
    }

    func entry(_ at: LogAddress) throws -> Entry { try decode(bytes(at), at) }

    /// - Parameter bytes: nil if the archive lacks the entry.
    func decode(_ bytes: [UInt8]?, _ at: LogAddress) throws -> Entry {
        guard let bytes else {
            throw StorageError.damaged(file: connection.file, what: "entry \(at.index) of author \(at.author.number)")
        }
        do {
            return try EntryCodec.decode(bytes)
        } catch {
            throw StorageError.damaged(
                file: connection.file, what: "entry \(at.index) of author \(at.author.number): \(error)")
        }
    }

    func bytes(_ at: LogAddress) throws -> [UInt8]? {
        try connection.row("SELECT bytes FROM archive WHERE at = ?", at.packed) { $0.bytes(0) }
    }

    /// Returns the salt of the author's last start before an entry. The nonces of the entry's blocks contain it.
    func salt(of at: LogAddress) throws -> UInt64 {
        try connection.row(
            "SELECT salt FROM salt WHERE at BETWEEN ? AND ? ORDER BY at DESC LIMIT 1",
            LogAddress(author: at.author, index: 0).packed, at.packed
        ) { UInt64(bitPattern: $0.integer(0)) } ?? 0
    }
}

extension CentreDocument {
    init(_ entry: PreparedEntry, _ document: PreparedDocument, confirmed: Serial) {
        self.init(
            at: entry.at, stamp: entry.stamp, isSuspect: entry.isSuspect, entry: document.entry,
            opened: document.opened, confirmed: confirmed)
    }
}

extension CentrePreparer {
    /// Merges a stored record and derives all that the store keeps.
    func describe(_ stored: CentreReading.Record, stepValues: [FieldValue] = [], indexed: Int = 0) -> DescribedRecord? {
        prepared(stored, stepValues)
            ?? describe(
                stored.documents, accounted: stored.day, stepValues: stepValues, holds: .stored(stored.holds),
                indexed: indexed)
    }

    /// Merges a stored record. It may lack parties, search terms, facts and claims.
    func merge(_ stored: CentreReading.Record, stepValues: [FieldValue] = []) -> DescribedRecord? {
        prepared(stored, stepValues)
            ?? merge(stored.documents, accounted: stored.day, stepValues: stepValues, holds: .stored(stored.holds))
    }

    /// Returns a record as it was prepared; nil if something has changed it since.
    private func prepared(_ stored: CentreReading.Record, _ stepValues: [FieldValue]) -> DescribedRecord? {
        guard let alone = stored.prepared?.alone, alone.accounted == stored.day, stepValues.isEmpty,
            stored.holds.isEmpty, alone.holdRows.isEmpty,
            !names.areOwn(to: LogAddress(packed: stored.anchor).author)
        else { return nil }
        return alone
    }
}
