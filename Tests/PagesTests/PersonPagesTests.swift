import Contract
import Law
import Pages
import Testing

/// Checks the search for persons, and the memory that keeps its answers.
struct PersonPagesTests {
    static let iin = "850707100017"
    static let reasons = ["basis": "75-1/2026", "purpose": "сот алдындағы тексеру"]

    static let found = SubjectAnswer(
        subject: "17", iin: iin, bin: nil, names: ["Ахметов Ержан", "Ахметов <Эржан>"], birth: "1985-07-07",
        records: [.init(number: "2026/00000123", kind: "CR-1", territory: "KZ-39")],
        accounts: [.init(type: "3", number: "3/2026/00000007", state: "WANTED")])
    static let other = SubjectAnswer(
        subject: "204", iin: nil, bin: nil, names: ["Ахметов Ержан"], isOtherSpelling: true, birth: nil, records: [],
        accounts: [])

    static func node(_ subjects: [SubjectAnswer]) -> PreparedNode {
        let freshness = [
            FreshnessAnswer(territory: "KZ-39", frontier: 9, ageSeconds: 5),
            FreshnessAnswer(territory: "KZ-62", frontier: 4, ageSeconds: 3 * 86_400),
        ]
        return PreparedNode([.findPersons: PersonFindAnswer(freshness: freshness, subjects: subjects).json])
    }

    static func asked(_ fields: [String: String]) -> [String: String] { reasons.merging(fields) { $1 } }

    @Test(arguments: Language.allCases)
    func aPersonIsShownWithAccountsAndRecords(language: Language) async throws {
        let session = NationSession(node: Self.node([Self.found]), language: language, login: "person-\(language)")
        let form = try await session.open("persons")
        #expect(form.html.contains("name=\"iin\"") && form.html.contains("name=\"purpose\""))

        let answer = try await session.send("persons", Self.asked(["iin": Self.iin]))
        #expect(answer.status == 200)
        #expect(answer.html.contains("Ахметов Ержан") && answer.html.contains("07.07.1985"))
        #expect(answer.html.contains("/\(language.rawValue)/records/2026/00000123"))
        #expect(answer.html.contains("/\(language.rawValue)/accounts/3/2026/00000007"))
        #expect(answer.html.contains("&lt;Эржан&gt;"))
        let edition = try Catalogue.embedded().newest
        let state = edition.accountTypes.first { $0.code == "3" }?.states.first { $0.code == "WANTED" }
        #expect(answer.html.contains(try #require(state).labels[language]))
    }

    @Test func anAnswerNamesTheTerritoriesWhoseNewestCardsItCanLack() async throws {
        let session = NationSession(node: Self.node([Self.found]), language: .en, login: "fresh")
        let answer = try await session.send("persons", Self.asked(["iin": Self.iin]))
        let late = try #require(try Catalogue.embedded().newest.region("KZ-62")).labels.en
        #expect(answer.html.contains(": 1 / 2.</p>") && answer.html.contains("\(late) (18.12.2026 17:00)"))
    }

    @Test(arguments: Language.allCases)
    func aBlockedPersonIsShownByTheActAlone(language: Language) async throws {
        let act = RestrictionAnswer(matter: 4, state: "blocked", act: "60-p", date: "2026-12-21")
        let entry = AccountAnswer(type: "3", number: "3/2026/00000007", blockedBy: [act])
        let node = PreparedNode([
            .findPersons: PersonFindAnswer(freshness: [], subjects: [.init(subject: "17", blockedBy: [act])]).json,
            .showAccount: entry.json, .listAccounts: .values([AccountAnswer(blockedBy: [act])]),
        ])
        let session = NationSession(node: node, language: language, login: "blocked-\(language)")
        let person = try await session.send("persons", Self.asked(["iin": Self.iin]))
        #expect(person.html.contains("60-p") && !person.html.contains("<table"))
        let names = ["type": "3", "number": "2026/00000007"]
        for page in ["accounts/{type}", "accounts/{type}/{number}"] {
            #expect(try await session.send(page, Self.reasons, names: names).html.contains("60-p"))
        }
    }

