import CZlib

/// Writes a workbook (.xlsx, ECMA-376) of one sheet. Unlike CSV, spreadsheets read it in the same way in every system
/// language.
package struct WorkbookWriter {
    package enum Cell: Hashable, Sendable {
        /// Text, even if it begins like a number or a formula.
        case text(String)
        /// Number: digits with an optional sign and point.
        case number(String)
    }

    /// Columns that people fill in, each with the texts that its list offers. A spreadsheet keeps what is typed there
    /// as text, so that numbers keep their zeros and days their form. Empty for a table that is only read.
    package var textColumns: [[String]] = []

    private var rows: [[Cell]] = []

    /// Sheet with the texts of the lists. No menu of a spreadsheet shows it.
    static let lists = "lists"

    package init() {}

    package mutating func add(_ row: [Cell]) { rows.append(row) }

    /// Returns the file.
    ///
    /// - Parameter name: name of the sheet: at most 31 characters, none of `[]:*?/\`.
    package func bytes(sheet name: String) -> [UInt8] {
        let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
        let relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
        let package = "http://schemas.openxmlformats.org/package/2006"
        let kind = "application/vnd.openxmlformats-officedocument.spreadsheetml"
        func related(_ parts: [(type: String, target: String)]) -> String {
            let each = parts.enumerated().map { place, part in
                """
                <Relationship Id="rId\(place + 1)" Type="\(relations)/\(part.type)" Target="\(part.target)"/>
                """
            }
            return "<Relationships xmlns=\"\(package)/relationships\">\(each.joined())</Relationships>"
        }
        var sheets = "<sheet name=\"\(Self.escaped(name))\" sheetId=\"1\" r:id=\"rId1\"/>"
        var parts = [(type: "worksheet", target: "worksheets/sheet1.xml")]
        if isForm {
            sheets += "<sheet name=\"\(Self.lists)\" sheetId=\"2\" state=\"veryHidden\" r:id=\"rId2\"/>"
            parts.append((type: "worksheet", target: "worksheets/sheet2.xml"))
            parts.append((type: "styles", target: "styles.xml"))
        }
        let types = parts.map { part in
            "<Override PartName=\"/xl/\(part.target)\" ContentType=\"\(kind).\(part.type)+xml\"/>"
        }
        var file = StoredZip()
        file.add(
            "[Content_Types].xml",
            """
            <Types xmlns="\(package)/content-types"><Default Extension="rels" \
            ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
            <Override PartName="/xl/workbook.xml" ContentType="\(kind).sheet.main+xml"/>\(types.joined())</Types>
            """)
        file.add("_rels/.rels", related([(type: "officeDocument", target: "xl/workbook.xml")]))
        file.add(
            "xl/workbook.xml",
            "<workbook xmlns=\"\(main)\" xmlns:r=\"\(relations)\"><sheets>\(sheets)</sheets></workbook>")
        file.add("xl/_rels/workbook.xml.rels", related(parts))
        let content = columns + Self.data(rows, isForm: isForm) + validations
        file.add("xl/worksheets/sheet1.xml", "<worksheet xmlns=\"\(main)\">\(content)</worksheet>")
        if isForm {
            let lists = Self.data(listRows, isForm: true)
            file.add("xl/worksheets/sheet2.xml", "<worksheet xmlns=\"\(main)\">\(lists)</worksheet>")
            file.add("xl/styles.xml", "<styleSheet xmlns=\"\(main)\">\(Self.styles)</styleSheet>")
        }
        return file.finished()
    }

    private var isForm: Bool { !textColumns.isEmpty }

    /// Widths of the columns: as wide as their text, at most 60 characters. The first row of a table that is only read
    /// is a title and does not count.
    private var columns: String {
        let count = rows.map(\.count).max() ?? 0
        guard count > 0 else { return "" }
        let each = (0..<count).map { column in
            let longest = rows.dropFirst(isForm ? 0 : 1).reduce(8) { widest, row in
                guard column < row.count else { return widest }
                return switch row[column] {
                case .text(let text), .number(let text): max(widest, text.count + 2)
                }
            }
            let style = isForm ? " style=\"1\"" : ""
            let place = "min=\"\(column + 1)\" max=\"\(column + 1)\""
            return "<col \(place) width=\"\(min(longest, 60))\"\(style) customWidth=\"1\"/>"
        }
        return "<cols>\(each.joined())</cols>"
    }

    private static func data(_ rows: [[Cell]], isForm: Bool) -> String {
        let style = isForm ? " s=\"1\"" : ""
        let lines = rows.enumerated().map { row, cells in
            let each = cells.enumerated().map { column, cell in
                let place = letters(column) + String(row + 1)
                switch cell {
                case .text(let text):
                    let plain = escaped(coded(text))
                    return """
                        <c r="\(place)"\(style) t="inlineStr"><is><t xml:space="preserve">\(plain)</t></is></c>
                        """
                case .number(let digits): return "<c r=\"\(place)\"><v>\(escaped(digits))</v></c>"
                }
            }
            return "<row r=\"\(row + 1)\">\(each.joined())</row>"
        }
        return "<sheetData>\(lines.joined())</sheetData>"
    }

    // MARK: Columns to fill in

    /// Two formats of cells: the usual one, and text.
    private static let styles = """
        <fonts count="1"><font><sz val="11"/><name val="Calibri"/></font></fonts>\
        <fills count="2"><fill><patternFill patternType="none"/></fill>\
        <fill><patternFill patternType="gray125"/></fill></fills><borders count="1"><border/></borders>\
        <cellStyleXfs count="1"><xf/></cellStyleXfs>\
        <cellXfs count="2"><xf/><xf numFmtId="49" applyNumberFormat="1"/></cellXfs>
        """

    /// The lists side by side, one in a column.
    private var listRows: [[Cell]] {
        let lists = textColumns.filter { !$0.isEmpty }
        return (0..<(lists.map(\.count).max() ?? 0)).map { row in
            lists.map { list in Cell.text(row < list.count ? list[row] : "") }
        }
    }

    /// Lists to choose from. Other texts can be typed, too.
    private var validations: String {
        let lists = textColumns.enumerated().filter { !$0.element.isEmpty }
        guard !lists.isEmpty else { return "" }
        let each = lists.enumerated().map { place, list in
            let (column, source) = (Self.letters(list.offset), Self.letters(place))
            let cells = "\(Self.lists)!$\(source)$1:$\(source)$\(list.element.count)"
            return """
                <dataValidation type="list" allowBlank="1" sqref="\(column)2:\(column)1048576">\
                <formula1>\(cells)</formula1></dataValidation>
                """
        }
        return "<dataValidations count=\"\(lists.count)\">\(each.joined())</dataValidations>"
    }

    /// Returns the name of a column: A to Z, then AA and so on.
    private static func letters(_ column: Int) -> String {
        let letter = String(UnicodeScalar(UInt8(65 + column % 26)))
        return column < 26 ? letter : letters(column / 26 - 1) + letter
    }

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

/// A zip file of uncompressed parts (PKWARE's APPNOTE, 4.3). Parts have no time, so equal parts give equal bytes.
private struct StoredZip {
    private var bytes: [UInt8] = []
    private var directory: [UInt8] = []
    private var count = 0

    mutating func add(_ name: String, _ markup: String) {
        let part = Array("<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n\(markup)".utf8)
        let checksum = part.withUnsafeBufferPointer { crc32_z(0, $0.baseAddress, $0.count) }
        let offset = bytes.count
        // Version 2.0, no flags, stored, 1 January 1980.
        var head = Self.little([(20, 2), (0, 2), (0, 2), (0, 2), (0x21, 2)])
        head += Self.little([(Int(checksum), 4), (part.count, 4), (part.count, 4), (name.utf8.count, 2), (0, 2)])
        bytes += [0x50, 0x4B, 3, 4] + head + Array(name.utf8) + part
        directory += [0x50, 0x4B, 1, 2, 20, 0] + head
        directory += Self.little([(0, 2), (0, 2), (0, 2), (0, 4), (offset, 4)]) + Array(name.utf8)
        count += 1
    }

    func finished() -> [UInt8] {
        bytes + directory + [0x50, 0x4B, 5, 6]
            + Self.little([(0, 2), (0, 2), (count, 2), (count, 2), (directory.count, 4), (bytes.count, 4), (0, 2)])
    }

    private static func little(_ numbers: [(value: Int, width: Int)]) -> [UInt8] {
        numbers.flatMap { number in (0..<number.width).map { UInt8(truncatingIfNeeded: number.value >> (8 * $0)) } }
    }
}
