package import Contract
package import Law

/// Search term for persons and organisations.
package enum PersonQuery: Hashable, Sendable {
    case iin(String)
    case bin(String)
    /// Matches present and previous names, in any known spelling. Missing parts are empty.
    case name(surname: String, name: String, birth: Day?, patronymic: String = "", document: String = "")
}

package struct AccountFilter: Hashable, Sendable {
    package var type: String?
    package var state: String?
    package var limit: Int

    package init(type: String? = nil, state: String? = nil, limit: Int) {
        self.type = type
        self.state = state
        self.limit = limit
    }
}

/// Report with figures, checks and placings.
package struct ReportAnswer: Hashable, Sendable {
    /// Part of a figure: name of the cut (`severity`), code and label.
    package struct Cut: Hashable, Sendable {
        package var name: String
        package var code: String
        package var label: String

        package init(name: String, code: String, label: String) {
            self.name = name
            self.code = code
            self.label = label
        }
    }

    package struct Figure: Hashable, Sendable {
        package var indicator: String
        package var label: String
        package var unit: String
        /// Period of the figure in a report with several periods; otherwise nil.
        package var period: String?
        /// Code of a territory, or `KZ` for the whole country.
        package var territory: String
        /// Part of the figure, for example by severity or article; nil for the whole figure.
        package var cut: Cut?
        /// Value of the figure; nil if it has none, such as a share of zero cases, or a figure that nobody submitted.
        package var value: Value?
        /// Bodies that submitted the summed figures ready-made; nil if the figure was counted from records.
        package var handedInBy: [String]?

        package init(
            indicator: String, label: String, unit: String, period: String? = nil, territory: String, cut: Cut? = nil,
            value: Value?, handedInBy: [String]? = nil
        ) {
            self.period = period
            self.handedInBy = handedInBy
            self.indicator = indicator
            self.label = label
            self.unit = unit
            self.territory = territory
            self.cut = cut
            self.value = value
        }
    }

    package var form: String
    package var name: String
    package var period: String
    /// First day of the edition that defines the form.
    package var edition: Day
    /// Raft index at which the figures were read.
    package var position: UInt64
    /// Time of the leader at that index, in Unix milliseconds; nil before the first entry.
    package var moment: UInt64?
    /// Frontiers at `position`. The same position always gives the same frontiers.
    package var freshness: [Frontier]
    package var figures: [Figure]
    package var checks: [Check]
    /// Placings of this form and period, oldest first.
    package var placed: [Placing]
    /// Number of persons whom officials can still find to be others who are counted, too.
    package var openQuestions = 0
    /// Territories and bodies whose data are missing, wholly or in part.
    package var missing: [ReportRunAnswer.MissingSource] = []
    /// Periods that were not over at `moment`.
    package var unfinished: [String] = []
    /// Codes of the form's sections, and the section that was asked for.
    package var sections: [String] = []
    package var section: ReportSection?

    package init(
        form: String, name: String, period: String, edition: Day, position: UInt64, moment: UInt64?,
        freshness: [Frontier], figures: [Figure], checks: [Check], placed: [Placing]
    ) {
        self.form = form
        self.name = name
        self.period = period
        self.edition = edition
        self.position = position
        self.moment = moment
        self.freshness = freshness
        self.figures = figures
        self.checks = checks
        self.placed = placed
    }

    /// Form of an ended period as it was placed: first version or dated revision.
    package struct Placing: Hashable, Sendable {
        /// Figure that differs from the placing before; a value is nil if there was none.
        package struct Change: Hashable, Sendable {
            package var indicator: String
            package var territory: String
            package var before: Value?
            package var after: Value?
        }

        package var revision: Int
        package var act: String
        package var date: Day
        package var note: String
        package var changes: [Change]

        package init(revision: Int, act: String, date: Day, note: String, changes: [Change]) {
            self.revision = revision
            self.act = act
            self.date = date
            self.note = note
            self.changes = changes
        }
    }

    /// Last entry of a territory that a report includes.
    package struct Frontier: Hashable, Sendable {
        package var territory: String
        package var frontier: UInt64
        /// Time at which the centre accepted the last entry, in Unix milliseconds; nil if unknown.
        package var acceptedMilliseconds: UInt64?

        package init(territory: String, frontier: UInt64, acceptedMilliseconds: UInt64?) {
            self.territory = territory
            self.frontier = frontier
            self.acceptedMilliseconds = acceptedMilliseconds
        }
    }

    /// Result of a rule on reports that found something (V901–V906).
    package struct Check: Hashable, Sendable {
        package var code: String
        package var isError: Bool
        package var message: String
        package var indicator: String
        package var territory: String
        package var cut: String
        package var expected: Int64
        package var found: Int64

        package init(
            code: String, isError: Bool, message: String, indicator: String, territory: String, cut: String,
            expected: Int64, found: Int64
        ) {
            self.code = code
            self.isError = isError
            self.message = message
            self.indicator = indicator
            self.territory = territory
            self.cut = cut
            self.expected = expected
            self.found = found
        }
    }
}
