package import Contract
package import Law
import Reports
import Sheets

/// Form as a paper to sign and as a workbook, for its page and for `esep report run`. The signed sheet has the rows and
/// columns that the edition gives it, or the section that was asked for. The breakdowns are its annexes.
package struct FormSheet {
    private let visit: Visit
    private let figures: FormFigures
    private let tables: FormTables
    /// Periods of a series or a comparison; empty for a single period.
    private let periods: [ReportPeriod]
    private var lacksYearBefore = false

    /// Makes the sheet of a report that was counted in the same language.
    package init(
        _ report: ReportRunAnswer, territory: String?, in language: Language, node: any Asking, catalogue: Catalogue,
        now: UInt64
    ) async throws(ProblemAnswer) {
        let visit = OpenSite.visit(language, node: node, catalogue: catalogue, now: now)
        try await self.init(report, territory: territory, for: visit)
    }

    /// Asks the node for the year before, too.
    init(_ report: ReportRunAnswer, territory: String?, for visit: Visit) async throws(ProblemAnswer) {
        guard let series = ReportSeries(report.period), let period = series.periods.last else {
            throw .noSuchPage(visit)
        }
        self.visit = visit
        periods = series.periods.count > 1 ? series.periods : []
        figures = try await FormFigures(
            form: report.form, period: period, territory: territory, figure: nil, counted: report,
            comparesPeriods: false, for: visit)
        var earlier: ReportRunAnswer?
        if periods.isEmpty, report.section == nil {
            var query = ["period": period.yearBefore.text, "language": visit.language.rawValue]
            query["territory"] = territory
            if report.recount != nil { query["at"] = String(report.position) }
            do throws(ProblemAnswer) {
                let counted: ReportRunAnswer = try await visit.node.ask(
                    .runReport, names: ["form": report.form], query: query)
                earlier = counted.withoutZerosOfMissingData
            } catch {
                // The edition of that year can lack the form. Any other failure must not look like unknown figures.
                guard [400, 404, 422].contains(error.status) else { throw error }
                lacksYearBefore = true
            }
        }
        tables = FormTables(figures, earlier: earlier, visit)
    }

    var paper: Paper {
        var paper = Paper(language: visit.language, title: title, isWide: true)
        let act = figures.report.section == nil ? figures.form.layout.act : official?.act
        paper.addressee = act.map { [visit($0).capitalizedFirst] } ?? []
        paper.subtitles = (title == subject ? [] : [subject]) + [scope]
        paper.signer = OfficialPaper.signer(in: visit.language)
        paper.blocks = [.text(declaration)] + notes
        if let section = figures.report.section {
            paper.blocks += SectionSheet(section: section, visit: visit, report: figures.report).blocks
            return paper
        }
        let all = periods.isEmpty ? [(name: "", table: tables.signed)] + tables.breakdowns : tables.periods
        paper.blocks += all.prefix(1).map { .table($0.table) }
        paper.annexes = all.dropFirst().enumerated().map { place, annex in
            let number = place + 1
            let words = Labels(en: "Annex \(number)", kk: "\(number)-қосымша", ru: "Приложение \(number)")
            return Paper.Annex(
                tab: "\(number). \(annex.name)",
                blocks: [.heading("\(visit(words)). \(annex.name)"), .text("\(title). \(scope)"), .table(annex.table)])
        }
        return paper
    }

    package var workbook: [UInt8] {
        let code = figures.form.code(in: visit.language)
        let sheets = paper.sheets(tab: visit(FormTexts.form) + (code.isEmpty ? "" : " " + code))
        return WorkbookWriter.bytes(of: sheets + (figures.report.section == nil ? [tables.data] : []))
    }

    /// Links to the official tables that this sheet does not show.
    var officialTables: HTML { view.officialTables(except: figures.report.section?.code) }

    // MARK: Texts

    /// Act and tables of the official report, if the sheet shows one of these tables.
    private var official: Form.Official? {
        figures.declaration.official.flatMap { $0.sections.contains(figures.report.section?.code ?? "") ? $0 : nil }
    }

    private var declaration: String {
        // An official table calls its rows indicators too, so the sentence on Esep's indicators would disown it.
        if let official { return "\(visit(figures.declaration.summary)), \(visit(official.act))." }
        let words = visit(figures.declaration.words)
        return figures.declaration.official != nil ? words + " " + visit(Self.printedApart) : words
    }

    /// Only an official table has the official name, such as `Report form No. 1-M`.
    private var title: String {
        guard official != nil else { return visit(figures.declaration.titleOfIndicators) }
        let code = figures.form.code(in: visit.language)
        let words = Labels(
            en: "Report form No. \(code)", kk: "№ \(code) есеп нысаны", ru: "Отчёт по форме № \(code)")
        return code.isEmpty ? subject : visit(words)
    }

    private var subject: String { FormTexts.subject(figures.form.labels, visit.language) }

    private var view: FormView { FormView(visit: visit, figures: figures) }

    private var scope: String {
        let ends = (periods.prefix(1) + [figures.period]).map { visit.period($0) }
        // The notes say whether the period is over.
        let covered = view.territoriesCovered
        return ends.joined(separator: periods.count > 2 ? " – " : ", ") + ". "
            + FormTexts.territory(figures.whole, visit) + (covered.isEmpty ? "" : ", " + covered)
    }

    /// Sentences about the figures, as the page of the form has them. Figures that break a rule must not be signed.
    private var notes: [Paper.Block] {
        let errors = Set(figures.report.checks.filter { $0.severity == "E" }.map(\.message)).sorted()
        let (position, moment) = (figures.report.position, visit.moment(figures.report.moment))
        let again = Labels(
            en: "Recalculated with the data of \(moment), log position \(position).",
            kk: "\(moment) кезіндегі деректер бойынша қайта есептелді, журналдағы орны: \(position).",
            ru: "Пересчитано по данным на \(moment), позиция журнала \(position).")
        let isChanged = figures.report.sincePublication == nil && figures.report.checks.contains(where: \.isChange)
        let plain =
            [periods.isEmpty ? view.placed : "", isChanged ? visit(FormView.differsFromPublished) + "." : ""]
            + view.gaps(most: .max)
            + [
                view.undecided, figures.report.recount == nil ? "" : visit(again),
                lacksYearBefore ? visit(Self.noYearBefore) : "",
            ]
        let single = figures.periodNote.map { [Paper.Block.text(visit($0))] } ?? []
        return single + errors.map { .warning("\(visit(FormView.doNotUse)) \($0.capitalizedFirst).") }
            + plain.filter { !$0.isEmpty }.map { .text($0) }
    }

    /// Returns the path of the page or, with the ending of a file, of the workbook.
    static func path(_ form: String, _ period: String, _ visit: Visit, section: String = "", file: String = "")
        -> String
    {
        ClerkWords.path(
            "forms/\(PercentCoding.encode(form))/\(period)/sheet",
            ["territory": visit.query["territory"] ?? "", "section": section, "file": file])
    }

    static let name = Labels(en: "Form to sign (A4)", kk: "Қол қоюға арналған нысан (A4)", ru: "Форма на подпись (A4)")
    static let workbookName = Labels(en: "Excel workbook", kk: "Excel кітабы", ru: "Книга Excel")
    static let row = Labels(en: "Row", kk: "Жол", ru: "Строка")
    private static let printedApart = Labels(
        en: "Each official table is printed and signed separately.",
        kk: "Әр ресми кесте бөлек басып шығарылады және оған бөлек қол қойылады.",
        ru: "Каждая официальная таблица печатается и подписывается отдельно.")
    private static let noYearBefore = Labels(
        en: "This report cannot be calculated for the previous year.", kk: "Бұл нысан алдыңғы жыл үшін есептелмейді.",
        ru: "За предыдущий год эта форма не считается.")
}

