import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// Life stories of sought persons about whom other cards tell where they are. The fixture's day is 2026-03-03.
@Suite(FollowedByWatchList()) struct WhereaboutsTests {
    private static let man = StatedPerson("Бөкенов Досым", birth: "1985-07-07", iin: "850707100017")
    private static let wanted: [StoryCard] = [.suspect("P1", man), .search("W1", man)]
    private static let alimony = StoryCard(
        "WN-1", "W1", man, ["enforcement_no": "75-77", "wanted_ground": "ALIM", "started": "2025-03-03"])

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func threeDaysInCustodyForATheftEndNoSearchForARobbery(order: StoryCentre.Order) throws {
        let theft: [StoryCard] = [
            .custody("P2", Self.man, ["detained_to": "2025-06-05"]),
            .decision("D2", Self.man, in: "10-7", on: "2025-07-01"),
        ]
        let centre = try StoryCentre(order, Self.wanted + theft)
        #expect(try centre.says("3", of: "W1") == "WANTED")
        #expect(try centre.findings("R306", "R307", "V405") == [])
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func custodyIsShownWithItsDayUntilItsCaseEnds(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, Self.wanted + [.custody("P2", Self.man)])
        #expect(try centre.says("3", of: "W1") == "WANTED V405 held 2025-06-02")
        let remarks = try centre.fixture.store.remarks.grounds(of: centre.entry("3", of: "W1"), on: Day(20_515))
        #expect(try remarks.map(\.territory) == ["KZ-75"] && remarks.map(\.record) == [centre.fixture.number(of: "P2")])
        try centre.send(.decision("D2", in: "10-7", on: "2025-07-01"))
        #expect(try centre.says("3", of: "W1") == "WANTED")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aGirlWhoRunsAwayAgainOnTheDayOfHerReturnIsMissing(order: StoryCentre.Order) throws {
        let girl = StatedPerson("Әбенова Әсел", birth: "2011-05-21")
        func missing(_ name: String, _ day: String) -> StoryCard {
            StoryCard("MS-1", name, girl, ["missing_kind": "MISS", "last_seen_at": day, "doc_date": day])
        }
        let found = StoryCard("MS-2", "E1", girl, ["start_ref": "MVD/M1", "outcome": "FOUND-A", "date": "2025-09-08"])
        let centre = try StoryCentre(order, [missing("M1", "2025-09-01"), found, missing("M2", "2025-09-08")])
        #expect(try centre.says("4", of: "M2") == "WANTED")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aDeathOnTheCardOfAnotherCaseMarksASearchForAlimony(order: StoryCentre.Order) throws {
        let cards: [StoryCard] = [
            Self.alimony, .suspect("P2", Self.man, in: "10-7", on: "2025-06-09", ["person.death.date": "2025-06-02"]),
            .decision("D2", Self.man, in: "10-7", on: "2025-07-01", "TERM-N"),
        ]
        let centre = try StoryCentre(order, cards)
        #expect(try centre.says("15", of: "W1") == "WANTED V405 dead 2025-06-02")
        try centre.cancel("P2")
        #expect(try centre.says("15", of: "W1") == "WANTED")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aManWhoCameToHisTrialAndWasFinedIsMarked(order: StoryCentre.Order) throws {
        let cards: [StoryCard] = [
            .suspect("P1", Self.man), .search("W1", Self.man, ["wanted_ground": "COURT"]),
            .verdict("C1", Self.man, "FINE"),
        ]
        #expect(try StoryCentre(order, cards).says("3", of: "W1") == "WANTED R307 tried 2025-06-02")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func anotherSearchThatFoundHimIsShownWithItsDay(order: StoryCentre.Order) throws {
        let cards = [Self.alimony, .search("W2", Self.man), .end("E2", of: "W2", "SELF", on: "2025-06-02")]
        let centre = try StoryCentre(order, cards)
        #expect(try centre.says("15", of: "W1") == "WANTED R307 found 2025-06-02")
        try centre.cancel("E2")
        #expect(try centre.says("15", of: "W1") == "WANTED")
    }

    // MARK: Somebody tries to pass a check

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aFakedDeathCountsOnlyUntilHisNextOffence(order: StoryCentre.Order) throws {
        let dead = StoryCard.suspect("P2", Self.man, in: "10-7", on: "2025-06-09", ["person.death.date": "2025-06-02"])
        let alive = StoryCard.suspect("P3", Self.man, in: "20-3", on: "2025-09-09", ["event_date": "2025-09-01"])
        let centre = try StoryCentre(order, Self.wanted + [dead, alive])
        #expect(try centre.says("3", of: "W1") == "WANTED")
        try centre.cancel("P3")
        #expect(try centre.says("3", of: "W1") == "WANTED V405 dead 2025-06-02")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aManWhoEscapedIsNotInCustodyForHisOlderSearch(order: StoryCentre.Order) throws {
        let escape = [.custody("P2", Self.man), StoryCard.search("W2", Self.man, in: "10-7", from: "2025-07-01")]
        let centre = try StoryCentre(order, Self.wanted + escape)
        #expect(try centre.says("3", of: "W1") == "WANTED" && centre.says("3", of: "W2") == "WANTED")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func bailAndAFineInAnotherCaseLeaveHimWanted(order: StoryCentre.Order) throws {
        let bail = StoryCard.suspect("P3", Self.man, in: "10-7", on: "2025-06-20", ["measure_of_restraint": "BAIL"])
        let centre = try StoryCentre(order, Self.wanted + [.custody("P2", Self.man), bail])
        #expect(try centre.says("3", of: "W1") == "WANTED")
        try centre.send(.verdict("C2", Self.man, "FINE", in: "10-7", on: "2025-08-04"))
        #expect(try centre.says("3", of: "W1") == "WANTED")
    }

    /// A national rule sees 64 records of a person.
    @Test(arguments: [true, false]) func manyFinesDoNotHideThatHeIsFreeAgain(isWantedFirst: Bool) throws {
        let centre = try StoryCentre(.asWritten, [.custody("P2", Self.man)] + (isWantedFirst ? Self.wanted : []))
        for place in 0..<66 { centre.almaty.register("AD-1", "A\(place)", Self.man.fields) }
        for card in Self.wanted where !isWantedFirst { try centre.send(card) }
        #expect(try centre.says("3", of: "W1") == "WANTED V405 held 2025-06-02")
        try centre.send(.suspect("P3", Self.man, in: "10-7", on: "2025-06-20", ["measure_of_restraint": "BAIL"]))
        #expect(try centre.says("3", of: "W1") == "WANTED")
    }

    @Test func custodyThatWasOrderedInHisAbsenceHoldsNobody() throws {
        let order = StoryCard.suspect("P2", Self.man, on: "2025-06-02", ["measure_of_restraint": "CUSTODY"])
        #expect(try StoryCentre(.asWritten, Self.wanted + [order]).says("3", of: "W1") == "WANTED")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func onlyTheDebtOfTheSearchTakesItsReasonAway(order: StoryCentre.Order) throws {
        func debt(_ name: String, _ number: String) -> StoryCard {
            StoryCard("ED-1", name, Self.man, ["enforcement_no": number, "opened": "2025-01-06"])
        }
        func paid(_ name: String, _ debt: String) -> StoryCard {
            StoryCard(
                "ED-2", name, Self.man, ["enforcement_ref": "MVD/" + debt, "end_ground": "PAID", "date": "2025-06-02"])
        }
        let centre = try StoryCentre(order, [Self.alimony, debt("B2", "75-99"), paid("E2", "B2")])
        #expect(try centre.says("15", of: "W1") == "WANTED")
        for card in [paid("E1", "B1"), debt("B1", "75-77"), debt("B3", "75-55")] { try centre.send(card) }
        #expect(try centre.says("15", of: "W1") == "WANTED R306 PAID 2025-06-02")
    }

    @Test func theRemarkEndsWithTheLastDayOfTheCustody() throws {
        let held = StoryCard.custody("P2", Self.man, from: "2026-03-02", ["detained_to": "2026-03-05"])
        let centre = try StoryCentre(.asWritten, Self.wanted + [held])
        try centre.pass(days: 2)
        #expect(try centre.says("3", of: "W1") == "WANTED V405 held 2026-03-02 2026-03-05")
        try centre.pass(days: 1)
        #expect(try centre.says("3", of: "W1") == "WANTED")
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aPrisonSentenceIsShownUntilTheRelease(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(order, Self.wanted + [.verdict("C2", Self.man, "PRISON", in: "10-7")])
        #expect(try centre.says("3", of: "W1") == "WANTED R307 sentenced 2025-06-02")
        try centre.send(StoryCard("CT-2", "S2", Self.man, ["case_no": "10-7", "event": "EARLY", "date": "2026-01-05"]))
        #expect(try centre.says("3", of: "W1") == "WANTED")
    }

    @Test func aLaterSentenceDoesNotHideCustodyInAnotherCase() throws {
        let verdict = StoryCard.verdict("C2", Self.man, "PRISON", in: "20-3", on: "2025-07-07")
        let centre = try StoryCentre(.asWritten, Self.wanted + [.custody("P2", Self.man), verdict])
        #expect(try centre.says("3", of: "W1") == "WANTED V405 held 2025-06-02")
    }

    // MARK: Upgrade

    @Test func aMigrationWithdrawsARemarkThatNoTestGivesAnyMore() throws {
        let held = StoryCard.custody("P2", Self.man, ["detained_to": "2025-06-05"])
        let centre = try StoryCentre(.asWritten, Self.wanted + [held])
        try centre.fixture.edit(
            """
            INSERT INTO finding(record, at, code, severity, path, other, raised, body)
            SELECT at, at, 'R306', 1, 'former', '', 0, 'MVD' FROM record WHERE kind = 'WN-1'
            """)
        #expect(try centre.findings("R306") == ["R306 W1"])
        try centre.upgrade(from: 4)
        #expect(try centre.findings("R306", "R307", "V405") == [])
    }
}
