import NodeBase
import Storage
import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct RejectedBatches {
        private static let bug = """
            CREATE TRIGGER fault BEFORE INSERT ON record WHEN NEW.territory = 'KZ-75'
            BEGIN SELECT RAISE(ABORT, 'planted'); END
            """
        private static let fix = "DROP TRIGGER fault"

        /// Changes the stores of members and restarts them, in place of installing another release.
        private func install(_ statement: String, at members: [Seat]) throws {
            for member in members { member.kill() }
            for member in members {
                let store = try Connection(path: NodeDirectory(member.directory).store)
                try store.execute(statement)
                try store.close()
                try member.start()
            }
        }

        @Test func aCardThatFailsAtApplyStopsOnlyItsLogUntilAnUpgrade() throws {
            let group = try CentreGroup.Group()
            let (bad, good) = (try group.cluster.join("KZ-75"), try group.cluster.join("KZ-71"))
            let (buggy, upgraded) = (Array(group.nodes.prefix(2)), group.nodes[2])
            upgraded.kill()
            try install(Self.bug, at: buggy)
            _ = try bad.register(try group.cluster.generate("KZ-75", count: 3, seed: 1))
            func isNamed() throws -> Bool {
                try group.leader().run(["cluster", "check", "--json"]).output.contains("kz-75-1 (KZ-75): planted")
            }
            try untilTrue("the check names the log", isNamed)

            // This voter could apply the batch when it replays the log.
            try upgraded.start()
            _ = try good.register(try group.cluster.generate("KZ-71", count: 3, seed: 2))
            try good.waitForEmptyBacklog()
            try group.settle()
            #expect(group.nodes.allSatisfy { $0.node?.isRunning == true })

            try install(Self.fix, at: buggy)
            try bad.waitForEmptyBacklog()
            try group.settle()
            #expect(try !isNamed())
            #expect(Set(try group.digests()).count == 1)
        }

        @Test func aCardThatFailsAtOneVoterStopsOnlyThatVoter() throws {
            let group = try CentreGroup.Group()
            let (territory, buggy) = (try group.cluster.join("KZ-75"), group.nodes[2])
            try install(Self.bug, at: [buggy])
            _ = try territory.register(try group.cluster.generate("KZ-75", count: 3, seed: 1))
            try territory.waitForEmptyBacklog()
            #expect(buggy.node?.end(seconds: 60) == 1 && buggy.log.contains("cannot be applied"), "\(buggy.log)")
            try install(Self.fix, at: [buggy])
            try group.settle()
            #expect(Set(try group.digests()).count == 1)
        }
    }
}
