import Foundation
import TestSupport
import Testing

/// Recovery of a centre from one node after the loss of its quorum.
extension ProcessTests {
    @Suite(.serialized) struct Recover {
        /// Centre of three voters with a territory. The remaining node was down while the other two acknowledged
        /// entries and assigned confirmed numbers, so it lacks them.
        final class Ruin {
            let group: CentreGroup.Group
            let seat: Seat
            let left: Seat
            let lost: [Seat]
            /// Second territory, which got some of the lost confirmed numbers.
            let other: Seat?
            private(set) var receipts: [String] = []

            init(withAnother: Bool = false) throws {
                let group = try CentreGroup.Group()
                self.group = group
                seat = try group.cluster.join("KZ-75")
                other = withAnother ? try group.cluster.join("KZ-10") : nil
                let left = try #require(try group.nodes.last { $0.name != (try group.leader().name) })
                self.left = left
                lost = group.nodes.filter { $0 !== left }
                try register(150, seed: 1)
                try seat.waitForEmptyBacklog()
                try group.settle()
                left.kill()
                if let other {
                    _ = try other.register(try group.cluster.generate("KZ-10", count: 30, seed: 7))
                    try other.waitForEmptyBacklog()
                    try untilTrue("its numbers are told") { try other.confirmedCount() == 30 }
                }
                try register(60, seed: 2)
                try seat.waitForEmptyBacklog()
                try untilTrue("every number is told") { try seat.confirmedCount() == 210 }
            }

            /// Kills both other nodes at the same time.
            func loses() throws {
                for node in lost { node.kill() }
                // Without a centre, these documents wait at the territory.
                try register(40, seed: 3)
            }

            func register(_ count: Int, seed: Int) throws {
                let file = try group.cluster.generate("KZ-75", count: count, seed: seed)
                _ = try seat.register(file, receipts: file + ".receipts")
                receipts += try Receipts.numbers(file + ".receipts")
            }

            /// Runs both steps of the recovery. The first one prints the sentence for the second.
            func recover() throws {
                let order = try left.json(["centre", "recover", "apply"])
                let sentence = try #require(order["sentence"].text)
                let apply = ["centre", "recover", "apply", "--sentence", sentence]
                _ = try left.done(apply)
                #expect(try left.done(apply).errors.contains("complete already"))
            }
        }

        @Test func oneNodeGoesOnAndTerritoriesSendAgainWhatItLacks() throws {
            let ruin = try Ruin()
            try ruin.loses()
            for node in ruin.lost { try FileManager.default.removeItem(atPath: node.directory) }
            // The plan is the first step of an operator. It can read a territory that runs.
            let plan = try Program.run(
                ["centre", "recover", "plan", "--json", "--data", ruin.left.directory, "--data", ruin.seat.directory]
            ).json["plan"]
            #expect(plan["quorum"]["stands"].flag == false && plan["quorum"]["here"].integer == 1)
            let again = try #require(plan["again"].list.first)
            #expect(again["last"].integer == (try ruin.seat.status()["log"]["last"].integer))
            #expect((again["told"].integer ?? 0) >= 60, "\(again)")
            #expect(again["entries"].list.filter { $0["confirmed"].text != nil }.count == 60)
            // A territory on another machine gives the same plan by its summary.
            let summary = ruin.group.cluster.folder.path("kz-75-1.json")
            try TestFile.write(try ruin.seat.done(["centre", "recover", "plan", "--json"]).bytes, to: summary)
            let carried = try ruin.left.json(["centre", "recover", "plan", "--summary", summary])["plan"]
            #expect(carried["again"].list.first?["told"].integer == again["told"].integer, "\(carried)")

            let own = ruin.group.cluster.folder.path("own.json")
            try TestFile.write(try ruin.left.done(["centre", "recover", "plan", "--json"]).bytes, to: own)
            let alone = try ruin.left.done(["centre", "recover", "plan", "--summary", own])
            #expect(alone.output.contains("No other node is in this plan"), "\(alone)")

            let wrong = try ruin.left.run(["centre", "recover", "apply", "--sentence", "yes"])
            #expect(wrong.status == 1 && wrong.errors.contains("No recovery of this node is prepared"), "\(wrong)")
            let prepared = try ruin.left.done(["centre", "recover", "apply"])
            #expect(prepared.output.contains("Nothing is changed yet"), "\(prepared)")
            let mistyped = try ruin.left.run(["centre", "recover", "apply", "--sentence", "I give up"])
            #expect(mistyped.status == 1 && mistyped.errors.contains("not the sentence"), "\(mistyped)")
            try ruin.recover()
            let verified = try ruin.left.run(["centre", "recover", "verify"])
            #expect(verified.status == 0, "\(verified)")
            // The backup contains the changed files, but no keys.
            let copy = ruin.left.directory + "/before-recovery-1"
            let copied = try FileManager.default.contentsOfDirectory(atPath: copy).sorted()
            #expect(copied == ["node.json", "raft", "store.sqlite", "tls"])
            let certificates = try FileManager.default.contentsOfDirectory(atPath: copy + "/tls").sorted()
            #expect(certificates == ["authority.pem", "cert.pem"])

            try ruin.left.start()
            try ruin.seat.waitForEmptyBacklog()
            try untilTrue("all is confirmed") { try ruin.left.confirmedCount(territory: "KZ-75") == 250 }
            let confirmed = try ruin.left.confirmed(territory: "KZ-75")
            #expect(Set(confirmed.map(\.provisional)) == Set(ruin.receipts))
            #expect(Set(confirmed.map(\.number)).count == 250)

            // With two new nodes the centre has three voters again.
            let group = ruin.group
            for name in ["centre-4", "centre-5"] { try group.join(name) }
            try group.member("add", "centre-4", "centre-5")
            try untilTrue("both have caught up") { try group.promotes(["centre-4", "centre-5"]) }
            try untilTrue("a restart of any is safe") { try ruin.left.run(["cluster", "check"]).status == 0 }
            try ruin.register(20, seed: 4)
            try ruin.seat.waitForEmptyBacklog()
            let nodes = group.nodes.filter { !ruin.lost.map(\.name).contains($0.name) }
            try untilTrue("all have applied the same") {
                let members = try ruin.left.status()["members"].list
                let present = members.filter { member in nodes.contains { $0.name == member["name"].text } }
                return present.count == 3 && Set(present.map { $0["applied"].integer ?? 0 }).count == 1
            }
            for node in nodes { node.kill() }
            for node in nodes {
                let verified = try node.run(["node", "verify"])
                #expect(verified.status == 0, "\(verified)")
            }
        }

