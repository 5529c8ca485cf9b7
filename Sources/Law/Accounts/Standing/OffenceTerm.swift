import Law
import Records

/// The shortest and the longest time for which one offence can leave a conviction. If a day lies in both or in neither,
/// the unknown facts do not matter.
struct OffenceTerm {
    struct Reading: Hashable {
        /// The day on which all penalties ended; `Day.never` while one goes on.
        var start: Day
        var months: Int
        var isInCustody = false
        var isExempted = false

        var last: Day { start == .never ? .never : start.adding(months: months) }
    }

    let offence: ConvictedOffence
    /// Nil if the offence can have left no conviction, or if the sentence can have ended on any day.
    var shortest: Reading?
    /// Nil if the offence has left no conviction.
    var longest: Reading?
    /// The reasons why the two readings differ.
    var gaps: [StandingGap] = []
    /// The earliest last day that the law's term allows; nil if the penalty or the severity leaves that open.
    private(set) var earliestLastDay: Day?
    private var ground = Standing.EndGround.term
    private let inForce: Day

    /// - Parameter joint: the convictions with one joint sentence, the newest last. It includes `conviction`.
    init(
        _ offence: ConvictedOffence, of conviction: Conviction, joint: [Conviction], course: SentenceCourse?,
        on day: Day, terms: ConvictionTerms
    ) {
        self.offence = offence
        inForce = conviction.verdict?.inForce ?? conviction.entry.opened
        let months = offence.months(under: conviction.verdict, terms: terms)
        guard conviction.gaps.isEmpty, let verdict = conviction.verdict, let course else {
            (longest, gaps) = (Reading(start: .never, months: terms.rows.map(\.months).max() ?? 0), conviction.gaps)
            return
        }
        guard let months, !verdict.hasNoPenalty else {
            ground = months == nil ? .misdemeanour : .noPenalty
            return
        }
        // An earlier verdict in a joint sentence keeps its kind of penalty, unless that was conditional.
        let isEarlier = joint.last?.entry.number != conviction.entry.number
        let keepsPenalty = isEarlier && verdict.penalty != nil && !verdict.isConditional
        let wasPrison = keepsPenalty ? [verdict.isPrison] : course.wasPrison
        let least = wasPrison.contains(false) ? 0 : months.least
        let most = wasPrison.contains(true) ? months.most : 0
        longest = Reading(start: .never, months: most, isInCustody: course.isInCustody)
        if verdict.penalty != nil, !offence.canBeMisdemeanour(terms), !course.wasExempted.contains(true) {
            earliestLastDay = (course.release?.first ?? verdict.inForce).adding(months: least)
        }
        defer {
            if !conviction.disputedEnds.isEmpty { (shortest, gaps) = (nil, conviction.disputedEnds + gaps) }
        }
        gaps = joint.flatMap(\.gaps) + [course.gap(on: day)].compactMap(\.self)
        guard gaps.isEmpty else { return }
        shortest = Reading(start: .never, months: least, isInCustody: course.isInCustody)
        if let release = course.release, let end = course.end(of: joint.compactMap(\.verdict)) {
            let exemption = Reading(start: release.first, months: 0, isExempted: true)
            shortest = course.wasExempted.contains(true) ? exemption : Reading(start: end.days.first, months: least)
            longest = course.wasExempted.contains(false) ? Reading(start: end.days.last, months: most) : exemption
            gaps = course.gaps + end.gaps + (most > 0 ? months.gaps : [])
        }
        if offence.canBeMisdemeanour(terms) {
            let severity = verdict.card.gap(.severity, "severity")
            (shortest, gaps) = (nil, course.release == nil ? [severity] : [severity] + gaps)
        }
    }

    func isSurelyInForce(on day: Day) -> Bool { shortest.map { day <= $0.last } ?? false }

    func standing(on day: Day) -> Standing {
        guard let longest else { return .ended(since: inForce, ground) }
        if let shortest, day <= shortest.last {
            return shortest.start == .never
                ? .serving(isInCustody: shortest.isInCustody) : .atLiberty(until: shortest.last)
        }
        guard longest.last < day else { return .needing(gaps) }
        return .ended(since: longest.last.adding(days: 1), longest.isExempted ? .noPenalty : .term)
    }

    /// Limits both readings by an end that a card or an officer states, because other convictions depend on them.
    mutating func limit(to stated: Standing) {
        let last: Day
        switch stated {
        case .atLiberty(let until): last = until
        case .ended(let since, _): last = since.adding(days: -1)
        case .serving, .undecided: return
        }
        if shortest?.start ?? .never > last { shortest = nil }
        if longest?.start ?? last > last { longest?.start = last }
        // A conviction that has ended prolongs no other one by its own term.
        guard stated.isEnded else { return }
        shortest?.months = 0
        longest?.months = 0
    }
}
