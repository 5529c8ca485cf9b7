import Contract
import Law

/// Pairs of subjects that may be one person and wait for a decision.
struct ConflictsPage: LookPage {
    let path = "conflicts"
    let look = Contract.Operation.listConflicts
    let menu: MenuEntry? = MenuEntry(
        Labels(en: "One person or two", kk: "Бір адам ба, екеу ме", ru: "Одно лицо или два"), place: 120)

    func title(_ visit: Visit) -> String {
        visit(Labels(en: "One person or two?", kk: "Бір адам ба, әлде екеу ме?", ru: "Одно лицо или два?"))
    }

    func intro(_ visit: Visit) -> HTML {
        let text = Labels(
            en: "The program joins no doubtful pair by itself. Compare the papers and decide.",
            kk: "Бағдарлама күмәнді жұптарды өзі біріктірмейді. Құжаттарды салыстырып, шешім қабылдаңыз.",
            ru: "Программа сама не объединяет сомнительные пары. Сверьте документы и примите решение.")
        return "\(visit(text))"
    }

    func fields(_ form: LookForm) -> HTML {
        let visit = form.visit
        let choices = [("", visit(Self.contradictions)), ("true", visit(Self.divided))]
        // The desk leads to either list. A submitted choice comes first.
        var chosen = form
        chosen.visit.form.append(FormField("divided", visit.query["divided"] ?? ""))
        return chosen.choice("divided", Self.which, choices, isOptional: false) + LineLimit.row(form)
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let query = LookQuery.of(visit, ["divided": visit.field("divided")])
        return try await visit.node.ask(look, names: [:], query: query, body: nil)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: LookForm) throws(ContractError) -> HTML {
        let pairs = try ConflictAnswer.list(kept.answer)
        let visit = form.visit
        guard !pairs.isEmpty else { return "<div class=\"panel\"><h2>\(visit(Self.none))</h2></div>" }
        var questions: [[ConflictAnswer]] = []
        for pair in pairs {
            if let question = pair.question, questions.last?.first?.question == question {
                questions[questions.count - 1].append(pair)
            } else {
                questions.append([pair])
            }
        }
        let parts: [HTML] = questions.map { pairs in
            let count = Set(pairs.flatMap(\.sides).map(\.subject)).count
            let isSorted = (3...Limits.sortedSubjects).contains(count)
            return isSorted ? several(pairs, kept, form) : "\(pairs.map { pair($0, kept, form) })"
        }
        return "\(parts)\(LineLimit.note(pairs.count, kept, visit))"
    }

    private func pair(_ pair: ConflictAnswer, _ kept: KeptAnswers.Kept, _ form: LookForm) -> HTML {
        let visit = form.visit
        let words = LookWords(visit)
        let sides = pair.sides.map { self.side($0, words) }
        let part = pair.sides.map(\.subject).joined(separator: "-")
        let decision = DecisionForm.html(part, [SubjectDecision.one, SubjectDecision.two], kept, form)
        return """
            <section class="panel pair"><div class="cols even">\(sides)</div>\(reason(pair, words))\
            \(decision, if: visit.may(.decidePersons))</section>
            """
    }

    /// Returns a question about more than two persons, with one form for all of them.
    private func several(_ pairs: [ConflictAnswer], _ kept: KeptAnswers.Kept, _ form: LookForm) -> HTML {
        let words = LookWords(form.visit)
        var sides: [ConflictAnswer.Side] = []
        for side in pairs.flatMap(\.sides) where !sides.contains(where: { $0.subject == side.subject }) {
            sides.append(side)
        }
        let reasons = pairs.map { reason($0, words) }
        let decision = PersonSorting.html(sides, kept, form)
        return """
            <section class="panel pair"><div class="cols even">\(sides.map { side($0, words) })</div>\(reasons)\
            \(decision, if: form.visit.may(.sortPersons))</section>
            """
    }

    /// Returns what the cards say about one person, and who sent them.
    private func side(_ side: ConflictAnswer.Side, _ words: LookWords) -> HTML {
        let visit = words.visit
        let cards: [HTML] = side.cards.map { card in
            let facts = [card.name, card.birth.map(words.day), card.iin].compactMap(\.self) + card.papers
            return """
                <li>\(facts.filter { !$0.isEmpty }.joined(separator: ", "))<br><span class="hint">\
                \(words.record(card.number)) \(card.kind), \(card.sender), \(words.territory(card.territory))</span>\
                </li>
                """
        }
        return """
            <div><b>\(side.name)</b><br><span class="hint">\(visit(Self.subject)) \(side.subject)</span>\
            \("<ul>\(cards)</ul>", if: !cards.isEmpty)</div>
            """
    }

    private func reason(_ pair: ConflictAnswer, _ words: LookWords) -> HTML {
        let visit = words.visit
        let sides = pair.sides.map(\.subject).joined(separator: " – ")
        let facts: HTML = pair.facts.map { "<br>\(sides): \(FactWords.comparison($0, in: visit.language))." } ?? ""
        let rule = pair.code.isEmpty ? visit(Self.divided) : words.rule(pair.code)
        return """
            <p class="note">\(rule). \(visit(Self.since)) \(words.day(pair.day)), \
            \(visit(Self.record)) \(words.record(pair.record)) <code>\(pair.code)</code>\(facts)</p>
            """
    }

    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        let isSorting = visit.field("decision") == PersonSorting.decision
        return isSorting ? try await PersonSorting.decide(visit) : try await SubjectDecision.decide(visit)
    }

    private static let none = Labels(
        en: "No pair waits for a decision", kk: "Шешім күтетін жұп жоқ", ru: "Нет пар, ожидающих решения")
    private static let which = Labels(en: "Which persons", kk: "Қандай адамдар", ru: "Какие лица")
    private static let contradictions = Labels(
        en: "Their cards contradict each other", kk: "Карточкалары бір-біріне қайшы",
        ru: "Их карточки противоречат друг другу")
    private static let divided = Labels(
        en: "They were one person before the upgrade to level 4",
        kk: "4-деңгейге көшкенге дейін бір адам болып есептелген",
        ru: "До перехода на уровень 4 считались одним лицом")
    private static let subject = Labels(en: "subject", kk: "субъект", ru: "субъект")
    private static let since = Labels(en: "Since", kk: "Анықталған күні:", ru: "Выявлено")
    private static let record = Labels(en: "record", kk: "жазба", ru: "запись")
}
