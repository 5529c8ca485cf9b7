import Law

/// A form prepared for the public: the further plans that `PublicRule` needs, and the report that follows this rule.
package struct PublicCounting: Sendable {
    /// The plans to answer, at the same position of the Raft log as those of the form.
    package var plans: [CountPlan] { (cases?.plans ?? []) + articlePlans.map(\.plan) + (lastCases?.plans ?? []) }
    private let counting: FormCounting
    /// The rule for the whole figures of each indicator.
    package let rules: [String: PublicRule]
    /// Counts the records behind each sum and each share of persons; nil if the form has none.
    private let cases: FormCounting?
    /// Counts the same records in the last month or quarter of a cumulative period; nil for any other period. The
    /// difference of two published periods is the sum of that part, so the part needs enough cases, too.
    private var lastCases: FormCounting?
    private var articlePlans: [ArticlePlan] = []

    /// Plan that groups the records of one severity by all their articles and parts together.
    private struct ArticlePlan {
        var plan: CountPlan
        var use: PlanUse
        var choice: GravestArticle
        var severity: String?
        /// False if the list has no column of pairs. Any cited part can then belong to any article.
        var hasPairs: Bool
    }

    private struct Place: Hashable {
        var indicator: String
        var territory: String?
        var cut: String?
        var code: String?

        init(_ figure: Figure) {
            (indicator, territory, cut, code) = (figure.indicator, figure.territory, figure.cut?.name, figure.cut?.code)
        }
    }

    /// - Parameter isPublishedAlone: true for a period that was published before periods became cumulative. Its sums
    ///   are known already, so they stay whatever its last part has.
    package init(_ counting: FormCounting, isPublishedAlone: Bool = false) throws(FormDefect) {
        let (form, edition) = (counting.form, counting.edition)
        let rules = counting.heads.map { PublicRule($0, of: form, in: edition) }
        self.counting = counting
        self.rules = Dictionary(zip(counting.heads.map(\.code), rules), uniquingKeysWith: { first, _ in first })
        var counted = form
        counted.indicators = zip(form.indicators, counting.heads).filter { $1.scale > 0 }.map { Self.cases(of: $0.0) }
        cases =
            counted.indicators.isEmpty
            ? nil : try FormCounting(form: counted, edition: edition, period: counting.period, today: counting.today)
        let period = counting.period
        let last = ReportPeriod(holding: period.lastDay, length: ReportSchedule.length(of: form, on: period.lastDay))
        if cases != nil, !isPublishedAlone, form.isCumulative, period.isCumulative, last.firstDay > period.firstDay {
            lastCases = try FormCounting(form: counted, edition: edition, period: last, today: counting.today)
        }
        for position in form.indicators.indices { try addArticlePlans(at: position) }
    }

    /// Returns an indicator that counts the records behind a share, a mean or a sum.
    private static func cases(of indicator: Indicator) -> Indicator {
        var counted = indicator
        for (position, source) in indicator.sources.enumerated() {
            let counts: Condition =
                switch source.measure {
                case .sum(let path): .compare(.field(path), .greater, .constant(.integer(0)))
                case .mean(let path): .present(path)
                default: .always
                }
            if counts != .always { counted.sources[position].condition = .all([source.condition, counts]) }
            if source.measure != .shareHandedIn { counted.sources[position].measure = .count }
        }
        return counted
    }

    private mutating func addArticlePlans(at position: Int) throws(FormDefect) {
        let (edition, indicator, head) = (
            counting.edition, counting.form.indicators[position], counting.heads[position]
        )
        // The form itself counts an offence under one article. Only other cards need the choice here.
        guard indicator.countsGravestArticle(in: edition), let cut = head.articleCut(in: edition), cut.overlaps,
            let articles = cut.codeList.flatMap(edition.codeList)
        else { return }
        let choice = GravestArticle(among: articles, in: edition)
        let planner = FormPlanner(edition: edition, period: counting.period, today: counting.today)
        for source in indicator.sources {
            guard let kind = source.kind, let field = source.severityField(in: edition) else { continue }
            let binder = try planner.binder(kind, indicator: indicator.code)
            let severity = try binder.column(FieldPath(field: field.number))
            let use = PlanUse(
                indicator: position, cut: head.cuts.firstIndex(of: cut), sign: source.isSubtracted ? -1 : 1)
            var tests: [(String?, FactTest)] = choice.severities.map { ($0, .isOneOf(severity, [.text($0)])) }
            tests.append((nil, .not(.isOneOf(severity, choice.severities.map { .text($0) }))))
            for case .fact(cut.name, let path) in source.cuts {
                var whole = try planner.plan(source, binder: binder)
                whole.groups = [.territory, .column(try binder.column(path))]
                let part = binder.kind.field(path.field)?.members.first { $0.path == "part" && $0.isFact }
                let pairs = binder.kind.articleParts.flatMap { $0.path.field == path.field ? $0 : nil }
                if let pairs {
                    whole.groups.append(.column(pairs))
                } else if let part {
                    whole.groups.append(.column(try binder.column(FieldPath(field: path.field, member: part.number))))
                }
                for (word, test) in tests {
                    var plan = whole
                    plan.test = whole.test.and(test)
                    articlePlans.append(
                        ArticlePlan(plan: plan, use: use, choice: choice, severity: word, hasPairs: pairs != nil))
                }
            }
        }
    }

    // MARK: Report

    /// Returns the figures for the public. The value of a settlement is the lowest number of its band.
    ///
    /// - Parameters:
    ///   - report: the true figures.
    ///   - answers: one answer for each plan.
    package func report(_ report: FinishedReport, answers: [[CountRow]]) -> FinishedReport {
        precondition(answers.count == plans.count, "\(plans.count) plans have \(answers.count) answers")
        let first = cases?.plans.count ?? 0
        var behind: [Place: Int64] = [:]
        for figure in cases?.report(territories: [], answers: Array(answers[..<first])).figures ?? [] {
            behind[Place(figure)] = figure.unscaled
        }
        if let lastCases {
            let own = lastCases.report(territories: [], answers: Array(answers.suffix(lastCases.plans.count))).figures
            let enough = Set(own.filter { $0.unscaled ?? 0 >= PublicRule.leastCasesOfSum }.map(Place.init))
            behind = behind.filter { rules[$0.key.indicator]?.isAmount != true || enough.contains($0.key) }
        }
        let figures = Dictionary(grouping: report.figures, by: \.indicator)
        let gravest = Dictionary(grouping: byGravestArticle(answers[first...]), by: \.indicator)
        let shown = report.heads.flatMap { head -> [Figure] in
            let articles = gravest[head.code] ?? []
            var own = figures[head.code] ?? []
            if let name = articles.first?.cut?.name { own.removeAll { $0.cut?.name == name } }
            return applyingRule(to: own + articles, of: head, behind: behind)
        }
        return FinishedReport(
            form: report.form, edition: report.edition, period: report.period, heads: report.heads, figures: shown)
    }

    private func byGravestArticle(_ answers: ArraySlice<[CountRow]>) -> [Figure] {
        var tally = Tally(territories: [], heads: counting.heads)
        for (own, rows) in zip(articlePlans, answers) {
            let chosen = rows.map { row -> CountRow in
                let sets = row.groups.dropFirst().map { group -> [String] in
                    // The value of a set is written as `,A,B,`.
                    if case .text(let set) = group { set.split(separator: ",").map(String.init) } else { [] }
                }
                let cited = sets.count > 1 ? sets[1] : []
                let code = own.choice.of(sets[0], severity: own.severity) { article in
                    guard own.hasPairs else { return cited }
                    return cited.map(ArticlePairs.split).filter { $0.article == article }.map(\.part)
                }
                return CountRow(groups: [row.groups[0], code.map { .text($0) } ?? .absent], value: row.value)
            }
            tally.take(chosen, for: own.use)
        }
        return tally.figures(edition: counting.edition).filter { $0.cut != nil }
    }

    private func applyingRule(to figures: [Figure], of head: IndicatorHead, behind: [Place: Int64]) -> [Figure] {
        guard let whole = rules[head.code] else { return [] }
        let cuts = head.cuts.filter { !$0.isSettlement }.map { ($0.name, whole.ofParts(by: $0, of: head)) }
        let ofParts = Dictionary(cuts, uniquingKeysWith: { first, _ in first })
        let shown = figures.compactMap { figure -> Figure? in
            guard let rule = figure.cut.map({ ofParts[$0.name] }) ?? whole else { return nil }
            var shown = figure
            shown.unscaled = rule.value(figure.unscaled, cases: behind[Place(figure)])
            // A part without cases has no row. So a row with 0, or an empty one, would tell of one or two persons.
            let isBlank = shown.unscaled == nil || (rule == .rounded && shown.unscaled == 0)
            return figure.cut != nil && isBlank ? nil : shown
        }
        guard whole == .exact, head.nature == .additive, let cut = head.cuts.first(where: \.isSettlement) else {
            return shown
        }
        return shown + bands(figures, cut: cut.name)
    }

    /// Returns the settlements that have a band, as parts of the whole country.
    private func bands(_ figures: [Figure], cut: String) -> [Figure] {
        let parts = figures.filter { $0.territory == nil && $0.cut?.name == cut }
        let byCode = Dictionary(parts.map { ($0.cut?.code ?? "", $0) }, uniquingKeysWith: { first, _ in first })
        let settlements = Dictionary(grouping: counting.edition.settlements, by: \.region)
        return figures.filter { $0.cut == nil }.flatMap { total -> [Figure] in
            let own = (total.territory.flatMap { settlements[$0] } ?? []).map { byCode[String($0.id)] }
            let counts = own.map { $0?.unscaled ?? 0 }
            return SettlementBands.shown(counts, total: total.unscaled ?? 0).compactMap { position in
                var band = own[position]
                band?.unscaled = SettlementBands.lowest(of: counts[position])
                return band
            }
        }
    }
}
