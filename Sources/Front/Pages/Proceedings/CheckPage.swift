import Contract
package import Law

/// Page on which everybody can check a number on a paper, such as that of a registered inspection. It needs no sign-in.
package enum CheckPage {
    package static let path = "check"
    package static let title = Labels(
        en: "Check a registration", kk: "Тіркелуін тексеру", ru: "Проверка регистрации")

    /// - Parameters:
    ///   - number: the typed number; empty before the first question.
    ///   - node: the API as callers use it who have not signed in.
    package static func content(number: String, in language: Language, node: any Asking) async -> HTML {
        let answer = await answer(to: number, language, node)
        let attributes: HTML = "autocomplete=\"off\" autocapitalize=\"none\" spellcheck=\"false\" required"
        return """
            <div class="head wide"><h1>\(title[language])</h1></div>
            <div class="wide answered">\(answer)
            <form class="panel narrow" method="get" action="/\(language.rawValue)/\(path)"><p>\(meaning[language])</p>
            <p class="ask"><label for="number">\(numberOnPaper[language])</label>\
            <input id="number" name="number" class="w-m" value="\(number)" \(attributes)></p>
            <p class="after"><button class="button first">\(check[language])</button></p></form></div>
            """
    }

    private static func answer(to number: String, _ language: Language, _ node: any Asking) async -> HTML {
        guard !number.isEmpty else { return .empty }
        do throws(ProblemAnswer) {
            let found: ProceedingCheckAnswer = try await node.ask(.checkProceeding, names: ["number": number])
            return facts(found, language)
        } catch {
            // The node answers with 400 if nothing can have the number.
            let isUnknown = [400, 404].contains(error.status)
            let text: HTML = isUnknown ? "<p>\(unknown[language])</p>" : ProblemText.notice(error, in: language)
            return "<div class=\"notice bad\" role=\"alert\">\(text)</div>"
        }
    }

    private static func facts(_ found: ProceedingCheckAnswer, _ language: Language) -> HTML {
        let cards: [HTML] = found.cards.map { card in
            let lines: [HTML] = card.facts.map { "<dt>\($0.label)</dt><dd>\($0.value)</dd>" }
            return "<h3>\(card.name)</h3><dl class=\"given\">\(lines)</dl>"
        }
        let day = Day(text: found.since)?.words ?? found.since
        return """
            <section class="panel" role="status"><h2>\(found.stateName.capitalizedFirst)</h2>
            <p>\(found.name). № <span class="num">\(found.number)</span>, \(day)</p>\(cards)</section>
            """
    }

    private static let meaning = Labels(
        en: "See whether an inspection is registered: for which body, on what ground and for which days.",
        kk: "Тексерудің тіркелгенін көріңіз: қай органға, қандай негізбен және қай күндерге.",
        ru: "Узнайте, зарегистрирована ли проверка: за каким органом, на каком основании и на какие дни.")
    private static let numberOnPaper = Labels(
        en: "Number on the paper", kk: "Қағаздағы нөмір", ru: "Номер на бумаге")
    private static let check = Labels(en: "Check", kk: "Тексеру", ru: "Проверить")
    private static let unknown = Labels(
        en: """
            Nothing is registered under this number. Compare it with the paper. If it is right, ask the authorised \
            body: a registration of today may still be on its way.
            """,
        kk: """
            Бұл нөмірмен ештеңе тіркелмеген. Нөмірді қағазбен салыстырыңыз. Дұрыс болса, уәкілетті органнан сұраңыз: \
            бүгінгі тіркеу әлі жетпеген болуы мүмкін.
            """,
        ru: """
            Под этим номером ничего не зарегистрировано. Сверьте номер с бумагой. Если он верен, спросите \
            уполномоченный орган: сегодняшняя регистрация могла ещё не дойти.
            """)
}
