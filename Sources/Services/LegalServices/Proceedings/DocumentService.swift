package import Law
package import NodeBase
package import Records
import Roles
import Storage
package import StoreBase
import TerritoryShard

/// Registration of single documents: check, seal, store, answer. Territories and the centre share it.
package protocol DocumentService: DraftStore, ProceedingStore {
    var drafters: DrafterPool { get }
    var forms: UnsentFormRows { get }
    var law: LawInForce { get }
    /// Access to the registration of steps, one after another.
    var steps: SerialAccess { get }
    /// Milliseconds since 1970 by this node's clock.
    func now() -> UInt64
    /// Returns the first fact that a step needs and that does not hold, as a problem; nil if the step is possible.
    func unmetNeed(
        of step: CheckedDocument, in found: FoundProceeding, by judgement: StepJudgement
    ) throws(NodeError) -> Problem?
    /// Prepares an officer's amendment of the record with this number.
    func amendment(of number: String, _ caller: Caller) async throws(NodeError) -> Amendment
}

extension DocumentService {
    /// Editions that are in force now.
    package var catalogue: Catalogue { law.catalogue }

    package var placedReports: FiledReports { law.current.placed }

    package var senderRegister: SenderRegister { law.current.senders }

    package func renewed(_ drafter: Drafter) -> Drafter { drafters.renewed(drafter) }

    package func document(of sender: String, inRecord number: String) throws(NodeError) -> RecordID? {
        guard let named = try record(numbered: number),
            let own = named.documents.first(where: { $0.entry.sender == sender })
        else { return nil }
        let identity = Drafter.identity(sender: sender, document: own.entry.document)
        // Records of two territories can have one document id, and the id leads to only one of them.
        return try record(of: identity)?.documents[0].at == named.documents[0].at ? identity : nil
    }

    package func problemOfBlock(on document: RecordID) throws(NodeError) -> Problem? {
        personalActs == 0 ? nil : try record(of: document)?.problemOfBlock
    }

    /// Returns true if a document says the same as the stored document with its id.
    package func isRepeat(_ document: CheckedDocument, of stored: ReadDocument) throws(NodeError) -> Bool {
        guard stored.entry.act == DocumentAct(document.act), stored.entry.kind == document.kind.code else {
            return false
        }
        var lists: [FieldValue] = []
        if !stored.entry.act.opens {
            guard let record = try target(of: document).flatMap(record(of:))?.unrestricted,
                record.documents.contains(where: { $0.at == stored.at })
            else { return false }
            if record.isWholeCard(document, storedAs: stored) { return true }
            lists = record.values(after: stored)
        }
        return DocumentContent(of: stored, kind: document.kind, wholeLists: document.wholeLists, in: lists)
            .isRepeated(by: document)
    }

    /// Judges the opening card alone. Steps with other needs are taken at the centre.
    package func unmetNeed(
        of step: CheckedDocument, in found: FoundProceeding, by judgement: StepJudgement
    ) throws(NodeError) -> Problem? {
        found.unmetNeed(of: Values(step.values), kind: step.kind, by: judgement, today: Day(milliseconds: now()))
    }

    package func intake(kind: String?, caller: Caller, counting: IntakeCounting) -> IntakeStream {
        IntakeStream(
            store: self, drafter: drafters.take(), kind: kind, sender: caller.sender, role: caller.stepRole,
            counting: counting, clock: now)
    }

    /// Registers one document and returns the outcome.
    package func take(_ bytes: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let outcome = try await register(bytes, kind: kind, caller)
        if case .refused = outcome, let sender = caller.sender { noteRefused(1, of: sender) }
        try await awaitCopies(of: [outcome])
        return outcome
    }

    private func register(
        _ bytes: [UInt8], kind: String?, _ caller: Caller
    ) async throws(NodeError) -> SubmissionOutcome {
        let now = now()
        let read = drafters.using { drafter -> Drafter.Reading in
            bytes.withUnsafeBufferPointer {
                drafter.draft($0, kind: kind, sender: caller.sender, receivedMilliseconds: now)
            }
        }
        switch read {
        case .drafted(let drafted):
            return try await store(drafted, isTyped: caller.isTyping) {
                drafters.using { drafter -> CheckedDocument? in
                    let checked = bytes.withUnsafeBufferPointer {
                        drafter.check($0, kind: kind, receivedMilliseconds: now)
                    }
                    return try? checked.get()
                }
            }
        case .partOfProceeding(let document): return try await takePart(document, role: caller.stepRole)
        case .amendment(let document):
            guard let target = try target(of: document) else { return .refused([.unknownRecord]) }
            return try await store(document, amending: target)
        }
    }

    /// Registers a sender's correction or cancellation.
    ///
    /// - Parameter target: identity of the superseded document.
    func store(_ document: CheckedDocument, amending target: RecordID) async throws(NodeError) -> SubmissionOutcome {
        if let problem = try problemOfBlock(on: target) {
            return try await store(.refused([problem]), correcting: document)
        }
        let shown = try await shown(target, to: document)
        return try await store(
            drafters.using { $0.amend(document, target: target, shown: shown) }, correcting: document)
    }

