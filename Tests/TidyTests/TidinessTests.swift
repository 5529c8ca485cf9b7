import TestSupport
import Testing

/// Checks rules of style that the formatter does not check.
struct TidinessTests {
    static func ours(under folder: String) throws -> [String] {
        try Repository.files(under: folder, suffix: ".swift")
    }

    static func lines(of path: String) throws -> [Substring] {
        try Repository.text(of: path).split(separator: "\n", omittingEmptySubsequences: false)
    }

    /// Text that pure modules must not contain, each with the alternative.
    static let bannedInPureModules: [(word: String, instead: String)] = [
        (".now", "take the time from the event"),
        (".random", "return a range and let the shell draw"),
        (".shuffled(", "return a range and let the shell draw"),
        ("Date(", "take the time from the event"),
        ("UUID(", "take the bytes from the event"),
        ("SystemRandomNumberGenerator", "return a range and let the shell draw"),
        ("print(", "return an effect"),
        ("Task {", "return an effect"),
        ("async ", "a pure module does not wait"),
    ]

    /// Returns a line without its comment.
    static func code(of line: Substring) -> Substring {
        line.includes("//") ? line.firstRange(of: "//").map { line[..<$0.lowerBound] } ?? line : line
    }

    /// Returns true if a line contains the word, but not as the end of a longer word (`isUpToDate(` is no `Date(`).
    static func hasWord(_ line: Substring, _ word: String) -> Bool {
        guard line.includes(word) else { return false }
        return line.ranges(of: word).contains { range in
            guard range.lowerBound > line.startIndex, word.first?.isLetter == true else { return true }
            return !line[line.index(before: range.lowerBound)].isLetter
        }
    }

    @Test func pureModulesUseNoClockNoChanceAndNoOutput() throws {
        var found: [String] = []
        for (path, module) in try Arrows.files() where Arrows.pure.contains(module) {
            for (number, line) in try Self.lines(of: path).enumerated() {
                for banned in Self.bannedInPureModules where Self.hasWord(Self.code(of: line), banned.word) {
                    found.append("\(path):\(number + 1): \(banned.word) – \(banned.instead)")
                }
            }
        }
        #expect(found == [])
    }

    /// New cards are data, and so are the lives in which generated cards follow each other. So no literal in the code
    /// is the code of a card. Only the program's help and the contract may contain such a code, as an example within a
    /// longer text.
    @Test func noCardIsNamedInSwift() throws {
        let names = try Repository.files(under: "Sources/Law/LawData/Editions", suffix: ".json")
            .compactMap { $0.split(separator: "/").last?.dropLast(".json".count) }
        let kinds = Set(names.filter { $0.contains("-") }.map(String.init))
        #expect(kinds.count >= 33)
        let code = try Regex("[A-Z]{2}-[0-9]+")
        var found: [String] = []
        for path in try Self.ours(under: "Sources") {
            let teaches = path.hasPrefix("Sources/Programs/") || path == "Sources/Cluster/Contract/OpenAPI.swift"
            for (number, line) in try Self.lines(of: path).enumerated() {
                let text = Self.code(of: line)
                for match in text.matches(of: code) where kinds.contains(String(text[match.range])) {
                    let isWhole =
                        text[..<match.range.lowerBound].last == "\"" && text[match.range.upperBound...].first == "\""
                    if isWhole || !teaches { found.append("\(path):\(number + 1): \(line)") }
                }
            }
        }
        #expect(found == [])
    }

    static let bannedEverywhere = [
        "TO" + "DO", "FIX" + "ME", "try" + "!", "fatalError(\"to", "us" + "leep(", "Thread" + ".sleep",
    ]

    @Test func noFileHasPostponedWorkOrForcedCalls() throws {
        var found: [String] = []
        for folder in ["Sources", "Tests"] {
            for path in try Self.ours(under: folder) {
                for (number, line) in try Self.lines(of: path).enumerated() {
                    for banned in Self.bannedEverywhere where line.includes(banned) {
                        found.append("\(path):\(number + 1): \(banned)")
                    }
                }
            }
        }
        #expect(found == [])
    }

    /// Its functions for paths end the process for a name of one letter. `URL` has the same ones.
    @Test func noPathIsTakenApartAsAnNSString() throws {
        #expect(try Self.ours(under: "Sources").filter { try Repository.text(of: $0)[...].includes("NSString") } == [])
    }

    @Test func uncheckedConcurrencyHasACommentWithItsProof() throws {
        var found: [String] = []
        for path in try Self.ours(under: "Sources") {
            let lines = try Self.lines(of: path)
            for (number, line) in lines.enumerated()
            where line.includes("@unchecked " + "Sendable") || line.includes("nonisolated" + "(unsafe)") {
                let above = lines[max(0, number - 6)...number]
                if !above.contains(where: { $0.contains("//") }) { found.append("\(path):\(number + 1)") }
            }
        }
        #expect(found == [], "write a comment above that proves why this is safe")
    }

    /// Within a trap, a bare `exit` returns the status from before the trap, so a failed run would pass.
    @Test func noScriptWithATrapReportsAFailureByABareExit() throws {
        for path in ["ops/test", "ops/check", "ops/lib.sh", "cluster/demo"] {
            #expect(try Self.lines(of: path).filter { $0.hasSuffix("|| exit") } == [], "\(path)")
        }
    }

    /// Only a line with a raw string may be longer, because such a string cannot be wrapped.
    @Test func linesAreAtMost120Columns() throws {
        var found: [String] = []
        for folder in ["Sources", "Tests"] {
            for path in try Self.ours(under: folder) {
                for (number, line) in try Self.lines(of: path).enumerated()
                where line.count > 120 && !line.contains("#\"") {
                    found.append("\(path):\(number + 1): \(line.count) columns")
                }
            }
        }
        #expect(found == [])
    }

    /// Otherwise a core file of the command would contain keys.
    @Test func commandsThatOpenTheKeysOfANodeForbidCoreFiles() throws {
        var count = 0
        for path in try Self.ours(under: "Sources/Programs/esep") {
            for type in try Repository.text(of: path).split(separator: "\nstruct ").dropFirst()
            where type.contains("OpenOptions(") {
                count += 1
                #expect(type.contains("Secrecy.begin()"), "\(path): \(type.prefix { $0 != ":" })")
            }
        }
        #expect(count >= 8)
    }

    @Test func everyModuleHasADesignPage() throws {
        let folders = Set(try Arrows.files().map { $0.path.split(separator: "/").prefix(3).joined(separator: "/") })
        let found = folders.sorted().filter { ((try? Repository.text(of: "\($0)/DESIGN.md")) ?? "").count < 400 }
        #expect(found == [], "half a page for each module: its purpose, its invariants, its limits")
    }

    @Test func theTopLevelHasOnlyTheAgreedNames() throws {
        let allowed: Set<String> = ["Package.swift", "Sources", "Tests", "cluster", "ops", "README.md"]
        let names = try Repository.topLevel().filter { !$0.hasPrefix(".") && $0 != "Package.resolved" }
        #expect(Set(names).subtracting(allowed) == [])
    }
}
