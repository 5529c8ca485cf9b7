import Accounts
import CentreState
import Foundation
import Law
import Reports
import Storage
import Testing
import Wire

/// Numbers of cases in the rows that the centre derives.
struct NumberTokenTests {
    private static let number = "267500031000417"
    private static let accused = person(iin: "850707100017", "Абенова", "Асел")

    private func accuse(_ territory: TestTerritory, in number: String) {
        territory.register(
            "CR-2", "P1",
            [("case_no", .text(number)), ("status", .text("ACCU")), ("doc_date", .day(Day(20_480)))] + Self.accused)
    }

    private func convict(_ territory: TestTerritory, in number: String) {
        territory.register(
            "CT-1", "A1",
            [
                ("case_no", .text(number)), ("outcome", .text("CONV")), ("court.act_no", .text("7500-26-1/204")),
                ("court.act_date", .day(Day(20_500))), ("court.in_force", .day(Day(20_500))),
            ] + Self.accused)
    }

    private func states(_ fixture: CentreFixture) throws -> [String] {
        try fixture.store.accounts.list(type: "1", limit: 9).map(\.state)
    }

    @Test func noFileHasTheNumberOfACaseAndTheVerdictFindsIt() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        accuse(almaty, in: "26-7500-0310 00417")
        convict(almaty, in: Self.number)
        try fixture.send(almaty)
        #expect(try states(fixture) == ["CONV"], "both spellings are one case")
        #expect(try fixture.store.check.accounts().holds)
        let tokens = try ["cr_2", "ct_1"].map { try fixture.rows("SELECT f_case_no FROM fact_\($0)") }
        #expect(tokens[0].count == 1 && tokens[0] == tokens[1], "reports join the cards of one case")
        try fixture.reopen()
        for file in try fixture.files {
            let bytes = try Data(contentsOf: file)
            for number in [Self.number, "26-7500-0310", "7500-26-1/204"] {
                #expect(bytes.range(of: Data(number.utf8)) == nil, "\(number) in \(file.lastPathComponent)")
            }
        }
    }

    /// Release 3 stored the numbers in clear. A card that arrives during the derivation must find its entry.
    @Test func aMigrationReplacesTheNumbersAndKeepsTheEntries() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        func keys() throws -> [String] { try fixture.rows("SELECT scope FROM account WHERE type = '1'").map { $0[0] } }
        accuse(almaty, in: Self.number)
        try fixture.send(almaty)
        try fixture.damage("UPDATE account SET scope = '#\(Self.number)' WHERE type = '1'")
        try fixture.rewindToLevelThree()
        convict(almaty, in: Self.number)
        try fixture.send(almaty)
        try fixture.finishDeferredWork()
        #expect(try states(fixture) == ["CONV"])
        #expect(try keys().filter { $0.contains(Self.number) } == [])
        let former = try fixture.store.accounts.changes(limit: 9).compactMap(\.former).filter { $0.scope.type == "1" }
        #expect(former.map(\.state) == ["ACCU"], "the entry with the number in clear is the former one")
        #expect(try fixture.store.check.accounts().holds)
    }

    /// Release 3 kept the number of a case as it was written, so a migration moves the entry to another scope.
    @Test(arguments: ["ACCU", "OLD"]) func anEntryThatMovesIsListedOnceAndOnlyWithAnotherState(state: String) throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        accuse(almaty, in: "26-7500-0310 00417")
        try fixture.send(almaty)
        try fixture.damage("UPDATE account SET scope = '#26-7500-0310 00417', state = '\(state)' WHERE type = '1'")
        try fixture.rewindToLevelThree()
        try fixture.finishDeferredWork()
        let changes = try fixture.store.accounts.changes(type: "1", limit: 9)
        #expect(changes.map { [$0.former?.state, $0.present?.state] } == (state == "OLD" ? [["OLD", "ACCU"]] : []))
    }

    /// - Parameter isDivided: true if release 4 has derived the persons, and has given each later card a new subject.
    @Test(arguments: [false, true], [1, 2])
    func aPersonWhoWasDestroyedAtLevelThreeHasOneEntryAndIsCountedOnce(isDivided: Bool, persons: Int) throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        accuse(almaty, in: Self.number)
        convict(almaty, in: Self.number)
        func want(_ document: String, _ person: [(String, Value)]) throws {
            almaty.register(
                "WN-1", document, [("wanted_ground", .text("INQ")), ("started", .day(Day(20_490)))] + person)
            try fixture.send(almaty)
        }
        for document in ["W1", "W2"] { try want(document, Self.accused) }
        try want("W3", person(iin: "900101300017", "Ким", "Олег"))
        let destroyed = try ["850707100017", "900101300017"].prefix(persons).flatMap {
            try fixture.store.subjects.find(.iin($0))
        }
        try fixture.destroy(destroyed.flatMap(fixture.parts))
        try want("W4", person(iin: "780512300014", "Омаров", "Болат"))
        func wanted() throws -> [Int64] {
            let plan = CountPlan(
                kind: "WN-1", test: .always, accounted: nil, joins: [], measure: .distinctSubjects(slot: 1), groups: [])
            return try fixture.store.count([plan]).1[0].map(\.value)
        }
        let before = try fixture.store.accounts.list(limit: 99)
        let dividing = "DELETE FROM party WHERE record NOT IN (SELECT MIN(record) FROM party GROUP BY subject)"
        try fixture.rewindToLevelThree(changing: isDivided ? dividing : "")
        try fixture.finishDeferredWork()
        #expect(try wanted() == [isDivided ? 4 : 3])
        try fixture.upgrade(from: 4)
        try fixture.finishDeferredWork()
        #expect(try fixture.store.check.accounts().holds)
        // Nothing tells to which of two persons a card belongs.
        guard !isDivided || persons == 1 else { return #expect(try wanted() == [4]) }
        #expect(try wanted() == [3] && states(fixture) == ["CONV"])
        #expect(try fixture.store.accounts.list(limit: 99) == before)
    }
}
