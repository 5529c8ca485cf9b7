import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Testing
import Wire

/// Tests that the former data of one person in a list can be destroyed, and that everything else stays.
struct FormerListDataTests {
    private static let (iin, other) = ("850707100017", "520314100012")
    private static let former = SubjectQuery.name(surname: "Абенова", name: "Асел", birth: nil)

    /// Centre with a card about two persons, after a correction of one surname.
    private struct Card {
        let fixture: CentreFixture
        let almaty: TestTerritory
        let list: Field
        let values: [(String, Value)]
        let opening: LogAddress
        /// Blocks that the correction has made superfluous.
        let replaced: [PersonalAct.Part]

        /// - Parameter place: place of the corrected person in the card, 1 or 2.
        init(correcting place: UInt16) throws {
            fixture = try CentreFixture()
            almaty = try fixture.seat("KZ-75")
            let kind = almaty.kind("CR-3")
            list = try #require(kind.field(path: "per_person"))
            let wrong = try ListLinkingTests.person(FormerListDataTests.iin, "Абенова", "1985-07-07", of: list)
            let neighbour = try ListLinkingTests.person(FormerListDataTests.other, "Омарова", "1952-03-14", of: list)
            let persons = place == 1 ? [wrong, neighbour] : [neighbour, wrong]
            values = [("decision", .text("SUSP-WANT"))] + persons.map { ("per_person", $0) }
            almaty.register("CR-3", "C1", values)
            opening = almaty.last
            try fixture.send(almaty)
            let stored = try #require(try fixture.store.records.record(at: opening.packed))
            let listed = ListedPerson(wrong, beside: [neighbour], in: list.number, of: kind)
            let parts = listed.parts(in: stored.documents, areFormer: true)
            let record = stored.documents[0].entry.record
            #expect(parts == [.init(record: record, slot: place, scope: .openings, former: place)])
            replaced = parts + [.init(record: record, slot: 0, scope: .openings)]
            try correct(place, "C1-c", to: FormerListDataTests.iin, "Серікова", "1985-07-07")
        }

        /// Corrects a person whom the opening document describes, as somebody does who has seen no other document.
        ///
        /// - Parameter later: the element that has replaced the person there, for an author who has seen it.
        func correct(
            _ place: UInt16, _ document: String, to iin: String, _ surname: String, _ birth: String, later: Dot? = nil
        ) throws {
            let before = [later, Dot(at: opening, place: place)].compactMap(\.self)
            let person = try ListLinkingTests.person(iin, surname, birth, of: list)
            almaty.amend(
                .correct, "CR-3", record: ("MVD", "C1"), document,
                [
                    Write(field: list.number, place: 0, value: nil, replaces: before),
                    Write(field: list.number, place: 1, value: person, replaces: before),
                ])
            try fixture.send(almaty)
        }

        func act(_ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = []) throws {
            let act = PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: Day(20_515))
            try fixture.decide(act)
        }

        func find(_ iin: String) throws -> StoredSubject? { try fixture.store.subjects.find(.iin(iin)).first }

