/// Stored state of the Raft log at startup. No payload is needed: terms come as runs, and memberships as the few
/// entries that contain one.
package struct StoredState: Hashable, Sendable {
    package var hardState: HardState
    /// Last compacted or installed entry, and the membership there. `LogPosition.zero` in a new log.
    package var base: SnapshotHead
    /// Index of the last entry; equal to the base's if there is none.
    package var last: LogIndex
    /// First entry of each term after the base, in order.
    package var terms: [LogPosition]
    /// Entries after the base that contain a membership, in order.
    package var memberships: [MembershipAt]
    /// Applied index of the store. Entries up to it are committed.
    package var applied: LogIndex

    package struct MembershipAt: Hashable, Sendable {
        package var index: LogIndex
        package var membership: Membership

        package init(index: LogIndex, membership: Membership) {
            self.index = index
            self.membership = membership
        }
    }

    package init(
        hardState: HardState, base: SnapshotHead, last: LogIndex, terms: [LogPosition], memberships: [MembershipAt],
        applied: LogIndex
    ) {
        self.hardState = hardState
        self.base = base
        self.last = last
        self.terms = terms
        self.memberships = memberships
        self.applied = applied
    }

    /// Membership in force at the end of the log.
    package var membership: Membership { memberships.last?.membership ?? base.membership }

    /// Returns the state of a new group with these voters. Only for the first node, or for nodes that all start with
    /// the same list.
    package static func founding(voters: [ReplicaID]) -> StoredState {
        StoredState(
            hardState: .zero, base: SnapshotHead(mark: .zero, membership: Membership(voters: voters)), last: 0,
            terms: [], memberships: [], applied: 0)
    }

    /// State of a node that waits to be added to a group. It neither votes nor becomes a candidate until a leader has
    /// sent the membership. A node that lost its disk returns in this state, under a new number.
    package static let joining = StoredState(
        hardState: .zero, base: SnapshotHead(mark: .zero, membership: .empty), last: 0, terms: [], memberships: [],
        applied: 0)
}

extension StoredState {
    /// Checks the consistency of the stored state. The check detects a log that lost its end, or that has entries of
    /// another history.
    func check() throws(Replica.Damage) {
        guard base.mark.index <= applied, applied <= last else {
            throw .inconsistent("applied \(applied) is not between base \(base.mark) and last \(last)")
        }
        guard hardState.last <= last else {
            throw .logShorterThanTold(last: last, acknowledged: hardState.last)
        }
        var previous = base.mark
        for start in terms {
            guard start.index > previous.index, start.term >= previous.term, start.index <= last else {
                throw .inconsistent("term \(start.term) begins at \(start.index) after \(previous)")
            }
            previous = start
        }
        guard previous.term <= hardState.term else {
            throw .inconsistent("an entry of term \(previous.term) under term \(hardState.term)")
        }
        var place = base.mark.index
        for change in memberships {
            guard change.index > place, change.index <= last else {
                throw .inconsistent("a membership at \(change.index) after \(place)")
            }
            place = change.index
        }
    }
}
