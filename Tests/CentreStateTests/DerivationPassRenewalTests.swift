import Accounts
import Law
import Records
import Roles
import Storage
import StoreBase
import Testing
import Vault
import Wire

@testable import CentreState

/// Tests of an upgrade that changes the name keys, or the rules that group subjects into persons.
struct DerivationPassRenewalTests {
    private static let iin = "850707100017"
    private static let full = StatedPerson("Бөкенов Досым Серікұлы", birth: "1985-07-07", iin: iin)
    private static let numberless = StatedPerson("Бөкенов Досым Серікұлы", birth: "1985-07-07")
    private static let alias = StatedPerson("Омаров Қайрат", birth: "1990-01-01")

    /// The former release hashed every statement differently.
    private static let otherKeys = "UPDATE subject SET core = randomblob(16)"

    /// Gives the store the rows of the former release, and begins the work as a migration does.
    private func upgrade(_ fixture: CentreFixture, changing sql: String) throws {
        try fixture.finishDeferredWork()
        try fixture.edit(sql, withoutIndex: true)
        let store = fixture.store
        try store.file.transaction { connection in
            let apply = try CentreApply(store: store, connection: connection)
            try apply.inPlaceDerivation.beginAll(changesNameKeys: true)
            try apply.counters.save()
        }
    }

    private func finish(_ fixture: CentreFixture) throws {
        for _ in 0..<60 where try fixture.store.derivedPercent() != nil {
            #expect(try fixture.store.isDerivingSearches())
            #expect(try fixture.store.derivationPasses().map(\.pass) == [.search, .other])
            try fixture.apply([.own([])])
        }
        try fixture.finishDeferredWork()
        #expect(try !fixture.store.isDerivingSearches())
        #expect(try fixture.store.check.accounts().differences == [])
    }

    private func areOnePerson(_ one: String, _ other: String, _ fixture: CentreFixture) throws -> Bool {
        let numbers = try [one, other].map { try String(fixture.subject(of: $0).number) }.joined(separator: ", ")
        return try fixture.rows("SELECT DISTINCT person FROM subject WHERE number IN (\(numbers))").count == 1
    }

    @Test(arguments: [StoryCentre.Order.asWritten, .reversed])
    func aLinkAndASeparationHoldForTheNewSubjects(order: StoryCentre.Order) throws {
        let centre = try StoryCentre(
            order,
            [
                .search("W", Self.full), .suspect("A", Self.alias, in: "10-1"),
                .suspect("N", Self.numberless, in: "10-2"),
            ])
        let fixture = centre.fixture
        #expect(try areOnePerson("W", "N", fixture) && !areOnePerson("W", "A", fixture))
        try centre.decide("W", "N", areSame: false)
        try centre.decide("W", "A", areSame: true)
        let (former, pairs) = (try fixture.subject(of: "W"), try centre.pairs())
        try upgrade(fixture, changing: Self.otherKeys)
        try finish(fixture)
        let present = try fixture.subject(of: "W")
        #expect(present != former)
        #expect(try areOnePerson("W", "A", fixture) && !areOnePerson("W", "N", fixture))
        #expect(try fixture.store.file.read { try PersonNumbers.present(former, $0) } == present)
        #expect(try centre.pairs() == pairs, "no official is asked again")
        #expect(try fixture.store.subjects.find(.iin(Self.iin)).map(\.hasOpenSearch) == [true])
    }

    @Test func separatedPersonsStayApartIfTheirCardsNowStateTheSame() throws {
        let centre = try StoryCentre(.asWritten, [.search("W", Self.numberless)])
        let fixture = centre.fixture
        try fixture.edit(Self.otherKeys, withoutIndex: true)
        try centre.send(.suspect("N", Self.numberless, in: "10-2"))
        try centre.decide("W", "N", areSame: false)
        try upgrade(fixture, changing: Self.otherKeys)
        try finish(fixture)
        #expect(try !areOnePerson("W", "N", fixture))
    }

