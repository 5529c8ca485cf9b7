/// Recognises and removes blanks of every kind. Word processors, web pages and spreadsheets leave invisible blanks
/// around values.
package enum Blanks {
    /// Returns true for spaces, tabs, line ends, no-break spaces, marks of direction, soft hyphens and byte order
    /// marks.
    package static func isBlank(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0...0x20, 0x7F...0xA0, 0xAD, 0x1680, 0x180E, 0x2000...0x200F, 0x2028...0x202F, 0x205F...0x206F, 0x3000,
            0xFEFF:
            true
        default: false
        }
    }

    /// Returns true for blanks without width, which are invisible even inside a word.
    package static func hasNoWidth(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0xAD, 0x180E, 0x200B...0x200F, 0x202A...0x202E, 0x2060...0x206F, 0xFEFF: true
        default: false
        }
    }

    /// Returns the text as it appears to a reader: every blank as an ordinary space, without blanks that have no width.
    package static func seen(_ text: String) -> String {
        String(
            String.UnicodeScalarView(
                text.unicodeScalars.lazy.filter { !hasNoWidth($0) }.map { isBlank($0) ? " " : $0 }))
    }

    package static func trimmed(_ text: String) -> String {
        let scalars = text.unicodeScalars
        guard let first = scalars.firstIndex(where: { !isBlank($0) }),
            let last = scalars.lastIndex(where: { !isBlank($0) })
        else { return "" }
        return String(scalars[first...last])
    }

    /// Returns the text without blanks at its ends. Most texts have none, so only one byte at each end is read.
    ///
    /// - Precondition: valid UTF-8.
    static func trimmed(_ text: UnsafeBufferPointer<UInt8>) -> UnsafeBufferPointer<UInt8> {
        var start = 0
        var end = text.count
        while start < end, let width = blank(at: start, in: text, end: end) { start += width }
        while start < end, let width = blank(before: end, in: text, start: start) { end -= width }
        return UnsafeBufferPointer(rebasing: text[start..<end])
    }

    /// Returns the length of the blank at a position in bytes, or nil if another character is there.
    private static func blank(at start: Int, in text: UnsafeBufferPointer<UInt8>, end: Int) -> Int? {
        let lead = text[start]
        if lead < 0x80 { return lead <= 0x20 || lead == 0x7F ? 1 : nil }
        // Blanks of two bytes begin with C2, those of three with E1, E2, E3 or EF.
        if lead == 0xC2, start + 2 <= end { return isBlank(two(text, start)) ? 2 : nil }
        guard (0xE1...0xE3).contains(lead) || lead == 0xEF, start + 3 <= end else { return nil }
        return isBlank(three(text, start)) ? 3 : nil
    }

    private static func blank(before end: Int, in text: UnsafeBufferPointer<UInt8>, start: Int) -> Int? {
        if text[end - 1] < 0x80 { return blank(at: end - 1, in: text, end: end) }
        if end - 2 >= start, text[end - 2] >= 0xC0 { return blank(at: end - 2, in: text, end: end) }
        return end - 3 >= start && text[end - 3] >= 0xE0 ? blank(at: end - 3, in: text, end: end) : nil
    }

    private static func two(_ text: UnsafeBufferPointer<UInt8>, _ at: Int) -> Unicode.Scalar {
        Unicode.Scalar(UInt32(text[at] & 0x1F) << 6 | UInt32(text[at + 1] & 0x3F)) ?? "x"
    }

    private static func three(_ text: UnsafeBufferPointer<UInt8>, _ at: Int) -> Unicode.Scalar {
        Unicode.Scalar(
            UInt32(text[at] & 0x0F) << 12 | UInt32(text[at + 1] & 0x3F) << 6 | UInt32(text[at + 2] & 0x3F)) ?? "x"
    }
}
