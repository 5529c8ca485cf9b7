import Consensus
import Basics
import Records
import Vault

/// Value that one field holds.
protocol FieldValue {
    /// Wire type of the field.
    static var form: UInt64 { get }
    /// True if the writer leaves the field out, as proto3 does with zeros.
    var isLeftOut: Bool { get }
    func put(into writer: inout ProtoWriter)
    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> Self
}

/// Value that is written as a whole number.
protocol NumberValue: FieldValue {
    var coded: UInt64 { get }
    /// Returns nil if the number is out of range.
    init?(coded: UInt64)
}

extension NumberValue {
    static var form: UInt64 { ProtoWriter.varintForm }
    var isLeftOut: Bool { coded == 0 }
    func put(into writer: inout ProtoWriter) { writer.varint(coded) }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> Self {
        guard let value = Self(coded: try reader.varint()) else { throw .outOfRange(name) }
        return value
    }
}

extension NumberValue where Self: FixedWidthInteger & UnsignedInteger {
    var coded: UInt64 { UInt64(self) }
    init?(coded: UInt64) { self.init(exactly: coded) }
}

extension NumberValue where Self: RawRepresentable, RawValue: NumberValue {
    var coded: UInt64 { rawValue.coded }

    init?(coded: UInt64) {
        guard let raw = RawValue(coded: coded) else { return nil }
        self.init(rawValue: raw)
    }
}

extension UInt8: NumberValue {}
extension UInt16: NumberValue {}
extension UInt32: NumberValue {}
extension UInt64: NumberValue {}

extension Int64: NumberValue {
    var coded: UInt64 { ProtoWriter.zigzag(self) }
    init?(coded: UInt64) { self = Int64(bitPattern: coded >> 1) ^ -Int64(bitPattern: coded & 1) }
}

extension Bool: NumberValue {
    var coded: UInt64 { self ? 1 : 0 }

    init?(coded: UInt64) {
        guard coded < 2 else { return nil }
        self = coded == 1
    }
}

extension Day: NumberValue {
    var coded: UInt64 { Int64(number).coded }

    init?(coded: UInt64) {
        guard let number = Int64(coded: coded).flatMap({ Int32(exactly: $0) }) else { return nil }
        self.init(number)
    }
}

extension LogAddress: NumberValue {
    var coded: UInt64 { UInt64(packed) }

    init?(coded: UInt64) {
        guard let packed = Int64(exactly: coded), packed > 0 else { return nil }
        self.init(packed: packed)
    }
}

extension ReplicaID: NumberValue {
    var coded: UInt64 { number }
    init?(coded: UInt64) { self.init(coded) }
}

// Terms and indices are below 2^56, so that arithmetic with them cannot overflow.

extension Term: NumberValue {
    var coded: UInt64 { number }

    init?(coded: UInt64) {
        guard coded < 1 << 56 else { return nil }
        self.init(coded)
    }
}

extension LogIndex: NumberValue {
    var coded: UInt64 { number }

    init?(coded: UInt64) {
        guard coded < 1 << 56 else { return nil }
        self.init(coded)
    }
}

/// Number of eight bytes.
struct FixedNumber: FieldValue {
    var number: UInt64

    static var form: UInt64 { ProtoWriter.fixed64Form }
    var isLeftOut: Bool { number == 0 }
    func put(into writer: inout ProtoWriter) { writer.fixed64(number) }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> FixedNumber {
        FixedNumber(number: try reader.fixed64())
    }
}

extension String: FieldValue {
    static var form: UInt64 { ProtoWriter.lengthForm }
    var isLeftOut: Bool { utf8.isEmpty }
    func put(into writer: inout ProtoWriter) { writer.text(self) }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> String {
        let text = try reader.text()
        guard text.utf8.count <= limit else { throw .tooLarge(name, limit: limit) }
        return text
    }
}

/// Value that is written as bytes.
protocol BytesValue: FieldValue {
    var bytes: [UInt8] { get }
    /// Returns nil if no value has these bytes.
    init?(bytes: [UInt8])
}

extension BytesValue {
    static var form: UInt64 { ProtoWriter.lengthForm }
    var isLeftOut: Bool { false }
    func put(into writer: inout ProtoWriter) { writer.blob(bytes) }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> Self {
        guard let value = Self(bytes: try reader.blob(name, limit: limit)) else { throw .outOfRange(name) }
        return value
    }
}

extension Array: FieldValue where Element == UInt8 {
    static var form: UInt64 { ProtoWriter.lengthForm }
    var isLeftOut: Bool { isEmpty }
    func put(into writer: inout ProtoWriter) { writer.blob(self) }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> [UInt8] {
        try reader.blob(name, limit: limit)
    }
}

extension Digest: BytesValue {
    init?(bytes: [UInt8]) { self.init(bytes) }
}

extension Secret: BytesValue {
    init?(bytes: [UInt8]) { self.init(bytes) }
}

extension Membership: BytesValue {}

/// 16 bytes, big-endian.
extension RecordID: FieldValue {
    static var form: UInt64 { ProtoWriter.lengthForm }
    var isLeftOut: Bool { false }

    func put(into writer: inout ProtoWriter) {
        writer.varint(16)
        writer.fixed64(high.byteSwapped)
        writer.fixed64(low.byteSwapped)
    }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> RecordID {
        try reader.nested { (reader: inout ProtoReader) throws(WireError) in
            let record = RecordID(high: try reader.fixed64().byteSwapped, low: try reader.fixed64().byteSwapped)
            guard reader.isAtEnd else { throw .outOfRange(name) }
            return record
        }
    }
}

/// A nil value is left out. Any other is written, even a zero.
extension Optional: FieldValue where Wrapped: FieldValue {
    static var form: UInt64 { Wrapped.form }
    var isLeftOut: Bool { self == nil }
    func put(into writer: inout ProtoWriter) { self?.put(into: &writer) }

    static func read(_ reader: inout ProtoReader, _ name: String, limit: Int) throws(WireError) -> Wrapped? {
        try Wrapped.read(&reader, name, limit: limit)
    }
}
