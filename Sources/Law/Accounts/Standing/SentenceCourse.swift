import Law
import Records

/// Applies the cards about a sentence in order, and tells whether and when the sentence ended.
struct SentenceCourse {
    /// The days on which the main penalty can have ended; nil while no card reports that.
    private(set) var release: DaySpan?
    private(set) var isInCustody: Bool
    /// Each possible answer to whether the person had to serve a prison sentence.
    private(set) var wasPrison: Set<Bool>
    /// Each possible answer to whether the release was an exemption from the penalty.
    private(set) var wasExempted: Set<Bool> = [false]
    /// The reasons why there are several possible days or answers.
    private(set) var gaps: [StandingGap] = []

    private let verdict: Verdict
    private let terms: ConvictionTerms
    private var penalty: ConvictionTerms.Penalty?
    private var isConditional: Bool
    /// The day from which the length of the sentence counts.
    private let start: Day
    /// The card that states the present length of the sentence.
    private var length: ConvictionCase.Card
    /// The day by which a card must report the end, and the gap after that day. Nil for a life sentence.
    private var due: (day: Day, gap: StandingGap)?
    /// True if `due` follows from a length that a card states.
    private var isDueStated = false
    /// The doubt that no later day settles, such as an escape.
    private var open: StandingGap?
    private var firstRelease: SentenceNotice?
    /// The day on which an escape or a deferral stopped the sentence, and the day on which it would have ended.
    private var pause: (since: Day, due: Day?)?
    /// The first day of the present stay outside custody. A ban runs only then.
    private var outsideSince: Day?
    private var earlierDaysOutside = 0
    private var statedBanEnd: Day?
    private var additionalEnd: Day?

    /// The longest custody before a verdict that is assumed if no card states it.
    private static let custodyDaysMost = 730
    /// The most days of a sentence for which one day in custody counts.
    private static let custodyRate = 2
    /// Days by which a prison can count a sentence differently.
    private static let toleranceDays = 31
    /// Parole needs at least a fifth of the sentence, or 15 years of a life sentence (Criminal Code, Art. 72(4), (6)).
    private static let paroleDivisor = 5
    private static let lifeParoleMonths = 180

    init(_ verdict: Verdict, notices: [SentenceNotice], terms: ConvictionTerms) {
        let card = verdict.card
        (self.verdict, self.terms, length) = (verdict, terms, card)
        (penalty, isConditional) = (verdict.penalty, verdict.isConditional)
        isInCustody = !isConditional && (verdict.isPrison || verdict.penalty == .arrest)
        wasPrison = isConditional ? [false] : verdict.penalty == nil ? [false, true] : [verdict.isPrison]
        start = card.day("counted_from") ?? verdict.inForce.adding(days: -(card.integer("custody_days") ?? 0))
        outsideSince = isInCustody ? nil : verdict.inForce
        if penalty == nil {
            gaps = [card.gap(.noPenalty, "sentence_kind")]
            open = gaps.first
        }
        if isConditional {
            let months = card.integer("probation_months")
            expect(
                months.map { verdict.inForce.adding(months: $0) } ?? probationEnd(from: verdict.inForce), after: card)
        } else {
            expect(sentenceEnd(from: start), from: verdict.inForce, after: card)
        }
        for notice in notices where notice.day >= verdict.harshened ?? .longAgo { apply(notice) }
    }

    /// Returns the doubt if the sentence is neither known to be over nor known to go on.
    func gap(on day: Day) -> StandingGap? {
        guard release == nil else { return open?.reason == .conflict ? open : nil }
        return open ?? due.flatMap { $0.day < day ? $0.gap : nil }
    }

    /// Returns true if no term after a sentence in custody can have begun before a day.
    func outlasts(_ day: Day) -> Bool {
        if release?.first == day, wasPrison == [true], wasExempted == [false] { return true }
        let isReleaseDoubted = wasPrison == [true] && gaps.contains { $0.reason == .earlyRelease }
        guard release == nil ? isInCustody : isReleaseDoubted else { return false }
        return penalty == .life || statedEnd.map { day.adding(days: unstatedCredit) < $0 } ?? false
    }

