/// Element of `GET /v1/territories` and of the centre's status: one node in use. A territory can have several.
package struct TerritoryAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Territory", Self.self)

    package var territory: String
    package var node: String
    /// `connected`, `away`, `never-seen`, `fenced` or `closed`.
    package var state: String
    package var frontier: UInt64
    /// Entries that the node has not sent yet, by its own report; nil if the node is not connected or has not reported.
    package var backlog: UInt64?
    /// Seconds since the last message; nil before the first one.
    package var lastContactSeconds: UInt64?
    @OptionalMember package var seating: SeatingAnswer?
    @OptionalMember package var cap: LineCapAnswer?
    /// Last known condition of the node; nil if it never had a line.
    @OptionalMember package var report: NodeReportAnswer?
    /// Number of the node's seat in its territory.
    @OptionalMember package var seat: UInt64?
    /// Seconds for which entries have waited on the line without one arriving; absent while they arrive.
    @OptionalMember package var stalledSeconds: UInt64?
    /// Reason why the centre refuses the node's log; absent if it does not.
    @OptionalMember package var refusal: String?
    /// True if the office is closed, and the centre waits for the node's last entries or its acknowledgement.
    @OptionalMember package var isClosing: Bool = false

    private enum CodingKeys: String, CodingKey {
        case territory, node, state, frontier, backlog, lastContactSeconds, seating, cap = "line_cap", report, seat,
            stalledSeconds, refusal, isClosing = "closing"
    }

    package init(
        territory: String, node: String, state: String, frontier: UInt64, backlog: UInt64?,
        lastContactSeconds: UInt64?, seating: SeatingAnswer? = nil, cap: LineCapAnswer? = nil,
        report: NodeReportAnswer? = nil
    ) {
        self.report = report
        self.seating = seating
        self.cap = cap
        self.territory = territory
        self.node = node
        self.state = state
        self.frontier = frontier
        self.backlog = backlog
        self.lastContactSeconds = lastContactSeconds
    }
}

package struct MemberAnswer: PlainAnswer {
    package var name: String
    /// `voter` or `learner`.
    package var role: String
    /// `leader`, `follower`, `candidate` or `unreachable`.
    package var state: String
    /// The last applied index of the Raft log.
    package var applied: UInt64
    /// Major version of the member's program; nil if it is not known.
    @OptionalMember package var highestLevel: UInt64?
    /// Nil if the member is not connected.
    @OptionalMember package var upgrade: UpgradeStage?
    /// Fault of the member and the remedy; absent if there is none.
    @OptionalMember package var trouble: String?
    /// Disk, version, certificate and backup; absent if they are unknown, because the member is not connected.
    @OptionalMember package var report: NodeReportAnswer?

    package init(
        name: String, role: String, state: String, applied: UInt64, highestLevel: UInt64? = nil,
        upgrade: UpgradeStage? = nil, trouble: String? = nil, report: NodeReportAnswer? = nil
    ) {
        self.report = report
        self.upgrade = upgrade
        self.trouble = trouble
        self.name = name
        self.role = role
        self.state = state
        self.applied = applied
        self.highestLevel = highestLevel
    }
}

/// `GET /v1/status`: state of the cluster as this node knows it. Centre and territory answer with different members.
package enum ClusterStatusAnswer: ContractValue {
    case centre(CentreStatusAnswer)
    case territory(TerritoryStatusAnswer)

    package init(json: JSONValue) throws(ContractError) {
        let isTerritory = try JSONFields(json).optionalText("territory") != nil
        self =
            isTerritory
            ? .territory(try TerritoryStatusAnswer(json: json)) : .centre(try CentreStatusAnswer(json: json))
    }

    package var json: JSONValue {
        switch self {
        case .centre(let status): status.json
        case .territory(let status): status.json
        }
    }
}

