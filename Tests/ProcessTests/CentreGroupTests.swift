import Foundation
import Storage
import TestSupport
import Testing

/// Group of the centre's nodes as real processes.
extension ProcessTests {
    @Suite(.serialized) struct CentreGroup {
        /// Centre of three voters. It begins with one voter, and one change makes both others voters.
        final class Group: CentreNodes {
            let cluster: TestCluster
            private(set) var nodes: [Seat]

            init() throws {
                cluster = try TestCluster()
                nodes = [cluster.centre]
                for number in 2...3 { try join("centre-\(number)") }
                try member("add", "centre-2", "centre-3")
                // The command waits until both have caught up.
                try member("promote", "centre-2", "centre-3")
            }

            @discardableResult
            func join(_ name: String) throws -> Seat {
                let token = try leader().done(["cluster", "token", "--role", "centre"]).output
                let seat = Seat(name: name, directory: cluster.folder.path(name))
                let joined = try Program.run([
                    "node", "join", "--token", token.split(separator: "\n").first.map(String.init) ?? "", "--data",
                    seat.directory, "--name", name, "--listen", "127.0.0.1:\(try Ports.free())",
                ])
                guard joined.status == 0 else { throw Child.Failure(description: "\(joined)") }
                try seat.start()
                nodes.append(seat)
                return seat
            }

            func member(_ words: String...) throws { _ = try leader().done(["centre", "member"] + words) }

            func promotes(_ names: [String]) throws -> Bool {
                try leader().run(["centre", "member", "promote"] + names).status == 0
            }

            /// Returns the role of each member.
            func members() throws -> [String: String] {
                let lines = try leader().json(["centre", "member", "list"]).list
                return Dictionary(
                    uniqueKeysWithValues: lines.map { ($0["name"].text ?? "", $0["role"].text ?? "") })
            }
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func votersThatEndAtDifferentEntriesHoldTheSameAfterTheirStart() throws {
            let group = try Group()
            let leader = try group.leader()
            try #require(group.nodes.last { $0.name != leader.name }).kill()
            _ = try leader.done(["cluster", "token", "--role", "centre"])
            let digests = try group.digests()
            #expect(Set(digests).count == 1, "\(digests)")
        }

        /// Returns the new clerk's password.
        func addClerk(_ login: String, at member: Seat) throws -> String {
            let added = try member.json([
                "officer", "add", login, "--role", "registrar", "--territory", "KZ-75", "--name", login,
                "--post", "clerk", "--body", "office", "--act", "7", "--basis", "appointment",
            ])
            return try #require(added["password"].text)
        }

        func signIn(_ login: String, _ password: String, at member: Seat) throws -> Program.Result {
            let sessions = try TemporaryFolder()
            defer { withExtendedLifetime(sessions) {} }
            return try Program.run(
                ["sign-in", login, "--password", "-", "--data", member.directory],
                input: Array((password + "\n").utf8), environment: ["XDG_RUNTIME_DIR": sessions.url.path])
        }

        @Test func aFollowerAcceptsANewPasswordOrTokenAtOnce() throws {
            let group = try Group()
            let leader = try group.leader()
            let follower = try #require(group.nodes.last { $0 !== leader })
            let act = ["--act", "7", "--basis", "appointment"]
            _ = try leader.done(["sender", "register", "POLICE-75", "--name", "Police"] + act)
            for issuer in [leader, follower] {
                let login = "clerk-of-" + issuer.name
                let signedIn = try signIn(login, addClerk(login, at: issuer), at: follower)
                #expect(signedIn.status == 0, "\(signedIn)")
                let issued = try issuer.json(
                    ["officer", "token", login, "--sender", "POLICE-75", "--to", Today.text(daysAgo: -30)] + act)
                let token = try #require(issued["token"].text)
                let asked = try Program.run(
                    ["node", "status", "--data", follower.directory], environment: ["ESEP_TOKEN": token])
                #expect(asked.errors.contains("only submits documents of POLICE-75"), "\(asked)")
            }
        }

        @Test func aLeaderKilledUnderLoadLosesNothingAndAllHoldTheSame() throws {
            let group = try Group()
            #expect(try group.members() == ["centre-1": "voter", "centre-2": "voter", "centre-3": "voter"])
            let seat = try group.cluster.join("KZ-75")
            var checks = RandomWantedChecks(seed: 5)
            let file = try group.cluster.generate("KZ-75", count: 1_500 - checks.cards.count, seed: 5)
            try TestFile.write(checks.lines + TestFile.bytes(file), to: file)
            let receipts = file + ".receipts"
            let killed = try group.leader()
            let running = try Program.start(
                ["register", "--kind", "auto", "--file", file, "--receipts", receipts, "--data", seat.directory])
            try untilTrue("entries are under way") { try (seat.status()["log"]["frontier"].integer ?? 0) > 100 }
            killed.kill()
            let outcome = try running.finish()
            #expect(outcome.status == 0, "\(outcome)")
            try seat.waitForEmptyBacklog()
            let leader = try group.leader()
            #expect(leader.name != killed.name)
            let confirmed = try leader.confirmed(territory: "KZ-75")
            let acknowledged = try Receipts.numbers(receipts)
            #expect(acknowledged.count == 1_500)
            #expect(Set(confirmed.map(\.provisional)) == Set(acknowledged))
            #expect(confirmed.count == acknowledged.count && Set(confirmed.map(\.number)).count == confirmed.count)
            try checks.expectResultsOfAScan(at: leader)
            try killed.start()
            try group.settle()
            #expect(Set(try group.digests()).count == 1)
        }

