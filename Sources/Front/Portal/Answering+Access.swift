import Contract
import NodeBase

/// Rights of callers. Every request passes `judge` before anything is done for it.
extension Answering {
    /// Request whose caller has a right to the operation.
    struct Admitted: Sendable {
        /// The request with the reach and the reasons of its caller.
        var question: Question
        var grant: Grant
    }

    /// Judges a request, and journals the attempt of a signed-in officer to go beyond the role.
    func judge(_ question: Question) async throws(ProblemAnswer) -> Admitted {
        do throws(ProblemAnswer) {
            return try judged(question)
        } catch {
            // Commands list the territories for a note under their answers, and do not always know the caller's role.
            if question.officer != nil, error.isBeyondRole, question.call.operation != .listTerritories {
                await node.noteRefusal(of: question.call.operation, question.call.caller)
            }
            throw error
        }
    }

    /// Returns why a network caller has no officer's right to an operation, before the body is read.
    func refusal(of operation: Contract.Operation, to officer: KnownOfficer?) -> ProblemAnswer? {
        guard let officer else { return .needsOfficer(operation) }
        do throws(ProblemAnswer) {
            _ = try AccessGate(areOfficersRequired: true, territory: territory).right(to: operation, of: officer)
            return nil
        } catch {
            return error
        }
    }

    private func judged(_ question: Question) throws(ProblemAnswer) -> Admitted {
        let officers = node.officers
        let isAccountlessRegistrar =
            question.call.operation == .submitDocuments && question.asker == .systemAccount
            && officers.letsSystemAccountRegister
        let gate = AccessGate(
            areOfficersRequired: officers.areRequired, territory: territory, forwarder: question.call.caller.territory,
            isInSetup: officers.isInSetup, letsSystemAccountRegister: isAccountlessRegistrar)
        var question = question
        let grant = try gate.grant(of: question.neededRight, to: question.asker) { () throws(ProblemAnswer) in
            let reasons = try question.reasons()
            (question.call.caller.basis, question.call.caller.purpose) = (reasons.basis, reasons.purpose)
            return reasons
        }
        question.call.caller.sender = question.officer?.sender
        question.call.caller.role = isAccountlessRegistrar ? .registrar : question.officer?.role
        question.call.caller.reach =
            switch grant.reach {
            case .territory: .territory(question.officer?.territory ?? territory ?? "")
            case .found: .found
            case .decided: .decided
            case .nation, .cluster, .own: .nation
            }
        return Admitted(question: question, grant: grant)
    }

    /// Refuses an officer whose dismissal the centre can have lost. Access to a machine of the centre vouches for an
    /// operator, who must complete the recovery.
    func requireCurrentOfficer(of question: Question, isForwarded: Bool) throws(ProblemAnswer) {
        let operation = question.call.operation
        guard let officer = question.officer, AccessTable.grant(of: operation, for: nil) == nil,
            !operation.has(.isOpenDuringRecovery)
        else { return }
        // A follower has checked its own socket before it forwards the request.
        let isLocal = isForwarded ? question.call.caller.territory == nil : question.isOperator
        if officer.role == .operator, isLocal { return }
        do throws(NodeError) { try node.requireCurrentOfficers() } catch { throw error.problem }
    }

    /// Stores the request and throws its number if a second officer must agree first. Only the centre's leader calls
    /// this, before it does anything.
    func requireSecondOfficer(for admitted: Admitted) async throws(ProblemAnswer) {
        guard let role = secondOfficer(for: admitted) else { return }
        let call = admitted.question.call
        // A request that cannot be read must not wait for an officer.
        if case .one(let type)? = call.operation.row.request, let type = type as? any ContractValue.Type {
            do throws(ContractError) {
                _ = try type.init(bytes: call.body)
            } catch {
                throw .invalid(
                    Sentence(error.sentence), remedy: "`/v1/openapi.json` describes the request.", field: error.field)
            }
        }
        try await asked { () async throws(NodeError) in try await node.requireSecondOfficer(for: call, role: role) }
    }

    /// Answers a request that needs no second officer now. It commits nothing once it has lost its permission.
    func answerWhilePermitted(_ admitted: Admitted) async throws(ProblemAnswer) -> Reply {
        let (node, question) = (node, admitted.question)
        guard !isTerritory, !question.call.operation.isRead else { return try await answerHere(question) }
        let (call, role) = (question.call, secondOfficer(for: admitted))
        let check: Preconditions.Check = { () throws(NodeError) in
            try node.requireStillPermitted(call, secondOfficer: role)
        }
        return try await Preconditions.holding(check) { () async throws(ProblemAnswer) in try await answerHere(question)
        }
    }

    /// Returns the role of the second officer that the table of rights demands; nil if it demands none.
    private func secondOfficer(for admitted: Admitted) -> OfficerRole? {
        let (needs, call) = (admitted.grant.needs, admitted.question.call)
        guard !isTerritory,
            needs.contains(.secondOfficer)
                || (needs.contains(.secondOfficerForSome)
                    && SecondOfficer.isNeededWithoutDryRun(for: call.operation, call.body))
        else { return nil }
        return admitted.question.officer?.role ?? .operator
    }
}

extension Question {
    /// Caller as `AccessGate` judges callers.
    fileprivate var asker: AccessGate.Asker {
        if let officer { return .officer(officer) }
        if isOperator { return .systemAccount }
        return isOperatorOfTerritory ? .systemAccountOfTerritory : .stranger
    }

    /// Operation whose row in `AccessTable` decides. Released programs also ask `showJournal` who looked at a person.
    fileprivate var neededRight: Contract.Operation {
        let namesPerson = call.query["person"] != nil || call.query["iin"] != nil
        return call.operation == .showJournal && namesPerson ? .searchJournal : call.operation
    }

    /// Returns basis and purpose from the query or the body. The reason of a correction is both, and so is the basis of
    /// a decision about persons: these requests have no other member for the journal.
    fileprivate func reasons() throws(ProblemAnswer) -> AccessGate.Reasons {
        let (caller, body) = (call.caller, call.body)
        guard row.method != .get, !body.isEmpty else {
            return AccessGate.Reasons(basis: caller.basis, purpose: caller.purpose)
        }
        let fields: JSONFields
        do throws(ContractError) {
            fields = try JSONFields(JSONReader.read(body))
        } catch {
            throw .invalid(
                Sentence(error.sentence), remedy: "`/v1/openapi.json` describes the request.", field: error.field)
        }
        func first(_ given: String, _ names: String...) -> String {
            if !given.isEmpty { return given }
            return names.lazy.compactMap { (try? fields.optionalText($0)) ?? nil }.first ?? ""
        }
        return AccessGate.Reasons(
            basis: first(caller.basis, "basis", "reason"), purpose: first(caller.purpose, "purpose", "reason", "basis"))
    }
}
