import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Wire

/// Subjects of the persons in a list, after a correction of one of them.
@Suite(FollowedByFeed()) struct ListLinkingTests {
    private static let (wrong, right, other) = ("850707100017", "850707100027", "520314100012")

    static func person(_ iin: String?, _ surname: String, _ birth: String, of list: Field) throws -> Value {
        let number = iin.map { [("iin", Value.text($0))] } ?? []
        let texts = number + [("surname", .text(surname)), ("name", .text("Асел"))]
        let members = try (texts + [("birth_date", .day(try #require(Day(text: birth))))]).map { name, value in
            Value.Member(field: try #require(list.members.first { $0.path == name }).number, value: value)
        }
        return .group(members.sorted { $0.field < $1.field })
    }

    @Test(arguments: [1, 2] as [UInt16]) func aCorrectedPersonOfAListBecomesNobodyElse(place: UInt16) throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let list = try #require(almaty.kind("CR-3").field(path: "per_person"))
        let before = try Self.person(Self.wrong, "Абенова", "1985-07-07", of: list)
        let neighbour = try Self.person(Self.other, "Омарова", "1952-03-14", of: list)
        let persons = place == 1 ? [before, neighbour] : [neighbour, before]
        almaty.register("CR-3", "C1", [("decision", .text("SUSP-WANT"))] + persons.map { ("per_person", $0) })
        let opening = almaty.last
        try fixture.send(almaty)
        func subject(_ iin: String) throws -> StoredSubject? { try fixture.store.subjects.find(.iin(iin)).first }
        let others = try #require(try subject(Self.other))

        let corrected = try Self.person(Self.right, "Абенова", "1985-07-07", of: list)
        almaty.amend(
            .correct, "CR-3", record: ("MVD", "C1"), "C1-c",
            [
                Write(field: list.number, place: 0, value: nil, replaces: [Dot(at: opening, place: place)]),
                Write(field: list.number, place: 1, value: corrected),
            ])
        try fixture.send(almaty)
        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            #expect(try subject(Self.wrong) == nil)
            #expect(try subject(Self.right)?.identities.compactMap(\.iin) == [Self.right])
            #expect(try subject(Self.other)?.number == others.number)
            #expect(try subject(Self.other)?.identities == others.identities)
        }
        #expect(try fixture.store.check.accounts().holds)

        // The person's data before the correction are destroyed, too, and nobody else's.
        let parts = try fixture.parts(of: try #require(try subject(Self.right)))
        #expect(Set(parts.filter { $0.slot > 0 }.map(\.scope)) == [.openings, .entry(almaty.last)])
        try fixture.destroy(parts)
        for query in [
            SubjectQuery.iin(Self.wrong), .iin(Self.right), .name(surname: "Абенова", name: "Асел", birth: nil),
        ] { #expect(try fixture.store.subjects.find(query).isEmpty) }
        #expect(try subject(Self.other)?.identities == others.identities)
        let blocks = try fixture.store.erasures.orders(after: 0, limit: 9).filter { $0.author != .centre }
        #expect(blocks.count == parts.count + 1, "the correction has a block of texts of its own")
        #expect(try fixture.store.check.accounts().holds)
    }

    /// The territory corrected the person before it knew of the destruction.
    @Test func aLateCorrectionOfADestroyedPersonInAListEndsWithoutThePerson() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let list = try #require(almaty.kind("CR-3").field(path: "per_person"))
        let persons = try [
            Self.person(Self.wrong, "Абенова", "1985-07-07", of: list),
            Self.person(Self.other, "Омарова", "1952-03-14", of: list),
        ]
        almaty.register("CR-3", "C1", [("decision", .text("SUSP-WANT"))] + persons.map { ("per_person", $0) })
        let opening = almaty.last
        try fixture.send(almaty)
        func find(_ iin: String) throws -> [StoredSubject] { try fixture.store.subjects.find(.iin(iin)) }
        let person = try #require(try find(Self.wrong).first)
        let parts = try fixture.parts(of: person).filter { $0.slot > 0 }
        try fixture.destroy(parts)
        let before = try fixture.store.erasures.last()

        var last = Dot(at: opening, place: 1)
        for (document, iin) in [("C1-a", Self.right), ("C1-b", Self.wrong)] {
            almaty.amend(
                .correct, "CR-3", record: ("MVD", "C1"), document,
                [
                    Write(field: list.number, place: 0, value: nil, replaces: [last]),
                    Write(
                        field: list.number, place: 1, value: try Self.person(iin, "Әбенова", "1985-07-07", of: list),
                        replaces: [last]),
                ])
            last = Dot(at: almaty.last, place: 1)
            try fixture.send(almaty)
        }
        for isReopened in [false, true] {
            if isReopened { try fixture.reopen(withoutIndex: true) }
            #expect(try find(Self.wrong).isEmpty && find(Self.right).isEmpty)
            #expect(try fixture.store.subjects.find(.name(surname: "Әбенова", name: "Асел", birth: nil)).isEmpty)
            #expect(try find(Self.other).map(\.records.count) == [1])
            #expect(try fixture.store.check.accounts().holds)
        }
        #expect(try fixture.store.erasures.orders(after: before, limit: 9).count == 2, "the keys of both corrections")
    }
}
