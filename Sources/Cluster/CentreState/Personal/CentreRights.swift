package import Accounts
package import Storage

/// Queries behind the answer sheet of a person and behind the public list.
extension CentreSubjects {
    /// Returns the subjects that a record describes, by slot.
    package func slots(in anchor: Int64) throws(StorageError) -> [UInt16: SubjectNumber] {
        try store.file.read { try CentreReading(store: store, connection: $0).subjects(of: anchor) }
    }
}

extension CentreProceedings {
    /// Returns the anchors of all cards that opened a proceeding of this code, closed and cancelled ones included.
    ///
    /// - Parameter anchor: the last card of the previous page; 0 for the first page.
    package func openings(code: String, after anchor: Int64, limit: Int) throws(StorageError) -> [Int64] {
        try store.file.read { connection in
            return try connection.rows(
                "SELECT record FROM proceeding WHERE code = ? AND record > ? ORDER BY record LIMIT ?",
                code, anchor, Int64(limit)
            ) { $0.integer(0) }
        }
    }
}
