import Contract
import Law
import Testing

@testable import LegalServices
@testable import NodeBase

struct LetterGapTests {
    @Test func theLetterOfARoleThatSeesNoPersonHasAGapForEachFreeText() throws {
        var cards = ProceedingCards(try .embedded())
        let day = Day(year: 2026, month: 9, day: 21)
        let name = try cards.add(
            "RQ-1", "q1", sender: "KZ-39", on: day, texts: [("requester", "PRIVATE"), ("letter_no", "12-4")])
        let step = [("request_ref", name), ("seen", name), ("outcome", "LEFT"), ("why", "Цой Виктор отозвал запрос")]
        try cards.add("RQ-2", "q2", sender: "KZ-39", on: day, texts: step)
        let found = try #require(try cards.proceeding(named: name))
        func letter(for caller: Caller) throws -> String {
            try ProceedingRendering(language: .en, today: day).letter(
                found, step: found.record(of: found.state.last), opening: found.opening, from: nil, names: PaperNames(),
                for: caller)
        }
        var caller = Caller(officer: "officer:a")
        #expect(try letter(for: caller).contains("Reason: Цой Виктор"))
        caller.reach = .decided
        let own = try letter(for: caller)
        #expect(own.contains("Reason: ________") && own.contains("12-4") && !own.contains("Цой"), "\(own)")
    }
}
