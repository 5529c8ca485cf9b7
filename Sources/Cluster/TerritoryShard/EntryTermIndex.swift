package import Records
import Roles
package import Storage
package import StoreBase
import Wire

/// Writes the `RecordTerm` bitmaps of a shard. An opening has the terms of all entries that are linked with it.
///
/// Triggers mark changed entries as pending.
struct EntryTermIndex {
    let connection: Connection

    /// Pending words that a commit indexes in addition to its own.
    private static let stepWords = 8
    private static let pending = RecordTerm.pending.number

    /// A stored shard can have lost the triggers in a repair. The table is then out of date.
    static func exists(_ connection: Connection) throws -> Bool {
        try connection.holds("SELECT 1 FROM sqlite_schema WHERE name = 'entry_added'")
    }

    /// Creates the table with all documents pending. Each document has a provisional number or a salt of its own.
    func create() throws {
        func mark(_ addresses: String) -> String {
            """
            INSERT INTO entry_term SELECT \(Self.pending), at >> 6, 1 << (at & 63) FROM (\(addresses)) WHERE true
            \(TermBitmaps.merging);
            """
        }
        // A new entry marks its whole word, so that the next 63 registrations write no additional page.
        try connection.execute(
            """
            DROP TABLE IF EXISTS entry_term;
            CREATE TABLE entry_term\(TermBitmaps.columns);
            CREATE TRIGGER entry_added AFTER INSERT ON entries BEGIN
                INSERT INTO entry_term VALUES(\(Self.pending), new.at >> 6, -1) \(TermBitmaps.merging);
            END;
            CREATE TRIGGER entry_linked AFTER INSERT ON amendments BEGIN
                \(mark("SELECT new.record AS at UNION ALL SELECT at FROM amendments WHERE record = new.record"))
            END;
            \(mark("SELECT at FROM numbers UNION ALL SELECT at FROM salts"))
            """)
    }

    /// Indexes some pending words. The last word of each log of the territory waits until it is full.
    func advance(after appended: [AppendedEntry], taken: Int) throws {
        let words: [(word: Int64, bits: Int64)] = try connection.rows(
            """
            SELECT word, bits FROM entry_term WHERE term = ?
                AND NOT EXISTS(SELECT 1 FROM state WHERE (author << 40 | last) >> 6 = word)
                AND NOT EXISTS(SELECT 1 FROM former WHERE (author << 40 | local) >> 6 = word)
            ORDER BY word DESC LIMIT ?
            """, Self.pending, Self.stepWords + (appended.count + taken) / 32
        ) { (word: $0.integer(0), bits: $0.integer(1)) }
        for (word, bits) in words {
            let insert = try connection.statement("INSERT INTO entry_term VALUES(?, ?, ?) \(TermBitmaps.merging)")
            for (key, bits) in try bitmaps(of: word, bits, appended).rows { try insert.run(key.term, key.word, bits) }
            try connection.statement("DELETE FROM entry_term WHERE term = ? AND word = ?").run(Self.pending, word)
        }
    }

    /// - Parameter appended: consecutive entries that need no decoding.
    private func bitmaps(of word: Int64, _ bits: Int64, _ appended: [AppendedEntry]) throws -> TermBitmaps {
        let select = try connection.statement(
            """
            SELECT at, bytes, coalesce(
                (SELECT record FROM amendments WHERE amendments.at = entries.at),
                (SELECT record FROM amendments WHERE record = entries.at))
            FROM entries WHERE at BETWEEN ?1 AND ?1 + 63 AND ?2 >> (at & 63) & 1
                AND NOT EXISTS(SELECT 1 FROM journal WHERE journal.at = entries.at)
            """)
        defer { select.reset() }
        select.bind(word << 6, bits)
        var bitmaps = TermBitmaps()
        while try select.next() {
            let place = Int(select.integer(0) - (appended.first?.at.packed ?? 0))
            let (terms, isOpening) =
                appended.indices.contains(place) ? Self.terms(of: appended[place].entry) : Self.decode(select.bytes(1))
            bitmaps.add(terms, at: select.integer(0))
            guard isOpening, let record = select.optionalInteger(2) else { continue }
            let linked: [[RecordTerm]] = try connection.rows(
                """
                SELECT bytes FROM entries WHERE at = ?1
                UNION ALL SELECT bytes FROM amendments CROSS JOIN entries USING(at) WHERE record = ?1
                """, record
            ) { Self.decode($0.bytes(0)).terms }
            bitmaps.add(linked.joined(), at: select.integer(0))
        }
        return bitmaps
    }

    private static func decode(_ bytes: [UInt8]) -> (terms: [RecordTerm], isOpening: Bool) {
        (try? EntryCodec.decode(bytes)).map(terms) ?? ([.corrupt], false)
    }

    private static func terms(of entry: Entry) -> (terms: [RecordTerm], isOpening: Bool) {
        guard case .document(let document) = entry.body else { return ([], false) }
        return (RecordTerm.all(of: document, at: entry.stamp), document.act.opens)
    }
}

extension TerritoryStore {
    /// As `TermSeek.next`, over the packed addresses of all logs. A read-only shard can lack the index.
    package func seek(
        _ terms: [RecordTerm], after last: Int64, isNewestFirst: Bool
    ) throws(StorageError) -> (after: Int64, count: Int)? {
        guard hasTermIndex, !terms.isEmpty else { return (last, .max) }
        return try file.read { connection in
            try TermSeek(table: "entry_term", isDescending: isNewestFirst).next(terms, after: last) {
                try connection.row($0, $1, $2, $3) { (word: $0.integer(0), bits: $0.integer(1)) }
            }
        }
    }

    /// Returns the next entries of one of the territory's logs that may open a record with these terms.
    ///
    /// - Parameter last: end of the previous page, in any log.
    package func candidates(
        with terms: [RecordTerm], kind: String?, in log: AuthorNumber, after last: LogAddress?, isNewestFirst: Bool,
        limit: Int
    ) throws(StorageError) -> [LogAddress] {
        let low = LogAddress(author: log, index: 0).packed
        let high = LogAddress(author: log, index: 1 << 40 - 1).packed
        let start = isNewestFirst ? min(high, last?.packed ?? high) : max(low, last?.packed ?? low)
        guard let next = try seek(terms, after: start, isNewestFirst: isNewestFirst) else { return [] }
        let count = min(limit, next.count)
        if let kind {
            return try candidates(
                ofKind: kind, in: log, after: LogAddress(packed: next.after), isNewestFirst: isNewestFirst, limit: count
            )
        }
        return try file.read { connection in
            try connection.rows(
                "SELECT at FROM entries WHERE at > ? AND at < ? ORDER BY at \(isNewestFirst ? "DESC" : "") LIMIT ?",
                isNewestFirst ? low : next.after, isNewestFirst ? next.after : high, count
            ) { LogAddress(packed: $0.integer(0)) }
        }
    }
}
