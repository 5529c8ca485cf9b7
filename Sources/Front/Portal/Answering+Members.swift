import Contract
import NodeBase

/// Requests that can remove the leader to which a follower forwards them.
extension Answering {
    /// Number of repetitions. Each one waits a few seconds for the next leader.
    private static let repetitions = 3

    /// Forwards a request to the leader. A leader that removes itself can lose its connections before it responds, so
    /// the next leader is asked for the result.
    func forwardToLeader(_ admitted: Admitted) async throws(ProblemAnswer) -> Reply {
        do throws(ProblemAnswer) {
            return try await forward(admitted.question)
        } catch {
            guard !error.isDefinite, Self.isRepeatable(admitted.question.call) else { throw error }
            for _ in 0..<Self.repetitions {
                guard let reply = await repetition(of: admitted) else { continue }
                guard reply.status == 200 else { break }
                guard var change = try? MemberChangeAnswer(json: reply.json()) else { return reply }
                // The repetition finds the change in effect, because the first attempt has made it.
                change.isChanged = change.isDone
                return .json(change)
            }
            throw error
        }
    }

    /// True if a second execution has no further effect. An approval is never executed twice.
    private static func isRepeatable(_ call: ServiceCall) -> Bool {
        guard call.operation == .changeMembers else { return call.operation == .decideApproval }
        return (try? MemberChangeRequest(bytes: call.body))?.verb != .rekey
    }

    /// Returns the reply of the present leader; nil if there is no leader yet, or if it has not responded.
    private func repetition(of admitted: Admitted) async -> Reply? {
        let reply: Reply
        do throws(ProblemAnswer) {
            if await node.asksLeader() {
                reply = try await forward(admitted.question)
            } else {
                try await requireSecondOfficer(for: admitted)
                reply = try await answerWhilePermitted(admitted)
            }
        } catch {
            reply = .problem(error)
        }
        return reply.status == NodeError.noLeader.problem.status ? nil : reply
    }
}
