import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// An entry ends only if a fact of the end card identifies its record.
@Suite(FollowedByWatchList()) struct EndEvidenceTests {
    private static let man = StatedPerson("Ахметов Ержан", birth: "1980-01-01", iin: "800101300011")
    private static let accomplice = StatedPerson("Ким Олег", birth: "1991-05-17")

    /// A card `S` that opens an entry, and a card `E` that refers to it and repeats nothing of it.
    struct Ending: CustomTestStringConvertible {
        var type: String
        var opening: [StoryCard]
        var kind: String
        var reference: String
        var fields: [String: String]
        /// Sets of facts. Each set identifies the record.
        var proofs: [[String: String]]

        var testDescription: String { kind + "." + reference }

        func end(_ facts: [String: String] = [:]) -> StoryCard {
            StoryCard(kind, "E", nil, fields.merging(facts) { $1 }.merging([reference: "MVD/S"]) { $1 })
        }
    }

    private static let (byCase, byIIN) = (["case_no": "№ 75-1"], ["person.iin": "800101300011"])
    private static let byName = [
        "person.surname": "Akhmetov", "person.name": "Erzhan", "person.birth_date": "1980-01-01",
    ]
    private static let bySearch = ["search_case_no": "R-17"]
    private static let numbers = ["case_no": "75-1", "search_case_no": "R-17", "doc_date": "2025-03-03"]
    private static let found = ["date": "2025-09-01", "started": "2025-03-03"]

    private static func search(
        _ type: String, _ kinds: (String, String), _ person: StatedPerson?, _ fields: [String: String], outcome: String
    ) -> Ending {
        Ending(
            type: type, opening: [StoryCard(kinds.0, "S", person, fields.merging(numbers) { $1 })], kind: kinds.1,
            reference: "start_ref", fields: found.merging(["outcome": outcome]) { $1 },
            proofs: [byCase, bySearch] + (person == nil ? [] : [byIIN, byName]))
    }

    private static let fine = StoryCard(
        "AD-1", "S", man, ["case_no": "75-1", "outcome": "FINE", "in_force": "2025-03-03"])
    private static let debt = StoryCard(
        "ED-1", "S", man, ["case_no": "75-1", "enforcement_no": "7", "opened": "2025-03-03"])
    private static let order = StoryCard(
        "IN-1", "S", nil,
        ["act_no": "17-T", "act_date": "2025-03-03", "registration_decision": "REG", "subject.bin": "940740000109"])
    private static let byOrder = [["appointment_no": "17 т"], ["subject.bin": "940740000109"]]

    static let endings = [
        search("3", ("WN-1", "WN-2"), man, ["wanted_ground": "INQ", "started": "2025-03-03"], outcome: "DETAINED"),
        search("4", ("MS-1", "MS-2"), man, ["missing_kind": "MISS", "last_seen_at": "2025-03-03"], outcome: "FOUND-A"),
        search("5", ("UC-1", "UC-2"), nil, ["found_at": "2025-03-03"], outcome: "IDENT"),
        search("16-3", ("UP-1", "UP-2"), nil, ["found_at": "2025-03-03"], outcome: "IDENT"),
        Ending(
            type: "14",
            opening: [
                fine, StoryCard("AD-2", "U", nil, ["decision_ref": "MVD/S", "state": "UNPAID", "due": "2025-04-04"]),
            ],
            kind: "AD-2", reference: "decision_ref",
            fields: ["state": "PAID", "due": "2025-04-04", "paid": "2025-09-01"],
            proofs: [byCase, byIIN, byName]),
        Ending(
            type: "14", opening: [debt], kind: "ED-2", reference: "enforcement_ref",
            fields: ["end_ground": "PAID", "date": "2025-09-01", "enforcement_no": "б/н"],
            proofs: [["enforcement_no": "7"], byCase, byIIN]),
        Ending(
            type: "14", opening: [debt], kind: "ED-1", reference: "earlier_ref", fields: ["opened": "2025-09-01"],
            proofs: [byCase]),
        Ending(
            type: "14",
            opening: [
                fine, StoryCard("AD-2", "U", nil, ["decision_ref": "MVD/S", "state": "UNPAID", "due": "2025-04-04"]),
                StoryCard(
                    "ED-2", "P", nil,
                    ["enforcement_ref": "MVD/E", "enforcement_no": "8", "end_ground": "PAID", "date": "2025-09-01"]),
            ], kind: "ED-1", reference: "decision_ref",
            fields: ["document_kind": "ADM", "enforcement_no": "8", "opened": "2025-05-05"], proofs: [byCase, byIIN]),
        Ending(
            type: "7",
            opening: [
                StoryCard("CV-1", "S", man, ["capacity": "INCAP", "case_no": "75-1", "court.in_force": "2025-03-03"])
            ],
            kind: "CV-1", reference: "start_ref", fields: ["capacity": "RESTORED", "court.in_force": "2025-09-01"],
            proofs: [byCase, byIIN]),
        Ending(
            type: "10", opening: [order], kind: "IN-3", reference: "appointment_ref",
            fields: ["appointment_date": "2025-03-03", "delivered_on": "2025-09-01"], proofs: byOrder),
        Ending(
            type: "10", opening: [order], kind: "IN-4", reference: "appointment_ref",
            fields: ["change": "CANCEL", "date": "2025-09-01"], proofs: byOrder),
    ]

    // MARK: Every kind

    @Test func everyCauseThatEndsAnotherRecordIsInTheTable() throws {
        let edition = try Catalogue.embedded().newest
        var causes: Set<String> = []
        for rule in edition.accountTypes.flatMap(\.rules) {
            guard case .end = rule.effect, case .reference(let number) = rule.scope else { continue }
            // Such a cause ends only the entry of the card's own person.
            if case .party = rule.subject { continue }
            causes.insert(try rule.kind + "." + #require(edition.kind(rule.kind)?.field(number)).path)
        }
        let tested = edition.nationalTests.filter { $0.evidence != nil }.map { $0.kind + "." + $0.path }
        #expect(causes == Set(tested) && causes == Set(Self.endings.map(\.testDescription)))
    }

    @Test(arguments: endings, [StoryCentre.Order.asWritten, .reversed])
    func aCardWithoutAnIdentifyingFactEndsNothing(ending: Ending, order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, ending.opening + [ending.end()])
        #expect(try !centre.hasEnded(ending.type) && centre.findings("R324", "R360") == ["R360 E"])
        let entry = try #require(try centre.fixture.store.accounts.list(type: ending.type, limit: 9).first)
        #expect(try centre.fixture.store.remarks.grounds(of: entry, on: Day(20_515)).map(\.code).contains("R360"))
    }

    @Test(arguments: endings) func eachIdentifyingFactEndsTheEntry(ending: Ending) throws {
        for (place, facts) in ending.proofs.enumerated() {
            let centre = try StoryCentre(place % 2 == 0 ? .asWritten : .reversed, ending.opening + [ending.end(facts)])
            #expect(try centre.hasEnded(ending.type) && centre.findings("R324", "R360") == [], "\(facts)")
        }
    }

    // MARK: Facts that identify nobody

    private static func end(
        _ facts: [String: String], _ name: String = "E", of notice: String = "MVD/W1", on day: String = "2025-09-01"
    ) -> StoryCard {
        StoryCard("WN-2", name, nil, facts.merging(["start_ref": notice, "outcome": "DETAINED", "date": day]) { $1 })
    }

    @Test(arguments: [
        ["case_no": "б/н"], ["search_case_no": "000"], ["person.birth_date": "1980-01-01"],
        ["person.surname": "Ахметов", "person.name": "Ержан"],
        ["person.surname": "Ахмедов", "person.name": "Ержан", "person.birth_date": "1980-01-01"],
    ])
    func aFactThatFitsOthersIsNoEvidence(facts: [String: String]) throws {
        let notice = StoryCard.search("W1", Self.man, in: "б/н", ["search_case_no": "000"])
        let centre = try StoryCentre(.asWritten, [notice, Self.end(facts)])
        #expect(try centre.says("3", of: "W1").hasPrefix("WANTED R360"))
    }

    @Test func aHeldEndCountsInNoFigure() throws {
        let centre = try StoryCentre(.reversed, [.search("W1", Self.man), Self.end(["case_no": "б/н"])])
        #expect(try centre.fixture.rows("SELECT 1 FROM fact_wn_2").isEmpty)
        try centre.correct("E", "case_no", to: "75-1")
        #expect(try centre.fixture.rows("SELECT 1 FROM fact_wn_2").count == 1)
    }

    @Test func anotherNameContradictsEvenInTheRightCase() throws {
        let twin = ["case_no": "75-1", "person.surname": "Ахметов", "person.name": "Даулет"]
        let centre = try StoryCentre(.asWritten, [.search("W1", Self.man), Self.end(twin)])
        #expect(try centre.findings("R324", "R360") == ["R324 E"] && !centre.hasEnded("3"))
    }

    @Test func theStartSufficesUntilTheRecordGetsABetterFact() throws {
        let notice = StoryCard.search("W1", StatedPerson("Ахметов Ержан", birth: nil), in: "б/н")
        #expect(try StoryCentre(.asWritten, [notice, Self.end([:])]).findings("R360") == ["R360 E"])
        let centre = try StoryCentre(.asWritten, [notice, Self.end(["started": "2025-03-03"])])
        #expect(try centre.says("3", of: "W1") == "DETAINED")
        try centre.correct("W1", "case_no", to: "75-1")
        #expect(try centre.says("3", of: "W1").hasPrefix("WANTED R360"))
    }

    @Test(arguments: ["E", "W1"]) func aCorrectionOfEitherCardReleasesTheEnd(corrected: String) throws {
        let numbers = corrected == "E" ? ("75-1", "б/н") : ("б/н", "75-1")
        let centre = try StoryCentre(
            .asWritten, [.search("W1", Self.man, in: numbers.0), Self.end(["case_no": numbers.1])])
        #expect(try centre.findings("R360") == ["R360 E"])
        try centre.correct(corrected, "case_no", to: "75-1")
        #expect(try centre.says("3", of: "W1") == "DETAINED" && centre.findings("R360") == [])
    }

    // MARK: Accomplices

    private static let gang: [StoryCard] = [.search("W1", man), .search("W2", accomplice)]

    @Test(arguments: StoryCentre.Order.allCases)
    func theCaseOfTwoWantedPersonsClearsNeither(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, Self.gang + [Self.end(["case_no": "75-1", "started": "2025-03-03"])])
        #expect(try centre.says("3", of: "W1").hasPrefix("WANTED R360") && centre.says("3", of: "W2") == "WANTED")
        try centre.cancel("W2")
        #expect(try centre.says("3", of: "W1") == "DETAINED")
    }

    @Test(arguments: StoryCentre.Order.allCases)
    func anAccompliceInAJoinedCaseFitsToo(order: StoryCentre.Order) throws {
        let joined = StoryCard("CR-1", "C1", nil, ["case_no": "75-2", "joined_case_no": "75-1"])
        let cards = [
            .search("W1", Self.man), Self.end(Self.byCase), joined, .search("W2", Self.accomplice, in: "75-2"),
        ]
        #expect(try StoryCentre(order, cards).findings("R360") == ["R360 E"])
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aNoticeThatCannotBeMeantDoesNotCount(order: StoryCentre.Order) throws {
        let cards: [StoryCard] = [
            .search("W1", Self.man), Self.end(["case_no": "75-1", "started": "2025-03-03"]), .search("again", Self.man),
            .search("later", Self.accomplice, from: "2025-10-01"),
            .search("earlier", Self.accomplice, from: "2025-02-02"),
        ]
        #expect(try StoryCentre(order, cards).findings("R360") == [])
    }

    /// An end on the same day can be the same card, sent again with the right reference.
    @Test(arguments: StoryCentre.Order.allCases, ["2025-06-02", "2025-09-01"])
    func anAccompliceWhoWasCaughtEarlierDoesNotCount(order: StoryCentre.Order, day: String) throws {
        let cards = Self.gang + [Self.end(Self.byCase, of: "MVD/W2"), Self.end(Self.byIIN, "first", on: day)]
        #expect(try StoryCentre(order, cards).findings("R360") == (day == "2025-09-01" ? ["R360 E"] : []))
    }

    @Test(arguments: StoryCentre.Order.allCases)
    func theCaseOfTwoFinesPaysNeither(order: StoryCentre.Order) throws {
        let other = StoryCard("AD-1", "T", Self.accomplice, ["case_no": "75-1", "outcome": "FINE"])
        let ending = try #require(Self.endings.first { $0.kind == "AD-2" })
        let centre = try StoryCentre(order, ending.opening + [ending.end(Self.byCase), other])
        #expect(try centre.findings("R360") == ["R360 E"] && !centre.hasEnded("14"))
    }

    // MARK: Earlier registers, destruction and upgrade

    @Test(arguments: [false, true]) func anOldNumberMarksItsOneCandidate(isEndFirst: Bool) throws {
        let centre = try StoryCentre(.asWritten, [])
        let register = TestAuthority.decided(.earlierRegister(sender: "OLD", until: Day(year: 2026, month: 1, day: 1)))
        try centre.fixture.own(.control(.decision(register)))
        let end = Self.end(Self.byCase, of: "MVD/117")
        if isEndFirst { try centre.send(end) }
        centre.almaty.register("WN-1", "117", sender: "OLD", StoryCard.search("", Self.man).fields)
        try centre.fixture.send(centre.almaty)
        if !isEndFirst { try centre.send(end) }
        let entry = try #require(try centre.fixture.store.accounts.list(type: "3", limit: 1).first)
        #expect(try centre.fixture.store.remarks.grounds(of: entry, on: Day(20_515)).map(\.code) == ["R361"])
        try centre.correct("E", "start_ref", to: "OLD/117")
        #expect(try centre.hasEnded("3") && centre.findings("R361", "V403") == [])
    }

    @Test(arguments: [byIIN, ["started": "2025-03-03"], ["person.iin": "910517300012"]])
    func aDestructionNeitherReopensNorEndsAnEntry(facts: [String: String]) throws {
        let centre = try StoryCentre(.asWritten, [.search("W1", Self.man, in: "б/н"), Self.end(facts)])
        let (fixture, before) = (centre.fixture, try centre.findings("R324", "R360"))
        try fixture.destroy(fixture.parts(of: fixture.store.subjects.subject(fixture.subject(of: "W1"))))
        // The correction judges the end card again.
        try centre.correct("E", "outcome", to: "SELF")
        #expect(try centre.findings("R324", "R360") == before && centre.hasEnded("3") == (facts == Self.byIIN))
    }

    @Test(arguments: [3, 6, 7]) func anUpgradeConfirmsTheEndsThatHadTheirRecord(release: Int) throws {
        let cards: [StoryCard] = [
            .search("W1", Self.man), Self.end([:]), .search("W2", Self.accomplice, in: "75-2"),
            Self.end([:], "ahead", of: "MVD/W2", on: "2026-03-05"), Self.end([:], "waiting", of: "MVD/W3"),
        ]
        let centre = try StoryCentre(.asWritten, cards)
        let withoutHolds = ["hold", "hold_scope", "finding WHERE code = 'R360'", "awaited WHERE code = 'R360'"]
        try centre.upgrade(from: release, changing: withoutHolds.map { "DELETE FROM " + $0 }.joined(separator: ";"))
        try centre.send(.search("W3", StatedPerson("Омарова Асел", birth: "1952-03-14"), in: "75-3"))
        try centre.pass(days: 2)
        try centre.correct("E", "outcome", to: "SELF")
        #expect(try centre.says("3", of: "W1") == "SELF" && centre.says("3", of: "W2") == "DETAINED")
        #expect(try centre.findings("R360") == ["R360 waiting"])
        let listed = try centre.fixture.store.holds.queue(HoldFilter(isConfirmed: true, isByUpgrade: true), limit: 9)
        #expect(try listed.map(\.number) == ["E", "ahead"].map(centre.fixture.number))
    }
}

extension StoryCentre {
    /// True if an entry of the register has ended that is not the end card's own.
    fileprivate func hasEnded(_ type: String) throws -> Bool {
        #expect(try fixture.store.check.accounts().differences == [])
        let own = try fixture.number(of: "E")
        let entries = try fixture.store.accounts.list(type: type, limit: 9)
        // A late payment that arrives first gives its number to the debt.
        return (entries.count > 1 ? entries.filter { $0.number.serial != own } : entries).contains(where: \.isEnded)
    }
}
