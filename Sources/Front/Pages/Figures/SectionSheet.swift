import Contract
import Law
import Sheets

/// Section of a form on paper. Its columns have only their numbers, because their names would not fit on a sheet. A
/// list above the table names them.
struct SectionSheet {
    let section: ReportSection
    let visit: Visit

    static func title(code: String, name: String, _ visit: Visit) -> String {
        visit(Labels(en: "Section \(code). \(name)", kk: "\(code)-бөлім. \(name)", ru: "Раздел \(code). \(name)"))
    }

    private var title: String { Self.title(code: section.code, name: section.name, visit) }

    /// Returns the reason why a column has no figures; empty if it has them.
    private func remark(on column: ReportSection.Column) -> String {
        column.lacks.map { "\(visit(Self.unknown)): \($0)." } ?? ""
    }

    var html: HTML {
        let legend: [HTML] = section.columns.map { column in
            let remark: HTML = ". <i>\(remark(on: column))</i>"
            return "<li value=\"\(String(column.number))\">\(column.label)\(remark, if: column.lacks != nil)</li>"
        }
        let heads: [HTML] = section.columns.map { "<th scope=\"col\" title=\"\($0.label)\">\(String($0.number))</th>" }
        let lines: [HTML] = section.rows.map { row in
            let cells: [HTML] = row.values.map { "<td>\(visit.amount($0.map { Amount($0) }))</td>" }
            let name: HTML = "<th scope=\"row\" class=\"long\">\(name(of: row))</th>"
            return "<tr\(" class=\"whole\"", if: row.depth == 0)>\(name)\(cells)</tr>"
        }
        return """
            <h3>\(title)</h3><ol class="columns">\(legend)</ol>\
            <div class="scroll" tabindex="0" role="group" aria-label="\(title)"><table class="table section"><thead>\
            <tr><th scope="col">\(visit(Self.row))</th>\(heads)</tr></thead><tbody>\(lines)</tbody></table></div>
            """
    }

    /// Returns the name of a row. People know an article by its number, so a code with a number stands before the name.
    private func name(of row: ReportSection.Row) -> String {
        let number = row.code.drop { $0 != "-" }.dropFirst()
        return (number.first?.isNumber == true ? number + ". " : "") + row.label.capitalizedFirst
    }

    func add(to book: inout WorkbookWriter) {
        book.add([.text(title)])
        book.add(([visit(Self.row), visit(Self.code)] + section.columns.map(\.label)).map { .text($0) })
        book.add([.text(""), .text("")] + section.columns.map { .number(String($0.number)) })
        for row in section.rows {
            let cells = row.values.map { value -> WorkbookWriter.Cell in
                if let value { .number(String(value)) } else { .text(visit.amount(nil)) }
            }
            book.add([.text(name(of: row)), .text(row.code)] + cells)
        }
        book.add([])
        for column in section.columns where column.lacks != nil {
            book.add([.text("\(column.number). \(remark(on: column))")])
        }
    }

    private static let row = Labels(en: "Row", kk: "Жол", ru: "Строка")
    private static let code = Labels(en: "Code", kk: "Код", ru: "Код")
    private static let unknown = Labels(en: "Unknown", kk: "Белгісіз", ru: "Неизвестно")
}
