import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct WrongNumbers {
        @Test func aFileWithTheNumberOfAWrongOrCancelledCardIsRegistered() throws {
            let cluster = try TestCluster()
            let desk = try Desk(cluster.join("KZ-75"))
            let own = ["sender_subject": "POL-KZ-75", "region": "KZ-75", "settlement": 1_526_384] as [String: Any]
            func ending(_ reference: String) throws -> [UInt8] {
                try desk.card("WN-2", own.merging(["start_ref": reference]) { $1 })
            }
            let register = ["register", "--kind", "WN-2", "--file", "-", "--rejects", cluster.folder.path("rejects")]
            let offence = try desk.open("CR-1", own.merging(["doc_id": "offence"]) { $1 })
            let search = try desk.open("WN-1", own.merging(["doc_id": "search"]) { $1 })
            _ = try desk.seat.done(["record", "cancel", search, "--reason", "ERR"])
            for (number, name) in [(offence, "POL-KZ-75/offence"), (search, "POL-KZ-75/search")] {
                let byNumber = try desk.seat.run(register, input: ending(number))
                #expect(byNumber.status == 0 && byNumber.output.contains("V403"), "\(byNumber)")
                #expect(try desk.refusal(ending(name)) == ["V403"])
            }
        }
    }
}