    /// Returns the days on which the main and all additional penalties can have ended (Criminal Code, Art. 79(5)).
    ///
    /// - Parameter verdicts: all verdicts of a joint sentence.
    func end(of verdicts: [Verdict]) -> (days: DaySpan, gaps: [StandingGap])? {
        guard var days = release else { return nil }
        let spread = Int(days.last.number - days.first.number)
        func extend(to other: DaySpan) { days = DaySpan(max(days.first, other.first), max(days.last, other.last)) }
        var gaps: [StandingGap] = []
        let unknown = DaySpan(days.first, days.last.adding(months: terms.additionalMonths))
        if let additionalEnd { extend(to: DaySpan(additionalEnd)) }
        for verdict in verdicts where additionalEnd == nil {
            if let ban = verdict.ban {
                let last = statedBanEnd ?? banEnd(months: ban.integer("deprivation.months"))
                // A ban that follows the release is as uncertain as the release.
                extend(to: last.map { DaySpan($0, $0.adding(days: statedBanEnd == nil ? spread : 0)) } ?? unknown)
                if last == nil { gaps.append(ban.gap(.additionalPenalty, "deprivation.months")) }
            }
            if let act = verdict.acts.last(where: { $0.has("additional_penalties") }) {
                extend(to: unknown)
                gaps.append(act.gap(.additionalPenalty, "additional_penalties"))
            }
        }
        return (days, gaps)
    }

    private func banEnd(months: Int?) -> Day? {
        months.flatMap { outsideSince?.adding(months: $0).adding(days: -earlierDaysOutside) }
    }

    private func sentenceEnd(from day: Day) -> Day? {
        length.end(from: day, months: "sentence_months", days: "sentence_days")
    }

    private func probationEnd(from day: Day) -> Day? {
        verdict.minorities(terms).contains(true)
            ? day.adding(months: terms.minorProbationMonths) : sentenceEnd(from: day)
    }

    /// Sets the day by which the end must be reported. A penalty without a length has the period of the catalogue.
    private mutating func expect(_ end: Day?, from day: Day? = nil, after card: ConvictionCase.Card) {
        let isExecuted = end == nil && !isInCustody && !isConditional
        let last = end ?? (day ?? verdict.inForce).adding(months: terms.executionMonths)
        isDueStated = end != nil
        due = penalty == .life && isInCustody ? nil : (last, card.gap(isExecuted ? .noExecution : .noRelease))
    }

    private mutating func apply(_ notice: SentenceNotice) {
        let (card, day) = (notice.card, notice.day)
        if card.flag("ban.lifted") == true { statedBanEnd = day }
        statedBanEnd = card.day("ban.until") ?? statedBanEnd
        additionalEnd = card.day("additional_ended") ?? additionalEnd
        if notice.event == .changed { isDueStated = false }
        if notice.amends, card.has("sentence_months") || card.has("sentence_days") {
            length = card
            if penalty == .life { penalty = .prison }
            if !isConditional, pause == nil { expect(sentenceEnd(from: start), after: card) }
        }
        let termEnd =
            card.day("term.until")
            ?? card.end(from: card.day("term.from") ?? day, months: "term.months", days: "term.days")
        switch notice.event {
        case .served?, .released?, .paroled?, .exempted?: end(by: notice)
        case .replaced?: replace(by: notice, until: termEnd)
        case .revoked?: revoke(by: notice, until: termEnd)
        case .conditional? where release == nil:
            (isConditional, wasPrison) = (true, [false])
            leaveCustody(on: day)
            expect(termEnd ?? probationEnd(from: day), from: day, after: card)
        case .deferred? where release == nil:
            (pause, isInCustody) = (pause ?? (day, due?.day), false)
            expect(termEnd ?? day.adding(months: terms.executionMonths), after: card)
        case .escaped? where release == nil && isInCustody:
            (pause, open) = (pause ?? (day, due?.day), card.gap(.escape))
        case .arrived? where pause != nil: resume(by: notice, until: nil)
        case .arrived? where !isInCustody && day > verdict.inForce:
            // The card that revoked the release is missing.
            revoke(by: notice, until: termEnd)
            open = card.gap(.conflict, "event")
        default: if let termEnd, !isInCustody, release == nil { expect(max(termEnd, due?.day ?? termEnd), after: card) }
        }
        if let last = card.day("sentence_ends"), release == nil { expect(last, after: card) }
    }

    private mutating func leaveCustody(on day: Day) {
        // A person can leave the courtroom free, before the act comes into force.
        (isInCustody, outsideSince) = (false, outsideSince ?? max(day, verdict.inForce))
    }

    private mutating func enterCustody(on day: Day) {
        if let outsideSince {
            earlierDaysOutside += max(0, Int(day.number - outsideSince.number))
            // The stated day did not foresee this stay.
            if statedBanEnd ?? day > day { statedBanEnd = nil }
        }
        (isInCustody, outsideSince, isConditional) = (true, nil, false)
    }

    /// The most days that can count as served beyond those that the verdict's card states.
    private var unstatedCredit: Int {
        let stated = max(0, Int(verdict.inForce.number - start.number))
        let possible = min(max(0, Int(verdict.inForce.number - verdict.committed.first.number)), Self.custodyDaysMost)
        return Self.toleranceDays + (stated > 0 ? stated * Self.custodyRate - stated : possible * Self.custodyRate)
    }

