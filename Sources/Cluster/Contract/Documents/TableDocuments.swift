package import Law
package import Sheets

/// Converter of the rows of a table into documents, refusals and remarks.
package struct TableDocuments: Sendable {
    /// Name of the sheet; nil for a text.
    let sheet: String?
    private let dayOrders: [String: Spelling.Order]
    private let sharedIDs: [Int: [FilePosition]]
    private let language: Language
    private var reader: TableReader
    /// Headings of columns that the spreadsheet does not show. Their cells are not in the rows.
    var hiddenColumns: [String] = []
    /// Line of the header, and the kind of every row if the rows do not name it.
    var head: (line: Int, kind: String?)?
    private let catalogue: Catalogue
    private var unknownPaths: UnknownPaths?
    private var hasNamedColumns = false
    /// Row of a text with too few or too many cells. Its neighbours show whether only empty cells at its end differ.
    private var held: SheetRow?
    /// Number of cells in the row before the held row.
    private var previousWidth = 0
    /// True after a card with exactly the header's width. The file then does not end each row with a separator.
    private var hasExactRow = false
    /// True after a broken row, until a whole one follows.
    private var isBroken = false

    package init(reader: TableReader, sheet: String? = nil, _ tables: DocumentReader.Tables, language: Language) {
        self.reader = reader
        self.sheet = sheet
        catalogue = tables.catalogue
        dayOrders = tables.findings.dayOrders[sheet] ?? [:]
        sharedIDs = tables.findings.sharedIDs
        self.language = language
    }

    package mutating func add(_ row: SheetRow, to batch: inout DocumentBatch) throws(FileProblem) {
        try takeHeld(before: row, to: &batch)
        if reader.missingCells(in: row) > 0 || reader.hasEmptySurplus(row) {
            held = row
            if reader.hasEmptySurplus(row), row.cells.count == previousWidth { try takeHeld(before: nil, to: &batch) }
        } else {
            (isBroken, previousWidth) = (false, row.cells.count)
            hasExactRow = hasExactRow || row.resemblesCard
            try take(row, to: &batch)
        }
    }

    /// Ends the table.
    ///
    /// - Parameter isCut: true if no line end follows the last row, so that the file can lack a part of it.
    package mutating func finish(isCut: Bool, to batch: inout DocumentBatch) throws(FileProblem) {
        isBroken = isBroken || isCut
        try takeHeld(before: nil, to: &batch)
        release(to: &batch)
    }

    /// Adds the last card, although the next row could continue it.
    mutating func release(to batch: inout DocumentBatch) {
        for read in reader.release() { take(read, to: &batch) }
    }

    /// Some programs end every row with a separator. In a single row, an extra cell means that a text was split.
    private mutating func takeHeld(before next: SheetRow?, to batch: inout DocumentBatch) throws(FileProblem) {
        guard let row = held else { return }
        let isAlone = row.cells.count != previousWidth && row.cells.count != next?.cells.count
        (held, previousWidth) = (nil, row.cells.count)
        guard reader.hasEmptySurplus(row) else {
            return try take(short: row, isAlone: isAlone, before: next, to: &batch)
        }
        try take(isAlone || hasExactRow ? row : reader.trimmed(row), to: &batch)
    }

    /// Spreadsheets drop the empty cells at the end of several rows alike. But a line end inside a cell breaks a row
    /// into two short ones, mostly of different lengths. Such rows stay short, so they are refused.
    private mutating func take(
        short row: SheetRow, isAlone: Bool, before next: SheetRow?, to batch: inout DocumentBatch
    ) throws(FileProblem) {
        var row = row
        let missing = reader.missingCells(in: row)
        if let next, reader.missingCells(in: next) > 0 {
            let canBeHalves = row.cells.count == missing + 1
            isBroken = isBroken || next.cells.count != row.cells.count || canBeHalves
        }
        let padding = Array(repeating: SheetCell(""), count: missing)
        if reader.canContinueLastCell(row) {
            // As a second value of the last column, the text refuses the card that it may belong to.
            row.cells = padding + row.cells
        } else if !isBroken {
            let isDoubtful = isAlone ? try reader.canHideShift(row) : false
            if !isDoubtful { row.cells += padding }
        }
        try take(row, to: &batch)
    }

    private mutating func take(_ row: SheetRow, to batch: inout DocumentBatch) throws(FileProblem) {
        guard row.isText else {
            let problem = FileProblem(TextDecoder.Fault(line: row.line, reason: .notUnicode))
            return take(.refused(row, code: "J007", problem), to: &batch)
        }
        if !hasNamedColumns {
            hasNamedColumns = true
            for heading in hiddenColumns { batch.remarks.note(.hiddenColumn(heading), at: place(row.line)) }
            for heading in reader.ownColumns { batch.remarks.note(.column(heading), at: place(row.line)) }
        }
        if let head, head.line == row.line {
            let paths = UnknownPaths(header: row, kind: head.kind, in: catalogue)
            for heading in paths.headings { batch.remarks.note(.column(heading), at: place(row.line)) }
            unknownPaths = paths
        }
        var row = row
        if unknownPaths?.clear(&row, isOfText: sheet == nil) == true { batch.remarks.hasFilledOwnColumn = true }
        for read in try reader.read(row) { take(read, to: &batch) }
    }

    private func take(_ read: TableReader.Read, to batch: inout DocumentBatch) {
        switch read {
        case .card(let card): take(card, to: &batch)
        case .leftOut(let reason, let line): batch.remarks.note(.rows(reason), at: place(line))
        case .unnamedCell(let column, let line): batch.remarks.note(.unnamedColumn(column), at: place(line))
        case .refused(let row, let code, let problem):
            batch.rejects.append(.init(row, sheet: sheet, code: code, problem, language))
        }
    }

    private func take(_ card: TableCard, to batch: inout DocumentBatch) {
        var card = card
        let source = place(card.line)
        if !batch.remarks.hasFilledOwnColumn { batch.remarks.hasFilledOwnColumn = reader.fillsOwnColumn(card) }
        let id = card.identityHash
        if let id, let other = sharedIDs[id]?.first(where: { $0 != source }) { card.refuseID(sharedWith: other) }
        let document = TableDocument(card, dayOrders: dayOrders)
        if let id {
            var content = Hasher()
            document.bytes.withUnsafeBytes { content.combine(bytes: $0) }
            batch.cards.append((id, content.finalize(), source))
        }
        for (text, name) in document.articles { batch.remarks.note(.number(text, name), at: source) }
        for (path, text) in document.dates { batch.days.note(text, of: path, at: source) }
        guard document.problems.isEmpty else {
            let problems = document.problems.map {
                DocumentProblemAnswer(
                    code: $0.code, field: $0.path, message: $0.message[language], remedy: $0.remedy[language])
            }
            return batch.rejects.append(.init(source: source, problems: problems, document: document.bytes))
        }
        if card.lines.count > 1 {
            for line in card.lines.dropFirst() { batch.remarks.note(.joinedRows, at: place(line)) }
        }
        batch.chunk.add(document.bytes[...], source: source)
    }

    private func place(_ line: Int) -> FilePosition { FilePosition(sheet: sheet, line: line) }
}

extension DocumentBatch.Reject {
    init(_ row: SheetRow, sheet: String?, code: String, _ problem: FileProblem, _ language: Language) {
        let answer = DocumentProblemAnswer(
            code: code, field: "", message: problem.message[language], remedy: problem.remedy[language])
        self.init(
            source: FilePosition(sheet: sheet, line: row.line), problems: [answer],
            document: JSONValue.texts(row.texts).bytes())
    }
}

extension TableCard {
    /// A hash of the sender and its document id. It is valid in this process only.
    fileprivate var identityHash: Int? {
        guard let (sender, id) = identity else { return nil }
        var hasher = Hasher()
        hasher.combine(sender)
        hasher.combine(id)
        return hasher.finalize()
    }
}

extension DocumentProblemAnswer: Error {}
