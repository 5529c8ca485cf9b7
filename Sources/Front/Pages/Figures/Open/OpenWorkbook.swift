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
        var rows: [[PaperTable.Cell]] = []
        let heads = [FormTexts.figure, FormTexts.unit, CommonWords.territory, cut, part, CommonWords.code].map {
            visit($0)
        }
        let lacking = figures.territoriesLackingData.union(figures.report.missing.isEmpty ? [] : [figures.whole])
        func add(_ figure: ReportRunAnswer.Figure, _ part: [String]) {
            let names = [
                figure.label.capitalizedFirst, visit(figures.edition.unitLabels(figure.unit)),
                FormTexts.territory(figure.territory, visit),
            ]
            let remark = lacking.contains(figure.territory) ? visit(FormView.isIncomplete) : ""
            rows.append(cells(names + part) + [cell(Amount(figure.value), visit)] + cells([remark]))
        }
        for figure in figures.report.figures { add(figure, ["", "", ""]) }
        for part in figures.report.parts {
            add(part.figure, [figures.cut(of: part).map { visit($0.labels) } ?? "", part.codeLabel, part.code])
        }
        return bytes(
            Paper(language: visit.language, title: table.title),
            heads: heads + [visit.period(figures.period), visit(remark)], rows: rows,
            notes: [table.method, table.terms.contact, table.terms.licence])
    }

    /// Returns the file of a table below the head of a paper. Notes have a second tab, so that the table can be sorted.
    static func bytes(
        _ head: Paper, tab: Labels = sheets, heads: [String], rows: [[PaperTable.Cell]], notes: [String] = []
    ) -> [UInt8] {
        var paper = head
        paper.isWide = true
        let table = PaperTable(columns: heads.map { .init(name: $0) }, rows: rows.map { .init(cells: $0) })
        paper.blocks = [.table(table)]
        if !notes.isEmpty {
            let name = Self.notes[paper.language]
            paper.annexes = [Paper.Annex(tab: name, blocks: [.heading(name)] + notes.map(Paper.Block.text))]
        }
        var tabs = paper.sheets(tab: tab[paper.language])
        tabs[0].frozenRows = tabs[0].repeatedRows.upperBound
        return WorkbookWriter.bytes(of: tabs)
    }

    static func cells(_ texts: [String]) -> [PaperTable.Cell] { texts.map { .init(text: $0) } }

    /// Returns the cell of a figure. An unknown one is empty, as in the other public files.
    static func cell(_ amount: Amount?, _ visit: Visit) -> PaperTable.Cell {
        amount == nil ? .init(text: "", isFigure: true) : visit.cell(amount)
    }
}
