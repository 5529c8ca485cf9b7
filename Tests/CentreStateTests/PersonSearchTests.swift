import CentreState
import Law
import Storage
import Testing

/// Tests of what a search for a person finds.
struct PersonSearchTests {
    private static let iin = "850707100017"

    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func want(_ document: String, _ person: [(String, Value)]) throws {
        almaty.register("WN-1", document, [("wanted_ground", .text("INQ")), ("case_no", .text("75-1"))] + person)
        try fixture.send(almaty)
    }

    @Test func thePersonHasANameAfterManyQuestionsWithOnlyTheIIN() throws {
        try want("W1", person(iin: Self.iin, "Абенова", "Асел"))
        for number in 1...20 { almaty.register("IX-1", "Q\(number)", [("person.iin", .text(Self.iin))]) }
        try fixture.send(almaty)
        let found = try fixture.store.subjects.find(.iin(Self.iin))
        #expect(found.map(\.records.count) == [21])
        #expect(found.first?.identities.flatMap(\.allNames).map(\.surname) == ["Абенова"])
    }

    @Test func thePersonKeepsTheNameAfterMoreQuestionsThanASearchOpens() throws {
        try want("W1", person(iin: Self.iin, "Абенова", "Асел"))
        for number in 1...70 { almaty.register("IX-1", "Q\(number)", [("person.iin", .text(Self.iin))]) }
        try fixture.send(almaty)
        let found = try fixture.store.subjects.find(.iin(Self.iin))
        #expect(found.first?.identities.flatMap(\.allNames).map(\.surname) == ["Абенова"])
    }

    /// The names that a search reads come from the newest cards.
    @Test func aPersonWhoseFirstCardAloneHasTheBirthDateIsFoundWithoutDoubt() throws {
        try want("W1", person(iin: Self.iin, "Абенова", "Асел"))
        for number in 2...20 { try want("W\(number)", person(iin: Self.iin, "Абенова", "Асел", birth: nil)) }
        #expect(try search("Абенова", born: "1985-07-07").isOther == [false])
    }

    private func search(_ surname: String, born birth: String) throws -> (isOther: [Bool], isCut: Bool) {
        let query = SubjectQuery.name(surname: surname, name: "Асел", birth: Day(text: birth))
        let found = try fixture.store.subjects.search(query)
        return (found.subjects.map { query.isOtherSpelling(of: $0) }, found.isCut)
    }
}
