import Contract
import Law

/// Answer sheet for a person who asks for the own data, for print. No node stores it.
struct DisclosurePage: AuditedReadPage {
    let path = "disclose"
    let look = Contract.Operation.disclosePerson
    let menu: MenuEntry? = MenuEntry(
        Labels(en: "Answer sheet", kk: "Адамға анықтама", ru: "Справка лицу"), place: 105)
    let button = Labels(en: "Create the sheet", kk: "Анықтама жасау", ru: "Составить справку")

    func title(_ visit: Visit) -> String {
        visit(
            Labels(
                en: "Answer sheet for a person", kk: "Адамның өзіне берілетін анықтама",
                ru: "Справка лицу о сведениях о нём"))
    }

    func intro(_ visit: Visit) -> HTML { "\(visit(Self.meaning))" }

    func fields(_ form: AuditedReadForm) -> HTML {
        let iin = form.row("iin", PersonPage.iin, more: " inputmode=\"numeric\" data-kind=\"iin\"")
        return "\(iin)\(Self.subject(form))\(PaperText.languages(form))"
    }

    /// Returns the field for one of several persons with the number.
    static func subject(_ form: AuditedReadForm) -> HTML {
        form.row("subject", SubjectView.number, hint: severalHaveIt, isOptional: true, more: " inputmode=\"numeric\"")
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        let isNumber = Identification.number(reading: visit.field("iin"), isOfEntity: false) != nil
        let wrongNumber = AuditedReadProblem("iin", visit(PersonPage.wrongNumber))
        return (isNumber ? [] : [wrongNumber]) + Self.wrongSubject(visit)
    }

    /// Returns a problem if the subject is not a number. The node would not learn which person the officer means.
    static func wrongSubject(_ visit: Visit) -> [AuditedReadProblem] {
        let subject = visit.field("subject")
        guard !subject.isEmpty, UInt64(subject) == nil else { return [] }
        return [AuditedReadProblem("subject", visit(notSubject))]
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let request = DisclosureRequest(
            iin: visit.field("iin"), subject: UInt64(visit.field("subject")), basis: visit.field("basis"),
            purpose: visit.field("purpose"), language: PaperText.language(visit.field("language"), visit).rawValue)
        return try await visit.node.ask(look, names: [:], query: [:], body: request.json)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let sheet = try DisclosureAnswer(json: kept.answer)
        let visit = form.visit
        let note: HTML = "<p class=\"note\">\(visit(Self.notStored)) SHA-256: \(sheet.digest)</p>"
        let others: HTML = """
            <p class="remark warn">\(visit(FactWords.perhaps)): \(sheet.perhaps.joined(separator: ", ")). \
            \(visit(Self.withoutOthers))</p>
            """
        let warnings = AuditedReadWords(visit).warnings(of: sheet)
        return "\(warnings)\(others, if: !sheet.perhaps.isEmpty)\(PaperText.sheet(sheet.text, kept, visit))\(note)"
    }

    private static let meaning = Labels(
        en: "Check the identity of the person first, and read the sheet before you print it. It names nobody else.",
        kk: "Алдымен адамның жеке басын тексеріңіз, ал анықтаманы басып шығармас бұрын оқып шығыңыз. Онда басқа "
            + "адамдар көрсетілмейді.",
        ru: "Сначала удостоверьтесь в личности обратившегося, а перед печатью прочтите справку. Другие лица в ней не "
            + "указываются.")
    private static let severalHaveIt = Labels(
        en: "Only if cards of several persons state this IIN", kk: "Бұл ЖСН бірнеше адамның карточкасында болса ғана",
        ru: "Только если этот ИИН стоит в карточках нескольких лиц")
    private static let notSubject = Labels(
        en: "Copy the subject number from the page “Persons”.", kk: "Субъект нөмірін «Адамдар» бетінен көшіріңіз.",
        ru: "Скопируйте номер субъекта со страницы «Лица».")
    private static let withoutOthers = Labels(
        en: "The sheet has no data of these subjects. An officer can decide first on the page “Persons”.",
        kk: "Анықтамада бұл субъектілердің деректері жоқ. Алдымен «Адамдар» бетінде шешім қабылдауға болады.",
        ru: "В справке нет данных этих субъектов. Сначала можно принять решение на странице «Лица».")
    static let notStored = Labels(
        en: "The sheet is not stored: print it now. The audit log keeps only its digest.",
        kk: "Анықтама еш жерде сақталмайды: оны қазір басып шығарыңыз. Журналда тек оның бақылау сомасы бар.",
        ru: "Справка нигде не хранится: распечатайте её сейчас. В журнале есть только её хеш.")
}
