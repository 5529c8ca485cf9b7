package import ArgumentParser

/// Advice for a command line with an unknown command.
package struct CommandSuggestion {
    /// Command line up to the unknown word.
    package let typed: String
    /// Similar commands, the closest first.
    package let commands: [String]

    private static let limit = 5
    /// Commands by the words that other programs use for them.
    private static let synonyms = [
        "user": "officer", "users": "officer", "login": "sign-in", "logout": "sign-out", "audit": "journal",
        "snapshot": "backup", "version": "--version",
    ]

    /// Returns nil if the arguments name a command, or if no command is similar.
    package init?(_ arguments: [String], root: any ParsableCommand.Type) {
        let words = Array(arguments.prefix { !$0.hasPrefix("-") }.prefix(4))
        var (group, known) = (root, 0)
        for word in words {
            guard let next = group.configuration.subcommands.first(where: { $0._commandName == word }) else { break }
            (group, known) = (next, known + 1)
        }
        guard known < words.count, words[0] != "help", !group.configuration.subcommands.isEmpty else { return nil }
        let paths = Self.paths(below: root)
        if known == 0, let command = Self.synonyms[words[0].lowercased()] {
            let longer = [command] + words.dropFirst().prefix(1)
            typed = "\(root._commandName) \(words[0])"
            commands = [([root._commandName] + (paths.contains(longer) ? longer : [command])).joined(separator: " ")]
            return
        }
        // The last words can be arguments, and the first can be a wrong group.
        let starts = known > 0 && group.configuration.defaultSubcommand == nil ? [0, known] : [0]
        let phrases = starts.flatMap { start in (known..<words.count).reversed().map { words[start...$0] } }
        guard let found = phrases.lazy.map({ Self.closest(to: $0, in: paths) }).first(where: { !$0.isEmpty }) else {
            return nil
        }
        typed = ([root._commandName] + words[...known]).joined(separator: " ")
        commands = found.prefix(Self.limit).map { ([root._commandName] + $0).joined(separator: " ") }
    }

    package var text: String {
        "`\(typed)` is not a command. Did you mean:" + commands.map { "\n  \($0)" }.joined()
    }

    private static func paths(below group: any ParsableCommand.Type) -> [[String]] {
        group.configuration.subcommands.filter { $0.configuration.shouldDisplay }.flatMap { command in
            ([[]] + paths(below: command)).map { [command._commandName] + $0 }
        }
    }

    /// Returns the commands whose last words differ least from the phrase.
    private static func closest(to phrase: ArraySlice<String>, in paths: [[String]]) -> [[String]] {
        let scored = paths.filter { $0.count >= phrase.count }.compactMap { path -> (path: [String], edits: Int)? in
            let edits = zip(phrase, path.suffix(phrase.count)).compactMap { typos(in: $0, for: $1) }
            return edits.count == phrase.count ? (path, edits.reduce(0, +)) : nil
        }
        let fewest = scored.map(\.edits).min()
        return scored.filter { $0.edits == fewest }.map(\.path).sorted { $0.count < $1.count }
    }

    /// Returns the number of missing and extra letters; nil if the word is not similar to the name.
    private static func typos(in word: String, for name: String) -> Int? {
        let edits = Array(word.prefix(64).lowercased()).difference(from: Array(name)).count
        return edits <= (name.count > 6 ? 3 : 2) ? edits : nil
    }
}
