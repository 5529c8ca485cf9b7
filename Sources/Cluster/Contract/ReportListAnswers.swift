/// Element of `GET /v1/reports`.
package struct ReportFormAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("ReportForm", Self.self)

    package var form: String
    package var name: String
    /// `month` or `quarter`.
    package var frequency: String
    /// Day of the month after the period on which the form is due; null if it has no fixed day.
    package var dueDay: UInt64?
    /// Reason why the form cannot run; null if it can.
    package var lacks: String?
    /// True if the official periods begin in January.
    @OptionalMember package var isCumulative = false
    /// Periods for which the form is placed, oldest first.
    @OptionalMember package var placed: [String]? = nil
    /// Code of the form in its act, such as `2-Ж`; absent if it has none. Requests accept it in place of `form`.
    @OptionalMember package var officialCode: String = ""
    @OptionalMember package var declaration: ReportDeclaration? = nil

    package init(form: String, name: String, frequency: String, dueDay: UInt64?, lacks: String?) {
        self.form = form
        self.name = name
        self.frequency = frequency
        self.dueDay = dueDay
        self.lacks = lacks
    }
}

/// Element of `GET /v1/reports/due`.
package struct ReportDueAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("ReportDue", Self.self)

    package var form: String
    package var period: String
    package var due: String
    /// True if the form is not placed yet, and `due` is over.
    package var isLate: Bool
    /// Reason why the form cannot run; null if it can.
    package var lacks: String?
    /// Day of the act that first placed the form for the period. Absent if it is not placed.
    @OptionalMember package var placed: String?
    /// True if the present cards give other figures than the published ones.
    @OptionalMember package var isChanged = false

    /// True if the form was placed after its due day.
    package var isPlacedLate: Bool { placed.map { $0 > due } ?? false }

    package init(form: String, period: String, due: String, isLate: Bool, lacks: String?) {
        self.form = form
        self.period = period
        self.due = due
        self.isLate = isLate
        self.lacks = lacks
    }
}
