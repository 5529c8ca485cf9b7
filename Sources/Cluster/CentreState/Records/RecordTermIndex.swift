import Records
import Storage
import StoreBase

/// Writes the `RecordTerm` bitmaps of the centre, one table for each order of the record list. They exist from level 6
/// on, and are replicated state.
struct RecordTermIndex: ApplyComponent {
    let apply: CentreApply

    /// Counter with the first anchor that the backfill has not reached: 0 without an index, `Int64.max` at the end.
    private static let progress = "records indexed"
    /// Records that the backfill indexes with one proposal.
    static let stepRecords = 1_000

    static func table(isByNumber: Bool) -> String { isByNumber ? "record_term_by_number" : "record_term" }

    static func isComplete(_ connection: Connection) throws -> Bool {
        var counters = CentreCounters(connection: connection)
        return try counters.value(progress) == .max
    }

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

    /// Indexes a new or changed record, unless the backfill has yet to reach it.
    func add(_ terms: [RecordTerm], anchor: Int64, number: Int64) throws {
        guard try anchor < apply.counters.value(Self.progress) else { return }
        apply.termsByAnchor.add(terms, at: anchor)
        apply.termsByNumber.add(terms, at: number)
    }

    /// Stores the collected bits. The rows do not depend on which proposals share a transaction.
    func save() throws {
        for (isByNumber, bitmaps) in [(false, apply.termsByAnchor), (true, apply.termsByNumber)]
        where !bitmaps.rows.isEmpty {
            let insert = try connection.statement(
                "INSERT INTO \(Self.table(isByNumber: isByNumber)) VALUES(?, ?, ?) \(TermBitmaps.merging)")
            for (key, bits) in bitmaps.rows { try insert.run(key.term, key.word, bits) }
        }
        apply.termsByAnchor = TermBitmaps()
        apply.termsByNumber = TermBitmaps()
    }
}
