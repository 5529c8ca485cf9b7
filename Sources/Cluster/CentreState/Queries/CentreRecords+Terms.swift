package import Storage
package import StoreBase

extension CentreRecords {
    /// Least number of records between two seeks, which cost as much as reading a few records.
    private static let leastScanned = 4

    /// Returns the place after which `list` must continue a search, and the number of records to scan there. Nil if no
    /// further record can match. Skips nothing until the index is complete.
    package func seek(
        _ terms: [RecordTerm], territory: String?, kind: String?, after place: Int64?, isNewestFirst: Bool
    ) throws(StorageError) -> (after: Int64, count: Int)? {
        let last = place ?? (isNewestFirst ? .max : 0)
        var terms = terms
        if let kind, let territory { terms.append(.kind(kind, in: territory)) }
        guard !terms.isEmpty else { return (last, .max) }
        return try store.file.read { [terms] connection -> (after: Int64, count: Int)? in
            guard try RecordTermIndex.isComplete(connection) else { return (last, .max) }
            let seek = TermSeek(table: RecordTermIndex.table(isByNumber: isNewestFirst), isDescending: isNewestFirst)
            let next = try seek.next(terms, after: last) {
                try connection.row($0, $1, $2, $3) { (word: $0.integer(0), bits: $0.integer(1)) }
            }
            return next.map { ($0.after, max($0.count, Self.leastScanned)) }
        }
    }
}
