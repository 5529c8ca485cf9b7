import Contract
import Law

/// Letter about the last step of a proceeding, in one of three languages, for print.
struct LetterPage: AuditedReadPage {
    let path = "proceedings/{number}/letter"
    let look = Contract.Operation.showLetter

    static let title = Labels(en: "Letter", kk: "Хат", ru: "Письмо")

    func title(_ visit: Visit) -> String { visit(Self.title) }

    func intro(_ visit: Visit) -> HTML { PaperText.intro(visit) }

    func fields(_ form: AuditedReadForm) -> HTML { PaperText.languages(form) }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let query = AuditedReadQuery.of(
            visit, ["language": PaperText.language(visit.field("language"), visit).rawValue])
        return try await visit.node.ask(look, names: ["number": visit.name("number")], query: query, body: nil)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let letter = try LetterAnswer(json: kept.answer)
        return "\(PaperText.sheet(letter.text, kept, form.visit))\(PaperText.others(kept, form.visit))"
    }
}

/// Answer that leaves through the release gate: figures or personal data for the body that asked.
struct ReleasePage: AuditedReadPage {
    let path = "proceedings/{number}/answer"
    let look = Contract.Operation.answerProceeding
    let button = Labels(en: "Release the answer", kk: "Жауапты беру", ru: "Выдать ответ")

    static let title = Labels(en: "Answer to the requester", kk: "Сұратушыға жауап", ru: "Ответ запросившему")

    func title(_ visit: Visit) -> String { visit(Self.title) }

    func intro(_ visit: Visit) -> HTML { "\(PaperText.intro(visit)) \(visit(Self.meaning))" }

    func fields(_ form: AuditedReadForm) -> HTML {
        // Every answer to an outsider has a basis, also where the role alone would not need one.
        let basis = form.row("basis", AuditedReadForm.basis, width: "w-n")
        let isMissing = !AuditedReadForm.needs(look, form.visit).basis
        return "\(PaperText.languages(form))\(basis, if: isMissing)"
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        let isMissing = !AuditedReadForm.needs(look, visit).basis && visit.field("basis").isEmpty
        return isMissing ? [AuditedReadProblem("basis", visit(AuditedReadForm.noBasis))] : []
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let request = ReleaseRequest(
            basis: visit.field("basis"), purpose: visit.field("purpose"),
            language: PaperText.language(visit.field("language"), visit).rawValue)
        return try await visit.node.ask(
            look, names: ["number": visit.name("number")], query: [:], body: request.json)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let released = try ReleaseAnswer(json: kept.answer)
        let visit = form.visit
        let position = "\(visit(Self.position)) \(visit.number(Int(clamping: released.position)))."
        let note: HTML = "<p class=\"note\">\(position) \(visit(Self.notStored))</p>"
        return "\(PaperText.sheet(released.text, kept, visit))\(note)"
    }

    private static let meaning = Labels(
        en: "The centre checks the requester's rights and writes to the audit log before it computes the answer.",
        kk: "Орталық алдымен жауап алу құқығын тексеріп, журналға жазады, содан кейін ғана есептейді.",
        ru: "Центр сначала проверяет право на ответ и делает запись в журнале, и только потом вычисляет.")
    private static let position = Labels(
        en: "Computed at log position", kk: "Есептелген кездегі журнал орны:", ru: "Вычислено на позиции журнала")
    private static let notStored = Labels(
        en: "The answer is not stored. Print it or copy it now.",
        kk: "Жауап еш жерде сақталмайды. Оны қазір басып шығарыңыз немесе көшіріп алыңыз.",
        ru: "Ответ нигде не хранится. Распечатайте или скопируйте его сейчас.")
}

/// Parts that letters, released answers and answer sheets share.
enum PaperText {
    /// Returns a link back to the proceeding.
    static func intro(_ visit: Visit) -> HTML {
        let number = visit.name("number")
        return "<a class=\"num\" href=\"\(ProceedingWords(visit).address(number))\">\(number)</a>"
    }

    /// Returns a choice of the paper's language. The language of the page is first.
    static func languages(_ form: AuditedReadForm) -> HTML {
        let own = form.visit.language
        let order = [own] + Language.allCases.filter { $0 != own }
        return form.choice("language", language, order.map { ($0.rawValue, name(of: $0)) })
    }

    static func language(_ chosen: String, _ visit: Visit) -> Language {
        Language(rawValue: chosen) ?? visit.language
    }

    /// Returns the text of an `OfficialPaper` on a sheet that is printed alone.
    static func sheet(_ text: String, _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        sheet(text, in: language(kept.field("language"), visit))
    }

    static func sheet(_ text: String, in language: Language) -> HTML {
        "\(Paper.all(in: text, language: language).map(\.html))"
    }

    /// Returns buttons for the same letter in the other languages, with the reasons of this one.
    static func others(_ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let shown = language(kept.field("language"), visit)
        let buttons = Language.allCases.filter { $0 != shown }.map { language -> HTML in
            let button: HTML = "<button class=\"button\" lang=\"\(language.rawValue)\">\(name(of: language))</button>"
            let content =
                AuditedReadForm.hidden("language", language.rawValue) + AuditedReadForm.sameReasons(kept) + button
            return visit.form(to: AuditedReadText.path(visit), content)
        }
        return "<div class=\"acts\">\(buttons)</div>"
    }

    /// Returns the name of a language in that language.
    static func name(of language: Language) -> String {
        Labels(en: "English", kk: "Қазақша", ru: "Русский")[language]
    }

    static let language = Labels(en: "Document language", kk: "Құжат тілі", ru: "Язык документа")
}
