import CentreState
import Contract
import Law
package import NodeBase
import Records
import Replication
import Storage
package import StoreBase
import TerritoryShard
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

    package init(
        law: LawInForce, decisions: DecisionOperations, secrets: OfficerSecrets, desk: SignIns, tokens: TokenOperations
    ) {
        self.law = law
        self.decisions = decisions
        self.secrets = secrets
        self.desk = desk
        self.tokens = tokens
    }

    private func rules() throws(NodeError) -> OfficerRules {
        let law = law.current
        let bodies = try NodeError.translated(decisions.store.bodies())
        return OfficerRules(
            officers: law.officers, senders: law.senders,
            closed: Set(bodies.filter { $0.closedBy != nil }.map(\.code)), today: SystemClock.today)
    }

    package func add(to handlers: inout Handlers) {
        handlers[.changeOfficer] = { call throws(NodeError) in try await change(call) }
        handlers[.changeOfficers] = { call throws(NodeError) in try await change(call) }
        handlers.repeats[.changeOfficer] = { call throws(NodeError) in try repeated(OfficerChanges(call)) }
        handlers.repeats[.changeOfficers] = handlers.repeats[.changeOfficer]
        handlers[.suspendOfficer] = { _ throws(NodeError) in
            throw NodeError(
                .wrongRole, "Only a territory's node suspends officers. Nothing was changed.",
                remedy: "At the centre, run `esep officer disable`.")
        }
        handlers[.resetOwnPassword] = { call throws(NodeError) in
            guard !call.body.isEmpty else { throw NodeError.lacksPresentPassword }
            return .value(try await resetOwnPassword(try call.request(), call.caller))
        }
    }

    /// Returns the officers without secrets if all changes are in effect already; otherwise nil.
    private func repeated(_ request: OfficerChanges) throws(NodeError) -> (any RepeatableAnswer)? {
        let rules = try rules()
        var answers: [OfficerSecretsAnswer] = []
        for change in request.changes {
            do throws(NodeError) {
                guard try isInEffect(change, rules) else { return nil }
            } catch {
                // The handler refuses an invalid change, and names its row in a list.
                guard error.code == .invalid || error.code == .refused else { throw error }
                return nil
            }
            answers.append(try answer(change.login, nil))
        }
        guard let first = answers.first else { return nil }
        try decisions.check(ActRequest(request.act))
        if request.isList { return OfficerListAnswer(officers: answers) }
        return first
    }

    private func isInEffect(_ change: OfficerChangeRequest, _ rules: OfficerRules) throws(NodeError) -> Bool {
        let spelling = { (code: String) throws(NodeError) -> String in try tokens.knownSpelling(of: code) }
        guard try rules.isInEffect(change, territory: spelling) else { return false }
        let key = try certificate(in: change).map { Digest.of($0.key).bytes } ?? []
        guard key == rules.officers.officer(change.login)?.certificateKey else { return false }
        guard case .officerPerson(_, let mark)? = try person(in: change) else { return true }
        return mark == rules.officers.person(change.login)
    }

    /// Throws if the change would be refused, or unless the caller proves the password again. A session alone neither
    /// changes an officer nor asks for it. The system account has no password.
    func requirePassword(in call: ServiceCall) async throws(NodeError) {
        let request = try OfficerChanges(call)
        _ = try planned(request, by: [call.caller])
        guard let login = call.caller.login else { return }
        guard let proof = request.proof else { throw .lacksPassword }
        _ = try await desk.officer(login, proving: proof)
    }

    /// Throws unless the caller proves the password again to agree to a change of an officer. Otherwise one operator
    /// could agree to the own request at the open desk of another, and get the password of an officer who sees persons.
    func requirePassword(of caller: Caller, agreeingBy consent: ApprovalRequest) async throws(NodeError) {
        guard let login = caller.login else { return }
        guard let password = consent.password else { throw .consentLacksPassword }
        _ = try await desk.officer(login, proving: OwnPasswordRequest(password: password, code: consent.code))
    }

    /// Returns the officers after the changes, or throws if one change would be refused. Changes nothing.
    ///
    /// - Parameter deciders: the caller who asks, and the one who agrees, if this is known.
    func planned(_ request: OfficerChanges, by deciders: [Caller]) throws(NodeError) -> [PlannedOfficer] {
        try decisions.check(ActRequest(request.act))
        guard request.isList else { return [try plan(rules(), request.changes[0])] }
        return try rules().planned(list: request.changes, deciders: deciders.compactMap(\.login), plan: plan)
    }

    private func plan(_ rules: OfficerRules, _ request: OfficerChangeRequest) throws(NodeError) -> PlannedOfficer {
        let key = try certificate(in: request).map { Digest.of($0.key).bytes }
        let officer = try rules.changed(request, certificateKey: key) { code throws(NodeError) in
            try tokens.knownSpelling(of: code)
        }
        let others = [try person(in: request), try certificateEnd(in: request)]
        return PlannedOfficer(
            verb: try ServiceCall.verb(request.verb), officer: officer, others: others.compactMap(\.self))
    }

    /// Secret that was drawn for one officer; nothing for an officer who is disabled.
    private struct Drawn: Sendable {
        var issued: IssuedCredential?
        var token: (shown: String, hash: [UInt8])?
    }

    /// Carries out a change of one officer or of a list, with one proposal.
    ///
    /// - Parameter approval: request whose two officers get one half of each new password or token; nil if the caller
    ///   gets all of it.
    func change(_ call: ServiceCall, halving approval: Approval? = nil) async throws(NodeError) -> Answer {
        let request = try OfficerChanges(call)
        // No secret is drawn and spread for a change that is refused afterwards.
        let before = try planned(request, by: [call.caller])
        let drawn = try await draw(for: before, halves: try firstHalves(of: before, request, approval))
        // The passwords of a list take a minute, in which an officer can have been disabled.
        var officers = try planned(request, by: [call.caller])
        // A revision protects only its own officer. Logins, certificates and closed territories concern others, too.
        let matters = officers.flatMap(\.matters)
        let check: Preconditions.Check = { () throws(NodeError) in
            guard try planned(request, by: [call.caller]).flatMap(\.matters) == matters else { throw .outdatedPlan }
        }
        for place in officers.indices {
            if let issued = drawn[place].issued { officers[place].officer.credential = issued.id }
            guard let token = drawn[place].token else { continue }
            officers[place].officer.tokens[officers[place].officer.tokens.count - 1].hash = token.hash
        }
        do throws(NodeError) {
            try await Preconditions.holding(check) { () async throws(NodeError) in
                try await decisions.decide(officers.flatMap(\.matters), try ActRequest(request.act), call.caller)
            }
        } catch var error {
            // Each decision is applied by itself, so a part of a list can be refused.
            let register = law.current.officers
            let isBegun = officers.contains { register.officer($0.officer.login) == $0.officer }
            if request.isList, isBegun { error.isDefinite = false }
            throw error
        }
        var answers: [OfficerSecretsAnswer] = []
        for (one, secret) in zip(officers, drawn) {
            var result = try answer(one.officer.login, secret.issued, token: secret.token?.shown)
            result.firstHalfWith = approval.map { Caller(officer: $0.officer).login ?? $0.officer }
            answers.append(result)
        }
        return request.isList ? .value(OfficerListAnswer(officers: answers)) : .value(answers[0])
    }

    /// Time for the passwords of a list. It ends before the caller stops waiting, and before nodes delete secrets that
    /// no decision names.
    private static let drawingTime = Duration.seconds(Contract.Limits.longAnswerSeconds - 60)

    /// Draws the secrets two at a time, as `PasswordThreads` can hash them. So a sign-in waits for one hash at most.
    private func draw(for officers: [PlannedOfficer], halves: [String]?) async throws(NodeError) -> [Drawn] {
        let (secrets, end) = (secrets, ContinuousClock.now + Self.drawingTime)
        let draw: @Sendable (Int) async -> Result<Drawn, NodeError>? = { place in
            guard place < officers.count else { return nil }
            do throws(NodeError) {
                return .success(try await Self.draw(for: officers[place], after: halves?[place], secrets))
            } catch {
                return .failure(error)
            }
        }
        var drawn: [Drawn] = []
        for place in stride(from: 0, to: officers.count, by: 2) {
            async let second = draw(place + 1)
            for result in await [draw(place), second] { if let result { drawn.append(try result.get()) } }
            guard ContinuousClock.now < end else {
                throw NodeError(
                    .timedOut, "The leader has made only \(drawn.count) passwords in time. Nothing was changed.",
                    remedy: "Divide the list.")
            }
        }
        return drawn
    }

    private static func draw(
        for one: PlannedOfficer, after half: String?, _ secrets: OfficerSecrets
    ) async throws(NodeError) -> Drawn {
        switch one.verb {
        case .add, .reset: return Drawn(issued: try await secrets.issue(to: one.officer.login, after: half))
        case .token:
            let token = Base64URL.encode(SystemRandom.bytes(32))
            return Drawn(token: (token, OfficerSessions.hash(of: (half ?? "") + token).bytes))
        case .disable: return Drawn()
        }
    }

    /// Returns the officers of a request with the first halves of their passwords or tokens, each as `password`.
    func firstHalves(in call: ServiceCall, of approval: Approval) throws(NodeError) -> [OfficerSecretsAnswer] {
        let request = try OfficerChanges(call)
        let (officers, register) = (try planned(request, by: [call.caller]), law.current.officers)
        let given = try ActRequest(request.act)
        let act = Decision.Act(number: given.number, date: given.date, basis: given.basis, officer: approval.officer)
        return zip(officers, try firstHalves(of: officers, request, approval) ?? []).map { one, half in
            OfficerSecretsAnswer(officer: OfficerAnswer(one.officer, act, in: register), password: half)
        }
    }

    /// Returns the first half of each password or token that a request gives. Only the operator who asks gets it, with
    /// the answer to the own password. Only the one who agrees gets the second half. So neither of them can act as this
    /// officer.
    private func firstHalves(
        of officers: [PlannedOfficer], _ request: OfficerChanges, _ approval: Approval?
    ) throws(NodeError) -> [String]? {
        guard let approval else { return nil }
        let key = try searchKey()
        return officers.map { one in
            let secret = key.token("password", bytes: approval.request + (request.isList ? one.officer.login : "").utf8)
            // Decisions have a plain hash of each token, so both halves must be long. Nobody types them.
            return one.verb == .token ? secret.hex : GeneratedPassword.firstHalf(from: secret.bytes)
        }
    }

    private func searchKey() throws(NodeError) -> BlindIndexKey {
        let key = try NodeError.translated(secrets.keys.secret(OpenedFiles.blindKeyName).flatMap { Secret($0) })
        guard let key else { throw NodeError(.inner, "The keyring has no search key. Nothing was changed.") }
        return BlindIndexKey(key)
    }

    /// Returns the decision that says which person the officer is; nil if the request does not say it.
    private func person(in request: OfficerChangeRequest) throws(NodeError) -> Decision.Matter? {
        guard let text = request.iin else { return nil }
        let iin = try SubjectQuery.number(text, isOfEntity: false, field: "iin")
        let mark = try searchKey().token("officer", iin).hex
        return .officerPerson(login: request.login, mark: mark)
    }

    /// Returns the decision that says until when the certificate in the request is valid. Nil if there is none.
    private func certificateEnd(in request: OfficerChangeRequest) throws(NodeError) -> Decision.Matter? {
        guard let file = try certificate(in: request) else { return nil }
        return .officerCertificate(login: request.login, until: Day(milliseconds: file.notAfter * 1_000))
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
        let act = ActRequest(
            number: OfficerChange.ownPasswordAct, date: SystemClock.today, basis: "request of the officer")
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
            officer: OfficerAnswer(officer, act, in: register), password: issued?.password,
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
        .invalid, "Your approval of a change of an officer needs your password. Nothing was changed.",
        remedy: "Send it as `password`, and an unused one-time code as `code`. "
            + "`esep approve` of the present release asks for both.", field: "password")
}

extension Caller {
    /// Login of the officer who asks; nil for the system account and for callers who have not signed in.
    package var login: String? {
        let mark = "officer:"
        return officer.hasPrefix(mark) ? String(officer.dropFirst(mark.count)) : nil
    }
}

extension OfficerAnswer {
    init(_ officer: Officer, _ act: Decision.Act, in register: OfficerRegister) {
        self.init(
            login: officer.login, name: officer.name, post: officer.post, body: officer.body, role: officer.role,
            territory: officer.territory, deputyFor: officer.deputyFor, from: officer.from.text,
            to: officer.to?.text ?? "", isDisabled: officer.isDisabled, hasPassword: !officer.credential.isEmpty,
            hasCertificate: !officer.certificateKey.isEmpty,
            tokens: officer.tokens.map { Token(sender: $0.sender, to: $0.to.text) },
            act: ActFields(number: act.number, date: act.date.text, basis: act.basis))
        isExposed = register.isExposed(officer.login)
    }
}
