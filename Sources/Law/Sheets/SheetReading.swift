import Law

/// Reads the cells of the worksheets of an Excel workbook.
struct SheetReading {
    var strings: [String] = []
    var formats: [NumberFormat] = []
    /// Positions in `strings` and in `formats` that have a strikethrough.
    var struckStrings: Set<Int> = []
    var struckStyles: Set<Int> = []
    /// True if days count from 1904, as in old workbooks of Macs.
    var countsFrom1904 = false
    /// True if the workbook says that the stored results of its formulas were not calculated.
    var hasOutdatedResults = false

    /// The bytes of a cell's value. All cells use this one buffer.
    private var value: [UInt8] = []
    /// The last row of an outdated array formula, by column. Only the first cell of its range has the formula.
    private var arrayEnds: [Int: Int] = [:]

    /// Returns a sheet with the rows that have content, under the numbers that the sheet shows.
    mutating func sheet(
        named name: String, _ markup: inout MarkupReader, _ budget: inout MemoryBudget
    ) throws(FileProblem) -> Workbook.Sheet {
        var sheet = Workbook.Sheet(name: name, isHidden: false)
        // Number of hidden ranges that begin at each column, less those that end before it. A file can have millions
        // of ranges.
        var hiddenRanges = [Int](repeating: 0, count: Workbook.columnLimit + 1)
        var places: [Int: Int] = [:]
        var line = 0
        arrayEnds = [:]
        while let event = try markup.next() {
            guard event == .open else { continue }
            if markup.isNamed("row") {
                line = try markup.attribute("r").flatMap { Int32($0) }.map(Int.init) ?? line + 1
                let row = try self.row(line, width: sheet.rows.last?.cells.count ?? 0, &markup, &budget)
                guard !row.cells.isEmpty else { continue }
                places[line] = sheet.rows.count
                sheet.rows.append(row)
            } else if markup.isNamed("mergeCell"), let range = try markup.attribute("ref").flatMap(Self.range) {
                if let top = places[range.rows.lowerBound] { try Self.fill(range, from: top, &sheet.rows, &budget) }
            } else if markup.isNamed("col"), let columns = try Self.hiddenColumns(markup) {
                hiddenRanges[min(columns.lowerBound, Workbook.columnLimit)] += 1
                hiddenRanges[min(columns.upperBound + 1, Workbook.columnLimit)] -= 1
            }
        }
        var ranges = 0
        for (column, change) in hiddenRanges.enumerated() {
            ranges += change
            if ranges > 0 { sheet.hiddenColumns.insert(column) }
        }
        return sheet
    }

    /// Reads a row up to its closing tag.
    ///
    /// - Parameter width: the probable number of its cells.
    private mutating func row(
        _ line: Int, width: Int, _ markup: inout MarkupReader, _ budget: inout MemoryBudget
    ) throws(FileProblem) -> SheetRow {
        var row = SheetRow(line: line, cells: [])
        row.cells.reserveCapacity(width)
        row.isHidden = try Self.isHidden(markup, size: "ht")
        var column = -1
        while let event = try markup.next(), !(event == .close && markup.isNamed("row")) {
            guard event == .open, markup.isNamed("c") else { continue }
            // A cell without an address follows the previous cell.
            column = try markup.attribute("r").flatMap(Self.column) ?? column + 1
            let cell = try self.cell(&markup, column: column, line: line)
            if cell.isEmpty { continue }
            // A spreadsheet shows at most one of two cells with the same address.
            guard column >= row.cells.count || row.cells[column].isEmpty else { throw .cutWorkbook }
            try row.set(cell, at: column, &budget)
        }
        if !row.cells.isEmpty {
            try budget.spend(128 + (row.cells.capacity - row.cells.count) * MemoryLayout<SheetCell>.stride)
        }
        return row
    }

    /// Reads a cell up to its closing tag.
    private mutating func cell(_ markup: inout MarkupReader, column: Int, line: Int) throws(FileProblem) -> SheetCell {
        let type = try markup.attribute("t") ?? "n"
        let style = try markup.attribute("s").flatMap { Int($0) } ?? 0
        var inline: String?
        var isStruck = struckStyles.contains(style)
        var (isValue, hasValue) = (false, false)
        var isFormula = !arrayEnds.isEmpty && line <= arrayEnds[column, default: 0]
        value.removeAll(keepingCapacity: true)
        while let event = try markup.next(), !(event == .close && markup.isNamed("c")) {
            if event == .text {
                if isValue { try markup.appendText(to: &value) }
            } else if markup.isNamed("v") {
                (isValue, hasValue) = (event == .open, true)
            } else if event == .open, markup.isNamed("is") {
                let rich = try Self.richText(&markup)
                (inline, isStruck) = (rich.text, isStruck || rich.isStruck)
            } else if event == .open, markup.isNamed("f") {
                isFormula = true
                if hasOutdatedResults { try noteArray(markup) }
            }
        }
        // A formula can give an empty text, which has the type `str`.
        let hasResult = !value.isEmpty || inline != nil || hasValue && type == "str"
        if isFormula, hasOutdatedResults || !hasResult { return .uncalculated }
        let format = formats.indices.contains(style) ? formats[style] : .general
        var cell = SheetCell.empty
        // Some programs store an inline text as a value, too.
        if let inline, type == "inlineStr" && !inline.isEmpty || value.isEmpty {
            cell = format.cell(text: inline)
        } else if !value.isEmpty {
            cell = try self.cell(ofType: type, format)
        }
        cell.isFormula = isFormula
        if isStruck { cell.strikeOut() }
        return cell
    }

