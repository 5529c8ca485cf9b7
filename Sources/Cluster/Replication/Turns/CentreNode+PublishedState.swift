package import Consensus
package import Records
package import Roles
package import Wire

extension CentreNode {
    /// National query that a territory has sent to the centre.
    package struct NationalQuestion: Sendable {
        package var session: Session
        package var peer: CentrePeer
        package var number: UInt64
        package var bytes: [UInt8]
    }

    /// State of the node that other threads read without waiting for a turn. Each turn publishes a new one.
    package struct PublishedState: Sendable {
        /// Contacts with the territories since this node started.
        package var contacts: [AuthorNumber: CentreContact] = [:]
        /// Logs of absent seats that other nodes deliver; empty if this node does not lead.
        package var deliveries: [AuthorNumber: CopyDelivery] = [:]
        /// Positions up to which the territories' nodes have received their downlinks, as far as this node knows.
        package var downlinksTaken: [AuthorNumber: DownlinkPosition] = [:]
        /// Role and term of this replica, and the leader if known.
        package var standing: Replica.RoleStatus?
        /// Term in which this node leads and has applied everything that was acknowledged before; nil otherwise.
        package var openTerm: Term?
        package var isDraining = false
        /// Last index of the log; nil unless this node leads and drains.
        package var drainedIndex: LogIndex?
        package var membership: Membership?
        /// Newest committed membership. A node that it retires can never return.
        var committedMembership: Membership?
        /// Progress of the other members; empty if this node does not lead.
        package var followers: [Consensus.Progress] = []
        /// Members in `followers` that have caught up with the log.
        package var caughtUp: Set<ReplicaID> = []
        package var last: LogIndex = 0
        package var committed: LogIndex = 0
        package var applied: LogIndex = 0
        var isLagging = false
        package var applier = ApplierReport()
        var needsApplierReports = false
        package var isWaitingForSpace = false
        /// Reason why this node must not lead now; nil if its clock is trusted.
        package var clockFault: String?
        /// Obstacles to leading, of this node and of the connected ones.
        package var leadObstacles: [ReplicaID: LeadershipObstacle] = [:]
        /// Milliseconds by which this node's clock is ahead of the other members'; nil if no other clock is known.
        package var clockAhead: Int64?
        package var upgrade = UpgradeState.current
        /// States of the connected nodes, as far as the event loop knows them.
        var peerUpgrades: [ReplicaID: UpgradeState] = [:]
        /// Voters that keep this pending member from campaigning: absent ones, and those that were migrated later.
        package var awaitedVoters: [ReplicaID] = []

        /// True from the first entry of a membership change until its last entry is committed.
        package var isChangingMembers: Bool { membership?.isJoint == true || membership != committedMembership }

        package func isMember(_ peer: ReplicaID) -> Bool { membership?.isMember(peer) ?? false }

        /// Returns true if this number is not a member and can never become one, as far as this node knows.
        func isRetired(_ peer: ReplicaID) -> Bool { membership?.isRetired(peer) ?? false }
    }
}

extension OwnOutcome {
    /// Code of a refusal because the disk is full.
    package static let diskFull = "disk-full"
    /// Code of a refusal because the node stops.
    static let stopping = "stopping"
}

extension CentreInput {
    var isTick: Bool {
        if case .tick = self { true } else { false }
    }
}
