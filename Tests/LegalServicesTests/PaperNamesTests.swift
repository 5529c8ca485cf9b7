import Law
import Records
import Reports
import Testing

@testable import LegalServices

struct PaperNamesTests {
    private static let day = Day(year: 2026, month: 9, day: 21)
    private let edition: Edition
    private var names = PaperNames()

    init() throws {
        edition = try Catalogue.embedded().newest
        let act = Decision.Act(number: "41", date: Self.day, basis: "Order 25", officer: "a")
        let sender = SenderRegistration(code: "POL-39", name: "Police", certificate: nil)
        names.senders.apply(Decision(act: act, matter: .senderRegistered(sender)))
    }

    /// Returns a card with the codes that the program writes, and with a full stop after each typed text.
    private func card(_ code: String, _ sender: String, _ official: String) throws -> (CardKind, Values) {
        let kind = try #require(edition.kind(code))
        let values = kind.fields.compactMap { field -> FieldValue? in
            guard case .text = field.type else { return nil }
            let typed = field.path == "place" ? "http://example.kz/ (1-M, 2025-9M)" : "Typed."
            let text = field.role == .sender ? sender : field.role == .official ? official : typed
            return FieldValue(field: field.number, value: .text(text))
        }
        return (kind, Values(values))
    }

    @Test(arguments: [("centre", "officer:a.omarova"), ("KZ-39", "system:root"), ("POL-39", "Omarova A.")])
    func noLetterHasACodeOrTwoFullStops(sender: String, official: String) throws {
        for var proceeding in edition.proceedings {
            // Without their conditions, all paragraphs are in one letter.
            for place in proceeding.letters.indices { proceeding.letters[place].condition = .all([]) }
            for kind in Set(proceeding.letters.map(\.kind)) {
                let letter = LetterText(
                    proceeding: proceeding, edition: edition, step: try card(kind, sender, official),
                    opening: try card(proceeding.opening, sender, official), number: "2026/00000007")
                for language in Language.allCases {
                    let paper = try #require(
                        names.worded(letter).paper(in: language, on: Self.day, from: "", signedBy: ""))
                    let codes = [sender + ",", "officer:a", "system:", "2025-9M", "Typed..", "{"]
                    #expect(codes.filter { paper.contains($0) } == [], "\(paper)")
                }
            }
        }
    }

    @Test func anAddressOfFiguresNamesFormAndDays() {
        func address(_ text: String) -> String { FigureAddress.worded(text, in: edition, .ru) }
        #expect(address("a.kz (1-P-SEARCH, 2025-9M)") == "a.kz (форма № 1-Р, 01.01.2025–30.09.2025)")
        #expect(!address("a.kz (PROS-SUPERV, 2025)").contains("PROS"))
        for typed in ["Сборник (Астана, 2025)", "()", ")", ""] { #expect(address(typed) == typed) }
    }

    @Test func aSenderWithoutANameKeepsItsCode() {
        #expect(["POL-39", "POL-75"].map { names.sender($0, in: edition, .en) } == ["Police", "POL-75"])
    }
}
