import Accounts
import Dispatch
import Law
import Storage
import Synchronization

/// The part of `CentreWatch` that lives as long as the store.
final class WatchMemory: Sendable {
    /// State that checks read.
    struct Served {
        var list = WatchList()
        /// True if the list has all open searches.
        var isLoaded = false
        /// Number of unread cards, for the persons who have any.
        var unread: [WatchedPerson.Key: Int] = [:]
        var unreadCards = 0
        /// Persons who were set or removed since `CentreWatch.takeChanged`; nil for all.
        var changed: Set<WatchedPerson.Key>?

        /// Number of changed persons beyond which only "all" is remembered.
        private static let maxChanged = 50_000

        /// Replaces or removes a person.
        mutating func set(_ entry: WatchEntry?, for key: WatchedPerson.Key) {
            if let entry { list.set(entry.person) } else { list.remove(key) }
            unreadCards -= unread.removeValue(forKey: key) ?? 0
            if let count = entry?.unreadCards, count > 0 {
                unread[key] = count
                unreadCards += count
            }
            changed?.insert(key)
            if changed?.count ?? 0 > Self.maxChanged { changed = nil }
        }
    }

    /// State that only the holder of `gate` uses.
    struct Upkeep {
        var dependents = WatchDependents()
        /// `WatchEntry.stated` of the persons who have it.
        var stated: [WatchedPerson.Key: [WatchedCards.Party: WatchedCards.Stated]] = [:]
        /// Next scope to load in each unfinished register. Nil until a load begins, and transactions leave the list
        /// alone until then.
        var starts: [AccountScope]?
        /// Scopes that the load must read.
        var pending: [AccountScope] = []
    }

    /// State of the background work.
    struct Work {
        /// True once the node or a check has asked for the list.
        var isWanted = false
        var isLoading = false
        var failures = 0
        var lastFailure: StorageError?
        /// Earliest time for the next attempt that no check waits for.
        var nextRetry = ContinuousClock.now
    }

    let served = Mutex(Served())
    let upkeep = Mutex(Upkeep())
    let work = Mutex(Work())
    let queue = DispatchQueue(label: "esep.watch", qos: .userInitiated)
    /// Held by whoever changes the list, and by the applier from before a commit until the list follows it. So the
    /// holder never reads a transaction whose changes the list has yet to learn.
    let gate = FairLock()
    /// Odd while the store can show a commit that changes the list, and the list has yet to follow it.
    let phase = Atomic<UInt64>(0)
}

/// A lock that its holder cannot take again before a waiting thread has had it.
final class FairLock: Sendable {
    private let next = DispatchSemaphore(value: 1)
    private let held = DispatchSemaphore(value: 1)

    func lock() {
        next.wait()
        held.wait()
        next.signal()
    }

    func unlock() { held.signal() }

    func withLock<Value>(_ body: () throws(StorageError) -> Value) throws(StorageError) -> Value {
        lock()
        defer { unlock() }
        return try body()
    }
}
