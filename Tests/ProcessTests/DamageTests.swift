import Foundation
import NodeBase
import Storage
import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct DamagedEntries {
        @Test func aListOfATerritoryNamesAnEntryThatItCannotDecode() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            _ = try seat.register(try cluster.generate("KZ-75", count: 5, seed: 1, kind: "CR-1"))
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
    }
}
