import Accounts
import Contract
package import Law
package import Records
package import Roles
import StoreBase
import TerritoryShard

/// Node that stores the drafts of an intake.
package protocol DraftStore: Sendable {
    /// Passes drafts to the next turn in this order. The reply contains an outcome for each draft, and comes when all
    /// accepted drafts are durable.
    func submit(_ drafts: [Draft]) -> Reply<[SubmitOutcome]>
    /// Returns the record that this document opened or amended, or nil if this node does not have it.
    func shown(_ document: RecordID) async throws(NodeError) -> ShownRecord?
    /// Returns the refusal of any amendment while an act blocks data in the record of this document, or nil.
    func problemOfBlock(on document: RecordID) throws(NodeError) -> Problem?
    /// Returns the identity of the sender's first document in the record with this number; nil if there is none.
    func document(of sender: String, inRecord number: String) throws(NodeError) -> RecordID?
    /// Returns a drafter for the law that is in force now: the given one, or another if the law has changed.
    func renewed(_ drafter: Drafter) -> Drafter
    /// Compares each document with the records on this node to which it refers. Returns the problems of each document.
    /// Records that this node does not have cause no problem here; the centre checks them later.
    func refuted(_ documents: [CheckedDocument]) async throws(NodeError) -> [[ReferenceContradiction]]
    /// Compares one document in the same way. A record that `unstored` returns replaces the stored one.
    func refuted(_ document: CheckedDocument, unstored: (RecordID) -> UnstoredRecord?) throws(NodeError)
        -> [ReferenceContradiction]
    /// Returns true if this territory has registered a document with this id.
    func isRegistered(_ document: RecordID) throws(NodeError) -> Bool
    /// Judges a document as `takePart` does, without registering it.
    func checkPart(_ document: CheckedDocument, role: String?) async throws(NodeError) -> SubmissionOutcome
    /// Returns the number of an earlier document with the same id if both have the same content, otherwise nil. This
    /// opens the earlier document, so call it only for a document that was refused.
    func numberIfRepeated(_ document: CheckedDocument) throws(NodeError) -> String?
    /// Waits until these numbers of repeated documents may be shown, or throws. `numberIfRepeated` finds a number
    /// without a turn, so a territory's partner may lack the entry.
    func awaitCopies(ofRepeats numbers: [String]) async throws(NodeError)
    /// Registers a document that takes part in a proceeding, or refuses it because of the steps before it.
    func takePart(_ document: CheckedDocument, role: String?) async throws(NodeError) -> SubmissionOutcome
    /// Returns a provisional number in its printed form.
    func provisional(kind: String, number: Serial, by author: AuthorNumber) -> String
    /// Counts cards that were refused to the program of a sender.
    func noteRefused(_ count: Int, of sender: String)
    /// True while the node lacks records of its territory, and so cannot recognise every repeated document.
    var lacksRecords: Bool { get }
}

extension DraftStore {
    /// Refutes nothing at the centre, which accepts no uploads.
    package func refuted(_ document: CheckedDocument, unstored: (RecordID) -> UnstoredRecord?) throws(NodeError)
        -> [ReferenceContradiction]
    { [] }

    package func isRegistered(_ document: RecordID) throws(NodeError) -> Bool { false }

    /// Does nothing at the centre. Senders hand in their cards at territories.
    package func noteRefused(_ count: Int, of sender: String) {}

    /// Does nothing at the centre, whose reads see only entries that a quorum has.
    package func awaitCopies(ofRepeats numbers: [String]) async throws(NodeError) {}

    package func awaitCopies(of outcomes: [SubmissionOutcome]) async throws(NodeError) {
        let numbers = outcomes.compactMap { if case .repeated(let number) = $0 { number } else { nil } }
        if !numbers.isEmpty { try await awaitCopies(ofRepeats: numbers) }
    }

    /// Returns the identity of the document that a correction or cancellation supersedes. Returns nil if the amendment
    /// names a number, and this node has no record of the sender with that number.
    package func target(of amendment: CheckedDocument) throws(NodeError) -> RecordID? {
        let name = amendment.supersedes ?? amendment.document
        guard name.contains("/") else { return Drafter.identity(sender: amendment.sender, document: name) }
        return try document(of: amendment.sender, inRecord: WrittenNumbers.record(name))
    }

