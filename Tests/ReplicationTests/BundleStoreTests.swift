import TestSupport
import Testing
import Uplink
import Vault
import Wire

@testable import NodeBase
@testable import Replication

/// Staged bundles and reply keys at the centre.
struct BundleStoreTests {
    private let folder: TemporaryFolder

    init() throws { folder = try TemporaryFolder() }

    /// Returns the folder as a node finds it after a restart.
    private func desk() -> BundleStore { BundleStore(folder: folder.path("bundles")) }

    private func frame(replyKey number: UInt32, written milliseconds: UInt64, downlink: UInt64 = 0) -> BundleFrame {
        BundleFrame(
            .entries, cluster: [UInt8](repeating: 3, count: 16), author: 4, first: 1, last: 5, keyNumber: 1,
            rawLength: 0, wallMilliseconds: milliseconds,
            reply: .init(downlink: downlink, number: number, key: [UInt8](repeating: 9, count: Envelope.keyLength)),
            certificate: [])
    }

    @Test func theNewestReplyKeyIsKeptInWhateverOrderFramesArrive() async throws {
        let desk = desk()
        #expect(try await desk.reply(to: 4) == nil)
        try await desk.keepReply(of: frame(replyKey: 2, written: 20))
        try await desk.keepReply(of: frame(replyKey: 1, written: 10))
        #expect(try await desk.reply(to: 4)?.content.number == 2)
        try await desk.keepReply(of: frame(replyKey: 2, written: 21, downlink: 1 << 40))
        let kept = try #require(try await self.desk().reply(to: 4))
        #expect(kept.content == frame(replyKey: 2, written: 21, downlink: 1 << 40).reply)
        #expect(kept.wallMilliseconds == 21)
        var next = frame(replyKey: 3, written: 22)
        next.reply.takesCredentials = true
        try await desk.keepReply(of: next)
        #expect(try await self.desk().reply(to: 4)?.content == next.reply)
        // A corrected clock gives an earlier time, and a restored node has an earlier key.
        for (number, time) in [(UInt32(4), UInt64(5)), (1, 30)] {
            try await desk.keepReply(of: frame(replyKey: number, written: time))
            #expect(try await desk.reply(to: 4)?.content.number == number)
        }
    }

    @Test func stagedFramesSurviveARestartUntilTheyAreDropped() async throws {
        try await desk().stage([1, 2, 3], author: 4, first: 5, last: 9)
        let desk = desk()
        #expect(try await desk.authors() == [4])
        let piece = try #require(try await desk.staging(of: 4).pieces.first)
        #expect(piece.first == 5 && piece.last == 9)
        #expect(try await desk.read(piece) == [1, 2, 3])
        try await desk.stage([4], author: 4, first: 6, last: 9)
        #expect(try await desk.staging(of: 4).pieces == [piece], "the first frame covers the second")
        try await desk.drop(piece, of: 4)
        #expect(try await self.desk().authors() == [])
    }
}
