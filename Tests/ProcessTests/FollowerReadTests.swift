import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Reports, queries and feeds at members of the centre that do not lead.
    @Suite struct FollowerReading {
        private static let query = ["query", "CR-1", "--by", "territory"]
        private static let report = ["report", "run", "1-M", "--period", String(Today.text(daysAgo: 0).prefix(4))]
        /// A later page needs no new audit log entry, so only the read index protects it.
        private static let feedPage = "/v1/feed?database=statistics&after=1"

        private func localReads(_ member: Seat) throws -> Int {
            let body = try RawHTTP.exchange(socket: member.socket, "GET", "/metrics").body
            let line = String(decoding: body, as: UTF8.self).split(separator: "\n").first {
                $0.hasPrefix("esep_follower_reads_total ")
            }
            return try #require(line?.split(separator: " ").last.flatMap { Int($0) })
        }

        /// Returns a result without its log position, which each audit log entry advances.
        private func result(_ words: [String], at member: Seat) throws -> String {
            try member.done(words + ["--json"]).output.replacingOccurrences(
                of: #""(position|moment)": ?[^,}]*"#, with: "", options: .regularExpression)
        }

        @Test func followersAndLearnersCountLikeTheLeaderAndRefuseWithoutAQuorum() throws {
            let group = try CentreGroup.Group()
            let learner = try group.join("centre-4")
            try group.member("add", learner.name)
            let territory = try group.cluster.join("KZ-75")
            try untilTrue("the learner counts") { try learner.run(Self.query).status == 0 && localReads(learner) > 0 }
            let leader = try group.leader()
            let follower = try #require(group.nodes.first { $0 !== leader })

            for (seed, member) in [follower, learner].enumerated() {
                _ = try territory.register(group.cluster.generate("KZ-75", count: 20, seed: seed + 1, kind: "CR-1"))
                try territory.waitForEmptyBacklog()
                for words in [Self.query, Self.report] {
                    let before = try localReads(member)
                    // A member that is slow to apply forwards the request. The result must be right in both cases.
                    try untilTrue("the member counts") {
                        let (own, expected) = (try result(words, at: member), try result(words, at: leader))
                        #expect(own == expected)
                        return try localReads(member) > before
                    }
                }
                _ = try member.done(Self.query + ["--basis", "order 12", "--purpose", member.name])
                let entries = try leader.json(["journal", "show", "--action", "query.count"]).list
                #expect(entries.contains { $0["purpose"].text == member.name && $0["basis"].text == "order 12" })
            }

            // The learner stays connected to a leader that does not know yet that it has lost its quorum.
            _ = try learner.ask(Self.feedPage)
            let before = try localReads(learner)
            let deposed = try group.leader()
            for voter in group.nodes where voter !== deposed && voter !== learner { voter.kill() }
            try expectRefusals(at: learner)
            deposed.kill()
            try expectRefusals(at: learner)
            #expect(try localReads(learner) == before)
        }

        private func expectRefusals(at member: Seat) throws {
            for target in ["/v1/reports/1-M?period=2026-03", Self.feedPage] {
                #expect(try RawHTTP.exchange(socket: member.socket, "GET", target).status == 503, "\(target)")
            }
        }
    }
}
