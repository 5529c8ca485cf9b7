import Foundation
import TestSupport
import Testing

extension ProcessTests {
    @Suite struct Demos {
        @Test func aVisitorFollowsThePrintedTextAndAnInterruptRemovesEverything() throws {
            let folder = try TemporaryFolder()
            let file = open(folder.path("output"), O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
            defer { close(file) }
            let demo = try Child(
                Program.path, ["demo", "--territories", "1", "--cards", "8000", "--in", folder.path("in")],
                streams: .init(output: file, errors: file))
            defer {
                demo.signal(SIGTERM)
                _ = demo.wait(seconds: 60)
            }
            var text = ""
            try untilTrue("the demo is ready", seconds: 300) {
                text = String(decoding: try TestFile.bytes(folder.path("output")), as: UTF8.self)
                return text.contains("The demo is ready") || !demo.isRunning
            }
            let lines = text.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
            let commands = lines.filter { $0.contains("--data") }.map { Array($0.dropFirst()) }
            try #require(commands.count == 3, "\(text)")
            let results = try commands.map { try Program.run($0) }
            #expect(results.allSatisfy { $0.status == 0 }, "\(results)")
            #expect(results[2].output.matches(of: /\n\d{4}-\d\d +[1-9]/).count > 12, "cards count in their own months")
            let totals = try Program.run(["query", "RF-1", "--by", "figure", "--json"] + commands[0].suffix(2))
            #expect(["OL-REC", "G-REC", "PS-CHECK"].allSatisfy { totals.output.contains($0) }, "\(totals)")

            let addresses = text.matches(of: /http:..127\.0\.0\.1:(\d+)/)
            try #require(addresses.count == 2)
            for role in ["registrar", "supervisor", "analyst", "requester", "dpo", "auditor", "operator"] {
                #expect(lines.count { [role + "1", role + "2"].contains($0.first) } == 2, "\(role)")
            }
            for (login, address) in zip(["analyst1", "registrar2"], addresses) {
                let row = try #require(lines.first { $0.first == login })
                let code = login == "analyst1" ? try Program.run(["demo", "--code", row[2]]).output : "\n"
                let signIn = try Program.run(
                    ["sign-in", login, "--password", "-", "--address", String(address.0)],
                    input: Array("\(row[1])\n\(code)".utf8),
                    environment: ["HOME": folder.url.path, "XDG_RUNTIME_DIR": ""])
                #expect(signIn.status == 0, "\(signIn)")
            }

            demo.signal(SIGINT)
            #expect(demo.wait(seconds: 60) == 0)
            #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path("in")) == [])
            for address in addresses { #expect((try? RawSocket(port: Int(address.1) ?? 0)) == nil) }
        }

        @Test(arguments: [["--code", "analyst1"], ["--territories", "0"], ["--cards", "5"]])
        func aWrongOptionIsNamedAndStartsNothing(_ option: [String]) throws {
            let result = try Program.run(["demo"] + option)
            #expect(result.status == 64 && result.output.isEmpty && result.errors.contains(option[0]), "\(result)")
        }
    }
}
