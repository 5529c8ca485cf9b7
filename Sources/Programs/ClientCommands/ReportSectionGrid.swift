package import Contract
import Law
import Terminal

/// Section of a report as a table for the terminal.
package struct ReportSectionGrid {
    private let section: ReportSection

    /// Mark of a figure that is unknown.
    private static let unknown = "–"

    /// Returns nil if the report has no section.
    package init?(_ report: ReportRunAnswer) {
        guard let section = report.section else { return nil }
        self.section = section
    }

    private var title: String { "section \(section.code), \(section.territory): \(section.name)" }

    /// The meaning of each column, and the reason why it is unknown.
    private var legend: Table {
        var table = Table(.number("column"), .text("what"))
        for column in section.columns {
            let notes = [column.lacks.map { "unknown: \($0)" }, column.unstatedNote(in: .en)].compactMap(\.self)
            table.add(String(column.number), column.label + notes.map { " [\($0)]" }.joined())
        }
        return table
    }

    /// The names of the rows come last, because some fill a whole line.
    package var text: String {
        var table = Table([.text("row")] + section.columns.map { .number(String($0.number)) } + [.text("what")])
        for row in section.printedRows(in: .en) {
            let indent = String(repeating: "  ", count: Int(min(max(row.depth, 0), 8)))
            table.add([indent + row.code] + cells(of: row).map { $0.map(String.init) ?? Self.unknown } + [row.label])
        }
        return [DisplayText.printable(title), table.text, legend.text].joined(separator: "\n\n")
    }

    private func cells(of row: ReportSection.Row) -> [Int64?] {
        section.columns.indices.map { $0 < row.values.count ? row.values[$0] : nil }
    }
}
