import Contract
import Law
import Sheets

/// Paper as a workbook. The first tab has the letterhead and the signature, and each annex has a further one.
extension Paper {
    /// - Parameter tab: name of the first tab.
    func sheets(tab: String) -> [WrittenSheet] {
        var first = PaperPages(self, tab: tab, blocks: blocks)
        first.addHead(of: self)
        first.add(blocks)
        if !signer.isEmpty { first.addSignature([OfficialPaper.signature[language]] + signer) }
        return [first.finished()]
            + annexes.map { annex in
                var pages = PaperPages(self, tab: annex.tab, blocks: annex.blocks)
                pages.add(annex.blocks)
                return pages.finished()
            }
    }
}

/// Layout of one tab. Spreadsheets neither measure joined cells nor keep rows together, so the heights of the rows and
/// the ends of the pages are computed here.
private struct PaperPages {
    private typealias Format = WrittenSheet.Format

    private var sheet: WrittenSheet
    /// Rows that must not begin a page.
    private var bound: Set<Int> = []
    private let pageWidth: Int
    private let pageHeight: Int

    /// Width of a digit in hundredths of a point.
    private static let digit = 556

    init(_ paper: Paper, tab: String, blocks: [Paper.Block]) {
        let (long, short) = (842, 595)
        pageWidth = ((paper.isWide ? long : short) - 2 * WrittenSheet.margin) * 100 / Self.digit
        pageHeight = (paper.isWide ? short : long) - WrittenSheet.margin - WrittenSheet.bottomMargin
        sheet = WrittenSheet(name: tab)
        (sheet.isLandscape, sheet.fitsWidth) = (paper.isWide, true)
        // A foot is short. The first sentence of the last subtitle names the period.
        let period = paper.subtitles.last?.split(separator: ". ").prefix(1).map(String.init) ?? []
        let room = max(10, 84 - period.joined().count)
        let title = paper.title.count > room ? paper.title.prefix(room) + "…" : paper.title + "."
        sheet.footnote = ([title] + period).joined(separator: " ")
        sheet.pageNumber = Paper.pageNumber[paper.language]
        let table = blocks.lazy.compactMap { if case .table(let table) = $0 { table } else { nil } }.first
        var widths = table.map(Self.widths) ?? [0]
        widths[0] = max(widths[0], pageWidth - widths.dropFirst().reduce(0, +))
        sheet.columns = widths.map { .init(width: $0) }
    }

    /// Returns widths in which no figure and no word of a heading is cut. Names of rows wrap.
    private static func widths(of table: PaperTable) -> [Int] {
        (0..<table.width).map { place in
            let names = table.rows.filter { $0.cells.count > max(1, place) }.map { $0.cells[place] }.filter {
                !$0.isFigure
            }
            let longest = names.map(\.text.count).max() ?? 0
            let heading = place < table.columns.count ? table.columns[place].name.count : 0
            // Cyrillic and bold letters are a little wider than a digit.
            let letters = table.letters(inColumn: place) * 11 / 10
            return max(
                letters, longest > 16 ? min(48, max(24, longest / 2)) : longest * 11 / 10, min(22, heading / 4), 2)
                + (table.width > 20 ? 1 : 3)
        }
    }

    /// Returns the height of a text in a cell, in points.
    private static func height(of text: String, width: Int, size: Int) -> Int {
        let room = max(1, (width - 1) * 10 / size)
        var (lines, used) = (1, 0)
        for word in text.split(separator: " ") {
            let length = word.count * 105 / 100
            if used > 0, used + length > room { (lines, used) = (lines + 1, 0) }
            lines += max(0, length - 1) / room
            used += (length > room ? length % room : length) + 1
        }
        return lines * size * 12 / 10 + 4
    }

    // MARK: Rows

    private mutating func add(_ cells: [WrittenSheet.Cell], isBound: Bool = false) {
        var column = 0
        var height = 8
        for cell in cells {
            let width = sheet.columns.dropFirst(column).prefix(cell.width).reduce(0) { $0 + $1.width }
            let own = Self.height(of: cell.value.text, width: width - 2 * cell.format.indent, size: cell.format.size)
            height = max(height, cell.format.wraps ? (own + cell.depth - 1) / cell.depth : 16)
            column += cell.width
        }
        if isBound { bound.insert(sheet.rows.count) }
        sheet.rows.append(.init(cells, height: height))
    }

