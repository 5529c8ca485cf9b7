package import Contract
import Law
import Foundation
package import Terminal

/// Grid of a report's figures: a row for each indicator and territory, and a column for each period. A comparison of
/// two periods adds a column with the difference. If bodies submitted some figures themselves, the last column shows
/// the origin of each figure.
package struct ReportFigures {
    package private(set) var columns: [Table.Column] = [
        .text("indicator"), .text("what"), .text("unit"), .text("territory"),
    ]
    package private(set) var rows: [[String]] = []

    package init(_ report: ReportRunAnswer) {
        let figures = report.figures
        let (periods, isComparison) = Self.periods(of: report)
        let showsOrigin = figures.contains { $0.handedInBy != nil }
        columns += periods.map { .number($0 ?? "figure") } + (isComparison ? [.number("change")] : [])
        if showsOrigin { columns.append(.text("origin")) }
        var values: [[String?]: String] = [:]
        for figure in figures {
            values[[figure.indicator, figure.territory, figure.period]] = FieldText.text(figure.value)
        }
        for figure in figures where figure.period == periods.first {
            let own = periods.map { values[[figure.indicator, figure.territory, $0]] ?? "" }
            rows.append(
                [figure.indicator, figure.label, figure.unit, figure.territory] + own
                    + (isComparison ? [Self.change(own)] : []) + (showsOrigin ? [Self.origin(of: figure)] : []))
        }
    }

    /// Makes the grid of the breakdowns: a row for each part that any period has.
    package init(partsOf report: ReportRunAnswer) {
        let (periods, isComparison) = Self.periods(of: report)
        columns = [.text("indicator"), .text("cut"), .text("code"), .text("what"), .text("territory")]
        columns += periods.map { .number($0 ?? "figure") } + (isComparison ? [.number("change")] : [])
        // A part without records is not in the report. It is zero for a known count, but not for a share or a mean.
        var counts: Set<[String?]> = []
        for figure in report.figures {
            if case .integer = figure.value { counts.insert([figure.indicator, figure.territory, figure.period]) }
        }
        var waiting = Dictionary(grouping: report.parts) { [$0.indicator, $0.cut, $0.code, $0.territory] }
        var parts = report.parts
        if periods.count > 1 { parts.sort { ($0.indicator, $0.cut) < ($1.indicator, $1.cut) } }
        for part in parts {
            guard let same = waiting.removeValue(forKey: [part.indicator, part.cut, part.code, part.territory])
            else { continue }
            let own = periods.map { period in
                let absent: JSONValue = counts.contains([part.indicator, part.territory, period]) ? .integer(0) : .null
                return FieldText.text(same.first { $0.period == period }?.value ?? absent)
            }
            let names = [part.indicator, part.cut, part.code, part.codeLabel, part.territory]
            rows.append(names + own + (isComparison ? [Self.change(own)] : []))
        }
    }

    private static func periods(of report: ReportRunAnswer) -> ([String?], isComparison: Bool) {
        var periods: [String?] = []
        for figure in report.figures where !periods.contains(figure.period) { periods.append(figure.period) }
        return (periods, periods.count == 2 && report.period.contains(","))
    }

    var table: Table {
        var table = Table(columns)
        for row in rows { table.add(row) }
        return table
    }

    private static func change(_ values: [String]) -> String {
        let numbers = values.compactMap { Decimal(string: $0, locale: Locale(identifier: "en_US_POSIX")) }
        guard numbers.count == 2 else { return "–" }
        let change = numbers[1] - numbers[0]
        return (change > 0 ? "+" : "") + "\(change)"
    }

    private static func origin(of figure: ReportRunAnswer.Figure) -> String {
        guard let bodies = figure.handedInBy else { return "counted" }
        return bodies.isEmpty ? "not submitted" : "submitted by " + bodies.joined(separator: ", ")
    }
}

extension ReportRunAnswer {
    /// Lines that name what is missing in the figures.
    var gaps: [String] {
        var gaps = unfinished.map { "\($0) is not over, and its figures can still grow" }
        let sources = missing.map { $0.code == $0.name ? $0.code : "\($0.code) \(DisplayText.printable($0.name))" }
        if !sources.isEmpty { gaps.append("data missing, wholly or in part: " + sources.joined(separator: ", ")) }
        let alike = Dictionary(grouping: missingEarlier, by: \.territories)
        gaps += alike.map { territories, periods in
            "data of \(periods.map(\.period).joined(separator: ", ")) missing, wholly or in part: "
                + territories.joined(separator: ", ")
        }.sorted()
        return gaps + gapMarks.map(\.en)
    }
}