    @Test func aReloadAsksNothingAgainAndTheAddressNamesNobody() async throws {
        let node = Self.node([Self.found])
        let session = NationSession(node: node, login: "reload")
        let first = try await session.send("persons", Self.asked(["iin": Self.iin]))
        let again = try await session.open("persons", first.address)
        #expect(again.html == first.html)
        #expect(node.questions.count == 1)
        #expect(!first.address.contains(Self.iin) && !first.address.contains("75-1"))
        #expect(node.questions[0].body?["basis"] == .string("75-1/2026"))
    }

    @Test func aNewQuestionHasTheReasonsOfTheOneBefore() async throws {
        var session = NationSession(node: Self.node([Self.found]), login: "twenty persons")
        let first = try await session.send("persons", Self.asked(["iin": Self.iin]))
        let key = try #require(first.address.split(separator: "=").last.map(String.init))
        let address = "/kk/persons?before=\(key)"
        #expect(first.html.contains("href=\"\(address)\""))
        let next = try await session.open("persons", address)
        #expect(next.html.contains("value=\"75-1/2026\"") && !next.html.contains(Self.iin))
        session.session = "second"
        #expect(try await !session.open("persons", address).html.contains("75-1/2026"))
    }

    @Test func onlyTheSessionThatAskedOpensTheAnswerForTenMinutes() async throws {
        var session = NationSession(node: Self.node([Self.found]), login: "owner")
        let answer = try await session.send("persons", Self.asked(["iin": Self.iin]))
        var thief = session
        thief.login = "other"
        #expect(try await thief.open("persons", answer.address).status == 404)
        var later = session
        later.session = "second"
        #expect(try await later.open("persons", answer.address).status == 404)

        session.now += 599_000
        #expect(try await session.open("persons", answer.address).status == 200)
        session.now += 1_000
        let gone = try await session.open("persons", answer.address)
        #expect(gone.status == 404 && !gone.html.contains("Ахметов"))
        #expect(session.node.questions.count == 1)
    }

    @Test func anOfficerKeepsThirtyAnswersAtMost() async throws {
        let session = NationSession(node: Self.node([Self.found]), login: "many")
        var addresses: [String] = []
        for _ in 0..<31 {
            addresses.append(try await session.send("persons", Self.asked(["iin": Self.iin])).address)
        }
        #expect(try await session.open("persons", addresses[0]).status == 404)
        #expect(try await session.open("persons", addresses[1]).status == 200)
    }

