import Contract
import Law
import Reports

extension FormFigures {
    /// Returns the figures that the public may see.
    ///
    /// - Small counts are hidden, and others from which one would follow (`OpenCounts`).
    /// - Shares, means, sums of money and movements between two days are left out by territory, because few cases can
    ///   be behind them.
    /// - Breakdowns with parts that overlap are left out, and all after a revision by few cases. Settlements have bands
    ///   (`SettlementBand`).
    func forEverybody(_ counts: OpenCounts) -> FormFigures {
        var open = self
        var hidden = counts.pages.hidden(on: form.key, period, revision: report.placed.last?.revision ?? 0)
        for head in heads where !isCountedByTerritory(head) {
            hidden.formUnion(territories.map { Place(indicator: head.code, territory: $0) })
        }
        hideShares(&hidden)
        open.hidden = hidden
        open.report = openReport(hidden, counts.pages)
        open.bands = settlementBands(hidden: hidden)
        // They are counted live, and no act covers them. `addHistory` adds what other public pages show.
        open.earlier = nil
        open.series = nil
        open.readFigures()
        return open
    }

    /// Returns public figures, which were asked for in English, with the names of another language.
    func translated(to language: Language) -> FormFigures {
        guard language != .en else { return self }
        var own = self
        own.report.name = form.labels[language]
        let names = Dictionary(heads.map { ($0.code, $0.labels[language]) }, uniquingKeysWith: { first, _ in first })
        for place in report.figures.indices {
            own.report.figures[place].label = names[report.figures[place].indicator] ?? ""
        }
        for (place, part) in report.parts.enumerated() {
            let list = chosen.cuts.first { $0.name == part.cut }?.codeList.flatMap(edition.codeList)
            let other = part.code.isEmpty ? FinishedReport.notStated[language] : part.code
            own.report.parts[place].label = names[part.indicator] ?? ""
            own.report.parts[place].codeLabel = list?.code(part.code)?.labels[language] ?? other
        }
        for (place, source) in report.missing.enumerated() where source.isTerritory {
            own.report.missing[place].name = edition.region(source.code)?.labels[language] ?? source.code
        }
        return own
    }

    func isCountedByTerritory(_ head: IndicatorHead) -> Bool {
        let balanced = form.balances.flatMap { [$0.start, $0.taken, $0.ended, $0.end] }
        return head.scale == 0 && (head.nature == .additive || head.nature == .distinct)
            && !balanced.contains(head.code)
    }

    /// Hides national shares, means and sums of money beside a hidden count or of a hidden part, and shares of a small
    /// number. A fine has the same amount in many cases, so a sum can tell their number.
    private func hideShares(_ hidden: inout Set<Place>) {
        let isAnyHidden = heads.contains { hidden.contains(Place(indicator: $0.code, territory: whole)) }
        for head in heads where head.scale > 0 {
            if isAnyHidden || isSmallShare(head) || isOfHiddenPart(head, hidden) {
                hidden.insert(Place(indicator: head.code, territory: whole))
            }
        }
    }

    /// Returns true if a figure is that of the records in a hidden part, such as the sum of fines beside the number of
    /// cases by outcome. A small part counts also if no page shows its breakdown.
    private func isOfHiddenPart(_ head: IndicatorHead, _ hidden: Set<Place>) -> Bool {
        guard let indicator = form.indicators.first(where: { $0.code == head.code }) else { return false }
        let context = ConditionContext(edition: edition, received: period.lastDay)
        let isRevised = report.placed.contains { placing in
            placing.changes.contains { $0.indicator == head.code && $0.territory == whole }
        }
        return heads.flatMap { cuts(of: $0) }.contains { cut in
            // The same records, counted as the breakdown counts them.
            var counted = indicator
            for place in counted.sources.indices { counted.sources[place].measure = cut.indicator.sources[0].measure }
            let (own, all) = (CountedCards(counted), CountedCards(cut.indicator))
            guard own.isPart(of: all, by: cut.field) else { return false }
            let parts = report.parts.filter {
                $0.indicator == cut.indicator.code && $0.territory == whole && $0.cut == cut.head.name
            }
            // After a revision by few cases, the report lacks the parts of the chosen figure, small ones too.
            let lacksParts = cut.indicator.code == chosen.code
            return (isRevised || lacksParts) && isRevisedByFewCases(cut.indicator.code)
                || parts.contains { part in
                    let isSmall = PublishedCounts.isSmall(Amount(part.value)?.unscaled ?? 0)
                    return (isSmall || hidden.contains(Place(part)))
                        && own.contains(part.code, of: cut.field, in: all, context)
                }
        }
    }

