import Contract
import NodeBase

/// Reads that any member of the centre serves from its own store.
extension Answering {
    /// Returns nil if the request must be forwarded to the leader.
    func answerAtFollower(_ question: Question) async -> Reply? {
        guard question.call.operation.has(.isCountedByFollowers) else { return nil }
        return await node.readAtFollower { () async -> Reply? in
            do throws(ProblemAnswer) {
                return try await answerWithCurrentRights(question)
            } catch {
                // The leader covers for a faulty follower, but not for an overloaded one.
                let isFault = error.status >= 500 && error.code != NodeError.Code.busy.rawValue && !Task.isCancelled
                return isFault ? nil : Self.refusal(error)
            }
        }
    }

    /// Responds with a page of the feed. A page can be too large to forward.
    func answerFeed(_ question: Question) async throws(ProblemAnswer) -> Reply {
        try await asked { () async throws(NodeError) in
            try await node.readWithoutForwarding { () async -> Reply in
                do throws(ProblemAnswer) {
                    return try await answerWithCurrentRights(question)
                } catch {
                    return Self.refusal(error)
                }
            }
        }
    }

    /// Authorises the request again, because the entries up to the read index can have changed the caller's rights.
    private func answerWithCurrentRights(_ question: Question) async throws(ProblemAnswer) -> Reply {
        var question = question
        if let known = question.officer {
            var officer = try await asked { () async throws(NodeError) in
                try await node.officers.officer(known.login, forwardedBy: nil, pass: nil)
            }
            officer.sender = known.sender
            question.officer = officer
        }
        question = try await judge(question).question
        try requireCurrentOfficer(of: question, isForwarded: false)
        if question.row.takesBasisInQuery { try await requireBasis(question.call) }
        return try await answerHere(question)
    }

    private static func refusal(_ problem: ProblemAnswer) -> Reply {
        var problem = problem
        problem.isDefinite = true
        return .problem(problem)
    }
}
