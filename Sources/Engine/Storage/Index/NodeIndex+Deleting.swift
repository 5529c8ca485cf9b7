import Synchronization
import Vault

extension NodeIndex {
    /// Deletes terms from memory and from all runs. Call this from the thread that inserts.
    ///
    /// The store is synced first: entries that a start applies again may need the terms.
    package func delete(_ terms: [Term]) throws(StorageError) {
        guard !terms.isEmpty else { return }
        try makeStoreDurable?()
        try writeStaged()
        try deletingDamage { () throws(StorageError) in
            try worker.withLock { worker throws(StorageError) in
                (worker.job, worker.paused) = (worker.job?.withoutMergedTerms, worker.paused?.withoutMergedTerms)
                for run in state.withLock({ $0.runs[IndexTable.terms.rawValue] }) {
                    let own = terms.filter { run.filter.mayHold(IndexKey($0.token)) }
                    if !own.isEmpty { try file.transaction { try run.delete(own, $0) } }
                }
            }
        }
    }
}

extension IndexJob {
    /// The job, or the deletion of its blocks if it merges terms. Such a merge has copied rows, so it must start again.
    fileprivate var withoutMergedTerms: IndexJob {
        guard case .merge(let builder, _) = self, builder.table == .terms else { return self }
        return .clear([builder.clearance])
    }
}

extension IndexRun {
    /// Writes the blocks with these terms again, without them. Fences and filter stay valid for the other rows.
    fileprivate func delete(_ terms: [NodeIndex.Term], _ connection: Connection) throws {
        var places: Set<Int> = []
        for key in terms.map({ IndexKey($0.token) }) {
            let first = firstBlock(of: key)
            for block in first..<blockCount {
                guard block == first || IndexKey(high: fences[block * 2], low: fences[block * 2 + 1]) == key else {
                    break
                }
                places.insert(block)
            }
        }
        let deleted = Set(terms)
        for block in places.sorted() {
            var blocks = try IndexBlocks(connection)
            let read = try blocks.rows(run: number, block: block).map { littleEndianWords($0) }
            blocks.end()
            guard let words = read else { throw IndexBlock.damage(run: number, block: block) }
            var kept: [UInt64] = []
            for start in stride(from: 0, to: words.count, by: table.width) {
                let term = NodeIndex.Term(
                    token: Token(high: words[start], low: words[start + 1]), value: words[start + 2])
                if !deleted.contains(term) { kept += words[start..<start + table.width] }
            }
            guard kept.count < words.count else { continue }
            let key = Self.blockKey(run: number, block: block)
            try connection.statement("UPDATE blocks SET bytes = ? WHERE id = ?")
                .run(IndexBlock.bytes(of: kept, key: key), key)
        }
    }
}
