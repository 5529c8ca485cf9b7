import Contract
@testable import NodeBase
import Testing

/// Tests that every declared operation has an answer.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct HandlerTests {
    @Test func eachRoleOfNodeHasAHandlerForEachOfItsOperations() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await territory.start()
        // The HTTP server answers these two, because no handler may see the session of a caller.
        let all = Set(Contract.Operation.all).subtracting([.signIn, .signOut])
        let own = try #require(territory.node)
        // With `held=true`, a territory lists the findings that it has received. With `local`, it runs a query.
        let local = all.filter { !$0.row.isNational }.union([.listFindings, .runQuery, .listQueryCards])
        for (node, declared) in [(centre.node, all), (own, local)] {
            let handled = node.handlers.operations
            #expect(declared.subtracting(handled).map(\.id) == [], "operations without a handler")
            #expect(handled.subtracting(declared).map(\.id) == [], "handlers that no call reaches")
        }
        try await territory.stop()
        try await centre.close()
    }
}

extension NodeService {
    /// Answers a call as the API does after its checks.
    func ask(_ call: ServiceCall) async throws -> JSONValue {
        switch try await handlers.answer(call) {
        case .value(let value): value.json
        case .json(let json): json
        case .document, .text: throw ContractError("A value is expected.")
        }
    }
}
