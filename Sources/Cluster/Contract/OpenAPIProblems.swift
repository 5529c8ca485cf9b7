/// Problems of the API by HTTP status, with their codes. A test compares them with the server's answers.
package struct DeclaredProblem: Sendable {
    package let status: Int
    package let codes: [String]
    /// Meaning of the status, for the description and the reference page.
    package let meaning: String

    package static let all = [
        DeclaredProblem(400, ["invalid"], "The request is invalid. `field` names the invalid member or parameter."),
        DeclaredProblem(401, ["not-signed-in"], "There are no credentials, or they are not accepted."),
        DeclaredProblem(
            403, ["forbidden", "operator-only", "not-open", "foreign-page"],
            "The caller lacks the permission, or the request lacks the basis or purpose."),
        DeclaredProblem(404, ["not-found", "no-such-path"], "Nothing was found under this name or number."),
        DeclaredProblem(
            405, ["other-method"], "The path does not support this method. `Allow` lists the supported ones."),
        DeclaredProblem(408, ["too-slow"], "The body did not arrive in time."),
        DeclaredProblem(
            409, ["conflict", "wrong-role", "needs-second-officer"],
            "The current state or the kind of node does not allow this, or a second officer must approve."),
        DeclaredProblem(413, ["too-large"], "The request is too large."),
        DeclaredProblem(
            415, ["unsupported-type", "unsupported-encoding"],
            "The content type is not supported, or the body is compressed."),
        DeclaredProblem(
            422, ["refused", "document-refused"], "A rule forbids this. `problems` lists the faults of a document."),
        DeclaredProblem(429, ["slowed-down"], "There were too many attempts. Wait, then try again."),
        DeclaredProblem(
            500, ["damaged", "inner"], "An internal error occurred, or a file is damaged. The node's log has details."),
        DeclaredProblem(502, ["no-line"], "The request needs the centre, and the node has no connection to it."),
        DeclaredProblem(
            503, ["busy", "no-leader", "starting", "stopping"],
            "The node is temporarily unavailable. Retry the request."),
        DeclaredProblem(504, ["timed-out"], "The request timed out."),
        DeclaredProblem(507, ["read-only"], "The node is read-only at the moment."),
    ]

    private init(_ status: Int, _ codes: [String], _ meaning: String) {
        self.status = status
        self.codes = codes
        self.meaning = meaning
    }
}

/// OpenAPI descriptions of problems.
enum OpenAPIProblems {
    /// Schemas by status. Without a name, a generator of code makes one type for each operation and status.
    static let schemas: [JSONValue.Member] = DeclaredProblem.all.map { problem in
        let codes = JSONValue.members(["properties": .members(["code": .members(["enum": .texts(problem.codes)])])])
        let parts = JSONValue.array([Shape.reference(ProblemAnswer.self).json, codes])
        return .init(name(problem.status), .members(["allOf": parts]))
    }

    /// Responses by status, to which the operations refer.
    static let responses = JSONValue.object(
        DeclaredProblem.all.map { problem in
            let schema = JSONValue.members(["$ref": .string("#/components/schemas/" + name(problem.status))])
            return .init(
                name(problem.status),
                .members([
                    "description": .string(problem.meaning),
                    "content": .object([.init(ProblemAnswer.contentType, .members(["schema": schema]))]),
                ]))
        })

    private static func name(_ status: Int) -> String { "Problem\(status)" }

    /// Returns references to the problems that an operation can answer.
    static func responses(of row: OperationRow) -> [JSONValue.Member] {
        statuses(of: row).map { status in
            .init("\(status)", .members(["$ref": .string("#/components/responses/" + name(status))]))
        }
    }

    private static func statuses(of row: OperationRow) -> [Int] {
        let reachesOtherNodes = !row.traits.contains(.needsNoLeader)
        let isPost = row.method == .post
        var statuses: Set = [400, 401, 403, 413, 500, 503]
        if !row.namesInPath.isEmpty || isPost || reachesOtherNodes { statuses.insert(404) }
        // A number contains slashes, so its end can be the end of another operation's path.
        if row.namesInPath.contains("number") { statuses.insert(405) }
        if isPost || row.isNational || reachesOtherNodes { statuses.formUnion([409, 422]) }
        if row.request != nil { statuses.formUnion([408, 415]) }
        if reachesOtherNodes { statuses.formUnion([502, 504]) }
        if isPost || reachesOtherNodes { statuses.insert(507) }
        if row.traits.contains(.isThrottled) { statuses.insert(429) }
        return statuses.sorted()
    }
}
