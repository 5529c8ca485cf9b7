import Contract
import Law
package import NodeBase
import Records
import Replication
import StoreBase

/// An officer's cancellation of a record, its confirmation, and its undoing.
extension DocumentService {
    package func cancel(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let amendment = try await amendment(of: number, caller)
        let record = amendment.record
        if let request = record.heldCancellations.first { return .repeated(number: record.provisional(of: request)) }
        // A zero report is in no register, and only its cancellation can correct it.
        let isHeld = record.isSigned && record.documents[0].entry.act != .zero && !record.merged.isCancelled
        return try await amend(amendment, with: amendment.cancellation(reason: reason), isHeld: isHeld, caller)
    }

    /// Undoes the cancellation of a record, or rejects a held one.
    package func restore(number: String, reason: String, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        let amendment = try await amendment(of: number, caller)
        let record = amendment.record
        if record.merged.isCancelled {
            if let problem = record.problemOfRestoration { return .refused([problem]) }
        } else if record.heldCancellations.isEmpty, let last = record.documents.max(by: { $0.stamp < $1.stamp }),
            last.entry.undoesCancellation, record.note(.official, of: last) == caller.officer,
            record.note(.correctionReason, of: last) == reason
        {
            return .repeated(number: record.provisional(of: last))
        }
        let empty = try amendment.correction(reason: reason, changes: Array("{}".utf8))
        return try await amend(amendment, with: empty, restores: true, caller)
    }
}

extension CentreCards {
    /// Gives a held cancellation its effect, with the reason that its officer gave.
    ///
    /// - Parameter position: Raft index at which the supervisor read the card.
    func confirmCancellation(of number: String, at position: UInt64, isDryRun: Bool, _ caller: Caller)
        async throws(NodeError)
    {
        let amendment = try await amendment(of: number, caller)
        let record = amendment.record
        guard let request = record.heldCancellations.first else { throw .notHeld(number) }
        try requireOtherOfficer(than: record.heldCancellations.map { record.note(.official, of: $0) }, caller)
        let document = amendment.cancellation(reason: record.note(.correctionReason, of: request))
        var problems = try [record.problemOfBlock, problemOfCancellation(record)].compactMap(\.self)
        if problems.isEmpty, let problem = try problemOfChange(record, bySender: nil) { problems = [problem] }
        if problems.isEmpty, case .refused(let found) = try drafted(amendment, with: document, caller) {
            problems = found
        }
        if problems.isEmpty {
            guard !isDryRun else {
                _ = try await queries.acts.dryRun([])
                return
            }
            try await queries.acts.journal("hold.cancellation", [], at: position, terms: number, caller)
            guard case .refused(let found) = try await amend(amendment, with: document, caller) else { return }
            problems = found
        }
        throw NodeError(
            .refused, Sentence(problems.map(\.message.en).joined(separator: " ")),
            remedy: Sentence(problems.first?.remedy.en ?? ""))
    }

    /// After setup, a signed-in supervisor must be known to be another person than the officers who have asked.
    private func requireOtherOfficer(than askers: [String], _ caller: Caller) throws(NodeError) {
        let officers = law.current.officers
        guard !officers.isInSetup, let own = AuditedOfficer(caller.officer).login else { return }
        let isAsker = askers.compactMap { AuditedOfficer($0).login }.contains { officers.areOneOfficer($0, own) }
        guard isAsker || officers.person(own) == nil else { return }
        throw NodeError(
            .refused,
            "A cancellation needs the confirmation of a second officer with another IIN. Nothing was changed.",
            remedy: "Ask another supervisor, or ask the sender for a signed cancellation.")
    }
}

extension ReadRecord {
    /// Returns what an amendment states about itself; empty if that cannot be read.
    fileprivate func note(_ role: FieldRole, of document: ReadDocument) -> String {
        let writes = document.entry.writes + document.openedWrites
        return writes.first { kind.field($0.field)?.role == role }?.value?.plainText ?? ""
    }

    fileprivate var problemOfRestoration: Problem? {
        if restrictionsOfPersons.contains(where: { $0.state == PersonalRegister.State.destroyed.rawValue }) {
            return .personDestroyed
        }
        // Later steps were taken without this one, and would lose against it.
        if edition.isStep(kind.code) { return .stepCancelled }
        let cancelling = documents.filter { one in merged.cancellations.contains { $0.dot.at == one.at } }
        // The mark of a signature is encrypted.
        return cancelling.contains { $0.isSigned || $0.isUnread && isSigned } ? .cancellationSigned : nil
    }
}

extension Problem {
    fileprivate static let personDestroyed = Problem(
        code: "V011", path: "supersedes",
        message: Labels(
            en: "personal data of this record are destroyed, so it cannot be restored",
            kk: "бұл жазбаның дербес деректері жойылған, сондықтан оны қалпына келтіруге болмайды",
            ru: "персональные данные этой записи уничтожены, поэтому её нельзя восстановить"),
        remedy: newCard)

    fileprivate static let stepCancelled = Problem(
        code: "V011", path: "supersedes",
        message: Labels(
            en: "a cancelled step of a proceeding cannot be restored",
            kk: "іс жүргізудің күші жойылған қадамын қалпына келтіруге болмайды",
            ru: "аннулированный шаг производства нельзя восстановить"),
        remedy: Labels(en: "take the step again", kk: "қадамды қайта жасаңыз", ru: "сделайте этот шаг заново"))

    fileprivate static let cancellationSigned = Problem(
        code: "V003", path: "signature",
        message: Labels(
            en: "the sender has signed the cancellation, so no officer can undo it",
            kk: "күшін жоюға жіберуші қол қойған, сондықтан қызметкер оны кері қайтара алмайды",
            ru: "отмену подписал отправитель, поэтому сотрудник не может её отозвать"),
        remedy: newCard)

    private static let newCard = Labels(
        en: "if the card must count, ask its sender for a new card",
        kk: "карточка есепке алынуы керек болса, жіберушіден жаңа карточка сұраңыз",
        ru: "если карточка должна учитываться, попросите у отправителя новую")
}
