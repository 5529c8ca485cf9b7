import Storage
import TestSupport
import Testing

/// Nodes that their operator holds at the level of an older program. The whole upgrade of a larger centre is the drill
/// `cluster/drills/anytime_upgraded`.
extension ProcessTests {
    @Suite struct HeldLevels {
        private static let hold = ["--highest-level", "4"]

        private func level(_ seat: Seat) throws -> Int? { try seat.status()["level"].integer }

        private func registers(_ cluster: TestCluster, _ seat: Seat, seed: Int) throws {
            let told = try seat.register(try cluster.generate("KZ-75", count: 20, seed: seed))
            #expect((told["accepted"].integer ?? 0) > 0)
            try seat.waitForEmptyBacklog()
        }

        /// Starts a node that must refuse to start, and returns the message.
        private func refusal(_ seat: Seat) -> String {
            do {
                try seat.start()
                seat.stop()
                return "it started"
            } catch let failure as NodeProcess.NotReady {
                return failure.log
            } catch {
                return "\(error)"
            }
        }

        @Test func aHeldCentreCanGoBackToTheOlderProgramUntilItIsReleased() throws {
            let cluster = try TestCluster(level: 4)
            let centre = cluster.centre
            let seat = try cluster.join("KZ-75", starting: false)
            seat.extra = Self.hold
            try seat.start()
            try registers(cluster, seat, seed: 1)
            #expect(try level(centre) == 4 && level(seat) == 4)
            centre.stop()
            #expect(try centre.done(["node", "downgrade", "--to-level", "4"]).output.contains("level 4 can open"))
            // Release 4 refuses a higher version. The downgrade must undo each later step, or the next start fails.
            let store = try Connection(path: centre.directory + "/store.sqlite")
            #expect(try store.texts("PRAGMA user_version") == ["31"])
            try store.close()
            try centre.start()
            try registers(cluster, seat, seed: 2)

            centre.stop()
            centre.extra = []
            try centre.start()
            try untilTrue("the level rises") { try level(centre) == 7 }
            // The territory is still held, like one with an older program.
            try registers(cluster, seat, seed: 3)
            try untilTrue("the territory knows the centre's level") { try level(seat) == 7 }
            #expect(try seat.json(["node", "status"])["highest_level"].integer == 4)

            centre.stop()
            let late = try centre.run(["node", "downgrade", "--to-level", "4"])
            #expect(late.status == 1 && late.errors.contains("group works at level 7"), "\(late)")
            centre.extra = Self.hold
            let said = refusal(centre)
            #expect(said.contains("group works at level 7") && said.contains("--highest-level 4"), "\(said)")
            centre.extra = []
            try centre.start()
            try registers(cluster, seat, seed: 4)
        }

        @Test func aDecisionRaisesHeldNodesWithoutARestartAndOutlivesOne() throws {
            let cluster = try TestCluster(level: 4)
            let centre = cluster.centre
            let token = try centre.done(["cluster", "token", "--role", "centre"]).output
            let second = Seat(name: "centre-2", directory: cluster.folder.path("centre-2"))
            _ = try second.done(
                ["node", "join", "--token", "-", "--name", second.name, "--listen", "127.0.0.1:\(try Ports.free())"],
                input: Array(token.utf8))
            let seat = try cluster.join("KZ-75", starting: false)
            (second.extra, seat.extra) = (Self.hold, Self.hold)
            for node in [second, seat] { try node.start() }
            _ = try centre.done(["centre", "member", "add", second.name])
            // The learner restarts when it gets the keys, and has no line meanwhile.
            try untilTrue("the learner has restarted with the group's keys") {
                try second.log.contains("restarting with the group's keys")
                    && second.status()["leader"].text == centre.name
            }
            func raise(_ level: Int) throws -> Program.Result {
                try centre.run(["cluster", "config", "--level", "\(level)", "--json"])
            }

            second.stop()
            try untilTrue("the learner is away") {
                try centre.status()["members"].list.contains { $0["state"].text == "unreachable" }
            }
            let away = try raise(5)
            #expect(away.status == 1 && "\(away)".contains("centre-2 is not connected"), "\(away)")
            try second.start()
            // A learner that catches up can lose its line again. Such a refusal changes nothing.
            func raiseWhenConnected(_ level: Int) throws -> Program.Result {
                var result = try raise(level)
                try untilTrue("the learner is connected") {
                    if result.errors.contains("is not connected") { result = try raise(level) }
                    return !result.errors.contains("is not connected")
                }
                return result
            }
            try untilTrue("the learner is back") {
                try centre.run(["cluster", "config", "--level", "5", "--dry-run"]).status == 0
            }
            let unknown = try raiseWhenConnected(8)
            #expect(unknown.status == 1 && "\(unknown)".contains("lacks level 8"), "\(unknown)")
            #expect(try level(centre) == 4)

            #expect(try raiseWhenConnected(5).json["changed"].flag == true)
            #expect(try raise(5).json["changed"].flag == false)
            #expect(try "\(raise(4))".contains("never falls"))
            try untilTrue("the centre knows that the territory works at level 5") {
                try level(second) == 5 && seat.nodeStatus()["highest_level"].integer == 5 && level(seat) == 5
            }
            try registers(cluster, seat, seed: 1)

            // The option is still there.
            for node in [seat, second, centre] { node.stop() }
            #expect(try seat.run(["node", "downgrade", "--to-level", "4"]).status == 1)
            for node in [seat, second, centre] {
                try node.start()
                #expect(try node.nodeStatus()["highest_level"].integer == 5)
            }
            try untilTrue("the next decision is accepted") { try raise(7).status == 0 }
            try untilTrue("the territory follows it") { try seat.nodeStatus()["highest_level"].integer == 7 }
            try registers(cluster, seat, seed: 2)
        }

