import Contract
import Law

/// List of all who may be one person: subjects that wait for a decision, then similar records of persons without a
/// name. Each line leads to `ComparePage`.
struct ConflictsPage: AuditedReadPage {
    let path = "conflicts"
    let look = Contract.Operation.listConflicts
    let operations: [Contract.Operation] = [.listConflicts, .listCandidates]
    let menu: MenuEntry? = MenuEntry(
        Labels(en: "Possible duplicates", kk: "Бір адам ба, екеу ме", ru: "Одно лицо или два"), place: 120)

    func title(_ visit: Visit) -> String { visit(Self.question) }

    func intro(_ visit: Visit) -> HTML { "\(visit(Self.meaning))" }

    func fields(_ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let choices = [("", visit(Self.all)), ("true", visit(Self.divided))]
        // The desk leads to either list. A submitted choice comes first.
        var chosen = form
        chosen.visit.form.append(FormField("divided", visit.query["divided"] ?? ""))
        return chosen.choice("divided", Self.which, choices, isOptional: false)
            + form.row("number", Self.number, hint: JoinRecords.numberHint, isOptional: true) + LineLimit.row(form)
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let (divided, number) = (visit.field("divided"), visit.field("number"))
        var (subjects, records) = (ListPage(json: .array([])), ListPage(json: .array([])))
        let hasSubjects = number.isEmpty && visit.field("list") != "records"
        if hasSubjects {
            subjects = try await visit.node.page(
                look, query: AuditedReadQuery.of(visit, ["divided": divided]), body: nil)
        }
        // Similar records begin on the last page of the subjects.
        if subjects.next == nil, divided.isEmpty || !number.isEmpty {
            var query = AuditedReadQuery.of(visit, ["number": number])
            if hasSubjects { query["after"] = nil }
            records = try await visit.node.page(.listCandidates, query: query, body: nil)
        }
        return .members([
            "subjects": Paging.stored(subjects), "records": Paging.stored(records),
            "uncompared": .count(subjects.uncompared),
        ])
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let (subjects, records) = (try Paging.page(kept.answer["subjects"]), try Paging.page(kept.answer["records"]))
        let (pairs, similar) = (try ConflictAnswer.list(subjects.json), try CandidateAnswer.list(records.json))
        let visit = form.visit
        let rows = Self.questions(pairs).map { row($0, kept, visit) } + similar.map { row($0, kept, visit) }
        let uncompared = try JSONFields(kept.answer).count("uncompared")
        let gap: HTML =
            uncompared == 0 ? .empty : "<p class=\"remark warn\">\(visit(GapWords.uncompared(uncompared)))</p>"
        guard !rows.isEmpty else {
            return uncompared > 0 ? gap : "<div class=\"panel\"><h2>\(visit(Self.none))</h2></div>"
        }
        let table = AuditedReadText.table(visit(Self.question), [Self.who, Self.why, Self.since, nil], rows, visit)
        let next =
            Paging.next(subjects.next, kept, visit) + Paging.next(records.next, with: ["list": "records"], kept, visit)
        return "<div class=\"panel\">\(gap)\(table)\(next)</div>"
    }

    /// Groups the pairs that one decision answers. A question about too many persons is asked pair by pair.
    private static func questions(_ pairs: [ConflictAnswer]) -> [SubjectComparison] {
        var questions: [[ConflictAnswer]] = []
        for pair in pairs {
            if let question = pair.question, questions.last?.first?.question == question {
                questions[questions.count - 1].append(pair)
            } else {
                questions.append([pair])
            }
        }
        return questions.map { SubjectComparison(pairs: $0) }.flatMap { question in
            question.sides.count <= Limits.sortedSubjects
                ? [question] : question.pairs.map { SubjectComparison(pairs: [$0]) }
        }
    }

    private func row(_ question: SubjectComparison, _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let words = AuditedReadWords(visit)
        let names: [HTML] = question.sides.map { side in
            var sought = side
            sought.accounts.removeAll { !$0.isOpenSearch }
            let name = side.name.isEmpty ? visit(PersonPage.noName) : side.name
            return "<p>\(name)</p>\(SubjectComparison.entries(of: sought, words))"
        }
        let reasons: [HTML] = Set(question.pairs.map(\.code)).sorted().map { code in
            "<p>\(code.isEmpty ? visit(Self.divided) : words.rule(code))</p>"
        }
        let records = words.records(Set(question.pairs.map(\.record)).sorted())
        let button = ComparePage.button(subjects: question.sides.map(\.subject), kept, visit)
        return """
            <tr><th scope="row">\(names)</th><td>\(reasons)\(records)</td>\
            <td>\(words.day(question.pairs.map(\.day).min() ?? ""))</td><td>\(button)</td></tr>
            """
    }

    private func row(_ pair: CandidateAnswer, _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let words = AuditedReadWords(visit)
        let sides: [HTML] = pair.sides.map { "<p>\(words.record($0.number)) \(words.kind($0.kind))</p>" }
        let state = pair.isReviewed ? visit(ComparePage.compared) : ""
        return """
            <tr><th scope="row">\(sides)</th><td>\(visit(Self.likeness)): \(Int(pair.likeness)) %. \(state)</td>\
            <td>\(words.day(pair.day))</td>\
            <td>\(ComparePage.button(records: pair.sides.map(\.number), kept, visit))</td></tr>
            """
    }

    static let question = Labels(en: "Possible duplicates", kk: "Бір адам ба, әлде екеу ме?", ru: "Одно лицо или два?")
    private static let meaning = Labels(
        en: "Uncertain matches are never merged automatically. Compare the documents and decide.",
        kk: "Бағдарлама күмәнді жұптарды өзі біріктірмейді. Құжаттарды салыстырып, шешім қабылдаңыз.",
        ru: "Программа сама не объединяет сомнительные пары. Сверьте документы и примите решение.")
    private static let none = Labels(
        en: "No possible duplicates to review", kk: "Шешім күтетін жұп жоқ", ru: "Нет пар, ожидающих решения")
    private static let which = Labels(en: "Which persons", kk: "Қандай адамдар", ru: "Какие лица")
    private static let all = Labels(
        en: "All awaiting a decision", kk: "Шешім күтіп тұрғандардың бәрі", ru: "Все, кто ждёт решения")
    private static let divided = Labels(
        en: "Persons split by the upgrade", kk: "Жаңартуға дейін бір адам болып есептелген",
        ru: "До обновления считались одним лицом")
    private static let number = Labels(
        en: "Only records like this one", kk: "Тек осы жазбаға ұқсастары", ru: "Только записи, похожие на эту")
    private static let who = Labels(en: "Who", kk: "Кім", ru: "Кто")
    private static let why = Labels(en: "Why", kk: "Себебі", ru: "Причина")
    private static let since = Labels(en: "Since", kk: "Қай күннен бері", ru: "С какого дня")
    private static let likeness = Labels(
        en: "Similar records of missing or unidentified persons",
        kk: "Хабарсыз кеткен не аты белгісіз адамдардың ұқсас жазбалары",
        ru: "Похожие записи о пропавших или безымянных лицах")
}
