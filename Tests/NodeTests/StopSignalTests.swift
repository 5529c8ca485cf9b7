import Storage
import TestSupport
import Testing

@testable import Node
@testable import NodeBase
@testable import Replication

/// Failures of a node that was already asked to stop.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct StopSignalTests {
    @Test func aFailureAfterARequestToStopIsReported() async throws {
        let signal = StopSignal()
        signal.stop()
        try await signal.wait()
        signal.fail("the disk failed to sync")
        signal.fail("a later failure")
        signal.stop()
        let failure = await #expect(throws: StopSignal.Fatal.self) { try await signal.wait() }
        #expect(failure?.description == "the disk failed to sync")
    }

    /// A service group cancels its services if another one fails. The node must then close its files, too.
    @Test func aCancelledWaitStopsTheNode() async throws {
        let signal = StopSignal()
        let waiting = Task { try await signal.wait() }
        waiting.cancel()
        try await waiting.value
        #expect(signal.isStopped && signal.allowsRestart)
    }

    @Test func aRequestToStopDuringARestartIsFinal() async throws {
        let signal = StopSignal()
        signal.stopToRestart()
        try await signal.wait()
        #expect(signal.allowsRestart)
        signal.stop()
        #expect(!signal.allowsRestart)
    }

    /// The next start must then not trust the page cache.
    @Test func aCentreWhoseSyncFailsWhileItStopsDoesNotCloseInOrder() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        // The node cannot finish while its turns' thread is busy, so the failure always comes before the files close.
        await withCheckedContinuation { (failed: CheckedContinuation<Void, Never>) in
            service.node.executor.run {
                service.stopping.stop()
                service.node.failOutsideTurn(.failedSync(file: "raft"))
                failed.resume()
            }
        }
        await #expect(throws: StopSignal.Fatal.self) { try await centre.close() }
        #expect(try TestFile.bytes(centre.folder.path("centre-1/lock")).isEmpty)
    }

    @Test func aNodeThatStopsWithoutAFailureClosesInOrder() async throws {
        let centre = try await BadPeerTests.Centre()
        try await centre.close()
        #expect(try TestFile.bytes(centre.folder.path("centre-1/lock")) == Array("closed in order\n".utf8))
    }
}
