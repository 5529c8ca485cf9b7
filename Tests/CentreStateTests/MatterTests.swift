import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// Life stories in which a decision or an ending must reach further than the card that it names.
struct MatterTests {
    private static let named = StatedPerson("Бөкенов Досым", birth: "1985-07-07")
    private static let citizen = StatedPerson("Бөкенов Досым", birth: "1985-07-07", iin: "850707100017")
    private static let byOwnWords = ["person.identity_kind": "WORDS"]
    private static let withoutPapers: [StoryCard] = [
        .suspect("P1", named, byOwnWords), .search("W1", named, byOwnWords),
        StoryCard(
            "FP-1", "F1", named,
            ["case_no": "75-1", "reason": "DETAINED", "taken_at": "2025-02-05"].merging(byOwnWords) { $1 }),
    ]

    // MARK: A decision reaches the one person whom it can mean

    @Test(arguments: StoryCentre.Order.allCases)
    func aManWithoutPapersIsClearedByHisName(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, Self.withoutPapers + [.decision("D1", Self.named)])
        #expect(try centre.says("1", of: "P1") == "TERM" && centre.says("2", of: "F1") == "REHAB")
        #expect(try centre.says("3", of: "W1") == "WANTED R306 TERM 2025-04-07")
        #expect(try centre.findings("R311", "R322") == [])
        #expect(try centre.fixture.persons().count == 2, "the decision joins no persons")
        try centre.cancel("D1")
        #expect(try centre.says("1", of: "P1") == "SUSP" && centre.says("3", of: "W1") == "WANTED")
    }

    /// The card of the search lacks the passport, so it describes a third person.
    @Test(arguments: StoryCentre.Order.allCases, [true, false])
    func aForeignerBornOnTheFirstOfJanuaryIsClearedByHisName(order: StoryCentre.Order, hasPaper: Bool) throws {
        let foreigner = StatedPerson("Хан Али", birth: "1990-01-01", paper: "AB1234567", country: "AF")
        let listed = StatedPerson("Хан Али", birth: "1990-01-01")
        let centre = try StoryCentre(
            order, [.suspect("P1", foreigner), .search("W1", hasPaper ? foreigner : listed), .decision("D1", listed)])
        #expect(try centre.says("1", of: "P1") == "TERM")
        #expect(try centre.says("3", of: "W1") == "WANTED R306 TERM 2025-04-07")
        #expect(try centre.findings("R311", "R322") == [])
    }

    private static func corpse(_ person: StatedPerson) -> [StoryCard] {
        let missing = StatedPerson("Бөкенов Досым Серікұлы", birth: nil)
        return [
            StoryCard("MS-1", "M1", missing, ["missing_kind": "MISS", "doc_date": "2025-02-05"]),
            StoryCard("UC-2", "U2", person, ["outcome": "IDENT", "date": "2025-04-20", "missing_ref": "MVD/M1"]),
        ]
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aCorpseEndsTheSearchOfANeighbourWhoKnewNoBirthday(order: StoryCentre.Order) throws {
        let dead = StatedPerson("Бөкенов Досым Серікұлы", birth: "1985-07-07", iin: "850707100017")
        let centre = try StoryCentre(order, Self.corpse(dead))
        #expect(try centre.says("4", of: "M1") == "FOUND-D" && centre.findings("R313", "R322") == [])
    }

    @Test(arguments: StoryCentre.Order.allCases)
    func aCourtActWithoutThePassportConvictsTheOnlySuspect(order: StoryCentre.Order) throws {
        let listed = StatedPerson("Хан Али", birth: "1990-01-01")
        let cards: [StoryCard] = [
            .suspect("P1", StatedPerson("Хан Али", birth: "1990-01-01", paper: "AB1234567")),
            .verdict("C1", listed, "FINE"),
            StoryCard("CT-2", "S1", listed, ["case_no": "75-1", "event": "SPENT", "date": "2026-01-05"]),
        ]
        let centre = try StoryCentre(order, cards)
        #expect(try centre.says("1", of: "P1") == "SPENT" && centre.says("1", of: "C1") == "SPENT")
        #expect(try centre.findings("R310", "R322") == [])
    }

    // MARK: Somebody tries to pass a check, or is stopped wrongly

    /// Only the son has given fingerprints, so he is alone on that account.
    @Test(arguments: StoryCentre.Order.allCases, [true, false])
    func aDecisionThatFitsFatherAndSonWaitsForAnOfficial(order: StoryCentre.Order, areSame: Bool) throws {
        let father = StatedPerson("Бөкенов Досым", birth: "1952-03-14", iin: "520314100012")
        let prints = StoryCard(
            "FP-1", "F2", Self.citizen, ["case_no": "75-1", "reason": "DETAINED", "taken_at": "2025-02-05"])
        let cards: [StoryCard] = [
            .suspect("P1", father), .suspect("P2", Self.citizen), prints, .search("W1", father),
            .decision("D1", StatedPerson("Бөкенов Досым", birth: nil)),
        ]
        let centre = try StoryCentre(order, cards)
        #expect(try centre.says("1", of: "P1") == "SUSP R322" && centre.says("1", of: "P2") == "SUSP R322")
        #expect(try centre.says("2", of: "F2") == "DETAINED R322" && centre.says("3", of: "W1") == "WANTED R322")
        #expect(try centre.findings("R311", "R322") == ["R322 D1"])
        #expect(try centre.pairs() == ["R322", "R322"] && centre.pairsOnDesk() == 1)
        try centre.decide("D1", areSame ? "P2" : "P1", areSame: areSame)
        #expect(try centre.says("1", of: "P1") == "SUSP" && centre.says("3", of: "W1") == "WANTED")
        #expect(try centre.says("1", of: "P2") == "TERM" && centre.says("2", of: "F2") == "REHAB")
        #expect(try centre.findings("R311", "R322") == [] && centre.pairs() == [])
    }

    @Test(arguments: StoryCentre.Order.allCases)
    func aManWhoGaveHisBrothersNameIsNotClearedWithTheBrother(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, Self.withoutPapers + [.decision("D1", Self.citizen)])
        #expect(try centre.says("1", of: "P1") == "SUSP R322" && centre.findings("R311", "R322") == ["R322 D1"])
        try centre.decide("D1", "P1", areSame: false)
        #expect(try centre.says("3", of: "W1") == "WANTED" && centre.findings("R311", "R322") == ["R311 D1"])
    }

    @Test(arguments: StoryCentre.Order.allCases)
    func aNamesakeIsNotClearedWhenTheCardOfTheOtherSuspectComesLate(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(
            order, Self.withoutPapers + [.decision("D1", Self.named), .suspect("P2", Self.named)])
        #expect(try centre.says("1", of: "P1") == "SUSP" && centre.says("1", of: "P2") == "TERM")
        #expect(try centre.says("2", of: "F1") == "DETAINED" && centre.says("3", of: "W1") == "WANTED")
    }

    @Test func aCaseWithoutANumberClearsNoNamesake() throws {
        let cards: [StoryCard] = [
            .suspect("P1", Self.named, in: "б/н", Self.byOwnWords), .decision("D1", Self.named, in: "б/н"),
        ]
        #expect(try StoryCentre(.asWritten, cards).says("1", of: "P1") == "SUSP")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func theCorpseOfAManWithAnotherFatherEndsNoSearch(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, Self.corpse(StatedPerson("Бөкенов Досым Маратұлы", birth: "1985-07-07")))
        #expect(try centre.says("4", of: "M1") == "WANTED R322" && centre.findings("R313", "R322") == ["R322 U2"])
        #expect(try centre.pairs() == ["R322"] && centre.pairsOnDesk() == 1)
    }

    @Test func aCitizenWhoIsPerhapsWantedIsOnTheDeskUntilAnOfficialDecides() throws {
        let fine = StoryCard("AD-1", "A1", Self.citizen, ["outcome": "FINE", "in_force": "2025-05-05"])
        let centre = try StoryCentre(.asWritten, [.search("W1", Self.named, Self.byOwnWords)])
        #expect(try centre.pairsOnDesk() == 0)
        try centre.send(fine)
        #expect(try centre.pairsOnDesk() == 1 && centre.pairs() == ["R323"])
        try centre.decide("W1", "A1", areSame: false)
        #expect(try centre.pairsOnDesk() == 0 && centre.pairs() == [])
    }

    @Test func aSearchInAnotherCaseDoesNotFollowTheChoiceBetweenTwoNamesakes() throws {
        let (name, birth) = ("Бөкенов Досым Серікұлы", "1985-07-07")
        let unnumbered = StatedPerson(name, birth: birth)
        let cards: [StoryCard] = [
            .suspect("P1", StatedPerson(name, birth: birth, iin: "850707100017"), in: "10-1"),
            .suspect("P2", StatedPerson(name, birth: birth, iin: "850707100027"), in: "10-2"),
            .suspect("P3", unnumbered),
        ]
        let centre = try StoryCentre(.asWritten, cards)
        try centre.decide("P1", "P2", areSame: false)
        try centre.decide("P1", "P3", areSame: true)
        try centre.send(.search("W1", unnumbered, in: "75-2"))
        for namesake in ["P1", "P2"] {
            let searches = try centre.fixture.store.subjects.openSearches(about: centre.fixture.subject(of: namesake))
            #expect(searches.own.isEmpty && searches.perhaps.count == 1, "\(namesake)")
        }
    }

    @Test func theDeskSaysThatItHasComparedOnlySomeOfManySoughtPersons() throws {
        let centre = try StoryCentre(.asWritten, [])
        func isPartial() throws -> Bool? {
            try centre.fixture.send(centre.almaty)
            return try centre.fixture.store.waiting(upTo: 99, except: []).searchPairs()?.isPartial
        }
        for place in 0...30 {
            if place == 1 { #expect(try isPartial() == false) }
            let card = StoryCard.search("W\(place)", StatedPerson("", birth: nil, paper: "N\(1_234_500 + place)"))
            centre.almaty.register(card.kind, card.name, card.fields)
        }
        #expect(try isPartial() == true)
        let subjects = centre.fixture.store.subjects
        #expect(try subjects.conflictList(limit: 9).uncompared == 0, "each request compares twenty")
        try centre.send(.suspect("P1", StatedPerson("", birth: nil, paper: "N7654321")))
        #expect(try subjects.conflictList(limit: 9).uncompared == 0, "the card resembles nobody")
    }

    @Test(arguments: [true, false])
    func aDecisionRemovesOnlyItsPairWithoutComparingAllWantedPersonsAgain(areSame: Bool) throws {
        let stems = "БКЛМР".flatMap { first in "жснфт".map { "\(first)а\($0)" } }
        let cards = stems.enumerated().flatMap { place, stem -> [StoryCard] in
            let person = StatedPerson("\(stem)лаков \(stem)мар \(stem)ранұлы", birth: "\(1960 + place)-07-07")
            return [
                .search("W\(place)", person, in: "75-\(place)", Self.byOwnWords),
                StoryCard("AD-1", "A\(place)", person, ["outcome": "FINE", "in_force": "2025-05-05"]),
            ]
        }
        let centre = try StoryCentre(.asWritten, cards)
        let subjects = centre.fixture.store.subjects
        try subjects.compareSearches(50)
        #expect(try subjects.conflictList(limit: 99).pairs.count == 25)
        try centre.decide("W24", "A24", areSame: areSame)
        let listed = try subjects.conflictList(limit: 99)
        #expect(listed.pairs.count == 24 && listed.uncompared == 0)
        try subjects.compareSearches(50)
        #expect(try subjects.conflictList(limit: 99).pairs == listed.pairs)
    }

    // MARK: An ending reaches every account of its matter

    private static func accused(_ name: String, in number: String, on day: String, of article: String) -> StoryCard {
        var card = StoryCard.suspect(name, citizen, in: number, on: day, ["event_date": "2025-02-03"])
        card.fields.append(("articles", .group([Value.Member(field: 121, value: .text(article))])))
        return card
    }

    @Test(arguments: StoryCentre.Order.allCases, ["75-1", "75-2"])
    func aCaseThatWasSplitOffEndsUnderBothNumbers(order: StoryCentre.Order, searchedIn: String) throws {
        let cards: [StoryCard] = [
            Self.accused("P1", in: "75-1", on: "2025-02-05", of: "CC-188"),
            Self.accused("P2", in: "75-2", on: "2025-03-03", of: "CC-188"), .search("W1", Self.citizen, in: searchedIn),
            .end("E1", of: "W1", "DETAINED", in: searchedIn, on: "2025-04-01"),
            .decision("D2", Self.citizen, in: "75-2"),
        ]
        let centre = try StoryCentre(order, cards)
        #expect(try centre.says("1", of: "P1") == "MOVED" && centre.says("1", of: "P2") == "TERM")
    }

    @Test func twoCardsThatNameOneOffenceAreOneMatter() throws {
        let cards: [StoryCard] = [
            .suspect("P1", Self.citizen, ["offence": "MVD/O1"]),
            .suspect("P2", Self.citizen, in: "75-2", on: "2025-03-03", ["offence": "MVD/O1"]),
        ]
        #expect(try StoryCentre(.reversed, cards).says("1", of: "P1") == "MOVED")
    }

    @Test func aRobberIsNotClearedWithAnotherOffenceOfTheSameDay() throws {
        let cards: [StoryCard] = [
            Self.accused("P1", in: "75-1", on: "2025-02-05", of: "CC-191"), .search("W1", Self.citizen),
            Self.accused("P2", in: "75-2", on: "2025-03-10", of: "CC-188"), .decision("D2", Self.citizen, in: "75-2"),
        ]
        let centre = try StoryCentre(.asWritten, cards)
        #expect(try centre.says("1", of: "P1") == "SUSP" && centre.says("3", of: "W1") == "WANTED")
    }

    @Test func aThiefIsNotClearedWithHisSecondTheftOfTheSameDay() throws {
        func theft(_ name: String, in number: String, on day: String) -> StoryCard {
            var card = Self.accused(name, in: number, on: day, of: "CC-188")
            card.fields.append(("offence", .text("MVD/O" + number)))
            return card
        }
        let cards: [StoryCard] = [
            theft("P1", in: "75-1", on: "2025-02-05"), .search("W1", Self.citizen),
            theft("P2", in: "75-2", on: "2025-03-10"), .decision("D2", Self.citizen, in: "75-2"),
        ]
        let centre = try StoryCentre(.asWritten, cards)
        #expect(try centre.says("1", of: "P1") == "SUSP" && centre.says("3", of: "W1") == "WANTED")
    }

    /// The correction changes the outcome and leaves the amount on the card.
    @Test(arguments: [true, false]) func aWarningInPlaceOfAFineEndsTheDebt(isCorrectedFirst: Bool) throws {
        var fine = StoryCard("AD-1", "A1", Self.citizen, ["outcome": "FINE", "in_force": "2025-02-05"])
        fine.fields += [("fine.amount", .decimal(unscaled: 4_325_000, scale: 2)), ("fine.currency", .text("KZT"))]
        let debts = [
            StoryCard("AD-2", "N1", nil, ["decision_ref": "MVD/A1", "state": "UNPAID", "due": "2025-03-07"]),
            StoryCard(
                "ED-1", "B1", Self.citizen,
                ["decision_ref": "MVD/A1", "document_kind": "ADM", "opened": "2025-03-10", "enforcement_no": "75-77"]),
            StoryCard(
                "WN-1", "W1", Self.citizen,
                ["enforcement_no": "75-77", "wanted_ground": "DEBT", "started": "2025-05-05"]),
        ]
        let centre = try StoryCentre(.asWritten, [fine] + (isCorrectedFirst ? [] : debts))
        try centre.correct("A1", "outcome", to: "WARN")
        for card in debts where isCorrectedFirst { try centre.send(card) }
        #expect(try centre.says("14", of: "N1") == "CANCELLED" && centre.says("14", of: "B1") == "CANCELLED")
        #expect(try centre.says("15", of: "W1").hasPrefix("WANTED R306 CANCELLED"))
    }

    // MARK: Findings are judged again

    @Test(arguments: [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]])
    func aSearchThatWasCalledOffIsNoDouble(order: [Int]) throws {
        let cards: [StoryCard] = [
            .search("W1", Self.citizen, ["initiator": "УП Алматы"]), .end("E1", of: "W1", "CANCEL", on: "2025-03-04"),
            .search("W2", Self.citizen, from: "2025-03-05", ["initiator": "УП Алматы"]),
        ]
        let centre = try StoryCentre(.asWritten, order.map { cards[$0] })
        #expect(try centre.findings("V402") == [])
        try centre.cancel("E1")
        #expect(try centre.findings("V402").count == 1)
        try centre.cancel("W1")
        #expect(try centre.findings("V402") == [])
    }

    @Test func aFindingBeginsWhenTheCardThatExplainedItIsCancelled() throws {
        let cards: [StoryCard] = [
            .decision("D0", on: "2025-04-10", "RESUME"), .decision("D1", Self.citizen),
            .suspect("P1", Self.citizen, on: "2025-04-14"),
        ]
        let centre = try StoryCentre(.asWritten, cards)
        #expect(try centre.findings("R319") == [])
        try centre.cancel("D0")
        #expect(try centre.findings("R319") == ["R319 D1"])
    }

    /// The stored events are right, and only the entries that follow from them are wrong.
    @Test func aMigrationLetsAStoredDecisionReachItsSuspect() throws {
        let centre = try StoryCentre(.asWritten, Self.withoutPapers + [.decision("D1", Self.named)])
        try centre.upgrade(
            from: 4,
            changing: """
                UPDATE account SET state = 'SUSP', is_ended = 0, ended = NULL WHERE type = '1';
                DELETE FROM finding WHERE code = 'R306'; DELETE FROM awaited WHERE code = 'R306'
                """)
        #expect(try centre.says("1", of: "P1") == "TERM" && centre.findings("R311") == [])
        #expect(try centre.says("3", of: "W1") == "WANTED R306 TERM 2025-04-07")
    }
}
