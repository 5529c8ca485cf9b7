import Admin
import CentreState
import Consensus
import Contract
import Dispatch
import Law
import NodeBase
import Records
import Replication
import Reports
import Roles
import StoreBase
import TerritoryShard

/// Count of a form from one snapshot, and the response that shows it.
extension ReportOperations {
    private static let tooManyParts = NodeError(
        .refused, "The breakdowns of these periods are too large for one response.",
        remedy: "Request fewer periods, one indicator, or one territory.", field: "cuts")

    /// Thread of all counts. A count can take seconds while it loads columns, and the next one waits for it.
    static let counts = BlockingThread("esep.counts", qos: .default)

    /// - Parameter recounting: earlier position to count at; nil for today.
    func run(
        _ question: ReportQuestion, _ recounting: ReportRecounting? = nil,
        as published: PublishedCounts = PublishedCounts()
    ) async throws(NodeError) -> (answer: ReportRunAnswer, tables: [SectionTable]) {
        try await withTaskExecutorPreference(Self.counts) { () throws(NodeError) in
            try await answer(question, recounting, published)
        }
    }

    private func answer(
        _ question: ReportQuestion, _ recounting: ReportRecounting?, _ published: PublishedCounts,
        today: Day = SystemClock.today
    ) async throws(NodeError) -> (answer: ReportRunAnswer, tables: [SectionTable]) {
        let (series, countings) = try countings(of: question, today: today)
        let isSeries = series.periods.count > 1
        let last = series.periods[series.periods.count - 1]
        let newest = countings[series.periods.count - 1]
        let sections = try Self.sections(for: question, of: newest, isSeries: isSeries)
        let open = try PublicAnswer(question, countings.prefix(series.periods.count), duties)
        _ = try await acts.confirmedReadIndex(.cards)
        let refused = try acts.refusedTerritories().filter { $0 == question.territory ?? $0 }
        let closing = try NodeError.translated(store.closingTerritories()).filter { $0 == question.territory ?? $0 }
        let followUps = try countings.map { one throws(NodeError) in
            try Self.followUps(of: one, section: question.section)
        }
        let proofs = followUps.joined().flatMap(\.plans)
        let (position, reports, tables, all, recount) = try await counted(
            countings, sections, open.plans + (isSeries ? [] : SilentSender.plans(for: last)) + proofs, recounting,
            published, limit: isSeries ? (Limits.seriesParts, question.territory) : nil)
        // Only the count tells the day of an earlier position, and a term can have expired since that day.
        if recounting != nil, position.day < newest.today,
            (newest.plans + sections.flatMap(\.plans)).flatMap(\.offenceColumns).contains(where: { $0.fact == .term })
        {
            return try await self.answer(question, recounting, published, today: position.day)
        }
        let others = all.dropLast(proofs.count)
        let missingCards = Self.missingCards(followUps, answers: all.suffix(proofs.count), at: position)
        let shown = open.shown(reports, answers: others.prefix(open.plans.count))
        let newestReport = reports[series.periods.count - 1]
        if question.whenComplete { try requireComplete(question, last, at: position) }
        let language = question.language
        let placed =
            isSeries
            ? [] : recounting?.revisions ?? law.current.placed.revisions(form: question.form, period: last.text)
        let filed = placed.last?.report
        var found =
            isSeries
            ? checks(ofSeries: reports, language)
            : checks(of: reports[0], tables, filed, since: reports[1], at: position, language)
        // A change from or to an incomplete figure is none.
        let incomplete = Set(missingCards.flatMap(\.incomplete))
        found.removeAll { $0.code == "V904" && incomplete.contains([$0.indicator, $0.territory]) }
        let scales = Dictionary(reports[0].heads.map { ($0.code, $0.scale) }, uniquingKeysWith: { first, _ in first })
        let listed = series.periods.enumerated().map { place, period in
            Self.figures(of: shown[place], reports[place].bodies(), question, period: isSeries ? period.text : nil)
        }
        var answer = ReportRunAnswer(
            form: question.form, name: newest.form.labels[language], period: series.text,
            edition: newest.edition.from.text, position: position.index.number,
            moment: position.milliseconds.map(Moments.text) ?? "", freshness: Self.freshness(at: position),
            figures: listed.flatMap(\.figures), parts: listed.flatMap(\.parts),
            checks: found.filter {
                $0.territory == question.territory ?? $0.territory || question.isPublic && $0.isChange
            },
            placed: ReportRunAnswer.Placing.all(placed, scales: scales, territory: question.territory))
        if position.openQuestions > 0, (answer.figures.map(\.unit) + answer.parts.map(\.unit)).contains(Self.person) {
            answer.openQuestions = UInt64(position.openQuestions)
        }
        let joined = ReportCompleteness.joined(after: filed, in: newestReport)
        if question.territory == nil {
            answer.figures.removeAll { joined.contains($0.territory) }
            answer.parts.removeAll { joined.contains($0.territory) }
        }
        let territories = ReportCompleteness.missing(
            in: newestReport, frontiers: position.frontiers.filter { !joined.contains($0.territory) },
            coverage: StatedCoverage(at: position), note: filed?.note)
        answer.missingEarlier = gaps(in: reports.prefix(series.periods.count - 1), question, at: position)
        let judged = question.section == nil ? newest.plans : sections.flatMap(\.plans)
        let senders = SilentSender.list(
            Array(others.dropFirst(open.plans.count)), owing: Set(judged.flatMap(\.countedKinds)))
        answer.missing = sources(territories, senders, newest.edition, language).filter {
            question.territory == nil || $0.territory == question.territory
        }
        answer.unfinished = series.periods.filter { period in
            position.milliseconds.map { Day(milliseconds: $0) <= period.lastDay } ?? true
        }.map(\.text)
        let unread = try NodeError.translated(store.unread.count())
        if unread > 0 { answer.unreadRecords = UInt64(unread) }
        answer.closingTerritories = closing
        (answer.refusedTerritories, answer.sections) = (refused, newest.form.sections.map(\.code))
        answer.section = tables.first { $0.section.code == question.section }.map {
            ReportSection($0, territory: question.territory, language: language)
        }
        answer.recount = recount
        let single = countings.prefix(series.periods.count).last { $0.officialPeriod != nil }
        answer.periodNote = single?.periodNote()?[language]
        answer.officialPeriod = isSeries ? nil : single?.officialPeriod?.text
        if let filed {
            let covered = filed.indicators
            answer.hasNewRules = filed.hasOtherRules(than: newest.form)
            answer.unfiled = newest.heads.map(\.code).filter { !covered.contains($0) }
        }
        // An earlier position must not name a later act.
        if !isSeries, recounting == nil || filed != nil {
            answer.isFiledInTime = duties.isMetInTime(by: newest.form, period: last)
        }
        answer.declaration = ReportDeclaration(FormDeclaration(newest.form, from: last.firstDay), in: language)
        let asked = countings.prefix(series.periods.count)
        let cards = try gaps(missingCards, of: asked, sections.flatMap(\.plans), question, recounting)
        try addMissingCards(cards, to: &answer, of: asked, question, at: position)
        open.finish(&answer)
        return (answer, tables)
    }

