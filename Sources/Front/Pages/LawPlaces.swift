import Law

/// Places in laws as the catalogue writes them: `Law 510 Art. 6(6)` for a proceeding, and `L 6(6)` for a rule.
enum LawPlaces {
    /// Returns the places in a language. A rule that the centre has assumed names none.
    static func text(_ written: String, in language: Language) -> String {
        written.split(separator: "; ").filter { $0 != "A" }.map { place(of: String($0))[language] }
            .joined(separator: "; ")
    }

    private static func place(of written: String) -> Labels {
        let words = written.split(separator: " ").map(String.init)
        if words.count > 3, words[0] == "Order", words[2] == "paras" {
            let paragraphs = words[3...].joined(separator: " ")
            return Labels(
                en: "Order No. \(words[1]), paragraphs \(paragraphs)",
                kk: "№ \(words[1]) бұйрық, тармақтар: \(paragraphs)",
                ru: "Приказ № \(words[1]), пункты \(paragraphs)")
        }
        if words.count > 2, words[0] == "Criminal", words[1] == "Code" {
            let list = words[2...].joined(separator: " ")
            return Labels(
                en: "Criminal Code, Art. \(list)", kk: "Қылмыстық кодекс, баптар: \(list)",
                ru: "Уголовный кодекс, ст. \(list)")
        }
        if words.count > 3, words[0] == "Law", words[2] == "Art." { return articles(words[3...], ofLaw: words[1]) }
        guard words.count > 1, words[0] == "L" else { return Labels(en: written, kk: written, ru: written) }
        // Without its number, it is the law on legal statistics.
        let isNumbered = words.count > 2 && !words[1].contains { "(,".contains($0) }
        return articles(words[(isNumbered ? 2 : 1)...], ofLaw: isNumbered ? words[1] : "510")
    }

    private static func articles(_ words: ArraySlice<String>, ofLaw number: String) -> Labels {
        let list = words.joined(separator: " ").replacing(" to ", with: " – ")
        let end = ", or the act that replaces them"
        let isReplaceable = list.hasSuffix(end)
        let own = isReplaceable ? String(list.dropLast(end.count)) : list
        return Labels(
            en: "Law No. \(number), Art. \(list)",
            kk: "№ \(number) Заң, баптар: \(own)" + (isReplaceable ? " не оны алмастыратын акт" : ""),
            ru: "Закон № \(number), ст. \(own)" + (isReplaceable ? " или заменяющий его акт" : ""))
    }
}
