/// A filed report: the official statistics of a form for a period. Later changes are compared with them.
package struct FiledReport: Hashable, Sendable {
    package struct Figure: Hashable, Sendable {
        package var indicator: String
        /// The territory; empty for the national total.
        package var territory: String
        /// The value without its decimal point; nil for a ratio without a denominator.
        package var value: Int64?

        package init(indicator: String, territory: String, value: Int64?) {
            self.indicator = indicator
            self.territory = territory
            self.value = value
        }
    }

    package var form: String
    /// The period, such as `2026-03`.
    package var period: String
    /// The reason for a difference from the earlier revision; empty if there is none.
    package var note: String
    /// The Raft index up to which the records were counted.
    package var position: UInt64
    /// The statistics without breakdowns, in the report's order. A digest of each breakdown can follow.
    package var figures: [Figure]

    package init(form: String, period: String, note: String, position: UInt64, figures: [Figure]) {
        self.form = form
        self.period = period
        self.note = note
        self.position = position
        self.figures = figures
    }
}

/// The filed reports with their revisions, in the order of the decisions.
package struct FiledReports: Hashable, Sendable {
    package struct Revision: Hashable, Sendable {
        /// The number of the revision, counted from 1.
        package var number: Int
        package var report: FiledReport
        package var act: Decision.Act
    }

    private var held: [String: [Revision]] = [:]

    package init() {}

    /// Returns the revisions, oldest first; none if the form was never filed for the period.
    package func revisions(form: String, period: String) -> [Revision] { held[form + "/" + period] ?? [] }

    /// Returns the periods for which a form is filed, in the order of their texts.
    package func periods(of form: String) -> [String] {
        firstReports.filter { $0.form == form }.map(\.period).sorted()
    }

    /// The first filing of each form and period, in no fixed order.
    package var firstReports: [FiledReport] { held.values.compactMap(\.first?.report) }

    /// Returns true if the report breaks rule V906: filed statistics can change only with a note.
    package func lacksNote(_ report: FiledReport) -> Bool {
        guard let last = revisions(form: report.form, period: report.period).last else { return false }
        return report.note.isEmpty && last.report.figures != report.figures
    }

    package mutating func apply(_ decision: Decision) {
        guard case .reportPlaced(let report) = decision.matter else { return }
        let key = report.form + "/" + report.period
        held[key, default: []].append(
            Revision(number: (held[key]?.count ?? 0) + 1, report: report, act: decision.act))
    }
}
