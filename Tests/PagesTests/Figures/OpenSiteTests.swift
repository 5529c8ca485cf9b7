import Contract
import Law
import Synchronization
import Testing

@testable import Pages

/// Checks which pages the public site has, and which periods they compare.
struct OpenSiteTests {
    @Test func aFormThatIsNotPlacedHasNoPageAndAChangedOneOnlyItsFiledCounts() async throws {
        var node = CountedNode(edition: try OpenFiguresTests.edition.get(), counts: [200])
        node.isPlaced = false
        let early = try await node.withDue().site()
        #expect(!early.files.contains { $0.path.contains("1-M") } && early.refusals.isEmpty)
        node.isPlaced = true
        node.checks = [Self.change]
        let changed = try await node.withDue().site()
        #expect(changed.refusals.map(\.period) == ["2026-11"])
        let own = changed.files.filter { $0.path.contains("1-M") }
        #expect(Set(own.map(\.path)) == Set(["en", "kk", "ru"].map { $0 + "/1-M/2026-11.html" }))
        let page = String(decoding: own.first { $0.path.hasPrefix("en") }?.bytes ?? [], as: UTF8.self)
        #expect(page.contains("A revision can change") && page.contains("The whole country</th><td>23,000"), "\(page)")
    }

    /// Node that notes how many reports it was asked for.
    private final class AskedNode: Asking {
        let node: CountedNode
        let reports = Mutex(0)

        init(_ node: CountedNode) { self.node = node }

        func ask(
            _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
        ) async throws(ProblemAnswer) -> JSONValue {
            if operation == .runReport { reports.withLock { $0 += 1 } }
            return try await node.ask(operation, names: names, query: query, body: body)
        }
    }

    @Test func aPageIsCountedOnceForAllLanguages() async throws {
        var counted = CountedNode(edition: try OpenFiguresTests.edition.get(), counts: [200])
        let edition = counted.edition
        let region = edition.regions[0]
        counted.gaps = [.init(code: region.code, name: region.labels.en, territory: region.code)]
        let node = AskedNode(counted.withDue("1-M", "2026-10", "2026-11"))
        let site = try await OpenSite(
            forms: ["1-M"], node: node, catalogue: Catalogue(editions: [edition]), now: 1_797_750_000_000)
        #expect(node.reports.withLock { $0 } == 2)
        let form = try #require(edition.form("1-M"))
        let severities = try #require(edition.codeList("severity")).codes
        for language in Language.allCases {
            let file = try #require(site.files.first { $0.path == "\(language.rawValue)/1-M/2026-11.json" })
            let report = try ReportRunAnswer(json: JSONReader.read(file.bytes))
            #expect(report.name == form.labels[language])
            #expect(report.figures.first?.label == form.indicators[0].labels[language])
            #expect(report.parts.map(\.codeLabel) == severities.map { $0.labels[language] })
            #expect(report.missing.map(\.name) == [region.labels[language]])
        }
    }

    @Test func aWatchWritesTheFormsAgainOnlyIfTheCentreOrTheDayHasChanged() async throws {
        func stamp(at position: UInt64?, after milliseconds: UInt64 = 0) async throws -> OpenPersons.Stamp? {
            let list = PreparedNode([
                .listPublished: PublishedListAnswer(entries: [], next: nil, position: position).json
            ])
            let now = 1_797_750_000_000 + milliseconds
            return try await OpenPersons(node: list, catalogue: Catalogue.embedded(), now: now).stamp
        }
        let first = try #require(try await stamp(at: 41))
        #expect(try await stamp(at: 41, after: 60_000) == first)
        #expect(try await stamp(at: 42) != first)
        #expect(try await stamp(at: 41, after: 86_400_000) != first)
        #expect(try await stamp(at: nil) == nil)
    }

    @Test func aFormThatCannotBeCountedDoesNotStopTheOthers() async throws {
        var node = CountedNode(edition: try OpenFiguresTests.edition.get(), counts: [200])
        node.due = node.withDue("1-M").due + node.withDue("1-N").due
        func site() async throws -> OpenSite { try await node.site(["1-M", "1-N"]) }
        node.problem = ("1-N", ProblemAnswer(code: "refused", status: 422, title: "", detail: "It lacks a card."))
        let others = try await site()
        #expect(others.files.contains { $0.path == "kk/1-M/2026-11.html" })
        #expect(others.refusals == [.init(form: "1-N", period: "2026-11", reason: "It lacks a card")])
        // These answers do not say whether the published figures are right, so no file may be deleted.
        for status in [401, 403, 429, 503] {
            node.problem = ("1-N", ProblemAnswer(code: "other", status: status, title: "", detail: ""))
            await #expect(throws: ProblemAnswer.self, "\(status)") { _ = try await site() }
        }
    }

