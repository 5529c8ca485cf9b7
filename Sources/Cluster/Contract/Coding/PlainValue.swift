/// Request or answer whose JSON follows from its stored properties: one member for each, in their order.
///
/// The compiler writes the conversions (`Codable`), and `MemberReader` and `MemberWriter` carry them out. A member has
/// the name of its property in lower case, without `is` or `are`: `isDryRun` is `dry_run`. `CodingKeys` give others.
package protocol PlainValue: ContractValue, MemberValue {
    /// True if members with unknown names are refused, so that a misspelt member does not count as absent.
    static var refusesOthers: Bool { get }
    /// Refuses values that the types of the members allow, but the API does not.
    func check() throws(ContractError)
}

package protocol PlainAnswer: PlainValue {}

package protocol PlainRequest: PlainValue {}

extension PlainAnswer {
    package static var refusesOthers: Bool { false }
}

extension PlainRequest {
    package static var refusesOthers: Bool { true }
}

extension PlainValue {
    package init(json: JSONValue) throws(ContractError) {
        guard case .object(let members) = json else { throw ContractError("An object is expected.") }
        let reader = MemberReader(members)
        self = reader.value(Self.self)
        if Self.refusesOthers { try reader.refuseOthers() }
        if let problem = reader.problem { throw problem }
        try check()
    }

    package var json: JSONValue { .object(MemberWriter.members(of: self)) }

    package func check() throws(ContractError) {}

    package static func read(_ json: JSONValue?) throws(ContractError) -> Self {
        try Self(json: json ?? .null)
    }

    package var member: JSONValue? { json }
    package static var blank: Self { MemberReader([]).value(Self.self) }

    /// A reference if the type has a schema of its own, otherwise the whole object.
    package static var shape: Shape {
        if let described = Self.self as? any DescribedValue.Type { .reference(described) } else { object }
    }

    fileprivate static var object: Shape {
        let reader = MemberReader([])
        _ = reader.value(Self.self)
        return reader.shape(isRequest: refusesOthers)
    }
}

extension Schema {
    /// Schema of the members that follow from the properties of `type`.
    package init<Value: PlainValue>(_ name: String, _ type: Value.Type) { self.init(name, Value.object) }
}

/// Property wrapper that says more about a member than its type. Only types of the API have such properties.
package protocol MemberWrapper: MemberValue {}

/// Property whose member is left out of the JSON while it is nil, empty or false.
@propertyWrapper package struct OptionalMember<Value: MemberValue>: MemberWrapper {
    package var wrappedValue: Value

    package init(wrappedValue: Value) { self.wrappedValue = wrappedValue }

    package static func read(_ json: JSONValue?) throws(ContractError) -> Self {
        Self(wrappedValue: json == nil ? .blank : try .read(json))
    }

    package var member: JSONValue? { wrappedValue == .blank ? nil : wrappedValue.member }
    package static var shape: Shape { Value.shapeOfPresent }
    package static var blank: Self { Self(wrappedValue: .blank) }
    package static var presence: Presence { .optional }
}

/// Property that is empty, 0 or false if its member is absent. Requests can omit the member.
@propertyWrapper package struct DefaultedMember<Value: MemberValue>: MemberWrapper {
    package var wrappedValue: Value

    package init(wrappedValue: Value) { self.wrappedValue = wrappedValue }

    package static func read(_ json: JSONValue?) throws(ContractError) -> Self {
        Self(wrappedValue: json == nil ? .blank : try .read(json))
    }

    package var member: JSONValue? { wrappedValue.member }
    package static var shape: Shape { Value.shape }
    package static var blank: Self { Self(wrappedValue: .blank) }
    package static var presence: Presence { .defaulted }
}

/// Property with the JSON of an object, which is empty if the member is absent.
@propertyWrapper package struct ObjectMember: MemberWrapper {
    package var wrappedValue: JSONValue

    package init(wrappedValue: JSONValue) { self.wrappedValue = wrappedValue }

    package static func read(_ json: JSONValue?) throws(ContractError) -> Self {
        guard let json else { return .blank }
        guard case .object = json else { throw ContractError("An object is expected.") }
        return Self(wrappedValue: json)
    }

    package var member: JSONValue? { wrappedValue }
    package static var shape: Shape { .anyObject }
    package static var blank: Self { Self(wrappedValue: .object([])) }
}
