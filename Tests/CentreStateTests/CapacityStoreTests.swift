import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// Decisions on the legal capacity of one person, on account 7 at the centre.
struct CapacityStoreTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private static let citizen = person(iin: "850707100017", "Әбенова", "Әсел")

    private func decide(
        _ document: String, _ capacity: String, _ on: Int32, of act: String? = nil,
        about person: [(String, Value)] = Self.citizen
    ) throws {
        almaty.register(
            "CV-1", document,
            [
                ("capacity", .text(capacity)), ("court.act_date", .day(Day(on))), ("court.in_force", .day(Day(on + 5))),
            ] + (act.map { [("start_ref", .text($0))] } ?? []) + person)
        try fixture.send(almaty)
    }

    private func states() throws -> [String] {
        try fixture.store.accounts.list(type: "7", limit: 10).map(\.state)
    }

    @Test(arguments: [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]])
    func theLastDecisionCountsInWhateverOrderTheCardsArrive(order: [Int]) throws {
        for place in order {
            switch place {
            case 1: try decide("V1", "LIMITED", 20_400)
            case 2: try decide("V2", "INCAP", 20_430)
            default: try decide("V3", "RESTORED", 20_460, of: "MVD/V2")
            }
        }
        #expect(try states() == ["REPLACED", "RESTORED"])
        #expect(try fixture.store.check.accounts().differences == [])
        almaty.amend(.cancel, "CV-1", record: ("MVD", "V2"), "V2-x", [])
        try fixture.send(almaty)
        // The court restored the capacity after the first decision, too.
        #expect(try fixture.store.accounts.list(type: "7", limit: 10).allSatisfy(\.isEnded))
        #expect(try fixture.store.check.accounts().differences == [])
    }

    @Test func anOfficerWhoLinksTwoPersonsLinksTheirDecisions() throws {
        try decide("V1", "LIMITED", 20_400)
        try decide("V2", "INCAP", 20_430, about: person("Серікова", "Әсел", birth: "1985-07-08"))
        #expect(try states() == ["LIMITED", "INCAP"])
        let subjects = try fixture.store.accounts.list(type: "7", limit: 10).compactMap(\.subject)
        try #require(subjects.count == 2)
        let bond = SubjectBonds.Bond(subjects[0], subjects[1])
        for (act, wanted) in [(SubjectAct.link(bond), "REPLACED"), (.unlink(bond), "LIMITED")] {
            let entry = AccessEntry(
                officer: "operator", action: act.action, subjects: act.subjects.map(\.number), position: 0, block: nil)
            #expect(OwnOutcomeKind(try fixture.own(.access(entry))) == .recorded)
            #expect(try states() == [wanted, "INCAP"])
            #expect(try fixture.store.check.accounts().differences == [])
        }
    }

    /// The two subjects get new numbers, and must stay one person.
    @Test func theDecisionsOfLinkedPersonsKeepTheirEffectAfterTheirDestruction() throws {
        try decide("V1", "LIMITED", 20_400)
        try decide("V2", "INCAP", 20_430, about: person("Серікова", "Әсел", birth: "1985-07-08"))
        let subjects = try fixture.store.accounts.list(type: "7", limit: 10).compactMap(\.subject)
        try #require(subjects.count == 2)
        let link = SubjectAct.link(SubjectBonds.Bond(subjects[0], subjects[1]))
        let entry = AccessEntry(
            officer: "operator", action: link.action, subjects: link.subjects.map(\.number), position: 0, block: nil)
        #expect(OwnOutcomeKind(try fixture.own(.access(entry))) == .recorded)
        try fixture.destroy(try fixture.store.personalData.lines(of: subjects).flatMap(\.parts))
        #expect(try states() == ["REPLACED", "INCAP"])
        #expect(try fixture.store.check.accounts().differences == [])
    }

    /// Without the later decision, the person would be on the account again.
    @Test func theDecisionsOfAPersonAreDestroyedTogether() throws {
        try decide("V1", "LIMITED", 20_400)
        try decide("V2", "INCAP", 20_430)
        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        let data = fixture.store.personalData
        let lines = try data.lines(of: subject.members)
        #expect(lines.count == 2)
        #expect(try data.omitted(from: [lines[0]]) == [lines[1].confirmed])
        #expect(try data.omitted(from: [lines[1]]) == [lines[0].confirmed])
        #expect(try data.omitted(from: lines) == [])
        try fixture.destroy(lines.flatMap(\.parts))
        #expect(try states() == ["REPLACED", "INCAP"])
        #expect(try fixture.store.check.accounts().differences == [])
    }
}
