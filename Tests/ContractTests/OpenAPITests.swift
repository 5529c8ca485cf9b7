import Contract
import Law
import NodeBase
import Portal
import Testing

/// Checks the OpenAPI document against the tables and the server.
struct OpenAPITests {
    private static let edition = Result { try Catalogue.embedded().newest }

    private static let parsed = Result { try JSONReader.read(OpenAPI.bytes(for: edition.get())) }

    /// The document is read once for all tests.
    static func document() throws -> JSONValue { try parsed.get() }

    /// Returns the value at a reference such as `#/components/schemas/Record`.
    private static func value(at reference: String, in document: JSONValue) -> JSONValue? {
        reference.split(separator: "/").dropFirst().reduce(document) { value, name in value?[String(name)] }
    }

    /// Returns all values of the members with this name.
    private static func all(_ name: String, in json: JSONValue) -> [JSONValue] {
        switch json {
        case .object(let members): members.flatMap { ($0.name == name ? [$0.value] : []) + all(name, in: $0.value) }
        case .array(let elements): elements.flatMap { all(name, in: $0) }
        default: []
        }
    }

    private static func described(_ operation: Contract.Operation, in document: JSONValue) throws -> JSONValue {
        try #require(document["paths"]?[operation.row.path]?[operation.row.method.rawValue.lowercased()])
    }

    @Test func everyReferenceHasATarget() throws {
        let document = try Self.document()
        #expect(document["openapi"] == .string("3.1.0"))
        let references = Set(
            Self.all("$ref", in: document).compactMap { json -> String? in
                if case .string(let text) = json { text } else { nil }
            })
        #expect(references.count > 100)
        for reference in references {
            #expect(Self.value(at: reference, in: document) != nil, "\(reference)")
        }
    }

    @Test func aDocumentHasTheSchemaAndTheExampleOfEachCard() throws {
        let document = try Self.document()
        let schemas = try #require(document["components"]?["schemas"])
        let content = try Self.described(.submitDocuments, in: document)["requestBody"]?["content"]?["application/json"]
        for kind in try Self.edition.get().kinds {
            #expect(schemas[kind.code]?["properties"]?["form_code"]?["const"] == .string(kind.code))
            for field in kind.fields where field.requirement != .computed && field.requirement != .assigned {
                let described = field.path.split(separator: ".").reduce(schemas[kind.code]) { schema, name in
                    schema?["properties"]?[String(name)]
                }
                #expect(described != nil, "\(kind.code) \(field.path)")
            }
            #expect(schemas[kind.code]?["$schema"] == nil, "only a whole document may have this member")
            #expect(schemas["Document"]?["discriminator"]?["mapping"]?[kind.code] != nil, "\(kind.code)")
            #expect(content?["examples"]?[kind.code]?["value"]?["form_code"] == .string(kind.code))
        }
    }

    @Test(arguments: [DocumentKind.correction, .cancellation, .zero])
    func intakeAcceptsTheExampleOfEachAct(act: DocumentKind) throws {
        let content = try Self.described(.submitDocuments, in: Self.document())["requestBody"]?["content"]
        let example = try #require(content?["application/json"]?["examples"]?[act.rawValue]?["value"])
        var checker = Checker(catalogue: try Catalogue.embedded())
        // The clock shows 20 December 2026.
        let context = CheckContext(territory: nil, receivedMilliseconds: 1_797_724_800_000)
        guard case .accepted(let document) = checker.check(example.bytes(), in: context) else {
            Issue.record("refused: \(example.line)")
            return
        }
        #expect(document.act == act)
    }

    @Test func credentialsAndRolesAreThoseOfTheTableOfRights() throws {
        let document = try Self.document()
        let isOpen = Set([
            Contract.Operation.signIn, .signOut, .listCatalogue, .showKind, .showSchema, .showExample, .listCodes,
            .showContract,
            .checkProceeding,
        ])
        for operation in Contract.Operation.all {
            let described = try Self.described(operation, in: document)
            #expect((described["security"] == .array([])) == isOpen.contains(operation), "\(operation.id)")
            for role in OfficerRole.allCases {
                let isGranted = AccessTable.grant(of: operation, for: role) != nil
                #expect((described["x-roles"]?[role.rawValue] != nil) == isGranted, "\(operation.id) \(role)")
            }
        }
        let schemes = document["components"]?["securitySchemes"]
        #expect(schemes?["bearer"]?["scheme"] == .string("bearer"))
        #expect(schemes?["certificate"]?["type"] == .string("mutualTLS"))
        let search = try Self.described(.findPersons, in: document)["x-roles"]?["requester"]
        #expect(search?.line == #"{"reach":"nation","needs":["basis-and-purpose"]}"#)
    }

    @Test func theServerReadsTheExampleOfEachRequest() throws {
        let document = try Self.document()
        var count = 0
        for operation in Contract.Operation.all {
            guard case .one(let type)? = operation.row.request else { continue }
            let content = try Self.described(operation, in: document)["requestBody"]?["content"]?["application/json"]
            let example = try #require(content?["example"], "\(operation.id)")
            let request = try #require(type as? any ContractValue.Type, "\(operation.id)")
            #expect(throws: Never.self, "\(operation.id)") { try request.init(json: example) }
            count += 1
        }
        #expect(count > 20)
    }

    @Test func problemsHaveTheStatusesAndCodesOfTheServer() {
        for code in NodeError.Code.allCases {
            let status = NodeError(code, "").problem.status
            let declared = DeclaredProblem.all.first { $0.codes.contains(code.rawValue) }
            #expect(declared?.status == status, "\(code)")
        }
        let refused = ProblemAnswer.refused([])
        #expect(DeclaredProblem.all.contains { $0.status == refused.status && $0.codes.contains(refused.code) })
        #expect(Set(DeclaredProblem.all.flatMap(\.codes)).count == DeclaredProblem.all.flatMap(\.codes).count)
    }

    @Test func anOperationDeclaresTheProblemsThatItCanAnswer() throws {
        let document = try Self.document()
        func statuses(_ operation: Contract.Operation) throws -> [String] {
            guard case .object(let answers)? = try Self.described(operation, in: document)["responses"] else {
                return []
            }
            return answers.map(\.name)
        }
        #expect(try statuses(.showContract) == ["200", "400", "401", "403", "413", "500", "503"])
        #expect(try statuses(.signIn).contains("429"))
        #expect(try statuses(.submitDocuments).contains("415"))
        #expect(try !statuses(.listRecords).contains("default"), "a client knows every status")
    }
}
