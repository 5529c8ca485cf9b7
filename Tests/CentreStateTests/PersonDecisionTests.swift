import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// Accounts of several suspects of one case, about whom the body decides differently.
struct PersonDecisionTests {
    private static let (first, second) = ("850707100017", "520314100012")

    /// Returns an element of a list of persons.
    static func element(_ iin: String, _ surname: String, _ decision: String, of list: Field) throws -> Value {
        let texts = [("iin", iin), ("surname", surname), ("name", "Асел"), ("decision", decision)]
        let members = try texts.map { name, text in
            Value.Member(field: try #require(list.members.first { $0.path == name }).number, value: .text(text))
        }
        return .group(members.sorted { $0.field < $1.field })
    }

    @Test(arguments: ["COURT", "TERM-R"])
    func theDecisionAboutAPersonCountsBeforeThatOfTheCard(card: String) throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        for (iin, surname, birth) in [(Self.first, "Абенова", "1985-07-07"), (Self.second, "Омарова", "1952-03-14")] {
            almaty.register(
                "CR-2", "P" + iin,
                [("case_no", .text("75-1")), ("status", .text("SUSP")), ("doc_date", .day(Day(20_500)))]
                    + person(iin: iin, surname, "Асел", birth: birth))
        }
        let list = try #require(almaty.kind("CR-3").field(path: "per_person"))
        almaty.register(
            "CR-3", "C1",
            [
                ("case_no", .text("75-1")), ("decision", .text(card)), ("decision_date", .day(Day(20_515))),
                ("per_person", try Self.element(Self.first, "Абенова", "TERM-R", of: list)),
                ("per_person", try Self.element(Self.second, "Омарова", "COURT", of: list)),
            ])
        try fixture.send(almaty)
        func states() throws -> [String] { try fixture.store.accounts.list(type: "1", limit: 10).map(\.state).sorted() }
        #expect(try states() == ["SUSP", "TERM"])
        let own = try #require(try fixture.store.subjects.find(.iin(Self.first)).first)
        #expect(own.accounts.filter { $0.scope.type == "1" }.map(\.state) == ["TERM"])
        #expect(try fixture.store.check.accounts().holds)

        // The decision is sealed with the person, but the account must not change when the person's data are destroyed.
        try fixture.destroy(fixture.parts(of: own))
        for isReopened in [false, true] {
            if isReopened { try fixture.reopen(withoutIndex: true) }
            #expect(try states() == ["SUSP", "TERM"])
            #expect(try fixture.store.subjects.find(.iin(Self.first)).isEmpty)
            #expect(try fixture.store.check.accounts().holds)
        }
    }

    /// The finding is on the card that ended the case, whichever card comes first.
    @Test(arguments: [false, true]) func aContradictedEndIsFoundInAnyOrderOfTheCards(isReversed: Bool) throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let list = try #require(almaty.kind("CR-3").field(path: "per_person"))
        func suspect(_ document: String, _ day: Int32) throws {
            almaty.register(
                "CR-2", document,
                [("case_no", .text("75-1")), ("status", .text("SUSP")), ("doc_date", .day(Day(day)))]
                    + person(iin: Self.first, "Абенова", "Асел", birth: "1985-07-07"))
            try fixture.send(almaty)
        }
        func decide(_ document: String, _ decision: String, _ day: Int32) throws {
            let one = try Self.element(Self.first, "Абенова", decision, of: list)
            almaty.register(
                "CR-3", document,
                [
                    ("case_no", .text("75-1")), ("decision", .text(decision)), ("decision_date", .day(Day(day))),
                    ("per_person", one),
                ])
            try fixture.send(almaty)
        }
        func found(_ code: String) throws -> [Serial] {
            try fixture.store.findings.list(.init(code: code, isOpen: true)).map(\.number)
        }
        let cards: [() throws -> Void] = [
            { try suspect("P1", 20_500) }, { try decide("C1", "TERM-R", 20_505) },
            { try decide("C2", "TERM-N", 20_508) },
        ]
        for register in isReversed ? cards.reversed() : cards { try register() }
        let ending = try fixture.number(of: "C1")
        #expect(try found("R312") == [ending])
        #expect(try fixture.store.accounts.list(type: "1", limit: 9).map(\.state) == ["TERM"])
        almaty.amend(.cancel, "CR-3", record: ("MVD", "C2"), "C2-x", [])
        try fixture.send(almaty)
        #expect(try found("R312") == [] && found("R319") == [])
        try suspect("P2", 20_510)
        #expect(try found("R319") == [ending])
        try decide("C3", "RESUME", 20_509)
        #expect(try found("R319") == [])
    }

    /// Two sisters and a guest are suspects of one case. One sister marries before the court decides, and the guest
    /// gets a passport with another spelling.
    @Test(arguments: [false, true]) func aCourtActReachesAPersonWithANewName(isActFirst: Bool) throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let suspects = [
            StatedPerson("Оразова Гүлім Маратқызы", iin: "800507100014"),
            StatedPerson("Оразова Гүлнар Маратқызы", iin: "800507100025"),
            StatedPerson("Каримов Али Саидович", paper: "A1000001", country: "UZ"),
        ]
        let acts = [
            ("ACQ", StatedPerson("Ким Гулим Маратовна", iin: "800507100014")),
            ("CONV", StatedPerson("Karimov Ali Saidovich", paper: "A3000003", country: "UZ")),
        ]
        func name() throws {
            for (place, person) in suspects.enumerated() {
                let card = [
                    ("case_no", Value.text("75-1")), ("status", .text("SUSP")), ("doc_date", .day(Day(20_500))),
                ]
                almaty.register("CR-2", "P\(place)", card + person.fields)
            }
            try fixture.send(almaty)
        }
        func judge() throws {
            for (outcome, person) in acts {
                let card = [
                    ("case_no", Value.text("75-1")), ("outcome", .text(outcome)),
                    ("court.act_date", .day(Day(20_510))), ("court.in_force", .day(Day(20_512))),
                ]
                almaty.register("CT-1", outcome, card + person.fields)
            }
            try fixture.send(almaty)
        }
        for step in isActFirst ? [judge, name] : [name, judge] { try step() }
        #expect(try fixture.store.accounts.list(type: "1", limit: 10).map(\.state).sorted() == ["ACQ", "CONV", "SUSP"])
        #expect(try fixture.store.check.accounts().holds)
    }
}
