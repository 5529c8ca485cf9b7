import Contract
package import Law
package import NodeBase
import Records
import StoreBase
import TerritoryShard
import Vault

/// Registration of documents that take part in a proceeding. The node judges each one by the steps before it, so they
/// are registered one after another.
extension DocumentService {
    /// - Parameter role: role of the caller, `Proceeding.sender` for an agency, or nil for a system account.
    package func takePart(_ document: CheckedDocument, role: String?) async throws(NodeError) -> SubmissionOutcome {
        try await steps.runAlone { () async throws(NodeError) in try await takeInTurn(document, role: role) }
    }

    package func checkPart(_ document: CheckedDocument, role: String?) async throws(NodeError) -> SubmissionOutcome {
        try await takeInTurn(document, role: role, isOnlyChecked: true)
    }

    /// Registers the step of an officer.
    ///
    /// - Parameter seen: digest of the cards that the officer saw; nil if the request has none.
    package func take(step: [UInt8], seen: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let outcome: SubmissionOutcome
        switch checked(step, caller) {
        case .failure(let refusal): outcome = .refused(refusal.problems)
        case .success(let document):
            outcome = try await steps.runAlone { () async throws(NodeError) in
                try await takeInTurn(document, role: caller.stepRole, seen: seen)
            }
        }
        try await awaitCopies(of: [outcome])
        return outcome
    }

    /// Registers the card with which an officer opens a proceeding of the officer's role.
    ///
    /// - Parameter body: code of the node's territory, or `centre`. An officer cannot write in another sender's name.
    package func open(
        _ card: [UInt8], of body: String, isOnlyChecked: Bool, caller: Caller
    ) async throws(NodeError) -> SubmissionOutcome {
        var own = caller
        own.sender = body
        let document: CheckedDocument
        switch checked(card, own) {
        case .failure(let refusal): return .refused(refusal.problems)
        case .success(let accepted): document = accepted
        }
        let (edition, kind) = (document.edition, document.kind.code)
        guard document.act == .new,
            caller.stepRole.map({ edition.isOpened(kind, by: $0) }) ?? edition.isOpenedByOfficers(kind)
        else {
            throw NodeError(
                .forbidden, "This card opens no proceeding that your role decides. Nothing was registered.",
                remedy: "Let a registrar submit the card at the territory's node.", field: "form_code")
        }
        if isOnlyChecked { return try repeated(document) ?? .sound(warnings: document.warnings) }
        // The turn of the centre does not recognise repeats.
        let outcome = try await steps.runAlone { () async throws(NodeError) in
            if let known = try repeated(document) { return known }
            return try await take(card, kind: nil, caller: caller)
        }
        try await awaitCopies(of: [outcome])
        return outcome
    }

    func checked(_ step: [UInt8], _ caller: Caller) -> Result<CheckedDocument, Drafter.Refusal> {
        let now = now()
        return drafters.using { drafter in
            step.withUnsafeBufferPointer {
                drafter.check($0, kind: nil, sender: caller.sender, receivedMilliseconds: now)
            }
        }
    }

    private func takeInTurn(
        _ document: CheckedDocument, role: String?, seen: String? = nil, isOnlyChecked: Bool = false
    ) async throws(NodeError) -> SubmissionOutcome {
        guard document.act == .new else { return try await change(document, isOnlyChecked: isOnlyChecked) }
        guard let proceeding = document.edition.proceeding(withStep: document.kind.code),
            let reference = proceeding.steps.first(where: { $0.kind == document.kind.code })?.reference,
            let field = document.kind.field(reference), let written = document.valuesByField.text(reference)
        else { return .refused([.unknownRecord]) }
        // A step stores the name, as it does for the step before it, so that every holder walks to the same state.
        let name = try name(meantBy: written, in: field)
        guard RecordName.plain(name) == name else { return .refused([.openingNotHeld(written, field.path)]) }
        var document = document
        document.valuesByField = document.valuesByField.replacing(by: [.init(field: reference, value: .text(name))])
        if let known = try repeated(document) { return known }
        guard let found = try self.proceeding(named: name) else {
            return .refused([.openingNotHeld(written, field.path)])
        }
        if let numbered = try record(withIDOf: found.opening, numbered: written), try !isMeant(numbered, by: nil) {
            return .refused([.sharedID(field.path)])
        }
        try found.requireUnchanged(since: seen)
        let judgement = found.judgement(of: role, at: judgingNode, today: Day(milliseconds: now()))
        if let problem = try problem(of: document, in: found, by: judgement) { return .refused([problem]) }
        if isOnlyChecked { return .sound(warnings: document.warnings) }
        let last = found.state.last.name
        let basis = found.basis(for: document.valuesByField, kind: document.kind, by: judgement)
        return try await store(
            drafters.using { $0.step(document, seen: last, basis: basis, isInTerm: judgement.isInTerm) })
    }

    /// Returns the reason for which a step cannot be taken now; nil if it can.
    func problem(
        of document: CheckedDocument, in found: FoundProceeding, by judgement: StepJudgement
    ) throws(NodeError) -> Problem? {
        if let problem = judgement.problem(of: document.valuesByField, kind: document.kind) { return problem }
        let today = Day(milliseconds: now())
        return try unmetNeed(of: document, in: found, by: judgement)
            ?? found.gap(before: document.valuesByField, kind: document.kind, in: catalogue, today: today)
    }

