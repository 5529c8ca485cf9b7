import Contract
import Law
import Records
import TestSupport
import Testing

@testable import Admin
@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Tests of an officer's cancellation and its undoing, at a centre with one territory.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct RestoreRecordTests {
    private static let clerk = Caller(officer: "officer:clerk")
    private static let supervisor = Caller(officer: "officer:a")

    private func number(_ outcome: SubmissionOutcome) throws -> String {
        guard case .registered(let number, _) = outcome else {
            Issue.record("not stored: \(outcome)")
            throw BadPeerTests.Centre.Wrong()
        }
        return number
    }

    private func codes(_ outcome: SubmissionOutcome) -> [String] {
        switch outcome {
        case .refused(let problems), .registered(_, let problems), .sound(let problems): problems.map(\.code)
        case .repeated: ["repeat"]
        }
    }

    private func ask(_ call: ServiceCall, _ nodes: JoinedNodes) async throws -> JSONValue {
        switch try await nodes.service.handlers.answer(call) {
        case .value(let value): return value.json
        case .json(let json): return json
        case .document, .text: return .null
        }
    }

    /// Returns the example of a verdict with recent days, so that its conviction has not expired.
    private func recentVerdict(_ nodes: JoinedNodes) throws -> String {
        let today = SystemClock.today
        return try #require(nodes.node.catalogue.newest.kind("CT-1")).example
            .replacing("2026-06-20", with: today.adding(days: -1).text)
            .replacing(#""doc_date":"2026-06-05""#, with: #""doc_date":"\#(today.text)""#)
            .replacing("2026-06-05", with: today.adding(days: -16).text)
    }

    /// Waits until both nodes agree on the record, and the register of convictions and the queue follow it.
    private func until(_ record: String, counts: Bool, isHeld: Bool = false, _ nodes: JoinedNodes) async throws {
        try await nodes.centre.until("the verdict counts: \(counts), held: \(isHeld)") {
            let own = try await nodes.node.record(record, caller: Self.clerk)
            guard own.number != nil, own.unsent.isEmpty else { return false }
            let both = [own, try await nodes.service.record(record, caller: Self.supervisor)]
            let open = ServiceCall(.listAccounts, query: ["type": "1", "open": "true"], caller: Self.supervisor)
            let entries = ListPage(json: try await ask(open, nodes)).rows.count
            let queue = try HeldCardAnswer.list(await ask(ServiceCall(.listHeld, caller: Self.supervisor), nodes))
            return both.allSatisfy { ($0.state != "cancelled") == counts && $0.holds.hasCancellation == isHeld }
                && entries == (counts ? 1 : 0) && queue.map(\.code) == (isHeld ? ["R373"] : [])
        }
    }

    @Test func aCancelledCardIsRestoredOnce() async throws {
        let nodes = try await JoinedNodes()
        let (node, verdict) = (nodes.node, try recentVerdict(nodes))
        let record = try number(await node.submit(Array(verdict.utf8), kind: nil, caller: Self.clerk))
        #expect(codes(try await node.restore(number: record, reason: "ERR", caller: Self.clerk)) == ["V011"])
        _ = try number(await node.cancel(number: record, reason: "DUP", caller: Self.clerk))
        try await until(record, counts: false, nodes)
        let restoration = try number(await node.restore(number: record, reason: "ERR", caller: Self.clerk))
        let repeated = try await node.restore(number: record, reason: "ERR", caller: Self.clerk)
        #expect(repeated == .repeated(number: restoration))
        try await until(record, counts: true, nodes)
        try await nodes.close()
    }

    @Test func anOfficersCancellationOfASignedCardWaitsForASupervisor() async throws {
        let nodes = try await JoinedNodes()
        let (node, today) = (nodes.node, SystemClock.today.text)
        let sender = SenderRegisterRequest(
            code: "COURT-KZ-39", certificate: SampleKeys.rsaCertificate,
            act: ActFields(number: "1-s", date: today, basis: "Order 1"))
        _ = try await nodes.service.decisions.registerSender(sender, caller: Caller(officer: "root@socket"))
        try await nodes.centre.until("the office knows the sender") { node.senderRegister.sender(sender.code) != nil }
        let signing = try SenderSigning(keyPEM: SampleKeys.rsaPrivateKey, certificatePEM: SampleKeys.rsaCertificate)
        func submit(_ card: String) async throws -> String {
            try number(await node.submit(signing.sign(Array(card.utf8)), kind: nil, caller: Self.clerk))
        }
        let record = try await submit(recentVerdict(nodes))
        func cancel() async throws -> [String] {
            codes(try await node.cancel(number: record, reason: "ERR", caller: Self.clerk))
        }
        func restore() async throws -> SubmissionOutcome {
            try await nodes.service.restore(number: record, reason: "ERR", caller: Self.supervisor)
        }

        #expect(try await cancel().contains("R373"))
        #expect(try await cancel() == ["repeat"])
        try await until(record, counts: true, isHeld: true, nodes)
        _ = try number(await restore())
        try await until(record, counts: true, nodes)

        #expect(try await cancel().contains("R373"), "a rejection covers no later cancellation")
        try await until(record, counts: true, isHeld: true, nodes)
        let request = HeldConfirmRequest(number: record, basis: "letter 1")
        for _ in 1...2 {
            _ = try await ask(ServiceCall(.confirmHeld, body: request.json.bytes(), caller: Self.supervisor), nodes)
        }
        try await until(record, counts: false, nodes)
        _ = try number(await restore())
        try await until(record, counts: true, nodes)

        _ = try await submit(
            """
            {"form_code":"CT-1","kind":"CAN","doc_id":"c1","doc_date":"\(today)","sender_subject":"COURT-KZ-39",\
            "sender_unit":"1","supersedes":"ct1-000102","correction_reason":"ERR",\
            "official":"b.seitqali"}
            """)
        try await until(record, counts: false, nodes)
        #expect(codes(try await restore()) == ["V003"])
        try await nodes.close()
    }
}