        @Test func aCheckWaitsUntilTheRestartIsSafeOrTheTimeIsOver() throws {
            let group = try CentreGroup.Group()
            let leader = try group.leader()
            let away = try #require(group.nodes.first { $0 !== leader })
            let check = ["cluster", "check", "--node", leader.name, "--wait"]
            away.stop()
            try untilTrue("the leader misses the voter") { try leader.run(check.dropLast()).status == 1 }
            let late = try leader.run(check + ["1s"])
            #expect(late.status == 1 && late.errors.contains("waiting: \(leader.name): without it"), "\(late)")
            let wrong = try leader.run(["cluster", "check", "--node", "centre-9", "--wait", "10m"])
            #expect(wrong.status == 1 && !wrong.errors.contains("waiting"), "\(wrong)")
            // The command also waits for the node that it asks.
            let waiting = try Program.start(check + ["2m", "--data", away.directory])
            try away.start()
            let safe = try waiting.finish()
            #expect(safe.status == 0, "\(safe)")
        }

        /// Levels 1 to 3 are gone. Scripts that name them go on working.
        @Test func aFormerLevelMeansTheOldestOneAndHasNoWayBack() throws {
            let cluster = try TestCluster(level: 3)
            #expect(try level(cluster.centre) == 4)
            #expect(cluster.centre.log.contains("--highest-level 3 means 4"))
            cluster.centre.stop()
            let back = try cluster.centre.run(["node", "downgrade", "--to-level", "3"])
            #expect(back.status == 1 && back.errors.contains("no way back"), "\(back)")
            try cluster.centre.start()
        }

        /// Otherwise a territory that only has files would check cards by the law of an earlier release for ever.
        @Test func aTerritoryWithoutALineLearnsTheLevelAtJoiningAndFromAReceipt() throws {
            let cluster = try TestCluster(level: 4)
            let seat = try cluster.join("KZ-75", starting: false)
            seat.extra = ["--peer", "127.0.0.1:\(try Ports.free())"]
            try seat.start()
            #expect(try level(seat) == 4)
            cluster.centre.stop()
            cluster.centre.extra = []
            try cluster.centre.start()
            try untilTrue("the level rises") { try level(cluster.centre) == 7 }
            let (bundle, receipt) = (cluster.folder.path("bundle"), cluster.folder.path("receipt"))
            _ = try seat.done(["bundle", "export", "--to", bundle])
            _ = try cluster.centre.done(["bundle", "import", bundle, "--receipt", receipt])
            _ = try seat.done(["bundle", "import", receipt])
            seat.stop()
            try seat.start()
            #expect(try level(seat) == 7)
        }

        @Test func aTerritoryThatWorkedAtALaterLevelIsNotHeldBelowIt() throws {
            let cluster = try TestCluster(level: 4)
            let seat = try cluster.join("KZ-75")
            cluster.centre.stop()
            cluster.centre.extra = []
            try cluster.centre.start()
            try untilTrue("the territory works at the new level", tries: 600) { try level(seat) == 7 }
            seat.stop()
            seat.extra = Self.hold
            let said = refusal(seat)
            #expect(said.contains("has worked at level 7") && said.contains("Nothing was changed"), "\(said)")
            seat.extra = []
            try seat.start()
            try registers(cluster, seat, seed: 1)
        }
    }
}
