import Consensus
import Contract
import Foundation
import Law
import Logging
@testable import Admin
@testable import Node
@testable import NodeBase
@testable import Replication
import Roles
import ServiceLifecycle
import TestSupport
import Testing
import Transport
import Uplink
import Wire

/// Renewal of certificates before and after their end. The tests run a real centre and real territories, whose
/// certificates have dates that the tests choose.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct CertificateTests {
    typealias Centre = BadPeerTests.Centre

    /// Node of a territory that runs in this process.
    final class Territory {
        let directory: NodeDirectory
        let captured = BadPeerTests.CapturedLog()
        private let house: LocalNodeFactory
        private(set) var node: (any RunningNode)?
        private var running: Task<Void, any Error>?

        init(
            at centre: Centre, name: String = "kz-75-1", territory: String = "KZ-75", life: CertificateLife? = nil
        ) async throws {
            let captured = captured
            house = LocalNodeFactory(
                logger: Logger(label: "test") { _ in BadPeerTests.Handler(captured: captured, logLevel: .info) })
            let path = centre.folder.path(name)
            directory = NodeDirectory(path)
            _ = try await house.join(
                JoinOptions(
                    directory: path, token: try await centre.token("territory", territory), name: name, listen: nil,
                    http: nil, peer: nil, secretFile: nil))
            if let life { try centre.authority.date(directory, cluster: centre.cluster, life) }
        }

        /// - Parameter peer: address of the centre; nil for the one at which the node joined.
        func start(peer: String? = nil) async throws {
            let node = try await house.open(OpenOptions(directory: directory.root.path, peer: peer))
            self.node = node
            running = Task { try await node.run() }
        }

        func stop() async throws {
            await node?.stop()
            try await running?.value
            (node, running) = (nil, nil)
        }

        func days() async throws -> Int64 { try await #require(node).nodeStatus().certificateDays }
    }

    @Test func aTerritorysCertificateIsRenewedWithoutANewConnection() async throws {
        let centre = try await Centre()
        let territory = try await Territory(at: centre, life: .days(ago: 200, of: 290))
        try await territory.start()
        try await centre.until("the certificate is renewed") { try await territory.days() > 400 }
        #expect(territory.captured.messages(with: "connected to the centre").count == 1)
        #expect(territory.captured.messages(with: "connection to the centre is down").isEmpty)
        let kept = try PEM.certificates(territory.directory.certificate)[0]
        let next = try PeerCertificate(
            der: kept, cluster: centre.cluster, authorities: [centre.authority.certificate])
        #expect(next.life.daysLeft(at: CertificateLife.now) > 400, "the file contains the new certificate")
        try await territory.stop()
        try await centre.close()
    }

    /// The centre sends the next certificate only once on each connection.
    @Test func aRenewedCertificateIsStoredAsSoonAsTheDiskTakesIt() async throws {
        let centre = try await Centre()
        let territory = try await Territory(at: centre, life: .days(ago: 200, of: 290))
        // A folder with the name of the temporary file prevents the write.
        let obstacle = territory.directory.certificate + ".new"
        try FileManager.default.createDirectory(atPath: obstacle, withIntermediateDirectories: false)
        try await territory.start()
        try await centre.until("the new certificate is not stored") {
            !territory.captured.messages(with: "renewed certificate cannot be used").isEmpty
        }
        try FileManager.default.removeItem(atPath: obstacle)
        try await centre.until("it is stored") { try await territory.days() > 400 }
        #expect(territory.captured.messages(with: "connected to the centre").count == 1)
        try await territory.stop()
        try await centre.close()
    }

    @Test func aReceiptRenewsTheCertificateOfATerritoryWithoutALine() async throws {
        let centre = try await Centre()
        let territory = try await Territory(at: centre, life: .days(ago: 300, of: 403))
        try await territory.start(peer: "127.0.0.1:\(try Ports.free())")
        let service = try #require(centre.node as? CentreService)
        let node = try #require(territory.node as? TerritoryService)
        await node.settled()
        let caller = Centre.operatorsOwn
        func receipt() async throws -> [UInt8] {
            let bundle = try await node.bundleFiles.export(BundlePartQuestion(), caller: caller)
            _ = try await service.imports.take(bundle.frame, isCheck: false, caller: caller)
            return try await service.imports.receipt(BundlePartQuestion(territory: "KZ-75"), caller: caller).frame
        }
        let first = try await receipt()
        #expect(try await territory.days() < 104)
        _ = try await node.importBundle(first, isCheck: false, caller: caller)
        #expect(try await territory.days() > 400)
        let renewed = try PEM.certificates(territory.directory.certificate)
        _ = try await node.importBundle(try await receipt(), isCheck: false, caller: caller)
        #expect(try PEM.certificates(territory.directory.certificate) == renewed, "it is not due any more")
        try await territory.stop()
        try await centre.close()
    }

    @Test func aTerritoryWithAnEndedCertificateGetsTheNextOneAndConnects() async throws {
        let centre = try await Centre()
        let territory = try await Territory(at: centre, life: .days(ago: 100, of: 90))
        try await territory.start()
        try await centre.until("it is connected") {
            guard case .territory(let status)? = try await territory.node?.clusterStatus() else { return false }
            return status.isConnected
        }
        #expect(try await territory.days() > 400)
        try await territory.stop()
        try await centre.close()
    }

    @Test func aCertificateThatHasEndedIsToldFromAWrongClock() {
        let life = CertificateLife(signed: 1_800_000_000, end: 1_810_000_000)
        let wrongClock = InvalidCentreCertificate("centre-1", life, centreMilliseconds: 1_805_000_000_000)
        #expect(wrongClock.sentence.contains("valid by the centre's clock"))
        for milliseconds in [0, 1_811_000_000_000] as [UInt64] {
            let ended = InvalidCentreCertificate("centre-1", life, centreMilliseconds: milliseconds)
            #expect(ended.sentence.contains("centre-1 is not valid") && ended.sentence.contains("esep cert renew"))
            #expect(ended.sentence.contains(Day(milliseconds: life.end * 1_000).text))
        }
    }

    @Test func aCentreRenewsItsOwnEndedCertificateAtItsStart() async throws {
        let centre = try await Centre(life: .days(ago: 100, of: 90))
        #expect(try await centre.node.nodeStatus().certificateDays > 400)
        let territory = try await Territory(at: centre)
        try await territory.start()
        try await centre.until("a territory connects") {
            try await centre.standing().territories.contains { $0.state == "connected" }
        }
        try await territory.stop()
        try await centre.close()
    }

    /// An open connection stays open. Later connections use the new certificate.
    @Test func aCentreRenewsItsOwnCertificateWhileItRuns() async throws {
        // Two thirds of this life end in four seconds.
        let life = CertificateLife(signed: CertificateLife.now, end: CertificateLife.now + 6)
        let centre = try await Centre(life: life)
        let before = try await centre.dial(try centre.identity(number: 9, name: "centre-9"))
        try await centre.until("the certificate is renewed") {
            try await centre.node.nodeStatus().certificateDays > 400
        }
        let after = try await centre.dial(try centre.identity(number: 9, name: "centre-9"))
        #expect(after.certificate?.life.daysLeft(at: CertificateLife.now) ?? 0 > 400)
        #expect(before.certificate?.keyDigest == after.certificate?.keyDigest)
        before.close("done")
        after.close("done")
        try await centre.close()
    }

    @Test func anOperatorCanRenewAnyCertificateAtAStoppedCentre() async throws {
        let centre = try await Centre()
        let territory = try await Territory(at: centre, life: .days(ago: 100, of: 90))
        let path = centre.folder.path("centre-1")
        let running = await #expect(throws: NodeError.self) {
            try await centre.house.renewCertificate(OpenOptions(directory: path), file: nil)
        }
        #expect(running?.code == .conflict)
        try await centre.close()
        // This process still holds the lock of the directory, so the test uses a copy.
        let stopped = centre.folder.path("stopped")
        try FileManager.default.copyItem(atPath: path, toPath: stopped)
        try centre.authority.date(NodeDirectory(stopped), cluster: centre.cluster, .days(ago: 100, of: 90))
        let options = OpenOptions(directory: stopped)
        #expect(try await centre.house.renewCertificate(options, file: nil).daysLeft > 400)
        let renewed = try await centre.house.renewCertificate(options, file: territory.directory.certificate)
        #expect(renewed.node == "kz-75-1" && renewed.daysLeft > 400)
        // The new certificate belongs to the territory's old key.
        try await territory.start()
        #expect(try await territory.days() > 400)
        try await territory.stop()
    }

    /// Without a line, no certificate is renewed, so operators must know its last day in time.
    @Test func theCentreListsTheCertificateOfATerritoryWithoutALine() async throws {
        let centre = try await Centre()
        _ = try await Territory(at: centre)
        let service = try #require(centre.node as? CentreService)
        let greeting = Greeting(version: 1, cluster: [], software: "esep 8.0.0", level: .newest)
        for (days, count) in [(100, 0), (20, 1)] as [(UInt64, Int)] {
            let end = CertificateLife.now + days * 86_400
            let report = Message.nodeReport(NodeReport(freeBytes: 1, certificateEnd: end))
            #expect(service.nodeReports.take(report, of: CentrePeer(name: "kz-75-1", territory: "KZ-75"), greeting))
            let warnings = service.expiryWarnings.filter { $0.sentence.contains("kz-75-1") }
            #expect(warnings.count == count, "\(warnings)")
            #expect(warnings.allSatisfy { $0.sentence.contains(Day(milliseconds: end * 1_000).text) })
        }
        let far = CertificateLife.now + 100 * 86_400
        for (end, count) in [(0, 0), (CertificateLife.now + 20 * 86_400, 1)] as [(UInt64, Int)] {
            let report = Message.nodeReport(NodeReport(freeBytes: 1, certificateEnd: far, webCertificateEnd: end))
            #expect(service.nodeReports.take(report, of: CentrePeer(name: "kz-75-1", territory: "KZ-75"), greeting))
            let warnings = service.expiryWarnings.filter { $0.kind == .web }
            #expect(warnings.count == count && warnings.allSatisfy { $0.sentence.contains("kz-75-1") })
        }
        try await centre.close()
    }

    /// Each node reads its own files, but operators read the list of the leader.
    @Test func theCentreListsTheCertificatesForHTTPSOfItsOtherNodes() async throws {
        let centre = try await Centre()
        let number = try await centre.learner()
        let line = try await centre.dial(try centre.identity(number: number, name: "centre-2"))
        var state = PeerState(
            replica: ReplicaID(number), name: "centre-2", address: "", applied: 0, term: 0, leader: nil)
        state.webEndMilliseconds = (CertificateLife.now + 20 * 86_400) * 1_000
        let (report, last) = (Message.peer(.state(state)), Day(milliseconds: state.webEndMilliseconds).text)
        let service = try #require(centre.node as? CentreService)
        try await centre.until("the list names the node and the day") {
            // The centre closes a silent line.
            line.post(report, .control)
            return service.expiryWarnings.contains { warning in
                warning.kind == .web && warning.sentence.contains("centre-2") && warning.sentence.contains(last)
            }
        }
        line.close("the list is read")
        try await centre.close()
    }

    @Test func aTerritoryWarnsAboutACertificateThatEndsSoon() async throws {
        let centre = try await Centre()
        let territory = try await Territory(at: centre, life: .days(ago: 300, of: 325))
        try await centre.close()
        try await territory.start()
        let status = try await #require(territory.node).nodeStatus()
        #expect(status.certificateDays == 24 || status.certificateDays == 25)
        #expect(status.warnings.first?.contains("kz-75-1 ends in 2") == true)
        try await centre.until("the log warns") {
            territory.captured.messages(with: "certificate of kz-75-1 ends in").count == 1
        }
        try await territory.stop()
    }
}
