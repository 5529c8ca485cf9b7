package import Law
import Sheets

/// Workbook to fill in with cards of one kind. The columns that every card needs come first and are shaded, and one
/// row is an example. The reader of tables takes the saved workbook as it is.
package struct CardWorkbook {
    private struct Column {
        var path: String
        var field: Field
        var heading: String
        var example: String
    }

    private let kind: CardKind
    private let edition: Edition
    private let day: Day
    private let headings: CardHeadings
    private let example: JSONValue
    private let settlements: [Int64: String]

    private var language: Language { headings.language }

    /// Returns nil if there is no such card kind.
    ///
    /// - Parameter day: the day on which the offered codes are valid.
    package init?(_ code: String, catalogue: Catalogue, on day: Day, language: Language) {
        edition = catalogue.edition(on: day)
        guard let kind = edition.kind(code) else { return nil }
        self.kind = kind
        self.day = day
        headings = CardHeadings(catalogue: catalogue, kind: code, language: language)
        example = (try? JSONReader.read(Array(kind.example.utf8))) ?? .null
        settlements = edition.settlementNames(in: language)
    }

    package func bytes() -> [UInt8] {
        let columns = columns()
        let id = kind.field(role: .documentID)?.path
        let mark = TableReader.exampleMark + " " + Self.exampleWord[language]
        var writer = WorkbookWriter()
        // Several columns can offer the same long list.
        var lists: [FieldType: [String]] = [:]
        writer.textColumns = columns.map { column in
            let list = column.field.isSet ? nil : lists[column.field.type]
            let offered = list ?? choices(column.field)
            if !column.field.isSet { lists[column.field.type] = offered }
            return offered
        }
        writer.shadedColumns = columns.count { kind.field(path: $0.path)?.requirement == .required }
        writer.add(columns.map { .text($0.heading) })
        writer.add(columns.map { .text($0.path == id ? mark : $0.example) })
        return writer.bytes(sheet: kind.code)
    }

    /// The kind of the card is no column: the name of the sheet says it.
    private func columns() -> [Column] {
        var columns: [Column] = []
        for field in kind.fields where Self.isWritable(field) && field.role != .form {
            let members = field.members.filter(Self.isWritable).map { (field.path + "." + $0.path, $0) }
            for (path, field) in field.type == .group ? members : [(field.path, field)] {
                let example = text(value(at: path), of: field)
                columns.append(
                    Column(path: path, field: field, heading: headings.heading(of: path), example: example))
            }
        }
        func rank(_ column: Column) -> Int {
            kind.field(path: column.path)?.requirement == .required ? 0 : column.example.isEmpty ? 2 : 1
        }
        return (0...2).flatMap { place in columns.filter { rank($0) == place } }
    }

    private static func isWritable(_ field: Field) -> Bool {
        field.requirement != .computed && field.requirement != .assigned
    }

    // MARK: Texts

    private func choices(_ field: Field) -> [String] {
        switch field.type {
        case .code(let name):
            let codes = edition.codeList(name)?.codes.filter { $0.isValid(on: day) } ?? []
            return codes.map { written($0.code, of: field) }
        case .flag: return [true, false].map(word)
        case .settlement: return settlements.values.sorted()
        default: return []
        }
    }

    private func written(_ text: String, of field: Field) -> String {
        guard let list = field.codeList.flatMap(edition.codeList), let code = list.code(text) else { return text }
        return list.written(code, in: language, on: day, isOneOfSeveral: field.isSet)
    }

    private func word(_ flag: Bool) -> String { Labels.word(for: flag)[language] }

    /// Returns the value of the example. Of a set, it is the first element.
    private func value(at path: String) -> JSONValue? {
        var value: JSONValue? = example
        for name in path.split(separator: ".") {
            if case .array(let elements)? = value { value = elements.first }
            value = value?[String(name)]
        }
        return value
    }

    /// Returns a value as people write it.
    private func text(_ value: JSONValue?, of field: Field) -> String {
        switch value {
        case nil, .null?, .object?: return ""
        case .array(let elements)?: return elements.map { text($0, of: field) }.joined(separator: ", ")
        case .bool(let flag)?: return word(flag)
        case .number(let digits)?: return digits
        case .integer(let number)?:
            return field.type == .settlement ? settlements[number] ?? String(number) : String(number)
        case .string(let text)?:
            if field.type == .day { return Day(text: text)?.words ?? text }
            if field.type == .time, text.hasSuffix("+05:00"), let day = Day(text: String(text.prefix(10))) {
                return day.words + " " + String(text.dropFirst(11).prefix(5))
            }
            return written(text, of: field)
        }
    }

    private static let exampleWord = Labels(en: "example", kk: "мысал", ru: "пример")
}

/// Names of a card's fields as headings of a table, in the language of a person.
package struct CardHeadings {
    private let kind: CardKind?
    private let known: Headings
    let language: Language

    package init(catalogue: Catalogue, kind code: String, language: Language) {
        kind = catalogue.findLast { $0.kind(code) }
        known = Headings(catalogue: catalogue, kind: code)
        self.language = language
    }

    /// Returns the label of the field with this path, or the path if the reader would not find the field by its label.
    package func heading(of path: String) -> String {
        guard let kind, let label = kind.fieldLabels(at: path)?[language] else { return path }
        return known.heading(label.prefix(1).uppercased() + label.dropFirst(), of: path, in: kind.code)
    }
}

/// Workbook in which a spreadsheet keeps every text as it is.
package enum TextWorkbook {
    /// - Parameter rows: texts of the cells. The first row has a heading for each column.
    package static func bytes(_ rows: [[String]], sheet: String) -> [UInt8] {
        var writer = WorkbookWriter()
        writer.textColumns = Array(repeating: [], count: rows.first?.count ?? 0)
        for row in rows { writer.add(row.map { .text($0) }) }
        return writer.bytes(sheet: sheet)
    }
}
