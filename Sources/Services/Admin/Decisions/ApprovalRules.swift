package import Contract
package import Law
package import NodeBase
package import Records

/// Rules for requests that need a second officer. They only use the law in force, so that they can be tested without a
/// node.
package struct ApprovalRules {
    package var approvals: ApprovalRegister
    package var officers: OfficerRegister
    package var today: Day

    package init(approvals: ApprovalRegister, officers: OfficerRegister, today: Day) {
        self.approvals = approvals
        self.officers = officers
        self.today = today
    }

    /// Days in which a second officer can agree to a request.
    package static let days = 7
    /// Days in which operators can object to a request about one of them. Afterwards it needs no consent: otherwise a
    /// lost phone could lock out a centre for ever.
    package static let objectionDays = 3
    /// Number of requests that can wait at the same time. Each of them occupies the keyrings of the centre.
    package static let waitingMost = 100

    /// Roles with requests that two officers decide. To disable such an officer needs consent, too: nobody else may be
    /// able to agree afterwards.
    static let rolesOfTwo: Set<String> = {
        let roles = OfficerRole.allCases.filter { role in
            Contract.Operation.all.contains { operation in
                let needs = AccessTable.grant(of: operation, for: role)?.needs ?? []
                return needs.contains(.secondOfficer) || needs.contains(.secondOfficerForSome)
            }
        }
        return Set(roles.map(\.rawValue))
    }()

    /// True if two logins of one person could agree with each other, because the centre knows the person of no officer.
    package var mayBeOnePerson: Bool {
        officers.isInSetup && !officers.knowsPersons
            && Self.rolesOfTwo.contains { officers.active(role: $0, on: today) > 1 }
    }

    /// Requests to which a second officer can still agree.
    package var waiting: [Approval] { approvals.undecided.filter { state(of: $0) == "waiting" } }

    /// Returns the state as answers name it. A request can expire without a decision.
    package func state(of approval: Approval) -> String {
        switch approval.state {
        case .waiting: today <= approval.until ? "waiting" : "expired"
        case .given: "given"
        case .withdrawn: "withdrawn"
        }
    }

    // MARK: Asking

    /// Returns true if the request must wait for consent. The table of rights has already demanded it for this kind of
    /// request. During setup, the first officer of a role decides alone until there is a second one. Afterwards no
    /// officer does, even if all others have left.
    package func needsConsent(
        to operation: Contract.Operation, _ body: [UInt8], role: OfficerRole, of caller: Caller
    ) -> Bool {
        let isAlone =
            officers.isInSetup
            ? !officers.hasHadTwoOfficers(role: role.rawValue, until: today)
            : isExempt(ServiceCall(operation, body: body, caller: caller))
        if isAlone { return false }
        guard operation == .changeOfficer, let request = try? OfficerChangeRequest(bytes: body),
            request.verb == OfficerRules.Verb.disable.rawValue, let officer = officers.officer(request.login)
        else { return true }
        return officer.isActive(on: today) && Self.rolesOfTwo.contains(officer.role) && officer.login != caller.login
    }

    /// Returns the operator whom the request changes, if it needs no consent when nobody objects in time. Operators can
    /// ask to disable one of them. A system account can also ask for a new password of an operator, or for another
    /// operator, because all may have left or lost their phones.
    package func operatorOpenToObjection(in request: StoredRequest, of asker: Caller) -> String? {
        guard let change = request.officerChange else { return nil }
        let role = OfficerRole.operator.rawValue
        let isOpen =
            switch OfficerRules.Verb(rawValue: change.verb) {
            case .disable: isActive(change.login, role)
            case .add: asker.login == nil && change.role == role
            case .reset: asker.login == nil && officers.officer(change.login)?.role == role
            case .token, nil: false
            }
        return isOpen ? change.login : nil
    }

    /// Throws if the caller cannot ask for consent, or if nobody could give it.
    package func checkAsker(_ caller: Caller, of request: StoredRequest, role: OfficerRole) throws(NodeError) {
        let isOpen = operatorOpenToObjection(in: request, of: caller) != nil
        guard caller.login != nil || isOpen else {
            throw NodeError(
                .refused,
                "This request needs two officers, and a system account does not show who uses it. Nothing was changed.",
                remedy: "Sign in with `esep sign-in LOGIN`, then repeat the command.")
        }
        let needsIINs = !recordsMissingIIN(request.officerChange)
        guard isOpen || hasSecond(role.rawValue, beside: caller, needsIINs: needsIINs) else { throw noSecond(role) }
        // Approvers see a request by its dry run, so a full queue must not refuse that.
        guard request.operation.isDryRun(request.body) || waiting.count < Self.waitingMost else {
            throw NodeError(
                .busy, "\(Self.waitingMost) requests wait for a second officer already. Nothing was changed.",
                remedy: "Look at them with `esep approve list`, and withdraw those that are not needed.")
        }
    }

    private func noSecond(_ role: OfficerRole) -> NodeError {
        NodeError(
            .refused,
            "This needs two officers with the role \(role.rawValue), and no other one can agree. Nothing was changed.",
            remedy: officers.isInSetup ? wayToSecondOfficerInSetup(role) : wayToSecondOfficer(role))
    }

    private func wayToSecondOfficerInSetup(_ role: OfficerRole) -> Sentence {
        let unknown = unknownPersons(among: activeLogins(role.rawValue)).joined(separator: ", ")
        var remedy: Sentence =
            role == .operator
            ? """
            Another person runs `esep officer add LOGIN --role operator` on the machine of a centre node, without \
            signing in. If you are the only operator, you agree to it at once, or else \(Self.objectionDays) days \
            later: `esep approve list`.
            """
            : "Ask the operators to appoint another one: `esep officer add LOGIN --role \(role.rawValue)`."
        if !unknown.isEmpty {
            remedy += " The IIN of \(unknown) can be given in the same way: `esep officer reset LOGIN --iin -`."
        }
        return remedy
    }

    /// Returns true if an officer of the role can agree to a request of the caller.
    private func hasSecond(_ role: String, beside caller: Caller, needsIINs: Bool) -> Bool {
        guard let login = caller.login else { return false }
        return officers.list.contains { officer in
            isActive(officer.login, role) && !officers.areOneOfficer(login, officer.login)
                && (!needsIINs || unknownPersons(among: [login, officer.login]).isEmpty)
        }
    }

    // MARK: Answering

    /// Returns the waiting request with this number.
    package func waiting(_ number: String) throws(NodeError) -> Approval {
        guard let approval = UInt32(number).flatMap({ approvals.approvals[$0] }) else {
            throw NodeError(
                .notFound, "There is no request \(number). Nothing was changed.", remedy: "See `esep approve list`.",
                field: "approval")
        }
        let state: String
        switch approval.state {
        case .waiting where today <= approval.until: return approval
        case .waiting: state = "Request \(number) expired on \(approval.until.adding(days: 1).text)"
        case .given(let officer):
            throw NodeError(
                .conflict, "Request \(number) was approved by \(officer). It is not executed a second time.",
                remedy: "Check its result. Repeat the original command only if the change is missing.",
                field: "approval")
        case .withdrawn(let officer): state = "Request \(number) was withdrawn by \(officer)"
        }
        throw NodeError(
            .conflict, "\(state). Nothing was changed.",
            remedy: "If it is still needed, repeat the original command.", field: "approval")
    }

    /// Returns the first day on which a request about an operator needs no consent.
    package func objectionEnd(of approval: Approval) -> Day {
        approval.until.adding(days: Self.objectionDays - Self.days)
    }

    /// Returns true if the request can be carried out without a second officer: nobody has objected in time, or the
    /// system account has asked, and the caller is the only operator.
    package func isUndisputed(_ request: StoredRequest, _ approval: Approval, by caller: Caller) -> Bool {
        let asker = Caller(officer: approval.officer)
        guard operatorOpenToObjection(in: request, of: asker) != nil else { return false }
        guard asker.login == nil, let login = caller.login else { return objectionEnd(of: approval) <= today }
        return activeLogins(OfficerRole.operator.rawValue) == [login] || objectionEnd(of: approval) <= today
    }

    /// Returns true if the request gives an officer a password or a token of which the asker and the one who agrees get
    /// one half each. Without an objection in time, one officer carries out the request alone and gets the whole one.
    package func halvesSecret(_ request: StoredRequest, _ approval: Approval) -> Bool {
        if request.operation == .changeOfficers { return true }
        switch request.officerChange.flatMap({ OfficerRules.Verb(rawValue: $0.verb) }) {
        case .add, .reset, .token: break
        case .disable, nil: return false
        }
        let isOpen = operatorOpenToObjection(in: request, of: Caller(officer: approval.officer)) != nil
        return !isOpen || today < objectionEnd(of: approval)
    }

    /// Throws unless the caller can carry out an undisputed request.
    package func checkUndisputed(_ approval: Approval, _ caller: Caller) throws(NodeError) {
        if let login = caller.login, !isActive(login, approval.role) { throw Self.otherRole(approval) }
        if let first = Caller(officer: approval.officer).login { try checkFirst(first, of: approval) }
    }

    /// Throws unless the caller is another officer of the role, and the first officer can still sign in.
    package func checkApprover(
        _ caller: Caller, of approval: Approval, _ request: StoredRequest? = nil
    ) throws(NodeError) {
        guard let login = caller.login else {
            if Caller(officer: approval.officer).login == nil { throw openToObjection(approval) }
            throw NodeError(
                .refused, "A system account does not show who uses it, so it cannot approve. Nothing was changed.",
                remedy: "Sign in with `esep sign-in LOGIN`, then repeat the command.")
        }
        guard caller.officer != approval.officer else {
            throw NodeError(
                .refused, "You made request \(approval.number) yourself. Nothing was changed.",
                remedy: """
                    Ask another \(approval.role) to run `esep approve \(approval.number)`. To end the request, run \
                    `esep approve withdraw \(approval.number)`.
                    """, field: "approval")
        }
        guard isActive(login, approval.role) else { throw Self.otherRole(approval) }
        guard let first = Caller(officer: approval.officer).login else { throw openToObjection(approval) }
        try checkFirst(first, of: approval)
        guard !officers.areOnePerson(first, login) else {
            throw NodeError(
                .refused,
                "\(first) and \(login) are logins of one person, so they cannot agree with each other. "
                    + "Nothing was changed.",
                remedy: "Ask another \(approval.role) to run `esep approve \(approval.number)`.", field: "approval")
        }
        let unknown = unknownPersons(among: [first, login]).joined(separator: ", ")
        guard unknown.isEmpty || recordsMissingIIN(request?.officerChange) else {
            throw NodeError(
                .refused,
                "The IIN of \(unknown) is not known, so \(first) and \(login) may be one person. Nothing was changed.",
                remedy: lacksTwoOperators
                    ? wayToSecondOfficer(.operator) : "An operator gives the IIN: `esep officer reset LOGIN --iin -`.",
                field: "approval")
        }
        guard !officers.areDeputyAndReplaced(first, login) else {
            throw NodeError(
                .refused,
                "Of \(first) and \(login), one is the deputy of the other, so they count as one officer. "
                    + "Nothing was changed.",
                remedy: "Ask another \(approval.role) to run `esep approve \(approval.number)`.", field: "approval")
        }
    }

    private func openToObjection(_ approval: Approval) -> NodeError {
        NodeError(
            .refused,
            "Request \(approval.number) comes from a system account, which does not show who uses it. "
                + "Nothing was changed.",
            remedy: """
                If nobody objects, run `esep approve \(approval.number)` from \(objectionEnd(of: approval).text) on.
                """, field: "approval")
    }

    private func checkFirst(_ login: String, of approval: Approval) throws(NodeError) {
        guard !isActive(login, approval.role) else { return }
        throw NodeError(
            .refused,
            "\(login), who made request \(approval.number), is no active \(approval.role). Nothing was changed.",
            remedy: "If the request is still needed, make it yourself.", field: "approval")
    }

    /// Throws unless the caller made the request or has the same role. A withdrawal changes nothing else, so the system
    /// account is enough.
    package func checkWithdrawer(_ caller: Caller, of approval: Approval) throws(NodeError) {
        guard let login = caller.login, caller.officer != approval.officer, !isActive(login, approval.role) else {
            return
        }
        throw Self.otherRole(approval)
    }

    /// Returns true if the caller may see the content of the request.
    package func shows(_ approval: Approval, to caller: Caller) -> Bool {
        guard let login = caller.login else { return approval.role == OfficerRole.operator.rawValue }
        return isActive(login, approval.role)
    }

    private func isActive(_ login: String, _ role: String) -> Bool {
        officers.officer(login).map { $0.role == role && $0.isActive(on: today) } ?? false
    }

    private static func otherRole(_ approval: Approval) -> NodeError {
        NodeError(
            .forbidden, "Request \(approval.number) belongs to the role \(approval.role). Nothing was changed.",
            remedy: "Ask another officer of that role.", field: "approval")
    }
}
