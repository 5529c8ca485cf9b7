import Records
import Roles
import Storage
import Vault

/// Documents that the centre has written and then lost: corrections of this territory's records, and decisions on its
/// claims.
///
/// The node moves them into its own log, as it does with entries of a former log. So the recovered centre gets them
/// with the next batches. A card gets back the confirmed number that people were given, a correction gets another one.
extension TerritoryWriter {
    /// Sets aside the documents after an entry of the centre's log. Call this before they are deleted.
    mutating func setAsideDocuments(ofCentreAfter last: LogAddress) throws {
        let end = LogAddress(author: last.author, index: (1 << 40) - 1).packed
        let territory = Array(seat.territory.utf8)
        let lost: [QuarantineEntry] = try connection.rows(
            """
            SELECT entries.at, bytes, salt, confirmed FROM entries LEFT JOIN salts ON salts.at = entries.at
                LEFT JOIN held ON held.at = entries.at
            WHERE entries.at > ? AND entries.at <= ? ORDER BY entries.at
            """, last.packed, end
        ) { row in
            let bytes = row.bytes(1)
            // No territory has the digests of the centre's log. This one names the territory, because each holder
            // brings back a copy. The centre merges them, as if an agency had sent the document to several territories.
            return QuarantineEntry(
                at: LogAddress(packed: row.integer(0)), digest: Digest.of(territory + bytes),
                salt: UInt64(bitPattern: row.optionalInteger(2) ?? 0), bytes: bytes, seat: 0,
                confirmed: row.optionalInteger(3).map { Serial(packed: $0) })
        }
        var run = QuarantineRun()
        for entry in lost { _ = try run.insert(entry, after: nil, connection, of: seat) }
        try reopen(without: last.packed + 1...end)
        // The recovered centre gives the addresses to other entries.
        let delete = try connection.statement("DELETE FROM held WHERE at > ? AND at <= ?")
        try delete.run(last.packed, end)
    }
}
