import Law
import Records

/// A card about the course of a sentence.
struct SentenceNotice {
    let card: ConvictionCase.Card
    let day: Day
    let event: ConvictionTerms.Event?
    /// True if the card changes the sentence, and no later court act has replaced the change.
    let amends: Bool

    var isRelease: Bool { [.served, .released, .paroled, .exempted].contains(event) }
    var endsConviction: Bool { event == .spent || endsOnAnyDay }
    /// True if the card ends the conviction, whatever remains of the sentence.
    var endsOnAnyDay: Bool { event == .ended || event == .decriminalised || card.flag("conviction_over") == true }

    fileprivate static let datePaths = ["event", "date", "conviction_over"]
    private static let otherPaths = [
        "new_kind", "exemption", "articles", "sentence_months", "sentence_days", "sentence_ends", "term.months",
        "term.days", "term.from", "term.until", "return_ground", "ban.lifted", "ban.until", "additional_ended",
        "merged",
    ]

    var factGaps: [StandingGap] { card.doubts(about: Self.otherPaths) }
}

/// The facts of one case with a conviction, as the cards state them up to a day.
struct Conviction {
    let entry: AccountEntry
    /// Nil if no readable card has a verdict in force.
    private(set) var verdict: Verdict?
    /// In the order of their days.
    private(set) var notices: [SentenceNotice] = []
    /// Doubts that only an officer can settle, whatever the day.
    private(set) var gaps: [StandingGap] = []

    /// The card that ended the conviction.
    private(set) var end: SentenceNotice?
    /// The cards that report a spent conviction although its sentence goes on.
    private(set) var disputedEnds: [StandingGap] = []

    /// Returns nil if the entry reports no conviction.
    init?(_ source: ConvictionCase, birth: Day?, on day: Day, terms: ConvictionTerms) {
        entry = source.entry
        let states = terms.convictedStates.union(terms.endedStates)
        let stateOnDay = entry.history.last { $0.moved && $0.day <= day }?.state
        let isPast = entry.history.contains { $0.moved && $0.day > day }
        let isDisputed = entry.isConflict && entry.history.contains { states.contains($0.state) }
        guard entry.state != AccountEntry.cancelledState,
            states.contains(entry.state) || isDisputed || isPast && stateOnDay.map(states.contains) == true
        else { return nil }
        let cards = source.cards.filter { !$0.isUnreadable }
        let annulled = readActs(among: cards, birth: birth, on: day, terms: terms)
        readNotices(among: cards, after: annulled, on: day, terms: terms)
        readEnd(terms: terms)
        gaps = source.unreadable(terms) + (verdict?.dateGaps ?? []) + notices.flatMap(dateGaps)
        // The day of a held card can be wrong, so a card with a later day counts here, too.
        gaps += cards.filter { $0.kind == terms.noticeKind }.flatMap { $0.doubts(about: SentenceNotice.datePaths) }
        if entry.isConflict, !gaps.contains(where: { $0.reason == .impossibleDates }) {
            gaps.append(StandingGap(reason: .conflict, card: entry.history.last { !$0.moved }?.basis))
        }
        guard end == nil else { return }
        gaps += (verdict?.factGaps ?? []) + notices.flatMap(\.factGaps)
        if verdict == nil, gaps.isEmpty {
            gaps = [StandingGap(reason: .noVerdict, card: entry.history.first { states.contains($0.state) }?.basis)]
        }
    }

    /// Finds the verdict, and returns the day of the last act before it that set a conviction aside.
    private mutating func readActs(
        among cards: [ConvictionCase.Card], birth: Day?, on day: Day, terms: ConvictionTerms
    ) -> Day? {
        var acts: [ConvictionCase.Card] = []
        var annulled: Day?
        for step in entry.history where step.moved && step.day <= day {
            guard let card = cards.first(where: { $0.number == step.basis && $0.kind == terms.verdictKind }) else {
                continue
            }
            if terms.convictedStates.contains(step.state) {
                acts.append(card)
            } else if !acts.isEmpty {
                (acts, annulled) = ([], step.day)
            }
        }
        verdict = Verdict(acts: acts, birth: birth, terms: terms)
        return annulled
    }

    private mutating func readNotices(
        among cards: [ConvictionCase.Card], after annulled: Day?, on day: Day, terms: ConvictionTerms
    ) {
        let amendments = amendments(among: cards, on: day, terms: terms)
        for card in cards where card.kind == terms.noticeKind {
            // The register dates an old card that lacks its day.
            guard let date = card.day("date") ?? entry.history.first(where: { $0.basis == card.number })?.day,
                date <= day, date > annulled ?? .longAgo
            else { continue }
            notices.append(
                SentenceNotice(
                    card: card, day: date, event: card.event(terms),
                    amends: amendments.contains(card.number)))
        }
        notices.sort(by: SentenceNotice.precedes)
    }

