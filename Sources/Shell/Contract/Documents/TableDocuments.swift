package import Law
package import Sheets

/// Converter of table rows into documents. Whole numbers and flags in JSON's spelling become JSON values. All other
/// cells stay text, which the node reads by the field's type.
package struct TableDocuments: Sendable {
    private let catalogue: Catalogue
    private let dayOrders: [String: Spelling.Order]
    private let language: Language
    private var reader: TableReader
    /// Headings of columns that the spreadsheet does not show. Their cells are not in the rows.
    var hiddenColumns: [String] = []
    private var hasNamedColumns = false
    /// Row of a text with too few cells. The next row shows whether only empty ones are missing.
    private var held: SheetRow?
    /// True after a broken row, until a whole one follows.
    private var isBroken = false

    package init(reader: TableReader, _ tables: DocumentReader.Tables, language: Language) {
        self.reader = reader
        catalogue = tables.catalogue
        dayOrders = tables.dayOrders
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
        if !isBroken { row.cells += Array(repeating: "", count: missing) }
        try take(row, to: &batch)
    }

    private mutating func take(_ row: SheetRow, to batch: inout DocumentBatch) throws(FileProblem) {
        guard row.isText else {
            let problem = FileProblem(TextDecoder.Fault(line: row.line, reason: .notUnicode))
            return reject(row.line, "J007", problem, .texts(row.cells), &batch)
        }
        if !hasNamedColumns {
            hasNamedColumns = true
            for heading in hiddenColumns { batch.remarks.note(.hiddenColumn(heading), line: row.line) }
            for heading in reader.ownColumns { batch.remarks.note(.column(heading), line: row.line) }
        }
        switch try reader.read(row) {
        case .nothing: return
        case .leftOut(let reason): batch.remarks.note(.rows(reason), line: row.line)
        case .shifted(let problem): reject(row.line, "CSV-CELLS", problem, .texts(row.cells), &batch)
        case .card(let card):
            do throws(DocumentProblemAnswer) {
                let document = try document(card, &batch)
                batch.chunk.add(document.bytes(), source: card.line)
            } catch {
                let cells = JSONValue.object(card.cells.map { .init($0.path, .string($0.text)) })
                batch.rejects.append(.init(line: card.line, problem: error, document: cells.bytes()))
            }
        }
    }

    private func reject(
        _ line: Int, _ code: String, _ problem: FileProblem, _ cells: JSONValue, _ batch: inout DocumentBatch
    ) {
        let answer = DocumentProblemAnswer(
            code: code, field: "", message: problem.message[language], remedy: problem.remedy[language])
        batch.rejects.append(.init(line: line, problem: answer, document: cells.bytes()))
    }

    private func document(
        _ card: TableReader.Card, _ batch: inout DocumentBatch
    ) throws(DocumentProblemAnswer) -> JSONValue {
        let kind = catalogue.newest.kind(card.kind)
        var members: [JSONValue.Member] = []
        if !card.cells.contains(where: { $0.path == "form_code" }) {
            members.append(.init("form_code", .string(card.kind)))
        }
        var elements = SetElements()
        for (path, text) in card.cells.flatMap({ articles(in: $0, of: kind) }) {
            let set = kind?.fields.first { $0.isSet && path.hasPrefix($0.path + ".") }
            let member = set.map { String(path.dropFirst($0.path.utf8.count + 1)) } ?? ""
            let field: Field? = if let set { set.member(member) } else { kind?.field(path: path) }
            if let name = nameOfNumber(text, field) {
                batch.remarks.note(.number(text, name), line: card.line)
            }
            if field?.type == .day || field?.type == .time { batch.days.note(text, at: path, line: card.line) }
            let settled = dayOrders[path].map { Spelling.settled(text, by: $0) } ?? text
            let value = try value(settled, path, field)
            if let set { try elements.add(member, of: set, value) } else { members.append(.init(path, value)) }
        }
        members += elements.members
        do {
            return try Nesting.document(.object(members))
        } catch {
            throw DocumentProblemAnswer(
                code: "CSV-FIELDS", field: error.field, message: error.detail.text, remedy: error.remedy.text)
        }
    }

    /// Returns a cell for each article in a cell with several, such as `188 ч.2; 190`. Any other cell stays whole.
    private func articles(
        in cell: (path: String, text: String), of kind: CardKind?
    ) -> [(path: String, text: String)] {
        guard let set = kind?.field(path: cell.path), set.type == .group, !cell.text.hasPrefix("["),
            !cell.text.hasPrefix("{"), let article = set.members.first(where: { $0.requirement == .required }),
            let list = article.codeList.flatMap(catalogue.newest.codeList), !list.numberPrefix.isEmpty
        else { return [cell] }
        let parts = cell.text.split { $0 == ";" || $0.isNewline }.flatMap { part -> [Substring] in
            let pieces = part.split { $0 == "," }
            // `ст. 188, ч. 2` is one article, and many titles have commas.
            let isOne =
                pieces.count > 1 && !pieces.allSatisfy { code(reading: String($0), in: list) != nil }
                && (WrittenArticle(String(part), prefix: list.numberPrefix) != nil
                    || code(reading: String(part), in: list) != nil)
            return isOne ? [part] : pieces
        }
        let texts = parts.map { Blanks.trimmed(String($0)) }.filter { !$0.isEmpty }
        return texts.enumerated().map { place, text in
            (path: "\(cell.path).\(place + 1).\(article.path)", text: text)
        }
    }

    private func code(reading text: String, in list: CodeList) -> String? {
        let (text, day) = (Blanks.trimmed(text), catalogue.newest.from)
        return list.citation(reading: text, on: day)?.code ?? list.code(reading: text, on: day)
    }

    /// Returns the name of the code that a cell gives by its number or by some words. A mistyped number can be a code,
    /// too.
    private func nameOfNumber(_ text: String, _ field: Field?) -> Labels? {
        guard let list = field?.codeList.flatMap(catalogue.newest.codeList), !list.numberPrefix.isEmpty,
            list.code(text) == nil
        else { return nil }
        let labels = code(reading: text, in: list).flatMap(list.code)?.labels
        return labels.flatMap { labels in
            Language.allCases.contains { LookAlikes.readSame(labels[$0], text) } ? nil : labels
        }
    }

    private static let noJSON = Labels(
        en: "The cell begins with a bracket, as JSON does, but it is not valid JSON.",
        kk: "Ұяшық JSON сияқты жақшамен басталады, бірақ ол жарамды JSON емес.",
        ru: "Ячейка начинается со скобки, как JSON, но это не правильный JSON.")
    private static let withoutBracket = Labels(
        en: "Remove the bracket, and put commas between several values. For JSON in a CSV file, double the quotes.",
        kk: "Жақшаны алып тастап, бірнеше мәнді үтірмен бөліңіз. CSV файлындағы JSON үшін тырнақшаны екі рет жазыңыз.",
        ru: "Уберите скобку, а несколько значений разделите запятыми. Для JSON в файле CSV удвойте кавычки.")

    private func value(_ text: String, _ path: String, _ field: Field?) throws(DocumentProblemAnswer) -> JSONValue {
        // Only sets and groups can be JSON. A single value can begin with a bracket, such as `[illegible] knife`.
        guard field?.isSet ?? true, text.hasPrefix("{") || text.hasPrefix("[") else {
            guard let field, field.isSet else { return JSONValue(cell: text, of: field) }
            guard field.codeList != nil else { return .array([JSONValue(cell: text, of: field)]) }
            // Codes contain no separators, so one cell can have several codes.
            let codes = text.split { ",;".contains($0) || $0.isNewline }
            return .array(codes.map { JSONValue(cell: Blanks.trimmed(String($0)), of: field) })
        }
        do throws(ContractError) {
            return try JSONReader.read(Array(text.utf8))
        } catch {
            throw DocumentProblemAnswer(
                code: "CSV-JSON", field: path, message: Self.noJSON[language], remedy: Self.withoutBracket[language])
        }
    }
}

