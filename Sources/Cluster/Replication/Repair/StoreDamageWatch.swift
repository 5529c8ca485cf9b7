package import CentreState
import Consensus
package import Logging
package import NodeBase
package import Storage
import Synchronization

/// Detects damage of a member's store, at the start and afterwards, and orders the repair (`StoreFetch`).
///
/// A sole voter orders none: no other store is known to have its last entries. It keeps serving the sound pages.
/// Any other member does the same while it reaches no member with a sound store.
package final class StoreDamageWatch: Sendable {
    private struct State {
        var store: CentreStore?
        var finding: String?
        /// True if other members have a copy of the store.
        var hasCopies = false
        /// True while the member runs on its damaged store, because no other member can send a snapshot.
        var isPostponed = false
        /// True if the store lacks committed transactions, so that the member must not run on it.
        var hasLostCommits = false
        var isOrdered = false
    }

    /// Next steps for a member that can get no copy.
    package static let remedy = """
        Stop the node and run `esep node verify`: `--repair` fixes a damaged index. Otherwise continue from another \
        member (`esep centre recover --help`), or from a backup (`esep backup restore --help`).
        """

    private let directory: NodeDirectory
    private let configuration: NodeConfiguration
    private let logger: Logger
    private let state = Mutex(State())

    package init(_ files: OpenedFiles, logger: Logger) {
        (directory, configuration) = (files.directory, files.configuration)
        self.logger = logger
    }

    /// First damage that any user of the store has met; nil if there is none.
    package var finding: String? {
        let (known, store) = state.withLock { ($0.finding, $0.store) }
        guard known == nil, let store else { return known }
        if let damage = store.damage { note(damage) } else { note(LastBackup.load(directory).storeDamage) }
        return state.withLock { $0.finding }
    }

    private func note(_ finding: String?) { state.withLock { $0.finding = $0.finding ?? finding } }

    private func note(_ error: StorageError) {
        if case .damaged(_, let what) = error { note(what) } else { note("\(error)") }
    }

    /// Notes an error of the start, if it reports a damaged page of the store.
    package func note(failure: StorageError?) {
        guard let failure, case .damaged(let file, _) = failure else { return }
        if failure.isPageDamage, file.hasSuffix(SnapshotSources.storeName) { note(failure) }
    }

    // MARK: At the start

    /// Returns the order of an earlier run, if the repair is still due and another member can send a copy.
    package func dueRepair() throws(NodeError) -> StoreRepairOrder? {
        guard try StoreRepairOrder.due(in: directory) != nil else { return nil }
        // The last run can have ended while it installed the snapshot.
        _ = try NodeError.translated(StagedStore(directory).carryOutPlan())
        // A recovery can have made this node the only voter.
        if let log = try? StoredState(ofLogIn: directory, owner: configuration.owner), !hasCopies(in: log.membership) {
            try StoreRepairOrder.end(in: directory)
        }
        let order = try StoreRepairOrder.due(in: directory)
        guard let damage = order?.damage, damage.need == .postponed else { return order }
        // Other members must not take this store for a sound one.
        state.withLock { ($0.finding, $0.isPostponed) = (damage.finding, true) }
        return nil
    }

    /// Runs the code that opens the store, and notes the damage for which it fails.
    package func opening<Parts>(_ open: () throws(StorageError) -> Parts) throws(StorageError) -> Parts {
        do throws(StorageError) {
            return try open()
        } catch {
            note(failure: error)
            throw error
        }
    }

    /// Begins to watch the open store.
    package func attach(_ store: CentreStore, beside log: RaftStore) throws(StorageError) {
        if let finding { store.noteDamage(finding) }
        state.withLock { $0.store = store }
        let applied = try store.applied()
        let stored = log.stored(applied: applied)
        // SQLite takes a damaged frame for the end of the write-ahead log, and silently drops the later commits.
        if applied < stored.base.mark.index {
            note("it ends at entry \(applied), although it had stored entry \(stored.base.mark.index)")
            state.withLock { ($0.hasLostCommits, $0.isPostponed) = (true, false) }
        }
        follow(stored.membership)
    }

    /// Orders the repair if the store is damaged, and closes the store. Returns false if no repair is ordered.
    ///
    /// - Parameter isDamage: true if the start has failed because of damage in any file.
    package func orderRepairAfterFailedStart(isDamage: Bool) throws(StorageError) -> Bool {
        // An earlier finding does not explain another kind of failure.
        guard isDamage || !state.withLock({ $0.isPostponed }) else { return false }
        // The error of the start says more than that of a second attempt to read the log.
        guard finding != nil, let log = try? StoredState(ofLogIn: directory, owner: configuration.owner) else {
            return false
        }
        follow(log.membership)
        guard try orderRepair(.required) else { return false }
        if let store = state.withLock({ $0.store.take() }) {
            // Both files are about to be replaced, so an error loses nothing.
            try? store.index.close()
            try? store.close()
        }
        return true
    }

    // MARK: While the node runs

    /// Restarts the node for the repair as soon as there is a finding, and a member that can send a snapshot. Runs
    /// until the task is cancelled.
    package func run(_ node: CentreNode, _ peers: Peers, _ restart: CentreRestart) async throws(StorageError) {
        var appliedAtFinding: LogIndex?
        var isLogged = false
        while (try? await Task.sleep(for: .milliseconds(200))) != nil {
            guard let membership = node.published.membership else { continue }
            follow(membership)
            guard let finding else { continue }
            let first = appliedAtFinding ?? node.published.applied
            appliedAtFinding = first
            do throws(StorageError) {
                if state.withLock({ $0.hasLostCommits }) {
                    try orderRepair(.required)
                } else if SnapshotSources(membership: membership, first: first).isConnected(to: peers) {
                    try orderRepair(.preferred)
                } else {
                    try postpone(finding)
                }
            } catch {
                // A snapshot would not fit either. The next round tries again.
                guard case .full = error else { throw error }
                state.withLock { $0.isPostponed = !$0.hasLostCommits }
            }
            if state.withLock({ $0.isOrdered }) {
                restart.reopen()
            } else if !isLogged, let warning {
                isLogged = true
                logger.error("\(warning)")
            }
        }
    }

    /// Warning of a member that keeps its damaged store; nil for any other.
    package var warning: String? {
        let (hasCopies, isPostponed) = state.withLock { ($0.hasCopies, $0.isPostponed) }
        guard !hasCopies || isPostponed, finding != nil else { return nil }
        let fact =
            hasCopies
            ? "repairs its damaged store as soon as it has disk space and reaches a member with a sound one"
            : "is the only voter, so it cannot repair its damaged store"
        return "\(configuration.name) \(fact). Requests that need the damaged part fail. \(Self.remedy)"
    }

    /// Orders the repair after the running node has failed. Returns true if it is ordered.
    package func orderRepairAfterFailure() throws(StorageError) -> Bool {
        // Before the repair is postponed, any finding stops the applier, even one in a page that it does not need.
        try orderRepair(state.withLock { $0.isPostponed || $0.hasLostCommits } ? .required : .preferred)
    }

    /// Orders the repair if the store is damaged and other members have a copy. Returns true if it is ordered.
    @discardableResult
    private func orderRepair(_ need: StoreRepairOrder.Need) throws(StorageError) -> Bool {
        if state.withLock({ $0.isOrdered }) { return true }
        guard let finding, state.withLock({ $0.hasCopies }) else { return false }
        try StoreRepairOrder.give(in: directory, finding: finding, need: need)
        state.withLock { $0.isOrdered = true }
        logger.error("\(directory.store) is damaged: \(finding). The node stops using it, and fetches a Raft snapshot")
        return true
    }

    /// Records the finding for later runs, and lets the applier continue on the sound pages.
    private func postpone(_ finding: String) throws(StorageError) {
        guard state.withLock({ $0.hasCopies && !$0.isPostponed && !$0.isOrdered }) else { return }
        try StoreRepairOrder.give(in: directory, finding: finding, need: .postponed)
        state.withLock { state in
            state.isPostponed = true
            state.store?.stopApplyingAtDamage(false)
        }
    }

    private func hasCopies(in membership: Membership) -> Bool {
        let own = ReplicaID(UInt64(configuration.author))
        return membership.isMember(own) && !membership.isSoleVoter(own)
    }

    private func follow(_ membership: Membership) {
        let hasCopies = hasCopies(in: membership)
        state.withLock { state in
            state.hasCopies = hasCopies
            state.store?.stopApplyingAtDamage(hasCopies && !state.isPostponed)
        }
    }
}

extension StoredState {
    /// Reads the Raft log without a store, and changes nothing. Throws if the log may lack an acknowledged entry or a
    /// vote, because a snapshot would hide that loss.
    init(ofLogIn directory: NodeDirectory, owner: FileOwner) throws(StorageError) {
        let log = try RaftStore(folder: directory.raftLog, owner: owner, applied: nil, use: .readOnly)
        if let damage = log.damage { throw .damagedLog(folder: directory.raftLog, what: "\(damage)") }
        self = log.stored(applied: 0)
    }
}
