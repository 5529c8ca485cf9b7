package import Accounts
import Dispatch
package import Storage
import Synchronization

/// The watch list of a store: all open searches with their persons, decrypted and only in memory.
///
/// The list loads in the background. From then on it has each transaction before `CentreStore.apply` returns.
package struct CentreWatch: Sendable {
    let store: CentreStore

    /// Longest time that a check waits for the load.
    private static let patience = Duration.seconds(20)
    private static let pollMilliseconds = 5
    /// Least time between two attempts that no check waits for.
    private static let retryInterval = Duration.seconds(1)
    /// Number of persons with unread cards that one attempt reads again.
    private static let retriedPersons = 64

    private var memory: WatchMemory { store.watchMemory }
    private var update: WatchUpdate { WatchUpdate(store: store) }

    // MARK: Checks

    package var isLoaded: Bool { memory.served.withLock { $0.isLoaded } }

    /// Runs `body` on the list, after waiting for the load.
    ///
    /// `body` holds the list's lock, so it must not read the store. It must not return the list either, because the
    /// next change would then copy all of it.
    package func read<Value: Sendable>(_ body: (borrowing WatchList) -> Value) throws(StorageError) -> Value {
        var wait: Wait?
        while true {
            if let value = memory.served.withLock({ $0.isLoaded ? body($0.list) : Value?.none }) { return value }
            try continueWaiting(&wait)
            _ = DispatchSemaphore(value: 0).wait(timeout: .now() + .milliseconds(Self.pollMilliseconds))
        }
    }

    /// Waits for the load as `read` does, without blocking a thread. Also waits until the list has followed a running
    /// commit, because a territory can receive the numbers of that commit before `CentreStore.apply` returns.
    package func waitUntilCurrent() async throws(StorageError) {
        var wait: Wait?
        let phase = memory.phase.load(ordering: .acquiring)
        while !phase.isMultiple(of: 2) && memory.phase.load(ordering: .acquiring) == phase || !isLoaded {
            try continueWaiting(&wait)
            do {
                try await Task.sleep(for: .milliseconds(isLoaded ? 1 : Self.pollMilliseconds))
            } catch {
                throw .loadingWatchList
            }
        }
    }

    /// Number of cards about watched persons that could not be decrypted, so that a check can miss these persons.
    /// While there are any, checks make the list read them again.
    package var unreadCards: Int {
        let count = memory.served.withLock { $0.unreadCards }
        if count > 0, isRetryDue() { memory.queue.async { try? retryUnread() } }
        return count
    }

    /// Returns the persons who were set or removed since the last call; nil if all can have changed.
    package func takeChanged() -> Set<WatchedPerson.Key>? {
        memory.served.withLock { served in
            guard served.isLoaded else { return [] }
            defer { served.changed = [] }
            return served.changed
        }
    }

    private struct Wait {
        var deadline: ContinuousClock.Instant
        /// Number of loads that had failed before the wait.
        var failures: Int
    }

    /// Starts the load if none runs. Throws if it has failed since the first call, or takes too long.
    private func continueWaiting(_ wait: inout Wait?) throws(StorageError) {
        let work = memory.work.withLock { $0 }
        let known = wait ?? Wait(deadline: .now + Self.patience, failures: work.failures)
        wait = known
        if work.failures > known.failures, let failure = work.lastFailure { throw failure }
        if ContinuousClock.now > known.deadline { throw .loadingWatchList }
        if !isLoaded { start() }
    }

    // MARK: Loading

    /// Starts the load in the background, unless it runs.
    package func start() {
        let wasLoading = memory.work.withLock { work in
            defer { (work.isWanted, work.isLoading) = (true, true) }
            return work.isLoading
        }
        if !wasLoading { memory.queue.async { load() } }
    }

    private func load() {
        var failure: StorageError?
        do throws(StorageError) {
            while try memory.gate.withLock(update.loadMore) {}
        } catch {
            failure = error
        }
        memory.work.withLock { work in
            work.isLoading = false
            guard let failure else { return }
            (work.failures, work.lastFailure) = (work.failures + 1, failure)
        }
    }

    /// Continues a load that an error or a change of all tables has interrupted.
    package func resume() {
        if !isLoaded, memory.work.withLock({ $0.isWanted && !$0.isLoading }), isRetryDue() { start() }
    }

    private func isRetryDue() -> Bool {
        memory.work.withLock { work in
            guard work.nextRetry <= .now else { return false }
            work.nextRetry = .now + Self.retryInterval
            return true
        }
    }

    // MARK: Changes

    /// Reads these persons again, if they are watched. The caller must not have pinned a snapshot.
    package func reload(_ persons: Set<SubjectNumber>) throws(StorageError) {
        guard !persons.isEmpty else { return }
        try memory.gate.withLock { () throws(StorageError) in try update.reread(Set(persons.map { .person($0) })) }
    }

    /// Reads some of the persons with unread cards again.
    func retryUnread() throws(StorageError) {
        try memory.gate.withLock { () throws(StorageError) in
            let keys = memory.served.withLock { Array($0.unread.keys) }
            try update.reread(Set(keys.shuffled().prefix(Self.retriedPersons)))
        }
    }

    /// Forgets the list of a closed store. Later checks fail as other reads do.
    func release() {
        memory.gate.lock()
        defer { memory.gate.unlock() }
        memory.work.withLock { $0.isWanted = false }
        update.reset()
    }
}
