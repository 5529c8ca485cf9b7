/// OpenAPI descriptions of the request and the answers of an operation.
enum OpenAPIBodies {
    static func request(of operation: Operation, _ cards: OpenAPICards) -> JSONValue? {
        switch operation.row.request {
        case nil: nil
        case .documents:
            .members([
                "required": .bool(true), "description": .string(OpenAPICards.acts),
                "content": .members([
                    "application/json": .members([
                        "schema": .members(["$ref": .string("#/components/schemas/Document")]),
                        "examples": cards.examples,
                    ]),
                    "application/x-ndjson": .members([
                        "schema": .members([
                            "type": .string("string"), "description": .string("One document on each line."),
                        ])
                    ]),
                ]),
            ])
        case .bytes:
            .members(["required": .bool(true), "content": content("application/octet-stream", .string)])
        case .some(let request):
            .members([
                "required": .bool(true),
                "content": content(
                    "application/json", shape(of: request),
                    example: operation == .takeStep ? cards.step.json : operation.row.example),
            ])
        }
    }

    static func responses(of operation: Operation) -> JSONValue {
        let row = operation.row
        var members: [JSONValue.Member]
        if case .documents = row.answer {
            members = ["200", "201"].map { .init($0, storedDocuments) }
        } else {
            // A catalogue's schema has a content type of its own.
            let type = operation == .showSchema ? "application/schema+json" : "application/json"
            let answer = response("The answer.", content(type, shape(of: row.answer)))
            members = statuses(of: row).map { .init(String($0), answer) }
        }
        return .object(members + OpenAPIProblems.responses(of: row))
    }

    /// Returns the statuses of successful answers. A repeated correction has another status than a new one.
    private static func statuses(of row: OperationRow) -> [Int] {
        if case .one(let type) = row.answer, type == AcknowledgementAnswer.self { return [200, 201] }
        return [row.status]
    }

    private static let storedDocuments = response(
        """
        Stored (201). The status is 200 for a duplicate, for check=only, and for a stream, which gets a line for each \
        document (schema DocumentAnswer).
        """,
        .members([
            "application/json": .members([
                "schema": Shape.either([
                    .reference(AcknowledgementAnswer.self),
                    .object(["sound": .flag], optional: ["warnings": .list(.reference(DocumentProblemAnswer.self))]),
                ]).json
            ]),
            "application/x-ndjson": .members(["schema": Shape.string.json]),
        ]))

    /// Named schemas that operations refer to.
    static let schemas: [JSONValue.Member] = {
        let rows = Operation.all.map(\.row)
        let shapes = rows.flatMap { [$0.request, $0.answer].compactMap { $0 }.map(shape) }
        let streamed = [AcknowledgementAnswer.schema, DocumentAnswer.schema, ProblemAnswer.schema]
        let all = (shapes.flatMap(\.uses) + streamed).reduce(into: [String: JSONValue]()) { all, schema in
            all.merge(schema.all) { first, _ in first }
        }
        return all.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) }
    }()

    private static func content(_ type: String, _ shape: Shape, example: JSONValue? = nil) -> JSONValue {
        let example = example.map { [JSONValue.Member("example", $0)] } ?? []
        return .object([.init(type, .object([.init("schema", shape.json)] + example))])
    }

    private static func response(_ text: String, _ content: JSONValue) -> JSONValue {
        .members(["description": .string(text), "content": content])
    }

    private static func shape(of content: OperationRow.Content) -> Shape {
        switch content {
        case .one(let type): .reference(type)
        case .list(let type): .list(.reference(type))
        case .anything, .bytes, .documents: .anything
        }
    }
}
