import Accounts
import Records
import Storage
import StoreBase
import Wire

/// Creates the index of the audit log, and fills it from the stored entries in the background.
extension AuditIndex {
    /// Entries that the backfill indexes with one proposal.
    private static let stepEntries = 250

    func begin() throws {
        try connection.execute(Self.tables)
        // A migration must not decrypt, because the keyrings of voters can differ at a start.
        guard try connection.holds("SELECT 1 FROM journal") else { return apply.counters.set(Self.progress, .max) }
        try apply.deferredTasks.put(off: .audit, on: 0)
    }

    /// Indexes the next stored entries, and schedules the rest.
    func backfill() throws {
        let lines: [Line] = try connection.rows(
            "SELECT at, stamp, officer, action FROM journal WHERE at > ? ORDER BY at LIMIT ?",
            try apply.counters.value(Self.progress), Self.stepEntries
        ) { Line(at: LogAddress(packed: $0.integer(0)), stamp: $0.integer(1), officer: $0.text(2), action: $0.text(3)) }
        for line in lines {
            // A corrupt old entry must not stop the centre. The query that examines it reports the corruption.
            try index(line, try apply.reading.bytes(line.at).flatMap { try? EntryCodec.decode($0) }?.body)
        }
        guard let last = lines.last, lines.count == Self.stepEntries else {
            return apply.counters.set(Self.progress, .max)
        }
        apply.counters.set(Self.progress, last.at.packed)
        try apply.deferredTasks.put(off: .audit, on: 0)
    }
}

/// Creates the bitmaps of the record list, and fills them from the stored records in the background.
extension RecordTermIndex {
    /// Records that the backfill indexes with one proposal.
    static let stepRecords = 1_000

    func begin() throws {
        for isByNumber in [false, true] {
            try connection.execute("CREATE TABLE \(Self.table(isByNumber: isByNumber))\(TermBitmaps.columns)")
        }
        try backfill()
    }

    /// Indexes the next stored records, and schedules the rest.
    func backfill() throws {
        let records: [(anchor: Int64, number: Int64, kind: RecordTerm)] = try connection.rows(
            "SELECT at, year << 32 | serial, kind, territory FROM record WHERE at >= ? ORDER BY at LIMIT ?",
            try apply.counters.value(Self.progress), Self.stepRecords
        ) { (anchor: $0.integer(0), number: $0.integer(1), kind: RecordTerm.kind($0.text(2), in: $0.text(3))) }
        let next = records.count == Self.stepRecords ? records[records.count - 1].anchor + 1 : .max
        apply.counters.set(Self.progress, next)
        if next < .max { try apply.deferredTasks.put(off: .recordTerms, on: 0) }
        for (anchor, number, kind) in records {
            let terms: [[RecordTerm]] = try connection.rows(
                """
                SELECT bytes, at FROM archive WHERE at = ?1
                UNION ALL SELECT bytes, at FROM amendment CROSS JOIN archive USING(at) WHERE record = ?1
                """, anchor
            ) { row in
                let at = LogAddress(packed: row.integer(1))
                let document = try? ListedRecord.Document(row.bytes(0), at: at, apply.reading)
                return document.map { RecordTerm.all(of: $0.entry, at: $0.stamp) } ?? [.corrupt]
            }
            try add([kind] + terms.joined(), anchor: anchor, number: number)
        }
    }
}

/// Creates the index of register scopes by territory, and fills it from the stored entries in the background.
extension AccountTerritoryIndex {
    /// Entries that the backfill indexes with one proposal, besides the rest of the last scope.
    private static let stepEntries = 2_000

    func begin() throws {
        try connection.execute(
            """
            CREATE TABLE account_place(
                place TEXT NOT NULL, type TEXT NOT NULL, scope TEXT NOT NULL,
                PRIMARY KEY(place, type, scope)) WITHOUT ROWID
            """)
        let hasRecords = try connection.holds("SELECT 1 FROM record")
        apply.counters.set(Self.progress, hasRecords ? 1 : 2)
        if hasRecords { try apply.deferredTasks.put(off: .places, on: 0) }
    }

    /// Indexes the next scopes, and schedules the rest.
    ///
    /// - Parameter cursor: type and key of the last indexed scope, on two lines; empty at first.
    func backfill(after cursor: String) throws {
        // A table that is about to be replaced can have other scopes, with case numbers in plaintext.
        guard try law.persons == .present && TableSet.all(in: connection) == [.present] else {
            return try apply.deferredTasks.put(off: .places, on: 0)
        }
        let type = String(cursor.prefix { $0 != "\n" })
        let key = String(cursor.dropFirst(type.count + 1))
        let scopes: [AccountScope] = try connection.rows(
            "SELECT type, scope FROM account WHERE (type, scope) > (?, ?) ORDER BY type, scope LIMIT ?",
            type, key, Self.stepEntries
        ) { AccountScope(type: $0.text(0), key: $0.text(1)) }
        for scope in Set(scopes).sorted() { try add(scope) }
        guard let last = scopes.last, scopes.count == Self.stepEntries else {
            return apply.counters.set(Self.progress, 2)
        }
        try apply.deferredTasks.put(off: .places, on: 0, last.type + "\n" + last.key)
    }
}