/// Elements of sets with one column for each member: `articles.code` for the first element, `articles.2.code` for the
/// second.
private struct SetElements {
    private var found: [(set: String, place: Int, members: [JSONValue.Member])] = []

    mutating func add(_ path: String, of set: Field, _ value: JSONValue) throws(DocumentProblemAnswer) {
        let parts = path.split(separator: ".", maxSplits: 1).map(String.init)
        let number = parts.count == 2 ? Int(parts[0]) : nil
        let place = number ?? 1
        guard place > 0 else {
            throw DocumentProblemAnswer(
                code: "CSV-FIELDS", field: set.path + "." + path, message: "\(set.path) are numbered from 1.",
                remedy: "Rename the column to \(set.path).1.\(parts[1]).")
        }
        let member = JSONValue.Member(number == nil ? path : parts[1], value)
        if let at = found.firstIndex(where: { $0.set == set.path && $0.place == place }) {
            found[at].members.append(member)
        } else {
            found.append((set.path, place, [member]))
        }
    }

    var members: [JSONValue.Member] {
        var sets: [String] = []
        for one in found where !sets.contains(one.set) { sets.append(one.set) }
        return sets.map { set in
            let elements = found.filter { $0.set == set }.sorted { $0.place < $1.place }
            return .init(set, .array(elements.map { .object($0.members) }))
        }
    }
}

extension Field {
    /// Returns the member that a path such as `code` or `2.code` names.
    fileprivate func member(_ path: String) -> Field? {
        let name = path.split(separator: ".").last.map(String.init)
        return members.first { $0.path == name }
    }
}

extension DocumentProblemAnswer: Error {}
