import Law
import Records
import Storage
import StoreBase
import Testing
import Vault
import Wire

@testable import CentreState

/// Bitmaps of the record list, and their backfill.
struct RecordTermTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let abai: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        abai = try fixture.seat("KZ-10")
    }

    private func add(_ numbers: ClosedRange<Int>, by sender: String, to territory: TestTerritory) throws {
        for number in numbers { territory.register("CR-1", "\(number)", sender: sender, []) }
        try fixture.send(territory)
    }

    /// Checks in both orders that a search reads these documents and few others.
    private func expect(_ terms: [RecordTerm], in territory: String? = nil, reads wanted: Set<String>) throws {
        let records = fixture.store.records
        for isNewestFirst in [false, true] {
            var read: [String] = []
            var place: Int64?
            while let next = try records.seek(
                terms, territory: territory, kind: "CR-1", after: place, isNewestFirst: isNewestFirst)
            {
                let part = try records.list(
                    territory: nil, kind: nil, after: next.after, scanned: next.count, isNewestFirst: isNewestFirst)
                read += part.lines.map { $0.documents[0].entry.document }
                place = part.next
                if place == nil { break }
            }
            #expect(wanted.isSubset(of: read) && read.count <= 4 * wanted.count, "\(read)")
        }
    }

    @Test func aSearchSkipsOtherDaysSendersAndTerritories() throws {
        let day = Day(milliseconds: CentreFixture.noon).adding(days: -3)
        try add(1...62, by: "MVD", to: almaty)
        try add(63...64, by: "COURT", to: almaty)
        abai.stamp = Stamp(milliseconds: day.firstMillisecond)
        try add(65...65, by: "COURT", to: abai)
        try add(66...140, by: "MVD", to: almaty)
        try expect([.sender("C\u{41E}URT")], reads: ["63", "64", "65"])
        try expect([.day(day), .sender("COURT")], reads: ["65"])
        try expect([], in: "KZ-10", reads: ["65"])
        try expect([], in: "KZ-39", reads: [])
        try expect([.sender("NONE")], reads: [])
    }

    @Test func aRecordWhoseCancellationArrivedFirstIsFoundUnderItsNewNumber() throws {
        almaty.amend(.cancel, "CR-1", record: ("COURT", "21"), "early", [])
        try add(1...20, by: "MVD", to: almaty)
        try add(21...21, by: "COURT", to: almaty)
        try expect([.sender("COURT")], reads: ["early"])
    }

    @Test func theBackfillHidesNoRecordAndVotersStoreTheSameRows() throws {
        try add(1...1, by: "COURT", to: almaty)
        try add(2...RecordTermIndex.stepRecords + 1, by: "MVD", to: abai)
        try fixture.upgrade(from: 5)
        let during = try fixture.store.records.seek(
            [.sender("NONE")], territory: nil, kind: nil, after: nil, isNewestFirst: false)
        #expect(during?.after == 0)
        try add(5_000...5_000, by: "COURT", to: almaty)
        try add(5_001...5_001, by: "COURT", to: abai)
        try fixture.reopen()
        try fixture.finishDeferredWork()
        try expect([.sender("COURT")], reads: ["1", "5000", "5001"])
        let voter = try CentreFixture(isStarted: false)
        try voter.replay(fixture, inGroupsOf: 3)
        let (own, theirs) = (try fixture.store.check.stateDigests(), try voter.store.check.stateDigests())
        #expect(own.tables.map(\.digest) == theirs.tables.map(\.digest))
    }

    @Test func warningsOfOlderCardsAreFoundBySenderWithoutReadingOthers() throws {
        for sender in ["MVD", "COURT"] {
            almaty.register("CR-1", "1", sender: sender, [("case_no", .text("75\u{2013}2"))])
        }
        try fixture.send(almaty)
        func senders() throws -> [String] {
            try fixture.store.doubts.list(FindingFilter(body: "COURT", code: "D007"), isOfDamage: false).map(\.body)
        }
        #expect(try senders() == ["COURT"])
        try fixture.upgrade(from: 5)
        #expect(try senders() == ["COURT"])
        try fixture.finishDeferredWork()
        // Without its facts, a scan would have to decode the corrupt card.
        try fixture.damage(
            "DELETE FROM fact_cr_1; UPDATE archive SET bytes = x'ff' WHERE at = (SELECT min(at) FROM record)")
        #expect(try senders() == ["COURT"])
    }
}
