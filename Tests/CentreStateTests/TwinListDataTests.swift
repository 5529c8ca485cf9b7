import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Testing

/// Tests that an act on one person of a list spares another one with the same birth date.
@Suite(FollowedByFeed()) struct TwinListDataTests {
    private static let (own, twin) = ("850707100017", "850707100027")
    private static let birth = "1985-07-07"

    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let list: Field

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        list = try #require(almaty.kind("CR-3").field(path: "per_person"))
    }

    private func person(_ iin: String?, _ surname: String) throws -> Value {
        try ListLinkingTests.person(iin, surname, Self.birth, of: list)
    }

    private func values(_ persons: [Value]) -> [(String, Value)] {
        [("decision", .text("SUSP-WANT"))] + persons.map { ("per_person", $0) }
    }

    /// Writes a person in place of the element with this dot.
    private func correct(_ former: Dot, to person: Value) throws {
        almaty.amend(
            .correct, "CR-3", record: ("MVD", "C1"), "C1-c",
            [
                Write(field: list.number, place: 0, value: nil, replaces: [former]),
                Write(field: list.number, place: 1, value: person, replaces: [former]),
            ])
        try fixture.send(almaty)
    }

    /// Regression: the twin's data without an IIN counted as former data of the first person, and what had replaced
    /// them was destroyed, too.
    ///
    /// - Parameter isCopied: true if the card also arrives through another territory.
    @Test(arguments: [false, true])
    func aDestructionSparesATwinWhoHadNoNumberAtFirst(isCopied: Bool) throws {
        let card = values([try person(Self.own, "Абенова"), try person(nil, "Омарова")])
        almaty.register("CR-3", "C1", card)
        let opening = almaty.last
        try fixture.send(almaty)
        try correct(Dot(at: opening, place: 2), to: try person(Self.twin, "Омарова"))
        if isCopied {
            let shymkent = try fixture.seat("KZ-79")
            shymkent.register("CR-3", "C1", card)
            try fixture.send(shymkent)
        }
        func find(_ iin: String) throws -> StoredSubject? { try fixture.store.subjects.find(.iin(iin)).first }
        let (subject, other) = (try #require(try find(Self.own)), try #require(try find(Self.twin)))

        let parts = try fixture.parts(of: subject)
        let record = try #require(parts.first).record
        #expect(parts.filter { $0.slot > 0 } == [.init(record: record, slot: 1, scope: .openings)])
        try fixture.destroy(parts)
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            #expect(try find(Self.own) == nil)
            #expect(try find(Self.twin)?.identities == other.identities)
            #expect(try fixture.store.check.accounts().holds)
        }
    }

    /// A clerk writes the twin in place of the person, and then adds the person again. An act on the person must reach
    /// the first element, and spare the twin.
    private func expectActSparesTwin(_ twin: Value, inPlaceOf former: Value, thenAdded own: Value) throws {
        almaty.register("CR-3", "C1", values([former]))
        let opening = almaty.last
        try fixture.send(almaty)
        try correct(Dot(at: opening, place: 1), to: twin)
        almaty.amend(
            .correct, "CR-3", record: ("MVD", "C1"), "C1-d", [Write(field: list.number, place: 0, value: own)])
        try fixture.send(almaty)

        let documents = try #require(try fixture.store.records.record(at: opening.packed)).documents
        let listed = ListedPerson(own, beside: [twin], in: list.number, of: almaty.kind("CR-3"))
        let record = documents[0].entry.record
        let expected: Set<PersonalAct.Part> = [
            .init(record: record, slot: 1, scope: .openings, former: 1),
            .init(record: record, slot: 1, scope: .entry(almaty.last)),
        ]
        #expect(Set(listed.parts(in: documents)) == expected)
    }

    @Test func anActOnAPersonWhomATwinHasReplacedSparesTheTwin() throws {
        let own = try person(nil, "Абенова")
        try expectActSparesTwin(try person(Self.twin, "Омарова"), inPlaceOf: own, thenAdded: own)
    }

    /// Regression: the first element was left out, so the person's number stayed readable after a destruction.
    @Test func anActOnAPersonReachesTheDataUnderHisNumberThatATwinHasReplaced() throws {
        try expectActSparesTwin(
            try person(nil, "Омарова"), inPlaceOf: try person(Self.own, "Абенва"),
            thenAdded: try person(Self.own, "Абенова"))
    }
}
