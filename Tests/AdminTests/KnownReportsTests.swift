import Contract
import Law
import Logging
@testable import Admin
@testable import NodeBase
import Reports
import Roles
import TestSupport
import Testing
import Uplink
import Wire

/// Last reports of the territories' nodes, as a node of the centre keeps them.
struct KnownReportsTests {
    private static let peer = CentrePeer(name: "kz-75-1", territory: "KZ-75")
    private static let greeting = Greeting(version: 1, cluster: [], software: "esep 7.0.0", level: .oldestTerritory)
    private static let keepAlive = Message.uplink(.keepAlive(wallMilliseconds: 1, backlog: 0))

    private let folder: TemporaryFolder
    private let reports: KnownReports

    init() throws {
        folder = try TemporaryFolder()
        reports = KnownReports(NodeDirectory(folder.path("")))
    }

    private var known: NodeReportAnswer? { reports.report(of: "kz-75-1", in: "KZ-75") }

    @Test func aNodeIsKnownByItsReportAlone() throws {
        #expect(!reports.take(Self.keepAlive, of: Self.peer, Self.greeting))
        #expect(known == nil)
        let report = NodeReport(
            freeBytes: 7, certificateEnd: 1_800_000_000, backup: .init(milliseconds: 1_790_000_000_000),
            error: .init(milliseconds: 1_790_000_000_000, text: "850707100017 is gone"))
        #expect(reports.take(.nodeReport(report), of: Self.peer, Self.greeting))
        let first = try #require(known)
        #expect(first.release == "esep 7.0.0" && first.highestLevel == 7)
        #expect(reports.report(of: "kz-75-2", in: "KZ-75") == nil, "another node of the territory did not report")
        #expect(first.diskFreeBytes == 7 && first.certificateEnd == "2027-01-15T08:00:00.000Z")
        #expect(first.backup == .init(succeededAt: "2026-09-21T14:13:20.000Z", hasFailedSince: false))
        #expect(first.rehearsal == .init(succeededAt: nil, hasFailedSince: false))
        #expect(first.lastError?.text == "… is gone", "a number of a person is masked here, too")
        // The node has restarted and knows no error.
        #expect(reports.take(.nodeReport(NodeReport(freeBytes: 8, certificateEnd: 0)), of: Self.peer, Self.greeting))
        #expect(known?.diskFreeBytes == 8 && known?.lastError == first.lastError)
    }

    @Test func theCentreKnowsHowManyCardsATerritoryRefused() throws {
        let directory = NodeDirectory(folder.path("kz-75-1"))
        try directory.create()
        let cards = RefusedCards(directory, logger: Logger(label: "test"))
        let (november, december) = (Day(year: 2026, month: 11, day: 30), Day(year: 2026, month: 12, day: 1))
        for (count, sender, day) in [(2, "POLICE-75", november), (3, "POLICE-75", november), (7, "COURT-75", december)]
        {
            cards.note(count, of: sender, on: day)
        }
        cards.save()
        let restarted = RefusedCards(directory, logger: Logger(label: "test"))
        #expect(restarted.rows == cards.rows && cards.rows.map(\.count) == [5, 7])
        let report = NodeReport(freeBytes: 7, certificateEnd: 0, refused: restarted.rows)
        _ = reports.take(.nodeReport(report), of: Self.peer, Self.greeting)
        let follower = KnownReports(NodeDirectory(folder.path("centre-2")))
        follower.learn(reports.bytes)
        func refused(_ text: String, of territory: String? = nil) throws -> [String] {
            var counts = [PunctualityAnswer(territory: "KZ-75", sender: "POLICE-75", name: "P", cards: 9, late: 1)]
            let period = try #require(ReportPeriod(text))
            follower.addRefused(to: &counts, in: period, of: territory) { "name of \($0)" }
            return counts.map { "\($0.name) \($0.cards) \($0.refused)" }
        }
        #expect(try refused("2026-11") == ["P 9 5"])
        #expect(try refused("2026-Q4", of: "KZ-75") == ["P 9 5", "name of COURT-75 0 7"])
        #expect(try refused("2026-Q3") == ["P 9 0"] && refused("2026-11", of: "KZ-10") == ["P 9 0"])
    }

    @Test func theLastContactOfEachNodeReachesAFollowerAndOutlivesItsRestart() throws {
        let nodes = ["kz-75-1", "kz-75-2", "kz-75-3"].enumerated().map { age, name in
            let peer = CentrePeer(name: name, territory: "KZ-75")
            _ = reports.take(.nodeReport(NodeReport(freeBytes: 7, certificateEnd: 0)), of: peer, Self.greeting)
            return TerritoryAnswer(
                territory: "KZ-75", node: name, state: "away", frontier: 1, backlog: nil,
                lastContactSeconds: UInt64(age))
        }
        reports.keep(Array(nodes.prefix(2)), isLeader: true, now: 50_000)
        let directory = NodeDirectory(folder.path("centre-2"))
        try directory.create()
        let follower = KnownReports(directory)
        follower.learn(reports.bytes)
        try follower.save()
        let restarted = KnownReports(directory)
        #expect(nodes.map { restarted.line(of: $0.node, in: "KZ-75")?.heard } == [50_000, 49_000, nil])
    }

    @Test func aDamagedFileOfReportsIsNamed() throws {
        let directory = NodeDirectory(folder.path("centre-2"))
        try directory.create()
        #expect(KnownReports(directory).loss == nil)
        try directory.write(Array("[{".utf8), to: directory.nodeReports)
        #expect(KnownReports(directory).loss?.contains(directory.nodeReports) == true)
    }

    @Test func aFollowerKeepsTheNewerReportAlsoAfterARestart() throws {
        _ = reports.take(.nodeReport(NodeReport(freeBytes: 7, certificateEnd: 0)), of: Self.peer, Self.greeting)
        let follower = NodeDirectory(folder.path("centre-2"))
        try follower.create()
        let theirs = KnownReports(follower)
        theirs.learn(reports.bytes)
        try theirs.save()
        let restarted = KnownReports(follower)
        #expect(restarted.bytes == reports.bytes && known != nil)
        let older = KnownReports.Known(
            territory: "KZ-75", node: "kz-75-1",
            report: NodeReportAnswer(at: "2020-01-01T00:00:00.000Z", release: "esep 0.1.0", highestLevel: 1))
        restarted.learn(JSONValue.values([older]).bytes())
        restarted.learn(Array("no JSON".utf8))
        #expect(restarted.bytes == reports.bytes)
    }
}
