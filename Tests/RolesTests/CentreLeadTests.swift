import Consensus
import Records
import Roles
import Testing
import Uplink
import Wire

/// The start entry of a leader names its salt, so it must precede every entry that is encrypted with that salt.
struct CentreLeadTests {
    private let query = OwnAct.access(
        AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil))

    /// Returns the kinds of the centre's own entries, in the order of the log.
    private func own(_ bench: CentreBench) -> [String] {
        bench.persisted.flatMap(\.entries).flatMap { entry -> [String] in
            guard case .proposal(let bytes) = entry.payload, let proposal = try? Proposal(decoding: bytes),
                case .own(let entries) = proposal.payload
            else { return [] }
            return entries.map { bytes in
                switch (try? EntryCodec.decode(bytes))?.body {
                case .control(.started(let salt, _))?: "started \(salt)"
                case .access?: "access"
                default: "other"
                }
            }
        }
    }

    @Test func theStartEntryPrecedesEveryAct() throws {
        var bench = try CentreBench()
        // Callers already wait when the node starts, and the election comes first.
        bench.give([.tick])
        bench.give([.submit(Ticket(4), [query]), .submit(Ticket(5), [query])])
        #expect(own(bench) == ["started 77", "access", "access"])
    }

    @Test func anActInTheTurnOfTheElectionWaitsAndIsAnswered() throws {
        var bench = try CentreBench()
        let voted = bench.centre.step([.tick], moment: bench.moment)
        let elected = bench.centre.step([.stored(try #require(voted.persist.last).token)], moment: bench.moment)
        #expect(bench.centre.isLeader)
        // The next turn contains an operation, but the start entry is not in the log yet.
        let following = [CentreInput.submit(Ticket(4), [query]), .stored(try #require(elected.persist.last).token)]
        bench.give(following)
        #expect(own(bench).prefix(2) == ["started 77", "access"])
        #expect(bench.answers(Ticket(4)).count == 1)
    }

    /// The frontiers of a new leader may be older than those that territories have received. With an older frontier, a
    /// node would send entries again.
    @Test func aHelloWaitsUntilANewLeaderHasAppliedItsLog() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.appliesAtOnce = false
        let entry = RaftEntry(index: 1, term: 1, payload: .proposal([1]))
        let append = RaftMessage.Append(previous: .zero, entries: [entry], commit: 0, acknowledged: 0)
        bench.give(.peer(RaftMessage(from: 2, to: 1, term: 1, body: .append(append))))
        for _ in 0..<200 where !bench.centre.isLeader {
            bench.give(.tick)
            bench.answerAsSecond()
        }
        #expect(bench.centre.isLeader)
        let session = Session(1)
        func isWelcome() -> Bool {
            bench.sent(session).contains { message in
                switch message {
                case .welcome: true
                default: false
                }
            }
        }
        bench.link(session)
        bench.answerAsSecond()
        #expect(!isWelcome())
        bench.give(.applied(bench.applyHeld()))
        bench.answerAsSecond()
        #expect(isWelcome())
    }

    @Test func openedIsReportedAfterTheStartEntryIsApplied() throws {
        var bench = try CentreBench()
        bench.appliesAtOnce = false
        bench.give(.tick)
        let isOpened = { (bench: CentreBench) in
            bench.effectsAfterCommit.contains { if case .opened = $0 { true } else { false } }
        }
        // Before it has applied its log, a new leader does not know the last number or timestamp.
        #expect(own(bench) == [])
        bench.give(.applied(bench.applyHeld()))
        #expect(own(bench) == ["started 77"])
        #expect(!isOpened(bench))
        bench.give(.applied(bench.applyHeld()))
        #expect(isOpened(bench))
    }
}
