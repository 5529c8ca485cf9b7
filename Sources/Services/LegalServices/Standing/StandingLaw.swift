import Accounts
import CentreState
import Contract
import Law
import Records

/// The catalogue's tables on one day, and what they say about an entry without its cards.
struct StandingLaw {
    let catalogue: Catalogue
    let day: Day
    let terms: ConvictionTerms
    let audiences: Audiences

    init(_ catalogue: Catalogue, on day: Day) {
        (self.catalogue, self.day) = (catalogue, day)
        (terms, audiences) = (catalogue.convictionTerms(on: day), catalogue.audiences(on: day))
    }

    /// Any entry of the register of cases can have a standing, because a held verdict can convict the person.
    func canHaveStanding(_ account: StoredAccount) -> Bool {
        switch audiences.entryClass(type: account.scope.type, state: account.state, isOver: false) {
        case .convictionInForce, .endedConviction, .openCase, .penaltyInForce: true
        default: account.scope.type == terms.register
        }
    }

    func kind(of entry: AccountEntry) -> StandingAnswer.Kind {
        switch audiences.entryClass(type: entry.scope.type, state: entry.state, isOver: false) {
        case .convictionInForce, .endedConviction: .conviction
        case .penaltyInForce, .endedPenalty: .penalty
        default: .openCase
        }
    }

    /// Returns the codes that a court's act needs to open an entry in this register. They include its mark.
    func marks(of type: String) -> Set<String> {
        func codes(_ condition: Condition) -> [String] {
            switch condition {
            case .all(let parts): parts.flatMap(codes)
            case .isOneOf(_, let values): values.compactMap { if case .text(let code) = $0 { code } else { nil } }
            default: []
            }
        }
        let rules = catalogue.allAccountTypes.filter { $0.code == type }.flatMap(\.rules)
        let opening = rules.filter { if case .open = $0.effect { $0.act != nil } else { false } }
        return Set(opening.flatMap { codes($0.condition) })
    }

    /// Returns the convictions that a register lacks, although an offence has its mark or can have it.
    func convictions(missingFrom register: String, among entries: [EntryStanding]) -> [EntryStanding] {
        let (marks, convictions) = (marks(of: register), entries.filter { $0.kind == .conviction })
        let entered = Set(convictions.filter { $0.account.scope.type == register }.map(\.account.scope.key))
        return convictions.filter { one in
            guard one.account.scope.type == terms.register, !entered.contains(one.account.scope.key) else {
                return false
            }
            return one.offences.isEmpty
                || one.offences.contains { $0.hasUnknownMarks || !$0.marks.isDisjoint(with: marks) }
        }
    }

    /// Returns an entry with the class that its standing gives it.
    func classified(
        _ entry: AccountEntry, _ found: CaseStanding? = nil, decision: String? = nil, source: AccountNumber? = nil
    ) -> EntryStanding {
        let standing = found?.standing
        var kind = kind(of: entry)
        // An officer can find that an old case ended in a conviction.
        if kind == .openCase, let standing, !standing.isEnded, standing.gaps.isEmpty { kind = .conviction }
        let isOver = standing?.isEnded ?? entry.isEnded(on: day)
        var entryClass = audiences.entryClass(type: entry.scope.type, state: entry.state, isOver: isOver)
        if kind == .conviction, !isOver { entryClass = .convictionInForce }
        return EntryStanding(
            account: StoredAccount(entry), entry: entry, entryClass: entryClass, standing: standing,
            offences: found?.offences ?? [], earliestLastDay: found?.earliestLastDay,
            decision: standing?.gaps.isEmpty == true ? decision : nil,
            source: source ?? entry.number, kind: kind,
            audiences: audiences)
    }
}
