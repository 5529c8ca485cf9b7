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
            try centre.start()
            try registers(cluster, seat, seed: 2)

            centre.stop()
            centre.extra = []
            try centre.start()
            try untilTrue("the level rises") { try level(centre) == 5 }
            // The territory is still held, like one with an older program.
            try registers(cluster, seat, seed: 3)
            try untilTrue("the territory knows the centre's level") { try level(seat) == 5 }
            #expect(try seat.json(["node", "status"])["highest_level"].integer == 4)

            centre.stop()
            let late = try centre.run(["node", "downgrade", "--to-level", "4"])
            #expect(late.status == 1 && late.errors.contains("group works at level 5"), "\(late)")
            centre.extra = Self.hold
            let said = refusal(centre)
            #expect(said.contains("group works at level 5") && said.contains("--highest-level 4"), "\(said)")
            centre.extra = []
            try centre.start()
            try registers(cluster, seat, seed: 4)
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
            try untilTrue("the level rises") { try level(cluster.centre) == 5 }
            let (bundle, receipt) = (cluster.folder.path("bundle"), cluster.folder.path("receipt"))
            _ = try seat.done(["bundle", "export", "--to", bundle])
            _ = try cluster.centre.done(["bundle", "import", bundle, "--receipt", receipt])
            _ = try seat.done(["bundle", "import", receipt])
            seat.stop()
            try seat.start()
            #expect(try level(seat) == 5)
        }

        @Test func aTerritoryThatWorkedAtALaterLevelIsNotHeldBelowIt() throws {
            let cluster = try TestCluster(level: 4)
            let seat = try cluster.join("KZ-75")
            cluster.centre.stop()
            cluster.centre.extra = []
            try cluster.centre.start()
            try untilTrue("the territory works at the new level", tries: 600) { try level(seat) == 5 }
            seat.stop()
            seat.extra = Self.hold
            let said = refusal(seat)
            #expect(said.contains("has worked at level 5") && said.contains("Nothing was changed"), "\(said)")
            seat.extra = []
            try seat.start()
            try registers(cluster, seat, seed: 1)
        }
    }
}
