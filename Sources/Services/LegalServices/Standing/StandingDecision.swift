import Accounts
import Contract
import Law

/// An officer's decision about the standing of one entry.
///
/// Its text is stored as the search terms of an entry in the centre's audit log. Those have a key of their own, which a
/// destruction of the person's data deletes.
struct StandingDecision: Hashable {
    var entry: AccountNumber
    var outcome: StandingOutcome
    /// The day that the outcome needs, or else the day of the decision.
    var day: Day
    var versions: CardVersions.Summary
    var reason: String

    /// Greatest size of a reason in bytes. The whole text must fit into one value of the log.
    static let reasonBytes = 3_000
    /// Years after which no term of the law still runs.
    private static let longestYears = 30

    /// Nil after a withdrawal.
    var standing: Standing? {
        switch outcome {
        case .inCustody: .serving(isInCustody: true)
        case .serving: .serving(isInCustody: false)
        case .atLiberty: .atLiberty(until: day)
        case .ended, .noConviction: .ended(since: day, .decision)
        case .withdrawn: nil
        }
    }

    var text: String {
        [
            entry.text, outcome.rawValue, day.text, versions.state, versions.cards, versions.holds,
            String(versions.newest), reason,
        ].joined(separator: "\n")
    }

    /// Returns the decisions that are possible about an entry.
    ///
    /// - Parameter isDecided: true if a decision is in force.
    static func outcomes(for kind: StandingAnswer.Kind, gaps: [StandingGap], isDecided: Bool) -> [StandingOutcome] {
        let reasons = gaps.map(\.reason)
        // The held card of an open case can be its verdict, which no decision may hide.
        let needsCard = reasons.contains(.impossibleDates) || kind == .openCase && reasons.contains(.held)
        let outcomes: [StandingOutcome] =
            switch kind {
            case .conviction: [.inCustody, .serving, .atLiberty, .ended]
            case .penalty: [.serving, .atLiberty, .ended]
            case .openCase: [.noConviction]
            }
        return (needsCard || gaps.isEmpty && !isDecided ? [] : outcomes) + (isDecided ? [.withdrawn] : [])
    }

    /// Returns the first and last plausible day of an outcome.
    ///
    /// - Parameter start: day of the verdict or of the penalty.
    static func days(for outcome: StandingOutcome, start: Day, today: Day) -> (first: Day, last: Day) {
        outcome == .atLiberty ? (max(start, today), today.adding(months: 12 * longestYears)) : (start, today)
    }
}

extension StandingDecision {
    /// Returns nil for a text that is no decision, such as the empty one of destroyed terms.
    init?(text: String) {
        let parts = text.unicodeScalars.split(separator: "\n", maxSplits: 7, omittingEmptySubsequences: false)
            .map(String.init)
        guard parts.count == 8, let entry = AccountNumber(parts[0]), let outcome = StandingOutcome(rawValue: parts[1]),
            let day = Day(text: parts[2]), let newest = Int64(parts[6])
        else { return nil }
        self.init(
            entry: entry, outcome: outcome, day: day,
            versions: .init(state: parts[3], cards: parts[4], holds: parts[5], newest: newest), reason: parts[7])
    }
}
