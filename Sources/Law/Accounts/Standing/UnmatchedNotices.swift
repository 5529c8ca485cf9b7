package import Law
import Records

extension ConvictionCase.Card {
    /// Returns the meaning of the event in a card about a sentence.
    func event(_ terms: ConvictionTerms) -> ConvictionTerms.Event? { text("event").flatMap { terms.events[$0] } }
}

/// The cards about a person's sentence in a case that has no register entry. The verdict was never loaded, or the case
/// number is wrong.
package struct UnmatchedNotices {
    /// A stand-in for the missing entry, with the number of the first card. It is not stored.
    package let entry: AccountEntry
    package let gaps: [StandingGap]

    /// Returns nil if the cards report no conviction that matters to the reader.
    ///
    /// - Parameters:
    ///   - state: the register's state of a convict.
    ///   - hasOtherCases: true if the person has other cases. A new crime can then have interrupted a term.
    ///   - includesEnded: true if the reader lists ended convictions, too.
    package init?(
        _ cards: [ConvictionCase.Card], scope: AccountScope, state: String, of person: SubjectNumber,
        hasOtherCases: Bool, includesEnded: Bool, on day: Day, terms: ConvictionTerms
    ) {
        let notices = cards.map {
            SentenceNotice(card: $0, day: min($0.day("date") ?? day, day), event: $0.event(terms), amends: false)
        }.sorted(by: SentenceNotice.precedes)
        let doubts = cards.flatMap { $0.isUnreadable ? [$0.gap(.unreadable)] : $0.doubts(about: ["event", "date"]) }
        let reports = notices.filter { $0.event != nil || $0.card.has("conviction.in_force") }
        if doubts.isEmpty, reports.isEmpty { return nil }
        if doubts.isEmpty, !includesEnded, let last = reports.last {
            if last.endsConviction, last.card.day("date") == last.day,
                last.card.doubts(about: ["conviction_over"]).isEmpty
            {
                return nil
            }
            let longest = terms.rows.filter { $0.from ?? last.day <= last.day }.map(\.months).max() ?? 0
            let latestEnd = last.day.adding(months: terms.additionalMonths + longest)
            if last.isRelease, !hasOtherCases, latestEnd < day { return nil }
        }
        guard let first = cards.min(by: { ($0.number.year, $0.number.serial) < ($1.number.year, $1.number.serial) })
        else { return nil }
        gaps = [(reports.last?.card ?? first).gap(.noVerdict, "case_no")] + doubts
        entry = AccountEntry(
            scope: scope, subject: person, number: AccountNumber(type: scope.type, serial: first.number, part: 1),
            state: state, isEnded: false, opened: notices[0].day, ended: nil, until: nil, isConflict: false,
            history: notices.map { AccountEntry.Step(day: $0.day, state: state, basis: $0.card.number, moved: true) })
    }
}
