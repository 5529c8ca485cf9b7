/// Writes the protobuf wire format in its canonical form. Values that proto3 leaves out are left out, and every varint
/// is the shortest. The caller must write the fields in ascending order.
struct ProtoWriter {
    private(set) var bytes: [UInt8]

    init(reserving count: Int) {
        bytes = []
        bytes.reserveCapacity(count)
    }

    // Wire types of protobuf. Esep writes no field of the last one, but a later program may.
    static let varintForm: UInt64 = 0
    static let fixed64Form: UInt64 = 1
    static let lengthForm: UInt64 = 2
    static let fixed32Form: UInt64 = 5

    mutating func tag(_ field: Int, _ form: UInt64) {
        varint(UInt64(field) << 3 | form)
    }

    mutating func varint(_ value: UInt64) {
        var rest = value
        while rest >= 0x80 {
            bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        bytes.append(UInt8(truncatingIfNeeded: rest))
    }

    mutating func fixed64(_ value: UInt64) {
        withUnsafeBytes(of: value.littleEndian) { bytes.append(contentsOf: $0) }
    }

    /// Writes a field, unless proto3 leaves out this value.
    mutating func value(_ field: Int, _ value: some FieldValue) {
        if !value.isLeftOut { present(field, value) }
    }

    /// Writes a field, even a zero or an empty text. For a member of a oneof or an element of a list.
    mutating func present<Value: FieldValue>(_ field: Int, _ value: Value) {
        tag(field, Value.form)
        value.put(into: &self)
    }

    /// Writes the fields of a list as a nested message.
    mutating func message(_ field: Int, _ message: some FieldList) {
        nested(field) { message.putFields(into: &$0) }
    }

    mutating func text(_ value: String) {
        varint(UInt64(value.utf8.count))
        bytes.append(contentsOf: value.utf8)
    }

    mutating func blob(_ value: [UInt8]) {
        varint(UInt64(value.count))
        bytes.append(contentsOf: value)
    }

    mutating func nested(_ field: Int, _ body: (inout ProtoWriter) -> Void) {
        tag(field, Self.lengthForm)
        counted(body)
    }

    /// Writes a nested message and inserts its length in front of it.
    mutating func counted(_ body: (inout ProtoWriter) -> Void) {
        let start = bytes.count
        bytes.append(0)
        body(&self)
        var length = UInt64(bytes.count - start - 1)
        guard length >= 0x80 else {
            bytes[start] = UInt8(length)
            return
        }
        // Most nested messages are short. A length of more than one byte moves the message by one to three bytes.
        bytes[start] = UInt8(truncatingIfNeeded: length) | 0x80
        length >>= 7
        var rest: [UInt8] = []
        while length >= 0x80 {
            rest.append(UInt8(truncatingIfNeeded: length) | 0x80)
            length >>= 7
        }
        rest.append(UInt8(truncatingIfNeeded: length))
        bytes.insert(contentsOf: rest, at: start + 1)
    }

    static func zigzag(_ value: Int64) -> UInt64 {
        UInt64(bitPattern: value << 1 ^ value >> 63)
    }
}
