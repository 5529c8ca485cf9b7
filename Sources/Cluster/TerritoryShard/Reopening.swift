import Records
import Storage
import StoreBase
import Wire

/// Finds a new opening for records that lose their opening because a part of a log is set aside. One of the remaining
/// entries becomes the opening.
///
/// The index still names the old opening until it is rebuilt. Entries that arrive before that are linked through the
/// table `reopened`.
extension TerritoryWriter {
    /// - Parameter gone: addresses that are about to be removed from a log.
    mutating func reopen(without gone: ClosedRange<Int64>) throws {
        let forget = try connection.statement("DELETE FROM reopened WHERE opening BETWEEN ? AND ?")
        try forget.run(gone.lowerBound, gone.upperBound)
        let kept = try links(
            "SELECT record, at, act FROM amendments WHERE at BETWEEN ? AND ? AND record NOT BETWEEN ? AND ?", gone)
        for link in kept where link.opens {
            try saveOpening(link.record, of: try record(of: link.at))
        }
        try reopen(
            links(
                """
                SELECT record, at, act FROM amendments WHERE record BETWEEN ? AND ? AND at NOT BETWEEN ? AND ?
                ORDER BY record, at
                """, gone)[...])
    }

    /// - Parameter orphans: links of remaining entries, ordered by the removed opening.
    private mutating func reopen(_ orphans: ArraySlice<Link>) throws {
        var left = orphans
        while let first = left.first {
            let ofRecord = left.prefix { $0.record == first.record }
            left = left.dropFirst(ofRecord.count)
            let record = try record(of: first.at)
            let opening = ofRecord.first { $0.opens }?.at
            if let opening { try saveOpening(opening, of: record) }
            for link in ofRecord {
                let delete = try connection.statement("DELETE FROM amendments WHERE record = ? AND at = ?")
                try delete.run(link.record, link.at)
                guard let opening else {
                    try keepUnlinked(record, link.at, link.act)
                    continue
                }
                if link.at != opening { try self.link(link.at, link.act, to: opening) }
            }
        }
    }

    /// Returns the new opening of a record, if the opening in the index may be outdated.
    func reopened(_ record: RecordID) throws -> Int64? {
        return try connection.row(
            "SELECT opening FROM reopened WHERE high = ? AND low = ?", Int64(bitPattern: record.high),
            Int64(bitPattern: record.low)
        ) { $0.integer(0) }
    }

    /// Deletes the new openings. Called after the index was rebuilt, because it then contains them.
    mutating func forgetReopened() throws {
        try connection.statement("DELETE FROM reopened").run()
        memory.hasReopened = false
    }

    private mutating func saveOpening(_ opening: Int64, of record: RecordID) throws {
        let insert = try connection.statement("INSERT OR REPLACE INTO reopened(high, low, opening) VALUES(?, ?, ?)")
        try insert.run(Int64(bitPattern: record.high), Int64(bitPattern: record.low), opening)
        memory.hasReopened = true
    }

    /// A row of `amendments`.
    private struct Link {
        var record: Int64
        var at: Int64
        var act: Int64

        var opens: Bool { DocumentAct(rawValue: UInt8(clamping: act))?.opens ?? false }
    }

    private func links(_ text: String, _ gone: ClosedRange<Int64>) throws -> [Link] {
        return try connection.rows(text, gone.lowerBound, gone.upperBound, gone.lowerBound, gone.upperBound) {
            Link(record: $0.integer(0), at: $0.integer(1), act: $0.integer(2))
        }
    }

    private func record(of at: Int64) throws -> RecordID {
        let select = try connection.statement("SELECT bytes FROM entries WHERE at = ?")
        select.bind(at)
        defer { select.reset() }
        guard try select.next(), let record = EntryCodec.record(of: select.bytes(0)) else {
            throw StorageError.damaged(
                file: connection.file, what: "entry \(LogAddress(packed: at)) is missing or not a document")
        }
        return record
    }
}
