/// Message between two replicas. The host has checked `from` against the connection's certificate, and that both ends
/// belong to one cluster. The replica checks everything else.
package struct RaftMessage: Hashable, Sendable {
    package var from: ReplicaID
    package var to: ReplicaID
    /// Term of the sender when it sent the message.
    package var term: Term
    package var body: Body

    package init(from: ReplicaID, to: ReplicaID, term: Term, body: Body) {
        self.from = from
        self.to = to
        self.term = term
        self.body = body
    }

    package enum Body: Hashable, Sendable {
        /// Request for a pre-vote in the term after the sender's (thesis §9.6). It changes nothing at either end.
        case requestPreVote(last: LogPosition)
        /// Answer to `requestPreVote`. The message's term is the requested one if `granted`, otherwise the sender's
        /// own.
        case preVote(granted: Bool)
        /// Request for a vote in the sender's term (thesis §3.4). With `transfer`, the leader itself has caused the
        /// election (thesis §3.10), so voters can grant it even while the leader is active.
        case requestVote(last: LogPosition, transfer: Bool)
        case vote(granted: Bool)
        case append(Append)
        /// The sender durably stores the leader's log up to this index.
        case appended(match: LogIndex)
        /// The sender's log does not have the entry before the appended ones, whose index is `at`. `hint` is its last
        /// entry that the leader may have, too.
        case appendRefused(at: LogIndex, hint: LogPosition)
        case heartbeat(Heartbeat)
        case heartbeatResponse(round: UInt64)
        /// Tells an old leader that a higher term exists. The leader then steps down.
        case staleTerm
        /// Head of a snapshot. Its data travel separately. The host delivers this message when they are complete and
        /// verified.
        case snapshot(SnapshotHead)
        /// Request to become a candidate at once (thesis §3.10).
        case timeoutNow
    }

    /// Consecutive entries after `previous`; none in a probe without entries (thesis §3.5).
    package struct Append: Hashable, Sendable {
        package var previous: LogPosition
        package var entries: [RaftEntry]
        /// The leader's commit index. The follower commits no further than the last entry that this message matches.
        package var commit: LogIndex
        /// Last index that the receiver has acknowledged to this leader. If its log ends before, it has lost data.
        package var acknowledged: LogIndex

        package init(previous: LogPosition, entries: [RaftEntry], commit: LogIndex, acknowledged: LogIndex) {
            self.previous = previous
            self.entries = entries
            self.commit = commit
            self.acknowledged = acknowledged
        }
    }

    package struct Heartbeat: Hashable, Sendable {
        /// The leader's commit index, limited to entries that the receiver has acknowledged.
        package var commit: LogIndex
        package var acknowledged: LogIndex
        /// The leader's round of reads (thesis §6.4). It only rises within a term, so a late response proves nothing
        /// new.
        package var round: UInt64

        package init(commit: LogIndex, acknowledged: LogIndex, round: UInt64) {
            self.commit = commit
            self.acknowledged = acknowledged
            self.round = round
        }
    }
}

/// Head of a snapshot: the last entry that the snapshot contains, and the membership there.
package struct SnapshotHead: Hashable, Sendable {
    package var mark: LogPosition
    package var membership: Membership

    package init(mark: LogPosition, membership: Membership) {
        self.mark = mark
        self.membership = membership
    }
}
