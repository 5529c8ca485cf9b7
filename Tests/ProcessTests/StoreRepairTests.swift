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
        let database = try Connection(path: store)
        let page = try database.row("SELECT rootpage FROM sqlite_schema WHERE name = 'member'") { $0.integer(0) }
        let size = try database.row("PRAGMA page_size") { $0.integer(0) }
        try database.close()
        // The byte holds the page's number of cells.
        try Self.flipBit(at: Int((try #require(page) - 1) * (try #require(size))) + 4, in: store)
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

    private static func flipBit(at offset: Int, in path: String) throws {
        let file = try FileHandle(forUpdating: URL(fileURLWithPath: path))
        try file.seek(toOffset: UInt64(offset))
        let byte = try #require(try file.read(upToCount: 1)?.first)
        try file.seek(toOffset: UInt64(offset))
        try file.write(contentsOf: Data([byte ^ 2]))
        try file.close()
    }
}
