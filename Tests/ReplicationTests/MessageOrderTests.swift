import Consensus
import Testing
import Transport

@testable import Replication

/// Order of the messages on a connection between nodes of the centre.
struct MessageOrderTests {
    private func message(_ body: RaftMessage.Body) -> RaftMessage {
        RaftMessage(from: 1, to: 2, term: 3, body: body)
    }

    @Test func anAppendWithoutEntriesDoesNotOvertakeTheOthers() {
        let start = LogPosition(index: 7, term: 3)
        let entries = [RaftEntry(index: 8, term: 3, payload: .proposal([1]))]
        for entries in [entries, []] {
            let append = RaftMessage.Append(previous: start, entries: entries, commit: 7, acknowledged: 7)
            #expect(message(.append(append)).priority == .data)
        }
        #expect(message(.heartbeat(.init(commit: 7, acknowledged: 7, round: 1))).priority == .control)
    }
}
