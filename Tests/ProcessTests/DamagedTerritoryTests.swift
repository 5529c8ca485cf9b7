import Foundation
import Storage
import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct DamagedTerritories {
        @Test func theScanNamesADamagedStoreAndItsRemedyRescuesTheUnsentCards() throws {
            let cluster = try TestCluster()
            let (centre, old) = (cluster.centre, try cluster.join("KZ-75"))
            _ = try old.register(try cluster.generate("KZ-75", count: 2, seed: 1, kind: "CR-1"))
            try old.waitForEmptyBacklog()
            old.stop()
            try Self.flipBit(inRootOf: "held_confirmed", at: old)
            try old.start()
            try untilTrue("the centre names the file") {
                try centre.run(["cluster", "check"]).output.contains("store.sqlite of kz-75-1 is damaged")
            }
            let warning = try old.nodeStatus()["warnings"].list.first?.text ?? ""
            #expect(warning.contains("esep territory reseat KZ-75 --node kz-75-1"), "\(warning)")
            try untilTrue("the centre has scanned its files") { try centre.nodeStatus()["page_scan"].exists }

            centre.stop()
            _ = try old.register(try cluster.generate("KZ-75", count: 3, seed: 2, kind: "CR-1"))
            old.stop()
            try Self.flipBit(inRootOf: "state", at: old)
            let checked = try old.run(["node", "verify", "--repair"])
            #expect(checked.status == 1 && checked.errors.contains("esep node adopt"), "\(checked)")
            try centre.start()
            let reseat = ["territory", "reseat", "KZ-75", "--node", "kz-75-1"] + Acts.forced + Acts.grounds
            try untilTrue("the seat is closed") { try centre.run(reseat).status == 0 }
            let new = Seat(name: "kz-75-2", directory: cluster.folder.path("new"))
            _ = try new.done(["node", "join", "--name", new.name, "--token", try cluster.token("KZ-75")])
            #expect(try new.json(["node", "adopt", old.directory])["lost_cards"].list.isEmpty)
            try new.start()
            defer { new.stop() }
            try untilTrue("the centre has each card once", tries: 600) { try centre.confirmedCount() == 5 }
        }

        private static func flipBit(inRootOf table: String, at node: Seat) throws {
            let path = node.directory + "/store.sqlite"
            let database = try Connection(path: path)
            let page = try database.row("SELECT rootpage FROM sqlite_schema WHERE name = ?", table) { $0.integer(0) }
            try database.close()
            let offset = UInt64(try #require(page) - 1) * 4096 + 4
            let byte = try TestFile.bytes(path)[Int(offset)]
            let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
            try file.seek(toOffset: offset)
            try file.write(contentsOf: Data([byte ^ 1]))
            try file.close()
        }
    }
}
