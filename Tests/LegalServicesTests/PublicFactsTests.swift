import Contract
import Records
import TestSupport
import Testing

@testable import Law
@testable import LegalServices
@testable import NodeBase

/// Tests of what everybody may read about a proceeding under its number.
struct PublicFactsTests {
    private static let day = Day(year: 2026, month: 9, day: 21)
    private var cards: ProceedingCards

    init() throws { cards = ProceedingCards(try Catalogue.embedded()) }

    private func facts(of name: String) throws -> ProceedingCheckAnswer? {
        try cards.publicFacts(of: try #require(try cards.proceeding(named: name)), in: .en)
    }

    @Test mutating func anInspectionShowsBodyGroundAndDaysAndNoPerson() throws {
        let name = try cards.addExample("IN-1", on: Self.day)
        _ = try cards.addExample("IN-2", on: Self.day.adding(days: 1))
        _ = try cards.addExample("IN-2", on: Self.day, [("in1-000014", "in1-000015"), ("in2-000003", "in2-000004")])
        let answer = try #require(try facts(of: name))
        #expect(answer.stateName == "handed in" && answer.since == Self.day.text)
        #expect(answer.cards.map(\.day) == [Self.day.text, Self.day.adding(days: 1).text], "not those of another act")
        let shown = Dictionary(uniqueKeysWithValues: answer.cards[0].facts.map { ($0.path, $0.value) })
        #expect(shown["body"]?.contains("инспекциясы") == true)
        #expect(shown["term.from"] == "04.05.2026" && shown["term.to"] == "20.05.2026")
        #expect(answer.cards[1].facts.map(\.value) == ["11.06.2026"], "the extension")
        let text = String(decoding: answer.bytes, as: UTF8.self)
        for hidden in ["Қасымов", "Иванова", "Оспанов", "Сейтқали", "Ахметов", "940740000109", "Дала", "Абай"] {
            #expect(!text.contains(hidden), "\(hidden)")
        }
    }

    @Test(arguments: ["CR-4", "IN-6", "XB-1"])
    mutating func otherProceedingsTellStrangersNothing(opening: String) throws {
        let name = try cards.addExample(opening, on: Self.day)
        #expect(try facts(of: name) == nil)
    }
}
