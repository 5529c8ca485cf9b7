import Contract
import Law

/// Certificate of convictions for a person who asks for it, for print. No node stores it.
struct CertificatePage: AuditedReadPage {
    let path = "certificate"
    let look = Contract.Operation.certifyPerson
    let menu: MenuEntry? = MenuEntry(
        Labels(en: "Certificate of convictions", kk: "Соттылық туралы анықтама", ru: "Справка о судимости"),
        place: 104)
    let button = Labels(en: "Create the certificate", kk: "Анықтама жасау", ru: "Составить справку")

    func title(_ visit: Visit) -> String {
        visit(
            Labels(
                en: "Certificate of convictions", kk: "Соттылықтың болуы не болмауы туралы анықтама",
                ru: "Справка о наличии либо отсутствии судимости"))
    }

    func intro(_ visit: Visit) -> HTML { "\(visit(Self.meaning))" }

    func fields(_ form: AuditedReadForm) -> HTML {
        let iin = form.row("iin", PersonPage.iin, more: " inputmode=\"numeric\" data-kind=\"iin\"")
        let kinds = Self.kinds.map { ($0.rawValue, form.visit($1)) }
        return """
            \(form.choice("kind", Self.kind, kinds))\(iin)\(DisclosurePage.subject(form))\
            \(form.row("surname", PersonPage.surname))\
            \(form.row("name", PersonPage.name, hint: Self.onlyName))\
            \(form.row("patronymic", PersonPage.patronymic, hint: Self.fromCards, isOptional: true))\
            \(form.day("birth", PersonPage.birth, isOptional: false))\
            \(form.row("birthplace", Self.birthplace, hint: Self.fromCards, isOptional: true))\
            \(PaperText.languages(form))
            """
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        var problems: [AuditedReadProblem] = []
        if Identification.number(reading: visit.field("iin"), isOfEntity: false) == nil {
            problems.append(AuditedReadProblem("iin", visit(PersonPage.wrongNumber)))
        }
        let names = [("surname", PersonPage.surname), ("name", PersonPage.name)]
        let isNamed = names.contains { visit.field($0.0).contains(where: \.isLetter) }
        for (name, label) in names where visit.field(name).isEmpty || !isNamed {
            problems.append(AuditedReadProblem(name, visit(label) + ". " + visit(Self.noName)))
        }
        if Day(written: visit.field("birth")) == nil {
            problems.append(AuditedReadProblem("birth", visit(AuditedReadWords.wrongDay)))
        }
        return problems + DisclosurePage.wrongSubject(visit)
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        var request = CertificateRequest(
            iin: visit.field("iin"), subject: UInt64(visit.field("subject")), surname: visit.field("surname"),
            name: visit.field("name"), birth: Day(written: visit.field("birth"))?.text ?? "",
            basis: visit.field("basis"),
            purpose: visit.field("purpose"), language: PaperText.language(visit.field("language"), visit).rawValue)
        func stated(_ name: String) -> String? { visit.field(name).isEmpty ? nil : visit.field(name) }
        (request.patronymic, request.birthplace) = (stated("patronymic"), stated("birthplace"))
        (request.kind, request.interim) = (.init(rawValue: visit.field("kind")) ?? .convictions, true)
        return try await visit.node.ask(look, names: [:], query: [:], body: request.json)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let paper = try DisclosureAnswer(json: kept.answer)
        let visit = form.visit
        let note: HTML = "<p class=\"note\">\(visit(DisclosurePage.notStored)) SHA-256: \(paper.digest)</p>"
        return """
            \(Self.remarks(paper.forOfficer, visit))\(paper.refusal.map { Self.waits($0, visit) } ?? .empty)\
            \(AuditedReadWords(visit).warnings(of: paper))\(PaperText.sheet(paper.text, kept, visit))\(note)
            """
    }

    /// Returns the facts for the officer. They are outside the sheet, so the browser does not print them.
    static func remarks(_ remarks: ApplicantRemarks?, _ visit: Visit) -> HTML {
        guard let remarks else { return .empty }
        let words = ApplicantRemarkWords(visit.catalogue, visit.language, on: visit.today)
        let searches: [HTML] = words.searches(remarks).map { "<p class=\"refusal\" role=\"alert\"><b>\($0)</b></p>" }
        let foreign: [HTML] = remarks.foreignConvictions.map { "<p class=\"remark warn\">\(words.foreign($0))</p>" }
        let undecided: [HTML] = remarks.undecided.map { entry in
            let lines: [HTML] = words.undecided(entry).map { "\($0)<br>" }
            let link: HTML = entry.needsCorrection ? .empty : StandingPage.link(to: entry.number, visit)
            return "<p class=\"remark warn\">\(lines)\(link)</p>"
        }
        let differences: [HTML] = words.differences(remarks).map { "<p class=\"remark warn\">\($0)</p>" }
        return "\(searches)\(differences)\(foreign)\(undecided)"
    }

    private static func waits(_ refusal: ProblemAnswer, _ visit: Visit) -> HTML {
        let reasons: [HTML] = ProblemText.sentences(of: refusal).map { " \(visit.language.sentence($0))" }
        return "<p class=\"refusal\" role=\"status\"><b>\(visit(interim))</b>\(reasons)</p>"
    }

    private static let interim = Labels(
        en: "The certificate must wait. Print the interim answer below for the applicant.",
        kk: "Анықтама әзірге берілмейді. Өтініш берушіге төмендегі аралық жауапты басып шығарыңыз.",
        ru: "Справка пока не выдаётся. Распечатайте для заявителя промежуточный ответ ниже.")
    private static let kind = Labels(en: "Certificate about", kk: "Анықтама түрі", ru: "Вид справки")
    private static let kinds: [(CertificateRequest.Kind, Labels)] = [
        (.convictions, Labels(en: "convictions in force", kk: "соттылық туралы", ru: "о судимости")),
        (
            .corruption,
            Labels(
                en: "corruption offences", kk: "сыбайлас жемқорлық қылмыс туралы", ru: "о коррупционном преступлении")
        ),
    ]
    private static let birthplace = Labels(en: "Place of birth", kk: "Туған жері", ru: "Место рождения")
    private static let fromCards = Labels(
        en: "If empty, the paper has a blank, or the value from the cards of a listed conviction",
        kk: "Бос болса, құжатта бос орын не көрсетілген соттылық карточкаларындағы мән болады",
        ru: "Если не заполнено, в документе будет пустое место или значение из карточек указанной судимости")
    private static let meaning = Labels(
        en: "Enter the name and birth date as in the identity document. Sign the certificate before you hand it over.",
        kk: "Адамның деректерін жеке басын куәландыратын құжаттағыдай жазыңыз. Анықтаманы берер алдында қол қойыңыз.",
        ru: "Укажите данные лица, как в документе, удостоверяющем личность. Перед выдачей подпишите справку.")
    private static let onlyName = Labels(
        en: "If the document has only one name, enter “-” in the other field",
        kk: "Құжатта бір ғана ат болса, екінші өріске «-» жазыңыз",
        ru: "Если в документе только одно имя, в другом поле поставьте «-»")
    private static let noName = Labels(
        en: "Enter it as in the identity document.", kk: "Жеке басын куәландыратын құжаттағыдай жазыңыз.",
        ru: "Укажите, как в документе, удостоверяющем личность.")
}