    private var statedEnd: Day? { isDueStated ? due?.day : nil }

    /// Returns the day on which the sentence ends if a release comes earlier than the Code allows; nil otherwise.
    private func endDespite(_ release: SentenceNotice) -> Day? {
        let credited = release.day.adding(days: unstatedCredit)
        if release.event == .served { return statedEnd.flatMap { credited < $0 ? $0 : nil } }
        guard release.event == .paroled else { return nil }
        if penalty == .life { return credited < start.adding(months: Self.lifeParoleMonths) ? .never : nil }
        // A penalty without a length, such as a fine, has no parole.
        if penalty != nil, due?.gap == verdict.card.gap(.noExecution) { return .never }
        guard let end = statedEnd else { return nil }
        return credited < start.adding(days: Int(end.number - start.number) / Self.paroleDivisor) ? end : nil
    }

    private mutating func end(by notice: SentenceNotice) {
        let card = notice.card
        if let firstRelease {
            // The end of a parole or of an additional penalty does not move the release.
            let isOfAdditional = card.flag("ban.lifted") == true || card.has("additional_ended")
            if notice.event == .served, !isOfAdditional, penalty != .life, release?.last == .never {
                release?.last = notice.day
            }
            guard firstRelease.event == .served, !isOfAdditional, notice.day != firstRelease.day else { return }
            release = release.map { DaySpan($0.first, max($0.last, notice.day)) }
            gaps += [firstRelease.card.gap(.conflict, "date"), card.gap(.conflict, "date")]
            return
        }
        (firstRelease, release, pause, open) = (notice, DaySpan(notice.day), nil, nil)
        if let end = endDespite(notice) {
            // Either the day or the event is wrong, or the card that shortened the sentence is missing.
            release?.last = end
            gaps.append(card.gap(.earlyRelease, "date"))
        }
        if notice.event == .served, penalty == .life { open = card.gap(.conflict, "event") }
        let isExempted = card.flag("exemption")
        wasExempted = isExempted == nil && notice.event == .exempted ? [false, true] : [isExempted == true]
        if wasExempted.count > 1 { gaps.append(card.gap(.exemption, "exemption")) }
        leaveCustody(on: notice.day)
    }

    private mutating func replace(by notice: SentenceNotice, until end: Day?) {
        let card = notice.card
        penalty = card.text("new_kind").flatMap { terms.penalties[$0] }
        restart(by: notice)
        if penalty == nil { open = card.gap(.noPenalty, "new_kind") }
        let keepsEnd = isInCustody && penalty == .milder && !card.has("new_fine.amount")
        let rest = keepsEnd || card.has("sentence_months") ? due?.day : nil
        if penalty == .milder { leaveCustody(on: notice.day) } else { enterCustody(on: notice.day) }
        if penalty != .milder, penalty != .arrest { notePrison(by: card) }
        expect(end ?? rest, from: notice.day, after: card)
    }

    private mutating func revoke(by notice: SentenceNotice, until end: Day?) {
        guard pause == nil else { return resume(by: notice, until: end) }
        let outside = (release?.first).map { Int(notice.day.number - $0.number) } ?? 0
        let rest = isConditional ? sentenceEnd(from: notice.day) : due?.day.adding(days: outside)
        restart(by: notice)
        if verdict.isPrison || notice.card.has("return_ground") {
            enterCustody(on: notice.day)
            notePrison(by: notice.card)
        }
        expect(end ?? rest, from: notice.day, after: notice.card)
    }

    /// Continues the sentence after an escape or a deferral.
    private mutating func resume(by notice: SentenceNotice, until end: Day?) {
        let rest = pause.flatMap { $0.due?.adding(days: Int(notice.day.number - $0.since.number)) }
        (pause, open, isInCustody) = (nil, nil, outsideSince == nil)
        expect(end ?? rest, from: notice.day, after: notice.card)
    }

    /// Undoes a release. A sentence that was served in full cannot go on.
    private mutating func restart(by notice: SentenceNotice) {
        open = firstRelease?.event == .served ? notice.card.gap(.conflict, "event") : nil
        (firstRelease, release, pause, wasExempted) = (nil, nil, nil, [false])
        gaps.removeAll { $0.reason == .earlyRelease }
    }

    /// The Code does not say which term follows if prison replaced a milder penalty.
    private mutating func notePrison(by card: ConvictionCase.Card) {
        wasPrison = verdict.isPrison ? [true] : [false, true]
        if !verdict.isPrison { gaps.append(card.gap(.replacement)) }
    }
}