    /// Returns the record that a sender amends. A cancellation is also possible while a restored node may not open the
    /// record.
    package func shown(_ target: RecordID, to amendment: CheckedDocument) async throws(NodeError) -> ShownRecord? {
        do throws(NodeError) {
            return try await shown(target)
        } catch {
            guard amendment.act == .cancellation, error.code == .readOnly else { throw error }
            return nil
        }
    }

    /// Returns the outcome of a document that does not fit the records on this node. The document can be registered
    /// already, and the records can have changed since. For example, the record to which it refers is cancelled.
    func outcome(
        ofRefused document: CheckedDocument, _ problems: [Problem]
    ) throws(NodeError) -> SubmissionOutcome {
        if let number = try numberIfRepeated(document) { return .repeated(number: number) }
        return .refused(problems)
    }

    /// Compares the documents with the records on this node, and passes the drafts of all others to the next turn.
    /// Returns nil if there are none.
    package func submit(_ batch: inout IntakeBatch) async throws(NodeError) -> Reply<[SubmitOutcome]>? {
        let references = batch.references
        if !references.isEmpty { try batch.refute(try await refuted(references), at: self) }
        let drafts = batch.takeDrafts()
        return drafts.isEmpty ? nil : submit(drafts)
    }
}

/// Upload in progress (design, "Intake"). It checks and seals documents while the node stores the documents before
/// them.
package actor IntakeStream: Intake {
    /// Maximum number of groups without an outcome. This and the size of one `send` limit the memory of an upload.
    static let groupsInFlight = 4

    private let store: any DraftStore
    private let kind: String?
    private let sender: String?
    /// Role of the caller, for steps of proceedings.
    private let role: String?
    private let clock: @Sendable () -> UInt64
    private(set) var drafter: Drafter
    private let counting: IntakeCounting
    private var counted = BatchTotals()
    private var groups: [Group] = []
    private var dryRun: DryRun
    /// New cards of the last calls of `send`, oldest call first. All earlier cards are stored.
    private var recentCards: [[RecordID: UnstoredRecord]] = []
    private var isFinished = false
    private var failure: NodeError?
    /// Caller of `send` that waits until a group has been read.
    private var waitingSender: CheckedContinuation<Void, Never>?
    /// Caller of `next` that waits for a group.
    private var waitingReader: CheckedContinuation<Void, Never>?

    /// Consecutive lines of one `send`.
    private struct Group {
        var bytes: [UInt8]
        /// Ranges of `bytes`, one for each line.
        var ranges: ArraySlice<Range<Int>>
        var batch: IntakeBatch
        /// Outcomes of the submitted lines, or nil if there are none.
        var reply: Reply<[SubmitOutcome]>?
    }

    /// - Parameter sender: the only sender whose documents the caller may submit, or nil for any sender.
    package init(
        store: any DraftStore, drafter: Drafter, kind: String?, sender: String? = nil, role: String? = nil,
        counting: IntakeCounting, clock: @escaping @Sendable () -> UInt64
    ) {
        self.role = role
        self.store = store
        dryRun = DryRun(store: store)
        self.drafter = drafter
        self.counting = counting
        self.drafter.count(counting != .none)
        self.kind = kind
        self.sender = sender
        self.clock = clock
    }

    /// Replaces the memory limits of a check. Tests cannot afford to reach the real ones.
    func limitCheck(to capacity: DryRun.Capacity) { dryRun.capacity = capacity }

    package func send(_ lines: DocumentLines) async throws(NodeError) {
        while groups.count >= Self.groupsInFlight { try await waitForReader() }
        // An upload can last for hours, and the law can change during it.
        let renewed = store.renewed(drafter)
        if renewed.generation != drafter.generation {
            drafter = renewed
            drafter.count(counting != .none)
        }
        defer { counted += drafter.takeTotals() }
        if counting == .only { return try await check(lines) }
        recentCards = recentCards.suffix(groups.count) + [[:]]
        var batch = IntakeBatch()
        for (index, range) in lines.lines.enumerated() {
            let now = clock()
            let result = lines.bytes.withUnsafeBufferPointer { bytes in
                drafter.check(
                    UnsafeBufferPointer(rebasing: bytes[range]), kind: kind, sender: sender, receivedMilliseconds: now)
            }
            let checked: CheckedDocument
            switch result {
            case .success(let document): checked = document
            case .failure(let refusal):
                batch.add(.refused(refusal.problems))
                continue
            }
            switch drafter.draft(checked) {
            case .drafted(let drafted):
                // The corrections before it can change the records to which it refers.
                if drafted.isReferring, batch.corrects { try await push(&batch, of: lines, before: index) }
                if case .draft(let draft, let referring, _) = drafted {
                    if let referring, try contradictsRecentCard(referring.document) {
                        try await push(&batch, of: lines, before: index)
                        try await settle()
                    }
                    if recentCards[recentCards.count - 1][draft.identity] == nil {
                        recentCards[recentCards.count - 1][draft.identity] = UnstoredRecord(checked, now: now)
                    }
                }
                try batch.add(drafted, at: store)
            case .partOfProceeding(let document):
                // The steps before it can be in this upload.
                try await push(&batch, of: lines, before: index)
                try await settle()
                batch.add(try await store.takePart(document, role: role))
            case .amendment(let document):
                guard let target = try store.target(of: document) else {
                    batch.add(.refused([.unknownRecord]))
                    continue
                }
                if let problem = try store.problemOfBlock(on: target) {
                    batch.add(try store.outcome(ofRefused: document, [problem]))
                } else {
                    try await amend(document, target: target, &batch, of: lines, at: index)
                }
            }
        }
        try await push(&batch, of: lines, before: lines.lines.count)
    }

    /// Drafts an amendment. It refers to the values that its author saw, which can be in documents of this upload. So
    /// earlier documents that can change the same record must be stored first.
    private func amend(
        _ document: CheckedDocument, target: RecordID, _ batch: inout IntakeBatch, of lines: DocumentLines,
        at index: Int
    ) async throws(NodeError) {
        let own = Drafter.identity(sender: document.sender, document: document.document)
        if mayChange(target, batch) || mayChange(own, batch) {
            try await push(&batch, of: lines, before: index)
            try await settle()
        }
        var found = try await store.shown(target, to: document)
        if let record = found?.record, mayChange(record, batch) {
            try await push(&batch, of: lines, before: index)
            try await settle()
            found = try await store.shown(target, to: document)
        }
        let drafted = drafter.amend(document, target: target, shown: found)
        if drafted.isReferring {
            try await push(&batch, of: lines, before: index)
            try await settle()
        }
        try batch.add(drafted, correcting: found == nil ? nil : document, changing: found?.record, at: store)
    }

    /// Returns true if a document that may not be stored yet can change this record, or is this document.
    private func mayChange(_ record: RecordID, _ batch: IntakeBatch) -> Bool {
        batch.mayChange(record) || groups.contains { $0.batch.mayChange(record) }
    }

    /// Returns true if a document does not fit a card that may not be stored yet. The caller then stores that card
    /// first, so that the outcome does not depend on how the upload is split.
    private func contradictsRecentCard(_ document: CheckedDocument) throws(NodeError) -> Bool {
        var named: [RecordID: UnstoredRecord] = [:]
        for reference in document.references {
            let names = [reference.text] + reference.names(inRegisters: drafter.legacySenders, from: document.sender)
            for identity in names.compactMap(Drafter.identity(named:)) {
                named[identity] = recentCards.compactMap { $0[identity] }.first
                named[identity]?.card.acceptedMilliseconds = clock()
            }
        }
        if named.isEmpty { return false }
        return try !store.refuted(document) { named[$0] }.isEmpty
    }

    /// Returns the outcome that a valid document would get.
    private func rehearse(_ document: CheckedDocument) async throws(NodeError) -> SubmissionOutcome {
        if document.act == .correction || document.act == .cancellation {
            guard let named = try store.target(of: document) else { return .refused([.unknownRecord]) }
            if document.takesPartInProceeding, !dryRun.touches(named) {
                let outcome = try await store.checkPart(document, role: role)
                guard case .sound = outcome else { return outcome }
            }
            let target = dryRun.record(of: named)
            let stored = try await store.shown(target, to: document)
            let draft = try dryRun.amend(document, target: target, stored: stored, &drafter)
            return try await conclude(document, draft.drafted, in: draft.record)
        }
        if document.takesPartInProceeding {
            let isChanged = document.openingOfStep.map(dryRun.touches) ?? false
            let judged = isChanged ? nil : try await store.checkPart(document, role: role)
            return try dryRun.step(document, judged: judged)
        }
        let identity = Drafter.identity(sender: document.sender, document: document.document)
        return try await conclude(document, drafter.withoutSealing { $0.open(document) }, in: identity)
    }

    /// Reads the stored records that the dry run needs for the outcome of a draft.
    private func conclude(
        _ document: CheckedDocument, _ drafted: Drafter.Drafted?, in record: RecordID
    ) async throws(NodeError) -> SubmissionOutcome {
        var stored: [RecordID: ShownRecord] = [:]
        if case .draft(_, let check?, _)? = drafted {
            let names = check.versions.flatMap(\.references).compactMap { Drafter.identity(named: $0.text) }
            for named in names where dryRun.touches(named) {
                stored[named] = try await store.shown(dryRun.record(of: named))
            }
        }
        return try dryRun.conclude(document, drafted, in: record, stored: stored, now: clock())
    }

    /// Checks lines without storing them.
    private func check(_ lines: DocumentLines) async throws(NodeError) {
        var batch = IntakeBatch()
        for range in lines.lines {
            let checked = lines.bytes.withUnsafeBufferPointer { bytes in
                drafter.check(
                    UnsafeBufferPointer(rebasing: bytes[range]), kind: kind, sender: sender,
                    receivedMilliseconds: clock())
            }
            switch checked {
            case .success(let document): batch.add(try await rehearse(document))
            case .failure(let refusal): batch.add(.refused(refusal.problems))
            }
        }
        groups.append(Group(bytes: [], ranges: [], batch: batch, reply: nil))
        wakeReader()
    }

    package func totals() -> BatchTotals? { counting == .none ? nil : counted }

    /// Submits the drafts, and appends a group with all lines before `end` that are not in one yet.
    private func push(_ batch: inout IntakeBatch, of source: DocumentLines, before end: Int) async throws(NodeError) {
        guard !batch.lines.isEmpty else { return }
        // Corrections can change the records to which these documents refer.
        if groups.contains(where: \.batch.corrects), !batch.references.isEmpty { try await settle() }
        let reply = try await store.submit(&batch)
        let ranges = source.lines[..<end].suffix(batch.lines.count)
        groups.append(Group(bytes: source.bytes, ranges: ranges, batch: batch, reply: reply))
        batch = IntakeBatch()
        wakeReader()
    }

    /// Waits until `next` has returned the outcomes of all lines so far.
    private func settle() async throws(NodeError) {
        while !groups.isEmpty { try await waitForReader() }
    }

    /// Waits until `next` has read a group. Throws if the upload has failed.
    private func waitForReader() async throws(NodeError) {
        if let failure { throw failure }
        await withTaskCancellationHandler {
            await withCheckedContinuation { waitingSender = $0 }
        } onCancel: {
            Task { await self.fail(NodeError(.stopping, "The upload was cancelled.", isDefinite: false)) }
        }
        if let failure { throw failure }
    }

    private func fail(_ error: NodeError) {
        failure = failure ?? error
        waitingSender?.resume()
        waitingSender = nil
        wakeReader()
    }

    package func finish() {
        isFinished = true
        wakeReader()
    }

    private func wakeReader() {
        waitingReader?.resume()
        waitingReader = nil
    }

    package func next() async throws(NodeError) -> [SubmissionOutcome]? {
        while groups.isEmpty {
            if let failure { throw failure }
            if isFinished { return nil }
            await withCheckedContinuation { waitingReader = $0 }
        }
        let group = groups[0]
        let outcomes = await group.reply?.value() ?? []
        groups.removeFirst()
        waitingSender?.resume()
        waitingSender = nil
        do {
            let decided = try group.batch.outcomes(of: outcomes, at: store) { line throws(NodeError) in
                try numberIfRepeated(group.bytes, group.ranges[group.ranges.startIndex + line])
            }
            let refused = decided.count { if case .refused = $0 { true } else { false } }
            if let sender, refused > 0, counting != .only { store.noteRefused(refused, of: sender) }
            try await store.awaitCopies(of: decided)
            return decided
        } catch {
            fail(error)
            throw error
        }
    }

    private func numberIfRepeated(_ bytes: [UInt8], _ range: Range<Int>) throws(NodeError) -> String? {
        guard let document = checkedAgain(bytes[range]) else { return nil }
        return try store.numberIfRepeated(document)
    }

    private func checkedAgain(_ bytes: ArraySlice<UInt8>) -> CheckedDocument? {
        // The second check of this line must not count it again.
        counted += drafter.takeTotals()
        defer { _ = drafter.takeTotals() }
        let checked = bytes.withUnsafeBufferPointer { buffer in
            drafter.check(buffer, kind: kind, receivedMilliseconds: clock())
        }
        return try? checked.get()
    }
}

