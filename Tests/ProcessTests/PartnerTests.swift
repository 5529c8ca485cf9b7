import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Two nodes of a territory that keep each other's logs.
    @Suite struct Partners {
        @Test func aTerritoryWithoutALineLosesAMachineAndNoNumber() throws {
            let cluster = try TestCluster()
            let (first, second) = try pair(in: cluster, secondStartsWith: ["--copies", "2"])
            cluster.centre.stop()
            let files = try (1...3).map { try cluster.generate("KZ-75", count: 10, seed: $0) }
            let given = try numbers(of: files[0], at: first, copies: 2) + numbers(of: files[1], at: second, copies: 2)
            #expect(Set(given).count == 20)
            #expect(try Set(first.records().compactMap { $0["provisional"].text }) == Set(given))

            first.kill()
            try FileManager.default.removeItem(atPath: first.directory)
            try untilTrue("the loss is noticed") { try second.nodeStatus()["partner"]["state"].text == "alone" }
            let refused = try second.run(["register", "--kind", "auto", "--file", files[2]])
            #expect(refused.status == 1 && refused.errors.contains("two copies are required"), "\(refused)")
            #expect(try second.records().count == 20, "nothing was appended")

            second.stop()
            second.extra = []
            try second.start()
            let later = try numbers(of: files[2], at: second, copies: 1)
            #expect(try numbers(of: files[0], at: second, copies: 1) == Array(given.prefix(10)))
            let shown = try second.json(["record", "show", given[0], "--basis", "test", "--purpose", "training"])
            #expect(shown["provisional"].text == given[0])
            let check = try second.run(["node", "status", "--nagios"])
            #expect(check.status == 1 && check.output.contains("New numbers have one copy"), "\(check)")
            let metrics = try RawHTTP.exchange(socket: second.socket, "GET", "/metrics").body
            #expect(String(decoding: metrics, as: UTF8.self).contains("\nesep_copies 1\n"))

            try cluster.centre.start()
            try untilTrue("the survivor delivers both logs") {
                try cluster.centre.confirmed(territory: "KZ-75").map(\.provisional).sorted() == (given + later).sorted()
            }
            try untilTrue("the centre knows of the loss") {
                try cluster.centre.done(["territory", "list"]).output.contains("(kz-75-2): one copy since ")
            }
            let watched = try RawHTTP.exchange(socket: cluster.centre.socket, "GET", "/metrics").body
            #expect(String(decoding: watched, as: UTF8.self).contains(/\nesep_territory_copies\{.*kz-75-2.*\} 1\n/))
            try untilTrue("the seat can be closed") { try second.nodeStatus()["partner"]["backlog"].integer == 0 }
        }

        @Test func aWrongPartnerIsRefusedWithTheReason() throws {
            let cluster = try TestCluster()
            let (first, second) = try pair(in: cluster)
            let own = try #require(first.done(["node", "address"]).output.firstMatch(of: /reached at +(\S+)/)).1
            for (address, node, reason) in [
                ("nowhere", first, "HOST:PORT"), ("0.0.0.0:7511", first, "no node can dial"),
                (String(own), first, "this node itself"), (String(own), cluster.centre, "only for the nodes of terr"),
            ] {
                let refused = try node.run(["node", "address", "--partner", address])
                #expect(refused.status != 0 && refused.errors.contains(reason), "\(refused)")
            }

            let other = try cluster.join("KZ-71", starting: false)
            let lone = try other.run(["node", "start", "--copies", "2"])
            #expect(lone.status == 1 && lone.errors.contains("needs a partner"), "\(lone)")
            for (address, reason) in [
                (String(own), "kz-75-1 is a node of KZ-75, not of KZ-71"),
                (cluster.centreAddress, "centre-1 is a node of the centre"),
                ("127.0.0.1:\(try Ports.free())", "no program listens"),
            ] {
                _ = try other.done(["node", "address", "--partner", address])
                try other.start()
                try awaitFault(reason, at: other)
                other.stop()
            }

            second.stop()
            let older = Seat(name: "kz-75-3", directory: cluster.folder.path("kz-75-3"))
            _ = try older.done(["node", "join", "--token", try cluster.token("KZ-75"), "--partner", String(own)])
            older.extra = ["--highest-level", "4"]
            try older.start()
            try awaitFault("partners need level 5", at: older)
            older.stop()

            // The closed node has no line, so only its partner can tell it.
            for node in [second, older] {
                // The centre closes no seat while another node delivers its log.
                try untilTrue("\(node.name) is closed") {
                    try cluster.centre.run(["territory", "reseat", "KZ-75", "--node", node.name] + Acts.grounds).status
                        == 0
                }
            }
            try untilTrue("the first node misses no partner") { try first.nodeStatus()["copies"].integer == nil }
            cluster.centre.stop()
            try second.start()
            try awaitFault("seat 2 has ended", at: second)
        }

        /// Starts two partners of KZ-75, and waits until both are paired.
        private func pair(in cluster: TestCluster, secondStartsWith options: [String] = []) throws -> (Seat, Seat) {
            try untilTrue("level 5") { try cluster.centre.nodeStatus()["level"].integer ?? 0 >= 5 }
            let address = "127.0.0.1:\(try Ports.free())"
            let first = try cluster.join("KZ-75", starting: false)
            _ = try first.done(["node", "address", address])
            try first.start()
            let second = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
            _ = try second.done(["node", "join", "--token", try cluster.token("KZ-75"), "--partner", address])
            second.extra = options
            try second.start()
            for node in [first, second] {
                try untilTrue("\(node.name) is paired") { try node.nodeStatus()["copies"].integer == 2 }
            }
            return (first, second)
        }

        /// Registers a file until each number has so many copies. On a busy machine a partner can be late for a moment.
        private func numbers(of file: String, at node: Seat, copies: Int) throws -> [String] {
            try untilTrue("\(copies) copies at \(node.name)") {
                try node.register(file, receipts: file + ".receipts")["copies"].integer == copies
            }
            return try Receipts.numbers(file + ".receipts")
        }

        private func awaitFault(_ reason: String, at node: Seat) throws {
            try untilTrue("\(node.name) says: \(reason)") {
                try node.nodeStatus()["partner"]["reason"].text?.contains(reason) ?? false
            }
        }
    }
}
