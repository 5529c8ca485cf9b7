/// Markup of the parts of a workbook. Excel refuses a file whose elements are in another order than ECMA-376 gives.
struct WorkbookParts {
    private let sheets: [WrittenSheet]
    /// Formats of all cells that were written so far. A cell names its format by the place in this list.
    private var formats = [WrittenSheet.Format()]
    /// Lists to choose from, in the order of their columns on the hidden sheet.
    private var lists: [[String]] = []

    private static let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
    private static let relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    private static let package = "http://schemas.openxmlformats.org/package/2006"

    init(_ sheets: [WrittenSheet]) {
        var taken: Set = [WorkbookWriter.lists]
        self.sheets = sheets.enumerated().map { place, sheet in
            var sheet = sheet
            let name = Self.tab(sheet.name)
            sheet.name = name.isEmpty || taken.contains(name.lowercased()) ? Self.tab("\(place + 1) \(name)") : name
            taken.insert(sheet.name.lowercased())
            return sheet
        }
    }

    /// Returns a name that spreadsheets accept for a tab: at most 31 units of UTF-16, and none of `[]:*?/\'`.
    private static func tab(_ name: String) -> String {
        var tab = String(name.prefix(31).map { "[]:*?/\\'".contains($0) || $0.isNewline ? " " : $0 })
        while tab.utf16.count > 31 || tab.last == " " { tab.removeLast() }
        return tab
    }

    /// Returns name and markup of each part.
    mutating func all() -> [(String, String)] {
        var contents: [String] = []
        for sheet in sheets { contents.append(markup(of: sheet)) }
        if !lists.isEmpty { contents.append(markup(of: listSheet)) }
        let parts = contents.indices.map { ("worksheet", "worksheets/sheet\($0 + 1).xml") } + [("styles", "styles.xml")]
        let kind = "application/vnd.openxmlformats-officedocument.spreadsheetml"
        let overrides = parts.map { "<Override PartName=\"/xl/\($1)\" ContentType=\"\(kind).\($0)+xml\"/>" }
        let types = """
            <Types xmlns="\(Self.package)/content-types"><Default Extension="rels" \
            ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
            <Override PartName="/xl/workbook.xml" ContentType="\(kind).sheet.main+xml"/>\(overrides.joined())</Types>
            """
        let heads = [
            ("[Content_Types].xml", types), ("_rels/.rels", Self.related([("officeDocument", "xl/workbook.xml")])),
            ("xl/workbook.xml", workbook), ("xl/_rels/workbook.xml.rels", Self.related(parts)),
        ]
        return heads + zip(parts, contents + [styles]).map { ("xl/" + $0.1, $1) }
    }

    private static func related(_ parts: [(type: String, target: String)]) -> String {
        let each = parts.enumerated().map { place, part in
            "<Relationship Id=\"rId\(place + 1)\" Type=\"\(relations)/\(part.type)\" Target=\"\(part.target)\"/>"
        }
        return "<Relationships xmlns=\"\(package)/relationships\">\(each.joined())</Relationships>"
    }

    private var workbook: String {
        let names = sheets.map { Self.escaped($0.name) }
        let tabs = (names + (lists.isEmpty ? [] : [WorkbookWriter.lists])).enumerated().map { place, name in
            let state = place < sheets.count ? "" : " state=\"veryHidden\""
            return "<sheet name=\"\(name)\" sheetId=\"\(place + 1)\"\(state) r:id=\"rId\(place + 1)\"/>"
        }
        let ranges = sheets.enumerated().compactMap { place, sheet -> String? in
            guard !sheet.isPrinted || !sheet.repeatedRows.isEmpty else { return nil }
            let (rows, empty) = (sheet.repeatedRows, sheet.rows.count + 2)
            // A file cannot exclude a sheet from printing. Its area to print is an empty cell instead.
            let (name, cells) =
                sheet.isPrinted
                ? ("Print_Titles", "$\(rows.lowerBound + 1):$\(rows.upperBound)") : ("Print_Area", "$A$\(empty)")
            return """
                <definedName name="_xlnm.\(name)" localSheetId="\(place)">'\(names[place])'!\(cells)</definedName>
                """
        }
        return """
            <workbook xmlns="\(Self.main)" xmlns:r="\(Self.relations)"><bookViews><workbookView/></bookViews>\
            <sheets>\(tabs.joined())</sheets>\(ranges.isEmpty ? "" : "<definedNames>\(ranges.joined())</definedNames>")\
            </workbook>
            """
    }

    /// Returns an element that counts its children; nothing if there are none.
    private static func group(_ name: String, _ children: [String], _ attributes: String = "") -> String {
        children.isEmpty ? "" : "<\(name) count=\"\(children.count)\"\(attributes)>\(children.joined())</\(name)>"
    }

    // MARK: Sheets