    /// No act covers the new figures of a changed period, on any page.
    @Test func aChangedFigureIsMissingInTheHistoryOfOtherPeriods() async throws {
        var node = CountedNode(edition: try OpenFiguresTests.edition.get(), counts: [200]).withDue(
            "1-M", "2026-11", "2025-11")
        func page(_ period: String) async throws -> String? {
            let site = try await node.site()
            let file = site.files.first { $0.path == "en/1-M/\(period).html" }
            return file.map { String(decoding: $0.bytes, as: UTF8.self) }
        }
        #expect(try await page("2025-11")?.contains("22,860") == true)
        #expect(try await page("2026-11")?.contains("22,860") == true)
        node.checks = [Self.change]
        node.checkedPeriod = "2025-11"
        #expect(try await page("2025-11")?.contains("A revision can change") == true)
        let other = try #require(try await page("2026-11"))
        #expect(other.contains("23,000") && !other.contains("22,860"))
    }

    /// A year without one of the territories is not compared with a complete one.
    @Test(arguments: ["2025-11", "2026-11"])
    func periodsOfOtherTerritoriesAreNotCompared(lacking: String) async throws {
        var node = CountedNode(edition: try OpenFiguresTests.edition.get(), counts: [200]).withDue(
            "1-M", "2026-11", "2025-11")
        node.gaps = [.init(code: "KZ-10", name: "Abai Region", territory: "KZ-10")]
        node.gapPeriod = lacking
        let site = try await node.site()
        let pages = try ["2025-11", "2026-11"].map { period in
            let file = try #require(site.files.first { $0.path == "en/1-M/\(period).html" })
            return String(decoding: file.bytes, as: UTF8.self)
        }
        #expect(pages.map { $0.contains("19 of 20 territories") } == [lacking == "2025-11", lacking == "2026-11"])
        #expect(pages[0].contains("22,860") && pages[1].contains("23,000"))
        #expect(pages[1].contains("22,860") == (lacking == "2026-11"), "the chart has each complete year")
        #expect(!pages[1].contains("year on year") && !pages[1].contains("Year-on-year"))
    }

    @Test func eachPublicWorkbookHasTheLetterheadInItsLanguage() async throws {
        var node = CountedNode(edition: try OpenFiguresTests.edition.get(), counts: [200])
        node.due = node.withDue("1-M", "2025").due
        let books = try await node.site().files.filter { $0.path.hasSuffix(".xlsx") }
        for (folder, country) in [("kk/", "Қазақстан Республикасы"), ("ru/", "Республика Казахстан")] {
            let texts = books.filter { $0.path.hasPrefix(folder) }.map { String(decoding: $0.bytes, as: UTF8.self) }
            #expect(texts.count > 1 && texts.allSatisfy { $0.contains(">\(country)<") }, "\(books.map(\.path))")
        }
    }

    @Test func eachPlacedPeriodHasAPageAndALink() async throws {
        var node = CountedNode(edition: try OpenFiguresTests.edition.get(), counts: [200])
        let periods = ["2020-06": "2020-06", "2025": "2025", "2026-H1": "2026-S1", "2026-9M": "2026-01-01/P9M"]
        node.due = periods.keys.flatMap { node.withDue("1-M", $0).due } + node.withDue("1-N", "2026-Q3").due
        let site = try await node.site()
        func text(_ path: String) throws -> String {
            String(decoding: try #require(site.files.first { $0.path == path }, "\(path)").bytes, as: UTF8.self)
        }
        for (period, inSDMX) in periods {
            #expect(try text("kk/index.html").contains("1-M/\(period).html"))
            #expect(try text("ru/1-M/\(period).html").contains("\(period).xlsx"))
            #expect(try text("en/1-M/\(period).sdmx.xml").contains("<gen:ObsDimension value=\"\(inSDMX)\"/>"))
        }
        #expect(try text("ru/1-M/2025.xlsx").contains("Страница &amp;P из &amp;N"))
        #expect(site.unnamedForms == ["1-N"] && site.files.count { $0.path.contains("/1-N/") } == 3)
        #expect(try text("kk/index.html").contains("1-N/2026-Q3.html"), "letters refer to this form, too")
        #expect(try text("en/1-N/2026-Q3.html").contains("23,000"))
        #expect(try await !node.site([]).files.contains { $0.path.contains("2026") }, "only persons were asked for")
    }

    private static let change = ReportRunAnswer.Check(
        code: "V901", severity: "E", message: "changed", indicator: "1M.01", territory: "KZ", cut: "", expected: 1,
        found: 2)
}
