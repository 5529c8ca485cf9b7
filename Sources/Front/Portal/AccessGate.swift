package import Contract
package import NodeBase

/// Judgement whether a caller may use an operation. It depends only on `AccessTable` and on the values here.
package struct AccessGate: Hashable, Sendable {
    /// True if every caller must be an officer. If false, callers who have not signed in keep the rights that they had
    /// before the nation had officers.
    package var areOfficersRequired: Bool
    /// Territory whose node judges; nil at the centre.
    package var territory: String?
    /// Territory whose node has forwarded the request; nil if the caller is connected to this node.
    package var forwarder: String?
    /// True until setup ends. Afterwards, settings and operators stay guarded while officers are optional.
    package var isInSetup = true
    /// True if the system account on this node's socket may register documents, because the territory has no registrar.
    package var letsSystemAccountRegister = false

    package enum Asker: Hashable, Sendable {
        case officer(KnownOfficer)
        /// System account on the socket of this node, or of another node of the centre.
        case systemAccount
        /// System account on the socket of a territory's node, which has forwarded the request.
        case systemAccountOfTerritory
        case stranger
    }

    /// Reasons of a request, for the journal. A text without letters and digits counts as missing.
    package struct Reasons: Hashable, Sendable {
        package var basis: String
        package var purpose: String
    }

    /// Returns the right with which the caller may use the operation, or throws the only reason for refusing it.
    ///
    /// - Parameter reasons: called only if the right needs reasons. Throws if the request cannot be read.
    package func grant(
        of operation: Contract.Operation, to asker: Asker, for reasons: () throws(ProblemAnswer) -> Reasons
    ) throws(ProblemAnswer) -> Grant {
        let grant = try right(to: operation, of: asker)
        let needsBasis = grant.needs.contains(.basis)
        guard needsBasis || grant.needs.contains(.purpose) else { return grant }
        let given = try reasons()
        if needsBasis, !given.basis.isReason { throw .lacksReason("basis") }
        if !given.purpose.isReason { throw .lacksReason("purpose") }
        return grant
    }

    private func right(to operation: Contract.Operation, of asker: Asker) throws(ProblemAnswer) -> Grant {
        if case .officer(let officer) = asker { return try right(to: operation, of: officer) }
        guard areOfficersRequired else {
            guard asker == .systemAccount || !operation.row.scope.isOperators else { throw .operatorOnly }
            // `ApprovalRules` decides which of these requests wait for two operators.
            let isGuarded = !isInSetup && [.changeConfig, .changeOfficer, .changeOfficers].contains(operation)
            return Grant(.nation, isGuarded ? [.secondOfficer] : [])
        }
        if let grant = AccessTable.grant(of: operation, for: nil) { return grant }
        // The service that writes the public site runs under this account. Operators do not see the nation's figures.
        if asker == .systemAccount, [.listReports, .listDueReports, .runReport].contains(operation) {
            return Grant(.nation)
        }
        if asker == .systemAccount, operation == .submitDocuments, letsSystemAccountRegister {
            return Grant(.territory)
        }
        // Only the centre's own nodes vouch for an operator, because a territory's node could name any officer.
        let isOperator =
            asker == .systemAccount || (asker == .systemAccountOfTerritory && !operation.row.scope.isOperators)
        guard isOperator, let grant = AccessTable.grant(of: operation, for: .operator), grant.reach != .own else {
            throw .needsOfficer(operation)
        }
        return grant
    }

    func right(to operation: Contract.Operation, of officer: KnownOfficer) throws(ProblemAnswer) -> Grant {
        let own =
            officer.sender == nil
            ? AccessTable.grant(of: operation, for: officer.role)
            : AccessTable.grantOfToken(for: operation, of: officer.role)
        guard let grant = own else {
            guard let sender = officer.sender else { throw .lacksRight(officer.role, operation) }
            // A program may also do what everybody may.
            guard let open = AccessTable.grant(of: operation, for: nil) else {
                throw officer.role == .analyst ? ProblemAnswer.onlyFeedsAndFigures : .onlyOfSender(sender)
            }
            return open
        }
        if grant.reach == .territory, let territory, territory != officer.territory {
            throw .otherTerritory(territory, officer.territory)
        }
        guard forwarder != nil, officer.pass == nil else { return grant }
        // A program reaches only the documents of its sender.
        if officer.sender == nil, operation.needsPass(of: officer.role) { throw .lacksPass }
        return grant
    }
}

extension ProblemAnswer {
    /// True if the gate has refused a request that the officer's role does not include. False if the role includes the
    /// request, and only a reason, a sign-in at the centre or a readable body is missing.
    var isBeyondRole: Bool { code == NodeError.Code.forbidden.rawValue && field.isEmpty }

    /// Returns the problem for a caller who has not signed in, or whose system account does not have the right.
    static func needsOfficer(_ operation: Contract.Operation) -> ProblemAnswer {
        // Commands replace the remedy, so the advice for jobs is part of the sentence.
        let forJobs: Sentence = " A scheduled feed needs an analyst's token: `esep officer token LOGIN`."
        return NodeError(
            .notSignedIn,
            "Only an officer who has signed in may \(operation.row.deed). Nothing was done."
                + (operation == .feedFacts ? forJobs : ""),
            remedy: "Sign in with `esep sign-in LOGIN` or POST /v1/sign-in, then repeat the request."
        ).problem
    }

    fileprivate static func lacksReason(_ name: String) -> ProblemAnswer {
        NodeError(
            .forbidden, "This request needs a \(name) for the audit log. Nothing was done.",
            remedy: "Add --basis and --purpose. The audit log stores them.", field: name
        ).problem
    }

    fileprivate static func lacksRight(_ role: OfficerRole, _ operation: Contract.Operation) -> ProblemAnswer {
        let roles = OfficerRole.allCases.filter { AccessTable.grant(of: operation, for: $0) != nil }
        return NodeError(
            .forbidden, "The role \(role.rawValue) may not \(operation.row.deed). Nothing was done.",
            remedy: "Ask an officer with one of these roles: \(roles.map(\.rawValue).joined(separator: ", "))."
        ).problem
    }

    fileprivate static func onlyOfSender(_ sender: String) -> ProblemAnswer {
        NodeError(
            .forbidden,
            "This token only submits documents of \(sender) and fetches answers to its requests. Nothing was done.",
            remedy: "Sign in as an officer for other requests."
        ).problem
    }

    fileprivate static let onlyFeedsAndFigures = NodeError(
        .forbidden, "This token only reads feeds and figures. Nothing was done.",
        remedy: "Sign in as an officer for other requests."
    ).problem

    fileprivate static func otherTerritory(_ here: String, _ own: String) -> ProblemAnswer {
        NodeError(
            .forbidden, "This is the node of \(here). The officer belongs to \(own.isEmpty ? "the centre" : own).",
            remedy: "Send the request to a node of \(own.isEmpty ? "the centre" : own).",
            words: .otherTerritory(here, own)
        ).problem
    }

    fileprivate static let lacksPass = NodeError(
        .notSignedIn, "The centre has not identified this officer, so the request was refused. Nothing was done.",
        remedy: """
            Sign in with password and one-time code while the node is connected to the centre. With a client \
            certificate, send the request to a node of the centre.
            """
    ).problem
}
