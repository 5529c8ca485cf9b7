import Contract
import Law

@testable import Pages

/// Node that answers questions about reports with figures made from the codes of territories and periods.
struct CountedNode: Asking {
    let edition: Edition
    /// Figures of the first regions. Each further region has 100 more than the region before it.
    var counts: [Int64] = []
    /// Figures with another value, in all periods or in one: `1M.01 KZ-10`, `1M.01 KZ-10 2026-07`. A part of the whole
    /// country has its code and a period: `1M.01 GRAVE 2026-07`.
    var exact: [String: Int64] = [:]
    var checks: [ReportRunAnswer.Check] = []
    /// Only period with these checks; nil if all have them.
    var checkedPeriod: String?
    var isPlaced = true
    /// Day of the act that placed each period.
    var placedOn = "2026-12-04"
    /// Filings after the first one.
    var revisions: [ReportRunAnswer.Placing] = []
    /// Problem with one form: its key, and the answer to each question about its figures.
    var problem: (form: String, answer: ProblemAnswer)?
    var missing: [MissingAnswer] = []
    var due: [ReportDueAnswer] = []
    /// Territories and bodies whose data are missing in every report.
    var gaps: [ReportRunAnswer.MissingSource] = []
    /// Only period with these gaps; nil if all have them.
    var gapPeriod: String?
    /// Further parts of a figure for the whole country.
    var furtherParts: [(cut: String, code: String, count: Int64)] = []
    /// Indicator of this figure; nil for the first one.
    var dividedFigure: String?
    /// Indicators whose figures nobody knows.
    var unknown: Set<String> = []
    /// Position of the centre's log, and its time.
    var position: UInt64 = 18_402_113
    var moment = "2026-12-20T07:00:00.000Z"
    var openQuestions: UInt64?
    /// Periods that were filed under former counting rules.
    var formerCounts: Set<String> = []
    /// Periods whose data have changed since their filing.
    var changed: Set<String> = []
    /// Answer to a question for a section.
    var section: ReportSection?

