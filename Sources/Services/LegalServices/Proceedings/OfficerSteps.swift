package import Admin
import Contract
import Law
package import NodeBase
import StoreBase
import TerritoryShard

/// Steps that officers take in proceedings at the centre, some with the consent of a second officer.
package struct OfficerSteps {
    let cards: any DocumentService
    let queries: RecordQueries
    let proceedings: ProceedingQueries
    let approvals: ApprovalOperations

    package init(
        cards: any DocumentService, queries: RecordQueries, proceedings: ProceedingQueries,
        approvals: ApprovalOperations
    ) {
        self.cards = cards
        self.queries = queries
        self.proceedings = proceedings
        self.approvals = approvals
    }

    private var today: Day { SystemClock.today }

    package func takeStep(_ call: ServiceCall) async throws(NodeError) -> SubmissionOutcome {
        let (document, found, seen) = try await stepDocument(call)
        if let role = call.caller.role ?? (call.caller.sender == nil ? .operator : nil),
            try found.needsSecondOfficer(for: document, in: cards.catalogue)
        {
            // No officer is asked about a step that is not possible.
            let (problems, facts) = try judged(document, in: found, call.caller)
            guard problems.isEmpty else { return .refused(problems) }
            try found.requireUnchanged(since: seen)
            var shown = call
            shown.names[Self.seenName] = found.basis.text
            shown.names.merge(facts) { own, _ in own }
            try await approvals.requireSecondOfficer(for: shown, role: role)
        }
        return try await cards.take(step: document, seen: seen, caller: call.caller)
    }

    /// Name under which a request for a second officer keeps the digest of the cards that the first one saw.
    private static let seenName = "rests_on"

    /// Judges a step without taking it. Returns its problems, and the facts on which it rests.
    private func judged(
        _ document: [UInt8], in found: FoundProceeding, _ caller: Caller
    ) throws(NodeError) -> (problems: [Problem], facts: [String: String]) {
        switch cards.checked(document, caller) {
        case .failure(let refusal): return (refusal.problems, [:])
        case .success(let step):
            let judgement = found.judgement(of: caller.stepRole, at: cards.judgingNode, today: today)
            if let problem = try cards.problem(of: step, in: found, by: judgement) { return ([problem], [:]) }
            let needs = judgement.needs(of: Values(step.values), kind: step.kind)
            return ([], try StepNeeds(cards: cards, queries: queries, found: found, today: today).facts(behind: needs))
        }
    }

    /// Cancels a record, unless an earlier decision would then count again without its second officer.
    package func cancel(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let record = try await cards.amendment(of: number, caller).record
        if let problem = try cards.problemOfCancellation(record) { return .refused([problem]) }
        return try await cards.cancel(number: number, reason: reason, caller: caller)
    }

    private func stepDocument(
        _ call: ServiceCall
    ) async throws(NodeError) -> (document: [UInt8], found: FoundProceeding, seen: String?) {
        let request: StepRequest = try call.request()
        let found = try await proceedings.openProceeding(call.name("number"), call.caller)
        try found.requireLast(request.after)
        let document = StepDocument(
            found: found, request: try ClaimActs(queries: queries, claim: found).completed(request),
            body: AuthorName.centre.place, officer: call.caller.officer, today: today)
        return (try document.bytes(), found, call.names[Self.seenName] ?? request.restsOn)
    }

    /// Registers a step to which a second officer has agreed.
    package func takeApprovedStep(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let (document, _, seen) = try await stepDocument(call)
        switch try await cards.take(step: document, seen: seen, caller: call.caller) {
        case .registered(let number, _), .repeated(let number):
            return .value(AcknowledgementAnswer(number: number, isRepeat: false))
        case .refused(let problems):
            throw NodeError(
                .refused, Sentence(problems.map(\.message.en).joined(separator: " ")),
                remedy: Sentence(problems.first?.remedy.en ?? ""))
        case .sound: preconditionFailure("a step was checked and not registered")
        }
    }
}

extension FoundProceeding {
    /// Returns true if the step in a document needs the consent of a second officer.
    func needsSecondOfficer(for document: [UInt8], in catalogue: Catalogue) throws(NodeError) -> Bool {
        let needing = state.nextSteps(in: edition).filter(\.step.needsSecondOfficer)
        guard !needing.isEmpty, let fields = try? JSONFields(JSONReader.read(document)) else { return false }
        return needing.contains { next in
            guard let path = next.field.flatMap({ edition.kind(next.step.kind)?.field($0)?.path }) else { return true }
            return fields.value(path) == .string(next.state.code)
        }
    }
}
