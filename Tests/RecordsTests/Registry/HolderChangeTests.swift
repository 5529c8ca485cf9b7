@testable import Records
import Testing

/// Changes of a record's holders, and the opening by which a record counts.
struct HolderChangeTests {
    private func dot(_ number: UInt64) -> LogAddress { LogAddress(author: AuthorNumber(2), index: number) }

    private func holders(_ territories: [(UInt64, String)], released: [UInt64] = []) -> RecordHolders {
        var holders = RecordHolders()
        for (number, territory) in territories { holders.add(territory, dot: dot(number)) }
        for number in released { holders.release(dot(number)) }
        return holders
    }

    @Test func aClosedOfficePassesARecordToItsHeir() {
        let change = holders([(3, "KZ-47"), (1, "KZ-47"), (2, "KZ-75")]).handover(from: "KZ-47", to: "KZ-61")
        #expect(change?.releases == [dot(1), dot(3)])
        #expect(change?.newHolder == "KZ-61")
    }

    @Test func anHeirThatHoldsTheRecordDoesNotGetItTwice() {
        let change = holders([(1, "KZ-47"), (2, "KZ-61")]).handover(from: "KZ-47", to: "KZ-61")
        #expect(change?.releases == [dot(1)] && change?.newHolder == nil)
    }

    @Test func aClosedOfficeWithoutAnHeirIsOnlyReleased() {
        let change = holders([(1, "KZ-47")]).handover(from: "KZ-47", to: "")
        #expect(change?.releases == [dot(1)] && change?.newHolder == nil)
    }

    @Test func aRecordThatTheClosedOfficeNoLongerHoldsStaysAsItIs() {
        #expect(holders([(1, "KZ-47"), (2, "KZ-75")], released: [1]).handover(from: "KZ-47", to: "KZ-61") == nil)
    }

    @Test func aCardGoesToTheHoldersOfTheCardThatItNames() {
        var own = holders([(1, "KZ-75")])
        let named = holders([(2, "KZ-10"), (3, "KZ-75"), (4, "KZ-10"), (5, "KZ-47")])
        let joined = own.join(named) { $0 != "KZ-47" }
        #expect(joined == [RecordHolders.Holder(dot: dot(2), territory: "KZ-10")], "once, and to no closed body")
        #expect(own.territories == ["KZ-10", "KZ-75"])
    }

    @Test func aTerritoryThatWasReleasedFromACardDoesNotGetItAgainThroughAnother() {
        var own = holders([(1, "KZ-75"), (2, "KZ-10")], released: [2])
        #expect(own.join(holders([(2, "KZ-10")])) { _ in true }.isEmpty)
        #expect(own.territories == ["KZ-75"])
    }

    @Test func aRecordCountsFromItsEarliestOpeningAndASuspectClockComesLast() {
        func rank(_ milliseconds: UInt64, _ index: UInt64, isSuspect: Bool = false) -> OpeningRank {
            OpeningRank(isSuspect: isSuspect, stamp: Stamp(milliseconds: milliseconds), at: dot(index))
        }
        #expect(rank(1, 9) < rank(2, 1))
        #expect(rank(1, 1) < rank(1, 2), "the address decides between equal stamps")
        #expect(rank(9, 1) < rank(1, 2, isSuspect: true))
        #expect(!(rank(1, 1) < rank(1, 1)))
    }
}
