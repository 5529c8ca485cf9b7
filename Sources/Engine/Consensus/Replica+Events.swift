extension Replica {
    /// Event for a replica. `context` is the caller's number for a request and returns with the response.
    package enum Event: Hashable, Sendable {
        /// A tick of time has passed.
        case tick
        /// The randomised election timeout. Answers `Effect.drawElectionTicks`.
        case electionTicks(Int)
        case received(RaftMessage)
        /// This write and all earlier ones are durable.
        case stored(WriteToken)
        /// Append these payloads, in this order. `proposed` or `refused` answers.
        case propose(context: UInt64, payloads: [[UInt8]])
        /// Change the members of the group, all steps as one change. `proposed` or `refused` answers. The change
        /// is refused unless the membership `plannedOn` is still in force. `proposal` shares the change's entry.
        case change(context: UInt64, steps: [MembershipStep], plannedOn: Membership? = nil, proposal: [UInt8] = [])
        /// Transfer leadership, by default to the voter with the longest log. `refused` answers a refusal; `became`
        /// shows a success. `plannedOn` is checked as for a change.
        case transfer(context: UInt64, to: ReplicaID?, plannedOn: Membership? = nil)
        /// A linearizable read (§6.4). `readReady` or `refused` answers.
        case read(context: UInt64)
        /// Consecutive entries from the requested index on. There is at least one, unless the log no longer has them.
        /// Answers `Effect.load`.
        case loaded(to: ReplicaID, entries: [RaftEntry])
        /// A snapshot is ready for a follower, as of an applied index. Answers `Effect.snapshotNeeded`.
        case snapshotReady(to: ReplicaID, SnapshotHead)
        /// The snapshot could not be made or sent.
        case snapshotFailed(to: ReplicaID)
        /// The connection to this member is lost, and messages in flight may be lost, too.
        case unreachable(ReplicaID)
        /// Bytes are arriving from this member. At a follower, they must belong to a partly received message.
        case reachable(ReplicaID)
        /// Remove the log up to this index. Entries up to there must be released by `apply` and applied.
        case compact(through: LogIndex)
        /// Start an election now, with the pre-vote.
        case campaign
        /// Allows or forbids this member to lead, for example because its clock is wrong. The member still votes and
        /// stores the log.
        case mayLead(Bool)
    }

    /// Work for the host. The effects of one `step` have these rules, in this order:
    ///
    /// 1. Every `send` can go out at once, even before the writes: appends and heartbeats of a leader depend on no
    ///    write. A message that depends on one (a vote, an acknowledgement, a request for a vote) becomes an effect
    ///    only after `Event.stored` has reported that write. So the host holds no message back.
    /// 2. Each `persist` is stored in order, and one transaction can hold several. When it is durable, `Event.stored`
    ///    reports the last token. If it cannot be stored, the process exits without a retry.
    /// 3. Each `apply` is executed in order, after the writes before it, in one transaction with the applied index.
    ///    That transaction needs no sync.
    /// 4. The other effects have no order.
    package enum Effect: Hashable, Sendable {
        case persist(LogWrite)
        case send(RaftMessage)
        case apply(CommittedRange)
        /// The payloads are in the leader's log from `first` on. They are committed if, and only if, `apply` later
        /// delivers the same index with the same term.
        case proposed(context: UInt64, first: LogPosition, count: Int)
        case refused(context: UInt64, Refusal)
        /// The read can be answered from a state that has applied at least `index`.
        case readReady(context: UInt64, index: LogIndex)
        /// Pick a uniformly random number from the range. `Event.electionTicks` returns it.
        case drawElectionTicks(ClosedRange<Int>)
        /// Read entries that memory no longer holds, for a follower. `Event.loaded` returns them.
        case load(Load)
        /// This follower needs entries that the log no longer holds. `snapshotReady` or `snapshotFailed` answers.
        case snapshotNeeded(to: ReplicaID)
        /// The role, the term or the known leader has changed.
        case became(RoleStatus)
        /// The membership in force has changed by an append, a truncation or a snapshot. Keep connections to these
        /// members.
        case membership(Membership)
        /// A message was refused and changed nothing. Count it, and log it at most once a minute for each member.
        case dropped(from: ReplicaID, MessageFault)
        /// The node's own data are damaged, and the replica has stopped permanently. Replace the member.
        case damaged(Damage)
    }

    /// Entries to apply, `first` through `last`. Each is released once per process run.
    package struct CommittedRange: Hashable, Sendable {
        package var first: LogIndex
        package var last: LogIndex
        /// The entries, if memory still holds all of them. Otherwise empty, and the host reads its log.
        package var entries: [RaftEntry]

        package init(first: LogIndex, last: LogIndex, entries: [RaftEntry]) {
            self.first = first
            self.last = last
            self.entries = entries
        }
    }

    package struct Load: Hashable, Sendable {
        package var to: ReplicaID
        package var first: LogIndex
        package var last: LogIndex
        /// Limit for the sum of `RaftEntry.cost`. A single entry may exceed it.
        package var costLimit: Int
    }

    package enum Refusal: Hashable, Sendable {
        /// Send the request to this leader, if one is known.
        case notLeader(leader: ReplicaID?)
        /// Leadership is being transferred. Try again soon.
        case transferring(to: ReplicaID)
        /// Too many bytes are uncommitted. Try again after a commit.
        case busy
        /// A payload exceeds `ReplicaLimits.payloadBytes`, or there is none.
        case wrongSize
        /// The leader has not yet committed an entry of its own term (§4.1, the correction of 2015).
        case notEstablished
        /// Another change of membership is in progress.
        case changeInFlight
        /// The membership on which the request was planned is no longer in force.
        case outdatedPlan
        case badChange(MembershipFault)
        /// The target of a transfer is not a voter, or is this leader.
        case badTarget
    }

    /// Reason why a message was refused.
    package enum MessageFault: Hashable, Sendable {
        case notForMe
        /// The term is too far ahead to result from elections.
        case impossibleTerm
        /// The entries have gaps, falling terms or terms above the sender's, or an acknowledgement exceeds the leader's
        /// last entry.
        case impossibleEntries
        /// The entries would replace committed ones, so the sender belongs to another history.
        case contradictsCommitted
        /// A second member claims to lead a term whose leader is known.
        case secondLeader
        /// The group has retired the sender's number.
        case retiredSender
    }

    /// Loss or damage of this node's own data.
    package enum Damage: Hashable, Sendable, Error {
        /// The log ends before an entry that this node has acknowledged.
        case logShorterThanTold(last: LogIndex, acknowledged: LogIndex)
        /// The log has another entry in place of one that this node has acknowledged.
        case logNotAsTold(at: LogPosition)
        /// The stored state is inconsistent, for the given reason.
        case inconsistent(String)
    }

    /// Role, term and leader of a replica.
    package struct RoleStatus: Hashable, Sendable {
        package enum Role: Hashable, Sendable { case follower, preCandidate, candidate, leader, damaged }

        package var role: Role
        package var term: Term
        package var leader: ReplicaID?

        package init(role: Role, term: Term, leader: ReplicaID?) {
            self.role = role
            self.term = term
            self.leader = leader
        }
    }
}

/// Atomic write to the Raft log. Its parts are executed in the order of the fields.
package struct LogWrite: Hashable, Sendable {
    package var token: WriteToken
    /// Replace the whole log by the staged snapshot, whose `mark` becomes the base. The host does that with a plan that
    /// survives a crash.
    package var install: SnapshotHead?
    /// Remove all entries from this index on.
    package var truncateFrom: LogIndex?
    /// Append these consecutive entries after the remaining ones.
    package var entries: [RaftEntry]
    /// Replace the stored hard state.
    package var hardState: HardState
    /// Remove all entries up to the mark. The mark and the membership there become the base.
    package var compact: SnapshotHead?
}

/// State that must survive a crash in addition to the entries.
package struct HardState: Hashable, Sendable {
    package var term: Term
    package var vote: ReplicaID?
    /// Last index of the log as of the same write. If the log ends earlier at a start, it has lost entries.
    package var last: LogIndex

    package init(term: Term, vote: ReplicaID?, last: LogIndex) {
        self.term = term
        self.vote = vote
        self.last = last
    }

    package static let zero = HardState(term: 0, vote: nil, last: 0)
}
