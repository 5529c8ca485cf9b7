/// Reads the protobuf wire format, field by field. Refuses overlong varints at once. `canonical` detects another order,
/// repeated fields and explicit zeros.
///
/// Most messages list their fields for `FieldCoder`. The others read theirs in `init(reading:)`.
struct ProtoReader {
    private let bytes: UnsafeRawBufferPointer
    /// Number of bytes read so far.
    private(set) var position = 0
    private var end: Int
    var state = State()
    /// False once something was read that the writer may write in another way.
    var isSurelyCanonical = true
    private(set) var limits = EntryLimits.strict

    struct Tag {
        var field: Int
        var form: UInt64
    }

    /// Progress in the message whose fields are listed.
    struct State {
        /// Next field; nil at the end of the message.
        var tag: Tag?
        /// Numbers of the fields that were read, as bits.
        var seen: UInt64 = 0
        var isComplete = false
    }

    private init(_ bytes: UnsafeRawBufferPointer) {
        self.bytes = bytes
        end = bytes.count
    }

    /// Reads all of `source`. No byte is left over, because `body` asks for tags until there are none.
    static func reading<Answer>(
        _ source: [UInt8], _ body: (inout ProtoReader) throws(WireError) -> Answer
    ) throws(WireError) -> Answer {
        let result = source.withUnsafeBytes { bytes -> Result<Answer, WireError> in
            var reader = ProtoReader(bytes)
            do throws(WireError) {
                return .success(try body(&reader))
            } catch {
                return .failure(error)
            }
        }
        return try result.get()
    }

    /// Reads a message that has only one valid encoding. The result is encoded again and compared, unless the reader
    /// has seen that this would give the same bytes. It sees that for documents, which nearly all entries are.
    static func canonical<Message: WireMessage>(
        _ bytes: [UInt8], limits: EntryLimits = .strict
    ) throws(WireError) -> Message {
        let (message, isCanonical) = try reading(bytes) {
            (reader: inout ProtoReader) throws(WireError) -> (Message, Bool) in
            reader.limits = limits
            let message = try Message(reading: &reader)
            return (message, reader.isSurelyCanonical)
        }
        guard isCanonical || message.encodedFields.isSame(as: bytes) else { throw .notCanonical }
        return message
    }

    /// True if the current message has been read to its end.
    var isAtEnd: Bool { position >= end }

    /// Returns the tag of the next field, or nil at the end of the current message.
    mutating func next() throws(WireError) -> Tag? {
        guard position < end else { return nil }
        let key = try varint()
        guard key >> 3 > 0, key >> 3 < 1 << 20 else { throw .unknownField(0, of: "message") }
        return Tag(field: Int(key >> 3), form: key & 7)
    }

    mutating func varint() throws(WireError) -> UInt64 {
        guard position < end else { throw .truncated }
        let first = bytes[position]
        position += 1
        guard first >= 0x80 else { return UInt64(first) }
        var value = UInt64(first & 0x7F)
        var shift: UInt64 = 7
        while true {
            guard position < end else { throw .truncated }
            let byte = bytes[position]
            position += 1
            // The tenth byte holds only the 64th bit.
            guard shift < 63 || byte <= 1 else { throw .badVarint }
            value |= UInt64(byte & 0x7F) << shift
            if byte < 0x80 {
                guard byte != 0 else { throw .badVarint }
                return value
            }
            shift += 7
            guard shift < 64 else { throw .badVarint }
        }
    }

    mutating func fixed64() throws(WireError) -> UInt64 {
        guard end - position >= 8 else { throw .truncated }
        defer { position += 8 }
        return UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: position, as: UInt64.self))
    }

    private mutating func span() throws(WireError) -> Range<Int> {
        let length = try varint()
        guard length <= UInt64(end - position) else { throw .truncated }
        let range = position..<position + Int(length)
        position = range.upperBound
        return range
    }

    /// Passes over the value of a field that this program does not know.
    mutating func skip(_ tag: Tag) throws(WireError) {
        switch tag.form {
        case ProtoWriter.varintForm: _ = try varint()
        case ProtoWriter.fixed64Form: _ = try fixed64()
        case ProtoWriter.lengthForm: _ = try span()
        case ProtoWriter.fixed32Form:
            guard end - position >= 4 else { throw .truncated }
            position += 4
        default: throw .unknownField(tag.field, of: "message")
        }
    }

    mutating func blob() throws(WireError) -> [UInt8] {
        Array(UnsafeRawBufferPointer(rebasing: bytes[try span()]))
    }

    mutating func text() throws(WireError) -> String {
        let range = try span()
        let span = UnsafeRawBufferPointer(rebasing: bytes[range]).assumingMemoryBound(to: UInt8.self).span
        // `String(validating:as:)` takes twice as long, and an entry has many texts.
        guard let text = try? UTF8Span(validating: span) else { throw .badText }
        return String(copying: text)
    }

    mutating func blob(_ field: String, limit: Int) throws(WireError) -> [UInt8] {
        let range = try span()
        guard range.count <= limit else { throw .tooLarge(field, limit: limit) }
        return Array(UnsafeRawBufferPointer(rebasing: bytes[range]))
    }

    /// Reads a nested message. `body` sees only the bytes of that message.
    mutating func nested<Answer>(
        _ body: (inout ProtoReader) throws(WireError) -> Answer
    ) throws(WireError) -> Answer {
        let range = try span()
        let outer = end
        position = range.lowerBound
        end = range.upperBound
        let answer = try body(&self)
        position = range.upperBound
        end = outer
        return answer
    }

    /// Reads the elements of one field to its end.
    mutating func all<Element>(
        _ name: String, most: Int, _ element: (inout ProtoReader) throws(WireError) -> Element
    ) throws(WireError) -> [Element] {
        try nested { (reader: inout ProtoReader) throws(WireError) in
            var elements: [Element] = []
            while !reader.isAtEnd {
                guard elements.count < most else { throw .tooLarge(name, limit: most) }
                elements.append(try element(&reader))
            }
            return elements
        }
    }

    /// Reads the value of a field, with the usual limit for texts.
    mutating func value<Value: FieldValue>(_ name: String) throws(WireError) -> Value {
        try Value.read(&self, name, limit: Limits.textBytes)
    }
}
