import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct CorrectedReferences {
        @Test func aMissingPersonIsSoughtAgainWhenTheEndCardNamesAnotherNotice() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-39"))
            func isSought() throws -> Bool {
                let list = ["account", "list", "--type", "4", "--basis", "case 1", "--purpose", "a test"]
                return try cluster.centre.json(list).list.contains { $0["state"].text == "WANTED" }
            }
            _ = try desk.open("MS-1", ["doc_id": "search"])
            try untilTrue("the person is sought") { try isSought() }
            let end = try desk.open("MS-2", ["start_ref": "search", "date": Today.text(daysAgo: 0)])
            try untilTrue("the person is found") { try !isSought() }
            _ = try desk.seat.done(["record", "correct", end, "--set", "start_ref=POL-KZ-39/other", "--reason", "ERR"])
            try untilTrue("the person is sought again") { try isSought() }
        }
    }
}
