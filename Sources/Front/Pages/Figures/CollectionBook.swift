package import Contract
package import Law
import Reports
import Sheets

/// Electronic collection of one period as a workbook, in Kazakh and Russian. Equal figures give equal bytes.
package struct CollectionBook: Sendable {
    /// Name of the file, such as `CRIME_2026-Q3.xlsx`.
    package let name: String
    package let bytes: [UInt8]

    /// Asks for the figures, and compares them with the forms that the nation has filed.
    ///
    /// - Throws: `ProblemAnswer` if a form is missing, or if its figures must not be used.
    package init(
        _ key: String, period text: String, node: any Asking, catalogue: Catalogue, now: UInt64
    ) async throws(ProblemAnswer) {
        let visit = OpenSite.visit(.en, node: node, catalogue: catalogue, now: now)
        guard let period = ReportPeriod(text),
            let row = ReportSchedule.collections(
                of: catalogue, due: period.lastDay...period.lastDay.adding(days: 62)
            ).first(where: { $0.collection.key == key && $0.period == period })
        else {
            throw .invalid(
                "There is no collection \(key) for \(text).", remedy: "See `esep collection list`.", field: "period")
        }
        var forms: [String: FiledForm] = [:]
        for form in row.collection.sections.map(\.form) where forms[form] == nil {
            forms[form] = try await FiledForm(form, row, visit)
        }
        name = "\(key)_\(period.text).xlsx"
        bytes = Self.bytes(of: row, forms)
    }

    private static func bytes(of row: DueCollection, _ forms: [String: FiledForm]) -> [UInt8] {
        var book = WorkbookWriter()
        // The first row is a title and takes no room in its column.
        book.add([together(row.collection.labels)])
        book.add(both(PeriodWords.name(row.period)))
        for section in row.collection.sections {
            guard let form = forms[section.form] else { continue }
            book.add([])
            book.add(both(section.labels))
            book.add(both(form.standing))
            var heads = both(FormTexts.figure)
            heads.append(together(FormTexts.unit))
            for period in [row.period, row.period.yearBefore] { heads.append(.text(period.text)) }
            heads.append(together(FormTexts.change))
            book.add(heads)
            for line in section.figures.flatMap(form.lines) { book.add(line) }
        }
        book.add([])
        for words in [PublicRule.words, GravestArticle.words, SettlementBands.words] { book.add(both(words)) }
        return book.bytes(sheet: String(row.collection.key.prefix(31)))
    }

    /// Returns the cells of a text in Kazakh and in Russian.
    fileprivate static func both(_ labels: Labels) -> [WorkbookWriter.Cell] {
        [.text(labels.kk.capitalizedFirst), .text(labels.ru.capitalizedFirst)]
    }

    /// Returns one cell with a text in both languages.
    fileprivate static func together(_ labels: Labels) -> WorkbookWriter.Cell {
        .text(labels.kk + " / " + labels.ru)
    }
}

/// Figures of one form in a collection.
private struct FiledForm {
    var figures: FormFigures
    /// Acts that filed the form for its periods within the collection's period, with their notes.
    var acts: [String] = []
    /// True if a part of the figures is filed later than the collection is due.
    var isPreliminary = false

    init(_ key: String, _ row: DueCollection, _ visit: Visit) async throws(ProblemAnswer) {
        figures = try await FormFigures(
            form: key, period: row.period, territory: nil, figure: nil, comparesPeriods: false, isPublic: true,
            for: visit)
        try Self.requireSound(figures.report)
        var query = [
            "period": row.period.yearBefore.text + "," + row.period.text, "language": visit.language.rawValue,
            "public": "true",
        ]
        figures.earlier = try await visit.node.ask(
            .runReport, names: ["form": key], query: query, as: ReportRunAnswer.self)
        figures.readFigures()
        // A quarter of a monthly form is filed as three months.
        var own = ReportPeriod(holding: row.period.firstDay, length: ReportSchedule.length(of: figures.form))
        while own.firstDay <= row.period.lastDay {
            var report = figures.report
            if own != row.period {
                query["period"] = own.text
                report = try await visit.node.ask(.runReport, names: ["form": key], query: query)
                try Self.requireSound(report)
            }
            let due = ReportSchedule.dueDay(of: figures.form, period: own, calendar: figures.edition.calendar)
            if let placing = report.placed.last {
                let day = Day(text: placing.date)?.words ?? placing.date
                acts.append("№ \(placing.act), \(day)" + (placing.note.isEmpty ? "" : " (\(placing.note))"))
            } else if let due, due > row.due {
                isPreliminary = true
            } else {
                throw Self.refusal(
                    "The form \(key) for \(own.text) is not filed, so the collection was not made.",
                    remedy: "File the form first: `esep report place`.")
            }
            own = own.next
        }
    }

