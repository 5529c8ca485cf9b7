import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Commands of the manual's first hour, run block by block in one shell.
    @Suite(.serialized) struct FirstHour {
        /// Returns the command blocks of the page, and the last command, which stops the nodes.
        private static func commands() throws -> [String] {
            let page = try Repository.text(of: "ops/docs/quickstart.md")
            let start = try #require(page.range(of: "# A first hour")).upperBound
            let end = try #require(page.range(of: "\n**End.** `", range: start..<page.endIndex))
            let blocks = page[start..<end.lowerBound].components(separatedBy: "\n```\n")
            let last = page[end.upperBound...].prefix { $0 != "`" }
            return blocks.indices.filter { $0 % 2 == 1 }.map { blocks[$0] } + [String(last)]
        }

        @Test func theBlocksOfTheFirstHourShowRealResults() throws {
            var commands = try Self.commands()
            #expect(commands.count == 5)
            // The first line would build the program. The test uses the program that was built with the tests.
            let build = #"export PATH="$(ops/build):$PATH""#
            #expect(commands[0].hasPrefix(build + "\n"))
            let home = try TemporaryFolder()
            let program = try Program.folderForPath(in: home)
            commands[0] = commands[0].replacing(build, with: "export PATH=\"\(program):$PATH\"")
            let address = "127.0.0.1:7510"
            #expect(commands[1].contains(address))
            commands[1] = commands[1].replacing(address, with: "127.0.0.1:\(try Ports.free())")

            defer {
                for node in ["kz-75-1", "centre-1"] {
                    _ = try? Program.run(["node", "stop", "--data", home.path("esep/\(node)")])
                }
            }
            let marked = commands.enumerated().map { "echo '== \($0.offset)'\n\($0.element)\n" }.joined()
            try TestFile.write(marked.utf8, to: home.path("pasted"))
            let files = [
                open(home.path("pasted"), O_RDONLY | O_CLOEXEC),
                open(home.path("said"), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600),
            ]
            let shell = try Child(
                "/bin/bash", [], streams: .init(input: files[0], output: files[1], errors: files[1]),
                environment: ["HOME": home.url.path])
            for file in files { close(file) }
            let status = shell.wait(seconds: 120)
            let said = String(decoding: try TestFile.bytes(home.path("said")), as: UTF8.self)
            #expect(status == 0, "\(said)")
            let parts = said.components(separatedBy: "== ").dropFirst().map { $0 }
            try #require(parts.count == 5, "\(said)")

            #expect(!said.contains("esep: ") && !said.contains("command not found"), "\(said)")
            #expect(parts[1].contains("ready centre-1 ") && parts[1].contains("ready kz-75-1 "), "\(parts[1])")
            #expect(parts[2].contains(/accepted +1.000\n/) && parts[2].contains("is corrected"), "\(parts[2])")
            #expect(parts[3].contains(/IIN [0-9]{12} · born/), "a person of the generated cards is found: \(parts[3])")
            #expect(parts[2].contains(/accepted +1\n/) && parts[2].contains(/Local and provisional/), "\(parts[2])")
            #expect(parts[3].contains("person.find"), "the look is journaled: \(parts[3])")
            #expect(parts[3].contains(/1M\.01 .* KZ +[1-9][0-9]*\n/), "a month has figures: \(parts[3])")
        }
    }
}
