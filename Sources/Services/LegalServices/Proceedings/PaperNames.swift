import Law
import NodeBase
import Records
import Reports
package import StoreBase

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
        return AuditedOfficer(text).login ?? (text.hasPrefix("system:") ? OfficialPaper.blank : text)
    }

    /// Returns the letter with words in place of its codes.
    func worded(_ letter: LetterText) -> LetterText {
        var worded = letter
        worded.wording = { text, field, language in
            if field.role == .sender { return sender(text, in: letter.edition, language) }
            if field.role == .official { return official(text) }
            guard field.path == letter.proceeding.site?.field else { return nil }
            return FigureAddress.worded(text, in: letter.edition, language)
        }
        return worded
    }
}

extension PaperNames {
    package init(_ law: NationLaw) { self.init(senders: law.senders, officers: law.officers) }
}
