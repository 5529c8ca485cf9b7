/// Reason why bytes were refused. No part of refused bytes is used.
package enum WireError: Error, Hashable, Sendable, CustomStringConvertible {
    case truncated
    /// A varint that is longer than necessary or holds more than 64 bits.
    case badVarint
    case badText
    /// A field that this program does not know, or a field with the wrong wire type.
    case unknownField(Int, of: String)
    /// A body that is no document, access or control act. No log may hold anything else, above all no account entry.
    case unknownBody
    case missing(String)
    case outOfRange(String)
    /// More bytes or elements than a limit allows.
    case tooLarge(String, limit: Int)
    /// Bytes that can be decoded but are not canonical: repeated fields, another order, or explicit zeros.
    case notCanonical

    package var description: String {
        switch self {
        case .truncated: "the bytes end inside a field"
        case .badVarint: "a number is not in its shortest form"
        case .badText: "a text is not UTF-8"
        case .unknownField(let number, let message): "\(message) has no field \(number) of this form"
        case .unknownBody: "an entry holds neither a document nor an access nor a control act"
        case .missing(let field): "\(field) is missing"
        case .outOfRange(let field): "\(field) is out of its range"
        case .tooLarge(let what, let limit): "\(what) is larger than \(limit)"
        case .notCanonical: "the bytes are not in canonical form"
        }
    }
}
