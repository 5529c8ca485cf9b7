import Law
import Reports

/// Section of a public page for those who use its figures.
extension FormView {
    /// Day by which the next period is due; nil if the form is not in the official schedule, or that period is out.
    var nextDue: Day? {
        if let publishedThrough, publishedThrough >= following.lastDay { return nil }
        return ReportSchedule.dueDay(of: figures.form, period: following, calendar: figures.edition.calendar)
    }

    private var following: ReportPeriod { ReportSchedule.period(of: figures.form, after: figures.period.lastDay) }

    var publication: HTML {
        let title = visit(Labels(en: "Using the data", kk: "Пайдаланушыларға", ru: "Для работы с цифрами"))
        let contact = visit(Labels(en: "Contact", kk: "Сұрақтар", ru: "Вопросы"))
        let licence = visit(Labels(en: "Licence", kk: "Лицензия", ru: "Лицензия"))
        let link: HTML = "<a href=\"\(terms.licence)\">\(terms.licence)</a>"
        return """
            <section class="panel after-table"><h2>\(title)</h2>\("<p>\(nextPeriod)</p>", if: nextDue != nil)\
            \("<p>\(contact): \(terms.contact)</p>", if: !terms.contact.isEmpty)\
            \("<p>\(licence): \(link)</p>", if: !terms.licence.isEmpty)</section>
            """
    }

    private var nextPeriod: String {
        let next = visit.period(following)
        let day = nextDue.map(visit.day) ?? ""
        return visit(
            Labels(
                en: "Next release: \(next), due on \(day).", kk: "Келесі сандар: \(next), мерзімі: \(day).",
                ru: "Следующие цифры: \(next), срок: \(day)."))
    }
}
