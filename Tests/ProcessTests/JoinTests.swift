import Foundation
import TestSupport
import Testing

/// Commands that make nodes and members: repeated after a failure, and repeated after success.
extension ProcessTests {
    @Suite(.serialized) struct RepeatedJoins {
        /// Runs a join that fails after the centre's answer, because a folder stands in the place of a file.
        private static func failLate(_ seat: Seat, _ join: [String]) throws {
            let obstacle = seat.directory + "/tls/authority.pem"
            try FileManager.default.createDirectory(atPath: obstacle + "/x", withIntermediateDirectories: true)
            let failed = try seat.run(join)
            #expect(failed.status != 0 && failed.errors.contains("The centre accepted the node"), "\(failed)")
            try FileManager.default.removeItem(atPath: obstacle)
        }

        @Test func aFailedJoinOfATerritoryIsRepeatedWithItsToken() throws {
            let cluster = try TestCluster()
            func nodes() throws -> [String] {
                try cluster.centre.status()["territories"].list.compactMap { $0["node"].text }
            }
            let join = ["node", "join", "--token", try cluster.token("KZ-75")]
            let seat = Seat(name: "kz-75-1", directory: cluster.folder.path("kz-75-1"))
            let early = try seat.run(join + ["--secret-file", cluster.folder.path("missing/x.secret")])
            #expect(early.status == 1 && early.errors.contains("The centre was not asked"), "\(early)")
            #expect(try seat.run(join + ["--peer", "127.0.0.1:\(try Ports.free())"]).status != 0)
            #expect(try nodes() == [])

            try Self.failLate(seat, join)
            let other = try Seat(name: "other", directory: cluster.folder.path("other")).run(join)
            #expect(other.errors.contains("the token has been used"), "only the first machine may repeat: \(other)")
            let widened = try seat.run(join + ["--rebuild"])
            #expect(widened.errors.contains("without --rebuild"), "\(widened)")
            let joined = try seat.json(join)
            #expect(joined["changed"].flag == true && joined["name"].text == "kz-75-1")
            try seat.start()
            _ = try seat.register(try cluster.generate("KZ-75", count: 5, seed: 1))
            try untilTrue("its cards are confirmed") { try seat.confirmedCount() == 5 }
            #expect(try nodes() == ["kz-75-1"])

            #expect(try seat.json(join)["changed"].flag == false)
            let foreign = try seat.run(["node", "join", "--token", try cluster.token("KZ-10")])
            #expect(foreign.status == 1 && foreign.errors.contains("KZ-75 and not KZ-10"), "\(foreign)")
            let rebuilt = try seat.run(["node", "join", "--rebuild", "--token", try cluster.token("KZ-75")])
            #expect(rebuilt.status == 1 && rebuilt.errors.contains("already contains a node"), "\(rebuilt)")
        }

        @Test func everyStepToASecondVoterCanBeRepeatedAndTheVoterCanMove() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            let made = ["node", "init", "--role", "centre", "--listen"]
            #expect(try centre.json(made + [cluster.centreAddress])["changed"].flag == false)
            #expect(try centre.run(made + ["127.0.0.1:1"]).status == 1)

            let token = try centre.done(["cluster", "token", "--role", "centre"]).output.prefix { $0 != "\n" }
            let listen = "127.0.0.1:\(try Ports.free())"
            let join = ["node", "join", "--token", String(token), "--name", "centre-2", "--listen", listen]
            let seat = Seat(name: "centre-2", directory: cluster.folder.path("centre-2"))
            try Self.failLate(seat, join)
            #expect(try [seat.json(join), seat.json(join)].map { $0["changed"].flag } == [true, false])
            func twice(_ verb: String) throws -> [Bool?] {
                try (0..<2).map { _ in try centre.json(["centre", "member", verb, "centre-2"])["changed"].flag }
            }
            #expect(try twice("add") == [true, false])
            let absent = try centre.run(["centre", "member", "promote", "centre-2", "--wait", "1s"])
            #expect(absent.errors.contains("centre-2 is not connected now. Waiting up to"), "\(absent)")
            let check = try centre.run(["cluster", "check", "--nagios"])
            #expect(check.output.contains("The learner centre-2 is not connected"), "\(check)")
            try seat.start()
            #expect(try twice("promote") == [true, false])

            #expect(seat.stop() == 0)
            let moved = Seat(name: "centre-2", directory: cluster.folder.path("larger"))
            try FileManager.default.copyItem(atPath: seat.directory, toPath: moved.directory)
            try FileManager.default.removeItem(atPath: seat.directory)
            #expect { try moved.start() } throws: { "\($0)".contains("esep node moved --complete") }
            #expect(try moved.run(["node", "moved"]).status == 1, "a copy is complete only if the operator says so")
            let asked = try moved.done(["node", "moved", "--complete"]).output
            let sentence = try #require(asked.split(separator: "\"").dropFirst().first)
            _ = try moved.done(["node", "moved", "--complete", "--sentence", String(sentence)])
            try moved.start()
            // The token needs both voters.
            try untilTrue("the moved node votes") { (try? cluster.token("KZ-75")) != nil }
            #expect(try centre.json(["centre", "member", "list"]).list.map { $0["number"].integer } == [1, 2])
        }
    }
}
