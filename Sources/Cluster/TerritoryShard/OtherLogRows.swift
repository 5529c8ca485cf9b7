package import Records
package import Roles
package import Storage
import StoreBase
import Uplink
package import Vault

/// Facts about the logs that other nodes of the territory write. The table `former` has the progress of their copies.
///
/// The table is created with its first row.
struct OtherLogRows {
    let connection: Connection

    private var exists: Bool {
        get throws { try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'other_log'") }
    }

    func save(_ log: LogCopyProgress) throws {
        let author = Int64(log.author.number)
        guard log.kind != .continued else {
            if try exists { try connection.statement("DELETE FROM other_log WHERE author = ?").run(author) }
            return
        }
        let create = try connection.statement(
            """
            CREATE TABLE IF NOT EXISTS other_log(
                author INTEGER PRIMARY KEY, kind INTEGER NOT NULL, name TEXT NOT NULL, key BLOB NOT NULL,
                frontier INTEGER NOT NULL, frontier_digest BLOB NOT NULL, acknowledged INTEGER NOT NULL)
            """)
        try create.run()
        try connection.statement("INSERT OR REPLACE INTO other_log VALUES(?, ?, ?, ?, ?, ?, ?)").run(
            author, Int64(log.kind.rawValue), log.name, log.key?.bytes ?? [], Int64(log.frontier?.index ?? 0),
            log.frontier?.digest.bytes ?? [], Int64(log.acknowledged))
    }

    /// Adds the stored facts to rows of the table `former`.
    func complete(_ logs: inout [LogCopyProgress]) throws {
        guard !logs.isEmpty, try exists else { return }
        let select = try connection.statement(
            "SELECT author, kind, name, key, frontier, frontier_digest, acknowledged FROM other_log")
        defer { select.reset() }
        while try select.next() {
            guard let place = logs.firstIndex(where: { $0.author.number == select.integer(0) }),
                let kind = LogCopyProgress.Kind(rawValue: UInt8(clamping: select.integer(1)))
            else { throw StorageError.damaged(file: connection.file, what: "the row of another node's log") }
            (logs[place].kind, logs[place].name, logs[place].key) = (kind, select.text(2), Digest(select.bytes(3)))
            logs[place].frontier = Digest(select.bytes(5)).map {
                Frontier(author: logs[place].author.number, index: EntryIndex(select.integer(4)), digest: $0)
            }
            logs[place].acknowledged = EntryIndex(select.integer(6))
        }
    }
}

extension TerritoryStore {
    /// Answers `PartnerEffect.read`. The entry `after` must be in the own log.
    package func partnerRead(
        _ session: Session, after index: EntryIndex, maximumBytes: Int
    ) throws(StorageError) -> PartnerInput {
        let end = Frontier(
            author: seat.author.number, index: index,
            digest: try digest(of: LogAddress(author: seat.author, index: index)))
        let entries = maximumBytes > 0 ? try readLog(from: index + 1, maximumBytes: maximumBytes) : []
        return .read(session, after: end, entries: entries)
    }

    /// Returns the chained digest after a stored entry of any log of the territory.
    package func digest(of at: LogAddress) throws(StorageError) -> Digest {
        try file.read { try LogRows.digest($0, seat: seat, of: at) }
    }
}