    /// Unit of figures that count persons.
    private static let person = "PERSON"

    /// - Parameter period: Period to name with each figure of a series. A series has no cuts. Nil for a single report.
    static func figures(
        of report: FinishedReport, _ bodies: [String: [String?: [String]]], _ question: ReportQuestion, period: String?
    ) -> (figures: [ReportRunAnswer.Figure], parts: [ReportRunAnswer.Part]) {
        let labels = Dictionary(
            report.heads.map { ($0.code, $0.labels[question.language]) }, uniquingKeysWith: { first, _ in first })
        var (figures, parts): ([ReportRunAnswer.Figure], [ReportRunAnswer.Part]) = ([], [])
        for figure in report.figures where question.territory == nil || figure.territory == question.territory {
            guard period == nil || question.hasCuts || figure.cut == nil else { continue }
            let submitters = figure.cut == nil ? bodies[figure.indicator]?[figure.territory] : nil
            // A figure that nobody has submitted is unknown, not zero.
            let isUnknown = submitters?.isEmpty == true && figure.unscaled == 0
            let shown = ReportRunAnswer.Figure(
                indicator: figure.indicator, label: labels[figure.indicator] ?? "", unit: figure.unit,
                territory: figure.territory ?? nation,
                value: .figure(unscaled: isUnknown ? nil : figure.unscaled, scale: figure.scale), period: period,
                handedInBy: submitters)
            if let cut = figure.cut {
                let label = cut.labels[question.language]
                parts.append(ReportRunAnswer.Part(figure: shown, cut: cut.name, code: cut.code, codeLabel: label))
            } else {
                figures.append(shown)
            }
        }
        return (figures, parts)
    }

    /// Returns the last entry of each territory that a report includes, with its age at the report's position.
    private static func freshness(at position: CountPosition) -> [ReportRunAnswer.Frontier] {
        Dictionary(grouping: position.frontiers, by: \.territory).sorted { $0.key < $1.key }.map { territory, nodes in
            // The data of a territory are complete only as far as those of each of its nodes.
            let times = nodes.compactMap(\.acceptedMilliseconds)
            let through = times.count == nodes.count ? times.min() : nil
            return ReportRunAnswer.Frontier(
                territory: territory, frontier: nodes.reduce(0) { $0 + $1.last },
                through: through.map(Moments.text) ?? "",
                ageSeconds: through.flatMap { through in position.milliseconds.map { ($0 - min($0, through)) / 1_000 } }
            )
        }
    }

    /// Counts all plans from one snapshot. The last answers are those of `others`.
    ///
    /// - Parameter limit: maximum number of rows in the breakdowns of a territory, or of all.
    private func counted(
        _ countings: [FormCounting], _ sections: [SectionCounting], _ others: [CountPlan],
        _ recounting: ReportRecounting?, _ published: PublishedCounts, limit: (parts: Int, territory: String?)?
    ) async throws(NodeError) -> (CountPosition, [FinishedReport], [SectionTable], [[CountRow]], ReportRecount?) {
        let plans = countings.flatMap(\.plans) + sections.flatMap(\.plans) + others
        let earlier = try await recounting?.count(plans, of: countings[0], sections, in: store)
        let (position, answers) =
            if let earlier { (earlier.position, earlier.answers) } else { try await published.count(plans, in: store) }
        let territories = Set(position.frontiers.map(\.territory)).sorted()
        var rest = answers[...]
        var parts = 0
        let reports = try countings.map { counting throws(NodeError) in
            defer { rest = rest.dropFirst(counting.plans.count) }
            let report = counting.report(territories: territories, answers: Array(rest.prefix(counting.plans.count)))
            guard let limit else { return report }
            parts += report.figures.count { $0.cut != nil && $0.territory == limit.territory ?? $0.territory }
            guard parts <= limit.parts else { throw Self.tooManyParts }
            return report
        }
        let tables = sections.map { section in
            defer { rest = rest.dropFirst(section.plans.count) }
            return section.table(answers: Array(rest.prefix(section.plans.count)))
        }
        return (position, reports, tables, Array(rest), earlier?.difference)
    }
}
