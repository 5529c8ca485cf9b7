import Foundation
import TestSupport
import Testing

/// Voters whose directory was copied, restored from a copy, or started twice. Only one process may vote under one
/// number.
extension ProcessTests {
    @Suite(.serialized) struct CentreLives {
        /// Replaces a directory by a copy: the same bytes, but other inodes.
        private func putBack(_ seat: Seat, from copy: String? = nil) throws {
            let aside = copy ?? seat.directory + ".aside"
            if copy == nil { try FileManager.default.moveItem(atPath: seat.directory, toPath: aside) }
            try? FileManager.default.removeItem(atPath: seat.directory)
            try FileManager.default.copyItem(atPath: aside, toPath: seat.directory)
        }

        /// Copies a directory as the image of a whole machine would: no mark tells the copy from the original.
        private func copyImage(of seat: Seat, to directory: String) throws {
            try FileManager.default.copyItem(atPath: seat.directory, toPath: directory)
            for mark in ["place", "raft/place"] {
                try? FileManager.default.removeItem(atPath: directory + "/" + mark)
            }
        }

        /// Starts a node that must refuse to start, and returns the message.
        private func refusal(of seat: Seat) -> String {
            do {
                try seat.start()
                Issue.record("\(seat.name) starts from copied files")
                return ""
            } catch let failure as NodeProcess.NotReady {
                #expect(failure.status == 1)
                return failure.log
            } catch {
                return "\(error)"
            }
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func aVoterWhoseFilesWerePutBackDoesNotVoteAndTheCommandsItPrintsReplaceIt() throws {
            let group = try CentreGroup.Group()
            let leader = try group.leader()
            let lost = try #require(group.nodes.last { $0 !== leader })
            lost.stop()
            try putBack(lost)
            let said = refusal(of: lost)
            #expect(said.contains("\(lost.name) were copied here, or put back from a backup"), "\(said)")
            #expect(said.contains("must not vote again"), "\(said)")
            // The refused start changed nothing, so the next start gives the same message.
            #expect(refusal(of: lost).contains("must not vote again"))
            #expect(try leader.run(["cluster", "check"]).output.contains("voters connected: 2"))

            // Run the commands of the message, with values for the words in capitals.
            let token = try leader.done(["cluster", "token", "--role", "centre"]).output.split(separator: "\n")[0]
            let commands = said.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
                .filter { $0.hasPrefix("esep ") && !$0.contains("cluster token") }.suffix(3)
                .map {
                    $0.replacingOccurrences(of: "TOKEN", with: String(token))
                        .replacingOccurrences(of: "DIRECTORY-OF-A-NODE-THAT-RUNS", with: leader.directory)
                        .split(separator: " ").dropFirst().map(String.init)
                }
            #expect(commands.count == 3, "\(said)")
            var new: Seat?
            for words in commands {
                if words.prefix(2) == ["node", "start"], let directory = words.last {
                    new = Seat(name: lost.name + "b", directory: directory)
                    try new?.start()
                    continue
                }
                try untilTrue("\(words.joined(separator: " "))") { try Program.run(words).status == 0 }
            }
            defer { new?.stop() }
            let members = try leader.json(["centre", "member", "list"]).list
            let roles = Dictionary(uniqueKeysWithValues: members.map { ($0["name"].text ?? "", $0["role"].text ?? "") })
            #expect(roles[lost.name] == "removed" && roles[lost.name + "b"] == "voter", "\(roles)")
        }

        @Test func aCentreOfOneThatWasPutBackGoesOnOnItsOperatorsWordAndGetsBackWhatItLacks() throws {
            let cluster = try TestCluster()
            let (centre, seat) = (cluster.centre, try cluster.join("KZ-75"))
            var clerk = Clerk(territory: "KZ-75")
            func logs() -> String { [centre, seat].map { "\n\($0.name): \($0.log.suffix(3_000))" }.joined() }
            func registers(_ count: Int, seed: Int) throws {
                let file = try cluster.generate("KZ-75", count: count, seed: seed)
                // The territory restarts when it meets the recovered centre, which can interrupt the command.
                try untilTrue("\(count) documents are taken\(logs())", tries: 60) {
                    _ = try seat.done(Clerk.words(file, attempt: 0))
                    return true
                }
                try clerk.take(file, attempt: 0)
                try untilTrue("an empty backlog\(logs())") { try seat.backlog() == 0 }
            }
            try registers(60, seed: 1)
            let early = try centre.run(["node", "moved"])
            #expect(early.status == 1 && early.errors.contains("another process"), "\(early)")
            centre.stop()
            let inPlace = try centre.run(["node", "moved"])
            #expect(inPlace.status == 1 && inPlace.errors.contains("were not copied"), "\(inPlace)")
            let backup = cluster.folder.path("backup")
            try FileManager.default.copyItem(atPath: centre.directory, toPath: backup)
            try centre.start()
            try registers(40, seed: 2)
            try untilTrue("every number is told\(logs())") { try seat.confirmedCount() == 100 }
            let told = Set(try seat.confirmed().map(\.number))
            centre.stop()

            try putBack(centre, from: backup)
            let said = refusal(of: centre)
            #expect(said.contains("esep node moved --data \(centre.directory)"), "\(said)")
            let asked = try centre.done(["node", "moved"]).output
            let sentence = try #require(asked.split(separator: "\"").dropFirst().first.map(String.init))
            let mistyped = try centre.run(["node", "moved", "--sentence", "yes"])
            #expect(mistyped.status == 1 && mistyped.errors.contains(sentence), "\(mistyped)")
            #expect(refusal(of: centre).contains("esep node moved"), "nothing was changed yet")
            _ = try centre.done(["node", "moved", "--sentence", sentence])
            try centre.start()

            try registers(20, seed: 3)
            try untilTrue("all are confirmed\(logs())") { try seat.confirmedCount() == 120 }
            let comparison = try Confirmed(centre: centre, seat: seat, territory: "KZ-75")
            #expect(comparison.missing(from: clerk.acknowledged) == [] && comparison.faults == [])
            #expect(told.subtracting(try seat.confirmed().map(\.number)) == [], "told numbers are what they were")
            centre.stop()
            try centre.start()
        }

        @Test func aDirectoryWithoutAMarkGetsOneAtItsFirstStart() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            let marks = ["place", "raft/place"].map { centre.directory + "/" + $0 }
            centre.stop()
            // A stored directory can lack the marks. It starts even if it was copied.
            for mark in marks { try FileManager.default.removeItem(atPath: mark) }
            try putBack(centre)
            try centre.start()
            for mark in marks { #expect(FileManager.default.fileExists(atPath: mark)) }
            centre.stop()
            try centre.start()
            #expect(try centre.status()["leader"].text == "centre-1")
        }

        @Test func twoProcessesUnderOneNumberAreRefusedUntilOneIsLeft() throws {
            let group = try CentreGroup.Group()
            let leader = try group.leader()
            let voter = try #require(group.nodes.last { $0 !== leader })
            let territory = try group.cluster.join("KZ-75")
            voter.stop()
            let twin = Seat(name: "twin", directory: group.cluster.folder.path("twin"))
            try copyImage(of: voter, to: twin.directory)
            let configuration = twin.directory + "/node.json"
            let port = try Ports.free()
            let lines = String(decoding: try TestFile.bytes(configuration), as: UTF8.self).split(separator: "\n")
                .map { $0.contains("\"listen\"") ? "  \"listen\" : \"127.0.0.1:\(port)\"," : String($0) }
            try TestFile.write(Array(lines.joined(separator: "\n").utf8), to: configuration)
            try voter.start()
            try untilTrue("it is back") { try leader.run(["cluster", "check"]).output.contains("voters connected: 3") }
            try twin.start(isAwaited: false)
            defer { twin.kill() }

            let word = "two processes run as \(voter.name)"
            try untilTrue("the leader says so: \(leader.log.suffix(2_000))") {
                try leader.run(["cluster", "check"]).output.contains(word)
            }
            let check = try leader.run(["cluster", "check"])
            #expect(check.status == 1 && check.output.contains("voters connected: 2"), "\(check)")
            #expect(try leader.run(["cluster", "status"]).output.contains(word))
            let members = try leader.status()["members"].list
            #expect(members.first { $0["name"].text == voter.name }?["trouble"].text?.contains(word) == true)
            try untilTrue("its log says so: \(leader.log.suffix(2_000))") { leader.log.contains(word) }
            // The other nodes continue to work.
            _ = try territory.register(try group.cluster.generate("KZ-75", count: 20, seed: 1))
            try territory.waitForEmptyBacklog()

            twin.kill()
            try untilTrue("the one that was there first is heard again") {
                try leader.run(["cluster", "check"]).status == 0
            }
            try group.settle()
        }

        @Test func aVoterOnTheRestoredImageOfItsMachineIsNotHeard() throws {
            let group = try CentreGroup.Group()
            let leader = try group.leader()
            let voter = try #require(group.nodes.last { $0 !== leader })
            let territory = try group.cluster.join("KZ-75")
            voter.stop()
            let image = group.cluster.folder.path("image")
            try copyImage(of: voter, to: image)
            try voter.start()
            _ = try territory.register(try group.cluster.generate("KZ-75", count: 20, seed: 1))
            try territory.waitForEmptyBacklog()
            try group.settle()

            voter.kill()
            try FileManager.default.removeItem(atPath: voter.directory)
            try FileManager.default.moveItem(atPath: image, toPath: voter.directory)
            try voter.start(isAwaited: false)
            let word = "\(voter.name) runs on older files than before"
            try untilTrue("the leader says so: \(leader.log.suffix(2_000))") {
                try leader.run(["cluster", "check"]).output.contains(word)
            }
            let check = try leader.run(["cluster", "check"])
            #expect(check.status == 1 && check.output.contains("voters connected: 2"), "\(check)")
            voter.kill()
        }

        @Test func aJoinUnderTheNameOfAMemberSaysHowToReplaceIt() throws {
            let cluster = try TestCluster()
            let issued = try cluster.centre.done(["cluster", "token", "--role", "centre"]).output
            let token = issued.split(separator: "\n")[0]
            func join(_ name: String) throws -> Program.Result {
                // The token comes by standard input, because other users can read command lines.
                try Program.run(
                    [
                        "node", "join", "--token", "-", "--data", cluster.folder.path("new"), "--name", name,
                        "--listen", "127.0.0.1:\(try Ports.free())",
                    ], input: Array("\(token)\n".utf8))
            }
            let refused = try join("centre-1")
            #expect(refused.status == 1 && refused.errors.contains("already has a node called centre-1"), "\(refused)")
            #expect(refused.errors.contains("esep node join --token TOKEN --name centre-1b --listen 127"), "\(refused)")
            #expect(refused.errors.contains("esep centre member replace centre-1 centre-1b"), "\(refused)")
            #expect(try join("centre-1b").status == 0, "the token is still good")
        }
    }
}
