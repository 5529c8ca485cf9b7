package import Law
package import Records
package import Storage

/// Reads a territory's audit log through its index, the latest entry first.
package struct AuditLogSearch {
    private typealias Position = (stamp: Int64, at: Int64)

    /// Range of an index, with its next entry.
    private struct Head {
        var officer: String?
        var action: String?
        var position: Position?
    }

    private let store: TerritoryStore
    private let firstStamp: Int64
    private var end: Position
    private var heads: [Head]

    /// Returns nil while the index is incomplete. `AuditLogReader` then finds the entries.
    ///
    /// - Parameter officer: name or login. Entries of the same name at another territory are found, too.
    package init?(
        _ store: TerritoryStore, officer: String? = nil, action: String? = nil, from: Day? = nil, to: Day? = nil
    ) throws(StorageError) {
        let heads = try store.file.read { connection -> [Head]? in
            guard try AuditLogIndex(connection: connection).isComplete() else { return nil }
            guard let officer else { return [Head(action: action)] }
            return try AuditedOfficer.officers(matching: officer).flatMap { name in
                try (action.map { [$0] } ?? Self.actions(of: name, connection)).map { Head(officer: name, action: $0) }
            }
        }
        guard let heads else { return nil }
        self.store = store
        self.heads = heads
        firstStamp = from.map(Self.stamp) ?? 0
        end = to.map { (Self.stamp($0.adding(days: 1)), 0) } ?? (.max, .max)
    }

    /// Continues behind an entry. Returns false if the audit log lacks the entry.
    package mutating func skip(through at: Int64) throws(StorageError) -> Bool {
        let stamp = try store.file.read { connection in
            try connection.row("SELECT stamp FROM journal_line WHERE at = ?", at) { $0.integer(0) }
        }
        guard let stamp else { return false }
        if (stamp, at) < end { end = (stamp, at) }
        return true
    }

    /// Returns nil after the oldest entry.
    package mutating func next() throws(StorageError) -> AuditLogReader.Line? {
        let current = self
        heads = try store.file.read { connection in
            try current.heads.compactMap { try current.advanced($0, connection) }
        }
        guard let latest = heads.compactMap(\.position).max(by: <) else { return nil }
        end = latest
        return try AuditLogReader.line(at: LogAddress(packed: latest.at), store)
    }

    /// Counts the audited reads of these officers.
    package func lookCounts(
        of officers: Set<AuditedOfficer>, on days: ClosedRange<Day>
    ) throws(StorageError) -> AuditedReadCounts {
        try store.file.read { connection in
            let select = try connection.statement(
                """
                SELECT day, reads FROM journal_count
                WHERE officer = ? AND place = ? AND day BETWEEN ? AND ? AND reads > 0
                """)
            defer { select.reset() }
            var counts = AuditedReadCounts()
            for name in officers {
                select.bind(
                    name.officer, name.territory ?? "", Int64(days.lowerBound.number), Int64(days.upperBound.number))
                while try select.next() {
                    counts.add(Int(select.integer(1)), by: name, on: Day(Int32(clamping: select.integer(0))))
                }
            }
            return counts
        }
    }

    /// Returns nil if the range has no further entry.
    private func advanced(_ head: Head, _ connection: Connection) throws -> Head? {
        if let position = head.position, position < end { return head }
        let range = (head.officer == nil ? "" : "officer = ?1 AND ") + (head.action == nil ? "" : "action = ?2 AND ")
        return try connection.row(
            """
            SELECT stamp, at FROM journal_line WHERE \(range)stamp BETWEEN ?3 AND ?4 AND (+stamp < ?4 OR +at < ?5)
            ORDER BY stamp DESC, at DESC LIMIT 1
            """, head.officer, head.action, firstStamp, end.stamp, end.at
        ) { Head(officer: head.officer, action: head.action, position: ($0.integer(0), $0.integer(1))) }
    }

    /// Returns the distinct actions of an officer, with one lookup for each.
    private static func actions(of officer: String, _ connection: Connection) throws -> [String] {
        try connection.rows(
            """
            WITH RECURSIVE found(name) AS (
                SELECT min(action) FROM journal_line WHERE officer = ?1 UNION ALL
                SELECT (SELECT min(action) FROM journal_line WHERE officer = ?1 AND action > name)
                FROM found WHERE name IS NOT NULL)
            SELECT name FROM found WHERE name IS NOT NULL
            """, officer
        ) { $0.text(0) }
    }

    private static func stamp(_ day: Day) -> Int64 {
        Int64(clamping: Stamp(milliseconds: min(day.firstMillisecond, 1 << 47)).bits)
    }
}
