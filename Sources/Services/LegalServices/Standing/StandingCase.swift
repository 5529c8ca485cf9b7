import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records

/// An entry with all that an officer needs to decide its standing.
struct StandingCase {
    let person: StoredSubject
    let entry: EntryStanding
    let versions: CardVersions
    let answer: StandingCaseAnswer

    private static let changedCardsMost = 20

    /// Returns nil for an entry without a standing.
    init?(_ entry: EntryStanding, about person: StoredSubject, _ queries: RecordQueries) throws(NodeError) {
        guard var standing = entry.answer else { return nil }
        standing.missing = StandingAnswer(.undecided(entry.gapsOfAnyOffence), of: entry.kind).missing
        let decisions = StandingDecisions(queries: queries)
        let versions = try CardVersions(of: entry.account, about: person, queries)
        let (last, summary) = (try decisions.latest(about: person)[entry.account.number], versions.summary)
        var answer = StandingCaseAnswer(
            entry: entry.account.number.text, subject: person.identities.nameAndNumber, standing: standing,
            seen: CardVersions.digest([summary.state, summary.cards, summary.holds, last?.number ?? ""]))
        answer.earliestUntil = entry.earliestLastDay?.text
        var isDecided = false
        if let last {
            var decision = StandingCaseAnswer.Decision(last)
            if last.decision.standing != nil {
                decision.lapse = try decisions.lapse(of: last, versions, about: person)
                isDecided = decision.lapse == nil
            }
            if decision.lapse == .card {
                decision.changedCards = versions.changed(since: last.decision.versions).prefix(Self.changedCardsMost)
                    .map { ConfirmedNumber($0).text }
            }
            if last.decision.outcome.needsDay, let earliest = entry.earliestLastDay {
                decision.beforeTerm = last.decision.standing?.aged(to: earliest).isEnded == true
            }
            answer.decision = decision
        }
        answer.outcomes = StandingDecision.outcomes(for: entry.kind, gaps: entry.gapsOfAnyOffence, isDecided: isDecided)
        // The officer can find that no offence of the conviction belongs to this register.
        if entry.unmarked != nil, !answer.outcomes.contains(.noConviction) {
            answer.outcomes.insert(.noConviction, at: 0)
        }
        (self.person, self.entry, self.versions, self.answer) = (person, entry, versions, answer)
    }
}

extension EntryStanding {
    /// A certificate lists each offence, so it also waits for an undecided offence of a conviction in force.
    var gapsOfAnyOffence: [StandingGap] {
        var listed: Set<StandingGap> = []
        return (gaps + offences.flatMap(\.standing.gaps)).filter { listed.insert($0).inserted }
    }
}

extension StandingCaseAnswer.Decision {
    fileprivate init(_ stored: StandingDecisions.Stored) {
        let (decision, row) = (stored.decision, stored.row)
        self.init(
            number: stored.number, outcome: decision.outcome, decided: Day(milliseconds: row.stamp.milliseconds).text,
            officer: row.officer)
        day = decision.outcome.needsDay ? decision.day.text : nil
        (basis, reason) = (AccessNote.text(AccessNote.basis, in: row.opened), decision.reason)
    }
}
