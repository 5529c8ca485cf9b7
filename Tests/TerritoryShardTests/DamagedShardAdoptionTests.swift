import Foundation
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import Testing
import Uplink
import Vault

@testable import TerritoryShard

/// Tests that a new node rescues the unsent entries of a shard with a damaged page.
struct DamagedShardAdoptionTests {
    private let old: Scratch
    private let new: Scratch
    private let heir: TerritoryStore
    private let log: [[UInt8]]
    private var path: String { old.file("store.sqlite") }

    init() throws {
        (old, new) = (try Scratch(), try Scratch())
        var bench = try StoreBench(old)
        _ = try bench.run([.started(nonceSalt: 99, software: "1")])
        for first in stride(from: 0, to: 40, by: 4) {
            // The last card needs overflow pages.
            _ = try bench.submit((first..<first + 4).map { Fixture.draft($0, sealedBytes: $0 == 39 ? 10_000 : 600) })
        }
        log = try bench.store.readLog(from: 1, maximumBytes: .max)
        try bench.store.close()
        var seat = Fixture.seat
        (seat.author, seat.seat) = (AuthorNumber(8), 2)
        heir = try TerritoryStore(path: new.file("store.sqlite"), seat: seat)
    }

    private func flipBit(at offset: Int) throws {
        var bytes = try Data(contentsOf: URL(fileURLWithPath: path))
        bytes[offset] ^= 1
        try bytes.write(to: URL(fileURLWithPath: path))
    }

    private func adopt() throws -> Adoption {
        let shard = try AdoptedShard(path: path, seat: Fixture.seat, formers: [])
        defer { try? shard.close() }
        return try heir.adopt(shard, isTrial: false)
    }

    @Test(arguments: ["sqlite_schema", "entries", "state", "chain", "salts", "receipts", "decisions"])
    func aDamagedRootPageLosesNoEntry(table: String) throws {
        try flipBit(at: (max(1, try BitFlips.rootPage(of: table, in: path)) - 1) * 4096 + 104)
        #expect(try adopt().lost.isEmpty)
        let rescued = try heir.aside.all(after: 0, limit: 100)
        #expect(rescued.map(\.bytes) == log && rescued.allSatisfy { $0.salt == 99 })
        #expect(rescued.count == 41)
    }

    /// The offsets lie in the header of the log, and in the checksum and the page of its first frame.
    @Test(arguments: [17, 50, 200]) func theFramesBehindAFlippedBitOfTheLogAreRescued(offset: Int) throws {
        var bench = try StoreBench(old)
        _ = try bench.run([.started(nonceSalt: 77, software: "1")])
        for number in 40..<45 { _ = try bench.submit([Fixture.draft(number, sealedBytes: 600)]) }
        let whole = try bench.store.readLog(from: 1, maximumBytes: .max)
        let (fileURL, logURL) = (URL(fileURLWithPath: path), URL(fileURLWithPath: path + "-wal"))
        let file = try Data(contentsOf: fileURL)
        var frames = try Data(contentsOf: logURL)
        try bench.store.close()
        frames[offset] ^= 1
        try file.write(to: fileURL)
        try frames.write(to: logURL)
        #expect(try adopt().lost.isEmpty)
        let rescued = try heir.aside.all(after: 0, limit: 100)
        #expect(rescued.map(\.bytes) == whole && rescued.count > log.count + 5)
        #expect(rescued.suffix(5).allSatisfy { $0.salt == 77 })
    }

    @Test func theCardsOfADamagedLeafAreNamedAndAllOthersRescued() throws {
        let place = try Data(contentsOf: URL(fileURLWithPath: path)).range(of: Data(log[20]))
        try flipBit(at: try #require(place).lowerBound)
        let adoption = try adopt()
        let lost = try #require(adoption.lost.first).range
        #expect(adoption.lost.count == 1 && lost.contains(21) && lost.count < 8)
        #expect(adoption.lostCards.count == lost.count)
        let lastLost = LogAddress(author: Fixture.seat.author, index: lost.upperBound)
        let end = LogAddress(author: Fixture.seat.author, index: 41)
        #expect(adoption.notes(end: end) == [AdoptionNote(.lost, last: lastLost), AdoptionNote(.adopted, last: end)])
        let rescued = try heir.aside.all(after: 0, limit: 100)
        let indexes: [EntryIndex] = (1...41).filter { !lost.contains($0) }
        #expect(rescued.map(\.at.index) == indexes && rescued.map(\.bytes) == indexes.map { log[Int($0) - 1] })
        var chain = LogChain.genesis(cluster: Fixture.seat.cluster, author: Fixture.seat.author.number)
        for entry in log { chain.extend(entry) }
        #expect(rescued.last?.digest == chain.digest, "later entries keep their identities")
        #expect(try adopt().count == 0)
    }
}
