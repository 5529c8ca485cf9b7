import Contract
import Law

/// Section of a form on paper. Its columns have only their numbers, because their names would not fit on a sheet. A
/// list above the table names them.
struct SectionSheet {
    let section: ReportSection
    let visit: Visit
    /// Report to whose cards the figures link.
    var report: ReportRunAnswer?

    static func title(code: String, name: String, _ visit: Visit) -> String {
        visit(Labels(en: "Section \(code). \(name)", kk: "\(code)-бөлім. \(name)", ru: "Раздел \(code). \(name)"))
    }

    var blocks: [Paper.Block] {
        let legend = section.columns.map { column -> String in
            let lacks = column.lacks.map { "\(visit(Self.unknown)): \($0)" }
            let notes = [lacks, column.unstatedNote(in: visit.language)].compactMap(\.self)
            return "\(column.number). \(column.label)" + (notes.isEmpty ? "" : ". \(notes.joined(separator: ". ")).")
        }
        let columns = [visit(FormSheet.row), visit(Self.rowNumber)] + section.columns.map { String($0.number) }
        var number: Int64 = 0
        let rows = section.printedRows(in: visit.language).map { row -> PaperTable.Row in
            // A row of unstated cards is a note. Without a number, it shifts no other row between territories.
            if !row.code.isEmpty { number += 1 }
            let numbered = row.code.isEmpty ? PaperTable.Cell(text: "", isFigure: true) : visit.cell(Amount(number))
            return PaperTable.Row(
                cells: [PaperTable.Cell(text: name(of: row)), numbered] + cells(of: row), isStrong: row.depth == 0)
        }
        return [
            .heading(Self.title(code: section.code, name: section.name, visit)), .legend(legend),
            .table(PaperTable(columns: columns.map { .init(name: $0) }, rows: rows)),
        ]
    }

    private func cells(of row: ReportSection.Row) -> [PaperTable.Cell] {
        zip(section.columns, row.values).map { column, value in
            var cell = visit.cell(value.map { Amount($0) })
            guard let report, !row.code.isEmpty else { return cell }
            cell.link = QueryRequest(
                form: report.form, period: report.period, indicator: "\(section.code).\(column.number)",
                territory: section.territory, cut: "row=" + row.code
            ).address(ofCardsBehind: cell.amount, visit)
            return cell
        }
    }

    private func name(of row: ReportSection.Row) -> String { Self.name(row.label, code: row.code) }

    /// Returns the name of a row. People know an article by its number, so a code with a number stands before the name.
    static func name(_ label: String, code: String) -> String {
        let number = code.split(separator: "-").dropFirst().prefix { $0.first?.isNumber == true }.joined(separator: "-")
        return (number.isEmpty || label == code ? "" : number + ". ") + label.capitalizedFirst
    }

    private static let rowNumber = Labels(en: "Row number", kk: "Жол коды", ru: "Код строки")
    private static let unknown = Labels(en: "Unknown", kk: "Белгісіз", ru: "Неизвестно")
}
