/// Request or answer of the API, with its conversion from and to JSON. Equal values give equal bytes.
///
/// The conversions of a `PlainValue` follow from its properties. A type that does more than copy writes them itself.
package protocol ContractValue: Hashable, Sendable {
    init(json: JSONValue) throws(ContractError)
    var json: JSONValue { get }
}

extension ContractValue {
    package init(bytes: [UInt8]) throws(ContractError) {
        try self.init(json: JSONReader.read(bytes))
    }

    package var bytes: [UInt8] { json.bytes() }
}

/// Reader for single members of a JSON object. Errors name the member.
package struct JSONFields {
    private let members: [JSONValue.Member]

    package init(_ json: JSONValue) throws(ContractError) {
        guard case .object(let members) = json else { throw ContractError("An object is expected.") }
        self.members = members
    }

    /// Throws for members with other names, so that a misspelt member does not count as absent.
    package func refuseOthers(than names: String...) throws(ContractError) {
        for member in members where !names.contains(member.name) {
            throw ContractError(field: member.name, "Unknown here; known are \(names.joined(separator: ", ")).")
        }
    }

    /// Returns the value of a member; nil if it is absent or null.
    package func value(_ name: String) -> JSONValue? {
        guard let value = members.first(where: { $0.name == name })?.value, value != .null else { return nil }
        return value
    }

    private func read<Value: MemberValue>(_ name: String) throws(ContractError) -> Value {
        do throws(ContractError) { return try Value.read(value(name)) } catch { throw error.inside(name) }
    }

    package func text(_ name: String) throws(ContractError) -> String { try read(name) }
    package func optionalText(_ name: String) throws(ContractError) -> String? { try read(name) }
    package func count(_ name: String) throws(ContractError) -> UInt64 { try read(name) }
    package func optionalCount(_ name: String) throws(ContractError) -> UInt64? { try read(name) }
    package func flag(_ name: String) throws(ContractError) -> Bool { try read(name) }
    package func optionalFlag(_ name: String) throws(ContractError) -> Bool? { try read(name) }

    // Lists are empty if the member is absent.
    package func list(_ name: String) throws(ContractError) -> [JSONValue] { try read(name) }
    package func texts(_ name: String) throws(ContractError) -> [String] { try read(name) }
    package func values<Element: PlainValue>(_ name: String) throws(ContractError) -> [Element] { try read(name) }

    /// Returns the value of a member that is an object; nil if it is absent or null.
    package func optionalValue<Value: ContractValue>(_ name: String) throws(ContractError) -> Value? {
        guard let json = value(name) else { return nil }
        do throws(ContractError) { return try Value(json: json) } catch { throw error.inside(name) }
    }
}

extension ContractValue {
    /// Reads a JSON array of values of this type.
    package static func list(_ json: JSONValue) throws(ContractError) -> [Self] {
        guard case .array(let elements) = json else { throw ContractError("An array is expected.") }
        var values: [Self] = []
        for element in elements { values.append(try Self(json: element)) }
        return values
    }
}

extension JSONValue {
    package static func values(_ values: [some ContractValue]) -> JSONValue {
        .array(values.map(\.json))
    }

    package static func members(_ members: KeyValuePairs<String, JSONValue>) -> JSONValue {
        .object(members.map { .init($0.key, $0.value) })
    }
}
