import Contract
import Law
import Pages
import Testing

/// Checks that pages about a person begin with the answer to "is he wanted?".
struct WantedPageTests {
    private static var search: SubjectAnswer.Account {
        var search = SearchAnswer(since: "2025-10-20")
        (search.measure, search.initiator, search.name) = ("DETAIN", "Police <b>", "Бөкенов Досым")
        var entry = SubjectAnswer.Account(type: "3", number: "3/2026/00000052", state: "WANTED")
        entry.search = search
        entry.tie = CardTie(statesNumber: false, statesPaper: false, facts: ComparedFacts(same: ["surname", "name"]))
        return entry
    }

    private static func page(_ answer: PersonFindAnswer, _ language: Language, _ login: String) async throws -> String {
        let searches = answer.subjects.flatMap { person in
            person.accounts.filter(\.isOpenSearch).map { WantedAnswer.Search($0, of: person.subject, isMeant: true) }
                + person.perhaps.map { WantedAnswer.Search($0.accounts[0], of: $0.subject, isMeant: false) }
        }
        let verdict = WantedAnswer(searches: searches, gaps: answer.unreadRecords == nil ? [] : [.unreadable])
        let node = PreparedNode([.findPersons: answer.answering(verdict).json])
        return try await NationSession(node: node, language: language, login: "\(login)-\(language)")
            .send("persons", PersonPagesTests.asked(["iin": PersonPagesTests.iin])).html
    }

    @Test(arguments: Language.allCases)
    func theAnswerStandsAboveEverythingElse(language: Language) async throws {
        var person = PersonPagesTests.found
        (person.accounts, person.isCertain) = (
            [.init(type: "1", number: "1/2026/00000001", state: "SUSP"), Self.search], true
        )
        let html = try await Self.page(PersonFindAnswer(freshness: [], subjects: [person]), language, "first")
        let head = Labels(en: "WANTED: DETAIN", kk: "ІЗДЕУДЕ: ҰСТАУ", ru: "В РОЗЫСКЕ: ЗАДЕРЖАТЬ")[language]
        #expect(html.contains("answered\"><section class=\"wanted wanted\"") && html.contains(">\(head)</h1>"))
        #expect(html.ranges(of: "<h1").count == 1)
        #expect(html.contains("Police &lt;b&gt;") && !html.contains("Police <b>"))
        let rows = try ["3/2026/00000052", "1/2026/00000001"].map { number in
            try #require(html.firstRange(of: "class=\"num\">\(number)")).lowerBound
        }
        #expect(rows[0] < rows[1])
    }

    @Test func theQuickCheckShowsTheVerdictAndOffersAllRecords() async throws {
        let wanted = WantedAnswer(searches: [.init(Self.search, of: "17", isMeant: true)])
        let node = PreparedNode([.checkWanted: WantedCheckAnswer(wanted: wanted, freshness: []).json])
        let html = try await NationSession(node: node, language: .en, login: "quick")
            .send("persons", PersonPagesTests.asked(["organisation": "Нива", "scope": "wanted"])).html
        #expect(html.contains(">WANTED: DETAIN</h1>") && html.contains("name=\"organisation\" value=\"Нива\""))
        #expect(node.questions.map { $0.body?["organisation"] } == [.string("Нива")])
    }

    @Test func somebodyWhoIsPerhapsTheSameIsNamedAndCanBeOpened() async throws {
        var person = PersonPagesTests.found
        person.accounts = []
        person.perhaps = [.init(subject: "204", facts: ComparedFacts(same: ["surname"]), accounts: [Self.search])]
        let html = try await Self.page(PersonFindAnswer(freshness: [], subjects: [person]), .en, "perhaps-wanted")
        #expect(html.contains("PERHAPS WANTED</h1><ul><li>Бөкенов Досым</li><li>The card has no IIN"))
        #expect(html.contains("/en/accounts/3/2026/00000052"))
    }

    @Test func aRowIsNotMoreCertainThanTheBanner() async throws {
        var (holder, other) = (PersonPagesTests.found, PersonPagesTests.found)
        (holder.accounts, other.accounts, other.subject) = ([], [Self.search], "204")
        let verdict = WantedAnswer(searches: [.init(Self.search, of: other.subject, isMeant: false)])
        let answer = PersonFindAnswer(freshness: [], subjects: [holder, other]).answering(verdict)
        let html = try await NationSession(node: PreparedNode([.findPersons: answer.json]), language: .en, login: "row")
            .send("persons", PersonPagesTests.asked(["iin": PersonPagesTests.iin])).html
        #expect(html.contains("<b class=\"wanted perhaps\">PERHAPS WANTED</b>") && !html.contains("WANTED: DETAIN"))
    }

    @Test func anIncompleteAnswerDoesNotSayThatNobodyWasFound() async throws {
        var answer = PersonFindAnswer(freshness: [], subjects: [])
        #expect(try await Self.page(answer, .en, "nobody").contains("Not wanted</h1>"))
        answer.unreadRecords = 2
        let html = try await Self.page(answer, .en, "unread")
        #expect(html.contains("NOT KNOWN WHETHER WANTED") && !html.contains("No person or organisation was found"))
    }
}
