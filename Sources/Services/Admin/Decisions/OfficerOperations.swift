import CentreState
import Contract
import Law
package import NodeBase
import Records
package import Replication
import Storage
package import TerritoryShard
import Transport
import Vault
import Wire

/// Operations that add and change officers. Each change is a decision of the centre, so every node learns it.
package struct OfficerOperations {
    let law: LawInForce
    let decisions: DecisionOperations
    let secrets: OfficerSecrets
    let desk: SignIns
    let tokens: TokenOperations
    let lines: OpenConnections

    package init(
        law: LawInForce, decisions: DecisionOperations, secrets: OfficerSecrets, desk: SignIns, tokens: TokenOperations,
        lines: OpenConnections
    ) {
        self.law = law
        self.decisions = decisions
        self.secrets = secrets
        self.desk = desk
        self.tokens = tokens
        self.lines = lines
    }

    private func rules() throws(NodeError) -> OfficerRules {
        let law = law.current
        let bodies = try NodeError.translated(decisions.store.bodies())
        return OfficerRules(
            officers: law.officers, senders: law.senders,
            closed: Set(bodies.filter { $0.closedBy != nil }.map(\.code)), today: SystemClock.today)
    }

    package func add(to handlers: inout Handlers) {
        handlers[.changeOfficer] = { call throws(NodeError) in
            .value(try await change(call))
        }
        handlers[.resetOwnPassword] = { call throws(NodeError) in
            // Programs of earlier releases send no body.
            guard !call.body.isEmpty else { throw NodeError.lacksPresentPassword }
            return .value(try await resetOwnPassword(try call.request(), call.caller))
        }
    }

    /// Throws if the change would be refused, or unless the caller proves the password again. A session alone neither
    /// changes an officer nor asks for it. The system account has no password.
    func requirePassword(of caller: Caller, in request: OfficerChangeRequest) async throws(NodeError) {
        try check(request)
        guard let login = caller.login else { return }
        guard let password = request.password else { throw .lacksPassword }
        _ = try await desk.officer(login, proving: OwnPasswordRequest(password: password, code: request.code))
    }

    /// Throws unless the caller proves the password again to agree to a change of an officer. Otherwise one operator
    /// could agree to the own request at the open desk of another, and get the password of an officer who sees persons.
    func requirePassword(of caller: Caller, agreeingBy consent: ApprovalRequest) async throws(NodeError) {
        guard let login = caller.login else { return }
        guard let password = consent.password else { throw .consentLacksPassword }
        _ = try await desk.officer(login, proving: OwnPasswordRequest(password: password, code: consent.code))
    }

    /// Throws if the change would be refused. Changes nothing.
    func check(_ request: OfficerChangeRequest) throws(NodeError) {
        try decisions.check(ActRequest(request.act))
        try requireNode(of: try changed(request))
        _ = try person(in: request)
    }

    /// Carries out a change of an officer.
    ///
    /// - Parameter approval: request whose two officers get one half of the new password or token each; nil if the
    ///   caller gets all of it.
    func change(
        _ call: ServiceCall, halving approval: Approval? = nil
    ) async throws(NodeError) -> OfficerSecretsAnswer {
        let request: OfficerChangeRequest = try call.request()
        let act = try ActRequest(request.act)
        // No secret is drawn and spread for a change that is refused afterwards.
        try decisions.check(act)
        var officer = try changed(request)
        try requireNode(of: officer)
        let person = try person(in: request)
        let verb: OfficerRules.Verb = try ServiceCall.verb(request.verb)
        var half: String?
        if let approval { half = try firstHalf(for: approval, in: request) }
        var issued: IssuedCredential?
        var token: String?
        switch verb {
        case .add, .reset:
            issued = try await secrets.issue(to: officer.login, after: half)
            officer.credential = issued?.id ?? []
        case .token:
            let drawn = Base64URL.encode(SystemRandom.bytes(32))
            token = drawn
            officer.tokens[officer.tokens.count - 1].hash = OfficerSessions.hash(of: (half ?? "") + drawn).bytes
        case .disable: break
        }
        let change = Decision.Matter.officer(OfficerChange(verb.decided, officer))
        let end = try certificateEnd(in: request)
        try await decisions.decide([change] + [person, end].compactMap(\.self), act, call.caller)
        var result = try answer(officer.login, issued, token: token)
        result.firstHalfWith = approval.map { Caller(officer: $0.officer).login ?? $0.officer }
        return result
    }

    /// Returns the first half of the password or token that a request gives an officer. Only the operator who asks gets
    /// it, with the answer to the own password. Only the one who agrees gets the second half. So neither of them can
    /// act as this officer.
    func firstHalf(for approval: Approval, in request: OfficerChangeRequest) throws(NodeError) -> String {
        let secret = try searchKey().token("password", bytes: approval.request)
        // Decisions have a plain hash of each token, so both halves must be long. Nobody types them.
        guard request.verb != OfficerRules.Verb.token.rawValue else { return secret.hex }
        return DrawnPassword.firstHalf(from: secret.bytes)
    }

    private func searchKey() throws(NodeError) -> BlindIndexKey {
        let key = try NodeError.translated(secrets.keys.secret(OpenedFiles.blindKeyName).flatMap { Secret($0) })
        guard let key else { throw NodeError(.inner, "The keyring has no search key. Nothing was changed.") }
        return BlindIndexKey(key)
    }

    /// Returns the decision that says which person the officer is; nil if the request does not say it.
    private func person(in request: OfficerChangeRequest) throws(NodeError) -> Decision.Matter? {
        guard let text = request.iin else { return nil }
        let iin = try PersonQuery.number(text, isOfEntity: false, field: "iin")
        let mark = try searchKey().token("officer", iin).hex
        let matter = Decision.Matter.officerPerson(login: request.login, mark: mark)
        try decisions.requireKnownToGroup(matter.level)
        return matter
    }

    /// Returns the decision that says until when the certificate in the request is valid. Nil if there is none, or if
    /// the centre does not know such decisions yet.
    private func certificateEnd(in request: OfficerChangeRequest) throws(NodeError) -> Decision.Matter? {
        guard let file = try certificate(in: request) else { return nil }
        let matter = Decision.Matter.officerCertificate(
            login: request.login, until: Day(milliseconds: file.notAfter * 1_000))
        return matter.level <= decisions.store.levelInForce.current ? matter : nil
    }

    private func certificate(in request: OfficerChangeRequest) throws(NodeError) -> X509File? {
        guard let pem = request.certificate else { return nil }
        do throws(TransportError) {
            return try X509File(pem: pem)
        } catch {
            throw NodeError(
                .invalid, "The certificate cannot be read: \(error). Nothing was changed.",
                remedy: "Give one X.509 certificate in PEM with a key of \(SenderKey.supported).",
                field: "certificate")
        }
    }

    private func changed(_ request: OfficerChangeRequest) throws(NodeError) -> Officer {
        let key = try certificate(in: request).map { Digest.of($0.key).bytes }
        return try rules().changed(request, certificateKey: key) { code throws(NodeError) in
            try tokens.knownSpelling(of: code)
        }
    }

    /// Throws if the officer's territory has a node that cannot sign officers in. The release of a node without a line
    /// is not known.
    private func requireNode(of officer: Officer) throws(NodeError) {
        let old = lines.all.first { _, connection in
            connection.peer?.place == officer.territory && connection.greeting.level < .third
        }
        guard let greeting = old?.connection.greeting, !officer.isDisabled else { return }
        throw NodeError(
            .refused,
            "The node of \(officer.territory) works at level \(greeting.level.number), which knows no officers. "
                + "Nothing was changed.",
            remedy: "First \(greeting.remedy(for: .third, release: Release.software)), then repeat the command.",
            field: "territory")
    }

    /// Gives the officer who asks a new password. The secret for one-time codes, the certificate and tokens stay:
    /// otherwise a stranger at an open session could replace them.
    private func resetOwnPassword(
        _ request: OwnPasswordRequest, _ caller: Caller
    ) async throws(NodeError) -> OfficerSecretsAnswer {
        guard let login = caller.login else {
            throw NodeError(
                .refused, "Only an officer who has signed in has a password. Nothing was changed.",
                remedy: "Sign in first: `esep sign-in LOGIN`.")
        }
        var officer = try await desk.officer(login, proving: request)
        guard let kept = try secrets.oneTimeSecret(of: officer.credential) else { throw .ownPasswordRefused }
        let issued = try await secrets.issue(to: login, keeping: kept)
        officer.credential = issued.id
        officer.revision += 1
        let act = ActRequest(number: "own password", date: SystemClock.today, basis: "request of the officer")
        try await decisions.decide([.officer(OfficerChange(.reset, officer))], act, caller)
        desk.keepLastCode(of: login, for: issued.id)
        return try answer(login, issued)
    }

    private func answer(
        _ login: String, _ issued: IssuedCredential?, token: String? = nil
    ) throws(NodeError) -> OfficerSecretsAnswer {
        let register = law.current.officers
        guard let officer = register.officer(login), let act = register.acts[login] else {
            throw NodeError(.inner, "The officer was committed, but is not known here.", isDefinite: false)
        }
        // A registrar signs in with the password alone.
        let needsCode = officer.role != OfficerRole.registrar.rawValue
        return OfficerSecretsAnswer(
            officer: OfficerAnswer(officer, act), password: issued?.password,
            oneTimeSecret: needsCode ? issued?.oneTimeSecret : nil, token: token)
    }
}

