package import Law

/// A form prepared for one period: the plans for the fact tables, and the rules that make figures of their answers.
///
/// The same answers give the same report, whatever the order of their rows.
package struct FormCounting: Sendable {
    package let form: Form
    package let edition: Edition
    package let period: ReportPeriod
    /// The day of the count, or the last day of the period if that is earlier.
    package let today: Day
    /// The plans to answer, all at the same position of the Raft log. `report` takes the answers in the same order.
    package let plans: [CountPlan]
    /// The use of each plan's answer, in the order of `plans`.
    let uses: [PlanUse]
    package let heads: [IndicatorHead]

    /// - Parameter today: the day of the count; nil for the last day of the period.
    /// - Throws: `FormDefect`, also if the form is in the schedule but has no indicators yet.
    package init(form: Form, edition: Edition, period: ReportPeriod, today: Day? = nil) throws(FormDefect) {
        guard !form.indicators.isEmpty else {
            throw .notComputable(form: form.key, lacks: form.lacks ?? Labels(en: "", kk: "", ru: ""))
        }
        if let defect = form.defect { throw .unreadable(form: form.key, reason: defect.sentence) }
        var planner = FormPlanner(edition: edition, period: period, today: today)
        for indicator in form.indicators { try planner.add(indicator) }
        self.form = form
        self.edition = edition
        self.period = period
        self.today = planner.today
        plans = planner.plans
        uses = planner.uses
        heads = planner.heads
    }

    /// Counts the form with a function that answers one plan.
    package func report<Failure>(
        territories: [String], answer: (CountPlan) throws(Failure) -> [CountRow]
    ) throws(Failure) -> FinishedReport {
        var answers: [[CountRow]] = []
        for plan in plans { answers.append(try answer(plan)) }
        return report(territories: territories, answers: answers)
    }

    /// - Parameters:
    ///   - territories: territories to list even if nothing was counted there.
    ///   - answers: one answer for each plan.
    package func report(territories: [String], answers: [[CountRow]]) -> FinishedReport {
        precondition(answers.count == plans.count, "\(plans.count) plans have \(answers.count) answers")
        var tally = Tally(territories: territories, heads: heads)
        for (use, rows) in zip(uses, answers) { tally.take(rows, for: use) }
        return FinishedReport(
            form: form, edition: edition, period: period, heads: heads,
            figures: tally.figures(edition: edition))
    }
}

extension Form {
    /// The form without the cuts that its totals do not need. A series and the year before show only totals. Figures
    /// that bodies submit keep their cuts, which tell an unknown figure from zero.
    package var withTotalsOnly: Form {
        var form = self
        for indicator in indicators.indices {
            guard indicators[indicator].sources.allSatisfy({ $0.handedInBy == nil }) else { continue }
            for source in indicators[indicator].sources.indices { form.indicators[indicator].sources[source].cuts = [] }
        }
        return form
    }
}

/// The figure to which the answer of one plan is added.
struct PlanUse: Hashable, Sendable {
    enum Part: Hashable, Sendable {
        /// The figure itself, the whole of a share, or the number of values of a mean.
        case whole
        /// The counted part of a share, or the sum of a mean.
        case part
    }

    var indicator: Int
    /// The position of the cut in the indicator's `cuts`; nil for the figure without a cut.
    var cut: Int?
    /// The value of the cut, if the rows do not have it in their groups.
    var code: FactValue?
    var part: Part
    /// 1, or -1 if the rows are subtracted from the figure.
    var sign: Int64
    /// True if the rows are grouped by territory. Other rows count only for the nation.
    var byTerritory: Bool
    /// True if the nation's figure is the sum over the territories.
    var feedsNation: Bool

    init(indicator: Int, cut: Int? = nil, sign: Int64) {
        self.indicator = indicator
        self.cut = cut
        part = .whole
        self.sign = sign
        byTerritory = true
        feedsNation = true
    }
}

/// The common properties of all figures of one indicator.
package struct IndicatorHead: Hashable, Sendable {
    package enum Nature: Hashable, Sendable {
        /// The parts add up to the total.
        case additive
        /// A number of different subjects. A subject in two territories counts once in each and once in the nation.
        case distinct
        /// A difference between such numbers. Neither parts nor territories add up to the total.
        case movement
        /// A share in hundredths of a percent.
        case share
        /// A mean in hundredths of the unit.
        case mean
    }

    package struct Cut: Hashable, Sendable {
        package var name: String
        package var labels: Labels
        /// The code list of the values, if they are codes.
        package var codeList: String?
        /// True if the values are settlements of the gazetteer.
        package var isSettlement = false
        /// True if the values are card kinds.
        package var isKind = false
        /// True if the values are 1 for yes and 0 for no.
        var isFlag = false
        /// True if a record can count for several values. Then the parts do not add up to the total.
        package var overlaps = false
        /// True if some values describe a person.
        var isTrait = false

        /// Returns the name of a value, or its code if it has none. An empty code means that records lack the value.
        package func labels(of code: String, in edition: Edition) -> Labels {
            if code.isEmpty { return FinishedReport.notStated }
            if isFlag { return .word(for: code != "0") }
            return listedLabels(of: code, in: edition) ?? Labels(en: code, kk: code, ru: code)
        }

        func listedLabels(of code: String, in edition: Edition) -> Labels? {
            if isSettlement { return Int64(code).flatMap { edition.settlement($0) }?.labels }
            return isKind ? edition.kind(code)?.labels : codeList.flatMap(edition.codeList)?.code(code)?.labels
        }
    }

    package var code: String
    package var labels: Labels
    package var unit: String
    package var nature: Nature
    /// The number of decimal digits of the values.
    package var scale: UInt8
    package var cuts: [Cut]
    /// The name of the cut by bodies, if bodies submit the figure ready-made; nil if it is counted from records.
    package var handedInBy: String?
}
