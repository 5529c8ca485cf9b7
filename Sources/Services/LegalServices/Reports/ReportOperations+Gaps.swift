import CentreState
import Contract
import Law
import NodeBase
import Records
import Reports
import StoreBase

/// Missing and held cards of reports.
extension ReportOperations {
    /// Returns the countings of the follow-ups that concern the indicators, or the section that was asked for.
    static func followUps(of counting: FormCounting, section: String?) throws(NodeError) -> [FollowUpCounting] {
        let form = counting.form
        let columns = form.sections.first { $0.code == section }?.columnNames(in: form) ?? []
        let shown = Set(form.indicators.map(\.code) + columns)
        return try form.followUps.filter { !shown.isDisjoint(with: $0.figures) }.map { followUp throws(NodeError) in
            try FollowUpCounting(counting: followUp, in: counting.edition, days: counting.period.days)
        }
    }

    /// Returns the missing cards of each period.
    ///
    /// - Parameter answers: one answer for each plan of the follow-ups.
    static func missingCards(
        _ followUps: [[FollowUpCounting]], answers: ArraySlice<[CountRow]>, at position: CountPosition
    ) -> [CardGaps] {
        var rest = answers
        return followUps.map { own in
            var gaps = CardGaps()
            for one in own {
                gaps.add(one.gaps(rest.prefix(one.plans.count), today: position.day), of: one.followUp)
                rest = rest.dropFirst(one.plans.count)
            }
            return gaps
        }
    }

    /// Returns the gaps to show for each period. The public sees those with which the figures were published. Holds
    /// have no history, so only a filing knows those of an earlier position.
    ///
    /// - Parameter further: plans of the sections.
    func gaps(
        _ missing: [CardGaps], of countings: ArraySlice<FormCounting>, _ further: [CountPlan],
        _ question: ReportQuestion, _ recounting: ReportRecounting?
    ) throws(NodeError) -> [CardGaps] {
        let kinds = countings.suffix(1).flatMap {
            PlanInputs(of: $0.plans + further, on: $0.period.days, in: $0.edition).kinds
        }
        let held = recounting == nil ? try store.held(of: Set(kinds), in: law.catalogue) : []
        let published =
            question.isPublic ? law.current.placed.periods(of: question.form).compactMap { ReportPeriod($0) } : []
        return zip(countings, missing).map { counting, gaps in
            let period = counting.period
            if question.isPublic, let filed = filing(question.form, period) { return CardGaps(of: filed) }
            var gaps = gaps
            if let filed = recounting?.filing { gaps.add(published: CardGaps(of: filed)) }
            if !held.isEmpty {
                let inputs = PlanInputs(of: counting.plans + further, on: period.days, in: counting.edition)
                gaps.add(held: held.filter { $0.affects(inputs) })
            }
            for part in published where period.days.contains(part.firstDay) && period.days.contains(part.lastDay) {
                if let filed = filing(question.form, part) { gaps.add(published: CardGaps(of: filed)) }
            }
            return gaps
        }
    }
}

extension FollowUpCounting {
    init(counting followUp: ExpectedCards, in edition: Edition, days: ClosedRange<Day>, byDay: Bool = false)
        throws(NodeError)
    {
        do {
            try self.init(followUp, edition: edition, days: days, byDay: byDay)
        } catch {
            throw NodeError(.damaged, "The catalogue's missing cards of \(followUp.kind) cannot be counted: \(error).")
        }
    }
}

extension CountPosition {
    var day: Day { Day(milliseconds: milliseconds ?? 0) }
}

extension CentreStore {
    func held(of kinds: Set<String>, in catalogue: Catalogue) throws(NodeError) -> [HeldCount] {
        try NodeError.translated(holds.counts(kinds: kinds, days: nil)).map { row in
            let kind = catalogue.find(on: row.day) { $0.kind(row.kind) }
            let fields = kind.map { kind in kind.withComputed(row.paths.compactMap { kind.field(path: $0)?.number }) }
            return HeldCount(
                kind: row.kind, territory: row.territory, sender: row.sender, day: row.day,
                fields: row.isWhole || row.holdsReference ? nil : fields, cards: Int64(row.cards))
        }
    }
}
