package import Law

/// A query on the fact table of one card kind: the rows to count, their groups, and the measure.
///
/// A row of the table is a merged record that is not cancelled. It has a column for each of `CardKind.factColumns`. It
/// also has its accounting day, its territory, its name `SENDER/DOCUMENT`, a mark if it was late (rule V006), and the
/// number of the subject in each slot.
package struct CountPlan: Hashable, Sendable {
    package enum Measure: Hashable, Sendable {
        case rows
        /// The sum of an integer or decimal column. Decimal numbers are summed without their point, and empty columns
        /// count as zero.
        case sum(FactColumn)
        /// The number of different subjects in this slot. Rows without a subject there do not count.
        case distinctSubjects(slot: UInt16)
        /// The number of different subjects in a slot of the cards of a kind that the column names.
        case distinctNamed(by: FactColumn, kind: String, slot: UInt16)
        /// The number of different values in the column. Empty values do not count.
        case distinctValues(FactColumn)
        /// The sum of the rows' missing cards, by `Quota.shortfall`.
        case shortfall([Quota])
    }

    /// A number that a row states, and the rows of another kind that it counts. They are matched by their first key.
    package struct Quota: Hashable, Sendable {
        package var stated: FactColumn
        package var cards: FactJoin

        /// Returns the number of cards that a row lacks for its first quota. Surplus cards of the others reduce it.
        ///
        /// - Parameter open: for each quota, the stated number minus that of the cards.
        package static func shortfall(of open: [Int64]) -> Int64 {
            max(0, open.dropFirst().reduce(open.first ?? 0) { $0 &+ min(0, $1) })
        }
    }

    package enum Group: Hashable, Sendable {
        case territory
        /// The sender of the document that opened the record, or the sender that owes a duty.
        case sender
        /// The card kind of a duty. Every other plan counts one kind.
        case kind
        /// The value of a column. A set is one value, written as `,A,B,`.
        case column(FactColumn)
        /// The elements of a set column. A row counts once for each element.
        case elements(of: FactColumn)
        /// The first value of the range that contains a day or an age.
        case buckets(of: FactColumn, FactBucket)
        /// Some elements of `CardKind.articleParts`. A row counts once for each value that they give.
        case pairs(of: FactColumn, ArticlePairs)
    }

    /// Greatest sum of a figure, in units or hundredths. The limit leaves room for later totals over territories and
    /// card kinds.
    package static let sumLimit: UInt128 = 100_000_000_000_000_000
    /// The value of `kind` in a plan that counts the duties of senders (`DutyRow`).
    package static let duties = "*"
    /// The test for duties that are met: a document or a zero report arrived.
    package static let handedIn = FactTest.not(.isLate)

    package var kind: String
    package var test: FactTest
    /// The accounting days that count; nil if another day decides.
    package var accounted: ClosedRange<Day>?
    /// Conditions on rows of other kinds. A row counts only if all hold.
    package var joins: [FactJoin]
    package var measure: Measure
    package var groups: [Group]
    /// The count stops once it has more rows than this. Their values are then incomplete.
    package var rowsMost = Int(Int32.max)
    /// The column that `Group.territory` groups by, and that a choice of a territory tests.
    package var territory = FactColumn.territory

    /// The groups, with the column in place of a territory that is not the card's own.
    package var resolvedGroups: [Group] {
        territory == .territory ? groups : groups.map { $0 == .territory ? .column(territory) : $0 }
    }

    package init(
        kind: String, test: FactTest, accounted: ClosedRange<Day>?, joins: [FactJoin], measure: Measure, groups: [Group]
    ) {
        self.kind = kind
        self.test = test
        self.accounted = accounted
        self.joins = joins
        self.measure = measure
        self.groups = groups
    }
}

