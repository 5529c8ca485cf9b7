import Contract
import Law
import Reports
import Testing

@testable import Pages

/// Checks what the public pages make of the figures that a node has counted for the public.
struct OpenFiguresTests {
    static let edition = Result { try Catalogue.embedded().newest }

    private static func texts(_ node: CountedNode, _ form: String = "1-M") async throws -> [String: String] {
        let files = try await node.site([form]).files
        return Dictionary(
            files.map { ($0.path, String(decoding: $0.bytes, as: UTF8.self)) }, uniquingKeysWith: { first, _ in first })
    }

    @Test func thePublicMapHasBandsInPlaceOfTheCountsOfSettlements() async throws {
        let texts = try await Self.texts(CountedNode(edition: Self.edition.get(), counts: [3, 40, 60]).withDue())
        let map = try JSONReader.read(Array(try #require(texts["en/1-M/2026-11.geojson"]).utf8))
        guard case .array(let features) = map["features"] else {
            Issue.record("the map is empty")
            return
        }
        let settlements = features.compactMap { $0["properties"] }.filter { $0["settlement"] != nil }
        #expect(!settlements.isEmpty)
        #expect(settlements.allSatisfy { $0["at_least"] != nil && $0["1M.01"] == nil })
        #expect(texts["en/1-M/2026-11.csv"]?.contains(",settlement,") == false)
    }

    @Test func aSmallCountOfOffencesIsShownAndTheSiteStatesItsRule() async throws {
        let texts = try await Self.texts(CountedNode(edition: Self.edition.get(), counts: [3, 40, 60]).withDue())
        #expect(texts["hidden.json"] == "[]" && texts["esep.css"]?.isEmpty == false)
        for language in Language.allCases {
            let folder = language.rawValue + "/"
            let page = try #require(texts[folder + "1-M/2026-11.html"])
            #expect(page.contains("<td>3</td>") && !page.contains("<td>·</td>") && !page.contains("<form"))
            #expect(texts[folder + "1-M/2026-11.csv"]?.contains(",KZ-10,,,3\r\n") == true)
            #expect(texts[folder + "about.html"]?.contains(PublicRule.words[language].suffix(40)) == true)
        }
        #expect(texts["en/about.html"]?.contains("The limit of this rule") == true)
    }

    /// From 5 to 10 rounded persons can be a change by one person.
    @Test func aChangeOfFewRoundedPersonsHasNoPercentage() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200]).withDue("11", "2026-Q3", "2025-Q3")
        node.exact = [
            "F11.01 KZ-10 2025-Q3": 5, "F11.01 KZ-10 2026-Q3": 10, "F11.01 KZ-11 2025-Q3": 25,
            "F11.01 KZ-11 2026-Q3": 35,
        ]
        let page = try #require(try await Self.texts(node, "11")["en/11/2026-Q3.html"])
        #expect(page.contains("+40.0") && !page.contains("+100.0"))
        #expect(page.contains("rounded to multiples of 5"))
    }

    @Test func aRevisionShowsTheOldAndTheNewNumberOfTheCountry() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [200]).withDue()
        node.revisions = [(UInt64(2), Int64(22_000), Int64(22_999)), (3, 22_999, 23_000)].map { number, before, after in
            .init(
                revision: number, act: "7", date: node.placedOn, note: "late cards",
                changes: [
                    .init(indicator: "1M.01", territory: "KZ", before: .integer(before), after: .integer(after)),
                    .init(indicator: "1M.01", territory: "KZ-10", before: .integer(7_771), after: .integer(200)),
                ])
        }
        let texts = try await Self.texts(node)
        let page = try #require(texts["en/1-M/2026-11.html"])
        #expect(page.contains("<td>22,999</td><td>23,000</td>") && !page.contains("7,771"))
        #expect(texts["en/1-M/2026-11.csv"]?.contains(",severity,") == true)
        // Both revisions are of the day on which the form was filed.
        #expect(texts["en/feed.atom"]?.contains("<updated>\(node.placedOn)T00:00:02+05:00</updated>") == true)
    }
}
