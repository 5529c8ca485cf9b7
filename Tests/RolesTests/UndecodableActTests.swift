import Consensus
import Records
import Roles
import Testing
import Wire

struct UndecodableActTests {
    /// Regression: such a query was answered, but every voter skipped its audit entry.
    @Test func anEntryThatVotersCannotDecodeIsNotProposed() throws {
        var bench = try CentreBench()
        bench.give(.tick)
        let last = bench.centre.replica.lastMark
        let subjects = Array(repeating: UInt64(7), count: Limits.subjects + 1)
        let query = AccessEntry(officer: "officer", action: "person.find", subjects: subjects, position: 1, block: nil)
        bench.give(.submit(Ticket(1), [.look(query)]))
        guard case .refused(OwnOutcome.unreadable, let reason)? = bench.answers(Ticket(1)).first else {
            Issue.record("\(bench.answers(Ticket(1)))")
            return
        }
        #expect(reason.contains("subjects") && bench.centre.replica.lastMark == last)
        var whole = query
        whole.subjects = Array(subjects.dropLast())
        bench.give(.submit(Ticket(2), [.look(whole)]))
        #expect(bench.centre.replica.lastMark.index == last.index.next)
    }
}
