package import Accounts
package import Law
package import Records
import Roles
package import Storage
import StoreBase
import Synchronization
import Vault
import Wire

/// Record with all its documents. Blocks are open if their keys are held.
package struct StoredRecord: Sendable {
    /// Address of the first entry of the record that the centre applied. It is the key of the record.
    package var anchor: Int64
    /// Id by which the centre finds the record. It differs from the id in the entries if another record has that one.
    package var id: RecordID
    package var kind: String
    /// Territory that opened the record.
    package var territory: String
    package var confirmed: Serial
    package var accounted: Day
    package var documents: [CentreDocument]
    package var findings: [(at: LogAddress, finding: Law.Finding)]
    /// Authors of the record's entries.
    package var authors: [AuthorNumber: CentreStore.AuthorLine]
}

/// Record as lists show it: its entries, with no opened block but the one of numbers.
package struct ListedRecord: Hashable, Sendable {
    package var anchor: Int64
    package var kind: String
    package var territory: String
    package var provisional: Serial
    package var seat: UInt32
    package var confirmed: Serial
    package var isCancelled: Bool
    /// Opening document, then corrections, cancellations, and copies that arrived through other territories.
    package var documents: [Document]
    /// Start of the next page.
    package var place: Int64

    package struct Document: Hashable, Sendable {
        package var entry: DocumentEntry
        package var stamp: Stamp
        /// Sealed numbers of cases and acts.
        package var numbers: [Write]

        fileprivate var address: LogAddress

        /// Returns nil if the entry is not a document. `numbers` stays empty.
        init?(_ bytes: [UInt8], at address: LogAddress, _ reading: CentreReading) throws {
            let entry = try reading.decode(bytes, address)
            guard case .document(let document) = entry.body else { return nil }
            (self.entry, stamp) = (document, entry.stamp)
            (self.address, numbers) = (address, [])
        }

        fileprivate func decrypted(_ reading: CentreReading) throws -> Document {
            var copy = self
            copy.numbers = try reading.store.opening.numbers(in: entry, at: address) { try reading.salt(of: address) }
            return copy
        }
    }
}

