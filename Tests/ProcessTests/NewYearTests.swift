import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// The yearly edition. The index of 2028 in this test is invented.
    @Suite(.serialized) struct NewYear {
        private static let index = """
            {"code":"2028","labels":["a","ә","б"],"from":"2028-01-01","to":"2028-12-31","with":{"tenge":["5000"]}},
            """

        @Test(arguments: ["2028-01-01", "2028-01-12", "2028-02-01"])
        func finesThatArrivedBeforeTheIndexAreCheckedWhenItIsEnacted(from: String) throws {
            let clock = try ShimLibrary("clock")
            // 12 January 2028, at noon in Astana.
            let offset = 1_831_273_200 - Int(Date().timeIntervalSince1970)
            let environment = ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "\(offset)"]
            let cluster = try TestCluster(environment: environment)
            let (centre, office) = (cluster.centre, try cluster.join("KZ-39", environment: environment))
            func register(_ id: String, _ amount: String) throws -> String {
                var fields: [String: Any] = [
                    "doc_id": id, "case_no": id, "fine": ["amount": amount, "currency": "KZT"],
                ]
                for day in ["event_date", "doc_date", "offence_at", "protocol_at", "decision_at"] {
                    fields[day] = "2028-01-11"
                }
                fields["paid_voluntarily_until"] = "2028-02-22"
                let desk = try Desk(office)
                return try desk.register(desk.card("AD-1", fields, without: ["in_force"]))
            }
            func isMarked(_ number: String, at node: Seat) throws -> Bool {
                try node.json(["record", "show", number])["findings"].list.contains { $0["code"].text == "V502" }
            }
            let (right, wrong) = (try register("39-1", "50000.00"), try register("39-2", "43250000.00"))
            try office.waitForEmptyBacklog()
            #expect(try !isMarked(wrong, at: centre))
            #expect(try centre.run(["cluster", "check"]).output.contains("Fines after 2027-12-31 are not compared"))

            let folder = cluster.folder.path(from)
            _ = try centre.done(["catalogue", "export", folder])
            let (file, last) = (folder + "/code_lists.json", #"{"code":"2027","labels":["index"#)
            let lists = String(decoding: try TestFile.bytes(file), as: UTF8.self)
            try TestFile.write(Array(lists.replacing(last, with: Self.index + last).utf8), to: file)
            let enact = ["catalogue", "enact", folder, "--act", "5", "--date", "2027-12-01", "--basis", "law"]
            _ = try centre.done(enact)
            #expect(try centre.done(enact).errors.contains("in effect already"))
            let other = enact.map { $0 == "5" ? "6" : $0 }
            if from <= "2028-01-12" { #expect(try centre.run(other).errors.contains("already enacted by order 5")) }
            try untilTrue("the office has the finding", tries: 600) { try isMarked(wrong, at: office) }
            #expect(try isMarked(wrong, at: centre) && !isMarked(right, at: centre))
            let late = try register("39-3", "1.00")
            try untilTrue("a later card is checked, too", tries: 600) { try isMarked(late, at: office) }

            _ = try office.done(["record", "correct", wrong, "--set", "fine.amount=50000.00", "--reason", "ERR"])
            try untilTrue("the finding is withdrawn", tries: 600) { try !isMarked(wrong, at: office) }
        }
    }
}