    @Test func aBlockHoldsAndStillReachesALaterCard() throws {
        let centre = try StoryCentre(.asWritten, [.suspect("S", Self.full)])
        let fixture = centre.fixture
        let parts = try fixture.parts(of: #require(try fixture.store.subjects.find(.iin(Self.iin)).first))
        try fixture.decide(PersonalAct(.block, number: 1, parts: parts, ground: "94-V/25/2/8", day: Day(20_515)))
        let former = try fixture.subject(of: "S")
        try upgrade(fixture, changing: Self.otherKeys)
        try finish(fixture)
        let present = try fixture.subject(of: "S")
        #expect(try present != former && fixture.store.personalData.blocks(of: [present]).map(\.number) == [1])
        try centre.send(.suspect("L", Self.full, in: "10-2"))
        #expect(try fixture.store.personalData.lateCards().map(\.matter) == [1])
    }

    @Test func twoNamesWithOneWideKeyGetTwoSubjectsAndBothKeepTheRestriction() throws {
        let (wanted, other) = (StatedPerson("Хасенов Марат Болатұлы"), StatedPerson("Касенов Марат Болатұлы"))
        let centre = try StoryCentre(.asWritten, [.search("W", wanted), .suspect("S", other, in: "10-2")])
        let fixture = centre.fixture
        let (own, second) = (try fixture.subject(of: "W"), try fixture.subject(of: "S"))
        let stated = try fixture.store.file.read { connection in
            let core = try connection.row("SELECT core FROM subject WHERE number = ?", Int64(own.number)) {
                $0.bytes(0)
            }
            return (
                core: core.flatMap { Token($0) }, said: try SearchRows(fixture.store, connection).statement(of: own)
            )
        }
        let blind = fixture.store.blind
        let (core, said) = (try #require(stated.core), try #require(stated.said))
        let wide = try #require(StatedSubject(core: core, said: said, blind).wideCore(blind))
        // Version 1 ends before the empty list of digits and the four lists with one narrow key.
        let facts = [1] + said.bytes(hash: blind.short).dropFirst().dropLast(21)
        func blob(_ bytes: [UInt8]) -> String {
            "x'" + bytes.map { String(256 + Int($0), radix: 16).suffix(2) }.joined() + "'"
        }
        try upgrade(
            fixture,
            changing: """
                UPDATE subject SET core = \(blob(wide.bytes)) WHERE number = \(own.number);
                UPDATE said SET facts = \(blob(facts)) WHERE subject = \(own.number);
                UPDATE party SET subject = \(own.number); UPDATE link SET subject = \(own.number); DELETE FROM question;
                UPDATE subject SET core = randomblob(16) WHERE number = \(second.number);
                INSERT INTO restricted_person(subject, matter) VALUES(\(own.number), 1)
                """)
        try finish(fixture)
        let subjects = [try fixture.subject(of: "W"), try fixture.subject(of: "S")]
        #expect(try subjects.contains(own) && !areOnePerson("W", "S", fixture))
        #expect(try centre.pairs().contains("V110"))
        #expect(try fixture.rows("SELECT subject FROM restricted_person").count == 2)
        let born = try fixture.store.file.read {
            try SearchRows(fixture.store, $0).bearers(of: said.birthKeys, limit: 9)
        }
        #expect(Set(born.joined()).isSuperset(of: subjects))
    }

    @Test func subjectsAreGroupedAgainAlthoughNoStatementHasChanged() throws {
        let centre = try StoryCentre(.asWritten, [.search("W", Self.numberless), .suspect("S", Self.full, in: "10-2")])
        let former = try centre.fixture.subject(of: "W")
        try upgrade(centre.fixture, changing: "UPDATE subject SET person = number")
        #expect(try !areOnePerson("W", "S", centre.fixture))
        try finish(centre.fixture)
        #expect(try areOnePerson("W", "S", centre.fixture) && centre.fixture.subject(of: "W") == former)
    }

    @Test func aSubjectGetsItsNewKeysInPlace() throws {
        let centre = try StoryCentre(.asWritten, [.search("W", Self.full), .suspect("A", Self.alias)])
        let fixture = centre.fixture
        let (own, other) = (try fixture.subject(of: "W"), try fixture.subject(of: "A"))
        try upgrade(
            fixture,
            changing: """
                UPDATE said SET facts = (SELECT facts FROM said WHERE subject = \(other.number))
                WHERE subject = \(own.number)
                """)
        #expect(try fixture.store.subjects.find(.iin(Self.iin)).isEmpty)
        try finish(fixture)
        #expect(try fixture.store.subjects.find(.iin(Self.iin)).map(\.number) == [own])
    }
}
