package import Law

/// Turns the rows of a table into cards: each cell belongs to the field that the header names above it.
package struct TableReader: Sendable {
    package enum Read: Sendable {
        case card(TableCard)
        case leftOut(LeftOut, line: Int)
        /// A cell has content, but its column has no heading. The column is named by its letters.
        case unnamedCell(column: String, line: Int)
        /// The row is refused as a whole, with a code for programs.
        case refused(SheetRow, code: String, FileProblem)
    }

    /// Row that has content and is no card to send. People should know of it.
    package enum LeftOut: Hashable, Sendable {
        /// The row is above the header.
        case title
        /// The spreadsheet does not show the row.
        case hidden
        /// The row sums up others.
        case total
        /// The row has a single text, or names who signs the table.
        case note
        /// The row is a header with other columns. The rows below it are refused.
        case otherTable
        /// The row is the example of an empty table that the program has written.
        case example
    }

    /// Sign at the beginning of the document id in an example. No document id can have it.
    package static let exampleMark = "←"

    private let head: TableHead
    private let kind: String?
    /// True for a workbook. It stores no empty cells, so a short row is complete.
    private let leavesOutEmptyCells: Bool
    /// Columns by card kind. All unknown kinds share one entry.
    private var columns: [String: CardColumns] = [:]
    private var isAtFirstRow = true
    /// Line of the last header, if its columns differ from those of the first.
    private var otherHeader: Int?
    /// The last card. The next row can continue it.
    private var lastCard: TableCard?
    /// True if `release()` has returned the last card.
    private var isReleased = false

    package init(head: TableHead, kind: String?, leavesOutEmptyCells: Bool) {
        self.head = head
        self.kind = kind
        self.leavesOutEmptyCells = leavesOutEmptyCells
    }

    /// Reads one row. A card is returned with the next row that does not continue it, or by `release()`.
    ///
    /// - Throws: if the header does not fit the kind of the row.
    package mutating func read(_ row: SheetRow) throws(FileProblem) -> [Read] {
        var row = row
        for column in row.cells.indices where row.cells[column].hasOuterBlanks { row.cells[column].trim() }
        guard row.line != head.line, row.cells.contains(where: { !$0.isEmpty }) else { return [] }
        guard row.line > head.line else { return [.leftOut(.title, line: row.line)] }
        let isFirst = isAtFirstRow
        isAtFirstRow = false
        let filled = row.cells.compactMap { $0.isEmpty ? nil : $0.text }
        if isFirst, Self.isColumnCount(filled) { return [] }
        let width = head.headings.count
        if leavesOutEmptyCells {
            while row.cells.count > width, row.cells.last?.isEmpty == true { row.cells.removeLast() }
            while row.cells.count < width { row.cells.append(.empty) }
        }
        // Printed tables repeat their header on each page, also between the rows of one card.
        if filled == head.filled || head.isHeader(filled) {
            otherHeader = head.isRepeated(by: row) ? nil : row.line
            return otherHeader == nil ? [] : close() + [.leftOut(.otherTable, line: row.line)]
        }
        if row.enclosesRows { return refuse(row, "CSV-CELLS", .enclosedRows(row)) }
        let summary = summary(filled).flatMap { row.resemblesCard ? nil : $0 }
        if summary == nil, row.cells.count == width, let read = continueCard(with: row) { return read }
        // Every card has more than one value.
        if let reason = summary ?? (head.filled.count > 3 && filled.count == 1 ? .note : nil) {
            if row.hasUnsplitRow(ofWidth: head.filled.count) { return refuse(row, "CSV-HEADER", .rowWithoutHeader) }
            return close() + [.leftOut(row.isHidden ? .hidden : reason, line: row.line)]
        }
        if let otherHeader { return refuse(row, "CSV-HEADER", .otherHeader(inLine: otherHeader)) }
        guard row.cells.count == width else { return refuse(row, "CSV-CELLS", .cells(row.cells.count, header: width)) }
        let read = close() + unnamedCells(of: row)
        let kind = head.kindColumn.map { row.cells[$0].text } ?? kind ?? ""
        lastCard = TableCard(row, kind: kind, try columns(ofKind: kind), isOfText: !leavesOutEmptyCells)
        return read
    }

    /// Returns the last card without waiting for the next row: at the end of a table, or if a stream pauses.
    package mutating func release() -> [Read] {
        guard let card = lastCard, !isReleased else { return [] }
        isReleased = true
        let reason: LeftOut? = card.isHidden ? .hidden : card.isExample ? .example : nil
        guard let reason else { return [.card(card)] }
        return card.lines.map { .leftOut(reason, line: $0) }
    }

    private mutating func close() -> [Read] {
        defer { (lastCard, isReleased) = (nil, false) }
        return release()
    }

    private mutating func refuse(_ row: SheetRow, _ code: String, _ problem: FileProblem) -> [Read] {
        close() + [row.isHidden ? .leftOut(.hidden, line: row.line) : .refused(row, code: code, problem)]
    }

    /// Returns nil if the row does not belong to the card above it.
    private mutating func continueCard(with row: SheetRow) -> [Read]? {
        guard let line = lastCard?.line, lastCard?.add(row) == true else { return nil }
        return isReleased ? [.refused(row, code: "CSV-ROWS", .lateRow(ofCard: line))] : unnamedCells(of: row)
    }

    private func unnamedCells(of row: SheetRow) -> [Read] {
        guard head.filled.count < head.headings.count, !row.isHidden else { return [] }
        return row.cells.indices.filter { head.headings[$0].isEmpty && !row.cells[$0].isEmpty }
            .map { .unnamedCell(column: SheetCell.letters(ofColumn: $0), line: row.line) }
    }

    /// Returns how many cells a row has less than the header; 0 in a workbook, which stores no empty cells.
    package func missingCells(in row: SheetRow) -> Int {
        leavesOutEmptyCells || row.line <= head.line ? 0 : max(0, head.headings.count - row.cells.count)
    }

    /// True if a row of a text has more cells than the header, and the extra cells are empty.
    package func hasEmptySurplus(_ row: SheetRow) -> Bool {
        !leavesOutEmptyCells && row.line > head.line && row.cells.count > head.headings.count
            && row.cells[head.headings.count...].allSatisfy { Blanks.trimmed($0.text).isEmpty }
    }

    /// Returns a row without its empty surplus, or unchanged if a separator seems to have split a text.
    package func trimmed(_ row: SheetRow) -> SheetRow {
        var trimmed = row
        trimmed.cells = Array(row.cells.prefix(head.headings.count))
        return trimmed.hasSplitText ? row : trimmed
    }

    /// True if a short row can lack a cell in its middle unnoticed, because a free text accepts any shifted value.
    package mutating func canHideShift(_ row: SheetRow) throws(FileProblem) -> Bool {
        if row.enclosesCells(missingCells(in: row)) { return true }
        let named = head.kindColumn.flatMap { $0 < row.cells.count ? Blanks.trimmed(row.cells[$0].text) : nil }
        guard let last = row.cells.lastIndex(where: { !$0.isEmpty }) else { return false }
        return try columns(ofKind: named ?? kind ?? "").all[last]?.isFreeText == true
    }

    /// True if a line without separators can be the rest of a free text in the last column of the line above.
    package func canContinueLastCell(_ row: SheetRow) -> Bool {
        guard row.cells.count == 1, let card = lastCard, row.line == card.lastLine + 1 else { return false }
        let last = head.headings.count - 1
        return !card.rows[0][last].isEmpty && card.columns.all[last]?.isFreeText == true
            && !row.hasUnsplitRow(ofWidth: head.filled.count)
    }

    /// Headings of columns that are no field of a card.
    package var ownColumns: [String] { head.ownColumns }

    /// True if a card has content in one of these columns.
    package func fillsOwnColumn(_ card: TableCard) -> Bool {
        !head.ownColumns.isEmpty
            && card.rows.contains { cells in
                zip(head.headings, cells).contains { !$1.isEmpty && head.ownColumns.contains($0) }
            }
    }

    /// Recognises totals and signatures by their first word.
    private func summary(_ filled: [String]) -> LeftOut? {
        let width = head.filled.count
        if width > 3, filled.count * 2 <= width, Self.isTotal(filled[0]) { return .total }
        return width > 3 && filled.count <= 3 && Self.isSignature(filled[0]) ? .note : nil
    }

    /// True for `Итого:`, and for what spreadsheets write themselves: `Итог`, `Общий итог`, `Алматы Итог`.
    private static func isTotal(_ text: String) -> Bool {
        let words = text.lowercased().split { !$0.isLetter }.map(String.init)
        return [words.first, words.last].contains { word in word.map { totals.contains($0) } ?? false }
    }

    private static let totals: Set = ["итого", "итог", "всего", "барлығы", "жиыны", "қорытынды", "total", "totals"]

    /// True for the first cell of a signature below a table: `Исполнитель`, `Бөлім бастығы`, `М.П.`
    private static func isSignature(_ text: String) -> Bool {
        let words = text.lowercased().split { !$0.isLetter }.map(String.init)
        return words.contains(where: signers.contains) || [["м", "п"], ["м", "о"]].contains(words)
    }

    private static let signers: Set = [
        "исполнитель", "исполнил", "исполнила", "исп", "составил", "составила", "проверил", "проверила", "подпись",
        "начальник", "руководитель", "ответственный", "орындаушы", "орындаған", "тексерген", "қолы", "бастығы",
        "басшы", "басшысы", "жауапты",
    ]

    private mutating func columns(ofKind code: String) throws(FileProblem) -> CardColumns {
        if let known = columns[code] { return known }
        let catalogue = head.known.catalogue
        let edition = catalogue.findLast { $0.kind(code) == nil ? nil : $0 } ?? catalogue.newest
        let kind = edition.kind(code)
        if kind == nil, let known = columns[""] { return known }
        let found = CardColumns(try head.columns(ofKind: code), of: kind, in: edition)
        columns[kind?.code ?? ""] = found
        return found
    }

    /// True for the row 1, 2, 3, … that official tables have under their header.
    private static func isColumnCount(_ filled: [String]) -> Bool {
        filled.count > 2 && filled.enumerated().allSatisfy { $0.element == String($0.offset + 1) }
    }
}

