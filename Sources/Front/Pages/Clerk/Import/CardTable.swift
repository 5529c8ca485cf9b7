import Contract
import Law
import Sheets

/// Writer of a table that spreadsheets open with all values unchanged.
///
/// Semicolons separate the cells, because spreadsheets with Kazakh or Russian settings expect them.
struct CardTable {
    private(set) var text = "\u{FEFF}"

    mutating func add(_ cells: [String]) {
        text += cells.map(Self.cell).joined(separator: ";") + "\r\n"
    }

    func reply(name: String) -> PageReply {
        .file(name: name, type: "text/csv; charset=utf-8", Array(text.utf8))
    }

    /// Returns a cell. Spreadsheets would shorten long numbers, turn `12.50` into a day, and run formulas. They show
    /// `="12.50"` as the text that it contains, and the node reads it so, too.
    static func cell(_ text: String) -> String {
        // A sign with a combining mark is another `Character`, but the same sign for a spreadsheet.
        let signs = text.unicodeScalars
        guard let first = signs.first, first.properties.numericType != nil || "=+-@'".unicodeScalars.contains(first),
            !text.utf8.contains(where: { "\"\n\r".utf8.contains($0) }), text.utf16.count <= 250, !isShortNumber(text)
        else { return CSVText.cell(text) }
        return "\"=\"\"\(text)\"\"\""
    }

    /// True for whole numbers that every spreadsheet shows with all their digits.
    private static func isShortNumber(_ text: String) -> Bool {
        text.utf8.count <= 9 && text.utf8.allSatisfy { (0x30...0x39).contains($0) }
            && (text == "0" || text.first != "0")
    }
}

/// Workbook of refused rows. Its first column names error and place. The others hold the values as they were loaded.
struct RefusedTable {
    let rows: [ImportFile.Row]
    /// Card kind of all rows; nil if each row names its own.
    let kind: String?
    let words: ClerkWords

    func reply() -> PageReply {
        let visit = words.visit
        let cards = rows.map { (row: $0, values: values(of: $0)) }
        var columns: [String] = []
        var known: Set<String> = []
        for value in cards.flatMap(\.values) where known.insert(value.name).inserted { columns.append(value.name) }
        let headings = (kind ?? commonKind(of: cards.map(\.values))).map {
            CardHeadings(catalogue: visit.catalogue, kind: $0, language: visit.language)
        }
        func heading(of path: String) -> String { headings?.heading(of: path) ?? path }
        var table = [[visit(Self.error)] + columns.map { heading(of: $0) }]
        for (row, values) in cards {
            let texts = Dictionary(values.map { ($0.name, Self.text($0.value)) }) { first, _ in first }
            // Cells that belong to no column stay together, so that no value gets into a wrong column.
            let cells = values.isEmpty ? [Self.plain(row)] : columns.map { texts[$0] ?? "" }
            let problems = row.problems.map { problem in
                let text = PlainWords(visit).sentences(of: problem)
                return [problem.code, heading(of: problem.field), text].filter { !$0.isEmpty }.joined(separator: " ")
            }
            let place = visit(CommonWords.line) + " " + visit(row.source.words)
            table.append([(problems + [place]).joined(separator: " | ")] + cells)
        }
        let bytes = TextWorkbook.bytes(table, sheet: visit(ImportReport.refused))
        return .workbook(name: "refused.xlsx", bytes)
    }

    /// Returns the card kind that all rows name; nil if they name several.
    private func commonKind(of cards: [[JSONValue.Member]]) -> String? {
        let path = words.visit.catalogue.newest.kinds.first?.field(role: .form)?.path
        let named = Set(cards.joined().filter { $0.name == path }.map { Self.text($0.value) })
        return named.count == 1 ? named.first : nil
    }

    /// Returns a value for each column. The members of a set's elements have columns of their own.
    private func values(of row: ImportFile.Row) -> [JSONValue.Member] {
        guard let json = try? JSONReader.read(row.document) else { return [] }
        return DocumentValues(json).members.flatMap { value -> [JSONValue.Member] in
            guard case .array(let elements) = value.value, !elements.isEmpty else { return [value] }
            var parts: [JSONValue.Member] = []
            for (place, element) in elements.enumerated() {
                guard case .object(let members) = element else { return [value] }
                let set = value.name + (place == 0 ? "." : ".\(place + 1).")
                parts += members.map { JSONValue.Member(set + $0.name, $0.value) }
            }
            return parts
        }
    }

    private static func text(_ value: JSONValue) -> String {
        switch value {
        case .null: return ""
        case .string(let text): return text
        case .array(let elements):
            let texts = elements.compactMap { if case .string(let text) = $0 { text } else { nil } }
            return texts.count == elements.count ? texts.joined(separator: ",") : value.line
        default: return value.line
        }
    }

    private static func plain(_ row: ImportFile.Row) -> String {
        if case .array(let cells)? = try? JSONReader.read(row.document) {
            return cells.map(text).joined(separator: " | ")
        }
        return String(decoding: row.document, as: UTF8.self)
    }

    /// The reader of tables leaves out a column with one of these names.
    static let error = Labels(en: "error", kk: "қате", ru: "ошибка")
}
