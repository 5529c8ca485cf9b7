package import Law

/// The due day of a form for a period, and whether the report is late.
package struct DueRow: Hashable, Sendable {
    package var form: String
    package var code: String
    package var labels: Labels
    package var period: ReportPeriod
    /// The last day for filing the report (UTC+5).
    package var due: Day
    /// True if the requested day is after the due day.
    package var isLate: Bool
    /// The reason why the form cannot be counted; nil if it can.
    package var lacks: Labels?
}

/// An electronic collection of one period.
package struct DueCollection: Hashable, Sendable {
    package var collection: ElectronicCollection
    package var period: ReportPeriod
    /// The last day for handing it over (UTC+5).
    package var due: Day
}

package enum ReportSchedule {
    /// Returns the collections with a due day in the range, by due day, then in the order of their edition. A period
    /// has the collections of the edition on its last day.
    package static func collections(of catalogue: Catalogue, due days: ClosedRange<Day>) -> [DueCollection] {
        var rows: [DueCollection] = []
        // A collection is due in the year of its period or in the next one.
        for year in (days.lowerBound.civil.year - 1)...days.upperBound.civil.year {
            for edition in catalogue.editions {
                for collection in edition.collections.list {
                    for name in collection.periods {
                        guard let period = ReportPeriod(name == "year" ? "\(year)" : "\(year)-\(name)"),
                            catalogue.edition(on: period.lastDay) === edition
                        else { continue }
                        let nominal = period.lastDay.adding(days: collection.dueDay)
                        // The holidays after the period can be those of a later edition.
                        let due = catalogue.edition(on: nominal).calendar.rolledOver(nominal)
                        guard days.contains(due) else { continue }
                        rows.append(DueCollection(collection: collection, period: period, due: due))
                    }
                }
            }
        }
        return rows.enumerated().sorted { ($0.element.due, $0.offset) < ($1.element.due, $1.offset) }.map(\.element)
    }

    /// Returns the due day of a form: a day of the month after the period. If that is a day off and the form rolls
    /// over, the next working day (Order 25, paragraphs 13 and 14).
    ///
    /// - Parameter changeover: see `former(_:on:changeover:)`.
    package static func dueDay(
        of form: Form, period: ReportPeriod, calendar: Calendar, changeover: Day? = nil
    ) -> Day? {
        guard let day = form.dueDay else { return nil }
        let nominal = period.lastDay.adding(
            days: former(form, on: period.lastDay, changeover: changeover)?.dueDay ?? day)
        return form.rollOver ? calendar.rolledOver(nominal) : nominal
    }

    /// Returns the former schedule if it governs a day.
    ///
    /// - Parameter changeover: the last day on which the nation is known to have followed the former schedules. It
    ///   extends them for a nation that got the present ones late.
    private static func former(_ form: Form, on day: Day, changeover: Day?) -> Form.FormerSchedule? {
        guard let former = form.formerSchedule else { return nil }
        let begun = ReportPeriod(holding: day, length: length(former.periodicity)).firstDay
        return begun <= max(former.lastDay, changeover ?? former.lastDay) ? former : nil
    }

    /// Returns the time between two filings of a form.
    ///
    /// - Parameter day: a day of the period; nil for the present schedule.
    package static func length(of form: Form, on day: Day? = nil, changeover: Day? = nil) -> ReportPeriod.Length {
        length(day.flatMap { former(form, on: $0, changeover: changeover) }?.periodicity ?? form.periodicity)
    }

    private static func length(_ periodicity: Form.Periodicity) -> ReportPeriod.Length {
        switch periodicity {
        case .monthly: .month
        case .quarterly: .quarter
        }
    }

    /// Returns the official period that ends with the month or quarter of a day.
    package static func period(of form: Form, holding day: Day, changeover: Day? = nil) -> ReportPeriod {
        let single = ReportPeriod(holding: day, length: length(of: form, on: day, changeover: changeover))
        return form.isCumulative ? single.cumulative : single
    }

    /// Returns the newest official period that ended before a day.
    package static func period(of form: Form, before day: Day) -> ReportPeriod {
        let running = ReportPeriod(holding: day, length: length(of: form, on: day))
        return period(of: form, holding: running.firstDay.adding(days: -1))
    }

    /// Returns the first official period that ends after a day.
    package static func period(of form: Form, after day: Day) -> ReportPeriod {
        period(of: form, holding: day.adding(days: 1))
    }

    /// Returns the official periods of all forms with a due day in the range, by due day, then in the order of the
    /// schedule. A period has the forms of the edition on its last day, by which it is counted.
    package static func rows(
        catalogue: Catalogue, due days: ClosedRange<Day>, asOf day: Day, changeover: Day? = nil
    ) -> [DueRow] {
        var rows: [(row: DueRow, place: Int)] = []
        // A due day is at most two months after the end of its period.
        var month = ReportPeriod(holding: days.lowerBound.adding(months: -6), length: .month)
        while month.firstDay <= days.upperBound {
            let end = month.lastDay
            for (place, form) in catalogue.edition(on: end).forms.enumerated() {
                let official = period(of: form, holding: end, changeover: changeover)
                // The holidays after the period can be those of a later edition.
                let calendar = catalogue.edition(on: end.adding(days: form.dueDay ?? 0)).calendar
                guard official.lastDay == end,
                    let due = row(form, period: official, asOf: day, calendar: calendar, changeover: changeover),
                    days.contains(due.due)
                else { continue }
                rows.append((due, place))
            }
            month = month.next
        }
        return rows.sorted { ($0.row.due, $0.place) < ($1.row.due, $1.place) }.map(\.row)
    }

    /// Returns the row of a form for a period; nil if the form is not in the schedule.
    package static func row(
        _ form: Form, period: ReportPeriod, asOf day: Day, calendar: Calendar, changeover: Day? = nil
    ) -> DueRow? {
        guard let due = dueDay(of: form, period: period, calendar: calendar, changeover: changeover) else { return nil }
        return DueRow(
            form: form.key, code: form.code, labels: form.labels, period: period, due: due, isLate: day > due,
            lacks: form.indicators.isEmpty ? form.lacks : nil)
    }
}
