/// Paper that an office signs, such as a letter or an answer sheet. Each line of its text is a paragraph, and an empty
/// line precedes each section.
package struct OfficialPaper: Sendable {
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
        let signature = [Self.signature[language]] + room
        return ([[title] + lines] + sections + [signature]).map { $0.joined(separator: "\n") }
            .joined(separator: "\n\n") + "\n"
    }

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
