import Contract
import Foundation
import TestSupport
import Testing

/// Commands that change the centre's group.
extension ProcessTests {
    @Suite(.serialized) struct GroupVerbs {
        private func number(_ name: String, _ group: CentreGroup.Group) throws -> Int {
            let list = try group.leader().json(["centre", "member", "list"]).list
            return try #require(list.first { $0["name"].text == name }?["number"].integer)
        }

        private func roles(_ group: CentreGroup.Group) throws -> [String: String] { try group.members() }

        @Test func namesAndNumbersDemoteReplaceAndTransferWithADryRunFirst() throws {
            let group = try CentreGroup.Group()
            let healthy = try group.leader().run(["cluster", "check", "--nagios"])
            // Holidays and rates of the program's edition end on fixed days.
            let warnings = try group.leader().run(["cluster", "check", "--json"]).json["warnings"].list
            #expect(warnings.allSatisfy { $0.text?.contains("`esep catalogue enact`") == true }, "\(healthy)")
            let (status, word) = warnings.isEmpty ? (0, "CENTRE OK") : (1, "CENTRE WARNING")
            #expect(healthy.status == status && healthy.output.hasPrefix(word), "\(healthy)")

            // A dry run of a transfer names the next leader and changes nothing.
            let leader = try group.leader()
            let heir = try #require(group.nodes.first { $0 !== leader })
            let would = try leader.run(["centre", "member", "transfer", heir.name, "--dry-run"])
            #expect(would.status == 0 && would.output.contains("\(heir.name) would lead"), "\(would)")
            #expect(would.output.contains("failures tolerated 1"), "\(would)")
            #expect(try group.leader() === leader)
            let himself = try leader.run(["centre", "member", "transfer", leader.name])
            #expect(himself.status == 0 && himself.output.contains("leads already"), "\(himself)")
            let done = try leader.done(["centre", "member", "transfer", "\(try number(heir.name, group))"])
            #expect(done.output.contains("\(heir.name) leads"), "\(done)")
            try untilTrue("the heir leads") { try group.leader() === heir }

            // With one voter less no other voter may fail. The dry run says so.
            let other = try #require(group.nodes.first { $0 !== heir })
            let numbered = "\(try number(other.name, group))"
            let dry = try heir.json(["centre", "member", "demote", numbered, "--dry-run"])
            #expect(
                dry["before"]["failures_tolerated"].integer == 1 && dry["after"]["failures_tolerated"].integer == 0,
                "\(dry)")
            #expect(dry["done"].flag == false)
            #expect(try roles(group)[other.name] == "voter")
            try group.member("demote", numbered)
            #expect(try roles(group)[other.name] == "learner")
            let thin = try group.leader().run(["cluster", "check", "--nagios"])
            #expect(thin.status == 1 && thin.output.hasPrefix("CENTRE WARNING"), "\(thin)")
            try group.member("promote", numbered)

            // A new node replaces an old one in one change.
            let fourth = try group.join("centre-4")
            try group.member("add", fourth.name)
            let lead = try group.leader()
            let old = try #require(group.nodes.first { $0 !== lead && $0 !== fourth })
            try group.member("replace", old.name, fourth.name)
            let shown = try group.leader().done(["centre", "member", "list"]).output
            #expect(!shown.contains(old.name) && shown.contains(fourth.name), "\(shown)")
            let after = try roles(group)
            #expect(after[old.name] == "removed" && after[fourth.name] == "voter")
            #expect(after.values.count { $0 == "voter" } == 3)

            // The removed node ends, says why at each start, and does not disturb the group.
            let term = try lead.status()["term"].integer
            #expect(old.node?.end(seconds: 30) == 1, "\(old.log.suffix(2000))")
            let reason = "\(old.name) was removed from the centre"
            #expect(old.log.contains(reason), "\(old.log.suffix(2000))")
            #expect { try old.start() } throws: { "\($0)".contains(reason) }
            #expect(try group.leader().status()["term"].integer == term)
            #expect(try roles(group)[old.name] == "removed")
            let again = try group.leader().run(["centre", "member", "add", old.name])
            #expect(again.status == 1 && again.errors.contains("can never become a member"), "\(again)")

            // A follower reports the removal of its leader, although that leader stops.
            let last = try group.leader()
            let asked = try #require(group.nodes.first { $0 !== last && $0 !== old })
            let removal = ["centre", "member", "remove", last.name]
            #expect(try asked.json(removal)["changed"].flag == true)
            try untilTrue("another node leads") { try group.leader() !== last }
            #expect(try group.leader().json(removal)["changed"].flag == false)
            let audited = try group.leader().json(["journal", "show", "--limit", "100"]).list
            #expect(audited.count { $0["action"].text == "member.remove" } == 1)
        }

        @Test func whatWouldLoseTheQuorumIsRefusedUntilTheSentenceIsTyped() throws {
            let group = try CentreGroup.Group()
            let leader = try group.leader()
            let followers = group.nodes.filter { $0 !== leader }
            let (down, up) = (followers[0], followers[1])
            down.kill()
            try untilTrue("the leader sees it") {
                try leader.run(["cluster", "check"]).output.contains("voters connected: 2")
            }
            let remove = ["centre", "member", "remove", up.name]
            let dry = try leader.run(remove + ["--dry-run"])
            #expect(dry.status == 1 && dry.errors.contains("of the 2 voters after the change"), "\(dry)")
            let refused = try leader.run(remove)
            #expect(refused.status == 1 && refused.errors.contains("--force-unsafe"), "\(refused)")
            let mistyped = try leader.run(remove + ["--force-unsafe", "yes"])
            #expect(mistyped.status == 1 && mistyped.errors.contains("--force-unsafe"), "\(mistyped)")
            #expect(try group.members()[up.name] == "voter")
            // With the typed sentence the change begins. It ends when the stopped voter runs again, because majorities
            // of both the old and the new voters must agree.
            let forced = try Program.start(
                remove + ["--force-unsafe", MemberChangeRequest.sentence, "--data", leader.directory])
            try untilTrue("the group stands still") {
                let check = try leader.run(["cluster", "check", "--nagios"])
                return check.status == 2 && check.output.hasPrefix("CENTRE CRITICAL")
            }
            try down.start()
            let outcome = try forced.finish()
            #expect(!outcome.errors.contains("Refused"), "\(outcome)")
            try untilTrue("the group goes on without it") { try group.members()[up.name] == "removed" }
            #expect(try group.members().values.count { $0 == "voter" } == 2)

            down.kill()
            let sentence = "1 of 2 voters is connected, and 2 must agree"
            try untilTrue("the last voter says whom it needs") {
                let check = try leader.run(["cluster", "check"])
                return check.errors.contains(sentence) && check.errors.contains("Start \(down.name)")
            }
            #expect(try leader.run(["cluster", "status"]).output.contains("\(sentence): start \(down.name)."))
        }
    }
}
