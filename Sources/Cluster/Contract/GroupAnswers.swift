/// Element of `GET /v1/members`.
package struct GroupMemberAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("GroupMember", Self.self)

    package var name: String
    package var number: UInt64
    /// Address in the form HOST:PORT.
    package var address: String
    /// `voter`, `learner`, `leaving` (until a change ends), `joined` (not added yet) or `removed`.
    package var role: String
    /// `leader`, `follower`, `candidate` or `unreachable`, as this node sees the member.
    package var state: String
    /// The last applied index of the Raft log, by the member's last report.
    package var applied: UInt64
    /// Entries of the leader that the member lacks; nil if this node does not lead.
    package var behind: UInt64?
    /// Nil if the member is not connected.
    @OptionalMember package var upgrade: UpgradeStage?
    /// Fault of the member and the remedy; absent if there is none.
    @OptionalMember package var trouble: String?
    /// Disk, version, certificate and backup; absent if they are unknown, because the member is not connected.
    @OptionalMember package var report: NodeReportAnswer?

    package init(
        name: String, number: UInt64, address: String, role: String, state: String, applied: UInt64, behind: UInt64?,
        upgrade: UpgradeStage? = nil, trouble: String? = nil
    ) {
        self.upgrade = upgrade
        self.trouble = trouble
        self.name = name
        self.number = number
        self.address = address
        self.role = role
        self.state = state
        self.applied = applied
        self.behind = behind
    }
}

/// `POST /v1/members`.
package struct MemberChangeRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("MemberChangeRequest", Self.self)

    package enum Verb: String, MemberValue, CaseIterable {
        /// Joined nodes become learners.
        case add
        /// Learners become voters, all in one joint change.
        case promote
        /// Voters become learners.
        case demote
        /// Members and joined nodes leave the group. Their numbers are never used again.
        case remove
        /// The first node leaves and the second becomes a voter, in one joint change.
        case replace
        /// The group does not change. A recovered centre no longer waits for territories that have not reported.
        case goOn = "go-on"
        /// The cluster gets a new authority. The named nodes leave the group, or get no new certificate.
        case rekey
    }

    /// Sentence that an operator types to force a change that can stop the group.
    package static let sentence = "I know that the centre may stop and entries may be lost"

    package var verb: Verb
    package var nodes: [String]
    @DefaultedMember package var isDryRun: Bool
    @DefaultedMember package var force: String

    package init(verb: Verb, nodes: [String], isDryRun: Bool, force: String) {
        self.verb = verb
        self.nodes = nodes
        self.isDryRun = isDryRun
        self.force = force
    }
}

/// The group before or after a change.
package struct GroupAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Group", Self.self)

    package var voters: [String]
    package var learners: [String]
    /// Number of voters that must agree.
    package var quorum: UInt64
    /// Number of connected voters that can still fail while the group continues.
    package var tolerated: UInt64
    /// Number of voters that are connected now, with this node.
    package var live: UInt64

    private enum CodingKeys: String, CodingKey {
        case voters, learners, quorum, tolerated = "failures_tolerated", live
    }

    package init(voters: [String], learners: [String], quorum: UInt64, tolerated: UInt64, live: UInt64) {
        self.voters = voters
        self.learners = learners
        self.quorum = quorum
        self.tolerated = tolerated
        self.live = live
    }
}

/// Result of a change of the group, or of its dry run.
package struct MemberChangeAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("MemberChange", Self.self)

    package var before: GroupAnswer
    package var after: GroupAnswer
    package var isDone: Bool
    /// The reason for a refusal; empty if there is none.
    package var warning: String
    /// False after a dry run, and if the group was already as requested.
    package var isChanged: Bool

    package init(before: GroupAnswer, after: GroupAnswer, isDone: Bool, warning: String) {
        isChanged = isDone
        self.before = before
        self.after = after
        self.isDone = isDone
        self.warning = warning
    }

    package mutating func finish(isChanged: Bool = true) { (isDone, self.isChanged) = (true, isChanged) }
}

