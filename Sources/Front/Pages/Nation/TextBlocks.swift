package import Contract

/// Paragraphs and tables of a page as plain text. Commands print them, so they cannot show less than the page.
///
/// `HTML` escapes all values, so each angle bracket belongs to a tag of this module.
struct TextBlocks {
    private(set) var blocks: [ApprovalAnswer.Block] = []
    private var line = ""
    /// Finished lines of the open table cell; nil outside a cell.
    private var cell: [String]?
    private var row: [String] = []
    private var rows: [[String]] = []
    private var isInButton = false

    private static let inlineTags: Set = ["a", "abbr", "b", "code", "em", "i", "small", "span", "strong", "time"]
    private static let entities = ["amp": "&", "lt": "<", "gt": ">", "quot": "\"", "#39": "'", "nbsp": " "]

    init(_ html: HTML) {
        // Bytes are compared, because a combining mark in a value forms one character with the bracket before it.
        for piece in html.text.utf8.split(separator: UInt8(ascii: "<")) {
            let (tag, text) = Self.split(piece, after: ">")
            read(tag: String(tag.prefix { !$0.isWhitespace }))
            if !isInButton { line += Self.unescaped(text) }
        }
        endLine()
    }

    private mutating func read(tag: String) {
        switch tag {
        case "button", "/button": isInButton = tag == "button"
        case "/dt": line += ": "
        case "dd": break
        case "td", "th": cell = []
        case "/td", "/th":
            endLine()
            row.append((cell ?? []).joined(separator: "\n"))
            cell = nil
        case "/tr":
            rows.append(row)
            row = []
        case "/table":
            blocks.append(.init(rows: rows))
            rows = []
        default: if !Self.inlineTags.contains(String(tag.trimmingPrefix("/"))) { endLine() }
        }
    }

    /// Collapses white space as a browser does, so that a value cannot imitate another line of the description.
    private mutating func endLine() {
        let words = line.unicodeScalars.split { $0.properties.isWhitespace }
        let text = words.map { String($0) }.joined(separator: " ")
        line = ""
        guard !text.isEmpty else { return }
        if cell == nil { blocks.append(.init(text: text)) } else { cell?.append(text) }
    }

    private static func unescaped(_ text: String) -> String {
        let pieces = text.utf8.split(separator: UInt8(ascii: "&"), omittingEmptySubsequences: false)
        return pieces.enumerated().map { index, piece in
            guard index > 0 else { return String(decoding: piece, as: UTF8.self) }
            let (name, rest) = split(piece, after: ";")
            return entities[name].map { $0 + rest } ?? "&" + String(decoding: piece, as: UTF8.self)
        }.joined()
    }

    /// Returns the texts on both sides of the first mark. Without the mark, the first text is empty.
    private static func split(_ bytes: Substring.UTF8View, after mark: Unicode.Scalar) -> (String, String) {
        guard let end = bytes.firstIndex(of: UInt8(ascii: mark)) else {
            return ("", String(decoding: bytes, as: UTF8.self))
        }
        return (
            String(decoding: bytes[..<end], as: UTF8.self), String(decoding: bytes[end...].dropFirst(), as: UTF8.self)
        )
    }
}

extension ApprovalAnswer {
    /// Returns the request with the content of its page, or with the reason why the page cannot show it.
    package func described(for visit: Visit) async -> ApprovalAnswer {
        guard isWaiting, request != .null else { return self }
        var answer = self
        do throws(ProblemAnswer) {
            answer.description = TextBlocks(try await RequestView(approval: self, visit: visit).html()).blocks
        } catch {
            let problem = AuditedReadProblem(error, visit)
            let details: [HTML] = problem.details.map { " \(visit.language.sentence($0))" }
            answer.descriptionProblem = TextBlocks("\(problem.text)\(details)").blocks.map(\.text).joined(
                separator: " ")
        }
        return answer
    }
}
