import Law

/// Reader of a small table with a fixed set of columns, from a workbook or from text with separators. It leaves out
/// titles above the header, empty rows and a column that counts the rows. Anything else that it cannot read refuses
/// the whole file.
package struct NamedTable {
    package struct Fault: Error, Hashable {
        package var what: String
        package var remedy: String
    }

    package struct Row: Hashable {
        /// Line of the file, with the sheet if there is one.
        var place: String
        var texts: [String: String] = [:]

        /// Returns the text of a column; nil for an empty cell.
        package subscript(column: String) -> String? { texts[column] }

        package func fault(_ what: String, _ remedy: String) -> Fault {
            Fault(what: "\(place): \(what).", remedy: remedy)
        }
    }

    private static let byteLimit = 16 << 20
    private static let counters: Set<String> = ["", "n", "no", "nr", "пп", "nпп", "noпп", "рс"]

    /// Column of each heading, by the letters and digits of the heading.
    private var names: [String: String] = [:]
    private let needed: [String]

    /// - Parameters:
    ///   - columns: further headings of each column.
    ///   - needed: columns that every row must fill. The first one marks the header.
    package init(columns: [String: [String]], needed: [String]) {
        self.needed = needed
        for (column, others) in columns { for heading in [column] + others { names[Self.key(heading)] = column } }
    }

    private static func key(_ heading: String) -> String { heading.lowercased().filter { $0.isLetter || $0.isNumber } }

    /// - Throws: `Fault`, or `FileProblem` for a broken file.
    package func rows(in file: [UInt8]) throws -> [Row] {
        let other = Fault(
            what: "The file is no table of at most 16 MiB.", remedy: "Save it as a workbook (.xlsx) or as CSV in UTF-8."
        )
        guard file.count <= Self.byteLimit else { throw other }
        var tables: [(place: String, rows: [SheetRow])]
        switch FileKind(head: Array(file.prefix(64))) {
        case .text, .empty: tables = [("Line", try textRows(file))]
        case .zip:
            guard let book = try Workbook(ZipFile(file), byteLimit: 4 * Self.byteLimit, readsHidden: true) else {
                throw other
            }
            if let hidden = book.sheets.first(where: { $0.isHidden && !$0.rows.isEmpty }) {
                throw Fault(what: "The sheet \(hidden.name) is hidden.", remedy: "Show the sheet, or delete it.")
            }
            tables = book.sheets.filter { !$0.isHidden }.map { ("Sheet \($0.name), row", $0.rows) }
        default: throw other
        }
        tables.removeAll { $0.rows.allSatisfy { $0.cells.allSatisfy(\.isEmpty) } }
        let rows = try tables.flatMap { try read($0.rows, place: $0.place) }
        guard !rows.isEmpty else { throw Fault(what: "The table has no rows.", remedy: "Name another file.") }
        return rows
    }

    private func isHeader(_ row: SheetRow) -> Bool { row.texts.contains { names[Self.key($0)] == needed.first } }

    /// Returns the rows by the separator with which the header names the most columns.
    private func textRows(_ file: [UInt8]) throws -> [SheetRow] {
        let text: [UInt8]
        do throws(TextDecoder.Fault) { text = try TextDecoder.text(of: file) } catch { throw FileProblem(error) }
        func width(_ separator: UInt8) -> Int {
            Separator.rows(of: text, separator).first(where: isHeader)?.texts.count { names[Self.key($0)] != nil } ?? 0
        }
        var reader = DelimitedReader(separator: Separator.separators.max { width($0) < width($1) } ?? 0x2C)
        return try reader.add(text[...]) + [reader.finish()].compactMap(\.self)
    }

    private func read(_ rows: [SheetRow], place: String) throws -> [Row] {
        guard let start = rows.firstIndex(where: isHeader) else {
            throw Row(place: "\(place) \(rows[0].line)").fault(
                "neither this nor a later row is a header",
                "Name the columns above the first entry: \(needed.joined(separator: ", ")).")
        }
        let header = rows[start]
        let columns = try columns(of: header, Row(place: "\(place) \(header.line)"))
        return try rows[(start + 1)...].filter { $0.texts != header.texts }.compactMap { source in
            var row = Row(place: "\(place) \(source.line)")
            guard !source.enclosesRows else { throw row.fault("quotes join several rows", "Remove the stray quotes.") }
            for (number, cell) in source.cells.enumerated() {
                let text = Blanks.trimmed(cell.shown)
                guard !text.isEmpty else { continue }
                guard number < columns.count, let column = columns[number] else {
                    if number == 0, text.allSatisfy({ $0.isNumber || $0 == "." }) { continue }
                    throw row.fault(
                        "column \(SheetCell.letters(ofColumn: number)) is filled, but has no known heading",
                        "Delete the cell. In CSV, put a text that contains the separator in quotes.")
                }
                switch cell.content {
                case .text, .number, .formattedNumber: row.texts[column] = text
                case .day, .moment: row.texts[column] = cell.text
                case .struck: throw row.fault("\(column) is struck out", "Delete the row, or correct the cell.")
                default: throw row.fault("\(column) is neither text nor a whole date", "Type the value as text.")
                }
            }
            guard !row.texts.isEmpty else { return nil }
            guard !source.isHidden else { throw row.fault("the row is hidden", "Show the row, or delete it.") }
            if let empty = needed.first(where: { row[$0] == nil }) {
                throw row.fault("\(empty) is empty", "Fill it in, or delete the row if it is a note or a total.")
            }
            return row
        }
    }

    /// Returns the column of each cell of the header; nil for a cell without a heading, or above the rows' numbers. An
    /// unknown heading is refused, because it can be the misspelt one of a column that limits something.
    private func columns(of header: SheetRow, _ place: Row) throws -> [String?] {
        var columns: [String?] = []
        for heading in header.texts {
            let column = names[Self.key(heading)]
            guard column != nil || Self.counters.contains(Self.key(heading)) else {
                throw place.fault(
                    "the column \(heading) is unknown",
                    "Delete it, or name it one of \(Set(names.values).sorted().joined(separator: ", ")).")
            }
            if let column, columns.contains(column) { throw place.fault("two columns are \(column)", "Delete one.") }
            columns.append(column)
        }
        if let missing = needed.first(where: { !columns.contains($0) }) {
            throw place.fault("the header has no column \(missing)", "Add it.")
        }
        return columns
    }
}
