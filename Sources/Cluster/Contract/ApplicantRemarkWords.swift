package import Law

/// Phrases the remarks about an applicant, for the command and the page.
package struct ApplicantRemarkWords {
    private let wanted: WantedWords
    private let language: Language

    package init(_ catalogue: Catalogue, _ language: Language, on today: Day) {
        wanted = WantedWords(catalogue, language, on: today)
        self.language = language
    }

    /// Returns the verdict, each further search, and what the officer must do.
    package func searches(_ remarks: ApplicantRemarks) -> [String] {
        guard let verdict = remarks.wanted else { return [] }
        let lines = [wanted.line(verdict).text] + verdict.searches.dropFirst().map { wanted.line($0).text }
        return verdict.searches.isEmpty ? lines : lines + [Self.call[language]]
    }

    package func foreign(_ entry: ApplicantRemarks.Entry) -> String {
        "\(Self.foreign[language]): \(words(entry))"
    }

    /// Returns the entry, and then each missing fact with its card and field.
    package func undecided(_ entry: ApplicantRemarks.Entry) -> [String] {
        let heading = entry.needsCorrection ? Self.correction : Self.undecided
        return ["\(heading[language]): \(words(entry))"] + entry.missing.map { $0.words(in: language) }
    }

    /// Returns a warning for each item of the request that differs from the cards.
    package func differences(_ remarks: ApplicantRemarks) -> [String] {
        remarks.differences.compactMap { Self.differences[$0] }.map { "\($0[language]) \(Self.compare[language])" }
    }

    private func words(_ entry: ApplicantRemarks.Entry) -> String {
        let texts = Labels(
            en: entry.textEn ?? entry.text, kk: entry.textKk ?? entry.text, ru: entry.textRu ?? entry.text)
        return "\(entry.number), \(texts[language])"
    }

    private static let differences = [
        "patronymic": Labels(
            en: "The cards with this IIN state another patronymic.",
            kk: "Осы ЖСН көрсетілген карточкаларда әкесінің аты басқа.",
            ru: "В карточках с этим ИИН указано другое отчество."),
        "birth": Labels(
            en: "The cards with this IIN state another birth date.",
            kk: "Осы ЖСН көрсетілген карточкаларда туған күні басқа.",
            ru: "В карточках с этим ИИН указана другая дата рождения."),
    ]
    private static let compare = Labels(
        en: "Compare the request with the identity document before you sign.",
        kk: "Қол қоймас бұрын сұрауды жеке басын куәландыратын құжатпен салыстырыңыз.",
        ru: "Перед подписью сверьте запрос с документом, удостоверяющим личность.")
    private static let correction = Labels(
        en: "A card must be corrected", kk: "Карточканы түзету қажет", ru: "Нужно исправить карточку")
    private static let call = Labels(
        en: "Call the initiator of the search now. Do not tell the applicant.",
        kk: "Іздестіру бастамашысына қазір қоңырау шалыңыз. Өтініш берушіге айтпаңыз.",
        ru: "Сейчас же позвоните инициатору розыска. Не сообщайте об этом заявителю.")
    private static let foreign = Labels(
        en: "Foreign conviction, not on the paper", kk: "Шет мемлекеттегі соттылық, құжатта көрсетілмейді",
        ru: "Осуждение за рубежом, в документе не указано")
    private static let undecided = Labels(
        en: "An officer must decide", kk: "Қызметкердің шешімі қажет", ru: "Нужно решение сотрудника")
}
