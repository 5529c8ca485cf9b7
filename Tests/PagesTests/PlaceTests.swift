import TestSupport
import Testing

@testable import Pages

struct PlaceTests {
    /// Pages that other places or scenarios open, and one that only redirects.
    private static let reached: Set = [
        "accounts/{type}/{number}", "cards/{kind}/registered/{number}", "forms/{form}", "import/{part}",
        "personal/{matter}",
    ]

    /// `Tests/Browser/pages` prints each page of this list, and looks for its values on the paper.
    @Test func everyPageIsPrintedInTheBrowser() throws {
        let list = try Repository.text(of: "Tests/Browser/browser/places.py")
        let paths = list.matches(of: /Place\("[^"]+", "[a-z]+", f?"([^"]*)"( \+)?/).map { place in
            // A name behind the text stands for the number of a record.
            String(place.output.1) + (place.output.2 == nil ? "" : "1")
        }
        #expect(paths.count > 70)
        let seen = paths.compactMap { path -> String? in
            let parts = path.prefix { $0 != "?" }.split(separator: "/").map(String.init)
            return PageMatch.find(parts)?.page.path
        }
        #expect(Set(Site.pages.map(\.path)).subtracting(seen).subtracting(Self.reached).sorted() == [])
    }
}
