import Contract
import Law
import Reports

/// Form as it was counted at an earlier position, beside today's figures and the cards that make the difference.
struct RecountView {
    let visit: Visit
    let period: ReportPeriod
    let report: ReportRunAnswer
    let recount: ReportRecount

    /// Asks the node for the form at the position that the address names.
    init(
        form: String, period: ReportPeriod, territory: String?, at position: String, for visit: Visit
    ) async throws(ProblemAnswer) {
        var query = ["period": period.text, "language": visit.language.rawValue, "at": position]
        query["territory"] = territory
        query["indicator"] = visit.query["figure"].flatMap { $0.isEmpty ? nil : $0 }
        let report: ReportRunAnswer = try await visit.node.ask(.runReport, names: ["form": form], query: query)
        guard let recount = report.recount else {
            throw .invalid("The centre cannot count at an earlier position.", field: "at")
        }
        self.visit = visit
        self.period = period
        self.report = report.withoutZerosOfMissingData
        self.recount = recount
    }

    /// Returns a link to the recount of each filing; nothing if the form is not filed.
    static func links(to report: ReportRunAnswer, _ visit: Visit) -> HTML {
        let links: [HTML] = report.placed.compactMap { placing in
            guard let position = placing.position else { return nil }
            let words = Labels(
                en: "Compare with order No. \(placing.act)", kk: "№ \(placing.act) актімен салыстыру",
                ru: "Сравнить с актом № \(placing.act)")
            let address = address(of: report, ["at": String(position)], visit)
            return "<p class=\"act\"><a href=\"\(address)\">\(visit(words))</a></p>"
        }
        return "\(links)"
    }

    private static func address(
        of report: ReportRunAnswer, ending: String = "", _ query: [String: String], _ visit: Visit
    ) -> String {
        var query = query
        query["territory"] = query["territory"] ?? visit.query["territory"]
        return visit.link(
            ClerkWords.path("forms/\(PercentCoding.encode(report.form))/\(report.period)\(ending)", query))
    }

    var reply: PageReply {
        let form = visit.catalogue.edition(on: period.lastDay).form(report.form)
        let over = [form?.code(in: visit.language) ?? report.form, visit.period(period)]
            .filter { !$0.isEmpty }.joined(separator: " · ")
        let moment = visit.moment(report.moment)
        let title = visit(
            Labels(en: "Figures as of \(moment)", kk: "\(moment) жағдайы бойынша сандар", ru: "Цифры на \(moment)"))
        let head: HTML = "<div class=\"head\"><p class=\"over\">\(over)</p><h1>\(title)</h1></div>"
        return .page(
            title: over + ": " + title,
            "<div class=\"wide\">\(head)<div class=\"known\">\(notes)\(ways)</div>\(figures)\(cards)</div>")
    }

    /// Returns the figures of that time as a file; nil for a file that has none.
    func bytes(of file: FigureFile) -> [UInt8]? {
        switch file {
        case .excel: Array(report.csv(.excel).utf8)
        case .csv: Array(report.csv().utf8)
        case .json: report.json.bytes(pretty: true)
        default: nil
        }
    }

    // MARK: Notes

    private var notes: [HTML] {
        var notes: [HTML] = []
        if let act = report.placed.first(where: { $0.revision == recount.revision })?.act {
            let differs = report.checks.contains { $0.code == "V906" }
            let same = Labels(
                en: "The recalculated figures equal those of order No. \(act).",
                kk: "Қайта есептелген сандар № \(act) актідегі сандарға тең.",
                ru: "Пересчитанные цифры совпадают с актом № \(act).")
            let other = Labels(
                en: """
                    The recalculated figures differ from those of order No. \(act). The figures in the order are \
                    official.
                    """,
                kk: "Қайта есептелген сандар № \(act) актідегі сандардан өзгеше. Ресми сандар – актідегі сандар.",
                ru: "Пересчитанные цифры отличаются от акта № \(act). Официальными остаются цифры акта.")
            let kind: HTML = " class=\"\(report.hasNewRules ? "warn" : "bad")\""
            notes.append("<p\(kind, if: differs)>\(visit(differs ? other : same)) \(filedTotals)</p>")
        }
        if let words = report.periodNote { notes.append("<p>\(words)</p>") }
        if recount.destructions > 0 { notes.append("<p class=\"warn\">\(visit(Self.destroyed))</p>") }
        if !report.missing.isEmpty || !report.unfinished.isEmpty {
            notes.append("<p class=\"warn\">\(visit(Self.incomplete))</p>")
        }
        for mark in report.gapMarks { notes.append("<p class=\"warn\">\(visit(mark)).</p>") }
        return notes
    }

    /// Values of the order for the totals that the recount does not reproduce.
    private var filedTotals: String {
        let whole = report.figures.first?.territory
        return report.figures.filter { $0.territory == whole }.compactMap { figure -> String? in
            let check = report.checks.first {
                $0.isChange && $0.indicator == figure.indicator && $0.territory == whole && $0.cut.isEmpty
            }
            guard let check, let scale = Amount(figure.value)?.scale else { return nil }
            return figure.indicator + ": " + visit.amount(Amount(check.expected, scale: scale))
        }.joined(separator: "; ")
    }

    private var ways: HTML {
        let today = Self.address(of: report, [:], visit)
        let file = Self.address(of: report, ending: ".excel.csv", ["at": String(report.position)], visit)
        return """
            <p class="act"><a href="\(today)">\(visit(Self.todaysForm))</a></p>\
            <p class="act"><a href="\(file)" download>\(visit(FigureFile.excel.name))</a></p>
            """
    }

    // MARK: Tables

