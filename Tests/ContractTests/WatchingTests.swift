import ClientCommands
import Contract
import Foundation
import Logging
import Node
import NodeBase
import Synchronization
import Terminal
import TestSupport
import Testing
import esep

@testable import Portal

import struct Portal.Reply

/// Lines and values for journals, monitoring systems and supporters.
@Suite struct WatchingTests {
    private static func event(_ message: String, _ values: Logger.Metadata = [:]) -> LogEvent {
        LogEvent(
            level: .warning, message: "\(message)", metadata: values, source: "Test", file: "", function: "", line: 1)
    }

    @Test func aForeignTextCanNeitherBeginALineNorControlATerminal() {
        let log = LineLog(level: .info, isJournal: true)
        let text = log.text(
            of: Self.event("refused\r\n<0>forged\u{2028}again", ["node": "a\u{1B}[2Jb\n<1>c"]))
        #expect(text == "refused <0>forged again node=a\u{FFFD}[2Jb <1>c")
        #expect(log.line(text, .warning, milliseconds: 0) == "<4>\(text)")
        #expect(log.line("full", .critical, milliseconds: 0) == "<2>full")
    }

    @Test func aLineForAFileHasItsTimeAndLevel() {
        let log = LineLog(level: .info, isJournal: false)
        #expect(log.line("full", .error, milliseconds: 1_767_225_600_000) == "2026-01-01T00:00:00Z error full")
    }

    @Test func aLineIsNeverSoLongThatTheJournalDividesIt() {
        let log = LineLog(level: .info, isJournal: true)
        #expect(log.text(of: Self.event(String(repeating: "Ж", count: 60_000))).utf8.count < 48 * 1024)
    }

    @Test func onlyTheFileThatTheVariableNamesIsTheJournal() throws {
        #expect(!Journal.isNamed(nil, 0))
        #expect(!Journal.isNamed("1:1", 0))
        let file = try #require(Journal.file(behind: 2))
        #expect(Journal.isNamed(file, 2))
        #expect(Journal.lines("a\nb", .error) == "<3>a\n<3>b")
    }

    @Test(arguments: [
        ("officer:a.serikova signed in from network:10.1.1.7", "… signed in from …"),
        ("the person 850707100017 of Әлия", "the person … of …"),
        ("mail a.serikova@\u{301}mail.kz", "mail …"), ("key=3q2-7wAAAAbCdEfGhIjKlMnOpQrStUvWxYz0123 stays", "… stays"),
        (
            "/srv/esep/store.sqlite: no space left, 1048576 bytes",
            "/srv/esep/store.sqlite: no space left, 1048576 bytes"
        ),
    ])
    func reportsHaveNoLoginsNumbersNamesOrKeys(text: String, masked: String) {
        #expect(Masking.text(text) == masked)
        #expect(Masking.json(.members(["a": .array([.string(text)])])) == .members(["a": .array([.string(masked)])]))
    }

    private static func node(free: UInt64 = 1 << 40, _ change: (inout NodeStatusAnswer) -> Void = { _ in })
        -> NodeStatusAnswer
    {
        var node = NodeStatusAnswer(
            name: "kz-75-1", role: "territory", territory: "KZ-75", cluster: "0", version: "3.0.0", uptimeSeconds: 5,
            lineBytesRaw: 10, lineBytesSent: 5, residentBytes: 1, diskFreeBytes: free, certificateDays: 300)
        node.health = HealthAnswer(
            hindrance: nil, clockAheadMilliseconds: 40, openFiles: 30, openFilesMost: 4096, logBytes: 0,
            lastContactSeconds: 0)
        change(&node)
        return node
    }

