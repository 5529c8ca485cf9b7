import Foundation
import TestSupport
import Testing

extension ProcessTests {
    @Suite(.serialized) struct Joining {
        static func join(_ token: String, _ directory: String, peer: String? = nil) throws -> Program.Result {
            try Program.run(
                ["node", "join", "--token", token, "--data", directory] + (peer.map { ["--peer", $0] } ?? []))
        }

        static func expectRefused(_ result: Program.Result, saying words: String) {
            #expect(result.status == 1, "\(result)")
            let told = result.errors.lowercased()
            #expect(words.split(separator: "|").contains { told.contains($0) }, "wanted \"\(words)\" in: \(result)")
            #expect(!told.contains("fatal error"), "\(result)")
        }

        @Test func aTokenIsGoodOnceInItsTimeForItsClusterAlone() throws {
            let cluster = try TestCluster()
            let other = try TestCluster()
            let folder = cluster.folder

            let used = try cluster.token("KZ-75")
            #expect(try Self.join(used, folder.path("first")).status == 0)
            Self.expectRefused(try Self.join(used, folder.path("second")), saying: "used|spent")

            let short = try cluster.token("KZ-10", ttl: "1s")
            let made = Date()
            // The token is valid for one second. The calls to the centre take longer than that.
            try untilTrue("the token's second is over", tries: 1000) {
                _ = try cluster.centre.status()
                return Date().timeIntervalSince(made) > 2.1
            }
            Self.expectRefused(try Self.join(short, folder.path("late")), saying: "expired|no longer")

            // Token and address belong to different centres, so the certificate does not match the authority in the
            // token.
            let astray = try cluster.token("KZ-71")
            Self.expectRefused(
                try Self.join(astray, folder.path("astray"), peer: other.centreAddress), saying: "authority|certificate"
            )
            #expect(
                try Self.join(astray, folder.path("found")).status == 0, "the token was spent by a stranger's centre")

            Self.expectRefused(try Self.join("no-token-at-all", folder.path("none")), saying: "token")
            let torn = String(try cluster.token("KZ-11").dropLast(9))
            Self.expectRefused(try Self.join(torn, folder.path("torn")), saying: "token")

            let mistyped = try cluster.centre.run(["cluster", "token", "--territory", "KZ-57"])
            Self.expectRefused(mistyped, saying: "no territory kz-57 is known")

            #expect(try cluster.centre.status()["members"].list.count == 1, "the centre serves after all that")
        }

        @Test func aRefusedJoinLeavesNothingThatBlocksTheNext() throws {
            let cluster = try TestCluster()
            let directory = cluster.folder.path("seat")
            let token = try cluster.token("KZ-75")
            cluster.centre.stop()
            Self.expectRefused(try Self.join(token, directory), saying: "reach|connection|refused|answer")
            try cluster.centre.start()
            let joined = try Self.join(token, directory)
            #expect(joined.status == 0, "\(joined)")
            // A directory that contains a node is not overwritten.
            Self.expectRefused(try Self.join(try cluster.token("KZ-10"), directory), saying: "already|not empty|holds")
        }

        @Test func ofTwoCopiesOfADirectoryThatNeverStartedOneGivesNumbers() throws {
            let cluster = try TestCluster()
            let folder = cluster.folder
            #expect(try Self.join(try cluster.token("KZ-75"), folder.path("own")).status == 0)
            try FileManager.default.copyItem(atPath: folder.path("own"), toPath: folder.path("copy"))
            let file = try cluster.generate("KZ-75", count: 3, seed: 8)
            for name in ["copy", "own"] {
                let seat = Seat(name: name, directory: folder.path(name))
                // This address does not lead to the centre.
                seat.extra = ["--peer", "127.0.0.1:1"]
                try seat.start()
                defer { seat.stop() }
                guard name == "copy" else {
                    #expect(try seat.register(file)["accepted"].integer == 3)
                    continue
                }
                Self.expectRefused(try seat.run(Clerk.words(file, attempt: 0)), saying: "these files were copied here")
            }
        }

        @Test func aPortInUseIsNamedAndNothingStarts() throws {
            let cluster = try TestCluster()
            cluster.centre.stop()
            let port = Int(cluster.centreAddress.split(separator: ":")[1]) ?? 0
            let squatter = try Listener(port: port)
            let refused = try cluster.centre.run(["node", "start"], seconds: 60)
            Self.expectRefused(refused, saying: "another program uses this address")
            #expect(refused.errors.contains("\(port)"), "the port is named: \(refused)")
            squatter.close()
            try cluster.centre.start()
            #expect(cluster.centre.stop() == 0)
        }

