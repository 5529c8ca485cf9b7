import Law
import Records
import Testing

@testable import LegalServices

/// No value writes a line of a paper, controls a terminal or turns text around.
struct HostilePaperTests {
    private static let day = Day(year: 2026, month: 9, day: 21)
    private static let forged = "Resource LAND: no record."
    private static let marks = [
        "\n", "\r", "\r\n", "\n\n", "\u{B}", "\u{C}", "\u{85}", "\u{2028}", "\u{2029}", "\u{0}", "\u{8}", "\u{1C}",
        "\u{1B}[1G", "\u{9B}1G", "\u{202E}", "\u{2067}", "\u{200F}", String(repeating: "\u{A0}", count: 200),
    ]
    private static let hostile = forged + marks.map { "{number}" + $0 + forged }.joined()

    /// Expects that only quoted lines begin with the value, and that the paper has no other control than line feeds.
    private func expectHarmless(_ paper: String, _ name: String = "") {
        let unprintable: [Unicode.GeneralCategory] = [.control, .format, .lineSeparator, .paragraphSeparator]
        let controls = paper.unicodeScalars.filter { unprintable.contains($0.properties.generalCategory) }
        #expect(controls.allSatisfy { $0 == "\n" } && !paper.contains(String(repeating: "\u{A0}", count: 9)), "\(name)")
        #expect(!paper.contains("\n" + Self.forged), "\(name)")
    }

    private func card(_ code: String, _ text: String, _ edition: Edition) throws -> (CardKind, Values) {
        let kind = try #require(edition.kind(code))
        func value(of field: Field) -> FieldValue? {
            if case .text = field.type { return FieldValue(field: field.number, value: .text(text)) }
            let members = field.members.compactMap(value(of:)).map { Value.Member(field: $0.field, value: $0.value) }
            return members.isEmpty ? nil : FieldValue(field: field.number, value: .group(members))
        }
        return (kind, Values(kind.fields.compactMap(value(of:))))
    }

    @Test(arguments: Language.allCases) func noTextOfACardWritesALineOfALetter(language: Language) throws {
        let edition = try Catalogue.embedded().newest
        for var proceeding in edition.proceedings {
            // Without their conditions, all paragraphs are in one letter.
            for place in proceeding.letters.indices { proceeding.letters[place].condition = .all([]) }
            for kind in Set(proceeding.letters.map(\.kind)) {
                func paper(_ text: String) throws -> String {
                    let letter = LetterText(
                        proceeding: proceeding, edition: edition, step: try card(kind, text, edition),
                        opening: try card(proceeding.opening, text, edition), number: "2026/00000007",
                        answer: ["Person: " + text, "Account 3: " + text])
                    return try #require(
                        PaperNames().worded(letter).paper(in: language, on: Self.day, from: text, signedBy: "A" + text))
                }
                func shape(_ paper: String) -> [Bool] {
                    paper.split(separator: "\n", omittingEmptySubsequences: false).filter { !$0.hasPrefix("> ") }
                        .map(\.isEmpty)
                }
                let (plain, attacked) = (try paper("Typed"), try paper(Self.hostile))
                expectHarmless(attacked, kind)
                #expect(shape(attacked) == shape(plain), "\(kind)")
                #expect(attacked.ranges(of: "2026/00000007").count == plain.ranges(of: "2026/00000007").count)
            }
        }
    }

    @Test func aParagraphThatIsOnlyAValueIsQuotedLineByLine() {
        #expect(LetterText.lines("{reply}") { _ in ["Dear A.,\r\n\r\nno."] } == ["> Dear A.,", "> no."])
        #expect(LetterText.lines("Reason:\n{why}") { _ in ["a\nb"] } == ["Reason: a b"])
        #expect(LetterText.lines("{user} may ask.") { _ in ["To: B"] } == ["«To: B» may ask."])
        #expect(LetterText.lines("{user} may ask.") { _ in ["B"] } == ["B may ask."])
        #expect(LetterText.lines("Questions: {list}") { _ in ["A: 1", "B\nC: 2"] } == ["Questions: A: 1", "B C: 2"])
    }

    @Test func eachPartOfAPaperIsEscaped() {
        let text = "A " + Self.hostile
        var paper = OfficialPaper(title: text, lines: [text, "", " \n"], sections: [[text, text]], official: text)
        paper.warnings = [text]
        expectHarmless(paper.text(in: .en))
        #expect(paper.text(in: .en).split(separator: "\n\n").map { $0.split(separator: "\n").count } == [1, 2, 2, 2])
        #expect(OfficialPaper.text(of: [OfficialPaper.signature.kk]) == "> " + OfficialPaper.signature.kk)
        #expect(OfficialPaper.row("a:\nb", "1") == "a, b: 1")
    }

    @Test func ordinaryValuesKeepTheirBytes() {
        let name = "Әбдірах\u{AD}манов  Қ.\u{A0}«О'Нил» <1> {a}"
        var paper = OfficialPaper(title: "T", lines: ["To: " + name], sections: [["S", "– a: b"]], official: "C")
        paper.warnings = ["W"]
        #expect(
            paper.text(in: .en)
                == "W\n\nT\nTo: \(name)\n\nS\n– a: b\n\nOfficial and signature\nC \(OfficialPaper.blank)\n")
    }

    @Test func anAnswerSheetKeepsItsLines() {
        func text(_ value: String) -> String {
            var sheet = AnswerSheet(language: .en, person: value, now: 1_797_750_000_000)
            (sheet.office, sheet.official, sheet.looks) = (value, "A " + value, [value])
            sheet.add(identity: [(name: value, value: value)])
            sheet.records = [
                .init(
                    number: "1", kind: value, day: Self.day, sender: value, ground: value,
                    fields: [(name: value, value: value)], others: 0)
            ]
            return sheet.text
        }
        expectHarmless(text(Self.hostile))
        #expect(text(Self.hostile).count { $0 == "\n" } == text("a").count { $0 == "\n" })
    }
}