    @Test func aPluginSaysInOneLineWhatANodeNeeds() {
        #expect(
            PluginResult(Self.node()).line
                == "NODE OK - kz-75-1 is serving. | disk_free=1099511627776B memory=1B certificate=300")
        let full = Self.node(free: 1000)
        #expect(PluginResult(full).state == .warning && PluginResult(full).line.contains("1000 B of the disk"))
        let silent = Self.node { $0.health?.lastContactSeconds = 8 * 86_400 }
        #expect(PluginResult(silent).line.contains("no connection to the centre for 8 days"))
        let stopped = Self.node { $0.health?.hindrance = "The disk is full.\n| x" }
        #expect(PluginResult(stopped).state == .critical)
        #expect(PluginResult(stopped).line.hasPrefix("NODE CRITICAL - The disk is full. / x. |"))
        let starting = Self.node { ($0.state, $0.reason) = ("starting", "It waits.") }
        #expect(PluginResult(starting).state == .critical)
        let unseen = PluginResult("NODE", error: Failure("It is not running."))
        #expect(unseen.state == .critical && unseen.line == "NODE CRITICAL - It is not running.")
    }

    /// The process tests bring real nodes into these states (`expectOutage`).
    @Test(arguments: Outage.Cause.allCases) func allHealthSignalsAgreeOnEachOutage(cause: Outage.Cause) async throws {
        let lesser = Outage.Cause.allCases.filter { $0 > cause }.map { Outage($0, "Lesser.") }
        let outage = Outage.worst(of: lesser + [nil, Outage(cause, "Worst.")])
        let status = Self.node(free: 1) { node in
            node.warnings = ["A list expires."]
            node.report(outage)
        }
        #expect(status.state != "serving" && status.reason == "Worst." && status.health?.isReady == false)
        #expect(PluginResult(status).line.hasPrefix("NODE CRITICAL - Worst. Only 1 B"))

        let centre = CentreStatusAnswer(leader: "c", term: 1, members: [], territories: [], level: nil)
        let metrics = MetricFamily.text(of: StatusMetrics.families(status, .centre(centre)))
        #expect(metrics.contains("\nesep_ready 0\n") && metrics.contains("esep_state{state=\"\(cause.state)\"} 1\n"))
        let rules = try Repository.text(of: "ops/watching/alerts.yml").split(separator: "- alert:")
        #expect(rules.contains { $0.contains("expr: esep_ready == 0\n") && $0.contains("severity: critical") })

        var check = ClusterCheckAnswer(leader: "c", quorum: 2, tolerated: 1, live: 3, verdicts: [])
        (check.outage, check.warnings, check.refusedLogs) = (outage?.reason, status.warnings, ["Refused."])
        #expect(PluginResult(check).line.hasPrefix("CENTRE CRITICAL - Worst. Refused."))

        let folder = try TemporaryFolder()
        let node = try FakeNode(directory: folder.url.path)
        node.outage.withLock { $0 = outage }
        try await node.serve { addresses in
            let code = await withCheckedContinuation { done in
                Thread.detachNewThread {
                    done.resume(returning: try? RawHTTP.exchange(socket: addresses.socket, "GET", "/readyz").status)
                }
            }
            #expect(code == 503)
        }
    }

    /// Days without a line are normal, but a wrong address does not mend itself.
    @Test func aPluginSaysWhyThereIsNoLine() {
        func result(_ cause: LineFaultAnswer.Cause, _ reason: String) -> PluginResult {
            PluginResult(
                Self.node {
                    $0.lineFaults = [
                        .init(node: "", address: "a:1", cause: cause, reason: reason, since: "2026-12-22T13:04:11.000Z")
                    ]
                })
        }
        let away = result(.refused, "no program listens there")
        #expect(
            away.state == .ok && away.line.contains("No connection to a:1: no program listens there. |"), "\(away.line)"
        )
        #expect(result(.unknownHost, "the host name is unknown").state == .warning)
    }

    @Test func aPluginTellsAClosedNodeToStop() {
        let closed = Self.node { node in
            node.health?.hindrance = "KZ-75 was closed by act 1; KZ-10 holds its records"
            node.seating = SeatingAnswer(state: "closed", sentence: "KZ-75 was closed by act 1.")
            node.seating?.next = "Stop the node. KZ-10 holds its records."
        }
        #expect(PluginResult(closed).state == .critical)
        #expect(PluginResult(closed).line.contains("holds its records. Stop the node. KZ-10 holds"))
    }

    @Test func theHealthOfANodeIsReadAsItWasWritten() throws {
        let territory = Self.node {
            $0.lineFaults = [
                .init(node: "centre-2", address: "b:1", cause: .noAnswer, reason: "there is no answer", since: "")
            ]
        }
        #expect(try NodeStatusAnswer(bytes: territory.bytes) == territory)
        let centre = Self.node { node in
            node.health?.lastContactSeconds = nil
            node.health?.hindrance = "The centre has no leader."
            node.health?.clockAheadMilliseconds = nil
            node.health?.group = .init(isLeader: false, term: 3, committed: 9, applied: 8)
        }
        #expect(try NodeStatusAnswer(bytes: centre.bytes) == centre)
    }

    /// Metrics are for officers who may see the state of the nodes. The fake node has none, which is status 503.
    @Test(arguments: [
        (nil, 401), (OfficerRole.registrar, 403), (.supervisor, 403), (.dpo, 403), (.auditor, 503), (.operator, 503),
    ])
    func metricsLeaveTheMachineOnlyForThoseWhoWatchIt(role: OfficerRole?, status: Int) async throws {
        let node = try FakeNode(officers: FakeOfficers(areRequired: true))
        let answering = Answering(node: node)
        let call = ServiceCall(.showNode, caller: Caller(officer: ""))
        let question = Question(call, officer: role.map(FakeOfficers.officer))
        let reply: Reply
        do throws(ProblemAnswer) {
            reply = try await answering.metrics(for: question)
        } catch {
            reply = .problem(error)
        }
        #expect(reply.status == status)
        #expect(try await answering.metrics(for: nil).status == 503)
    }

    @Test func theTimeOfTheLastBackupIsAMetric() {
        let cluster = ClusterStatusAnswer.territory(
            TerritoryStatusAnswer(
                territory: "KZ-75", last: 9, frontier: 4, backlog: 5, isConnected: false, centreAddress: "a:1"))
        let backup = LastBackupAnswer(
            madeAt: "2026-01-01T00:00:07.250Z", position: 4, place: "/backup", verified: "2026-01-01T00:01:00.000Z")
        let cases: [(LastBackupAnswer?, String)] = [(nil, "0"), (backup, "1767225607")]
        for (backup, seconds) in cases {
            let node = Self.node { $0.backup = backup }
            let text = MetricFamily.text(of: StatusMetrics.families(node, cluster))
            #expect(text.contains("\nesep_backup_timestamp_seconds \(seconds)\n"))
        }
    }

    @Test func theCauseOfAMissingLineIsAMetric() {
        let cluster = ClusterStatusAnswer.territory(
            TerritoryStatusAnswer(
                territory: "KZ-75", last: 9, frontier: 4, backlog: 5, isConnected: false, centreAddress: "a:1"))
        let node = Self.node {
            $0.lineFaults = [.init(node: "", address: "a:1", cause: .noAnswer, reason: "there is no answer", since: "")]
            $0.health?.lastContactSeconds = nil
        }
        let text = MetricFamily.text(of: StatusMetrics.families(node, cluster))
        #expect(text.contains("\nesep_line_fault{address=\"a:1\",cause=\"no-answer\"} 1\n"), "\(text)")
        #expect(!text.contains("\nesep_line_last_contact_seconds "), "the time of the last contact is not known")
        let healthy = MetricFamily.text(of: StatusMetrics.families(Self.node(), cluster))
        #expect(healthy.contains("\nesep_line_fault 0\n"), "an alert finds the metric before the first fault")
    }

    @Test(arguments: [[], ["store.sqlite"]]) func onlyAScanOfAllFilesIsAMetric(unchecked: [String]) throws {
        let cluster = ClusterStatusAnswer.territory(
            TerritoryStatusAnswer(
                territory: "KZ-75", last: 9, frontier: 4, backlog: 5, isConnected: false, centreAddress: "a:1"))
        let node = Self.node { node in
            node.pageScan = PageScanAnswer(completedAt: "2026-01-01T00:00:07.250Z", uncheckedFiles: unchecked)
        }
        let text = MetricFamily.text(of: StatusMetrics.families(node, cluster))
        #expect(text.contains("\nesep_page_scan_timestamp_seconds \(unchecked.isEmpty ? 1_767_225_607 : 0)\n"))
        #expect(try NodeStatusAnswer(bytes: node.bytes) == node)
    }

    @Test func damageAndTheLastRehearsalAreMetrics() throws {
        let cluster = ClusterStatusAnswer.territory(
            TerritoryStatusAnswer(
                territory: "KZ-75", last: 9, frontier: 4, backlog: 5, isConnected: false, centreAddress: "a:1"))
        func text(_ node: NodeStatusAnswer) -> String { MetricFamily.text(of: StatusMetrics.families(node, cluster)) }
        let sound = text(Self.node { _ in })
        for name in ["database_damaged", "rehearsal_failed", "rehearsal_timestamp_seconds"] {
            #expect(sound.contains("\nesep_\(name) 0\n"))
        }
        let node = Self.node { node in
            node.damage = DamageAnswer(foundAt: "2026-01-01T00:00:07.250Z", file: "store.sqlite", finding: "Page 7")
            node.rehearsal = RehearsalAnswer(
                at: "2026-01-01T00:00:07.250Z", madeAt: "2026-01-01T00:00:00.000Z", position: 4, seconds: 9,
                fault: "position: 3")
        }
        for line in ["database_damaged 1", "rehearsal_failed 1", "rehearsal_timestamp_seconds 1767225607"] {
            #expect(text(node).contains("\nesep_\(line)\n"))
        }
        #expect(try NodeStatusAnswer(bytes: node.bytes) == node)
    }

    /// The last report stays visible while the territory is offline. A stored report can lack the disk.
    @Test func aTerritoryWithoutALineKeepsItsLastReportInTheMetrics() {
        var new = NodeReportAnswer(at: "2026-01-01T00:00:09.000Z", release: "esep 4.0.0", highestLevel: 4)
        new.diskFreeBytes = 5_000
        new.certificateEnd = "2026-01-01T00:00:08.000Z"
        new.backup = .init(succeededAt: "2026-01-01T00:00:07.250Z", hasFailedSince: true)
        let old = NodeReportAnswer(at: "2026-01-01T00:00:09.000Z", release: "esep 3.0.0", highestLevel: 3)
        let territories = [("KZ-10", old), ("KZ-75", new)].map { code, report in
            TerritoryAnswer(
                territory: code, node: "a", state: "away", frontier: 4, backlog: nil, lastContactSeconds: nil,
                report: report)
        }
        let node = Self.node { $0.health?.group = .init(isLeader: true, term: 3, committed: 9, applied: 8) }
        let cluster = CentreStatusAnswer(leader: "a", term: 3, members: [], territories: territories, level: 3)
        let text = MetricFamily.text(of: StatusMetrics.families(node, .centre(cluster)))
        for line in [
            "highest_level{territory=\"KZ-10\"} 3", "highest_level{territory=\"KZ-75\"} 4",
            "disk_free_bytes{territory=\"KZ-75\"} 5000",
            "certificate_end_timestamp_seconds{territory=\"KZ-75\"} 1767225608",
            "backup_timestamp_seconds{territory=\"KZ-75\"} 1767225607",
        ] {
            #expect(text.contains("\nesep_territory_\(line)\n"), "\(line)")
        }
        #expect(!text.contains("disk_free_bytes{territory=\"KZ-10\"}"))
        #expect((try? TerritoryAnswer(json: territories[1].json))?.report == new)
    }

    @Test func onlyTheLeaderReportsTerritories() {
        let cluster = ClusterStatusAnswer.centre(
            CentreStatusAnswer(
                leader: "centre-1", term: 3,
                members: [
                    MemberAnswer(name: "centre-1", role: "voter", state: "leader", applied: 8),
                    MemberAnswer(name: "centre-2", role: "voter", state: "unreachable", applied: 0),
                ],
                territories: [
                    TerritoryAnswer(
                        territory: "KZ-75", node: "kz-75-1", state: "away", frontier: 4, backlog: nil,
                        lastContactSeconds: 90)
                ], level: 3))
        for isLeader in [true, false] {
            let node = Self.node {
                $0.health?.group = .init(isLeader: isLeader, term: 3, committed: 9, applied: 8)
            }
            let text = MetricFamily.text(of: StatusMetrics.families(node, cluster))
            #expect(text.contains("esep_territory_last_contact_seconds{territory=\"KZ-75\"} 90\n") == isLeader)
            #expect(!text.contains("esep_territory_backlog{"), "an unknown backlog is no value")
            #expect(text.contains("esep_voters 2\n") && text.contains("esep_voters_reachable 1\n"))
        }
    }
}
