import Contract
import Law
import Pages
import Testing

/// Checks that every page with a register entry shows its standing.
struct StandingDisplayTests {
    @Test(arguments: Language.allCases)
    func anUndecidedEntryIsShownWithEachMissingFact(language: Language) async throws {
        var standing = StandingAnswer(.conviction, .undecided)
        let words = Labels(en: "Ask <them>.", kk: "Сұраңыз <оларды>.", ru: "Запросите <их>.")
        standing.missing = [.init(reason: "held", card: "2026/00000005", field: "date", words: words)]
        var own = SubjectAnswer.Account(type: "1", number: "1/2026/00000007", state: "CONV")
        var entry = AccountAnswer(type: "1", number: own.number, state: "CONV", subject: "Ахметов Ержан", basis: [])
        (own.standing, entry.standing) = (standing, standing)
        var person = PersonPagesTests.found
        person.accounts = [own]
        person.perhaps = [.init(subject: "18", facts: ComparedFacts(same: ["name"]), accounts: [own])]
        let node = PreparedNode([
            .findPersons: PersonFindAnswer(freshness: [], subjects: [person]).json, .showAccount: entry.json,
            .listAccounts: .values([entry]),
        ])
        let session = NationSession(node: node, language: language, login: "standing-\(language)")
        let gap = standing.missing[0].words(in: language).replacing("<", with: "&lt;").replacing(">", with: "&gt;")
        let found = try await session.send("persons", PersonPagesTests.asked(["iin": PersonPagesTests.iin]))
        #expect(found.html.ranges(of: gap).count == 2, "the person and the possible match")
        for page in ["accounts/{type}", "accounts/{type}/{number}"] {
            let names = ["type": "1", "number": "2026/00000007"]
            #expect(try await session.send(page, PersonPagesTests.reasons, names: names).html.contains(gap))
        }
    }
}
