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
        #expect(Set(sharing) == [.findPersons, .checkWanted, .findPlate])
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
        #expect(
            stopped == [
                .listRecords, .searchRecords, .runQuery, .listQueryCards, .searchJournal, .planPersonal,
                .checkWantedList,
            ])
    }

    enum Route: CaseIterable { case socket, network, territory, follower }

    /// Blocking socket calls must leave Swift's shared threads to the server.
    private static let clientThread = WorkThreads("client", threads: 1, waitingMost: 1)

    /// Requests a list, and runs `body` while the leader works on it. The semaphore lets the leader finish.
    private func duringList(
        by route: Route, _ body: @Sendable (inout RawSocket?, ClientPresence, DispatchSemaphore) async throws -> Void
    ) async throws {
        let (folder, port) = (try TemporaryFolder(), try Ports.free())
        let (clients, found) = AsyncStream.makeStream(of: ClientPresence?.self)
        let finish = DispatchSemaphore(value: 0)
        var node = try FakeNode(
            directory: folder.url.path, http: "127.0.0.1:\(port)", findingCount: 3,
            searchJournal: {
                found.yield(ClientPresence.current)
                finish.wait()
            })
        if route == .territory || route == .follower {
            let leader = Answering(node: node)
            let asker: ForwardingPeer = route == .follower ? .centre("centre-2") : .territory("KZ-75")
            node = try FakeNode(role: route == .follower ? .centre : .territory("KZ-75"), directory: folder.url.path) {
                request in
                // Task-local values do not cross a real link.
                await Task.detached { await Forwarding.answer(request, from: asker, by: leader) }.value
            }
        }
        try await node.serve { addresses in
            defer { finish.signal() }
            try await withTaskExecutorPreference(Self.clientThread) {
                var socket: RawSocket? =
                    try route == .network ? RawSocket(port: port) : RawSocket(path: addresses.socket)
                let session = "Authorization: Bearer \(FakeOfficers.session(.supervisor))"
                socket?.send("GET /v1/findings HTTP/1.1\r\nHost: 127.0.0.1:\(port)\r\n\(session)\r\n\r\n".utf8)
                for await known in clients.prefix(1) {
                    let client = try #require(known)
                    #expect(!client.hasLeft)
                    try await body(&socket, client, finish)
                }
            }
        }
    }

    @Test(arguments: Route.allCases) func aRunningListLearnsThatItsClientHasLeft(route: Route) async throws {
        try await duringList(by: route) { socket, client, _ in
            socket = nil
            while !client.hasLeft { try await Task.sleep(for: .milliseconds(10)) }
        }
    }

    @Test(arguments: [Route.socket, .network])
    func aClientThatHasOnlyFinishedSendingGetsItsSlowList(route: Route) async throws {
        try await duringList(by: route) { connection, _, finish in
            let socket = try #require(connection)
            socket.finishSending()
            try await Task.sleep(for: .milliseconds(1_100))
            let probe = route == .network ? socket.receiveAll(most: 1).bytes : []
            finish.signal()
            let response = try RawHTTP(probe + socket.receiveAll().bytes)
            #expect(response.head.hasPrefix("HTTP/1.1 200 OK\r\n") && response.body == Array("[0,1,2]\n".utf8))
        }
    }

    @Test func aClientThatHasOnlyFinishedSendingGetsMoreThanTheSocketBuffers() async throws {
        let folder = try TemporaryFolder()
        try await FakeNode(directory: folder.url.path, findingCount: 100_000).serve { addresses in
            try await withTaskExecutorPreference(Self.clientThread) {
                let socket = try RawSocket(path: addresses.socket)
                socket.send("GET /v1/findings HTTP/1.1\r\nHost: node\r\n\r\n".utf8)
                socket.finishSending()
                let first = socket.receiveAll(most: 1).bytes
                try await Task.sleep(for: .milliseconds(200))
                let rest = socket.receiveAll()
                #expect(rest.isClosed)
                #expect(String(decoding: (first + rest.bytes).suffix(7), as: UTF8.self) == "99999]\n")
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