extension NodeError {
    fileprivate static let lacksPresentPassword = NodeError(
        .invalid, "A new password needs the present one. Nothing was changed.",
        remedy: "Send it as `password`, and an unused one-time code as `code`. "
            + "`esep officer password` of the present release asks for both.", field: "password")

    fileprivate static let lacksPassword = NodeError(
        .invalid, "This change needs your password. Nothing was changed.",
        remedy: "Send it as `password`, and an unused one-time code as `code`. "
            + "`esep officer` of the present release asks for both.", field: "password")

    fileprivate static let consentLacksPassword = NodeError(
        .invalid, "Your consent to a change of an officer needs your password. Nothing was changed.",
        remedy: "Send it as `password`, and an unused one-time code as `code`. "
            + "`esep approve` of the present release asks for both.", field: "password")
}

extension OfficerRules.Verb {
    fileprivate var decided: OfficerChange.Verb {
        switch self {
        case .add: .added
        case .disable: .disabled
        case .reset: .reset
        case .token: .token
        }
    }
}

extension Caller {
    /// Login of the officer who asks; nil for the system account and for callers who have not signed in.
    package var login: String? {
        let mark = "officer:"
        return officer.hasPrefix(mark) ? String(officer.dropFirst(mark.count)) : nil
    }
}

extension OfficerAnswer {
    init(_ officer: Officer, _ act: Decision.Act) {
        self.init(
            login: officer.login, name: officer.name, post: officer.post, body: officer.body, role: officer.role,
            territory: officer.territory, deputyFor: officer.deputyFor, from: officer.from.text,
            to: officer.to?.text ?? "", isDisabled: officer.isDisabled, hasPassword: !officer.credential.isEmpty,
            hasCertificate: !officer.certificateKey.isEmpty,
            tokens: officer.tokens.map { Token(sender: $0.sender, to: $0.to.text) },
            act: ActFields(number: act.number, date: act.date.text, basis: act.basis))
    }
}
