package import Law
import Synchronization

/// In-memory index of the records with conflicts, by all candidate values. The stored index has only displayed values.
///
/// A background task loads the records, and a lookup reads those that are still missing or changed. The applier only
/// notes anchors, so it never waits for a lookup.
package final class ConflictIndex: Sendable {
    package struct Content {
        var terms: Set<SearchTerm>
        /// False if a block cannot be decrypted yet. The next lookup then reads the record again.
        var isComplete: Bool

        package init(terms: Set<SearchTerm>, isComplete: Bool) {
            self.terms = terms
            self.isComplete = isComplete
        }
    }

    private struct Changes {
        /// Anchors of the open transaction. Each lookup reads them, because the commit can happen at any moment.
        var open: Set<Int64> = []
        /// Anchors of ended transactions; nil if the next lookup must read all records.
        var ended: Set<Int64>?
    }

    /// Holds hashes, so that no name stays in memory.
    private struct Table {
        var hashes: [Int64: [Int]] = [:]
        var anchors: [Int: Set<Int64>] = [:]
        var stale: Set<Int64> = []
        var incomplete: Set<Int64> = []
        var isLoaded = false
        var hasOverflowed = false

        mutating func replace(_ anchor: Int64, with content: Content?, limit: Int) {
            for hash in hashes.removeValue(forKey: anchor) ?? [] {
                anchors[hash]?.remove(anchor)
                if anchors[hash]?.isEmpty == true { anchors[hash] = nil }
            }
            stale.remove(anchor)
            incomplete.remove(anchor)
            guard let content else { return }
            guard hashes.count < limit else { return hasOverflowed = true }
            if !content.isComplete { incomplete.insert(anchor) }
            hashes[anchor] = content.terms.map(\.hashValue)
            for term in content.terms { anchors[term.hashValue, default: []].insert(anchor) }
        }
    }

    private let changes = Mutex(Changes())
    private let table = Mutex(Table())
    /// Maximum number of indexed records.
    private let limit: Int

    init(limit: Int = 50_000) { self.limit = limit }

    func noteChange(of anchor: Int64) { changes.withLock { _ = $0.open.insert(anchor) } }

    /// Called after a commit or a rollback.
    func endTransaction() {
        changes.withLock { changes in
            let open = changes.open
            changes.open = []
            changes.ended?.formUnion(open)
            if changes.ended?.count ?? 0 > limit { changes.ended = nil }
        }
    }

    /// Returns the records that can have one of the terms. The result is partial if the index has overflowed.
    ///
    /// - Parameters:
    ///   - terms: computed only if any record has a conflict.
    ///   - list: returns up to the given number of records with conflicts.
    ///   - read: returns nil for a record without a conflict.
    package func candidates<Failure>(
        with terms: @autoclosure () -> Set<SearchTerm>, list: (Int) throws(Failure) -> [Int64],
        read: (Int64) throws(Failure) -> Content?
    ) throws(Failure) -> (anchors: [Int64], isPartial: Bool) {
        try table.withLock { table throws(Failure) in
            try noteStale(in: &table, list: list)
            for anchor in table.stale.union(table.incomplete).sorted() {
                table.replace(anchor, with: try read(anchor), limit: limit)
            }
            guard !table.anchors.isEmpty else { return ([], table.hasOverflowed) }
            return (Set(terms().flatMap { table.anchors[$0.hashValue] ?? [] }).sorted(), table.hasOverflowed)
        }
    }

    /// Reads up to `count` records ahead of the next lookup. Returns true if more are left.
    package func load<Failure>(
        _ count: Int, list: (Int) throws(Failure) -> [Int64], read: (Int64) throws(Failure) -> Content?
    ) throws(Failure) -> Bool {
        try table.withLock { table throws(Failure) in
            try noteStale(in: &table, list: list)
            for anchor in Array(table.stale.prefix(count)) {
                table.replace(anchor, with: try read(anchor), limit: limit)
            }
            return !table.stale.isEmpty
        }
    }

    private func noteStale<Failure>(in table: inout Table, list: (Int) throws(Failure) -> [Int64]) throws(Failure) {
        let changed = changes.withLock { changes in
            defer { changes.ended = [] }
            return changes.ended?.union(changes.open)
        }
        if changed == nil || table.hasOverflowed && table.hashes.count < limit - limit / 10 { table = Table() }
        if !table.isLoaded { table.stale = Set(try list(limit + 1)) }
        table.isLoaded = true
        table.stale.formUnion(changed ?? [])
    }
}
