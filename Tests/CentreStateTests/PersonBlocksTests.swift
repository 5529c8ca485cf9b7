import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Wire

/// Tests of who counts as blocked, and of cases that have ended for a question about a person.
struct PersonBlocksTests {
    private static let (own, other) = ("850707100017", "520314100012")

    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func act(_ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = []) throws {
        let act = PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: Day(20_515))
        try fixture.decide(act)
    }

    private func blocks(of iin: String) throws -> [UInt32] {
        let found = try fixture.store.subjects.find(.iin(iin))
        #expect(found.count == 1)
        return try fixture.store.personalData.blocks(of: found.map(\.number)).map(\.number)
    }

    /// Registers a case with two suspects, and a claim of the first one.
    private func registerCase() throws -> [CentrePersonalData.Line] {
        let list = try #require(almaty.kind("CR-3").field(path: "per_person"))
        let persons = try [(Self.own, "Абенова"), (Self.other, "Омарова")].map { iin, surname in
            let members = try [("iin", iin), ("surname", surname), ("name", "Асел")].map { name, text in
                Value.Member(field: try #require(list.members.first { $0.path == name }).number, value: .text(text))
            }
            return ("per_person", Value.group(members.sorted { $0.field < $1.field }))
        }
        almaty.register("CR-3", "C1", [("case_no", .text("75-1")), ("decision", .text("COURT"))] + persons)
        almaty.register("CR-2", "P1", person(iin: Self.own, "Абенова", "Асел") + [("status", .text("SUSP"))])
        almaty.register("PD-1", "claim", person(iin: Self.own, "Абенова", "Асел"))
        try fixture.send(almaty)
        let subject = try #require(try fixture.store.subjects.find(.iin(Self.own)).first)
        return try fixture.store.personalData.lines(of: subject.members)
    }

    @Test(arguments: ["CR-2", "CR-3"])
    func oneBlockedCardBlocksThePersonAndNobodyBeside(kind: String) throws {
        let lines = try registerCase()
        #expect(lines.count == 3)
        #expect(try blocks(of: Self.own) == [])
        try act(.block, 1, lines.filter { $0.kind == kind }.flatMap(\.parts))
        for isReopened in [false, true] {
            if isReopened { try fixture.reopen(withoutIndex: true) }
            #expect(try blocks(of: Self.own) == [1])
            #expect(try blocks(of: Self.other) == [])
        }
        try act(.unblock, 1)
        #expect(try blocks(of: Self.own) == [])
    }

    @Test func aBlockOfFormerValuesBlocksNobody() throws {
        let card = try #require(try registerCase().first { $0.kind == "CR-2" })
        try act(.block, 1, [.init(record: card.record, slot: 1, scope: .openings)])
        #expect(try blocks(of: Self.own) == [])
    }

    /// The lists leave out blocked persons. A larger count on an officer's first page would show that there are some.
    @Test func countsLeaveOutBlockedPersons() throws {
        let (one, other) = ("Дәуренов Алан Бекзатұлы", "Петренко Олег Иванович")
        for (document, name, birth) in [("W1", one, "1880-05-07"), ("W2", other, "1880-05-09")] {
            let person = StatedPerson(name, birth: birth, iin: "800507100014")
            almaty.register("WN-1", document, person.fields + [("wanted_ground", .text("INQ"))])
        }
        try fixture.send(almaty)
        // The correction does not replace the first value.
        let ground = try #require(almaty.kind("WN-1").field(path: "wanted_ground")).number
        almaty.amend(
            .correct, "WN-1", record: ("MVD", "W1"), "W1-c", [Write(field: ground, place: 0, value: .text("COURT"))])
        try fixture.send(almaty)
        func counts() throws -> [Int] {
            let blocked = try fixture.store.personalData.blockedSubjects()
            let waiting = fixture.store.waiting(upTo: 9, except: blocked)
            return try [waiting.persons(), waiting.discrepancies(of: nil), waiting.discrepancies(of: "KZ-75")]
                .map(\.number)
        }
        #expect(try counts() == [1, 1, 1])
        try act(.block, 1, fixture.store.personalData.lines(of: [fixture.subject(of: "W1")]).flatMap(\.parts))
        #expect(try counts() == [0, 0, 0])
        try act(.unblock, 1)
        #expect(try counts() == [1, 1, 1])
    }

    // MARK: Questions about persons

    @Test(arguments: [
        ("CRIM", "CR-3", [("decision", Value.text("TERM-N"))]), ("ADM", "AD-1", [("in_force", Value.day(Day(20_515)))]),
        ("CIV", "CV-2", [("decided", Value.day(Day(20_515)))]),
    ])
    func anEndedCaseIsAReasonToRefuse(branch: String, kind: String, end: [(String, Value)]) throws {
        func isFound() throws -> Bool {
            try !fixture.store.findings.list(.init(code: "IX-15", isOpen: true, limit: 9)).isEmpty
        }
        almaty.register(
            "IX-1", "Q1", sender: "INV-1",
            [("sender_subject", .text("INV-1")), ("branch", .text(branch)), ("case_no", .text("75-1"))])
        try fixture.send(almaty)
        #expect(try !isFound())
        almaty.register(kind, "E1", [("case_no", .text("75-1"))] + end)
        try fixture.send(almaty)
        #expect(try isFound(), "the case ended after the question")
    }
}