package struct CentreStatusAnswer: PlainAnswer {
    /// Name of the leader; nil while there is none.
    package var leader: String?
    package var term: UInt64
    package var members: [MemberAnswer]
    package var territories: [TerritoryAnswer]
    /// Major version of the group. It rises with the upgrade entry.
    @OptionalMember package var level: UInt64?
    /// Members to which this node has no line.
    @OptionalMember package var lineFaults: [LineFaultAnswer] = []
    /// Percentage of entries whose accounts follow the rules in force; nil if all do.
    @OptionalMember package var derivedPercent: UInt64?
    /// Unfinished passes of the derivation, in the order in which they run.
    @OptionalMember package var derivationPasses: [DerivationPassAnswer] = []
    /// Voters for which this member waits before the first election after an upgrade.
    @OptionalMember package var awaitedVoters: [String] = []
    /// True while the leader proposes nothing, after `esep centre drain`.
    @OptionalMember package var isDraining: Bool = false
    /// True until the cluster's setup has ended.
    @OptionalMember package var isInSetup: Bool = false

    package init(
        leader: String?, term: UInt64, members: [MemberAnswer], territories: [TerritoryAnswer], level: UInt64?,
        derivedPercent: UInt64? = nil
    ) {
        self.derivedPercent = derivedPercent
        self.leader = leader
        self.term = term
        self.members = members
        self.territories = territories
        self.level = level
    }
}

package struct TerritoryStatusAnswer: PlainAnswer {
    private struct Log: PlainAnswer {
        var last: UInt64
        var frontier: UInt64
        var backlog: UInt64
    }

    private struct Centre: PlainAnswer {
        var isConnected: Bool
        var address: String
    }

    package var territory: String
    private var log: Log
    private var centre: Centre
    @OptionalMember package var seating: SeatingAnswer?
    /// Major version of this territory's program.
    @OptionalMember package var level: UInt64?
    /// Addresses of the centre that give no line, while there is none.
    @OptionalMember package var lineFaults: [LineFaultAnswer] = []
    /// True until the cluster's setup has ended.
    @OptionalMember package var isInSetup: Bool = false

    package init(
        territory: String, last: UInt64, frontier: UInt64, backlog: UInt64, isConnected: Bool, centreAddress: String,
        seating: SeatingAnswer? = nil, level: UInt64? = nil
    ) {
        self.territory = territory
        log = Log(last: last, frontier: frontier, backlog: backlog)
        centre = Centre(isConnected: isConnected, address: centreAddress)
        self.seating = seating
        self.level = level
    }

    /// The last entry of the log, and the last entry that the centre has confirmed.
    package var last: UInt64 { log.last }
    package var frontier: UInt64 { log.frontier }
    package var backlog: UInt64 { log.backlog }
    package var isConnected: Bool { centre.isConnected }
    /// The addresses at which the node dials the centre.
    package var centreAddress: String { centre.address }
}

/// Member `partner` of `GET /v1/node`: the other node of the territory, which keeps a copy of this node's log.
package struct PartnerAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Partner", Self.self)

    /// Name of the partner; empty if it is not known.
    package var node: String
    /// `paired`, `catching-up` or `alone`.
    package var state: String
    /// Time since which numbers have one copy; nil while the nodes are paired.
    package var oneCopySince: String?
    /// Reason why the nodes are not paired, as a clause; empty if no fault is known.
    package var reason: String
    /// 2 if the node refuses documents while it is not paired, otherwise 1.
    package var requiredCopies: UInt64
    /// Entries of the partner's log that this node has and the centre lacks. Close the partner's seat only at 0.
    package var backlog: UInt64 = 0
    /// Time of the partner's last message; nil if there was none since this node started. This node does not know what
    /// the partner has registered later.
    package var lastContact: String?

    package init(node: String, state: String, oneCopySince: String?, reason: String, requiredCopies: UInt64) {
        self.node = node
        self.state = state
        self.oneCopySince = oneCopySince
        self.reason = reason
        self.requiredCopies = requiredCopies
    }
}

