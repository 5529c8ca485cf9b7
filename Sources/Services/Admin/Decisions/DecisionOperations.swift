package import CentreState
import Consensus
import Contract
package import Law
package import NodeBase
package import Records
package import Replication
import Reports
import Roles
import Storage
package import StoreBase
import TerritoryShard
package import Transport
import Vault
import Wire

/// Operations that decide for the nation. A decision is checked, signed by the authority, committed, and sent to the
/// territories.
package struct DecisionOperations {
    let store: CentreStore
    let law: LawInForce
    let acts: CentreActs
    let authority: Authority

    package init(store: CentreStore, law: LawInForce, acts: CentreActs, authority: Authority) {
        self.store = store
        self.law = law
        self.acts = acts
        self.authority = authority
    }

    package func add(to handlers: inout Handlers) {
        addRepeats(to: &handlers.repeats)
        handlers[.listSenders] = { call throws(NodeError) in
            guard call.query["unregistered"] == "true" else { return .list(law.senderAnswers) }
            return .list(try sendersWithUnknown())
        }
        handlers[.registerSender] = { call throws(NodeError) in
            let request: SenderRegisterRequest = try call.request()
            return .value(try await registerSender(request, caller: call.caller))
        }
        handlers[.closeSender] = { call throws(NodeError) in .value(try await loads.close(call)) }
        handlers[.revokeSender] = { call throws(NodeError) in
            let request: SenderRevokeRequest = try call.request()
            if request.registration == true {
                return .value(try await withdrawSender(call.name("code"), request, caller: call.caller))
            }
            return .value(
                try await revokeSender(
                    call.name("code"), certificateID: request.certificateID, act: try ActRequest(request.act),
                    caller: call.caller))
        }
        handlers[.listMissing] = { call throws(NodeError) in
            .list(
                try await missing(
                    period: try call.required("period", "a period: 2026-03, 2026-Q1, 2026-H1 or 2026")))
        }
        handlers[.changeConfig] = { call throws(NodeError) in
            let request: ConfigRequest = try call.request()
            try await changeConfig(request, act: try ActRequest(request.act), caller: call.caller)
            return .value(law.configAnswer)
        }
        handlers[.enactEdition] = { call throws(NodeError) in
            let request: EditionEnactRequest = try call.request()
            return .value(try await enactEdition(request, caller: call.caller))
        }
    }

    /// Throws if the request would be refused. Changes nothing.
    func check(_ request: EditionEnactRequest, _ caller: Caller) throws(NodeError) {
        let act = try ActRequest(request.act)
        let source = try proven(request, act)
        _ = try signed([.editionEnacted(source.text)], act, caller)
    }

    /// Throws if the decisions would be refused. Changes nothing.
    package func check(_ matters: [Decision.Matter], _ act: ActRequest, _ caller: Caller) throws(NodeError) {
        _ = try signed(matters, act, caller)
    }

    // MARK: Senders

    package var loads: LoadOperations { LoadOperations(decisions: self) }

    func registerSender(
        _ request: SenderRegisterRequest, caller: Caller
    ) async throws(NodeError) -> SenderAnswer {
        let act = try ActRequest(request.act)
        try await decide(act, caller) { () throws(NodeError) in try matters(of: request, act) }
        var answer = try view(ofSender: request.code)
        if request.before != nil { answer.warning = loads.approvalWarning }
        return answer
    }

    func matters(of request: SenderRegisterRequest, _ act: ActRequest) throws(NodeError) -> [Decision.Matter] {
        let from = try request.from.map { text throws(NodeError) in try Day(text, of: "from") }
        let to = try request.to.map { text throws(NodeError) in try Day(text, of: "to") }
        let before = try request.before.map { text throws(NodeError) in try Day(text, of: "before") }
        try requireSenderCode(request.code)
        var matters: [Decision.Matter] = []
        let certificate = try request.certificate.map { pem throws(NodeError) in
            try self.certificate(pem, from: from, to: to)
        }
        let name = request.name ?? ""
        if law.current.senders.sender(request.code)?.needsReview != false || certificate != nil || !name.isEmpty {
            matters.append(
                .senderRegistered(SenderRegistration(code: request.code, name: name, certificate: certificate)))
        }
        if let duty = try duty(request, from: from ?? act.date) { matters.append(.senderOwes(duty)) }
        if let before { matters += try loads.opening(request.code, until: before) }
        return matters
    }

    /// Returns the sender's new duty; nil if the request does not change the duty.
    private func duty(_ request: SenderRegisterRequest, from day: Day) throws(NodeError) -> SenderDuty? {
        let held = law.current.senders.sender(request.code)?.duties.last
        guard request.owes != nil || request.territory != nil else { return nil }
        guard let owes = request.owes ?? held?.kinds else {
            throw NodeError(
                .invalid, "\(request.code) owes no cards, so there is no duty to assign to a territory.",
                remedy: "Give --owes as well.", field: "territory")
        }
        let edition = law.catalogue.edition(on: SystemClock.today)
        for kind in owes where edition.kind(OwedKind(kind).kind) == nil {
            throw NodeError(
                .invalid, "There is no card kind \(kind). Nothing was changed.", remedy: "See `esep catalogue show`.",
                field: "owes")
        }
        var territory = request.territory ?? held?.territory ?? ""
        if request.territory != nil, !territory.isEmpty {
            territory = try TerritoryCodes(store, law).spelling(of: territory)
        }
        return SenderDuty(code: request.code, kinds: Set(owes).sorted(), from: day, territory: territory)
    }

    func revokeSender(
        _ code: String, certificateID: String?, act: ActRequest, caller: Caller
    ) async throws(NodeError) -> SenderAnswer {
        let held = try view(ofSender: code).certificates.filter { $0.revoked == nil }
        guard held.contains(where: { certificateID == nil || $0.id == certificateID }) else {
            throw NodeError(
                .notFound, "\(code) has no such certificate in force. Nothing was revoked.",
                remedy: held.isEmpty ? "See `esep sender list`." : "It has \(held.map(\.id).joined(separator: ", ")).",
                field: "cert-id")
        }
        try await decide([.senderRevoked(code: code, certificateID: certificateID ?? "")], act, caller)
        return try view(ofSender: code)
    }

    func changeConfig(_ request: ConfigRequest, act: ActRequest, caller: Caller) async throws(NodeError) {
        if request.isDryRun { return try await dryRun(matters(of: request), act, caller) }
        try await decide(act, caller) { () throws(NodeError) in try matters(of: request) }
    }

    private func matters(of request: ConfigRequest) throws(NodeError) -> [Decision.Matter] {
        let changes = request.settings
        if changes[.requiresOfficers] == true { try law.current.officers.requireOperators(on: SystemClock.today) }
        return Setting.allCases.compactMap { setting in changes[setting].map { .setting(setting, isOn: $0) } }
    }

    func missing(period text: String) async throws(NodeError) -> [MissingAnswer] {
        let period = try ReportPeriod(text, of: "period")
        guard period.lastDay < SystemClock.today else {
            throw NodeError(
                .refused,
                "\(text) has not ended. Missing cards are known from \(period.lastDay.adding(days: 1).text) on.",
                remedy: "Give a period that has ended.", field: "period")
        }
        let edition = law.catalogue.edition(on: period.lastDay)
        let found = try NodeError.translated(store.duties.missing(in: period))
        return found.map { one in
            let problem = edition.problem("V015", path: "kind")
            return MissingAnswer(
                sender: one.sender, name: one.name, kind: one.kind, period: one.period.text, code: problem.code,
                severity: "warning", message: problem.message.en, remedy: problem.remedy.en)
        }
    }

    /// Throws if the code is malformed or belongs to a node. A node's own acts carry its place as sender and are not
    /// signed.
    private func requireSenderCode(_ code: String) throws(NodeError) {
        // The end of setup registers a code as the stored cards have it.
        if law.current.senders.sender(code)?.needsReview == true { return }
        let isNode = code == AuthorName.centre.place || law.catalogue.newest.region(code) != nil
        let isWellFormed =
            !code.isEmpty && code.utf8.count <= 64
            && code.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F && $0 != UInt8(ascii: "/") }
        guard !isNode, isWellFormed else {
            throw NodeError(
                .invalid, "\(code) cannot be the code of a sender.",
                remedy: "Give the code that its documents carry in sender_subject: up to 64 ASCII characters.",
                field: "code")
        }
        if let office = law.current.senders.office(resembledBy: code, among: law.current.officeCodes) {
            throw NodeError(
                .conflict, "\(code) is a look-alike of the office \(office). Nothing was changed.",
                remedy: "An office needs no registration. Choose a different code for another body.", field: "code")
        }
        guard let twin = law.current.senders.twin(of: code) else { return }
        throw NodeError(
            .conflict,
            "\(code) differs from the registered sender \(twin) only by case or punctuation. Nothing was changed.",
            remedy: "Give \(twin) to change that sender, or choose a different code for another body.", field: "code")
    }

    /// Without days, the certificate may be used from its own first day to its own last.
    private func certificate(_ pem: String, from: Day?, to: Day?) throws(NodeError) -> SenderCertificate {
        let file: X509File
        do throws(TransportError) {
            file = try X509File(pem: pem)
        } catch {
            throw NodeError(
                .invalid, "The certificate cannot be read: \(error).",
                remedy: "Give one X.509 certificate in PEM with a key of \(SenderKey.supported).", field: "cert")
        }
        let own = (Day(milliseconds: file.notBefore * 1000), Day(milliseconds: file.notAfter * 1000))
        let from = from ?? own.0
        let to = to ?? own.1
        guard own.0 <= from, from <= to, to <= own.1 else {
            throw NodeError(
                .invalid,
                "The certificate is valid from \(own.0.text) to \(own.1.text), not from \(from.text) to \(to.text).",
                remedy: "Give --from and --to within these days.", field: "from")
        }
        return SenderCertificate(id: file.id, key: file.key, bytes: file.bytes, from: from, to: to)
    }

    func view(ofSender code: String) throws(NodeError) -> SenderAnswer {
        SenderAnswer(try registered(code), on: SystemClock.today)
    }

    func registered(_ code: String) throws(NodeError) -> SenderRegister.Sender {
        guard let sender = law.current.senders.sender(code) else {
            throw NodeError(
                .notFound, "No sender \(code) is registered.", remedy: "See `esep sender list`.", field: "code")
        }
        return sender
    }

    // MARK: Editions

    func enactEdition(
        _ request: EditionEnactRequest, caller: Caller
    ) async throws(NodeError) -> EditionAnswer {
        let act = try ActRequest(request.act)
        // The proof holds only beside the editions that are enacted now.
        let orders = law.current.enacted.map(\.act)
        let source = try proven(request, act)
        let check: Preconditions.Check = { () throws(NodeError) in
            guard law.current.enacted.map(\.act) == orders else { throw .outdatedPlan }
        }
        try await Preconditions.holding(check) { () async throws(NodeError) in
            try await decide([.editionEnacted(source.text)], act, caller)
        }
        guard let view = law.editionAnswers.first(where: { $0.from == source.from.text }) else {
            throw NodeError(.inner, "The edition was committed, but is not in force here.", isDefinite: false)
        }
        return view
    }

    /// Checks the edition with the rules of `esep catalogue check`.
    private func proven(_ request: EditionEnactRequest, _ act: ActRequest) throws(NodeError) -> EditionSource {
        let asked = EditionSource(
            from: try Day(request.from, of: "from"),
            files: Dictionary(request.files.map { ($0.name, Array($0.text.utf8)) }) { first, _ in first })
        guard asked.from >= act.date else {
            throw NodeError(
                .invalid, "The edition would begin on \(asked.from.text), before its act of \(act.date.text).",
                remedy: """
                    Nothing was changed. If the order is older, give its date with --date. Otherwise let the edition \
                    begin on the order's date, with --from.
                    """, field: "from")
        }
        guard asked.files.count == request.files.count else {
            throw NodeError(
                .refused, "Two files of the edition have one name. Nothing was changed.", remedy: "Keep one of them.",
                field: "files")
        }
        if asked.from <= SystemClock.today, let same = law.current.enacted.last(where: { $0.from == asked.from }) {
            throw NodeError(
                .refused,
                "The edition from \(asked.from.text) is already enacted by order \(same.act.number). "
                    + "Nothing was changed.",
                remedy: "To correct it, enact an edition from a later day.", field: "files")
        }
        let defects = try NodeError.translated(store.defects(of: asked, on: SystemClock.today))
        guard let first = defects.first else { return asked.renewed().source }
        let others: Sentence =
            defects.count == 1 ? "" : " There are \(defects.count - 1) more: see `esep catalogue check`."
        throw NodeError(
            .refused, "The edition is not sound, and nothing was changed. \(first.sentence)." + others,
            remedy: Sentence(first.remedy), field: "files")
    }

    // MARK: Deciding

    /// Throws if the act cannot justify a decision today.
    func check(_ act: ActRequest) throws(NodeError) {
        try act.requireJournalable()
        guard act.date <= SystemClock.today else {
            throw NodeError(
                .invalid, "The act's date, \(act.date.text), is in the future. Nothing was changed.",
                remedy: "Give the day on which the act was signed.",
                field: "date")
        }
    }

    /// Returns signed decisions that can be committed now, or throws the reason why they would be refused.
    private func signed(
        _ matters: [Decision.Matter], _ act: ActRequest, _ caller: Caller
    ) throws(NodeError) -> [OwnAct] {
        try check(act)
        var acts: [OwnAct] = []
        for matter in matters {
            var decision = Decision(
                act: Decision.Act(number: act.number, date: act.date, basis: act.basis, officer: caller.officer),
                matter: matter)
            let signed = DecisionCodec.signed(decision, cluster: authority.cluster)
            guard signed.count <= Limits.decisionBytes - 4096 else {
                throw NodeError(
                    .invalid, "The decision has \(signed.count) bytes. Nothing was changed.",
                    remedy: "Divide it: one decision may have \(Limits.decisionBytes - 4096) bytes.", field: "files")
            }
            do throws(TransportError) {
                decision.signature = try authority.signature(over: signed)
            } catch {
                throw NodeError(.inner, "The authority cannot sign: \(error).")
            }
            acts.append(.control(.decision(decision)))
        }
        try requireAcceptable(acts)
        return acts
    }

    /// Tries each decision on a copy of the law. A decision that would fail when applied must not enter the log.
    private func requireAcceptable(_ acts: [OwnAct]) throws(NodeError) {
        for case .control(.decision(let decision)) in acts {
            if let refusal = try NodeError.translated(store.refusal(of: decision, on: SystemClock.today)) {
                throw NodeError(.refused, Sentence(refusal.reason), remedy: Sentence(refusal.remedy))
            }
        }
    }

    package func decide(
        _ matters: [Decision.Matter], _ act: ActRequest, _ caller: Caller
    ) async throws(NodeError) {
        let decisions = try signed(matters, act, caller)
        let check: Preconditions.Check = { () throws(NodeError) in try requireAcceptable(decisions) }
        try await Preconditions.holding(check) { () async throws(NodeError) in try await commit(decisions) }
    }

    /// Commits the decisions that `plan` derives from the present state. Throws if it derives others at the commit.
    func decide(
        _ act: ActRequest, _ caller: Caller, plan: @escaping @Sendable () throws(NodeError) -> [Decision.Matter]
    ) async throws(NodeError) {
        let matters = try plan()
        if matters.isEmpty { return }
        let check: Preconditions.Check = { () throws(NodeError) in
            guard try plan() == matters else { throw .outdatedPlan }
        }
        try await Preconditions.holding(check) { () async throws(NodeError) in try await decide(matters, act, caller) }
    }

    /// Commits a decision that has its signature already.
    package func commit(_ decision: Decision) async throws(NodeError) {
        try await commit([.control(.decision(decision))])
    }

    /// Returns true if this node signs decisions with the authority that has this public key.
    package func signs(with key: [UInt8]) -> Bool { authority.signs(with: key) }

    /// Throws if `decide` would fail now. Changes nothing.
    package func dryRun(_ matters: [Decision.Matter], _ act: ActRequest, _ caller: Caller) async throws(NodeError) {
        try Self.requireRecorded(await acts.dryRun(signed(matters, act, caller)))
    }

    private func commit(_ decisions: [OwnAct]) async throws(NodeError) {
        try Self.requireRecorded(await acts.commit(decisions))
    }

    private static func requireRecorded(_ outcomes: [OwnOutcome]) throws(NodeError) {
        for outcome in outcomes {
            switch outcome {
            case .recorded: continue
            case .refused(_, let reason):
                // It could be committed when it was signed, so another decision came first.
                throw NodeError(
                    .refused, Sentence(reason),
                    remedy: "Look at the present state, then repeat the command if it is still needed.")
            case .indefinite(let reason):
                throw NodeError(
                    .noLeader, Sentence(reason),
                    remedy: "Check whether the decision is in force before you repeat the command.",
                    isDefinite: false)
            case .document, .seated: throw NodeError(.inner, "A decision was answered as an act of another kind.")
            }
        }
    }
}

extension Authority {
    /// Returns true if this authority has the public key.
    func signs(with key: [UInt8]) -> Bool {
        let probe = Array("esep authority probe".utf8)
        guard let signed = try? signature(over: probe) else { return false }
        return (try? SenderKey(subjectPublicKeyInfo: key))?.verifies(signed, over: probe) ?? false
    }
}

extension OfficerRegister {
    /// Throws if officers cannot be required yet. One operator alone could neither give consent to a request nor be
    /// replaced by another one.
    package func requireOperators(on day: Day) throws(NodeError) {
        let count = activePersons(role: OfficerRole.operator.rawValue, on: day)
        guard count < 2 else { return }
        throw NodeError(
            .refused,
            "Officers can be required as soon as two operators are active, and there \(count == 1 ? "is 1" : "are 0"). "
                + "Nothing was changed.",
            remedy: "Add an operator: `esep officer add LOGIN --role operator`.", field: "requires_officers")
    }
}
