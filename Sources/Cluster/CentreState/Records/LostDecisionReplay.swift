import Law
package import Records
import Roles
package import Storage
import StoreBase

/// Lost decision that a territory has returned, and that is not in force as it was.
package struct UnrestoredDecision: Sendable {
    package var name: String
    package var reason: String
    /// The officer whom the recovery has disabled in its place.
    package var disabled: Officer?

    package init(_ lost: Decision, reason: String, disabled: Officer? = nil) {
        name = lost.matter.action + (lost.matter.subject.map { " (\($0))" } ?? "") + ", act \(lost.act.number)"
        self.reason = reason
        self.disabled = disabled
    }
}

/// The leader's pass over the lost decisions that territories have resent (design, "Centre behind"). It yields each
/// decision that is not in force. The caller commits that decision before requesting the next one.
package struct LostDecisionReplay {
    package enum Step: Sendable {
        /// Sign the decision with the present authority, and commit it.
        case decide(Decision)
        /// Commit the decision with its old signature. Only the authority before can sign a replacement.
        case commit(Decision)
        case refused(name: String, reason: String)
    }

    /// True if destructions wait for records that territories send again. Another round must follow.
    package private(set) var isWaiting = false
    /// Decisions of this round that cannot come back as they were.
    package private(set) var unrestored: [UnrestoredDecision] = []
    private var administration: ReturnedAdministration
    private let credentials: Set<[UInt8]>
    private let store: CentreStore
    private let all: [(decision: Decision, own: EntryIndex)]
    private var rest: ArraySlice<(decision: Decision, own: EntryIndex)>
    /// Decisions in force that are no acts about personal data.
    private var taken: [(decision: Decision, index: EntryIndex)]
    private let awaitsEntries: Bool
    private var acts = ReturnedActs()
    /// The act about personal data that the caller has just decided, as it was before the loss.
    private var decided: (act: PersonalAct, paper: Decision.Act)?

    /// - Parameter isOwnKey: returns true for the public key with which this node signs decisions. The keys of a
    ///   restored centre can be newer than its data.
    /// - Parameter credentials: ids of the officers' passwords that this node has.
    package init(store: CentreStore, credentials: Set<[UInt8]> = [], isOwnKey: ([UInt8]) -> Bool) throws(StorageError) {
        self.credentials = credentials
        self.store = store
        awaitsEntries = try store.seats().contains(where: \.isAwaited)
        all = try store.returned()
        // Other replacements only prove signatures: this centre does not have their keys.
        let own = all.compactMap(\.decision.authorityChange).first { isOwnKey($0.key) }?.number ?? 0
        let replacements = all.filter { $0.decision.authorityChange.map { $0.number <= own } ?? false }
        rest = (replacements + all.filter { $0.decision.authorityChange == nil })[...]
        let logged = try store.decisions().map { (decision: $0.decision, index: $0.at.index) }
        taken = logged.filter { $0.decision.matter.isNeededByCards }
        administration = ReturnedAdministration(returned: all.map(\.decision), logged: logged)
    }

    /// Returns nil at the end of the round.
    package mutating func next() throws(StorageError) -> Step? {
        // Later acts of the matter need its new number.
        if let (act, paper) = decided.take() { _ = acts.step(act, by: paper, in: store.law.nation.personal) }
        while let (decision, own) = rest.popFirst() {
            let step: Step?
            if case .personal(let act) = decision.matter {
                step = try self.step(act, by: decision.act)
            } else if decision.matter.isNeededByCards {
                step = self.step(decision, lostAfter: own)
            } else {
                step = administrativeStep(decision, lostAfter: own)
            }
            if case .refused(_, let reason)? = step { unrestored.append(UnrestoredDecision(decision, reason: reason)) }
            if let step { return step }
        }
        return nil
    }

    private mutating func step(_ lost: PersonalAct, by paper: Decision.Act) throws(StorageError) -> Step? {
        switch acts.step(lost, by: paper, in: store.law.nation.personal) {
        case .inForce: return nil
        case .refused(let refusal):
            return .refused(
                name: "\(lost.verb.action) of matter \(lost.number), act \(paper.number)",
                reason: "\(refusal.reason); \(refusal.remedy)")
        case .decide(let act):
            if act.verb == .destroy, awaitsEntries, try !hasRecords(of: act.number) {
                isWaiting = true
                return nil
            }
            decided = (lost, paper)
            return .decide(Decision(act: paper, matter: .personal(act)))
        }
    }

    private mutating func step(_ lost: Decision, lostAfter own: EntryIndex) -> Step? {
        guard !taken.contains(where: { $0.decision.repeats(lost) }) else { return nil }
        let nation = store.law.nation
        if let change = lost.authorityChange { return change.number == nation.authority.next ? .commit(lost) : nil }
        let isOverridden = taken.contains { later in
            later.index > own && later.decision.matter.overrides(lost.matter)
                && !all.contains { $0.decision.repeats(later.decision) }
        }
        if isOverridden, lost.editionText.map(nation.readsCards) ?? true { return nil }
        do throws(NationLaw.Refusal) {
            if let text = lost.editionText { try nation.requireReplaceable(by: text) }
        } catch {
            return .refused(
                name: "\(lost.matter.action), act \(lost.act.number)",
                reason: """
                    another edition has its first day, and \(error.reason); export the lost edition at a territory, \
                    and enact an edition for this day that has the cards, fields and codes of both
                    """)
        }
        taken.append((lost, own))
        return .decide(Decision(act: lost.act, matter: lost.matter))
    }

    private mutating func administrativeStep(_ lost: Decision, lostAfter own: EntryIndex) -> Step? {
        let nation = store.law.nation
        // The note is about a certificate of the signing authority. Under another one, it would lock the node out.
        if case .certificateRenewed = lost.matter, !nation.isSigned(lost, afterReplacements: .max) { return nil }
        let hasCredential = lost.officer.map { $0.credential.isEmpty || credentials.contains($0.credential) } ?? true
        switch administration.step(for: lost, after: own, hasCredential: hasCredential) {
        case .inForce: break
        case .disabled(let officer): if nation.officers.officer(officer.login) == officer { note(officer, for: lost) }
        case .superseded:
            if case .certificateRenewed = lost.matter { break }
            unrestored.append(UnrestoredDecision(lost, reason: "a decision after the recovery has replaced it"))
        case .decide(let matter):
            if case .approval(let step) = matter, nation.approvals.isOutdated(step) {
                unrestored.append(UnrestoredDecision(lost, reason: "the request no longer waits; repeat the command"))
                break
            }
            let decision = Decision(act: lost.act, matter: matter)
            administration.add(decision)
            if let officer = decision.officer {
                unrestored.removeAll { $0.disabled?.login == officer.login }
                if officer.isDisabled, lost.officer?.isDisabled == false { note(officer, for: lost) }
            }
            return .decide(decision)
        }
        return nil
    }

    private mutating func note(_ disabled: Officer, for lost: Decision) {
        let reason = "the officer is disabled until `esep officer reset` issues a new credential"
        unrestored.append(UnrestoredDecision(lost, reason: reason, disabled: disabled))
    }

    /// Returns true if the centre has all records of a matter.
    private func hasRecords(of matter: UInt32) throws(StorageError) -> Bool {
        let records = Set(store.law.nation.personal.matters[matter]?.parts.map(\.record) ?? [])
        return try store.index.known(records.sorted()).count == records.count
    }
}
