import CentreState
import Contract
import Law
import Records
import StoreBase
import Testing

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Acts during a derivation, at real nodes in this process.
@Suite(.timeLimit(.minutes(5)))
struct DerivationGuardTests {
    @Test func noFiguresAreFiledOrReleasedDuringADerivation() async throws {
        let nodes = try await JoinedNodes(doesOwnWork: false)
        let (service, caller) = (nodes.service, Caller(officer: "first"))
        let act = ActFields(number: "17-o", date: "2020-01-01", basis: "Order 17")
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("CR-1")).example])
        let earlier = try await DerivationGuard(service.store)
        try earlier.requireUnchanged()
        let load = SenderRegisterRequest(code: "POL-KZ-39", before: "2020-01-01", act: act)
        _ = try await service.decisions.registerSender(load, caller: caller)
        try #require(try service.store.isRecomputing())
        #expect(throws: NodeError.self) { try earlier.requireUnchanged() }

        let (form, period) = (["form": "1-M"], "2024-03")
        let filing = ReportPlaceRequest(period: period, note: "without KZ-39", act: act)
        let closing = SenderCloseRequest(territories: ["KZ-39"], cards: 0, act: act)
        let disclosure = try #require(Contract.Operation.disclosePerson.row.example)
        let calls = [
            ServiceCall(.placeReport, names: form, body: filing.bytes, caller: caller),
            ServiceCall(.runReport, names: form, query: ["period": period, "public": "true"], caller: caller),
            ServiceCall(.runReport, names: form, query: ["period": period, "complete": "true"], caller: caller),
            ServiceCall(.closeSender, names: ["code": load.code], body: closing.bytes, caller: caller),
            ServiceCall(.feedFacts, query: ["database": "analysis"], caller: caller),
            ServiceCall(.exportRecords, caller: caller),
            ServiceCall(.disclosePerson, body: disclosure.bytes(), caller: caller),
        ]
        // Each call waits for the derivation first, so they run at the same time.
        let handlers = service.handlers
        await withTaskGroup(of: Void.self) { group in
            for call in calls {
                group.addTask {
                    let error = await #expect(throws: NodeError.self) { _ = try await handlers.answer(call) }
                    #expect(error?.code == .busy, "\(call.operation.id) \(call.query)")
                }
            }
        }
        #expect(service.law.current.placed.periods(of: "1-M").isEmpty)
        let marked = try await service.reports.runReport(ReportQuestion(form: "1-M", period: period))
        #expect(marked.isDeriving && marked.gapMarks.first?.en.hasPrefix("INCOMPLETE") == true)
        try await nodes.close()
    }
}