    private mutating func markup(of sheet: WrittenSheet) -> String {
        let frozen = """
            <pane ySplit="\(sheet.frozenRows)" topLeftCell="A\(sheet.frozenRows + 1)" activePane="bottomLeft" \
            state="frozen"/>
            """
        var joined: [String] = []
        var rows = ""
        for (place, row) in sheet.rows.enumerated() { rows += markup(of: row, number: place + 1, joined: &joined) }
        let columns = columns(of: sheet)
        let validations = validations(of: sheet)
        return """
            <worksheet xmlns="\(Self.main)"><sheetPr><pageSetUpPr fitToPage="\(sheet.fitsWidth ? 1 : 0)"/></sheetPr>\
            <sheetViews><sheetView workbookViewId="0">\(sheet.frozenRows > 0 ? frozen : "")</sheetView></sheetViews>\
            \(columns)<sheetData>\(rows)</sheetData>\(Self.group("mergeCells", joined))\(validations)\
            \(Self.pages(of: sheet))</worksheet>
            """
    }

    private mutating func columns(of sheet: WrittenSheet) -> String {
        var typed = WrittenSheet.Format()
        typed.keepsText = true
        let each = sheet.columns.enumerated().map { place, column in
            let style = column.choices == nil ? "" : " style=\"\(number(of: typed))\""
            return
                "<col min=\"\(place + 1)\" max=\"\(place + 1)\" width=\"\(column.width)\"\(style) customWidth=\"1\"/>"
        }
        return each.isEmpty ? "" : "<cols>\(each.joined())</cols>"
    }

    private mutating func markup(of row: WrittenSheet.Row, number line: Int, joined: inout [String]) -> String {
        var cells = ""
        var column = 0
        for cell in row.cells {
            func place(_ right: Int, _ down: Int = 0) -> String {
                SheetCell.letters(ofColumn: column + right) + String(line + down)
            }
            let style = "s=\"\(number(of: cell.format))\""
            switch cell.value {
            case .text(""): cells += "<c r=\"\(place(0))\" \(style)/>"
            case .text(let text):
                let plain = "<t xml:space=\"preserve\">\(Self.escaped(Self.coded(text)))</t>"
                cells += "<c r=\"\(place(0))\" \(style) t=\"inlineStr\"><is>\(plain)</is></c>"
            case .number(let digits): cells += "<c r=\"\(place(0))\" \(style)><v>\(Self.escaped(digits))</v></c>"
            }
            // Each covered cell draws its own part of the border.
            for right in 1..<max(1, cell.width) { cells += "<c r=\"\(place(right))\" \(style)/>" }
            if cell.width > 1 || cell.depth > 1 {
                joined.append("<mergeCell ref=\"\(place(0)):\(place(cell.width - 1, cell.depth - 1))\"/>")
            }
            column += cell.width
        }
        // Spreadsheets have no row that is higher than 409 points.
        let height = row.height.map { " ht=\"\(min($0, 409))\" customHeight=\"1\"" } ?? ""
        return "<row r=\"\(line)\"\(height)>\(cells)</row>"
    }

    /// Returns the lists to choose from. Other texts can be typed, too.
    private mutating func validations(of sheet: WrittenSheet) -> String {
        var each: [String] = []
        for (place, column) in sheet.columns.enumerated() {
            guard let list = column.choices, !list.isEmpty else { continue }
            let (target, source) = (SheetCell.letters(ofColumn: place), SheetCell.letters(ofColumn: lists.count))
            lists.append(list)
            each.append(
                """
                <dataValidation type="list" allowBlank="1" sqref="\(target)2:\(target)1048576"><formula1>\
                \(WorkbookWriter.lists)!$\(source)$1:$\(source)$\(list.count)</formula1></dataValidation>
                """)
        }
        return Self.group("dataValidations", each)
    }

    /// The lists side by side, one in a column.
    private var listSheet: WrittenSheet {
        var sheet = WrittenSheet(name: WorkbookWriter.lists)
        let height: Int = lists.map(\.count).max() ?? 0
        sheet.rows = (0..<height).map { (row: Int) -> WrittenSheet.Row in
            WrittenSheet.Row(lists.map { WrittenSheet.Cell(.text(row < $0.count ? $0[row] : "")) })
        }
        return sheet
    }

