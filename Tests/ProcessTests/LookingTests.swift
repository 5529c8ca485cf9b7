import Foundation
import TestSupport
import Testing

/// Commands that only read a node's files. They change nothing, and also work with a read-only copy.
extension ProcessTests {
    @Suite(.serialized) struct Looking {
        /// Returns all files of a directory with their bytes, except sockets.
        private func contents(of directory: String) throws -> [String: Data] {
            var found: [String: Data] = [:]
            for name in try FileManager.default.subpathsOfDirectory(atPath: directory) {
                let path = directory + "/" + name
                let kind = try FileManager.default.attributesOfItem(atPath: path)[.type] as? FileAttributeType
                if kind == .typeRegular { found[name] = try Data(contentsOf: URL(fileURLWithPath: path)) }
            }
            return found
        }

        @Test(.enabled(if: SmallDisk.isPossible, "needs the right to mount"))
        func verifyPlanAndAdoptReadACopyThatCannotBeWritten() throws {
            let disk = try SmallDisk(megabytes: 128)
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            _ = try seat.register(try cluster.generate("KZ-75", count: 200, seed: 4))
            try seat.waitForEmptyBacklog()
            // After a kill, some data are only in the write-ahead logs.
            cluster.centre.kill()
            seat.kill()
            for node in [cluster.centre, seat] {
                // A socket cannot be copied.
                try FileManager.default.removeItem(atPath: node.socket)
                try FileManager.default.copyItem(atPath: node.directory, toPath: disk.path + "/" + node.name)
            }
            try disk.makeReadOnly()
            let (centre, shard) = (disk.path + "/centre-1", disk.path + "/kz-75-1")
            for directory in [centre, shard] {
                let verified = try Program.run(["node", "verify", "--data", directory])
                #expect(verified.status == 0, "\(verified)")
            }
            let plan = try Program.run(["centre", "recover", "plan", "--data", centre, "--data", shard])
            #expect(plan.status == 0 && plan.output.contains("The centre will continue from"), "\(plan)")
            let adopted = try Program.run(["node", "adopt", shard, "--data", seat.directory, "--dry-run"])
            #expect(adopted.status == 0 && adopted.output.contains("nothing to take over"), "\(adopted)")
        }

        @Test func verifyAndPlanLeaveEveryByteAsItIs() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            _ = try seat.register(try cluster.generate("KZ-75", count: 200, seed: 5))
            try seat.waitForEmptyBacklog()
            cluster.centre.kill()
            seat.kill()
            for node in [cluster.centre, seat] {
                let before = try contents(of: node.directory)
                #expect(try node.run(["node", "verify"]).status == 0)
                #expect(try Program.run(["centre", "recover", "plan", "--data", cluster.centre.directory]).status == 0)
                let after = try contents(of: node.directory)
                #expect(Set(before.keys) == Set(after.keys))
                for (name, bytes) in before { #expect(after[name] == bytes, "\(name) was changed") }
            }
            // The nodes can still start from these files.
            try cluster.centre.start()
            try seat.start()
            #expect(try seat.confirmed().count == 200)
        }

        @Test func aFolderThatCannotBeListedIsNoEmptyOne() throws {
            let shim = try ShimLibrary("list")
            let cluster = try TestCluster()
            let centre = cluster.centre
            centre.stop()
            centre.environment = ["LD_PRELOAD": shim.path, "ESEP_LIST_FAILS": "/raft"]
            #expect { try centre.start() } throws: { error in
                let log = "\(error)"
                return log.contains("/raft: Input/output error") && !log.contains("is missing")
            }
            centre.environment = [:]
            try centre.start()
            #expect(try centre.status()["leader"].text == "centre-1")
        }
    }
}
