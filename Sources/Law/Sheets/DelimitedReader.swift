package import Law

/// Reads text with a separator between the cells (RFC 4180). The text can arrive in pieces of any size. A cell in
/// quotes can contain separators, line ends and doubled quotes. Lines can end as on Windows, Unix and old Macs.
/// A quote in the middle of an unquoted cell is text.
package struct DelimitedReader: Sendable {
    /// Limit for the bytes of one row: a document and its quotes.
    private static let rowByteLimit = 1024 * 1024

    private enum Place {
        case plain
        case quoted
        /// After a quote within a quoted cell. It ends the cell or is the first of two.
        case afterQuote
        /// After a closing quote and a blank.
        case closed
    }

    private let separator: UInt8
    private var place = Place.plain
    private var cell: [UInt8] = []
    private var row: SheetRow
    private var rowBytes = 0
    private var line = 1
    private var followsReturn = false

    package init(separator: UInt8) {
        self.separator = separator
        row = SheetRow(line: 1, cells: [])
    }

    /// - Throws: if a quote is misplaced or a row is too long. The reader cannot continue after an error.
    package mutating func add(_ bytes: ArraySlice<UInt8>) throws(FileProblem) -> [SheetRow] {
        var rows: [SheetRow] = []
        var at = bytes.startIndex
        while at < bytes.endIndex {
            // Most bytes mean nothing to the reader, and are copied together.
            var end = at
            if place == .plain || place == .quoted {
                while end < bytes.endIndex, bytes[end] > 0x0D, bytes[end] != 0x22, bytes[end] != separator { end += 1 }
            }
            rowBytes += max(1, end - at)
            guard rowBytes <= Self.rowByteLimit else { throw .brokenRow(row.line, .tooLong) }
            if end > at {
                cell += bytes[at..<end]
                followsReturn = false
            } else if let row = try take(bytes[at]) {
                rows.append(row)
            }
            at = max(at + 1, end)
        }
        return rows
    }

    /// Returns the last row if no line end follows it.
    package mutating func finish() throws(FileProblem) -> SheetRow? {
        guard place != .quoted else { throw .brokenRow(row.line, .openQuote) }
        return endRow()
    }

    private mutating func take(_ byte: UInt8) throws(FileProblem) -> SheetRow? {
        let endsLine = byte == 0x0D || byte == 0x0A && !followsReturn
        if endsLine { line += 1 }
        defer { followsReturn = byte == 0x0D }
        let isQuote = byte == UInt8(ascii: "\"")
        switch place {
        case .quoted:
            if isQuote { place = .afterQuote } else { cell.append(byte) }
            if byte == separator { row.quotedSeparator = separator }
            return nil
        case .afterQuote where isQuote:
            cell.append(byte)
            place = .quoted
            return nil
        case .plain where isQuote && (cell.allSatisfy({ $0 == 0x20 }) || cell == [UInt8(ascii: "=")]):
            cell = []
            place = .quoted
            return nil
        default: break
        }
        if endsLine { return endRow() }
        if byte == 0x0A { return nil }
        if byte == separator {
            endCell()
        } else if place != .plain {
            // Only blanks may follow a quoted cell.
            guard byte == 0x20 else { throw .brokenRow(row.line, .textBehindQuote) }
            place = .closed
        } else {
            cell.append(byte)
        }
        return nil
    }

    private mutating func endCell() {
        // Exports write `="007"` so that a spreadsheet shows the leading zeros. The formula can itself be quoted.
        if cell.starts(with: "=\"".utf8), cell.dropFirst(2).firstIndex(of: 0x22) == cell.count - 1 {
            cell = Array(cell.dropFirst(2).dropLast())
        }
        let text = String(validating: cell, as: UTF8.self)
        row.cells.append(SheetCell(text ?? ""))
        if text == nil { row.isText = false }
        cell.removeAll(keepingCapacity: true)
        place = .plain
    }

    /// Returns nil for a line without cells.
    private mutating func endRow() -> SheetRow? {
        let isEmpty = row.cells.isEmpty && cell.isEmpty && place == .plain
        endCell()
        defer {
            let width = row.cells.count
            row = SheetRow(line: line, cells: [])
            row.cells.reserveCapacity(width)
            rowBytes = 0
        }
        return isEmpty ? nil : row
    }
}

extension FileProblem {
    enum RowFault {
        case tooLong, openQuote, textBehindQuote
    }

    static func brokenRow(_ line: Int, _ fault: RowFault) -> FileProblem {
        let reason: Labels =
            switch fault {
            case .tooLong:
                Labels(
                    en: "the row has more than 1 MiB: is a quote missing?", kk: "жол 1 МиБ-тан үлкен: тырнақша жоқ па?",
                    ru: "строка больше 1 МиБ: не пропала ли кавычка?")
            case .openQuote:
                Labels(
                    en: "a quoted cell does not end", kk: "тырнақшадағы ұяшық аяқталмаған",
                    ru: "ячейка в кавычках не закончена")
            case .textBehindQuote:
                Labels(
                    en: "text follows a closing quote", kk: "жабатын тырнақшадан кейін мәтін тұр",
                    ru: "после закрывающей кавычки стоит текст")
            }
        return FileProblem(
            Labels(
                en: "The table is broken at line \(line): \(reason.en).",
                kk: "Кесте \(line)-жолда бұзылған: \(reason.kk).",
                ru: "Таблица нарушена в строке \(line): \(reason.ru)."),
            remedy: Labels(
                en: "Put the whole cell in quotes and double the quotes inside, or submit the workbook itself (.xlsx).",
                kk: "Бүкіл ұяшықты тырнақшаға алып, ішкілерін екі еселеңіз не Excel кітабының өзін (.xlsx) тапсырыңыз.",
                ru: "Возьмите всю ячейку в кавычки и удвойте внутренние или передайте саму книгу (.xlsx)."))
    }
}
