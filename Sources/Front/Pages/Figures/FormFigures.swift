import Contract
import Law
import Reports

/// Counted form with everything that its page, its files and its public page show.
struct FormFigures: Sendable {
    let form: Form
    let period: ReportPeriod
    let edition: Edition
    let heads: [IndicatorHead]
    /// Indicator of the charts, the maps and the table by territory.
    let chosen: IndicatorHead
    var report: ReportRunAnswer
    /// Same months of the year before; nil if the node cannot count them.
    var earlier: ReportRunAnswer?
    /// Chosen indicator for each period of its trend; nil if the node cannot count them.
    var series: ReportRunAnswer?

    struct Place: Hashable, Sendable {
        var indicator: String
        var territory: String
        /// Breakdown and value of a part; empty for a whole figure.
        var cut = ""
        var code = ""
    }

    /// Rule by which each figure was counted for the public; empty for the true figures.
    var rules: [String: PublicRule] = [:]
    /// Settlements on a public map, in place of their counts.
    var bands: [SettlementBand] = []
    /// Notes on the earlier periods of a public page whose present count differs from the published one.
    var historyNotes: [Labels] = []
    private var now: [Place: Amount] = [:]
    private var before: [Place: Amount] = [:]

    /// - Parameters:
    ///   - counted: the report, if the caller has asked for it already.
    ///   - comparesPeriods: false for a file, which has only the figures of its period.
    ///   - isPublic: true for figures that leave the body.
    /// - Throws: `ProblemAnswer` if the form or the period does not exist, or if the form cannot be counted.
    init(
        form key: String, period: ReportPeriod, territory: String?, figure: String?, counted: ReportRunAnswer? = nil,
        comparesPeriods: Bool = true, isPublic: Bool = false, for visit: Visit
    ) async throws(ProblemAnswer) {
        let names = ["form": key]
        var query = ["period": period.text, "language": visit.language.rawValue]
        query["territory"] = territory
        if isPublic { query["public"] = "true" }
        let report: ReportRunAnswer =
            if let counted { counted } else { try await visit.node.ask(.runReport, names: names, query: query) }
        edition = visit.catalogue.edition(on: period.lastDay)
        guard let form = edition.form(key),
            let heads = try? FormCounting(form: form, edition: edition, period: period).heads,
            let first = heads.first
        else { throw .invalid("The catalogue of this node has no figures for the form \(key).", field: "form") }
        self.form = form
        self.period = period
        self.heads = heads
        chosen = heads.first { $0.code == figure } ?? first
        self.report = report.withoutZerosOfMissingData
        if comparesPeriods {
            // Only the response for a single period names missing agencies.
            query["period"] = period.yearBefore.text
            earlier = await Self.optional(visit, names, query)
            let shown = Trend.shown(upTo: period, in: form, years: Trend.years(of: period, in: form, visit))
            query["period"] = shown.map(\.text).joined(separator: ",")
            query["indicator"] = chosen.code
            series = await Self.optional(visit, names, query)
        } else {
            earlier = nil
            series = nil
        }
        if isPublic { readAsPublic() }
        nameBareCodes(in: visit.language)
        readFigures()
    }

    /// Reads the figures again after `report` was changed.
    mutating func readFigures() {
        now = [:]
        before = [:]
        for figure in report.figures { now[Place(figure)] = Amount(figure.value) }
        for figure in earlier?.figures ?? [] where (figure.period ?? earlier?.period) == period.yearBefore.text {
            before[Place(figure)] = Amount(figure.value)
        }
    }

    /// Asks for figures that the page can do without.
    private static func optional(
        _ visit: Visit, _ names: [String: String], _ query: [String: String]
    ) async -> ReportRunAnswer? {
        do {
            return try await visit.node.ask(.runReport, names: names, query: query, as: ReportRunAnswer.self)
                .withoutZerosOfMissingData
        } catch {
            return nil
        }
    }

    /// Territory of the totals: the whole country, or the only territory that was asked for.
    var whole: String { report.figures.first?.territory ?? "" }

    /// Territories below the whole, in the order of their codes.
    var territories: [String] {
        var territories: [String] = []
        for figure in report.figures where figure.indicator == chosen.code && figure.territory != whole {
            territories.append(figure.territory)
        }
        return territories
    }

    func value(_ indicator: String, _ territory: String) -> Amount? {
        now[Place(indicator: indicator, territory: territory)]
    }

    func valueBefore(_ indicator: String, _ territory: String) -> Amount? {
        before[Place(indicator: indicator, territory: territory)]
    }

    /// Returns the change against the same months of the year before, in percent. Returns nil for shares and means,
    /// whose change in percent misleads.
    func change(_ head: IndicatorHead, _ territory: String) -> Amount? {
        guard head.nature != .share, head.nature != .mean, let value = value(head.code, territory),
            let before = valueBefore(head.code, territory), hasPercent(head.code, of: before),
            territory != whole || !territories.contains(where: { isInOnePeriod(head.code, $0) })
        else { return nil }
        return value.change(since: before)
    }

    /// Returns true if a territory adds to the whole in one year, and has a dash in the other.
    private func isInOnePeriod(_ indicator: String, _ territory: String) -> Bool {
        let (now, before) = (value(indicator, territory), valueBefore(indicator, territory))
        let isListed = earlier?.figures.contains { $0.territory == territory } == true
        return isListed && (now == nil) != (before == nil) && (now ?? before)?.unscaled != 0
    }

    /// Returns the parts of the chosen figure in one breakdown, for the whole.
    func parts(_ cut: String) -> [ReportRunAnswer.Part] {
        report.parts.filter { $0.cut == cut && $0.figure.indicator == chosen.code && $0.figure.territory == whole }
    }

    /// True if the figures are those of a filing under former counting rules.
    var isFormerCount: Bool { report.isFormerCount }

    var declaration: FormDeclaration { FormDeclaration(form, from: period.firstDay, isFormerCount: isFormerCount) }

    /// Explanation of a single month or quarter; nil for an official period.
    var periodNote: Labels? {
        (try? FormCounting(form: form, edition: edition, period: period))?.periodNote(isByFormerRules: isFormerCount)
    }

    /// First error in the figures.
    var error: ReportRunAnswer.Check? { report.checks.first { $0.severity == "E" } }

    /// Codes of the territories that have not sent all documents of the period.
    var incomplete: Set<String> { Set(report.missing.filter(\.isTerritory).map(\.code)) }

    /// Codes of the territories whose figures lack data, also if only one body owes cards.
    var territoriesLackingData: Set<String> { Set(report.missing.map(\.territory)) }

    /// Returns the missing sources without territories that lack only card kinds of other indicators.
    func missing(in indicator: String) -> [ReportRunAnswer.MissingSource] {
        let complete = report.missingKinds.filter { !$0.indicators.contains(indicator) }.map(\.territory)
        return report.missing.filter { !complete.contains($0.code) }
    }

    func incomplete(in indicator: String) -> Set<String> {
        Set(missing(in: indicator).filter(\.isTerritory).map(\.code))
    }
}

extension FormFigures.Place {
    init(_ figure: ReportRunAnswer.Figure) {
        self.init(indicator: figure.indicator, territory: figure.territory)
    }

    init(_ part: ReportRunAnswer.Part) {
        self.init(indicator: part.indicator, territory: part.territory, cut: part.cut, code: part.code)
    }
}

extension Visit {
    /// Returns a moment of the API in UTC+5; an empty text if there is none.
    func moment(_ text: String) -> String { FieldWords.moment(text).map { moment($0) } ?? "" }
}
