import Vault

/// Sorted rows in the file, which never change. They are stored in blocks of 4 KiB. The first key of each block and a
/// filter stay in memory.
final class IndexRun: Sendable {
    let number: Int64
    let table: IndexTable
    let level: Int
    let rowCount: Int
    /// Greatest position of a row (`IndexTable`). 0 in a run of terms.
    let newest: UInt64
    /// First key of each block, two words each.
    let fences: [UInt64]
    let filter: IndexFilter

    init(
        number: Int64, table: IndexTable, level: Int, rowCount: Int, newest: UInt64, fences: [UInt64],
        filter: IndexFilter
    ) {
        self.number = number
        self.table = table
        self.level = level
        self.rowCount = rowCount
        self.newest = newest
        self.fences = fences
        self.filter = filter
    }

    var blockCount: Int { fences.count / 2 }

    /// Returns the first block that can contain the key. Rows of the same key can continue in the following blocks.
    func firstBlock(of key: IndexKey) -> Int {
        var low = 0
        var high = blockCount
        while low < high {
            let middle = (low + high) / 2
            let fence = IndexKey(high: fences[middle * 2], low: fences[middle * 2 + 1])
            if fence < key { low = middle + 1 } else { high = middle }
        }
        return max(0, low - 1)
    }

    /// Returns the key of a block in the file: run number, then block number (24 bits).
    static func blockKey(run: Int64, block: Int) -> Int64 {
        run << 24 | Int64(block)
    }

    /// Sum over everything that the file lists of this run.
    var sum: UInt64 {
        var running = RunningDigest()
        let numbers = [table.rawValue, level, rowCount].map { UInt64(bitPattern: Int64($0)) }
        running.add(littleEndianBytes(numbers + [newest]))
        // A filter of 60 MB is passed in parts, because each start does this for all runs.
        for words in [fences, filter.words] {
            for start in stride(from: 0, to: words.count, by: Self.summedAtOnce) {
                running.add(littleEndianBytes(words[start..<min(start + Self.summedAtOnce, words.count)]))
            }
        }
        return IndexBlock.sum(running, key: number)
    }

    private static let summedAtOnce = 1 << 13

    /// Calls `body` for the rows of a key in this run until it returns false. Returns false if the run no longer exists
    /// because of a merge; the caller must then read the list of runs again. Throws if a block is not what was written.
    ///
    /// - Parameter first: the key's `firstBlock`.
    func visit(
        _ key: IndexKey, from first: Int, in blocks: inout IndexBlocks, _ body: (FoundRow) -> Bool
    ) throws(StorageError) -> Bool {
        for block in first..<blockCount {
            guard let rows = try blocks.rows(run: number, block: block) else { return false }
            if !StoredRows(bytes: rows, width: table.width).visit(key, body) { return true }
        }
        return true
    }
}

/// Reads blocks of an index in one snapshot. The last block stays at hand with its sum checked, because the keys of a
/// batch often lie in the same one.
struct IndexBlocks {
    private let select: Statement
    private var last: (key: Int64, rows: UnsafeRawBufferPointer)?

    init(_ connection: Connection) throws(StorageError) {
        select = try connection.statement("SELECT bytes FROM blocks WHERE id = ?")
    }

    /// Returns the rows of a block, valid until the next call. Returns nil if the run no longer exists because of a
    /// merge. Throws if the block is not what was written.
    mutating func rows(run: Int64, block: Int) throws(StorageError) -> UnsafeRawBufferPointer? {
        let key = IndexRun.blockKey(run: run, block: block)
        if let last, last.key == key { return last.rows }
        last = nil
        select.reset()
        select.bind(key)
        guard try select.next() else { return nil }
        guard let rows = select.withBytes(0, { IndexBlock.rows(in: $0, key: key) }) else {
            throw IndexBlock.damage(run: run, block: block)
        }
        last = (key, rows)
        return rows
    }

    /// Ends the query. Call it before the end of the snapshot.
    func end() {
        select.reset()
    }
}

