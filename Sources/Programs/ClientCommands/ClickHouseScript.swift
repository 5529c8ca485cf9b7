import Contract

/// Writes the statements that load a feed into one ClickHouse server.
///
/// ClickHouse has no transactions, and deletes rows in the background. The script therefore builds a changed partition
/// in a staging table and swaps it in with `REPLACE PARTITION`, which is atomic for one table. Changed pages have an
/// invalid digest from before the first swap until after the last, so the next feed repairs an interrupted one.
///
/// The client also runs a truncated last statement. Names and partitions are quoted, so that it cannot name another
/// target. Lines share no session state, so each can go to another client process.
struct ClickHouseScript {
    private typealias Table = FeedAnswer.Table
    private typealias Page = (number: UInt64, digest: String, cards: Int)

    /// A table with 25,000 pages has about 100 partitions, and a swap copies at most a million cards.
    private static let partitionPages: UInt64 = 256
    private static let unusedPartition = String(UInt64.max)
    /// Bytes of rows that are collected for one `INSERT`. Many small inserts overload the server's merges.
    private static let insertBytes = 1 << 20
    private static let pageTable = Table(
        name: "page", columns: ["page", "digest", "cards", "shard"], types: ["UInt64", "String", "UInt64", "String"])
    private static let stateTable = Table(
        name: "state", columns: ["position", "moment", "shard"], types: ["UInt64", "String", "String"])

    private let cluster: String?
    /// Literal that names the cluster and the shard.
    private let shard: String
    private let run: UInt64
    private let write: (String) -> Void
    private var known: [UInt64: String]
    private(set) var walk: FeedWalk
    private var facts: [Table] = []
    private var state = ClickHouseScript.stateTable
    /// Changed pages of the current partition.
    private var pages: [Page] = []
    /// Tables with new rows in the current partition, and the rows that are not yet written.
    private var pending: [String: (table: Table, bytes: Int)] = [:]
    private var stages: Set<String> = []

    /// - Parameter run: random number for the staging tables. A later feed drops them, which stops this one.
    init(known: [UInt64: String], cluster: String?, shard: FeedShard?, run: UInt64, write: @escaping (String) -> Void) {
        self.known = known
        self.cluster = cluster
        self.shard = ClickHouseText.string([cluster, shard?.text].compactMap(\.self).joined(separator: " "))
        self.run = run
        self.write = write
        walk = FeedWalk(known: known)
    }

    /// Writes the response to `walk.query`, and after the last page the end of the script.
    mutating func advance(by answer: FeedAnswer) {
        guard let page = walk.page else { return }
        var answer = answer
        if page == 0 {
            begin(answer)
            if known.isEmpty { answer.changed = nil }
        } else if let digest = answer.digest {
            add(page, digest, answer.tables ?? [])
        }
        walk.advance(by: answer)
        if walk.page == nil { end() }
    }

    // MARK: Steps

    private mutating func begin(_ first: FeedAnswer) {
        let tables = first.tables ?? []
        facts = tables.filter(\.hasPages)
        state.rows = ["(\(first.position),\(ClickHouseText.string(first.moment)),\(shard))"]
        emit("CREATE DATABASE IF NOT EXISTS `esep`")
        for table in [Self.pageTable, Self.stateTable] { create(table) }
        emit("DROP DATABASE IF EXISTS `esep_load`")
        emit("CREATE DATABASE `esep_load`")
        require(
            zero: "SELECT count() AS n FROM esep.state WHERE position > \(first.position)",
            "This node is behind the database. Nothing was written. Wait, or ask another node. "
                + "After a recovery of the centre: TRUNCATE TABLE esep.state")
        if !known.isEmpty { checkList() }
        if known[0]?.hasPrefix(first.layout ?? "") != true { recreate(tables) }
        // Recent servers need a setting for an empty source. Fail in the first feed, not at the first destruction.
        swap(Self.pageTable.name, partition: Self.unusedPartition)
        guard let digest = first.digest else { return }
        for table in tables where !table.hasPages { replace(table) }
        list([(0, digest, 0)])
    }

    private func checkList() {
        require(
            zero: "SELECT count() AS n FROM esep.page WHERE shard != \(shard)",
            "This server was loaded with another --cluster or --shard. Nothing was written. "
                + "Correct the options, or reload every shard without --known.")
        // The list is too long for the text of a query, and has too many partitions for one insert into a stage.
        let listed = "`esep_load`.`known_\(run)`"
        let rows = known.sorted { $0.key < $1.key }.map { "(\($0.key),\(ClickHouseText.string($0.value)))" }
        emit("CREATE TABLE \(listed) (page UInt64, digest String) ENGINE = Memory")
        emit("INSERT INTO \(listed) VALUES " + rows.joined(separator: ","))
        require(
            zero: """
                SELECT count() AS n FROM (SELECT page FROM (SELECT page, digest FROM esep.page UNION ALL \
                SELECT page, digest FROM \(listed)) GROUP BY page, digest HAVING count() != 2)
                """, "The list of pages is not that of this database. Nothing was written. Export the list again.")
    }

    /// Starts with empty tables. The list is dropped first, so a feed after an interruption also starts here.
    private mutating func recreate(_ tables: [Table]) {
        known = [:]
        walk = FeedWalk(known: [:])
        for table in [Self.pageTable, Self.stateTable] + tables {
            emit("USE `esep`; DROP TABLE IF EXISTS \(ClickHouseText.name(table.name))")
            create(table)
        }
        guard let cluster else { return }
        emit("CREATE DATABASE IF NOT EXISTS `esep_all`")
        for table in [Self.stateTable] + facts {
            let name = ClickHouseText.name(table.name)
            let source = ClickHouseText.tuple([cluster, "esep", table.name].map(ClickHouseText.string))
            emit("USE `esep_all`; DROP TABLE IF EXISTS \(name)")
            emit("CREATE TABLE `esep_all`.\(name) \(table.declaration) ENGINE = Distributed\(source)")
        }
    }

