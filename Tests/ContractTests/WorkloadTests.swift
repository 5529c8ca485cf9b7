import Contract
import Foundation
import NodeBase
import TestSupport
import Testing

@testable import Portal

@Suite(.serialized, .timeLimit(.minutes(5)))
struct WorkloadTests {
    @Test func wantedChecksShareTheirThreadsWithNoOtherOperation() {
        let sharing = Contract.Operation.all.filter { QuestionThreads.of($0) === QuestionThreads.of(.findPersons) }
        #expect(Set(sharing) == [.findPersons, .findPlate])
    }

    @Test func aWriteRunsAfterItsClientHasLeftAndAListDoesNot() async {
        let client = ClientPresence()
        client.leave()
        var stopped: Set<Contract.Operation> = []
        for operation in Contract.Operation.all where operation.row.method == .post || operation == .listRecords {
            let reply = await ClientPresence.$current.withValue(client) {
                await QuestionThreads.answer(operation) { .json(JSONValue.null) }
            }
            if reply.status != 200 { stopped.insert(operation) }
        }
        #expect(stopped == [.listRecords, .searchRecords, .runQuery, .listQueryCards, .searchJournal, .planPersonal])
    }

    @Test func aRunningSearchLearnsThatItsClientHasClosedTheSocket() async throws {
        let folder = FileManager.default.temporaryDirectory.path + "/esep-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let (clients, found) = AsyncStream.makeStream(of: ClientPresence?.self)
        let node = try FakeNode(directory: folder, searchJournal: { found.yield(ClientPresence.current) })
        try await node.serve { addresses in
            let socket = try RawSocket(path: addresses.socket)
            socket.send("GET /v1/journal HTTP/1.1\r\nHost: node\r\n\r\n".utf8)
            for await known in clients.prefix(1) {
                let client = try #require(known)
                #expect(!client.hasLeft)
                socket.finishSending()
                while !client.hasLeft { try await Task.sleep(for: .milliseconds(10)) }
            }
        }
    }

    @Test func onlyTheForwardingNodeCancelsItsRequest() async {
        let clients = ForwardedClients()
        _ = await clients.track(.init(asker: .territory("KZ-75"), ticket: "a")) {
            for (code, ticket, hasLeft) in [("KZ-39", "a", false), ("KZ-75", "b", false), ("KZ-75", "a", true)] {
                #expect(clients.cancel(ForwardedClients.cancellation(of: ticket), from: .territory(code)))
                #expect(ClientPresence.current?.hasLeft == hasLeft)
            }
            return .json(JSONValue.null)
        }
    }
}
