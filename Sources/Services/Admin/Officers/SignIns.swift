import Contract
import Law
import Logging
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Vault

/// Officers at one node: signs them in, keeps their sessions and identifies callers.
package final class SignIns: OfficerService {
    /// Parts of the node that the desk uses.
    struct Parts: Sendable {
        var law: LawInForce
        /// Territory of the node, whose officers it signs in. Nil at the centre, which signs in all officers.
        var territory: String?
        /// Returns a secret of the node's keyring.
        var secret: @Sendable (_ name: String) throws(StorageError) -> [UInt8]?
        /// Key for passes; nil at a territory.
        var passKey: OfficerSessionToken.Key?
        var journal: any SignInAuditLog
        /// Asks the centre; nil at the centre.
        var askCentre: (@Sendable (OfficerQuestion) async throws(NodeError) -> [UInt8])?
        /// Asks the centre's leader to remember a one-time code. Returns false if the code was used at another node,
        /// and nil if this node leads or gets no answer. The closure is nil at a territory, which asks for passes
        /// instead.
        var claimCode: (@Sendable (UsedCode) async -> Bool?)?
        /// Waits at a follower for the decisions that the centre's leader has answered.
        var catchUp: @Sendable () async -> Void = {}
        var logger: Logger
        var moment: @Sendable () -> Moment
    }

    struct State {
        var sessions = OfficerSessions()
        /// Logins that this node refuses by its own decision (`OfficerSuspension`).
        var suspended: Set<String> = []
        var pauses = SignInPauses()
        var budget = RefusalBudget()
        var codes = UsedCodes()
        var codePauses = CodePauses(node: SystemRandom.number())
        /// Numbers of wrong codes that the centre knows, by the id of the credential. Only a territory's node asks it.
        var reportedCodes: [[UInt8]: Int] = [:]
    }

    let parts: Parts
    let state = Mutex(State())
    /// Hash that no password has. The password of an unknown login is compared with it, so that the refusal takes as
    /// long as that of a known one.
    private let decoy: PasswordHash

    /// - Parameter cost: cost of comparing the password of an unknown login.
    init(_ parts: Parts, cost: EpochSlot.Cost = .ofNewKeys) {
        self.parts = parts
        decoy = .unmatched(SystemRandom.bytes, cost: cost)
    }

    var register: OfficerRegister { parts.law.current.officers }
    var areRequired: Bool { register.areRequired }
    var isInSetup: Bool { register.isInSetup }
    var letsSystemAccountRegister: Bool {
        let today = Day(milliseconds: parts.moment().wallMilliseconds)
        return parts.territory.map { register.letsSystemAccountRegister(in: $0, on: today) } ?? false
    }
    var exist: Bool { !register.officers.isEmpty }
    var haveCertificates: Bool { register.officers.values.contains { !$0.certificateKey.isEmpty && isHere($0) } }

    // MARK: Signing in

    func signIn(_ request: SignInRequest, from address: String) async throws(NodeError) -> SessionAnswer {
        let officer = try await verified(request, from: address, at: parts.territory)
        let pass = try await pass(for: officer, request, from: address)
        let value = Base64URL.encode(SystemRandom.bytes(32))
        let moment = parts.moment()
        let wrongCodes = state.withLock {
            $0.sessions.open(
                value, login: officer.login, revision: officer.revision, pass: pass, at: moment.steadyMilliseconds)
            return $0.codePauses.wrong(with: officer.credential, at: moment.steadyMilliseconds)
        }
        await journal("officer.signed-in", "officer:\(officer.login)", "from \(address)")
        var answer = SessionAnswer(
            session: value, login: officer.login, name: officer.name, role: officer.role, territory: officer.territory,
            idleSeconds: OfficerSessions.idle / 1000,
            expires: Moments.value(milliseconds: Int64(clamping: moment.wallMilliseconds + OfficerSessions.total)))
        answer.wrongCodes = UInt64(wrongCodes)
        answer.lastDay = ExpiryWarning.lastDay(of: officer, on: Day(milliseconds: moment.wallMilliseconds))?.text
        return answer
    }

    /// Warnings for operators about suspended officers, and about those whose password somebody else may have.
    package var warnings: [String] {
        let (officers, now) = (register.officers.values, parts.moment().steadyMilliseconds)
        let logins = state.withLock { state in
            officers.filter { state.codePauses.wrong(with: $0.credential, at: now) > 0 }.map(\.login)
        }
        let guessed = logins.sorted().map { login in
            "Too many wrong one-time codes were given with the password of \(login). "
                + "If the officer did not do it, run `esep officer reset \(login)`."
        }
        return guessed + suspensionWarnings
    }

    /// Returns the officer with this login, who wants a new password and proves the present one.
    func officer(_ login: String, proving request: OwnPasswordRequest) async throws(NodeError) -> Officer {
        let proof = SignInRequest(login: login, password: request.password, code: request.code)
        do throws(NodeError) {
            return try await verified(proof, from: "a session", at: nil)
        } catch {
            // Clients take the code of `notAccepted` for an ended session.
            throw error.code == .notSignedIn ? .ownPasswordRefused : error
        }
    }

    /// Counts the officer's last one-time code as used, although the officer has a new credential.
    func keepLastCode(of login: String, for credential: [UInt8]) {
        state.withLock { $0.codes.keepLast(of: login, for: credential) }
    }

    /// Returns the officer with this login, password and one-time code.
    ///
    /// - Parameter territory: territory whose officers are accepted; nil for all.
    func verified(
        _ request: SignInRequest, from address: String, at territory: String?
    ) async throws(NodeError) -> Officer {
        // A longer login exists nowhere, and must not fill the memory.
        let login = request.login.utf8.count <= 256 ? request.login : ""
        if let officer = try await matched(login, request, from: address, at: territory) {
            guard let last = passedLastDay(of: officer) else { return officer }
            await refuse("officer:\(officer.login)", "a login that has ended, from \(address)")
            throw .loginEnded(last)
        }
        // The text of an unknown login could be a password that was typed into the wrong field.
        await refuse(
            register.officer(login).map { "officer:\($0.login)" } ?? "network:\(address)",
            "wrong login, password or code, from \(address)")
        throw .notAccepted
    }

    /// Returns nil for wrong credentials, which count as an attempt. Throws if they were not checked.
    private func matched(
        _ login: String, _ request: SignInRequest, from address: String, at territory: String?
    ) async throws(NodeError) -> Officer? {
        let machine = ClientMachine.bytes(of: address).map { Hex.encode($0) }
        let attempt = SignInPauses.Attempt(login: login, address: machine ?? address)
        if let wait = state.withLock({ $0.pauses.begin(attempt, at: parts.moment().steadyMilliseconds) }) {
            throw .slowedDown(milliseconds: wait)
        }
        var isRight: Bool?
        defer {
            let now = parts.moment().steadyMilliseconds
            state.withLock { $0.pauses.end(attempt, isRight: isRight, at: now) }
        }
        await parts.catchUp()
        let known = try known(login, at: territory)
        let (hash, password) = (known?.credential.password ?? decoy, request.password)
        let isPassword = try await PasswordThreads.shared.run { hash.verifies(password) }
        isRight = false
        guard let (officer, credential) = known, isPassword,
            try await isCode(request.code ?? "", of: officer, credential, from: address)
        else { return nil }
        isRight = true
        return officer
    }

    /// Returns an officer who may sign in here now, or whose login has ended, with the password.
    private func known(
        _ login: String, at territory: String?
    ) throws(NodeError) -> (officer: Officer, credential: OfficerCredential)? {
        guard let officer = register.officer(login), !officer.credential.isEmpty,
            identified(officer) != nil || passedLastDay(of: officer) != nil,
            territory.map({ $0 == officer.territory }) ?? true
        else { return nil }
        let bytes = try NodeError.translated(parts.secret(OfficerSecretName.credential(officer.credential)))
        return bytes.flatMap { OfficerCredential(bytes: $0) }.map { (officer, $0) }
    }

    private enum CodeCheck {
        case right(UsedCode)
        case wrong
        /// The login must wait after too many wrong codes.
        case paused(milliseconds: UInt64, wasChecked: Bool)
    }

    /// Returns true if the officer's role needs no one-time code, or if this is a valid one. A code is valid once.
    /// Throws if the login must wait after too many wrong codes.
    private func isCode(
        _ code: String, of officer: Officer, _ credential: OfficerCredential, from address: String
    ) async throws(NodeError) -> Bool {
        guard officer.role != OfficerRole.registrar.rawValue else { return true }
        switch check(code, of: officer, credential.oneTimeSecret, at: parts.moment()) {
        case .right(let used):
            // Without a leader, operators must still be able to sign in and repair the centre.
            return await parts.claimCode?(used) ?? true
        case .wrong: return false
        case .paused(let milliseconds, let wasChecked):
            if wasChecked {
                let what = "too many wrong one-time codes with the right password, from \(address)"
                parts.logger.warning("\(officer.login): \(what)")
                await journal("officer.refused", "officer:\(officer.login)", what)
            }
            throw .wrongCodes(milliseconds: milliseconds)
        }
    }

    private func check(_ code: String, of officer: Officer, _ secret: [UInt8], at moment: Moment) -> CodeCheck {
        let (seconds, now) = (moment.wallMilliseconds / 1000, moment.steadyMilliseconds)
        let (login, credential) = (officer.login, officer.credential)
        return state.withLock { state -> CodeCheck in
            if let wait = state.codePauses.wait(with: credential, at: now) {
                return .paused(milliseconds: wait, wasChecked: false)
            }
            let last = state.codes.lastStep(of: login, credential)
            if let step = OneTimeCode.step(of: code, secret, atSeconds: seconds, after: last) {
                let used = UsedCode(login: login, credential: credential, step: step)
                return state.codes.use(used) ? .right(used) : .wrong
            }
            // Officers forget the code, or give one twice. Neither is a guess.
            guard !code.isEmpty, OneTimeCode.step(of: code, secret, atSeconds: seconds, after: nil) == nil else {
                return .wrong
            }
            state.codePauses.add(with: credential, at: now)
            guard let wait = state.codePauses.wait(with: credential, at: now) else { return .wrong }
            return .paused(milliseconds: wait, wasChecked: true)
        }
    }

    // MARK: Callers

    func signOut(_ session: String) async { state.withLock { $0.sessions.close(session) } }

    func officer(bearing value: String) async throws(NodeError) -> KnownOfficer {
        let now = parts.moment()
        if let session = state.withLock({ $0.sessions.use(value, at: now.steadyMilliseconds) }) {
            // A replicated session can arrive before the officer's account does. A lagging member must not close it.
            func isAhead() -> Bool { register.officer(session.login).map { $0.revision < session.revision } ?? true }
            if isAhead() { await parts.catchUp() }
            if isAhead() { throw .sessionEnded }
            guard let officer = register.officer(session.login), officer.revision == session.revision,
                var known = identified(officer)
            else {
                await signOut(value)
                throw .sessionEnded
            }
            known.pass = session.pass
            return known
        }
        let hash = OfficerSessions.hash(of: value).bytes
        if register.holder(ofToken: hash) == nil { await parts.catchUp() }
        guard let (officer, token) = register.holder(ofToken: hash) else { throw .sessionEnded }
        let today = Day(milliseconds: now.wallMilliseconds)
        guard var known = identified(officer), isHere(officer), today <= token.to else {
            await refuse("officer:\(officer.login)", "a token that has ended or belongs to another territory")
            throw today <= token.to ? .sessionEnded : .tokenEnded(token.to)
        }
        known.sender = token.sender
        if token.to <= today.adding(days: ExpiryWarning.days) { known.lastDay = token.to.text }
        return known
    }

    func officer(
        _ login: String, forwardedBy territory: String?, pass: String?
    ) async throws(NodeError) -> KnownOfficer {
        guard let officer = register.officer(login), var known = identified(officer) else { throw .notAccepted }
        guard let territory else { return known }
        guard officer.territory == territory else {
            await refuse("officer:\(login)", "named by a node of \(territory), which is not the officer's territory")
            throw .notAccepted
        }
        if let key = parts.passKey, let pass, let read = OfficerSessionToken(word: pass, key), read.login == login,
            read.revision == officer.revision, read.endSeconds > parts.moment().wallMilliseconds / 1000
        {
            known.pass = pass
        }
        return known
    }

    func requireToken(of login: String, for sender: String) async throws(NodeError) {
        let today = Day(milliseconds: parts.moment().wallMilliseconds)
        let tokens = register.officer(login)?.tokens ?? []
        guard !tokens.contains(where: { $0.sender == sender && today <= $0.to }) else { return }
        await refuse("officer:\(login)", "named by a node for the sender \(sender.prefix(32)), without a token of it")
        throw .sessionEnded
    }

    func officer(withCertificateKey key: [UInt8]) -> KnownOfficer? {
        guard let officer = register.officer(withCertificateKey: key), isHere(officer) else { return nil }
        return identified(officer)
    }

    private func isHere(_ officer: Officer) -> Bool { parts.territory.map { $0 == officer.territory } ?? true }

    /// Returns nil if the officer may not sign in here today, or has a role that this program does not know.
    private func identified(_ officer: Officer) -> KnownOfficer? {
        guard officer.isActive(on: Day(milliseconds: parts.moment().wallMilliseconds)),
            !suspended.contains(officer.login), let role = OfficerRole(rawValue: officer.role)
        else { return nil }
        return KnownOfficer(
            login: officer.login, role: role, territory: officer.territory,
            person: register.person(officer.login) ?? "")
    }

    /// Returns the last day of a login if only that day keeps the officer out.
    private func passedLastDay(of officer: Officer) -> Day? {
        var unlimited = officer
        unlimited.to = nil
        return identified(officer) == nil && identified(unlimited) != nil ? officer.to : nil
    }

    // MARK: Journal

    func refuse(_ officer: String, _ what: String) async {
        guard let omitted = state.withLock({ $0.budget.take(at: parts.moment().steadyMilliseconds) }) else { return }
        await journal("officer.refused", officer, omitted == 0 ? what : "\(what); \(omitted) others before it")
    }

    /// Writes a line of the journal. If it cannot be written, the sign-in goes on: without a quorum, officers must
    /// still be able to repair the centre. Personal data is never shown without a line of its own.
    func journal(_ action: String, _ officer: String, _ what: String) async {
        do throws(NodeError) {
            try await parts.journal.write(action, Caller(officer: officer, purpose: what))
        } catch {
            parts.logger.warning("\(action): \(officer), \(what). This is not in the audit log: \(error.sentence)")
        }
    }
}
