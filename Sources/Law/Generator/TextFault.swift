/// A way to break the JSON of a line. The raw value is the code of the scanner's error.
package enum TextFault: String, Hashable, Sendable, CaseIterable {
    /// The line has only a blank. The API refuses an empty document; `esep register` skips the line.
    case empty = "J001"
    case tooLarge = "J002"
    case tooDeep = "J003"
    case unexpectedByte = "J004"
    case unfinished = "J005"
    case trailingBytes = "J006"
    case invalidUTF8 = "J007"
    case controlCharacter = "J008"
    case nul = "J009"
    case badEscape = "J010"
    case loneSurrogate = "J011"
    case badNumber = "J012"

    /// Length of a member that alone makes the document too large.
    private static let tooMany = 256 * 1024 + 1
    /// Depth of arrays that is just over the limit.
    private static let tooManyLevels = 33

    /// Value of a member that breaks the line; nil if the line is broken after its last member.
    private var value: [UInt8]? {
        switch self {
        case .tooLarge: Self.quoted([UInt8](repeating: UInt8(ascii: "x"), count: Self.tooMany))
        case .tooDeep:
            [UInt8](repeating: UInt8(ascii: "["), count: Self.tooManyLevels)
                + [UInt8](repeating: UInt8(ascii: "]"), count: Self.tooManyLevels)
        case .unexpectedByte: Array("?".utf8)
        case .empty, .unfinished, .trailingBytes: nil
        case .invalidUTF8: Self.quoted([0xC3, 0x28])
        case .controlCharacter: Self.quoted([0x01])
        case .nul: Self.quoted(Array(#"\u0000"#.utf8))
        case .badEscape: Self.quoted(Array(#"\q"#.utf8))
        case .loneSurrogate: Self.quoted(Array(#"\ud800"#.utf8))
        case .badNumber: Array("01".utf8)
        }
    }

    private static func quoted(_ bytes: [UInt8]) -> [UInt8] {
        [UInt8(ascii: "\"")] + bytes + [UInt8(ascii: "\"")]
    }

    /// Breaks a line after its last member, and ends the line.
    func close(_ line: inout LineWriter) {
        if let value { line.raw("note", value) }
        line.closeLine()
        switch self {
        case .empty:
            line.bytes = Array(" \n".utf8)
        case .unfinished:
            line.bytes.removeLast(2)
            line.bytes.append(UInt8(ascii: "\n"))
        case .trailingBytes:
            line.bytes.removeLast()
            line.bytes.append(contentsOf: Array("}\n".utf8))
        default: break
        }
    }
}
