import TestSupport
import Testing

/// Checks that the documents describe the present program, and leave earlier releases to the changelog.
struct HistoryTests {
    static let changelog = "ops/docs/CHANGELOG.md"

    /// Returns the words that name a release or a level by its number. A line break can divide them.
    static func numberedReleases(in text: String) -> [String] {
        guard ["elease", "evel"].contains(where: text[...].includes) else { return [] }
        return text.matches(of: /\b(?:[Rr]elease|[Ll]evel)s?\s+(?:(?:up\s+to|before|below|from|since)\s+)?\d+/)
            .map { String($0.0) }
    }

    /// Returns the words that refer to earlier programs without a number. A prisoner's "earlier release" is no program.
    static func unnumberedReleases(in text: String) -> [String] {
        text.matches(of: /(?i)\b(?:earlier|older|former)\s+(?:releases|programs?|levels?)\b|feature\s+level/)
            .map { String($0.0) }
    }

    /// A module's page can describe its migrations, so only the manual is checked for words without a number.
    @Test func onlyTheChangelogMentionsAnEarlierRelease() throws {
        var found: [String] = []
        for page in try ManualTests.documents() + Repository.files(under: "cluster", suffix: ".md")
        where page != Self.changelog {
            let text = try Repository.text(of: page)
            let isManual = page.hasPrefix("ops/") || page == "README.md"
            let words = Self.numberedReleases(in: text) + (isManual ? Self.unnumberedReleases(in: text) : [])
            found += words.map { "\(page): \($0)" }
        }
        #expect(found == [], "state the present, and move what users must do to \(Self.changelog)")
        #expect(Self.numberedReleases(in: try Repository.text(of: Self.changelog)).count > 5)
    }

    @Test(arguments: [
        "From level 5 on, cards are encrypted.", "Releases up to 6 could store it.", "compared with release\n6",
        "Earlier releases cannot read it.", "It comes from an older program.", "Raise the feature level.",
    ])
    func aMentionIsFound(text: String) {
        #expect((Self.numberedReleases(in: text) + Self.unnumberedReleases(in: text)).count == 1)
    }

    @Test(arguments: [
        "at most 16 levels", "An earlier release may belong to another case.", "Install a newer release.",
    ]
    )
    func otherWordsAreNotFound(text: String) {
        #expect(Self.numberedReleases(in: text) + Self.unnumberedReleases(in: text) == [])
    }
}
