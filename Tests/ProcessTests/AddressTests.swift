import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Changes of addresses, and messages about ports and open files.
    @Suite(.serialized) struct Addresses {
        @Test func aTerritoryFollowsACentreThatMovesToAnotherAddress() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let next = "127.0.0.1:\(try Ports.free())"
            let told = try cluster.centre.done(["node", "address", next])
            #expect(told.output.contains(next) && told.output.contains("from its next start"))
            try untilTrue("the territory hears of the new address") {
                try seat.status()["centre"]["address"].text?.contains(next) ?? false
            }
            // The territory can be stopped when the centre moves.
            #expect(seat.stop() == 0 && cluster.centre.stop() == 0)
            try cluster.centre.start()
            try seat.start()
            let file = try cluster.generate("KZ-75", count: 5, seed: 4)
            #expect(try seat.register(file)["accepted"].integer == 5)
            try seat.waitForEmptyBacklog()
        }

        @Test func aTerritoryIsToldByHandAndGoesBackWhereThatWasWrong() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            let wrong = "127.0.0.1:\(try Ports.free())"
            #expect(try seat.done(["node", "address", "--centre", wrong]).output.contains(wrong))
            #expect(seat.stop() == 0)
            try seat.start()
            try untilTrue("it finds the centre where it was") { try seat.status()["centre"]["connected"].flag ?? false }
            let mistaken = try seat.done(["node", "address", wrong])
            #expect(mistaken.output.contains("for its partner") && mistaken.output.contains("--centre"), "\(mistaken)")
        }

        @Test func aTerritoryKeepsTheAddressOfItsStartCommandAndFollowsLaterMoves() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", starting: false)
            let next = try (1...2).map { _ in "127.0.0.1:\(try Ports.free())" }
            // The centre moves before the territory can learn the new address.
            _ = try cluster.centre.done(["node", "address", next[0]])
            #expect(cluster.centre.stop() == 0)
            try cluster.centre.start()
            seat.extra = ["--peer", next[0]]
            for _ in 1...2 {
                try seat.start()
                try untilTrue("it is connected") { try seat.status()["centre"]["connected"].flag ?? false }
                #expect(seat.stop() == 0)
                seat.extra = []
            }

            seat.extra = ["--peer", next[0]]
            try seat.start()
            _ = try cluster.centre.done(["node", "address", next[1]])
            try untilTrue("it learns the next address") {
                try seat.status()["centre"]["address"].text?.contains(next[1]) ?? false
            }

            // Both start again, the territory with a command that names the former address.
            #expect(cluster.centre.stop() == 0 && seat.stop() == 0)
            try cluster.centre.start()
            try seat.start()
            try untilTrue("it is connected again") { try seat.status()["centre"]["connected"].flag ?? false }
        }

        /// The Raft log has only the old addresses, and without a leader no node can write the new ones there.
        @Test func threeNodesOfTheCentreThatMoveTogetherFindEachOther() throws {
            let group = try CentreGroup.Group()
            let next = try group.nodes.map { _ in "127.0.0.1:\(try Ports.free())" }
            for (seat, address) in zip(group.nodes, next) { _ = try seat.done(["node", "address", address]) }
            for (seat, own) in zip(group.nodes, next) {
                try untilTrue("\(seat.name) knows the next addresses of the others") {
                    let known = try seat.done(["node", "address"]).output
                    return next.allSatisfy { $0 == own || known.contains($0) }
                }
            }
            for seat in group.nodes { #expect(seat.stop() == 0) }
            for seat in group.nodes { try seat.start(isAwaited: false) }
            #expect(try group.members().count == 3)
            try group.settle()
        }

        @Test func aNodeThatCannotListenIsNeverReady() throws {
            let cluster = try TestCluster()
            cluster.centre.stop()
            let squatter = try Listener(port: Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0)
            for _ in 0..<5 {
                let refused = try cluster.centre.run(["node", "start"], seconds: 60)
                #expect(refused.status == 1 && !refused.output.contains("ready"), "\(refused)")
            }
            squatter.close()
        }

        /// Connections must not use the last file descriptors, because the node needs them for its files.
        @Test func aNodeWithFewFilesSaysSoAndServesOnUnderManyConnections() throws {
            let cluster = try TestCluster()
            cluster.centre.stop()
            let script = "ulimit -n 160 && exec \"$0\" node start --data \"$1\""
            let log = cluster.folder.path("few.log")
            let output = open(log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
            defer { close(output) }
            let node = try Child(
                "/usr/bin/env", ["bash", "-c", script, Program.path, cluster.centre.directory],
                streams: .init(output: output, errors: output))
            defer { node.kill() }
            func told() throws -> String { String(decoding: try TestFile.bytes(log), as: UTF8.self) }
            try untilTrue("it is ready") { try told().contains("ready centre-1") }
            #expect(try told().contains("can open only 160 files"))
            let port = Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0
            let peers = (0..<300).compactMap { _ in try? RawSocket(port: port) }
            #expect(peers.count > 160)
            do {
                let clients = (0..<100).compactMap { _ in try? RawSocket(path: cluster.centre.socket) }
                #expect(!clients.isEmpty && node.isRunning)
            }
            let seat = try cluster.join("KZ-75")
            let file = try cluster.generate("KZ-75", count: 200, seed: 4)
            #expect(try seat.register(file)["accepted"].integer == 200)
            try untilTrue("all is at the centre") { try seat.backlog() == 0 }
            #expect(node.isRunning)
        }
    }
}
