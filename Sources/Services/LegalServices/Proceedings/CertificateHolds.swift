import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records

/// Finds a held card that can change a certificate, although it leaves no standing undecided: a verdict without an
/// entry, or a value that the paper prints.
struct CertificateHolds {
    let persons: PersonOperations
    let decision: CertificateDecision
    let own: PersonStandings

    private var store: CentreStore { persons.store }

    /// Returns nil if no held card stops the certificate.
    ///
    /// - Parameter namesakes: persons who can be the same one. Any conviction of theirs stops the certificate.
    func reasonToWait(about person: SubjectNumber?, namesakes: [SubjectNumber]) throws(NodeError) -> NodeError? {
        var card = try person.flatMap(held(about:))
        for namesake in namesakes where card == nil {
            card = try NodeError.translated(store.heldClaims.about(namesake)).first {
                $0.claims.contains(where: opensRelevantEntry)
            }
        }
        guard let card else { return nil }
        let number = ConfirmedNumber(card.number).text
        return NodeError(
            .conflict,
            "The held card \(number) about this person or a namesake can change the certificate. "
                + "No certificate was issued.",
            remedy: "See the reason with `esep held list --number \(number)`. Repeat the request after the sender has "
                + "corrected the card, or a supervisor has confirmed it.")
    }

    private func held(about person: SubjectNumber) throws(NodeError) -> HeldClaims? {
        let cards = try NodeError.translated(store.heldClaims.about(person))
        if let card = cards.first(where: { $0.claims.contains(where: canChangeVerdict) }) { return card }
        let substances = EntrySubstances(queries: RecordQueries(store: store, law: persons.law, acts: persons.acts))
        for entry in decision.listed(in: own) where entry.decision == nil {
            guard let printed = try substances.substance(of: entry.entry)?.heldCards, !printed.isEmpty else { continue }
            let behind = try NodeError.translated(store.heldClaims.concerning(entry.account))
            if let card = behind.first(where: { printed.contains($0.number) }) { return card }
        }
        return nil
    }

    private func opensRelevantEntry(_ claim: AccountClaim) -> Bool {
        claim.effect == .open && decision.canDepend(onType: claim.scope.type, state: claim.state)
    }

    private func canChangeVerdict(_ claim: AccountClaim) -> Bool {
        // An officer decides a case in the knowledge of its held cards.
        !own.entries.contains { $0.decision != nil && $0.account.scope == claim.scope }
            && (opensRelevantEntry(claim) || claim.act != nil && decision.reads(register: claim.scope.type))
    }
}
