import Foundation
import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct Disk {
        /// Returns valid generated documents, each as the bytes of one line.
        static func documents(_ cluster: TestCluster, _ territory: String, count: Int, seed: Int) throws -> [[UInt8]] {
            try TestFile.lines(try cluster.generate(territory, count: count, seed: seed))
        }

        static func submit(_ seat: Seat, _ document: [UInt8]) throws -> RawHTTP {
            do {
                return try RawHTTP.exchange(socket: seat.socket, "POST", "/v1/documents", body: document)
            } catch {
                throw Child.Failure(description: "\(error); \(seat.name)'s log: \(seat.log.suffix(2000))")
            }
        }

        /// Fails if the store runs with `synchronous=NORMAL`, the default of the connection pool. Commits are then not
        /// synced.
        @Test func everyAcknowledgedDocumentWasSynced() throws {
            let shim = try SyncShim()
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", starting: false)
            // Without a centre, only the registration of documents writes to the store.
            cluster.centre.stop()
            seat.environment = shim.environment
            try seat.start()
            let documents = try Self.documents(cluster, "KZ-75", count: 50, seed: 3)
            let before = shim.storeSyncs
            for document in documents {
                let answer = try Self.submit(seat, document)
                #expect(answer.status < 300, "\(String(decoding: answer.body, as: UTF8.self))")
            }
            let spent = Int(shim.storeSyncs - before)
            print("syncs of the store for \(documents.count) documents, one at a time: \(spent)")
            #expect(spent >= documents.count, "a number was given before its document was synced")
            #expect(spent <= documents.count * 2, "more than one commit a document")

            let group = try cluster.generate("KZ-75", count: 2000, seed: 4, kind: "CR-1")
            let start = shim.storeSyncs
            #expect(try seat.register(group)["accepted"].integer == 2000)
            let grouped = Int(shim.storeSyncs - start)
            print("syncs of the store for 2000 documents in a stream: \(grouped)")
            #expect(grouped >= 1 && grouped < 1000, "documents of a stream share commits")
        }

        @Test func aFailedSyncStopsTheNodeAndIsNeverRetried() throws {
            let shim = try SyncShim()
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", starting: false)
            seat.environment = shim.environment
            try seat.start()
            let documents = try Self.documents(cluster, "KZ-75", count: 12, seed: 5)
            var acknowledged: [String] = []
            for document in documents.dropLast(2) {
                acknowledged.append(try #require(try Self.submit(seat, document).json["number"].text))
            }
            try seat.waitForEmptyBacklog()
            shim.failNext()
            // The client may get an error or a closed connection, but no number.
            let answer = try? Self.submit(seat, documents[10])
            #expect(shim.hasFailed)
            #expect((answer?.status ?? 500) >= 500, "a number was given although the sync had failed")
            let status = try #require(
                seat.node?.end(seconds: 30), "the node went on after a failed sync: \(seat.log.suffix(2000))")
            #expect(status == 1)
            #expect(seat.log.contains("the disk failed to sync"), "\(seat.log.suffix(2000))")
            #expect(shim.syncsAfterFailure == 0, "the failed sync was tried again")
            #expect(shim.bytesAfterFailure == 0, "the log was written on after the failed sync")

            seat.environment = [:]
            try seat.start()
            for (number, document) in zip(acknowledged, documents) {
                let again = try Self.submit(seat, document).json
                #expect(again["number"].text == number && again["repeat"].flag == true)
            }
            #expect(try Self.submit(seat, documents[10]).json["number"].exists)
            try seat.waitForEmptyBacklog()
            #expect(try Set(cluster.centre.confirmed().map(\.provisional)).isSuperset(of: acknowledged))
        }

        /// Regression: on btrfs the node ended with a bus error, and did not start again.
        @Test(.enabled(if: SmallDisk.isPossible, "needs the right to mount"), arguments: SmallDisk.kinds)
        func aFullDiskRefusesDocumentsServesReadsAndRecovers(kind: SmallDisk.Kind) throws {
            let disk = try SmallDisk(megabytes: kind == .memory ? 64 : 300, kind)
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", directory: disk.path + "/kz-75-1")
            let documents = try Self.documents(cluster, "KZ-75", count: 4000, seed: 6)
            let first = try #require(try Self.submit(seat, documents[0]).json["number"].text)
            try seat.waitForEmptyBacklog()
            try disk.fill()

            var numbers = [first]
            var refusal: RawHTTP?
            for document in documents.dropFirst() {
                let answer = try Self.submit(seat, document)
                guard answer.status < 300 else {
                    refusal = answer
                    break
                }
                numbers.append(try #require(try answer.json["number"].text))
            }
            let problem = try #require(try refusal?.json, "a full disk refused nothing")
            #expect(refusal?.status == 507)
            #expect(problem["code"].text == "read-only")
            #expect(problem["definite"].flag == true, "nothing was stored, and the sender must know that")
            #expect((problem["detail"].text ?? "").lowercased().contains("full"))
            #expect((problem["remedy"].text ?? "").isEmpty == false)

            // The node still answers reads, and its status names the problem.
            #expect(try seat.records().contains { $0["provisional"].text == first })
            #expect(try seat.status()["territory"].text == "KZ-75")
            // A record with personal data needs an access entry, and the disk has no space for it.
            let look = try seat.run(["record", "show", first])
            #expect(look.status == 0 || look.errors.lowercased().contains("full"), "\(look)")
            try seat.expectOutage("The disk is full", state: "read-only")

            disk.free()
            try untilTrue("the node sees the space") { try seat.nodeStatus()["state"].text != "read-only" }
            try untilTrue("documents are taken again") {
                let answer = try Self.submit(seat, documents[numbers.count])
                if answer.status < 300, let number = try answer.json["number"].text { numbers.append(number) }
                return answer.status < 300
            }
            #expect(Series.gaps(numbers) == [], "a refused document used up a number")
            try seat.waitForEmptyBacklog()
            try untilTrue("the centre confirms all") {
                try Set(cluster.centre.confirmed().map(\.provisional)) == Set(numbers)
            }
            #expect(seat.stop() == 0)
        }

        /// Regression: both the original and the snapshot assigned the next number.
        @Test(.enabled(if: SmallDisk.isPossible && SmallDisk.kinds.contains(.btrfs), "needs a mountable btrfs"))
        func aSnapshotOfAVolumeCountsAsACopy() throws {
            let disk = try SmallDisk(megabytes: 300, .btrfs)
            let (one, two) = (disk.path + "/one", disk.path + "/two")
            try SmallDisk.run("btrfs subvolume create '\(one)'")
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75", directory: one + "/kz-75-1")
            #expect(seat.stop() == 0)
            cluster.centre.stop()
            try SmallDisk.run("btrfs subvolume snapshot '\(one)' '\(two)'")
            let documents = try Self.documents(cluster, "KZ-75", count: 2, seed: 7)
            let copy = Seat(name: "kz-75-1", directory: two + "/kz-75-1")
            try copy.start()
            #expect(try Self.submit(copy, documents[0]).status >= 300)
            copy.stop()
            try seat.start()
            #expect(try Self.submit(seat, documents[1]).json["number"].exists)
            seat.stop()
        }
    }
}

