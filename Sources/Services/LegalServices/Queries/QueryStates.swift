import Contract
import Law
import NodeBase
import Reports

/// Days for which the derived fields of offences hold in a query.
struct QueryStates {
    /// Days of each period of the query. States hold for the last day, and outcomes for all days.
    let periods: [ClosedRange<Day>]
    let today: Day

    /// Only accounting days choose the day. Another date selects offences that can have been entered after it.
    ///
    /// - Parameter end: `QueryFilter.lastAccountingDay`.
    init(periods: [ClosedRange<Day>?], of date: QueryField, end: Day?, today: Day) {
        let last = end ?? today
        let year = Day(year: last.civil.year, month: 1, day: 1)...last
        self.periods = periods.map { date.column == .accountingDay ? $0 ?? year : year }
        self.today = today
    }

    func day(of period: Int) -> Day { min(periods[period].upperBound, today) }

    /// Returns the plan with its own derived columns for the days of a period. Linked offences keep today's state.
    func applied(to plan: CountPlan, in period: Int) -> CountPlan {
        func derived(_ column: FactColumn) -> FactColumn { column.derived(for: periods[period], today: today) }
        var plan = plan
        plan.test = plan.test.mappingColumns(derived)
        plan.groups = plan.groups.map { if case .column(let column) = $0 { .column(derived(column)) } else { $0 } }
        return plan
    }
}

extension QueryWords {
    /// Notes on the day of the derived fields, and on the difference between cards and the official figure.
    var states: [String] {
        var notes: [String] = []
        if plan.derived.contains(where: \.column.followsDecisions) {
            let days = plan.states.periods.indices.map { plan.states.day(of: $0).words }
            let list = (days.count > 1 && days[0] == days[1] ? [days[0]] : days).joined(separator: "; ")
            notes.append(
                text(
                    "States of offences as of \(list).", "Құқық бұзушылықтардың \(list) күнгі жай-күйі.",
                    "Состояние правонарушений на \(list)."))
        }
        if let field = plan.derived.first(where: { $0.column.offence?.fact == .outcome }) {
            let spans = plan.states.periods.map { "\($0.lowerBound.words)–\($0.upperBound.words)" }
            notes.append("\(field.labels[language]): \(spans.joined(separator: "; ")).")
        }
        if plan.linksByState {
            let day = plan.states.today.words
            notes.append(
                text(
                    "States of linked offences as of \(day).",
                    "Байланысты құқық бұзушылықтардың \(day) күнгі жай-күйі.",
                    "Состояние связанных правонарушений на \(day)."))
        }
        return notes + (plan.countsRegistrations ? [registrations] : [])
    }

    private var registrations: String {
        let meaning = text(
            "These are registrations, before removals.", "Бұл есептен шығаруға дейінгі тіркеулер.",
            "Это регистрации, до снятия с учёта.")
        // The reader of a letter cannot run a query.
        guard plan.publicRule == nil else { return meaning }
        let condition = "\(OffenceFact.state.rawValue)!=\(OffenceRules.State.removed.code)"
        return meaning + " "
            + text(
                "For the official figure, run the report form, or add \(condition) to a query of the centre.",
                "Ресми көрсеткіш үшін есеп нысанын ашыңыз не орталыққа сұрауға \(condition) шартын қосыңыз.",
                "Для официального показателя откройте форму отчёта или добавьте \(condition) в запрос к центру.")
    }

    var registeredElsewhere: String {
        text(
            "The figure can also count offences that another territory registered. They are not listed.",
            "Көрсеткішке басқа аумақ тіркеген құқық бұзушылықтар да кіруі мүмкін. Олар тізімде жоқ.",
            "В показатель могут входить правонарушения, зарегистрированные другой территорией. Их нет в списке.")
    }
}
