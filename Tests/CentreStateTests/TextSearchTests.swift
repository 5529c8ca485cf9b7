import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Wire

/// Free texts that name a person in other records. `MirrorOpening` opens every block without a key, so these
/// tests show what the act alone closes.
struct TextSearchTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private static let state = [("status", Value.text("SUSP"))]
    private static let others = person(iin: "520314100012", "Омаров", "Ерлан") + state
    private static let text = Value.text("у Абеновой А.")
    /// Number of records.
    private static let count = 5

    /// Writes a record about the person, and others that do not name the person.
    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        almaty.register("CR-2", "P1", person(iin: "850707100017", "Абенова", "Асел") + Self.state)
        for number in 2..<Self.count { almaty.register("CR-2", "P\(number)", Self.others) }
    }

    /// Writes a record whose text names the person. The `CR-1` describes nobody. Returns the path of the text.
    private func registerText(_ kind: String) throws -> String {
        let path = kind == "CR-1" ? "fabula_ru" : "address_text"
        almaty.register(kind, "T1", [(path, Self.text)] + (kind == "CR-1" ? [] : Self.others))
        try fixture.send(almaty)
        return path
    }

    /// Returns the records with such a text. Each call to the store examines two records.
    private func search() throws -> [Int64] {
        var (found, examined, next): ([Int64], Int, Serial?) = ([], 0, nil)
        repeat {
            let part = try fixture.store.texts.find(after: next, examined: 2) { _, writes in
                writes.contains { $0.value == Self.text }
            }
            #expect(part.count <= 2)
            found += part.anchors
            examined += part.count
            next = part.next
        } while next != nil && examined <= Self.count
        #expect(examined == Self.count)
        return found
    }

    /// Removes the name from the text. The history still has it.
    private func correctText(_ kind: String, _ path: String) throws {
        let opening = LogAddress(packed: try #require(try search().first))
        let field = try #require(almaty.kind(kind).field(path: path)).number
        almaty.amend(
            .correct, kind, record: ("MVD", "T1"), "T1-c",
            [Write(field: field, place: 0, value: .text("***"), replaces: [Dot(at: opening, place: 0)])])
        try fixture.send(almaty)
    }

    private func act(_ verb: PersonalAct.Verb, _ parts: [PersonalAct.Part] = []) throws {
        let act = PersonalAct(verb, number: 1, parts: parts, ground: "94-V/25/2/8", day: Day(20_515))
        try fixture.decide(act)
    }

    @Test(arguments: ["CR-1", "CR-2"], [false, true])
    func aTextOfAnotherRecordIsDestroyedWithThePerson(kind: String, isCorrected: Bool) throws {
        let path = try registerText(kind)
        if isCorrected { try correctText(kind, path) }
        let found = try search()
        #expect(found.count == 1)
        let line = try #require(try found.first.flatMap(fixture.store.personalData.text))
        #expect(line.isTextOnly && line.parts == [PersonalAct.Part(record: line.record, slot: 0)])

        let subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first)
        let lines = try fixture.store.personalData.lines(of: subject.members) + [line]
        #expect(lines.count == 2 && !lines[0].isTextOnly)
        let before = try PersonalDataTests.Rest(fixture)
        try act(.block, lines.flatMap(\.parts))
        #expect(try search() == found, "a blocked text can still be found, to be destroyed")
        try act(.destroy)
        #expect(try search().isEmpty)
        let record = try #require(try fixture.store.records.record(at: line.anchor))
        #expect(record.documents.allSatisfy { one in !one.opened.contains { $0.slot == 0 } })
        let others = try #require(try fixture.store.subjects.find(.iin("520314100012")).first)
        #expect(others.records.count == Self.count - (kind == "CR-1" ? 2 : 1), "others keep their records")
        let after = try PersonalDataTests.Rest(fixture)
        #expect(after.figures == before.figures && after.accounts == before.accounts && after.records == before.records)
        #expect(try fixture.store.check.accounts().differences.isEmpty)
    }
}