    private mutating func add(_ page: UInt64, _ digest: String, _ tables: [Table]) {
        if let last = pages.last, Self.partition(of: last.number) != Self.partition(of: page) { commitPartition() }
        pages.append((page, digest, tables.reduce(0) { $0 + $1.rows.count }))
        for var table in tables {
            var bytes = table.rows.reduce(0) { $0 + $1.utf8.count }
            if let earlier = pending[table.name] {
                table.rows = earlier.table.rows + table.rows
                bytes += earlier.bytes
            }
            if bytes >= Self.insertBytes {
                insert(table)
                (table.rows, bytes) = ([], 0)
            }
            pending[table.name] = (table, bytes)
        }
    }

    private mutating func commitPartition() {
        guard !pages.isEmpty else { return }
        // A known page can have former rows in any table.
        let hasFormerRows = pages.contains { known[$0.number] != nil }
        let names = facts.map(\.name).filter { hasFormerRows || pending[$0] != nil }
        for name in names {
            _ = stage(name)
            if let table = pending[name]?.table { insert(table) }
        }
        list(pages.map { ($0.number, "0", 0) })
        for name in names { replace(pages, in: name) }
        list(pages)
        (pages, pending) = ([], [:])
    }

    private mutating func end() {
        commitPartition()
        // ClickHouse does not sync its files, so a power failure can lose rows of a listed page.
        let counts = facts.map { " UNION ALL SELECT toInt64(count()) AS c FROM \(Self.live($0.name))" }.joined()
        require(
            zero: "SELECT sum(c) AS n FROM (SELECT -toInt64(sum(cards)) AS c FROM esep.page\(counts))",
            "The tables have lost or gained rows outside the feed. The feed is incomplete. Repeat it without --known.")
        if let cursor = walk.cursor { list([(FeedWalk.cursorPage, cursor, 0)]) }
        replace(state)
        emit("DROP DATABASE `esep_load`")
    }

    // MARK: Statements

    private func emit(_ statement: String) { write(statement + ";\n") }

    private static func live(_ name: String) -> String { "`esep`." + ClickHouseText.name(name) }

    private static func partition(of page: UInt64) -> UInt64 { page / partitionPages }

    /// Replaced files can hold destroyed data, so the server must not keep them for its usual eight minutes.
    private func create(_ table: Table) {
        let keys = table.hasPages ? "PARTITION BY intDiv(page, \(Self.partitionPages)) ORDER BY (page)" : nil
        emit(
            "CREATE TABLE IF NOT EXISTS \(Self.live(table.name)) \(table.declaration) ENGINE = MergeTree "
                + "\(keys ?? "ORDER BY tuple()") SETTINGS old_parts_lifetime = 1")
    }

    /// Returns the name of a table's staging table, and creates it at first use.
    private mutating func stage(_ name: String) -> String {
        let staged = "`esep_load`." + ClickHouseText.name("\(name)_\(run)")
        if stages.insert(name).inserted { emit("CREATE TABLE \(staged) AS \(Self.live(name))") }
        return staged
    }

    /// Inserts into the staging table.
    private mutating func insert(_ table: Table) {
        guard !table.rows.isEmpty else { return }
        let staged = stage(table.name)
        emit("INSERT INTO \(staged) VALUES " + table.rows.joined(separator: ","))
    }

    private mutating func swap(_ name: String, partition: String) {
        let staged = stage(name)
        emit("ALTER TABLE \(Self.live(name)) REPLACE PARTITION ID '\(partition)' FROM \(staged)")
        // Any drop makes a recent server delete the replaced files now. Until then, a restart could restore their rows.
        emit("ALTER TABLE \(Self.live(name)) DROP PARTITION ID '\(Self.unusedPartition)'")
        emit("TRUNCATE TABLE \(staged)")
    }

    /// Replaces all rows of a table without pages.
    private mutating func replace(_ table: Table) {
        insert(table)
        swap(table.name, partition: "all")
    }

    /// Replaces pages of one partition with the staged rows, and keeps its other pages.
    private mutating func replace(_ changed: [Page], in name: String) {
        guard let page = changed.first?.number else { return }
        let partition = Self.partition(of: page)
        let first = partition * Self.partitionPages
        let staged = stage(name)
        emit(
            "INSERT INTO \(staged) SELECT * FROM \(Self.live(name)) WHERE page >= \(first) "
                + "AND page <= \(first + (Self.partitionPages - 1)) "
                + "AND page NOT IN \(ClickHouseText.tuple(changed.map { String($0.number) }))")
        swap(name, partition: String(partition))
    }

    /// Stores the digests of pages of one partition.
    private mutating func list(_ changed: [Page]) {
        var table = Self.pageTable
        table.rows = changed.map { "(\($0.number),\(ClickHouseText.string($0.digest)),\($0.cards),\(shard))" }
        insert(table)
        replace(changed, in: table.name)
    }

    /// Fails unless the column `n` of a query is 0. Version 18.16 has no `throwIf` with a message, but quotes a text
    /// that it cannot convert.
    private func require(zero query: String, _ message: String) {
        emit("SELECT n FROM (\(query)) WHERE toUInt8(if(n = 0, '0', \(ClickHouseText.string(message)))) = 1")
    }
}

extension FeedAnswer.Table {
    fileprivate var hasPages: Bool { columns.first == "page" }

    fileprivate var declaration: String {
        ClickHouseText.tuple(zip(columns, types).map { ClickHouseText.name($0) + " " + $1 })
    }
}
