import Contract
import Law
import Records
import StoreBase
import TerritoryShard
import Testing

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Opening and closing of loads, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct LoadClosingTests {
    private let sender = "POL-KZ-39"
    private let act = ActFields(number: "17-o", date: "2020-01-01", basis: "Order 17")
    private let caller = Caller(officer: "officer:first")

    private func open(before day: String, _ nodes: JoinedNodes) async throws {
        let request = SenderRegisterRequest(code: sender, before: day, act: act)
        #expect(try await nodes.service.decisions.registerSender(request, caller: caller).warning != nil)
        try await nodes.untilAccountsAreDerived()
        try await nodes.centre.until("the territory knows the load") {
            nodes.node.law.current.senders.sender(sender)?.earlierUntil?.text == day
        }
    }

    private func closing(_ cards: UInt64, of territory: String = "KZ-39", from: String = "2015-01-01") -> ServiceCall {
        let request = SenderCloseRequest(territories: [territory], cards: cards, completeFrom: from, act: act)
        return ServiceCall(.closeSender, names: ["code": sender], body: request.bytes, caller: caller)
    }

    /// Returns an offence of March 2019.
    private func card(_ id: String, _ nodes: JoinedNodes) throws -> String {
        try #require(nodes.node.catalogue.newest.kind("CR-1")).example.replacing("2026-", with: "2019-")
            .replacing(/"doc_id": ?"[^"]*"/, with: #""doc_id":"\#(id)""#)
    }

    private func codes(_ card: String, _ nodes: JoinedNodes) async throws -> [String] {
        switch try await nodes.node.submit(Array(card.utf8), kind: nil, caller: Caller(officer: "clerk")) {
        case .registered(_, let warnings): ["registered"] + warnings.map(\.code)
        case .refused(let problems): problems.map(\.code)
        case .repeated: ["repeated"]
        default: []
        }
    }

    @Test func anAmbiguousArticleIsRejectedOnlyAfterTheSetting() async throws {
        let nodes = try await JoinedNodes()
        func submit(_ id: String) async throws -> [String] {
            let old = try card(id, nodes).replacing(/("(?:event_date|act_from|act_to)": ?")2019/) { "\($0.1)2012" }
            return try await codes(old.replacing("CC-", with: "").replacing(/, ?"edition": ?"[^"]*"/, with: ""), nodes)
        }
        let first = try await submit("a")
        #expect(first.first == "registered" && first.contains("V010"))
        try await nodes.service.decisions.decide(
            [.setting(.requiresArticlePrefix, isOn: true)], try ActRequest(act), caller)
        try await nodes.centre.until("the territory knows the setting") {
            nodes.node.law.current.isOn(.requiresArticlePrefix)
        }
        #expect(try await submit("b") == ["V010"])
        #expect(try await submit("a") == ["repeated"])
    }

    @Test func aLoadClosesOnlyWithTheCountOfItsSource() async throws {
        let nodes = try await JoinedNodes()
        let loads = nodes.service.decisions.loads
        await #expect(throws: NodeError.self) { try await loads.close(closing(0)) }
        #expect(throws: NodeError.self) { try loads.opening(sender, until: SystemClock.today.adding(days: 2)) }
        try await open(before: "2020-01-01", nodes)
        try await nodes.register(cards: [try card("a", nodes)])
        let hidden = try card("b", nodes).replacing(/"registered_at": ?"2019/, with: #""registered_at":"2020"#)
        #expect(try await codes(hidden, nodes) == ["D031"])
        let moved = try card("a2", nodes).replacing(/"registered_at": ?"2019/, with: #""registered_at":"2020"#)
            .replacing(/"kind": ?"NEW"/, with: #""kind":"COR","supersedes":"a","correction_reason":"ERR""#)
        #expect(try await codes(moved, nodes) == ["D031"])
        let later = try await codes(try card("c", nodes).replacing("2019-", with: "2020-"), nodes)
        #expect(later.first == "registered" && later.contains("D032"))
        #expect(loads.warnings.count == 1 && nodes.service.law.current.senders.openLoads == [sender])
        let wrong = [
            (closing(0), "cards"), (closing(2), "cards"), (closing(1, of: "KZ-10"), "territories"),
            (closing(1, of: "KZ-00"), "territories"), (closing(1, from: "2020-01-01"), "complete_from"),
        ]
        for (call, field) in wrong {
            let error = await #expect(throws: NodeError.self) { try await loads.close(call) }
            #expect(error?.field == field)
        }
        let question = ReportQuestion(form: "1-M", period: "2014..2020", indicator: "1M.01.GROSS", territory: "KZ-39")
        #expect(try await nodes.service.reports.runReport(question).missingEarlier.count == 6)

        #expect(try await loads.close(closing(1)).counts == [.init(kind: "CR-1", year: 2019, cards: 1)])
        let report = try await nodes.service.reports.runReport(question)
        #expect(report.missingEarlier.map(\.period) == ["2014"] && report.missing.map(\.code) == ["KZ-39"])
        let official = ReportQuestion(form: "1-M", period: "2019", indicator: "1M.01", territory: "KZ-39")
        #expect(try await nodes.service.reports.runReport(official).missingKinds.map(\.kinds) == [["CR-3"]])
        let section = ReportQuestion(form: "1-M", period: "2019", territory: "KZ-39", section: "1")
        #expect(try await nodes.service.reports.runReport(section).missing.map(\.code).contains("KZ-39"))
        #expect(loads.warnings.isEmpty)
        #expect(throws: NodeError.self) { try loads.opening(sender, until: Day(0)) }
        try await nodes.centre.until("the territory knows the closing") {
            nodes.node.law.current.senders.openRegisters.isEmpty
        }
        #expect(try await codes(try card("a", nodes), nodes) == ["repeated"])
        #expect(try await codes(try card("d", nodes), nodes) == ["D030"])
        try await nodes.close()
    }

    @Test func aRegisterOfAnEarlierReleaseOnlyWarnsAndApprovalNeedsTheSetting() async throws {
        let nodes = try await JoinedNodes()
        let service = nodes.service
        let officers = ["first", "second"].map { login in
            let officer = Officer(
                login: login, name: login, post: "", body: "", role: "supervisor", territory: "", from: Day(0))
            return Decision.Matter.officer(OfficerChange(.added, officer))
        }
        try await service.decisions.decide(
            officers + [.earlierRegister(sender: sender, until: Day(18_000))], try ActRequest(act), caller)
        try await open(before: "2020-01-01", nodes)
        #expect(service.law.current.senders.openLoads.isEmpty && service.decisions.loads.warnings.count == 1)
        let request = SenderRegisterRequest(code: "OLD", before: "2020-01-01", act: act)
        let opening = ServiceCall(.registerSender, body: request.bytes, caller: caller)
        for call in [opening, closing(0)] {
            #expect(SecondOfficer.isNeeded(for: call.operation, call.body))
            try await service.requireSecondOfficer(for: call, role: .supervisor)
        }
        try await service.decisions.decide([.setting(.requiresLoadApproval, isOn: true)], try ActRequest(act), caller)
        let cases: [(ServiceCall, NodeError.Code)] = [
            (opening, .needsSecondOfficer), (closing(0), .needsSecondOfficer), (closing(1), .refused),
        ]
        for (call, code) in cases {
            let error = await #expect(throws: NodeError.self) {
                try await service.requireSecondOfficer(for: call, role: .supervisor)
            }
            #expect(error?.code == code)
        }
        try await nodes.close()
    }
}