        /// After an orderly stop, a byte changes in the last frame of the Raft log.
        @Test func aCentreOfOneContinuesFromADamagedLog() throws {
            let cluster = try TestCluster()
            let (centre, seat) = (cluster.centre, try cluster.join("KZ-75"))
            _ = try seat.register(try cluster.generate("KZ-75", count: 100, seed: 6))
            try seat.waitForEmptyBacklog()
            #expect(centre.stop() == 0)
            let raft = centre.directory + "/raft/"
            let segments = try FileManager.default.contentsOfDirectory(atPath: raft).filter { $0.hasSuffix(".log") }
            let segment = URL(fileURLWithPath: raft + (try #require(segments.max())))
            var bytes = try Data(contentsOf: segment)
            bytes[try #require(bytes.range(of: Data("esRL".utf8), options: .backwards)).upperBound + 6] ^= 1
            try bytes.write(to: segment)

            #expect {
                try centre.start()
            } throws: {
                "\($0)".contains("must not vote again") && "\($0)".contains("esep centre recover plan --data")
            }
            let verified = try centre.run(["node", "verify"])
            #expect(verified.status == 1 && verified.output.contains("archive"), "\(verified)")
            let plan = try centre.json(["centre", "recover", "plan"])["plan"]
            #expect(plan["quorum"]["here"].integer == 0)
            #expect(plan["warnings"].list.contains { $0.text?.contains("is not what was written") == true }, "\(plan)")

            let sentence = try #require(try centre.json(["centre", "recover", "apply"])["sentence"].text)
            _ = try centre.done(["centre", "recover", "apply", "--sentence", sentence])
            try centre.start()
            _ = try seat.register(try cluster.generate("KZ-75", count: 10, seed: 7))
            try untilTrue("all is confirmed") { try centre.confirmedCount(territory: "KZ-75") == 110 }
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func anAbsentTerritoryDelaysNoOtherAndKeepsItsNumbers() throws {
            let ruin = try Ruin(withAnother: true)
            let other = try #require(ruin.other)
            let told = try Set([ruin.seat, other].flatMap { try $0.confirmed().map { "\($0)" } })
            other.stop()
            try ruin.loses()
            try ruin.recover()
            try ruin.left.start()
            func awaited() throws -> [Reading] {
                try ruin.left.status()["territories"].list.filter { $0["seating"]["state"].text == "awaited" }
            }
            try untilTrue("the one that is here has told") {
                try awaited().compactMap { $0["node"].text } == [other.name]
            }
            let view = try #require(try awaited().first)
            #expect(view["seating"]["sentence"].text?.contains("can lack cards") == true, "\(view)")
            #expect(view["seating"]["next"].text?.contains("recover go-on") == true, "\(view)")
            // The 40 documents that were registered without a leader get new numbers.
            try untilTrue("the one that is here goes on") { try ruin.seat.confirmedCount() == 250 }
            let check = try ruin.left.run(["cluster", "check", "--nagios"])
            #expect(check.output.contains("decisions that these nodes have: \(other.name)"), "\(check)")
            let refused = try ruin.left.run(["centre", "recover", "go-on"])
            #expect(refused.status == 1 && refused.errors.contains(other.name), "\(refused)")
            func wanted() throws -> Reading {
                let question = ["person", "find", "--iin", "900101300017", "--basis", "Art. 9", "--purpose", "a test"]
                return try ruin.left.json(question)["wanted"]
            }
            let partial = try wanted()
            #expect(partial["state"].text == "unknown" && partial["refused_territories"].list.count == 1, "\(partial)")
            try other.start()
            try untilTrue("nobody is waited for") { try awaited().isEmpty }
            #expect(try wanted()["refused_territories"].list.isEmpty)
            try untilTrue("all are told") { try other.confirmedCount() == 30 }
            let now = try Set([ruin.seat, other].flatMap { try $0.confirmed().map { "\($0)" } })
            #expect(told.subtracting(now) == [], "told numbers are what they were")
            let all = try ruin.left.confirmed()
            #expect(Set(all.map(\.number)).count == all.count && all.count == now.count)
            let serials = all.compactMap { Int($0.number.split(separator: "/").last ?? "") }
            #expect(serials.count { $0 > 1_000_000 } == 40, "only new documents have numbers after the gap")
            let again = try ruin.left.run(["centre", "recover", "go-on"])
            #expect(again.status == 0 && again.output.contains("waits for no territory"), "\(again)")
        }

        @Test func nodesOfTheGroupThatWasGivenUpNeverSpeakForTheCentreAgain() throws {
            let ruin = try Ruin()
            try ruin.loses()
            try ruin.recover()
            try ruin.left.start()
            try ruin.seat.waitForEmptyBacklog()
            try untilTrue("all is confirmed") { try ruin.left.confirmedCount(territory: "KZ-75") == 250 }
            // The lost nodes come back. They are a quorum of the old group, but must refuse to start.
            for node in ruin.lost { try node.start() }
            for node in ruin.lost {
                #expect(node.node?.end(seconds: 30) == 1, "\(node.log.suffix(2000))")
                #expect(node.log.contains("was recovered from"), "\(node.log.suffix(2000))")
            }
            for node in ruin.lost {
                #expect { try node.start() } throws: { "\($0)".contains("given up") }
            }
            try ruin.register(10, seed: 5)
            try ruin.seat.waitForEmptyBacklog()
            #expect(try ruin.left.confirmed(territory: "KZ-75").count == 260)
        }

        @Test func aStoppedOrRemovedNodeCannotEndALivingCentre() throws {
            let group = try CentreGroup.Group()
            let leader = try group.leader()
            let stopped = try #require(group.nodes.last { $0 !== leader })
            let other = try #require(group.nodes.first { $0 !== leader && $0 !== stopped })
            stopped.stop()
            for step in ["plan", "apply"] {
                let refused = try stopped.run(["centre", "recover", step])
                #expect(refused.status == 1 && refused.errors.contains("\(leader.name) leads it"), "\(refused)")
            }
            // No voter answers, as if the line were cut, so the operator can recover this node.
            let voters = try [leader, other].map { try #require($0.node?.id) }
            for voter in voters { kill(voter, SIGSTOP) }
            do {
                defer { for voter in voters { kill(voter, SIGCONT) } }
                let sentence = try #require(try stopped.json(["centre", "recover", "apply"])["sentence"].text)
                #expect(sentence.contains("\(other.name)") && sentence.contains("did not answer"))
                _ = try stopped.done(["centre", "recover", "apply", "--sentence", sentence])
            }
            _ = try group.leader()
            try stopped.start(isAwaited: false)
            #expect(stopped.node?.end(seconds: 30) == 1, "\(stopped.log.suffix(2000))")
            #expect(stopped.log.contains("has a quorum of the centre from before"), "\(stopped.log.suffix(2000))")
            #expect(leader.node?.isRunning == true && other.node?.isRunning == true)

            // A removed node stops for good, and every command there says why.
            try group.member("remove", stopped.name)
            let removed = try #require([leader, other].first { $0.name != (try? group.leader().name) })
            try group.member("remove", removed.name)
            #expect(removed.node?.end(seconds: 30) == 1, "\(removed.log.suffix(2000))")
            let reason = "\(removed.name) was removed from the centre on 20"
            #expect(removed.log.contains(reason))
            #expect { try removed.start() } throws: { "\($0)".contains(reason) }
            for words in ["node status", "cluster status", "centre recover plan", "node verify"] {
                let told = try removed.run(words.split(separator: " ").map(String.init))
                #expect((told.output + told.errors).contains(reason), "\(told)")
            }
        }

        @Test func aQuorumThatStandsIsToldToBeStarted() throws {
            let group = try CentreGroup.Group()
            for node in group.nodes { node.stop() }
            let named = group.nodes.flatMap { ["--data", $0.directory] }
            let plan = try Program.run(["centre", "recover", "plan"] + named)
            #expect(plan.status == 0 && plan.output.contains("There is nothing to recover"), "\(plan)")
            let apply = try Program.run(["centre", "recover", "apply"] + named)
            #expect(apply.status == 1 && apply.errors.contains("Start these nodes"), "\(apply)")
        }
    }
}
