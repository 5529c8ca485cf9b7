import Foundation
import Roles
import TestSupport
import Testing

/// Copies of the centre's store for followers while a disk is nearly full or fails.
extension ProcessTests {
    @Suite(.serialized, .enabled(if: LongRun.isWanted, LongRun.reason)) struct CopySpace {
        /// Returns a centre with one node, whose log lacks the first entries. So every new node needs a copy.
        private func cluster(on directory: String? = nil, documents: Int) throws -> TestCluster {
            let cluster = try TestCluster(centreDirectory: directory)
            cluster.centre.stop()
            try CentreGroup.cutOften(cluster.centre)
            try cluster.centre.start()
            let seat = try cluster.join("KZ-75")
            _ = try seat.register(try cluster.generate("KZ-75", count: documents, seed: 9))
            try seat.waitForEmptyBacklog(tries: 2_000)
            return cluster
        }

        private func join(_ cluster: TestCluster, environment: [String: String] = [:]) throws -> Seat {
            let token = try cluster.centre.done(["cluster", "token", "--role", "centre"]).output
            let seat = Seat(name: "centre-2", directory: cluster.folder.path("centre-2"))
            let joined = try Program.run([
                "node", "join", "--token", String(token.split(separator: "\n")[0]), "--data", seat.directory, "--name",
                seat.name, "--listen", "127.0.0.1:\(try Ports.free())",
            ])
            guard joined.status == 0 else { throw Child.Failure(description: "\(joined)") }
            seat.environment = environment
            try seat.start()
            _ = try cluster.centre.done(["centre", "member", "add", seat.name])
            return seat
        }

        private func copies(at seat: Seat) throws -> [String] {
            try FileManager.default.contentsOfDirectory(atPath: seat.directory).filter { $0.hasPrefix("store.copy") }
        }

        @Test(.enabled(if: SmallDisk.isPossible, "needs the right to mount"))
        func aLeaderWithoutSpaceForACopySaysWhatItLacksAndGoesOn() throws {
            let disk = try SmallDisk(megabytes: 160)
            let cluster = try cluster(on: disk.path + "/centre-1", documents: 6_000)
            let centre = cluster.centre
            // These files remain from an interrupted copy. The next start deletes them.
            centre.stop()
            try TestFile.write([UInt8](repeating: 1, count: 1 << 20), to: centre.directory + "/store.copy")
            try TestFile.write([1], to: centre.directory + "/store.copy.index")
            try centre.start()
            #expect(try copies(at: centre) == [])

            let store = try FileManager.default.attributesOfItem(atPath: centre.directory + "/store.sqlite")[.size]
            let megabytes = (store as? Int ?? 0) >> 20
            #expect(megabytes > 4, "the store is too small to fill a disk with its copy")
            try disk.fill(leaving: megabytes / 2)
            let follower = try join(cluster)
            func trouble() throws -> String? {
                let members = try centre.json(["centre", "member", "list"]).list
                return members.first { $0["name"].text == follower.name }?["trouble"].text
            }
            try untilTrue("the leader says what it lacks: \(centre.log.suffix(1_000))") {
                try trouble()?.contains("MiB are free") == true
            }
            #expect(centre.log.contains("a Raft snapshot needs"))
            // This time is long enough for another attempt to make a copy.
            let end = ContinuousClock.now + SnapshotOffers.pause + .seconds(2)
            let territory = try #require(cluster.territories["KZ-75"])
            // More cards could fill the rest of the disk.
            func register(seed: Int) throws {
                _ = try territory.register(try cluster.generate("KZ-75", count: 20, seed: seed))
                try territory.waitForEmptyBacklog()
            }
            try register(seed: 21)
            repeat {
                #expect(try centre.json(["node", "status"])["state"].text == "serving")
                #expect(try copies(at: centre) == [])
            } while ContinuousClock.now < end
            try register(seed: 22)

            disk.free()
            try untilTrue("the follower has the copy: \(follower.log.suffix(1_000))") {
                let members = try centre.status()["members"].list
                return members.count == 2 && Set(members.map { $0["applied"].integer ?? 0 }).count == 1
            }
            #expect(follower.log.contains("replaces the store of this node"))
            try untilTrue("nothing of it is left") { try copies(at: centre) == [] }
            #expect(try trouble() == nil)
            follower.stop()
        }

        @Test func aFollowerWhoseCopyFailsToSyncEndsAndFetchesItAnew() throws {
            let shim = try SyncShim(watching: "/store.sqlite.staged.part")
            let cluster = try cluster(documents: 300)
            shim.failNext()
            let follower = try join(cluster, environment: shim.environment)
            #expect(follower.node?.end(seconds: 60) == 1, "it went on: \(follower.log.suffix(2_000))")
            #expect(follower.log.contains("the disk failed to sync"), "\(follower.log.suffix(2_000))")
            #expect(shim.hasFailed && shim.syncsAfterFailure == 0, "the failed sync was tried again")
            let left = try FileManager.default.contentsOfDirectory(atPath: follower.directory)
            #expect(left.filter { $0.contains("staged") } == [], "what was fetched is trusted")
            follower.environment = [:]
            try follower.start()
            try untilTrue("it has the copy: \(follower.log.suffix(1_000))") {
                follower.log.contains("replaces the store of this node")
            }
            follower.stop()
        }
    }
}
