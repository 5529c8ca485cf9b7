package import Contract
package import Law
package import NodeBase
package import Records

/// Rules for changes of officers. They only use the law in force, so that they can be tested without a node.
package struct OfficerRules {
    /// Kind of change, as requests name it.
    package enum Verb: String, CaseIterable, Sendable {
        case add
        case disable
        case reset
        case token
    }

    package var officers: OfficerRegister
    package var senders: SenderRegister
    /// Codes of the territories that an act has closed.
    package var closed: Set<String> = []
    package var today: Day

    /// Days for which a token of an agency's program can be valid.
    package static let tokenDays = 400
    /// Days for which the tokens before a new one stay valid, so that the program can be switched without a pause.
    package static let overlapDays = 7
    /// Number of valid tokens of one officer. Each decision about the officer contains all of them, and nodes cannot
    /// read a decision with more than `Limits.blocks`.
    package static let tokensMost = 100
    private static let loginBytes = 64
    /// Largest size of a name, a post or a body, in bytes of UTF-8.
    private static let textBytes = 512

    /// Returns the officer after the change, with the next revision but without new credentials.
    ///
    /// - Parameters:
    ///   - certificateKey: SHA-256 of the public key of the certificate in the request; nil if there is none.
    ///   - territory: returns the known spelling of a territory's code, or throws if there is no such territory.
    package func changed(
        _ request: OfficerChangeRequest, certificateKey: [UInt8]? = nil,
        territory: (String) throws(NodeError) -> String
    ) throws(NodeError) -> Officer {
        let verb: Verb = try ServiceCall.verb(request.verb)
        try refuseOthers(request, verb)
        var officer = try verb == .add ? added(request, territory) : known(request.login)
        switch verb {
        case .add: break
        case .disable:
            // An officer whom a recovery has disabled still names a credential.
            guard !officer.isDisabled || !officer.credential.isEmpty else {
                throw NodeError(
                    .conflict, "\(officer.login) is disabled already. Nothing was changed.",
                    remedy: "`esep officer reset \(officer.login)` enables the officer again.", field: "login")
            }
            officer.disable()
        case .reset:
            guard !closed.contains(officer.territory) else {
                throw NodeError(
                    .refused, "\(officer.login) belongs to \(officer.territory), which is closed. Nothing was changed.",
                    remedy: "Add the officer for an open territory, with another login: `esep officer add`.",
                    field: "login")
            }
            officer.isDisabled = false
            officer.endAccess()
            try setDays(of: &officer, request)
        case .token: officer.tokens = try tokens(of: officer, request)
        }
        if verb == .add || verb == .reset { try requirePerson(of: officer, request) }
        if let certificateKey {
            if let other = officers.officer(withCertificateKey: certificateKey), other.login != officer.login {
                throw NodeError(
                    .conflict, "This certificate belongs to \(other.login). Nothing was changed.",
                    remedy: "Give each officer a certificate with a key of its own.", field: "certificate")
            }
            officer.certificateKey = certificateKey
        }
        officer.revision = (officers.officer(officer.login)?.revision ?? 0) + 1
        return officer
    }

    /// Returns true if the request repeats a disabling, or the order that has added the officer. A reset or a token
    /// always makes a new secret. The caller compares certificate and IIN.
    package func isInEffect(
        _ request: OfficerChangeRequest, territory: (String) throws(NodeError) -> String
    ) throws(NodeError) -> Bool {
        guard let verb = Verb(rawValue: request.verb), let officer = officers.officer(request.login) else {
            return false
        }
        try refuseOthers(request, verb)
        if verb == .disable { return officer.isDisabled && officer.credential.isEmpty }
        guard verb == .add, !officer.isDisabled, officers.acts[officer.login]?.number == request.act.number else {
            return false
        }
        var asked = officer
        (asked.name, asked.post, asked.body) = (request.name ?? "", request.post ?? "", request.body ?? "")
        (asked.role, asked.deputyFor, asked.to) = (request.role ?? "", request.deputyFor ?? "", nil)
        let code = request.territory ?? ""
        asked.territory = try code.isEmpty ? "" : territory(code)
        try setDays(of: &asked, request)
        return asked == officer
    }

    /// Returns the officers of closed territories who are not disabled yet, as they are after their disabling.
    ///
    /// Operators remain until other territories or the centre have enough active ones. Otherwise nobody could add
    /// officers, or one operator could act without a second.
    package func disabledByClosing() -> [Officer] {
        let operators = officers.list.filter { $0.role == OfficerRole.operator.rawValue && $0.isActive(on: today) }
        let others = operators.count { !closed.contains($0.territory) }
        let hasOperator = others >= (officers.areRequired ? 2 : 1)
        return officers.list.filter { officer in
            closed.contains(officer.territory) && !officer.isDisabled
                && (hasOperator || officer.role != OfficerRole.operator.rawValue)
        }.map { officer in
            var officer = officer
            officer.disable()
            officer.revision += 1
            return officer
        }
    }

    package func known(_ login: String) throws(NodeError) -> Officer {
        guard let officer = officers.officer(login) else {
            throw NodeError(
                .notFound, "There is no officer \(login). Nothing was changed.", remedy: "See `esep officer list`.",
                field: "login")
        }
        return officer
    }

    /// Throws if the centre tells officers apart by their persons, and would not know this one. A second login of one
    /// person could then agree with the first.
    private func requirePerson(of officer: Officer, _ request: OfficerChangeRequest) throws(NodeError) {
        guard officers.knowsPersons || !officers.isInSetup, request.iin == nil, officers.person(officer.login) == nil,
            ApprovalRules.rolesOfTwo.contains(officer.role)
        else { return }
        throw NodeError(
            .invalid,
            "Approvals need the IIN of \(officer.login), which the centre does not know. Nothing was changed.",
            remedy: "Give the officer's IIN: `--iin -`.", field: "iin")
    }

    /// Throws if a member of the request does not belong to the verb. Without this check the member would be ignored.
    private func refuseOthers(_ request: OfficerChangeRequest, _ verb: Verb) throws(NodeError) {
        let given = [
            ("name", request.name), ("post", request.post), ("body", request.body), ("role", request.role),
            ("territory", request.territory), ("deputy_for", request.deputyFor), ("from", request.from),
            ("to", request.to), ("certificate", request.certificate), ("sender", request.sender),
            ("iin", request.iin),
        ]
        let allowed: Set<String> =
            switch verb {
            case .add:
                ["name", "post", "body", "role", "territory", "deputy_for", "from", "to", "certificate", "iin"]
            case .disable: []
            case .reset: ["from", "to", "certificate", "iin"]
            case .token: ["sender", "to"]
            }
        guard let other = given.first(where: { $0.1 != nil && !allowed.contains($0.0) })?.0 else { return }
        throw NodeError(
            .invalid, "\(other) does not belong to the verb \(verb.rawValue). Nothing was changed.",
            remedy: allowed.isEmpty
                ? "Give only the login and the act."
                : "Besides the login and the act, this verb takes \(allowed.sorted().joined(separator: ", ")).",
            field: other)
    }

    // MARK: Adding

    private func added(
        _ request: OfficerChangeRequest, _ territory: (String) throws(NodeError) -> String
    ) throws(NodeError) -> Officer {
        try checkLogin(request.login)
        guard let role = OfficerRole(rawValue: try text(request.role, "role")) else {
            let known = OfficerRole.allCases.map(\.rawValue).joined(separator: ", ")
            throw NodeError(
                .invalid, "There is no role \(request.role ?? ""). Nothing was changed.",
                remedy: "Give one of \(known).", field: "role")
        }
        let code = request.territory ?? ""
        guard role != .registrar || !code.isEmpty else {
            throw NodeError(
                .invalid, "A registrar needs a territory. Nothing was changed.",
                remedy: "Give the code of the territory, such as KZ-75.", field: "territory")
        }
        if let replaced = request.deputyFor, officers.officer(replaced) == nil {
            throw NodeError(
                .notFound, "There is no officer \(replaced) to replace. Nothing was changed.",
                remedy: "Give the login of an officer: `esep officer list`.", field: "deputy_for")
        }
        var officer = Officer(
            login: request.login, name: try text(request.name, "name"), post: try text(request.post, "post"),
            body: try text(request.body, "body"), role: role.rawValue,
            territory: try code.isEmpty ? "" : territory(code), deputyFor: request.deputyFor ?? "", from: today)
        try setDays(of: &officer, request)
        return officer
    }

    private func checkLogin(_ login: String) throws(NodeError) {
        let isWellFormed =
            !login.isEmpty && login.utf8.count <= Self.loginBytes
            && login.utf8.allSatisfy { byte in
                switch byte {
                case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                    UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "-"):
                    true
                default: false
                }
            }
        guard isWellFormed else {
            throw NodeError(
                .invalid, "This cannot be a login. Nothing was changed.",
                remedy: "Give 1 to \(Self.loginBytes) Latin letters, digits, dots and hyphens, such as a.serikova.",
                field: "login")
        }
        // Logins that differ only in case would be confused in the journal.
        guard let taken = officers.officer(inAnyCase: login) else { return }
        throw NodeError(
            .conflict, "There is an officer \(taken.login) already. Nothing was changed.",
            remedy: """
                `esep officer reset \(taken.login)` gives this officer a new password, and enables a disabled one. \
                For another person, choose another login.
                """, field: "login")
    }

    private func text(_ text: String?, _ field: String) throws(NodeError) -> String {
        guard let text, !text.allSatisfy(\.isWhitespace) else {
            throw NodeError(.invalid, "\(field) is missing. Nothing was changed.", remedy: "Give it.", field: field)
        }
        try AuditLogWords.check(text, field, field: field, most: Self.textBytes)
        return text
    }

    private func setDays(of officer: inout Officer, _ request: OfficerChangeRequest) throws(NodeError) {
        if let from = request.from { officer.from = try Day(from, of: "from") }
        if let to = request.to { officer.to = try Day(to, of: "to") }
        guard let to = officer.to, to < max(officer.from, today) else { return }
        throw NodeError(
            .invalid, "\(officer.login) could never sign in, because the last day is \(to.text). Nothing was changed.",
            remedy: "Give a last day that is not over, and not before the first day.", field: "to")
    }

    // MARK: Tokens

    /// Returns the officer's tokens with a new one at the end, whose hash is still empty. Earlier tokens for the same
    /// sender end soon, and ended tokens are dropped.
    private func tokens(of officer: Officer, _ request: OfficerChangeRequest) throws(NodeError) -> [AgencyToken] {
        let sender = try tokenSender(of: officer, request)
        let to = try Day(try text(request.to, "to"), of: "to")
        let latest = today.adding(days: Self.tokenDays)
        guard today <= to, to <= latest else {
            throw NodeError(
                .invalid, "The token would end on \(to.text). No token was issued.",
                remedy: "Give a last day from \(today.text) to \(latest.text).", field: "to")
        }
        let overlap = today.adding(days: Self.overlapDays)
        let earlier = officer.tokens.filter { today <= $0.to }.map { token in
            var token = token
            if token.sender == sender { token.to = min(token.to, overlap) }
            return token
        }
        guard earlier.count < Self.tokensMost else {
            throw NodeError(
                .refused, "\(officer.login) has \(earlier.count) valid tokens. No token was issued.",
                remedy: "Add another registrar for further programs: `esep officer add LOGIN --role registrar`.",
                field: "login")
        }
        return earlier + [AgencyToken(hash: [], sender: sender, to: to)]
    }

    /// Returns the sender of a new token; empty for an analyst's token, which reads feeds and figures.
    private func tokenSender(of officer: Officer, _ request: OfficerChangeRequest) throws(NodeError) -> String {
        if request.sender == nil, officer.role != OfficerRole.registrar.rawValue {
            // A territory accepts only its own officers' tokens, and an older node reads each as a sender's.
            guard officer.role == OfficerRole.analyst.rawValue, officer.territory.isEmpty, officer.isActive(on: today)
            else {
                throw NodeError(
                    .refused, "\(officer.login) is no active analyst of the centre. No token was issued.",
                    remedy: "Add an analyst without a territory for the job: `esep officer add LOGIN --role analyst`.",
                    field: "login")
            }
            return ""
        }
        guard officer.role == OfficerRole.registrar.rawValue, officer.isActive(on: today) else {
            throw NodeError(
                .refused, "\(officer.login) is no registrar who may sign in now. No token was issued.",
                remedy: "Add a registrar for the program: `esep officer add LOGIN --role registrar`.", field: "login")
        }
        let sender = try text(request.sender, "sender")
        guard senders.sender(sender) != nil else {
            throw NodeError(
                .notFound, "No sender \(sender) is registered. No token was issued.",
                remedy: "Register the sender first: `esep sender register`.", field: "sender")
        }
        return sender
    }
}

extension Officer {
    fileprivate mutating func disable() {
        isDisabled = true
        endAccess()
    }

    /// Removes every way to sign in: password, certificate and tokens.
    fileprivate mutating func endAccess() {
        credential = []
        certificateKey = []
        tokens = []
    }
}
