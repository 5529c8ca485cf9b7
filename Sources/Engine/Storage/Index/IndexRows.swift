import Records
package import Vault

/// Tables of an index. A row consists of a few 64-bit words. The first two are the key, which is always a digest and
/// therefore evenly distributed.
///
/// In `documents` and `amendments` the third word is the row's position: rows are numbered as they are inserted, in the
/// order of the log. The word is stored inverted, so that the newest row of a key comes first. Only that row counts.
package enum IndexTable: Int, CaseIterable, Sendable {
    /// Identity of a document → address, number and kind.
    case documents = 0
    /// Identity of a correction or cancellation → its record.
    case amendments = 1
    /// Search token → address of a record's opening, or number of a subject.
    case terms = 2

    /// Number of words in a row.
    var width: Int {
        switch self {
        case .documents: 7
        case .amendments: 6
        case .terms: 3
        }
    }

    /// True if rows have positions, and only the newest row of a key counts.
    var hasPositions: Bool { self != .terms }

    /// Number of words that distinguish rows. Of several rows with the same words, only the first one is kept.
    var distinctWords: Int { hasPositions ? 2 : width }
}

/// Key of a row: a record's identity or a search token.
package struct IndexKey: Hashable, Comparable, Sendable {
    var high: UInt64
    var low: UInt64

    init(_ identity: RecordID) {
        high = identity.high
        low = identity.low
    }

    package init(_ token: Token) {
        high = token.high
        low = token.low
    }

    init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    package static func < (left: IndexKey, right: IndexKey) -> Bool {
        left.high == right.high ? left.low < right.low : left.high < right.high
    }
}

/// Sizes of the parts of an index. Tests set small ones, so that a few documents fill many runs.
package struct IndexLimits: Sendable {
    /// Greatest number of results for one token; the smallest numbers are returned. A placeholder such as an unknown
    /// case number can occur in more records.
    package static let values = 10_000
    static let pageBytes = 16_384
    /// Documents that are collected in memory before they are sorted and written: about 4 MiB with their terms.
    package var stagedDocuments = 16_384
    /// Terms that are collected in memory. This limit matters for documents with many terms.
    package var stagedTerms = 262_144
    /// Number of runs of each level that are merged into one of the next. The last level holds 16,384 × 8 × 4 × 16, or
    /// 8.4 million documents in a run, which is never merged again. Every lookup tests the filters of all runs, so
    /// there must be few.
    package var fanIn = [8, 4, 16]
    /// Size of a new block. A lookup digests the whole block, so it is small. Four of them fill a page.
    package var blockBytes = 4_070
    /// Blocks that one slice of work writes: 1 MiB, a few milliseconds.
    package var blocksPerSlice = 256
    /// Rows that a start adds before the node answers: less than a second. If more are missing, for example after a
    /// restore, the node adds them while it runs.
    package var rowsAtStart: UInt64 = 2_000
    /// Rows that are added between two notes in the log (`IndexingReport`): about a minute.
    package var notedRows: UInt64 = 200_000
    /// Full lots that may wait in memory. If there are more, the thread that inserts writes one itself.
    static let waitingLots = 3
    /// Slices between two checkpoints.
    static let slicesPerCheckpoint = 16

    package init() {}

    /// Returns the size of a run's filter. An absent key costs a read in one of 100 runs with 10 bits a row, and in one
    /// of 1,000 with 16. Most runs are small, while the few largest take most of the memory, so only they get 10 bits.
    static func filterBits(rows: Int) -> Int { rows * (rows < 6_000_000 ? 16 : 10) }

    /// Number of rows in one stored block.
    func rowsPerBlock(_ table: IndexTable) -> Int {
        max(1, (blockBytes - IndexBlock.sumBytes) / (table.width * 8))
    }
}

/// Words of one row in place. Valid only during the call that receives it.
package typealias FoundRow = UnsafeBufferPointer<UInt64>