/// Reads records by number or identity, and lists them page by page.
package struct CentreRecords {
    let store: CentreStore

    /// Returns the record with this confirmed number (`2026/00000123`) or provisional number, as a person can type it.
    /// Nil if no record has the number.
    package func find(_ number: String) throws(StorageError) -> StoredRecord? {
        try store.file.read { connection in
            try DocumentNumbers(connection: connection).anchor(of: WrittenNumbers.record(number))
                .flatMap { try stored($0, connection) }
        }
    }

    /// Returns the record that contains the document with this identity.
    package func find(_ identity: RecordID) throws(StorageError) -> StoredRecord? {
        guard let known = try store.index.known([identity])[identity] else { return nil }
        return try store.file.read { try stored(known.opening.packed, $0) }
    }

    /// Returns the record with this anchor.
    package func record(at anchor: Int64) throws(StorageError) -> StoredRecord? {
        try store.file.read { try stored(anchor, $0) }
    }

    /// Returns the confirmed number of a record without decoding its entries.
    package func name(ofDamaged anchor: Int64) -> String {
        (try? store.file.read { CentreReading(store: store, connection: $0).name(ofDamaged: anchor) }) ?? "?"
    }

    /// Returns records of a kind whose key field has this text, or had it before a correction.
    ///
    /// - Parameter path: path of the key field.
    package func records(kind: String, path: String, text: String, limit: Int) throws(StorageError) -> [StoredRecord] {
        let token = store.blind.token(kind + "." + path, text)
        let anchors = try store.index.values(of: [token], limit: limit).first ?? []
        return try store.file.read { connection in
            try anchors.compactMap { try stored(Int64($0), connection) }.filter { $0.kind == kind }
        }
    }

    /// Returns the last of these records that are about some subjects, however many others have the key.
    package func records(
        kind: String, path: String, text: String, about subjects: Set<SubjectNumber>, limit: Int
    ) throws(StorageError) -> [StoredRecord] {
        let keyed = try store.index.values(of: [store.blind.token(kind + "." + path, text)]).first ?? []
        if keyed.isEmpty { return [] }
        return try store.file.read { connection in
            var own: Set<UInt64> = []
            for subject in subjects {
                let linked = try connection.rows("SELECT record FROM link WHERE subject = ?", Int64(subject.number)) {
                    UInt64($0.integer(0))
                }
                own.formUnion(linked)
            }
            let anchors = keyed.filter(own.contains).suffix(limit)
            return try anchors.compactMap { try stored(Int64($0), connection) }.filter { $0.kind == kind }
        }
    }

    /// Returns the address of the document with this confirmed or provisional number.
    package func address(of text: String) throws(StorageError) -> LogAddress? {
        try store.file.read { connection in
            try DocumentNumbers(connection: connection).address(
                of: text, in: CentreReading(store: store, connection: connection))
        }
    }

    /// Returns the confirmed number of the record that `find` returns for a number.
    package func presentNumber(of text: String) throws(StorageError) -> Serial? {
        try store.file.read { connection in
            let numbers = DocumentNumbers(connection: connection)
            return try numbers.anchor(of: text).flatMap(numbers.confirmedNumber(of:))
        }
    }

    /// Returns the earlier numbers of the record that `find` returns for a number, and the other records that were once
    /// given this number: by two copies of a territory's node, or again after a data loss at the centre.
    package func formerNumbers(
        of number: String
    ) throws(StorageError) -> (former: [String], others: [StoredRecord]) {
        try store.file.read { connection in
            let numbers = DocumentNumbers(connection: connection)
            guard let anchor = try numbers.anchor(of: number) else { return ([], []) }
            let others = try numbers.formerAnchors(of: number).filter { $0 != anchor }
            return (try numbers.formerNumbers(of: anchor), try others.compactMap { try stored($0, connection) })
        }
    }

    /// Returns the address of a lost document for which a confirmed number is reserved. Nil if the number is free or a
    /// document has it.
    package func lostDocument(with number: String) throws(StorageError) -> LogAddress? {
        try store.file.read { try DocumentNumbers(connection: $0).lostDocument(with: number) }
    }

    private func stored(_ anchor: Int64, _ connection: Connection) throws -> StoredRecord? {
        guard let record = try CentreReading(store: store, connection: connection).record(anchor) else { return nil }
        var findings: [(at: LogAddress, finding: Law.Finding)] = []
        let rows = try connection.statement(
            """
            SELECT at, code, severity, path, other FROM finding WHERE record = ? AND withdrawn IS NULL
            ORDER BY at, code, path, other
            """)
        rows.bind(anchor)
        while try rows.next() {
            let finding = Law.Finding(
                code: rows.text(1), severity: RuleSeverity(rawValue: UInt8(rows.integer(2))) ?? .warning,
                path: rows.text(3), other: rows.text(4))
            findings.append((LogAddress(packed: rows.integer(0)), finding))
        }
        var authors: [AuthorNumber: CentreStore.AuthorLine] = [:]
        for author in Set(record.documents.map(\.at.author)) {
            authors[author] = try CentreStore.line(of: author, connection)
        }
        return StoredRecord(
            anchor: anchor, id: record.id, kind: record.kind, territory: record.territory, confirmed: record.number,
            accounted: record.day, documents: record.documents, findings: findings, authors: authors)
    }

    /// Returns true if a territory holds a record: it opened the record or received it, and has not passed it on.
    private func isHeld(_ anchor: Int64, by territory: String, _ connection: Connection) throws -> Bool {
        let holders = try CentreStore.holders(of: anchor, CentreReading(store: store, connection: connection))
        return holders.territories.contains(territory)
    }

    /// Returns records with unresolved discrepancies and the fields concerned, ascending by address, after an anchor.
    ///
    /// - Parameter holder: territory that must hold the records; nil for all records.
    package func discrepancies(
        territory: String? = nil, kind: String? = nil, holder: String? = nil, after anchor: Int64 = 0, limit: Int
    ) throws(StorageError) -> [(record: StoredRecord, fields: [FieldNumber])] {
        try store.file.read { connection in
            let select = try connection.statement(
                """
                SELECT record, field FROM discrepancy
                WHERE record > ?3 AND (?1 IS NULL OR territory = ?1) AND (?2 IS NULL OR kind = ?2)
                    AND (?5 IS NULL OR \(Self.mayBeHeld("discrepancy.record")))
                ORDER BY record, field
                """)
            select.bind(territory, kind, anchor)
            select.bind(at: 5, holder)
            defer { select.reset() }
            let reading = CentreReading(store: store, connection: connection)
            var found: [(record: StoredRecord, fields: [FieldNumber])] = []
            var skipped: Int64?
            while try select.next() {
                let anchor = select.integer(0)
                if anchor == skipped { continue }
                if found.last?.record.anchor != anchor {
                    if found.count == limit { break }
                    let record = try reading.skippingDamage(in: anchor) { () -> StoredRecord? in
                        if let holder, try !isHeld(anchor, by: holder, connection) { return nil }
                        return try stored(anchor, connection)
                    }
                    guard let record else {
                        skipped = anchor
                        continue
                    }
                    found.append((record, []))
                }
                found[found.count - 1].fields.append(FieldNumber(select.integer(1)))
            }
            return found
        }
    }

    // MARK: Lists

    /// Searches the next `scanned` records after a place, in the order in which the centre applied them.
    /// With `isNewestFirst`, records with the greatest confirmed numbers come first. Nil for territory or kind matches
    /// all records.
    ///
    /// - Parameters:
    ///   - holder: territory that must hold the records; nil for all records.
    ///   - limit: number of matches after which the search stops early.
    ///   - mayMatch: tests a record before its numbers are decrypted.
    /// - Returns: matching records, and the place after which the search continues; nil after the last record.
    package func list(
        territory: String?, kind: String?, holder: String? = nil, after place: Int64?, scanned: Int,
        isNewestFirst: Bool = false, limit: Int = .max, mayMatch: (ListedRecord) -> Bool = { _ in true }
    ) throws(StorageError) -> (lines: [ListedRecord], next: Int64?) {
        try store.file.read { connection in
            let part = isNewestFirst ? Self.partByNumber(territory: territory, kind: kind) : Self.partByAddress
            var start = place ?? (isNewestFirst ? .max : 0)
            if !isNewestFirst {
                let first = try Self.nextCandidate(after: start, territory: territory, kind: kind, connection)
                guard let first else { return ([], nil) }
                start = first - 1
            }
            let ends = try connection.statement(
                "SELECT count(*), \(isNewestFirst ? "min" : "max")(place) FROM (\(part))")
            defer { ends.reset() }
            ends.bind(start, Int64(scanned))
            if isNewestFirst, let value = kind ?? territory { ends.bind(at: kind == nil ? 3 : 4, value) }
            let next = try ends.next() && ends.integer(0) == scanned ? ends.integer(1) : nil
            // CROSS JOIN fixes the order of the tables: SQLite reads the searched part first.
            let select = try connection.statement(
                """
                SELECT record.at, record.kind, record.territory, author.seat, record.year, record.serial,
                    record.state, archive.bytes, part.place
                FROM (\(part)) AS part CROSS JOIN record ON record.at = part.at
                    CROSS JOIN author ON author.number = record.at >> 40
                    CROSS JOIN archive ON archive.at = record.at
                WHERE (?3 IS NULL OR record.territory = ?3) AND (?4 IS NULL OR record.kind = ?4)
                    AND (?5 IS NULL OR \(Self.mayBeHeld("record.at")))
                    \(isNewestFirst ? "AND part.place = (record.year << 32 | record.serial)" : "")
                ORDER BY part.place \(isNewestFirst ? "DESC" : "")
                """)
            let amendments = try connection.statement(
                """
                SELECT archive.bytes, archive.at FROM amendment JOIN archive ON archive.at = amendment.at
                WHERE amendment.record = ? ORDER BY amendment.at
                """)
            defer { select.reset() }
            select.bind(start, Int64(scanned), territory, kind, holder)
            let reading = CentreReading(store: store, connection: connection)
            var lines: [ListedRecord] = []
            while try select.next() {
                let found = try reading.skippingDamage(in: select.integer(0)) {
                    try Self.listed(select, amendments, reading)
                }
                guard var line = found, mayMatch(line) else { continue }
                if let holder, try !isHeld(line.anchor, by: holder, connection) { continue }
                line.documents = try line.documents.map { try $0.decrypted(reading) }
                lines.append(line)
                if lines.count == limit { return (lines, line.place) }
            }
            return (lines, next)
        }
    }

    /// Returns a lower bound for the next anchor of this territory and kind; nil if no such record follows.
    static func nextCandidate(
        after anchor: Int64, territory: String?, kind: String?, _ connection: Connection
    ) throws -> Int64? {
        guard anchor < .max else { return nil }
        var least = anchor + 1
        for (column, value) in [("territory", territory), ("kind", kind)] where value != nil {
            let query = "SELECT at FROM record WHERE \(column) = ? AND at >= ? ORDER BY at LIMIT 1"
            let found = try connection.row(query, value, least) { $0.integer(0) }
            guard let found else { return nil }
            least = found
        }
        return least
    }

    /// Returns the records that have or had one of these terms; nil if the index cannot list them all.
    package func anchors(with terms: [SearchTerm]) throws(StorageError) -> Set<Int64>? {
        try store.index.allValues(of: terms.map { store.blind.token($0.domain, $0.text) })
    }

    /// Returns the records with a document of this id; nil if the search needs a scan.
    package func anchors(document: String) throws(StorageError) -> Set<Int64>? {
        // Stored records can lack the term until the derivation after a migration has ended.
        guard store.isMigrated, try store.derivedPercent() == nil,
            try !store.file.read({ try UnreadableRecordRetry.hasUnknownKinds($0) })
        else { return nil }
        return try anchors(with: [.documentID(document)])
    }

    /// Returns these records in the order of `list`, each with its place there.
    package func sorted(
        _ anchors: Set<Int64>, after place: Int64?, isNewestFirst: Bool
    ) throws(StorageError) -> [(anchor: Int64, place: Int64)] {
        let rows: [(anchor: Int64, place: Int64)] = try store.file.read { connection in
            try anchors.compactMap { anchor in
                try connection.row("SELECT year << 32 | serial FROM record WHERE at = ?", anchor) {
                    (anchor: anchor, place: isNewestFirst ? $0.integer(0) : anchor)
                }
            }
        }
        func precedes(_ one: Int64, _ other: Int64) -> Bool { isNewestFirst ? one > other : one < other }
        return rows.filter { row in place.map { precedes($0, row.place) } ?? true }.sorted {
            precedes($0.place, $1.place)
        }
    }

    private static func listed(
        _ select: Statement, _ amendments: Statement, _ reading: CentreReading
    ) throws -> ListedRecord? {
        // No row holds the provisional number by record, so it is read from the entry.
        let opening = LogAddress(packed: select.integer(0))
        guard let first = try ListedRecord.Document(select.bytes(7), at: opening, reading) else { return nil }
        var documents = [first]
        amendments.bind(select.integer(0))
        defer { amendments.reset() }
        while try amendments.next() {
            let at = LogAddress(packed: amendments.integer(1))
            if let document = try ListedRecord.Document(amendments.bytes(0), at: at, reading) {
                documents.append(document)
            }
        }
        return ListedRecord(
            anchor: select.integer(0), kind: select.text(1), territory: select.text(2),
            provisional: first.entry.number, seat: UInt32(select.integer(3)),
            confirmed: Serial(year: UInt16(select.integer(4)), serial: UInt32(select.integer(5))),
            isCancelled: select.integer(6) == RecordStatus.cancelled.rawValue,
            documents: documents, place: select.integer(8))
    }

    /// Returns a condition that is true for all records that the territory of the fifth parameter holds, and for few
    /// others. `isHeld` is exact, but reads the entries of the record.
    ///
    /// - Parameter anchor: column with the record's address.
    private static func mayBeHeld(_ anchor: String) -> String {
        let own = "IN (SELECT number FROM author WHERE territory = ?5)"
        return """
            \(anchor) >> 40 \(own)
            OR EXISTS(SELECT 1 FROM holding WHERE holding.record = \(anchor) AND holding.territory = ?5)
            OR EXISTS(SELECT 1 FROM amendment WHERE amendment.record = \(anchor) AND amendment.at >> 40 \(own))
            """
    }

    private static let partByAddress = "SELECT at, at AS place FROM record WHERE at > ?1 ORDER BY at LIMIT ?2"

    /// Selects by the kind (fourth parameter) if there is one, or else by the territory (third parameter).
    private static func partByNumber(territory: String?, kind: String?) -> String {
        guard kind != nil || territory != nil else {
            // Corrections have confirmed numbers, too, which lead to the same record. `list` skips them.
            return "SELECT record AS at, number AS place FROM confirmed WHERE number < ?1 ORDER BY number DESC LIMIT ?2"
        }
        return """
            SELECT at, year << 32 | serial AS place FROM record
            WHERE \(kind == nil ? "territory = ?3" : "kind = ?4") AND place < ?1 ORDER BY place DESC LIMIT ?2
            """
    }

    /// Returns the subjects that a record describes, ascending.
    package func subjects(of anchor: Int64) throws(StorageError) -> [SubjectNumber] {
        try store.file.read { connection in
            return try connection.rows(
                "SELECT DISTINCT subject FROM party WHERE record = ? ORDER BY subject",
                anchor
            ) { SubjectNumber(UInt64(bitPattern: $0.integer(0))) }
        }
    }
}
