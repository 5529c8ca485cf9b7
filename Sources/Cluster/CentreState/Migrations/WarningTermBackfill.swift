import Law
import Records
package import Storage
import Synchronization
import Vault

/// Backfills the search terms for intake warnings and damaged values in records that an older version indexed.
///
/// The backfill runs in small slices in the background, so it does not delay startup.
package struct WarningTermBackfill {
    let store: CentreStore

    /// Unused author numbers under which the index stores the progress of this work: one for each half of a record's
    /// address. If the index is lost, the progress is lost with it.
    private static let marks = [0, 1].map { AuthorNumber((1 << 23) - 1 - 2 * UInt32(NameFold.newest.rawValue) - $0) }
    private static let done = Int64.max
    private static let sliceRecords = 100

    /// Does one slice of the work.
    ///
    /// - Returns: true if there is more to do.
    package func step() throws(StorageError) -> Bool {
        if store.index.lacks > 0 { return false }
        let halves = Self.marks.map { Int64(store.index.indexedUpTo($0)) }
        let after = store.refolded.withLock { $0 } ?? (halves[0] << 40 | halves[1])
        guard after < Self.done else { return false }
        let (last, terms) = try store.file.read { try refoldedTerms(after: after, $0) }
        let reached = last ?? Self.done
        try store.index.insert(
            [], terms: terms,
            upTo: [
                LogAddress(author: Self.marks[0], index: EntryIndex(reached >> 40)),
                LogAddress(author: Self.marks[1], index: EntryIndex(reached & (1 << 40 - 1))),
            ])
        store.refolded.withLock { $0 = reached }
        return last != nil
    }

    /// - Returns: last record of the slice, or nil if none is left, and the terms found.
    private func refoldedTerms(
        after anchor: Int64, _ connection: Connection
    ) throws -> (last: Int64?, terms: [NodeIndex.Term]) {
        let anchors: [Int64] = try connection.rows(
            "SELECT at FROM record WHERE at > ? ORDER BY at LIMIT ?", anchor, Int64(Self.sliceRecords)
        ) { $0.integer(0) }
        var terms: [NodeIndex.Term] = []
        for anchor in anchors {
            guard let record = try CentreReading(store: store, connection: connection).record(anchor),
                let described = store.describe(record)
            else { continue }
            terms += described.doubts(by: store.blind)
                .map { NodeIndex.Term(token: $0, value: UInt64(anchor)) }
        }
        return (anchors.last, terms)
    }
}
