import Contract
import Law

/// Text of a certificate or an interim answer, with the items of the official forms. It has Kazakh and Russian, and
/// begins with the language of the request.
struct CertificatePaper {
    var applicant: CertificateApplicant
    let language: Language
    let number: UInt64
    /// Day of the check, and the moment of the paper in words.
    let day: Day
    let moment: String
    let office: String
    let official: String
    var isUnofficial = false

    /// Working days after which an applicant with an interim answer applies again (Service Instruction, para. 15).
    private static let workingDays = 20

    var languages: [Language] { [language] + [.kk, .ru].filter { $0 != language } }

    /// - Parameters:
    ///   - items: the listed entries, in each of `languages`.
    ///   - notices: sentences on what the paper can lack, in each of `languages`.
    func certificate(
        _ kind: CertificateRequest.Kind, items: [Language: [(number: String, text: String)]],
        notices: [Language: [String]]
    ) -> String {
        let form = kind == .corruption ? Self.corruption : Self.convictions
        return text(titled: form.title) { language in
            let rows = (items[language] ?? []).map { "– " + OfficialPaper.row("№ " + $0.number, $0.text) }
            let finding = rows.isEmpty ? form.none : form.some
            return (notices[language] ?? []) + [finding[language]] + rows + form.limits.map { $0[language] }
        }
    }

    /// Returns the interim answer. It depends on no card, so it cannot reveal why the certificate waits.
    func interim(by calendar: Calendar) -> String {
        let last = calendar.adding(workingDays: Self.workingDays, to: day).words
        let again = Labels(
            en: "A further check is needed. Apply again after \(Self.workingDays) working days: after \(last).",
            kk: "Қосымша тексеру қажет. \(Self.workingDays) жұмыс күні өткен соң, \(last) кейін қайта жүгініңіз.",
            ru: "Нужна дополнительная проверка. Обратитесь снова через \(Self.workingDays) рабочих дней: после \(last)."
        )
        return text(titled: Self.interimTitle) { [again[$0], Self.noCertificate[$0]] }
    }

    /// Returns the sentence that names the offices whose newest cards the centre can lack.
    static func silent(_ territories: [FreshnessAnswer], _ edition: Edition, in language: Language) -> [String] {
        // `UnreadNotice` names the territories with a refused log.
        let names = territories.filter { !$0.refused }.map(\.territory).map { code in
            edition.regions.first { $0.code == code }.map { "\($0.labels[language]) (\(code))" } ?? code
        }
        return names.isEmpty ? [] : ["\(GapWords.silent[language]): \(names.joined(separator: ", "))."]
    }

    private func text(titled title: Labels, body: (Language) -> [String]) -> String {
        let name = applicant.names.joined(separator: " ")
        let head = [
            (AnswerSheet.Words.number, String(number)),
            (AnswerSheet.Words.person, "\(name), \(applicant.birth.words), \(applicant.iin)"),
            (AnswerSheet.Words.day, moment), (AnswerSheet.Words.office, office),
        ].filter { !$0.1.isEmpty }.map { "\($0.0[language]): \($0.1)" }
        let items = [
            (Self.name, name), (Self.patronymic, applicant.patronymic ?? OfficialPaper.blank),
            (Self.birth, applicant.birth.words), (Self.birthplace, applicant.birthplace ?? OfficialPaper.blank),
            (Self.checked, day.words),
        ]
        func lines(in language: Language) -> [String] {
            let mark = isUnofficial ? [SetupWords.unofficial[language]] : []
            return mark + items.map { "– " + OfficialPaper.row($0.0[language], $0.1) } + body(language)
        }
        return OfficialPaper(
            title: title[language], lines: head + lines(in: language),
            sections: languages.dropFirst().map { [title[$0]] + lines(in: $0) }, official: official
        ).text(in: language)
    }

    // MARK: Words

    struct Form {
        let title: Labels
        let none: Labels
        let some: Labels
        let limits: [Labels]
    }

