import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import StoreFixtures
import Testing
import Wire

/// Search terms in the journal, after the person was destroyed. `MirrorOpening` opens every block without a key, so
/// these tests show what the act alone closes.
struct DestroyedLookTests {
    private let fixture: CentreFixture
    private let person: SubjectNumber
    private let other: SubjectNumber

    init() throws {
        fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let state = [("status", Value.text("SUSP"))]
        almaty.register("CR-2", "P1", CentreStateTests.person(iin: "850707100017", "Абенова", "Асел") + state)
        almaty.register("CR-2", "P2", CentreStateTests.person(iin: "520314100012", "Омаров", "Ерлан") + state)
        try fixture.send(almaty)
        person = try #require(try fixture.store.subjects.find(.iin("850707100017")).first).number
        other = try #require(try fixture.store.subjects.find(.iin("520314100012")).first).number
    }

    private static func notes(_ texts: [(FieldNumber, String)], slot: UInt16, leaf: UInt64) -> SealedBlock {
        let writes = texts.enumerated().map { Write(field: $1.0, place: UInt16($0), value: .text($1.1)) }
        return MirrorOpening.seal(writes, slot: slot, leaf: leaf, content: nil)
    }

    /// Writes the journal entry of a look. Field 1 is the basis, and field 3 has the search terms.
    private func look(
        _ action: String, at subjects: [SubjectNumber], for iin: String = "850707100017", leaf: UInt64,
        isApart: Bool = true
    ) throws {
        let terms = [(FieldNumber(3), "iin " + iin)]
        let basis = [(FieldNumber(1), "case 7")]
        try fixture.own(
            .access(
                AccessEntry(
                    officer: "officer:\(leaf)", action: action, subjects: subjects.map(\.number), position: 1,
                    block: Self.notes(isApart ? basis : basis + terms, slot: 0, leaf: leaf),
                    terms: isApart ? Self.notes(terms, slot: AccessEntry.termsSlot, leaf: leaf + 1) : nil)))
    }

    private func destroy(looks: [EntryIndex] = [], reasons: [LogAddress] = []) throws {
        let parts = try fixture.store.personalData.lines(of: [person]).flatMap(\.parts)
        for act in [
            PersonalAct(.block, number: 1, parts: parts, ground: "94-V/25/2/8", day: Day(20_515)),
            PersonalAct(
                .destroy, number: 1, parts: reasons.map(PersonalAct.Part.reasons), ground: "94-V/25/2/8",
                day: Day(20_515), looks: looks),
        ] {
            try fixture.decide(act)
        }
    }

    /// Returns the notes of all looks, by officer.
    private func notes() throws -> [String: [FieldNumber]] {
        let rows = try fixture.store.journal.rows(limit: 99).filter { $0.officer.hasPrefix("officer:") }
        return Dictionary(uniqueKeysWithValues: rows.map { ($0.officer, $0.opened.map(\.field)) })
    }

    @Test func aDestructionDeletesTheTermsOfSearchesForThePersonAndLeavesTheBasis() throws {
        try look("person.find", at: [person, other], leaf: 901)
        try look("person.find", at: [other], leaf: 911)
        try look("record.show", at: [person], leaf: 921, isApart: false)
        #expect(try notes().values.allSatisfy { $0 == [1, 3] })
        try destroy()
        #expect(
            try notes() == ["officer:901": [1], "officer:911": [1, 3], "officer:921": [1, 3]],
            "only the first look has the person's number")
        let keys = try fixture.store.erasures.orders(after: 0, limit: 99).filter { $0.author == .centre }.map(\.leaf)
        #expect(keys == [902])
        #expect(try fixture.store.journal.rows(subjects: [person], limit: 9).count == 2, "the lines stay")
    }

    /// A search can precede the first card of the person. Only the act can name it then.
    @Test func searchesThatFoundNobodyAreClosedIfTheActNamesThem() throws {
        try look("person.find", at: [], leaf: 901)
        try look("person.find", at: [], for: "520314100012", leaf: 911)
        try look("person.find", at: [other], leaf: 921)
        func unfound() throws -> [EntryIndex] {
            try fixture.store.journal.unfound(before: nil, examined: 99) { $0.contains("850707100017") }.searches
        }
        let looks = try unfound()
        #expect(looks.count == 1)
        let first = try fixture.store.journal.unfound(before: nil, examined: 1) { _ in true }
        let second = try fixture.store.journal.unfound(before: first.next, examined: 9) { _ in true }
        #expect(first.searches.count == 1 && first.next != nil && second.searches == looks && second.next == nil)
        try destroy(looks: looks + [1 << 39])
        #expect(try notes() == ["officer:901": [1], "officer:911": [1, 3], "officer:921": [1, 3]])
        #expect(try unfound().isEmpty)
    }

    /// An officer can have typed the person's name as the reason of a look at somebody else.
    @Test func theReasonsThatTheActNamesAreDestroyedAndTheSearchTermsStay() throws {
        try look("person.find", at: [other], for: "520314100012", leaf: 901)
        try look("person.find", at: [other], for: "520314100012", leaf: 911)
        let journal = fixture.store.journal
        let looks = try journal.reasons(before: nil, examined: 99) { $0 == "case 7" }.looks
        #expect(looks.count == 2)
        #expect(try journal.reasons(before: nil, examined: 99) { $0.contains("520314100012") }.looks.isEmpty)
        let first = try journal.reasons(before: nil, examined: 1) { $0 == "case 7" }
        let next = try #require(first.next)
        let others = try journal.reasons(before: next, examined: 99) { $0 == "case 7" }
        #expect(first.looks + others.looks == looks && others.next == nil)

        try destroy(reasons: [try #require(looks.min()), LogAddress(author: .centre, index: 1 << 39)])
        #expect(try notes() == ["officer:901": [3], "officer:911": [1, 3]])
        #expect(try journal.rows(limit: 99).filter(\.isDestroyed).map(\.officer) == ["officer:901"])
        #expect(
            try fixture.store.erasures.orders(after: 0, limit: 99).filter { $0.author == .centre }.map(\.leaf) == [901])
    }

    @Test func aNoteWithOneBlockForAllIsDestroyedAsAWhole() throws {
        try look("person.find", at: [person], leaf: 901, isApart: false)
        try look("person.find", at: [other], leaf: 911, isApart: false)
        try destroy()
        #expect(try notes() == ["officer:901": [], "officer:911": [1, 3]])
        #expect(try fixture.store.journal.rows(limit: 99).filter(\.isDestroyed).map(\.officer) == ["officer:901"])
    }

    @Test func aKeyIsOrderedOnceAndAllVotersOrderTheSame() throws {
        try look("person.disclose", at: [person], leaf: 901)
        try destroy()
        let again = try CentreFixture(isStarted: false)
        try again.replay(fixture.history, inGroupsOf: 3, reopening: true)
        let (own, theirs) = (try fixture.store.check.stateDigests(), try again.store.check.stateDigests())
        for (left, right) in zip(own.tables, theirs.tables) { #expect(left.digest == right.digest, "\(left.name)") }
        let leaves = try fixture.store.erasures.orders(after: 0, limit: 99).map { [$0.leaf, UInt64($0.author.number)] }
        #expect(Set(leaves).count == leaves.count)
    }
}
