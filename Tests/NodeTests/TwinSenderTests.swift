import Contract
import Foundation
import Law
import Records
import StoreBase
import Testing
import Transport
import Wire

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Codes of senders that differ from a registered one only by case or punctuation.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct TwinSenderTests {
    private static let caller = Caller(officer: "officer:a")

    private func register(_ code: String, _ nodes: JoinedNodes) async throws {
        let act = ActFields(number: "1-s", date: SystemClock.today.text, basis: "Order 1")
        let request = SenderRegisterRequest(code: code, act: act)
        _ = try await nodes.service.decisions.registerSender(request, caller: Self.caller)
        try await nodes.centre.until("the territory knows the sender") {
            nodes.node.law.current.senders.sender(code) != nil
        }
    }

    /// Returns the messages of the refusal; empty if the document is stored.
    private func refusal(_ document: String, _ nodes: JoinedNodes) async throws -> String {
        let outcome = try await nodes.node.submit(Array(document.utf8), kind: nil, caller: Self.caller)
        guard case .refused(let problems) = outcome else { return "" }
        return problems.map { "\($0.code) \($0.message.en)" }.joined()
    }

    private static func amendment(_ act: String, of document: String, by sender: String) -> String {
        let change = act == "CAN" ? "" : #","case_no":"39-5""#
        return #"""
            {"form_code":"AD-1","kind":"\#(act)","doc_id":"\#(act)-\#(document)","doc_date":"2026-03-12",\#
            "sender_subject":"\#(sender)","sender_unit":"1","official":"Lim","supersedes":"\#(document)",\#
            "correction_reason":"ERR"\#(change)}
            """#
    }

    @Test func aTwinIsRefusedForEveryActExceptOnItsStoredCards() async throws {
        let nodes = try await JoinedNodes()
        let example = try #require(nodes.node.catalogue.newest.kind("AD-1")).example
        func fine(_ number: String, by sender: String) -> String {
            example.replacing("0777", with: number).replacing("POL-KZ-39", with: sender)
        }
        try await nodes.register(cards: [fine("0777", by: "POLKZ39")])
        try await register("POL-KZ-39", nodes)
        #expect(try await refusal(fine("0778", by: "POL-KZ-39"), nodes) == "")
        let refused =
            ["POLKZ39", "pol-kz-39", "POL_KZ.39", "P0L-KZ-39", "РOL-KZ-39", "POL KZ–39"].map { fine("0779", by: $0) }
            + ["COR", "CAN"].map { Self.amendment($0, of: "ad1-000778", by: "POLKZ39") }
        for document in refused {
            let message = try await refusal(document, nodes)
            #expect(message.hasPrefix("V002") && message.hasSuffix("sender POL-KZ-39"), "\(message)")
        }
        #expect(try await refusal(fine("0777", by: "POLKZ39"), nodes) == "", "a retry gets its number")
        for act in ["COR", "CAN"] {
            #expect(try await refusal(Self.amendment(act, of: "ad1-000777", by: "POLKZ39"), nodes) == "")
        }
        #expect(try await refusal(fine("0780", by: "POL-KZ-38"), nodes) == "")
        let error = await #expect(throws: NodeError.self) { try await register("Pol.KZ39", nodes) }
        #expect(error?.sentence.contains("POL-KZ-39") == true)
        try await nodes.close()
    }

    @Test func afterSetupAnUnknownSenderIsStoredListedAndReleased() async throws {
        let nodes = try await JoinedNodes()
        let decisions = nodes.service.decisions
        let example = try #require(nodes.node.catalogue.newest.kind("AD-1")).example
        func fine(_ number: String, by sender: String) -> String {
            example.replacing("0777", with: number).replacing("POL-KZ-39", with: sender)
        }
        func expectListed(_ rows: String...) async throws {
            try await nodes.centre.until("the centre lists \(rows)") {
                let listed = (try? decisions.sendersWithUnknown()) ?? []
                return listed.map { "\($0.code) \($0.review ?? "-") \($0.heldCards ?? 0)" } == rows
            }
        }
        try await nodes.register(cards: [fine("0777", by: "A-1"), fine("0778", by: "A-1"), fine("0779", by: "A1")])
        let act = Decision.Act(number: Decision.Act.endOfSetup, date: SystemClock.today, basis: "b", officer: "o")
        for matter in try decisions.registrationsOfSeenSenders() + [.endOfSetup] {
            var decision = Decision(act: act, matter: matter)
            let bytes = DecisionCodec.signed(decision, cluster: decisions.authority.cluster)
            decision.signature = try decisions.authority.signature(over: bytes)
            try await decisions.commit(decision)
        }
        try await nodes.centre.until("the territory knows of the end") { !nodes.node.law.current.isInSetup }
        #expect(try await refusal(fine("0780", by: "NEW"), nodes) == "")
        try await expectListed("A-1 automatic 0", "A1 unregistered 1", "NEW unregistered 1")
        for code in ["A-1", "NEW"] { try await register(code, nodes) }
        try await expectListed("A-1 - 0", "NEW - 0", "A1 unregistered 1")
        try await nodes.close()
    }
}
