import Contract
import Law
import TestSupport
import Testing

@testable import Node
@testable import NodeBase
@testable import Replication

/// Storage of proofs of amendments, and journal of reads, at a territory and at the centre.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct LookTests {
    private static let amendment = """
        "sender_subject":"POL-KZ-39","sender_unit":"Archive","official":"Omarova","doc_date":"2026-03-11",\
        "supersedes":"wn1-000004","correction_reason":"ERR","carrier":"PAPER","keyed_by":"Clerk A",\
        "original_ref":"Case 7, sheet 3","signature":"MEUCIQ","cert_id":"POL-KZ-39-1"
        """

    /// The weekly check of the journal looks for this mark. It must not find every registrar.
    @Test func onlyALookWithoutAnyReasonIsMarked() {
        func basis(_ caller: Caller) -> String {
            AccessNote.text(AccessNote.basis, in: AccessNote.writes(of: "record.show", by: caller, terms: ""))
        }
        #expect(basis(Caller(officer: "aliya", purpose: "Read a record")) == "")
        #expect(basis(Caller(officer: "aliya", basis: "\u{200B}")) == "none given")
        #expect(basis(Caller(officer: "aliya", basis: "case 39-7")) == "case 39-7")
    }

    @Test func amendmentsKeepTheirProofsAndTheJournalNamesReadRecords() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start()
        let node = try #require(territory.node)
        try await centre.untilConnected(node)
        let kind = try #require(node.catalogue.newest.kind("WN-1"))
        let clerk = Caller(officer: "clerk")
        func submit(_ text: String) async throws -> String {
            let outcome = try await node.submit(Array(text.utf8), kind: nil, caller: clerk)
            guard case .registered(let number, _) = outcome else {
                Issue.record("refused: \(outcome)")
                return ""
            }
            return number
        }
        let number = try await submit(kind.example)
        _ = try await submit(
            #"{"doc_id":"c1","form_code":"WN-1","kind":"COR","case_body":"Rudny","# + Self.amendment + "}")
        _ = try await submit(#"{"doc_id":"c2","form_code":"WN-1","kind":"CAN","# + Self.amendment + "}")

        let officer = Caller(officer: "aliya", basis: "case 39-7", purpose: "an appeal")
        let history = try await node.history(number, caller: officer)
        #expect(history.map(\.act) == ["register", "correct", "cancel"])
        for line in history.dropFirst() {
            guard case .object(let members) = line.written else {
                Issue.record("\(line.act) has no object of fields")
                continue
            }
            let written = Set(members.map(\.name))
            #expect(
                written.isSuperset(of: ["carrier", "keyed_by", "original_ref", "signature", "cert_id", "official"]),
                "\(line.act) keeps \(written)")
        }

        let own = try await node.journal(AuditLogFilter(officer: "aliya", limit: 9), caller: officer)
        #expect(own.map(\.records) == [[number]])
        #expect(own.first?.basis == "case 39-7" && own.first?.purpose == "an appeal")
        try await centre.until("the centre's journal finds the read by the person's number") {
            let found = try await centre.node.journal(AuditLogFilter(iin: "850707100017", limit: 9), caller: officer)
            return found.contains { $0.officer == "aliya" && $0.records == [number] && $0.basis == "case 39-7" }
        }

        let writer = Caller(officer: "marat", basis: "case 39-8", purpose: "an answer")
        let service = try #require(node as? TerritoryService)
        _ = try await service.ownJournal.shown(try service.found(number, writer), as: "letter.show", writer)
        let opened = try await node.journal(AuditLogFilter(officer: "marat", limit: 9), caller: officer)
        #expect(opened.map(\.records) == [[number]], "a letter shows the record")
        try await centre.until("the centre's journal finds the letter by the person's number") {
            let found = try await centre.node.journal(AuditLogFilter(iin: "850707100017", limit: 9), caller: officer)
            return found.contains { $0.action == "letter.show" && $0.records == [number] }
        }
        try await territory.stop()
        try await centre.close()
    }
}
