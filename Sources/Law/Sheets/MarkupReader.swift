import Law

/// Reads the XML that spreadsheets write: tags, attributes and text, in their order. Knows only the entities of XML
/// itself. A file that declares others is refused, so no entity can expand to a huge text.
struct MarkupReader {
    enum Event {
        /// A tag was opened. `isNamed(_:)` and `attribute(_:)` describe it.
        case open
        case close
        /// Text was read. `appendText(to:)` gives it.
        case text
    }

    /// Limit for one tag or text. A cell has at most 32,767 characters.
    static let textByteLimit = 4 << 20

    /// The part, until its last piece is read.
    private var source: PartReader?
    private var decoder = TextDecoder()
    /// The bytes from the last event on, as far as they are unpacked.
    private var bytes: [UInt8] = []
    private var at = 0
    /// Name of the last tag, without its namespace prefix.
    private var name: Range<Int> = 0..<0
    private var attributes: [(name: Range<Int>, value: Range<Int>)] = []
    private var text: (range: Range<Int>, isLiteral: Bool) = (0..<0, false)
    private var closesItself = false
    /// Number of open tags.
    private var depth = 0

    /// Opens a part in UTF-8 or UTF-16. Returns nil if the file has no part of this name.
    init?(_ name: String, in file: ZipFile, _ budget: inout MemoryBudget) throws(FileProblem) {
        guard let part = try file.reader(of: name) else { return nil }
        try budget.unpack(part.size)
        source = part
    }

    /// Returns true if the last tag has this name, with any namespace prefix.
    @inline(__always)
    func isNamed(_ name: StaticString) -> Bool { isSame(self.name, name) }

    /// Returns the next event, or nil at the end.
    mutating func next() throws(FileProblem) -> Event? {
        if closesItself {
            closesItself = false
            return .close
        }
        repeat {
            if let event = try scan() { return event }
        } while try unpackMore()
        guard depth == 0, bytes[at...].allSatisfy({ $0 <= 0x20 }) else { throw .cutWorkbook }
        return nil
    }

    /// Returns an attribute of the last opened tag, or nil if the tag has no such attribute.
    func attribute(_ name: StaticString) throws(FileProblem) -> String? {
        for attribute in attributes where isSame(attribute.name, name) {
            let raw = bytes[attribute.value]
            guard raw.contains(UInt8(ascii: "&")) else { return String(decoding: raw, as: UTF8.self) }
            return String(decoding: try Self.unescaped(raw), as: UTF8.self)
        }
        return nil
    }

    /// Returns a Boolean attribute, or nil if the tag has no such attribute.
    func flag(_ name: StaticString) throws(FileProblem) -> Bool? {
        try attribute(name).map { $0 == "1" || $0.lowercased() == "true" }
    }

    /// Appends the last text to the text of a cell.
    func appendText(to whole: inout [UInt8]) throws(FileProblem) {
        let raw = bytes[text.range]
        if text.isLiteral || !raw.contains(UInt8(ascii: "&")) { whole += raw } else { whole += try Self.unescaped(raw) }
        guard whole.count <= Self.textByteLimit else { throw .cutWorkbook }
    }

    /// Returns false at the end of the part.
    private mutating func unpackMore() throws(FileProblem) -> Bool {
        guard let part = source else { return false }
        bytes.removeFirst(at)
        at = 0
        guard bytes.count <= Self.textByteLimit else { throw .cutWorkbook }
        let piece = try part.next()
        do throws(TextDecoder.Fault) {
            if let piece { bytes += try decoder.add(piece) } else { bytes += try decoder.finish() }
        } catch {
            throw .cutWorkbook
        }
        if piece == nil { source = nil }
        return true
    }

