package import Contract

/// Position in a list: the sort key of a row. Unlike an offset, it stays valid when rows are added or removed.
package struct ListCursor: Hashable, Sendable {
    package var numbers: [Int64]
    package var texts: [String]

    package init(_ numbers: [Int64] = [], texts: [String] = []) {
        self.numbers = numbers
        self.texts = texts
    }

    /// Hexadecimal parts with dots between them, which need no quoting in an address or a shell.
    package var text: String {
        let words = texts.map { $0.utf8.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined() }
        return (numbers.map { String(UInt64(bitPattern: $0), radix: 16) } + words).joined(separator: ".")
    }

    /// Returns nil unless the text is a cursor with this many numbers and texts.
    init?(_ text: String, numbers count: Int, texts textCount: Int) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        numbers = parts.prefix(count).compactMap { UInt64($0, radix: 16).map(Int64.init(bitPattern:)) }
        texts = parts.dropFirst(count).map { part in
            let digits = part.compactMap(\.hexDigitValue)
            let bytes = stride(from: 1, to: digits.count, by: 2).map { UInt8(digits[$0 - 1] * 16 + digits[$0]) }
            return String(decoding: bytes, as: UTF8.self)
        }
        guard numbers.count == count, texts.count == textCount, self.text == text else { return nil }
    }

    /// Fills a page with visible rows. Hidden rows affect neither its length nor its cursor, which would reveal them.
    ///
    /// - Parameter read: returns up to the given number of rows after a cursor, in the order of `key`.
    package static func page<Row>(
        after start: ListCursor?, limit: Int, key: (Row) -> ListCursor,
        read: (ListCursor?, Int) throws(NodeError) -> [Row], isVisible: (Row) throws(NodeError) -> Bool
    ) throws(NodeError) -> (rows: [Row], next: ListCursor?) {
        var rows: [Row] = []
        var position = start
        repeat {
            let part = try read(position, limit + 1)
            for row in part where try isVisible(row) {
                guard rows.count < limit else { return (rows, rows.last.map(key)) }
                rows.append(row)
            }
            position = part.count > limit ? part.last.map(key) : nil
        } while position != nil
        return (rows, nil)
    }
}

extension ServiceCall {
    /// Reads `after` as a cursor with this many parts. Returns nil for the first page.
    package func cursor(numbers: Int = 0, texts: Int = 0) throws(NodeError) -> ListCursor? {
        guard let text = query["after"] else { return nil }
        guard let cursor = ListCursor(text, numbers: numbers, texts: texts) else { throw .wrongCursor(text) }
        return cursor
    }
}

extension Answer {
    package static func page(_ rows: [some ContractValue], next: ListCursor?) -> Answer {
        .value(ListPage(.values(rows), next: next?.text))
    }
}

extension NodeError {
    /// A work queue has no sort key. Its cursor names the next row, which another officer can have completed.
    package static let staleCursor = NodeError(
        .invalid, "The list has changed since the previous page. Nothing was shown.",
        remedy: "Start again from the first page.", field: "after")
}