extension NodeError {
    /// Error if the node stopped before the turn that would have answered a document.
    package static let stoppedWithDocument = NodeError(
        .stopping, "The node stopped. The document may or may not be stored.",
        remedy: "Submit the document again when the node runs. A stored document keeps its number.", isDefinite: false)

    package init(_ why: Unavailability) {
        switch why {
        case .diskFull:
            self.init(
                .readOnly, "The disk is full, so the document was not stored.",
                remedy: "Free some space, then submit the document again. The node needs no restart.")
        case .readOnly(let reason) where SeatClosure(reason)?.isOfOffice == true:
            self.init(
                .readOnly, "This node stores no documents now, and this one was not stored: \(reason)",
                remedy: "Submit the remaining documents at the successor or another open office.")
            cause = ProblemAnswer.officeClosed
        case .readOnly(let reason):
            self.init(
                .readOnly, "This node stores no documents now, and this one was not stored: \(reason)",
                remedy: "`esep node status` shows when the node stores documents again.")
        case .indefinite(let reason):
            self.init(
                .noLeader, "It is not known whether the document was stored: \(reason)",
                remedy: "Look at the record before you repeat the act.", isDefinite: false)
        case .exhausted(let what):
            self.init(.refused, "A limit of the format is reached: \(what).", remedy: "Inform the operator.")
        case .starting:
            self.init(
                .starting, "The node has just started and waits for the centre. The document was not stored.",
                remedy: "Submit it again in a few seconds. Without a connection the node stops waiting after 5 seconds."
            )
        case .busy:
            self.init(
                .busy, "The centre is busy or is changing its leader. The document was not stored.",
                remedy: "Try again in a moment.")
        case .recoveringNumbers:
            self.init(
                .starting, "The centre has lost data and assigns no new numbers yet. The document was not stored.",
                remedy: "Submit it again when `esep cluster status` shows that the recovery has ended.")
        case .indexing:
            self.init(
                .starting,
                "The node is making its search index, so it cannot register yet. The document was not stored.",
                remedy: "Submit it again later: `esep node status` shows how many rows are left.")
        }
    }
}