/// Small file system, mounted for one test.
final class SmallDisk {
    enum Kind { case memory, btrfs }

    private let folder: TemporaryFolder
    let path: String

    /// True if this process may mount file systems.
    static let isPossible = geteuid() == 0
    /// Kinds that this machine can mount. btrfs needs the package `btrfs-progs`.
    static let kinds: [Kind] =
        [.memory] + (FileManager.default.isExecutableFile(atPath: "/usr/bin/btrfs") ? [.btrfs] : [])

    static func run(_ command: String) throws {
        guard try Child("/bin/sh", ["-c", command]).wait(seconds: 60) == 0 else {
            throw Child.Failure(description: "this command failed: \(command)")
        }
    }

    init(megabytes: Int, _ kind: Kind = .memory) throws {
        folder = try TemporaryFolder()
        path = folder.path("disk")
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        guard kind == .memory else {
            let file = folder.path("disk.btrfs")
            try Self.run(
                "truncate -s \(megabytes)M '\(file)' && mkfs.btrfs -q '\(file)' && mount -o loop '\(file)' '\(path)'")
            return
        }
        guard mount("tmpfs", path, "tmpfs", 0, "size=\(megabytes)m") == 0 else {
            throw Child.Failure(description: "a small disk cannot be mounted: \(String(cString: strerror(errno)))")
        }
    }

    private var filler: String { path + "/filler" }

    /// Fills the disk, except for one or two pages.
    func fill() throws {
        let descriptor = open(filler, O_WRONLY | O_CREAT | O_TRUNC, 0o600)
        defer { close(descriptor) }
        let page = [UInt8](repeating: 0x46, count: 4096)
        while write(descriptor, page, page.count) == page.count {}
        guard errno == ENOSPC else { throw Child.Failure(description: "the disk did not fill: \(errno)") }
    }

    func free() {
        unlink(filler)
    }

    /// Fills the disk, except for this many megabytes.
    func fill(leaving megabytes: Int) throws {
        try fill()
        let size = try FileManager.default.attributesOfItem(atPath: filler)[.size] as? Int ?? 0
        guard truncate(filler, off_t(max(0, size - megabytes << 20))) == 0 else {
            throw Child.Failure(description: "the filler cannot be cut: \(errno)")
        }
    }

    /// Makes the disk read-only.
    func makeReadOnly() throws {
        // The system closes the files of a killed process some time after its end.
        try untilTrue("the disk can be made read-only: \(errno)") {
            mount("tmpfs", path, "tmpfs", UInt(MS_REMOUNT) | UInt(MS_RDONLY), nil) == 0
        }
    }

    deinit {
        // `MNT_DETACH` unmounts even if a hanging node still has open files.
        umount2(path, Int32(MNT_DETACH))
    }
}
