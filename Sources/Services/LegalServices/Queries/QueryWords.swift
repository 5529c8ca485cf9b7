import Contract
import Law
import Reports

/// Labels and sentences of a query's result. Every output format prints the same ones.
struct QueryWords {
    let plan: QueryPlan
    let coverage: QueryCoverage
    let language: Language

    private var request: QueryRequest { plan.request }

    private func text(_ en: String, _ kk: String, _ ru: String) -> String { Labels(en: en, kk: kk, ru: ru)[language] }

    var title: String { plan.fields.kind.code + " " + plan.fields.kind.labels[language] }

    var figures: [QueryAnswer.Column] {
        let counted = request.persons ? text("Persons", "Тұлғалар", "Лица") : text("Cards", "Карточкалар", "Карточки")
        let measure = plan.summed?.labels[language] ?? counted
        var columns = [("value", measure + (request.period.map { ", " + $0 } ?? ""))]
        if request.rate {
            columns.append(("rate", text("Per 100,000 inhabitants", "100 000 тұрғынға", "На 100 000 жителей")))
        }
        if let compare = request.compare {
            let change = text("Change", "Өзгеріс", "Изменение")
            columns += [("compared", measure + ", " + compare), ("change", change), ("percent", change + ", %")]
        }
        return columns.map { QueryAnswer.Column(name: $0, label: $1) }
    }

    var missing: [ReportRunAnswer.MissingSource] {
        Set(plan.periods.flatMap(coverage.missing)).sorted().map { .init(code: $0, name: name(of: $0), territory: $0) }
    }

    private func name(of territory: String) -> String {
        coverage.edition.region(territory)?.labels[language] ?? territory
    }

    func gaps(omitted: Int = 0, hasUnread: Bool) -> [String] {
        var gaps: [String] = []
        if omitted > 0 {
            gaps.append(text("Further rows not shown", "Көрсетілмеген жолдар", "Не показано строк") + ": \(omitted).")
        }
        for (days, period) in zip(plan.periods, [request.period, request.compare]) {
            let lead = period.map { $0 + ": " } ?? ""
            if let days, days.upperBound >= coverage.today {
                gaps.append(lead + text("The period has not ended.", "Кезең аяқталған жоқ.", "Период не закончился."))
            }
            let names = coverage.missing(in: days).map { "\($0) \(name(of: $0))" }.joined(separator: ", ")
            let words = text(
                "Data are missing, wholly or in part", "Деректер толығымен не ішінара жоқ",
                "Данных нет полностью или частично")
            if !names.isEmpty { gaps.append("\(lead)\(words): \(names).") }
        }
        if let reach = plan.reach, !(request.with + request.without).isEmpty {
            gaps.append(
                text(
                    "Linked cards were searched only in \(reach).",
                    "Байланысты карточкалар тек \(reach) ішінен ізделді.",
                    "Связанные карточки искались только в \(reach)."))
        }
        if let gap = GapWords.refusedLogs(of: coverage.refused) { gaps.append(gap[language] + ".") }
        return gaps + (hasUnread ? [ReportRunAnswer.unreadMark[language]] : [])
    }

    var notes: [String] {
        var scope = request.where + (plan.reach.map { ["territory=" + $0] } ?? [])
        scope += request.with.map { text("with \($0)", "\($0) бар", "с \($0)") }
        scope += request.without.map { text("without \($0)", "\($0) жоқ", "без \($0)") }
        if let days = plan.periods[0] {
            scope.insert("\(plan.date.labels[language]): \(days.lowerBound.words)–\(days.upperBound.words)", at: 0)
        }
        var notes = scope.isEmpty ? [] : [scope.joined(separator: "; ")]
        if plan.groups.contains(where: \.isSet) || (request.persons && !plan.groups.isEmpty) {
            notes.append(
                text(
                    "The rows need not add up to the total, which counts each card or person once.",
                    "Жолдар қосындысы жиынға тең болмауы мүмкін: жиында әр карточка не тұлға бір рет саналады.",
                    "Сумма строк может отличаться от итога, в котором карточка или лицо считается один раз."))
        }
        return notes + [
            text(
                "Cancelled cards, and cards of persons whose data are restricted or destroyed, are never included.",
                "Күші жойылған карточкалар мен деректері бұғатталған не жойылған адамдардың карточкалары кірмейді.",
                "Аннулированные карточки и карточки лиц, чьи данные заблокированы или уничтожены, не включаются.")
        ]
    }

    var transferred: String {
        text(
            "Cards that were transferred to another territory are counted, but not listed.",
            "Басқа аумаққа берілген карточкалар саналады, бірақ тізімде жоқ.",
            "Карточки, переданные другой территории, посчитаны, но не показаны.")
    }
}
