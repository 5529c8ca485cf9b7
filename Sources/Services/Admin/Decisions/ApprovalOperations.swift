package import Contract
import Law
package import NodeBase
import Records
package import StoreBase
import TerritoryShard

/// Requests that need a second officer. The first officer's request is stored, and nothing else is done. It is carried
/// out when a second officer of the same role agrees. `OfficerSecrets.tidy` deletes it when it no longer waits.
package struct ApprovalOperations {
    let law: LawInForce
    let decisions: DecisionOperations
    let officers: OfficerOperations
    let members: MemberOperations
    let secrets: OfficerSecrets
    let outcomes: ApprovalOutcomes
    /// Returns what a request for a destruction concerns, without names.
    let concerned: @Sendable (PersonalChangeRequest) throws(NodeError) -> [JSONValue.Member]
    /// Returns true if the change of a request is in effect.
    let isInEffect: @Sendable (ServiceCall) async throws(NodeError) -> Bool
    /// Answers a request at once, without asking a second officer.
    let carryOut: Handlers.Handler

    package init(
        law: LawInForce, decisions: DecisionOperations, officers: OfficerOperations, members: MemberOperations,
        secrets: OfficerSecrets, outcomes: ApprovalOutcomes,
        concerned: @escaping @Sendable (PersonalChangeRequest) throws(NodeError) -> [JSONValue.Member],
        isInEffect: @escaping @Sendable (ServiceCall) async throws(NodeError) -> Bool,
        carryOut: @escaping Handlers.Handler
    ) {
        self.law = law
        self.decisions = decisions
        self.officers = officers
        self.members = members
        self.secrets = secrets
        self.outcomes = outcomes
        self.concerned = concerned
        self.isInEffect = isInEffect
        self.carryOut = carryOut
    }

    private var rules: ApprovalRules {
        let law = law.current
        return ApprovalRules(approvals: law.approvals, officers: law.officers, today: SystemClock.today)
    }

    package func add(to handlers: inout Handlers) {
        handlers[.listApprovals] = { call throws(NodeError) in .list(try await list(call.caller)) }
        handlers.repeats[.decideApproval] = { call throws(NodeError) in try await repeated(call) }
        handlers[.decideApproval] = { call throws(NodeError) in
            let request: ApprovalRequest = try call.request()
            if request.verb == "approve", let done = try await finishedChange(call) { return .value(done) }
            if let known = UInt32(call.name("approval")).flatMap({ rules.approvals.approvals[$0] }),
                rules.shows(known, to: call.caller), let result = outcomes.repetition(of: known.number)
            {
                throw result
            }
            let approval = try rules.waiting(call.name("approval"))
            guard request.verb == "approve" else { return .value(try await withdraw(approval, call.caller)) }
            return try await approve(approval, request, call.caller)
        }
    }

    // MARK: Asking

    /// Stores the request and throws `.needsSecondOfficer`, or returns if the request needs no consent now. In both
    /// cases the change of an officer needs the caller's password.
    package func requireSecondOfficer(for call: ServiceCall, role: OfficerRole) async throws(NodeError) {
        guard rules.needsConsent(to: call.operation, call.body, role: role, of: call.caller) else {
            try requireAnotherPerson(in: call)
            return try await requirePassword(for: call)
        }
        if try isWaived(call) { return }
        var call = call
        if call.operation == .changeMembers {
            let change: MemberChangeRequest = try call.request()
            // Such a request proposes nothing. If the group changes first, `requireStillPermitted` refuses it.
            if try await members.isInEffect(change) { return }
            call.query[MembershipBasis.parameter] = try await members.basis(of: change).text
        }
        let request = StoredRequest(call)
        if call.operation.isDryRun(call.body) { return try rules.checkAsker(call.caller, of: request, role: role) }
        if let same = try waiting(like: request.bytes, of: call.caller) {
            try await requirePassword(for: call)
            throw try needsSecondOfficer(same, call)
        }
        try rules.checkAsker(call.caller, of: request, role: role)
        try await checkPossible(call)
        let id = try await secrets.keep(request: request.bytes)
        let approval = try await ask(call, role, request: id)
        throw try needsSecondOfficer(approval, call)
    }

    /// True if the present state exempts the request from approval, whoever asks.
    private func isWaived(_ call: ServiceCall) throws(NodeError) -> Bool {
        if [.registerSender, .closeSender].contains(call.operation) { return !law.current.isOn(.requiresLoadApproval) }
        guard call.operation == .issueToken else { return false }
        return try !officers.tokens.opensPresentData(call.request())
    }

    /// Throws if the officer of a running request was disabled, or if its exemption from approval has ended.
    package func requireStillPermitted(_ call: ServiceCall, secondOfficer role: OfficerRole?) throws(NodeError) {
        let rules = rules
        if let login = call.caller.login, rules.officers.officer(login)?.isDisabled == true {
            throw NodeError(.forbidden, "\(login) was disabled during the request, so the change was not made.")
        }
        guard let role, rules.needsConsent(to: call.operation, call.body, role: role, of: call.caller),
            try !isWaived(call)
        else { return }
        throw .outdatedPlan
    }

    /// Throws if a sole operator adds a login with the own IIN, which could approve nothing.
    private func requireAnotherPerson(in call: ServiceCall) throws(NodeError) {
        let rules = rules
        guard let login = call.caller.login, let change = StoredRequest(call).officerChange,
            rules.addsSecondOperator(change, by: login), let own = rules.officers.person(login),
            try officers.planned(OfficerChanges(call), by: [call.caller]).flatMap(\.others)
                .contains(.officerPerson(login: change.login, mark: own))
        else { return }
        throw NodeError(
            .refused, "This IIN is your own. Nothing was changed.", remedy: rules.wayToSecondOfficer(.operator),
            field: "iin")
    }

    private func changeMembers(_ call: ServiceCall) async throws(NodeError) -> MemberChangeAnswer {
        guard case .value(let answer as MemberChangeAnswer) = try await carryOut(call) else { throw .movedOn }
        return answer
    }

    private func requirePassword(for call: ServiceCall) async throws(NodeError) {
        if call.operation.changesOfficers { try await officers.requirePassword(in: call) }
    }

    private func needsSecondOfficer(_ approval: Approval, _ call: ServiceCall) throws(NodeError) -> NodeError {
        let (rules, asker, request) = (rules, Caller(officer: approval.officer), StoredRequest(call))
        let end = rules.operatorOpenToObjection(in: request, of: asker).map { _ in rules.objectionEnd(of: approval) }
        let halves = try rules.halvesSecret(request, approval) ? officers.firstHalves(in: call, of: approval) : []
        let isList = call.operation == .changeOfficers
        var error = NodeError.needsSecondOfficer(
            approval, firstHalf: isList ? nil : halves.first?.password, consentEnds: end)
        if isList { error.firstHalves = halves }
        error.approval = UInt64(approval.number)
        return error
    }

    /// Returns the waiting request of this officer with the same content. The officer has repeated the command.
    private func waiting(like request: [UInt8], of caller: Caller) throws(NodeError) -> Approval? {
        for approval in rules.waiting where approval.officer == caller.officer {
            if try secrets.request(approval.request) == request { return approval }
        }
        return nil
    }

    /// Throws if the request would be refused even with consent, as far as this can be known before.
    private func checkPossible(_ call: ServiceCall) async throws(NodeError) {
        try await requireFinishedDerivation(for: call)
        switch call.operation {
        case .changeOfficer, .changeOfficers: try await requirePassword(for: call)
        case .enactEdition:
            let request: EditionEnactRequest = try call.request()
            try decisions.check(request, call.caller)
        case .registerSender:
            let request: SenderRegisterRequest = try call.request()
            let act = try ActRequest(request.act)
            try decisions.check(try decisions.matters(of: request, act), act, call.caller)
        case .closeSender: _ = try await decisions.loads.reconcile(call)
        case .issueCertificate:
            let request: CertificateIssueRequest = try call.request()
            _ = try ServerCertificates.hosts(request.names)
        default: if call.operation.hasDryRun { _ = try await carryOut(call.asDryRun) }
        }
    }

    private func requireFinishedDerivation(for call: ServiceCall) async throws(NodeError) {
        if call.operation.has(.commitsFigures) { _ = try await DerivationGuard(decisions.store) }
    }

    /// Attempts to get a number for a request. Each failure means that another request got the number.
    private static let attempts = 10

    /// Commits the question to the second officer. Another question can take the next number at the same moment.
    private func ask(
        _ call: ServiceCall, _ role: OfficerRole, request: [UInt8]
    ) async throws(NodeError) -> Approval {
        let today = SystemClock.today
        for _ in 1...Self.attempts {
            let approval = Approval(
                number: law.current.approvals.next, operation: call.operation.id, role: role.rawValue,
                officer: call.caller.officer, request: request, until: today.adding(days: ApprovalRules.days))
            do throws(NodeError) {
                try await decide(.asked(approval), approval, call.caller)
                return approval
            } catch {
                guard error.isDefinite, law.current.approvals.next > approval.number else { throw error }
            }
        }
        throw NodeError(
            .busy, "Many requests for a second officer arrive at this moment. Nothing was changed.",
            remedy: "Repeat the command in a few seconds.")
    }

    private func decide(_ step: ApprovalStep, _ approval: Approval, _ caller: Caller) async throws(NodeError) {
        let act = ActRequest(
            number: "request \(approval.number)", date: SystemClock.today,
            basis: "\(approval.operation), requested by \(approval.officer)")
        try await decisions.decide([.approval(step)], act, caller)
    }

    // MARK: Answering

    private func approve(
        _ approval: Approval, _ consent: ApprovalRequest, _ caller: Caller
    ) async throws(NodeError) -> Answer {
        let stored = try secrets.request(approval.request).flatMap { StoredRequest(bytes: $0) }
        let rules = rules
        // Either officer can be disabled until the request is carried out, for example by another approved request.
        let checkOfficers: Preconditions.Check = { () throws(NodeError) in
            let rules = self.rules
            if let stored, rules.isUndisputed(stored, approval, by: caller) {
                try rules.checkUndisputed(approval, caller)
            } else {
                try rules.checkApprover(caller, of: approval, stored)
            }
        }
        try checkOfficers()
        guard let request = stored else {
            throw NodeError(
                .notFound, "This node does not hold the content of request \(approval.number). Nothing was changed.",
                remedy: "Withdraw it with `esep approve withdraw \(approval.number)`, and repeat the original command.")
        }
        let call = request.call(of: approval.officer, approvedBy: caller)
        if request.operation.changesOfficers {
            _ = try officers.planned(OfficerChanges(call), by: [call.caller, caller])
            try await officers.requirePassword(of: caller, agreeingBy: consent)
        }
        if request.operation == .changeMembers {
            try await Preconditions.holding(checkOfficers) { () async throws(NodeError) in
                try await prepareVoters(call, approval)
            }
            // A change that is outdated or unsafe by now must not use the approval up.
            _ = try await changeMembers(call.asDryRun)
        }
        try await requireFinishedDerivation(for: call)
        // Committed first, so that two officers who agree at the same moment do not carry out the request twice.
        do throws(NodeError) {
            try await Preconditions.holding(checkOfficers) { () async throws(NodeError) in
                try await decide(.given(number: approval.number), approval, caller)
            }
        } catch {
            throw error.isDefinite ? error : .unknownApproval(approval)
        }
        do throws(NodeError) {
            outcomes.set(.running, for: approval.number)
            let isHalved = rules.halvesSecret(request, approval)
            let answer = try await Preconditions.holding(checkOfficers) { () async throws(NodeError) -> Answer in
                isHalved ? try await officers.change(call, halving: approval) : try await carryOut(call)
            }
            outcomes.set(.done, for: approval.number)
            return answer
        } catch {
            outcomes.set(error.isDefinite ? .failed(error.sentence) : nil, for: approval.number)
            var error = error
            let note: Sentence =
                "The approval of request \(approval.number) is used up: repeat the original command to ask again."
            error.remedy = error.remedy.isEmpty ? note : "\(error.remedy) \(note)"
            throw error
        }
    }

    /// Returns the request if the caller has withdrawn it, or has approved it and it was carried out.
    private func repeated(_ call: ServiceCall) async throws(NodeError) -> ApprovalAnswer? {
        let request: ApprovalRequest = try call.request()
        guard let approval = UInt32(call.name("approval")).flatMap({ rules.approvals.approvals[$0] }) else {
            return nil
        }
        switch approval.state {
        case .withdrawn(call.caller.officer) where request.verb == "withdraw": break
        case .given(call.caller.officer) where request.verb == "approve":
            // The repeat of a membership change shows the present group.
            guard try await isDone(approval, call.caller), try await finishedChange(call) == nil else { return nil }
        default: return nil
        }
        return try await answer(approval, call.caller)
    }

    /// Returns true if this node has carried out an approved request. After a failover, the present state decides.
    private func isDone(_ approval: Approval, _ caller: Caller) async throws(NodeError) -> Bool {
        if let isDone = outcomes.isDone(approval.number) { return isDone }
        guard let request = try secrets.request(approval.request).flatMap({ StoredRequest(bytes: $0) }) else {
            return false
        }
        // A request that would be refused now proves nothing. The officer is then told to check its result.
        return (try? await isInEffect(request.call(of: approval.officer, approvedBy: caller))) ?? false
    }

    /// Returns the present group if the call repeats the approval of a membership change that is in effect.
    private func finishedChange(_ call: ServiceCall) async throws(NodeError) -> MemberChangeAnswer? {
        guard let approval = UInt32(call.name("approval")).flatMap({ rules.approvals.approvals[$0] }),
            case .given = approval.state, rules.shows(approval, to: call.caller),
            let request = try secrets.request(approval.request).flatMap({ StoredRequest(bytes: $0) }),
            request.operation == .changeMembers, let change = try? MemberChangeRequest(bytes: request.body),
            try await members.isInEffect(change)
        else { return nil }
        var plan = try await changeMembers(request.call(of: approval.officer, approvedBy: call.caller).asDryRun)
        plan.finish(isChanged: false)
        return plan
    }

    /// Waits for new voters before the approval is committed, so that an interruption does not use the approval up.
    private func prepareVoters(_ call: ServiceCall, _ approval: Approval) async throws(NodeError) {
        let request: MemberChangeRequest = try call.request()
        guard [.promote, .replace].contains(request.verb) else { return }
        let voters = NewVoters { step throws(NodeError) in
            var call = call
            call.body = step.bytes
            return try await changeMembers(call)
        }
        if let delay = try await voters.prepare(request) {
            throw NodeError(
                .conflict, delay.sentence,
                remedy: "Request \(approval.number) still awaits approval. Approve it again when the nodes are ready.",
                field: "nodes")
        }
        // During the wait, the request can be withdrawn.
        _ = try rules.waiting(String(approval.number))
    }

    private func withdraw(_ approval: Approval, _ caller: Caller) async throws(NodeError) -> ApprovalAnswer {
        try rules.checkWithdrawer(caller, of: approval)
        try await decide(.withdrawn(number: approval.number), approval, caller)
        return try await answer(law.current.approvals.approvals[approval.number] ?? approval, caller)
    }

    // MARK: Listing

    /// Warnings for operators about requests that one person could carry out alone.
    package var warnings: [String] {
        guard rules.mayBeOnePerson else { return objectionWarnings }
        let unknown = """
            The centre knows the IIN of no officer, so two logins of one person can agree with each other. Give the \
            IINs while officers are optional: `esep officer reset LOGIN --iin -`.
            """
        return [unknown] + objectionWarnings
    }

    /// Warnings about requests that change an operator if nobody objects.
    private var objectionWarnings: [String] {
        let rules = rules
        return rules.waiting.compactMap { approval in
            let asker = Caller(officer: approval.officer)
            let bytes: [UInt8]?
            do throws(NodeError) {
                bytes = try secrets.request(approval.request)
            } catch {
                return "request \(approval.number) cannot be read, and may change an operator: see `esep approve list`"
            }
            guard let request = bytes.flatMap({ StoredRequest(bytes: $0) }),
                let login = rules.operatorOpenToObjection(in: request, of: asker)
            else { return nil }
            let end = rules.objectionEnd(of: approval).text
            guard request.officerChange?.verb == OfficerRules.Verb.disable.rawValue else {
                return """
                    request \(approval.number) gives the operator \(login) a new password without approval from \(end) \
                    on: see `esep approve list`
                    """
            }
            return """
                request \(approval.number) disables the operator \(login) without approval from \(end) on: see `esep \
                approve list`
                """
        }
    }

    /// Returns the waiting requests and the latest others.
    private func list(_ caller: Caller) async throws(NodeError) -> [ApprovalAnswer] {
        let rules = rules
        let oldest = Int(rules.approvals.next) - Limits.listLines
        var answers: [ApprovalAnswer] = []
        for approval in rules.approvals.list
        where Int(approval.number) >= oldest || rules.state(of: approval) == "waiting" {
            answers.append(try await answer(approval, caller))
        }
        return answers
    }

    private func answer(_ approval: Approval, _ caller: Caller) async throws(NodeError) -> ApprovalAnswer {
        let rules = rules
        let decidedBy =
            switch approval.state {
            case .waiting: ""
            case .given(let officer), .withdrawn(let officer): officer
            }
        let bytes = try rules.shows(approval, to: caller) ? secrets.request(approval.request) : nil
        let request = bytes.flatMap { StoredRequest(bytes: $0) }
        var shown = request?.shown ?? .null
        if caller.login == nil, rules.officers.areRequired { shown = shown.withoutIINs }
        if case .object(let members) = shown, let request, rules.state(of: approval) == "waiting" {
            do throws(NodeError) {
                shown = .object(members + (try await extent(of: request, caller)))
            } catch {
                // A fault must not hide other requests. The second officer sees why its extent is unknown.
                shown = .object(members + [.init("extent_unknown", .string(error.description))])
            }
        }
        return ApprovalAnswer(
            number: UInt64(approval.number), operation: approval.operation, role: approval.role,
            officer: approval.officer, until: approval.until.text, state: rules.state(of: approval),
            decidedBy: decidedBy, request: shown)
    }

    /// Returns what a request would change, if its own members do not say it.
    private func extent(of request: StoredRequest, _ caller: Caller) async throws(NodeError) -> [JSONValue.Member] {
        if request.operation == .changePersonal, let change = try? PersonalChangeRequest(bytes: request.body) {
            return try concerned(change)
        }
        guard request.operation == .enactEdition, let edition = try? EditionEnactRequest(bytes: request.body),
            case .value(let before as EditionFilesAnswer) = try await carryOut(
                ServiceCall(.showEdition, query: ["at": edition.from], caller: caller))
        else { return [] }
        return EditionChanges(from: before.files, to: edition.files).members
    }
}

