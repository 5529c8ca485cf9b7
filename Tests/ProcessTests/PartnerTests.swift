import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Two nodes of a territory that keep each other's logs.
    @Suite struct Partners {
        @Test func aTerritoryWithoutALineLosesAMachineAndNoNumber() throws {
            let cluster = try TestCluster()
            let (first, second) = try pair(in: cluster, secondStartsWith: ["--copies", "2"])
            let password = try addRegistrar(at: cluster.centre)
            for node in [first, second] {
                try untilTrue("the officer signs in at \(node.name)") { try signIn(password, at: node) == 201 }
            }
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
            #expect(try signIn(password, at: second) == 201)
            let starts = try second.json(["journal", "show", "--action", "node.started"]).list
            #expect(Set(starts.map { $0["seat"].integer }) == [nil, 2], "the journal tells the two logs apart")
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
            // The closed node is offline, so only its partner can tell it. The centre closes no seat while another
            // node delivers its log.
            try untilTrue("\(second.name) is closed") {
                let reseat = ["territory", "reseat", "KZ-75", "--node", second.name]
                return try cluster.centre.run(reseat + Acts.forced + Acts.grounds).status == 0
            }
            try untilTrue("the first node misses no partner") { try first.nodeStatus()["copies"].integer == nil }
            cluster.centre.stop()
            try second.start()
            try awaitFault("seat 2 has ended", at: second)
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func anOfficerCorrectsAtOneNodeWhatTheOtherHasRegisteredUntilTheCentreDisablesTheLogin() throws {
            let cluster = try TestCluster()
            let (first, second) = try pair(in: cluster)
            let password = try addRegistrar(at: cluster.centre)
            let sessions = try TemporaryFolder()
            func run(_ words: [String], at node: Seat, input: String? = nil) throws -> Program.Result {
                try Program.run(
                    words + ["--data", node.directory], input: input.map { Array($0.utf8) },
                    environment: ["XDG_RUNTIME_DIR": sessions.url.path])
            }
            let file = try cluster.generate("KZ-75", count: 1, seed: 1, kind: "CR-1")
            let number = try numbers(of: file, at: first, copies: 2)[0]
            let changes = ["--reason", "ERR", "--set", "case_body=Бостандық"]
            for (node, words) in [(second, ["correct", number] + changes), (first, ["history", number] + Self.look)] {
                try untilTrue("the officer signs in at \(node.name)") {
                    try run(["sign-in", Self.login, "--password", "-"], at: node, input: password + "\n").status == 0
                }
                let done = try run(["record"] + words, at: node)
                #expect(done.status == 0, "\(done)")
            }
            try untilTrue("the centre has the correction") {
                try cluster.centre.run(["record", "show", number] + Self.look).output.contains("Бостандық")
            }
            _ = try cluster.centre.done(["officer", "disable", Self.login] + Acts.grounds)
            for node in [first, second] {
                try untilTrue("\(node.name) knows") { try node.done(["officer", "list"]).output.contains("disabled") }
                #expect(try signIn(password, at: node) == 401)
            }
        }

        @Test(
            .enabled(if: LongRun.isWanted, LongRun.reason),
            .enabled(if: SmallDisk.isPossible, "needs the right to mount"))
        func aPartnerWithAWrongClockOrAFullDiskIsNamedAndNothingIsLost() throws {
            let (disk, clock) = (try SmallDisk(megabytes: 64, .memory), try ShimLibrary("clock"))
            let cluster = try TestCluster()
            let (first, second) = try pair(in: cluster, secondIn: disk.path + "/kz-75-2")
            cluster.centre.stop()
            second.stop()
            second.environment = ["LD_PRELOAD": clock.path, "ESEP_CLOCK_AHEAD": "7200"]
            try second.start()
            try untilTrue("the clock is named") { first.log.contains("the partner's clock is") }
            var given = try numbers(of: try cluster.generate("KZ-75", count: 5, seed: 1), at: first, copies: 2)

            try disk.fill()
            given += try numbers(of: try cluster.generate("KZ-75", count: 2000, seed: 2), at: first, copies: 1)
            try awaitFault("is full", at: first)
            disk.free()
            try untilTrue("the copy is whole", tries: 1200) { try second.recordCount() == Set(given).count }
            second.stop()
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason)) func aCopyOfThePartnersDirectoryIsRefused() throws {
            let cluster = try TestCluster()
            let (first, second) = try pair(in: cluster)
            cluster.centre.stop()
            second.stop()
            let copy = Seat(name: "kz-75-2", directory: cluster.folder.path("copy"))
            try #require(try Tool(["cp", "-a", second.directory, copy.directory]).status == 0)
            try second.start()
            let given = try numbers(of: try cluster.generate("KZ-75", count: 5, seed: 1), at: second, copies: 2)
            try copy.start()
            try awaitFault("runs twice", at: copy)
            let file = try cluster.generate("KZ-75", count: 5, seed: 2)
            #expect(try copy.run(["register", "--kind", "auto", "--file", file]).status != 0)
            let all = try given + numbers(of: file, at: first, copies: 2)
            #expect(try Set(second.records().compactMap { $0["provisional"].text }) == Set(all))
        }

        private static let login = "a.serikova"
        private static let look = ["--basis", "test", "--purpose", "training"]

        /// Returns the password.
        private func addRegistrar(at centre: Seat) throws -> String {
            let who = ["--name", "Aigul Serikova", "--post", "registrar", "--body", "Committee, Almaty"]
            let words = ["officer", "add", Self.login, "--role", "registrar", "--territory", "KZ-75"]
            return try #require(try centre.json(words + who + Acts.grounds)["password"].text)
        }

        /// Returns the status of HTTP.
        private func signIn(_ password: String, at node: Seat) throws -> Int {
            let body = try JSONEncoder().encode(["login": Self.login, "password": password])
            return try RawHTTP.exchange(socket: node.socket, "POST", "/v1/sign-in", body: [UInt8](body)).status
        }

        /// Starts two partners of KZ-75, and waits until both are paired.
        func pair(
            in cluster: TestCluster, secondIn directory: String? = nil, secondStartsWith options: [String] = []
        ) throws -> (Seat, Seat) {
            let address = "127.0.0.1:\(try Ports.free())"
            let first = try cluster.join("KZ-75", starting: false)
            _ = try first.done(["node", "address", address])
            try first.start()
            let second = Seat(name: "kz-75-2", directory: directory ?? cluster.folder.path("kz-75-2"))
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
