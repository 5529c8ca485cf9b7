package import Law
import Records

/// Returns the standings of one person's criminal cases on a day (Criminal Code, Art. 79, 89).
///
/// Pass all cases together, because joint sentences and new crimes connect them. A case without a conviction has a
/// standing only if an officer must look at it, or has decided it. Cards about later days have no effect.
///
/// - Parameters:
///   - birth: the person's day of birth, for a verdict that does not state it.
///   - decided: officers' decisions in force. Each replaces the computed standing of its case, unless the case has
///     dates in an impossible order. If some offences are in force by the cards, it settles only the undecided ones.
package func standings(
    of cases: [ConvictionCase], birth: Day?, decided: [AccountNumber: Standing], on day: Day, terms: ConvictionTerms
) -> [AccountNumber: CaseStanding] {
    let decided = decided.mapValues { $0.aged(to: day) }
    var found: [AccountNumber: CaseStanding] = [:]
    var convictions: [Conviction] = []
    for one in cases {
        if let conviction = Conviction(one, birth: birth, on: day, terms: terms) {
            convictions.append(conviction)
        } else if let gap = one.gapOfOpenCase(on: day, terms: terms) {
            found[one.entry.number] = CaseStanding(standing: decided[one.entry.number] ?? .undecided([gap]))
        } else if let standing = decided[one.entry.number] {
            found[one.entry.number] = CaseStanding(standing: standing)
        }
    }
    var timed: [TimedConviction] = []
    for (sentence, joint) in jointSentences(of: convictions).enumerated() {
        let course = jointCourse(of: joint, terms: terms)
        timed += joint.map { conviction in
            let offences = ConvictedOffence.all(of: conviction, on: day, terms: terms).map {
                OffenceTerm($0, of: conviction, joint: joint, course: course, on: day, terms: terms)
            }
            return TimedConviction(
                conviction, offences, sentence: sentence, decided: decided[conviction.entry.number], on: day)
        }
    }
    TimedConviction.interruptTerms(of: &timed)
    for one in timed { found[one.conviction.entry.number] = one.standing(on: day) }
    return found
}

/// Groups the convictions whose sentences a court merged: one card about a sentence belongs to each of them. The newest
/// verdict of a group comes last.
private func jointSentences(of convictions: [Conviction]) -> [[Conviction]] {
    func links(_ conviction: Conviction) -> [Serial] { conviction.notices.map(\.card.number) }
    func order(_ one: Conviction) -> (Day, String) { (one.verdict?.passed ?? .longAgo, one.entry.number.text) }
    var groups: [[Conviction]] = []
    for conviction in convictions.sorted(by: { order($0) < order($1) }) {
        let own = Set(links(conviction))
        let place = groups.partition { !own.isDisjoint(with: $0.flatMap(links)) }
        groups[place...] = [Array(groups[place...].joined()) + [conviction]]
    }
    return groups
}

/// The newest verdict states a joint sentence, and later cards of each case report its course.
private func jointCourse(of joint: [Conviction], terms: ConvictionTerms) -> SentenceCourse? {
    guard let newest = joint.last, let verdict = newest.verdict else { return nil }
    var known = Set(newest.notices.map(\.card.number))
    let others = joint.flatMap(\.notices).filter { $0.day > verdict.passed && known.insert($0.card.number).inserted }
    return SentenceCourse(verdict, notices: (newest.notices + others).sorted(by: SentenceNotice.precedes), terms: terms)
}

extension Standing {
    /// Returns an officer's decision as it applies on a day.
    package func aged(to day: Day) -> Standing {
        switch self {
        case .atLiberty(let until): .term(until: until, on: day, ground: .decision)
        case .ended(let since, let ground): .term(until: since.adding(days: -1), on: day, ground: ground)
        case .serving, .undecided: self
        }
    }
}
