import Contract
import Law
import NodeBase
import Pages
import Synchronization

/// The API as pages call it, in the name of one officer. Each question is judged like a request to `/v1`.
struct PageNode: Asking {
    let answering: Answering
    /// Nil for a visitor who has not signed in.
    let officer: KnownOfficer?
    /// Language for reasons of refused documents.
    let language: Language
    /// Name of the OS user, if the caller uses the node's socket without a sign-in.
    var systemAccount: String?
    /// True if the caller uses the node's socket, with or without a sign-in.
    var isOnSocket = false
    let answers = Answers()

    /// Summary of the answers that one page has got.
    final class Answers: Sendable {
        let areIncomplete = Atomic(false)
        let hasWritten = Atomic(false)
        /// Values of `Reply.unreadable`.
        let unreadable = Mutex<Set<String>>([])
    }

    func ask(
        _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> JSONValue {
        try await reply(operation, names: names, query: query, body: body).json
    }

    func page(
        _ operation: Contract.Operation, query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> ListPage {
        let (json, reply) = try await reply(operation, names: [:], query: query, body: body)
        var page = ListPage(json, cursor: reply.cursor, total: reply.total)
        page.uncompared = reply.uncompared
        return page
    }

    private func reply(
        _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
    ) async throws(ProblemAnswer) -> (json: JSONValue, reply: Reply) {
        // Another node finds the operation by its path again. With one more word, it can be the path of another one.
        let path = OperationMatch.find(method: operation.row.method.rawValue, segments: operation.segments(names))
        guard (try? path.get())?.operation == operation else { throw .invalid("The number or name cannot be read.") }
        var query = query
        if query["language"] == nil, operation.row.query.contains(where: { $0.name == "language" }) {
            query["language"] = language.rawValue
        }
        var caller = Caller(officer: systemAccount ?? "")
        caller.isTyping = query.removeValue(forKey: ImportedRow.mark) == nil
        let call = ServiceCall(operation, names: names, query: query, body: body?.bytes() ?? [], caller: caller)
        let question = Question(call, isOperator: isOnSocket, officer: try await present())
        if !operation.isRead, !operation.isInterruptible { answers.hasWritten.store(true, ordering: .relaxed) }
        // A form can read a list between two writes, and must not stop there.
        let client = answers.hasWritten.load(ordering: .relaxed) ? nil : ClientPresence.current
        let reply = await ClientPresence.$current.withValue(client) { await answering.answer(question) }
        if reply.isIncomplete { answers.areIncomplete.store(true, ordering: .relaxed) }
        if let names = reply.unreadable { answers.unreadable.withLock { _ = $0.insert(names) } }
        let json: JSONValue
        let problem: ProblemAnswer?
        do throws(ContractError) {
            json = try reply.json()
            problem = reply.status < 400 ? nil : try ProblemAnswer(json: json)
        } catch {
            throw NodeError(
                .inner, "The answer to \(operation.id) cannot be read.", remedy: "Compare the versions of the nodes."
            ).problem
        }
        if let problem { throw problem }
        return (json, reply)
    }

    /// Returns the officer with the present role. An import asks for hours after its page was sent, and the officer can
    /// lose the right meanwhile.
    private func present() async throws(ProblemAnswer) -> KnownOfficer? {
        guard let officer else { return nil }
        do throws(NodeError) {
            var present = try await answering.node.officers.officer(officer.login, forwardedBy: nil, pass: nil)
            present.pass = officer.pass
            return present
        } catch {
            throw error.problem
        }
    }
}
