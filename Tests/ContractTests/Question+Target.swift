import Contract
import NodeBase
import Portal
import Testing

extension Question {
    /// Reads a request as the HTTP server does. Throws the problem of a request without an operation.
    init(
        _ method: String, _ target: String, _ body: String = "", from caller: String = "system:root",
        isOperator: Bool = true
    ) throws {
        let target = try #require(RequestTarget(target))
        switch OperationMatch.find(method: method, segments: target.segments) {
        case .success(let match):
            self.init(
                ServiceCall(
                    match.operation, names: match.names, query: target.query, body: Array(body.utf8),
                    caller: Caller(officer: caller)), isOperator: isOperator)
        case .failure(let mismatch):
            throw ProblemAnswer(mismatch, method: method, segments: target.segments)
        }
    }
}
