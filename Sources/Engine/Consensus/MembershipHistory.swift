/// Memberships in the log. The newest is in force as soon as it is in the log. If its entry is removed, the previous
/// one is in force again (thesis §4.1).
struct MembershipHistory: Hashable, Sendable {
    /// Memberships with ascending indices. The first is the one at the log's base.
    private var places: [StoredState.MembershipAt]

    init(base: SnapshotHead, later: [StoredState.MembershipAt]) {
        places = [StoredState.MembershipAt(index: base.mark.index, membership: base.membership)] + later
    }

    var newest: StoredState.MembershipAt { places[places.count - 1] }

    /// Memberships of entries after the base.
    var later: [StoredState.MembershipAt] { Array(places.dropFirst()) }

    func membership(at index: LogIndex) -> Membership {
        (places.last { $0.index <= index } ?? places[0]).membership
    }

    mutating func append(_ membership: Membership, at index: LogIndex) {
        precondition(index > newest.index, "memberships are appended in the order of the log")
        places.append(StoredState.MembershipAt(index: index, membership: membership))
    }

    mutating func truncate(from index: LogIndex) {
        let base = places[0].index
        places.removeAll { $0.index >= index && $0.index > base }
    }

    mutating func compact(through index: LogIndex) {
        let kept = places.lastIndex { $0.index <= index } ?? 0
        places.removeFirst(kept)
    }

    mutating func reset(to head: SnapshotHead) {
        self = MembershipHistory(base: head, later: [])
    }
}
