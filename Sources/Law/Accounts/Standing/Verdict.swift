import Law
import Records

/// The court acts of one conviction: the first verdict, and the appeals that confirmed or changed it.
struct Verdict {
    /// The newest act, which states the offences and the sentence.
    let card: ConvictionCase.Card
    /// The court acts, oldest first.
    let acts: [ConvictionCase.Card]
    /// The day of the first act.
    let passed: Day
    /// The first day of the conviction.
    let inForce: Day
    let committed: DaySpan
    let birth: DaySpan?
    /// Nil if the card states no penalty, or one that the terms do not know.
    let penalty: ConvictionTerms.Penalty?
    /// The day of the last appeal that made the sentence harsher. An earlier release does not end that sentence.
    private(set) var harshened: Day?

    private static let sentencePaths = [
        "sentence_kind", "sentence_months", "sentence_days", "conditional", "no_penalty", "articles",
    ]
    private static let datePaths = ["outcome", "court.act_date", "court.in_force"]
    private static let otherPaths = [
        "event_date", "event_from", "event_to", "person.birth_date", "person.birth_from", "person.birth_to", "severity",
        "against_life", "probation_months", "counted_from", "custody_days", "deprivation.kind", "deprivation.months",
        "deprivation.for_life", "deprivation.lifted", "additional_penalties",
    ]

    /// Returns nil if no act has come into force.
    ///
    /// - Parameter birth: the day of birth if the acts state none.
    init?(acts: [ConvictionCase.Card], birth: Day?, terms: ConvictionTerms) {
        guard let card = acts.last, let inForce = acts.compactMap({ $0.day("court.in_force") }).min() else {
            return nil
        }
        (self.card, self.acts, self.inForce) = (card, acts, inForce)
        passed = acts.compactMap { $0.day("court.act_date") }.min() ?? inForce
        let stated = card.span("event_date", from: "event_from", to: "event_to") ?? DaySpan(.longAgo, .never)
        committed = DaySpan(stated.first, min(stated.last, passed))
        let born = card.span("person.birth_date", from: "person.birth_from", to: "person.birth_to")
        self.birth = card.day("person.birth_date") == nil ? birth.map { DaySpan($0) } ?? born : born
        penalty = card.text("sentence_kind").flatMap { terms.penalties[$0] }
        func weight(_ act: ConvictionCase.Card) -> (Int, Int) {
            let penalty = act.text("sentence_kind").flatMap { terms.penalties[$0] }
            let isPrison = penalty == .prison && act.flag("conditional") != true
            return (penalty == .life ? 2 : isPrison ? 1 : 0, act.integer("sentence_months") ?? 0)
        }
        harshened = zip(acts, acts.dropFirst()).filter { weight($0) < weight($1) }.last?.1.day("court.act_date")
    }

    var isConditional: Bool { card.flag("conditional") == true }
    var isPrison: Bool { penalty == .prison || penalty == .life }
    var hasNoPenalty: Bool { card.flag("no_penalty") == true }

    /// The act that imposed a ban with an end. An appeal that is silent about the ban leaves it in force.
    var ban: ConvictionCase.Card? {
        let act = acts.last { $0.has("deprivation.kind") || $0.flag("deprivation.lifted") == true }
        return act?.has("deprivation.kind") == true && act?.flag("deprivation.for_life") != true ? act : nil
    }

    /// Returns each possible answer to whether the person was a minor at the offence. Courts count an age from the day
    /// after the birthday and cards from the birthday, so that day has both answers.
    func minorities(_ terms: ConvictionTerms) -> [Bool] {
        guard let birth else { return [false, true] }
        let months = terms.adultAge * 12
        let canBeAdult = birth.first.adding(months: months) <= committed.last
        return (canBeAdult ? [false] : []) + (committed.first <= birth.last.adding(months: months) ? [true] : [])
    }

    /// Doubts about the days of the acts. They matter even if a card has ended the conviction.
    var dateGaps: [StandingGap] {
        var gaps = acts.flatMap { $0.doubts(about: Self.datePaths) }
        for act in acts {
            guard let passed = act.day("court.act_date"), let inForce = act.day("court.in_force") else { continue }
            if inForce < passed { gaps.append(act.gap(.impossibleDates, "court.in_force")) }
        }
        if committed.last < committed.first { gaps.append(card.gap(.impossibleDates, "event_date")) }
        if let birth, birth.first > min(birth.last, committed.last) {
            gaps.append(card.gap(.impossibleDates, "person.birth_date"))
        }
        return gaps
    }

    /// Doubts about the facts from which a term is computed.
    var factGaps: [StandingGap] {
        var gaps = card.doubts(about: Self.sentencePaths + Self.otherPaths)
        gaps += ban?.doubts(about: ["deprivation.kind", "deprivation.months", "deprivation.for_life"]) ?? []
        if hasNoPenalty, card.has("sentence_kind") { gaps.append(card.gap(.conflict, "no_penalty")) }
        for twin in acts.dropLast() where twin.day("court.act_date") == card.day("court.act_date") {
            func stated(_ act: ConvictionCase.Card, _ path: String) -> Set<Value> {
                Set(act.all(path)).subtracting([.flag(false)])
            }
            if let path = Self.sentencePaths.first(where: { stated(twin, $0) != stated(card, $0) }) {
                gaps += [twin.gap(.conflict, path), card.gap(.conflict, path)]
            }
        }
        return gaps
    }
}