    /// Returns nil if the unpacked bytes end before the next event does.
    private mutating func scan() throws(FileProblem) -> Event? {
        while at + 1 < bytes.count {
            guard bytes[at] == UInt8(ascii: "<") else {
                guard let end = find(UInt8(ascii: "<"), from: at) else { return nil }
                (text, at) = ((at..<end, false), end)
                return .text
            }
            if bytes[at + 1] == UInt8(ascii: "?") {
                guard let end = find("?>") else { return nil }
                at = end + 2
            } else if bytes[at + 1] != UInt8(ascii: "!") {
                return try scanTag()
            } else if at + 9 > bytes.count {
                return nil
            } else if isSame(at..<(at + 4), "<!--") {
                guard let end = find("-->") else { return nil }
                at = end + 3
            } else {
                // Any other `<!` begins a document type, which is refused.
                guard isSame(at..<(at + 9), "<![CDATA[") else { throw .cutWorkbook }
                guard let end = find("]]>") else { return nil }
                (text, at) = (((at + 9)..<end, true), end + 3)
                return .text
            }
        }
        return nil
    }

    private mutating func scanTag() throws(FileProblem) -> Event? {
        let isClosing = bytes[at + 1] == UInt8(ascii: "/")
        name = localName(from: at + (isClosing ? 2 : 1))
        attributes.removeAll(keepingCapacity: true)
        var place = name.upperBound
        var key = 0..<0
        while place < bytes.count {
            switch bytes[place] {
            case UInt8(ascii: ">"):
                guard !name.isEmpty else { throw .cutWorkbook }
                closesItself = !isClosing && bytes[place - 1] == UInt8(ascii: "/")
                if !closesItself { depth += isClosing ? -1 : 1 }
                at = place + 1
                return isClosing ? .close : .open
            case 0x22, 0x27:
                guard let end = find(bytes[place], from: place + 1) else { return nil }
                attributes.append((key, (place + 1)..<end))
                place = end + 1
            case 0...0x20, UInt8(ascii: "/"), UInt8(ascii: "="): place += 1
            default:
                key = localName(from: place)
                place = key.upperBound
            }
        }
        return nil
    }

    /// Returns the name that begins at a position, without its namespace prefix.
    @inline(__always)
    private func localName(from first: Int) -> Range<Int> {
        var (start, end) = (first, first)
        while end < bytes.count {
            switch bytes[end] {
            case 0...0x20, UInt8(ascii: "/"), UInt8(ascii: "="), UInt8(ascii: ">"): return start..<end
            case UInt8(ascii: ":"): start = end + 1
            default: break
            }
            end += 1
        }
        return start..<end
    }

    @inline(__always)
    private func find(_ byte: UInt8, from start: Int) -> Int? {
        var place = start
        while place < bytes.count {
            if bytes[place] == byte { return place }
            place += 1
        }
        return nil
    }

    private func find(_ mark: StaticString) -> Int? {
        let length = mark.utf8CodeUnitCount
        return stride(from: at + 2, through: bytes.count - length, by: 1).first { isSame($0..<($0 + length), mark) }
    }

    @inline(__always)
    private func isSame(_ range: Range<Int>, _ text: StaticString) -> Bool {
        guard range.count == text.utf8CodeUnitCount else { return false }
        for offset in 0..<range.count where bytes[range.lowerBound + offset] != text.utf8Start[offset] { return false }
        return true
    }

    /// Returns the text with `&amp;`, `&#1178;` and other entities decoded.
    private static func unescaped(_ raw: ArraySlice<UInt8>) throws(FileProblem) -> [UInt8] {
        var text: [UInt8] = []
        var at = raw.startIndex
        while at < raw.endIndex {
            guard raw[at] == UInt8(ascii: "&") else {
                text.append(raw[at])
                at += 1
                continue
            }
            guard let end = raw[at...].prefix(12).firstIndex(of: UInt8(ascii: ";")),
                let scalar = entity(String(decoding: raw[(at + 1)..<end], as: UTF8.self)),
                let code = UTF8.encode(scalar)
            else { throw .cutWorkbook }
            text.append(contentsOf: code)
            at = end + 1
        }
        return text
    }

    private static func entity(_ name: String) -> Unicode.Scalar? {
        switch name {
        case "amp": return "&"
        case "lt": return "<"
        case "gt": return ">"
        case "quot": return "\""
        case "apos": return "'"
        default:
            guard name.hasPrefix("#") else { return nil }
            let isHexadecimal = name.hasPrefix("#x")
            return UInt32(name.dropFirst(isHexadecimal ? 2 : 1), radix: isHexadecimal ? 16 : 10)
                .flatMap { Unicode.Scalar($0) }
        }
    }
}
