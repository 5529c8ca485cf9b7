package import Law
package import Records
package import Storage

/// Reads which records have unresolved conflicts, without decrypting any record.
package struct ConflictRows {
    package struct Row {
        package var number: Serial
        package var kind: String
        package var field: FieldNumber
    }

    /// State of a record. Each further document gives another version.
    package struct Version: Hashable, Sendable {
        package var anchor: Int64
        var amendments: Int64
    }

    private let store: CentreStore

    package init(_ store: CentreStore) { self.store = store }

    /// Returns the conflicting fields of the records with these anchors or confirmed numbers.
    package func rows(anchors: [Int64], numbers: [Serial]) throws(StorageError) -> [Row] {
        try store.file.read { connection in
            guard try connection.holds("SELECT 1 FROM discrepancy LIMIT 1") else { return [] }
            let documents = DocumentNumbers(connection: connection)
            let numbered = try numbers.compactMap { try documents.anchor(of: ConfirmedNumber($0).text) }
            return try Set(anchors + numbered).flatMap { anchor -> [Row] in
                try connection.rows(
                    """
                    SELECT year, serial, record.kind, field FROM discrepancy
                    JOIN record ON record.at = discrepancy.record WHERE discrepancy.record = ? ORDER BY field
                    """, anchor
                ) {
                    Row(
                        number: Serial(year: UInt16($0.integer(0)), serial: UInt32($0.integer(1))), kind: $0.text(2),
                        field: FieldNumber($0.integer(3)))
                }
            }
        }
    }

    package func versions(limit: Int) throws(StorageError) -> [Version] {
        try store.file.read { connection in
            try connection.rows(
                """
                SELECT record, (SELECT count(*) FROM amendment WHERE amendment.record = discrepancy.record)
                FROM discrepancy GROUP BY record LIMIT ?
                """, Int64(limit)
            ) { Version(anchor: $0.integer(0), amendments: $0.integer(1)) }
        }
    }
}