extension CardColumns.Column {
    fileprivate var isFreeText: Bool { if case .text = field?.type { true } else { false } }
}

extension FileProblem {
    fileprivate static func otherHeader(inLine line: Int) -> FileProblem {
        FileProblem(
            Labels(
                en: "The row is not registered: its header in line \(line) differs from the first header.",
                kk: "Жол тіркелмеді: оның \(line)-жолдағы баған атаулары алғашқы атаулардан өзгеше.",
                ru: "Строка не зарегистрирована: её заголовок в строке \(line) отличается от первого."),
            remedy: ownTable)
    }

    package static let rowWithoutHeader = FileProblem(
        Labels(
            en: "The row looks like a card, but no header names its columns. It is not registered.",
            kk: "Жол карточкаға ұқсайды, бірақ бағандарының атауы жоқ. Ол тіркелмеді.",
            ru: "Строка похожа на карточку, но у её столбцов нет заголовка. Она не зарегистрирована."),
        remedy: ownTable)

    private static let ownTable = Labels(
        en: "Put each table with its header into a file or sheet of its own.",
        kk: "Әр кестені баған атауларымен бірге жеке файлға не параққа салыңыз.",
        ru: "Поместите каждую таблицу с её заголовком в отдельный файл или лист.")

    fileprivate static func enclosedRows(_ row: SheetRow) -> FileProblem {
        let lines = "\(row.line)–\(row.cells.reduce(row.line) { $0 + $1.text.count(where: \.isNewline) })"
        return FileProblem(
            Labels(
                en: "Quotes join the lines \(lines), which look like separate rows. None of them is registered.",
                kk: "Тырнақша бөлек жолдарға ұқсайтын \(lines) жолдарын біріктіріп тұр. Ешқайсысы тіркелмеді.",
                ru: "Кавычки объединяют строки \(lines), похожие на отдельные. Ни одна не зарегистрирована."),
            remedy: brokenRow(row.line, .openQuote).remedy)
    }

