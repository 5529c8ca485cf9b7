import Contract
import Law
import Reports

/// Figures that the node has counted by `PublicRule`.
extension FormFigures {
    /// Notes the rule of each figure, and moves the settlements from the parts to the bands, where no file can take
    /// their values for counts.
    mutating func readAsPublic() {
        for head in heads { rules[head.code] = PublicRule(head, of: form, in: edition) }
        let cuts = Set(heads.flatMap(\.cuts).filter(\.isSettlement).map(\.name))
        bands = report.parts.filter { cuts.contains($0.cut) }.compactMap { part in
            guard let settlement = Int64(part.code).flatMap(edition.settlement), let lowest = Amount(part.value) else {
                return nil
            }
            return SettlementBand(settlement: settlement, indicator: part.indicator, lowest: lowest.unscaled)
        }
        report.parts.removeAll { cuts.contains($0.cut) }
        report.markRoundedZeros(by: rules)
    }

    /// Note with the name of the period, for other pages that show its figures; nil if the present count equals them.
    var changeNote: Labels? {
        guard let words = report.sincePublication.flatMap(PublishedChange.init)?.words else { return nil }
        let name = PeriodWords.name(period)
        func note(_ language: Language) -> String { "\(name[language].capitalizedFirst). \(words[language])." }
        return Labels(en: note(.en), kk: note(.kk), ru: note(.ru))
    }

    /// Returns true if a percentage of this value may be shown. One of a few rounded persons would mislead.
    func hasPercent(_ indicator: String, of value: Amount) -> Bool {
        rules[indicator] != .rounded || value.unscaled >= PublicRule.leastPersonsOfShare
    }

    /// Figures for the public site, which stay the same while the log of the centre grows.
    var forSite: FormFigures {
        var open = self
        open.report.declaration = declaration.onSite(in: .en)
        open.report.freshness = []
        open.report.sections = []
        open.report.position = 0
        open.report.moment = ""
        open.report.openQuestions = nil
        // The figures equal the filed ones, and the note of the act says if records were unread then.
        open.report.unreadRecords = nil
        (open.report.refusedTerritories, open.report.closingTerritories) = ([], [])
        // Breakdowns without a list of codes have texts that clerks have typed.
        let listed = Set(
            heads.flatMap { head in head.cuts.filter { $0.codeList != nil }.map { [head.code, $0.name] } })
        open.report.parts.removeAll { !listed.contains([$0.indicator, $0.cut]) }
        // The site can know fewer indicators than the node while an edition is enacted.
        open.report.figures.removeAll { rules[$0.indicator] == nil }
        for place in report.placed.indices {
            open.report.placed[place].changes.removeAll { $0.territory != whole || rules[$0.indicator] == nil }
        }
        return open
    }

    /// Returns the breakdown of a part.
    func cut(of part: ReportRunAnswer.Part) -> IndicatorHead.Cut? {
        heads.first { $0.code == part.indicator }?.cuts.first { $0.name == part.cut }
    }

    /// Returns public figures, which were asked for in English, with the names of another language.
    func translated(to language: Language) -> FormFigures {
        guard language != .en else { return self }
        var own = self
        own.report.name = form.labels[language]
        own.report.declaration = declaration.onSite(in: language)
        let names = Dictionary(heads.map { ($0.code, $0.labels[language]) }, uniquingKeysWith: { first, _ in first })
        for place in report.figures.indices {
            own.report.figures[place].label = names[report.figures[place].indicator] ?? ""
        }
        for (place, part) in report.parts.enumerated() {
            own.report.parts[place].label = names[part.indicator] ?? ""
            own.report.parts[place].codeLabel =
                cut(of: part).map { labels(of: part.code, in: $0)[language] } ?? part.code
        }
        for (place, source) in report.missing.enumerated() where source.isTerritory {
            own.report.missing[place].name = edition.region(source.code)?.labels[language] ?? source.code
        }
        return own
    }

    /// Adds the values of earlier periods. Each is the value on the public page of its period, because no act covers
    /// any other. A territory is not compared with a period in which its data are missing.
    ///
    /// - Parameter pages: figures of all public pages of the form.
    mutating func addHistory(from pages: [FormFigures]) {
        // Other counting rules would look like a change.
        let pages = pages.filter { $0.isFormerCount == isFormerCount }
        if let before = pages.first(where: { $0.period == period.yearBefore }) {
            var history = before.report
            history.parts = []
            for code in heads.map(\.code) {
                let (then, now) = (before.incomplete(in: code), incomplete(in: code))
                // Without one of the territories of the other year, the whole country would seem to have changed.
                let lacking = then.union(now).union(then == now ? [] : [whole])
                history.figures.removeAll { $0.indicator == code && lacking.contains($0.territory) }
            }
            for place in history.figures.indices { history.figures[place].period = before.period.text }
            earlier = history
        }
        var values: [ReportPeriod: Amount] = [:]
        // Beside a period that lacks more territories, the whole country would seem to have grown.
        for page in pages where page.incomplete(in: chosen.code).isSubset(of: incomplete(in: chosen.code)) {
            values[page.period] = page.value(chosen.code, page.whole)
        }
        let periods = Trend.shown(upTo: period, in: form)
        // A chart of one point says nothing.
        if periods.count(where: { values[$0] != nil }) > 1 {
            var history = report
            history.parts = []
            history.figures = periods.map { period in
                .init(
                    indicator: chosen.code, label: "", unit: chosen.unit, territory: whole,
                    value: values[period]?.json ?? .null, period: period.text)
            }
            series = history
        }
        let charted = series == nil ? [] : periods.filter { $0 != period && values[$0] != nil }
        historyNotes = pages.filter { $0.period == period.yearBefore || charted.contains($0.period) }
            .compactMap(\.changeNote)
        readFigures()
    }
}

extension ReportRunAnswer {
    /// Replaces a rounded 0 in the note on missing cards, because it can stand for one or two persons.
    mutating func markRoundedZeros(by rules: [String: PublicRule]) {
        for (place, figure) in figures.enumerated() where figure.counted == "0" && rules[figure.indicator] != .exact {
            figures[place].counted = rules[figure.indicator] == .rounded ? "< 5" : nil
        }
    }
}
