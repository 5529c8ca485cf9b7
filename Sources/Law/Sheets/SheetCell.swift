import Law

/// A cell of a table with the type that its file gives it. `CellRule` decides what the type means for a field.
package struct SheetCell: Hashable, Sendable {
    enum Content: Hashable, Sendable {
        /// Typed text, and every cell of a CSV file.
        case text
        case number
        /// A number that the sheet shows differently: rounded, in a mask, or with a unit.
        indirect case formattedNumber(shown: String)
        case day
        /// A day with a time of day.
        case moment
        /// A time of day, or a span of time.
        case clock
        /// A date whose format hides its day, month or year.
        case partOfDate
        /// A date before October 1905. Spreadsheets show one for a year or a count in a column of dates.
        case numberAsDate
        case flag
        /// `#N/A` and other errors of formulas.
        case error
        /// A formula whose result is missing from the file, or marked there as outdated.
        case uncalculated
        /// A value that the standard of the file does not allow, or whose format this program cannot apply.
        case unreadable
        /// A value that is struck out, wholly or in part.
        case struck
    }

    /// The value in a plain spelling: `185000.5`, `2026-12-02 18:40:00`, `true`.
    package var text: String
    var content = Content.text
    var isFormula = false
    /// True if the value belongs to a cell above that is merged with this one.
    var isMerged = false

    package init(_ text: String) { self.text = text }

    init(_ text: String, _ content: Content) {
        self.text = text
        self.content = content
    }

    static let empty = SheetCell("")
    static let uncalculated = SheetCell("#CALC!", .uncalculated)

    /// Reads a Boolean of XML Schema, in any letter case.
    init(flag raw: String) {
        switch raw.lowercased() {
        case "1", "true": self.init("true", .flag)
        case "0", "false": self.init("false", .flag)
        default: self.init(raw, .unreadable)
        }
    }

    var isEmpty: Bool { text.isEmpty }

    /// The text by which a person finds the cell in the sheet.
    var shown: String {
        if case .formattedNumber(let shown) = content, !shown.isEmpty { shown } else { text }
    }

    /// Bytes that the text takes outside the cell, or in each document that it is copied to.
    var extraBytes: Int {
        let count = text.utf8.count
        if case .formattedNumber(let shown) = content { return count + shown.utf8.count + 48 }
        return count > 15 ? count + 32 : 0
    }

    var hasOuterBlanks: Bool {
        guard let first = text.unicodeScalars.first, let last = text.unicodeScalars.last else { return false }
        return Blanks.isBlank(first) || Blanks.isBlank(last)
    }

    mutating func strikeOut() {
        if !Blanks.trimmed(text).isEmpty { (text, content) = (shown, .struck) }
    }

    mutating func trim() {
        if hasOuterBlanks { text = Blanks.trimmed(text) }
    }

    /// Returns the letters by which spreadsheets name a column that is counted from 0.
    static func letters(ofColumn column: Int) -> String {
        let last = String(Unicode.Scalar(UInt8(65 + column % 26)))
        return column < 26 ? last : letters(ofColumn: column / 26 - 1) + last
    }
}

/// A row of a table, from any kind of file.
package struct SheetRow: Hashable, Sendable {
    /// Line or row of the file at which this row begins, counted from 1.
    package var line: Int
    package var cells: [SheetCell]
    /// False if bytes of the row are not valid text. Other rows of the stream can still be read.
    package var isText = true
    /// True if the spreadsheet does not show the row, for example because of a filter.
    package var isHidden = false
    /// Separator of a text file, if a quoted cell of this row contains it.
    var quotedSeparator: UInt8?

    package init(line: Int, cells: [SheetCell]) {
        self.line = line
        self.cells = cells
    }

    package var texts: [String] { cells.map(\.text) }

    /// Stores a cell, and creates the empty cells in front of it.
    mutating func set(_ cell: SheetCell, at column: Int, _ budget: inout MemoryBudget) throws(FileProblem) {
        guard column < Workbook.columnLimit else { throw .largeWorkbook(.columns(Workbook.columnLimit)) }
        try budget.spend(max(0, column + 1 - cells.count) * MemoryLayout<SheetCell>.stride + cell.extraBytes)
        while cells.count < column { cells.append(.empty) }
        if column < cells.count { cells[column] = cell } else { cells.append(cell) }
    }
}
