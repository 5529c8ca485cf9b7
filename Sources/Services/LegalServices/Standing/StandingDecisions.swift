import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records

/// Reads the decisions of officers about the standing of a person's entries.
struct StandingDecisions {
    let queries: RecordQueries

    /// A decision with its entry in the audit log.
    struct Stored {
        var decision: StandingDecision
        var row: CentreAuditLog.Row

        var number: String { String(row.at.index) }
    }

    /// Number of a person's decisions that are read. An entry with an older one is undecided again.
    private static let decisionsMost = 200

    /// Returns the decisions that no card has outdated.
    func inForce(about person: StoredSubject) throws(NodeError) -> [AccountNumber: (standing: Standing, number: String)]
    {
        let latest = try latest(about: person)
        var found: [AccountNumber: (standing: Standing, number: String)] = [:]
        for account in person.accounts {
            guard let stored = latest[account.number], let standing = stored.decision.standing,
                try lapse(of: stored, CardVersions(of: account, about: person, queries), about: person) == nil
            else { continue }
            found[account.number] = (standing, stored.number)
        }
        return found
    }

    /// Returns the last decision about each entry, whether or not it is in force.
    func latest(about person: StoredSubject) throws(NodeError) -> [AccountNumber: Stored] {
        let rows = try NodeError.translated(
            queries.store.journal.standingRows(
                AccessEntry.standingDecision, about: person.members, limit: Self.decisionsMost))
        var latest: [AccountNumber: Stored] = [:]
        for row in rows {
            // A destroyed or damaged decision can have replaced any earlier one.
            guard let decision = StandingDecision(text: AccessNote.text(AccessNote.terms, in: row.opened)) else {
                break
            }
            if latest[decision.entry] == nil { latest[decision.entry] = Stored(decision: decision, row: row) }
        }
        return latest
    }

    /// Returns nil if the decision rests on the present cards.
    func lapse(
        of stored: Stored, _ present: CardVersions, about person: StoredSubject
    ) throws(NodeError) -> StandingCaseAnswer.Lapse? {
        let (before, now) = (stored.decision.versions, present.summary)
        // A link can bring a newer card that arrived before the decision.
        let isRegrouped = try NodeError.translated(
            queries.store.journal.hasRegrouped(person.members, after: stored.row.at))
        if isRegrouped { return .person }
        if before.cards != now.cards { return present.changed(since: before).isEmpty ? .person : .card }
        if before.holds != now.holds { return .hold }
        if before.state != now.state { return .state }
        return nil
    }
}
