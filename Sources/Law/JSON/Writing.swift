/// Writes strings in JSON, for documents and for the API, always with the same bytes for the same text.
package enum JSONWriting {
    /// Appends a string in quotes. Escapes only quotes, backslashes and control characters.
    package static func append(_ text: String, to bytes: inout [UInt8]) {
        var text = text
        text.withUTF8 { append($0, to: &bytes) }
    }

    private static let digits = Array("0123456789abcdef".utf8)

    package static func append(_ text: UnsafeBufferPointer<UInt8>, to bytes: inout [UInt8]) {
        bytes.append(UInt8(ascii: "\""))
        // Most texts need no escape and are appended in one piece.
        var start = 0
        for (place, byte) in text.enumerated()
        where byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") {
            bytes.append(contentsOf: UnsafeBufferPointer(rebasing: text[start..<place]))
            start = place + 1
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "\\"):
                bytes.append(UInt8(ascii: "\\"))
                bytes.append(byte)
            case 0x0A: bytes.append(contentsOf: [UInt8(ascii: "\\"), UInt8(ascii: "n")])
            case 0x0D: bytes.append(contentsOf: [UInt8(ascii: "\\"), UInt8(ascii: "r")])
            case 0x09: bytes.append(contentsOf: [UInt8(ascii: "\\"), UInt8(ascii: "t")])
            default:
                bytes.append(contentsOf: "\\u00".utf8)
                bytes.append(digits[Int(byte >> 4)])
                bytes.append(digits[Int(byte & 15)])
            }
        }
        bytes.append(contentsOf: UnsafeBufferPointer(rebasing: text[start...]))
        bytes.append(UInt8(ascii: "\""))
    }

    /// Returns a string as JSON, with its quotes.
    package static func quoted(_ text: String) -> String {
        var bytes: [UInt8] = []
        append(text, to: &bytes)
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension Tape {
    /// Appends a scanned value in canonical form: members sorted by the bytes of their names, no white space, fewest
    /// escapes, numbers as written.
    ///
    /// - Parameter omitted: name of a member of the outermost object that is left out.
    package func appendCanonical(
        _ index: Int, in bytes: UnsafeBufferPointer<UInt8>, omitting omitted: StaticString? = nil,
        to canonical: inout [UInt8]
    ) {
        let node = nodes[index]
        switch node.kind {
        case .string:
            if node.hasEscapes {
                Self.decoded(node, in: bytes).withUnsafeBufferPointer { JSONWriting.append($0, to: &canonical) }
            } else {
                // The text was scanned without escapes, so it needs none.
                canonical.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[Int(node.start) - 1...Int(node.end)]))
            }
        case .number, .true, .false, .null: canonical.append(contentsOf: Self.slice(node, in: bytes))
        case .array:
            canonical.append(UInt8(ascii: "["))
            var at = index + 1
            for element in 0..<Int(node.count) {
                if element > 0 { canonical.append(UInt8(ascii: ",")) }
                appendCanonical(at, in: bytes, to: &canonical)
                at = Int(nodes[at].next)
            }
            canonical.append(UInt8(ascii: "]"))
        case .object: appendObject(index, in: bytes, omitting: omitted, to: &canonical)
        }
    }

    private func appendObject(
        _ index: Int, in bytes: UnsafeBufferPointer<UInt8>, omitting omitted: StaticString?,
        to canonical: inout [UInt8]
    ) {
        var names: [Int] = []
        names.reserveCapacity(Int(nodes[index].count))
        var at = index + 1
        for _ in 0..<Int(nodes[index].count) {
            names.append(at)
            at = Int(nodes[at + 1].next)
        }
        names.sort { precedes(nodes[$0], nodes[$1], in: bytes) }
        canonical.append(UInt8(ascii: "{"))
        var isFirst = true
        for name in names {
            if let omitted, isNamed(nodes[name], omitted, in: bytes) { continue }
            if !isFirst { canonical.append(UInt8(ascii: ",")) }
            isFirst = false
            appendCanonical(name, in: bytes, to: &canonical)
            canonical.append(UInt8(ascii: ":"))
            appendCanonical(name + 1, in: bytes, to: &canonical)
        }
        canonical.append(UInt8(ascii: "}"))
    }

    private func precedes(_ left: Node, _ right: Node, in bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        if left.hasEscapes || right.hasEscapes {
            return Self.decoded(left, in: bytes).lexicographicallyPrecedes(Self.decoded(right, in: bytes))
        }
        let count = min(left.end - left.start, right.end - right.start)
        for offset in 0..<count {
            let (a, b) = (bytes[Int(left.start + offset)], bytes[Int(right.start + offset)])
            if a != b { return a < b }
        }
        return left.end - left.start < right.end - right.start
    }

    func isNamed(_ node: Node, _ name: StaticString, in bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        if node.hasEscapes { return Self.decoded(node, in: bytes).elementsEqual(name.asBuffer) }
        let raw = Self.slice(node, in: bytes)
        guard raw.count == name.utf8CodeUnitCount else { return false }
        for offset in 0..<raw.count where raw[offset] != name.utf8Start[offset] { return false }
        return true
    }
}