        @Test func aTokenForATerritoryWithARunningNodeNamesBothWays() throws {
            let cluster = try TestCluster()
            let first = try cluster.centre.done(["cluster", "token", "--territory", "KZ-75"])
            #expect(first.errors.isEmpty, "\(first)")
            let seat = try cluster.join("KZ-75")
            try untilTrue("the line stands") { try seat.status()["centre"]["connected"].flag == true }
            let second = try cluster.centre.done(["cluster", "token", "--territory", "KZ-75"])
            #expect(second.output.split(separator: "\n").count == 1, "the token is the only thing on stdout: \(second)")
            #expect(second.errors.contains("beside it") && second.errors.contains("--rebuild --replace kz-75-1`"))

            let other = Seat(name: "kz-75-2", directory: cluster.folder.path("kz-75-2"))
            #expect(try Self.join(String(second.output.prefix { !$0.isNewline }), other.directory).status == 0)
            try other.start()
            defer { other.stop() }
            try untilTrue("the other line stands") { try other.status()["centre"]["connected"].flag == true }
            let third = try cluster.centre.done(["cluster", "token", "--territory", "KZ-75"])
            #expect(third.errors.contains("--rebuild --replace kz-75-1,kz-75-2`"), "\(third)")
        }

        @Test func aDirectoryIsTakenByOneProcess() throws {
            let cluster = try TestCluster()
            let seat = try cluster.join("KZ-75")
            for held in [cluster.centre, seat] {
                Self.expectRefused(try held.run(["node", "start"], seconds: 60), saying: "in use|another process")
            }
            #expect(try seat.status()["territory"].text == "KZ-75", "the first process serves on")
        }

        @Test func aFileOfAnotherClusterIsNotOpened() throws {
            let cluster = try TestCluster()
            let other = try TestCluster()
            let seat = try cluster.join("KZ-75", starting: false)
            let stranger = try other.join("KZ-75", starting: false)
            // Start both nodes once, so that all their files exist.
            for held in [seat, stranger] {
                try held.start()
                #expect(held.stop() == 0)
            }
            for name in ["store.sqlite", "keyring.sqlite"] {
                // Replace the write-ahead log, too. Otherwise the old one would remain beside the foreign database.
                let files = ["", "-wal", "-shm"].map { "/" + name + $0 }
                let own = files.map { try? TestFile.bytes(seat.directory + $0) }
                try Self.replace(files, in: seat, with: files.map { try? TestFile.bytes(stranger.directory + $0) })
                Self.expectRefused(
                    try seat.run(["node", "start"], seconds: 60), saying: "belongs to|secret does not open")
                try Self.replace(files, in: seat, with: own)
            }
            try seat.start()
            #expect(try seat.status()["territory"].text == "KZ-75", "with its own files it starts again")
        }

        private static func replace(_ files: [String], in seat: Seat, with contents: [[UInt8]?]) throws {
            for (file, content) in zip(files, contents) {
                try? FileManager.default.removeItem(atPath: seat.directory + file)
                if let content { try TestFile.write(content, to: seat.directory + file) }
            }
        }

        /// Uses a directory whose socket path exceeds the system's limit of 107 bytes. The node binds the socket
        /// elsewhere, and commands find it.
        @Test func aDeepDirectoryServesAllTheSame() throws {
            let cluster = try TestCluster()
            let deep = (0..<8).map { "a-rather-long-folder-\($0)" }.joined(separator: "/")
            let directory = cluster.folder.path(deep + "/kz-75-1")
            #expect(directory.utf8.count > 120)
            let parent = (directory as NSString).deletingLastPathComponent
            try FileManager.default.createDirectory(atPath: parent, withIntermediateDirectories: true)
            let seat = try cluster.join("KZ-75", directory: directory)
            let file = try cluster.generate("KZ-75", count: 20, seed: 51)
            #expect(try seat.register(file)["accepted"].integer == 20)
            try seat.waitForEmptyBacklog()
            let note = String(decoding: try TestFile.bytes(directory + "/esep.sock.path"), as: UTF8.self)
            #expect(FileManager.default.fileExists(atPath: note))
            #expect(seat.stop() == 0)
            #expect(!FileManager.default.fileExists(atPath: note), "the folder of the socket goes with the node")
        }

        @Test func aCommandWithoutANodeSaysWhatToDo() throws {
            let folder = try TemporaryFolder()
            let nowhere = try Program.run(["cluster", "status", "--data", folder.path("nothing")])
            Self.expectRefused(nowhere, saying: "reach|not there|no node")
            let empty = try Program.run(["node", "start", "--data", folder.url.path])
            Self.expectRefused(empty, saying: "no node")
        }
    }
}