    /// Table with each figure of the whole, and below it the territories in which the figure has changed.
    private var figures: HTML {
        let whole = report.figures.first?.territory
        let rows: [HTML] = report.figures.filter { $0.territory == whole }.flatMap { figure -> [HTML] in
            let changes = recount.changes.filter { $0.indicator == figure.indicator }
            let today = changes.first { $0.territory == whole }?.after ?? figure.value
            let own = row("<b>\(figure.indicator)</b> \(figure.label.capitalizedFirst)", figure.value, today)
            return [own]
                + changes.filter { $0.territory != whole }.map { change in
                    row(
                        "\(figure.indicator), \(FormTexts.territory(change.territory, visit))", change.before,
                        change.after)
                }
        }
        let heads = [FormTexts.figure, Self.then, Self.today, Self.difference].map { visit($0) }
        let table = FigureTable(
            caption: FormTexts.territory(whole ?? "", visit), heads: FigureTable.heads(heads), rows: rows)
        return "<div class=\"panel\">\(table.html)</div>"
    }

    private func row(_ name: HTML, _ then: JSONValue, _ today: JSONValue) -> HTML {
        let (then, today) = (Amount(then), Amount(today))
        let difference = Amount((today?.unscaled ?? 0) - (then?.unscaled ?? 0), scale: (today ?? then)?.scale ?? 0)
        return """
            <tr><th scope="row" class="long">\(name)</th><td>\(visit.amount(then))</td><td>\(visit.amount(today))</td>\
            <td>\(difference.unscaled == 0 ? "" : visit.change(difference))</td></tr>
            """
    }

    private var cards: HTML {
        guard recount.totalCards > 0 else {
            return "<div class=\"panel after\"><p>\(visit(Self.noCards))</p></div>"
        }
        let words = ClerkWords(visit)
        let rows: [HTML] = recount.cards.map { card in
            let cause = ReportRecount.Cause(rawValue: card.cause).map { visit(Self.words(for: $0)) } ?? card.cause
            let figures: [HTML] = card.indicators.map { code in
                let address = Self.address(of: report, ["at": String(report.position), "figure": code], visit)
                return "<a href=\"\(address)\">\(code)</a> "
            }
            return """
                <tr><th scope="row">\(words.link(toRecord: card.number))</th><td>\(card.kind)</td>\
                <td>\(FormTexts.territory(card.territory, visit))</td><td>\(cause)</td><td>\(figures)</td></tr>
                """
        }
        let columns = [CommonWords.number, CommonWords.card, CommonWords.territory, Self.cause, FormTexts.figure].map {
            visit($0)
        }
        let caption = visit(Self.behind) + ": " + words.count(recount.totalCards)
        let table = FigureTable(caption: caption, columns: columns, rows: rows, hasWords: true)
        let rest: HTML = "<p class=\"note\">\(visit(Self.notAll))</p>"
        return "<div class=\"panel after\">\(table.html)\(rest, if: recount.totalCards > recount.cards.count)</div>"
    }

    private static func words(for cause: ReportRecount.Cause) -> Labels {
        switch cause {
        case .arrived: Labels(en: "arrived later", kk: "кейін түсті", ru: "поступила позже")
        case .corrected: Labels(en: "corrected", kk: "түзетілді", ru: "исправлена")
        case .cancelled: Labels(en: "cancelled", kk: "күші жойылды", ru: "аннулирована")
        case .person:
            Labels(
                en: "its person was merged or split", kk: "адам біріктірілді не бөлінді",
                ru: "лицо объединено или разделено")
        case .related:
            Labels(
                en: "another card of its case or person changed", kk: "істің не адамның басқа карточкасы өзгерді",
                ru: "изменилась другая карточка дела или лица")
        }
    }

    private static let then = Labels(en: "Then", kk: "Сол кезде", ru: "Тогда")
    private static let today = Labels(en: "Today", kk: "Бүгін", ru: "Сегодня")
    private static let difference = Labels(en: "Difference", kk: "Айырма", ru: "Разница")
    private static let cause = Labels(en: "What happened", kk: "Не болды", ru: "Что произошло")
    private static let todaysForm = Labels(en: "Current report", kk: "Бүгінгі нысан", ru: "Форма на сегодня")
    private static let behind = Labels(
        en: "Cards that count differently today", kk: "Бүгін басқаша есептелетін карточкалар",
        ru: "Карточки, которые сегодня считаются иначе")
    private static let noCards = Labels(
        en: "No card has changed these figures since then.",
        kk: "Содан бері бұл сандарды бірде-бір карточка өзгертпеген.",
        ru: "С тех пор ни одна карточка не изменила эти цифры.")
    private static let notAll = Labels(
        en: """
            The list has only the first cards, and none about persons whose data are blocked or destroyed. Choose an \
            indicator to list its cards.
            """,
        kk: """
            Тізімде алғашқы карточкалар ғана бар; деректері бұғатталған не жойылған адамдар туралы карточкалар жоқ. \
            Жеке тізімін көру үшін көрсеткішті таңдаңыз.
            """,
        ru: """
            В списке только первые карточки и нет карточек о лицах, данные которых заблокированы или уничтожены. \
            Выберите показатель, чтобы увидеть его список.
            """)
    private static let destroyed = Labels(
        en: "Personal data were destroyed since then. Counts of persons can differ from those of that time.",
        kk: "Содан бері дербес деректер жойылған. Адамдар саны сол кездегіден өзгеше болуы мүмкін.",
        ru: "С тех пор уничтожались персональные данные. Число лиц может отличаться от тогдашнего.")
    private static let incomplete = Labels(
        en: "Data of the period were incomplete at that time.", kk: "Ол кезде кезеңнің деректері толық болмаған.",
        ru: "На тот момент данные за период были неполными.")
}
