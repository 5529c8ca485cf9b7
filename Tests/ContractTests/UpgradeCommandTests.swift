import ArgumentParser
import Contract
import Foundation
import TestSupport
import Testing
import esep

@testable import ClientCommands

/// Commands and metrics that an operator uses during an upgrade.
struct UpgradeCommandTests {
    private let folder: TemporaryFolder
    private let drained = DrainAnswer(
        index: 90, leader: "centre-2", stopOrder: ["centre-1", "centre-2"], absent: ["centre-3"], endsAfterSeconds: 120,
        isDone: true)

    init() throws { folder = try TemporaryFolder() }

    private func drain() async throws {
        let arguments = ["centre", "drain", "--data", folder.url.path]
        var command = try #require(try Esep.parseAsRoot(arguments) as? any AsyncParsableCommand)
        try await command.run()
    }

    @Test func aDrainIsRepeatedWhileMembersCatchUp() async throws {
        let slow = CannedNode.Answer.problem("timed-out", status: 503, "The centre is not drained.", remedy: "")
        let node = try CannedNode(directory: folder.url.path, [slow, slow, .init(status: 200, body: drained.json)])
        defer { node.close() }
        try await drain()
        #expect(node.requests.map { $0.hasPrefix("POST /v1/centre/drain ") } == [true, true, true])
    }

    @Test func aRefusedDrainFails() async throws {
        let node = try CannedNode(directory: folder.url.path, [.problem("forbidden", status: 403, "No.", remedy: "")])
        defer { node.close() }
        await #expect(throws: ExitCode.self) { try await drain() }
        #expect(node.requests.count == 1)
    }

    @Test func aDrainNamesTheIndexTheOrderAndItsEnd() {
        let text = GroupText.text(drained)
        for part in ["entry 90", "leader last: centre-1, centre-2", "not connected: centre-3", "by itself in 120 s"] {
            #expect(text.contains(part), "\(text)")
        }
        var planned = drained
        planned.isDone = false
        #expect(GroupText.text(planned).contains("nothing was changed") && !GroupText.text(planned).contains("drain"))
    }

    @Test func theStatusWithoutALeaderShowsStagesAndAwaitedVoters() throws {
        var status = CentreStatusAnswer(
            leader: nil, term: 4,
            members: [
                MemberAnswer(name: "centre-1", role: "voter", state: "follower", applied: 8, upgrade: .pending),
                MemberAnswer(name: "centre-2", role: "voter", state: "unreachable", applied: 0, trouble: "Start it."),
            ], territories: [], level: 7)
        status.awaitedVoters = ["centre-2"]
        let text = ClusterStatusCommand.text(try ClusterStatusAnswer(json: status.json))
        for part in ["pending", "centre-2: Start it.", "waits for centre-2."] {
            #expect(text.contains(part), "\(text)")
        }
        #expect(status.json["awaited_voters"] == .texts(["centre-2"]) && status.json["draining"] == nil)
    }

    @Test func theStatusShowsEachMemberAndOfflineTerritoriesFirst() throws {
        var report = NodeReportAnswer(at: "2026-12-19T18:00:00.000Z", release: "esep 8.0.1", highestLevel: 8)
        report.certificateEnd = "2027-06-01T00:00:00.000Z"
        report.diskFreeBytes = 700_000_000
        report.backup = .init(succeededAt: nil, hasFailedSince: false)
        let territories = [("KZ-10", "connected"), ("KZ-39", "closed"), ("KZ-75", "away")].map {
            TerritoryAnswer(territory: $0.0, node: "n", state: $0.1, frontier: 1, backlog: 0, lastContactSeconds: 1)
        }
        let status = CentreStatusAnswer(
            leader: "centre-1", term: 4,
            members: [
                MemberAnswer(name: "centre-1", role: "voter", state: "leader", applied: 8, report: report),
                MemberAnswer(name: "centre-2", role: "voter", state: "unreachable", applied: 0),
            ], territories: territories, level: 8)
        let lines = ClusterStatusCommand.text(try ClusterStatusAnswer(json: status.json)).split(separator: "\n")
        let known = try #require(lines.last { $0.hasPrefix("centre-1") })
        for part in ["esep 8.0.1", "2027-06-01", "never"] { #expect(known.contains(part), "\(known)") }
        let unknown = try #require(lines.last { $0.hasPrefix("centre-2") })
        #expect(unknown.split(separator: " ").dropFirst().joined() == "??????")
        let order: [String] = lines.filter { $0.hasPrefix("KZ-") }.map { String($0.prefix(5)) }
        #expect(order == ["KZ-75", "KZ-10", "KZ-39"])
    }

    @Test func theMetricsShowTheStageAndTheRemainingTimeOfEachPass() {
        var node = NodeStatusAnswer(
            name: "centre-1", role: "centre", territory: nil, cluster: "", version: "", uptimeSeconds: 1,
            lineBytesRaw: 0, lineBytesSent: 0, residentBytes: 0, diskFreeBytes: 0, certificateDays: 1)
        node.upgrade = .behind
        node.derivationPasses = [
            .init(pass: .search, percent: 40, remainingSeconds: 75),
            .init(pass: .other, percent: 0, remainingSeconds: nil),
        ]
        let cluster = CentreStatusAnswer(leader: "centre-2", term: 1, members: [], territories: [], level: 8)
        let text = MetricFamily.text(of: StatusMetrics.families(node, .centre(cluster)))
        for line in [
            #"upgrade_state{state="behind"} 1"#, #"upgrade_state{state="current"} 0"#,
            #"derivation_remaining_seconds{pass="search"} 75"#,
        ] {
            #expect(text.contains("\nesep_\(line)\n"), "\(line)")
        }
        #expect(!text.contains(#"pass="other""#), "an unknown time is no value")
    }
}
