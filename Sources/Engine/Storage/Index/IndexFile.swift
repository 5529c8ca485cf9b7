package import Records
import Wire

extension AuthorNumber {
    /// No author has this number or a greater one. Under these numbers, an index notes how far other work is.
    static let firstMark = AuthorNumber(1 << 23 - 64)
    /// Last subject of the centre whose keys the index has.
    package static let subjects = firstMark
    /// Last step in which the centre derived records again and learned their keys.
    package static let derived = AuthorNumber(firstMark.number + 1)
    /// Last position of a territory's downlink whose entries the index has.
    static let downlink = AuthorNumber(firstMark.number + 2)
    /// Sum of the last indexed entries of all authors, times `IndexFile.termsVersion`. A stored file can lack it.
    static let coveredSum = AuthorNumber(firstMark.number + 3)
    /// Last subject whose keys of repeated sounds the index has. A stored file can lack it.
    package static let repeatedSounds = AuthorNumber(firstMark.number + 4)
}

/// Tables in the file of an index.
///
/// - `blocks(id, bytes)`: id is run << 24 | block; bytes are rows of a few little-endian words, ascending within a run,
///   and their sum (`IndexBlock`).
/// - `runs`: complete runs only, with a sum of each row. Blocks of other runs are left over from interrupted work.
/// - `covered(author, upto)`: listed runs contain all documents of the author up to this entry.
/// - `kinds(number, code)`: card kinds by their numbers in the rows.
enum IndexFile {
    static let schema = Schema(
        kind: "index",
        steps: [
            """
            CREATE TABLE blocks(id INTEGER PRIMARY KEY, bytes BLOB NOT NULL);
            CREATE TABLE runs(
                run INTEGER PRIMARY KEY, tab INTEGER NOT NULL, level INTEGER NOT NULL, row_count INTEGER NOT NULL,
                fences BLOB NOT NULL, filter BLOB NOT NULL);
            CREATE TABLE covered(author INTEGER PRIMARY KEY, upto INTEGER NOT NULL);
            CREATE TABLE kinds(number INTEGER PRIMARY KEY, code TEXT NOT NULL);
            """,
            """
            ALTER TABLE runs ADD COLUMN newest INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE runs ADD COLUMN sum INTEGER NOT NULL DEFAULT 0;
            """,
        ])

    /// Throws if the file has blocks without sums. The first two releases wrote such files.
    static func check(_ connection: Connection) throws {
        guard try connection.row("PRAGMA user_version", read: { $0.integer(0) }) == 2 else { return }
        throw StorageError.damaged(file: connection.file, what: "its format has no sums")
    }

    static func load(_ file: DatabaseFile) throws(StorageError) -> (state: NodeIndex.State, worker: NodeIndex.Worker) {
        try file.transaction { connection in
            var state = NodeIndex.State()
            var numbers: Set<Int64> = []
            let runs = try connection.statement(
                "SELECT run, tab, level, row_count, fences, filter, newest, sum FROM runs ORDER BY run")
            while try runs.next() {
                let run = try run(runs, file: file.path)
                numbers.insert(run.number)
                state.newest = max(state.newest, run.newest)
                state.runs[run.table.rawValue].append(run)
            }
            let covered = try connection.statement("SELECT author, upto FROM covered")
            while try covered.next() {
                state.covered[AuthorNumber(UInt32(covered.integer(0)))] = EntryIndex(covered.integer(1))
            }
            let kinds = try connection.statement("SELECT number, code FROM kinds ORDER BY number")
            while try kinds.next() {
                state.kindNumbers[kinds.text(1)] = state.kinds.count
                state.kinds.append(kinds.text(1))
            }
            let leftovers = try leftovers(connection, beside: numbers)
            let last = max(numbers.max() ?? 0, leftovers.last?.run ?? 0)
            return (state, NodeIndex.Worker(job: leftovers.isEmpty ? nil : .clear(leftovers), nextRun: last + 1))
        }
    }

