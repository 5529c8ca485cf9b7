/// Summary of the stored Raft log, updated with every write. The store can return the `StoredState` for a new replica
/// at any time without reading an entry.
package struct StoredLog: Hashable, Sendable {
    package var hardState: HardState
    private var log: RaftLog
    private var memberships: MembershipHistory

    package init(_ stored: StoredState) {
        hardState = stored.hardState
        log = RaftLog(base: stored.base.mark, last: stored.last, runs: stored.terms)
        memberships = MembershipHistory(base: stored.base, later: stored.memberships)
    }

    package var base: LogIndex { log.base.index }
    package var last: LogIndex { log.last }

    /// Returns the position of the base or of a later entry; nil for any other index.
    package func mark(at index: LogIndex) -> LogPosition? { log.mark(at: index) }

    /// Appends the next entry, with the membership that it contains, if any.
    package mutating func append(_ mark: LogPosition, membership: Membership? = nil) {
        log.append(mark)
        if let membership { memberships.append(membership, at: mark.index) }
    }

    /// Removes the entries from `index` on.
    package mutating func truncate(from index: LogIndex) {
        log.truncate(from: index)
        memberships.truncate(from: index)
    }

    /// Removes the entries up to `index`, which becomes the base.
    package mutating func compact(through index: LogIndex) {
        log.compact(through: index)
        memberships.compact(through: index)
    }

    package func stored(applied: LogIndex) -> StoredState {
        StoredState(
            hardState: hardState,
            base: SnapshotHead(mark: log.base, membership: memberships.membership(at: log.base.index)), last: log.last,
            terms: log.runs, memberships: memberships.later, applied: applied)
    }
}
