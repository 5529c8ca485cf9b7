/// JSON Schema of a request or an answer, under the name that the OpenAPI document gives it.
package struct Schema: Sendable {
    package var name: String
    package var shape: Shape

    init(_ name: String, _ shape: Shape) {
        self.name = name
        self.shape = shape
    }

    /// This schema and all schemas that it refers to, by name.
    var all: [String: JSONValue] {
        shape.uses.reduce(into: [name: shape.json]) { all, schema in all.merge(schema.all) { first, _ in first } }
    }
}

/// A request or an answer that the OpenAPI document describes. A test compares the description with the value's JSON.
package protocol DescribedValue: Sendable {
    static var schema: Schema { get }
}

/// Part of a JSON Schema, with the named schemas that it refers to.
package struct Shape: Sendable {
    package var json: JSONValue
    var uses: [Schema] = []

    static let string = type("string")
    static let textOrNull = Shape(json: .members(["type": .texts(["string", "null"])]))
    static let integer = type("integer")
    static let count = Shape(json: .members(["type": .string("integer"), "minimum": .integer(0)]))
    static let figureOrNull = Shape(json: .members(["type": .texts(["number", "string", "null"])]))
    static let flag = type("boolean")
    static let anything = Shape(json: .members([:]))
    static let anyObject = type("object")

    private static func type(_ name: String) -> Shape { Shape(json: .members(["type": .string(name)])) }

    static func list(_ element: Shape) -> Shape {
        Shape(json: .members(["type": .string("array"), "items": element.json]), uses: element.uses)
    }

    static func reference(_ type: any DescribedValue.Type) -> Shape {
        Shape(
            json: .members(["$ref": .string("#/components/schemas/\(type.schema.name)")]), uses: [type.schema])
    }

    /// The same shape, or null.
    var orNull: Shape {
        guard case .object(var members) = json, uses.isEmpty, case .string(let type)? = json["type"],
            json["properties"] == nil, json["items"] == nil
        else { return .either([self, Shape(json: .members(["type": .string("null")]))]) }
        members[0].value = .texts([type, "null"])
        return Shape(json: .object(members))
    }

    static func either(_ shapes: [Shape]) -> Shape {
        Shape(json: .members(["oneOf": .array(shapes.map(\.json))]), uses: shapes.flatMap(\.uses))
    }

    /// An object whose members have any names and one shape.
    static func table(_ element: Shape) -> Shape {
        Shape(
            json: .members(["type": .string("object"), "additionalProperties": element.json]), uses: element.uses)
    }

    /// An object of an answer. `members` are present in every answer; `optional` ones can be absent.
    static func object(
        _ members: KeyValuePairs<String, Shape>, optional: KeyValuePairs<String, Shape> = [:]
    ) -> Shape {
        object(required: members.map(\.key), Array(members) + Array(optional), refusesOthers: false)
    }

    /// An object of a request. Only `required` members must be given, and members of other names are refused.
    static func request(required: [String], _ members: KeyValuePairs<String, Shape>) -> Shape {
        object(required: required, Array(members), refusesOthers: true)
    }

    static func object(
        required: [String], _ members: [(key: String, value: Shape)], refusesOthers: Bool
    ) -> Shape {
        let rules: [JSONValue.Member] = refusesOthers ? [.init("additionalProperties", .bool(false))] : []
        let properties = JSONValue.object(members.map { .init($0.key, $0.value.json) })
        let type: [JSONValue.Member] = [.init("type", .string("object")), .init("required", .texts(required))]
        return Shape(
            json: .object(type + rules + [.init("properties", properties)]), uses: members.flatMap(\.value.uses))
    }
}
