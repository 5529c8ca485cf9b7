import JSON

/// Parser from JSON to `JSONValue`, for every request body and answer that is no document. The scanner refuses invalid
/// UTF-8, repeated names in an object, NUL, deep nesting, and text after the value.
package enum JSONReader {
    /// - Throws: `ContractError` with the position of the invalid byte.
    package static func read(_ bytes: [UInt8]) throws(ContractError) -> JSONValue {
        do throws(ScanProblem) {
            return try bytes.withUnsafeBufferPointer { bytes throws(ScanProblem) in
                var tape = Tape()
                try tape.scan(bytes, sizeLimit: .max, allowsControls: true)
                return JSONValue(tape, at: 0, in: bytes)
            }
        } catch {
            guard error.code != .invalidUTF8 else { throw ContractError("The bytes are not valid UTF-8.") }
            throw ContractError("Not valid JSON at byte \(error.offset): \(reason(error.code)).")
        }
    }

    private static func reason(_ code: ScanProblem.Code) -> String {
        switch code {
        case .empty, .unfinished: "the text ends too early"
        case .tooLarge: "the text is too large"
        case .tooDeep: "nested deeper than \(Tape.depthLimit)"
        case .unexpectedByte: "another character is expected"
        case .trailingBytes: "there is text after the JSON value"
        case .invalidUTF8: "not valid UTF-8"
        case .controlCharacter, .nul: "a control character in a string"
        case .badEscape: "an unknown escape"
        case .loneSurrogate: "half of a surrogate pair"
        case .badNumber: "a number is expected"
        case .duplicateName: "the name of this member is there twice"
        }
    }
}

extension JSONValue {
    /// Creates the value of a node. The scanner has limited the depth.
    fileprivate init(_ tape: Tape, at index: Int, in bytes: UnsafeBufferPointer<UInt8>) {
        let node = tape.nodes[index]
        switch node.kind {
        case .null: self = .null
        case .true: self = .bool(true)
        case .false: self = .bool(false)
        case .string: self = .string(Tape.string(node, in: bytes))
        case .number:
            self =
                Tape.integer(node, in: bytes).map { .integer($0) }
                ?? .number(String(decoding: Tape.slice(node, in: bytes), as: UTF8.self))
        case .array:
            var elements: [JSONValue] = []
            elements.reserveCapacity(Int(node.count))
            var at = index + 1
            while at < Int(node.next) {
                elements.append(JSONValue(tape, at: at, in: bytes))
                at = Int(tape.nodes[at].next)
            }
            self = .array(elements)
        case .object:
            var members: [Member] = []
            members.reserveCapacity(Int(node.count))
            var at = index + 1
            while at < Int(node.next) {
                let name = Tape.string(tape.nodes[at], in: bytes)
                members.append(Member(name, JSONValue(tape, at: at + 1, in: bytes)))
                at = Int(tape.nodes[at + 1].next)
            }
            self = .object(members)
        }
    }
}
