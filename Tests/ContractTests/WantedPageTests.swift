import CentreState
import Contract
import Foundation
import NodeBase
import Pages
import TestSupport
import Testing

@testable import Portal

extension WebPagesTests {
    /// Occupies the threads of pages, lists, reports and metrics until the caller leaves the returned group.
    private func blockHeavyReaders() -> DispatchGroup {
        let gate = DispatchGroup()
        gate.enter()
        let wait: @Sendable () -> Void = { gate.wait() }
        for pool in [QuestionThreads.pages, .of(.listRecords), .of(.runReport), .of(.showDesk)] {
            for _ in 0..<max(4, 2 * ProcessInfo.processInfo.activeProcessorCount) {
                Task.detached(executorPreference: pool.threads) { wait() }
            }
        }
        return gate
    }

    @Test(.timeLimit(.minutes(5)), arguments: [NodeIdentity.Role.centre, .territory("KZ-75")])
    func aWantedCheckOnThePageNeedsNoThreadOfHeavyReaders(role: NodeIdentity.Role) async throws {
        let (folder, port) = (try TemporaryFolder(), try Ports.free())
        let leader = try FakeNode(officers: FakeOfficers(areRequired: true))
        let centre = Answering(node: leader)
        let node = try FakeNode(
            role: role, directory: folder.url.path, http: "127.0.0.1:\(port)", officers: FakeOfficers(areRequired: true)
        ) { await Forwarding.answer($0, from: role == .centre ? .centre("centre-2") : .territory("KZ-75"), by: centre) }
        try await node.serve { _ in
            var browser = Browser(origin: "http://127.0.0.1:\(port)")
            _ = try await browser.signIn("requester")
            let gate = blockHeavyReaders()
            defer { gate.leave() }
            let token = try #require(try await browser.get("/en/persons").hidden("form-token"))
            let sent = try await browser.post(
                "/en/persons", "form-token=\(token)&iin=850707100017&basis=case+1&purpose=check")
            let result = try await browser.get(try #require(sent.location))
            #expect(result.status == 200 && leader.asked == [.iin("850707100017")])
        }
    }
}
