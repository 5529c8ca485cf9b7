import Foundation
import TestSupport
import Testing

/// Failed writes whose pages the system still keeps in memory. A read then returns data that are not on the disk.
extension ProcessTests {
    @Suite(.serialized) struct LostPages {
        /// - Parameter areLostPagesUnreadable: true to refuse reads of the lost pages, as Linux 7.3 does.
        @Test(
            .enabled(if: FailingDisk.isPossible, "needs the right to mount a file"),
            arguments: [false, true])
        func afterAFailedSyncTheNextStartCountsOnNothingThatTheDiskDoesNotHold(areLostPagesUnreadable: Bool) throws {
            let disk = try FailingDisk()
            let cluster = try TestCluster()
            // The log of the process is outside the directory, on a disk that does not fail.
            let directory = cluster.folder.path("kz-75-1")
            try FileManager.default.createSymbolicLink(atPath: directory, withDestinationPath: disk.path)
            let seat = try cluster.join("KZ-75", directory: directory)
            // From here on, only this node has the new documents.
            cluster.centre.stop()
            let documents = try Disk.documents(cluster, "KZ-75", count: 400, seed: 12)
            var numbers: [String] = []
            func submit(_ number: Int) throws {
                let answer = try Disk.submit(seat, documents[number])
                guard answer.status < 300, let text = try answer.json["number"].text else {
                    throw Child.Failure(description: "document \(number): \(answer.status)")
                }
                if number < numbers.count { #expect(numbers[number] == text) } else { numbers.append(text) }
            }
            for number in 0..<10 { try submit(number) }
            let storedBytes = try TestFile.bytes(directory + "/store.sqlite-wal").count
            try disk.fail()
            for number in 10..<documents.count {
                do { try submit(number) } catch { break }
            }
            #expect(seat.node?.end(seconds: 30) == 1, "\(seat.log.suffix(2_000))")
            #expect(seat.log.contains("the disk failed to sync"), "\(seat.log.suffix(2_000))")
            let acknowledged = numbers.count
            #expect(acknowledged < documents.count - 20)

            disk.mend()
            let shim = try SyncShim()
            if areLostPagesUnreadable { shim.failReads(from: storedBytes) }
            seat.environment = shim.environment
            let wasAdvised = try Self.start(seat) {
                try disk.mountAgain()
                shim.failReads(from: nil)
            }
            #expect(wasAdvised || !areLostPagesUnreadable)
            try untilTrue("kz-75-1 takes documents again") { (try? submit(10)) != nil }
            for number in 0..<acknowledged + 20 { try submit(number) }
            seat.kill()
            // As after a power loss, only what reached the disk is left.
            try disk.mountAgain()
            try seat.start()
            for number in numbers.indices {
                let again = try Disk.submit(seat, documents[number]).json
                #expect(again["number"].text == numbers[number] && again["repeat"].flag == true, "document \(number)")
            }
            try cluster.centre.start()
            try seat.waitForEmptyBacklog()
            #expect(try Set(cluster.centre.confirmed().map(\.provisional)) == Set(numbers))
            seat.stop()
        }

        /// An unreadable end of the Raft log must not be cut off like a torn one.
        @Test func aCentreThatCannotReadItsLogGivesTheSameAdviceAndLosesNothing() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            _ = try centre.done(["sender", "register", "COURT-10", "--name", "Court"] + Acts.grounds)
            centre.kill()
            let names = try FileManager.default.contentsOfDirectory(atPath: centre.directory + "/raft")
            let segment = try #require(names.filter { $0.hasSuffix(".log") }.max())
            let stored = try TestFile.bytes(centre.directory + "/raft/" + segment)
            let shim = try SyncShim(watching: "/raft/" + segment)
            shim.failReads(from: stored.count / 2)
            centre.environment = shim.environment
            let wasAdvised = try Self.start(centre) {
                let left = try TestFile.bytes(centre.directory + "/raft/" + segment)
                #expect(left == stored)
                shim.failReads(from: nil)
            }
            #expect(wasAdvised)
            try untilTrue("the centre has its decision") {
                try centre.json(["sender", "list"]).list.map { $0["code"].text } == ["COURT-10"]
            }
        }

        /// Starts a node. If the node refuses and advises a new mount, follows the advice and starts it again.
        ///
        /// - Returns: true if the node gave this advice.
        private static func start(_ seat: Seat, mountingAgain: () throws -> Void) throws -> Bool {
            do {
                try seat.start()
                return false
            } catch let refusal as NodeProcess.NotReady {
                try #require(refusal.status == 1, "\(refusal)")
                try #require(refusal.log.contains("mount the file system again, or restart the machine"), "\(refusal)")
                #expect(refusal.log.contains("Nothing that the node has acknowledged is in these pages"), "\(refusal)")
            }
            try mountingAgain()
            try seat.start()
            return true
        }
    }
}

/// File system in a file on a second file system, which can be filled. Later writes then succeed, but their data are
/// lost.
final class FailingDisk {
    private let folder: TemporaryFolder
    private var below: String { folder.path("below") }
    var path: String { folder.path("disk") }

    static let isPossible = (try? FailingDisk()) != nil

    /// - Throws: if this machine cannot mount such a file system.
    init() throws {
        folder = try TemporaryFolder()
        for place in [below, path] {
            try FileManager.default.createDirectory(atPath: place, withIntermediateDirectories: true)
        }
        guard mount("tmpfs", below, "tmpfs", 0, "size=160m") == 0 else {
            throw Child.Failure(description: "no file system can be mounted: \(String(cString: strerror(errno)))")
        }
        // `cp --sparse=never` allocates all blocks of the image, and `fstrim` releases the unused ones. So the metadata
        // of ext4 can be written even without free space below, and only new data are lost. Blocks have the size of a
        // page below, so that each is written completely or not at all.
        let made = try Self.run(
            """
            truncate -s 64m \(below)/new && mkfs.ext4 -q -F -b 4096 -J size=4 \(below)/new &&
            cp --sparse=never \(below)/new \(below)/image && rm \(below)/new
            """)
        guard made, try attach(), try Self.run("fstrim \(path)") else {
            throw Child.Failure(description: "ext4 cannot be made or mounted from a file")
        }
    }

    /// Mounts the image. Linux reports a write to a loop device as successful if there is space for its first part. So
    /// the size of a write is limited to one page, and errors are reported correctly.
    private func attach() throws -> Bool {
        try Self.run(
            """
            mount -o loop,errors=continue \(below)/image \(path) &&
            echo 4 > /sys/block/$(basename $(findmnt -n -o SOURCE \(path)))/queue/max_sectors_kb
            """)
    }

    private static func run(_ command: String) throws -> Bool {
        try Child("/bin/sh", ["-c", command]).wait(seconds: 60) == 0
    }

    /// Fills the disk below. After this, new data no longer reach the disk.
    func fail() throws {
        _ = try Self.run("sync -f \(path); dd if=/dev/zero of=\(below)/filler bs=64k 2>/dev/null")
    }

    func mend() { unlink(below + "/filler") }

    /// Unmounts and mounts the file system, which discards the pages that the system has in memory.
    func mountAgain() throws {
        guard try Self.run("umount \(path)"), try attach() else {
            throw Child.Failure(description: "the disk does not come back")
        }
    }

    deinit {
        // `MNT_DETACH` unmounts even if a hanging node still has open files.
        umount2(path, Int32(MNT_DETACH))
        umount2(below, Int32(MNT_DETACH))
    }
}
