import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// A centre that goes back in time, by machine images or by a restore.
    @Suite(.serialized) struct Rollbacks {
        private static let act = ["--act", "7", "--basis", "order"]
        private static let warning = "reset to an older state"

        private func takeImages(of nodes: [Seat]) throws {
            for node in nodes { node.stop() }
            for node in nodes {
                try FileManager.default.copyItem(atPath: node.directory, toPath: node.directory + ".image")
                // A real image keeps the inodes, so it does not look like a copy.
                try FileManager.default.removeItem(atPath: node.directory + ".image/raft/place")
                try node.start()
            }
        }

        private func reset(_ nodes: [Seat]) throws {
            for node in nodes { node.kill() }
            for node in nodes {
                try FileManager.default.removeItem(atPath: node.directory)
                try FileManager.default.moveItem(atPath: node.directory + ".image", toPath: node.directory)
                try node.start()
            }
        }

        private func recover(_ node: Seat) throws {
            let sentence = try #require(try node.json(["centre", "recover", "apply"])["sentence"].text)
            _ = try node.done(["centre", "recover", "apply", "--sentence", sentence])
            try node.start()
        }

        private func warnings(of node: Seat) throws -> String {
            try node.nodeStatus()["warnings"].list.compactMap(\.text).joined()
        }

        private func numbers(at nodes: [Seat]) throws -> Set<String> {
            Set(try nodes.flatMap { try $0.confirmed() }.map { "\($0.provisional) \($0.number)" })
        }

        /// Adds a clerk, and returns the password.
        private func add(_ login: String, at centre: Seat) throws -> String {
            let words = ["--role", "registrar", "--territory", "KZ-75", "--name", login, "--post", "p", "--body", "b"]
            return try #require(try centre.json(["officer", "add", login] + words + Self.act)["password"].text)
        }

        private func signsIn(_ login: String, _ password: String, at node: Seat) throws -> Bool {
            let sessions = try TemporaryFolder()
            defer { withExtendedLifetime(sessions) {} }
            return try Program.run(
                ["sign-in", login, "--password", "-", "--data", node.directory], input: Array((password + "\n").utf8),
                environment: ["XDG_RUNTIME_DIR": sessions.url.path]
            ).status == 0
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func threeVotersOnOldImagesAssignNoNumberUntilTheyAreRecovered() throws {
            let group = try CentreGroup.Group()
            let codes = ["KZ-75", "KZ-10"]
            let offices = try codes.map { try group.cluster.join($0) }
            try takeImages(of: group.nodes)
            for (code, office) in zip(codes, offices) {
                _ = try office.register(try group.cluster.generate(code, count: 10, seed: 1))
            }
            try untilTrue("all cards are confirmed", tries: 600) { try numbers(at: offices).count == 20 }
            let given = try numbers(at: offices)
            try reset(group.nodes)
            try untilTrue("every voter knows of the loss", tries: 600) {
                try group.nodes.allSatisfy { try warnings(of: $0).contains(Self.warning) }
            }
            _ = try offices[1].register(try group.cluster.generate("KZ-10", count: 5, seed: 2))
            try group.leader().kill()
            let leader = try group.leader()
            let check = try leader.run(["cluster", "check"])
            #expect(check.status != 0 && check.output.contains(Self.warning), "\(check)")
            #expect(try leader.nodeStatus()["records"].integer == 0)

            for node in group.nodes where node !== leader { node.kill() }
            try untilTrue("the last voter has no leader") { try leader.status()["leader"].text != leader.name }
            let folder = group.cluster.folder
            try TestFile.write(
                try Program.run(["backup", "key", "--to", folder.path("key")]).bytes, to: folder.path("pub"))
            let backup = try leader.done([
                "backup", "create", "--to", folder.path("data"), "--key", folder.path("pub"), "--without-keys",
            ])
            #expect((backup.output + backup.errors).contains("may be stale"), "\(backup)")

            leader.stop()
            try recover(leader)
            try untilTrue("all cards are confirmed again", tries: 900) { (try? numbers(at: offices).count) == 25 }
            try untilTrue("the centre has the same numbers", tries: 900) {
                (try? numbers(at: [leader]) == numbers(at: offices)) == true
            }
            #expect(try numbers(at: [leader]).isSuperset(of: given))
            #expect(try !warnings(of: leader).contains(Self.warning))
        }

        @Test func aBundleRevealsTheResetAndADismissedOfficerStaysOutBetweenTheTrips() throws {
            let house = try BackupHouse()
            let (centre, office, stick) = (house.cluster.centre, house.seat, Stick(house))
            let password = try add("dismissed", at: centre)
            try house.registers(1, seed: 2)
            try stick.cutLine(of: office)
            try stick.trip(office, centre)
            #expect(try signsIn("dismissed", password, at: office))
            try takeImages(of: [centre])
            try house.registers(5, seed: 1)
            _ = try centre.done(["officer", "disable", "dismissed"] + Self.act)
            try stick.trip(office, centre)
            let given = try numbers(at: [office])
            try reset([centre])
            let bundle = try stick.export(office)
            let tried = try centre.run(["bundle", "import", bundle, "--dry-run"])
            #expect(tried.status != 0 && tried.errors.contains(Self.warning), "\(tried)")
            #expect(try !warnings(of: centre).contains(Self.warning))
            let refused = try centre.run(["bundle", "import", bundle])
            #expect(refused.status != 0 && refused.errors.contains(Self.warning), "\(refused)")
            centre.kill()
            try centre.start()
            #expect(try warnings(of: centre).contains(Self.warning))
            try centre.expectOutage(Self.warning, state: "read-only")
            try centre.expectCentreOutage("The centre was reset")
            let kept = try #require(try centre.confirmed().first).number
            let cancelled = try centre.run(["record", "cancel", kept, "--reason", "ERR", "--yes"])
            #expect(cancelled.status != 0 && cancelled.errors.contains(Self.warning), "\(cancelled)")
            centre.stop()
            try recover(centre)
            // The entries of the first bundle wait for the lost ones.
            for status: Int32 in [2, 0] {
                let receipt = try stick.carry(try stick.export(office), to: centre, status: status).receipt
                _ = try office.done(["bundle", "import", receipt])
                #expect(try !signsIn("dismissed", password, at: office))
            }
            try untilTrue("the dismissal is back") { centre.log.contains("had lost: officer.disabled") }
            try untilTrue("the numbers are back") { (try? numbers(at: [centre])) == given }
            #expect(given.count == 6)
        }

        @Test func anOfficeIsToldOfAConfirmedNumberThatAnotherCardGot() throws {
            let cluster = try TestCluster()
            let (centre, office, quiet) = (cluster.centre, try cluster.join("KZ-75"), try cluster.join("KZ-10"))
            func deliver(_ seat: Seat, _ code: String) throws -> (provisional: String, number: String) {
                _ = try seat.register(try cluster.generate(code, count: 1, seed: 1, kind: "CR-1"))
                try untilTrue("the card is confirmed", tries: 600) { try !seat.confirmed().isEmpty }
                return try #require(try seat.confirmed().first)
            }
            quiet.stop()
            try takeImages(of: [centre])
            let lost = try deliver(office, "KZ-75")
            office.stop()
            try reset([centre])
            try quiet.start()
            #expect(try deliver(quiet, "KZ-10").number == lost.number)
            try office.start()
            try centre.expectOutage(Self.warning, state: "read-only")
            centre.stop()
            try recover(centre)
            try untilTrue("the office is warned", tries: 900) {
                (try? warnings(of: office))?.contains(lost.number) == true
            }
            #expect(try warnings(of: office).contains(lost.provisional))
            let record = try office.json(["record", "show", lost.provisional])
            #expect(record["former_numbers"].list.compactMap(\.text) == [lost.number])
        }

        @Test func aRestoredCentreServesNoClerkBeforeAReportAndClosesAStolenSeatAgain() throws {
            let house = try BackupHouse()
            let (centre, office) = (house.cluster.centre, house.seat)
            let stolen = try house.cluster.join("KZ-10")
            let password = try add("clerk", at: centre)
            stolen.stop()
            _ = try house.backUp(centre)
            _ = try centre.done(["territory", "reseat", "KZ-10"] + Acts.forced + Self.act)
            try untilTrue("the office has the closure") { office.log.contains("in force: closure.seat") }
            office.stop()
            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            let sessions = try TemporaryFolder()
            defer { withExtendedLifetime(sessions) {} }
            let (data, environment) = (["--data", restored.directory], ["XDG_RUNTIME_DIR": sessions.url.path])
            _ = try Program.run(
                ["sign-in", "clerk", "--password", "-"] + data, input: Array((password + "\n").utf8),
                environment: environment)
            let refused = try Program.run(["record", "list"] + data, environment: environment)
            #expect(refused.status != 0 && refused.errors.contains("cannot verify user accounts"), "\(refused)")
            try restored.expectOutage("waiting for the reports", state: "starting")
            try restored.expectCentreOutage("The recovered centre is waiting")
            try office.start()
            try untilTrue("the clerk is served", tries: 600) {
                try Program.run(["record", "list"] + data, environment: environment).status == 0
            }
            #expect(restored.log.contains("had lost: closure.seat"))
            #expect(try restored.nodeStatus()["state"].text == "serving")
            try stolen.start()
            try untilTrue("the stolen node is refused") { stolen.log.contains("another node by act 7") }
        }

        @Test func aRestoreKeepsRevokedPasswordsOutAndNamesTheOfficersWhoNeedNewOnes() throws {
            let house = try BackupHouse()
            let (centre, office) = (house.cluster.centre, house.seat)
            let logins = ["dismissed", "leaked", "unchanged"]
            let passwords = try logins.map { try add($0, at: centre) }
            try untilTrue("the office has the passwords") { try signsIn("unchanged", passwords[2], at: office) }
            _ = try house.backUp(centre)
            _ = try centre.done(["officer", "disable", "dismissed"] + Self.act)
            _ = try add("new", at: centre)
            let report = ["1-M", "--period", String(Today.text(daysAgo: 40).prefix(7))]
            _ = try centre.done(["report", "place"] + report + Self.act + ["--note", "before the loss"])
            _ = try centre.done(["officer", "reset", "leaked"] + Self.act)
            try untilTrue("the office has the decisions") { office.log.contains("in force: officer.reset") }
            let restored = try house.isLostAndRestored(centre)
            try RestoreHouse.isTakenForMoved(restored)
            try restored.start()
            try untilTrue("the centre lists the lost passwords", tries: 600) {
                try warnings(of: restored).contains("disabled: leaked, new.")
            }
            #expect(try zip(logins, passwords).map { try signsIn($0, $1, at: office) } == [false, false, true])
            try untilTrue("the filed report is back") {
                try restored.run(["report", "run", "--json"] + report).output.contains("before the loss")
            }
            _ = try restored.done(["officer", "disable", "new"] + Self.act)
            let next = try #require(try restored.json(["officer", "reset", "leaked"] + Self.act)["password"].text)
            #expect(try !warnings(of: restored).contains("disabled"))
            try untilTrue("the office has the last reset") {
                office.log.components(separatedBy: "in force: officer.reset").count == 4
            }
            office.stop()
            try office.start()
            // The password travels separately from its decision.
            try untilTrue("the new password works") { try signsIn("leaked", next, at: office) }
        }
    }
}
