import Contract
import Law

/// Pairs of records that may describe one missing or unnamed person.
struct CandidatesPage: LookPage {
    let path = "candidates"
    let look = Contract.Operation.listCandidates
    let menu: MenuEntry? = MenuEntry(Self.name, place: 130)

    func title(_ visit: Visit) -> String { visit(Self.name) }

    func intro(_ visit: Visit) -> HTML {
        let text = Labels(
            en: "Records of missing, unidentified or unnamed persons that may describe one person.",
            kk: "Бір адамды сипаттауы мүмкін жазбалар: хабарсыз жоғалып кеткендер, жеке басы не аты белгісіздер.",
            ru: "Записи о пропавших, неопознанных или безымянных лицах, которые могут описывать одного человека.")
        return "\(visit(text))"
    }

    func fields(_ form: LookForm) -> HTML {
        form.row("number", Self.number, hint: Self.example, isOptional: true) + LineLimit.row(form)
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        try await visit.node.ask(
            look, names: [:], query: LookQuery.of(visit, ["number": visit.field("number")]), body: nil)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: LookForm) throws(ContractError) -> HTML {
        let pairs = try CandidateAnswer.list(kept.answer)
        let visit = form.visit
        guard !pairs.isEmpty else { return "<div class=\"panel\"><h2>\(visit(Self.none))</h2></div>" }
        let parts = pairs.map { pair($0, kept, form) }
        return "\(parts)\(LineLimit.note(pairs.count, kept, visit))"
    }

    private func pair(_ pair: CandidateAnswer, _ kept: KeptAnswers.Kept, _ form: LookForm) -> HTML {
        let visit = form.visit
        let words = LookWords(visit)
        let sides: [HTML] = pair.sides.map { "<div>\(words.record($0.number))<br>\(words.kind($0.kind))</div>" }
        let numbers = pair.sides.map(\.number)
        let decision = DecisionForm.html(numbers.joined(separator: "-"), Self.choices, kept, form)
        let state = visit(pair.isReviewed ? Self.compared : Self.notCompared)
        return """
            <section class="panel pair"><div class="cols even">\(sides)</div><p class="note">\(visit(Self.likeness)): \
            \(Int(pair.likeness)) %. \(words.day(pair.day)). \(state)</p>\
            \(ComparePage.button(numbers, kept, visit), if: visit.may(.showRecord))\
            \(decision, if: visit.may(.reviewCandidate))</section>
            """
    }

    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        let numbers = visit.field("part").split(separator: "-").map(String.init)
        let verdict = visit.field("decision")
        guard numbers.count == 2, [Self.reviewed.value, Self.rejected.value].contains(verdict) else {
            throw .invalid("The form names no two records. Nothing was changed.")
        }
        let request = CandidateReviewRequest(
            first: numbers[0], second: numbers[1], verdict: verdict, basis: visit.field("basis"))
        let _: DecisionAnswer = try await visit.node.ask(.reviewCandidate, body: request)
        return verdict == Self.rejected.value ? Self.removed : Self.compared
    }

    private static let name = Labels(en: "Similar records", kk: "Ұқсас жазбалар", ru: "Похожие записи")
    private static let number = Labels(
        en: "Only pairs with this record", kk: "Тек осы жазбасы бар жұптар", ru: "Только пары с этой записью")
    private static let example = Labels(
        en: "confirmed number, such as 2026/00000123", kk: "расталған нөмір, мысалы 2026/00000123",
        ru: "подтверждённый номер, например 2026/00000123")
    private static let none = Labels(en: "No similar records", kk: "Ұқсас жазба жоқ", ru: "Похожих записей нет")
    private static let likeness = Labels(en: "Similarity", kk: "Ұқсастығы", ru: "Сходство")
    private static let reviewed = DecisionForm.Choice(
        "reviewed",
        Labels(
            en: "Compared: may be one person", kk: "Салыстырылды: бір адам болуы мүмкін",
            ru: "Сверено: возможно, одно лицо"))
    private static let rejected = DecisionForm.Choice(
        "rejected", Labels(en: "Two different persons", kk: "Екі бөлек адам", ru: "Два разных лица"))
    static let choices = [reviewed, rejected]
    private static let compared = Labels(
        en: "An official has compared the papers.", kk: "Қызметкер құжаттарды салыстырды.",
        ru: "Сотрудник сверил документы.")
    private static let notCompared = Labels(
        en: "Nobody has compared the papers yet.", kk: "Құжаттар әлі салыстырылған жоқ.",
        ru: "Документы ещё не сверены.")
    private static let removed = Labels(
        en: "Decided: two different persons. The pair leaves the list.",
        kk: "Шешім қабылданды: екі бөлек адам. Жұп тізімнен алынады.",
        ru: "Решено: два разных лица. Пара убрана из списка.")
}
