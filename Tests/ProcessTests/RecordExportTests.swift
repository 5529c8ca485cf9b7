import Foundation
import TestSupport
import Testing

extension ProcessTests {
    @Suite struct RecordExporting {
        @Test func anExportNeedsASecondSupervisorAndIsAudited() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            let seat = try cluster.join("KZ-75")
            _ = try seat.register(cluster.generate("KZ-75", count: 20, seed: 1))
            try seat.waitForEmptyBacklog()
            let first = try SecondOfficer.Person("first", "supervisor", at: centre)
            let second = try SecondOfficer.Person("second", "supervisor", at: centre)
            for person in [first, second] { #expect(try person.signIn(at: centre) == 0) }
            let export = ["record", "export", "--basis", "order 25", "--purpose", "archive"]

            let asked = try first.run(export, at: centre)
            #expect(asked.status == 3 && !asked.output.contains("doc_id"), "\(asked)")
            #expect(try second.run(["approve", "1"], at: centre).status == 0)
            #expect(try second.run(export, at: centre).status == 3)
            let done = try first.run(export, at: centre)
            #expect(done.status == 0 && done.output.contains("doc_id"), "\(done.errors)")
            #expect(done.output.split(separator: "\n").last?.contains(#""documents":20,"#) == true)
            let entries = try centre.json(["journal", "show", "--action", "record.export"]).list
            #expect(entries.map(\.["officer"].text) == ["officer:first"])
        }
    }
}
