package import Records
package import Roles
import Synchronization
package import Vault

/// Lookups in a search index. They search the rows in memory and all runs.
extension NodeIndex {
    private func requireAllRows() throws(StorageError) {
        let lacks = lacks
        if lacks > 0 { throw .incompleteIndex(lacks: lacks) }
    }

    /// Returns the documents that the index contains, by their identities.
    package func known(_ identities: [RecordID]) throws(StorageError) -> [RecordID: KnownDocument] {
        if identities.isEmpty { return [:] }
        try requireAllRows()
        return try knownSoFar(identities)
    }

    /// Returns the same from an index that may lack rows.
    package func knownSoFar(_ identities: [RecordID]) throws(StorageError) -> [RecordID: KnownDocument] {
        var found: [RecordID: KnownDocument] = [:]
        found.reserveCapacity(identities.count)
        let rows = try newest(.documents, identities.map { IndexKey($0) })
        var amending: [(RecordID, [UInt64])] = []
        let kinds = state.withLock { $0.kinds }
        for (identity, row) in zip(identities, rows) {
            guard let row else { continue }
            if DocumentRow.amends(row) {
                amending.append((identity, row))
            } else {
                found[identity] = DocumentRow.document(
                    row, kinds: kinds, record: identity, opening: LogAddress(packed: Int64(row[3])))
            }
        }
        guard !amending.isEmpty else { return found }
        let links = try newest(.amendments, amending.map { IndexKey($0.0) })
        for ((identity, row), link) in zip(amending, links) {
            let link = try deletingDamage { () throws(StorageError) -> [UInt64] in
                guard let link else { throw .damaged(file: file.path, what: "an amendment has lost its record") }
                return link
            }
            found[identity] = DocumentRow.document(
                row, kinds: kinds, record: RecordID(high: link[3], low: link[4]),
                opening: LogAddress(packed: Int64(link[5])))
        }
        return found
    }

    /// Returns the newest row of each key. It can lie in any run, so all runs are searched.
    private func newest(_ table: IndexTable, _ keys: [IndexKey]) throws(StorageError) -> [[UInt64]?] {
        try lookUp(table, keys, limit: .max, limitInRun: 1) { Array($0) }.map { $0.min { $0[2] < $1[2] } }
    }

    /// Returns the smallest numbers that each token finds, ascending and without repeats, at most `limit` for each
    /// token.
    ///
    /// The result depends only on the stored numbers, not on their distribution over lots and runs, because voters base
    /// decisions on it.
    ///
    /// - Parameter least: smallest number to return.
    package func values(
        of tokens: [Token], from least: UInt64 = 0, limit: Int = IndexLimits.values
    ) throws(StorageError) -> [[UInt64]] {
        if !tokens.isEmpty { try requireAllRows() }
        // Runs are sorted, so their smallest numbers come first. Rows in memory are not sorted, so all of them are
        // read.
        var values = try lookUp(.terms, tokens.map { IndexKey($0) }, limit: .max, limitInRun: limit) { row in
            row[2] >= least ? row[2] : nil
        }
        for position in values.indices { values[position].keepLeast(limit) }
        return values
    }

    /// Finds the rows of each key in one snapshot, and converts them with `take`. Skips rows for which `take` returns
    /// nil. Returns at most `limit` rows for each key, and at most `limitInRun` from each run.
    private func lookUp<Taken: Sendable>(
        _ table: IndexTable, _ keys: [IndexKey], limit: Int, limitInRun: Int = .max, _ take: (FoundRow) -> Taken?
    ) throws(StorageError) -> [[Taken]] {
        try deletingDamage { () throws(StorageError) in
            try readRows(table, keys, limit: limit, limitInRun: limitInRun, take)
        }
    }

    /// Greatest number of attempts of a lookup. An attempt fails only if a merge has replaced one of its runs.
    private static let lookupAttempts = 32

    private func readRows<Taken: Sendable>(
        _ table: IndexTable, _ keys: [IndexKey], limit: Int, limitInRun: Int, _ take: (FoundRow) -> Taken?
    ) throws(StorageError) -> [[Taken]] {
        for _ in 0..<Self.lookupAttempts {
            let (staged, runs) = state.withLock { state in
                (state.staged(table, keys, limit: limit, take), state.runs[table.rawValue])
            }
            var taken = staged
            var wanted: [(run: IndexRun, places: [(position: Int, block: Int)])] = []
            for run in runs.reversed() {
                var places: [(position: Int, block: Int)] = []
                for (position, key) in keys.enumerated()
                where taken[position].count < limit && run.filter.mayHold(key) {
                    places.append((position, run.firstBlock(of: key)))
                }
                if places.isEmpty { continue }
                // Keys in the same block follow each other, so that it is read and checked once.
                places.sort { $0.block < $1.block }
                wanted.append((run, places))
            }
            if wanted.isEmpty { return taken }
            let incomplete = try file.read { connection -> Int64? in
                var blocks = try IndexBlocks(connection)
                defer { blocks.end() }
                for (run, places) in wanted {
                    for (position, block) in places where taken[position].count < limit {
                        var left = min(limitInRun, limit - taken[position].count)
                        let isThere = try run.visit(keys[position], from: block, in: &blocks) { row in
                            guard let row = take(row) else { return true }
                            taken[position].append(row)
                            left -= 1
                            return left > 0
                        }
                        guard isThere else { return run.number }
                    }
                }
                return nil
            }
            guard let incomplete else { return taken }
            // A merge removes a run from the list before it deletes the run's blocks.
            if state.withLock({ $0.runs[table.rawValue].contains { $0.number == incomplete } }) {
                throw .damaged(file: file.path, what: "a block of run \(incomplete) is missing")
            }
        }
        throw .failed(file: file.path, code: 0, message: "merges have interrupted a lookup too often")
    }
}

extension [UInt64] {
    /// Keeps only the `limit` smallest numbers, ascending and without repeats.
    package mutating func keepLeast(_ limit: Int) {
        guard count > 1 else { return }
        sort()
        var end = 1
        for position in 1..<count where self[position] != self[end - 1] {
            self[end] = self[position]
            end += 1
        }
        removeSubrange(Swift.min(end, limit)...)
    }
}
