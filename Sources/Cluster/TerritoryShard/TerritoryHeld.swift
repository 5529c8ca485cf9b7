package import Records
package import Storage
import StoreBase

/// Records that were transferred to this territory.
extension TerritoryStore {
    package struct KnownTransfer: Hashable, Sendable {
        package var opening: LogAddress
        package var territory: String
        package var seat: UInt32
        package var provisional: String
        package var confirmed: Serial
    }

    package func held(provisional number: ProvisionalNumber) throws(StorageError) -> LogAddress? {
        try held("provisional = ?") { $0.bind(number.text) }.first?.opening
    }

    package func held(confirmed number: ConfirmedNumber) throws(StorageError) -> LogAddress? {
        let packed = Int64(number.number.year) << 32 | Int64(number.number.serial)
        return try held("confirmed = ?") { $0.bind(packed) }.first?.opening
    }

    package func held(opening: LogAddress) throws(StorageError) -> KnownTransfer? {
        try held("at = ?") { $0.bind(opening.packed) }.first
    }

    /// Returns transferred records that `territory` opened, by address.
    package func held(
        from territory: String, after: Int64?, limit: Int, isNewestFirst: Bool = false
    ) throws(StorageError) -> [KnownTransfer] {
        try held("territory = ? AND at \(isNewestFirst ? "< ? ORDER BY at DESC" : "> ? ORDER BY at") LIMIT ?") {
            select in
            select.bind(territory, after ?? (isNewestFirst ? .max : 0), Int64(limit))
        }
    }

    /// Returns the territories that have opened a record which was handed to this one.
    package func territoriesOfHeldRecords() throws(StorageError) -> [String] {
        try file.read { connection in try connection.rows("SELECT DISTINCT territory FROM held") { $0.text(0) } }
    }

    /// `ShardMigration` creates the index.
    static let noticeIndex = "CREATE INDEX IF NOT EXISTS notices_of_record ON notices(text)"

    /// True if this territory no longer receives the later entries of an entry's record.
    package func isReleased(_ entry: LogAddress) throws(StorageError) -> Bool {
        let record = try opening(of: entry).packed
        // The centre can know the record by a partner's opening.
        let select = """
            SELECT code FROM notices WHERE text IN (
                SELECT CAST(?1 AS TEXT) UNION ALL SELECT CAST(at AS TEXT) FROM amendments WHERE record = ?1)
            ORDER BY id
            """
        let codes: [String] = try file.read { try $0.rows(select, record) { $0.text(0) } }
        return codes.compactMap { HoldingNotice(rawValue: $0) }.last == .released
    }

    private func held(_ condition: String, _ bind: (Statement) -> Void) throws(StorageError) -> [KnownTransfer] {
        try file.read { connection in
            let select = try connection.statement(
                "SELECT at, territory, seat, provisional, confirmed FROM held WHERE " + condition)
            bind(select)
            var found: [KnownTransfer] = []
            while try select.next() {
                let confirmed = select.integer(4)
                found.append(
                    KnownTransfer(
                        opening: LogAddress(packed: select.integer(0)), territory: select.text(1),
                        seat: UInt32(clamping: select.integer(2)), provisional: select.text(3),
                        confirmed: Serial(
                            year: UInt16(clamping: confirmed >> 32), serial: UInt32(truncatingIfNeeded: confirmed))))
            }
            return found
        }
    }
}
