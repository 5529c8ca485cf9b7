import Accounts
import Foundation
import Law
import Records
@testable import CentreState
@testable import Storage
@testable import TerritoryShard
import StoreBase
import Testing
import Vault

/// Tests of listing records with values that intake refuses today or accepts with a warning.
struct DoubtTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func register(_ document: String, caseNumber: String, _ surname: String, _ name: String) {
        almaty.register(
            "WN-1", document,
            [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text(caseNumber))]
                + person(surname, name))
    }

    /// Returns `code field` of each line.
    private func doubts(isOfDamage: Bool, code: String? = nil, territory: String? = nil) throws -> [String] {
        try fixture.store.doubts.list(FindingFilter(territory: territory, code: code), isOfDamage: isOfDamage)
            .map { "\($0.finding.code) \($0.finding.path)" }
    }

    @Test func storedDamageIsListedUntilItIsCorrected() throws {
        register("W1", caseNumber: "2,675E+14", "Демьян\u{FFFD}в", "Филипп")
        register("W2", caseNumber: "267500000000001", "Демьянов", "Филипп")
        try fixture.send(almaty)
        #expect(try doubts(isOfDamage: true) == ["D006 case_no", "D006 person.surname"])
        #expect(try doubts(isOfDamage: true, territory: "KZ-10").isEmpty)
        #expect(try doubts(isOfDamage: true, code: "V107").isEmpty)
        for (body, count) in [("MVD", 2), ("POLICE", 0)] {
            #expect(try fixture.store.doubts.list(FindingFilter(body: body), isOfDamage: true).count == count)
        }
        let kind = almaty.kind("WN-1")
        let record = try #require(try fixture.store.records.find(ConfirmedNumber(Serial(year: 2026, serial: 1)).text))
        var state = RecordState()
        for one in record.documents {
            state.apply(one.entry, at: one.at, stamp: one.stamp, suspect: false, opened: one.opened.flatMap(\.writes))
        }
        let shown = state.view { kind.field($0)?.accumulates ?? false }
        let (caseNumber, surname) = (kind.field(path: "case_no"), kind.field(path: "person.surname"))
        almaty.amend(
            .correct, "WN-1", record: ("MVD", "W1"), "C1",
            try shown.correction([
                .set(try #require(caseNumber).number, .text("267500000000000")),
                .set(try #require(surname).number, .text("Демьянков")),
            ]))
        try fixture.send(almaty)
        #expect(try doubts(isOfDamage: true).isEmpty)
    }

    @Test func warningsOfAcceptedCardsAreListed() throws {
        register("W1", caseNumber: "75-1", "Cафронов", "Айгүл")
        register("W2", caseNumber: "75\u{2013}2", "Сафронов", "Айгүл")
        try fixture.send(almaty)
        let found = try doubts(isOfDamage: false)
        #expect(found.contains("V107 person.surname") && found.contains("D007 case_no"), "\(found)")
        #expect(fixture.catalogue.newest.doubtCodes.contains("V502"), "an error that is a warning in some cases")
    }

    @Test func aSubjectFoundByAnotherSpellingIsMarked() throws {
        register("W1", caseNumber: "75-1", "Юсупов", "Марат")
        try fixture.send(almaty)
        for (surname, isOther) in [("Юсупов", false), ("Жүсіпов", true)] {
            let query = SubjectQuery.name(surname: surname, name: "Марат", birth: nil)
            #expect(try fixture.store.subjects.find(query).map { query.isOtherSpelling(of: $0) } == [isOther])
        }
    }

    @Test func aSearchSaysThatMorePersonsWereFound() throws {
        func register(_ surname: String, births: ClosedRange<Int32>) throws {
            for birth in births {
                almaty.register(
                    "WN-1", "W\(birth)",
                    [
                        ("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))),
                        ("case_no", .text("75-\(birth)")),
                    ] + person(surname, "Марат", birth: Day(birth).text))
            }
            try fixture.send(almaty)
        }
        try register("Юсупов", births: 5_001...5_100)
        let others = try fixture.store.subjects.search(.name(surname: "Юсупов", name: "Марат", birth: nil))
        #expect(others.subjects.count == 10 && others.leftOut == 90 && others.isCut)
        let dated = try fixture.store.subjects.search(.name(surname: "Жүсіпов", name: "Марат", birth: Day(5_001)))
        #expect(dated.subjects.first?.identities.first?.birthDay == Day(5_001))
        let near = dated.subjects.dropFirst()
        #expect(near.allSatisfy { $0.facts.similar.contains(.birth) }, "a wrong digit hides no search")
    }

    /// Corrected records stay in the index, and records of the first territories come first.
    @Test func manyOtherDoubtsHideNone() throws {
        register("W1", caseNumber: "2,675E+14", "Демьянов", "Филипп")
        try fixture.send(almaty)
        let blind = BlindIndexKey(try #require(Secret([UInt8](repeating: 3, count: 32))))
        let token = blind.token("doubt", "D006|WN-1")
        #expect(try fixture.index.values(of: [token]).first?.count == 1, "the key is the one of records")
        let others = (1...IndexLimits.values).map { NodeIndex.Term(token: token, value: UInt64($0)) }
        try fixture.index.insert([], terms: others, upTo: [])
        #expect(try doubts(isOfDamage: true, territory: "KZ-75") == ["D006 case_no"])
        #expect(try doubts(isOfDamage: true) == ["D006 case_no"])
    }

    /// An index of an older program has no terms for doubtful records.
    @Test func anOlderIndexReceivesNewTermsWhileTheNodeRuns() throws {
        register("W1", caseNumber: "2,675E+14", "Ахметова", "Ляззат")
        try fixture.send(almaty)
        let known = [almaty.last]
        try fixture.reopen {
            let other = fixture.indexPath + ".older"
            let older = try NodeIndex(path: other, owner: CentreFixture.owner)
            try older.insert([], upTo: known)
            try NodeIndex.remove(path: fixture.indexPath)
            try older.copy(to: fixture.indexPath)
            try older.close()
            try NodeIndex.remove(path: other)
        }
        #expect(try doubts(isOfDamage: true).isEmpty)
        while try fixture.store.refolding.step() {}
        #expect(try doubts(isOfDamage: true) == ["D006 case_no"])
    }
}
