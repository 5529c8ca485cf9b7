import Consensus
import Records
package import Storage
import Synchronization
package import Vault

/// Finds the pages and lines of the feed that have changed since a stamp.
///
/// A stamp is a log position and a keyed hash of the history up to it. Every member accepts it, also after a restart or
/// a snapshot. It is invalid after a recovery or a rollback, and for another database or layout.
package struct FeedHistory {
    /// Lines of a page that a database must replace.
    package enum Change: Equatable, Sendable {
        case nothing
        /// Ascending ranges of `CentreFacts.Card.line`.
        case lines([ClosedRange<Int>])
        case everything
    }

    /// State of the logs at a position.
    struct Point {
        var index: Int64
        /// Address of the last entry of each author.
        var frontiers: [AuthorNumber: Int64] = [:]
        var milliseconds: UInt64 = 0
        var stamp = ""

        /// Returns the records whose rows in a table can have changed since this point, ascending. Some can be of
        /// other kinds. Returns nil if there are more than the limit.
        func changedRecords(in table: String, limit: Int, _ connection: Connection) throws -> [Int64]? {
            var records = try connection.rows(
                "SELECT record FROM feed_change INDEXED BY feed_change_of_index WHERE idx > ? AND +record >= 0 LIMIT ?",
                index, Int64(limit + 1)
            ) { $0.integer(0) }
            let authors = try connection.rows("SELECT number FROM author") { AuthorNumber(UInt32($0.integer(0))) }
            for author in authors where records.count <= limit {
                let first = LogAddress(author: author, index: 0).packed
                records += try connection.rows(
                    "SELECT record FROM \(table) WHERE record > ? AND record < ? LIMIT ?",
                    frontiers[author] ?? first, first + 1 << 40, Int64(limit + 1)
                ) { $0.integer(0) }
            }
            return records.count <= limit ? records.sorted() : nil
        }

        /// True if a record has arrived or changed after this point.
        func precedesChange(of anchor: Int64, _ connection: Connection) throws -> Bool {
            if anchor > frontiers[LogAddress(packed: anchor).author] ?? 0 { return true }
            return try connection.holds("SELECT 1 FROM feed_change WHERE record = ? AND idx > ?", anchor, index)
        }
    }

    static let stampBytes = 32

    /// Changed lines above which a page is sent as a whole.
    private static let lineLimit = 256
    /// Longest list of changed pages.
    private static let pageLimit = 50_000

    private let store: CentreStore
    private let key: ShortHash
    private let layout: String
    private let present: Point

    /// Stamp for cards that are read after this value was created.
    package var stamp: String { present.stamp }
    /// Position of the stamp, and the leader's time there in Unix milliseconds.
    package var position: (index: UInt64, milliseconds: UInt64) { (UInt64(present.index), present.milliseconds) }

    /// Returns nil before the first position of the history, for example between a migration and the next entry.
    ///
    /// - Parameter layout: text that differs whenever equal cards give other rows in the database.
    package init?(_ store: CentreStore, key: ShortHash, layout: String) throws(StorageError) {
        // The tables can be one transaction ahead of the restrictions in memory. A stamp must not cover that one.
        let index = Int64(store.settledIndex.load(ordering: .acquiring))
        let point = try store.file.read { try Self.point(at: index, key, layout, $0) }
        guard let point else { return nil }
        self.store = store
        self.key = key
        self.layout = layout
        present = point
    }

    /// Returns the changed pages, ascending. Returns nil if the stamp is invalid or the list is too long.
    package func pages(changedSince stamp: String) throws(StorageError) -> [Int64]? {
        guard let since = try store.file.read({ try point(of: stamp, $0) }) else { return nil }
        var offences: [Int64] = []
        if let feed = OffenceFeed(store) {
            guard let changed = try feed.changed(since: since) else { return nil }
            offences = changed
        }
        return try store.file.read { connection -> [Int64]? in
            let changed: [Int64] = try connection.rows(
                """
                SELECT DISTINCT iif(record < 0, -record, record >> \(CentreFacts.pageBits))
                FROM feed_change INDEXED BY feed_change_of_index WHERE idx > ? LIMIT ?
                """, since.index, Int64(Self.pageLimit + 1)
            ) { $0.integer(0) }
            var pages = Set(changed).union(offences.lazy.map { $0 >> CentreFacts.pageBits })
            for (author, last) in present.frontiers {
                var covered = since.frontiers[author] ?? LogAddress(author: author, index: 0).packed
                while pages.count <= Self.pageLimit, let at = try firstRecord(after: covered, upTo: last, connection) {
                    pages.insert(at >> CentreFacts.pageBits)
                    covered = at | Int64(CentreFacts.lastLine)
                }
            }
            return pages.count <= Self.pageLimit ? pages.sorted() : nil
        }
    }

    /// - Parameter stamp: stamp with which the database stores the page; nil if it lacks the page.
    package func change(of page: Int64, since stamp: String?) throws(StorageError) -> Change {
        guard let stamp, let addresses = CentreFacts.addresses(of: page),
            let since = try store.file.read({ try point(of: stamp, $0) })
        else { return .everything }
        let (first, last) = (addresses.lowerBound, addresses.upperBound)
        // Each read sees all changes up to `present`, and the next feed finds the later ones.
        var offences: [Int64] = []
        if let feed = OffenceFeed(store) {
            guard let changed = try feed.changed(at: addresses, since: since) else { return .everything }
            offences = changed
        }
        return try store.file.read { connection -> Change in
            guard try !connection.holds("SELECT 1 FROM feed_change WHERE record = ? AND idx > ?", -page, since.index)
            else { return .everything }
            let covered = max(first - 1, since.frontiers[LogAddress(packed: first).author] ?? 0)
            let firstNew = try firstRecord(after: covered, upTo: last, connection)
            let changed: [Int64] = try connection.rows(
                "SELECT record FROM feed_change WHERE record BETWEEN ? AND ? AND +idx > ?", first, last, since.index
            ) { $0.integer(0) }
            let old = Set(changed + offences).filter { $0 < firstNew ?? .max }.sorted()
            var lines = old.map { anchor -> ClosedRange<Int> in
                let line = Int(anchor - first)
                return line...line
            }
            if let firstNew { lines.append(Int(firstNew - first)...CentreFacts.lastLine) }
            if lines.count > Self.lineLimit { return .everything }
            return lines.isEmpty ? .nothing : .lines(lines)
        }
    }

    private func firstRecord(after covered: Int64, upTo last: Int64, _ connection: Connection) throws -> Int64? {
        try connection.row("SELECT at FROM record WHERE at > ? AND at <= ? ORDER BY at LIMIT 1", covered, last) {
            $0.integer(0)
        }
    }

    /// Returns nil unless this store gives the same stamp to its position.
    private func point(of stamp: String, _ connection: Connection) throws -> Point? {
        try Self.point(of: stamp, key, layout, connection).flatMap { $0.index <= present.index ? $0 : nil }
    }

    /// Returns nil unless the connection's snapshot includes the position, and gives it the same stamp.
    static func point(of stamp: String, _ key: ShortHash, _ layout: String, _ connection: Connection) throws -> Point? {
        guard let index = Int64(stamp.prefix(16), radix: 16), try index <= CentreStore.applied(connection).number,
            let point = try point(at: index, key, layout, connection), point.stamp == stamp
        else { return nil }
        return point
    }

    /// Returns the stamp of the connection's snapshot; nil before the first position of the history.
    static func stamp(_ key: ShortHash, _ layout: String, _ connection: Connection) throws -> String? {
        try point(at: Int64(CentreStore.applied(connection).number), key, layout, connection)?.stamp
    }

    private static func point(
        at index: Int64, _ key: ShortHash, _ layout: String, _ connection: Connection
    ) throws -> Point? {
        var counters = CentreCounters(connection: connection)
        guard try index >= counters.value(FeedChanges.oldest) else { return nil }
        var point = Point(index: index)
        var history = "stamp \(layout) \(index) \(try CentreStore.generation(connection))"
        let rows = try connection.statement(
            """
            SELECT author, past_position.last, idx, leader FROM author CROSS JOIN past_position ON author = number
            AND idx = (SELECT max(idx) FROM past_position WHERE author = number AND idx <= ?) ORDER BY idx, author
            """)
        rows.bind(index)
        defer { rows.reset() }
        while try rows.next() {
            let author = AuthorNumber(UInt32(rows.integer(0)))
            point.frontiers[author] = LogAddress(author: author, index: EntryIndex(rows.integer(1))).packed
            point.milliseconds = UInt64(bitPattern: rows.integer(3))
            for column: Int32 in 0..<4 { history += " \(rows.integer(column))" }
        }
        for word in [UInt64(index), key.hash(Array(history.utf8))] {
            point.stamp += Hex.encode(withUnsafeBytes(of: word.bigEndian) { Array($0) })
        }
        return point
    }
}
