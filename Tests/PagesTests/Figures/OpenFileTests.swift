import Contract
import Foundation
import Law
import Testing

@testable import Pages

/// Checks the files of the public site that other programs read.
struct OpenFileTests {
    static let edition = Result { try Catalogue.embedded().newest }

    /// Returns the files of a site, by their paths.
    static func site(
        _ terms: OpenTerms = OpenTerms(), gaps: [ReportRunAnswer.MissingSource] = []
    ) async throws -> [String: [UInt8]] {
        var node = CountedNode(edition: try edition.get(), counts: [3, 40, 60])
        node.gaps = gaps
        node.due = [.init(form: "1-M", period: "2026-11", due: "2026-12-07", isLate: false, lacks: nil)]
        let site = try await OpenSite(
            forms: ["1-M"], terms: terms, node: node, catalogue: Catalogue(editions: [node.edition]),
            now: 1_797_750_000_000)
        return Dictionary(site.files.map { ($0.path, $0.bytes) }, uniquingKeysWith: { first, _ in first })
    }

    /// Returns the figures of a CSV file by indicator, territory, breakdown and code. An unknown figure is empty.
    static func figures(in csv: [UInt8]?) throws -> [[String]: String] {
        let rows = String(decoding: try #require(csv), as: UTF8.self).split(whereSeparator: \.isNewline).dropFirst()
        let cells = rows.map { $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init) }
        // A label can contain commas, so the cells after it are counted from the end.
        var figures: [[String]: String] = [:]
        for row in cells { figures[[row[3]] + Array(row.dropLast().suffix(3))] = row[row.count - 1] }
        return figures
    }

    private static func list(_ value: JSONValue?) -> [JSONValue] {
        guard case .array(let elements) = value else { return [] }
        return elements
    }

    /// Returns the codes of a dimension in JSON-stat.
    private static func codes(_ dimension: String, of dataset: JSONValue) -> [String] {
        list(dataset["dimension"]?[dimension]?["category"]?["index"]).compactMap { code in
            guard case .string(let text) = code else { return nil }
            return text
        }
    }

    private static let gaps: [ReportRunAnswer.MissingSource] = [
        .init(code: "KZ-11", name: "Akmola Region (no line)", territory: "KZ-11"),
        .init(code: "KUI-75", name: "Police of Almaty", territory: "KZ-75"),
    ]

    static let folder = ProcessInfo.processInfo.environment["ESEP_SITE"]