    /// Returns true if a share of a count on the page is a small number, or leaves one: 0.40 % of 500 are 2.
    private func isSmallShare(_ head: IndicatorHead) -> Bool {
        guard head.nature == .share, let share = value(head.code, whole)?.unscaled, share > 0, share < 10_000 else {
            return false
        }
        // A share can have a whole that no page shows. The largest count of such cards limits it.
        let kind = kind(of: head)
        let counts = heads.filter { $0.scale == 0 && self.kind(of: $0) == kind }
        if let most = counts.compactMap({ value($0.code, whole)?.unscaled }).max(), most > 0,
            min(share, 10_000 - share) * most < 10_000 * PublishedCounts.threshold
        {
            return true
        }
        return heads.contains { other in
            guard other.scale == 0, let all = value(other.code, whole)?.unscaled else { return false }
            return (1..<PublishedCounts.threshold).contains { part in
                part < all && [part, all - part].contains { Share.hundredthsOfPercent($0, of: all) == share }
            }
        }
    }

    /// Returns the kind of the cards that a figure counts; nil for cards of all kinds.
    private func kind(of head: IndicatorHead) -> String? {
        form.indicators.first { $0.code == head.code }?.sources.first?.kind
    }

    private func openReport(_ hidden: Set<Place>, _ pages: CountedPages) -> ReportRunAnswer {
        var open = report
        open.freshness = []
        open.checks = []
        open.sections = []
        // An act makes the figures official, wherever the log is now. Otherwise each new entry would change all files.
        open.position = 0
        open.moment = ""
        open.openQuestions = nil
        // The figures equal the filed ones, and the note of the act says if records were unread then.
        open.unreadRecords = nil
        open.placed = openPlacings(hidden: hidden, pages)
        // Indicators that the catalogue lacks were not checked for small counts.
        let known = Set(heads.map(\.code))
        open.figures.removeAll { !known.contains($0.indicator) }
        for position in open.figures.indices where hidden.contains(Place(open.figures[position])) {
            open.figures[position].value = .null
        }
        open.parts = openCuts.flatMap { parts($0.head.name) }
        for position in open.parts.indices where hidden.contains(Place(open.parts[position])) {
            open.parts[position].value = .null
        }
        return open
    }

    /// Breakdown on public pages.
    struct OpenCut {
        var head: IndicatorHead.Cut
        /// Figure that is broken down.
        var indicator: Indicator
        /// Field whose value tells the parts apart.
        var field: FieldNumber
    }

    /// Breakdowns of the chosen figure by a code that each record has once.
    var openCuts: [OpenCut] { cuts(of: chosen) }

    private func cuts(of figure: IndicatorHead) -> [OpenCut] {
        guard figure.scale == 0, figure.nature == .additive || figure.nature == .distinct,
            let indicator = form.indicators.first(where: { $0.code == figure.code })
        else { return [] }
        return figure.cuts.filter { $0.codeList != nil && !$0.overlaps }.compactMap { head -> OpenCut? in
            let fields = indicator.sources.compactMap { $0.field(of: head.name) }
            guard let field = fields.first, fields.count == indicator.sources.count else { return nil }
            return OpenCut(head: head, indicator: indicator, field: field)
        }
    }

    /// Adds the national values of the chosen figure in earlier periods. Each is the value on the public page of its
    /// period, so a value that is hidden there or was changed after its act is missing here. Periods that lack further
    /// territories are left out.
    ///
    /// - Parameter pages: figures of all public pages, from `forEverybody(_:)`.
    mutating func addHistory(from pages: [FormFigures]) {
        let first = Self.firstOfSeries(period).text
        guard isCountedByTerritory(chosen), let periods = ReportSeries(first + ".." + period.text)?.periods else {
            return
        }
        var values: [ReportPeriod: Amount] = [:]
        // Beside a period that lacks more territories, the whole country would seem to have grown.
        for page in pages where page.form.key == form.key && page.incomplete.isSubset(of: incomplete) {
            values[page.period] = page.value(chosen.code, page.whole)
        }
        var history = report
        history.parts = []
        history.figures = periods.map { period in
            .init(
                indicator: chosen.code, label: "", unit: chosen.unit, territory: whole,
                value: values[period]?.json ?? .null, period: period.text)
        }
        // Without one of the territories of the year before, the whole country would seem to have less.
        let yearBefore = pages.first { $0.form.key == form.key && $0.period == period.yearBefore }
        earlier = yearBefore?.incomplete == incomplete ? history : nil
        series = history
        readFigures()
    }
}

extension Indicator.Source {
    /// Returns the field of a breakdown; nil if the source lacks the breakdown.
    fileprivate func field(of cut: String) -> FieldNumber? {
        for case .fact(let name, let path) in cuts where name == cut { return path.field }
        return nil
    }
}
