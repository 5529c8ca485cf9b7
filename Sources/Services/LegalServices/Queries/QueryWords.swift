import Contract
import Law
import Reports

/// Labels and sentences of a query's result. Every output format prints the same ones.
struct QueryWords {
    let plan: QueryPlan
    let coverage: QueryCoverage
    let language: Language

    private var request: QueryRequest { plan.request }

    func text(_ en: String, _ kk: String, _ ru: String) -> String { Labels(en: en, kk: kk, ru: ru)[language] }

    var title: String { plan.fields.kind.code + " " + plan.fields.kind.labels[language] }

    var figures: [QueryAnswer.Column] {
        let counted = request.persons ? text("Persons", "Тұлғалар", "Лица") : text("Cards", "Карточкалар", "Карточки")
        let measure = plan.summed?.labels[language] ?? counted
        var columns = [("value", measure + (request.period.map { ", " + $0 } ?? ""))]
        if request.share { columns.append(("share", text("Share, %", "Үлесі, %", "Доля, %"))) }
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
        Set(plan.days.covered.flatMap(coverage.missing)).sorted().map {
            .init(code: $0, name: name(of: $0), territory: $0)
        }
    }

    private func name(of territory: String) -> String {
        coverage.edition.region(territory)?.labels[language] ?? territory
    }

    func gaps(omitted: Int = 0, hasUnread: Bool) -> [String] {
        var gaps = request.local ? [local] : []
        if coverage.isDeriving { gaps.append(ReportRunAnswer.derivingMark[language]) }
        if omitted > 0 {
            gaps.append(text("Further rows not shown", "Көрсетілмеген жолдар", "Не показано строк") + ": \(omitted).")
        }
        for (days, period) in zip(plan.days.covered, [request.period, request.compare]) {
            let lead = period.map { $0 + ": " } ?? ""
            if let last = days.lastDay, last >= coverage.today {
                gaps.append(lead + text("The period has not ended.", "Кезең аяқталған жоқ.", "Период не закончился."))
            }
            let names = coverage.missing(in: days).map { "\($0) \(name(of: $0))" }.joined(separator: ", ")
            let words = text(
                "Data are missing, wholly or in part", "Деректер толығымен не ішінара жоқ",
                "Данных нет полностью или частично")
            if !names.isEmpty { gaps.append("\(lead)\(words): \(names).") }
            if let mark = ReportRunAnswer.mark(ofUnloaded: coverage.unloadedKinds(in: days)) {
                gaps.append(lead + mark[language] + ".")
            }
        }
        if !coverage.silent.isEmpty {
            let words = text(
                "These agencies have not submitted all their cards or zero reports",
                "Мына органдар барлық карточкаларын не нөлдік есептерін тапсырмаған",
                "Эти органы сдали не все карточки или нулевые отчёты")
            gaps.append("\(words): \(Set(coverage.silent.map(\.code)).sorted().joined(separator: ", ")).")
        }
        if let reach = plan.reach, !(request.with + request.without).isEmpty {
            gaps.append(
                text(
                    "Linked cards were searched only in \(reach).",
                    "Байланысты карточкалар тек \(reach) ішінен ізделді.",
                    "Связанные карточки искались только в \(reach)."))
        }
        if let gap = GapWords.refusedLogs(of: coverage.refused) { gaps.append(gap[language] + ".") }
        if let gap = GapWords.closingOffices(coverage.closing) { gaps.append(gap[language] + ".") }
        return gaps + (hasUnread ? [ReportRunAnswer.unreadMark[language]] : [])
    }

    /// - Parameter unstated: number of cards without the summed field, for each period.
    func gaps(unstated: [Int64], incomparable: Set<String>) -> [String] {
        var gaps = zip(unstated, [request.period, request.compare]).filter { $0.0 > 0 }.map { count, period in
            let words = text(
                "Cards that lack the value, and are not in the sum", "Мәні жоқ және сомаға кірмеген карточкалар",
                "Карточек без значения, не вошедших в сумму")
            let rounded = PublicRule.rounded.value(count) ?? 0
            let number = plan.publicRule == nil ? "\(count)" : rounded == 0 ? "< \(PublicRule.step)" : "≈ \(rounded)"
            return (period.map { $0 + ": " } ?? "") + "\(words): \(number)."
        }
        guard !incomparable.isEmpty else { return gaps }
        let condition = "territory!=" + incomparable.sorted().joined(separator: ",")
        gaps.append(
            text(
                "No change is shown where a territory lacks data in a period. To compare the others, add \(condition).",
                "Бір кезеңде аумақтың дерегі жоқ жолдарда өзгеріс көрсетілмейді. Қалғандары үшін шарт: \(condition).",
                "Изменение не показано там, где у территории нет данных за период. Для остальных: \(condition)."))
        return gaps
    }

