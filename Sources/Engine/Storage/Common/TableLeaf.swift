/// Parser of a leaf page of a SQLite table (https://sqlite.org/fileformat.html, "B-tree Pages"). It reads the rows of
/// tables that have an `INTEGER PRIMARY KEY` and one `BLOB`, and skips all others.
struct TableLeaf {
    private static let kind: UInt8 = 13
    private static let headerBytes = 8

    /// Content of the page without its reserved bytes.
    let page: [UInt8]
    /// Returns another page in the same form; nil if it is damaged.
    let overflow: (UInt32) -> [UInt8]?

    /// Rows whose pages are all intact. Empty for a page of another kind.
    var rows: [(key: Int64, blob: [UInt8])] {
        guard page.first == Self.kind else { return [] }
        let count = min(Int(bigEndianNumber(page[3..<5])), (page.count - Self.headerBytes) / 2)
        return (0..<count).compactMap { cell in
            let pointer = Self.headerBytes + 2 * cell
            return row(in: page.dropFirst(Int(bigEndianNumber(page[pointer..<pointer + 2]))))
        }
    }

    private func row(in cell: ArraySlice<UInt8>) -> (key: Int64, blob: [UInt8])? {
        var rest = cell
        guard let length = Self.varint(&rest), length < 1 << 30, let key = Self.varint(&rest),
            let payload = payload(of: Int(length), from: rest)
        else { return nil }
        // The record's header has its own length, NULL in place of the key, and the type of a blob with its length.
        var record = payload[...]
        guard let header = Self.varint(&record), Self.varint(&record) == 0, let type = Self.varint(&record),
            header == UInt64(record.startIndex), type == UInt64(12 + 2 * record.count)
        else { return nil }
        return (Int64(bitPattern: key), Array(record))
    }

    private func payload(of length: Int, from cell: ArraySlice<UInt8>) -> [UInt8]? {
        let (most, least) = (page.count - 35, (page.count - 12) * 32 / 255 - 23)
        if length <= most { return cell.count >= length ? Array(cell.prefix(length)) : nil }
        let fitting = least + (length - least) % (page.count - 4)
        let local = fitting <= most ? fitting : least
        guard cell.count >= local + 4 else { return nil }
        var payload = Array(cell.prefix(local))
        var next = bigEndianNumber(cell.dropFirst(local).prefix(4))
        while payload.count < length {
            guard let part = overflow(next) else { return nil }
            payload += part.dropFirst(4).prefix(length - payload.count)
            next = bigEndianNumber(part.prefix(4))
        }
        return payload
    }

    private static func varint(_ bytes: inout ArraySlice<UInt8>) -> UInt64? {
        var value: UInt64 = 0
        for _ in 0..<8 {
            guard let byte = bytes.popFirst() else { return nil }
            value = value << 7 | UInt64(byte & 0x7F)
            if byte < 0x80 { return value }
        }
        return bytes.popFirst().map { value << 8 | UInt64($0) }
    }
}

/// Reads a number of up to four bytes, as SQLite's files store it.
func bigEndianNumber(_ bytes: ArraySlice<UInt8>) -> UInt32 { bytes.reduce(0) { $0 << 8 | UInt32($1) } }
