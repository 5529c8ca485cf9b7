import Contract
import Law
import Pages
import Synchronization

/// Stand-in for the node of a page. It gives prepared answers, and remembers what it was asked. A document without a
/// prepared answer is checked as by a real node, and gets `number`.
final class PreparedNode: Asking {
    struct Question: Hashable {
        var operation: Contract.Operation
        var names: [String: String]
        var query: [String: String]
        var body: JSONValue?
    }

    static let number = "KZ-39/2026/CR-1/000417-P"

    /// Time of the node, in Unix milliseconds.
    let now: UInt64
    private let answers: [Contract.Operation: Result<JSONValue, ProblemAnswer>]
    private let asked = Mutex<[Question]>([])

    init(
        _ answers: [Contract.Operation: JSONValue] = [:], refusing problems: [Contract.Operation: ProblemAnswer] = [:],
        now: UInt64 = 1_797_854_400_000
    ) {
        self.answers = answers.mapValues { .success($0) }.merging(problems.mapValues { .failure($0) }) { $1 }
        self.now = now
    }

    var questions: [Question] { asked.withLock { $0 } }

    /// A page that reaches its limit has a successor.
    func page(
        _ operation: Contract.Operation, query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> ListPage {
        let json = try await ask(operation, names: [:], query: query, body: body)
        let rows = ListPage(json, cursor: nil, total: nil).rows.count
        return ListPage(json, cursor: query["limit"] == "\(rows)" ? "next" : nil, total: nil)
    }

    func ask(
        _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> JSONValue {
        asked.withLock { $0.append(Question(operation: operation, names: names, query: query, body: body)) }
        if let answer = answers[operation] { return try answer.get() }
        guard [.submitDocuments, .openProceeding].contains(operation), let body, let outcome = try? check(body) else {
            throw .invalid("The test has no answer to \(operation.id).")
        }
        let language = Language(rawValue: query["language"] ?? "") ?? .en
        switch outcome {
        case .refused(let problems):
            throw ProblemAnswer(
                code: "document-refused", status: 422, title: "", detail: "",
                problems: problems.map { Self.answer($0, language) })
        case .accepted(let document):
            let warnings = document.warnings.map { Self.answer($0, language) }
            if query["check"] == "only" {
                return .members(["sound": .bool(true), "warnings": .values(warnings)])
            }
            return AcknowledgementAnswer(number: Self.number, isRepeat: false, warnings: warnings).json
        }
    }

    func check(_ document: JSONValue) throws -> CheckOutcome {
        var checker = Checker(catalogue: try CardDesk.catalogue.get())
        return checker.check(document.bytes(), in: CheckContext(territory: nil, receivedMilliseconds: now))
    }

    private static func answer(_ problem: Problem, _ language: Language) -> DocumentProblemAnswer {
        DocumentProblemAnswer(
            code: problem.code, field: problem.path, message: problem.message[language],
            remedy: problem.remedy[language])
    }
}
