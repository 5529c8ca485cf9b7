import Foundation
import Law
import TestSupport
import Testing

/// Checks that pages and papers use the terms of the Kazakh text of Law 510, and one Russian word for each term.
struct LawTermTests {
    /// Term in English, the Kazakh word of the law without an ending, and the place in the law that has it.
    private static let terms: [(english: String, kazakh: String, place: String)] = [
        ("legal statistics", "құқықтық статистика", "Art. 1, 1)"),
        ("statistical observation", "статистикалық байқау", "Art. 1, 6)"),
        ("departmental account", "ведомстволық есепке алу", "Art. 1, 10)"),
        ("special account", "арнайы есепке алу", "Art. 1, 11)"),
        ("authorised body", "уәкілетті орган", "Art. 1, 14)"),
        ("fingerprint record", "дактилоскопиялық есепке ал", "Art. 12(3), 2)"),
        ("missing persons", "хабарсыз жоғалып кет", "Art. 12(3), 4)"),
        ("unidentified corpse", "жеке басы анықталмаған мәйіт", "Art. 12(3), 5)"),
        ("incapable", "әрекетке қабілетсіз", "Art. 12(3), 7)"),
        ("enforcement document", "атқарушылық құжат", "Art. 12(3), 14)"),
        ("debtor", "борышкер", "Art. 12(3), 15)"),
        ("information exchange", "ақпарат алмасу", "Art. 16-1"),
        ("request for figures", "сұрау салу", "Art. 16-2"),
        ("personal data", "дербес деректер", "Art. 16-3"),
    ]

    /// Term in English, and its Russian word without an ending.
    private static let russianTerms = [
        ("legal statistics", "правов"), ("special account", "специальн"), ("authorised body", "уполномоченн"),
        ("information exchange", "информационн"), ("personal data", "персональн"), ("claim about", "обращени"),
        ("cancelled", "аннулир"), ("cancel the", "аннулир"), ("cancel this", "аннулир"), ("cancel it", "аннулир"),
        ("zero report", "нулев"),
    ]

    private struct Text {
        var english: String
        var kazakh: String
        var russian: String

        /// - Parameter kazakh: can have line ends, as in a source file.
        init(_ english: String, _ kazakh: String, _ russian: String) {
            func words(_ text: String) -> String {
                text.lowercased().split { $0.isWhitespace || $0 == "\\" }.joined(separator: " ")
            }
            (self.english, self.kazakh, self.russian) = (words(english), words(kazakh), words(russian))
        }
    }

    /// Returns the texts of the catalogue that no table of an office can contain as a column or a value.
    private static func textsOfCatalogue() throws -> [Text] {
        let edition = try CardDesk.catalogue.get().newest
        var labels = edition.kinds.map(\.labels)
        labels += edition.accountTypes.map(\.labels)
        labels += edition.proceedings.map(\.labels)
        labels += edition.rules.flatMap { [$0.message, $0.remedy] }
        labels += edition.forms.flatMap { $0.indicators.map(\.labels) }
        return labels.map { Text($0[.en], $0[.kk], $0[.ru]) }
    }

    /// Returns the texts of all `Labels` in the program.
    private static func textsOfProgram() throws -> [Text] {
        try Repository.files(under: "Sources", suffix: ".swift").flatMap { file in
            try Repository.text(of: file).components(separatedBy: "Labels(").dropFirst().compactMap { source -> Text? in
                let parts = source.components(separatedBy: "kk:")
                let last = parts.count > 1 ? parts[1].components(separatedBy: "ru:") : []
                return last.count > 1 ? Text(parts[0], last[0], last[1]) : nil
            }
        }
    }

    @Test func theKazakhTextsUseTheTermsOfTheLaw() throws {
        let texts = try Self.textsOfCatalogue() + Self.textsOfProgram()
        #expect(texts.count > 1_500, "the texts are read")
        for term in Self.terms {
            let named = texts.filter { $0.english.contains(term.english) }
            #expect(!named.isEmpty, "no text has «\(term.english)»")
            let other = named.map(\.kazakh).filter { !$0.contains(term.kazakh) }
            #expect(other == [], "Law 510, \(term.place): \(term.kazakh)")
        }
    }

    @Test func theRussianTextsHaveOneWordForEachTerm() throws {
        let texts = try Self.textsOfCatalogue() + Self.textsOfProgram()
        for (english, russian) in Self.russianTerms {
            let named = texts.filter { $0.english.contains(english) }
            #expect(!named.isEmpty, "no text has «\(english)»")
            #expect(named.map(\.russian).filter { !$0.contains(russian) } == [], "\(english): \(russian)")
        }
    }

    @Test func aLawHasOneNameOnAllKazakhPapers() throws {
        for file in try Repository.files(under: "Sources/Law/LawData/Editions", suffix: ".json") {
            let text = try Repository.text(of: file)
            #expect(!text.contains("(510-Заң") && !text.contains("(94-V Заңы"), "\(file): write № 510 Заң")
        }
    }
}
