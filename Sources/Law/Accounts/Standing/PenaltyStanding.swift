package import Law
import Records

/// Returns the standing of an administrative penalty on a day.
///
/// If no card reports the execution, the penalty counts until its earliest possible end. After that day an officer
/// must decide, unless a card reports that the penalty is not executed.
package func standing(ofPenalty penalty: ConvictionCase, on day: Day, in catalogue: Catalogue) -> Standing {
    let entry = penalty.entry
    if entry.isEnded { return .ended(since: entry.ended ?? entry.opened, .card) }
    let terms =
        catalogue.find(on: entry.opened, \.penaltyTerms) ?? (try? Catalogue.embedded())?.findLast(\.penaltyTerms)
    guard let terms, let decision = penalty.cards.first(where: { $0.kind == terms.kind && !$0.isUnreadable }) else {
        return entry.until.map { .term(until: $0, on: day) }
            ?? .undecided([StandingGap(reason: .unreadable, card: entry.number.serial)])
    }
    let reports = terms.reports.flatMap { report in penalty.cards.filter { $0.fits(report.card) }.map { (report, $0) } }
    let doubts = decision.doubts(in: terms.fields) + reports.flatMap { $1.doubts(in: [$0.card.day]) }
    guard doubts.isEmpty else { return .needing(doubts) }
    let unknown = Standing.undecided([decision.gap(.noExecution, in: terms.executed)])
    guard var execution = terms.execution(of: decision.values, in: decision.context(on: day)) else { return unknown }
    // A person can pay from the day of the protocol. Detention before the protocol counts towards an arrest.
    let committed = decision.day("offence_at") ?? .longAgo
    let charged = decision.day("protocol_at").map { min($0, decision.day("decision_at") ?? $0) } ?? committed
    if decision.values.day(terms.executed) ?? committed < committed {
        return .undecided([decision.gap(.impossibleDates, in: terms.executed)])
    }
    for (report, card) in reports where report.isExecution {
        // The card that connects a report with the decision can be cancelled.
        guard entry.history.contains(where: { $0.moved && $0.basis == card.number }) else { continue }
        guard let reported = card.values.day(report.card.day) else { continue }
        if reported < charged { return .undecided([card.gap(.impossibleDates, in: report.card.day)]) }
        execution = execution.reported(on: reported)
    }
    let isUnpaid = execution.awaitsReport && reports.contains { !$0.0.isExecution }
    if isUnpaid || day < execution.earliest { return .serving(isInCustody: false) }
    let certain = execution.earliest.adding(months: execution.doubt?.months ?? execution.months)
    if day <= certain { return .atLiberty(until: certain) }
    guard let last = execution.lastDay else { return unknown }
    if day <= last, let doubt = execution.doubt { return .undecided([decision.gap(.penaltyTerm, in: doubt.field)]) }
    return .term(until: last, on: day)
}

extension ConvictionCase.Card {
    fileprivate func context(on day: Day) -> ConditionContext { ConditionContext(edition: edition, received: day) }

    fileprivate func fits(_ report: AccountRule.FollowUp) -> Bool {
        kind == report.kind && !isUnreadable
            && report.condition.holds(over: values, in: context(on: values.day(report.day) ?? edition.from))
    }

    fileprivate func gap(_ reason: StandingGap.Reason, in field: FieldNumber) -> StandingGap {
        StandingGap(reason: reason, card: number, path: edition.kind(kind)?.field(field)?.path)
    }

    fileprivate func doubts(in fields: Set<FieldNumber>) -> [StandingGap] {
        [
            held.intersection(fields).min().map { gap(.held, in: $0) },
            conflicting.intersection(fields).min().map { gap(.conflict, in: $0) },
        ].compactMap(\.self)
    }
}