    private func cell(ofType type: String, _ format: NumberFormat) throws(FileProblem) -> SheetCell {
        if type == "str" || type == "inlineStr" { return format.cell(text: Self.plain(value)) }
        var raw = SheetCell(String(decoding: value, as: UTF8.self))
        raw.trim()
        if raw.isEmpty { return .empty }
        switch type {
        case "s":
            guard let index = Int(raw.text), strings.indices.contains(index) else {
                throw strings.isEmpty ? .missingPart("xl/sharedStrings.xml") : .cutWorkbook
            }
            var cell = format.cell(text: strings[index])
            if struckStrings.contains(index) { cell.strikeOut() }
            return cell
        case "n": return format.cell(number: raw.text, countsFrom1904: countsFrom1904)
        case "b": return SheetCell(flag: raw.text)
        case "d": return format.cell(date: raw.text)
        case "e": return SheetCell(raw.text, .error)
        default: return SheetCell(raw.text, .unreadable)
        }
    }

    private mutating func noteArray(_ formula: MarkupReader) throws(FileProblem) {
        guard try formula.attribute("t") == "array", let range = try formula.attribute("ref").flatMap(Self.range) else {
            return
        }
        for column in range.columns.prefix(Workbook.columnLimit) { arrayEnds[column] = range.rows.upperBound }
    }

    /// Reads a text up to the closing tag of `si` or `is`. A text can have pieces in several fonts. Hints for its
    /// pronunciation are left out.
    static func richText(_ markup: inout MarkupReader) throws(FileProblem) -> (text: String, isStruck: Bool) {
        var (isStruck, isRunStruck) = (false, false)
        var text: [UInt8] = []
        var (isText, isPronunciation) = (false, false)
        while let event = try markup.next() {
            if event == .text {
                let start = text.count
                if isText, !isPronunciation { try markup.appendText(to: &text) }
                if isRunStruck, text[start...].contains(where: { $0 > 0x20 }) { isStruck = true }
            } else if markup.isNamed("r") {
                isRunStruck = false
            } else if event == .open, markup.isNamed("strike") {
                isRunStruck = try markup.flag("val") ?? true
            } else if markup.isNamed("t") {
                isText = event == .open
            } else if markup.isNamed("rPh") {
                isPronunciation = event == .open
            } else if markup.isNamed("si") || markup.isNamed("is") {
                break
            }
        }
        return (plain(text), isStruck)
    }

    /// Decodes characters that XML cannot hold and that are written as `_x000D_`.
    private static func plain(_ bytes: [UInt8]) -> String {
        let text = String(decoding: bytes, as: UTF8.self)
        guard bytes.contains(UInt8(ascii: "_")) else { return text }
        var plain = ""
        var rest = text[...]
        while let first = rest.first {
            let code = rest.prefix(7)
            if code.hasPrefix("_x"), code.hasSuffix("_"), code.utf8.count == 7,
                let value = UInt32(code.dropFirst(2).dropLast(), radix: 16), let scalar = Unicode.Scalar(value)
            {
                plain.unicodeScalars.append(scalar)
                rest = rest.dropFirst(7)
            } else {
                plain.append(first)
                rest = rest.dropFirst()
            }
        }
        return plain
    }

    // MARK: Layout

    /// Returns true for a row or column that is hidden, or that has no height or width.
    private static func isHidden(_ tag: MarkupReader, size: StaticString) throws(FileProblem) -> Bool {
        if try tag.flag("hidden") == true { return true }
        let isOwnSize = try [tag.flag("customHeight"), tag.flag("customWidth")].contains(true)
        return try tag.attribute(size).flatMap { Double($0) } == 0 && isOwnSize
    }

    /// Returns the columns that a tag describes; nil if the spreadsheet shows them.
    private static func hiddenColumns(_ tag: MarkupReader) throws(FileProblem) -> ClosedRange<Int>? {
        guard try isHidden(tag, size: "width"), let first = try tag.attribute("min").flatMap({ Int($0) }),
            let last = try tag.attribute("max").flatMap({ Int($0) }), first > 0, first <= last
        else { return nil }
        return first - 1...last - 1
    }

    /// Returns the column of an address such as `AB12`, counted from 0.
    private static func column(of address: String) -> Int? {
        var (column, count) = (0, 0)
        for byte in address.utf8 {
            guard (0x61...0x7A).contains(byte | 0x20), count <= 3 else { break }
            (column, count) = (column * 26 + Int(byte & 0x1F), count + 1)
        }
        return (1...3).contains(count) ? column - 1 : nil
    }

    private typealias CellRange = (columns: ClosedRange<Int>, rows: ClosedRange<Int>)

    /// Reads a range such as `A2:B3`.
    private static func range(_ text: String) -> CellRange? {
        let ends = text.split(separator: ":").map(String.init)
        guard ends.count == 2, let left = column(of: ends[0]), let right = column(of: ends[1]), left <= right,
            let top = Int(ends[0].drop(while: \.isLetter)), let bottom = Int(ends[1].drop(while: \.isLetter)),
            top <= bottom
        else { return nil }
        return (left...right, top...bottom)
    }

    /// Copies the value of cells that are merged down a column to each of their rows.
    ///
    /// - Parameter top: position of the range's first row in `rows`.
    private static func fill(
        _ range: CellRange, from top: Int, _ rows: inout [SheetRow], _ budget: inout MemoryBudget
    ) throws(FileProblem) {
        let column = range.columns.lowerBound
        guard column < rows[top].cells.count, !rows[top].cells[column].isEmpty else { return }
        var cell = rows[top].cells[column]
        cell.isMerged = true
        for place in (top + 1)..<rows.count {
            guard range.rows.contains(rows[place].line) else { break }
            // Ranges can overlap, so each copy counts.
            try budget.spend(8)
            try rows[place].set(cell, at: column, &budget)
        }
    }
}
