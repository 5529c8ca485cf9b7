import Foundation
import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct WrongClock {
        private static let day = 86_400

        /// By the territory's clock the centre's certificate has ended, so no line opens.
        @Test func aTerritoryThatStartsAYearAheadRegistersNothingUntilItsClockIsRight() throws {
            let clock = try ShimLibrary("clock")
            func ahead(_ days: Int) -> [String: String] {
                ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "\(days * Self.day)"]
            }
            // The centre's certificate ends 303 days from now.
            let cluster = try TestCluster(environment: ahead(-100))
            cluster.centre.stop()
            cluster.centre.environment = [:]
            try cluster.centre.start()
            let seat = try cluster.join("KZ-75")
            let first = try cluster.generate("KZ-75", count: 5, seed: 1)
            #expect(try seat.register(first)["accepted"].integer == 5)
            try seat.waitForEmptyBacklog()
            seat.stop()

            seat.environment = ahead(365)
            try seat.start()
            let second = try cluster.generate("KZ-75", count: 5, seed: 2)
            let refused = try seat.run(["register", "--kind", "auto", "--file", second])
            #expect(refused.status != 0 && refused.errors.contains("trust-clock"), "\(refused)")
            #expect(seat.log.contains("valid by the centre's clock, but not by this machine's"))
            #expect(try seat.records().count == 5)
            try seat.expectOutage("clock", state: "read-only")
            seat.stop()

            seat.environment = [:]
            try seat.start()
            #expect(try seat.register(second)["accepted"].integer == 5)
            try seat.waitForEmptyBacklog()
        }

        /// After 300 of the 403 days, both certificates are due. The territory's arrives over the open connection.
        @Test func certificatesAreRenewedWhileTheNodesWork() throws {
            let clock = try ShimLibrary("clock")
            let before = ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "\(-300 * Self.day)"]
            let cluster = try TestCluster(environment: before)
            let seat = try cluster.join("KZ-75", environment: before)
            let nodes = [cluster.centre, seat]
            try untilTrue("\(seat.name) is connected") { try seat.status()["centre"]["connected"].flag == true }
            func connections() -> Int { seat.log.components(separatedBy: "connected to the centre").count - 1 }
            for node in nodes { node.stop() }
            let earlier = connections()

            for node in nodes {
                node.environment = [:]
                try node.start()
            }
            for node in nodes {
                try untilTrue("the certificate of \(node.name) is renewed") {
                    try node.json(["node", "status"])["certificate_days"].integer ?? 0 > 400
                }
            }
            #expect(connections() == earlier + 1)
        }

        /// Each corrected clock is two days ahead of the time that the other nodes sent before.
        @Test func aCentreWhoseClocksAreCorrectedOneAfterAnotherHasALeader() throws {
            let clock = try ShimLibrary("clock")
            let group = try CentreGroup.Group()
            let marks = group.nodes.map { group.cluster.folder.path($0.name + ".wrong") }
            for (seat, mark) in zip(group.nodes, marks) {
                try TestFile.write([UInt8](), to: mark)
                seat.stop()
                seat.environment = [
                    "LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "\(-2 * Self.day)", "ESEP_CLOCK_WRONG_WHILE": mark,
                ]
                try seat.start()
            }
            _ = try group.leader()
            for (seat, mark) in zip(group.nodes, marks) {
                try FileManager.default.removeItem(atPath: mark)
                try untilTrue("\(seat.name) restarts") { seat.log.contains("this machine's clock was set") }
            }
            try untilTrue("all nodes trust their clocks") {
                try group.nodes.allSatisfy { try $0.json(["node", "status"])["state"].text != "read-only" }
            }
            try untilTrue("the centre decides") {
                try group.leader().run(["cluster", "token", "--role", "centre"]).status == 0
            }
        }

        /// A machine that resumes a snapshot continues at the time of the snapshot, until its clock is set.
        @Test func aTerritoryWhoseClockJumpsStartsAgainWithANewSalt() throws {
            let clock = try ShimLibrary("clock")
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let mark = cluster.folder.path("resumed")
            try TestFile.write([UInt8](), to: mark)
            seat.stop()
            seat.environment = ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "-120", "ESEP_CLOCK_WRONG_WHILE": mark]
            try seat.start()
            func starts() throws -> Int { try seat.json(["journal", "show", "--action", "node.started"]).list.count }
            #expect(try seat.register(try cluster.generate("KZ-75", count: 2, seed: 1))["accepted"].integer == 2)
            let before = try starts()

            try FileManager.default.removeItem(atPath: mark)
            try untilTrue("the log has a start entry with the new salt") { try starts() == before + 1 }
            #expect(try seat.register(try cluster.generate("KZ-75", count: 2, seed: 2))["accepted"].integer == 2)
            try seat.waitForEmptyBacklog()
            seat.stop()
            let verified = try seat.run(["node", "verify"])
            #expect(verified.status == 0, "the blocks of both salts open: \(verified)")
        }
    }
}
