import CentreState
import Consensus
import Foundation
import NodeBase
import Records
import Storage
import TestSupport
import Testing
import Wire

extension ProcessTests {
    @Suite(.serialized) struct LeftOutEntries {
        /// Appends a token to the log of a stopped node, as a leader without a trial would. Returns its index.
        private func appendToken(at directory: NodeDirectory) throws -> UInt64 {
            let owner = try NodeConfiguration.load(directory).owner
            let files = try StoppedCentreFiles(
                path: directory.store, log: directory.raftLog, owner: owner, isReadOnly: false)
            let (stored, clock) = (try files.stored(), try files.clock())
            let token = ControlEntry.tokenIssued(
                hash: [1], role: "territory", territory: "KZ-75", expires: 1, officer: "operator")
            let entry = Entry(stamp: clock.stamp.next(now: clock.leaderMilliseconds), seen: 0, body: .control(token))
            let proposal = Proposal(
                leaderMilliseconds: clock.leaderMilliseconds, payload: .own([EntryCodec.encode(entry)]))
            var state = stored.hardState
            state.last = stored.last.next
            try files.append(
                [RaftEntry(index: state.last, term: state.term, payload: .proposal(proposal.encoded()))],
                hardState: state)
            try files.close()
            return state.last.number
        }

        @Test func anActThatCannotBeAppliedIsRefusedAndACommittedOneIsLeftOut() throws {
            let cluster = try TestCluster()
            let (centre, directory) = (cluster.centre, NodeDirectory(cluster.centre.directory))
            centre.stop()
            let store = try Connection(path: directory.store)
            try store.execute("CREATE TRIGGER fault BEFORE INSERT ON token BEGIN SELECT RAISE(ABORT, 'planted'); END")
            try store.close()

            try centre.start()
            let tried = try centre.run(["cluster", "token", "--role", "territory", "--territory", "KZ-75"])
            #expect(tried.status == 1 && tried.errors.contains("cannot apply it: planted"), "\(tried)")
            _ = try centre.done(["sender", "register", "KEPT", "--act", "1", "--basis", "Order 25"])
            centre.stop()

            let index = try appendToken(at: directory)
            let named = "Entry \(index) of the Raft log cannot be applied (a token for KZ-75 by operator): planted"
            try centre.start(isAwaited: false)
            #expect(centre.node?.end(seconds: 60) == 1 && centre.log.contains(named), "\(centre.log)")
            centre.kill()
            let verified = try centre.run(["node", "verify"])
            #expect(verified.status == 1 && verified.output.contains(named), "\(verified)")

            let recover = ["centre", "recover", "apply"]
            for wrong in [1, index + 1] {
                let refused = try centre.run(recover + ["--leave-out", "\(wrong)"])
                #expect(refused.status == 1 && refused.errors.contains("Nothing was changed"), "\(refused)")
            }
            let order = try centre.json(recover + ["--leave-out", "\(index)"])
            _ = try centre.done(recover + ["--sentence", try #require(order["sentence"].text)])
            try centre.start()
            let lines = try centre.json(["journal", "show", "--action", "member.entry-left-out"]).list
            #expect(lines.map { $0["purpose"].text } == ["entry \(index) (a token for KZ-75 by operator): planted"])
            #expect(try centre.done(["sender", "list"]).output.contains("KEPT"))
        }

        /// The entry never ends, and the process is killed meanwhile. Like a trap, this throws no error.
        @Test func anEntryAtWhichTheProcessEndsIsNamedByTheNextStartAndLeftOut() throws {
            let cluster = try TestCluster()
            let (centre, directory) = (cluster.centre, NodeDirectory(cluster.centre.directory))
            centre.stop()
            let store = try Connection(path: directory.store)
            try store.execute(
                """
                CREATE TRIGGER fault BEFORE INSERT ON token BEGIN
                    SELECT (WITH RECURSIVE step(n) AS (SELECT 1 UNION ALL SELECT n FROM step) SELECT MAX(n) FROM step);
                END
                """)
            try store.close()
            let index = try appendToken(at: directory)
            for run in 1...2 {
                try centre.start(isAwaited: false)
                try untilTrue("the node applies the entry") {
                    let note = String(decoding: try TestFile.bytes(directory.store + ".applying"), as: UTF8.self)
                    return note.hasPrefix("\(index) ") && note.split(separator: " ").last == "\(run)"
                }
                centre.kill()
            }
            let what = "(a token for KZ-75 by operator)"
            #expect(
                centre.log.contains("ended while it applied entry \(index) of the Raft log \(what)"), "\(centre.log)")
            let verified = try centre.run(["node", "verify"])
            #expect(verified.status == 1 && verified.output.contains("--leave-out \(index)"), "\(verified)")

            let recover = ["centre", "recover", "apply"]
            let order = try centre.json(recover + ["--leave-out", "\(index)"])
            _ = try centre.done(recover + ["--sentence", try #require(order["sentence"].text)])
            #expect(try !centre.run(["node", "verify"]).output.contains("--leave-out"))
            try centre.start()
            let lines = try centre.json(["journal", "show", "--action", "member.entry-left-out"]).list
            #expect(
                lines.map { $0["purpose"].text } == [
                    "entry \(index) \(what): the node has ended 2 times while applying it"
                ])
        }
    }
}
