import Accounts
import CentreState
import Law
import NodeBase
import Records

/// Finds the held cards that do not count yet, and whose release can change a standing. Held values of the cards that
/// count are the concern of the rules.
struct StandingHolds {
    let cards: StandingCards
    let audiences: Audiences
    /// Held cards that describe the person.
    private let own: [HeldClaims]
    /// Numbers of the only cards that may have an effect; nil for all.
    private let known: Set<Serial>?

    private var store: CentreStore { cards.queries.store }

    init(_ cards: StandingCards, audiences: Audiences, known: Set<Serial>?) throws(NodeError) {
        (self.cards, self.audiences, self.known) = (cards, audiences, known)
        own = try NodeError.translated(cards.queries.store.heldClaims.about(cards.person.number))
            .filter { known?.contains($0.number) ?? true }
    }

    /// Returns the standing, or an undecided one if held cards bear on it.
    func doubting(_ standing: Standing?, of entry: AccountEntry) throws(NodeError) -> Standing? {
        var held = try changing(entry)
        if case .ended(let since, .term)? = standing, isInForce(entry.state, in: entry.scope.type) {
            held += try newConvictions(besides: entry, before: since)
        }
        var gaps = standing?.gaps ?? []
        for card in held where !gaps.contains(where: { $0.reason == .held && $0.card == card.number }) {
            let path = card.holds.first?.path
            gaps.append(StandingGap(reason: .held, card: card.number, path: path?.isEmpty == false ? path : nil))
        }
        return held.isEmpty ? standing : .undecided(gaps)
    }

    private func changing(_ entry: AccountEntry) throws(NodeError) -> [HeldClaims] {
        let scope = entry.scope
        let stated = audiences.entryClass(type: scope.type, state: entry.state, isOver: false)
        guard stated == .convictionInForce || stated == .penaltyInForce else {
            // A held card can convict a suspect, or bring back a conviction. The card that ended one can be held, too.
            let last = entry.history.last(where: \.moved)?.basis
            let wasConvicted = entry.history.contains { $0.moved && isInForce($0.state, in: scope.type) }
            return own.filter { card in
                card.claims.contains { $0.scope == scope && (convicts($0) || wasConvicted && card.number == last) }
            }
        }
        let deciding = entry.history.filter { $0.moved && isInForce($0.state, in: scope.type) }.map(\.basis)
        let behind = try NodeError.translated(store.heldClaims.concerning(StoredAccount(entry))).filter { card in
            let changes = card.claims.contains { $0.scope == scope && !$0.isOfInquiry }
            return known?.contains(card.number) != false
                && (changes || card.doubtsIdentity && deciding.contains(card.number))
        }
        return behind + own.filter { mayMeanOtherCase($0, in: scope.type) }
    }

    /// True if a card about a sentence is held because of its case number, and so can belong to any conviction.
    private func mayMeanOtherCase(_ card: HeldClaims, in type: String) -> Bool {
        guard let field = card.kind.field(role: .caseNumber)?.number else { return false }
        return card.holds.contains { $0.doubtedFields.contains(field) }
            && card.claims.contains { $0.scope.type == type && [.release, .amend, .imprison].contains($0.effect) }
    }

    /// Returns the held verdicts whose crime can have interrupted a term (Criminal Code, Art. 79(8)).
    private func newConvictions(besides entry: AccountEntry, before end: Day) throws(NodeError) -> [HeldClaims] {
        var found: [HeldClaims] = []
        for held in own {
            let opens = held.claims.contains { claim in
                claim.effect == .open && claim.scope.type == entry.scope.type && claim.scope != entry.scope
                    && convicts(claim)
            }
            guard opens, let card = try cards.card(held.number) else { continue }
            let dating = FormerCode.datingPaths.compactMap { held.kind.field(path: $0)?.number }
            let days = dating.filter { !card.values[$0].isEmpty }.map(card.values.day)
            let isDoubted = held.holds.contains { $0.doubtedFields.contains(where: dating.contains) }
            if isDoubted || days.isEmpty || days.contains(where: { $0.map { $0 < end } ?? true }) { found.append(held) }
        }
        return found
    }

    private func convicts(_ claim: AccountClaim) -> Bool {
        [.open, .change, .imprison].contains(claim.effect) && isInForce(claim.state, in: claim.scope.type)
    }

    private func isInForce(_ state: String, in type: String) -> Bool {
        audiences.entryClass(type: type, state: state, isOver: false) == .convictionInForce
    }
}
