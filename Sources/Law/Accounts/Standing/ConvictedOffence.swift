import Law
import Records

/// An offence of a verdict, with each severity that it can have.
struct ConvictedOffence {
    /// Nil for the gravest offence of a verdict that does not tell which one that is.
    var article: Value?
    var code = ""
    var marks: Set<String> = []
    var hasUnknownMarks = false
    /// Positions in `ConvictionTerms.severities`.
    var ranks: Set<Int>
    /// Each possible answer to whether the offence was against life or health.
    var isAgainstLife = [false, true]
    /// Positions that a doubtful sanction or a milder later law gives. The severity of the card does not exclude them.
    private var otherRanks: Set<Int> = []

    private init(ranks: Set<Int>) { self.ranks = ranks }

    /// Returns the offences of a conviction. A reclassification replaces those of the verdict.
    static func all(of conviction: Conviction, on day: Day, terms: ConvictionTerms) -> [ConvictedOffence] {
        let any = ConvictedOffence(ranks: Set(terms.severities.indices))
        guard let verdict = conviction.verdict else { return [any] }
        let changed = conviction.notices.last { $0.amends && $0.card.has("articles") }?.card
        var offences = cited(by: changed ?? verdict.card, in: verdict, on: day, terms: terms)
        if offences.isEmpty { offences = [any] }
        settleLife(of: &offences, stated: verdict.card.flag("against_life"), terms: terms)
        if changed == nil { settleGravest(of: &offences, by: verdict, terms: terms) }
        for place in offences.indices { offences[place].ranks.formUnion(offences[place].otherRanks) }
        return offences
    }

    private static func cited(
        by card: ConvictionCase.Card, in verdict: Verdict, on day: Day, terms: ConvictionTerms
    ) -> [ConvictedOffence] {
        let order = terms.severities
        let stated = Set(verdict.card.all("marks").compactMap { if case .text(let mark) = $0 { mark } else { nil } })
        let members = card.field("articles")?.members ?? []
        return (card.edition.kind(card.kind)?.citations(in: card.values, of: card.edition) ?? []).map {
            element, cited in
            func text(_ path: String) -> String? {
                guard case .group(let values) = element, let number = members.first(where: { $0.path == path })?.number,
                    case .text(let text)? = values.first(where: { $0.field == number })?.value
                else { return nil }
                return text
            }
            let listed = cited.possibleRanks(of: "severity", in: order)
            var offence = ConvictedOffence(ranks: listed ?? Set(order.indices))
            (offence.article, offence.code) = (element, text("code") ?? "")
            let (groups, certain) = (cited.readings(of: "groups"), cited.readings(of: "marks"))
            offence.marks = groups.isEmpty ? stated : stated.intersection(groups.joined())
            offence.hasUnknownMarks = groups.isEmpty && stated.isEmpty
            offence.marks.formUnion(certain.joined().filter { mark in certain.allSatisfy { $0.contains(mark) } })
            offence.otherRanks =
                cited.possibleRanks(of: "severity", in: order, judged: day)?.subtracting(listed ?? []) ?? []
            if let own = text("severity").flatMap(order.firstIndex) {
                offence.ranks = offence.ranks.contains(own) ? [own] : offence.ranks.union([own])
            } else {
                offence.otherRanks.formUnion(cited.readings(of: "severity_else").joined().compactMap(order.firstIndex))
            }
            return offence
        }
    }

    /// A card that contradicts the lists of the catalogue settles nothing.
    private static func settleLife(of offences: inout [ConvictedOffence], stated: Bool?, terms: ConvictionTerms) {
        let candidates = offences.count { !terms.notAgainstLife.contains($0.code) }
        for place in offences.indices {
            let code = offences[place].code
            if terms.againstLife.contains(code) {
                if stated != false { offences[place].isAgainstLife = [true] }
            } else if terms.notAgainstLife.contains(code) {
                if stated != true || candidates > 0 { offences[place].isAgainstLife = [false] }
            } else if let stated, !stated || candidates == 1 {
                offences[place].isAgainstLife = [stated]
            }
        }
    }