    /// Throws if the figures break a rule. A filed form also does so if its figures have changed since.
    private static func requireSound(_ report: ReportRunAnswer) throws(ProblemAnswer) {
        guard let check = report.checks.first(where: { $0.severity == "E" }) else { return }
        throw refusal(
            "The form \(report.form) for \(report.period) breaks rule \(check.code), so the collection was not made.",
            remedy: "`esep report run` shows what is wrong. If figures have changed, file a revision.")
    }

    private static func refusal(_ detail: Sentence, remedy: Sentence) -> ProblemAnswer {
        ProblemAnswer(
            code: "refused", status: 422, title: "The rules do not allow this.", detail: detail, remedy: remedy)
    }

    // MARK: Rows

    /// Acts that made the figures official, and territories whose documents can be missing.
    var standing: Labels {
        let acts = acts.joined(separator: "; ")
        let missing = figures.incomplete.sorted().joined(separator: ", ")
        func text(_ language: Language, _ filed: String, _ preliminary: String, _ without: String) -> String {
            [
                acts.isEmpty ? "" : filed + ": " + acts, isPreliminary ? preliminary : "",
                missing.isEmpty ? "" : without + ": " + missing,
                figures.report.unreadRecords == nil ? "" : ReportRunAnswer.unreadMark[language],
            ].filter { !$0.isEmpty }.joined(separator: ". ")
        }
        return Labels(
            en: text(.en, "Filed", "Preliminary", "Data can be missing"),
            kk: text(.kk, "Орналастырылды", "Алдын ала дерек", "Дерегі толық болмауы мүмкін"),
            ru: text(.ru, "Размещено", "Предварительные данные", "Данные могут быть неполными"))
    }

    /// Returns the row of a figure, and a row for each part of its breakdowns.
    func lines(of figure: ElectronicCollection.Figure) -> [[WorkbookWriter.Cell]] {
        guard let head = figures.heads.first(where: { $0.code == figure.indicator }) else { return [] }
        let whole = figures.whole
        let now = figures.value(head.code, whole)
        // The figures of a year without any are unknown, not zero.
        let before = hasYearBefore ? figures.valueBefore(head.code, whole) : nil
        // A percentage of few cases says nothing.
        let change = now != nil && before?.unscaled ?? 0 >= 10 ? figures.change(head, whole) : nil
        var line = CollectionBook.both(head.labels)
        line.append(CollectionBook.together(figures.edition.unitLabels(head.unit)))
        for amount in [now, before, change] { line.append(Self.cell(amount)) }
        var lines = [line]
        for name in figure.cuts {
            guard let cut = head.cuts.first(where: { $0.name == name }) else { continue }
            for band in figures.bands where cut.isSettlement && band.indicator == head.code {
                let names = CollectionBook.both(band.settlement.labels.prefixed(by: cut.labels))
                lines.append(names + [.text(""), .text(SettlementBands.text(of: band.lowest))])
            }
            for part in figures.report.parts
            where part.cut == name && part.indicator == head.code && part.territory == whole {
                line = CollectionBook.both(labels(of: part.code, in: cut).prefixed(by: cut.labels))
                line.append(.text(""))
                line.append(Self.cell(Amount(part.value)))
                lines.append(line)
            }
        }
        return lines
    }

    private var hasYearBefore: Bool {
        figures.heads.contains { head in figures.valueBefore(head.code, figures.whole)?.unscaled ?? 0 != 0 }
    }

    private func labels(of code: String, in cut: IndicatorHead.Cut) -> Labels {
        if code.isEmpty { return FinishedReport.notStated }
        if let known = cut.codeList.flatMap({ figures.edition.codeList($0) })?.code(code) { return known.labels }
        return Labels(en: code, kk: code, ru: code)
    }

    private static func cell(_ amount: Amount?) -> WorkbookWriter.Cell {
        guard let amount else { return .text("–") }
        return .number(amount.json.line)
    }
}
