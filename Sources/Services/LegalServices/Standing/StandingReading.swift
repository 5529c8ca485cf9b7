import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records

/// Applies the rules on standings to the entries of one person.
struct StandingReading {
    let law: StandingLaw
    let cards: StandingCards
    let holds: StandingHolds
    let decisions: [AccountNumber: (standing: Standing, number: String)]

    /// The day of birth, if all cards about the person agree on it.
    private var birth: Day? {
        let days = Set(cards.person.identities.compactMap(\.birthDay))
        return days.count == 1 ? days.first : nil
    }

    /// - Parameter cases: all entries of the person in the register of cases.
    func standings(of entries: [AccountEntry], cases: [AccountEntry]) throws(NodeError) -> [EntryStanding] {
        let found = try standings(ofCases: cases)
        return try entries.map { entry throws(NodeError) in
            guard law.canHaveStanding(StoredAccount(entry)) else { return law.classified(entry) }
            if entry.scope.type == law.terms.register {
                return law.classified(entry, found[entry.number], decision: decisions[entry.number]?.number)
            }
            if let decision = decisions[entry.number] {
                let standing = decision.standing.aged(to: law.day)
                return law.classified(entry, CaseStanding(standing: standing), decision: decision.number)
            }
            if law.kind(of: entry) == .penalty { return try penalty(entry) }
            let source = cases.first { $0.scope.key == entry.scope.key }
            return try mirrored(entry, of: source, source.flatMap { found[$0.number] })
        }
    }

    private func standings(ofCases entries: [AccountEntry]) throws(NodeError) -> [AccountNumber: CaseStanding] {
        let cases = try entries.map { entry throws(NodeError) -> ConvictionCase in
            let own = try cards.cards(behind: entry)
            let isOpen = !entry.isEnded && law.kind(of: entry) == .openCase
            return isOpen ? try cards.adding(law.terms.noticeKind, to: own) : own
        }
        let decided = decisions.filter { $0.key.type == law.terms.register }.mapValues(\.standing)
        var found = Accounts.standings(of: cases, birth: birth, decided: decided, on: law.day, terms: law.terms)
        for one in cases where decided[one.entry.number] == nil {
            var computed = found[one.entry.number]
            let gaps = computed?.standing.gaps ?? []
            if gaps.contains(where: { $0.reason == .noDecision }),
                try cards.isPending(one, since: law.day.adding(months: -law.terms.silenceMonths))
            {
                let rest = gaps.filter { $0.reason != .noDecision }
                computed = rest.isEmpty ? nil : CaseStanding(standing: .undecided(rest))
            }
            found[one.entry.number] = try doubting(computed, of: one.entry)
        }
        return found
    }

    private func penalty(_ entry: AccountEntry) throws(NodeError) -> EntryStanding {
        let found = standing(ofPenalty: try cards.cards(behind: entry), on: law.day, in: law.catalogue)
        return law.classified(entry, try doubting(CaseStanding(standing: found), of: entry))
    }

    /// Returns an entry of a register that repeats a case, with the standing of the offences of its kind.
    private func mirrored(
        _ entry: AccountEntry, of source: AccountEntry?, _ found: CaseStanding?
    ) throws(NodeError) -> EntryStanding {
        guard let source, var found, law.kind(of: source) == law.kind(of: entry) else {
            // A fingerprint card can report a conviction of which the centre has no verdict.
            let gap = StandingGap(reason: .noVerdict, card: entry.history.last(where: \.moved)?.basis)
            let lacksVerdict = law.kind(of: entry) == .conviction && !entry.isEnded
            let own = lacksVerdict ? CaseStanding(standing: .undecided([gap])) : nil
            return law.classified(entry, try doubting(own, of: entry))
        }
        let marks = law.marks(of: entry.scope.type)
        let marked = found.offences.filter { !$0.marks.isDisjoint(with: marks) }
        found.standing = found.standing(ofMarks: marks)
        if !marked.isEmpty { found.offences = marked }
        return law.classified(entry, found, decision: decisions[source.number]?.number, source: source.number)
    }

    private func doubting(_ computed: CaseStanding?, of entry: AccountEntry) throws(NodeError) -> CaseStanding? {
        guard let standing = try holds.doubting(computed?.standing, of: entry), standing != computed?.standing else {
            return computed
        }
        var doubted = CaseStanding(standing: standing, offences: computed?.offences ?? [])
        for place in doubted.offences.indices { doubted.offences[place].standing = standing }
        return doubted
    }
}
