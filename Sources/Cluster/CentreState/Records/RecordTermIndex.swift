import Records
import Storage
import StoreBase

/// Writes the `RecordTerm` bitmaps of the centre, one table for each order of the record list. They are replicated
/// state.
struct RecordTermIndex: ApplyComponent {
    let apply: CentreApply

    /// Counter with the first anchor that the backfill has not reached; `Int64.max` at the end.
    static let progress = "records indexed"

    static func table(isByNumber: Bool) -> String { isByNumber ? "record_term_by_number" : "record_term" }

    static func isComplete(_ connection: Connection) throws -> Bool {
        var counters = CentreCounters(connection: connection)
        return try counters.value(progress) == .max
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
