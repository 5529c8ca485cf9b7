package import Records
import Roles
import Storage
import Synchronization

/// Stored entries that do not decode.
extension TerritoryStore {
    /// The first 100 entries that the search index lacks for this reason. Any search can have missed them.
    package var unindexed: [LogAddress] { undecodable.withLock { $0.sorted() } }

    func noteUnindexed(_ addresses: [LogAddress]) throws(StorageError) {
        try noteUnread(addresses)
        undecodable.withLock { $0.formUnion(addresses.prefix(100 - $0.count)) }
    }

    /// Returns the number of an entry's record without decoding it, or else the entry's address. This scans the table
    /// of numbers.
    package func name(ofDamaged entry: LogAddress) -> String {
        (try? number(ofRecordWith: entry)) ?? "entry \(entry.index) of author \(entry.author.number)"
    }

    private func number(ofRecordWith entry: LogAddress) throws(StorageError) -> String? {
        let first = try opening(of: entry)
        if let transfer = try held(opening: first) { return transfer.provisional }
        return try numbers(of: first.author, first.index...first.index).first
    }

    /// Returns the provisional numbers of the documents in a range of a log. This scans the table of numbers.
    func numbers(of author: AuthorNumber, _ range: ClosedRange<EntryIndex>) throws(StorageError) -> [String] {
        let first = LogAddress(author: author, index: range.lowerBound).packed
        return try file.read { connection in
            // `ProvisionalKey` describes the bits.
            try connection.rows(
                """
                SELECT code, key >> 52, 2000 + (key >> 32 & 255), key & 4294967295
                FROM (SELECT number AS key FROM numbers WHERE at >= ?1 AND at < ?1 + ?2 LIMIT ?2)
                JOIN kinds ON number = key >> 40 & 4095
                """, first, Int64(range.count)
            ) { row in
                let serial = Serial(year: UInt16(row.integer(2)), serial: UInt32(row.integer(3)))
                return ProvisionalNumber(
                    territory: seat.territory, kind: row.text(0), number: serial, seat: UInt32(row.integer(1))
                ).text
            }
        }
    }
}
