import Contract
import Law

/// Persons, or records of persons without a name, side by side, with the form for the decision about them.
struct ComparePage: AuditedReadPage {
    let path = "conflicts/compare"
    let look = Contract.Operation.listConflicts
    let operations: [Contract.Operation] = [.listConflicts, .showRecord]
    let button = Self.compare

    private static let subjects = "subjects"
    private static let records = ["first", "second"]

    /// Returns a button that compares persons of a kept answer for the same reasons.
    static func button(subjects: [String], _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        button([(Self.subjects, subjects.joined(separator: ", "))], kept, visit)
    }

    static func button(records: [String], _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        button(Array(zip(Self.records, records)), kept, visit)
    }

    private static func button(_ fields: [(String, String)], _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        guard visit.may(.listConflicts) else { return .empty }
        let which: HTML = "<span class=\"hidden\"> \(fields.map(\.1).joined(separator: ", "))</span>"
        let button: HTML = "<button class=\"button small\">\(visit(compare))\(which)</button>"
        let hidden = fields.map { AuditedReadForm.hidden($0.0, $0.1) }
        return visit.form(to: ComparePage().path, "\(hidden)\(AuditedReadForm.sameReasons(kept))\(button)")
    }

    func title(_ visit: Visit) -> String { visit(ConflictsPage.question) }

    func fields(_ form: AuditedReadForm) -> HTML {
        """
        \(form.row(Self.subjects, Self.subjectNumbers, hint: Self.example))<h3>\(form.visit(Self.orRecords))</h3>\
        \(form.row(Self.records[0], RecordComparison.first, hint: JoinRecords.numberHint))\
        \(form.row(Self.records[1], RecordComparison.second))
        """
    }

    func problems(_ visit: Visit) -> [AuditedReadProblem] {
        let given = Self.records.count { !visit.field($0).isEmpty }
        let isValid = visit.field(Self.subjects).isEmpty ? given == 2 : given == 0 && Self.numbers(visit).count > 1
        return isValid ? [] : [AuditedReadProblem(Self.subjects, visit(Self.noPair))]
    }

    /// Returns no numbers if one of them is wrong.
    private static func numbers(_ visit: Visit) -> [UInt64] {
        let parts = visit.field(subjects).split { $0 == "," || $0.isWhitespace }
        let numbers = parts.compactMap { UInt64($0) }
        return numbers.count == parts.count ? numbers : []
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let reasons = AuditedReadQuery.of(visit)
        guard visit.field(Self.subjects).isEmpty else {
            return .values(try await SubjectComparison.ask(Self.numbers(visit), reasons: reasons, visit).pairs)
        }
        let numbers = Self.records.map { ($0, visit.field($0)) }
        return .values(try await RecordComparison.ask(numbers, reasons: reasons, visit).records)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let visit = form.visit
        guard !kept.field(Self.subjects).isEmpty else {
            let comparison = RecordComparison(records: try RecordAnswer.list(kept.answer), visit: visit)
            let part = comparison.records.map { $0.number ?? $0.provisional }.joined(separator: "-")
            let decision = DecisionForm.html(part, [Self.reviewed, Self.rejected], kept, form)
            return
                "<section class=\"panel\">\(comparison.features)\(decision, if: visit.may(.reviewCandidate))</section>"
        }
        let comparison = SubjectComparison(pairs: try ConflictAnswer.list(kept.answer))
        let sides = comparison.sides
        let choices =
            (comparison.pairs.contains(where: \.isJoined) ? [] : [SubjectDecision.one]) + [SubjectDecision.two]
        let decision =
            sides.count > 2
            ? PersonSorting.html(sides, kept, form)
            : DecisionForm.html(sides.map(\.subject).joined(separator: "-"), choices, kept, form)
        return """
            <section class="panel">\(comparison.html(visit))\(comparison.warning(visit))\
            \(decision, if: visit.may(.decidePersons))</section>
            """
    }

    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        let decision = visit.field("decision")
        if decision == PersonSorting.decision { return try await PersonSorting.decide(visit) }
        guard [Self.reviewed.value, Self.rejected.value].contains(decision) else {
            return try await SubjectDecision.decide(visit)
        }
        let numbers = visit.field("part").split(separator: "-").map(String.init)
        guard numbers.count == 2 else { throw .invalid("The form names no two records. Nothing was changed.") }
        let request = CandidateReviewRequest(
            first: numbers[0], second: numbers[1], verdict: decision, basis: visit.field("basis"))
        let _: DecisionAnswer = try await visit.node.ask(.reviewCandidate, body: request)
        return decision == Self.rejected.value ? Self.removed : Self.compared
    }

    static let compare = Labels(en: "Compare", kk: "Салыстыру", ru: "Сравнить")
    static let compared = Labels(
        en: "An official has compared the documents.", kk: "Қызметкер құжаттарды салыстырды.",
        ru: "Сотрудник сверил документы.")
    private static let subjectNumbers = Labels(
        en: "Subject numbers", kk: "Субъектілердің нөмірлері", ru: "Номера субъектов")
    private static let example = Labels(en: "For example 17, 204", kk: "Мысалы, 17, 204", ru: "Например, 17, 204")
    private static let orRecords = Labels(en: "Or two records", kk: "Немесе екі жазба", ru: "Или две записи")
    private static let noPair = Labels(
        en: "Enter the numbers of two or more subjects, or of two records.",
        kk: "Кемінде екі субъектінің немесе екі жазбаның нөмірін көрсетіңіз.",
        ru: "Укажите номера двух или более субъектов либо двух записей.")
    private static let reviewed = DecisionForm.Choice(
        "reviewed",
        Labels(
            en: "Reviewed: possible match", kk: "Салыстырылды: бір адам болуы мүмкін",
            ru: "Сверено: возможно, одно лицо"))
    private static let rejected = DecisionForm.Choice("rejected", SubjectDecision.two.label)
    private static let removed = Labels(
        en: "Decided: two different persons. The pair is removed from the list.",
        kk: "Шешім қабылданды: екі бөлек адам. Жұп тізімнен алынады.",
        ru: "Решено: два разных лица. Пара убрана из списка.")
}