/// `POST /v1/members/transfer`: transfers the lead to `node`, or if it is nil to the voter with the most entries.
package struct TransferRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("TransferRequest", Self.self)

    package var node: String?
    @DefaultedMember package var isDryRun: Bool

    package init(node: String?, isDryRun: Bool) {
        self.node = node
        self.isDryRun = isDryRun
    }
}

package struct TransferAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Transfer", Self.self)

    /// The next leader.
    package var leader: String
    /// The leader before the transfer.
    package var before: String
    /// Voters that must agree, and connected voters that can still fail; a transfer does not change them.
    package var quorum: UInt64
    package var tolerated: UInt64
    package var isDone: Bool
    /// Duration of the transfer, measured at the old leader; 0 for a dry run.
    package var milliseconds: UInt64
    /// False after a dry run, and if the node was the leader already.
    @DefaultedMember package var isChanged: Bool

    package init(
        leader: String, before: String, quorum: UInt64, tolerated: UInt64, isDone: Bool = false,
        milliseconds: UInt64 = 0
    ) {
        self.milliseconds = milliseconds
        self.leader = leader
        self.before = before
        self.quorum = quorum
        self.tolerated = tolerated
        self.isDone = isDone
        isChanged = isDone
    }
}

/// `GET /v1/check`.
package struct ClusterCheckAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("ClusterCheck", Self.self)

    package struct Verdict: PlainAnswer {
        package var node: String
        package var isSafe: Bool
        package var why: String
        /// Major version of the member's program; nil if it is not known.
        @OptionalMember package var highestLevel: UInt64?
        /// Nil if the member is not connected.
        @OptionalMember package var upgrade: UpgradeStage?

        private enum CodingKeys: String, CodingKey {
            case node, isSafe = "restart_is_safe", why, highestLevel, upgrade
        }

        package init(node: String, isSafe: Bool, why: String, highestLevel: UInt64? = nil) {
            self.node = node
            self.isSafe = isSafe
            self.why = why
            self.highestLevel = highestLevel
        }
    }

    package var leader: String
    package var quorum: UInt64
    /// Number of connected voters that can still fail while the group continues.
    package var tolerated: UInt64
    package var live: UInt64
    package var verdicts: [Verdict]
    /// Major version of the group.
    @OptionalMember package var level: UInt64?
    /// Reason why the centre refuses national requests although it has a leader. It is critical.
    @OptionalMember package var outage: String?
    /// Sentences that name the members that are disconnected or have failed.
    @OptionalMember package var failures: [String] = []
    /// Sentences that name the logs that the centre refuses. They are critical, but make no restart unsafe.
    @OptionalMember package var refusedLogs: [String] = []
    /// Sentences that name the territories' nodes with a damaged file. They are critical, but make no restart unsafe.
    @OptionalMember package var damagedNodes: [String] = []
    /// Sentences about work that the operators should do soon.
    @OptionalMember package var warnings: [String] = []
    /// Sentence with the number of territories whose cards do not arrive; absent if all arrive.
    @OptionalMember package var arrivals: String?
    /// Sentences about settings that still allow what they could refuse.
    @OptionalMember package var lenientSettings: [String] = []

    private enum CodingKeys: String, CodingKey {
        case leader, quorum, tolerated = "failures_tolerated", live, verdicts = "nodes", level, warnings, arrivals
        case failures, lenientSettings, refusedLogs, damagedNodes, outage
    }

    /// Critical problems, the worst first.
    package var critical: [String] { [outage].compactMap(\.self) + refusedLogs + damagedNodes }

    /// Warnings that `critical` does not repeat.
    package var otherWarnings: [String] { warnings.filter { $0 != outage } }

    package init(
        leader: String, quorum: UInt64, tolerated: UInt64, live: UInt64, verdicts: [Verdict], level: UInt64? = nil
    ) {
        self.level = level
        self.leader = leader
        self.quorum = quorum
        self.tolerated = tolerated
        self.live = live
        self.verdicts = verdicts
    }
}
