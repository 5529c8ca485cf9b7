package import Contract
package import Law
import Reports
import Sheets

/// Electronic collection of one period as a workbook. Equal figures give equal bytes.
package struct CollectionBook: Sendable {
    /// Name of the file, such as `CRIME_2026-Q3.xlsx`.
    package let name: String
    package let bytes: [UInt8]

    /// Asks for the figures, and compares them with the forms that the nation has filed.
    ///
    /// - Throws: `ProblemAnswer` if a form is missing, or if its figures must not be used.
    package init(
        _ key: String, period text: String, in language: Language, node: any Asking, catalogue: Catalogue, now: UInt64
    ) async throws(ProblemAnswer) {
        let visit = OpenSite.visit(language, node: node, catalogue: catalogue, now: now)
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
        bytes = Self.bytes(of: row, forms, visit)
    }

    /// Returns a tab for each section. The first one has the letterhead.
    private static func bytes(of row: DueCollection, _ forms: [String: FiledForm], _ visit: Visit) -> [UInt8] {
        let periods = [row.period, row.period.yearBefore].map(PeriodWords.name)
        let heads = ([FormTexts.figure, FormTexts.unit] + periods + [FormTexts.change]).map {
            visit($0).capitalizedFirst
        }
        let sections = row.collection.sections.enumerated().compactMap { place, section -> Paper.Annex? in
            guard let form = forms[section.form] else { return nil }
            let rows = section.figures.flatMap(form.lines).map { PaperTable.Row(cells: $0) }
            let table = PaperTable(columns: heads.map { .init(name: $0) }, rows: rows)
            let notes = [form.standing].filter { !$0.isEmpty }.map { Paper.Block.text($0) }
            let name = visit(section.labels).capitalizedFirst
            return Paper.Annex(tab: "\(place + 1). \(name)", blocks: [.heading(name)] + notes + [.table(table)])
        }
        var paper = Paper(language: visit.language, title: visit(row.collection.labels).capitalizedFirst, isWide: true)
        paper.subtitles = [visit(periods[0]).capitalizedFirst]
        let rules = [PublicRule.words, GravestArticle.words, SettlementBands.words].map { visit($0) }
        paper.blocks = [.legend(rules)] + (sections.first?.blocks ?? [])
        paper.annexes = Array(sections.dropFirst())
        return WorkbookWriter.bytes(of: paper.sheets(tab: sections.first?.tab ?? row.collection.key))
    }
}

/// Figures of one form in a collection.
private struct FiledForm {
    let visit: Visit
    var figures: FormFigures
    /// Acts that filed the form for the collection's period, with their notes.
    var acts: [String] = []
    /// True if a part of the figures is filed later than the collection is due.
    var isPreliminary = false
    /// True if the year before was published under other counting rules.
    var hasFormerYear = false

    init(_ key: String, _ row: DueCollection, _ visit: Visit) async throws(ProblemAnswer) {
        self.visit = visit
        figures = try await FormFigures(
            form: key, period: row.period, territory: nil, figure: nil, comparesPeriods: false, isPublic: true,
            for: visit)
        try Self.requireSound(figures.report)
        let query = [
            "period": row.period.yearBefore.text + "," + row.period.text, "language": visit.language.rawValue,
            "public": "true",
        ]
        figures.earlier = try await visit.node.ask(
            .runReport, names: ["form": key], query: query, as: ReportRunAnswer.self
        ).withoutZerosOfMissingData
        // Figures of different counting rules must not be compared.
        if figures.earlier?.hasNewRules == true, !figures.report.hasNewRules {
            (figures.earlier, hasFormerYear) = (nil, true)
        }
        figures.readFigures()
        let official = ReportSchedule.period(of: figures.form, holding: row.period.lastDay)
        if figures.form.isCumulative, try await addAct(of: official) { return }
        // A quarter can also be filed alone, or as three months.
        let length = ReportSchedule.length(of: figures.form, on: row.period.lastDay)
        var own = ReportPeriod(holding: row.period.firstDay, length: length)
        if length == .month, try await addAct(of: row.period) { return }
        while own.firstDay <= row.period.lastDay {
            if try await !addAct(of: own) {
                let missing = figures.form.isCumulative ? official : own
                let due = ReportSchedule.dueDay(of: figures.form, period: own, calendar: figures.edition.calendar)
                guard let due, due > row.due else {
                    throw Self.refusal(
                        "The form \(key) for \(missing.text) is not filed, so the collection was not made.",
                        remedy: "File the form first: `esep report place`.")
                }
                isPreliminary = true
            }
            own = own.next
        }
    }