    func ask(
        _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> JSONValue {
        switch operation {
        case .runReport: return try report(names["form"] ?? "", query).json
        case .listMissing: return .values(missing)
        case .listPunctuality: return .array([])
        case .listDueReports: return .values(due)
        case .listReports:
            return .values(
                edition.forms.map { form in
                    var answer = ReportFormAnswer(
                        form: form.key, name: form.labels.en, frequency: "month",
                        dueDay: form.dueDay.map { UInt64($0) },
                        lacks: form.lacks?.en)
                    answer.placed = due.filter { $0.form == form.key && isPlaced }.map(\.period)
                    return answer
                })
        default: throw .invalid("This node does not answer \(operation.id).")
        }
    }

    private func report(_ key: String, _ query: [String: String]) throws(ProblemAnswer) -> ReportRunAnswer {
        if let problem, problem.form == key, query["public"] != "filed" { throw problem.answer }
        guard let form = edition.form(key), let text = query["period"],
            let language = Language(rawValue: query["language"] ?? "")
        else { throw .invalid("There is no such form.", field: "form") }
        let isSeries = text.contains("..") || text.contains(",")
        let periods = Self.periods(text)
        let hasChecks = !isSeries && (checkedPeriod ?? text) == text
        let indicators = form.indicators.filter { query["indicator"] == nil || query["indicator"] == $0.code }
        var figures: [ReportRunAnswer.Figure] = []
        for period in periods {
            for (place, indicator) in indicators.enumerated() {
                let values = edition.regions.enumerated().map { number, region -> Int64 in
                    let name = "\(indicator.code) \(region.code)"
                    let usual = value(number) / Int64(place + 1) - (period < "2026" ? 7 : 0)
                    return exact["\(name) \(period)"] ?? exact[name] ?? usual
                }
                for (territory, value) in zip(["KZ"] + edition.regions.map(\.code), [values.reduce(0, +)] + values) {
                    figures.append(
                        .init(
                            indicator: indicator.code, label: indicator.labels[language], unit: indicator.unit,
                            territory: territory,
                            value: unknown.contains(indicator.code) ? .null : .integer(max(0, value)),
                            period: isSeries ? period : nil))
                }
            }
        }
        var answer = ReportRunAnswer(
            form: key, name: form.labels[language], period: text, edition: edition.from.text, position: position,
            moment: moment, freshness: freshness, figures: figures,
            parts: isSeries ? [] : parts(figures, text, language), checks: hasChecks ? checks : [],
            placed: isPlaced && !isSeries
                ? [ReportRunAnswer.Placing(revision: 1, act: "112-ө", date: placedOn, note: "")] + revisions : [])
        answer.openQuestions = openQuestions
        if query["public"] != nil, formerCounts.contains(text) {
            answer.declaration = ReportDeclaration(FormDeclaration(form, isFormerCount: true), in: language)
        }
        if query["public"] != nil, changed.contains(text) { answer.sincePublication = PublishedChange.kept.rawValue }
        answer.sections = form.sections.map(\.code)
        if query["section"] == section?.code { answer.section = section }
        answer.missing = (gapPeriod ?? text) == text ? gaps : []
        return answer
    }

    private func value(_ place: Int) -> Int64 {
        place < counts.count ? counts[place] : (counts.last ?? 0) + Int64(place - counts.count + 1) * 100
    }

    private static func periods(_ text: String) -> [String] {
        guard let dots = text.firstRange(of: "..") else { return text.split(separator: ",").map(String.init) }
        let last = String(text[dots.upperBound...])
        var periods: [String] = []
        for year in 2024...2026 {
            for month in 1...12 { periods.append("\(year)-" + (month < 10 ? "0" : "") + "\(month)") }
        }
        return periods.filter { $0 >= text[..<dots.lowerBound] && $0 <= last }
    }

    /// Gives each value of the breakdowns by severity and settlement an equal part.
    private func parts(
        _ figures: [ReportRunAnswer.Figure], _ period: String, _ language: Language
    ) -> [ReportRunAnswer.Part] {
        guard let total = figures.first, case .integer(let count) = total.value else { return [] }
        func part(_ cut: String, _ code: String, _ labels: Labels, of number: Int) -> ReportRunAnswer.Part {
            var figure = total
            let usual = count / Int64(max(1, number))
            figure.value = .integer(exact["\(total.indicator) \(code) \(period)"] ?? usual)
            return .init(figure: figure, cut: cut, code: code, codeLabel: labels[language])
        }
        let codes = edition.codeList("severity")?.codes ?? []
        let settlements = edition.settlements.prefix(50)
        let divided = figures.first { $0.indicator == dividedFigure } ?? total
        let others = furtherParts.map { further -> ReportRunAnswer.Part in
            var figure = divided
            figure.value = .integer(further.count)
            return .init(figure: figure, cut: further.cut, code: further.code, codeLabel: further.code)
        }
        return codes.map { part("severity", $0.code, $0.labels, of: codes.count) }
            + settlements.map { part("settlement", String($0.id), $0.labels, of: 50) } + others
    }

    /// Territories have sent data after November 2026, except the last one.
    private var freshness: [ReportRunAnswer.Frontier] {
        edition.regions.map { region in
            let isLate = region.code == edition.regions.last?.code
            return .init(
                territory: region.code, frontier: 10,
                through: isLate ? "2026-11-17T06:00:00.000Z" : "2026-12-20T06:00:00.000Z",
                ageSeconds: 60)
        }
    }
}

extension CountedNode {
    /// Returns a request of an analyst at the centre, on 20 December 2026.
    func visit(
        _ language: Language, names: [String: String] = [:], query: [String: String] = [:]
    ) -> Visit {
        let analyst = Visitor(login: "ospanova", name: "Г. Оспанова", role: .analyst, territory: nil, place: nil)
        return Visit(
            language: language, path: "", names: names, query: query, visitor: analyst, formToken: "token", node: self,
            catalogue: Catalogue(editions: [edition]), now: 1_797_750_000_000)
    }

    /// Returns the public site of the forms, on 20 December 2026.
    func site(_ forms: [String] = ["1-M"]) async throws(ProblemAnswer) -> OpenSite {
        try await OpenSite(forms: forms, node: self, catalogue: Catalogue(editions: [edition]), now: 1_797_750_000_000)
    }

    /// Returns the node with periods of a form in the list of due days.
    func withDue(_ form: String = "1-M", _ periods: String...) -> CountedNode {
        var node = self
        node.due = (periods.isEmpty ? ["2026-11"] : periods).map {
            .init(form: form, period: $0, due: $0 + "-28", isLate: false, lacks: nil)
        }
        return node
    }
}
