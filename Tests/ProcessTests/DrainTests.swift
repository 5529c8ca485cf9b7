import TestSupport
import Testing

extension ProcessTests {
    @Suite struct Drains {
        @Test func aDrainUnderLoadStopsAllMembersAtOneIndexAndLosesNothing() throws {
            let group = try CentreGroup.Group()
            let seat = try group.cluster.join("KZ-75")
            let load = try group.cluster.generate("KZ-75", count: 800, seed: 5)
            let later = try group.cluster.generate("KZ-75", count: 20, seed: 6)
            let leader = try group.leader()
            let followers = group.nodes.filter { $0 !== leader }
            let running = try Program.start(
                ["register", "--kind", "auto", "--file", load, "--receipts", load + ".receipts"]
                    + ["--data", seat.directory])
            try untilTrue("entries are under way") { try (seat.status()["log"]["frontier"].integer ?? 0) > 20 }

            let answer = try followers[0].json(["centre", "drain"])
            let order = answer["stop_order"].list.compactMap(\.text)
            #expect(order.last == leader.name && order.sorted() == group.nodes.map(\.name), "\(answer)")
            let index = try #require(answer["index"].integer)
            func applied() throws -> [Int?] { try leader.status()["members"].list.map { $0["applied"].integer } }
            #expect(try applied() == [index, index, index])
            for member in [leader, followers[0]] {
                let refused = try RawHTTP.exchange(
                    socket: member.socket, "POST", "/v1/tokens", body: Array(#"{"role":"centre"}"#.utf8))
                #expect(refused.status == 503, "\(member.name): \(refused.head)")
            }
            let outcome = try running.finish()
            #expect(outcome.status == 0, "\(outcome)")
            #expect(try seat.register(later, receipts: later + ".receipts")["accepted"].integer == 20)
            #expect(try seat.backlog() ?? 0 >= 20)
            #expect(try applied() == [index, index, index])

            for member in followers + [leader] { #expect(member.stop() == 0) }
            let states = try group.nodes.map { member in
                try member.json(["node", "verify"]).list.first { $0["check"].text == "state" }?["finding"].text
            }
            #expect(Set(states).count == 1 && states[0]?.hasPrefix("applied \(index),") == true, "\(states)")

            for member in group.nodes { try member.start() }
            try seat.waitForEmptyBacklog()
            let acknowledged = try [load, later].flatMap { try Receipts.numbers($0 + ".receipts") }
            try untilTrue("the territory has all numbers") { try seat.confirmedCount() == 820 }
            let comparison = try Confirmed(centre: group.leader(), seat: seat, territory: "KZ-75")
            #expect(acknowledged.count == 820 && comparison.missing(from: acknowledged) == [])
            #expect(comparison.faults == [])
        }
    }
}
