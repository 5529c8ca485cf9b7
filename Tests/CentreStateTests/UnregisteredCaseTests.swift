import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// The finding about the end of a case that names nobody and has a number that no card registers (R321).
struct UnregisteredCaseTests {
    private static let today = Day(year: 2026, month: 3, day: 3)

    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let kostanay: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        kostanay = try fixture.seat("KZ-39")
    }

    private func end(_ document: String, sender: String = "MVD", on day: Day = Self.today) throws {
        almaty.register(
            "CR-3", document, sender: sender,
            [
                ("case_no", .text("267500031000417")), ("decision", .text("TERM-R")), ("decision_date", .day(day)),
                ("doc_date", .day(day)),
            ])
        try fixture.send(almaty)
    }

    private func findings() throws -> [String] {
        try fixture.store.findings.list(.init(code: "R321", isOpen: true)).map(\.finding.path)
    }

    @Test func theFindingGoesWithTheFirstCardOfTheCaseAndComesBackWithoutIt() throws {
        try end("D1")
        #expect(try findings() == ["case_no"])
        // The case moved here from another number, and its card is from another territory.
        kostanay.register(
            "CR-2", "P1",
            [
                ("case_no", .text("26-7500-0310 00417")), ("former_case_no", .text("263900031000018")),
                ("status", .text("SUSP")), ("doc_date", .day(Self.today)),
            ] + person(iin: "850707100017", "Әбенова", "Әсел"))
        try fixture.send(kostanay)
        #expect(try findings() == [])
        kostanay.amend(.cancel, "CR-2", record: ("MVD", "P1"), "P1-x", [])
        try fixture.send(kostanay)
        #expect(try findings() == ["case_no"], "no card of the case is left")
        kostanay.register(
            "CR-1", "O1", [("case_no", .text("№ 26-7500-0310 00417")), ("registration_no", .text("75-417"))])
        try fixture.send(kostanay)
        #expect(try findings() == [])
    }

    /// The beginning of a case from an earlier register never arrives.
    @Test func aCaseOfAnEarlierRegisterIsNoFinding() throws {
        let register = TestAuthority.decided(.earlierRegister(sender: "KUI", until: Day(year: 2026, month: 1, day: 1)))
        try fixture.own(.control(.decision(register)))
        try end("D1", sender: "KUI", on: Day(year: 2010, month: 5, day: 4))
        #expect(try findings() == [])
        try end("D2")
        #expect(try findings() == ["case_no"])
    }
}