    /// Notes the newest act of a period. Returns false if the period is not filed.
    private mutating func addAct(of period: ReportPeriod) async throws(ProblemAnswer) -> Bool {
        var report = figures.report
        if period != figures.period {
            // Only the filings are read, so the node need not count the period as published.
            let query = ["period": period.text, "language": visit.language.rawValue]
            report = try await visit.node.ask(.runReport, names: ["form": figures.form.key], query: query)
            try Self.requireSound(report)
        }
        guard let placing = report.placed.last else { return false }
        let day = Day(text: placing.date)?.words ?? placing.date
        acts.append("№ \(placing.act), \(day)" + (placing.note.isEmpty ? "" : " (\(placing.note))"))
        return true
    }

    /// Throws if the figures break a rule.
    private static func requireSound(_ report: ReportRunAnswer) throws(ProblemAnswer) {
        guard let check = report.checks.first(where: { $0.severity == "E" }) else { return }
        throw refusal(
            "The form \(report.form) for \(report.period) breaks rule \(check.code), so the collection was not made.",
            remedy: "`esep report run` shows what is wrong.")
    }

    private static func refusal(_ detail: Sentence, remedy: Sentence) -> ProblemAnswer {
        ProblemAnswer(
            code: "refused", status: 422, title: "The rules do not allow this.", detail: detail, remedy: remedy)
    }

    // MARK: Rows

    /// Acts that made the figures official, and territories whose documents can be missing.
    var standing: String {
        let missing = figures.incomplete.sorted().map { ClerkWords(visit).territory($0) }.joined(separator: ", ")
        let single = figures.periodNote.map { visit($0) + " " } ?? ""
        return visit(figures.declaration.words) + " " + single
            + [
                acts.isEmpty ? "" : visit(Self.filed) + ": " + acts.joined(separator: "; "),
                isPreliminary ? visit(Self.preliminary) : "", hasFormerYear ? visit(Self.formerYear) : "",
                missing.isEmpty ? "" : visit(Self.incomplete) + ": " + missing,
                figures.report.gapMarks.map { visit($0) }.joined(separator: ". "),
            ].filter { !$0.isEmpty }.joined(separator: ". ")
    }

    private static let filed = Labels(en: "Filed", kk: "Орналастырылды", ru: "Размещено")
    private static let preliminary = Labels(en: "Preliminary", kk: "Алдын ала дерек", ru: "Предварительные данные")
    private static let formerYear = Labels(
        en: "The year before was published under other counting rules, so it is not compared",
        kk: "Алдыңғы жыл басқа есептеу ережелерімен жарияланған, сондықтан ол салыстырылмайды",
        ru: "Предыдущий год опубликован по другим правилам подсчёта, поэтому не сравнивается")
    private static let incomplete = Labels(
        en: "Data may be missing", kk: "Дерегі толық болмауы мүмкін", ru: "Данные могут быть неполными")

    /// Returns the row of a figure, and a row for each part of its breakdowns.
    func lines(of figure: ElectronicCollection.Figure) -> [[PaperTable.Cell]] {
        guard let head = figures.heads.first(where: { $0.code == figure.indicator }) else { return [] }
        let whole = figures.whole
        let now = figures.value(head.code, whole)
        // The figures of a year without any are unknown, not zero.
        let before = hasYearBefore ? figures.valueBefore(head.code, whole) : nil
        // A percentage of few cases says nothing.
        let change = now != nil && before?.unscaled ?? 0 >= 10 ? figures.change(head, whole) : nil
        var lines = [
            [cell(head.labels), cell(figures.edition.unitLabels(head.unit))] + [now, before, change].map(Self.cell)
        ]
        let empty = PaperTable.Cell(text: "")
        for name in figure.cuts {
            guard let cut = head.cuts.first(where: { $0.name == name }) else { continue }
            for band in figures.bands where cut.isSettlement && band.indicator == head.code {
                let range = PaperTable.Cell(text: SettlementBands.text(of: band.lowest), isFigure: true)
                lines.append([cell(band.settlement.labels.prefixed(by: cut.labels)), empty, range, empty, empty])
            }
            for part in figures.report.parts
            where part.cut == name && part.indicator == head.code && part.territory == whole {
                let label = cell(cut.labels(of: part.code, in: figures.edition).prefixed(by: cut.labels))
                lines.append([label, empty, Self.cell(Amount(part.value)), empty, empty])
            }
        }
        return lines
    }

    private var hasYearBefore: Bool {
        figures.heads.contains { head in figures.valueBefore(head.code, figures.whole)?.unscaled ?? 0 != 0 }
    }

    private func cell(_ labels: Labels) -> PaperTable.Cell { .init(text: visit(labels).capitalizedFirst) }

    private static func cell(_ amount: Amount?) -> PaperTable.Cell {
        // Only the length of the text counts here: it needs room for the gaps between groups of digits.
        let digits = amount?.json.line ?? "–"
        return .init(text: digits + String(repeating: " ", count: digits.count / 4), amount: amount, isFigure: true)
    }
}
