import Law

/// Reads the sheets of an OpenDocument spreadsheet (.ods, ISO/IEC 26300), which LibreOffice saves by default. A cell
/// gives the same value as in an Excel workbook.
struct OpenDocument {
    private var sheets: [Workbook.Sheet] = []
    /// False for texts, drawings and other documents.
    private var isSpreadsheet = false
    private var budget: MemoryBudget
    private var style = ""
    /// Styles of sheets that the spreadsheet does not show.
    private var hiddenStyles: Set<String> = []
    private var struck = StruckStyles()
    /// Defaults for cells without a style of their own.
    private var struckColumns: Set<Int> = []
    private var rowStyle: String?
    /// Number of the next row, and of the next column.
    private var line = 1
    private var column = 0
    private var row = SheetRow(line: 1, cells: [])
    /// Number of equal rows below each other, which are stored once.
    private var rowCount = 1
    /// Cells that are merged down a column, by column, with the first and last row of each.
    private var merged: [Int: (cell: SheetCell, first: Int, last: Int)] = [:]

    private init(_ budget: MemoryBudget) { self.budget = budget }

    /// Returns nil if the file is no OpenDocument spreadsheet.
    static func sheets(of file: ZipFile, _ budget: MemoryBudget) throws(FileProblem) -> [Workbook.Sheet]? {
        let manifest = try file.part("META-INF/manifest.xml", limit: 1 << 20) ?? []
        guard manifest.firstRange(of: Array("encryption-data".utf8)) == nil else { throw .lockedWorkbook }
        var document = OpenDocument(budget)
        try document.readNamedStyles(of: file)
        guard var markup = try MarkupReader("content.xml", in: file, &document.budget) else { return nil }
        while let event = try markup.next() {
            if event == .close, markup.isNamed("table-row") { try document.endRow() }
            if event == .close { document.struck.close(markup) }
            guard event == .open else { continue }
            if markup.isNamed("table-cell") || markup.isNamed("covered-table-cell") {
                try document.addCell(&markup)
            } else {
                try document.open(markup)
            }
        }
        return document.isSpreadsheet ? document.sheets : nil
    }

    private mutating func readNamedStyles(of file: ZipFile) throws(FileProblem) {
        guard var markup = try MarkupReader("styles.xml", in: file, &budget) else { return }
        while let event = try markup.next() {
            if event == .open { try struck.open(markup, &budget) }
            if event == .close { struck.close(markup) }
        }
    }

    private mutating func open(_ tag: MarkupReader) throws(FileProblem) {
        try struck.open(tag, &budget)
        if tag.isNamed("table-row") {
            rowStyle = try tag.attribute("default-cell-style-name")
            row = SheetRow(line: line, cells: [])
            row.cells.reserveCapacity(sheets.last?.rows.last?.cells.count ?? 0)
            row.isHidden = try Self.isHidden(tag)
            rowCount = try Self.count("number-rows-repeated", tag)
            (line, column) = (line + rowCount, 0)
        } else if tag.isNamed("table-column") {
            let next = try column + Self.count("number-columns-repeated", tag)
            if try Self.isHidden(tag), let sheet = sheets.indices.last, column < Workbook.columnLimit {
                sheets[sheet].hiddenColumns.formUnion(column..<min(next, Workbook.columnLimit))
            }
            if try struck.contains(tag.attribute("default-cell-style-name")), column < Workbook.columnLimit {
                struckColumns.formUnion(column..<min(next, Workbook.columnLimit))
            }
            column = next
        } else if tag.isNamed("table") {
            let isHidden = try hiddenStyles.contains(tag.attribute("style-name") ?? "")
            let name = try tag.attribute("name") ?? ""
            try budget.spend(128 + name.utf8.count)
            sheets.append(Workbook.Sheet(name: name, isHidden: isHidden))
            (line, column, merged, struckColumns) = (1, 0, [:], [])
        } else if tag.isNamed("style") {
            style = try tag.attribute("name") ?? ""
        } else if tag.isNamed("table-properties") {
            if try tag.attribute("display") == "false" { hiddenStyles.insert(style) }
        } else if tag.isNamed("spreadsheet") {
            isSpreadsheet = true
        }
    }

    private static func count(_ name: StaticString, _ tag: MarkupReader) throws(FileProblem) -> Int {
        let said = try tag.attribute(name).flatMap { Int32($0) }
        return max(1, Int(said ?? 1))
    }

    /// Returns true for rows and columns that are hidden or left out by a filter.
    private static func isHidden(_ tag: MarkupReader) throws(FileProblem) -> Bool {
        try ["collapse", "filter"].contains(tag.attribute("visibility") ?? "")
    }

    /// Reads a cell up to its closing tag. Equal cells side by side are stored once.
    private mutating func addCell(_ markup: inout MarkupReader) throws(FileProblem) {
        let (first, rows) = (column, try Self.count("number-rows-spanned", markup))
        column += try Self.count("number-columns-repeated", markup)
        let style = struck.isEmpty ? nil : try markup.attribute("style-name") ?? rowStyle
        var cell = try OpenDocumentCell(&markup, struck).cell
        if cell.isEmpty { return }
        for place in first..<column {
            try row.set(cell, at: place, &budget)
            if style == nil ? struckColumns.contains(place) : struck.contains(style) { row.cells[place].strikeOut() }
        }
        cell = row.cells[first]
        cell.isMerged = true
        if rows > 1 { merged[first] = (cell, row.line, row.line + rows - 1) }
    }