    @Test(arguments: [
        ["iin": iin], ["iin": iin, "basis": "75-1"], asked(["iin": "850707100018"]), asked([:]),
        asked(["surname": "Ахметов", "name": "Ержан", "birth": "7.7.85"]),
        asked(["bin": iin, "surname": "Ахметов"]), asked(["organisation": "Нива", "iin": iin]),
    ])
    func anIncompleteSearchReachesNoNodeAndKeepsTheTypedTexts(fields: [String: String]) async throws {
        let node = Self.node([])
        let page = try await NationSession(node: node, login: "incomplete").send("persons", fields)
        #expect(page.status == 422 && node.questions.isEmpty)
        #expect(page.html.contains("aria-invalid"))
        for text in fields.values { #expect(page.html.contains("value=\"\(text)\"")) }
    }

    @Test func severalPersonsShowNoNumberUntilOneIsChosen() async throws {
        let session = NationSession(node: Self.node([Self.found, Self.other]), login: "several")
        let fields = ["surname": "Ахметов", "name": "Ержан", "birth": "07071985"]
        let list = try await session.send("persons", Self.asked(fields))
        #expect(!list.html.contains(Self.iin) && list.html.contains("subject=204"))
        #expect(session.node.questions[0].body?["birth"] == .string("1985-07-07"))
        let chosen = try await session.open("persons", list.address + "&subject=17")
        #expect(chosen.html.contains(Self.iin))
    }

    @Test func aListThatEndsEarlyAsksForTheDateOfBirth() async throws {
        let answer = PersonFindAnswer(freshness: [], subjects: [Self.found, Self.other], isCut: true)
        let session = NationSession(node: PreparedNode([.findPersons: answer.json]), language: .en, login: "cut")
        let list = try await session.send("persons", Self.asked(["surname": "Ахметов", "name": "Ержан"]))
        #expect(list.html.contains("Search again with the date of birth or the IIN."))
    }

    @Test func onlyLinkedPairsCanBeSeparated() async throws {
        var subject = Self.found
        subject.linked = ["204", "305"]
        subject.bonds = [SubjectPair("17", "204"), SubjectPair("204", "305")]
        var namesake = Self.other
        namesake.subject = "999"
        let session = NationSession(node: Self.node([subject, namesake]), language: .en, login: "linked")
        let list = try await session.send("persons", Self.asked(["surname": "Ахметов", "name": "Ержан"]))
        let page = try await session.open("persons", list.address + "&subject=17")
        #expect(page.html.contains("value=\"17, 204\"") && page.html.contains("value=\"204, 305\""))
        #expect(!page.html.contains("17, 305"))
        // A refused decision shows the same person again.
        let key = try #require(list.address.split(separator: "=").last.map(String.init))
        let refused = try await session.send("persons", ["answer": key, "part": "17-cards", "decision": "part"])
        #expect(refused.status == 422 && refused.html.contains(Self.iin))
    }

    @Test(arguments: Language.allCases)
    func whoIsPerhapsTheSameIsShownWithStateAndDecision(language: Language) async throws {
        var subject = Self.found
        subject.foundBy = ComparedFacts(same: ["paper"])
        subject.perhaps = [
            .init(
                subject: "204", facts: ComparedFacts(same: ["surname", "name"], differs: ["paper"]),
                accounts: [.init(type: "3", number: "3/2026/00000009", state: "WANTED", remarks: ["R306"])])
        ]
        subject.hasTooManyNamesakes = true
        let session = NationSession(node: Self.node([subject]), language: language, login: "perhaps-\(language)")
        let page = try await session.send("persons", Self.asked(["document": "N 1234567"]))
        #expect(session.node.questions[0].body?["document"] == .string("N 1234567"))
        let facts = FactWords.comparison(subject.perhaps[0].facts, in: language)
        #expect(page.html.contains(facts.replacing("'", with: "&#39;")) && page.html.contains("value=\"17, 204\""))
        let found = Labels(en: "Found by", kk: "Сәйкес келгені", ru: "Найдено по признакам")[language]
        #expect(page.html.contains("<dt>\(found)</dt><dd class=\"num\">"), "the name of the row says it, and only once")
        #expect(page.html.contains(FactWords.tooMany[language]))
        let remark = try #require(try Catalogue.embedded().newest.rule("R306")).message[language]
        #expect(page.html.contains(String(remark.dropFirst())), "the reason for the search of the other one is gone")
    }

    @Test func cardsAreGivenToSomebodyElseAndBack() async throws {
        let answer = PersonFindAnswer(freshness: [], subjects: [Self.found])
        let node = PreparedNode([.findPersons: answer.json, .partCards: DecisionAnswer().json])
        for (decision, subject, about) in [("part", 17, 18), ("restore", nil, nil)] as [(String, UInt64?, UInt64?)] {
            let session = NationSession(node: node, language: .en, login: "cards-\(decision)")
            let page = try await session.send("persons", Self.asked(["iin": Self.iin]))
            let key = try #require(page.address.split(separator: "=").last.map(String.init))
            var fields = ["answer": key, "part": "17-cards", "decision": decision, "basis": "expert 75-3"]
            let refused = try await session.send("persons", fields)
            #expect(refused.status == 400 && refused.html.contains("The form names no cards"))
            (fields["records"], fields["about"]) = ("2026/00000123, 2026/00000124", "18")
            #expect(try await session.send("persons", fields).html.contains("remark done"))
            let request = CardPartRequest(
                records: ["2026/00000123", "2026/00000124"], subject: subject, about: about, basis: "expert 75-3")
            #expect(node.questions.last?.body == request.json)
        }
    }

    @Test func aSearchWithoutALineSaysSoAndKeepsTheForm() async throws {
        let problem = ProblemAnswer(code: "no-line", status: 503, title: "No line.", detail: "There is no line.")
        let node = PreparedNode([:], refusing: [.findPersons: problem])
        let session = NationSession(node: node, language: .ru, login: "no-line")
        let page = try await session.send("persons", Self.asked(["iin": Self.iin]))
        #expect(page.status == 503 && page.html.contains("Нет связи с центром"))
        #expect(page.html.contains("value=\"\(Self.iin)\""))
    }
}
