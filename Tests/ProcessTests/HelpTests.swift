import Foundation
import TestSupport
import Testing

extension ProcessTests {
    @Suite struct Helping {
        /// Line breaks of the source must not appear in paragraphs of the help, because they look wrong in a narrower
        /// terminal.
        @Test func theHelpOfEveryCommandFillsTheTerminal() throws {
            var commands = [try Program.run(["--experimental-dump-help"]).json["command"]]
            var count = 0
            while let command = commands.popLast() {
                commands += command["subcommands"].list
                count += 1
                let lines = (command["discussion"].text ?? "").split(separator: "\n", omittingEmptySubsequences: false)
                for (line, next) in zip(lines, lines.dropFirst()) where Self.isProse(line) && Self.isProse(next) {
                    Issue.record("\(command["commandName"].text ?? "esep"): broken after “\(line.suffix(30))”")
                }
            }
            #expect(count > 50)
        }

        /// The argument parser checks this only in a debug build.
        @Test func noCommandHasTwoOptionsOfOneName() throws {
            var commands = [try Program.run(["--experimental-dump-help"]).json["command"]]
            var count = 0
            while let command = commands.popLast() {
                commands += command["subcommands"].list
                let names = command["arguments"].list.flatMap { $0["names"].list }
                    .map { "\($0["kind"].text ?? "") \($0["name"].text ?? "")" }
                count += names.count
                #expect(Set(names).count == names.count, "\(command["commandName"].text ?? ""): \(names)")
            }
            #expect(count > 500)
        }

        /// Returns false for empty lines and for examples, which are indented.
        private static func isProse(_ line: Substring) -> Bool { !line.isEmpty && !line.hasPrefix(" ") }

        @Test func aMessageCannotControlTheTerminal() throws {
            let result = try Program.run(["node", "verify", "--data", "/nowhere/\u{1B}[2J"])
            #expect(result.status != 0)
            #expect(result.errors.contains("/nowhere/\u{FFFD}[2J"), "\(result)")
        }

        @Test func anOutputThatIsCutOffFailsTheCommandUnlessItsReaderLeft() throws {
            let command = "'\(Program.path)' generate --territory KZ-75 --count 600 --seed 1"
            let full = try Tool(["sh", "-c", "\(command) > /dev/full"])
            #expect(full.status == 1 && full.output.contains("No space left on device"), "\(full)")
            let closed = try Tool(["sh", "-c", "\(command) | head -c 1 > /dev/null"])
            #expect(closed.status == 0 && closed.output == "", "\(closed)")
        }

        /// Commands and options that only the changelog may name.
        private static let removed: Set<Substring> = ["downgrade", "--highest-level", "--level", "--coming"]

        /// Checks all calls like `esep node init|join --data DIR` in documents, comments and messages.
        @Test func documentsAndMessagesNameCommandsAndOptionsThatExist() throws {
            let program = Known(try Program.run(["--experimental-dump-help"]).json["command"])
            let files =
                try ["Sources", "Tests", "ops"].flatMap { try Repository.files(under: $0, suffix: ".md") }
                + Repository.files(under: "Sources", suffix: ".swift")
            var found: [String] = []
            var count = 0
            for file in ["README.md"] + files {
                // Splitting first is many times faster than a search of each line.
                let pieces = try Repository.text(of: file).components(separatedBy: "esep ")
                for (before, after) in zip(pieces, pieces.dropFirst()) {
                    // `./esep` and `--esep` are no calls. Two spaces separate a command from the next or its comment.
                    guard before.last.map({ !$0.isLetter && !"./-".contains($0) }) ?? true,
                        let call = after.prefixMatch(of: /[a-z](?:[^`#(")\\,;:\n ]| (?! ))*/)
                    else { continue }
                    let words = call.0.split(separator: " ")
                    // In code, texts like `esep log` are labels for hashes.
                    if file.hasSuffix(".swift"), program.commands[String(words[0])] == nil { continue }
                    if file.hasSuffix("/CHANGELOG.md"), words.contains(where: Self.removed.contains) { continue }
                    count += 1
                    if let fault = Self.fault(in: words, of: program) { found.append("\(file): \(fault)") }
                }
            }
            #expect(found == [])
            #expect(count > 200)
        }

        /// Command of the program with the names of its options. It is read once from JSON, because repeated access is
        /// slow.
        private struct Known {
            var commands: [String: Known] = [:]
            var options: Set<String> = []

            init(_ help: Reading) {
                for command in help["subcommands"].list { commands[command["commandName"].text ?? ""] = Known(command) }
                for argument in help["arguments"].list {
                    for name in argument["names"].list { options.insert(name["name"].text ?? "") }
                }
                // `esep approve 7` takes the options of its default subcommand.
                if let named = help["defaultSubcommand"].text { options.formUnion(commands[named]?.options ?? []) }
            }
        }

        /// Returns the first command or option of a call that does not exist, or nil if all exist.
        private static func fault(in call: [Substring], of program: Known) -> String? {
            var words = call[...]
            var commands = [program]
            while let word = words.first, word.first?.isLowercase == true,
                commands.contains(where: { !$0.commands.isEmpty })
            {
                let names = word.split { "|.".contains($0) }.map(String.init)
                let next = names.compactMap { name in commands.lazy.compactMap { $0.commands[name] }.first }
                if next.count != names.count { return "no command esep \(call.joined(separator: " "))" }
                commands = next
                words = words.dropFirst()
            }
            let options = (commands + [program]).reduce(into: Set<String>()) { $0.formUnion($1.options) }
            for word in words where word.hasPrefix("--") {
                let name = word.drop { $0 == "-" }.prefix { $0.isLetter || $0 == "-" }
                if !options.contains(String(name)) { return "no \(word) in esep \(call.joined(separator: " "))" }
            }
            return nil
        }
    }
}
