package import Law
import Sheets

/// Parser that turns the bytes of a file or stream into documents. It recognises the format: one JSON document a line,
/// JSON over several lines, a JSON array, or the rows of a table.
package struct DocumentReader: Sendable {
    /// Settings for tables.
    package struct Tables: Sendable {
        package var catalogue: Catalogue
        /// Card kind of every row; nil if each row names its own.
        package var kind: String?
        /// True if the user declared that the file is a table. The format is then not detected.
        package var areCertain: Bool
        /// Findings of a first reading of the file.
        package var findings = FileCheck.Findings()
        /// True for a stream. Its sender may wait for an answer, so a card does not wait for the next row.
        package var isStream = false

        package init(catalogue: Catalogue, kind: String?, areCertain: Bool) {
            self.catalogue = catalogue
            self.kind = kind
            self.areCertain = areCertain
        }
    }

    enum Form {
        case lines(areRejects: Bool)
        case json
        case table
    }

    /// Number of bytes at the start of a file in which the header of a table must be.
    private static let headBytes = 64 * 1024

    private let tables: Tables?
    private let language: Language
    private var decoder = TextDecoder(passingBadBytes: true)
    /// Bytes read so far while the format is not known; nil afterwards.
    private var head: [UInt8]? = []
    private var lines: LineCutter?
    private var json: JSONCutter?
    private var table: (rows: DelimitedReader, documents: TableDocuments)?

    /// - Parameter tables: nil if the input cannot be a table.
    package init(tables: Tables?, language: Language) {
        self.tables = tables
        self.language = language
    }

    package mutating func add(_ piece: [UInt8]) throws(FileProblem) -> DocumentBatch {
        try take(try decoded { decoder throws(TextDecoder.Fault) in try decoder.add(piece) }, isLast: false)
    }

    /// Ends the input and returns its last documents.
    package mutating func finish() throws(FileProblem) -> DocumentBatch {
        var batch = try take(try decoded { decoder throws(TextDecoder.Fault) in try decoder.finish() }, isLast: true)
        lines?.finish(&batch)
        try json?.finish()
        let last = try table?.rows.finish()
        if let last { try table?.documents.add(last, to: &batch) }
        try table?.documents.finish(isCut: last != nil, to: &batch)
        return batch
    }

    private mutating func decoded(
        _ read: (inout TextDecoder) throws(TextDecoder.Fault) -> [UInt8]
    ) throws(FileProblem) -> [UInt8] {
        do throws(TextDecoder.Fault) { return try read(&decoder) } catch { throw FileProblem(error) }
    }

    private mutating func take(_ text: [UInt8], isLast: Bool) throws(FileProblem) -> DocumentBatch {
        var text = text
        if let held = head {
            text = held + text
            guard try begin(text, isLast: isLast) else {
                head = text
                return DocumentBatch()
            }
            head = nil
        }
        var batch = DocumentBatch()
        lines?.add(text, to: &batch)
        try json?.add(text, to: &batch)
        for row in try table?.rows.add(text[...]) ?? [] { try table?.documents.add(row, to: &batch) }
        if tables?.isStream == true { table?.documents.release(to: &batch) }
        return batch
    }

    /// Detects the format and creates its parser. Returns false if this needs more of the text.
    private mutating func begin(_ text: [UInt8], isLast: Bool) throws(FileProblem) -> Bool {
        let isCertain = tables?.areCertain ?? false
        guard let form = isCertain ? Form.table : Form(of: text, mayBeTable: tables != nil, isLast: isLast) else {
            return false
        }
        switch form {
        case .lines(let areRejects): lines = LineCutter(areRejects: areRejects, language: language)
        case .json: json = JSONCutter(language: language)
        case .table:
            // The header can be anywhere in the first 64 KiB. A stream that is declared as a table may send one row at
            // a time, so the search starts with the rows that have arrived.
            let isWhole = isLast || text.count >= Self.headBytes
            guard let tables, isWhole || tables.areCertain else { return false }
            let rows = isLast ? text.count : text.lastIndex { $0 == 0x0A || $0 == 0x0D }.map { $0 + 1 } ?? 0
            let known = Headings(catalogue: tables.catalogue, kind: tables.kind)
            guard let (separator, head) = try Separator.find(in: Array(text[..<rows]), known) else {
                guard isWhole else { return false }
                guard text.allSatisfy({ $0 <= 0x20 }) else {
                    // In another encoding, all headings of a Russian table are lost.
                    _ = try decoded { _ throws(TextDecoder.Fault) in try TextDecoder.text(of: Array(text[..<rows])) }
                    throw .noHeader(kind: tables.kind, in: Separator.firstRows(of: Array(text[..<rows])))
                }
                // A blank table has no documents. It needs no parser.
                guard isLast else { throw .noCards }
                return true
            }
            let reader = TableReader(head: head, kind: tables.kind, leavesOutEmptyCells: false)
            var documents = TableDocuments(reader: reader, tables, language: language)
            documents.head = (head.line, tables.kind)
            table = (DelimitedReader(separator: separator), documents)
        }
        return true
    }
}