extension NodeError {
    /// The approval may be committed, but the request was not carried out.
    fileprivate static func unknownApproval(_ approval: Approval) -> NodeError {
        NodeError(
            .noLeader,
            "Request \(approval.number) was not carried out. It is not known whether your approval was stored.",
            remedy: """
                See `esep approve list`. If the request is still waiting, approve it again. If it is given, \
                \(approval.officer) must repeat the original command.
                """,
            isDefinite: false)
    }

    /// - Parameters:
    ///   - firstHalf: the asker's half of the new password or token; nil if nobody gets half of one.
    ///   - consentEnds: first day on which the request needs no consent; nil if it always needs one.
    fileprivate static func needsSecondOfficer(
        _ approval: Approval, firstHalf: String?, consentEnds: Day?
    ) -> NodeError {
        let first: Sentence? = firstHalf.map {
            "Write down \($0) as the first half of the new password or token: only you see it. "
        }
        let later: Sentence? = consentEnds.map {
            " From \($0.text) on, you can run this command yourself, if nobody objects."
        }
        let isOfficers = Caller(officer: approval.officer).login != nil
        let next: Sentence =
            isOfficers
            ? "Another \(approval.role) signs in and runs `esep approve \(approval.number)`."
            : "If there is only one operator, this operator signs in and runs `esep approve \(approval.number)`."
        return NodeError(
            .needsSecondOfficer,
            "This needs a second \(approval.role). Request \(approval.number) is stored until \(approval.until.text). "
                + "Nothing else was done.",
            remedy: (first ?? "") + next + (later ?? ""))
    }
}

extension JSONValue {
    /// The request without the IINs of officers, which only an officer who has signed in may read.
    fileprivate var withoutIINs: JSONValue {
        switch self {
        case .object(let members):
            .object(members.filter { $0.name != "iin" }.map { .init($0.name, $0.value.withoutIINs) })
        case .array(let values): .array(values.map(\.withoutIINs))
        default: self
        }
    }
}

extension ServiceCall {
    /// The same request with `dry_run`, which shows the consequences without a change.
    fileprivate var asDryRun: ServiceCall {
        guard case .object(let members)? = try? JSONReader.read(body) else { return self }
        var call = self
        call.body =
            JSONValue.object(members.filter { $0.name != "dry_run" } + [.init("dry_run", .bool(true))]).bytes()
        return call
    }
}
