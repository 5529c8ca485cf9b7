import Records

/// Hash table of new rows in order of arrival. The low word of the key is part of a digest and serves as its hash.
package struct StagedRows: Sendable {
    package private(set) var rows: IndexRows
    private var heads: [Int32]
    private var next: [Int32] = []

    package init(_ table: IndexTable) {
        rows = IndexRows(table)
        heads = [Int32](repeating: -1, count: 1 << 12)
    }

    var count: Int { next.count }

    /// Adds a row. Its first two words are the key.
    package mutating func insert<let width: Int>(_ words: InlineArray<width, UInt64>) {
        precondition(width == rows.width, "a row of \(width) words in a table of \(rows.width)")
        if next.count == heads.count { widen() }
        let chain = Int(truncatingIfNeeded: words[1]) & (heads.count - 1)
        for word in words.indices { rows.words.append(words[word]) }
        next.append(heads[chain])
        heads[chain] = Int32(next.count - 1)
    }

    /// Calls `body` for the rows of a key, newest first, until it returns false.
    package func visit(_ key: IndexKey, _ body: (FoundRow) -> Bool) {
        var row = heads[Int(truncatingIfNeeded: key.low) & (heads.count - 1)]
        guard row >= 0 else { return }
        rows.words.withUnsafeBufferPointer { words in
            while row >= 0 {
                let start = Int(row) * rows.width
                if words[start + 1] == key.low, words[start] == key.high,
                    !body(FoundRow(rebasing: words[start..<start + rows.width]))
                {
                    return
                }
                row = next[Int(row)]
            }
        }
    }

    private mutating func widen() {
        heads = [Int32](repeating: -1, count: heads.count * 2)
        for row in 0..<next.count {
            let chain = Int(truncatingIfNeeded: rows.words[row * rows.width + 1]) & (heads.count - 1)
            next[row] = heads[chain]
            heads[chain] = Int32(row)
        }
    }
}

/// In-memory buffer (a *lot*) of newly inserted index rows. It is flushed as one sorted run for each table.
struct IndexMemtable: Sendable {
    var tables: [StagedRows] = IndexTable.allCases.map { StagedRows($0) }
    /// Last entry of each author that this lot or an earlier one contains.
    var covered: [AuthorNumber: EntryIndex] = [:]

    subscript(table: IndexTable) -> StagedRows {
        _read { yield tables[table.rawValue] }
        _modify { yield &tables[table.rawValue] }
    }

    func isFull(_ limits: IndexLimits) -> Bool {
        self[.documents].count >= limits.stagedDocuments || self[.terms].count >= limits.stagedTerms
    }

    var isEmpty: Bool {
        tables.allSatisfy { $0.count == 0 }
    }
}
