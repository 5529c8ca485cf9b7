import Accounts
import Law
import Storage
import Synchronization

/// Changes the watch list. The caller holds `WatchMemory.gate`.
struct WatchUpdate {
    let store: CentreStore

    /// Source of the versions of notices. A store that replaces another one repeats none of its versions.
    private static let lastVersion = Atomic<UInt64>(0)
    /// Number of persons that one thread reads in one snapshot.
    private static let chunk = 8
    /// Number of scopes in one step of the load. A commit waits for at most one step.
    private static let step = 64

    private var memory: WatchMemory { store.watchMemory }

    private static func nextVersion() -> UInt64 { lastVersion.add(1, ordering: .relaxed).newValue }

    /// Empties the list, so that the next load begins again.
    func reset() {
        memory.served.withLock { $0 = WatchMemory.Served() }
        memory.upkeep.withLock { $0 = WatchMemory.Upkeep() }
    }

    /// Takes the gate before a commit. Checks that begin before `endCommit` wait for it if the list will change.
    func beginCommit(of changes: WatchChanges) {
        memory.gate.lock()
        let isAwaited =
            changes.isEverything || !changes.searches.isEmpty
            || memory.upkeep.withLock { $0.dependents.hasDependent(of: changes.inputs) }
        if isAwaited { memory.phase.add(1, ordering: .sequentiallyConsistent) }
    }

    func endCommit() {
        if !memory.phase.load(ordering: .relaxed).isMultiple(of: 2) { memory.phase.add(1, ordering: .releasing) }
        memory.gate.unlock()
    }

    /// Brings the list up to date with a committed transaction.
    ///
    /// - Parameter matched: watched persons whose possible matches have changed.
    func follow(_ changes: WatchChanges, matched: Set<SubjectNumber>) throws(StorageError) {
        defer { if changes.hasDestroyed { PlainPerson.forgetWords() } }
        if changes.isEverything { return reset() }
        let dependents = memory.upkeep.withLock { upkeep -> Set<WatchedPerson.Key>? in
            if changes.renewsVersions || changes.hasDestroyed { upkeep.stated = [:] }
            return upkeep.starts == nil ? nil : upkeep.dependents.dependents(of: changes.inputs)
        }
        guard let dependents else { return }
        if changes.renewsVersions {
            memory.served.withLock { served in
                served.list.setVersions(to: Self.nextVersion())
                served.changed = nil
            }
        }
        try reread(dependents.union(matched.map { .person($0) }), adding: changes.searches)
    }

    /// Replaces these persons by the present persons of their searches, and of further scopes. Checks see all changes
    /// at once. After an error the list lacks these persons, and counts as not loaded until the load has read them.
    func reread(_ keys: Set<WatchedPerson.Key>, adding new: Set<AccountScope> = []) throws(StorageError) {
        let stale = memory.served.withLock { served in keys.compactMap { served.list[$0] } }
        let scopes = Array(new.union(stale.flatMap(\.notices).map(\.scope)))
        guard !scopes.isEmpty else { return }
        do {
            replace(stale.map(\.key), by: try entries(of: searches(in: scopes)))
        } catch {
            memory.served.withLock { $0.isLoaded = false }
            memory.upkeep.withLock { $0.pending += scopes }
            replace(stale.map(\.key), by: [])
            throw error
        }
    }

    /// Lists the next open searches, or reads some of the listed ones. Returns false once the list is loaded.
    func loadMore() throws(StorageError) -> Bool {
        let next = memory.upkeep.withLock { Array($0.pending.suffix(Self.step)) }
        guard !next.isEmpty else { return try listMore() }
        let searches = try searches(in: next)
        // The applier keeps the persons current who are loaded already.
        let missing = memory.served.withLock { served in
            searches.filter { search in
                served.list[search.key]?.notices.contains { $0.scope == search.account.scope } != true
            }
        }
        replace([], by: try entries(of: missing))
        memory.upkeep.withLock { $0.pending.removeLast(next.count) }
        return true
    }

    private func listMore() throws(StorageError) -> Bool {
        let registers = store.law.holding.searchTypes.map { AccountScope(type: $0, key: "") }
        var starts = memory.upkeep.withLock { $0.starts } ?? registers
        // This throws until the store has persons, also if no register is left.
        let found = try store.file.read { connection in
            let reading = try WatchReading(store, connection)
            return try starts.popLast().map { try reading.scopes(from: $0, limit: Self.step) }
        }
        if let next = found?.next { starts.append(next) }
        memory.upkeep.withLock { ($0.starts, $0.pending) = (starts, found?.open ?? []) }
        if found == nil { memory.served.withLock { $0.isLoaded = true } }
        return found != nil
    }

    private func searches(in scopes: [AccountScope]) throws(StorageError) -> [WatchReading.Search] {
        try store.file.read { try scopes.flatMap(WatchReading(store, $0).searches) }
    }

    /// Reads each person of these searches once, on all idle processors.
    private func entries(of searches: [WatchReading.Search]) throws(StorageError) -> [WatchEntry] {
        var seen: Set<WatchedPerson.Key> = []
        let distinct = searches.filter { seen.insert($0.key).inserted }
        let (store, version, stated) = (store, Self.nextVersion(), memory.upkeep.withLock { $0.stated })
        let chunks = stride(from: 0, to: distinct.count, by: Self.chunk).map { distinct[$0...].prefix(Self.chunk) }
        let entries = try chunks.concurrentMap { chunk throws(StorageError) in
            try store.file.read { connection in
                let reading = try WatchReading(store, connection)
                return try chunk.map { try reading.entry(of: $0, version: version, known: stated[$0.key] ?? [:]) }
            }
        }
        return entries.flatMap(\.self)
    }

    private func replace(_ stale: [WatchedPerson.Key], by entries: [WatchEntry]) {
        let gone = Set(stale).subtracting(entries.map(\.person.key))
        memory.served.withLock { served in
            for key in gone { served.set(nil, for: key) }
            for entry in entries { served.set(entry, for: entry.person.key) }
        }
        memory.upkeep.withLock { upkeep in
            for key in gone {
                upkeep.dependents.remove(key)
                upkeep.stated[key] = nil
            }
            for entry in entries {
                upkeep.dependents.set(entry.inputs, of: entry.person.key)
                upkeep.stated[entry.person.key] = entry.stated
            }
        }
    }
}