    /// Returns the outcome of an earlier submission of the same document. The state has changed since then, so the step
    /// must not be judged again.
    private func repeated(_ document: CheckedDocument) throws(NodeError) -> SubmissionOutcome? {
        let identity = Drafter.identity(sender: document.sender, document: document.document)
        guard try record(of: identity) != nil else { return nil }
        let number = try numberIfRepeated(document)
        return number.map { .repeated(number: $0) } ?? .refused([.otherContent])
    }

    /// Corrects or cancels a card of a proceeding for its sender.
    private func change(_ document: CheckedDocument, isOnlyChecked: Bool) async throws(NodeError) -> SubmissionOutcome {
        // The turn of the centre does not recognise repeats.
        if let number = try numberIfRepeated(document) { return .repeated(number: number) }
        guard let target = try target(of: document), let record = try record(of: target) else {
            return .refused([.unknownRecord])
        }
        if let problem = try problemOfChange(record, bySender: document.sender) { return .refused([problem]) }
        if document.act == .cancellation, let problem = try problemOfCancellation(record) { return .refused([problem]) }
        if isOnlyChecked { return .sound(warnings: document.warnings) }
        return try await store(document, amending: target)
    }
}

extension ProceedingStore {
    /// Returns the reason for which a card of a proceeding cannot be changed any more, or nil.
    ///
    /// - Parameter sender: sender that changes its own card; nil for an officer, who may also change a decided card.
    func problemOfChange(_ record: ReadRecord, bySender sender: String?) throws(NodeError) -> Problem? {
        guard let found = try proceeding(of: record), let card = ProceedingCard(record, senderRegister) else {
            return nil
        }
        if card.name == found.state.opening.name {
            guard sender == record.documents[0].entry.sender else { return nil }
            return found.state.problemOfChange(in: found.edition)
        }
        // Later steps would lose the one that they follow.
        if found.state.steps.dropLast().contains(where: { $0.name == card.name }) {
            return found.state.problemOfChange(in: found.edition)
        }
        // The correction would reopen the step, which is the same as its cancellation.
        if card.basis != nil, found.state.restoresSharedDecision(without: card, in: found.edition) {
            return .decisionRestored
        }
        // A territory could otherwise undo a decision that only the centre may take.
        let isOfCentre = found.state.proceeding.step(for: card, in: found.edition)?.place == .centre
        let isOnlyAtCentre = isOfCentre || found.state.restoresSharedDecision(without: card, in: found.edition)
        return isOnlyAtCentre && judgingNode != .centre ? .stepOfCentre : nil
    }

    /// Returns the reason for which a card of a proceeding cannot be cancelled although it can be corrected, or nil.
    func problemOfCancellation(_ record: ReadRecord) throws(NodeError) -> Problem? {
        guard let found = try proceeding(of: record), let card = ProceedingCard(record, senderRegister) else {
            return nil
        }
        return found.state.restoresSharedDecision(without: card, in: found.edition) ? .decisionRestored : nil
    }
}

extension Problem {
    fileprivate static let stepOfCentre = Problem(
        code: "P003", path: "supersedes",
        message: Labels(
            en: "only the centre can change this step", kk: "бұл қадамды орталық қана өзгертеді",
            ru: "этот шаг может изменить только центр"),
        remedy: Labels(
            en: "correct or cancel it at a node of the centre", kk: "оны орталық торабында түзетіңіз немесе жойыңыз",
            ru: "исправьте или аннулируйте его на узле центра"))

    fileprivate static let decisionRestored = Problem(
        code: "P004", path: "supersedes",
        message: Labels(
            en: "without this step, an earlier decision would count again, and two officers must agree to it",
            kk: "бұл қадамсыз бұрынғы шешім қайта күшіне енеді, ал оған екі қызметкер келісуі керек",
            ru: "без этого шага снова действовало бы прежнее решение, а его принимают два сотрудника"),
        remedy: Labels(
            en: "submit a new card, and let two officers decide on it",
            kk: "жаңа карточка тапсырыңыз, ол бойынша екі қызметкер шешім қабылдасын",
            ru: "передайте новую карточку, и пусть по ней примут решение два сотрудника"))

    fileprivate static func sharedID(_ path: String) -> Problem {
        Problem(
            code: "P003", path: path,
            message: Labels(
                en: "at this node, the step would count for another card with the same sender and document id",
                kk: "бұл торапта қадам жіберушісі мен құжат нөмірі осындай басқа карточкаға есептелер еді",
                ru: "на этом узле шаг относился бы к другой карточке с тем же отправителем и номером документа"),
            remedy: Labels(
                en: "cancel this card and register it under a new document id",
                kk: "бұл карточканы жойып, оны жаңа құжат нөмірімен тіркеңіз",
                ru: "аннулируйте эту карточку и зарегистрируйте её под новым номером документа"))
    }

    fileprivate static func openingNotHeld(_ name: String, _ path: String) -> Problem {
        Problem(
            code: "P003", path: path,
            message: Labels(
                en: "this node holds no valid card \(name), so it cannot judge the step",
                kk: "бұл торапта жарамды \(name) карточкасы жоқ, сондықтан қадамды бағалай алмайды",
                ru: "на этом узле нет действующей карточки \(name), поэтому шаг нельзя проверить"),
            remedy: Labels(
                en: "name the card by its number, or take the step at the centre",
                kk: "карточканың нөмірін көрсетіңіз немесе қадамды орталықта жасаңыз",
                ru: "укажите номер карточки или сделайте шаг в центре"))
    }
}
