/// Cursor over the rows of one source in ascending order: a sorted lot in memory, or a stored run that is read block by
/// block.
struct RowCursor: Sendable {
    /// Rows in memory.
    private(set) var words: [UInt64]
    /// Position in `words` of the current row.
    private(set) var start = 0
    private let width: Int
    private let run: IndexRun?
    private var block = 0

    init(sorted rows: IndexRows) {
        words = rows.words
        width = rows.width
        run = nil
    }

    init(_ run: IndexRun) {
        words = []
        width = run.table.width
        self.run = run
    }

    /// Loads the next block if this one is finished. Returns false at the end.
    mutating func ready(_ connection: Connection) throws -> Bool {
        if start < words.count { return true }
        guard let run, block < run.blockCount else { return false }
        let select = try connection.statement("SELECT bytes FROM blocks WHERE id = ?")
        let place = IndexRun.blockKey(run: run.number, block: block)
        select.bind(place)
        guard try select.next() else {
            throw StorageError.damaged(file: connection.file, what: "block \(block) of run \(run.number) is missing")
        }
        let read = select.withBytes(0) { bytes in
            IndexBlock.rows(in: bytes, key: place).map { littleEndianWords($0) }
        }
        select.reset()
        guard let read else { throw IndexBlock.damage(run: run.number, block: block) }
        words = read
        start = 0
        block += 1
        // A deletion can have emptied the block.
        return try ready(connection)
    }

    var key: IndexKey { IndexKey(high: words[start], low: words[start + 1]) }

    mutating func advance() {
        start += width
    }

    /// True if this cursor's row comes before the other's.
    func precedes(_ other: RowCursor) -> Bool {
        words[start..<start + width].lexicographicallyPrecedes(other.words[other.start..<other.start + width])
    }
}

/// Builder of a run. It merges the sources into blocks, one slice at a time.
struct RunBuilder: Sendable {
    let number: Int64
    let table: IndexTable
    let level: Int
    /// Number of words in a full block.
    private let blockWords: Int
    private let width: Int
    private let distinctWords: Int
    private var cursors: [RowCursor]
    private var block: [UInt64] = []
    private var fences: [UInt64] = []
    private var filter: IndexFilter
    private var rowCount = 0
    private var newest: UInt64 = 0
    /// Words that distinguish the last row.
    private var last: [UInt64]

    init(
        number: Int64, table: IndexTable, level: Int, cursors: [RowCursor], expectedRows: Int, limits: IndexLimits
    ) {
        self.number = number
        self.table = table
        self.level = level
        self.cursors = cursors
        width = table.width
        distinctWords = table.distinctWords
        blockWords = limits.rowsPerBlock(table) * table.width
        last = [UInt64](repeating: 0, count: table.distinctWords)
        filter = IndexFilter(rows: expectedRows)
    }

    /// Blocks that are written so far.
    var clearance: IndexJob.Clearance { IndexJob.Clearance(run: number, next: 0, blockCount: fences.count / 2) }

    /// Writes up to `limit` blocks. Returns the finished run after the last row, and nil before.
    mutating func write(_ limit: Int, _ connection: Connection) throws -> IndexRun? {
        var written = 0
        // A run has millions of rows. To find the least row, only these keys are compared.
        var keys = try readyKeys(connection)
        while written < limit {
            guard let least = leastCursor(keys) else {
                if !block.isEmpty { try flush(connection) }
                return IndexRun(
                    number: number, table: table, level: level, rowCount: rowCount, newest: newest, fences: fences,
                    filter: filter)
            }
            take(least, keys[least])
            cursors[least].advance()
            if try cursors[least].ready(connection) {
                keys[least] = cursors[least].key
            } else {
                cursors.remove(at: least)
                keys.remove(at: least)
            }
            if block.count == blockWords {
                try flush(connection)
                written += 1
            }
        }
        return nil
    }

    /// Removes finished cursors, and returns the keys of the others.
    private mutating func readyKeys(_ connection: Connection) throws -> [IndexKey] {
        var keys: [IndexKey] = []
        while keys.count < cursors.count {
            if try cursors[keys.count].ready(connection) {
                keys.append(cursors[keys.count].key)
            } else {
                cursors.remove(at: keys.count)
            }
        }
        return keys
    }

    /// Returns the cursor with the least row. Returns nil if all are finished.
    private func leastCursor(_ keys: [IndexKey]) -> Int? {
        guard !keys.isEmpty else { return nil }
        var least = 0
        for cursor in 1..<keys.count {
            if keys[cursor] < keys[least]
                || keys[cursor] == keys[least] && cursors[cursor].precedes(cursors[least])
            {
                least = cursor
            }
        }
        return least
    }

    /// Adds the current row of a cursor.
    private mutating func take(_ cursor: Int, _ key: IndexKey) {
        let words = cursors[cursor].words
        let start = cursors[cursor].start
        // The newest row of a key comes first, so the later ones do not count any more.
        if rowCount > 0, (0..<distinctWords).allSatisfy({ words[start + $0] == last[$0] }) { return }
        if block.isEmpty { fences += [key.high, key.low] }
        filter.insert(key)
        for word in 0..<width { block.append(words[start + word]) }
        for word in 0..<distinctWords { last[word] = words[start + word] }
        if table.hasPositions { newest = max(newest, ~words[start + 2]) }
        rowCount += 1
    }

    private mutating func flush(_ connection: Connection) throws {
        let insert = try connection.statement("INSERT INTO blocks(id, bytes) VALUES(?, ?)")
        let place = IndexRun.blockKey(run: number, block: fences.count / 2 - 1)
        try insert.run(place, IndexBlock.bytes(of: block, key: place))
        block.removeAll(keepingCapacity: true)
    }
}

/// Current background work of an index, done in slices. After a crash, it restarts from what is stored.
enum IndexJob: Sendable {
    /// Writes a lot as one run of each table that has rows.
    case write(lot: IndexMemtable, building: [RunBuilder], done: [IndexRun])
    /// Merges runs of one level into one run of the next.
    case merge(RunBuilder, sources: [IndexRun])
    /// Deletes the blocks of runs that a merge has replaced.
    case clear([Clearance])

    /// True if the job writes a lot.
    var isWriting: Bool { if case .write = self { true } else { false } }

    struct Clearance: Sendable {
        var run: Int64
        var next: Int
        var blockCount: Int
    }
}