    private mutating func add(line text: String, isBound: Bool = false, _ change: (inout Format) -> Void = { _ in }) {
        var format = Format()
        format.wraps = true
        change(&format)
        add([.init(.text(OfficialPaper.escaped(text)), format, width: sheet.columns.count)], isBound: isBound)
    }

    mutating func addHead(of paper: Paper) {
        for (place, text) in paper.letterhead.enumerated() {
            add(line: text) { ($0.alignment, $0.isBold, $0.hasRule) = (.center, place > 0, place > 0) }
        }
        for text in paper.references { add(line: text) }
        for text in paper.addressee { add(line: text) { ($0.alignment, $0.size) = (.right, 9) } }
        add(line: paper.title) { ($0.alignment, $0.isBold, $0.size) = (.center, true, 13) }
        for text in paper.subtitles { add(line: text) { ($0.alignment, $0.size) = (.center, 11) } }
        add([])
    }

    mutating func add(_ blocks: [Paper.Block]) {
        for block in blocks {
            switch block {
            case .heading(let text), .lead(let text): add(line: text) { ($0.isBold, $0.size) = (true, 11) }
            case .text(let text): add(line: text)
            case .warning(let text): add(line: text) { $0.isBold = true }
            case .legend(let texts): for text in texts { add(line: text) { $0.size = 9 } }
            case .table(let table): add(table)
            }
        }
    }

    private mutating func add(_ table: PaperTable) {
        var plain = Format()
        (plain.hasBorders, plain.wraps) = (true, true)
        var head = plain
        (head.isBold, head.isShaded, head.alignment, head.size) = (true, true, .center, 9)
        add([])
        let first = sheet.rows.count
        for row in table.heads {
            let cells = row.map {
                WrittenSheet.Cell(
                    .text(OfficialPaper.escaped($0?.text ?? "")), head, width: $0?.width ?? 1, depth: $0?.depth ?? 1)
            }
            add(cells, isBound: sheet.rows.count > first)
        }
        // A heading over both rows has got half of its height from the first one.
        if table.heads.count > 1, let upper = sheet.rows[first].height, let lower = sheet.rows[first + 1].height {
            sheet.rows[first + 1].height = max(upper, lower)
        }
        sheet.repeatedRows = first..<sheet.rows.count
        for (place, row) in table.rows.enumerated() {
            let cells = row.cells.map { cell in
                var format = plain
                format.indent = table.width > 20 && cell.isFigure ? 0 : 1
                format.isBold = row.isStrong || row.cells.count == 1
                if cell.isFigure {
                    (format.alignment, format.wraps, format.decimals) = (.right, false, cell.amount?.scale)
                }
                let value: WorkbookWriter.Cell =
                    cell.amount.map { .number($0.json.line) } ?? .text(OfficialPaper.escaped(cell.text))
                return WrittenSheet.Cell(value, format, width: row.cells.count == 1 ? table.width : 1)
            }
            let isAtEdge = place == 0 || place == table.rows.count - 1
            add(cells, isBound: isAtEdge || table.rows[place - 1].cells.count == 1)
        }
    }

    /// Adds the signature. Its page has at least the last two rows above it.
    mutating func addSignature(_ lines: [String]) {
        bound.insert(sheet.rows.count - 1)
        add([], isBound: true)
        for (place, text) in lines.enumerated() {
            let line = text.replacing(OfficialPaper.blank, with: OfficialPaper.blank + OfficialPaper.blank)
            add(line: line, isBound: true) { $0.isBold = place == 0 }
            if place > 0 { sheet.rows[sheet.rows.count - 1].height = 22 }
        }
    }

    // MARK: Pages

    /// Returns the sheet with the ends of its pages. Fonts differ in width, so a tenth of a shrunk page stays free.
    func finished() -> WrittenSheet {
        var sheet = sheet
        let width = sheet.columns.reduce(0) { $0 + $1.width }
        let room = max(pageHeight - 10, pageHeight * width / pageWidth * 9 / 10)
        let heights = sheet.rows.map { $0.height ?? 0 }
        let repeated = heights[sheet.repeatedRows].reduce(0, +)
        var top = 0
        for row in heights.indices {
            let used = heights[top...row].reduce(top >= sheet.repeatedRows.upperBound ? repeated : 0, +)
            guard used > room, row > top else { continue }
            top = (top + 1...row).last { !bound.contains($0) } ?? row
            sheet.rows[top].beginsPage = true
        }
        return sheet
    }
}
