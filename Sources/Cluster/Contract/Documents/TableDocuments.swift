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
    private var hasNamedColumns = false
    /// Row of a text with too few cells. The next row shows whether only empty ones are missing.
    private var held: SheetRow?
    /// True after a broken row, until a whole one follows.
    private var isBroken = false

    package init(reader: TableReader, sheet: String? = nil, _ tables: DocumentReader.Tables, language: Language) {
        self.reader = reader
        self.sheet = sheet
        dayOrders = tables.findings.dayOrders[sheet] ?? [:]
        sharedIDs = tables.findings.sharedIDs
        self.language = language
    }

    package mutating func add(_ row: SheetRow, to batch: inout DocumentBatch) throws(FileProblem) {
        if let short = held { try take(short: short, before: row, to: &batch) }
        if reader.missingCells(in: row) > 0 {
            held = row
        } else {
            isBroken = false
            try take(row, to: &batch)
        }
    }

    /// Ends the table.
    ///
    /// - Parameter isCut: true if no line end follows the last row, so that the file can lack a part of it.
    package mutating func finish(isCut: Bool, to batch: inout DocumentBatch) throws(FileProblem) {
        isBroken = isBroken || isCut
        if let short = held { try take(short: short, before: nil, to: &batch) }
        release(to: &batch)
    }

    /// Adds the last card, although the next row could continue it.
    mutating func release(to batch: inout DocumentBatch) {
        for read in reader.release() { take(read, to: &batch) }
    }

    /// Spreadsheets drop the empty cells at the end of several rows alike. But a line end inside a cell breaks a row
    /// into two short ones, mostly of different lengths. Such rows stay short, so they are refused.
    private mutating func take(
        short row: SheetRow, before next: SheetRow?, to batch: inout DocumentBatch
    ) throws(FileProblem) {
        held = nil
        var row = row
        let missing = reader.missingCells(in: row)
        if let next, reader.missingCells(in: next) > 0 {
            let canBeHalves = row.cells.count == missing + 1
            isBroken = isBroken || next.cells.count != row.cells.count || canBeHalves
        }
        if !isBroken { row.cells += Array(repeating: SheetCell(""), count: missing) }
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
        for read in try reader.read(row) { take(read, to: &batch) }
    }

    private func take(_ read: TableReader.Read, to batch: inout DocumentBatch) {
        switch read {
        case .card(let card): take(card, to: &batch)
        case .leftOut(let reason, let line): batch.remarks.note(.rows(reason), at: place(line))
        case .unnamedCell(let column, let line): batch.remarks.note(.unnamedColumn(column), at: place(line))
        case .refused(let row, let code, let problem):
            let answer = DocumentProblemAnswer(
                code: code, field: "", message: problem.message[language], remedy: problem.remedy[language])
            let cells = JSONValue.texts(row.texts).bytes()
            batch.rejects.append(.init(source: place(row.line), problems: [answer], document: cells))
        }
    }

    private func take(_ card: TableCard, to batch: inout DocumentBatch) {
        var card = card
        let source = place(card.line)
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
