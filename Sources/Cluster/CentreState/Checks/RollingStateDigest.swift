import Consensus
import Storage
import Vault
import Wire

/// Incremental digest of the derived tables. Every voter hashes the same rows at the same log index.
///
/// Hashing the whole store at once would stall a national centre for minutes. Instead, every voter hashes the next rows
/// once per `interval` log entries. The only row of `walk` holds the digest so far and the last hashed key. A voter
/// with a divergent row has a different digest from then on, until it installs a Raft snapshot.
///
/// The archive is excluded: it has its own digests, and holds most of the bytes.
struct RollingStateDigest {
    let connection: Connection

    /// Entries of the log between two steps.
    private static let interval: UInt64 = 16
    /// Rows of a step: one for each millisecond since the last one, by the clocks of the leaders. So a step costs less
    /// than a hundredth of the time, and the rows of 10 million documents take some days.
    private static let rows: ClosedRange<UInt64> = 100...50_000
    private static let leftOut = ["archive", "owner", StoredUpgrade.table, "walk"]
    /// Greatest number of columns in a primary key.
    static let keyColumns = 6

    static func isDue(at index: LogIndex) -> Bool { index.number.isMultiple(of: interval) }

    /// Digests the next rows. Call it when all rows of the entries up to `index` are written.
    func step(at index: LogIndex, leaderMilliseconds: UInt64) throws -> StateSum {
        let walk = try connection.statement("SELECT digest, leader, tab, k1, k2, k3, k4, k5, k6 FROM walk")
        defer { walk.reset() }
        var running = RunningDigest()
        var left = Self.rows.lowerBound
        var last = ""
        if try walk.next() {
            running.add(walk.bytes(0))
            let before = UInt64(bitPattern: walk.integer(1))
            left = min(max(leaderMilliseconds, before) - before + left, Self.rows.upperBound)
            last = walk.text(2)
        }
        for name in try tables(from: last) {
            guard let table = try DigestedTable(name, connection) else { continue }
            let rows = try connection.statement(name == last ? table.following : table.all)
            if name == last {
                for key in 0..<table.keys { rows.bind(at: Int32(key + 1), valueOf: walk, Int32(key + 3)) }
            }
            defer { rows.reset() }
            while try rows.next() {
                rows.withBytes(Int32(table.keys)) { running.add($0) }
                left -= 1
                if left == 0 { return try save(running.digest, index, leaderMilliseconds, name, rows, table.keys) }
            }
        }
        // The next step begins with the first table again.
        return try save(running.digest, index, leaderMilliseconds, "", nil, 0)
    }

    private func tables(from last: String) throws -> [String] {
        let names: [String] = try connection.rows(
            """
            SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%' AND name >= ? ORDER BY name
            """,
            last
        ) { $0.text(0) }
        return names.filter { !Self.leftOut.contains($0) }
    }

    /// - Parameter row: statement whose present row is the last one of the step; nil at the end of all tables.
    private func save(
        _ digest: Digest, _ index: LogIndex, _ leaderMilliseconds: UInt64, _ table: String, _ row: Statement?,
        _ keys: Int
    ) throws -> StateSum {
        let insert = try connection.statement(
            """
            INSERT OR REPLACE INTO walk(id, idx, leader, digest, tab, k1, k2, k3, k4, k5, k6)
            VALUES(1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """)
        insert.bind(Int64(index.number), Int64(bitPattern: leaderMilliseconds), digest.bytes, table)
        for key in 0..<Self.keyColumns {
            let parameter = Int32(key + 5)
            if let row, key < keys {
                insert.bind(at: parameter, valueOf: row, Int32(key))
            } else {
                insert.bind(at: parameter, Int64?.none)
            }
        }
        try insert.run()
        return StateSum(at: index, digest)
    }

    /// Returns the result of the last step; nil before the first one.
    static func last(_ connection: Connection) throws -> StateSum? {
        let select = try connection.statement("SELECT idx, digest FROM walk")
        defer { select.reset() }
        guard try select.next(), let digest = Digest(select.bytes(1)) else { return nil }
        return StateSum(at: LogIndex(UInt64(select.integer(0))), digest)
    }
}

/// Statements that scan a table in primary key order. They return the key columns, then all values as one string.
///
/// Stores of different ages can order a table's columns differently, or one can have an extra empty column. The string
/// therefore names each column, sorts the columns by name, and omits NULL.
private struct DigestedTable {
    /// Number of columns in the primary key.
    let keys: Int
    let all: String
    /// Reads the rows after those with the key in the parameters.
    let following: String

    /// Columns in one expression. SQLite limits the depth of an expression to 1,000.
    private static let columnsAtOnce = 50

    /// Returns nil for a table without a primary key, whose rows have no order.
    init?(_ name: String, _ connection: Connection) throws {
        let info = try connection.statement("SELECT name, pk FROM pragma_table_info(?)")
        info.bind(name)
        var columns: [String] = []
        var primary: [(place: Int64, name: String)] = []
        while try info.next() {
            columns.append(info.text(0))
            if info.integer(1) > 0 { primary.append((info.integer(1), info.text(0))) }
        }
        guard !primary.isEmpty, primary.count <= RollingStateDigest.keyColumns else { return nil }
        keys = primary.count
        let key = primary.sorted { $0.place < $1.place }.map { Self.quoted($0.name) }.joined(separator: ", ")
        let values = columns.sorted().map { column in
            let label = Self.doubling("'", in: column)
            return "iif(\(Self.quoted(column)) IS NULL, '', '\(label)=' || quote(\(Self.quoted(column))) || ';')"
        }
        let text = stride(from: 0, to: values.count, by: Self.columnsAtOnce).map { start in
            "(" + values[start..<min(start + Self.columnsAtOnce, values.count)].joined(separator: " || ") + ")"
        }.joined(separator: " || ")
        let select = "SELECT \(key), '\(name):' || \(text) FROM \(Self.quoted(name))"
        let marks = Array(repeating: "?", count: keys).joined(separator: ", ")
        all = "\(select) ORDER BY \(key)"
        following = "\(select) WHERE (\(key)) > (\(marks)) ORDER BY \(key)"
    }

    private static func quoted(_ name: String) -> String { "\"" + doubling("\"", in: name) + "\"" }

    /// Searches the bytes first, because `replacing` is slow even without a match.
    private static func doubling(_ quote: Unicode.Scalar, in name: String) -> String {
        name.utf8.contains(UInt8(ascii: quote)) ? name.replacing("\(quote)", with: "\(quote)\(quote)") : name
    }
}
