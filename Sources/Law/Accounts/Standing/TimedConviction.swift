import Law
import Records

/// A conviction with the terms of its offences, which a new crime can interrupt (Criminal Code, Art. 79(8)).
struct TimedConviction {
    let conviction: Conviction
    private var terms: [OffenceTerm]
    /// Equal for convictions with one joint sentence. Their offences expire separately (Art. 79(6)).
    private let sentence: Int
    /// The standing that an officer or a card states. It replaces the computed one.
    private let stated: Standing?
    /// An officer's decision about the undecided offences beside one that is in force by the cards.
    private let partlyDecided: Standing?

    init(_ conviction: Conviction, _ terms: [OffenceTerm], sentence: Int, decided: Standing?, on day: Day) {
        (self.conviction, self.terms, self.sentence) = (conviction, terms, sentence)
        let decided = conviction.gaps.contains { $0.reason == .impossibleDates } ? nil : decided
        let isPartly = conviction.end == nil && Set(terms.map { $0.isSurelyInForce(on: day) }).count > 1
        let byCard = conviction.end.flatMap { conviction.gaps.isEmpty ? Standing.ended(since: $0.day, .card) : nil }
        (stated, partlyDecided) = isPartly ? (nil, decided) : (decided ?? byCard, nil)
        guard let stated else { return }
        for place in terms.indices { self.terms[place].limit(to: stated) }
    }

    func standing(on day: Day) -> CaseStanding {
        let all = terms.map { term in
            let standing = stated ?? term.standing(on: day)
            if case .undecided = standing, let partlyDecided { return partlyDecided }
            return standing
        }
        let offences = zip(terms.map(\.offence), all).compactMap { offence, standing in
            offence.article.map {
                CaseStanding.Offence(
                    article: $0, code: offence.code, marks: offence.marks, hasUnknownMarks: offence.hasUnknownMarks,
                    standing: standing)
            }
        }
        return CaseStanding(
            standing: Standing.longest(all) ?? .needing(conviction.gaps), offences: offences,
            earliestLastDay: terms.compactMap(\.earliestLastDay).max())
    }

    /// The days on which the offences can have been committed.
    private var committed: DaySpan {
        guard let verdict = conviction.verdict else { return DaySpan(.longAgo, conviction.entry.opened) }
        let isDoubted = !verdict.card.doubts(about: ["event_date", "event_from", "event_to"]).isEmpty
        return isDoubted || verdict.committed.last < verdict.committed.first
            ? DaySpan(.longAgo, verdict.passed) : verdict.committed
    }

    /// Restarts each term in which the person committed a new crime. The shortest readings count only the crimes that
    /// certainly fell into a term, and the longest ones all that can have.
    static func interruptTerms(of all: inout [TimedConviction]) {
        for isCertain in [true, false] {
            func day(_ place: Int) -> Day { isCertain ? all[place].committed.last : all[place].committed.first }
            for later in all.indices.sorted(by: { day($0) < day($1) })
            where all[later].conviction.end?.event != .decriminalised {
                interrupt(&all, by: later, isCertain: isCertain)
            }
        }
    }

    private static func interrupt(_ all: inout [TimedConviction], by later: Int, isCertain: Bool) {
        typealias Place = (conviction: Int, term: Int, reading: OffenceTerm.Reading)
        let side = isCertain ? \OffenceTerm.shortest : \OffenceTerm.longest
        func readings(_ conviction: Int) -> [Place] {
            all[conviction].terms.enumerated().compactMap { term, value in
                value[keyPath: side].flatMap { $0.isExempted ? nil : (conviction, term, $0) }
            }
        }
        let span = all[later].committed
        let (first, last) = isCertain ? (span.first, span.last) : (span.last, span.first)
        let running = all.indices.filter { place in
            all[place].sentence != all[later].sentence && all[place].stated?.isEnded != true
                && (all[place].conviction.verdict?.inForce ?? .longAgo) <= first
        }.flatMap(readings).filter { last <= $0.reading.last }
        let crimes = readings(later)
        guard !running.isEmpty, !crimes.isEmpty else { return }
        let both = (running + crimes).map(\.reading)
        let start = both.map(\.start).max() ?? .never
        let isInCustody = both.contains { $0.start == .never && $0.isInCustody }
        for (own, others) in [(running, crimes), (crimes, running)] {
            let months = others.map(\.reading.months).max() ?? 0
            let gaps = others.map { other in
                let conviction = all[other.conviction].conviction
                return StandingGap(
                    reason: .otherCase, card: conviction.verdict?.card.number ?? conviction.entry.number.serial)
            }
            for place in own {
                let reading = OffenceTerm.Reading(
                    start: start, months: max(months, place.reading.months), isInCustody: isInCustody)
                all[place.conviction].terms[place.term][keyPath: side] = reading
                if reading.last != place.reading.last { all[place.conviction].terms[place.term].gaps += gaps }
            }
        }
    }
}
