/// Paper that an office signs, such as a letter or an answer sheet. Each line of its text is a paragraph, and an empty
/// line precedes each section.
///
/// Every string is one line, whatever it contains. Only this type writes line breaks, so no value can forge a line.
package struct OfficialPaper: Sendable {
    /// Warnings above the title.
    package var warnings: [String] = []
    package var title: String
    /// Lines below the title: who writes to whom, number and day, and then the text.
    package var lines: [String]
    /// Further sections, each with its title first.
    package var sections: [[String]]
    /// Official who signs; empty if the paper leaves room for the name.
    package var official: String

    package init(title: String, lines: [String], sections: [[String]] = [], official: String = "") {
        self.title = title
        self.lines = lines
        self.sections = sections
        self.official = official
    }

    package func text(in language: Language) -> String {
        let room = official.isEmpty ? Self.signer(in: language) : [official + " " + Self.blank]
        let signature = Self.signature[language] + "\n" + Self.text(of: room)
        return Self.text(ofSections: [warnings, [title] + lines] + sections) + "\n\n" + signature + "\n"
    }

    // MARK: Escaping

    /// Returns the text of lines without head and signature. Blank lines are left out, since they would end a section.
    package static func text(of lines: [String]) -> String {
        lines.map(escaped).filter { !$0.allSatisfy(\.isWhitespace) }.map { line in
            // Readers end a paper at this heading.
            Language.allCases.contains { signature[$0] == line } ? quoted(line) : line
        }.joined(separator: "\n")
    }

    static func text(ofSections sections: [[String]]) -> String {
        sections.map(text(of:)).filter { !$0.isEmpty }.joined(separator: "\n\n")
    }

    /// Returns the text with a space for each character that ends a line, controls a terminal or turns text around.
    package static func escaped(_ text: String) -> String {
        var (line, blanks) = (String.UnicodeScalarView(), 0)
        for scalar in text.unicodeScalars {
            let shown = isPrintable(scalar) ? scalar : " "
            blanks = shown.properties.isWhitespace ? blanks + 1 : 0
            if blanks <= maxBlanks { line.append(shown) }
        }
        return String(line)
    }

    /// Longest run of spaces. A longer one could push the rest of a value to the start of the next printed line.
    private static let maxBlanks = 4

    private static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .lineSeparator, .paragraphSeparator: false
        // The soft hyphen and the joiners occur inside names.
        case .format: scalar == "\u{AD}" || scalar == "\u{200C}" || scalar == "\u{200D}"
        default: true
        }
    }

    /// Marks a line whose words are not the office's own.
    package static func quoted(_ line: String) -> String { "> " + line }

    /// Returns a value that begins a line. It gets quotation marks if it could pass for a named fact or a list item.
    package static func leading(_ value: String) -> String {
        let text = escaped(value)
        let isMarkup =
            text.unicodeScalars.contains(":")
            || ["–", ">"].contains(text.unicodeScalars.first { !$0.properties.isWhitespace })
        return isMarkup ? "«\(text)»" : text
    }

    /// Returns a row of a table. Its first column ends at the first colon, so the name keeps none.
    package static func row(_ name: String, _ value: String) -> String {
        escaped(name).replacing(": ", with: ", ") + ": " + value
    }

    // MARK: Head and signature

    /// Returns the lines with which a letter begins.
    ///
    /// - Parameters:
    ///   - number: left out if it is empty.
    ///   - office: the body that writes; empty if the officer has none.
    ///   - addressee: empty if somebody writes it by hand.
    package static func head(
        number: String, day: Day, from office: String, to addressee: String, in language: Language
    ) -> [String] {
        let facts = [
            (Self.number, number), (Self.day, day.words), (from, office.isEmpty ? anyOffice[language] : office),
            (to, addressee.isEmpty ? blank : addressee),
        ]
        return facts.filter { !$0.1.isEmpty }.map { "\($0.0[language]): \($0.1)" }
    }

    /// Room for something that is written by hand.
    package static let blank = "____________________"

    /// Returns the lines in which an official who is not named writes name, signature and date.
    package static func signer(in language: Language) -> [String] {
        [name, ownSignature, day].map { "\($0[language]): \(blank)" }
    }

    private static let name = Labels(en: "Name and post", kk: "Аты-жөні, лауазымы", ru: "Ф. И. О., должность")
    private static let ownSignature = Labels(en: "Signature", kk: "Қолы", ru: "Подпись")
    package static let number = Labels(en: "Number", kk: "Нөмірі", ru: "Номер")
    package static let day = Labels(en: "Date", kk: "Күні", ru: "Дата")
    package static let from = Labels(en: "From", kk: "Кімнен", ru: "От кого")
    package static let to = Labels(en: "To", kk: "Кімге", ru: "Кому")
    /// Names of the same lines on a certificate or an answer sheet.
    package static let moment = Labels(en: "Date and time", kk: "Күні мен уақыты", ru: "Дата и время")
    package static let issuedBy = Labels(en: "Issued by", kk: "Кім берді", ru: "Кем выдана")
    package static let issuedTo = Labels(en: "Issued to", kk: "Кімге берілді", ru: "Выдана")
    /// Stands for the body of an officer who has none.
    package static let anyOffice = Labels(
        en: "authorised body for legal statistics and special accounts",
        kk: "құқықтық статистика және арнайы есепке алу саласындағы уәкілетті орган",
        ru: "уполномоченный орган в области правовой статистики и специальных учётов")
    package static let signature = Labels(
        en: "Official and signature", kk: "Лауазымды адам және қолы", ru: "Должностное лицо и подпись")
}
