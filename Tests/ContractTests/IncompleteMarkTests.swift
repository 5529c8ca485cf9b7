import Contract
import Foundation
import Law
import NIOHTTP1
import Pages
@testable import NodeBase
@testable import Portal
import TestSupport
import Testing

/// The mark on answers of a centre that cannot read some records.
struct IncompleteMarkTests {
    /// Page that asks for one answer, and shows nothing of it.
    private struct Asks: Page {
        let path: String
        let operations: [Contract.Operation]
        let menu: MenuEntry? = nil

        func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
            _ = try await visit.node.ask(operations[0], names: [:], query: [:], body: nil)
            return .page(title: "Asked", "<p>asked</p>")
        }
    }

    @Test func aTerritoryPassesTheMarkOnWithTheAnswersThatRestOnRecords() async throws {
        let node = try FakeNode()
        let centre = Answering(node: node)
        let territory = Answering(
            node: try FakeNode(role: .territory("KZ-75")) { question in
                await Forwarding.answer(question, from: .territory("KZ-75"), by: centre)
            })
        func marks() async -> [Bool] {
            var marks: [Bool] = []
            for operation in [Contract.Operation.countAccounts, .listTerritories] {
                let call = ServiceCall(operation, caller: Caller(officer: "root"))
                let reply = await territory.answer(Question(call, isOperator: true))
                #expect(reply.status == 200)
                marks.append(reply.isIncomplete)
            }
            return marks
        }
        #expect(await marks() == [false, false])
        node.hasUnreadRecords = true
        #expect(await marks() == [true, false])
    }

    @Test func theNumberOfBlocksReachesTheHeaderThroughATerritory() throws {
        let act = RestrictionAnswer(matter: 4, state: "blocked", act: "60-p", date: "2026-12-21")
        let list = AccountListAnswer([], blocks: [act], namesBlocks: false).page(next: "a.1", total: 7)
        let reply = try #require(Forwarding.reply(Forwarding.bytes(Reply(.value(list), status: 200, copies: nil))))
        #expect(reply.cursor == "a.1" && reply.total == 7)
        #expect(reply.blockCount == 1 && reply.body == Array("[]\n".utf8))
    }

    @Test func aPageWarnsIfOneOfItsAnswersIsIncomplete() async throws {
        let folder = try TemporaryFolder()
        let port = try Ports.free()
        let node = try FakeNode(
            directory: folder.url.path, http: "127.0.0.1:\(port)", officers: FakeOfficers(areRequired: true))
        node.hasUnreadRecords = true
        let pages = [
            Asks(path: "count", operations: [.countAccounts]), Asks(path: "law", operations: [.listCatalogue]),
        ]
        try await node.serve(pages: pages) { _ in
            var browser = WebPagesTests.Browser(origin: "http://127.0.0.1:\(port)")
            _ = try await browser.signIn("supervisor")
            for (path, isMarked) in [("count", true), ("law", false)] {
                let page = try await browser.get("/en/" + path).body
                #expect(page.contains("<p>asked</p>") && page.contains("INCOMPLETE") == isMarked, "\(page)")
            }
        }
    }
}