extension DocumentReader.Form {
    /// Detects the format by the beginning of a text. Returns nil if more of the text is needed.
    init?(of text: [UInt8], mayBeTable: Bool, isLast: Bool) {
        func next(_ start: Int) -> Int? { text[start...].firstIndex { $0 > 0x20 } }
        guard let first = next(0) else {
            guard isLast else { return nil }
            self = .lines(areRejects: false)
            return
        }
        let other: Self = mayBeTable ? .table : .lines(areRejects: false)
        switch text[first] {
        case UInt8(ascii: "["):
            guard let second = next(first + 1) else {
                guard isLast else { return nil }
                self = .json
                return
            }
            self = text[second] == UInt8(ascii: "{") || text[second] == UInt8(ascii: "]") ? .json : other
        case UInt8(ascii: "{"):
            let end = text[first...].firstIndex(of: 0x0A) ?? text.count
            guard end < text.count || isLast || text.count > LineCutter.lineBytesMost else { return nil }
            let line = text[first..<end]
            // Old Mac programs end lines with only a carriage return.
            if let other = line.firstIndex(of: 0x0D), other < end - 1, Self.isWhole(text[first..<other]) {
                self = .json
                return
            }
            if Self.isWhole(line) {
                self = .lines(areRejects: Self.isReject(line))
                return
            }
            let following = end < text.count ? next(end) : nil
            guard following != nil || isLast || text.count > LineCutter.lineBytesMost else { return nil }
            // After the first line of an indented card come its members. After a broken one-line card comes the next
            // card.
            let isIndented = following.map { text[$0] != UInt8(ascii: "{") } ?? false
            self = isIndented ? .json : .lines(areRejects: false)
        default:
            // If a later line begins a card, only the first line is broken.
            let hasCards = text.indices.contains { text[$0] == 0x0A && text[($0 + 1)...].first == UInt8(ascii: "{") }
            self = hasCards ? .lines(areRejects: false) : other
        }
    }

    /// True if a line closes every bracket that it opens.
    private static func isWhole(_ line: ArraySlice<UInt8>) -> Bool {
        var depth = 0
        var isText = false
        var isEscaped = false
        for byte in line {
            if isEscaped {
                isEscaped = false
            } else if byte == UInt8(ascii: "\"") {
                isText.toggle()
            } else if isText {
                isEscaped = byte == UInt8(ascii: "\\")
            } else if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "[") {
                depth += 1
            } else if byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]") {
                depth -= 1
            }
        }
        return depth == 0 && !isText
    }

    private static func isReject(_ line: ArraySlice<UInt8>) -> Bool {
        guard line.count <= LineCutter.lineBytesMost, case .object(let members)? = try? JSONReader.read(Array(line))
        else { return false }
        let names = members.map(\.name)
        return ["line", "code", "remedy", "document"].allSatisfy(names.contains)
    }
}