    private mutating func endRow() throws(FileProblem) {
        guard let sheet = sheets.indices.last, !row.cells.isEmpty else { return }
        if !merged.isEmpty {
            merged = merged.filter { $0.value.last >= row.line }
            for (column, range) in merged where range.first < row.line { try row.set(range.cell, at: column, &budget) }
        }
        let stride = MemoryLayout<SheetCell>.stride
        try budget.spend(128 + (row.cells.capacity - row.cells.count) * stride)
        if rowCount > 1 { try budget.spend((rowCount - 1) * row.cells.reduce(128) { $0 + stride + $1.extraBytes }) }
        for _ in 0..<rowCount {
            sheets[sheet].rows.append(row)
            row.line += 1
        }
        row.cells = []
    }
}

/// A cell as the file stores it: its value, and the text that the spreadsheet showed for it.
private struct OpenDocumentCell {
    private let type: String
    private let value: String
    private let isFormula: Bool
    /// Nil if the program that wrote the file has stored no text.
    private var shown: String?
    private var hasStruckText = false

    /// Number of spaces that one tag can stand for.
    private static let spacesMost = 1000

    /// Reads a cell up to its closing tag.
    init(_ markup: inout MarkupReader, _ struck: StruckStyles) throws(FileProblem) {
        type = try markup.attribute("value-type") ?? ""
        let name: StaticString =
            switch type {
            case "date": "date-value"
            case "time": "time-value"
            case "boolean": "boolean-value"
            case "string", "": "string-value"
            default: "value"
            }
        value = try markup.attribute(name) ?? ""
        isFormula = try markup.attribute("formula") != nil
        shown = try paragraphs(&markup, struck)
    }

    /// Returns the paragraphs of the cell itself. Notes and drawings in the cell have paragraphs, too.
    private mutating func paragraphs(_ markup: inout MarkupReader, _ struck: StruckStyles) throws(FileProblem)
        -> String?
    {
        var text: [UInt8] = []
        var (depth, hasParagraph, isInParagraph) = (0, false, false)
        while depth >= 0, let event = try markup.next() {
            switch event {
            case .text: if isInParagraph { try markup.appendText(to: &text) }
            case .close:
                depth -= 1
                if depth == 0 { isInParagraph = false }
            case .open:
                depth += 1
                if depth == 1, markup.isNamed("p") {
                    if hasParagraph { text.append(0x0A) }
                    (hasParagraph, isInParagraph) = (true, true)
                } else if isInParagraph, markup.isNamed("s") {
                    let count = try markup.attribute("c").flatMap { Int($0) } ?? 1
                    text += Array(repeating: 0x20, count: min(max(count, 1), Self.spacesMost))
                } else if isInParagraph, markup.isNamed("tab") || markup.isNamed("line-break") {
                    text.append(markup.isNamed("tab") ? 0x09 : 0x0A)
                }
                if isInParagraph, !struck.isEmpty, try struck.contains(markup.attribute("style-name")) {
                    hasStruckText = true
                }
                guard text.count <= MarkupReader.textByteLimit else { throw .cutWorkbook }
            }
        }
        return hasParagraph ? String(decoding: text, as: UTF8.self) : nil
    }

    var cell: SheetCell {
        var cell = value.isEmpty || type == "string" || type.isEmpty ? textCell : typedCell
        cell.isFormula = isFormula
        if hasStruckText { cell.strikeOut() }
        return cell
    }

    private var textCell: SheetCell {
        let text = shown ?? ""
        if isFormula, value.isEmpty {
            if text.hasPrefix("Err:") || text.hasPrefix("#") { return SheetCell(text, .error) }
            if shown == nil, type != "string" { return .uncalculated }
        }
        return SheetCell(text.isEmpty ? value : text)
    }

    private var typedCell: SheetCell {
        switch type {
        case "date":
            var cell = SheetCell(iso: value, showing: shown.map(Self.dateParts) ?? .date)
            if cell.content == .partOfDate, let shown, !shown.isEmpty { cell.text = shown }
            return cell
        case "time":
            // `PT25H30M00S`
            let parts = value.dropFirst(2).split { "HMS".contains($0) }.map { part in part.prefix { $0 != "." } }
            return SheetCell(parts.count == 3 ? parts.joined(separator: ":") : value, .clock)
        case "boolean": return SheetCell(flag: value)
        case "float", "currency", "percentage":
            guard let number = CellNumber(value) else { return SheetCell(value, .unreadable) }
            // A program that stores no text for a formula has not calculated it.
            if isFormula, shown == nil, number.isZero { return .uncalculated }
            let plain = type == "percentage" ? number.shifted(by: 2).text + "%" : number.text
            return SheetCell(number, shown: shown.flatMap { $0.hasPrefix("##") ? nil : Blanks.trimmed($0) } ?? plain)
        default: return SheetCell(value, .unreadable)
        }
    }

    /// Finds the parts of a date in its text. A whole date has three numbers, two beside the name of a month, or eight
    /// digits in a row.
    private static func dateParts(_ shown: String) -> DateParts {
        if shown.isEmpty || shown.hasPrefix("##") { return .date }
        let words = shown.utf8.split { $0 == 0x20 || $0 == UInt8(ascii: "T") }
        let hasClock = shown.utf8.contains(UInt8(ascii: ":"))
        let numbers = words.filter { !$0.contains(UInt8(ascii: ":")) }.flatMap { $0.split { $0 &- 48 > 9 } }
        var isWhole = numbers.count >= 3 || numbers.first?.count == 8
        if numbers.count == 2 {
            let names = shown.lowercased().split { !$0.isLetter }
            isWhole = isWhole || names.contains { $0.count >= 3 && !$0.hasPrefix("год") && !$0.hasPrefix("жыл") }
        }
        return (isWhole ? DateParts.date : .year).union(hasClock ? .clock : [])
    }
}