/// Page of a form on paper, or with `section` of one section. With `file=xlsx`, the same as a workbook.
struct FormSheetPage: Page {
    let path = "forms/{form}/{period}/sheet"
    let operations = [Contract.Operation.runReport]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let period = ReportPeriod(visit.name("period")) else { throw .noSuchPage(visit) }
        let form = FormTexts.key(in: visit)
        var query = visit.query.filter { ["territory", "section"].contains($0.key) && !$0.value.isEmpty }
        (query["period"], query["language"]) = (period.text, visit.language.rawValue)
        let report: ReportRunAnswer = try await visit.node.ask(.runReport, names: ["form": form], query: query)
        let sheet = try await FormSheet(report, territory: query["territory"], for: visit)
        guard visit.query["file"] == nil else {
            let name = [form, report.section?.code, period.text, query["territory"]].compactMap(\.self)
            return .workbook(name: name.joined(separator: "_") + ".xlsx", sheet.workbook)
        }
        let workbook = FormSheet.path(form, period.text, visit, section: report.section?.code ?? "", file: "xlsx")
        let link: HTML = "<a href=\"\(visit.link(workbook))\" download>\(visit(FormSheet.workbookName))</a>"
        let paper = sheet.paper
        return .page(
            title: paper.title + ", " + visit.period(period),
            """
            \(AuditedReadText.head(visit(FormSheet.name), "\(link)\(sheet.officialTables)"))\
            <div class="wide answered">\(paper.html)</div>
            """)
    }
}
