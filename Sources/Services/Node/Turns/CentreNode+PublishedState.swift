import Consensus
import Records
import Roles
import Wire

extension CentreNode {
    /// Question of a territory that only the centre answers.
    struct NationalQuestion: Sendable {
        var session: Session
        var peer: CentrePeer
        var number: UInt64
        var bytes: [UInt8]
    }

    /// State of the node that other threads read without waiting for a turn. Each turn publishes a new one.
    struct PublishedState: Sendable {
        /// Contacts with the territories since this node started.
        var contacts: [AuthorNumber: CentreContact] = [:]
        /// Positions up to which the territories' nodes have taken their downlinks, as far as this node knows.
        var downlinksTaken: [AuthorNumber: DownlinkPosition] = [:]
        /// Role and term of this replica, and the leader if known.
        var standing: Replica.RoleStatus?
        /// Term in which this node leads and has applied everything that was acknowledged before; nil otherwise.
        var openTerm: Term?
        /// True while the level of the group can rise.
        var isRising = false
        var membership: Membership?
        /// Newest committed membership. A node that it retires can never return.
        var committedMembership: Membership?
        /// Progress of the other members; empty if this node does not lead.
        var followers: [Consensus.Progress] = []
        /// Members in `followers` that have caught up with the log.
        var caughtUp: Set<ReplicaID> = []
        var last: LogIndex = 0
        var committed: LogIndex = 0
        var applied: LogIndex = 0
        var isWaitingForSpace = false
        /// Reason why this node must not lead now; nil if its clock is trusted.
        var clockFault: String?
        /// Lead of this node's clock over those of the other members, in milliseconds; nil if no other clock is known.
        var clockAhead: Int64?
        /// The highest level that each connected node supports, and that of this node.
        var supportedLevels: [ReplicaID: Level] = [:]

        func isMember(_ peer: ReplicaID) -> Bool { membership?.isMember(peer) ?? false }

        /// Returns true if this number is not a member and can never become one, as far as this node knows.
        func isRetired(_ peer: ReplicaID) -> Bool { membership?.isRetired(peer) ?? false }
    }
}

extension OwnOutcome {
    /// Code of a refusal because the disk is full.
    static let diskFull = "disk-full"
    /// Code of a refusal because the node stops.
    static let stopping = "stopping"
}

extension CentreInput {
    var isTick: Bool {
        if case .tick = self { true } else { false }
    }
}
