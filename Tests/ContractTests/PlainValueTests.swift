import Contract
import Testing

/// Checks the JSON and the schema that follow from the properties of a type.
@Suite struct PlainValueTests {
    struct Search: PlainRequest, DescribedValue {
        struct Place: PlainRequest {
            var code: String
            var floor: Int64
        }

        enum Order: String, CaseIterable, MemberValue {
            case newest, oldest
        }

        static let schema = Schema("Search", Self.self)

        var number: String
        var isOpen: Bool
        var after: UInt64?
        var places: [Place]
        var order: Order
        @DefaultedMember var isDryRun: Bool
        @OptionalMember var names: [String]
        @OptionalMember var note: String?
        var act: ActFields

        private enum CodingKeys: String, CodingKey {
            case number, isOpen, after, places, order, isDryRun, names = "other_names", note, act
        }
    }

    private static let least =
        #"{"number":"7","open":true,"after":null,"places":[{"code":"A","floor":-1}],"order":"oldest","dry_run":false,"act":"17-o","date":"2026-03-31","basis":"B"}"#
    private static let whole =
        #"{"number":"7","open":true,"after":3,"places":[],"order":"newest","dry_run":true,"other_names":["қ\"̈"],"note":"n","act":"17-o","date":"2026-03-31","basis":"B"}"#

    private func read(_ text: String) throws -> Search { try Search(bytes: Array(text.utf8)) }

    private func error(_ text: String) -> String {
        do { return "read: \(try read(text))" } catch { return "\(error)" }
    }

    @Test(arguments: [least, whole])
    func membersHaveTheOrderOfThePropertiesAndNilIsNullOrAbsent(text: String) throws {
        #expect(try String(decoding: read(text).bytes, as: UTF8.self) == text)
    }

    @Test func absentMembersAreNilEmptyOrFalse() throws {
        let search = try read(#"{"number":"7","open":true,"order":"newest","act":"1","date":"D","basis":"B"}"#)
        #expect(search.after == nil && search.places == [] && search.names == [] && search.note == nil)
        #expect(!search.isDryRun)
        #expect(search.act == ActFields(number: "1", date: "D", basis: "B"))
    }

    @Test func aMisspeltMemberIsNamedBeforeTheOneThatItReplaces() {
        #expect(
            error(#"{"numbr":"7"}"#)
                == "numbr: Unknown here; known are number, open, after, places, order, dry_run, other_names, note, "
                + "act, date, basis.")
        #expect(
            error(Self.least.replacing("floor", with: "flor")) == "places.flor: Unknown here; known are code, floor.")
    }

    @Test func anErrorHasThePathOfTheMember() {
        #expect(error(Self.least.replacing("-1", with: "1.5")) == "places.floor: A whole number is expected.")
        #expect(error(Self.least.replacing("\"number\":\"7\",", with: "")) == "number: Missing; a string is expected.")
        #expect(error(Self.whole.replacing("\"after\":3", with: "\"after\":-3")).hasPrefix("after: A whole number, 0"))
        #expect(error(Self.least.replacing("oldest", with: "old")) == "order: Unknown here; known are newest, oldest.")
        #expect(error("[]") == "An object is expected.")
    }

    @Test func theSchemaFollowsFromTheProperties() {
        #expect(
            Search.schema.shape.json.line
                == #"{"type":"object","required":["number","open","places","order","act","date","basis"],"additionalProperties":false,"properties":{"number":{"type":"string"},"open":{"type":"boolean"},"after":{"type":["integer","null"],"minimum":0},"places":{"type":"array","items":{"type":"object","required":["code","floor"],"additionalProperties":false,"properties":{"code":{"type":"string"},"floor":{"type":"integer"}}}},"order":{"type":"string"},"dry_run":{"type":"boolean"},"other_names":{"type":"array","items":{"type":"string"}},"note":{"type":"string"},"act":{"type":"string"},"date":{"type":"string"},"basis":{"type":"string"}}}"#
        )
    }

    /// Checks hand-written types, too: a member that is in the schema alone, or in the JSON alone, is found here.
    @Test(arguments: [false, true])
    func anAnswerIsReadAndWrittenAsItsSchemaSays(isWhole: Bool) throws {
        let schemas = try #require(OpenAPITests.document()["components"]?["schemas"])
        var count = 0
        for operation in Contract.Operation.all {
            let type: any DescribedValue.Type
            switch operation.row.answer {
            case .one(let one), .list(let one): type = one
            default: continue
            }
            let answer = try #require(type as? any ContractValue.Type, "\(operation.id)")
            try #require(schemas[type.schema.name] != nil)
            let example = Example(schemas: schemas, isWhole: isWhole).value(
                .members(["$ref": .string(type.schema.name)]))
            #expect(try answer.init(json: example).json == example, "\(type.schema.name)")
            count += 1
        }
        #expect(count > 60)
    }
}

/// Maker of a value that has all members of a schema, or only the required ones.
private struct Example {
    var schemas: JSONValue
    var isWhole: Bool

    /// Members that are read as more than a text, a number or a flag.
    var words: [String: JSONValue] = [
        "frame": .string("0aff"), "outcome": .string("taken"), "recorded": .bool(true),
        "upgrade": .string("behind"), "pass": .string("search"),
    ]

    func value(_ schema: JSONValue, of name: String = "") -> JSONValue {
        if let word = words[name] { return word }
        if case .string(let reference)? = schema["$ref"] {
            let type = String(reference.split(separator: "/").last ?? "")
            // The members of a problem depend on each other.
            if type == ProblemAnswer.schema.name { return ProblemAnswer.invalid("Wrong.", field: "iin").json }
            var inner = self
            if type == WantedAnswer.schema.name {
                inner.words["state"] = .string("ask_first")
                inner.words["gaps"] = .array([.string("cut"), .string("unreadable")])
            }
            if type == StandingAnswer.schema.name {
                inner.words["kind"] = .string("penalty")
                inner.words["status"] = .string("ended")
            }
            if type == StandingCaseAnswer.schema.name {
                inner.words["outcome"] = .string("serving")
                inner.words["outcomes"] = .array([.string("serving"), .string("ended")])
                inner.words["lapse"] = .string("card")
            }
            return inner.value(schemas[type] ?? .null)
        }
        if case .array(let choices)? = schema["oneOf"] {
            return value(choices.first { $0["type"] != .string("null") } ?? .null)
        }
        var type = schema["type"]
        if case .array(let types)? = type { type = isWhole ? types.first : .string("null") }
        switch type {
        case .string("string"): return .string(name == "state" ? "running" : "a\(name)")
        case .string("integer"), .string("number"): return .integer(1)
        case .string("boolean"): return .bool(isWhole)
        case .string("array"): return .array([JSONValue](repeating: value(schema["items"] ?? .null), count: 2))
        case .string("object"): return object(schema)
        // Without a type, any value is right.
        default: return isWhole ? .integer(1) : .null
        }
    }

    private func object(_ schema: JSONValue) -> JSONValue {
        guard case .object(let members)? = schema["properties"] else { return .members(["7": .integer(1)]) }
        var required: [JSONValue] = []
        if case .array(let names)? = schema["required"] { required = names }
        return .object(
            members.filter { isWhole || required.contains(.string($0.name)) }
                .map { .init($0.name, value($0.value, of: $0.name)) })
    }
}
