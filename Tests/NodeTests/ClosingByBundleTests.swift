import Contract
import Law
import Records
import TestSupport
import Testing

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase
@testable import Replication

/// Closing of an offline office, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ClosingByBundleTests {
    /// Returns the frames of a small bundle or receipt: its messages, then one part with entries.
    private func frames(
        for territory: String? = nil, _ write: (BundlePartQuestion) async throws -> BundlePartAnswer
    ) async throws -> [[UInt8]] {
        var question = BundlePartQuestion(territory: territory)
        question.step = BundlePartQuestion.firstStep
        var frames: [[UInt8]] = []
        for _ in 0..<20 {
            let part = try await write(question)
            if !part.frame.isEmpty { frames.append(part.frame) }
            if question.step.isEmpty || part.isFinal { break }
            question.step = part.step
        }
        return frames
    }

    @Test func anOfficeIsAGapUntilABundleHasItsLastCardAndItsAcknowledgement() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start(peer: "127.0.0.1:\(try Ports.free())")
        let service = try #require(centre.node as? CentreService)
        let node = try #require(territory.node as? TerritoryService)
        try await centre.until("the office registers") { try await node.nodeStatus().state == "serving" }
        let caller = Caller(officer: "operator")
        func wanted() async throws -> WantedAnswer {
            let search = PersonFindRequest(iin: "850707100017", basis: "post 1", purpose: "check")
            let call = ServiceCall(.checkWanted, body: search.bytes, caller: caller)
            return try WantedCheckAnswer(json: await service.ask(call)).wanted
        }
        func bundle() async throws -> [[UInt8]] {
            try await frames { try await node.bundleFiles.export($0, caller: caller) }
        }

        let act = ActFields(number: "12-o", date: SystemClock.today.text, basis: "Order 12")
        let closing = BodyChangeRequest(verb: .retire, territory: "KZ-39", isDryRun: false, act: act)
        #expect(try await service.bodies.changeBody(closing, caller: caller).awaited == ["kz-39-1"])
        for frame in try await bundle() { _ = try await service.imports.take(frame, isCheck: false, caller: caller) }
        let during = try await wanted()
        #expect(during.closingTerritories == ["KZ-39"] && during.state == .unknown)

        // The office registers until the receipt has arrived.
        let card = try #require(node.catalogue.newest.kind("CR-1")).example
        guard case .registered(let number, _) = try await node.submit(Array(card.utf8), kind: nil, caller: caller)
        else { throw BadPeerTests.Centre.Wrong() }
        for frame in try await frames(for: "KZ-39", { try await service.imports.receipt($0, caller: caller) }) {
            _ = try await node.importBundle(frame, isCheck: false, caller: caller)
        }
        try await centre.until("the office has stopped") { try await node.nodeStatus().state == "read-only" }

        for frame in try await bundle().reversed() {
            _ = try await service.imports.take(frame, isCheck: false, caller: caller)
        }
        #expect(try await service.record(number, caller: caller).number != nil)
        try await centre.until("the gap has ended") { try await wanted().closingTerritories.isEmpty }
        #expect(try service.overview.list().first { $0.territory == "KZ-39" }?.backlog == 0)
        try await territory.stop()
        try await centre.close()
    }
}
