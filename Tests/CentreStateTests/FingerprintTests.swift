import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

/// Deletion of the keyed hashes by which the centre recognises late cards of destroyed persons.
struct FingerprintTests {
    private static let iin = "800507100014"
    private static let alan = StatedPerson("Дәуренов Алан Бекзатұлы", iin: iin)
    private static let act = Decision.Act(number: "12-o", date: Day(20_000), basis: "order 1", officer: "operator")

    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let kostanay: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        kostanay = try fixture.seat("KZ-39")
    }

    private func register(_ document: String, _ person: StatedPerson = Self.alan) throws {
        almaty.register("CR-2", document, person.fields + [("status", .text("SUSP"))])
        try fixture.send(almaty)
    }

    private func destroyPerson() throws {
        try fixture.destroy(fixture.parts(of: #require(try fixture.store.subjects.find(.iin(Self.iin)).first)))
    }

    private func confirm(_ territories: TestTerritory...) throws {
        for territory in territories {
            territory.append(
                .access(
                    AccessEntry(
                        officer: "node", action: PersonalAct.erasedAction, subjects: [], position: 1, block: nil)))
            try fixture.send(territory)
        }
    }

    private func awaited() throws -> [String]? { try fixture.store.erasures.nodesAwaited(forFingerprintsOf: 1) }

    private func statements() throws -> Int { try fixture.rows("SELECT 1 FROM said").count }

    /// Returns the tokens under which the index has the subjects.
    private func cores() throws -> [Token] {
        try fixture.rows("SELECT hex(core) FROM subject").map { row in
            Token(
                high: try #require(UInt64(row[0].prefix(16), radix: 16)),
                low: try #require(UInt64(row[0].suffix(16), radix: 16)))
        }
    }

    /// Checks that accounts and persons follow from the cards, and that another voter has the same rows.
    private static func expectSound(_ fixture: CentreFixture) throws {
        #expect(try fixture.store.check.accounts().differences.isEmpty)
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture, inGroupsOf: 7)
        let (own, theirs) = (try fixture.store.check.stateDigests(), try other.store.check.stateDigests())
        for (left, right) in zip(own.tables, theirs.tables) { #expect(left.digest == right.digest, "\(left.name)") }
    }

    @Test func fingerprintsRecogniseEarlierCardsUntilTheLastSeatHasConfirmed() throws {
        try register("W1")
        kostanay.register("CR-2", "before", Self.alan.fields + [("status", .text("SUSP"))])
        try destroyPerson()
        #expect(try awaited() == ["kz-75-1", "kz-39-1"])
        try confirm(almaty)
        #expect(try awaited() == ["kz-39-1"])
        try confirm(kostanay)
        #expect(try awaited() == nil)
        #expect(try fixture.store.personalData.lateCards().map(\.line.confirmed) == [fixture.number(of: "before")])
        #expect(try statements() == 1, "only the late card says who the person is")
        try Self.expectSound(fixture)
    }

    /// Cards of which one has no IIN, and another one was corrected.
    @Test func nothingIsLeftOfThePersonAndTheFiguresStay() throws {
        try register("W1")
        try register("W2", StatedPerson("Дәуренов Алан Бекзатұлы"))
        let wrong = StatedPerson("Дауренов Алан", iin: Self.iin)
        try register("W3", wrong)
        almaty.correct("CR-2", "W3", as: "W3-c", at: almaty.last, from: wrong.fields, to: Self.alan.fields)
        try fixture.send(almaty)
        let former = try fixture.subject(of: "W1")
        try destroyPerson()
        let (before, persons, cores) = (try PersonalDataTests.Rest(fixture), try fixture.persons(), try cores())
        let terms = zip(cores, try fixture.index.values(of: cores)).map { NodeIndex.Term(token: $0, value: $1[0]) }
        try confirm(almaty, kostanay)
        #expect(try statements() == 0 && fixture.rows("SELECT 1 FROM restricted_person").isEmpty)
        #expect(try Set(self.cores()) == [Token(high: 0, low: 0)])
        #expect(try fixture.index.values(of: cores).joined().isEmpty)
        #expect(try PersonalDataTests.Rest(fixture) == before && fixture.persons() == persons && persons.count == 1)

        // A crash can undo the deletion in the index of one voter.
        try fixture.index.insert([], terms: terms, upTo: [])
        try register("W4")
        #expect(try fixture.subject(of: "W4") > former && fixture.store.personalData.lateCards().isEmpty)
        #expect(try fixture.store.subjects.find(.iin(Self.iin)).flatMap(\.records).count == 1)
        try fixture.reopen(withoutIndex: true)
        #expect(try fixture.index.values(of: cores).joined().count == 1, "the new card")
        try Self.expectSound(fixture)
    }

    /// The destroyed card had the IIN of one card and the paper of the other.
    @Test func cardsThatTheDestroyedOneJoinedStayOnePerson() throws {
        try register("W1", StatedPerson("Дәуренов Алан", iin: Self.iin))
        try register("W2", StatedPerson("Серіков Алан", paper: "039911225"))
        try register("W3", StatedPerson("Дәуренов Алан", iin: Self.iin, paper: "039911225"))
        let bridge = try fixture.store.personalData.lines(of: [fixture.subject(of: "W3")])
        try fixture.destroy(bridge.flatMap(\.parts))
        try confirm(almaty, kostanay)
        #expect(try statements() == 2)
        #expect(try fixture.store.subjects.find(.iin(Self.iin)).map(\.records.count) == [2])
        try Self.expectSound(fixture)
    }

    @Test func eachSeatOfATerritoryCountsUntilItConfirmsOrEnds() throws {
        let partner = try fixture.seat("KZ-75")
        try register("W1")
        try destroyPerson()
        try confirm(almaty)
        #expect(try awaited() == ["kz-39-1", "kz-75-1"])
        try confirm(partner)
        #expect(try awaited() == ["kz-39-1"] && statements() == 2)
        try fixture.own(
            .control(.territory(TerritoryAct(verb: .retired, territory: "KZ-39", successor: "KZ-75", act: Self.act))))
        try fixture.finishDeferredWork()
        #expect(try awaited() == nil && statements() == 0)
    }

    /// Release 4 kept fingerprints for ever.
    private static let withoutDeletions = "DELETE FROM due WHERE code = 'fingerprints'"

    @Test func aMigrationDeletesTheFingerprintsOfEarlierActs() throws {
        try register("W1")
        try destroyPerson()
        try fixture.edit(Self.withoutDeletions)
        try confirm(almaty, kostanay)
        #expect(try statements() == 2)
        try fixture.upgrade(from: 4)
        try fixture.finishDeferredWork()
        #expect(try awaited() == nil && statements() == 0)
        try Self.expectSound(fixture)
    }

    /// Returns a centre that has destroyed every second person with release 4, and was migrated.
    private static func derived(endsSeats: Bool) throws -> CentreFixture {
        let fixture = try CentreFixture()
        var dice = Dice(seed: 5)
        for payload in try AccountHistory(seed: 5, fixture: fixture).shuffled(&dice) { try fixture.apply([payload]) }
        let persons = try fixture.rows("SELECT DISTINCT person FROM subject JOIN party ON subject = number ORDER BY 1")
        let chosen = try persons.enumerated().filter { $0.offset.isMultiple(of: 2) }.flatMap { _, row in
            try fixture.store.subjects.subject(SubjectNumber(#require(UInt64(row[0])))).members
        }
        try fixture.destroy(fixture.store.personalData.lines(of: chosen).flatMap(\.parts))
        try fixture.edit(withoutDeletions)
        for code in AccountHistory.territories where endsSeats {
            try fixture.own(.control(.territory(TerritoryAct(verb: .reseated, territory: code, act: act))))
        }
        try fixture.upgrade(from: 4)
        try fixture.finishDeferredWork()
        return fixture
    }

    @Test func aDerivationGivesTheSamePersonsAndAccountsWithoutFingerprints() throws {
        let (kept, deleted) = (try Self.derived(endsSeats: false), try Self.derived(endsSeats: true))
        let left = "SELECT 1 FROM said JOIN subject ON subject = number WHERE matter > 0"
        #expect(try !kept.rows(left).isEmpty && deleted.rows(left).isEmpty)
        #expect(try PersonalDataTests.Rest(deleted) == PersonalDataTests.Rest(kept))
        #expect(try deleted.accountsOfPersons() == kept.accountsOfPersons())
        try deleted.reopen(withoutIndex: true)
        try Self.expectSound(deleted)
    }
}
