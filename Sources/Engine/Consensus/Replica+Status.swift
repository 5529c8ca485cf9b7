/// Queries by the host. They change nothing.
extension Replica {
    package var commitIndex: LogIndex { commit }

    package var lastMark: LogPosition { log.lastMark }

    package var baseMark: LogPosition { log.base }

    /// True if the log, or its base, has this index with this term.
    package func holds(_ mark: LogPosition) -> Bool { log.holds(mark) }

    /// Returns the term of an entry from the base on; nil for other indices.
    package func term(at index: LogIndex) -> Term? { log.term(at: index) }

    /// Last index that is durable here.
    package var stableIndex: LogIndex { stable }

    package var releasedForApplyIndex: LogIndex { releasedForApply }

    /// Vote in the current term.
    package var currentVote: ReplicaID? { vote }

    /// Returns the head for a snapshot at this applied index. Nil if the log does not know the term of the index.
    package func snapshotHead(at index: LogIndex) -> SnapshotHead? {
        guard index <= commit, let mark = log.mark(at: index) else { return nil }
        return SnapshotHead(mark: mark, membership: memberships.membership(at: index))
    }

    /// Newest committed membership. A member that it retires can never return.
    package var committedMembership: Membership { memberships.membership(at: commit) }

    /// The leader's state for each other member, in ascending order; empty at a follower.
    package var followers: [Progress] { leading?.followers ?? [] }

    /// Target of a transfer in progress.
    package var transferTarget: ReplicaID? { leading?.transfer?.target }

    /// Returns the last index that can be removed from the log: it is released for applying, and every recently active
    /// follower has it. At most `entriesMax` entries are kept for followers.
    package func compactionPoint(entriesMax: Int) -> LogIndex {
        let floor = LogIndex(
            releasedForApply.number > UInt64(entriesMax) ? releasedForApply.number - UInt64(entriesMax) : 0)
        var slowest = releasedForApply
        for follower in followers where follower.isRecentlyActive {
            slowest = min(slowest, follower.match)
        }
        return max(floor, slowest)
    }

    /// Returns a sentence about a broken invariant of the state; nil if all hold. They must hold after every step.
    package func brokenInvariant() -> String? {
        if log.base.index > commit { return "base \(log.base) above commit \(commit)" }
        if commit > log.last { return "commit \(commit) above last \(log.last)" }
        if releasedForApply > commit { return "handed out \(releasedForApply) above commit \(commit)" }
        if stable > log.last { return "stable \(stable) above last \(log.last)" }
        if (leading != nil) != (role == .leader) { return "leadership without the role, or the role without it" }
        if leading != nil, leader != id { return "a leader that follows another" }
        if log.lastMark.term > term { return "entries of term \(log.lastMark.term) above \(term)" }
        if memberships.newest.index > log.last { return "a membership beyond the log" }
        for follower in followers where follower.match > log.last || follower.match >= follower.next {
            return "progress of \(follower.id): match \(follower.match), next \(follower.next), last \(log.last)"
        }
        return nil
    }
}
