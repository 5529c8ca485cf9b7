import Law

/// Metrics from the answers of `GET /v1/node` and `/v1/status`. No label names a person, a sender or an officer.
package enum StatusMetrics {
    /// States of a node, each a value of the label `state`.
    package static let states = ["serving", "starting", "read-only", "stopping"]

    package static func families(_ node: NodeStatusAnswer, _ cluster: ClusterStatusAnswer) -> [MetricFamily] {
        var families = own(node) + [lineFaults(node), seating(node)]
        if let health = node.health { families += own(health) }
        switch cluster {
        case .centre(let centre): families += group(centre) + group(node) + upgrade(node) + territories(centre, node)
        case .territory(let territory): families += line(territory, node.health) + [copies(node)]
        }
        return families
    }

    private static func gauge(_ name: String, _ help: String, _ value: Double?) -> MetricFamily {
        MetricFamily(name, .gauge, help, value.map { [.init([], $0)] } ?? [])
    }

    private static func gauge(_ name: String, _ help: String, _ count: UInt64?) -> MetricFamily {
        gauge(name, help, count.map { Double($0) })
    }

    private static func gauge(_ name: String, _ help: String, _ flag: Bool) -> MetricFamily {
        gauge(name, help, Double(flag ? 1 : 0))
    }

    private static func own(_ node: NodeStatusAnswer) -> [MetricFamily] {
        let labels: [MetricFamily.Label] = [
            .init("name", node.name), .init("role", node.role), .init("territory", node.territory ?? ""),
            .init("version", node.version.split(separator: " ").last.map(String.init) ?? ""),
        ]
        let states = states.map { state in
            MetricFamily.Sample([.init("state", state)], state == node.state ? 1 : 0)
        }
        let fullScan = node.pageScan?.uncheckedFiles.isEmpty == true ? node.pageScan : nil
        return [
            MetricFamily("esep_node_info", .gauge, "Name, role and version of this node.", [.init(labels, 1)]),
            MetricFamily("esep_state", .gauge, "1 for the present state of this node.", states),
            gauge("esep_level", "Major version of the centre's group; at a territory, its own.", node.level),
            gauge("esep_highest_level", "Major version of this binary.", node.highestLevel),
            gauge("esep_uptime_seconds", "Time since the start of this node.", node.uptimeSeconds),
            gauge("esep_disk_free_bytes", "Free space on the disk of the node's directory.", node.diskFreeBytes),
            gauge(
                "esep_certificate_remaining_seconds", "Time until the node's certificate expires.",
                Double(node.certificateDays) * 86_400),
            gauge(
                "esep_backup_timestamp_seconds", "Time of the last verified backup; 0 if there is none.",
                Double((node.backup.flatMap { try? Spelling.time($0.madeAt) } ?? 0) / 1000)),
            gauge(
                "esep_database_damaged", "1 if this node has found damage in one of its databases.",
                node.damage != nil),
            gauge(
                "esep_page_scan_timestamp_seconds",
                "End of the last scan that verified all pages of all databases; 0 if there was none.",
                Double((NodeReportAnswer.milliseconds(fullScan?.completedAt) ?? 0) / 1000)),
            gauge(
                "esep_unread_records",
                "Records whose encrypted data cannot be decrypted, although they were not restricted or destroyed.",
                node.unreadRecords ?? 0),
            gauge(
                "esep_rehearsal_timestamp_seconds", "Time of the last rehearsed restore; 0 if there was none.",
                Double((node.rehearsal.flatMap { try? Spelling.time($0.at) } ?? 0) / 1000)),
            gauge(
                "esep_rehearsal_failed", "1 if the last rehearsed restore found a fault.",
                node.rehearsal?.fault != nil),
            gauge("esep_warnings", "Number of warnings that `esep node status` prints.", UInt64(node.warnings.count)),
            MetricFamily(
                "esep_refused_messages_total", .counter, "Refused messages and connections from other nodes.",
                [.init([], Double(node.refusedMessages))]),
            MetricFamily(
                "esep_line_bytes_total", .counter, "Bytes on connections to other nodes, before and after compression.",
                [
                    .init([.init("form", "raw")], Double(node.lineBytesRaw)),
                    .init([.init("form", "sent")], Double(node.lineBytesSent)),
                ]), gauge("process_resident_memory_bytes", "Memory of this process.", node.residentBytes),
        ]
    }

    private static func lineFaults(_ node: NodeStatusAnswer) -> MetricFamily {
        let faults = node.lineFaults.map { fault in
            MetricFamily.Sample([.init("address", fault.address), .init("cause", fault.cause)], 1)
        }
        return MetricFamily(
            "esep_line_fault", .gauge, "1 for each centre address to which the connection fails; 0 if none fails.",
            faults.isEmpty ? [.init([], 0)] : faults)
    }

    private static func seating(_ node: NodeStatusAnswer) -> MetricFamily {
        MetricFamily(
            "esep_seating", .gauge, "1 for the state of a seat that was restored, fenced or closed.",
            node.seating.map { [.init([.init("state", $0.state)], 1)] } ?? [])
    }

    private static func own(_ health: HealthAnswer) -> [MetricFamily] {
        [
            gauge("esep_ready", "1 if the node can register documents or serve queries.", health.hindrance == nil),
            gauge(
                "esep_clock_ahead_seconds", "How far this machine's clock is ahead of the clocks of other nodes.",
                health.clockAheadMilliseconds.map { Double($0) / 1000 }),
            gauge("esep_wal_bytes", "Bytes of the write-ahead logs of all databases.", health.logBytes),
            gauge("process_open_fds", "Open files and connections of this process.", health.openFiles),
            gauge("process_max_fds", "Limit of open files and connections.", health.openFilesMost),
        ]
    }

    // MARK: Centre

    private static func group(_ centre: CentreStatusAnswer) -> [MetricFamily] {
        let voters = centre.members.filter { $0.role == "voter" }
        let learners = centre.members.filter { $0.role == "learner" }
        let reached = learners.filter { $0.state != "unreachable" }
        let newest = centre.members.map(\.applied).max() ?? 0
        return [
            gauge("esep_leader_known", "1 if this node knows a leader of the centre.", centre.leader != nil),
            gauge("esep_voters", "Voters of the centre.", UInt64(voters.count)),
            gauge(
                "esep_voters_reachable", "Voters that this node can reach, itself included.",
                UInt64(voters.count { $0.state != "unreachable" })),
            gauge(
                "esep_members_in_trouble", "Members of the centre with a fault that `esep cluster status` explains.",
                UInt64(centre.members.count { $0.trouble != nil })),
            gauge(
                "esep_learners_unreachable", "Learners that this node cannot reach.",
                UInt64(learners.count - reached.count)),
            gauge(
                "esep_learner_behind", "Entries of the Raft log that the slowest reachable learner has not applied.",
                reached.map { newest - $0.applied }.max() ?? 0),
        ]
    }

    private static func group(_ node: NodeStatusAnswer) -> [MetricFamily] {
        guard let group = node.health?.group else { return [] }
        return [
            gauge("esep_leads", "1 if this node is the Raft leader.", group.isLeader),
            gauge("esep_term", "Current Raft term.", group.term),
            gauge(
                "esep_derived_percent",
                "Percentage of stored entries whose register rows follow the current rules; 100 if none is pending.",
                node.derivedPercent ?? 100),
            gauge("esep_committed_index", "Last committed index of the Raft log.", group.committed),
            gauge("esep_applied_index", "Last applied index of the Raft log.", group.applied),
        ]
    }

    private static func upgrade(_ node: NodeStatusAnswer) -> [MetricFamily] {
        let stages = UpgradeStage.allCases.map { stage in
            MetricFamily.Sample([.init("state", stage.rawValue)], stage == node.upgrade ? 1 : 0)
        }
        let remaining = node.derivationPasses.compactMap { one in
            one.remainingSeconds.map { MetricFamily.Sample([.init("pass", one.pass.rawValue)], Double($0)) }
        }
        return [
            MetricFamily("esep_upgrade_state", .gauge, "1 for the upgrade state of this member's store.", stages),
            MetricFamily(
                "esep_derivation_remaining_seconds", .gauge,
                "Estimated time until the end of each unfinished pass of the derivation.", remaining),
        ]
    }

    /// Returns the state of the territories, which only the leader knows.
    private static func territories(_ centre: CentreStatusAnswer, _ node: NodeStatusAnswer) -> [MetricFamily] {
        guard node.health?.group?.isLeader == true else { return [] }
        let open = centre.territories.filter { $0.flow != .closed }
        func family(_ name: String, _ help: String, _ value: (TerritoryAnswer) -> UInt64?) -> MetricFamily {
            MetricFamily(
                name, .gauge, help,
                open.compactMap { one in
                    value(one).map { .init(labels(one, among: open), Double($0)) }
                })
        }
        return [
            family("esep_territory_connected", "1 if the territory is connected to the centre.") {
                $0.state == "connected" ? 1 : 0
            },
            family(
                "esep_territory_stalled_seconds",
                "How long replication has stalled on an open connection; 0 if entries arrive."
            ) {
                $0.stalledSeconds ?? 0
            },
            family("esep_territory_fenced", "1 if the centre has fenced a copy of the territory's node.") {
                $0.state == "fenced" || $0.seating?.state == "cloned" ? 1 : 0
            },
            family("esep_territory_refused", "1 if the centre refuses the log of the territory's node.") {
                $0.refusal == nil ? 0 : 1
            },
            family("esep_territory_frontier", "Last entry of the territory that the centre has applied.") {
                $0.frontier
            },
            family("esep_territory_backlog", "Entries that the territory has not sent yet, by its own report.") {
                $0.backlog
            },
            family("esep_territory_last_contact_seconds", "Time since the last message from the territory.") {
                $0.lastContactSeconds
            },
        ] + reports(open)
    }

    /// Returns the labels of a territory's node. The code is enough for the only node of a territory.
    private static func labels(_ one: TerritoryAnswer, among all: [TerritoryAnswer]) -> [MetricFamily.Label] {
        let node: [MetricFamily.Label] = [.init("node", one.node), .init("seat", "\(one.seat ?? 0)")]
        return [.init("territory", one.territory)] + (all.hasSibling(of: one) ? node : [])
    }

    /// Largest number of territories whose reports are metrics. The country has 20 regions, and some equated bodies.
    private static let reportsMost = 200

    /// Returns the last known condition of the territories' nodes, also of those without a line.
    private static func reports(_ territories: [TerritoryAnswer]) -> [MetricFamily] {
        let known = territories.prefix(reportsMost).compactMap { one in
            one.report.map { (labels(one, among: territories), $0) }
        }
        func family(_ name: String, _ help: String, _ value: (NodeReportAnswer) -> Double?) -> MetricFamily {
            MetricFamily(
                name, .gauge, help,
                known.compactMap { labels, report in value(report).map { .init(labels, $0) } })
        }
        func seconds(_ moment: String?) -> Double { Double((NodeReportAnswer.milliseconds(moment) ?? 0) / 1_000) }
        return [
            family("esep_territory_highest_level", "Major version of the territory's binary.") {
                Double($0.highestLevel)
            },
            family("esep_territory_disk_free_bytes", "Free space on the disk of the territory's node.") {
                $0.diskFreeBytes.map { Double($0) }
            },
            family("esep_territory_certificate_end_timestamp_seconds", "Expiry time of the node's certificate.") {
                $0.certificateEnd.map(seconds)
            },
            family(
                "esep_territory_backup_timestamp_seconds",
                "Time of the last verified backup of the territory's node; 0 if there is none."
            ) { report in report.backup.map { seconds($0.succeededAt) } },
            family(
                "esep_territory_rehearsal_timestamp_seconds",
                "Time of the last rehearsed restore of the territory's node; 0 if there is none."
            ) { report in report.rehearsal.map { seconds($0.succeededAt) } },
            family("esep_territory_copies", "Copies of each new document, for a node with a partner.") {
                $0.copies.map { Double($0) }
            },
            family("esep_territory_reported_timestamp_seconds", "Time of the last report of the territory's node.") {
                seconds($0.at)
            },
        ]
    }

    // MARK: Territory

    private static func copies(_ node: NodeStatusAnswer) -> MetricFamily {
        gauge("esep_copies", "Copies of each new document, if this node has a partner.", node.copies)
    }

    private static func line(_ territory: TerritoryStatusAnswer, _ health: HealthAnswer?) -> [MetricFamily] {
        [
            gauge("esep_log_last", "Last entry of this territory's log.", territory.last),
            gauge("esep_log_frontier", "Last entry that the centre has confirmed.", territory.frontier),
            gauge("esep_backlog", "Entries that the centre has not confirmed yet.", territory.backlog),
            gauge(
                "esep_line_stalled_seconds",
                "How long replication has stalled on the open connection; 0 if entries arrive.",
                health?.stalledSeconds ?? 0),
            gauge("esep_line_connected", "1 if this territory is connected to the centre.", territory.isConnected),
            gauge(
                "esep_line_last_contact_seconds", "Time since the last contact with the centre.",
                health?.lastContactSeconds),
        ]
    }
}
