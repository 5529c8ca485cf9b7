import Records
import Storage
import StoreBase
import Vault
import Wire

/// Last steps of derivations, with their records. The index notes the last step whose search terms it has written, so a
/// start after a kill reads only the records of later steps.
struct DerivedSteps {
    let connection: Connection

    /// Steps after which the index writes its rows in memory. They have about as many records as a full lot.
    static let interval: Int64 = 64
    /// Steps that are kept. An index that lacks more comes from a backup, and reads all records.
    private static let kept: Int64 = 1_024

    func insert(_ step: Int64, anchors: [Int64]) throws {
        try connection.execute("CREATE TABLE IF NOT EXISTS derived_step(n INTEGER PRIMARY KEY, records TEXT NOT NULL)")
        try connection.statement("INSERT INTO derived_step(n, records) VALUES(?, ?)")
            .run(step, anchors.map { String($0) }.joined(separator: ","))
        try connection.statement("DELETE FROM derived_step WHERE n <= ?").run(step - Self.kept)
    }

    /// Returns the records of all steps after one, step by step. Nil if some of these steps are not kept.
    func anchors(after step: EntryIndex) throws -> [[Int64]]? {
        guard try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'derived_step'"),
            try connection.holds("SELECT 1 FROM derived_step WHERE n = ?", Int64(step) + 1)
        else { return nil }
        return try connection.rows("SELECT records FROM derived_step WHERE n > ? ORDER BY n", Int64(step)) { row in
            row.text(0).split(separator: ",").compactMap { Int64($0) }
        }
    }

    /// Returns the search terms of the subjects of a record, which a `SubjectRenewal` can have changed.
    func subjectTerms(of anchor: Int64, in store: CentreStore) throws -> [NodeIndex.Term] {
        let rows = store.subjectRows(connection)
        let terms: [[NodeIndex.Term]] = try connection.rows(
            """
            SELECT number, core, facts FROM subject CROSS JOIN said ON said.subject = number
            WHERE matter IS NULL AND number IN (
                SELECT subject FROM party WHERE record = ?1
                UNION ALL SELECT subject FROM document_name WHERE record = ?1)
            """, anchor
        ) { row in
            guard let core = Token(row.bytes(1)) else { return [] }
            return StatedSubject(core: core, said: try rows.said(row.bytes(2)), store.blind).keys.map {
                NodeIndex.Term(token: $0, value: UInt64(row.integer(0)))
            }
        }
        return terms.flatMap(\.self)
    }
}

extension CentreApply {
    /// Notes that the transaction has given the search terms of these records to the index.
    ///
    /// - Parameter isLast: true if no other record waits.
    func noteDerived(_ anchors: [Int64], isLast: Bool) throws {
        let step = try counters.next(CentreCounters.derived)
        try DerivedSteps(connection: connection).insert(step, anchors: anchors)
        indexing.upTo[.derived] = EntryIndex(step)
        if isLast || step.isMultiple(of: DerivedSteps.interval) { indexing.endsLot = true }
    }
}