extension Problem {
    package static let unknownRecord = Problem(refusal: "V011", field: "supersedes")

    /// Problem of a document whose id belongs to an earlier one with other content.
    package static let otherContent = Problem(
        code: "V004", path: "doc_id",
        message: Labels(
            en: "this sender has already submitted a document with this id, but with other content",
            kk: "осы жіберуші осы нөмірмен мазмұны басқа құжат тапсырған",
            ru: "этот отправитель уже передал под этим номером документ с другим содержанием"),
        remedy: Labels(
            en: "give the document a new id; to correct the earlier one, also write kind COR, the earlier id into "
                + "supersedes, and correction_reason",
            kk: "құжатқа жаңа нөмір беріңіз; бұрынғысын түзету үшін kind өрісіне COR, supersedes өрісіне бұрынғы "
                + "нөмірді және correction_reason жазыңыз",
            ru: "дайте документу новый номер; чтобы исправить прежний, напишите также COR в kind, прежний номер в "
                + "supersedes и причину в correction_reason"))

    /// Describes another refusal by the turn of the node, which compares a document with stored ones.
    init(refusal code: String, field: String) {
        switch code {
        case "V011":
            self.init(
                code: code, path: "supersedes",
                message: Labels(
                    en: "this node knows no document of this sender with this id or number",
                    kk: "бұл жіберушінің мұндай нөмірлі құжаты мұнда белгісіз",
                    ru: "документ этого отправителя с таким номером здесь не известен"),
                remedy: Labels(
                    en: "name a document that this territory registered, or submit this one where that was registered",
                    kk: "осы аумақ тіркеген құжатты атаңыз не ол тіркелген жерде тапсырыңыз",
                    ru: "назовите документ, зарегистрированный этой территорией, или передайте там, где он есть"))
        default:
            let rule = Labels(
                en: "refused by rule \(code)", kk: "\(code) қағидасы бойынша қабылданбады",
                ru: "отклонено по правилу \(code)")
            let remedy = Labels(
                en: "see the catalogue's rule", kk: "каталогтағы қағиданы қараңыз", ru: "смотрите правило в каталоге")
            self.init(code: code, path: field, message: rule, remedy: remedy)
        }
    }
}
