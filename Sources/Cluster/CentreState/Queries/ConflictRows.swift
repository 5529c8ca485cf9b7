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

    package func anchors(limit: Int) throws(StorageError) -> [Int64] {
        try store.file.read { connection in
            try connection.rows("SELECT DISTINCT record FROM discrepancy LIMIT ?", Int64(limit)) { $0.integer(0) }
        }
    }
}