    static let convictions = Form(
        title: ConvictionCertificate.title, none: ConvictionCertificate.none, some: ConvictionCertificate.some,
        limits: [scope, warning])
    static let corruption = Form(
        title: Labels(
            en: "Certificate about corruption offences",
            kk: "Адамның сыбайлас жемқорлық қылмыс жасағаны туралы мәлімет",
            ru: "Сведения о совершении лицом коррупционного преступления"),
        none: Labels(
            en: "The special accounts hold no corruption offence of this person.",
            kk: "Арнайы есепке алуда бұл адамның сыбайлас жемқорлық қылмыс жасағаны туралы мәлімет жоқ.",
            ru: "В специальных учётах нет сведений о коррупционном преступлении этого лица."),
        some: Labels(
            en: "The special accounts hold a corruption offence of this person:",
            kk: "Арнайы есепке алуда бұл адамның сыбайлас жемқорлық қылмыс жасағаны туралы мәлімет бар:",
            ru: "В специальных учётах есть сведения о коррупционном преступлении этого лица:"),
        limits: [corruptionUse, scope, warning])

    static let interimTitle = Labels(en: "Interim answer", kk: "Аралық жауап", ru: "Промежуточный ответ")
    private static let noCertificate = Labels(
        en: "This is no certificate. It does not say whether the person has been convicted.",
        kk: "Бұл анықтама емес. Онда адамның сотталған-сотталмағаны айтылмайды.",
        ru: "Это не справка. Документ не говорит о том, было ли лицо осуждено.")
    private static let name = Labels(en: "Surname and first name", kk: "Тегі, аты", ru: "Фамилия, имя")
    private static let patronymic = Labels(
        en: "Patronymic, if any", kk: "Әкесінің аты (бар болса)", ru: "Отчество (если есть)")
    private static let birth = Labels(en: "Date of birth", kk: "Туған күні", ru: "Дата рождения")
    private static let birthplace = Labels(en: "Place of birth", kk: "Туған жері", ru: "Место рождения")
    private static let checked = Labels(en: "Day of the check", kk: "Тексеру күні", ru: "День проверки")
    private static let scope = Labels(
        en: "The certificate covers what the centre had received by this time. It does not cover open investigations.",
        kk: "Анықтама осы уақытқа дейін орталыққа түскен мәліметтерді қамтиды. Аяқталмаған тергеулер оған кірмейді.",
        ru: "Справка охватывает сведения, поступившие в центр к этому времени, кроме незавершённых расследований.")
    private static let corruptionUse = Labels(
        en: "It is issued for work in the civil service or the quasi-public sector, and includes ended convictions.",
        kk: "Азаматтық қызметке не квазимемлекеттік секторға кіру үшін беріледі. Жойылған соттылық та көрсетіледі.",
        ru: "Выдаётся для гражданской службы и квазигосударственного сектора. Погашенная судимость тоже указывается.")
    /// Limits of the use of a certificate (Service Instruction, para. 17).
    static let warning = Labels(
        en: """
            ATTENTION: this paper is not valid for decisions in criminal cases, for the special vetting of state \
            officials and their equivalents, or for restrictions that the law ties to a criminal prosecution.
            """,
        kk: """
            НАЗАР АУДАРЫҢЫЗ: бұл құжат қылмыстық істегі шешімдер үшін, мемлекеттік функцияларды атқаратын және оларға \
            теңестірілген адамдарды арнайы тексеру үшін, заң қылмыстық қудалаумен байланыстыратын шектеулер үшін \
            жарамсыз.
            """,
        ru: """
            ВНИМАНИЕ: документ не годится для решений по уголовным делам, для специальной проверки должностных и \
            приравненных к ним лиц, а также для ограничений, которые закон связывает с уголовным преследованием.
            """)
}

// Released programs look for these sentences in the text.
extension ConvictionCertificate {
    static let title = Labels(
        en: "Certificate of convictions", kk: "Соттылықтың болуы не болмауы туралы анықтама",
        ru: "Справка о наличии либо отсутствии судимости")
    static let none = Labels(
        en: "According to the special accounts, this person has no conviction in force.",
        kk: "Арнайы есепке алу деректері бойынша бұл адамның жойылмаған немесе алынбаған соттылығы жоқ.",
        ru: "По данным специальных учётов непогашенной или неснятой судимости у этого лица нет.")
    static let some = Labels(
        en: "According to the special accounts, this person has a conviction in force:",
        kk: "Арнайы есепке алу деректері бойынша бұл адамның жойылмаған немесе алынбаған соттылығы бар:",
        ru: "По данным специальных учётов у этого лица есть непогашенная или неснятая судимость:")
}
