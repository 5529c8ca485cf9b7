import TestSupport
import Testing

extension ProcessTests {
    /// Faults that need many requests or many connections.
    @Suite struct LongUse {
        /// A node whose stack grows by 80 bytes with each request crashes after 6,400 of them.
        @Test func aNodeWithASmallStackSurvivesThousandsOfRequests() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", starting: false)
            cluster.centre.stop()
            let node = try Child(
                "/bin/sh", ["-c", #"ulimit -s 512 && exec "$0" node start --data "$1""#, Program.path, seat.directory])
            defer { node.kill() }
            try untilTrue("the node responds") { try seat.ask("/v1/territory").exists }
            for _ in 0..<8_000 { _ = try seat.ask("/v1/territory") }
            #expect(node.isRunning)
        }

        @Test func aBacklogArrivesAlthoughEachConnectionBreaksAfter200Kilobytes() throws {
            let cluster = try TestCluster()
            let port = try #require(cluster.centreAddress.split(separator: ":").last.flatMap { Int($0) })
            let link = try Line(to: port, breaksAfter: 200_000)
            defer { link.cut() }
            let seat = try cluster.join("KZ-75", peer: link.address)
            // Quick acknowledgements raise the size of a batch.
            for seed in 1...6 {
                _ = try seat.register(try cluster.generate("KZ-75", count: 1, seed: seed))
                try seat.waitForEmptyBacklog()
            }
            link.cut()
            _ = try seat.register(try cluster.generate("KZ-75", count: 700, seed: 7))
            try link.mend()
            try untilTrue("the backlog arrives", seconds: 120) { try seat.backlog() == 0 }
            #expect(link.carried > 200_000)
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aLostDiskIsRebuiltAlthoughEachConnectionBreaksAfter200Kilobytes() throws {
            let cluster = try TestCluster()
            let lost = try cluster.join("KZ-75")
            _ = try lost.register(try cluster.generate("KZ-75", count: 700, seed: 7))
            try lost.waitForEmptyBacklog()
            let count = try lost.records().count
            lost.kill()
            let port = try #require(cluster.centreAddress.split(separator: ":").last.flatMap { Int($0) })
            let link = try Line(to: port, breaksAfter: 200_000)
            defer { link.cut() }
            let seat = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
            let token = try cluster.token("KZ-75")
            _ = try seat.done(["node", "join", "--rebuild", "--token", token, "--peer", link.address])
            try seat.start()
            try untilTrue("all cards are back", tries: 1, seconds: 120) { try seat.recordCount() == count }
            #expect(seat.log.ranges(of: "connected to the centre").count > 1)
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aNewPartnerCatchesUpAlthoughEachConnectionBreaksAfter200Kilobytes() throws {
            let cluster = try TestCluster()
            let port = try Ports.free()
            let first = try cluster.join("KZ-75", starting: false)
            _ = try first.done(["node", "address", "127.0.0.1:\(port)"])
            try first.start()
            let link = try Line(to: port, breaksAfter: 200_000)
            defer { link.cut() }
            let second = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
            _ = try second.done(["node", "join", "--token", try cluster.token("KZ-75"), "--partner", link.address])
            try second.start()
            try untilTrue("the nodes are paired") { try second.nodeStatus()["copies"].integer == 2 }
            cluster.centre.stop()
            link.cut()
            _ = try first.register(try cluster.generate("KZ-75", count: 700, seed: 7))
            let count = try first.records().count
            try link.mend()
            try untilTrue("the partner has all cards", tries: 1, seconds: 120) { try second.recordCount() == count }
        }
    }
}
