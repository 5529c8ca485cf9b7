import Contract
import Foundation
import Law
import Reports
import TestSupport
import Testing

@testable import Pages

/// Reads the page of one form as analysts see it.
struct FormPageTests {
    static let edition = Result { try Catalogue.embedded().newest }

    private func page(_ node: CountedNode, _ language: Language, query: [String: String] = [:]) async throws -> String {
        let visit = node.visit(language, names: ["form": "1-M", "period": "2026-11"], query: query)
        guard case .page(_, let content, 200) = try await FormOfPeriod().show(visit) else { return "" }
        return content.text
    }

    @Test(arguments: [
        (Language.en, "Registered criminal offences", "November 2026", "23,000", "Published on 04.12.2026"),
        (.kk, "Тіркелген қылмыстық құқық бұзушылықтар туралы", "2026 жылғы қараша", "23\u{A0}000", "орналастырылған"),
        (
            .ru, "О зарегистрированных уголовных правонарушениях", "Ноябрь 2026", "23\u{A0}000",
            "Размещено 04.12.2026"
        ),
    ])
    func aFormHasItsFiguresInEachLanguage(
        language: Language, title: String, period: String, total: String, placed: String
    ) async throws {
        let page = try await page(CountedNode(edition: Self.edition.get(), counts: [200]), language)
        for text in [title, period, total, placed, "<svg", "<tfoot>", "2026-11.excel.csv"] {
            #expect(page.contains(text), "\(text) is missing")
        }
        #expect(!page.contains("style="))
    }

    @Test func eachFigureSaysWhichCardsItCounts() async throws {
        let page = try await page(CountedNode(edition: Self.edition.get(), counts: [200]), .en)
        for text in [
            "<summary>Offences in cases sent to court</summary>",
            "<li>Outcome in the period = sent to court</li>", "<li>Territory: Office that holds the case</li>",
            "<li>Accounting date: in the period</li>",
            "≠ criminal misconduct (misdemeanour)</li>",
        ] {
            #expect(page.contains(text), "\(text) is missing")
        }
        let edition = try Self.edition.get()
        let cases = try #require(edition.form("3-K")?.indicators.first { $0.code == "3K.03.COURT" })
        let joined = FigureMethod(edition: edition, language: .en).html(cases).text
        let parts = ["There is a card: CR-3 Decision in a criminal case", "Same: Case number", "= sent to court</li>"]
        #expect(parts.allSatisfy(joined.contains), "\(joined)")
    }

    /// The name of a unit is in the singular, so it cannot follow a number.
    @Test func aTotalNamesItsUnitApart() async throws {
        let page = try await page(CountedNode(edition: Self.edition.get(), counts: [200]), .en)
        #expect(page.contains("<dd class=\"by\">Unit: offence"))
    }

    @Test(arguments: Language.allCases) func noFormulaOfAnyFigureHasAGap(language: Language) throws {
        let edition = try Self.edition.get()
        let method = FigureMethod(edition: edition, language: language)
        let formulas = edition.forms.flatMap(\.indicators).map { method.html($0).text }
        #expect(formulas.count > 300)
        let gaps = ["…", "«»", "()", "<li></li>", "<li>:", ": </li>", "<li> ", "= </li>", "<ul></ul>"]
        #expect(formulas.filter { formula in gaps.contains { formula.contains($0) } } == [])
    }

    /// Gaps of a cluster in which one region is late, one has no node, and one court owes cards.
    private static func gaps(_ edition: Edition) -> [ReportRunAnswer.MissingSource] {
        let territories = [edition.regions[0], edition.regions[edition.regions.count - 1]]
        return territories.map { region in
            ReportRunAnswer.MissingSource(code: region.code, name: region.labels.en, territory: region.code)
        } + [ReportRunAnswer.MissingSource(code: "COURT-75", name: "City court", territory: "KZ-75")]
    }