        func surnames(_ iin: String) throws -> [String] {
            try find(iin)?.identities.compactMap(\.name?.surname).sorted() ?? []
        }
    }

    @Test(arguments: [1, 2] as [UInt16]) func formerDataAreDestroyedAndBothPersonsStay(place: UInt16) throws {
        let card = try Card(correcting: place)
        let fixture = card.fixture
        let (own, neighbour) = (try #require(try card.find(Self.iin)), try #require(try card.find(Self.other)))
        // The corrected person moves to the end of the list. The former name never leads to the neighbour.
        #expect(try fixture.store.subjects.find(Self.former).map(\.number) == (place == 2 ? [own.number] : []))
        let before = try PersonalDataTests.Rest(fixture)
        try card.act(.block, 1, card.replaced)
        #expect(try card.find(Self.iin)?.identities == own.identities, "the block hides former data only")
        try card.act(.destroy, 1)
        #expect(try fixture.store.erasures.orders(after: 0, limit: 9).filter { $0.author != .centre }.count == 2)
        let shymkent = try fixture.seat("KZ-79")
        shymkent.register("CR-3", "C1", card.values)
        try fixture.send(shymkent)

        for isRebuilt in [false, true] {
            if isRebuilt { try fixture.reopen(withoutIndex: true) }
            #expect(try fixture.store.subjects.find(Self.former).isEmpty)
            #expect(try card.find(Self.iin)?.number == own.number && card.surnames(Self.iin) == ["Серікова"])
            #expect(try card.find(Self.other)?.number == neighbour.number)
            #expect(try card.find(Self.other)?.identities == neighbour.identities)
            #expect(try PersonalDataTests.Rest(fixture) == before)
            #expect(try fixture.store.check.accounts().holds)
        }
        let stored = try #require(try fixture.store.records.record(at: card.opening.packed))
        for document in stored.documents where document.entry.act.opens {
            let open = document.opened.filter { !$0.isOfDestroyedPerson }
            #expect(open.map(\.slot) == [3 - place], "the other person's block stays readable")
        }
        let voter = try CentreFixture(isStarted: false)
        try voter.replay(fixture.history, inGroupsOf: 1, reopening: false)
        let (mine, theirs) = (try fixture.store.check.stateDigests(), try voter.store.check.stateDigests())
        for (left, right) in zip(mine.tables, theirs.tables) {
            #expect(left.name == right.name && left.digest == right.digest, "\(left.name)")
        }
    }

    /// The territory corrected both persons before it knew of the correction and the destruction.
    @Test func lateCorrectionsReachTheirPersons() throws {
        let card = try Card(correcting: 1)
        let own = try #require(try card.find(Self.iin))
        try card.act(.block, 1, card.replaced)
        try card.act(.destroy, 1)
        try card.correct(2, "C1-d", to: Self.other, "Омар", "1952-03-14")
        #expect(try card.surnames(Self.other) == ["Омар"])
        #expect(try card.surnames(Self.iin) == ["Серікова"])
        try card.correct(1, "C1-e", to: Self.iin, "Серік", "1985-07-07")
        #expect(try card.find(Self.iin)?.number == own.number)
        #expect(try card.surnames(Self.iin) == ["Серік", "Серікова"], "an officer decides which one is right")
        #expect(try card.fixture.store.check.accounts().holds)
    }

    @Test(arguments: [false, true])
    func aLaterDestructionOfThePersonAlsoClosesLateCorrectionsOfFormerData(isCorrectedTwice: Bool) throws {
        let card = try Card(correcting: 1)
        try card.act(.block, 1, card.replaced)
        try card.act(.destroy, 1)
        if isCorrectedTwice {
            let first = Dot(at: card.almaty.last, place: 1)
            try card.correct(1, "C1-d", to: Self.iin, "Серік", "1985-07-07", later: first)
            let part = PersonalAct.Part(
                record: card.replaced[0].record, slot: 1, scope: .entry(first.at), former: first.place)
            try card.act(.block, 2, [part])
            try card.act(.destroy, 2)
            #expect(try card.surnames(Self.iin) == ["Серік"])
        }
        let members = try #require(try card.find(Self.iin)).members
        let parts = try card.fixture.store.personalData.lines(of: members).flatMap(\.parts)
        #expect(parts.contains { $0.slot == 1 && $0.scope == .openings && $0.former == nil })
        let number = card.fixture.store.lawInForce.current.personal.next
        try card.act(.block, number, parts)
        try card.act(.destroy, number)
        #expect(try card.find(Self.iin) == nil)
        try card.correct(1, "C1-e", to: Self.iin, "Абенова", "1985-07-07")
        for isRebuilt in [false, true] {
            if isRebuilt { try card.fixture.reopen(withoutIndex: true) }
            #expect(try card.find(Self.iin) == nil)
            #expect(try card.fixture.store.subjects.find(Self.former).isEmpty)
            #expect(try card.surnames(Self.other) == ["Омарова"])
            #expect(try card.fixture.store.check.accounts().holds)
        }
    }
}
