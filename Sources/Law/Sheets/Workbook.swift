package import Law

/// A workbook of Excel (.xlsx, ECMA-376) or LibreOffice (.ods) as rows of cells.
package struct Workbook: Sendable {
    package struct Sheet: Sendable {
        package var name: String
        package var isHidden: Bool
        package var rows: [SheetRow] = []
        /// Columns that the spreadsheet does not show, counted from 0.
        var hiddenColumns: Set<Int> = []

        /// Returns a row without the cells of hidden columns.
        package func shown(_ row: SheetRow) -> SheetRow {
            guard !hiddenColumns.isEmpty else { return row }
            var row = row
            for column in row.cells.indices where hiddenColumns.contains(column) { row.cells[column] = .empty }
            return row
        }

        /// Returns the headings of hidden columns that have content. A column without a heading gives its letters.
        ///
        /// - Parameter line: number of the row with the headings.
        package func hiddenHeadings(inLine line: Int) -> [String] {
            guard !hiddenColumns.isEmpty else { return [] }
            var filled: Set<Int> = []
            for row in rows {
                filled.formUnion(row.cells.indices.filter { !row.cells[$0].isEmpty && hiddenColumns.contains($0) })
            }
            let headings = rows.first { $0.line == line }?.texts.map(Blanks.trimmed) ?? []
            return filled.sorted().map { column in
                column < headings.count && !headings[column].isEmpty
                    ? headings[column] : SheetCell.letters(ofColumn: column)
            }
        }
    }

    package let sheets: [Sheet]

    /// Limit for the cells of a workbook in memory, at the command and on the page: about 180,000 cards of 35 fields.
    package static let byteLimit = 256 * 1024 * 1024
    /// Limit for the columns. No card has so many fields.
    static let columnLimit = 2000

    /// Returns nil if the zip file is no workbook.
    ///
    /// - Parameter readsHidden: true if the caller needs the rows of hidden sheets.
    package init?(
        _ file: ZipFile, byteLimit: Int = Workbook.byteLimit, readsHidden: Bool = false
    ) throws(FileProblem) {
        let budget = MemoryBudget(limit: byteLimit)
        var excel = ExcelWorkbook(file, budget)
        var sheets = try excel.sheets(readsHidden: readsHidden)
        if sheets == nil { sheets = try OpenDocument.sheets(of: file, budget) }
        guard let sheets else { return nil }
        // The lists in a workbook that `WorkbookWriter` has made are no sheet for people.
        self.sheets = sheets.filter { !($0.isHidden && $0.name == WorkbookWriter.lists) }
    }
}
