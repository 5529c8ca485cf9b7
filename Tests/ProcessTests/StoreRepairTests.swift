import Foundation
import Storage
import TestSupport
import Testing

extension ProcessTests.CentreGroup {
    /// The first flip is met by the running node. The second prevents the start, and is repaired without a leader.
    @Test func aVoterWithAFlippedBitInItsStoreRepairsItself() throws {
        let group = try Group()
        let seat = try group.cluster.join("KZ-75")
        var checks = RandomWantedChecks(seed: 7)
        let file = group.cluster.folder.path("notices.ndjson")
        try TestFile.write(checks.lines, to: file)
        _ = try seat.register(file)
        try seat.waitForEmptyBacklog()
        try group.settle()
        let damaged = try group.leader()
        let store = damaged.directory + "/store.sqlite"

        func expectRepair(number: Int) throws {
            try untilTrue("repair \(number) has ended") {
                let log = damaged.log
                return log.components(separatedBy: "has replaced the damaged store").count > number
                    && (try? damaged.nodeStatus()["state"].text) == "serving"
            }
        }

        damaged.stop()
        try Self.flipBit(inRootOf: "member", in: store)
        try damaged.start()
        try expectRepair(number: 1)
        try group.settle()

        let others = group.nodes.filter { $0.name != damaged.name }
        for node in group.nodes { node.stop() }
        try Self.flipBit(at: 200, in: store)
        try damaged.start()
        let status = try damaged.nodeStatus()
        #expect(status["damage"]["file"].text == "store.sqlite", "\(status)")
        #expect(status["reason"].text?.contains("esep backup restore") == true, "\(status)")
        let question = #"{"rows":[{"document":"N1"}],"basis":"case 75-1","purpose":"check"}"#
        let refused = try RawHTTP.exchange(
            socket: damaged.socket, "POST", "/v1/persons/wanted/list", body: Array(question.utf8))
        #expect(refused.status == 500, "\(refused.head)")
        damaged.kill()
        try damaged.start()
        try others[0].start()
        try expectRepair(number: 2)
        try others[1].start()
        try group.settle()
        try checks.expectResultsOfAScan(at: damaged)
        #expect(Set(try group.digests()).count == 1)
    }

    @Test func votersWithFlippedBitsInKeyringAndIndexRepairThemselves() throws {
        let group = try Group()
        let seat = try group.cluster.join("KZ-75")
        var checks = RandomWantedChecks(seed: 8)
        let file = group.cluster.folder.path("notices.ndjson")
        try TestFile.write(checks.lines, to: file)
        _ = try seat.register(file)
        try seat.waitForEmptyBacklog()
        try group.settle()
        let damaged = try group.leader()
        damaged.stop()
        try Self.flipBit(inRootOf: "secrets", in: damaged.directory + "/keyring.sqlite")
        let index = damaged.directory + "/index.sqlite"
        try Self.flipBit(at: try TestFile.bytes(index).count - 100, in: index)
        try SmallFile.remove([damaged.directory + "/page-scan.json"])
        try damaged.start()
        try untilTrue("both files are repaired") {
            damaged.log.contains("the keyring is repaired with the keys of") && Self.hasScannedAll(damaged)
        }
        try group.settle()
        try checks.expectResultsOfAScan(at: damaged)
        #expect(Set(try group.digests()).count == 1)
    }

    /// No query of this test reads the damaged index. The repair of one member then heals the others.
    @Test func votersThatAreAllDamagedKeepServing() throws {
        let group = try Group()
        try group.settle()
        for node in group.nodes { node.stop() }
        for node in group.nodes { try Self.flipBit(inRootOf: "answer_of_second", in: node.directory + "/store.sqlite") }
        for node in group.nodes { try node.start() }
        try untilTrue("all voters serve their damaged stores") {
            group.nodes.allSatisfy { node in
                guard let status = try? node.nodeStatus(), status["state"].text == "serving" else { return false }
                return status["warnings"].list.contains { $0.text?.contains("a member with a sound one") == true }
            }
        }
        let first = group.nodes[0]
        first.stop()
        _ = try first.done(["node", "verify", "--repair"])
        try first.start()
        try untilTrue("all stores are sound") {
            group.nodes.dropFirst().allSatisfy { $0.log.contains("has replaced the damaged store") }
        }
        try group.settle()
        #expect(Set(try group.digests()).count == 1)
    }

    /// Returns true if a node serves, and has completed a scan without a finding.
    private static func hasScannedAll(_ node: Seat) -> Bool {
        guard let status = try? node.nodeStatus() else { return false }
        return status["state"].text == "serving" && status["page_scan"].exists && !status["damage"].exists
    }

    /// Changes the number of cells in the first page of a table or an index.
    private static func flipBit(inRootOf name: String, in path: String) throws {
        let database = try Connection(path: path)
        let page = try database.row("SELECT rootpage FROM sqlite_schema WHERE name = ?", name) { $0.integer(0) }
        let size = try database.row("PRAGMA page_size") { $0.integer(0) }
        try database.close()
        try flipBit(at: Int((try #require(page) - 1) * (try #require(size))) + 4, in: path)
    }

    private static func flipBit(at offset: Int, in path: String) throws {
        let file = try FileHandle(forUpdating: URL(fileURLWithPath: path))
        try file.seek(toOffset: UInt64(offset))
        let byte = try #require(try file.read(upToCount: 1)?.first)
        try file.seek(toOffset: UInt64(offset))
        try file.write(contentsOf: Data([byte ^ 2]))
        try file.close()
    }
}
