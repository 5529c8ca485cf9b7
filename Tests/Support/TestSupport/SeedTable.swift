import Foundation

/// Tables in `Tests/Seeds`. Each line has a seed or a name, and then a text about it.
package enum SeedTable {
    /// List of the planted bugs that no seed finds, each with its direct test.
    package static let unfound = "planted-unfound.txt"

    static func url(_ name: String) -> URL { Repository.root.appendingPathComponent("Tests/Seeds/\(name)") }

    /// Returns the first word of each line, and the rest of the line.
    package static func rows(_ name: String) throws -> [(String, String)] {
        let text = try String(contentsOf: url(name), encoding: .utf8)
        return text.split(separator: "\n").filter { !$0.hasPrefix("#") }.map { line in
            let words = line.split(separator: " ", maxSplits: 1)
            return (String(words[0]), words.count > 1 ? String(words[1]) : "")
        }
    }

    /// Returns true if the file has exactly these lines. With `SEEDS_REWRITE=1`, writes them first.
    package static func holds(_ lines: [String], in name: String) throws -> Bool {
        let text = lines.joined(separator: "\n") + "\n"
        if ProcessInfo.processInfo.environment["SEEDS_REWRITE"] == "1" {
            try text.write(to: url(name), atomically: true, encoding: .utf8)
        }
        return try String(contentsOf: url(name), encoding: .utf8) == text
    }
}
