import Law
import NodeBase
import Records
import Reports
package import TerritoryShard

/// Words that papers show in place of the codes on cards: senders, logins, forms and periods.
package struct PaperNames: Sendable {
    var senders = SenderRegister()
    var officers = OfficerRegister()

    /// Returns the registered name of a sender, or its office. A text without either stays as it is.
    func sender(_ code: String, in edition: Edition, _ language: Language) -> String {
        if let name = senders.sender(code)?.name, !name.isEmpty { return name }
        return Self.office(code, in: edition, language) ?? code
    }

    /// Returns the name of the centre or of a territorial office; nil for the code of another body.
    static func office(_ code: String, in edition: Edition, _ language: Language) -> String? {
        let body = OfficialPaper.anyOffice[language]
        return code == AuthorName.centre.place ? body : edition.region(code).map { body + ", " + $0.labels[language] }
    }

    /// Returns name and post for a login, and room to write them for a system account.
    private func official(_ text: String) -> String {
        if let name = officers.officer(named: text)?.nameWithPost, !name.isEmpty { return name }
        return JournalName(text).login ?? (text.hasPrefix("system:") ? OfficialPaper.blank : text)
    }

    /// Returns the address of published figures with words for its ending, such as `(1-M, 2025-9M)`. The card keeps the
    /// codes, because its letter has three languages.
    static func address(_ text: String, in edition: Edition, _ language: Language) -> String {
        guard text.hasSuffix(")"), let start = text.lastIndex(of: "(") else { return text }
        let codes = text[start...].dropFirst().dropLast().split(separator: ", ").map(String.init)
        guard codes.count == 2, let form = edition.form(codes[0]), let period = ReportPeriod(codes[1]) else {
            return text
        }
        let code = form.code(in: language)
        let name = code.isEmpty ? form.labels : Labels(en: "form \(code)", kk: "№ \(code) нысан", ru: "форма № \(code)")
        return "\(text[...start])\(name[language]), \(ReleasedFigures.days(period)))"
    }

    /// Returns the letter with words in place of its codes.
    func worded(_ letter: LetterText) -> LetterText {
        var worded = letter
        worded.wording = { text, field, language in
            if field.role == .sender { return sender(text, in: letter.edition, language) }
            if field.role == .official { return official(text) }
            return field.path == letter.proceeding.site?.field ? Self.address(text, in: letter.edition, language) : nil
        }
        return worded
    }
}

extension PaperNames {
    package init(_ law: NationLaw) { self.init(senders: law.senders, officers: law.officers) }
}