/// A condition on the rows of another kind.
package struct FactJoin: Hashable, Sendable {
    package enum Key: Hashable, Sendable {
        /// Both columns have the same value. `own` is a column of the counted kind, `other` of the joined kind.
        case columns(own: FactColumn, other: FactColumn)
        /// The other row's reference column equals the counted row's name `SENDER/DOCUMENT`.
        case reference(other: FactColumn)
        /// Both slots have the same subject.
        case subject(own: UInt16, other: UInt16)
    }

    /// Day columns of both rows. The other row's day must be later.
    package struct Later: Hashable, Sendable {
        /// Nil if only the condition around this one compares the day.
        package var own: FactColumn?
        /// Nil for the latest day that the first of `joins` has found.
        package var other: FactColumn?
        /// Days added to the own day before the comparison.
        package var shift: Int64 = 0

        package var ownDay: FactTerm? { own.map { shift == 0 ? .column($0) : .offset(.column($0), by: shift) } }
    }

    /// Rows of a third kind that lead from the counted row's first key to that of the other row.
    package struct Bridge: Hashable, Sendable {
        package var kind: String
        package var test: FactTest
        package var from: FactColumn
        package var to: FactColumn

        package init(kind: String, test: FactTest, from: FactColumn, to: FactColumn) {
            (self.kind, self.test, self.from, self.to) = (kind, test, from, to)
        }
    }

    package var bridge: Bridge?
    /// Test of the counted row. A row that fails it has no matching row.
    package var ownTest = FactTest.always
    package var kind: String
    package var test: FactTest
    package var accounted: ClosedRange<Day>?
    /// Values that both rows must share: one or two.
    package var keys: [Key]
    /// Two days to compare, if the other row must be later than the counted row.
    package var later: Later?
    /// True if such a row must exist; false if none may exist.
    package var exists: Bool
    /// Conditions on further rows, beside the other row.
    package var joins: [FactJoin]
    /// Other conditions on the counted row. It is enough if one of them holds.
    package var alternatives: [FactJoin]

    /// This condition and its alternatives.
    package var all: [FactJoin] { [self] + alternatives.flatMap(\.all) }

    package init(
        kind: String, test: FactTest, accounted: ClosedRange<Day>?, keys: [Key], later: Later? = nil, exists: Bool,
        joins: [FactJoin] = [], alternatives: [FactJoin] = []
    ) {
        self.kind = kind
        self.test = test
        self.accounted = accounted
        self.keys = keys
        self.later = later
        self.exists = exists
        self.joins = joins
        self.alternatives = alternatives
    }
}

/// A duty: a card kind that a sender owed for a month or a quarter.
package struct DutyRow: Hashable, Sendable {
    /// The territory in whose figures the duty counts; empty if no act names one.
    package var territory: String
    package var sender: String
    package var kind: String
    package var period: ReportPeriod
    /// True if a document or a zero report arrived.
    package var isMet: Bool

    package init(territory: String, sender: String, kind: String, period: ReportPeriod, isMet: Bool) {
        self.territory = territory
        self.sender = sender
        self.kind = kind
        self.period = period
        self.isMet = isMet
    }

    /// Returns the answer to a plan of duties. The test of such a plan is `.always` or `handedIn`.
    package static func answer(_ plan: CountPlan, from rows: [DutyRow]) -> [CountRow] {
        var counts: [[FactValue]: Int64] = [:]
        for row in rows where plan.accounted?.contains(row.period.lastDay) ?? true {
            guard row.isMet || plan.test != CountPlan.handedIn else { continue }
            let key = plan.groups.map { group -> FactValue in
                switch group {
                case .territory: row.territory.isEmpty ? .absent : .text(row.territory)
                case .sender: .text(row.sender)
                case .kind: .text(row.kind)
                case .column, .elements, .buckets, .pairs: .absent
                }
            }
            counts[key, default: 0] += 1
        }
        return counts.map { CountRow(groups: $0, value: $1) }
    }
}

/// A row of the answer to a plan. Rows can be in any order.
package struct CountRow: Hashable, Sendable {
    /// A value for each of the plan's groups; `.absent` if the column is empty.
    package var groups: [FactValue]
    package var value: Int64

    package init(groups: [FactValue], value: Int64) {
        self.groups = groups
        self.value = value
    }
}

/// A sender that owed cards for a period and has submitted neither all of them nor zero reports.
package struct SilentSender: Hashable, Sendable {
    /// The territory in whose figures the duty counts; empty if no act names one.
    package var territory: String
    package var code: String

    /// Returns the plans whose answers `list` reads: all duties of a period, and those that are met.
    package static func plans(for period: ReportPeriod) -> [CountPlan] {
        [FactTest.always, CountPlan.handedIn].map { test in
            CountPlan(
                kind: CountPlan.duties, test: test, accounted: period.days, joins: [], measure: .rows,
                groups: [.territory, .sender, .kind])
        }
    }

    /// Returns the senders that owe cards of these kinds, by territory and code.
    package static func list(_ answers: [[CountRow]], owing kinds: Set<String>) -> [SilentSender] {
        guard answers.count == 2 else { return [] }
        let met = Set(answers[1])
        let silent = answers[0].compactMap { row -> SilentSender? in
            guard !met.contains(row), case .text(let sender) = row.groups[1], case .text(let kind) = row.groups[2],
                kinds.contains(kind)
            else { return nil }
            let territory = if case .text(let code) = row.groups[0] { code } else { "" }
            return SilentSender(territory: territory, code: sender)
        }
        return Set(silent).sorted { ($0.territory, $0.code) < ($1.territory, $1.code) }
    }
}
