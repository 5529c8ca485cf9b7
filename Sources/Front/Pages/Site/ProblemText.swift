package import Contract
package import Law

/// Words for a problem that the node reports, in the language of the page.
///
/// Refusals that clerks meet bring their words in all languages. Any other problem gets a title and a next step by its
/// code. The node's own sentences follow if they add something, as `Translations` has them.
package struct ProblemText: Sendable {
    package var title: Labels
    package var remedy: Labels

    package init(_ problem: ProblemAnswer) {
        let code = problem.status == 413 ? "too-large" : problem.code
        title = CodeNames.known(.problem, code) ?? CodeNames.name(.problem, "other")
        remedy = CodeNames.known(.remedy, code) ?? CodeNames.name(.remedy, "other")
        if let words = problem.words { remedy = Labels(en: words[.en], kk: words[.kk], ru: words[.ru]) }
    }

    /// Returns the content of a page that shows only this problem.
    package static func page(_ problem: ProblemAnswer, in language: Language) -> HTML {
        let text = ProblemText(problem)
        return """
            <div class="head wide"><h1>\(text.title[language])</h1></div>
            <div class="wide"><div class="panel"><p>\(text.remedy[language])</p>\(nodeWords(problem, in: language))
            <p class="note"><a href="/\(language.rawValue)/">\(toDesk[language])</a></p></div></div>
            """
    }

    /// Returns the content of a notice above a form that was refused.
    static func notice(_ problem: ProblemAnswer, in language: Language) -> HTML {
        // The other sentences of a refused document only count its problems.
        if problem.code == "document-refused", !problem.problems.isEmpty { return rules(of: problem, in: language) }
        let text = ProblemText(problem)
        return "<p><b>\(text.title[language]).</b> \(text.remedy[language])</p>\(nodeWords(problem, in: language))"
    }

    package static let noRight = CodeNames.name(.problem, "forbidden")

    /// Returns the content of a page that the officer may not open. It names the roles that may.
    ///
    /// - Parameter others: further operations that the page needs.
    package static func page(
        withoutRightTo operation: Contract.Operation, and others: [Contract.Operation] = [], in language: Language
    ) -> HTML {
        let roles = OfficerRole.allCases.filter { role in
            ([operation] + others).allSatisfy { AccessTable.grant(of: $0, for: role) != nil }
        }
        let why: HTML = "<p>\(namelessRole[language])</p>"
        return """
            <div class="head wide"><h1>\(noRight[language])</h1></div>
            <div class="wide"><div class="panel">\(why, if: operation == .showRecord)<p>\(ask[language]) \
            \(roles.map { $0.labels[language] }.joined(separator: ", ")).</p>
            <p class="note"><a href="/\(language.rawValue)/">\(toDesk[language])</a></p></div></div>
            """
    }

    /// Reason why analysts, auditors and operators cannot open a record.
    static let namelessRole = Labels(
        en: "Records name persons, and your role has no access to names. Give the record number to a supervisor.",
        kk:
            "Жазбада аты-жөндер бар, ал рөліңізге оларды көруге рұқсат жоқ. Нөмірін бақылаушыға беріңіз, ол қарайды.",
        ru: "В записи названы люди, а ваша роль работает без имён. Передайте её номер контролёру: он посмотрит.")

    private static let ask = Labels(
        en: "Nothing was shown. Officers with these roles can help:",
        kk: "Ештеңе көрсетілмеді. Мына рөлдегі қызметкерлер көмектесе алады:",
        ru: "Ничего не показано. Помочь могут сотрудники с ролями:")

    /// Codes whose texts here say everything. The node's sentences name commands or paths of its API.
    private static let complete: Set<String> = [
        noSuchPage, "not-signed-in", "old-form", "lost-form", "needs-second-officer", "no-line", "no-leader", "busy",
        "starting", "stopping", "timed-out", "foreign-page", "upload-running", "uploads-full", "too-large",
    ]

    /// Returns the node's own sentences, which are in English; none if the texts of the page say the same.
    static func details(of problem: ProblemAnswer) -> [Sentence] {
        problem.words != nil || complete.contains(problem.code) ? [] : sentences(of: problem)
    }

    /// Codes of problems whose whole message is for the operator of the node.
    private static let ofOperator: Set<String> = ["damaged", "inner"]

    /// Returns the sentences of a problem without those that help only programs and users of commands.
    static func sentences(of problem: ProblemAnswer) -> [Sentence] {
        let all = [problem.detail, problem.remedy].flatMap(Translations.parts)
        return ofOperator.contains(problem.code) ? all : all.filter { !$0.isForPrograms }
    }

    /// Returns the rules that a document breaks.
    private static func rules(of problem: ProblemAnswer, in language: Language) -> HTML {
        let refusals: [HTML] = problem.problems.map { one in
            let plain = edition.map { PlainWords($0, language).sentences(of: one) }
            return "<li>\(plain ?? one.message + ". " + one.remedy) <code>\(one.code)</code></li>"
        }
        return "\("<ul>\(refusals)</ul>", if: !refusals.isEmpty)"
    }

    private static func nodeWords(_ problem: ProblemAnswer, in language: Language) -> HTML {
        let details: [HTML] = details(of: problem).map { "\(language.sentence($0)) " }
        let code: HTML = "<code>\(problem.code)</code>"
        let note: HTML = "<p class=\"note\">\(details)\(code, if: ofOperator.contains(problem.code))</p>"
        return "\(note, if: !details.isEmpty)\(rules(of: problem, in: language))"
    }

    /// Names of fields and cards for a problem that comes without a visit.
    private static let edition = try? Catalogue.embedded().newest

    static let toDesk = Labels(en: "Go to the home page", kk: "Бастапқы бетке", ru: "На главную страницу")

    fileprivate static let noSuchPage = "no-such-path"
}

extension Sentence {
    /// True if the sentence has a command, an option, a path of the API or a name of its members.
    fileprivate var isForPrograms: Bool {
        ["`", " --", "/v1", "esep "].contains { text.contains($0) } || words.contains { $0.contains("_") }
    }
}

extension ProblemAnswer {
    /// Problem of an address with an unknown name, such as that of a rule or a form.
    static func noSuchPage(_ visit: Visit) -> ProblemAnswer {
        ProblemAnswer(
            code: ProblemText.noSuchPage, status: 404, title: "No such page.", detail: "There is no \(visit.path).")
    }
}