        /// A changed byte in a row is sound SQLite, and no log contains the row. The voter's answers would count when
        /// it leads.
        @Test func aVoterWithAChangedAccountTakesACopyOfTheStore() throws {
            let group = try Group()
            let seat = try group.cluster.join("KZ-75")
            _ = try seat.register(try group.cluster.generate("KZ-75", count: 150, seed: 21))
            try seat.waitForEmptyBacklog()
            try group.settle()
            let leader = try group.leader()
            let changed = try #require(group.nodes.last { $0.name != leader.name })
            changed.stop()
            let database = try Connection(path: changed.directory + "/store.sqlite")
            try database.execute(
                "UPDATE account SET opened = opened + 1 WHERE subject = (SELECT MIN(subject) FROM account)")
            let rows = database.changes
            try database.close()
            try #require(rows > 0)
            try changed.start()
            var cards = try TestFile.lines(group.cluster.generate("KZ-75", count: 3_000, seed: 300, kind: "CR-1"))[...]
            try untilTrue("the changed account is found") {
                for card in cards.prefix(5) {
                    _ = try RawHTTP.exchange(socket: seat.socket, "POST", "/v1/documents", body: card)
                }
                cards = cards.dropFirst(5)
                return changed.log.contains("which differs from the leader's")
            }
            #expect(leader.log.contains("data of \(changed.name) differ from those of most voters"))
            try seat.waitForEmptyBacklog()
            try group.settle()
            #expect(Set(try group.digests()).count == 1)
        }

        @Test func aFollowerFarBehindTakesACopyAndARemovedOneNeverReturns() throws {
            let group = try Group()
            // The log is cut often, so that it soon lacks the entries that a stopped node needs.
            for seat in group.nodes {
                seat.stop()
                try Self.cutOften(seat)
                try seat.start()
            }
            let away = try #require(group.nodes.last { (try? group.leader().name) != $0.name })
            let seat = try group.cluster.join("KZ-75")
            away.kill()
            try untilTrue("the leader misses it") {
                let lines = try group.leader().json(["cluster", "status"])["members"].list
                return lines.first { $0["name"].text == away.name }?["state"].text == "unreachable"
            }
            // With a voter of three down, no other may fail.
            let short = try group.leader().run(["cluster", "check"])
            #expect(short.status == 1 && short.output.contains("can still fail: 0"), "\(short)")
            // The leader keeps the log for a follower that answered in the last two rounds of the quorum check. A round
            // takes half a second, so entries of this time stay in the log.
            let missed = ContinuousClock.now + .milliseconds(1_200)
            var seed = 100
            while ContinuousClock.now < missed {
                seed += 1
                _ = try seat.register(try group.cluster.generate("KZ-75", count: 20, seed: seed))
            }
            var checks = RandomWantedChecks(seed: 15)
            let notices = group.cluster.folder.path("notices.ndjson")
            try TestFile.write(checks.lines, to: notices)
            _ = try seat.register(notices)
            // A node keeps the log of its last few cuts, in case it becomes the leader. This causes more cuts than
            // that.
            for seed in 3...14 {
                _ = try seat.register(try group.cluster.generate("KZ-75", count: 70, seed: seed))
                try seat.waitForEmptyBacklog()
            }
            try away.start()
            try group.settle()
            #expect(away.log.contains("replaces the store of this node"))
            try untilTrue("the node with the copy leads") {
                _ = try group.leader().run(["centre", "member", "transfer", away.name])
                return try group.leader() === away
            }
            try checks.expectResultsOfAScan(at: away)

            let gone = try #require(group.nodes.first { (try? group.leader().name) != $0.name })
            let check = try group.leader().run(["cluster", "check", "--node", gone.name])
            #expect(check.status == 0, "\(check)")
            try group.member("remove", gone.name)
            #expect(try group.members()[gone.name] == "removed")
            let again = try group.leader().run(["centre", "member", "add", gone.name])
            #expect(again.status == 1 && again.errors.contains("can never become a member"), "\(again)")
            // With two voters left, none may fail, and the leader says so.
            let unsafe = try group.leader().run(["cluster", "check"])
            #expect(unsafe.status == 1 && unsafe.output.contains("NO"), "\(unsafe)")
            _ = try seat.register(try group.cluster.generate("KZ-75", count: 20, seed: 2))
            try seat.waitForEmptyBacklog()
        }

        @Test func aCheckWaitsUntilTheRestartIsSafeOrTheTimeIsOver() throws {
            let group = try Group()
            let leader = try group.leader()
            let away = try #require(group.nodes.first { $0 !== leader })
            let check = ["cluster", "check", "--node", leader.name, "--wait"]
            away.stop()
            try untilTrue("the leader misses the voter") { try leader.run(check.dropLast()).status == 1 }
            let late = try leader.run(check + ["1s"])
            #expect(late.status == 1 && late.errors.contains("waiting: \(leader.name): without it"), "\(late)")
            let wrong = try leader.run(["cluster", "check", "--node", "centre-9", "--wait", "10m"])
            #expect(wrong.status == 1 && !wrong.errors.contains("waiting"), "\(wrong)")
            // The command also waits for the node that it asks.
            let waiting = try Program.start(check + ["2m", "--data", away.directory])
            try away.start()
            let safe = try waiting.finish()
            #expect(safe.status == 0, "\(safe)")
        }

        static func cutOften(_ seat: Seat) throws {
            let path = seat.directory + "/node.json"
            var text = String(decoding: try TestFile.bytes(path), as: UTF8.self)
            text = text.replacingOccurrences(of: "\"author\"", with: "\"logStepBytes\" : 20000,\n  \"author\"")
            try TestFile.write(Array(text.utf8), to: path)
        }
    }
}
