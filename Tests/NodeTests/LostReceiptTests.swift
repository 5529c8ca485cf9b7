import Contract
import Records
import Roles
import Storage
import Testing
import Uplink
import Wire

@testable import Node
@testable import NodeBase
@testable import Replication

/// Receipts that a centre wrote before it lost data, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct LostReceiptTests {
    /// The recovered centre uses the positions of the lost items again, for other items.
    @Test func aReceiptOfTheLostCentreIsRefusedOnceTheNodeHasReported() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await territory.start()
        let service = try #require(centre.node as? CentreService)
        let node = try #require(territory.node as? TerritoryService)
        try await centre.until("the territory has a key for bundles") {
            try node.bundleFiles.status().epoch > 0
        }
        let caller = Caller(officer: "operator")
        let bundle = try await node.bundleFiles.export(BundlePartQuestion(), caller: caller)
        _ = try await service.imports.take(bundle.frame, isCheck: false, caller: caller)
        let receipt = try await service.imports.receipt(BundlePartQuestion(territory: "KZ-75"), caller: caller)
        try await centre.close()
        try await centre.until("the line is closed") { node.node.lines.count == 0 }
        let checked = try await node.importBundle(receipt.frame, isCheck: true, caller: caller)
        #expect(checked.outcome == .sound)

        // The recovered centre has all items that this node has.
        let state = await node.node.standing.state
        let session = Session(1_000)
        let notice = RecoveryNotice(
            generation: 1, author: node.node.seat.author.number, frontier: state.frontier,
            downlink: state.downlink, own: 1)
        node.node.give(.linkUp(session))
        node.node.give(.received(session, .recovered(notice)))
        let keys = BundleKeys(keyring: node.files.keyring)
        try await centre.until("the node has replaced its key") { try keys.reply(1) == nil }
        let refusal = await #expect(throws: NodeError.self) {
            _ = try await node.importBundle(receipt.frame, isCheck: false, caller: caller)
        }
        #expect(refusal?.sentence.contains("which this node has deleted") == true, "\(String(describing: refusal))")
        #expect(try keys.replyForExport().number == 2)
        try await territory.stop()
    }
}