    /// `Tests/Interop/opendata` lets other programs read these files.
    @Test(.enabled(if: folder != nil, "only with ESEP_SITE"))
    func theSiteIsWrittenForOtherPrograms() async throws {
        let folder = URL(fileURLWithPath: try #require(Self.folder), isDirectory: true)
        var node = CountedNode(edition: try Self.edition.get(), counts: [3, 40, 60])
            .withDue("1-M", "2026-11", "2026-H1", "2026-9M", "2025")
        (node.gaps, node.unknown) = (Self.gaps, ["1M.03"])
        node.furtherParts = [("articles.code", "CC-188", 237), ("articles.code", "CC-99-ATTEMPT", 1)]
        node.formerCounts = ["2025"]
        for (path, bytes) in try await node.site().files.map({ ($0.path, $0.bytes) }) {
            let file = folder.appendingPathComponent(path)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(bytes).write(to: file)
        }
    }

    @Test(arguments: Language.allCases)
    func jsonStatHasTheFiguresOfTheTable(language: Language) async throws {
        let files = try await Self.site()
        let path = language.rawValue + "/1-M/2026-11."
        let figures = try Self.figures(in: files[path + "csv"]).filter { $0.key[2].isEmpty }
        let dataset = try JSONReader.read(try #require(files[path + "jsonstat.json"]))
        let places = Self.codes("indicator", of: dataset).flatMap { indicator in
            Self.codes("territory", of: dataset).map { [indicator, $0, "", ""] }
        }
        #expect(places.count == figures.count && places.count > 20)
        let values = Self.list(dataset["value"]).map { value in value == .null ? "" : value.line }
        #expect(values == places.map { figures[$0] ?? "absent" })
        #expect(dataset["extension"]?["next_due"]?.line.hasPrefix("\"2027-01-") == true)
    }

    @Test func jsonStatHasTheBreakdownsInAnotherFile() async throws {
        let files = try await Self.site()
        let figures = try Self.figures(in: files["kk/1-M/2026-11.csv"])
        let dataset = try JSONReader.read(try #require(files["kk/1-M/2026-11.parts.jsonstat.json"]))
        let parts = Self.codes("part", of: dataset)
        #expect(parts.first == "_T" && parts.contains("severity:GRAVE"))
        #expect(parts.count == figures.count { $0.key[0] == "1M.01" && $0.key[1] == "KZ" })
        let values = Self.list(dataset["value"]).map(\.line)
        for (part, value) in zip(parts, values) {
            let place = part == "_T" ? ["", ""] : part.split(separator: ":").map(String.init)
            #expect(figures[["1M.01", "KZ"] + place] == value, "\(part)")
        }
    }

    @Test func theDescriptionNamesEachColumnOfTheCSV() async throws {
        let files = try await Self.site()
        let csv = String(decoding: try #require(files["kk/1-M/2026-11.csv"]), as: UTF8.self)
        let description = try JSONReader.read(try #require(files["kk/1-M/2026-11.csv-metadata.json"]))
        guard case .array(let columns) = description["tableSchema"]?["columns"] else {
            Issue.record("the description has no columns")
            return
        }
        let names = columns.compactMap { column -> String? in
            guard case .string(let name) = column["name"], column["titles"] == .string(name) else { return nil }
            return name
        }
        #expect(csv.hasPrefix(names.joined(separator: ",") + "\r\n"))
        #expect(description["url"] == .string("2026-11.csv"))
    }

    /// Programs refuse a line that lacks a required value.
    @Test func linesAboutMissingDataFitTheDescription() async throws {
        let files = try await Self.site(gaps: Self.gaps)
        let csv = String(decoding: try #require(files["en/1-M/2026-11.csv"]), as: UTF8.self)
        let description = try JSONReader.read(try #require(files["en/1-M/2026-11.csv-metadata.json"]))
        let columns = Self.list(description["tableSchema"]?["columns"])
        let lines = csv.split(whereSeparator: \.isNewline).filter { $0.contains(",missing,") }
        #expect(lines.count == 2)
        for line in lines {
            let cells = line.split(separator: ",", omittingEmptySubsequences: false)
            #expect(cells.count == columns.count)
            for (column, cell) in zip(columns, cells) where cell.isEmpty {
                #expect(column["required"] == .bool(false), "\(column)")
            }
        }
    }

    @Test func sdmxHasTheFiguresOfTheTableAndExplainsItsCodes() async throws {
        let files = try await Self.site()
        let figures = try Self.figures(in: files["ru/1-M/2026-11.csv"])
        let data = String(decoding: try #require(files["ru/1-M/2026-11.sdmx.xml"]), as: UTF8.self)
        let structure = String(decoding: try #require(files["ru/1-M/2026-11.structure.xml"]), as: UTF8.self)
        let series = data.split(separator: "\n").filter { $0.hasPrefix("<gen:Series>") }
        #expect(series.count == figures.count)
        for (place, value) in figures {
            let codes = [place[0].replacing(".", with: "_"), place[1], place[3].isEmpty ? "_T" : place[3]]
            let own = series.first { line in codes.allSatisfy { line.contains("value=\"\($0)\"/>") } }
            #expect(own?.contains("<gen:ObsValue value=\"\(value.isEmpty ? "NaN" : value)\"/>") == true, "\(place)")
            #expect(codes.allSatisfy { structure.contains("<str:Code id=\"\($0)\">") }, "\(place)")
        }
    }

    @Test func eachFileNamesTheContactAndTheLicence() async throws {
        let terms = OpenTerms(contact: "figures@example.kz", licence: "https://example.kz/licence")
        let files = try await Self.site(terms)
        for ending in ["html", "csv-metadata.json", "jsonstat.json", "sdmx.xml", "geojson"] {
            let file = String(decoding: try #require(files["en/1-M/2026-11." + ending]), as: UTF8.self)
            #expect(file.contains(terms.contact) && file.contains(terms.licence), "\(ending)")
        }
        let page = String(decoding: try #require(files["en/1-M/2026-11.html"]), as: UTF8.self)
        #expect(page.contains("Next release: 2026, due on "))
        let silent = try await Self.site()
        let other = String(decoding: try #require(silent["en/1-M/2026-11.html"]), as: UTF8.self)
        #expect(!other.contains("Licence") && !other.contains("Contact"))
    }

    @Test func eachFileNamesWhoseDataAreMissing() async throws {
        let files = try await Self.site(gaps: Self.gaps)
        let own = files.filter {
            $0.key.hasPrefix("en/1-M/2026-11.") && !$0.key.hasSuffix(".structure.xml") && !$0.key.hasSuffix(".xlsx")
        }
        #expect(own.count > 8)
        for (path, bytes) in own {
            let file = String(decoding: bytes, as: UTF8.self)
            #expect(file.contains("Akmola Region (no line)") && file.contains("Police of Almaty"), "\(path)")
        }
    }

    /// A body of KZ-75 has not sent everything, so the whole country is incomplete, too.
    @Test func aNumberThatLacksDataIsMarkedForPrograms() async throws {
        let files = try await Self.site(gaps: Self.gaps)
        let dataset = try JSONReader.read(try #require(files["en/1-M/2026-11.jsonstat.json"]))
        let codes = Self.codes("territory", of: dataset)
        let marks = ["KZ", "KZ-10", "KZ-75", "KZ-79"].map { code in
            codes.firstIndex(of: code).flatMap { dataset["status"]?[String($0)]?.line } ?? ""
        }
        #expect(marks == [#""P""#, "", #""P""#, ""])
        let data = String(decoding: try #require(files["en/1-M/2026-11.sdmx.xml"]), as: UTF8.self)
        let series = data.split(separator: "\n").filter { $0.contains("\"KZ-75\"") && $0.contains("\"1M_01\"") }
        #expect(series.count == 1 && series[0].contains("<gen:Value id=\"OBS_STATUS\" value=\"P\"/>"))
    }

    /// KZ-10 has no line, and KZ-11 has sent everything.
    @Test func aTerritoryWithoutALineHasNoZeros() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200]).withDue()
        for territory in ["KZ-10", "KZ-11"] {
            for indicator in ["1M.01", "1M.02", "1M.03"] { node.exact["\(indicator) \(territory)"] = 0 }
        }
        node.gaps = [.init(code: "KZ-10", name: "Abai Region", territory: "KZ-10")]
        let site = try await node.site()
        let files = Dictionary(site.files.map { ($0.path, $0.bytes) }, uniquingKeysWith: { first, _ in first })
        let figures = try Self.figures(in: files["en/1-M/2026-11.csv"])
        #expect(figures[["1M.01", "KZ-10", "", ""]] == "" && figures[["1M.01", "KZ-11", "", ""]] == "0")
        let dataset = try JSONReader.read(try #require(files["en/1-M/2026-11.jsonstat.json"]))
        let place = try #require(Self.codes("territory", of: dataset).firstIndex(of: "KZ-10"))
        #expect(Self.list(dataset["value"])[place] == .null)
        #expect(dataset["status"]?[String(place)] == .string("M"))
    }

    /// A figure that no body has submitted is unknown: there may have been cases.
    @Test func aFigureThatNobodyHasSubmittedIsNotDescribedAsNoCases() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200]).withDue()
        node.unknown = ["1M.02"]
        let site = try await node.site()
        func text(_ ending: String) throws -> String {
            let file = try #require(site.files.first { $0.path == "en/1-M/2026-11." + ending })
            return String(decoding: file.bytes, as: UTF8.self)
        }
        #expect(try text("sdmx.xml").contains("<gen:Value id=\"OBS_STATUS\" value=\"M\"/>"))
        #expect(try text("structure.xml").contains("No cases or no data"))
        #expect(try text("csv-metadata.json").contains("no cases or no data"))
    }

    /// A centre gets entries every minute. They must not change the files of placed periods.
    @Test func theFilesStayTheSameWhileTheLogOfTheCentreGrows() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200]).withDue()
        func files() async throws -> [String: [UInt8]] {
            let site = try await node.site()
            return Dictionary(site.files.map { ($0.path, $0.bytes) }, uniquingKeysWith: { first, _ in first })
        }
        let before = try await files()
        node.position += 1
        node.moment = "2026-12-20T07:01:00.000Z"
        node.openQuestions = 7
        let changed = try await files().filter { before[$0.key] != $0.value }
        #expect(changed.keys.sorted() == [])
    }

    @Test(arguments: Language.allCases)
    func theFeedLeadsToEachTable(language: Language) async throws {
        let files = try await Self.site()
        let folder = language.rawValue + "/"
        let feed = String(decoding: try #require(files[folder + "feed.atom"]), as: UTF8.self)
        #expect(feed.contains("<entry><id>urn:x-esep:\(language.rawValue):1-M/2026-11</id>"))
        #expect(feed.contains("<updated>2026-12-04T00:00:00+05:00</updated><link href=\"1-M/2026-11.html\"/>"))
        #expect(files[folder + "1-M/2026-11.html"] != nil)
        let index = String(decoding: try #require(files[folder + "index.html"]), as: UTF8.self)
        #expect(index.contains("href=\"../\(language.rawValue)/feed.atom\""))
    }
}
