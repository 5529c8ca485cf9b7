import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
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

    private func send(_ kind: AdoptionNote.Kind, last index: EntryIndex?, from heir: TestTerritory) throws {
        let note = AdoptionNote(kind, last: index.map { LogAddress(author: old.author, index: $0) })
        let entry = AccessEntry(officer: "n", action: kind.rawValue, subjects: [], position: note.position, block: nil)
        heir.append(.access(entry))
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

    @Test func anAdoptionWithoutCardsDeliversTheLog() throws {
        try close()
        let heir = try fixture.seat("KZ-75")
        try send(.adopted, last: 3, from: heir)
        #expect(try lastDelivered() == 3)
    }

    @Test func reportedEntriesAreMissingUntilTheyAreAdopted() throws {
        let reseated = ControlEntry.reseated(
            secretHash: [1], name: "kz-75-1", territory: "KZ-75", former: old.author,
            cause: .behind, author: AuthorNumber(0), seat: 0)
        try fixture.own(.control(reseated))
        var seats = try fixture.store.seats()
        seats[0].told = 4
        let seat = try #require(seats.last)
        #expect(try fixture.store.seating.report(of: seat, limit: 0, reported: seats)?.missing == 4)
        let heir = TestTerritory(territory: "KZ-75", author: seat.author, seat: seat.seat, catalogue: fixture.catalogue)
        try send(.adopted, last: 4, from: heir)
        #expect(try fixture.store.seating.report(of: seat, limit: 0, reported: seats)?.missing == 0)
    }

    @Test func lostEntriesAreMissingUntilAnOperatorGivesThemUp() throws {
        try close()
        let heir = try fixture.seat("KZ-75")
        let givingUp = AccessEntry(
            officer: "o", action: AdoptionNote.givenUpAction, subjects: [], position: UInt64(old.author.number),
            block: nil)
        for last: EntryIndex? in [5, nil] {
            try send(.lost, last: last, from: heir)
            heir.append(.access(givingUp))
            try send(.adopted, last: 7, from: heir)
            #expect(try fixture.store.territoriesWithLostEntries() == ["KZ-75"])
            try fixture.own(.access(givingUp))
            #expect(try fixture.store.territoriesWithLostEntries().isEmpty)
        }
    }

    @Test func lostEntriesThatReachTheCentreAreNotMissing() throws {
        try send(.lost, last: 2, from: fixture.seat("KZ-75"))
        #expect(try fixture.store.territoriesWithLostEntries() == ["KZ-75"])
        old.register("WN-1", "1", [("case_no", .text("75-1"))])
        try fixture.send(old)
        #expect(try fixture.store.territoriesWithLostEntries().isEmpty)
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

    @Test(arguments: [false, true]) func theSuccessorEndsTheWaitOnlyByAnAdoption(hasCards: Bool) throws {
        let heir = try recoverAndReplace()
        heir.register("WN-1", "2", [("case_no", .text("75-2"))])
        try fixture.send(heir)
        #expect(try fixture.store.awaitsLostDecisions())
        if hasCards { try adopt(entry: 7, at: heir) } else { try send(.adopted, last: 1, from: heir) }
        #expect(try !fixture.store.awaitsLostDecisions())
    }

    @Test func operatorsCanEndTheWait() throws {
        _ = try recoverAndReplace()
        try fixture.own(
            .control(.member(action: MemberAction.goesOn, number: 68, name: "c", address: "", officer: "o")))
        #expect(try !fixture.store.awaitsLostDecisions())
    }
}
