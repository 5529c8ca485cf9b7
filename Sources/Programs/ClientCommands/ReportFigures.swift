package import Contract
import Law
import Foundation
import Sheets
package import Terminal

/// Grid of a report's figures: a row for each indicator and territory, and a column for each period. A comparison of
/// two periods adds a column with the difference. If bodies submitted some figures themselves, the last column shows
/// the origin of each figure.
package struct ReportFigures {
    package private(set) var columns: [Table.Column] = [
        .text("indicator"), .text("what"), .text("unit"), .text("territory"),
    ]
    package private(set) var rows: [[String]] = []
    private let firstNumber = 4
    private let endOfNumbers: Int

    package init(_ report: ReportRunAnswer) {
        let figures = report.figures
        var periods: [String?] = []
        for figure in figures where !periods.contains(figure.period) { periods.append(figure.period) }
        let isComparison = periods.count == 2 && report.period.contains(",")
        let showsOrigin = figures.contains { $0.handedInBy != nil }
        columns += periods.map { .number($0 ?? "figure") } + (isComparison ? [.number("change")] : [])
        endOfNumbers = columns.count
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

    var table: Table {
        var table = Table(columns)
        for row in rows { table.add(row) }
        return table
    }

    /// Returns the report as a workbook: the figures, then the breakdown of each figure.
    package static func workbook(_ report: ReportRunAnswer) -> [UInt8] {
        let figures = ReportFigures(report)
        var book = WorkbookWriter()
        book.add([.text("\(report.form) \(report.name)")])
        book.add([.text(report.period), .text("edition \(report.edition)")])
        for gap in report.gaps { book.add([.text(gap)]) }
        book.add([])
        book.add(figures.columns.map { .text($0.title) })
        for row in figures.rows {
            book.add(
                row.enumerated().map { place, cell in
                    (figures.firstNumber..<figures.endOfNumbers).contains(place) ? number(cell) : .text(cell)
                })
        }
        if !report.parts.isEmpty {
            book.add([])
            book.add(["indicator", "what", "unit", "territory", "figure", "cut", "code", "part"].map { .text($0) })
        }
        for part in report.parts {
            let figure = part.figure
            book.add(
                [figure.indicator, figure.label, figure.unit, figure.territory].map { .text($0) }
                    + [number(FieldText.text(figure.value))] + [part.cut, part.code, part.codeLabel].map { .text($0) })
        }
        return book.bytes(sheet: "report")
    }

    /// Returns a number cell, or a text cell for the dash of an unknown figure. Workbooks store numbers without a plus.
    private static func number(_ text: String) -> WorkbookWriter.Cell {
        Decimal(string: text, locale: Locale(identifier: "en_US_POSIX")) == nil
            ? .text(text) : .number(text.hasPrefix("+") ? String(text.dropFirst()) : text)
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
        if unreadRecords != nil { gaps.append(Self.unreadMark.en) }
        return gaps
    }
}