/// `GET /v1/node`: state of the node that answers.
package struct NodeStatusAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("NodeStatus", Self.self)

    package var name: String
    /// `centre` or `territory`.
    package var role: String
    package var territory: String?
    package var cluster: String
    package var version: String
    /// `serving`, `starting`, `read-only` or `stopping`.
    package var state: String
    /// The cause of the state `read-only` or `starting`; otherwise empty.
    package var reason: String
    package var uptimeSeconds: UInt64
    package var records: UInt64 = 0
    package var entries: UInt64 = 0
    /// Bytes of frames before compression and on the line, since the start of the node.
    package var lineBytesRaw: UInt64
    package var lineBytesSent: UInt64
    package var residentBytes: UInt64
    package var diskFreeBytes: UInt64
    /// Days until the node's certificate expires.
    package var certificateDays: Int64
    /// Messages and connections of other nodes that were refused since the start.
    package var refusedMessages: UInt64 = 0
    /// Values for monitoring systems.
    @OptionalMember package var health: HealthAnswer?
    @OptionalMember package var seating: SeatingAnswer?
    /// Major versions of the centre's group and of this program. A territory reports its own version in both.
    @OptionalMember package var level: UInt64?
    @OptionalMember package var highestLevel: UInt64?
    /// Nil at a territory.
    @OptionalMember package var upgrade: UpgradeStage?
    /// Percentage of entries whose accounts follow the rules in force; nil if all do, and at a territory.
    @OptionalMember package var derivedPercent: UInt64?
    /// Unfinished passes of the derivation, in the order in which they run.
    @OptionalMember package var derivationPasses: [DerivationPassAnswer] = []
    /// Sentences about work that the operators should do soon.
    @OptionalMember package var warnings: [String] = []
    /// Limit for the node's data on the line; nil at the centre.
    @OptionalMember package var cap: LineCapAnswer?
    /// Last verified backup; nil if there is none.
    @OptionalMember package var backup: LastBackupAnswer?
    /// As in `GET /v1/status`.
    @OptionalMember package var lineFaults: [LineFaultAnswer] = []
    /// Damage that the page scan, a query or the check before a backup has found; nil if there is none.
    @OptionalMember package var damage: DamageAnswer?
    /// Last complete pass of the page scan; nil if there was none.
    @OptionalMember package var pageScan: PageScanAnswer?
    /// Last rehearsed restore; nil if there was none.
    @OptionalMember package var rehearsal: RehearsalAnswer?
    /// Least number of records or entries with sealed data that this node cannot read, although no act has closed
    /// them; nil if it knows none. A warning names the first ones.
    @OptionalMember package var unreadRecords: UInt64?
    /// Disks that have a new number: 2, or 1 while the node's partner is away or behind. Absent without a partner.
    @OptionalMember package var copies: UInt64?
    @OptionalMember package var partner: PartnerAnswer?
    /// True until the cluster's setup has ended.
    @OptionalMember package var isInSetup: Bool = false

    private enum CodingKeys: String, CodingKey {
        case name, role, territory, cluster, version, state, reason, uptimeSeconds, records, entries, lineBytesRaw,
            lineBytesSent, residentBytes, diskFreeBytes, certificateDays, refusedMessages, health, seating, level,
            highestLevel, upgrade, derivedPercent, derivationPasses, warnings, cap = "line_cap", backup, lineFaults,
            damage, pageScan, rehearsal,
            unreadRecords, copies, partner, isInSetup
    }

    /// Creates the status of a node in operation. The node sets the other values afterwards.
    package init(
        name: String, role: String, territory: String?, cluster: String, version: String, uptimeSeconds: UInt64,
        lineBytesRaw: UInt64, lineBytesSent: UInt64, residentBytes: UInt64, diskFreeBytes: UInt64,
        certificateDays: Int64
    ) {
        state = "serving"
        reason = ""
        self.name = name
        self.role = role
        self.territory = territory
        self.cluster = cluster
        self.version = version
        self.uptimeSeconds = uptimeSeconds
        self.lineBytesRaw = lineBytesRaw
        self.lineBytesSent = lineBytesSent
        self.residentBytes = residentBytes
        self.diskFreeBytes = diskFreeBytes
        self.certificateDays = certificateDays
    }
}

extension ClusterStatusAnswer: DescribedValue {
    /// The choices have names, because a generator of code drops a named choice between objects without names.
    package static let schema = Schema(
        "ClusterStatus",
        .either(
            [
                Schema("CentreStatus", CentreStatusAnswer.shape),
                Schema("TerritoryStatus", TerritoryStatusAnswer.shape),
            ].map { Shape(json: .members(["$ref": .string("#/components/schemas/" + $0.name)]), uses: [$0]) }))
}
