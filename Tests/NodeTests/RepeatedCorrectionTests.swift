import Contract
import Law
@testable import Node
@testable import NodeBase
import TestSupport
import Testing

/// Documents that a sender submits again because the first answer was lost.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct RepeatedCorrectionTests {
    private let centre: BadPeerTests.Centre
    private let territory: CertificateTests.Territory
    private let node: any RunningNode

    init() async throws {
        centre = try await BadPeerTests.Centre()
        territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
        try await territory.start()
        node = try #require(territory.node)
    }

    private func close() async throws {
        try await territory.stop()
        try await centre.close()
    }

    /// Submits a document as a clerk, to the territory's node if no other one is given.
    private func submit(_ text: String, at taker: (any RunningNode)? = nil) async throws -> SubmissionOutcome {
        try await (taker ?? node).submit(Array(text.utf8), kind: nil, caller: Caller(officer: "clerk"))
    }

    private static func amendment(_ id: String, _ members: String) -> String {
        """
        {"doc_id":"\(id)","form_code":"CR-1","sender_subject":"POL-KZ-39","sender_unit":"Archive",\
        "official":"Omarova","doc_date":"2026-03-11","supersedes":"cr1-000017","correction_reason":"ERR",\(members)}
        """
    }

    @Test func aRegisteredCorrectionKeepsItsNumberWhenItNoLongerFitsTheRecord() async throws {
        let card = try #require(node.catalogue.newest.kind("CR-1")).example
        let marked = card.replacing(#""severity":"#, with: #""marks":["ALCO"],"severity":"#)
        guard case .registered = try await submit(marked) else { throw BadPeerTests.Centre.Wrong() }
        let removal = #""kind":"COR","marks":{"remove":["ALCO"]}"#
        guard case .registered(let number, _) = try await submit(Self.amendment("c1", removal)) else {
            throw BadPeerTests.Centre.Wrong()
        }

        #expect(try await submit(Self.amendment("c1", removal)) == .repeated(number: number))
        guard case .refused(let problems) = try await submit(Self.amendment("c2", removal)) else {
            Issue.record("another correction removed the same mark")
            return
        }
        #expect(problems.map(\.code) == ["V011"])

        guard case .registered = try await submit(Self.amendment("c3", #""kind":"CAN""#)) else {
            throw BadPeerTests.Centre.Wrong()
        }
        #expect(try await submit(Self.amendment("c1", removal)) == .repeated(number: number))
        try await close()
    }

    @Test func aCorrectionWhoseSeverityFollowedItsArticleKeepsItsNumberInAnotherSpelling() async throws {
        let card = try #require(node.catalogue.newest.kind("CR-1")).example
        guard case .registered = try await submit(card) else { throw BadPeerTests.Centre.Wrong() }
        let change = #""kind":"COR","articles":{"remove":[{"code":"CC-188","part":"2"}],"add":[{"code":"188 ч.3"}]}"#
        guard case .registered(let number, _) = try await submit(Self.amendment("c1", change)) else {
            throw BadPeerTests.Centre.Wrong()
        }
        let spelled = Self.amendment("c1", change.replacing("188 ч.3", with: "кража, часть 3"))
        #expect(try await submit(spelled) == .repeated(number: number))
        try await close()
    }

    @Test func anotherCardWithTheSameIdIsRefused() async throws {
        let card = try #require(node.catalogue.newest.kind("CR-1")).example
        guard case .registered(let number, _) = try await submit(card) else { throw BadPeerTests.Centre.Wrong() }
        let other = card.replacing(#""severity":"#, with: #""marks":["ALCO"],"severity":"#)
        guard case .refused(let problems) = try await submit(other) else {
            Issue.record("another card took the id of a registered one")
            return
        }
        #expect(problems.map(\.code) == ["V004"])
        #expect(try await submit(card) == .repeated(number: number))
        try await close()
    }

    @Test func aRegisteredCardKeepsItsNumberWhenTheRecordThatItNamesIsCancelled() async throws {
        let start = try #require(node.catalogue.newest.kind("WN-1")).example
        let end = try #require(node.catalogue.newest.kind("WN-2")).example
            .replacing("POL-KZ-75", with: "POL-KZ-39").replacing("KZ-75", with: "KZ-39")
            .replacing("1526384", with: "1519928")
        guard case .registered = try await submit(start), case .registered(let number, _) = try await submit(end),
            case .registered = try await submit(
                Self.amendment("c1", #""kind":"CAN""#).replacing("CR-1", with: "WN-1")
                    .replacing("cr1-000017", with: "wn1-000004"))
        else { throw BadPeerTests.Centre.Wrong() }

        #expect(try await submit(end) == .repeated(number: number))
        guard case .refused(let problems) = try await submit(end.replacing("wn2-000003", with: "other")) else {
            Issue.record("a new card names a cancelled record")
            return
        }
        #expect(problems.map(\.code) == ["V403"])
        try await close()
    }

    @Test func aStepOfAProceedingKeepsItsNumberAtATerritoryAndAtTheCentre() async throws {
        // A new cluster gets the cards of later levels after its first election.
        try await centre.until("both nodes know the card") {
            [node, centre.node].allSatisfy { $0.catalogue.newest.kind("RQ-2") != nil }
        }
        let request = try #require(node.catalogue.newest.kind("RQ-1")).example
        let example = try #require(node.catalogue.newest.kind("RQ-2")).example
        for (place, taker) in [("territory", node), ("centre", centre.node)] {
            let opening = request.replacing("rq1-000001", with: "request-" + place)
            guard case .registered(let opened, _) = try await submit(opening) else {
                throw BadPeerTests.Centre.Wrong()
            }
            try await centre.until("the centre has the request") {
                (try? await centre.node.proceeding(opened, language: .en, caller: Caller(officer: "clerk"))) != nil
            }
            let step = example.replacing("KZ-39/rq1-000001", with: "POL-KZ-39/request-" + place)
                .replacing("rq2-000001", with: "step-" + place)
            let first = try await submit(step, at: taker)
            guard case .registered(let number, _) = first else {
                Issue.record("the \(place) refuses the step: \(first)")
                continue
            }
            #expect(try await submit(step, at: taker) == .repeated(number: number))
            let changed = step.replacing(#""REFUSED""#, with: #""LEFT""#)
            try #require(changed != step)
            guard case .refused(let problems) = try await submit(changed, at: taker) else {
                Issue.record("the \(place) takes another decision for a repetition")
                continue
            }
            #expect(problems.map(\.code) == ["V004"])
        }
        try await close()
    }
}
