package import CentreState
package import NodeBase

/// Input for the plan of a recovery.
package struct RecoveryOptions: Sendable {
    /// Directories on this machine, of stopped nodes of the centre and of territories.
    package var directories: [String]
    /// Summaries of nodes on other machines.
    package var summaries: [StoppedNodeSummary]
    /// Name or number of the node to continue from, even if another node has more entries. Nil: the node with the
    /// newest log.
    package var going: String?
    package var secretFile: String?
    /// True if the answer must list every lost entry, without a limit.
    package var isWhole: Bool
    /// Index of an entry of the Raft log that no voter can apply; nil to keep all entries.
    package var leftOut: UInt64?

    package init(
        directories: [String], summaries: [StoppedNodeSummary], going: String?, secretFile: String?, isWhole: Bool
    ) {
        self.directories = directories
        self.summaries = summaries
        self.going = going
        self.secretFile = secretFile
        self.isWhole = isWhole
    }
}

/// Plan of a recovery with the data that it is based on.
package struct RecoveryAnswer: Codable, Sendable, Equatable {
    /// Nil if only territories were examined: a plan needs a node of the centre.
    package var plan: RecoveryPlan?
    /// Summary of each examined node. Can be carried to the machine of another node.
    package var remains: [StoppedNodeSummary]

    package init(plan: RecoveryPlan? = nil, remains: [StoppedNodeSummary]) {
        self.plan = plan
        self.remains = remains
    }

    /// Returns the plan, or throws if no node of the centre was examined.
    package func requiredPlan() throws(NodeError) -> RecoveryPlan {
        guard let plan else { throw .noRemains }
        return plan
    }
}

/// Prepared recovery of one node, `recovery.json` in its directory. The first step of the command writes the file, the
/// second step carries it out.
package struct RecoveryOrder: Codable, Sendable, Equatable {
    package var cluster: String
    package var name: String
    /// Number of the node before the recovery.
    package var formerNumber: UInt32
    package var number: UInt32
    package var generation: UInt32
    /// Term of the entries that the recovery appends.
    package var term: UInt64
    /// End of the log and applied index at the first step. The second step refuses a store that has changed since.
    package var last: UInt64
    package var lastTerm: UInt64
    package var applied: UInt64
    package var officer: String
    package var sentence: String
    /// Path of the backup made before the change; empty if there is none.
    package var copy: String
    /// True once the second step has started. The node does not start until that step is complete.
    package var isBegun: Bool
    /// Entry that the recovery replaces with an audit log entry; nil if all entries stay.
    package var leftOut: SkippedRaftEntry?

    package var leftOutText: String? { leftOut.map { "entry \($0.index) (\($0.what))" } }

    package init(
        cluster: String, name: String, formerNumber: UInt32, number: UInt32, generation: UInt32, term: UInt64,
        last: UInt64, lastTerm: UInt64, applied: UInt64, officer: String, sentence: String, copy: String, isBegun: Bool
    ) {
        self.cluster = cluster
        self.name = name
        self.formerNumber = formerNumber
        self.number = number
        self.generation = generation
        self.term = term
        self.last = last
        self.lastTerm = lastTerm
        self.applied = applied
        self.officer = officer
        self.sentence = sentence
        self.copy = copy
        self.isBegun = isBegun
    }
}