    /// Registers one drafted document.
    ///
    /// - Parameters:
    ///   - document: correction that `drafted` was made from, if a sender has submitted one.
    ///   - isTyped: true for a card from a form of the pages.
    ///   - checkedAgain: returns the document that `drafted` was made from, if a sender has submitted it. Called only
    ///     if another document has its id.
    func store(
        _ drafted: Drafter.Drafted, correcting document: CheckedDocument? = nil, isTyped: Bool = false,
        checkedAgain: () -> CheckedDocument? = { nil }
    ) async throws(NodeError) -> SubmissionOutcome {
        var batch = IntakeBatch(isTyped: isTyped)
        try batch.add(drafted, correcting: document, at: self)
        let submitted = try await submit(&batch)?.value() ?? []
        let outcomes = try batch.outcomes(of: submitted, at: self) { _ throws(NodeError) in
            guard let document = document ?? checkedAgain() else { return nil }
            return try numberIfRepeated(document)
        }
        guard let outcome = outcomes.first else { throw .stoppedWithDocument }
        return outcome
    }
}

extension DocumentService {
    package func correct(_ correction: Correction, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let amendment = try await amendment(of: correction.number, caller)
        if let problem = amendment.record.problemOfUnsignedCorrection { return .refused([problem]) }
        return try await amend(
            amendment, with: amendment.correction(reason: correction.reason, changes: correction.changes), caller)
    }

    package func resolve(_ resolution: Resolution, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let amendment = try await amendment(of: resolution.number, caller)
        let chosen = try amendment.record.candidate(of: resolution, Rendering(catalogue: catalogue))
        // The sender has signed each candidate.
        if chosen == nil, let problem = amendment.record.problemOfUnsignedCorrection { return .refused([problem]) }
        let reason = resolution.reason
        let empty = try amendment.correction(reason: reason, changes: Array("{}".utf8))
        switch try amendment.record.resolving(resolution, chosen: chosen) {
        case .document(let json):
            return try await amend(amendment, with: amendment.correction(reason: reason, changes: json), caller)
        case .changes(let changes): return try await amend(amendment, with: empty, adding: changes, caller)
        case .cancellation: return try await amend(amendment, with: amendment.cancellation(reason: reason), caller)
        case .restoration: return try await amend(amendment, with: empty, restores: true, caller)
        }
    }

    /// Registers an officer's amendment of a record.
    func amend(
        _ amendment: Amendment, with bytes: [UInt8], adding changes: [FieldChange] = [], restores: Bool = false,
        isHeld: Bool = false, _ caller: Caller
    ) async throws(NodeError) -> SubmissionOutcome {
        if let problem = amendment.record.problemOfBlock { return .refused([problem]) }
        if let problem = try problemOfChange(amendment.record, bySender: nil) { return .refused([problem]) }
        let entry = try drafted(amendment, with: bytes, adding: changes, restores: restores, isHeld: isHeld, caller)
        return try await store(entry, isTyped: caller.isTyping)
    }

    /// Validates an amendment against the record, and returns its entry. Stores nothing.
    func drafted(
        _ amendment: Amendment, with bytes: [UInt8], adding changes: [FieldChange] = [], restores: Bool = false,
        isHeld: Bool = false, _ caller: Caller
    ) throws(NodeError) -> Drafter.Drafted {
        let now = now()
        let record = ShownRecord(amendment.target, amendment.record)
        let opening = amendment.record.documents[0].at
        let keys = try fixedKeys(of: amendment.record)
        let decided = try decidedFields(of: amendment.record)
        return drafters.using { drafter -> Drafter.Drafted in
            let checked = bytes.withUnsafeBufferPointer {
                drafter.check($0, kind: nil, sender: caller.sender, region: amendment.region, receivedMilliseconds: now)
            }.map { document in
                var document = document
                document.changes += changes
                document.warnings += document.warnings(changing: decided)
                return document
            }
            if case .success(let document) = checked, let problem = document.problem(changing: keys) {
                return .refused([problem])
            }
            switch checked {
            case .failure(let refusal): return .refused(refusal.problems)
            case .success(let document) where document.act == .cancellation:
                return drafter.cancel(
                    document, target: amendment.target, record: record, opening: opening, isHeld: isHeld)
            case .success(let document):
                return drafter.correct(
                    document, target: amendment.target, record: record, opening: opening, restores: restores)
            }
        }
    }
}

extension DocumentService {
    package var answersLooksWithoutBasis: Bool { law.current.answersLooksWithoutBasis }

    package var personalActs: Int { law.current.personal.closings }

    package func name(ofSender code: String) -> String? {
        law.current.senders.sender(code).flatMap { $0.name.isEmpty ? nil : $0.name }
    }

    package func name(ofOfficer name: String) -> String? {
        law.current.officers.officer(named: name).flatMap { $0.name.isEmpty ? nil : $0.name }
    }
}

extension DocumentService {
    package func unsentForms() throws(NodeError) -> [Int64: [UInt8]] {
        try NodeError.translated(forms.all(acts: personalActs, now: now()))
    }

    package func keepUnsentForm(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws(NodeError) {
        try NodeError.translated(forms.keep(form, number: number, acts: acts, until: until))
    }

    package func tendForms() async { await forms.tend(acts: { personalActs }, now: now) }
}
