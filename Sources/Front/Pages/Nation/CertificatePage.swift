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
        return """
            \(iin)\(DisclosurePage.subject(form))\(form.row("surname", PersonPage.surname))\
            \(form.row("name", PersonPage.name, hint: Self.onlyName))\
            \(form.day("birth", PersonPage.birth, isOptional: false))\(PaperText.languages(form))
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
        let request = CertificateRequest(
            iin: visit.field("iin"), subject: UInt64(visit.field("subject")), surname: visit.field("surname"),
            name: visit.field("name"), birth: Day(written: visit.field("birth"))?.text ?? "",
            basis: visit.field("basis"),
            purpose: visit.field("purpose"), language: PaperText.language(visit.field("language"), visit).rawValue)
        return try await visit.node.ask(look, names: [:], query: [:], body: request.json)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let paper = try DisclosureAnswer(json: kept.answer)
        let visit = form.visit
        let note: HTML = "<p class=\"note\">\(visit(DisclosurePage.notStored)) SHA-256: \(paper.digest)</p>"
        return "\(AuditedReadWords(visit).warnings(of: paper))\(PaperText.sheet(paper.text, kept, visit))\(note)"
    }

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
