import Contract
import Law

extension FormDeclaration {
    /// Whole statement for the public site, which has the indicators of a form and none of its official tables.
    var siteWords: Labels {
        guard let act = official?.act else { return words }
        return Labels(
            en: """
                \(summary.en), \(act.en). This site shows Esep's summary indicators, counted by the same rules, and \
                not the tables.
                """,
            kk: """
                \(summary.kk), \(act.kk). Бұл сайтта кестелердің өзі емес, жүйенің сол ережелермен есептелген жиынтық \
                көрсеткіштері берілген.
                """,
            ru: """
                \(summary.ru), \(act.ru). На этом сайте даны не сами таблицы, а сводные показатели системы, \
                посчитанные по тем же правилам.
                """)
    }

    /// Returns the statement for the files of the public site.
    func onSite(in language: Language) -> ReportDeclaration {
        var declaration = ReportDeclaration(self, in: language)
        declaration.text = siteWords[language]
        return declaration
    }
}
