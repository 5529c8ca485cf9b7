import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Territories that have no line after they joined. Files carry their entries and receipts.
    @Suite(.serialized) struct Bundles {
        @Test func aTerritoryWithoutALineHearsAllItsNumbersByBundles() throws {
            let cluster = try TestCluster()
            let seat = try Self.joinWithoutLine(cluster, "KZ-75")
            let acknowledged = try Self.register(cluster, seat, seed: 1, count: 500)
            let files = try Self.export(seat, cluster.folder.path("kz.bundle"), maxSize: "64K")
            #expect(files.count >= 3, "a bounded size gives several files: \(files)")

            try Self.refusalsTakeNothing(cluster, seat, files)

            // The centre gets all files but the first, in reverse order. They wait, and the missing entries are listed.
            let waiting = try cluster.centre.run(["bundle", "import", "--json"] + files.dropFirst().reversed())
            #expect(waiting.status == 2, "\(waiting)")
            #expect(try waiting.json["outcome"].text == "waits")
            #expect(try waiting.json["missing"].list.first?.list.first?.integer == 1)
            #expect(try cluster.centre.confirmed().isEmpty)
            // Staged frames survive a crash.
            cluster.centre.kill()
            try cluster.centre.start()
            let receipt = cluster.folder.path("kz.receipt")
            let taken = try cluster.centre.json(["bundle", "import", files[0], "--receipt", receipt])
            #expect(taken["outcome"].text == "taken")
            #expect(taken["missing"].list.isEmpty)
            #expect(try cluster.centre.json(["bundle", "status"])["staged"].list.isEmpty)

            // The receipt raises the frontier and contains the confirmed numbers. A second import changes nothing.
            #expect(try seat.confirmed().isEmpty)
            for _ in 1...2 { _ = try seat.done(["bundle", "import", receipt]) }
            #expect(try seat.status()["log"]["frontier"].integer == taken["frontier"].integer)
            try Self.compare(cluster, seat, acknowledged)

            // A second import of every file adds no entry.
            #expect(try cluster.centre.run(["bundle", "import"] + files).status == 0)
            try Self.compare(cluster, seat, acknowledged)

            // Now the territory gets a line and has further entries to send.
            seat.stop()
            seat.extra = []
            try seat.start()
            let more = try Self.register(cluster, seat, seed: 2, count: 150)
            try seat.waitForEmptyBacklog()
            let all = acknowledged.union(more)
            try untilTrue("\(seat.name) hears all confirmed numbers") { try seat.confirmedCount() >= all.count }
            try Self.compare(cluster, seat, all)
            try Kills.nationalNumbersHaveNoGap(cluster.centre, documents: all.count)
        }

        @Test func whatTheLineBringsMeanwhileIsNotTakenTwice() throws {
            let cluster = try TestCluster()
            let seat = try Self.joinWithoutLine(cluster, "KZ-75")
            var acknowledged = try Self.register(cluster, seat, seed: 3, count: 400)
            let files = try Self.export(seat, cluster.folder.path("kz.bundle"), maxSize: "64K")
            #expect(try cluster.centre.run(["bundle", "import"] + files.dropFirst()).status == 2)
            #expect(try cluster.centre.json(["bundle", "status"])["staged"].list.count == 1)
            // The line sends the missing entries and all later ones. The staged frames are then deleted.
            seat.stop()
            seat.extra = []
            try seat.start()
            acknowledged.formUnion(try Self.register(cluster, seat, seed: 4, count: 100))
            try seat.waitForEmptyBacklog()
            try untilTrue("nothing waits staged") {
                try cluster.centre.json(["bundle", "status"])["staged"].list.isEmpty
            }
            #expect(try cluster.centre.run(["bundle", "import"] + files).status == 0)
            try untilTrue("\(seat.name) hears all") { try seat.confirmedCount() >= acknowledged.count }
            try Self.compare(cluster, seat, acknowledged)
            try Kills.nationalNumbersHaveNoGap(cluster.centre, documents: acknowledged.count)
        }

        @Test func aClosedEpochIsNamedAndAReceiptBringsTheNewOne() throws {
            let cluster = try TestCluster()
            let seat = try Self.joinWithoutLine(cluster, "KZ-75")
            let acknowledged = try Self.register(cluster, seat, seed: 5, count: 50)
            func path(_ name: String) -> String { cluster.folder.path(name) }
            _ = try seat.done(["bundle", "export", "--to", path("one")])
            // Bundles of an earlier epoch can be opened until that epoch is closed.
            #expect(try cluster.centre.json(["bundle", "rekey"])["epoch"].integer == 2)
            #expect(try cluster.centre.run(["bundle", "import", path("one"), "--dry-run"]).status == 0)
            #expect(try cluster.centre.json(["bundle", "rekey", "--close"])["open_from"].integer == 3)
            let refused = try cluster.centre.run(["bundle", "import", path("one")])
            #expect(refused.status == 1 && refused.errors.contains("epoch 1, which was closed"), "\(refused)")
            #expect(try cluster.centre.confirmed().isEmpty)

            _ = try cluster.centre.done(["bundle", "receipt", "--territory", "KZ-75", "--to", path("receipt-1")])
            _ = try seat.done(["bundle", "import", path("receipt-1")])
            #expect(try seat.json(["bundle", "status"])["epoch"].integer == 3)
            _ = try seat.done(["bundle", "export", "--to", path("two")])
            _ = try cluster.centre.done(["bundle", "import", path("two"), "--receipt", path("receipt-2")])
            _ = try seat.done(["bundle", "import", path("receipt-2")])
            try Self.compare(cluster, seat, acknowledged)
            let journal = try cluster.centre.json(["journal", "show", "--limit", "100"]).list
            let actions = Set(journal.compactMap { $0["action"].text })
            #expect(actions.isSuperset(of: ["bundle.rekeyed", "bundle.import", "bundle.receipt"]), "\(actions)")
            #expect(try seat.json(["journal", "show"]).list.contains { $0["action"].text == "bundle.export" })
        }

        @Test func aBundleIsWrittenToAStickAndReplacesNothingThere() throws {
            let cluster = try TestCluster()
            let seat = try Self.joinWithoutLine(cluster, "KZ-75")
            let shim = try ShimLibrary("stick")
            let file = cluster.folder.path("stick.bundle")
            func export(_ limit: [String: String] = [:]) throws -> Program.Result {
                try Program.run(
                    ["bundle", "export", "--to", file, "--data", seat.directory],
                    environment: limit.merging(["LD_PRELOAD": shim.path]) { $1 })
            }
            let tooLarge = try export(["ESEP_STICK_BYTES": "100"])
            #expect(tooLarge.status == 1 && tooLarge.errors.contains("Give --max-size 4000M"), "\(tooLarge)")
            #expect(!FileManager.default.fileExists(atPath: file + ".unfinished"))
            let written = try export()
            #expect(written.status == 0, "\(written)")
            let bytes = try TestFile.bytes(file)
            #expect(try cluster.centre.run(["bundle", "import", file]).status == 0)
            let refused = try export()
            #expect(refused.status == 1 && refused.errors.contains("exists already"), "\(refused)")
            #expect(try TestFile.bytes(file) == bytes)
            #expect(!FileManager.default.fileExists(atPath: file + ".unfinished"))
        }

        /// The receipt contains the passwords that a line would bring.
        @Test func anOfficerSignsInAtATerritoryThatHasOnlyBundles() throws {
            let cluster = try TestCluster()
            let seat = try Self.joinWithoutLine(cluster, "KZ-75")
            let officer = [
                "officer", "add", "a.serikova", "--name", "Serikova A.", "--post", "registrar", "--body", "Office",
                "--role", "registrar", "--territory", "KZ-75", "--act", "1", "--basis", "Order 1", "--json",
            ]
            let added = try cluster.centre.done(officer)
            let password = try #require(try added.json["password"].text)
            func signIn() throws -> Int {
                let body = #"{"login":"a.serikova","password":"\#(password)"}"#
                return try RawHTTP.exchange(socket: seat.socket, "POST", "/v1/sign-in", body: Array(body.utf8)).status
            }
            #expect(try signIn() == 401)
            let (bundle, receipt) = (cluster.folder.path("kz.bundle"), cluster.folder.path("kz.receipt"))
            _ = try seat.done(["bundle", "export", "--to", bundle])
            _ = try cluster.centre.done(["bundle", "import", bundle, "--receipt", receipt])
            _ = try seat.done(["bundle", "import", receipt])
            // After a refused password, the next attempt waits a second.
            try untilTrue("the officer signs in") { try signIn() == 201 }
        }

        @Test func aReceiptBringsTheCertificateOfANewAuthority() throws {
            let cluster = try TestCluster()
            let seat = try Self.joinWithoutLine(cluster, "KZ-75")
            func authority(_ seat: Seat) throws -> [UInt8] { try TestFile.bytes(seat.directory + "/tls/authority.pem") }
            let before = try authority(seat)
            _ = try cluster.centre.done(["centre", "member", "rekey"])
            try untilTrue("the centre has the new one") { try authority(cluster.centre) != before }
            let acknowledged = try Self.register(cluster, seat, seed: 6, count: 20)
            // Both nodes restart meanwhile, so a round can fail.
            var count = 0
            func carry() throws -> Bool {
                count += 1
                let (bundle, receipt) = (
                    cluster.folder.path("bundle-\(count)"), cluster.folder.path("receipt-\(count)")
                )
                return try seat.run(["bundle", "export", "--to", bundle]).status == 0
                    && cluster.centre.run(["bundle", "import", bundle, "--receipt", receipt]).status == 0
                    && seat.run(["bundle", "import", receipt]).status == 0
            }
            try untilTrue("a receipt brings the new certificate") {
                try carry() && authority(seat) == authority(cluster.centre)
            }
            try untilTrue("the centre has a bundle of the new certificate") {
                let renewed = ["journal", "show", "--action", "certificate.renewed"]
                return try carry() && cluster.centre.json(renewed).list.count == 1
            }
            try untilTrue("\(seat.name) has all its numbers") { try seat.confirmedCount() >= acknowledged.count }
        }

        // MARK: Parts

        /// Joins a territory by a line, and then starts it with a wrong address of the centre.
        static func joinWithoutLine(_ cluster: TestCluster, _ territory: String) throws -> Seat {
            let seat = try cluster.join(territory, starting: false)
            seat.extra = ["--peer", "127.0.0.1:\(try Ports.free())"]
            try seat.start()
            return seat
        }

        static func register(_ cluster: TestCluster, _ seat: Seat, seed: Int, count: Int) throws -> Set<String> {
            let file = try cluster.generate("KZ-75", count: count, seed: seed)
            let receipts = file + ".receipts"
            _ = try seat.register(file, receipts: receipts)
            return Set(try Receipts.numbers(receipts))
        }

        static func export(_ seat: Seat, _ path: String, maxSize: String) throws -> [String] {
            let told = try seat.json(["bundle", "export", "--to", path, "--max-size", maxSize])
            return told["files"].list.compactMap(\.text)
        }

        static func compare(_ cluster: TestCluster, _ seat: Seat, _ acknowledged: Set<String>) throws {
            let comparison = try Confirmed(centre: cluster.centre, seat: seat, territory: "KZ-75")
            #expect(comparison.missing(from: acknowledged) == [])
            #expect(comparison.faults == [])
            #expect(Set(comparison.atCentre.keys) == acknowledged)
            #expect(Series.gaps(comparison.atCentre.keys) == [])
        }

        /// Checks that damaged files are refused with the place of the damage, and that nothing is imported, not even
        /// from a good file of the same command.
        static func refusalsTakeNothing(_ cluster: TestCluster, _ seat: Seat, _ files: [String]) throws {
            let centre = cluster.centre
            func refused(_ arguments: [String], _ sentence: String, at seat: Seat) throws {
                let result = try seat.run(["bundle", "import"] + arguments)
                #expect(result.status == 1 && result.errors.contains(sentence), "\(sentence): \(result)")
            }
            let flipped = cluster.folder.path("flipped")
            let good = try TestFile.bytes(files[0])
            for place in [9, 11, 27, 60, 150, good.count / 2, good.count - 3] {
                var bytes = good
                bytes[place] ^= 0x04
                try TestFile.write(bytes, to: flipped)
                let result = try centre.run(["bundle", "import", files[1], flipped])
                #expect(result.status == 1, "byte \(place): \(result)")
                #expect(result.errors.contains(flipped), "byte \(place) is named: \(result.errors)")
            }
            try TestFile.write(good.dropLast(10), to: flipped)
            try refused([flipped], "its end is missing", at: centre)
            try TestFile.write(Array("no bundle at all".utf8), to: flipped)
            try refused([flipped], "not a bundle", at: centre)

            // A bundle is refused by another cluster and by a territory.
            let other = try TestCluster()
            try refused([files[0]], "another cluster", at: other.centre)
            try refused([files[0]], "A territory imports only receipts", at: seat)
            #expect(try centre.json(["bundle", "status"])["staged"].list.isEmpty)
            #expect(try centre.confirmed().isEmpty)
        }
    }
}
