import Contract
import TestSupport
import Testing

@testable import Node
@testable import NodeBase
@testable import Replication

/// Compares the check of a bundle or a receipt with its import, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct DryRunOfBundleTests {
    private let caller = BadPeerTests.Centre.operatorsOwn

    /// Checks a frame and then imports it. Returns true if both accept it.
    private func isImported(_ frame: [UInt8], at handlers: Handlers) async -> Bool {
        var refusals: [String?] = []
        for query in [["check": "only", "reached": "0"], [:]] {
            do throws(NodeError) {
                _ = try await handlers.answer(ServiceCall(.importBundle, query: query, body: frame, caller: caller))
                refusals.append(nil)
            } catch {
                refusals.append("\(error.code) \(error.sentence)")
            }
        }
        #expect(refusals[0] == refusals[1])
        return refusals == [nil, nil]
    }

    @Test func aCheckOfAFrameIsRefusedExactlyIfItsImportIs() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start(peer: "127.0.0.1:\(try Ports.free())")
        let service = try #require(centre.node as? CentreService)
        let node = try #require(territory.node as? TerritoryService)
        try await centre.until("the office registers") { try await node.nodeStatus().state == "serving" }
        let bundle = try await node.bundleFiles.export(BundlePartQuestion(), caller: caller).frame
        #expect(await isImported(bundle, at: service.handlers))

        var question = BundlePartQuestion(territory: "KZ-39")
        let receipt = try await service.imports.receipt(question, caller: caller).frame
        question.after = 1_000
        let afterGap = try await service.imports.receipt(question, caller: caller).frame
        for (own, foreign, handlers) in [(bundle, receipt, service.handlers), (receipt, bundle, node.handlers)] {
            var changed = own
            changed[changed.count / 2] ^= 1
            for frame in [foreign, changed, Array(own.dropLast()), [1, 2, 3]] {
                #expect(await !isImported(frame, at: handlers))
            }
        }
        #expect(await !isImported(afterGap, at: node.handlers))
        // Earlier frames of the same check can close the gap.
        #expect(try BundleSealing.downlinkEnd(of: afterGap) == 1_000 && BundleSealing.downlinkEnd(of: bundle) == nil)
        _ = try await node.importBundle(afterGap, isCheck: true, after: 1_000, caller: caller)
        #expect(await isImported(receipt, at: node.handlers))

        _ = try await centre.ask(.drainCentre, DrainRequest(isDryRun: false))
        #expect(await !isImported(bundle, at: service.handlers))
        try await territory.stop()
        try await centre.close()
    }
}
