import CFiles

/// Counters of the memory that SQLite uses. Nothing reads them, and SQLite takes a lock for them whenever it reserves
/// or frees memory.
package enum StoreMemory {
    /// Turns the counters off. Call this before the process opens its first store.
    package static func leaveUncounted() { esep_leave_sqlite_memory_uncounted() }
}
