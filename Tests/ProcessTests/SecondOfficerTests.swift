import Foundation
import TestSupport
import Testing
import Vault

/// Requests and recoveries that need two operators.
extension ProcessTests {
    @Suite(.serialized) struct SecondOfficer {
        /// Officer of the centre with a session file of their own, as on another machine.
        final class Person {
            let login: String
            private let password: String
            private let secret: [UInt8]
            private let folder: TemporaryFolder

            /// Adds the officer, with the rights of the system account.
            init(_ login: String, _ role: String = "operator", at centre: Seat) throws {
                self.login = login
                folder = try TemporaryFolder()
                let words = ["--role", role, "--name", login, "--post", "engineer", "--body", "centre"]
                let added = try centre.json(["officer", "add", login] + words + SecondOfficer.act)
                password = try #require(added["password"].text)
                let address = try #require(added["one_time_secret"].text.flatMap { URLComponents(string: $0) })
                secret = Self.decoded(try #require(address.queryItems?.first { $0.name == "secret" }?.value))
            }

            /// Password and present one-time code, each on a line.
            var credentials: String { credentials(stepsLater: 0) }

            /// Password and next one-time code. The present one was used at the sign-in.
            var nextCredentials: String { credentials(stepsLater: 1) }

            private func credentials(stepsLater: UInt64) -> String {
                let step = OneTimeCode.step(atSeconds: UInt64(Date().timeIntervalSince1970)) + stepsLater
                return "\(password)\n\(OneTimeCode.code(secret, step: step))\n"
            }

            /// - Returns: the exit status.
            func signIn(at centre: Seat) throws -> Int32 {
                try run(["sign-in", login, "--password", "-"], at: centre, input: credentials).status
            }

            func run(_ words: [String], at centre: Seat, input: String? = nil) throws -> Program.Result {
                try Program.run(
                    words + ["--data", centre.directory], input: input.map { Array($0.utf8) },
                    environment: ["XDG_RUNTIME_DIR": folder.url.path])
            }

            /// Reads Base32 (RFC 4648).
            static func decoded(_ text: String) -> [UInt8] {
                let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")
                let bits = text.compactMap { letters.firstIndex(of: $0) }.flatMap { value in
                    (0..<5).map { UInt8(value >> (4 - $0) & 1) }
                }
                return stride(from: 0, to: bits.count / 8 * 8, by: 8).map { start in
                    bits[start..<start + 8].reduce(0) { $0 << 1 | $1 }
                }
            }
        }

        private static let act = ["--act", "7", "--basis", "order on the centre"]

        /// Adds two operators at a centre of three voters.
        private func operators(_ group: CentreGroup.Group) throws -> (Person, Person) {
            let leader = try group.leader()
            return (try Person("first", at: leader), try Person("second", at: leader))
        }

        @Test func aNodeIsRemovedOnceAndOnlyAfterTheSecondOperatorAgrees() throws {
            let group = try CentreGroup.Group()
            let (first, second) = try operators(group)
            let leader = try group.leader()
            for person in [first, second] { #expect(try person.signIn(at: leader) == 0) }
            let node = try #require(group.nodes.first { $0 !== leader }).name

            let unknown = try first.run(["centre", "member", "remove", "centre-9"], at: leader)
            #expect(unknown.status == 1 && unknown.errors.contains("centre-9"), "\(unknown)")
            // The repeated command does not make a second request.
            for _ in 1...2 {
                let asked = try first.run(["centre", "member", "remove", node], at: leader)
                #expect(asked.status == 3 && asked.errors.contains("esep approve 1"), "\(asked)")
            }
            #expect(try group.members()[node] == "voter")
            let list = try second.run(["approve", "list", "--json"], at: leader).json.list
            #expect(list.count == 1 && list[0]["state"].text == "waiting", "\(list)")
            #expect(list.first?["request"]["nodes"].list.first?.text == node, "\(list)")

            let own = try first.run(["approve", "1"], at: leader)
            #expect(own.status == 1 && own.errors.contains("yourself"), "\(own)")
            let system = try leader.run(["approve", "1"])
            #expect(system.status == 1 && system.errors.contains("esep sign-in"), "\(system)")
            #expect(try group.members()[node] == "voter")

            let approved = try second.run(["approve", "1"], at: leader)
            #expect(approved.status == 0, "\(approved)")
            try untilTrue("the node is removed") { try group.members()[node] == "removed" }
            let again = try second.run(["approve", "1"], at: leader)
            #expect(again.status == 0, "\(again)")

            let journal = try leader.json(["journal", "show", "--limit", "100"]).list
            func lines(_ action: String) -> [String?] {
                journal.filter { $0["action"].text == action }.map { $0["officer"].text }
            }
            #expect(lines("approval.asked") == ["officer:first"])
            #expect(lines("approval.given") == ["officer:second"])
            #expect(lines("member.remove") == ["officer:first"])
        }

        @Test func aLostQuorumIsRecoveredByTwoOperators() throws {
            let group = try CentreGroup.Group()
            let (first, second) = try operators(group)
            let auditor = try Person("auditor", "auditor", at: group.leader())
            _ = try group.leader().done(["cluster", "config", "--officers", "required"] + Self.act)
            try group.settle()
            for node in group.nodes { node.kill() }
            let left = group.nodes[0]
            let sentence = try #require(try left.json(["centre", "recover", "apply"])["sentence"].text)
            let apply = ["centre", "recover", "apply", "--sentence", sentence]

            func lines(_ persons: Person...) -> [UInt8] {
                Array(persons.map { "\($0.login)\n\($0.credentials)" }.joined().utf8)
            }
            let nobody = try left.run(apply, input: [])
            #expect(nobody.status == 1 && nobody.errors.contains("first, second"), "\(nobody)")
            let alone = try left.run(apply, input: lines(first, first))
            #expect(alone.status == 1 && alone.errors.contains("agreed already"), "\(alone)")
            let wrong = try left.run(apply, input: Array("first\nwrong\n000000\n".utf8))
            #expect(wrong.status == 1 && wrong.errors.contains("is wrong"), "\(wrong)")
            let both = try left.run(apply, input: lines(first, second))
            #expect(both.status == 0, "\(both)")

            try left.start()
            try untilTrue("the auditor is signed in") { try auditor.signIn(at: left) == 0 }
            let journal = try auditor.run(["journal", "show", "--json", "--limit", "100"], at: left).json.list
            let recovery = journal.first { $0["action"].text == "centre.recovered" }
            #expect(recovery?["officer"].text == "officer:first and officer:second", "\(journal)")
        }
    }
}
