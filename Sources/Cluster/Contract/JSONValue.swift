import JSON

/// Any JSON value. Objects keep the order of their members, so that equal answers give equal bytes.
package indirect enum JSONValue: Hashable, Sendable {
    case null
    case bool(Bool)
    case integer(Int64)
    /// Any other number than a 64-bit integer, as its original text.
    case number(String)
    case string(String)
    case array([JSONValue])
    case object([Member])

    package struct Member: Hashable, Sendable {
        package var name: String
        package var value: JSONValue

        package init(_ name: String, _ value: JSONValue) {
            self.name = name
            self.value = value
        }
    }
}

extension JSONValue {
    /// Returns a string, or null for nil.
    package static func text(_ text: String?) -> JSONValue {
        text.map { .string($0) } ?? .null
    }

    /// Returns a number, or null for nil. Counts above 2^63 do not occur.
    package static func count(_ count: UInt64?) -> JSONValue {
        count.map { .integer(Int64(clamping: $0)) } ?? .null
    }

    package static func texts(_ texts: [String]) -> JSONValue {
        .array(texts.map { .string($0) })
    }

    /// Value of a member; nil if this is no object or has no such member.
    package subscript(name: String) -> JSONValue? {
        guard case .object(let members) = self else { return nil }
        return members.first { $0.name == name }?.value
    }

    /// Returns the JSON text on one line, or with `pretty` on several lines indented by two spaces.
    package func bytes(pretty: Bool = false) -> [UInt8] {
        var output: [UInt8] = []
        append(to: &output, indent: pretty ? 0 : nil)
        return output
    }

    package var line: String { String(decoding: bytes(), as: UTF8.self) }

    /// - Parameter indent: level of the value if each member has its own line; nil for JSON text on one line.
    func append(to output: inout [UInt8], indent: Int? = nil) {
        switch self {
        case .null: output.append(contentsOf: "null".utf8)
        case .bool(let flag): output.append(contentsOf: (flag ? "true" : "false").utf8)
        case .integer(let integer): output.append(contentsOf: String(integer).utf8)
        case .number(let digits): output.append(contentsOf: digits.utf8)
        case .string(let text): JSONWriting.append(text, to: &output)
        case .array(let elements):
            Self.writeList(elements, brackets: ("[", "]"), to: &output, indent: indent) { element, output, indent in
                element.append(to: &output, indent: indent)
            }
        case .object(let members):
            Self.writeList(members, brackets: ("{", "}"), to: &output, indent: indent) { member, output, indent in
                JSONWriting.append(member.name, to: &output)
                output.append(contentsOf: indent == nil ? ":".utf8 : ": ".utf8)
                member.value.append(to: &output, indent: indent)
            }
        }
    }

    private static func writeList<Item>(
        _ items: [Item], brackets: (open: Unicode.Scalar, close: Unicode.Scalar), to output: inout [UInt8],
        indent: Int?, write: (Item, inout [UInt8], Int?) -> Void
    ) {
        output.append(UInt8(ascii: brackets.open))
        for (position, item) in items.enumerated() {
            if position > 0 { output.append(UInt8(ascii: ",")) }
            if let indent { startLine(indent + 1, &output) }
            write(item, &output, indent.map { $0 + 1 })
        }
        if let indent, !items.isEmpty { startLine(indent, &output) }
        output.append(UInt8(ascii: brackets.close))
    }

    private static func startLine(_ indent: Int, _ output: inout [UInt8]) {
        output.append(UInt8(ascii: "\n"))
        output.append(contentsOf: repeatElement(UInt8(ascii: " "), count: indent * 2))
    }
}

/// Error for a request or an answer with another form than the API defines.
package struct ContractError: Error, Hashable, Sendable, CustomStringConvertible {
    /// Dotted path of the wrong member; empty if the whole value is wrong.
    package var field: String
    package var sentence: String

    package init(field: String = "", _ sentence: String) {
        self.field = field
        self.sentence = sentence
    }

    /// Returns the error with the name of the outer member in front of its path.
    func inside(_ name: String) -> ContractError {
        ContractError(field: field.isEmpty ? name : "\(name).\(field)", sentence)
    }

    package var description: String {
        field.isEmpty ? sentence : "\(field): \(sentence)"
    }
}