/// Rows of one table, sorted or not, as consecutive words.
package struct IndexRows: Sendable {
    let table: IndexTable
    package let width: Int
    package var words: [UInt64] = []

    init(_ table: IndexTable) {
        self.table = table
        width = table.width
    }

    var count: Int { words.count / width }

    /// Returns the rows in ascending order of all their words, without those that no longer count.
    func sorted() -> IndexRows {
        var result = IndexRows(table)
        result.words.reserveCapacity(words.count)
        let distinct = table.distinctWords
        words.withUnsafeBufferPointer { words in
            var last: Int?
            for placed in order(of: words) {
                let start = Int(placed.row) * width
                if let last, compare(words, start, words, last, distinct) == 0 { continue }
                for word in start..<start + width { result.words.append(words[word]) }
                last = start
            }
        }
        return result
    }

    /// Returns the rows in ascending order. Keys are digests, so their first bits divide the rows evenly into parts of
    /// some eight rows. Sorting the parts takes less time than sorting all rows together.
    private func order(of words: UnsafeBufferPointer<UInt64>) -> [Placed] {
        let shift = (count / 8).leadingZeroBitCount
        var ends = [Int](repeating: 0, count: 1 << (UInt64.bitWidth - shift))
        for row in 0..<count { ends[Int(words[row * width] >> shift)] += 1 }
        var total = 0
        for part in ends.indices {
            total += ends[part]
            ends[part] = total - ends[part]
        }
        var order = [Placed](repeating: Placed(high: 0, low: 0, row: 0), count: count)
        for row in 0..<count {
            let placed = Placed(high: words[row * width], low: words[row * width + 1], row: UInt32(row))
            let part = Int(placed.high >> shift)
            order[ends[part]] = placed
            ends[part] += 1
        }
        order.withUnsafeMutableBufferPointer { order in
            var start = 0
            for end in ends {
                var part = UnsafeMutableBufferPointer(rebasing: order[start..<end])
                part.sort { left, right in
                    if left.high != right.high { return left.high < right.high }
                    if left.low != right.low { return left.low < right.low }
                    return compare(words, Int(left.row) * width, words, Int(right.row) * width, width) < 0
                }
                start = end
            }
        }
        return order
    }

    private struct Placed {
        var high: UInt64
        var low: UInt64
        var row: UInt32
    }
}

/// Compares two rows word by word. Returns a negative number, zero or a positive number.
@inline(__always)
func compare(
    _ left: UnsafeBufferPointer<UInt64>, _ leftStart: Int, _ right: UnsafeBufferPointer<UInt64>, _ rightStart: Int,
    _ width: Int
) -> Int {
    for word in 0..<width {
        let (one, other) = (left[leftStart + word], right[rightStart + word])
        if one != other { return one < other ? -1 : 1 }
    }
    return 0
}

/// Blocked Bloom filter. It recognises most absent keys with one access to memory.
///
/// The key's first word selects a block of 512 bits, and its second word selects seven bits in the block. Keys are
/// digests, so they need no further hashing.
struct IndexFilter: Sendable {
    private(set) var words: [UInt64]
    private let blocks: UInt64

    init(rows: Int) {
        blocks = UInt64(max(1, (IndexLimits.filterBits(rows: rows) + 511) / 512))
        words = [UInt64](repeating: 0, count: Int(blocks) * 8)
    }

    /// Returns nil if the words are not complete blocks.
    init?(words: [UInt64]) {
        guard !words.isEmpty, words.count.isMultiple(of: 8) else { return nil }
        self.words = words
        blocks = UInt64(words.count / 8)
    }

    mutating func insert(_ key: IndexKey) {
        let start = Int(key.high.multipliedFullWidth(by: blocks).high) * 8
        var bits = key.low
        for _ in 0..<7 {
            words[start + Int(bits >> 6 & 7)] |= 1 << (bits & 63)
            bits >>= 9
        }
    }

    func mayHold(_ key: IndexKey) -> Bool {
        let start = Int(key.high.multipliedFullWidth(by: blocks).high) * 8
        var (bits, all) = (key.low, UInt64(1))
        // Without an early return, the processor fetches the blocks of several keys at once.
        for _ in 0..<7 {
            all &= words[start + Int(bits >> 6 & 7)] >> (bits & 63)
            bits >>= 9
        }
        return all != 0
    }
}
