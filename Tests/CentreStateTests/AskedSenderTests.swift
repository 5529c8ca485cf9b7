import CentreState
import Law
import Records
import Storage
import Testing

/// Tests whose sender is asked first if the cards of two persons contradict each other.
struct AskedSenderTests {
    /// An office in Almaty writes the number of a man from Kostanay on a card of his twin. Only this office can correct
    /// it.
    @Test func theSenderOfTheWrongNumberIsAsked() throws {
        let fixture = try CentreFixture()
        let (almaty, kostanay) = (try fixture.seat("KZ-75"), try fixture.seat("KZ-39"))
        func want(_ document: String, _ name: String, at territory: TestTerritory) throws {
            let person = StatedPerson(name, iin: "800507100014")
            territory.register("WN-1", document, person.fields + [("wanted_ground", .text("INQ"))])
            try fixture.send(territory)
        }
        func asked() throws -> [Serial] {
            try fixture.store.findings.list(.init(code: "V109", isOpen: true, limit: 9)).map(\.number)
        }
        try want("W1", "Дәуренов Мансұр Бекзатұлы", at: almaty)
        try want("W2", "Дәуренов Алан Бекзатұлы", at: kostanay)
        #expect(try asked() == [fixture.number(of: "W2")], "one card each: the newest is compared with the papers")
        try want("W3", "Дауренов Алан", at: kostanay)
        #expect(try asked() == [fixture.number(of: "W1")])
        #expect(try fixture.store.subjects.conflictList(limit: 9).pairs.map(\.record) == [fixture.number(of: "W1")])
    }
}
