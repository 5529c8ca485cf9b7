package import Records
import Roles
package import Storage

/// Entries that a territory can send to a recovered centre again, with their confirmed numbers.
extension TerritoryStore {
    package struct ResendableEntries: Hashable, Sendable {
        package var index: EntryIndex
        package var bytes: [UInt8]
        /// Number that the centre has confirmed.
        package var confirmed: Serial?
    }

    /// Returns the last `limit` own entries, ascending.
    package func lastEntries(limit: Int) throws(StorageError) -> [ResendableEntries] {
        try file.read { connection in
            return try connection.rows(
                """
                SELECT at, bytes FROM (
                    SELECT at, bytes FROM entries WHERE at > ? AND at < ? ORDER BY at DESC LIMIT ?) ORDER BY at
                """, LogAddress(author: seat.author, index: 0).packed,
                LogAddress(author: seat.author, index: 0).packed + 1 << 40, Int64(limit)
            ) { select in
                let at = LogAddress(packed: select.integer(0))
                return ResendableEntries(
                    index: at.index, bytes: select.bytes(1), confirmed: try ReceiptRows.confirmed(at, connection))
            }
        }
    }
}