    private static func run(_ row: Statement, file: String) throws(StorageError) -> IndexRun {
        guard let table = IndexTable(rawValue: Int(row.integer(1))),
            let filter = IndexFilter(words: row.withBytes(5) { littleEndianWords($0) })
        else { throw .damaged(file: file, what: "run \(row.integer(0)) is not readable") }
        let run = IndexRun(
            number: row.integer(0), table: table, level: Int(row.integer(2)), rowCount: Int(row.integer(3)),
            newest: UInt64(bitPattern: row.integer(6)), fences: row.withBytes(4) { littleEndianWords($0) },
            filter: filter)
        guard run.sum == UInt64(bitPattern: row.integer(7)) else {
            throw .damaged(file: file, what: "run \(run.number) is not what was written")
        }
        return run
    }

    /// Returns the runs that were never finished or that a merge has replaced, ascending. Their blocks are deleted
    /// later, because a start must not wait for that. Searches run by run, not block by block.
    private static func leftovers(_ connection: Connection, beside runs: Set<Int64>) throws -> [IndexJob.Clearance] {
        let first = try connection.statement("SELECT id FROM blocks WHERE id >= ? ORDER BY id LIMIT 1")
        let end = try connection.statement("SELECT id FROM blocks WHERE id < ? ORDER BY id DESC LIMIT 1")
        var leftovers: [IndexJob.Clearance] = []
        var run: Int64 = 0
        while true {
            first.bind((run + 1) << 24)
            guard try first.next() else { return leftovers }
            let found = first.integer(0) >> 24
            first.reset()
            guard found > run else {
                throw StorageError.damaged(file: connection.file, what: "its blocks are unsorted")
            }
            run = found
            guard !runs.contains(run) else { continue }
            end.bind((run + 1) << 24)
            _ = try end.next()
            let last = Int(end.integer(0) & (1 << 24 - 1))
            end.reset()
            leftovers.append(IndexJob.Clearance(run: run, next: 0, blockCount: last + 1))
        }
    }

    static func delete(run: Int64, blocks: Range<Int>, _ connection: Connection) throws(StorageError) {
        let delete = try connection.statement("DELETE FROM blocks WHERE id >= ? AND id < ?")
        try delete.run(IndexRun.blockKey(run: run, block: blocks.lowerBound), run << 24 + Int64(blocks.upperBound))
    }

    static func list(_ run: IndexRun, _ connection: Connection) throws(StorageError) {
        let insert = try connection.statement(
            "INSERT INTO runs(run, tab, level, row_count, fences, filter, newest, sum) VALUES(?, ?, ?, ?, ?, ?, ?, ?)")
        try insert.run(
            run.number, Int64(run.table.rawValue), Int64(run.level), Int64(run.rowCount), littleEndianBytes(run.fences),
            littleEndianBytes(run.filter.words), Int64(bitPattern: run.newest), Int64(bitPattern: run.sum))
    }

    static func clear(_ connection: Connection) throws(StorageError) {
        try connection.execute("DELETE FROM runs; DELETE FROM covered; DELETE FROM kinds; DELETE FROM blocks")
    }

    static func unlist(_ run: IndexRun, _ connection: Connection) throws(StorageError) {
        let delete = try connection.statement("DELETE FROM runs WHERE run = ?")
        try delete.run(run.number)
    }

    static func cover(
        _ covered: [AuthorNumber: EntryIndex], kinds: [String], _ connection: Connection
    ) throws(StorageError) {
        let cover = try connection.statement("INSERT OR REPLACE INTO covered(author, upto) VALUES(?, ?)")
        for (author, index) in covered {
            try cover.run(Int64(author.number), Int64(index))
        }
        try connection.statement(
            "INSERT OR REPLACE INTO covered SELECT ?, coalesce(sum(upto), 0) * ? FROM covered WHERE author < ?"
        ).run(
            Int64(AuthorNumber.coveredSum.number), Int64(IndexFile.termsVersion), Int64(AuthorNumber.firstMark.number))
        let kind = try connection.statement("INSERT OR IGNORE INTO kinds(number, code) VALUES(?, ?)")
        for (number, code) in kinds.enumerated() {
            try kind.run(Int64(number), code)
        }
    }
}

extension IndexFile {
    /// Version of a territory's search terms. They depend on the law, so each major release rebuilds the index.
    static let termsVersion = UInt64(Level.newest.number)
}
