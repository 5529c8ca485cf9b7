import Contract
package import NodeBase
import Records
import Roles
import Synchronization
import Vault

/// Questions about officers between a territory's node and the centre, and between the nodes of the centre.
extension SignIns {
    /// Answers a question of another node. Only a territory asks for passes, and only for its own officers.
    package func answer(_ question: OfficerQuestion, from asker: ForwardingPeer) async -> [UInt8] {
        switch (question, asker) {
        case (.pass(let request, let address), .territory(let territory)):
            return await passAnswer(to: request, from: address, at: territory).bytes
        case (.journal(let action, let caller), .centre):
            do {
                try await parts.journal.write(action, caller)
                return OfficerQuestion.done
            } catch {
                return []
            }
        case (.code(let code), .centre):
            return state.withLock { $0.codes.use(code) } ? OfficerQuestion.done : OfficerQuestion.used
        case (.wrongCodes(let codes), .centre):
            _ = take(codes, of: nil)
            return OfficerQuestion.done
        case (.wrongCodes(let codes), .territory(let territory)):
            return OfficerQuestion.wrongCodes(take(codes, of: territory)).bytes
        case (.sessions(let updates), .centre):
            state.withLock { $0.sessions.merge(updates, at: parts.moment().steadyMilliseconds) }
            return OfficerQuestion.done
        default: return []
        }
    }

    // MARK: Passes

    /// Returns the pass of an officer who may use rights beyond the territory. Returns nil without a line to the
    /// centre: the officer can then use this node only.
    func pass(
        for officer: Officer, _ request: SignInRequest, from address: String
    ) async throws(NodeError) -> String? {
        guard let askCentre = parts.askCentre, officer.role != OfficerRole.registrar.rawValue else { return nil }
        let answer: PassAnswer
        do throws(NodeError) {
            answer = PassAnswer(try await askCentre(.pass(request, address: address)))
        } catch {
            return nil
        }
        switch answer {
        case .pass(let word):
            // The answer to the sign-in tells the officer of wrong codes at other nodes, too.
            let now = parts.moment().steadyMilliseconds
            await exchange([state.withLock { $0.codePauses.known(with: officer.credential, at: now) }])
            return word
        case .refused: break
        case .stopped(let milliseconds): throw .wrongCodes(milliseconds: milliseconds)
        case .unavailable: return nil
        }
        // The centre knows a later change of the officer, which has not arrived here yet.
        await refuse("officer:\(officer.login)", "the centre does not accept this sign-in, from \(address)")
        throw .notAccepted
    }

    private func passAnswer(
        to request: SignInRequest, from address: String, at territory: String
    ) async -> PassAnswer {
        let now = parts.moment().steadyMilliseconds
        if let officer = register.officer(request.login), officer.territory == territory,
            let wait = state.withLock({ $0.codePauses.wait(with: officer.credential, at: now) })
        {
            return .stopped(milliseconds: wait)
        }
        guard let key = parts.passKey else { return .unavailable }
        do throws(NodeError) {
            let officer = try await verified(request, from: "\(address) at \(territory)", at: territory)
            let end = (parts.moment().wallMilliseconds + OfficerSessions.total) / 1000
            await journal("officer.signed-in", "officer:\(officer.login)", "from \(address) at \(territory)")
            return .pass(
                OfficerSessionToken(login: officer.login, revision: officer.revision, endSeconds: end).word(key))
        } catch {
            return error.code == .notSignedIn ? .refused : .unavailable
        }
    }

    // MARK: Wrong one-time codes at all nodes

    /// Message to the other nodes of the centre about wrong codes; nil if there were none.
    var wrongCodes: OfficerQuestion? {
        let now = parts.moment().steadyMilliseconds
        let codes = state.withLock { $0.codePauses.known(at: now) }
        return codes.isEmpty ? nil : .wrongCodes(codes)
    }

    /// Tells the centre of wrong codes at this territory's node, once for each. Without a line, a later call does it.
    package func reportWrongCodes() async {
        let now = parts.moment().steadyMilliseconds
        let codes = state.withLock { state in
            let known = state.codePauses.known(at: now)
            let counting = Set(known.map(\.credential))
            let reported = state.reportedCodes.filter { counting.contains($0.key) }
            state.reportedCodes = reported
            return known.filter { reported[$0.credential] != $0.total }
        }
        if !codes.isEmpty { await exchange(codes) }
    }

    /// Tells the centre of wrong codes with some passwords, and learns of all others with the same passwords.
    private func exchange(_ codes: [CodePauses.WrongCodes]) async {
        guard let askCentre = parts.askCentre else { return }
        let answer: [UInt8]
        do throws(NodeError) { answer = try await askCentre(.wrongCodes(codes)) } catch { return }
        guard case .wrongCodes(let known)? = OfficerQuestion(answer) else { return }
        _ = take(known, of: parts.territory)
        state.withLock { state in
            for told in codes + known { state.reportedCodes[told.credential] = told.total }
        }
    }

    /// Adds the wrong codes that another node knows, and returns all that this node knows with the same passwords. A
    /// territory's node speaks only for its own officers.
    private func take(_ codes: [CodePauses.WrongCodes], of territory: String?) -> [CodePauses.WrongCodes] {
        let officers = register.officers.values.filter { officer in
            !officer.credential.isEmpty && (territory == nil || officer.territory == territory)
        }
        let (credentials, now) = (Set(officers.map(\.credential)), parts.moment().steadyMilliseconds)
        let known = codes.filter { credentials.contains($0.credential) }
        return state.withLock { state in
            for codes in known { state.codePauses.take(codes, at: now) }
            return known.map { state.codePauses.known(with: $0.credential, at: now) }
        }
    }
}
