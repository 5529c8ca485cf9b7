import Contract
import Law
import NodeBase
import Pages
import Synchronization

extension Answering {
    /// Responds with a request that needs approval, and with the content of its page. Each read for the description
    /// is a query of the caller, so the same rights and the same audit log apply as in the web UI.
    func describeRequest(_ number: String, for question: Question) async throws(ProblemAnswer) -> Reply {
        let language = try await asked { () async throws(NodeError) in try question.call.language() }
        let officer = question.officer
        let api = PageNode(
            answering: self, officer: officer, language: language,
            systemAccount: officer == nil && question.isOperator ? question.call.caller.officer : nil,
            isOnSocket: question.isOperator)
        // Another node describes the request itself. Its queries must not get the rights of this node.
        let isLocal = question.call.caller.territory == nil
        let all: [ApprovalAnswer] = isLocal ? try await api.list(.listApprovals) : []
        guard let approval = all.first(where: { String($0.number) == number }) else {
            throw NodeError(
                .notFound, "There is no request \(number). Nothing was changed.", remedy: "See `esep approve list`."
            ).problem
        }
        let visitor = Visitor(
            login: officer?.login ?? "", name: "", role: officer?.role ?? .operator, territory: nil, place: territory)
        var visit = Visit(
            language: language, path: "", visitor: visitor, formToken: "", node: api, catalogue: node.catalogue,
            now: PageServer.now)
        addNamesAndSettings(to: &visit)
        var reply = Reply.json(.values([await approval.described(for: visit)]))
        reply.isIncomplete = api.answers.areIncomplete.load(ordering: .relaxed)
        return reply
    }

    func addNamesAndSettings(to visit: inout Visit) {
        visit.senderName = { [node] in node.name(ofSender: $0) }
        visit.officerName = { [node] in node.name(ofOfficer: $0) }
        visit.demandsBasis = !node.answersLooksWithoutBasis
    }
}
