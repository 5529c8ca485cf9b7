package import Law

/// Address of published figures on a card. It ends with codes, such as `(1-M, 2025-9M)`, because the card is read in
/// three languages.
package enum FigureAddress {
    /// Returns the address with words for these codes. Any other text stays as it is.
    package static func worded(_ text: String, in edition: Edition, _ language: Language) -> String {
        guard text.hasSuffix(")"), let start = text.lastIndex(of: "(") else { return text }
        let codes = text[start...].dropFirst().dropLast().split(separator: ", ").map(String.init)
        guard codes.count == 2, let form = edition.form(codes[0]), let period = ReportPeriod(codes[1]) else {
            return text
        }
        let code = form.code(in: language)
        let name = code.isEmpty ? form.labels : Labels(en: "form \(code)", kk: "№ \(code) нысан", ru: "форма № \(code)")
        return "\(text[...start])\(name[language]), \(period.daysInWords))"
    }
}

extension ReportPeriod {
    /// First and last day, as letters write them.
    package var daysInWords: String { firstDay.words + "–" + lastDay.words }
}
