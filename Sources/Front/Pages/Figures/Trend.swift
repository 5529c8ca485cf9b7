import Contract
import Law
import Reports

/// Values of one figure for consecutive periods, by year.
struct Trend {
    /// Values by year and by the place of the period in its year.
    private(set) var years: [(year: Int, values: [Amount?])] = []
    /// Names of the places, such as the months. A trend of whole years has one place for each year instead.
    private(set) var periods: [ReportPeriod] = []
    private var isOneLine = false
    /// True if each value counts from January.
    private(set) var isCumulative = false

    /// - Parameters:
    ///   - series: report over several periods with one figure.
    ///   - form: form of the report.
    ///   - whole: territory to show.
    init(_ series: ReportRunAnswer, of form: Form, whole: String) {
        let figures = series.figures.filter { $0.territory == whole }
        let found = figures.compactMap { figure -> (ReportPeriod, Amount?)? in
            figure.period.flatMap { ReportPeriod($0) }.map { ($0, Amount(figure.value)) }
        }
        guard let last = found.last?.0 else { return }
        isCumulative = Self.countsFromJanuary(last, in: form)
        periods = Self.places(of: last, in: form)
        guard periods.count > 1 else {
            (periods, isOneLine) = (found.map(\.0), true)
            years = [(last.year, found.map(\.1))]
            return
        }
        let values = Dictionary(found, uniquingKeysWith: { first, _ in first })
        for year in Set(found.map(\.0.year)).sorted() {
            let own = periods.map { values[Self.moved($0, to: year)] ?? nil }
            years.append((year, own))
        }
    }

    /// Returns true if the trend of a period has the official periods. That of a whole year has years.
    private static func countsFromJanuary(_ period: ReportPeriod, in form: Form) -> Bool {
        let months = period.lastDay.civil.month
        return form.isCumulative && period.isCumulative && months < 12
            && months.isMultiple(of: ReportSchedule.length(of: form).rawValue)
    }

    /// Returns the points of the line of a period's year.
    private static func places(of period: ReportPeriod, in form: Form) -> [ReportPeriod] {
        let isCumulative = countsFromJanuary(period, in: form)
        guard let length = isCumulative ? ReportSchedule.length(of: form) : PeriodWords.length(period) else {
            return [period]
        }
        let singles = (1...length.perYear).compactMap { ReportPeriod(year: period.year, length: length, ordinal: $0) }
        return isCumulative ? singles.map(\.cumulative) : singles
    }

    private static func moved(_ period: ReportPeriod, to year: Int) -> ReportPeriod {
        (0..<max(0, period.year - year)).reduce(period) { period, _ in period.yearBefore }
    }

    /// Drops the first years if they have only zeros: the store cannot tell them from years before its first card.
    /// Later zeros before the first value become unknown. Returns true if it dropped a year.
    mutating func dropEmptyYears() -> Bool {
        let empty = years.dropLast().prefix { $0.values.allSatisfy { $0?.unscaled ?? 0 == 0 } }.count
        years.removeFirst(empty)
        let zeros = years.first?.values.firstIndex { $0?.unscaled ?? 0 != 0 } ?? (isOneLine ? periods.count - 1 : 0)
        for place in 0..<zeros { years[0].values[place] = nil }
        return empty > 0
    }

    /// Numbers of years that a page offers.
    static let spans = [2, 3, 5, 10]

    /// Returns the number of years that the address asks for.
    static func years(of period: ReportPeriod, in form: Form, _ visit: Visit) -> Int {
        spans.first { String($0) == visit.query["years"] } ?? usualYears(of: period, in: form)
    }

    /// Periods that a year has once need more years for a line.
    private static func usualYears(of period: ReportPeriod, in form: Form) -> Int {
        places(of: period, in: form).count == 1 ? 5 : 2
    }

    /// Returns the periods of a trend that ends with a period, oldest first.
    static func shown(upTo period: ReportPeriod, in form: Form, years: Int? = nil) -> [ReportPeriod] {
        let first = period.year + 1 - (years ?? usualYears(of: period, in: form))
        let own = places(of: period, in: form)
        return (first...period.year).flatMap { year in own.map { moved($0, to: year) } }
            .filter { $0.lastDay <= period.lastDay }
    }

    /// True if the newest value is in the right half of the chart. In spring, the line of the year is at the left.
    var endsRight: Bool { (years.last?.values.lastIndex { $0 != nil } ?? 0) * 2 >= periods.count }

    func chart(_ visit: Visit, title: String) -> HTML {
        let lines = years.map { year, values in
            LineChart.Line(
                name: isOneLine ? "" : String(year), values: values.map { $0?.double }, isMain: year == years.last?.year
            )
        }
        let chart = LineChart(
            marks: periods.map { PeriodWords.mark(isCumulative ? Self.lastMonth(of: $0) : $0, visit.language) },
            lines: lines,
            sentence: title + ". " + sentence(visit))
        return chart.drawing { visit.amount(Amount(Int64($0.rounded()))) }
    }

    private static func lastMonth(of period: ReportPeriod) -> ReportPeriod {
        ReportPeriod(holding: period.lastDay, length: .month)
    }

    /// Returns the newest value and the value of the same period a year before.
    private func sentence(_ visit: Visit) -> String {
        guard let newest = years.last, let place = newest.values.lastIndex(where: { $0 != nil }) else { return "" }
        var words = [visit.period(periods[place]) + ": " + visit.amount(newest.values[place])]
        if let earlier = years.dropLast().last {
            words.append(visit.period(periods[place].yearBefore) + ": " + visit.amount(earlier.values[place]))
        }
        return words.joined(separator: "; ") + "."
    }

    /// Returns a table with a row for each period and a column for each year.
    func table(_ visit: Visit, caption: String, write: (Amount?, ReportPeriod) -> HTML) -> HTML {
        let rows: [HTML] = periods.enumerated().map { place, period in
            let short =
                isCumulative ? PeriodWords.name(months: 1...period.lastDay.civil.month) : PeriodWords.placeName(period)
            let name = isOneLine ? visit.period(period) : short[visit.language].capitalizedFirst
            let cells: [HTML] = years.map { year, values in
                "<td>\(write(values[place], Self.moved(period, to: year)))</td>"
            }
            return "<tr><th scope=\"row\">\(name)</th>\(cells)</tr>"
        }
        let heads: [HTML] = ["<td></td>"] + FigureTable.heads(years.map { String($0.year) })
        return FigureTable(caption: caption, heads: isOneLine ? [] : heads, rows: rows).html
    }
}
