import Foundation
import NodeBase
import Records
import Storage
import TestSupport
import Testing
import Wire

extension ProcessTests {
    @Suite(.serialized) struct DamagedEntries {
        @Test func aListNamesARecordThatItCannotDecodeAndGoesOn() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            _ = try seat.register(try cluster.generate("KZ-75", count: 4, seed: 1, kind: "CR-1"))
            // A start checks the entries of the last turn, so the damaged one must be in an earlier turn.
            _ = try seat.register(try cluster.generate("KZ-75", count: 1, seed: 2, kind: "CR-1"))
            try seat.waitForEmptyBacklog()
            let first = try #require(
                try cluster.centre.records().min { $0["number"].text ?? "" < $1["number"].text ?? "" })
            let damages = [
                (seat, "provisional", "UPDATE entries SET bytes = x'ff' WHERE at = (SELECT MIN(at) FROM numbers)"),
                (cluster.centre, "number", "UPDATE archive SET bytes = x'ff' WHERE at = (SELECT MIN(at) FROM record)"),
            ]
            for (node, member, statement) in damages {
                let number = try #require(first[member].text)
                node.stop()
                let store = try Connection(path: NodeDirectory(node.directory).store)
                try store.execute(statement)
                try store.close()
                // The territory must rebuild its index from the damaged log.
                if member == "provisional" {
                    try FileManager.default.removeItem(atPath: NodeDirectory(node.directory).index)
                }
                try node.start()
                try untilTrue("the node lists the other records") { (try? node.records().count) == 4 }
                #expect(try node.done(["record", "list"]).errors.contains(number))
                #expect(try node.run(["record", "show", number]).status == 1)
                let sound = try #require(try node.records().first?[member].text)
                let described = try RawHTTP.exchange(
                    socket: node.socket, "GET", "/v1/descriptions?numbers=\(number),\(sound)&basis=b&purpose=p")
                #expect(try described.json.list.map { $0["number"].text } == [sound], "\(described.head)")
                #expect(described.head.contains(number))
                #expect(try node.nodeStatus()["unread_records"].integer == 1)
            }
            let page = try cluster.centre.ask("/v1/export?basis=b&purpose=p")
            #expect(page["totals"]["cards"].integer == 4 && page["totals"]["unreadable"].integer == 1)
        }

        @Test func bothEndsReportALogWhoseBatchIsNoValidMessage() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            try seat.waitForEmptyBacklog()
            let cards = [
                try cluster.generate("KZ-75", count: 1, seed: 1, kind: "CR-1"),
                try cluster.generate("KZ-75", count: 1, seed: 2, kind: "CR-1"),
            ]
            cluster.centre.stop()
            for card in cards { _ = try seat.register(card) }
            seat.stop()
            let store = try Connection(path: NodeDirectory(seat.directory).store)
            try store.execute("UPDATE entries SET bytes = zeroblob(4200000) WHERE at = (SELECT MIN(at) FROM numbers)")
            try store.close()
            try cluster.centre.start()
            try seat.start()
            try untilTrue("both ends report the refusal") {
                try seat.nodeStatus()["warnings"].list.first?.text?.contains("refuses the log") == true
                    && cluster.centre.run(["cluster", "check", "--nagios"]).status == 2
            }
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