    /// Applies what the verdict says about its gravest offence: the severity of the card, and that prison is no penalty
    /// for a misdemeanour. A contradiction adds a reading.
    private static func settleGravest(
        of offences: inout [ConvictedOffence], by verdict: Verdict, terms: ConvictionTerms
    ) {
        let least = offences.compactMap { $0.ranks.min() }.max() ?? 0
        var gravest = Set(offences.flatMap(\.ranks).filter { $0 >= least })
        if let stated = verdict.card.text("severity").flatMap(terms.severities.firstIndex) {
            gravest = gravest.contains(stated) ? [stated] : gravest.union([stated])
        }
        let crimes = terms.severities.indices.filter { !terms.misdemeanours.contains(terms.severities[$0]) }
        if verdict.isPrison {
            gravest = gravest.isDisjoint(with: crimes) ? gravest.union(crimes) : gravest.intersection(crimes)
        }
        guard let mildest = gravest.min(), let most = gravest.max() else { return }
        let bearers = offences.indices.filter { !offences[$0].ranks.isDisjoint(with: gravest) }
        let unclaimed = gravest.subtracting(offences.flatMap(\.ranks))
        for place in bearers {
            let allowed = offences[place].ranks.filter { $0 <= most }.union(unclaimed)
            offences[place].ranks = bearers.count == 1 ? gravest : allowed
        }
        guard bearers.count > 1, !offences.contains(where: { $0.ranks.allSatisfy { $0 >= mildest } }) else { return }
        var unnamed = ConvictedOffence(ranks: [mildest])
        unnamed.isAgainstLife = [false]
        offences.append(unnamed)
    }

    /// Returns the shortest and the longest term after prison, and the unknown facts on which the difference depends.
    /// Returns nil for a misdemeanour.
    func months(under verdict: Verdict?, terms: ConvictionTerms) -> (least: Int, most: Int, gaps: [StandingGap])? {
        let severities = ranks.sorted().map { terms.severities[$0] }.filter { !terms.misdemeanours.contains($0) }
        let committed = verdict?.committed ?? DaySpan(.longAgo, .never)
        let days = [committed.first] + terms.turningDays.filter { committed.first < $0 && $0 <= committed.last }
        var readings: [(facts: [Int], months: Int)] = []
        for (rank, severity) in severities.enumerated() {
            for isMinor in verdict?.minorities(terms) ?? [false, true] {
                for isAgainstLife in isAgainstLife {
                    for day in days {
                        let months = terms.months(
                            severity: severity, isMinor: isMinor, isAgainstLife: isAgainstLife, committed: day)
                        guard let months else { preconditionFailure("the loader requires a term for \(severity)") }
                        readings.append(([rank, isMinor ? 1 : 0, isAgainstLife ? 1 : 0, Int(day.number)], months))
                    }
                }
            }
        }
        guard let least = readings.map(\.months).min(), let most = readings.map(\.months).max() else { return nil }
        let unknowns: [(StandingGap.Reason, String)] = [
            (.severity, "severity"), (.age, verdict?.birth == nil ? "person.birth_date" : "event_date"),
            (.againstLife, "against_life"), (.offenceDay, "event_date"),
        ]
        let deciding = unknowns.indices.filter { fact in
            let alike = Dictionary(grouping: readings) { $0.facts.enumerated().map { $0 == fact ? 0 : $1 } }
            return alike.values.contains { Set($0.map(\.months)).count > 1 }
        }
        return (least, most, deciding.compactMap { verdict?.card.gap(unknowns[$0].0, unknowns[$0].1) })
    }

    func canBeMisdemeanour(_ terms: ConvictionTerms) -> Bool {
        ranks.contains { terms.misdemeanours.contains(terms.severities[$0]) }
    }
}
