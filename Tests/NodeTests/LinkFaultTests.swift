import Contract
import Logging
import TestSupport
import Testing
import Transport

@testable import Node
@testable import NodeBase
@testable import Replication

/// Reasons why a node has no line to another one.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct LinkFaultTests {
    private typealias Territory = CertificateTests.Territory

    @Test func aCauseIsLoggedOnceUntilTheLineIsBack() {
        let captured = BadPeerTests.CapturedLog()
        let faults = LinkFaults(logger: Logger(label: "test") { _ in BadPeerTests.Handler(captured: captured) })
        let refused = LinkFault(.cannotReach(address: "a:1", reason: .refused))
        let silent = LinkFault(.cannotReach(address: "a:1", reason: .noAnswer))
        for _ in 1...3 { for fault in [refused, silent] { faults.note("a:1", fault) } }
        #expect(captured.messages(with: "no connection to the centre at a:1").count == 2)
        #expect(faults.answers(for: ["b:1", "a:1"]).map(\.cause) == ["no-answer"])
        faults.clear("a:1")
        #expect(faults.answers(for: ["a:1"]).isEmpty)
        faults.note("a:1", node: "centre-2", refused)
        #expect(captured.messages(with: "no connection to centre-2 at a:1: no program listens there").count == 1)
    }

    /// A territory says why documents wait, also after a restart without a line.
    @Test func aTerritoryWithoutALineNamesTheReasonAndTheTimeOfItsLastContact() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await Territory(at: centre)
        func status() async throws -> NodeStatusAnswer { try await #require(territory.node).nodeStatus() }
        try await territory.start()
        try await centre.until("it is connected") { try await status().health?.lastContactSeconds == 0 }
        #expect(try await status().lineFaults.isEmpty)
        try await centre.until("the contact is stored") {
            !((try? TestFile.bytes(territory.directory.lastContact)) ?? []).isEmpty
        }
        try await centre.close()
        try await centre.until("it says why") { try await status().lineFaults.first?.cause == "refused" }
        #expect(try await status().lineFaults.map(\.address) == ["127.0.0.1:\(centre.port)"])
        #expect(territory.captured.messages(with: "no program listens there").count == 1)

        try await territory.stop()
        try TestFile.write(Array("\(SystemClock.wallMilliseconds - 90_000)".utf8), to: territory.directory.lastContact)
        try await territory.start()
        #expect(try await (90..<200).contains(status().health?.lastContactSeconds ?? 0))
        try await territory.stop()
    }
}
