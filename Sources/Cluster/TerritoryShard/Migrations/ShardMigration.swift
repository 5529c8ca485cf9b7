import Records
import Roles
import Storage
import StoreBase
import Uplink
import Wire

/// Adds the rows and indexes that a stored shard can lack. Each step finds its own work, so every opening runs them.
struct ShardMigration {
    let file: DatabaseFile
    let seat: TerritorySeat

    /// - Parameter isReadOnly: true if the changes go to a temporary copy. Only the steps that lookups need run then.
    func run(formers: [LogCopyProgress], isReadOnly: Bool) throws(StorageError) {
        if try file.read({ try $0.holds("SELECT 1 FROM aside WHERE seat IS NULL LIMIT 1") }) {
            try file.transaction { try addFormerNumbers(formers, $0) }
        }
        if isReadOnly { return }
        try completeUndecoded()
        if try file.read(KindIndex.isMissing) { try file.transaction(synced: false) { try KindIndex.make($0) } }
        if try !file.read(EntryTermIndex.exists) {
            try file.transaction(synced: false) { try EntryTermIndex(connection: $0).create() }
        }
        for index in [ReceiptRows.batchIndex, TerritoryStore.noticeIndex] {
            try file.transaction(synced: false) { try $0.execute(index) }
        }
    }

    /// Stores the numbers of entries that were set aside without them.
    private func addFormerNumbers(_ formers: [LogCopyProgress], _ connection: Connection) throws {
        let numbers = FormerNumbers(connection: connection, seat: seat)
        let select = try connection.statement(
            "\(QuarantineRows.columns) FROM aside WHERE seat IS NULL ORDER BY id LIMIT 1000")
        let update = try connection.statement("UPDATE aside SET seat = ? WHERE id = ?")
        while true {
            var rows: [QuarantineEntry] = []
            while try select.next() { rows.append(try QuarantineRows.read(select, connection)) }
            select.reset()
            if rows.isEmpty { return }
            for var row in rows {
                row.seat = seat.number(of: row.at.author, formers) ?? 0
                if let entry = try? EntryCodec.decode(row.bytes) { try numbers.insert(row, entry) }
                try update.run(Int64(row.seat), row.row)
            }
        }
    }

    /// Stores the stamps and numbers of waiting entries that an earlier release could not decode. Without its stamp, a
    /// correction would move before the values that it replaces.
    private func completeUndecoded() throws(StorageError) {
        let rows = try file.read { connection in
            try connection.rows("\(QuarantineRows.columns) FROM aside WHERE stamp = 0 AND moved IS NULL") {
                try QuarantineRows.read($0, connection)
            }
        }
        let decoded = rows.compactMap { row in (try? EntryCodec.decode(row.bytes)).map { (row, $0) } }
        guard !decoded.isEmpty else { return }
        try file.transaction { connection in
            for (row, entry) in decoded {
                try connection.statement("UPDATE aside SET stamp = ? WHERE id = ?")
                    .run(Int64(bitPattern: entry.stamp.bits), row.row)
                try FormerNumbers(connection: connection, seat: seat).insert(row, entry)
            }
        }
    }
}
