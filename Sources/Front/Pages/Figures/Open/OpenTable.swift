import Contract
import Law
import Reports

/// Published table: the figures of a form by territory, with what their readers must know.
///
/// The files for statistical programs are written from this value alone. So all of them have the same figures.
struct OpenTable: Sendable {
    /// Code with its names, for example of a territory.
    struct Name: Hashable, Sendable {
        var code: String
        var labels: Labels
    }

    struct Indicator: Hashable, Sendable {
        var name: Name
        var unit: Name
        /// Number of decimal digits.
        var decimals: Int
    }

    enum Content: Hashable, Sendable {
        case number(Amount)
        /// Share of few persons, or sum or mean of few cases.
        case tooFew
        /// Share of no events, or a figure that nobody has submitted.
        case missing

        /// Code for the reason why there is no number (SDMX, code list `CL_OBS_STATUS`); nil for a number.
        var status: String? {
            switch self {
            case .number: nil
            case .tooFew: "Q"
            case .missing: "M"
            }
        }
    }

    /// Breakdown with all values that its parts can have.
    struct Cut: Sendable {
        var name: Name
        var values: [Name]
    }

    struct Cell: Sendable {
        var indicator: Indicator
        var territory: Name
        /// Breakdown and value; nil for a whole figure.
        var part: (cut: Name, value: Name)?
        var content: Content
        /// True if data of the territory are missing in part.
        var isIncomplete: Bool
        var isFormerCount: Bool

        /// Code for the reason why a number is absent, follows former rules, or can still change; otherwise nil.
        var status: String? { content.status ?? (isFormerCount ? "D" : isIncomplete ? "P" : nil) }
    }

    /// Takes the place of a value in whole figures (SDMX).
    static let total = Name(code: "_T", labels: Labels(en: "total", kk: "барлығы", ru: "всего"))
    /// Value of records that lack one (SDMX).
    private static let notStated = Name(code: "_U", labels: FinishedReport.notStated)

    /// Key of the form, such as `1-M`, with the official names.
    let form: Name
    let language: Language
    let title: String
    let period: ReportPeriod
    /// First day of the edition by which the form was counted.
    let edition: Day
    /// Day of the act by which the figures are official.
    let placed: Day
    /// Day by which the next period is due; nil if the form is not in the official schedule, or that period is out.
    let nextDue: Day?
    let terms: OpenTerms
    /// Filings of the table with the figures that they changed, oldest first.
    let revisions: [ReportRunAnswer.Placing]
    let declaration: ReportDeclaration
    /// Sentences that say what the table is, which records count, which figures are rounded, and what is missing.
    let method: String
    let indicators: [Indicator]
    /// The whole country, then its territories.
    let territories: [Name]
    /// Territories of the edition, also those without figures.
    let areas: [Name]
    /// Figures of the first indicator in the order of the territories, then those of the next indicator.
    let cells: [Cell]
    /// Breakdowns of the first indicator for the whole country.
    let cuts: [Cut]
    let parts: [Cell]

    /// - Parameter view: page of the public site with the same figures.
    init(_ view: FormView) {
        let figures = view.figures
        let indicators = figures.heads.map { head in
            Indicator(
                name: Name(code: head.code, labels: head.labels),
                unit: Name(code: head.unit, labels: figures.edition.unitLabels(head.unit)), decimals: Int(head.scale))
        }
        let territories = ([figures.whole] + figures.territories).map { code in
            Name(code: code, labels: FormTexts.territory(code, in: view.visit.catalogue))
        }
        form = Name(code: figures.form.key, labels: figures.form.labels)
        language = view.visit.language
        title = view.title + ", " + view.visit.period(figures.period)
        period = figures.period
        edition = figures.edition.from
        placed = figures.report.placed.last.flatMap { Day(text: $0.date) } ?? figures.period.lastDay
        nextDue = view.nextDue
        terms = view.terms
        revisions = figures.report.placed
        declaration = figures.declaration.onSite(in: view.visit.language)
        let heading = [declaration.text] + (figures.periodNote.map { [view.visit($0)] } ?? [])
        method = (heading + [view.countingRule, view.visit(PublicRule.words)] + view.gaps(most: .max))
            .joined(separator: " ")
        self.indicators = indicators
        self.territories = territories
        let others = figures.edition.regions.map { Name(code: $0.code, labels: $0.labels) }.filter { region in
            !territories.contains { $0.code == region.code }
        }
        areas = (territories + others).sorted { $0.code < $1.code }
        let missing = figures.report.missing
        let incomplete = figures.territoriesLackingData.union(missing.isEmpty ? [] : [figures.whole])
        cells = indicators.flatMap { indicator in
            territories.map { territory in
                Cell(
                    indicator: indicator, territory: territory,
                    content: Self.content(of: indicator.name.code, territory.code, in: figures),
                    isIncomplete: incomplete.contains(territory.code), isFormerCount: figures.isFormerCount)
            }
        }
        let cuts = figures.chosen.cuts.filter { $0.codeList != nil }.map { Self.cut($0, in: figures) }
        self.cuts = cuts
        parts = cuts.flatMap { cut in
            figures.parts(cut.name.code).map { part -> Cell in
                let value = cut.values.first { $0.code == part.code } ?? Self.notStated
                return Cell(
                    indicator: indicators[0], territory: territories[0], part: (cut: cut.name, value: value),
                    content: Amount(part.value).map(Content.number) ?? .missing,
                    isIncomplete: !missing.isEmpty, isFormerCount: figures.isFormerCount)
            }
        }
    }

    private static func cut(_ head: IndicatorHead.Cut, in figures: FormFigures) -> Cut {
        let codes = head.codeList.flatMap { figures.edition.codeList($0) }?.codes ?? []
        var values = codes.map { Name(code: $0.code, labels: $0.labels) }
        // Records can have codes of an earlier edition.
        for part in figures.parts(head.name) where !part.code.isEmpty {
            guard !values.contains(where: { $0.code == part.code }) else { continue }
            values.append(Name(code: part.code, labels: figures.labels(of: part.code, in: head)))
        }
        return Cut(name: Name(code: head.name, labels: head.labels), values: values + [notStated])
    }

    private static func content(of indicator: String, _ territory: String, in figures: FormFigures) -> Content {
        if let amount = figures.value(indicator, territory) { return .number(amount) }
        let needsCases = figures.rules[indicator]?.isAmount == true || figures.rules[indicator] == .shareOfPersons
        return needsCases && !figures.incomplete.contains(territory) ? .tooFew : .missing
    }

    /// Facts about the table, for formats that have no members of their own for them.
    var facts: JSONValue {
        var facts: [JSONValue.Member] = [
            .init("form", .string(form.code)), .init("period", .string(period.text)),
            .init("edition", .string(edition.text)), .init("revisions", .values(revisions)),
            .init("declaration", declaration.json),
        ]
        if let nextDue { facts.append(.init("next_due", .string(nextDue.text))) }
        if !terms.contact.isEmpty { facts.append(.init("contact", .string(terms.contact))) }
        if !terms.licence.isEmpty { facts.append(.init("licence", .string(terms.licence))) }
        return .object(facts)
    }
}
