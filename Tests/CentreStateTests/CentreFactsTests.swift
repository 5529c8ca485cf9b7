import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Wire

/// Cards that a database outside the centre gets.
@Suite(FollowedByFeed()) struct CentreFactsTests {
    private static let iin = "800507100014"
    private static let alan = StatedPerson("Дәуренов Алан Бекзатұлы", iin: iin)
    private static let oleg = StatedPerson("Петренко Олег Иванович", birth: "1881-01-09", iin: "800507100025")

    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let kostanay: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        kostanay = try fixture.seat("KZ-39")
    }

    private func register(_ document: String, _ person: StatedPerson, at territory: TestTerritory) throws {
        territory.register("CR-2", document, person.fields + [("status", .text("SUSP"))])
        try fixture.send(territory)
    }

    private func act(_ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = []) throws {
        let act = PersonalAct(verb, number: number, parts: parts, ground: "94-V/24/1/4", day: Day(20_515))
        try fixture.decide(act)
    }

    /// Returns all data of Alan.
    private func parts() throws -> [PersonalAct.Part] {
        let person = try #require(try fixture.store.subjects.find(.iin(Self.iin)).first)
        return try fixture.parts(of: person)
    }

    /// Returns the cards of all pages, by name.
    private func cards() throws -> [CentreFacts.Card] {
        var cards: [CentreFacts.Card] = []
        var page: Int64 = 0
        while let next = try fixture.store.facts.page(after: page) {
            for (_, found) in try fixture.store.facts.cards(on: next) { cards += found }
            page = next
        }
        return cards.sorted { $0.name < $1.name }
    }

    @Test func aCardHasNoFactsOfTheCardBefore() throws {
        let ground: [(String, Value)] = [("wanted_ground", .text("INQ"))]
        almaty.register("WN-1", "W1", ground + [("started", .day(Day(20_515)))] + Self.alan.fields)
        almaty.register("WN-1", "W2", ground + Self.oleg.fields)
        try fixture.send(almaty)
        #expect(try fixture.rows("SELECT f_started FROM fact_wn_1 ORDER BY record") == [["20515"], [""]])
    }

    @Test func cardsOfABlockedPersonAreLeftOutUntilTheBlockEnds() throws {
        try register("W1", Self.alan, at: almaty)
        try register("W2", Self.alan, at: kostanay)
        try register("W3", Self.oleg, at: almaty)
        let all = try cards()
        try #require(all.map(\.name) == ["MVD/W1", "MVD/W2", "MVD/W3"])
        #expect(all.map(\.territory) == ["KZ-75", "KZ-39", "KZ-75"])
        #expect(all[0].persons == all[1].persons && all[0].persons != all[2].persons)

        try act(.block, 1, try parts())
        #expect(try cards().map(\.name) == ["MVD/W3"])
        try act(.unblock, 1)
        #expect(try cards().count == 3)
        try act(.block, 2, try parts())
        try act(.destroy, 2)
        #expect(try cards().map(\.name) == ["MVD/W3"])
    }

    @Test func aNewCardOfABlockedPersonIsLeftOutBeforeAnActHidesIt() throws {
        try register("W1", Self.alan, at: almaty)
        try act(.block, 1, try parts())
        try register("W2", Self.alan, at: almaty)
        try register("W3", Self.oleg, at: almaty)
        #expect(try cards().map(\.name) == ["MVD/W3"])
    }

    /// The act names the entries of one record, but the common id.
    @Test func cardsThatShareTheirIdWithOneOfABlockedPersonAreLeftOut() throws {
        try register("W1", Self.alan, at: almaty)
        try register("W1", Self.oleg, at: kostanay)
        #expect(try cards().count == 2)
        try act(.block, 1, try parts())
        #expect(try cards().isEmpty)
    }

    @Test(arguments: [-1, .max, Int64.max >> 12]) func aPageBeyondAllLogsIsEmpty(page: Int64) throws {
        try register("W1", Self.alan, at: almaty)
        #expect(try fixture.store.facts.page(after: page) == nil)
        #expect(try fixture.store.facts.cards(on: page).isEmpty)
    }
}
