import Foundation
import NodeBase
import Records
import Storage
import TestSupport
import Testing
import Wire

extension ProcessTests {
    @Suite(.serialized) struct DamagedEntries {
        @Test func aListOfATerritoryNamesAnEntryThatItCannotDecode() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            _ = try seat.register(try cluster.generate("KZ-75", count: 4, seed: 1, kind: "CR-1"))
            // A start checks the entries of the last turn, so the damaged one must be in an earlier turn.
            _ = try seat.register(try cluster.generate("KZ-75", count: 1, seed: 2, kind: "CR-1"))
            try seat.waitForEmptyBacklog()
            #expect(try seat.records().count == 5)
            seat.stop()
            let store = try Connection(path: NodeDirectory(seat.directory).store)
            try store.execute("UPDATE entries SET bytes = x'ff' WHERE at = (SELECT MIN(at) FROM numbers)")
            try store.close()
            try seat.start()
            let listed = try seat.run(["record", "list"])
            #expect(listed.status == 1 && listed.errors.contains(/entry \d+ of author 2/), "\(listed)")
        }

        @Test func figuresThatLackADamagedBlockAreMarkedInFilesAndInTheirFiling() throws {
            let cluster = try TestCluster()
            let (centre, seat) = (cluster.centre, try cluster.join("KZ-75"))
            _ = try seat.register(try cluster.generate("KZ-75", count: 1, seed: 1, kind: "WN-1"))
            try seat.waitForEmptyBacklog()
            seat.stop()
            centre.stop()
            try Self.changeByteOfBlock(inLastRecordOf: centre)
            try centre.start()
            try untilTrue("the status names the record") { try centre.nodeStatus()["unread_records"].integer == 1 }
            let period = ["1-M", "--period", String(Today.text(daysAgo: 40).prefix(7))]
            try untilTrue("the centre counts") { try centre.run(["report", "run"] + period).status == 0 }
            #expect(try centre.json(["report", "run"] + period)["unread_records"].integer == 1)
            #expect(try centre.done(["report", "run", "--format", "csv"] + period).output.contains(",unread,1,"))
            let act = ["--act", "41", "--basis", "Order 25", "--note", "without KZ-75"]
            let note = try centre.json(["report", "place"] + period + act)["placed"].list.first?["note"].text
            #expect(note?.hasPrefix("without KZ-75. INCOMPLETE") == true)
        }

        private static func changeByteOfBlock(inLastRecordOf centre: Seat) throws {
            let store = try Connection(path: NodeDirectory(centre.directory).store)
            let last = "at = (SELECT MAX(at) FROM record)"
            var bytes = try #require(try store.row("SELECT bytes FROM archive WHERE \(last)") { $0.bytes(0) })
            guard case .document(let document) = try EntryCodec.decode(bytes).body,
                let block = document.blocks.first(where: { $0.slot == 1 }), let at = bytes.firstRange(of: block.sealed)
            else { throw Child.Failure(description: "the card has no person") }
            bytes[at.lowerBound] ^= 1
            try store.statement("UPDATE archive SET bytes = ? WHERE \(last)").run(bytes)
            try store.close()
        }
    }
}
