import Accounts
import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// Subjects of a card that is corrected from one person or organisation to another.
@Suite(FollowedByFeed()) struct CorrectedSubjectTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    /// Registers a card and corrects it afterwards.
    private func register(
        _ kind: String, _ document: String, _ fields: [(String, Value)], correctedTo later: [(String, Value)]? = nil
    ) throws {
        almaty.register(kind, document, fields)
        let opening = almaty.last
        try fixture.send(almaty)
        guard let later else { return }
        var writes: [Write] = []
        for (path, value) in later {
            let place = try #require(fields.firstIndex { $0.0 == path })
            guard fields[place].1 != value else { continue }
            let field = try #require(almaty.kind(kind).field(path: path)).number
            writes.append(
                Write(
                    field: field, place: UInt16(place), value: value,
                    replaces: [Dot(at: opening, place: UInt16(place))]))
        }
        almaty.amend(
            .correct, kind, record: ("MVD", document), document + "-c", writes.sorted { $0.field < $1.field })
        try fixture.send(almaty)
    }

    /// Returns the cards by which somebody is a suspect under this IIN.
    private func cases(_ iin: String) throws -> [String] {
        let found = try fixture.store.subjects.find(.iin(iin))
        #expect(found.count == 1)
        let entries = found.flatMap(\.accounts).filter { $0.scope.type == "1" && !$0.isEnded }
        return try ["P1", "P2", "P3"].filter { document in
            let id = RecordID(name: "MVD/" + document)
            guard try fixture.index.known([id])[id] != nil else { return false }
            return try entries.map(\.number.serial).contains(fixture.number(of: document))
        }
    }

    @Test(arguments: ["Абенова", "Омарова"]) func aCardCorrectedToAnotherPersonLeavesTheFirst(surname: String) throws {
        let (first, second) = ("850707100017", "520314100012")
        func card(_ number: String, _ person: [(String, Value)]) -> [(String, Value)] {
            [("case_no", .text(number)), ("status", .text("SUSP")), ("doc_date", .day(Day(20_515)))] + person
        }
        let known = person(iin: first, "Абенова", "Асел")
        let other = person(iin: second, surname, "Асел", birth: "1952-03-14")
        try register("CR-2", "P1", card("75-1", known))
        try register("CR-2", "P2", card("75-2", known), correctedTo: other)
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            #expect(try cases(first) == ["P1"])
            #expect(try cases(second) == ["P2"])
        }
        try register("CR-2", "P3", card("75-3", other))
        #expect(try cases(first) == ["P1"])
        #expect(try cases(second) == ["P2", "P3"])
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test func aCorrectionEndsTheDoubtThatItResolves() throws {
        let (first, second) = ("850707100017", "520314100012")
        func card(_ number: String, _ person: [(String, Value)]) -> [(String, Value)] {
            [("case_no", .text(number)), ("status", .text("SUSP")), ("doc_date", .day(Day(20_515)))] + person
        }
        /// Returns true for each finding that is still open.
        func findings(_ code: String) throws -> [Bool] {
            try fixture.store.findings.list(.init(code: code, limit: 10)).map { $0.withdrawn == nil }
        }
        let known = personWithFather(iin: first, "Абенова", "Асел")
        try register("CR-2", "P1", card("75-1", known))
        // The card of another person has the number of the first.
        try register(
            "CR-2", "P2", card("75-2", personWithFather(iin: first, "Ким", "Олег", birth: "1952-03-14")),
            correctedTo: personWithFather(iin: second, "Ким", "Олег", birth: "1952-03-14"))
        #expect(try findings("V109") == [false])
        // The number of the first person has a typing error.
        let mistyped = personWithFather(iin: "850707100071", "Абенова", "Асел")
        try register("CR-2", "P3", card("75-3", mistyped), correctedTo: known)
        #expect(try findings("V110") == [false])
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.isEmpty)
        #expect(try cases(first) == ["P1", "P3"])
        // Another field resolves nothing.
        let namesake = personWithFather(iin: "850707400010", "Абенова", "Асел")
        try register("CR-2", "P4", card("75-4", namesake), correctedTo: [("case_no", .text("75-5"))])
        #expect(try findings("V110").count { $0 } == 1)
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.map(\.code) == ["V110"])
        #expect(try fixture.store.waiting(upTo: 9).persons().number == 1)
        // The same typing error again is a doubt about both others.
        try register("CR-2", "P5", card("75-6", mistyped))
        let conflicts = try fixture.store.subjects.conflictList(limit: 10).pairs
        #expect(conflicts.map(\.code) == ["V110", "V110", "V110"])
        #expect(try Set(conflicts.map(\.record)) == Set(cardsInDoubt()))
        #expect(try cardsInDoubt().count == 2)
    }

    /// Returns the numbers of the cards on which V110 is open.
    private func cardsInDoubt() throws -> [Serial] {
        try fixture.store.findings.list(.init(code: "V110", isOpen: true, limit: 10)).map(\.number)
    }

    @Test func aDoubtReturnsWhenTheSameCardGetsTheWrongNumberAgain() throws {
        let known = personWithFather(iin: "850707100017", "Абенова", "Асел")
        let mistyped = personWithFather(iin: "850707100071", "Абенова", "Асел")
        try register("CR-2", "P1", known)
        try register("CR-2", "P2", mistyped, correctedTo: known)
        #expect(try cardsInDoubt().isEmpty)
        let place = UInt16(try #require(known.firstIndex { $0.0 == "person.iin" }))
        let field = try #require(almaty.kind("CR-2").field(path: "person.iin")).number
        let wrong = Write(
            field: field, place: place, value: .text("850707100071"),
            replaces: [Dot(at: almaty.last, place: place)])
        almaty.amend(.correct, "CR-2", record: ("MVD", "P2"), "P2-d", [wrong])
        try fixture.send(almaty)
        let conflicts = try fixture.store.subjects.conflictList(limit: 10).pairs
        #expect(conflicts.map(\.code) == ["V110"])
        #expect(try conflicts.map(\.record) == cardsInDoubt())
    }

    @Test func aPersonKnownOnlyByNameDoesNotJoinWhoeverWasOnTheCard() throws {
        let known = person(iin: "850707100017", "Абенова", "Асел")
        func card(_ number: String) -> [(String, Value)] {
            [("case_no", .text(number)), ("status", .text("SUSP")), ("doc_date", .day(Day(20_515)))] + known
        }
        try register("CR-2", "P1", card("75-1"))
        try register("CR-2", "P2", card("75-2"))
        let opening = almaty.last
        let places = Dictionary(uniqueKeysWithValues: card("75-2").enumerated().map { ($1.0, UInt16($0)) })
        var writes: [Write] = []
        for (path, value) in [
            ("person.surname", Value.text("Омаров")), ("person.name", .text("Ерлан")), ("person.iin", nil),
            ("person.birth_date", nil),
        ] as [(String, Value?)] {
            let place = try #require(places[path])
            writes.append(
                Write(
                    field: try #require(almaty.kind("CR-2").field(path: path)).number, place: place, value: value,
                    replaces: [Dot(at: opening, place: place)]))
        }
        almaty.amend(.correct, "CR-2", record: ("MVD", "P2"), "P2-c", writes.sorted { $0.field < $1.field })
        try fixture.send(almaty)
        #expect(try cases("850707100017") == ["P1"])
        #expect(try fixture.store.subjects.find(.name(surname: "Омаров", name: "Ерлан", birth: nil)).count == 1)
    }

    @Test func aCorrectedIINLeadsToNobodyUntilACardStatesIt() throws {
        let (wrong, right) = ("850707100017", "850707100027")
        try register(
            "CR-2", "P1", person(iin: wrong, "Абенова", "Асел"), correctedTo: person(iin: right, "Абенова", "Асел"))
        #expect(try fixture.store.subjects.find(.iin(wrong)).isEmpty)
        // The bearer of the number is born on the same day.
        try register("CR-2", "P2", person(iin: wrong, "Омарова", "Айгүл"))
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            let subjects = try [wrong, right].map { try fixture.store.subjects.find(.iin($0)) }
            #expect(subjects.map(\.count) == [1, 1])
            #expect(subjects.map { $0.first?.records.count } == [1, 1])
            #expect(subjects[0].first?.number != subjects[1].first?.number)
        }
    }

    /// Other cards than the first ones can be the only ones with a name.
    @Test(arguments: [("CR-2", 10), ("WN-1", 70)])
    func manyCardsWithOnlyTheIINLetNobodyElseJoinThePerson(kind: String, count: Int) throws {
        let iin = "850707100017"
        for number in 1...count { try register(kind, "Q\(number)", [("person.iin", .text(iin))]) }
        try register("CR-2", "P1", person(iin: iin, "Абенова", "Асел"))
        #expect(try fixture.store.subjects.find(.iin(iin)).map(\.records.count) == [count + 1])
        try register("CR-2", "P2", person(iin: iin, "Ким", "Олег", birth: "1990-01-01"))
        // The cards with only the number now fit both, and belong to neither.
        #expect(try fixture.store.subjects.find(.iin(iin)).map(\.records.count).sorted() == [1, 1, count])
        #expect(try !fixture.store.findings.list(.init(code: "V109", isOpen: true, limit: 10)).isEmpty)
    }

    /// Officials and searches know the subject by its number, so a corrected typing error keeps it.
    @Test func aPersonKeepsTheSubjectWhenATypingErrorIsCorrected() throws {
        let wrong = person(iin: "850707100017", "Абенова", "Асел")
        try register("CR-2", "P1", wrong)
        let before = try #require(try fixture.store.subjects.find(.iin("850707100017")).first).number
        try register("CR-2", "P2", wrong, correctedTo: person(iin: "850707100017", "Әбенова", "Асел"))
        #expect(try fixture.store.subjects.find(.iin("850707100017")).map(\.number) == [before])
        #expect(try fixture.store.subjects.find(.iin("850707100017")).map(\.records.count) == [2])
    }

    @Test func aCorrectedSurnameIsFoundWithoutABirthDate() throws {
        let iin = "850707100017"
        try register(
            "CR-2", "P1", person(iin: iin, "Абнова", "Асел", birth: nil),
            correctedTo: person(iin: iin, "Абенова", "Асел", birth: nil))
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            #expect(try fixture.store.subjects.find(.name(surname: "Абенова", name: "Асел", birth: nil)).count == 1)
        }
    }

    @Test(arguments: [false, true]) func aCorrectedBINDoesNotJoinTwoOrganisations(isKnown: Bool) throws {
        let (wrong, right) = ("960440000016", "010640000025")
        func fine(_ bin: String, _ name: String) -> [(String, Value)] {
            [("entity.bin", .text(bin)), ("entity.name_kk", .text(name))]
        }
        if isKnown { try register("AD-1", "F0", fine(wrong, "ТОО Алтын")) }
        try register("AD-1", "F1", fine(wrong, "ТОО Күміс"), correctedTo: fine(right, "ТОО Күміс"))
        if !isKnown { try register("AD-1", "F0", fine(wrong, "ТОО Алтын")) }
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            let subjects = try [wrong, right].map { try fixture.store.subjects.find(.bin($0)) }
            #expect(subjects.map(\.count) == [1, 1])
            #expect(subjects.map { $0.first?.records.count } == [1, 1])
            #expect(subjects[0].first?.number != subjects[1].first?.number)
        }
    }
}