    @Test func whatIsMissingStandsInTheHeadingOnTheRowAndInTheFiles() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        let complete = try await page(node, .en)
        #expect(!complete.contains("may still grow") && !complete.contains("of 20 territories"))
        node.gaps = Self.gaps(node.edition)
        let text = try await page(node, .en)
        #expect(text.contains("may still grow") && text.contains("Shymkent (until 17.11.2026)"))
        #expect(text.contains("City court"))
        #expect(text.contains("November 2026 · complete data from 17 of 20 territories</p>"))
        #expect(text.contains("<br><span class=\"hint\">complete data from 17 of 20 territories</span></th>"))
        #expect(text.contains("Shymkent<br><span class=\"hint\">incomplete</span></th>"))
        #expect(text.contains("Almaty<br><span class=\"hint\">incomplete</span></th>"), "it lacks the court")
        let names = ["form": "1-M", "period": "2026-11"]
        let book = try await FormSheetPage().show(node.visit(.en, names: names, query: ["file": "xlsx"]))
        guard case .file(_, _, let bytes) = book else {
            Issue.record("the form is no workbook")
            return
        }
        let workbook = String(decoding: bytes, as: UTF8.self)
        #expect(workbook.contains("17 of 20 territories") && workbook.contains("City court"))
        node.gaps = [.init(code: "SC", name: "Supreme Court", territory: "")]
        #expect(try await page(node, .en).contains("November 2026 · incomplete</p>"))
    }

    @Test func missingDataOfTheYearBeforeAreNoZero() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        node.exact = ["1M.01 KZ-10 2025-11": 0, "1M.01 KZ-11 2025-11": 0]
        node.gaps = [.init(code: "KZ-10", name: "Abai Region", territory: "KZ-10")]
        node.gapPeriod = "2025-11"
        let period = try #require(ReportPeriod("2026-11"))
        let figures = try await FormFigures(
            form: "1-M", period: period, territory: nil, figure: nil, for: node.visit(.en))
        #expect(figures.valueBefore("1M.01", "KZ-10") == nil)
        #expect(figures.valueBefore("1M.01", "KZ-11")?.unscaled == 0)
    }

    @Test func aPeriodThatIsNotOverIsMarkedInTheHeading() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        let visit = node.visit(.en, names: ["form": "1-M", "period": "2026-12"])
        guard case .page(_, let running, 200) = try await FormOfPeriod().show(visit) else {
            Issue.record("the running month has no page")
            return
        }
        #expect(running.text.contains("December 2026 · period not over</p>"))
        #expect(running.text.contains("These are the figures so far."))
        #expect(try await !page(node, .en).contains("not over"))
        guard case .page(_, let sheet, 200) = try await FormSheetPage().show(visit) else {
            Issue.record("the running month has no sheet")
            return
        }
        #expect(sheet.text.ranges(of: "not over").count == 1)
        #expect(sheet.text.contains("<p class=\"room\">Signature:</p><p class=\"room\">Date:</p>"))
    }

    @Test func theTrendOfAFormHasTheChosenYears() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        let usual = try await page(node, .en)
        #expect(usual.contains("<details><summary>Data table") && !usual.contains(">2024</th>"))
        #expect(usual.contains("/en/forms/1-M/2026-11?years=10#trend"))
        let longer = try await page(node, .en, query: ["years": "3"])
        #expect(longer.contains("<details open><summary>Data table") && longer.contains(">2024</th>"))
        var young = node
        for region in node.edition.regions {
            for month in 1...12 { young.exact["1M.01 \(region.code) 2024-\(month < 10 ? "0" : "")\(month)"] = 0 }
        }
        let shortened = try await page(young, .en, query: ["years": "3"])
        #expect(shortened.contains("Earlier years have no records") && !shortened.contains(">2024</th>"))
        let december = try #require(ReportPeriod("2026-12"))
        let form = try #require(node.edition.form("1-M"))
        #expect(Trend.shown(upTo: december, in: form, years: Trend.spans.last).count == 120)
    }

    @Test func anOfficialPeriodLeadsToOfficialOnesAndASingleMonthSaysWhatItCounts() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        func text(_ page: some Page, _ period: String) async throws -> String {
            let visit = node.visit(.en, names: ["form": "1-M", "period": period])
            guard case .page(_, let content, 200) = try await page.show(visit) else { return "" }
            return content.text
        }
        let official = try await text(FormOfPeriod(), "2026-Q1")
        for part in ["/2026-2M\">←", "/2026-4M\">", "Cumulative from January", ">January to February</th>"] {
            #expect(official.contains(part), "\(part) is missing")
        }
        let note = "This is not the official period"
        #expect(!official.contains(note))
        #expect(try await text(FormOfPeriod(), "2026-03").contains(note))
        #expect(try await text(FormSheetPage(), "2026-03").contains(note))
    }

    @Test func theFirstMonthsOfAYearAreAmongThePeriods() async throws {
        let text = try await page(CountedNode(edition: try Self.edition.get(), counts: [200]), .ru)
        #expect(text.contains("<option value=\"2026-11M\">Январь–ноябрь 2026</option>"))
        let values = text.matches(of: /<option value="(20[^"]+)"/).map(\.output.1)
        #expect(Set(values).count == values.count && values.contains("2026-H1") && values.contains("2025-11M"))
    }

    @Test func aTrendSaysFromWhichDayOnItsFiguresAreNotComparable() async throws {
        var source = try #require(EditionSource.embedded().last)
        source.from = Day(year: 2026, month: 7, day: 1)
        func change(_ file: String, _ text: String, to other: String) throws {
            let old = String(decoding: try #require(source.files[file]), as: UTF8.self)
            #expect(old.contains(text))
            source.files[file] = Array(old.replacing(text, with: other, maxReplacements: 1).utf8)
        }
        let offences = #""unit":"OFFENCE","sources":[{"kind":"CR-1","if":"#
        try change(
            "forms.json", offences + #"["not",["in","state","REMOVED"]],"#,
            to: offences + #"["in","severity","GRAVE"],"#)
        try change("regions.json", #""from":"2022-06-08""#, to: #""from":"2025-06-08""#)
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        func trend(_ indicator: String, _ query: [String: String] = [:]) async throws -> String {
            let choices = query.merging(["figure": indicator]) { $1 }
            var visit = node.visit(.en, names: ["form": "1-M", "period": "2026-11"], query: choices)
            visit.catalogue = Catalogue(editions: [node.edition, try source.load()])
            guard case .page(_, let content, 200) = try await FormOfPeriod().show(visit) else { return "" }
            return content.text
        }
        let changed = try await trend("1M.01")
        #expect(changed.contains("From 01.07.2026 on, this indicator is calculated by different rules."))
        #expect(!changed.contains("current borders"))
        let same = try await trend("1M.02", ["territory": "KZ-10"])
        #expect(same.contains("has had its current borders since 08.06.2025.") && !same.contains("different rules"))
    }

    @Test func thePublicPageSaysHowManyTerritoriesItCovers() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        node.due = [.init(form: "1-M", period: "2026-11", due: "2026-12-07", isLate: false, lacks: nil)]
        node.gaps = Self.gaps(node.edition)
        let site = try await OpenSite(
            forms: ["1-M"], node: node, catalogue: Catalogue(editions: [node.edition]), now: 1_797_750_000_000)
        for (path, text) in [
            ("en/1-M/2026-11.html", "17 of 20 territories"),
            ("ru/1-M/2026-11.html", "территорий с полными данными: 17 из 20"),
            ("en/1-M/2026-11.csv", ",missing,COURT-75,"), ("en/1-M/2026-11.json", "\"code\": \"COURT-75\""),
        ] {
            let file = try #require(site.files.first { $0.path == path })
            #expect(String(decoding: file.bytes, as: UTF8.self).contains(text), "\(path) lacks \(text)")
        }
    }

    @Test func aFigureThatNobodySubmittedIsADash() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        node.unknown = Set(node.edition.form("1-M")?.indicators.map(\.code) ?? [])
        let page = try await page(node, .en)
        #expect(page.contains("<dd class=\"num\">–</dd>") && !page.contains("<dd class=\"num\">0</dd>"))
        let names = ["form": "1-M", "period": "2026-11"]
        guard case .page(_, let sheet, 200) = try await FormSheetPage().show(node.visit(.en, names: names)) else {
            Issue.record("the form is no page")
            return
        }
        #expect(sheet.text.contains("<td>–</td>") && !sheet.text.contains("<td>0</td>"))
    }

    @Test func beforeAFormIsPlacedItsGapsAreNamedAndProposedForTheNote() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        node.isPlaced = false
        node.gaps = Self.gaps(node.edition)
        let names = ["form": "1-M", "period": "2026-11"]
        func page() async throws -> String {
            guard case .page(_, let page, 200) = try await FilingForm().show(node.visit(.en, names: names)) else {
                return ""
            }
            return page.text
        }
        let first = try await page()
        #expect(first.contains("Shymkent (until 17.11.2026)") && first.contains("City court"))
        let codes = node.gaps.filter(\.isTerritory).map(\.code).sorted().joined(separator: ", ")
        #expect(first.contains("value=\"without \(codes)\""))
        // The note of a revision must say its reason.
        node.isPlaced = true
        #expect(try await !page().contains("value=\"without"))
    }

    @Test func figuresThatBreakARuleCarryAWarning() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        node.checks = [
            .init(
                code: "V903", severity: "E", message: "a total differs", indicator: "1M.01", territory: "KZ", cut: "",
                expected: 1, found: 2)
        ]
        let page = try await page(node, .en)
        #expect(page.contains("Do not use these figures.") && page.contains("V903"))
    }

    @Test(arguments: Language.allCases)
    func aFormThatCannotBeCountedSaysWhy(language: Language) async throws {
        let node = CountedNode(edition: try ReleasedLaw.catalogue(at: 3, of: .first).newest)
        let form = try #require(node.edition.forms.first { $0.indicators.isEmpty })
        let visit = node.visit(language, names: ["form": form.key, "period": "2026-11"])
        guard case .page(_, let content, 200) = try await FormOfPeriod().show(visit) else {
            Issue.record("\(form.key) has no page")
            return
        }
        let reason = try #require(form.lacks)[language]
        #expect(content.text.contains(String(reason.dropFirst().prefix(20))))
    }

    @Test func theTableCanBeSortedByName() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        let byFigure = try await page(node, .en)
        let byName = try await page(node, .en, query: ["order": "name"])
        func isAbaiFirst(_ page: String) -> Bool {
            guard let abai = page.range(of: "<th scope=\"row\">Abai"),
                let other = page.range(of: "<th scope=\"row\">Shymkent")
            else { return false }
            return abai.lowerBound < other.lowerBound
        }
        #expect(isAbaiFirst(byName) && !isAbaiFirst(byFigure))
    }

    @Test(arguments: Language.allCases)
    func aRefusedPlacingKeepsWhatWasTyped(language: Language) async throws {
        let node = CountedNode(edition: try Self.edition.get())
        var visit = node.visit(language, names: ["form": "1-M", "period": "2026-11"])
        visit.form = [FormField("act", "112-ө"), FormField("date", "4.12.2026"), FormField("basis", "<b>")]
        guard case .page(_, let content, 400) = try await FilingForm().act(visit) else {
            Issue.record("the refusal shows no page")
            return
        }
        for text in ["value=\"112-ө\"", "value=\"4.12.2026\"", "value=\"&lt;b&gt;\"", "role=\"alert\"", "form-token"] {
            #expect(content.text.contains(text), "\(text) is missing")
        }
    }

    @Test func theFilesHaveTheSameFigures() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        func file(_ ending: String) async throws -> String {
            let visit = node.visit(.ru, names: ["form": "1-M", "period": "2026-11" + ending])
            guard case .file(_, _, let bytes) = try await FormOfPeriod().show(visit) else { return "" }
            return String(decoding: bytes, as: UTF8.self)
        }
        #expect(try await file(".csv").contains(",KZ,,,23000\r\n"))
        let excel = try await file(".excel.csv")
        #expect(excel.hasPrefix("\u{FEFF}form;period") && excel.contains(";KZ;;;23000\r\n"))
        #expect(try await file(".json").contains("\"value\": 23000"))
        #expect(try await file(".geojson").contains("\"type\":\"FeatureCollection\""))
    }

    @Test func theChoicesLeadToTheAddressOfTheirPeriod() async throws {
        let node = CountedNode(edition: try Self.edition.get())
        let visit = node.visit(.kk, names: ["form": "1-M"], query: ["period": "2026-Q3", "territory": "KZ-39"])
        #expect(try await FormChoice().show(visit) == .redirect("/kk/forms/1-M/2026-Q3?territory=KZ-39"))
        let newest = node.visit(.kk, names: ["form": "1-M"])
        #expect(try await FormChoice().show(newest) == .redirect("/kk/forms/1-M/2026-11M"))
    }

    @Test func aNarrowScreenBeginsAtTheNewestPeriod() async throws {
        let page = try await page(CountedNode(edition: Self.edition.get(), counts: [200]), .kk)
        #expect(page.components(separatedBy: "class=\"scroll chart newest\"").count == 2)
    }

    @Test(arguments: [(Language.ru, "4 квартал 2026"), (.kk, "2026 жылғы IV тоқсан")])
    func aPeriodStaysOnOneLine(language: Language, period: String) async throws {
        var node = CountedNode(edition: try Self.edition.get())
        node.due = [.init(form: "1-M", period: "2026-Q4", due: "2027-01-05", isLate: false, lacks: nil)]
        guard case .page(_, let content, 200) = try await DueDates().show(node.visit(language)) else {
            Issue.record("the due dates are no page")
            return
        }
        #expect(content.text.contains(">\(period.replacing(" ", with: "\u{A0}"))</td>"))
    }

    /// In Latin letters, the forms of inspections and of searches have one code.
    @Test(arguments: [(Language.en, ["1-P", "1-P"]), (.kk, ["1-П", "1-Р"]), (.ru, ["1-П", "1-Р"])])
    func aFormHasTheCodeOfTheOrder(language: Language, codes: [String]) async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        guard case .page(_, let list, 200) = try await FormList().show(node.visit(language)) else {
            Issue.record("the forms are no page")
            return
        }
        for (key, code) in zip(["1-P-INSP", "1-P-SEARCH"], codes) {
            let row = list.text.components(separatedBy: "<tr>").first { $0.contains("forms/\(key)/") }
            #expect(row?.contains("<th scope=\"row\">\(code)</th>") == true, "\(key)")
            let visit = node.visit(language, names: ["form": key, "period": "2026-11"])
            guard case .page(_, let page, 200) = try await FormOfPeriod().show(visit) else {
                Issue.record("\(key) has no page")
                continue
            }
            #expect(page.text.contains("<p class=\"over\">\(code) · "))
        }
    }

    @Test(arguments: [(Language.kk, "Жүйенің өз көрсеткіштері"), (.ru, "Собственные показатели системы")])
    func eachFormIsAPaperAndAWorkbook(language: Language, mark: String) async throws {
        let edition = try Self.edition.get()
        let node = CountedNode(edition: edition, counts: [200])
        #expect(edition.forms.count >= 26)
        for form in edition.forms {
            func reply(_ query: [String: String]) async throws -> PageReply {
                let names = ["form": form.key, "period": "2026-11"]
                return try await FormSheetPage().show(node.visit(language, names: names, query: query))
            }
            guard case .page(_, let page, 200) = try await reply([:]),
                case .file(_, _, let bytes) = try await reply(["file": "xlsx"])
            else {
                Issue.record("\(form.key) has no paper")
                continue
            }
            let workbook = String(decoding: bytes, as: UTF8.self)
            for text in form.indicators.map({ $0.labels[language].capitalizedFirst }) + [mark] {
                #expect(page.text.contains(text) && workbook.contains(text), "\(form.key) lacks \(text)")
            }
        }
    }

    /// Enters the layout that `ops/docs/using/editing-the-law.md` shows to supervisors.
    @Test func theLayoutOfTheManualCitesItsOrder() async throws {
        let manual = try Repository.text(of: "ops/docs/using/editing-the-law.md")
        let layout = String(try #require(manual.firstMatch(of: /```json\n("layout":[^`]+)\n```/)).1)
        var source = try #require(EditionSource.embedded().last)
        source.from = Day(year: 2027, month: 1, day: 1)
        let forms = String(decoding: try #require(source.files["forms.json"]), as: UTF8.self)
        let present = #""layout":{"columns":[["severity"]]}"#
        #expect(forms.contains(present))
        source.files["forms.json"] = Array(forms.replacing(present, with: layout, maxReplacements: 1).utf8)
        let defects = EditionValidator(source: source, base: try Catalogue.embedded()).defects()
        #expect(defects.isEmpty, "\(defects)")
        let node = CountedNode(edition: try source.load(), counts: [200])
        let names = ["form": "1-M", "period": "2026-11"]
        guard case .page(_, let page, 200) = try await FormSheetPage().show(node.visit(.ru, names: names)) else {
            Issue.record("the form is no page")
            return
        }
        #expect(page.text.contains("Приказ № 5 от 1 марта 2027 года"))
        #expect(page.text.contains("<th scope=\"rowgroup\" colspan=\"6\">Зарегистрировано</th>"))
    }

    @Test func aFormOnPaperHasTheFigureBesideItsParts() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [200])
        let names = ["form": "1-M", "period": "2026-11"]
        guard case .page(_, let page, 200) = try await FormSheetPage().show(node.visit(.ru, names: names)) else {
            Issue.record("the form is no page")
            return
        }
        #expect(
            page.text.contains("<td>23\u{A0}000</td><td>22\u{A0}860</td><td>+0,6</td><td>4\u{A0}600</td>"),
            "\(page.text)")
        #expect(page.text.contains("№ 1-М") && page.text.contains("тяжкое преступление</th>"))
        let book = try await FormSheetPage().show(node.visit(.ru, names: names, query: ["file": "xlsx"]))
        guard case .file("1-M_2026-11.xlsx", PageReply.workbookType, let bytes) = book else {
            Issue.record("the form is no workbook")
            return
        }
        let workbook = String(decoding: bytes, as: UTF8.self)
        #expect(workbook.contains("<v>4600</v>"))
        #expect(page.text.contains("Размещено 04.12.2026") && workbook.contains("Размещено 04.12.2026"))
    }

    @Test(arguments: Language.allCases)
    func anEmptyListOfMissingCardsSaysWhetherAnyWasOwed(language: Language) async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        func page() async throws -> String {
            guard case .page(_, let page, 200) = try await DueDates().show(node.visit(language)) else { return "" }
            return page.text
        }
        let words = ["No cards were due", "тіркелген жіберушілердің ешқайсысы", "ни один зарегистрированный"]
        func saysSo() async throws -> Bool {
            let text = try await page()
            return words.contains { text.contains($0) }
        }
        #expect(try await !saysSo())
        let forms = node.edition.forms.flatMap(\.indicators)
        node.unknown = Set(forms.filter { $0.sources.contains { $0.measure == .shareHandedIn } }.map(\.code))
        #expect(node.unknown.count == 1)
        #expect(try await saysSo())
    }

    @Test func aFormThatWasPlacedLateStaysMarkedAsLate() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        // 5 December is a Saturday.
        for (day, isLate) in [("2026-12-07", false), ("2026-12-08", true)] {
            node.placedOn = day
            #expect(try await page(node, .en).contains("after its due date, 07.12.2026") == isLate)
            var row = ReportDueAnswer(form: "1-M", period: "2026-11", due: "2026-12-07", isLate: false, lacks: nil)
            row.placed = day
            node.due = [row]
            guard case .page(_, let content, 200) = try await DueDates().show(node.visit(.en)) else {
                Issue.record("the due dates are no page")
                return
            }
            #expect(content.text.contains("published late, on 08.12.2026") == isLate)
        }
    }

    @Test(arguments: Language.allCases)
    func theOtherPagesOpen(language: Language) async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200])
        node.due = [.init(form: "1-M", period: "2026-12", due: "2027-01-05", isLate: false, lacks: nil)]
        node.missing = [
            .init(
                sender: "POL-39", name: "Police <39>", kind: "CR-1", period: "2026-11", code: "V015", severity: "E",
                message: "", remedy: "")
        ]
        let pages: [(any Page, [String: String], String)] = [
            (FormList(), [:], "1-M"), (DueDates(), [:], "05.01.2027"), (DueDates(), [:], "Police &lt;39&gt;"),
        ]
        for (page, names, text) in pages {
            guard case .page(let title, let content, 200) = try await page.show(node.visit(language, names: names))
            else {
                Issue.record("\(page.path) shows no page")
                continue
            }
            #expect(!title.isEmpty && content.text.contains(text), "\(page.path) lacks \(text)")
        }
    }
}
