import Law
package import Reports
package import Storage

/// Loads columns before a request needs them. Each step reads one fact table, so that counts can run in between.
package struct ColumnPreload: Sendable {
    private let store: CentreStore
    private var remaining: [String: Set<FactCell>]

    /// A smaller store loads the columns of any form in a fraction of a second.
    package static func isUseful(in store: CentreStore) -> Bool { store.recordCount.latest >= 200_000 }

    /// Covers the columns of these plans and those of `PunctualityCounts`.
    package init(for plans: [CountPlan], in store: CentreStore) throws(StorageError) {
        let all = plans + PunctualityCounts(store: store, law: store.law).plans(for: nil)
        self.store = store
        remaining = try store.columns.read(store) { count, _ in count.cells(of: all) }
    }

    /// Returns false when all tables are loaded, or when the next one could evict columns that requests have used.
    package mutating func step() throws(StorageError) -> Bool {
        guard let (kind, cells) = remaining.popFirst() else { return false }
        return try store.columns.read(store) { count, _ in
            if count.isHalfFull { return false }
            try count.load([kind: cells])
            return true
        }
    }
}
