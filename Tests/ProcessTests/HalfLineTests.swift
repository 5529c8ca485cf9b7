import Foundation
import TestSupport
import Testing

/// Nodes and lines that neither work nor fail. The simulator checks the 15 seconds, as a busy machine is slower.
extension ProcessTests.CentreGroup {
    @Test func cardsArriveThroughAFollowerIfTheWayToTheLeaderIsBlocked() throws {
        let shim = try ShimLibrary("stall")
        let group = try Group()
        let wall = shim.folder.path("port")
        let seat = try group.cluster.join("KZ-75", environment: ["LD_PRELOAD": shim.path, "ESEP_STALL_PORT": wall])
        let cards = try group.cluster.generate("KZ-75", count: 20, seed: 1)
        try seat.waitForEmptyBacklog()
        let leader = try group.leader()
        let listed = try leader.json(["centre", "member", "list"]).list.first { $0["name"].text == leader.name }
        let port = try #require(listed?["address"].text?.split(separator: ":").last)
        try TestFile.write(Array(port.utf8), to: wall)

        try deliver(cards, from: seat, "with a blocked leader")
        #expect(seat.log.contains("relays this one"), "\(seat.log)")
        try untilTrue("the numbers return") { try seat.confirmedCount() == 20 }
    }

    @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
    func aLeaderWhoseDiskHangsLosesItsTerritoriesAndIsNotCounted() throws {
        let shim = try ShimLibrary("stall")
        let group = try Group()
        let (hung, stall) = (group.nodes[2], shim.folder.path("syncs"))
        #expect(hung.stop() == 0)
        hung.environment = ["LD_PRELOAD": shim.path, "ESEP_STALL_SYNCS": stall]
        try hung.start()
        let seat = try group.cluster.join("KZ-75")
        let cards = try group.cluster.generate("KZ-75", count: 20, seed: 1)
        try untilTrue("the third node leads") {
            _ = try group.leader().run(["centre", "member", "transfer", hung.name])
            return try group.leader().name == hung.name
        }
        try untilTrue("the line is open") { try seat.status()["centre"]["connected"].flag == true }
        try seat.waitForEmptyBacklog()
        try TestFile.write([], to: stall)

        try deliver(cards, from: seat, "with a disk that hangs")
        let leader = try group.leader()
        #expect(leader.name != hung.name)
        let check = try leader.run(["cluster", "check", "--nagios"])
        #expect(check.status == 1 && check.output.contains("tolerated=0"), "\(check)")
        for node in group.nodes.prefix(2) {
            try untilTrue("\(node.name) shows the fault") {
                try node.status()["members"].list.contains {
                    $0["name"].text == hung.name && $0["state"].text == "unreachable"
                }
            }
        }

        try FileManager.default.removeItem(atPath: stall)
        try untilTrue("the node counts again") { try leader.run(["cluster", "check"]).status == 0 }
        #expect(try leader.confirmed(territory: "KZ-75").count == 20)
    }

    /// A leader with a backlog is in this state when its disk begins to hang: it has nothing more to store in its log.
    @Test func aDiskThatHangsIsNoticedIfOnlyTheApplierWaitsForIt() throws {
        let shim = try ShimLibrary("stall")
        let cluster = try TestCluster()
        let (centre, stores, syncs) = (cluster.centre, shim.folder.path("stores"), shim.folder.path("syncs"))
        #expect(centre.stop() == 0)
        centre.environment = ["LD_PRELOAD": shim.path, "ESEP_STALL_STORES": stores, "ESEP_STALL_SYNCS": syncs]
        try centre.start()
        let seat = try cluster.join("KZ-75")
        let card = try cluster.generate("KZ-75", count: 1, seed: 1)
        try seat.waitForEmptyBacklog()
        func isReady() throws -> Bool { try RawHTTP.exchange(socket: centre.socket, "GET", "/readyz").status == 200 }

        try TestFile.write([], to: stores)
        #expect(try seat.register(card)["accepted"].integer == 1)
        try untilTrue("an entry is committed and not applied") { try hasUnappliedEntry(centre) }
        try TestFile.write([], to: syncs)
        try untilTrue("the centre is not ready") { try !isReady() }

        for file in [stores, syncs] { try FileManager.default.removeItem(atPath: file) }
        try untilTrue("the card has its number") { try isReady() && seat.confirmedCount() == 1 }
    }

    @Test func anOfficerSignsInAtAFollowerThatCannotApplyItsLog() throws {
        let shim = try ShimLibrary("stall")
        let group = try Group()
        let leader = try group.leader()
        let (hung, stores) = (try #require(group.nodes.last { $0 !== leader }), shim.folder.path("stores"))
        #expect(hung.stop() == 0)
        hung.environment = ["LD_PRELOAD": shim.path, "ESEP_STALL_STORES": stores]
        try hung.start()
        let password = try addClerk("clerk", at: group.leader())
        try group.settle()

        try TestFile.write([], to: stores)
        defer { try? FileManager.default.removeItem(atPath: stores) }
        _ = try group.leader().done(["cluster", "token", "--role", "centre"])
        try untilTrue("an entry is committed and not applied") { try hasUnappliedEntry(hung) }
        let signedIn = try signIn("clerk", password, at: hung)
        #expect(signedIn.status == 0, "\(signedIn)")
        #expect(try hasUnappliedEntry(hung))
    }

    private func hasUnappliedEntry(_ member: Seat) throws -> Bool {
        let group = try member.nodeStatus()["health"]["group"]
        return try #require(group["committed"].integer) > #require(group["applied"].integer)
    }

    private func deliver(_ cards: String, from seat: Seat, _ circumstance: String) throws {
        let begun = ContinuousClock.now
        #expect(try seat.register(cards)["accepted"].integer == 20)
        try seat.waitForEmptyBacklog(tries: 1_200)
        print("cards arrived \(circumstance) after \((ContinuousClock.now - begun).components.seconds) s")
    }
}
