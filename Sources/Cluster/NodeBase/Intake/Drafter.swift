package import Law
package import Records
package import Roles
package import Storage
package import StoreBase
import TerritoryShard
package import Vault
import Wire

/// Maker of drafts from documents (design, "Intake"). It checks a document against the catalogue, splits it into clear
/// and sealed values, and seals those. This happens before the turn of the node, on any free core.
///
/// Only one task can use a drafter at a time, because checker and key tree reuse their memory.
package struct Drafter {
    private var checker: Checker
    private var sealer: BlockSealer
    private let blind: BlindIndexKey
    /// Territory of this node. Nil at the centre, which accepts documents of every region.
    private let territory: String?
    private let senders: SenderChecking
    /// Context of the next check. Only region and time differ between documents.
    private var context: CheckContext
    /// Generation of the law that this drafter applies.
    let generation: Int
    private var isSealing = true

    var legacySenders: Set<String> { context.legacySenders }

    /// Makes a draft for a dry run. The draft uses no key and has all values in plaintext, so it must never be stored.
    mutating func withoutSealing(_ make: (inout Drafter) -> Drafted) -> Drafted {
        isSealing = false
        defer { isSealing = true }
        return make(&self)
    }

    /// Starts or stops counting checked documents for control totals.
    mutating func count(_ isCounting: Bool) {
        checker.totals = isCounting ? BatchTotals() : nil
    }

    /// Returns the totals since the last call, and starts again from zero.
    mutating func takeTotals() -> BatchTotals {
        defer { if checker.totals != nil { checker.totals = BatchTotals() } }
        return checker.totals ?? BatchTotals()
    }

    /// Next step for a checked document.
    package enum Reading {
        case drafted(Drafted)
        /// Document that takes part in a proceeding. The caller must judge it by the steps before it.
        case partOfProceeding(CheckedDocument)
        /// Correction or cancellation. The caller must find the record, and then call `amend`.
        case amendment(CheckedDocument)
    }

    /// Result of drafting one document.
    package enum Drafted {
        /// Draft for the next turn. The check is present if the caller must compare it with other records.
        case draft(Draft, ReferenceCheck?, warnings: [Problem])
        case refused([Problem])
        /// Refusal of a document. If it is already stored, the response is its number.
        case refusedUnlessRepeated(CheckedDocument, Problem)
        /// The keyring could not reserve a key number for a block. Nothing was stored.
        case failed(StorageError)

        /// True for a draft whose document refers to other records.
        var isReferring: Bool { if case .draft(_, .some, _) = self { true } else { false } }
    }

    package init(law: NationLaw, sealer: BlockSealer, blind: BlindIndexKey, territory: String?) {
        checker = Checker(catalogue: law.catalogue)
        let senders = SenderChecking(law: law, own: territory ?? AuthorName.centre.place)
        self.senders = senders
        // A territory also accepts documents of the closed bodies whose regions belong to it now.
        context = CheckContext(
            territory: territory, succeeded: territory.map(law.successions.regions) ?? [], receivedMilliseconds: 0,
            standing: senders.standing, verify: senders.verdict, owes: senders.owes,
            isOfEarlierRegister: senders.isOfEarlierRegister)
        context.legacySenders = Set(law.senders.sendersOfEarlierRegisters)
        context.dutyMonths = senders.senders.dutyMonths
        generation = law.generation
        self.sealer = sealer
        self.blind = blind
        self.territory = territory
    }

    /// Checks and drafts one document.
    ///
    /// - Parameters:
    ///   - kind: card kind that every document of the upload must have, or nil for any kind.
    ///   - sender: the only sender whose documents the caller may submit, or nil for any sender.
    package mutating func draft(
        _ line: UnsafeBufferPointer<UInt8>, kind: String?, sender: String? = nil, receivedMilliseconds: UInt64
    ) -> Reading {
        switch check(line, kind: kind, sender: sender, receivedMilliseconds: receivedMilliseconds) {
        case .success(let document): return draft(document)
        case .failure(let refusal): return .drafted(.refused(refusal.problems))
        }
    }

    /// Refusal of a document with all its problems.
    package struct Refusal: Error {
        package var problems: [Problem]
    }

    /// Checks a document without drafting it.
    ///
    /// - Parameter region: region of the record that an officer corrects; nil for any other document.
    package mutating func check(
        _ line: UnsafeBufferPointer<UInt8>, kind: String?, sender: String? = nil, region: String? = nil,
        receivedMilliseconds: UInt64
    ) -> Result<CheckedDocument, Refusal> {
        context.region = region
        context.receivedMilliseconds = receivedMilliseconds
        switch checker.check(line, as: kind, in: context) {
        case .refused(let problems):
            let errors = problems.filter { $0.severity == .error }
            return .failure(Refusal(problems: senders.namingTwin(in: errors, of: line)))
        case .accepted(let document):
            if let sender, sender != document.sender {
                return .failure(Refusal(problems: [.otherSender(document.sender, than: sender)]))
            }
            if let kind, kind != document.kind.code {
                let own = document.kind.code
                let problem = Problem(
                    code: "V001", path: "form_code",
                    message: Labels(
                        en: "the document is a \(own), but it was submitted as \(kind)",
                        kk: "құжат – \(own), ал бұлар \(kind) ретінде тапсырылған",
                        ru: "это документ \(own), а переданы они как \(kind)"),
                    remedy: Labels(
                        en: "submit it as \(own), or let each document name its kind (auto)",
                        kk: "\(own) ретінде тапсырыңыз не түрін әр құжатқа қалдырыңыз (auto)",
                        ru: "передайте его как \(own) или пусть вид называет каждый документ (auto)"))
                return .failure(Refusal(problems: [problem]))
            }
            return .success(document)
        }
    }

    mutating func draft(_ document: CheckedDocument) -> Reading {
        if document.takesPartInProceeding { return .partOfProceeding(document) }
        switch document.act {
        case .new, .zero: return .drafted(open(document))
        case .correction, .cancellation: return .amendment(document)
        }
    }

    /// Drafts a new card or a zero report.
    mutating func open(_ document: CheckedDocument) -> Drafted {
        draft(document, act: DocumentAct(document.act), values: document.valuesByField)
    }

    /// Drafts a sender's correction or cancellation.
    ///
    /// - Parameter shown: the record, or nil if this node cannot read it.
    package mutating func amend(_ document: CheckedDocument, target: RecordID, shown: ShownRecord?) -> Drafted {
        if let problem = senders.twinProblem(of: document, amending: shown) { return .refused([problem]) }
        if let problem = shown?.problem(of: document) { return .refused([problem]) }
        let target = shown?.documents.first?.entry.record ?? target
        guard document.act == .correction else { return cancel(document, target: target, record: shown) }
        guard let shown else { return .refused([.unknownRecord]) }
        return correct(document, target: target, record: shown)
    }

    /// Drafts a correction.
    ///
    /// - Parameters:
    ///   - target: identity of the document that the correction supersedes.
    ///   - record: record as this node has it. The author can have seen less.
    ///   - earlier: elements that each person of a list has replaced, if their data will be destroyed.
    ///   - opening: entry that opened the record, if an officer has chosen the record by its number.
    ///   - onlyNames: true if texts lose or regain a person, and nothing else changes. The texts of cancelled records
    ///     can name a person, too.
    ///   - restores: true to undo the record's cancellation, or to reject a held one.
    package mutating func correct(
        _ document: CheckedDocument, target: RecordID, record: ShownRecord,
        earlier: [Dot: [Dot]] = [:], opening: LogAddress? = nil, onlyNames: Bool = false, restores: Bool = false
    ) -> Drafted {
        if record.view.isCancelled, !onlyNames, !restores {
            return .refused([
                Problem(
                    code: "V011", path: "supersedes",
                    message: Labels(en: "the record is cancelled", kk: "жазба жойылған", ru: "запись аннулирована"),
                    remedy: Labels(
                        en: "submit the document again with a new id, or have an officer restore the record",
                        kk: "құжатты жаңа нөмірмен қайта тапсырыңыз не қызметкерден жазбаны қалпына келтіруді сұраңыз",
                        ru: "передайте документ заново под новым номером или попросите сотрудника восстановить запись"))
            ])
        }
        let (seen, dating) = record.seen(by: document, isOfSender: opening == nil)
        let values = seen.view.shownValues
        let (submitted, dated) = (document, document.datingArticles(correcting: values))
        let misdated = dated.problems.filter { $0.severity == .error }
        if !misdated.isEmpty { return .refused(misdated) }
        let plan = CorrectionPlan(dated.document, of: seen, isOfSender: opening == nil)
        var marks = dating
        (marks.isWholeCard, marks.lists, marks.omitted) = (plan.isWholeCard, plan.wholeLists, plan.omitted)
        var document = plan.document
        if let field = document.fixedField(changedFrom: values) { return .refused([.stepMoved(field.path)]) }
        if let problem = senders.loadProblem(of: document, correcting: record) { return .refused([problem]) }
        if let problem = seen.problemOfUnreadRemoval(in: document) { return .refused([problem]) }
        // No rule may prevent a redaction.
        let isJudged = !onlyNames && !restores
        if isJudged, let problem = seen.problemOfIneffective(plan) { return .refused([problem]) }
        let rejects = restores && !seen.view.isCancelled && !seen.documents.cancellationRequests.isEmpty
        let undoing: [Change] = restores && !rejects ? [.restore] : []
        var writes: [Write]
        do {
            writes = try plan.writes(
                adding: notes(of: document).map { Change.add($0.field, $0.value) } + undoing)
        } catch {
            return .refused([Problem(error, of: document.kind)])
        }
        writes = document.kind.namingOrigins(writes, in: seen.view, earlier: earlier)
        if !restores, plan.omitted.isEmpty, seen.isUnchanged(by: document.changes, wholeLists: plan.wholeLists) {
            writes = seen.markingNoEffect(writes)
        }
        if restores { writes = seen.endingCancellation(rejects ? seen.markingNoEffect(writes) : writes) }
        writes = seen.listingSeen(after: writes, of: .correct, marks)
        let late = marks.isLate ? record.outcome(ofLate: document, writes) : nil
        document.warnings += dated.problems + seen.warnings(about: dated.document, plan, late: late)
        if isJudged {
            // Without a conflict, a late correction takes effect together with the newer ones.
            let corrected = late?.conflicts.isEmpty == true ? record : seen
            let isLegacy = senders.isLegacy(record, of: document.kind)
            let errors = corrected.errors(addedBy: plan, isLegacy: isLegacy)
            if !errors.isEmpty { return .refused(errors) }
            let before = corrected.view.shownValues
            let warnings = document.problems(correcting: before, isLegacy: isLegacy, severity: .warning)
            document.warnings += warnings.added(to: document.warnings)
        }
        // The centre sees only entries that stay where they are.
        if territory != nil { writes = record.names.added(to: writes) }
        let choice = choice(of: opening, after: writes, onlyNames: onlyNames)
        let drafted = draft(document, act: .correct, target: target, writes: writes + choice, values: writes.values)
        guard case .draft(let draft, _, let warnings) = drafted, territory != nil, !onlyNames else { return drafted }
        let check = ReferenceCheck(submitted, from: Values(values), to: Values(document.applied(to: values)))
        return .draft(draft, check, warnings: warnings)
    }

    /// Drafts a step of a proceeding.
    ///
    /// - Parameters:
    ///   - seen: name of the card that was the last step until now.
    ///   - basis: digest of the cards on which the step rests; nil if no correction reopens it.
    ///   - isInTerm: true if the last day for this step has not passed.
    package mutating func step(_ document: CheckedDocument, seen: String, basis: String?, isInTerm: Bool) -> Drafted {
        var values = document.values
        let assigned: [(FieldRole, Value?)] = [
            (.seenStep, .text(seen)), (.inTerm, .flag(isInTerm)), (.stepBasis, basis.map { .text($0) }),
        ]
        for case (let role, let value?) in assigned {
            if let field = document.kind.field(role: role) {
                values.append(FieldValue(field: field.number, value: value))
            }
        }
        return draft(document, act: .register, values: Values(values))
    }

    /// - Parameters:
    ///   - opening: entry that opened the record, if an officer has chosen the record by its number.
    ///   - isHeld: true if the cancellation waits for a supervisor (`HeldCancellation`).
    package mutating func cancel(
        _ document: CheckedDocument, target: RecordID, record: ShownRecord?, opening: LogAddress? = nil,
        isHeld: Bool = false
    ) -> Drafted {
        let act: DocumentAct = isHeld ? .correct : .cancel
        var (document, writes) = (document, Array(Self.numbered(notes(of: document))))
        if let record {
            let (seen, marks) = record.seen(by: document, isOfSender: opening == nil)
            if isHeld {
                writes = seen.askingForCancellation(writes)
                document.warnings.append(.heldCancellation(of: document.kind, in: document.edition))
            }
            writes = seen.listingSeen(after: writes, of: act, marks)
            if marks.isLate, let disputed = record.outcome(ofLate: document, writes).view.disputedCancellation {
                document.warnings.append(.late(document.kind.field(disputed.field)?.path ?? ""))
            }
            if territory != nil { writes = record.names.added(to: writes) }
        }
        return draft(
            document, act: act, target: target, writes: writes + choice(of: opening, after: writes),
            values: writes.values)
    }

    /// Returns a write that says which record an officer of the centre has chosen. Several records can have the id that
    /// the entry names. The write replaces a value that the opening never had, so it changes nothing.
    ///
    /// - Parameter onlyNames: true to say, too, that the correction reopens no step (`DocumentEntry.changesValues`).
    private func choice(of opening: LogAddress?, after writes: [Write], onlyNames: Bool = false) -> [Write] {
        guard let opening, territory == nil else { return [] }
        let place = (writes.map(\.place).max() ?? 0) + 1
        let places = onlyNames ? [Dot.placeOfCleaning, .max] : [.max]
        let dots = places.map { Dot(at: opening, place: $0) }
        return [Write(field: RecordField.cancelled, place: place, value: nil, replaces: dots)]
    }

    /// Drafts a document that opens a record with these values.
    private mutating func draft(_ document: CheckedDocument, act: DocumentAct, values: Values) -> Drafted {
        draft(document, act: act, target: nil, writes: Self.numbered(values.all), values: values)
    }

    /// - Parameters:
    ///   - target: identity of the superseded document, or nil if this document opens a record.
    ///   - values: the written values, without removals.
    private mutating func draft(
        _ document: CheckedDocument, act: DocumentAct, target: RecordID?, writes: some Collection<Write>,
        values: Values
    ) -> Drafted {
        if target == nil, let problem = senders.twinProblem(of: document) {
            return .refusedUnlessRepeated(document, problem)
        }
        var warnings = document.warnings
        if act == .register, let problem = senders.loadProblem(of: document) {
            guard problem.severity == .warning else { return .refusedUnlessRepeated(document, problem) }
            warnings.append(problem)
        }
        if act == .register, let warning = senders.holdWarning(of: document) { warnings.append(warning) }
        if senders.senders.requiresArticlePrefix, var problem = document.ambiguousArticle {
            problem.severity = .error
            return act == .register ? .refusedUnlessRepeated(document, problem) : .refused([problem])
        }
        let identity = Self.identity(sender: document.sender, document: document.document)
        let content = Digest.of(document.canonical)
        let parts = DocumentParts(
            writes, of: document.kind, content: content, signature: isSigned(document) ? [1] : [])
        do throws(WireError) {
            if document.mayExceedEntryLimits { try parts.verify() }
        } catch {
            return .refusedUnlessRepeated(document, .exceedsEntry("\(error)"))
        }
        // Blocks are bound to the identity of their document, because the record of a correction becomes known only in
        // the turn.
        let clear = isSealing ? parts.clear : Array(writes)
        let blocks: [SealedBlock]
        do throws(StorageError) {
            blocks =
                try isSealing
                ? sealer.seal(parts, of: document.kind, edition: document.edition.from, record: identity) : []
        } catch {
            return .failed(error)
        }
        let tokens = blind.searchTokens(
            of: values, kind: document.kind, in: document.edition, document: document.document, opens: act.opens)
        let draft = Draft(
            act: act, record: target ?? identity, identity: identity,
            content: blind.token("content", bytes: content.bytes), kind: document.kind.code,
            edition: document.edition.from, sender: document.sender, document: document.document, writes: clear,
            blocks: blocks, tokens: tokens)
        let isReferring = act == .register && territory != nil && document.isReferring
        return .draft(draft, isReferring ? ReferenceCheck(document) : nil, warnings: warnings)
    }

    /// Returns true if the signature of the sender was verified. A document without a valid one is refused if the
    /// sender has a certificate.
    private func isSigned(_ document: CheckedDocument) -> Bool {
        senders.standing(document.sender) == .certified
    }

    /// Seals the notes of an access entry.
    package mutating func seal(_ notes: [Write]) throws(StorageError) -> SealedBlock {
        try sealer.seal(notes)
    }

    /// Seals the notes of an access entry. Search terms that can name a person get a key of their own.
    package mutating func seal(
        _ notes: [Write], of action: String
    ) throws(StorageError) -> (notes: SealedBlock, terms: SealedBlock?) {
        let terms = notes.filter { $0.field == AccessNote.terms }
        guard AccessEntry.searches.contains(action), !terms.isEmpty else {
            return (try seal(notes), nil)
        }
        return (
            try seal(notes.filter { $0.field != AccessNote.terms }),
            try sealer.seal(terms, slot: AccessEntry.termsSlot)
        )
    }

    /// Returns the values that an amending document states about itself.
    private func notes(of document: CheckedDocument) -> [FieldValue] {
        document.values.filter { value in
            guard let field = document.kind.field(value.field) else { return false }
            return Self.isReason(field) || field.provesAmendment
        }
    }

    /// True for the reason of an amendment and for the official who answers for it.
    static func isReason(_ field: Field) -> Bool { field.role == .correctionReason || field.role == .official }

    /// Returns the writes of a document that opens a record. Each is made when the sealer reads it, so that they need
    /// no list of their own.
    private static func numbered(_ values: [FieldValue]) -> some Collection<Write> {
        values.indices.lazy.map { place in
            Write(field: values[place].field, place: UInt16(place), value: values[place].value)
        }
    }

    package static func identity(sender: String, document: String) -> RecordID {
        let name = RecordName.id(sender: sender, document: document)
        return RecordID(high: name.high, low: name.low)
    }

    /// Returns nil if the text is no name of a document, `SENDER/DOCUMENT`.
    package static func identity(named name: String) -> RecordID? {
        guard let slash = name.lastIndex(of: "/") else { return nil }
        return identity(sender: String(name[..<slash]), document: String(name[slash...].dropFirst()))
    }
}

