import Contract
import Law
import NodeBase

/// Work of the centre that a territory forwards only for an officer who has signed in.
extension Answering {
    /// Code of the refusal of a document that only the centre can register.
    private static let wrongPlace = "P003"

    /// Returns nil if the request is of another kind, or if this node does not forward it for its caller.
    func answerForOfficer(_ question: Question) async throws(ProblemAnswer) -> Reply? {
        guard isTerritory, question.isForwardedForOfficer else { return nil }
        guard question.call.operation.has(.isAmendment) else { return try await forward(question) }
        if await isStepOfCentre(question) {
            let reply = try await forward(question)
            await awaitStep(reply, of: question)
            return reply
        }
        let local: Reply
        do throws(ProblemAnswer) { local = try await answerHere(question) } catch { local = .problem(error) }
        guard Self.needsCentre(local) else { return local }
        do throws(ProblemAnswer) {
            return try await forward(question)
        } catch {
            // The local refusal would hide that the centre may have made the change.
            guard error.isDefinite else { throw error }
            return local
        }
    }

    /// Returns true if this node has stored nothing, because it lacks the record or may not change it.
    private static func needsCentre(_ reply: Reply) -> Bool {
        guard reply.status >= 400, let problem = try? ProblemAnswer(json: reply.json()), problem.isDefinite else {
            return false
        }
        return problem.code == NodeError.Code.notFound.rawValue || problem.problems.contains { $0.code == wrongPlace }
    }

    /// Decides before the step is validated, because the centre fills in required fields of some steps.
    private func isStepOfCentre(_ question: Question) async -> Bool {
        guard question.call.operation == .takeStep, let request: StepRequest = try? question.call.request(),
            let found = await ownProceeding(of: question)
        else { return false }
        let meant = found.next.filter { next in
            (request.kind ?? next.kind) == next.kind
                && next.field.map { request.fields[$0] == .string(next.state) } != false
        }
        return !meant.isEmpty && meant.allSatisfy { $0.place == Proceeding.Step.Place.centre.rawValue }
    }

    /// Waits up to two seconds until a step of the centre has arrived, so that the officer's next request sees it.
    private func awaitStep(_ reply: Reply, of question: Question) async {
        guard reply.status < 400, let taken = try? AcknowledgementAnswer(json: reply.json()) else { return }
        for _ in 0..<40 {
            guard let found = await ownProceeding(of: question),
                !found.steps.contains(where: { $0.number == taken.number }),
                (try? await Task.sleep(for: .milliseconds(50))) != nil
            else { return }
        }
    }

    private func ownProceeding(of question: Question) async -> ProceedingAnswer? {
        let call = ServiceCall(.showProceeding, names: question.call.names, caller: question.call.caller)
        guard case .value(let value)? = try? await handlers.answer(call) else { return nil }
        return value as? ProceedingAnswer
    }
}

extension Question {
    /// True if a territory may forward the request because of the officer who makes it.
    var isForwardedForOfficer: Bool {
        guard let officer, officer.sender == nil else { return false }
        return call.operation.isForwarded(for: officer.role)
    }
}
