import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Wire

/// New cards of persons whose data an act has blocked or destroyed, and searches for these persons.
@Suite(FollowedByFeed()) struct LateCardTests {
    private static let iin = "800507100014"
    private static let ali = StatedPerson("Дәуренов Алан Бекзатұлы", iin: iin)

    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let kostanay: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        kostanay = try fixture.seat("KZ-39")
    }

    private func register(_ document: String, _ person: StatedPerson = Self.ali, at territory: TestTerritory? = nil)
        throws
    {
        let territory = territory ?? almaty
        territory.register("CR-2", document, person.fields + [("status", .text("SUSP"))])
        try fixture.send(territory)
    }

    private func act(
        _ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = [], ground: String = "94-V/24/1/4"
    ) throws {
        let act = PersonalAct(verb, number: number, parts: parts, ground: ground, day: Day(20_515))
        try fixture.decide(act)
    }

    /// Returns all data of the person.
    private func parts() throws -> [PersonalAct.Part] {
        let person = try #require(try fixture.store.subjects.find(.iin(Self.iin)).first)
        return try fixture.parts(of: person)
    }

    /// Returns the cards that no act hides yet, each with the matter that has closed the other data of the person.
    private func late() throws -> [String] {
        try fixture.store.personalData.lateCards().map { "\($0.matter): \(ConfirmedNumber($0.line.confirmed).text)" }
            .sorted()
    }

    private func number(_ document: String) throws -> String { ConfirmedNumber(try fixture.number(of: document)).text }

    /// Sets the clock of a territory to some milliseconds after the acts. Otherwise it writes a minute before them.
    private func move(_ territory: TestTerritory, by milliseconds: UInt64) {
        fixture.leaderMilliseconds += milliseconds
        territory.stamp = Stamp(milliseconds: fixture.leaderMilliseconds)
    }

    @Test(arguments: [1_000, 86_400_000] as [UInt64])
    func aDestructionReachesOnlyTheCardsThatWereRegisteredBeforeIt(later: UInt64) throws {
        try register("W1")
        try act(.block, 1, try parts())
        kostanay.register("CR-2", "before", Self.ali.fields + [("status", .text("SUSP"))])
        let opening = kostanay.last
        try act(.destroy, 1)
        move(almaty, by: later)
        try register("after")
        #expect(try late().isEmpty)

        // The new card is none that the officer has left, and a correction does not make the old one new.
        move(kostanay, by: later)
        let short = StatedPerson("Дәуренов Алан", iin: Self.iin)
        kostanay.correct("CR-2", "before", as: "before-c", at: opening, from: Self.ali.fields, to: short.fields)
        try fixture.send(kostanay)
        #expect(try late() == ["1: \(number("before"))"])
    }

    @Test func aBlockReachesCardsThatAreRegisteredAfterIt() throws {
        try register("W1")
        try act(.block, 1, try parts())
        move(almaty, by: 86_400_000)
        try register("W2")
        #expect(try late() == ["1: \(number("W2"))"])
    }

    @Test func aNewCardOfADestroyedPersonIsLateUntilAnOfficerHasDecided() throws {
        try register("W1")
        try act(.block, 1, try parts())
        try act(.destroy, 1)
        #expect(try late().isEmpty)
        try register("W2", StatedPerson("Дауренов Алан Бекзатович", iin: Self.iin), at: kostanay)
        try register("W3")
        try register("W4", StatedPerson("Петренко Олег Иванович", birth: "1881-01-09", iin: "800507100025"))
        #expect(try late() == ["W2", "W3"].map { try "1: \(number($0))" })

        try act(.block, 2, try fixture.store.personalData.lateCards().flatMap(\.line.parts))
        #expect(try late().isEmpty)
        #expect(try fixture.store.personalData.blocksOfLateCards() == [2: 1])
        try register("W5", at: kostanay)
        #expect(try late() == ["2: \(number("W5"))"], "the person is blocked")
        try act(.block, 3, try fixture.store.personalData.lateCards().flatMap(\.line.parts))
        try act(.unblock, 2)
        try act(.unblock, 3)
        try register("W6")
        #expect(try late().isEmpty, "an officer has confirmed that the new cards may stand")

        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture.history, inGroupsOf: 4, reopening: false)
        for (own, theirs) in zip(
            try fixture.store.check.stateDigests().tables, try other.store.check.stateDigests().tables)
        {
            #expect(own.name == theirs.name && own.digest == theirs.digest, "\(own.name)")
        }
    }

    @Test func aNewCardIsNotLateIfThePersonKeepsAnotherRecord() throws {
        try register("W1")
        let first = try parts()
        try register("W2")
        try act(.block, 1, first)
        try act(.destroy, 1)
        try register("W3", at: kostanay)
        #expect(try late().isEmpty)
    }

    /// Most destructions follow a claim, which stays until it is answered.
    @Test func aNewCardIsLateAlthoughAClaimOfTheDestroyedPersonStays() throws {
        try register("W1")
        let first = try parts()
        almaty.register("PD-1", "P1", Self.ali.fields)
        try fixture.send(almaty)
        try act(.block, 1, first)
        try act(.destroy, 1)
        try register("W2")
        #expect(try late() == ["1: \(number("W2"))"])
    }

    /// A territory without a line sends a card and its correction together, so the card is not blocked in between.
    @Test func aCardThatWasCorrectedBeforeItsBlockIsLateForThePersonWhomItDescribesNow() throws {
        let short = StatedPerson("Дәуренов Алан", iin: Self.iin)
        let other = StatedPerson("Петренко Олег Иванович", birth: "1881-01-09", iin: "800507100025")
        try register("W1")
        try act(.block, 1, try parts())
        for (document, right) in [("W2", Self.ali), ("W3", other)] {
            almaty.register("CR-2", document, short.fields + [("status", .text("SUSP"))])
            almaty.correct(
                "CR-2", document, as: document + "-c", at: almaty.last, from: short.fields, to: right.fields)
        }
        try fixture.send(almaty)
        #expect(try late() == ["1: \(number("W2"))"])

        try act(.block, 2, try fixture.store.personalData.lateCards().flatMap(\.line.parts))
        try act(.unblock, 1)
        try act(.unblock, 2)
        try register("W4", short)
        #expect(try late().isEmpty, "no block of the person is left")
    }

    /// Registers a late card with the id of the newest record at another territory, and joins the two.
    private func joinLateCard(to document: String) throws {
        kostanay.register("CR-2", document, Self.ali.fields + [("status", .text("ACCU"))])
        try fixture.send(kostanay)
        #expect(try late().count == 1)
        let numbers = try fixture.rows("SELECT year, serial FROM record ORDER BY serial DESC").map {
            Serial(year: UInt16($0[0]) ?? 0, serial: UInt32($0[1]) ?? 0)
        }
        #expect(try fixture.act(.join(numbers[1], numbers[0])) == .recorded)
    }

    /// The leader restricts a late card a moment after its arrival, so an officer's decision can come in between.
    @Test(arguments: [false, true])
    func aLiftedRestrictionEndsAlthoughALateCardWasJoinedOrReassigned(isJoined: Bool) throws {
        try register("W1")
        try act(.block, 1, try parts())
        if isJoined {
            try joinLateCard(to: "W1")
        } else {
            try register("W2")
            let card = try fixture.number(of: "W2")
            #expect(try fixture.act(.part([card], of: fixture.subject(of: "W2"), to: nil)) == .recorded)
        }
        #expect(try late().isEmpty)
        try act(.unblock, 1)
        try register("W3")
        #expect(try late().isEmpty)
    }

    /// Release 6 kept the row of a late card that was joined to another record.
    @Test func aMigrationForgetsAPersonWhoHasLeftALateCard() throws {
        try register("W1")
        let subject = try fixture.subject(of: "W1")
        try act(.block, 1, try parts())
        try act(.unblock, 1)
        try fixture.upgrade(
            from: 6, changing: "INSERT INTO late_card(subject, record, matter) VALUES(\(subject.number), 99, 1)")
        try register("W2")
        #expect(try late().isEmpty)
    }

    @Test func aRecordIsLateOnceALateCardIsJoinedToIt() throws {
        try register("W1")
        let first = try parts()
        try register("W2")
        let kept = try number("W2")
        try act(.block, 1, first)
        try joinLateCard(to: "W2")
        #expect(try late() == ["1: \(kept)"])
        try act(.block, 2, try fixture.store.personalData.lateCards().flatMap(\.line.parts))
        for number: UInt32 in [1, 2] { try act(.unblock, number) }
        try register("W3")
        #expect(try late().isEmpty)
    }

    @Test func aCardIsLateOnceACorrectionPutsABlockedPersonOnIt() throws {
        let wrong = StatedPerson("Петренко Олег Иванович", birth: "1881-01-09", iin: "800507100025")
        try register("W1")
        let first = try parts()
        try register("W2", wrong)
        let opening = almaty.last
        try register("W3")
        let left = almaty.last
        try act(.block, 1, first)
        almaty.correct("CR-2", "W2", as: "W2-c", at: opening, from: wrong.fields, to: Self.ali.fields)
        let short = StatedPerson("Дәуренов Алан", iin: Self.iin)
        almaty.correct("CR-2", "W3", as: "W3-c", at: left, from: Self.ali.fields, to: short.fields)
        try fixture.send(almaty)
        #expect(try late() == ["1: \(number("W2"))"], "the officer has left W3 open")
    }

    @Test func aCardIsLateOnceACorrectionPutsADestroyedPersonOnIt() throws {
        let wrong = StatedPerson("Дәуренов Алан Бекзатұлы", iin: "800507100025")
        try register("W1")
        let first = try parts()
        try register("W2", wrong)
        try act(.block, 1, first)
        try act(.destroy, 1)
        almaty.correct("CR-2", "W2", as: "W2-c", at: almaty.last, from: wrong.fields, to: Self.ali.fields)
        try fixture.send(almaty)
        #expect(try late() == ["1: \(number("W2"))"])
        try act(.block, 2, try fixture.store.personalData.lateCards().flatMap(\.line.parts))
        #expect(try late().isEmpty)
        #expect(try fixture.store.personalData.blocksOfLateCards() == [2: 1])
    }

    @Test func aCorrectedCardThatADestructionHasLeftIsNotLate() throws {
        try register("W1")
        let first = try parts()
        try register("W2")
        try act(.block, 1, first)
        try act(.destroy, 1)
        let short = StatedPerson("Дәуренов Алан", iin: Self.iin)
        almaty.correct("CR-2", "W2", as: "W2-c", at: almaty.last, from: Self.ali.fields, to: short.fields)
        try fixture.send(almaty)
        #expect(try late().isEmpty)
    }

    /// Blocks the data of two persons, each in a matter of its own. Returns the second person.
    private func blockTwo() throws -> StatedPerson {
        let other = StatedPerson("Петренко Олег Иванович", birth: "1881-01-09", iin: "800507100025")
        try register("W1")
        try act(.block, 1, try parts())
        try register("W2", other)
        let second = try #require(try fixture.store.subjects.find(.iin("800507100025")).first)
        try act(.block, 2, try fixture.parts(of: second))
        return other
    }

    /// The leader can end after the first of the two acts.
    @Test func aCardOfTwoBlockedPersonsIsLateUntilActsHideBoth() throws {
        let other = try blockTwo()
        let list = try #require(almaty.kind("CR-3").field(path: "per_person"))
        let persons = [Self.ali, other].map { person -> (String, Value) in
            let members = person.fields.compactMap { path, value in
                list.members.first { "person." + $0.path == path }.map { Value.Member(field: $0.number, value: value) }
            }
            return (list.path, .group(members.sorted { $0.field < $1.field }))
        }
        almaty.register("CR-3", "C1", [("decision", .text("SUSP-WANT"))] + persons)
        try fixture.send(almaty)
        let card = try number("C1")
        #expect(try late() == ["1: \(card)", "2: \(card)"])
        let first = try fixture.store.personalData.lateCards().filter { $0.matter == 1 }
        try act(.block, 3, first.flatMap(\.line.parts))
        #expect(try late() == ["2: \(card)"])
    }

    /// The leader leaves out the matters whose acts are refused.
    @Test func lateCardsOfARefusedActHideNoOthers() throws {
        let other = try blockTwo()
        for document in ["W3", "W4"] { try register(document) }
        try register("W5", other)
        let data = fixture.store.personalData
        #expect(try data.lateCards(limit: 2).map(\.matter) == [1, 1])
        #expect(try data.lateCards(except: [1], limit: 2).map(\.matter) == [2])
    }

    @Test func aQuestionAboutABlockedPersonIsLateAndAClaimOfThePersonIsNot() throws {
        try register("W1")
        try act(.block, 1, try parts())
        for kind in ["PD-1", "CN-1", "IX-1"] { almaty.register(kind, kind, Self.ali.fields) }
        try fixture.send(almaty)
        #expect(try late() == ["1: \(number("IX-1"))"])
    }

    @Test func theEndOfAStorageTermMakesNoNewCardLate() throws {
        try register("W1")
        try act(.block, 1, try parts(), ground: CentreExpiredData.ground)
        try act(.destroy, 1, ground: CentreExpiredData.ground)
        try register("W2")
        #expect(try late().isEmpty)
    }

    /// The storage term ended last, and says nothing against new cards. The claim does.
    @Test func aNewCardIsLateIfAClaimAndAStorageTermHaveDestroyedTheOthers() throws {
        try register("W1")
        let first = try parts()
        try register("W2")
        try act(.block, 1, first)
        try act(.destroy, 1)
        try act(.block, 2, try parts(), ground: CentreExpiredData.ground)
        try act(.destroy, 2, ground: CentreExpiredData.ground)
        try register("W3")
        #expect(try late() == ["1: \(number("W3"))"])
    }

    @Test func aBodyThatSearchesForABlockedPersonGetsAFinding() throws {
        almaty.register(
            "WN-1", "S1", Self.ali.fields + [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515)))])
        try fixture.send(almaty)
        try register("W1")
        func reported() throws -> [Serial] {
            try fixture.store.findings.list(.init(code: "P010", isOpen: true, limit: 10)).map(\.number)
        }
        try act(.block, 1, try parts())
        #expect(try reported() == [fixture.number(of: "S1")])
        try act(.unblock, 1)
        #expect(try reported().isEmpty)
    }
}
