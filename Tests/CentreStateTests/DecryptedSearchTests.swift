import Accounts
import Law
import Records
import Storage
import Testing

@testable import CentreState

/// Tests of searches that open cards: organisations by name, and persons by birth date.
struct DecryptedSearchTests {
    private static let (bin, otherBIN) = ("960440000016", "010640000025")
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func fine(_ document: String, _ bin: String, _ name: String) {
        almaty.register("AD-1", document, [("entity.bin", .text(bin)), ("entity.name_ru", .text(name))])
    }

    private func bins(_ query: SubjectQuery) throws -> [String] {
        try fixture.store.subjects.find(query).compactMap { $0.identities.first?.bin }
    }

    @Test func anOrganisationIsFoundWithAnyLegalFormAndAlphabet() throws {
        fine("A1", Self.bin, "ТОО «Ак Бидай»")
        fine("A2", Self.bin, "ТОО «Ак Бидай»")
        fine("A3", Self.otherBIN, "АО «Достык»")
        try fixture.send(almaty)
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            for name in ["ТОО «Ак Бидай»", "Ақ Бидай", "Ак Бидай ТОО", "\"Ақ бидай\" ЖШС", "Ak Bidai LLP"] {
                #expect(try bins(.organisation(name: name)) == [Self.bin], "\(name)")
                #expect(try bins(.name(surname: name, name: "", birth: nil, organisation: name)) == [Self.bin])
            }
            #expect(try bins(.organisation(name: "ТОО «Кара Бидай»")) == [])
            #expect(try bins(.organisation(name: "Ак Бидай", bin: Self.otherBIN)) == [Self.otherBIN, Self.bin])
        }
    }

    @Test func aDestroyedNameOfAnOrganisationLeavesNoToken() throws {
        let name = "ИП Сейтов"
        fine("A1", Self.bin, name)
        try fixture.send(almaty)
        let query = SubjectQuery.organisation(name: name)
        let tokens = fixture.store.blind.organisationTokens(of: query.party)
        #expect(try fixture.store.index.values(of: tokens).joined().count == 1)
        try fixture.destroy(fixture.parts(of: #require(try fixture.store.subjects.find(query).first)))
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            #expect(try fixture.store.subjects.find(query).isEmpty)
            #expect(try fixture.store.index.values(of: tokens).joined().isEmpty)
        }
    }

    @Test func namesakesAreComparedByDistanceUnlessTheirNumberDiffers() throws {
        let persons = [
            StatedPerson("Зайцев Илья"), StatedPerson("Петренко Богдан"),
            StatedPerson("Зайцев Илья Олегович", birth: "1881-11-23"),
            StatedPerson("Зайцева Юлия", birth: "1882-02-03", iin: "800507100025"),
        ]
        for (place, person) in persons.enumerated() { almaty.register("CR-2", "P\(place)", person.fields) }
        try fixture.send(almaty)
        func namesakes(_ surname: String, _ name: String, _ birth: String, iin: String?) throws -> [SubjectNumber] {
            let query = SubjectQuery.name(surname: surname, name: name, birth: Day(text: birth), iin: iin)
            return try fixture.store.subjects.namesakes(of: [query.party], holder: nil).persons
        }
        #expect(try namesakes("Zaitcev", "Ilia", "1880-05-07", iin: "800507100014") == [fixture.subject(of: "P0")])
        #expect(try namesakes("Zaitceva", "Julia", "1882-02-03", iin: nil) == [fixture.subject(of: "P3")])
        #expect(try namesakes("Zaitceva", "Julia", "1882-02-03", iin: "800507100014") == [])
    }

    @Test func aNameInAnotherScriptIsFound() throws {
        almaty.register("CR-2", "P1", StatedPerson("ბერიძე გიორგი").fields)
        almaty.register("CR-2", "P2", StatedPerson("Петренко Богдан").fields)
        try fixture.send(almaty)
        let query = SubjectQuery.name(surname: "ბერიძე", name: "გიორგი", birth: Day(text: "1880-05-07"))
        #expect(try fixture.store.subjects.find(query).map(\.number) == [fixture.subject(of: "P1")])
    }
}
