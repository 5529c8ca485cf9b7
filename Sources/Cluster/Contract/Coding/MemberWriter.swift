/// Writer for the members of one JSON object, in the order of the properties.
final class MemberWriter: Encoder {
    private var members: [JSONValue.Member] = []

    let codingPath: [any CodingKey] = []
    let userInfo: [CodingUserInfoKey: Any] = [:]

    static func members<Value: Encodable>(of value: Value) -> [JSONValue.Member] {
        let writer = MemberWriter()
        do {
            try value.encode(to: writer)
        } catch {
            preconditionFailure("\(Value.self) is not written by the compiler's code: \(error)")
        }
        return writer.members
    }

    fileprivate func add<Value: MemberValue>(_ value: Value, _ key: some CodingKey) {
        if Value.presence == .merged {
            members += Self.members(of: value)
        } else if let json = value.member {
            members.append(.init(MemberName.of(key), json))
        }
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        KeyedEncodingContainer(Members(writer: self))
    }

    // No type uses these: the compiler's code for a struct asks for its members only.
    func unkeyedContainer() -> any UnkeyedEncodingContainer { preconditionFailure("A struct is expected.") }
    func singleValueContainer() -> any SingleValueEncodingContainer { preconditionFailure("A struct is expected.") }
}

/// Passes the calls of the compiler's code to the writer.
private struct Members<Key: CodingKey>: KeyedEncodingContainerProtocol {
    let writer: MemberWriter
    var codingPath: [any CodingKey] { [] }

    func encodeNil(forKey key: Key) { writer.add(JSONValue.null, key) }

    func encode<Value: Encodable>(_ value: Value, forKey key: Key) throws {
        guard let value = value as? any MemberValue else { throw ForeignCoding() }
        writer.add(value, key)
    }

    func encodeIfPresent<Value: Encodable>(_ value: Value?, forKey key: Key) throws {
        if let value { try encode(value, forKey: key) } else { encodeNil(forKey: key) }
    }

    // The most frequent types. The library's versions of the last four would leave out a member that is nil.
    func encode(_ value: String, forKey key: Key) { writer.add(value, key) }
    func encode(_ value: Bool, forKey key: Key) { writer.add(value, key) }
    func encode(_ value: Int64, forKey key: Key) { writer.add(value, key) }
    func encode(_ value: UInt64, forKey key: Key) { writer.add(value, key) }
    func encodeIfPresent(_ value: String?, forKey key: Key) { writer.add(value, key) }
    func encodeIfPresent(_ value: Bool?, forKey key: Key) { writer.add(value, key) }
    func encodeIfPresent(_ value: Int64?, forKey key: Key) { writer.add(value, key) }
    func encodeIfPresent(_ value: UInt64?, forKey key: Key) { writer.add(value, key) }

    func nestedContainer<Inner: CodingKey>(
        keyedBy keyType: Inner.Type, forKey key: Key
    ) -> KeyedEncodingContainer<Inner> { writer.container(keyedBy: keyType) }
    func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer { writer.unkeyedContainer() }
    func superEncoder() -> any Encoder { writer }
    func superEncoder(forKey key: Key) -> any Encoder { writer }
}

/// As in `MemberReader`, for property wrappers.
extension KeyedEncodingContainer {
    package mutating func encode<Value: MemberWrapper>(_ value: Value, forKey key: Key) throws {
        guard let writer = superEncoder(forKey: key) as? MemberWriter else { throw ForeignCoding() }
        writer.add(value, key)
    }
}
