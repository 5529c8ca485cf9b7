import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// In a list of persons, a slot is a position. Nobody may get the decision about a destroyed neighbour when it moves.
struct ListPositionTests {
    private typealias Suspect = (iin: String, surname: String, birth: String, decision: String)

    private static let freed: Suspect = ("850707100017", "Абенова", "1985-07-07", "TERM-R")
    private static let tried: Suspect = ("520314100012", "Омарова", "1952-03-14", "COURT")
    private static let third: Suspect = ("800507100014", "Бекова", "1880-05-07", "COURT")

    /// A case with a card for each suspect, and one decision that lists them.
    private struct Case {
        let fixture: CentreFixture
        let almaty: TestTerritory
        let list: Field
        let opening: LogAddress

        init(_ suspects: [Suspect]) throws {
            fixture = try CentreFixture()
            almaty = try fixture.seat("KZ-75")
            list = try #require(almaty.kind("CR-3").field(path: "per_person"))
            var named: Set<String> = []
            for one in suspects where named.insert(one.iin).inserted {
                almaty.register(
                    "CR-2", "P" + one.iin,
                    [("case_no", .text("75-1")), ("status", .text("SUSP")), ("doc_date", .day(Day(20_500)))]
                        + person(iin: one.iin, one.surname, "Асел", birth: one.birth))
            }
            almaty.register("CR-3", "C1", try Self.decision(about: suspects, in: list))
            opening = almaty.last
            try fixture.send(almaty)
        }

        private static func decision(about suspects: [Suspect], in list: Field) throws -> [(String, Value)] {
            let persons = try suspects.map {
                ("per_person", try PersonDecisionTests.element($0.iin, $0.surname, $0.decision, of: list))
            }
            return [("case_no", .text("75-1")), ("decision", .text("COURT")), ("decision_date", .day(Day(20_515)))]
                + persons
        }

        func find(_ suspect: Suspect) throws -> StoredSubject {
            try #require(try fixture.store.subjects.find(.iin(suspect.iin)).first)
        }

        func destroy(_ suspect: Suspect) throws { try fixture.destroy(fixture.parts(of: find(suspect))) }

        /// Takes the first person off the list. A person who is written anew becomes its last one.
        func replaceFirst(by suspect: Suspect?) throws {
            let former = [Dot(at: opening, place: 3)]
            var writes = [Write(field: list.number, place: 0, value: nil, replaces: former)]
            if let one = suspect {
                let element = try PersonDecisionTests.element(one.iin, one.surname, one.decision, of: list)
                writes.append(Write(field: list.number, place: 1, value: element, replaces: former))
            }
            almaty.amend(.correct, "CR-3", record: ("MVD", "C1"), "C1-c", writes)
            try fixture.send(almaty)
        }

        /// Sends the decision again, as to a second node of the territory.
        func repeatDecision(about suspects: [Suspect]) throws {
            almaty.register("CR-3", "C1", try Self.decision(about: suspects, in: list))
            try fixture.send(almaty)
        }

        func states(of suspect: Suspect) throws -> [String] {
            try find(suspect).accounts.filter { $0.scope.type == "1" }.map(\.state)
        }

        /// Returns the subjects of the decision in the order of its list.
        func listed() throws -> [SubjectNumber] {
            try fixture.store.subjects.slots(in: opening.packed).sorted { $0.key < $1.key }.map(\.value)
        }

        func expectStates(_ states: [String]) throws {
            #expect(try fixture.store.accounts.list(type: "1", limit: 9).map(\.state).sorted() == states)
            try fixture.reopen(withoutIndex: true)
            #expect(try fixture.store.check.accounts().differences == [])
        }
    }

    @Test(arguments: [false, true])
    func aCorrectedSuspectIsNotFreedInPlaceOfADestroyedOne(staysListed: Bool) throws {
        let one = try Case([Self.tried, Self.freed])
        try one.destroy(Self.freed)
        try one.replaceFirst(by: staysListed ? Self.tried : nil)
        #expect(try one.states(of: Self.tried) == ["SUSP"])
        try one.expectStates(["SUSP", "TERM"])
    }

    @Test func aLateCorrectionOfADestroyedPersonMovesNobodyElse() throws {
        let one = try Case([Self.freed, Self.third, Self.tried])
        try one.destroy(Self.freed)
        try one.destroy(Self.third)
        let before = try one.listed()
        try one.replaceFirst(by: Self.freed)
        #expect(try one.listed() == [before[1], before[2], before[0]])
        #expect(try one.states(of: Self.tried) == ["SUSP"])
        try one.expectStates(["SUSP", "SUSP", "TERM"])
    }

    @Test func aFreedPersonStaysFreeWhenANeighbourWhoIsListedTwiceIsDestroyed() throws {
        let one = try Case([Self.tried, Self.tried, Self.freed])
        #expect(try one.states(of: Self.freed) == ["TERM"])
        try one.destroy(Self.tried)
        #expect(try one.states(of: Self.freed) == ["TERM"])
        #expect(try one.listed().count == 2)
        try one.expectStates(["SUSP", "TERM"])
    }

    /// The second element can arrive after the act has named its blocks.
    @Test func aFreedPersonStaysFreeWhenOnlyOneOfTwoEqualElementsIsDestroyed() throws {
        let one = try Case([Self.tried, Self.tried, Self.freed])
        try one.fixture.destroy(one.fixture.parts(of: one.find(Self.tried)).filter { $0.slot != 2 })
        #expect(try one.states(of: Self.freed) == ["TERM"])
        try one.expectStates(["SUSP", "TERM"])
    }

    @Test(arguments: 0..<3)
    func aDestructionSparesTheNeighbourWhoHasThePlaceInACopyOfTheCard(copy: Int) throws {
        let one = try Case([Self.tried, Self.freed])
        try one.repeatDecision(about: [[Self.freed, Self.tried], [Self.freed], [Self.tried, Self.freed]][copy])
        // The free text of a card belongs to all its persons.
        func spared() throws -> [PersonalAct.Part] {
            try one.fixture.parts(of: one.find(Self.freed)).filter { $0.slot > 0 }
        }
        let before = try spared()
        let destroyed = try one.fixture.parts(of: one.find(Self.tried))
        #expect(Set(before).isDisjoint(with: destroyed))
        try one.fixture.destroy(destroyed)
        #expect(try spared() == before)
        #expect(try one.states(of: Self.freed) == ["TERM"])
        try one.expectStates(["SUSP", "TERM"])
    }

    @Test func aLateCopyOfTheCardInAnotherOrderLeavesTheNeighbourFree() throws {
        let one = try Case([Self.tried, Self.freed])
        try one.destroy(Self.tried)
        try one.repeatDecision(about: [Self.freed, Self.tried])
        #expect(try one.states(of: Self.freed) == ["TERM"])
        try one.destroy(Self.tried)
        #expect(try one.fixture.store.subjects.find(.iin(Self.tried.iin)).isEmpty)
        #expect(try one.states(of: Self.freed) == ["TERM"])
        try one.expectStates(["SUSP", "TERM"])
    }
}
