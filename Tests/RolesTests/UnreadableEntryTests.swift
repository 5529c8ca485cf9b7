import Records
import Roles
import Testing
import Uplink
import Wire

extension CentreBench {
    /// Refused logs that the role has reported, as `AUTHOR/ENTRY`.
    var refusedLogs: [String] {
        immediateEffects.compactMap { effect in
            if case .logRefused(let author, let first, _) = effect { "\(author.number)/\(first)" } else { nil }
        }
    }
}

struct UnreadableEntryTests {
    @Test func aTerritoryRefusesADocumentThatWouldNotDecodeAndUsesItsNumberForTheNext() {
        var bench = TerritoryBench()
        _ = bench.run(.started(nonceSalt: 7, software: "test"))
        var broken = TerritoryBench.draft("2")
        broken.writes = [Write(field: 1, place: 0, value: nil)]
        let outcomes = bench.submit(TerritoryBench.draft("1"), broken, TerritoryBench.draft("2"))
        let at = LogAddress(author: TerritoryBench.seat.author, index: 3)
        #expect(outcomes[1] == .unreadable("value is missing"))
        #expect(outcomes[2] == .registered(at: at, number: Serial(year: 2026, serial: 2)))
        #expect(EntryCodec.fault(in: bench.log.map(\.bytes), from: 1) == nil)
    }

    @Test func aTerritoryRefusesAReadWhoseAuditEntryWouldNotDecode() {
        var bench = TerritoryBench()
        _ = bench.run(.started(nonceSalt: 7, software: "test"))
        let officer = String(repeating: "x", count: Limits.textBytes + 1)
        let access = AccessEntry(officer: officer, action: "record.show", subjects: [], position: 1, block: nil)
        let turn = bench.run(.access(Ticket(1), access))
        #expect(bench.outcomes(turn) == [.unavailable(.exhausted("officer is larger than 4096"))])
        #expect(bench.log.count == 1)
    }

    @Test func theCentreReportsTheLogOfAnUnreadableBatchAlsoIfAPartnerSentIt() throws {
        var bench = try CentreBench(territories: 2)
        bench.give()
        bench.link(Session(1))
        for author in [3, 9] as [UInt32] {
            bench.give(.unreadable(Session(1), copyOf: AuthorNumber(author), reason: "x"))
        }
        #expect(bench.refusedLogs == ["3/1"], "a node speaks only for the logs of its territory")
        #expect(!bench.isClosed(Session(1)))
        bench.give(.unreadable(Session(1), copyOf: nil, reason: "x"))
        #expect(bench.refusedLogs == ["3/1", "2/1"])
    }

    @Test func theCentreReportsALogWhoseHashChainIsBroken() throws {
        var bench = try CentreBench()
        bench.give()
        bench.link(Session(1))
        let batch = Batch(author: 2, first: 1, entries: [[1]], digest: bench.seats[0].digest)
        bench.give(.received(Session(1), .batch(batch)))
        #expect(bench.refusedLogs == ["2/1"])
    }
}
