import Contract
import Law
import Reports
import Sheets

/// Published table as a workbook, with names in place of codes. Unlike CSV, it opens alike with all settings of Excel.
enum OpenWorkbook {
    static let ending = "xlsx"
    static let name = Labels(en: "Excel", kk: "Excel", ru: "Excel")
    static let remark = Labels(en: "Remark", kk: "Ескертпе", ru: "Примечание")
    private static let cut = Labels(en: "Breakdown", kk: "Бөлінісі", ru: "Разрез")
    private static let part = Labels(en: "Part", kk: "Бөлігі", ru: "Часть")
    private static let sheets = Labels(en: "Figures", kk: "Сандар", ru: "Цифры")
    private static let notes = Labels(en: "Notes", kk: "Түсіндірме", ru: "Пояснения")

    static func bytes(_ figures: FormFigures, _ table: OpenTable, _ visit: Visit) -> [UInt8] {
        var book = WorkbookWriter()
        let heads = [FormTexts.figure, FormTexts.unit, CommonWords.territory, cut, part, CommonWords.code].map {
            visit($0)
        }
        book.add((heads + [visit.period(figures.period), visit(remark)]).map { .text($0) })
        let lacking = figures.territoriesLackingData.union(figures.report.missing.isEmpty ? [] : [figures.whole])
        func add(_ figure: ReportRunAnswer.Figure, _ part: [String]) {
            let names = [
                figure.label.capitalizedFirst, visit(figures.edition.unitLabels(figure.unit)),
                FormTexts.territory(figure.territory, visit),
            ]
            let remark = lacking.contains(figure.territory) ? visit(FormView.isIncomplete) : ""
            book.add((names + part).map { .text($0) } + [cell(Amount(figure.value)), .text(remark)])
        }
        for figure in figures.report.figures { add(figure, ["", "", ""]) }
        for part in figures.report.parts {
            add(part.figure, [figures.cut(of: part).map { visit($0.labels) } ?? "", part.codeLabel, part.code])
        }
        return bytes(book, notes: [table.title, table.method, table.terms.contact, table.terms.licence], visit)
    }

    /// Returns the file of a table, with a second sheet for what its readers must know. The first note is the title.
    static func bytes(_ table: WorkbookWriter, notes: [String], _ visit: Visit) -> [UInt8] {
        var page = WorkbookWriter()
        for note in notes.prefix(1) + notes.dropFirst().flatMap(lines) { page.add([.text(note)]) }
        let tabs = [(table, sheets), (page, Self.notes)].map { table, name in
            sheet(table, named: name, title: notes.first ?? "", in: visit.language)
        }
        return WorkbookWriter.bytes(of: tabs)
    }

    /// Returns a tab that can be read on paper: long names wrap, and each page has the title and its number.
    static func sheet(_ table: WorkbookWriter, named name: Labels, title: String, in language: Language) -> WrittenSheet
    {
        var sheet = table.sheet(named: name[language])
        // The writer would cut a foot of over 90 letters without a sign.
        sheet.footnote = title.count > 90 ? title.prefix(89) + "…" : title
        sheet.pageNumber = Paper.pageNumber[language]
        for row in sheet.rows.indices {
            for (place, cell) in sheet.rows[row].cells.enumerated() {
                let (text, width) = (cell.value.text, sheet.columns[place].width)
                guard text.count > width - 2 else { continue }
                // LibreOffice would print the lines of a row without a height over its neighbours.
                let height = PaperPages.height(of: text, width: width, size: cell.format.size)
                sheet.rows[row].height = max(height, sheet.rows[row].height ?? 0)
                sheet.rows[row].cells[place].format.wraps = true
            }
        }
        return sheet
    }

    /// Splits a text into lines that fit the widest column.
    private static func lines(_ text: String) -> [String] {
        text.split(separator: " ").reduce(into: []) { lines, word in
            if let last = lines.last, last.count + word.count < 56 {
                lines[lines.count - 1] += " " + word
            } else {
                lines.append(String(word))
            }
        }
    }

    static func cell(_ amount: Amount?) -> WorkbookWriter.Cell { amount.map { .number($0.json.line) } ?? .text("") }
}
