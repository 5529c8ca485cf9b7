/// Type that a property of a `PlainValue` can have.
package protocol MemberValue: Codable, Hashable, Sendable {
    /// - Parameter json: nil if the member is absent or null.
    static func read(_ json: JSONValue?) throws(ContractError) -> Self
    /// Value of the member; nil if the object has no such member.
    var member: JSONValue? { get }
    static var shape: Shape { get }
    /// Shape of a member that is left out while it is nil, so that it is never null.
    static var shapeOfPresent: Shape { get }
    /// Nil, empty, 0 or false.
    static var blank: Self { get }
    static var presence: Presence { get }
}

/// When an object has a member.
package enum Presence: Sendable {
    case required
    /// In every answer. Requests can omit the member.
    case defaulted
    /// Only if the value is not blank.
    case optional
    /// The object has the members of the value instead.
    case merged
}

extension MemberValue {
    package static var shapeOfPresent: Shape { shape }
    package static var presence: Presence { .required }
}

extension String: MemberValue {
    package static func read(_ json: JSONValue?) throws(ContractError) -> String {
        guard let json else { throw ContractError("Missing; a string is expected.") }
        guard case .string(let text) = json else { throw ContractError("A string is expected.") }
        return text
    }

    package var member: JSONValue? { .string(self) }
    package static var shape: Shape { .string }
    package static var blank: String { "" }
}

extension Bool: MemberValue {
    package static func read(_ json: JSONValue?) throws(ContractError) -> Bool {
        guard let json else { throw ContractError("Missing; true or false is expected.") }
        guard case .bool(let flag) = json else { throw ContractError("true or false is expected.") }
        return flag
    }

    package var member: JSONValue? { .bool(self) }
    package static var shape: Shape { .flag }
    package static var blank: Bool { false }
}

extension UInt64: MemberValue {
    package static func read(_ json: JSONValue?) throws(ContractError) -> UInt64 {
        guard let json else { throw ContractError("Missing; a whole number is expected.") }
        guard case .integer(let count) = json, count >= 0 else {
            throw ContractError("A whole number, 0 or more, is expected.")
        }
        return UInt64(count)
    }

    package var member: JSONValue? { .count(self) }
    package static var shape: Shape { .count }
    package static var blank: UInt64 { 0 }
}

extension Int64: MemberValue {
    package static func read(_ json: JSONValue?) throws(ContractError) -> Int64 {
        guard case .integer(let integer) = json else { throw ContractError("A whole number is expected.") }
        return integer
    }

    package var member: JSONValue? { .integer(self) }
    package static var shape: Shape { .integer }
    package static var blank: Int64 { 0 }
}

extension JSONValue: MemberValue {
    package static func read(_ json: JSONValue?) throws(ContractError) -> JSONValue { json ?? .null }
    package var member: JSONValue? { self }
    package static var shape: Shape { .anything }
    package static var blank: JSONValue { .null }

    // Any property of a `PlainValue` must be `Codable`. The coder does not call these.
    package init(from decoder: any Decoder) throws { throw ForeignCoding() }
    package func encode(to encoder: any Encoder) throws { throw ForeignCoding() }
}

extension Array: MemberValue where Element: MemberValue {
    /// An absent list is empty.
    package static func read(_ json: JSONValue?) throws(ContractError) -> [Element] {
        guard let json else { return [] }
        guard case .array(let elements) = json else { throw ContractError("An array is expected.") }
        var values: [Element] = []
        values.reserveCapacity(elements.count)
        for element in elements { values.append(try .read(element)) }
        return values
    }

    package var member: JSONValue? { .array(map { $0.member ?? .null }) }
    package static var shape: Shape { .list(Element.shape) }
    package static var blank: [Element] { [] }
}

extension Optional: MemberValue where Wrapped: MemberValue {
    package static func read(_ json: JSONValue?) throws(ContractError) -> Wrapped? {
        // An element of a list arrives as null, unlike a member.
        guard let json, json != .null else { return nil }
        return try Wrapped.read(json)
    }

    package var member: JSONValue? { flatMap(\.member) ?? .null }
    package static var shape: Shape { Wrapped.shape.orNull }
    package static var shapeOfPresent: Shape { Wrapped.shape }
    package static var blank: Wrapped? { nil }
    package static var presence: Presence { .defaulted }
}

extension MemberValue where Self: RawRepresentable & CaseIterable, RawValue == String {
    package static func read(_ json: JSONValue?) throws(ContractError) -> Self {
        let known = allCases.map(\.rawValue)
        guard let value = Self(rawValue: try String.read(json)) else {
            throw ContractError("Unknown here; known are \(known.joined(separator: ", ")).")
        }
        return value
    }

    package var member: JSONValue? { .string(rawValue) }
    package static var shape: Shape { .string }
    package static var blank: Self { allCases[allCases.startIndex] }
}
