import CentreState
import Law
import Records
import Roles
import Storage
import Testing
import Uplink
import Vault
import Wire

/// Entries and decisions that only the directory of a replaced node has.
struct ReplacedSeatTests {
    private let fixture: CentreFixture
    private let old: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        old = try fixture.seat("KZ-75")
    }

    private func close() throws {
        let words = Decision.Act(number: "1", date: Day(20_515), basis: "lost disk", officer: "operator")
        try fixture.own(.control(.territory(TerritoryAct(verb: .reseated, territory: "KZ-75", act: words))))
    }

    private func recoverAndReplace() throws -> TestTerritory {
        let recovery = Recovery(generation: 1, number: 68, name: "c", address: "h:1", kept: 9, officer: "o")
        try fixture.own(.control(.recovered(recovery)))
        try close()
        let heir = try fixture.seat("KZ-75")
        #expect(try !fixture.store.seats().awaitsFirstReport)
        #expect(try fixture.store.awaitsLostDecisions())
        return heir
    }

    private func adopt(entry index: EntryIndex, at heir: TestTerritory) throws {
        heir.origin = Origin(at: LogAddress(author: old.author, index: index), digest: Digest.of([]).bytes)
        heir.register("WN-1", "1", [("case_no", .text("75-1"))])
        try fixture.send(heir)
    }

    private func lastDelivered() throws -> EntryIndex? {
        let seat = try #require(try fixture.store.seat(of: old.author))
        return try fixture.store.lastDelivered(ofReplaced: seat)
    }

    @Test func adoptedEntriesCountAsDelivered() throws {
        #expect(try lastDelivered() == nil)
        try close()
        #expect(try lastDelivered() == 0)
        try adopt(entry: 7, at: fixture.seat("KZ-75"))
        #expect(try lastDelivered() == 7)
    }

    @Test func aRestoredCentreWaitsForTheWholeAdoptedReport() throws {
        let heir = try recoverAndReplace()
        for isLast in [false, true] {
            try fixture.apply([
                .told(ReceivedNumbers(author: heir.author.number, through: 0, items: [], isLast: isLast))
            ])
            #expect(try fixture.store.awaitsLostDecisions() == !isLast)
        }
    }

    @Test func theFirstEntryOfTheSuccessorEndsTheWait() throws {
        let heir = try recoverAndReplace()
        heir.register("WN-1", "1", [("case_no", .text("75-1"))])
        try fixture.send(heir)
        #expect(try !fixture.store.awaitsLostDecisions())
    }

    @Test func operatorsCanEndTheWait() throws {
        _ = try recoverAndReplace()
        try fixture.own(
            .control(.member(action: MemberAction.goesOn, number: 68, name: "c", address: "", officer: "o")))
        #expect(try !fixture.store.awaitsLostDecisions())
    }
}