    private func words(for link: QueryLink) -> String {
        var keys: [String] = []
        if link.caseKey != nil {
            let joined = text(" (including joined cases)", " (біріктірілген істерді қоса)", " (включая соединённые)")
            keys.append(text("the same case", "бір іс", "то же дело") + (link.joined.isEmpty ? "" : joined))
        }
        if link.personKey != nil {
            let any = link.caseKey == nil ? text(", in any case", ", кез келген істе", " в любом деле") : ""
            keys.append(text("the same person", "бір тұлға", "то же лицо") + any)
        }
        let references = (link.inward + link.outward).map { text("the reference ", "сілтеме ", "ссылка ") + $0.name }
        let ways = references + (keys.isEmpty ? [] : [keys.joined(separator: text(" and ", " және ", " и "))])
        let code = link.kind.code
        return text("Link to \(code): ", "\(code) карточкасымен байланыс: ", "Связь с \(code): ")
            + ways.joined(separator: text(", or else ", ", ол болмаса ", ", а без неё ")) + "."
    }

    private var population: [String] {
        let dates = Set(coverage.territories.compactMap { coverage.edition.region($0)?.population?.day })
        guard request.rate, !dates.isEmpty else { return [] }
        let day = dates.sorted().map(\.words).joined(separator: ", ")
        return [
            text(
                "Rates use the population on \(day), without territories that have no data.",
                "Көрсеткіштер \(day) күнгі халық саны бойынша, дерегі жоқ аумақтарсыз есептелген.",
                "Коэффициенты рассчитаны по населению на \(day), без территорий, по которым нет данных.")
        ]
    }

    var notes: [String] {
        var scope = request.where + (plan.reach.map { ["territory=" + $0] } ?? [])
        scope += request.with.map { text("with \($0)", "\($0) бар", "с \($0)") }
        scope += request.without.map { text("without \($0)", "\($0) жоқ", "без \($0)") }
        if let days = plan.periods[0] {
            scope.insert("\(plan.date.labels[language]): \(days.lowerBound.words)–\(days.upperBound.words)", at: 0)
        }
        var notes = scope.isEmpty ? [] : [scope.joined(separator: "; ")]
        notes += plan.links.map(words) + states + population
        if plan.groups.contains(where: \.isSet) || (request.persons && !plan.groups.isEmpty) {
            notes.append(
                text(
                    "The rows need not add up to the total, which counts each card or person once.",
                    "Жолдар қосындысы жиынға тең болмауы мүмкін: жиында әр карточка не тұлға бір рет саналады.",
                    "Сумма строк может отличаться от итога, в котором карточка или лицо считается один раз."))
        }
        return notes + [
            text(
                "Cancelled cards are never included.", "Күші жойылған карточкалар кірмейді.",
                "Аннулированные карточки не включаются.")
        ]
    }

    private var local: String {
        let office = plan.reach ?? ""
        return text(
            "Local and provisional: the cards of \(office) as this node has them. This is no national figure.",
            "Жергілікті, алдын ала нәтиже: осы тораптағы \(office) карточкалары. Бұл ұлттық көрсеткіш емес.",
            "Местный предварительный результат: карточки \(office) на этом узле. Это не национальный показатель.")
    }

    var withheld: String {
        text(
            "Cards of persons whose data are restricted or destroyed are counted, but not listed.",
            "Деректері бұғатталған не жойылған адамдардың карточкалары саналады, бірақ тізімде жоқ.",
            "Карточки лиц, чьи данные заблокированы или уничтожены, посчитаны, но не показаны.")
    }

    var transferred: String {
        text(
            "Cards that were transferred to another territory are counted, but not listed.",
            "Басқа аумаққа берілген карточкалар саналады, бірақ тізімде жоқ.",
            "Карточки, переданные другой территории, посчитаны, но не показаны.")
    }
}