    fileprivate static func lateRow(ofCard line: Int) -> FileProblem {
        FileProblem(
            Labels(
                en: "The row may continue the card in line \(line), which was already sent without it.",
                kk: "Бұл жол \(line)-жолдағы карточканың жалғасы болар, ал карточка онсыз жіберіліп қойды.",
                ru: "Строка похожа на продолжение карточки из строки \(line), которая уже отправлена без неё."),
            remedy: Labels(
                en: "Correct that card with esep record correct. In a stream, write each card in one row.",
                kk: "Ол карточканы esep record correct арқылы түзетіңіз. Ағында әр карточканы бір жолға жазыңыз.",
                ru: "Исправьте ту карточку через esep record correct. В потоке пишите каждую карточку в одну строку."))
    }

    fileprivate static func cells(_ count: Int, header: Int) -> FileProblem {
        FileProblem(
            Labels(
                en: "The row has \(count) cells, the header has \(header).",
                kk: "Жолда \(count) ұяшық, тақырып жолында \(header).",
                ru: "В строке ячеек \(count), а в заголовке \(header)."),
            remedy: Labels(
                en:
                    "Put cells with separators in quotes and leave no cell out, or submit the workbook (.xlsx).",
                kk: "Бөлгіші бар ұяшықты тырнақшаға алып, ешқайсысын тастамаңыз не Excel кітабын (.xlsx) тапсырыңыз.",
                ru: "Возьмите ячейки с разделителями в кавычки, не пропускайте ячеек или передайте книгу (.xlsx)."
            ))
    }
}
