import Accounts

/// Cache of the events of large cases, by sealed key. It equals `account_event` in the present tables.
///
/// A transaction takes the cache from the store, and returns it only after its commit. No stored row depends on whether
/// a case is cached.
struct LargeCases: Sendable {
    /// Number of events from which a case is large. A smaller one is derived whole.
    static let leastEvents = 64
    /// Sum of `IndexedMatter.size` above which other cases are dropped. This is some 50 MB.
    private static let capacity = 65_536

    var matters: [String: IndexedMatter] = [:]

    /// Drops all cases except these if the cache is full.
    mutating func makeRoom(keeping keys: Set<String>) {
        guard matters.values.reduce(0, { $0 + $1.size }) > Self.capacity else { return }
        matters = matters.filter { keys.contains($0.key) }
    }
}
