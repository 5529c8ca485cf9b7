/// Decodes the bytes of a file to UTF-8, piece by piece. It knows UTF-8 and UTF-16, with and without a byte order mark.
/// It does not replace invalid bytes, but throws a fault with their line.
package struct TextDecoder: Sendable {
    package struct Fault: Error, Hashable, Sendable {
        package enum Reason: Hashable, Sendable {
            /// Neither UTF-8 nor UTF-16, but probably windows-1251.
            case notUnicode
            /// A NUL character. Programs do not write one into a text.
            case nul
        }

        package var line: Int
        package var reason: Reason

        package init(line: Int, reason: Reason) {
            self.line = line
            self.reason = reason
        }
    }

    private enum Encoding {
        case utf8
        case utf16(isBigEndian: Bool)
    }

    private let passesBadBytes: Bool
    private var encoding: Encoding?
    /// The first bytes of an incomplete character, or of a file that is still too short to recognise its encoding.
    private var held: [UInt8] = []
    private var line = 1
    private var followsReturn = false

    /// - Parameter passingBadBytes: true for streams whose lines are checked one by one. Invalid bytes then stay as
    ///   they are, or become the byte FF, which is never valid. So the reader of the line refuses the line.
    package init(passingBadBytes: Bool = false) {
        passesBadBytes = passingBadBytes
    }

    /// Returns the whole text of a file, without its byte order mark.
    package static func text(of bytes: [UInt8]) throws(Fault) -> [UInt8] {
        var decoder = TextDecoder()
        return try decoder.add(bytes) + decoder.finish()
    }

    /// Returns true if all bytes are valid UTF-8.
    package static func isText(_ bytes: ArraySlice<UInt8>) -> Bool {
        bytes.withUnsafeBufferPointer { validLength(of: $0) == $0.count }
    }

    /// Returns the length of the UTF-8 byte order mark at the beginning of a text: 3 or 0.
    package static func markLength(of text: [UInt8]) -> Int {
        text.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
    }

    package mutating func add(_ piece: [UInt8]) throws(Fault) -> [UInt8] {
        var bytes = held.isEmpty ? piece : held + piece
        held = []
        if encoding == nil {
            guard bytes.count >= 4 else {
                held = bytes
                return []
            }
            begin(&bytes)
        }
        return try decode(bytes, isLast: false)
    }

    /// Decodes the bytes that were held back. Call this at the end of the file.
    package mutating func finish() throws(Fault) -> [UInt8] {
        var bytes = held
        held = []
        if encoding == nil { begin(&bytes) }
        return try decode(bytes, isLast: true)
    }

    /// Recognises the encoding and removes the byte order mark.
    private mutating func begin(_ bytes: inout [UInt8]) {
        if Self.markLength(of: bytes) > 0 {
            encoding = .utf8
            bytes.removeFirst(3)
        } else if bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) {
            encoding = .utf16(isBigEndian: bytes[0] == 0xFE)
            bytes.removeFirst(2)
        } else if bytes.count >= 4, (bytes[0] == 0) != (bytes[1] == 0), (bytes[0] == 0) == (bytes[2] == 0),
            (bytes[1] == 0) == (bytes[3] == 0)
        {
            // Two Latin letters in a row, each with a zero byte.
            encoding = .utf16(isBigEndian: bytes[0] == 0)
        } else {
            encoding = .utf8
        }
    }

    private mutating func decode(_ bytes: [UInt8], isLast: Bool) throws(Fault) -> [UInt8] {
        if case .utf16(let isBigEndian) = encoding {
            return try utf16(bytes, isBigEndian: isBigEndian, isLast: isLast)
        }
        if passesBadBytes { return bytes }
        let valid = bytes.withUnsafeBufferPointer { Self.validLength(of: $0) }
        try pass(bytes[..<valid])
        if valid == bytes.count { return bytes }
        guard !isLast, Self.isCut(bytes[valid...]) else { throw Fault(line: line, reason: .notUnicode) }
        held = Array(bytes[valid...])
        return Array(bytes[..<valid])
    }

    // MARK: UTF-8

    /// Returns the number of bytes before the first invalid or incomplete character.
    private static func validLength(of bytes: UnsafeBufferPointer<UInt8>) -> Int {
        var at = 0
        while at < bytes.count {
            let lead = bytes[at]
            if lead < 0x80 {
                at += 1
                continue
            }
            let width = width(ofLead: lead)
            guard width > 0, at + width <= bytes.count, isSecond(bytes[at + 1], after: lead) else { return at }
            for next in 2..<max(2, width) where bytes[at + next] & 0xC0 != 0x80 { return at }
            at += width
        }
        return at
    }

    /// Returns true if the next piece can complete these bytes to a character.
    private static func isCut(_ rest: ArraySlice<UInt8>) -> Bool {
        guard let lead = rest.first, rest.count < width(ofLead: lead) else { return false }
        guard rest.count > 1 else { return true }
        return isSecond(rest[rest.startIndex + 1], after: lead) && rest.dropFirst(2).allSatisfy { $0 & 0xC0 == 0x80 }
    }

    /// Returns the length of a character by its first byte; 0 if no character of several bytes begins with it.
    private static func width(ofLead lead: UInt8) -> Int {
        switch lead {
        case 0xC2...0xDF: 2
        case 0xE0...0xEF: 3
        case 0xF0...0xF4: 4
        default: 0
        }
    }

    /// Checks the second byte of a character. Refuses overlong forms, surrogates and values above U+10FFFF (RFC 3629).
    private static func isSecond(_ byte: UInt8, after lead: UInt8) -> Bool {
        switch lead {
        case 0xE0: (0xA0...0xBF).contains(byte)
        case 0xED: (0x80...0x9F).contains(byte)
        case 0xF0: (0x90...0xBF).contains(byte)
        case 0xF4: (0x80...0x8F).contains(byte)
        default: byte & 0xC0 == 0x80
        }
    }

    // MARK: UTF-16

    private mutating func utf16(_ bytes: [UInt8], isBigEndian: Bool, isLast: Bool) throws(Fault) -> [UInt8] {
        func unit(_ at: Int) -> UInt16 {
            let (first, second) = (UInt16(bytes[at]), UInt16(bytes[at + 1]))
            return isBigEndian ? first << 8 | second : second << 8 | first
        }
        var text: [UInt8] = []
        text.reserveCapacity(bytes.count)
        var at = 0
        while at + 1 < bytes.count {
            var scalar = Unicode.Scalar(unit(at))
            var width = 2
            if UTF16.isLeadSurrogate(unit(at)) {
                guard at + 3 < bytes.count else { break }
                if UTF16.isTrailSurrogate(unit(at + 2)) {
                    let high = UInt32(unit(at) - 0xD800) << 10
                    scalar = Unicode.Scalar(0x10000 + high + UInt32(unit(at + 2) - 0xDC00))
                    width = 4
                }
            }
            if let scalar, scalar.value != 0, let code = UTF8.encode(scalar) {
                text.append(contentsOf: code)
            } else {
                try refuse(scalar == nil ? .notUnicode : .nul, &text)
            }
            at += width
        }
        if at < bytes.count, isLast {
            try refuse(.notUnicode, &text)
        } else {
            held = Array(bytes[at...])
        }
        if !passesBadBytes { try pass(text[...]) }
        return text
    }

    private mutating func refuse(_ reason: Fault.Reason, _ text: inout [UInt8]) throws(Fault) {
        guard passesBadBytes else {
            try pass(text[...])
            throw Fault(line: line, reason: reason)
        }
        // UTF-8 never has this byte.
        text.append(0xFF)
    }

    // MARK: Lines

    /// Counts lines. A line ends with a line feed, a carriage return, or both.
    private mutating func pass(_ text: ArraySlice<UInt8>) throws(Fault) {
        for byte in text where byte <= 0x0D || followsReturn {
            switch byte {
            case 0: throw Fault(line: line, reason: .nul)
            case 0x0A: line += followsReturn ? 0 : 1
            case 0x0D: line += 1
            default: break
            }
            followsReturn = byte == 0x0D
        }
    }
}