extension CheckedDocument {
    /// True for steps of proceedings, and for corrections and cancellations of their cards.
    var takesPartInProceeding: Bool {
        guard !edition.proceedings.isEmpty, act != .zero else { return false }
        return edition.isStep(kind.code) || (act != .new && edition.opensProceeding(kind.code))
    }
}

extension DocumentAct {
    package init(_ act: DocumentKind) {
        switch act {
        case .new: self = .register
        case .correction: self = .correct
        case .cancellation: self = .cancel
        case .zero: self = .zero
        }
    }
}

extension Change {
    init(_ change: FieldChange) {
        switch change {
        case .set(let field, let value): self = .set(field, value)
        case .clear(let field): self = .set(field, nil)
        case .add(let field, let value): self = .add(field, value)
        case .remove(let field, let value): self = .remove(field, value)
        }
    }
}

extension Problem {
    fileprivate init(_ problem: CorrectionProblem, of kind: CardKind) {
        switch problem {
        case .noSuchElement(let field):
            self.init(
                code: "V011", path: kind.field(field)?.path ?? "",
                message: Labels(
                    en: "the record does not contain the element to remove", kk: "алынатын элемент жазбада жоқ",
                    ru: "в записи нет элемента, который нужно убрать"),
                remedy: Labels(
                    en: "open the record and name an element exactly as it is written there",
                    kk: "жазбаны қарап, элементті ондағыдай атаңыз",
                    ru: "посмотрите запись и назовите элемент так, как он там записан"))
        case .notCancelled:
            self.init(
                code: "V011", path: "supersedes",
                message: Labels(
                    en: "the record is not cancelled", kk: "жазба жойылмаған", ru: "запись не аннулирована"),
                remedy: Labels(
                    en: "nothing needs to be done", kk: "ештеңе істеу қажет емес", ru: "ничего делать не нужно"))
        case .tooManyWrites:
            self.init(
                code: "V008", path: "",
                message: Labels(
                    en: "the document changes more fields than one entry can contain",
                    kk: "құжат бір жазбаға сыймайтын көп өрісті өзгертеді",
                    ru: "документ меняет больше полей, чем вмещает одна запись"),
                remedy: Labels(
                    en: "submit it as several corrections", kk: "бірнеше түзету етіп тапсырыңыз",
                    ru: "передайте его несколькими исправлениями"))
        }
    }
}

extension [Write] {
    /// Written values, without removals.
    package var values: Values {
        Values(compactMap { write in write.value.map { FieldValue(field: write.field, value: $0) } })
    }
}