/// Stored block of an index: its rows, then a sum over the rows and the block's key. Every read checks the sum, so that
/// a changed byte never becomes a wrong answer.
enum IndexBlock {
    static let sumBytes = 8

    static func bytes(of words: [UInt64], key: Int64) -> [UInt8] {
        var bytes = littleEndianBytes(words)
        let sum = bytes.withUnsafeBytes { Self.sum($0, key: key) }
        bytes += littleEndianBytes([sum])
        return bytes
    }

    /// Returns the rows of a block, or nil if the block is not what was written.
    static func rows(in block: UnsafeRawBufferPointer, key: Int64) -> UnsafeRawBufferPointer? {
        guard block.count >= sumBytes else { return nil }
        let rows = UnsafeRawBufferPointer(rebasing: block[..<(block.count - sumBytes)])
        let stored = UInt64(littleEndian: block.loadUnaligned(fromByteOffset: rows.count, as: UInt64.self))
        return sum(rows, key: key) == stored ? rows : nil
    }

    /// Returns the first 8 bytes of the SHA-256 digest.
    static func sum(_ bytes: UnsafeRawBufferPointer, key: Int64) -> UInt64 {
        var running = RunningDigest()
        running.add(bytes)
        return sum(running, key: key)
    }

    /// - Parameter bytes: digest that has the bytes.
    static func sum(_ bytes: RunningDigest, key: Int64) -> UInt64 {
        var running = bytes
        running.add(littleEndianBytes([UInt64(bitPattern: key)]))
        return running.digest.withBytes { UInt64(littleEndian: $0.loadUnaligned(as: UInt64.self)) }
    }

    static func damage(run: Int64, block: Int) -> StorageError {
        .damaged(file: "index.sqlite", what: "block \(block) of run \(run) is not what was written")
    }
}

/// Rows of a stored block, read in place, because a lookup needs only a few of its words.
private struct StoredRows {
    let bytes: UnsafeRawBufferPointer
    let width: Int

    var count: Int { bytes.count / (width * 8) }

    private func word(_ word: Int) -> UInt64 {
        UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: word * 8, as: UInt64.self))
    }

    func key(_ row: Int) -> IndexKey {
        IndexKey(high: word(row * width), low: word(row * width + 1))
    }

    /// Calls `body` for the rows of a key. Returns true if rows of the key may follow in the next block.
    func visit(_ key: IndexKey, _ body: (FoundRow) -> Bool) -> Bool {
        withUnsafeTemporaryAllocation(of: UInt64.self, capacity: width) { words in
            for row in firstRow(notBefore: key)..<count {
                guard self.key(row) == key else { return false }
                for place in 0..<width { words.initializeElement(at: place, to: word(row * width + place)) }
                guard body(FoundRow(words)) else { return false }
            }
            return true
        }
    }

    /// Returns the first row whose key is not less than the given one.
    func firstRow(notBefore key: IndexKey) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            if self.key(middle) < key { low = middle + 1 } else { high = middle }
        }
        return low
    }
}

package func littleEndianWords(_ bytes: [UInt8]) -> [UInt64] {
    bytes.withUnsafeBytes { littleEndianWords($0) }
}

func littleEndianWords(_ buffer: UnsafeRawBufferPointer) -> [UInt64] {
    [UInt64](unsafeUninitializedCapacity: buffer.count / 8) { words, count in
        for word in 0..<buffer.count / 8 {
            let value = buffer.loadUnaligned(fromByteOffset: word * 8, as: UInt64.self)
            words.initializeElement(at: word, to: UInt64(littleEndian: value))
        }
        count = buffer.count / 8
    }
}

package func littleEndianBytes(_ words: some RandomAccessCollection<UInt64>) -> [UInt8] {
    [UInt8](unsafeUninitializedCapacity: words.count * 8) { bytes, count in
        let raw = UnsafeMutableRawBufferPointer(bytes)
        var offset = 0
        for word in words {
            raw.storeBytes(of: word.littleEndian, toByteOffset: offset, as: UInt64.self)
            offset += 8
        }
        count = offset
    }
}
