package import Law
import Synchronization

/// OpenAPI 3.1 description of `/v1`. It is built from the table of operations, the table of rights, the schemas of
/// requests and answers, and the card kinds of an edition.
package enum OpenAPI {
    /// Description with the cards of the edition that was requested last. It has about a megabyte, and any caller may
    /// request it.
    private static let last = Mutex<(edition: Edition, bytes: [UInt8])?>(nil)

    /// Returns the bytes of the description.
    package static func bytes(for edition: Edition) -> [UInt8] {
        last.withLock { last in
            if let last, last.edition === edition { return last.bytes }
            let bytes = document(for: edition).bytes()
            last = (edition, bytes)
            return bytes
        }
    }

    package static func document(for edition: Edition) -> JSONValue {
        let cards = OpenAPICards(edition: edition)
        var paths: [JSONValue.Member] = []
        for operation in Operation.all {
            let row = operation.row
            let method = JSONValue.Member(row.method.rawValue.lowercased(), description(of: operation, cards))
            if let at = paths.firstIndex(where: { $0.name == row.path }),
                case .object(let methods) = paths[at].value
            {
                paths[at].value = .object(methods + [method])
            } else {
                paths.append(.init(row.path, .object([method])))
            }
        }
        return .members([
            "openapi": .string("3.1.0"),
            "info": .members([
                "title": .string("Esep"), "version": .string("1"), "description": .string(introduction),
            ]),
            "jsonSchemaDialect": .string("https://json-schema.org/draft/2020-12/schema"),
            "paths": .object(paths),
            "components": .members([
                "schemas": .object(OpenAPIBodies.schemas + OpenAPIProblems.schemas + cards.schemas),
                "responses": OpenAPIProblems.responses,
                "securitySchemes": OpenAPIRights.schemes,
            ]),
        ])
    }

    private static let introduction = """
        Territories register documents of legal statistics. The centre merges them and keeps the national registers. \
        Later versions can add members to any response, but remove none. Errors are RFC 9457 problems; clients should \
        branch on `code`. If `definite` is false, the request may have had an effect: retry it with the same doc_id, \
        which is idempotent, or query the result.

        `x-roles` lists the roles of officers that may use an operation, their scope, and what else the request needs. \
        Requests without credentials can use the operations without `security`.
        """

    private static func description(of operation: Operation, _ cards: OpenAPICards) -> JSONValue {
        let row = operation.row
        var members: [JSONValue.Member] = [
            .init("operationId", .string(operation.id)), .init("summary", .string(row.summary)),
            .init("description", .string(place(operation) + OpenAPIRights.sentence(about: operation))),
            .init("security", OpenAPIRights.security(of: operation)),
            .init("x-roles", OpenAPIRights.roles(of: operation)),
        ]
        let parameters = parameters(of: row)
        if !parameters.isEmpty { members.append(.init("parameters", .array(parameters))) }
        if let body = OpenAPIBodies.request(of: operation, cards) { members.append(.init("requestBody", body)) }
        members.append(.init("responses", OpenAPIBodies.responses(of: operation)))
        return .object(members)
    }

    /// Returns a sentence about the node that answers, with a space at its end.
    private static func place(_ operation: Operation) -> String {
        let row = operation.row
        if row.isNational, operation.isForwardedForSomeRole {
            return "Served by the centre. A territory forwards it only for a signed-in officer, and stores nothing. "
        }
        return switch row.scope {
        case .here: ""
        case .centre: "Served by the centre. A territory forwards it and stores nothing. "
        case .operatorCentre: "Only at a node of the centre. The leader answers. "
        case .operatorHere: "Served by the node that receives the request. "
        }
    }

    private static func parameters(of row: OperationRow) -> [JSONValue] {
        let inPath = row.namesInPath.map { parameter($0, place: "path", isRequired: true, meaning: meaning(of: $0)) }
        let inQuery = row.query.map {
            parameter($0.name, place: "query", isRequired: $0.isRequired, meaning: $0.meaning)
        }
        return inPath + inQuery
    }

    /// Returns the meaning of a name in a path.
    private static func meaning(of name: String) -> String {
        switch name {
        case "number":
            """
            A provisional number (KZ-75/2026/CR-1/000123-P), a confirmed number (2026/00000123), or the number of a \
            register entry. Slashes can be written as %2F.
            """
        case "kind": "A card kind, such as CR-1."
        case "approval": "The number of a request that needs a second officer."
        case "form": "A form, such as 1-M."
        case "code": "A sender's code, as in sender_subject of its documents; or a resource's code."
        default: "A register type, such as 3."
        }
    }

    private static func parameter(_ name: String, place: String, isRequired: Bool, meaning: String) -> JSONValue {
        .members([
            "name": .string(name), "in": .string(place), "required": .bool(isRequired),
            "description": .string(meaning),
            "schema": .members(["type": .string(name == "limit" ? "integer" : "string")]),
        ])
    }
}

extension OperationRow {
    /// Names in braces in the path, such as `number`.
    package var namesInPath: [String] {
        path.split(separator: "/").filter { $0.hasPrefix("{") }.map { String($0.dropFirst().dropLast()) }
    }
}