    private mutating func readEnd(terms: ConvictionTerms) {
        for notice in notices where notice.endsConviction {
            guard !notice.endsOnAnyDay, sentenceGoesOn(after: notice.day, terms: terms) else {
                (end, disputedEnds) = (notice, [])
                return
            }
            disputedEnds.append(notice.card.gap(.conflict, "event"))
        }
    }

    private func sentenceGoesOn(after day: Day, terms: ConvictionTerms) -> Bool {
        if notices.contains(where: { $0.day > day && [.escaped, .arrived, .revoked].contains($0.event) }) {
            return true
        }
        guard let verdict, !verdict.hasNoPenalty else { return false }
        return SentenceCourse(verdict, notices: notices.filter { $0.day <= day }, terms: terms).outlasts(day)
    }

    private func amendments(among cards: [ConvictionCase.Card], on day: Day, terms: ConvictionTerms) -> Set<Serial> {
        let applied = entry.history.filter { $0.moved && $0.day <= day }.compactMap { step in
            cards.first { $0.number == step.basis }
        }
        guard let type = applied.last?.edition.accountTypes.last(where: { $0.code == terms.register }) else {
            return []
        }
        let read = applied.map { card in
            EntrySubstance.Card(
                kind: card.kind, number: card.number, values: card.values,
                context: ConditionContext(edition: card.edition, received: day))
        }
        return Amendments(among: read, of: type).valid
    }

    private func dateGaps(of notice: SentenceNotice) -> [StandingGap] {
        let isOfSentence = notice.isRelease || notice.event == .replaced || notice.event == .revoked
        guard isOfSentence || notice.endsConviction else { return [] }
        guard notice.card.day("date") != nil else { return end == nil ? [notice.card.gap(.noRelease, "date")] : [] }
        guard let verdict else { return [] }
        // A court can free a person at once, and the only card can be that of the appeal.
        let months = notice.isRelease && !notice.endsConviction ? AccountWalk.appealMonths : 0
        if notice.day.adding(months: months) < verdict.passed || notice.day < verdict.committed.first {
            return [notice.card.gap(.impossibleDates, "date")]
        }
        let isTooEarly = notice.card.day("additional_ended").map { $0 < verdict.passed } ?? false
        return isTooEarly ? [notice.card.gap(.impossibleDates, "additional_ended")] : []
    }
}

extension SentenceNotice {
    /// Orders cards by their days. On one day, a release follows the cards that change the sentence.
    static func precedes(_ left: SentenceNotice, _ right: SentenceNotice) -> Bool {
        func key(_ notice: SentenceNotice) -> (Day, Int, UInt16, UInt32) {
            (notice.day, notice.isRelease ? 1 : 0, notice.card.number.year, notice.card.number.serial)
        }
        return key(left) < key(right)
    }
}

extension ConvictionCase {
    /// Returns a gap for each card that can state the verdict or the sentence and cannot be read.
    fileprivate func unreadable(_ terms: ConvictionTerms) -> [StandingGap] {
        let missing = entry.history.filter { step in step.moved && !cards.contains { $0.number == step.basis } }
        let closed = cards.filter { card in
            let isOfOtherKind = card.edition.kind(card.kind) != nil && card.kind != terms.verdictKind
            return card.isUnreadable && (card.kind == terms.noticeKind || !isOfOtherKind)
        }
        return (missing.map(\.basis) + closed.map(\.number)).map { StandingGap(reason: .unreadable, card: $0) }
    }

    /// Returns the doubt about an open case without a conviction: a card tells of a sentence, or no card has come for
    /// years (Service Rules, para. 15).
    func gapOfOpenCase(on day: Day, terms: ConvictionTerms) -> StandingGap? {
        guard !entry.isEnded else { return nil }
        let live = entry.history.filter { step in step.moved || cards.contains { $0.number == step.basis } }
        if let step = live.last(where: { !$0.moved && $0.day <= day && terms.convictedStates.contains($0.state) }) {
            return StandingGap(reason: .noVerdict, card: step.basis)
        }
        let acts = cards.filter { $0.kind == terms.verdictKind }.compactMap { $0.day("court.act_date") }
        for card in cards where card.kind == terms.noticeKind && !card.isUnreadable {
            let isSentenced = [.changed, .continued, .conditional, .deferred].contains(card.event(terms))
            let path = card.has("conviction.in_force") || !isSentenced ? "conviction.in_force" : "date"
            // A later court act has set that verdict aside.
            guard let reported = card.day(path), reported <= day, acts.allSatisfy({ $0 < reported }) else { continue }
            return card.gap(.noVerdict, path)
        }
        guard let last = live.max(by: { $0.day < $1.day }) else { return nil }
        let written = cards.filter { !$0.isUnreadable }.compactMap { $0.day("doc_date") }.max() ?? last.day
        guard max(last.day, written).adding(months: terms.silenceMonths) < day else { return nil }
        return StandingGap(reason: .noDecision, card: last.basis)
    }
}
