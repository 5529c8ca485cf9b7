/// Sheet of a workbook to write: its cells, their formats, and how it is printed on A4 paper.
package struct WrittenSheet: Sendable {
    package struct Format: Hashable, Sendable {
        package enum Alignment: String, Sendable { case left, center, right }

        /// Size of the letters in points.
        package var size = 10
        package var isBold = false
        package var isShaded = false
        package var hasBorders = false
        /// True for a line below a cell without borders.
        package var hasRule = false
        package var wraps = false
        package var alignment = Alignment.left
        package var indent = 0
        /// Decimal digits of a number, which then has groups of three digits. Nil shows a number as it is.
        package var decimals: Int?
        /// True if a spreadsheet keeps what is typed as text, so that numbers keep their zeros and days their form.
        package var keepsText = false

        package init() {}
    }

    package struct Cell: Sendable {
        package var value: WorkbookWriter.Cell
        package var format: Format
        /// Number of columns that the cell covers.
        package var width: Int
        /// Number of rows that the cell covers. The rows below have empty cells in its place.
        package var depth: Int

        package init(_ value: WorkbookWriter.Cell, _ format: Format = Format(), width: Int = 1, depth: Int = 1) {
            self.value = value
            self.format = format
            self.width = max(1, width)
            self.depth = max(1, depth)
        }
    }

    package struct Row: Sendable {
        package var cells: [Cell]
        /// Height in points; nil leaves it to the spreadsheet, which does not measure joined cells.
        package var height: Int?
        package var beginsPage = false

        package init(_ cells: [Cell], height: Int? = nil) {
            self.cells = cells
            self.height = height
        }
    }

    package struct Column: Sendable {
        /// Width in digits of 10 points.
        package var width: Int
        /// Texts that a list offers in a column to fill in. Nil for a column that is only read.
        package var choices: [String]?

        package init(width: Int, choices: [String]? = nil) {
            self.width = width
            self.choices = choices
        }
    }

    /// Name of the tab. The writer shortens it, and replaces the signs that spreadsheets refuse.
    package var name: String
    package var columns: [Column] = []
    package var rows: [Row] = []
    /// Rows that each printed page repeats, counted from 0.
    package var repeatedRows: Range<Int> = 0..<0
    /// Number of the first rows that stay on the screen while the others scroll.
    package var frozenRows = 0
    package var isLandscape = false
    /// True if printing shrinks the sheet to the width of one page.
    package var fitsWidth = false
    /// False for a sheet of data, which would fill hundreds of pages.
    package var isPrinted = true
    /// Text at the left of each page's foot.
    package var footnote = ""
    /// Text at the right of each page's foot. `{page}` and `{pages}` stand for the numbers.
    package var pageNumber = "{page} / {pages}"

    /// Margins of a page in points.
    package static let (margin, bottomMargin) = (42, 56)

    package init(name: String) { self.name = name }
}
