/// Reader for the members of one JSON object, in the order in which a type asks for them.
///
/// After a problem it goes on with blank values, so that it learns the names and types of all members. An empty object
/// is therefore enough to describe a type.
final class MemberReader: Decoder {
    private let members: [JSONValue.Member]
    private var asked: [(name: String, type: any MemberValue.Type)] = []
    /// First problem of a member, with its dotted path.
    private(set) var problem: ContractError?

    let codingPath: [any CodingKey] = []
    let userInfo: [CodingUserInfoKey: Any] = [:]

    init(_ members: [JSONValue.Member]) { self.members = members }

    /// Creates a value from the members. It is valid only if there is no problem afterwards.
    func value<Value: Decodable>(_ type: Value.Type) -> Value {
        do {
            return try Value(from: self)
        } catch {
            preconditionFailure("\(type) is not read by the compiler's code: \(error)")
        }
    }

    func refuseOthers() throws(ContractError) {
        for member in members where !asked.contains(where: { $0.name == member.name }) {
            let known = asked.map(\.name).joined(separator: ", ")
            throw ContractError(field: member.name, "Unknown here; known are \(known).")
        }
    }

    /// Shape of an object with the members that the type has asked for.
    func shape(isRequest: Bool) -> Shape {
        let required = asked.filter { isRequest ? $0.type.presence == .required : $0.type.presence != .optional }
        return .object(
            required: required.map(\.name), asked.map { ($0.name, $0.type.shape) }, refusesOthers: isRequest)
    }

    fileprivate func read<Value: MemberValue>(_ type: Value.Type, _ key: some CodingKey) -> Value {
        if Value.presence == .merged { return value(type) }
        let name = MemberName.of(key)
        asked.append((name, type))
        do throws(ContractError) {
            let json = members.first { $0.name == name }?.value
            return try Value.read(json == .null ? nil : json)
        } catch {
            problem = problem ?? error.inside(name)
            return .blank
        }
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Members(reader: self))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw ForeignCoding() }
    func singleValueContainer() throws -> any SingleValueDecodingContainer { throw ForeignCoding() }
}

/// Call that the compiler's code for a `PlainValue` never makes.
struct ForeignCoding: Error {}

/// Passes the calls of the compiler's code to the reader.
private struct Members<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let reader: MemberReader
    var codingPath: [any CodingKey] { [] }
    var allKeys: [Key] { [] }

    func contains(_ key: Key) -> Bool { true }
    func decodeNil(forKey key: Key) -> Bool { false }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        guard let type = type as? any MemberValue.Type, let value = reader.read(type, key) as? Value else {
            throw ForeignCoding()
        }
        return value
    }

    func decodeIfPresent<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value? {
        guard let type = type as? any MemberValue.Type else { throw ForeignCoding() }
        func read<Member: MemberValue>(_ type: Member.Type) -> Value? { reader.read(Member?.self, key) as? Value }
        return read(type)
    }

    // The most frequent types. Without these, the library's versions would hide that a member can be null.
    func decode(_ type: String.Type, forKey key: Key) -> String { reader.read(type, key) }
    func decode(_ type: Bool.Type, forKey key: Key) -> Bool { reader.read(type, key) }
    func decode(_ type: Int64.Type, forKey key: Key) -> Int64 { reader.read(type, key) }
    func decode(_ type: UInt64.Type, forKey key: Key) -> UInt64 { reader.read(type, key) }
    func decodeIfPresent(_ type: String.Type, forKey key: Key) -> String? { reader.read(String?.self, key) }
    func decodeIfPresent(_ type: Bool.Type, forKey key: Key) -> Bool? { reader.read(Bool?.self, key) }
    func decodeIfPresent(_ type: Int64.Type, forKey key: Key) -> Int64? { reader.read(Int64?.self, key) }
    func decodeIfPresent(_ type: UInt64.Type, forKey key: Key) -> UInt64? { reader.read(UInt64?.self, key) }

    func nestedContainer<Inner: CodingKey>(
        keyedBy type: Inner.Type, forKey key: Key
    ) throws -> KeyedDecodingContainer<Inner> { throw ForeignCoding() }
    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer { throw ForeignCoding() }
    func superDecoder() throws -> any Decoder { throw ForeignCoding() }
    func superDecoder(forKey key: Key) -> any Decoder { reader }
}

/// The compiler's code calls this function for property wrappers of a `PlainValue`, because it fits them better than
/// that of the library. To find their conformance at run time takes several times as long as to read a member.
extension KeyedDecodingContainer {
    package func decode<Value: MemberWrapper>(_ type: Value.Type, forKey key: Key) throws -> Value {
        guard let reader = try superDecoder(forKey: key) as? MemberReader else { throw ForeignCoding() }
        return reader.read(type, key)
    }
}
