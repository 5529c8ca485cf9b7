import Foundation
import Law
import TestSupport
import Testing

extension ProcessTests {
    /// Jobs of the operators' manual, from its own text, after the end of setup.
    @Suite(.serialized) struct ManualJobs {
        private static let check = "esep cluster check --nagios --data centre-1"

        /// Returns a valid IIN for each number.
        private static func iin(_ number: Int) throws -> String {
            let valid = (0..<10).lazy.compactMap { last -> String? in
                let digits = "8001013" + String(String(10_000 + number * 10 + last).suffix(4))
                let check = Identification.checkDigit(ofFirstEleven: Array(digits.utf8))
                return check.map { digits + String(UnicodeScalar($0)) }
            }
            return try #require(valid.first)
        }

        /// Joins one more node of the centre with the block that the manual has for `centre-2`.
        private func join(_ number: Int, _ shell: ManualShell, _ block: String) throws {
            try shell.run(
                block.replacing("centre-2", with: "centre-\(number)").replacing("10.0.0.2:", with: "10.0.0.\(number):"))
        }

        /// Runs the first week, and returns the block that joins a node of the centre.
        private func firstWeek(_ shell: ManualShell) throws -> String {
            let blocks = try ManualShell.blocks(of: "First week", in: "install.md")
            let joining = try #require(blocks.first { $0.text.contains("--name centre-2") }).text
            for (kind, text) in blocks {
                if kind == "csv" {
                    let parts = text.components(separatedBy: "IIN")
                    let table = try parts.indices.map { try ($0 == 0 ? "" : Self.iin($0)) + parts[$0] }.joined()
                    try TestFile.write(table.utf8, to: shell.home.path("officers.csv"))
                    continue
                }
                // The manual says the following steps in words.
                if text.contains("kz-75-1.secret") {
                    try shell.run("esep cluster token --territory KZ-75 --data centre-1")
                } else if text.contains("esep backup key") {
                    for login in ["d.akhmetov", "s.omarova"] { try shell.run("esep sign-in \(login) --data centre-1") }
                } else if text.contains("cluster check") {
                    for name in ["centre-2", "centre-3", "kz-75-1"] { try shell.backUp(name) }
                }
                let output = try shell.run(text)?.output ?? ""
                if text.contains("officer add-list") {
                    #expect(output.contains("officers: required") && output.contains("setup: ended"), "\(output)")
                }
                #expect(!text.contains("backup rehearse") || !output.contains("Move the secret"))
                guard text == joining else { continue }
                try shell.run("esep cluster token --role centre --data centre-1")
                try join(3, shell, joining)
            }
            return joining
        }

        private func expectGreen(_ shell: ManualShell) throws {
            let statuses = shell.nodes.values.filter { $0.node != nil }.map {
                "esep node status --nagios --data \($0.name)"
            }
            for command in [Self.check] + statuses {
                var result = try shell.shell(shell.local(command))
                for _ in 0..<30 where result.status != 0 {
                    Moment.pass(milliseconds: 2_000)
                    result = try shell.shell(shell.local(command))
                }
                #expect(result.status == 0, "\(result)")
            }
        }

        /// Adds registrars as a list, for two operators.
        private func addClerks(_ count: Int, _ shell: ManualShell) throws {
            let rows = (1...count).map { "clerk-\($0),Clerk \($0),registrar,City office,registrar,KZ-75\n" }
            let table = "login,name,post,body,role,territory\n" + rows.joined()
            try TestFile.write(table.utf8, to: shell.home.path("clerks.csv"))
            try shell.run(
                """
                esep officer add-list clerks.csv --out one --act 24-k --basis appointment --data centre-1 # d.akhmetov
                esep approve N --out two --data centre-1 # s.omarova
                """)
        }

        private func warnings(_ shell: ManualShell, until isReached: (String) -> Bool) throws -> String {
            var said = ""
            try untilTrue("the check has the expected warnings") {
                said = try shell.shell(shell.local(Self.check)).output
                return isReached(said)
            }
            return said
        }

        private func signsIn(_ login: String, _ password: String, _ shell: ManualShell) throws -> Bool {
            let command = shell.local("esep sign-in \(login) --password - --data kz-75-1")
            return try shell.shell(command, as: login, input: password + "\n").status == 0
        }

        @Test func theFirstWeekEndsGreenAndStolenNodesCanBeFinished() throws {
            let shell = try ManualShell()
            let joining = try firstWeek(shell)
            try expectGreen(shell)
            for address in ["10.0.0.2:443", "10.0.0.3:443"] {
                let trusted = "--noproxy '*' --cacert lib/centre-1/tls/web-authority.pem"
                try shell.run("curl -fsS -o /dev/null \(trusted) https://\(address)/v1/catalogue")
            }
            try shell.run(
                """
                esep cert issue --name kz-75.example.kz --out stick --data centre-1 # d.akhmetov
                esep approve N --out stick --data centre-1 # s.omarova
                """)
            let modes = try shell.shell("stat -c '%a %n' stick/*").output
            #expect(modes == "644 stick/authority.pem\n644 stick/cert.pem\n600 stick/key.pem\n")

            if LongRun.isWanted { try addClerks(495, shell) }
            let old = try #require(shell.officers["a.serikova"]).password
            shell.nodes["kz-75-1"]?.stop()
            shell.nodes["centre-2"]?.kill()
            _ = try warnings(shell) { $0.hasPrefix("CENTRE WARNING") }
            let begun = ContinuousClock.now
            let steps = try ManualShell.blocks(of: "Stolen nodes", in: "recovery.md").map(\.text)
            try #require(steps.count == 3)
            try shell.run(steps[0])
            try untilTrue("both nodes have restarted with the new authority") {
                try shell.shell("cmp lib/centre-[13]/tls/authority.pem && ! cmp lib/centre-[12]/tls/authority.pem")
                    .status == 0
            }
            var said = try warnings(shell) { $0.contains("still trust the former authority: kz-75-1.") }
            #expect(said.contains("not reset since the new authority: a.serikova, "), "\(said)")
            #expect(said.contains("bundle rekey --close") && said.contains("no backup"), "\(said)")

            for step in steps.dropFirst() { try shell.run(step) }
            said = try warnings(shell) { !$0.contains("not reset") && !$0.contains("bundle rekey") }
            #expect(said.contains("still trust the former authority: kz-75-1."), "\(said)")
            try shell.start("kz-75-1")
            _ = try warnings(shell) { $0.contains(/no backup with the new authority: [^.]*kz-75-1/) }

            try shell.run("esep cluster token --role centre --data centre-1 # d.akhmetov")
            try shell.run("esep approve N --data centre-1 # s.omarova")
            try join(4, shell, joining)
            for verb in ["add", "promote"] { try shell.run("esep centre member \(verb) centre-4 --data centre-1") }
            for name in ["centre-1", "centre-3", "centre-4", "kz-75-1"] { try shell.backUp(name) }
            try expectGreen(shell)
            if LongRun.isWanted { print("Stolen nodes, \(shell.officers.count) officers: \(.now - begun)") }

            for login in ["a.serikova"] + (LongRun.isWanted ? ["clerk-495"] : []) {
                let password = try #require(shell.officers[login]).password
                try untilTrue("the new password of \(login) works") { try signsIn(login, password, shell) }
            }
            #expect(try !signsIn("a.serikova", old, shell))
        }
    }
}
