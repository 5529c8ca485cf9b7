import NodeBase
import Storage
import TestSupport
import Testing

extension ProcessTests {
    /// Upgrade of a centre whose followers stopped before they had applied what the leader had answered.
    @Suite(.serialized) struct Upgrades {
        private static let snapshotMessage = "replaces the store of this node"
        private static let option = "--without-absent-voters"
        private static let numbers = "SELECT at || ' ' || year || '/' || serial FROM record ORDER BY at"

        @Test func votersAtDifferentIndexesGetTheStoreOfTheFormerLeader() throws {
            let voters = try StoredVoters()
            let applied = try voters.rows("SELECT CAST(idx AS TEXT) FROM applied").joined().compactMap { Int($0) }
            try #require(applied.count == 3 && applied[0] > applied[1] && applied[1] > applied[2], "\(applied)")
            let numbers = try voters.rows(Self.numbers)[0]
            // The two followers are a quorum before the former leader starts.
            for node in voters.nodes.reversed() { try node.start() }
            try Self.converges(voters, on: numbers)
        }

        @Test func anAbsentVoterPreventsTheElectionUntilTheOperatorDecides() throws {
            let voters = try StoredVoters()
            let numbers = try voters.rows(Self.numbers)[0]
            let (present, absent) = (voters.nodes.prefix(2), voters.nodes[2])
            for node in present { try node.start() }
            // The follower also waits for the former leader to campaign.
            for (node, awaited) in zip(present, [["centre-3"], ["centre-1", "centre-3"]]) {
                try untilTrue("\(node.name) is connected, and names the voters that it waits for") {
                    let status = try node.status()
                    return status["members"].list.filter { $0["upgrade"].text == "pending" }.count == 2
                        && status["awaited_voters"].list.compactMap(\.text) == awaited
                }
            }
            let check = try voters.nodes[0].run(["cluster", "check"])
            let advice = check.output + check.errors
            #expect(
                check.status != 0 && advice.contains("waits for centre-3") && advice.contains(Self.option), "\(check)")
            // An operation waits for a leader for longer than an election takes.
            let refused = try voters.nodes[0].run(["cluster", "token", "--role", "centre"])
            #expect(refused.status != 0, "\(refused)")
            for node in present {
                #expect(try node.status()["leader"].text == nil)
                #expect(try node.nodeStatus()["upgrade"].text == "pending")
                #expect(node.stop() == 0)
                node.extra = [Self.option]
            }

            for node in present { try node.start() }
            for node in present { try StoredCluster.waitForUpgrade(of: node) }
            try absent.start()
            try Self.converges(voters, on: numbers)
        }

        @Test func largeVotersRewriteTheirFilesInTurns() throws {
            let voters = try StoredVoters()
            for node in voters.nodes {
                let store = try Connection(path: NodeDirectory(node.directory).store)
                try store.execute("CREATE TABLE padding AS SELECT zeroblob(70 << 20) AS bytes; DROP TABLE padding")
                try store.close()
            }
            let (turn, done) = ("this member's turn to rewrite", "store.sqlite has page checksums now")
            func rewriting() -> Set<String> {
                Set(voters.nodes.filter { $0.log.contains(turn) && !$0.log.contains(done) }.map(\.name))
            }
            for node in voters.nodes { try node.start() }
            var mostAtOnce = 0
            try untilTrue("all members report checksums", seconds: 300) {
                // The logs are read one after the other, so only members that both readings find were away together.
                mostAtOnce = max(mostAtOnce, rewriting().intersection(rewriting()).count)
                let reports = try voters.nodes[0].status()["members"].list.map { $0["report"] }
                return reports.count == 3 && reports.allSatisfy { $0.exists && $0["lacks_checksums"].flag != true }
            }
            #expect(mostAtOnce <= 1)
            #expect(voters.nodes.allSatisfy { $0.log.contains(turn) })
            #expect(voters.nodes.contains { $0.log.contains("so that this member can rewrite its files") })
            try voters.settle()
            let digests = try voters.digests()
            #expect(Set(digests).count == 1, "\(digests)")
            for path in voters.nodes.flatMap({ NodeDirectory($0.directory).databases }) {
                #expect(try PageFormat.hasChecksums(path), "\(path)")
            }
        }

        @Test func aStoreOfALaterReleaseIsRefusedAndStaysUsable() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            _ = try cluster.token("KZ-75")
            func change(_ statement: String) throws {
                let store = try Connection(path: NodeDirectory(centre.directory).store)
                try store.execute(statement)
                try store.close()
            }
            let later = Release.level + 1
            #expect(centre.stop() == 0)
            try change("UPDATE upgrade SET level = \(later)")
            let refused = try centre.run(["node", "start"], seconds: 60)
            #expect(refused.status == 1 && refused.errors.contains("esep \(later) or a later release"), "\(refused)")
            try change("UPDATE upgrade SET level = \(Release.level)")
            try centre.start()
            _ = try cluster.token("KZ-75")
        }

        /// Waits for the end of the upgrade, and compares all nodes with the former leader's results.
        ///
        /// - Parameter numbers: the confirmed numbers in the former leader's store.
        private static func converges(_ voters: StoredVoters, on numbers: [String]) throws {
            let (leader, territory) = (voters.nodes[0], voters.territory)
            for node in voters.nodes { try StoredCluster.waitForUpgrade(of: node) }
            #expect(voters.nodes.map { $0.log.contains(snapshotMessage) } == [false, true, true])
            try territory.start()
            for node in [leader, territory] { try voters.archive.answersAreTheSame(at: node) }
            try noticeHasItsRemark(voters)
            for member in try voters.nodes[2].status()["members"].list {
                #expect(member["report"]["disk_free_bytes"].integer ?? 0 > 0, "\(member)")
                #expect(member["report"]["release"].text == Release.software, "\(member)")
            }

            let file = voters.archive.folder.path("more.ndjson")
            let made = try voters.archive.run(
                ["generate", "--territory", "KZ-75", "--count", "5", "--seed", "50"], at: territory)
            try TestFile.write(made.bytes, to: file)
            #expect(try territory.register(file)["accepted"].integer == 5)
            try territory.waitForEmptyBacklog()
            try untilTrue("the territory has all numbers") { try territory.confirmedCount() == numbers.count + 5 }
            #expect(try Confirmed(centre: leader, seat: territory, territory: "KZ-75").faults == [])
            #expect(territory.stop() == 0)
            try voters.settle()
            let digests = try voters.digests()
            #expect(Set(digests).count == 1, "\(digests)")
            for rows in try voters.rows(Self.numbers) { #expect(rows.starts(with: numbers)) }
        }

        /// An official has linked the wanted person to a cancelled suspect card of the same case.
        private static func noticeHasItsRemark(_ voters: StoredVoters) throws {
            let before = try voters.formerWantedCheck()["wanted"]["searches"][0]
            #expect(before["state"].text == "wanted" && before["entry"]["remarks"].list.isEmpty)
            let iin = try #require(before["entry"]["search"]["iin"].text)
            for node in voters.nodes {
                let found = try node.json(["person", "find", "--iin", iin, "--basis", "b", "--purpose", "p"])
                let search = found["wanted"]["searches"][0]
                #expect(search["entry"]["number"].text == before["entry"]["number"].text, "\(found)")
                #expect(search["entry"]["remarks"].list.map(\.text) == ["R306"], "\(found)")
                #expect(search["state"].text == "ask_first", "\(found)")
            }
        }
    }
}
