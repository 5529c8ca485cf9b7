import Contract
import TestSupport
import Testing

@testable import Law
@testable import LegalServices
@testable import Node
@testable import NodeBase
@testable import Records

/// Corrections in which a sender states a whole list, or names the record by its number.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct WholeListTests {
    private static let clerk = Caller(officer: "clerk")

    private static func amendment(
        _ id: String, of earlier: String = "cr1-000017", _ members: String, act: String = "COR",
        sender: String = "POL-KZ-39"
    ) -> String {
        """
        {"doc_id":"\(id)","form_code":"CR-1","kind":"\(act)","sender_subject":"\(sender)","sender_unit":"Archive",\
        "official":"Omarova","doc_date":"2026-03-11","supersedes":"\(earlier)",\(members)"correction_reason":"ERR"}
        """
    }

    /// Returns the number, `repeat NUMBER`, or the codes of the problems.
    private func submit(_ text: String, _ node: any RunningNode) async throws -> String {
        switch try await node.submit(Array(text.utf8), kind: nil, caller: Self.clerk) {
        case .registered(let number, _): number
        case .repeated(let number): "repeat " + number
        case .refused(let problems): problems.map(\.code).joined(separator: " ")
        case .sound: "sound"
        }
    }

    private func card(_ node: TerritoryService, id: String = "cr1-000017") throws -> String {
        try #require(node.catalogue.newest.kind("CR-1")).example.replacing("cr1-000017", with: id)
            .replacing(#""act_from":"#, with: #""marks":["ALCO","GROUP"],"act_from":"#)
    }

    private func marks(_ number: String, _ node: TerritoryService) throws -> [Value] {
        let record = try #require(try node.record(numbered: number))
        return record.merged.elements(of: try #require(record.kind.field(path: "marks")).number)
    }

    @Test func theDifferenceOfAWholeListKeepsWhatAnotherAuthorChangedMeanwhile() throws {
        let catalogue = try Catalogue.embedded()
        let text = Self.amendment("c1", #""marks":["ALCO","DRUG","DRUG"],"#)
        var checker = Checker(catalogue: catalogue)
        let received = Day(year: 2026, month: 3, day: 11).firstMillisecond
        let checked = checker.check(Array(text.utf8), in: CheckContext(territory: nil, receivedMilliseconds: received))
        guard case .accepted(let document) = checked else {
            Issue.record("the correction was refused: \(checked)")
            return
        }
        let list = try #require(document.kind.field(path: "marks")).number
        var state = RecordState()
        func apply(_ act: DocumentAct, author: UInt32, index: EntryIndex, _ writes: [Write]) {
            let at = LogAddress(author: AuthorNumber(author), index: index)
            let source = RecordState.Source(at: at, act: act, stamp: Stamp(milliseconds: 1), suspect: false)
            state.apply(source, clear: [], opened: writes)
        }
        let first = ["ALCO", "GROUP"].enumerated().map { Write(field: list, place: UInt16($0), value: .text($1)) }
        apply(.register, author: 4, index: 1, first)
        let seen = state.view { _ in true }
        #expect(
            document.resolvingLists(in: seen).changes == [.remove(list, .text("GROUP")), .add(list, .text("DRUG"))])

        let own = try seen.correction(document.resolvingLists(in: seen).changes.map(Change.init))
        let other = try seen.correction([.remove(list, .text("ALCO")), .add(list, .text("OTHER"))])
        apply(.correct, author: 4, index: 2, own)
        apply(.correct, author: 5, index: 1, other)
        #expect(state.view { _ in true }.elements(of: list) == [.text("DRUG"), .text("OTHER")])
    }

    @Test func aRepeatOfAWholeListStaysARepeatAfterLaterCorrections() async throws {
        let nodes = try await JoinedNodes()
        let node = nodes.node
        let opened = try await submit(try card(node), node)
        let first = Self.amendment("c1", #""marks":["ALCO","DRUG"],"#)
        let number = try await submit(first, node)
        #expect(try marks(opened, node) == [.text("ALCO"), .text("DRUG")])
        _ = try await submit(Self.amendment("c2", #""marks":[],"#), node)

        #expect(try await submit(first, node) == "repeat " + number)
        let respelled = Self.amendment("c1", of: opened, #""marks":["DRUG","ALCO"],"#)
        #expect(try await submit(respelled, node) == "repeat " + number)
        #expect(try await submit(Self.amendment("c1", #""marks":["DRUG"],"#), node) == "V004")
        #expect(try marks(opened, node) == [])
        _ = try await submit(Self.amendment("c3", "", act: "CAN"), node)
        #expect(try await submit(respelled, node) == "repeat " + number)
        try await nodes.close()
    }

    @Test func aNumberLeadsOnlyToARecordOfTheSameSender() async throws {
        let nodes = try await JoinedNodes()
        let node = nodes.node
        let (one, two) = (try await submit(try card(node), node), try await submit(try card(node, id: "b"), node))
        let change = #""marks":["DRUG"],"#
        #expect(try await submit(Self.amendment("c1", of: one, change, sender: "COURT-10"), node) == "V011")
        #expect(try await submit(Self.amendment("c1", of: "2026/99999999", change), node) == "V011")
        let correction = try await submit(Self.amendment("c1", of: one, change), node)
        #expect(try marks(one, node) == [.text("DRUG")] && marks(two, node).count == 2)

        try await nodes.centre.until("the territory has the confirmed number") {
            try node.record(numbered: two)?.confirmed != nil
        }
        let confirmed = ConfirmedNumber(try #require(try node.record(numbered: two)?.confirmed)).text
        let cancellation = try await submit(Self.amendment("c2", of: confirmed, "", act: "CAN"), node)
        #expect(try node.record(numbered: two)?.merged.isCancelled == true)
        #expect(try await submit(Self.amendment("c2", of: "b", "", act: "CAN"), node) == "repeat " + cancellation)
        #expect(try await submit(Self.amendment("c2", of: one, "", act: "CAN"), node) == "V004", "another record")
        _ = try await submit(Self.amendment("c3", of: correction, "", act: "CAN"), node)
        #expect(try node.record(numbered: one)?.merged.isCancelled == true)
        try await nodes.close()
    }
}