    private static func pages(of sheet: WrittenSheet) -> String {
        let (side, bottom) = (Double(WrittenSheet.margin) / 72, Double(WrittenSheet.bottomMargin) / 72)
        // A foot has at most 255 characters. `&` begins a command in it, and a digit would continue the font's size.
        let note = String(sheet.footnote.prefix(90)).replacing("&", with: "&&")
        let number = sheet.pageNumber.replacing("{page}", with: "&P").replacing("{pages}", with: "&N")
        // Excel allows about a thousand such breaks in a sheet. It finds the ends of further pages itself.
        let breaks = sheet.rows.indices.filter { $0 > 0 && sheet.rows[$0].beginsPage }.prefix(1_000).map {
            "<brk id=\"\($0)\" max=\"16383\" man=\"1\"/>"
        }
        return """
            <pageMargins left="\(side)" right="\(side)" top="\(side)" bottom="\(bottom)" header="0.3" footer="0.4"/>\
            <pageSetup paperSize="9" fitToWidth="1" fitToHeight="0" \
            orientation="\(sheet.isLandscape ? "landscape" : "portrait")"/>\
            <headerFooter><oddFooter>\(escaped("&L&8 \(note)&R&8 \(number)"))</oddFooter></headerFooter>\
            \(group("rowBreaks", breaks, " manualBreakCount=\"\(breaks.count)\""))
            """
    }

    // MARK: Formats

    private mutating func number(of format: WrittenSheet.Format) -> Int {
        if let known = formats.firstIndex(of: format) { return known }
        formats.append(format)
        return formats.count - 1
    }

    /// Each format has a font of its own. The numbers of own number formats begin at 164, and 49 means text.
    private var styles: String {
        let numbers = Set(formats.compactMap(\.decimals)).sorted().map { decimals in
            let code = "#,##0" + (decimals > 0 ? "." + String(repeating: "0", count: decimals) : "")
            return "<numFmt numFmtId=\"\(164 + decimals)\" formatCode=\"\(code)\"/>"
        }
        let fonts = formats.map {
            "<font>\($0.isBold ? "<b/>" : "")<sz val=\"\($0.size)\"/><name val=\"Arial\"/></font>"
        }
        let fills = ["\"none\">", "\"gray125\">", "\"solid\"><fgColor rgb=\"FFE9EEF0\"/>"].map {
            "<fill><patternFill patternType=\($0)</patternFill></fill>"
        }
        let borders = [
            "", "<left style=\"thin\"/><right style=\"thin\"/><top style=\"thin\"/><bottom style=\"thin\"/>",
            "<left/><right/><top/><bottom style=\"medium\"/>",
        ].map { "<border>\($0)</border>" }
        let cells = formats.enumerated().map { place, format in
            """
            <xf numFmtId="\(format.keepsText ? 49 : format.decimals.map { 164 + $0 } ?? 0)" fontId="\(place)" \
            fillId="\(format.isShaded ? 2 : 0)" borderId="\(format.hasBorders ? 1 : format.hasRule ? 2 : 0)" xfId="0" \
            applyNumberFormat="1" applyFont="1" applyFill="1" applyBorder="1" applyAlignment="1">\
            <alignment horizontal="\(format.alignment.rawValue)" vertical="center" wrapText="\(format.wraps ? 1 : 0)" \
            indent="\(format.indent)"/></xf>
            """
        }
        let usual = "<xf numFmtId=\"0\" fontId=\"0\" fillId=\"0\" borderId=\"0\"/>"
        let groups = [
            ("numFmts", numbers), ("fonts", fonts), ("fills", fills), ("borders", borders), ("cellStyleXfs", [usual]),
            ("cellXfs", cells),
        ]
        return "<styleSheet xmlns=\"\(Self.main)\">\(groups.map { Self.group($0, $1) }.joined())</styleSheet>"
    }

    // MARK: Texts

    /// Writes a carriage return as `_x000D_`, because XML would lose it. A text that looks like such a code is marked,
    /// so that it stays a text.
    private static func coded(_ text: String) -> String {
        let scalars = Array(text.unicodeScalars)
        guard scalars.contains(where: { $0 == "_" || $0 == "\r" }) else { return text }
        var written = String.UnicodeScalarView()
        for (place, scalar) in scalars.enumerated() {
            if scalar == "\r" {
                written.append(contentsOf: "_x000D_".unicodeScalars)
            } else if scalar == "_", isCode(scalars[place...].prefix(7)) {
                written.append(contentsOf: "_x005F_".unicodeScalars)
            } else {
                written.append(scalar)
            }
        }
        return String(written)
    }

    private static func isCode(_ scalars: ArraySlice<Unicode.Scalar>) -> Bool {
        scalars.count == 7 && scalars.dropFirst().first == "x" && scalars.last == "_"
            && scalars.dropFirst(2).dropLast().allSatisfy { $0.properties.isASCIIHexDigit }
    }

    /// Escapes text for XML. Replaces most control characters by blanks, because XML cannot write them.
    private static func escaped(_ text: String) -> String {
        var escaped = ""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "&": escaped += "&amp;"
            case "<": escaped += "&lt;"
            case ">": escaped += "&gt;"
            case "\"": escaped += "&quot;"
            case "\u{0}"..<" " where scalar != "\n" && scalar != "\t", "\u{FFFE}", "\u{FFFF}": escaped += " "
            default: escaped.unicodeScalars.append(scalar)
            }
        }
        return escaped
    }
}
