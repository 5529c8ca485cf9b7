import Foundation
import TestSupport
import Testing

/// Checks that the files, functions and sections exist that the documents name.
struct ManualTests {
    static var inCode: Regex<(Substring, Substring)> { /`([^`]+)`/ }

    static func documents() throws -> [String] {
        let names = try ["Sources", "Tests", "ops"].flatMap { try Repository.files(under: $0, suffix: ".md") }
        return ["README.md"] + names
    }

    /// Returns the files and folders of the repository, without build products.
    static func paths() throws -> Set<String> {
        let files = try ["Sources", "Tests", "ops", "cluster"].flatMap { try Repository.files(under: $0, suffix: "") }
        return Set(files + ["Package.swift", "README.md", "Sources", "Tests", "ops", "cluster"])
    }

    /// Returns all endings of the paths: `Node/Links/Peers.swift`, `Links/Peers.swift`, `Links/Peers`, ….
    static func endings(of paths: Set<String>) -> Set<String> {
        var found: Set<String> = []
        for path in paths {
            var rest = path[...]
            while true {
                found.insert(String(rest))
                if rest.hasSuffix(".swift") { found.insert(String(rest.dropLast(".swift".count))) }
                guard let slash = rest.firstIndex(of: "/") else { break }
                rest = rest[rest.index(after: slash)...]
            }
        }
        return found
    }

    /// Returns the path in a code span: `ops/test` for `ops/test --full drills`. A part in capitals stands for any
    /// name, so the path ends before it.
    static func path(in code: Substring) -> String? {
        guard let word = code.split(separator: " ").first, word.contains("/"), !word.hasPrefix("/"),
            word.allSatisfy({ $0.isLetter || $0.isNumber || "_+./-".contains($0) })
        else { return nil }
        let parts = word.split(separator: "/").prefix { part in
            !part.prefix { $0.isLetter || $0.isNumber }.allSatisfy { $0.isUppercase || $0.isNumber }
        }
        return parts.joined(separator: "/")
    }

    @Test func everyPathInTheDocumentsExists() throws {
        let endings = Self.endings(of: try Self.paths())
        var found: [String] = []
        var count = 0
        for document in try Self.documents() {
            for (number, line) in try TidinessTests.lines(of: document).enumerated() {
                for match in line.matches(of: Self.inCode) {
                    // Paths with other first parts are routes, or files of a node.
                    guard let path = Self.path(in: match.1), let first = path.split(separator: "/").first,
                        path.contains("/"), endings.contains(String(first))
                    else { continue }
                    count += 1
                    if !endings.contains(path) { found.append("\(document):\(number + 1): \(path)") }
                }
            }
        }
        #expect(found == [])
        #expect(count > 150)
    }

    /// Other users of a machine see the arguments of its commands. `-` reads the number from standard input.
    @Test func noExampleGivesAPersonsNumberAsAnArgument() throws {
        var (found, count): ([String], Int) = ([], 0)
        for document in try Self.documents() + ["cluster/demo"] {
            for line in try TidinessTests.lines(of: document) {
                count += line.ranges(of: "--iin -").count
                if line.contains(/--iin [^-]/) { found.append("\(document): \(line)") }
            }
        }
        #expect(found == [])
        #expect(count > 5)
    }

    /// Returns the anchor that the repository's pages give to a heading.
    static func anchor(of heading: Substring) -> String {
        String(
            heading.drop { $0 == "#" }.dropFirst().lowercased()
                .compactMap { $0 == " " ? "-" : $0.isLetter || $0.isNumber || "-_".contains($0) ? $0 : nil })
    }

    @Test func everyLinkBetweenTheDocumentsHasATarget() throws {
        let paths = try Self.paths()
        var found: [String] = []
        var count = 0
        for document in try Self.documents() {
            for match in try Repository.text(of: document).matches(of: /\]\(([^)\s]+)\)/)
            where !match.1.contains("://") {
                count += 1
                let parts = match.1.split(separator: "#", omittingEmptySubsequences: false)
                var folders = document.split(separator: "/").dropLast()
                for part in parts[0].split(separator: "/") {
                    if part == ".." { folders = folders.dropLast() } else { folders.append(part) }
                }
                let target = parts[0].isEmpty ? document : folders.joined(separator: "/")
                guard paths.contains(target) else {
                    found.append("\(document): \(match.1)")
                    continue
                }
                guard parts.count > 1 else { continue }
                let anchors = try TidinessTests.lines(of: target).filter { $0.hasPrefix("#") }.map(Self.anchor)
                if !anchors.contains(String(parts[1])) { found.append("\(document): \(match.1)") }
            }
        }
        #expect(found == [])
        #expect(count > 40)
    }

    /// A citation is the word "design", a comma, and a heading of `Sources/DESIGN.md` in quotation marks, on one line.
    @Test func everyHeadingThatACommentCitesExists() throws {
        let headings = try TidinessTests.lines(of: "Sources/DESIGN.md").filter { $0.hasPrefix("#") }
        var found: [String] = []
        var count = 0
        for path in try Repository.files(under: "Sources", suffix: "") + Repository.files(under: "Tests", suffix: "")
        where [".swift", ".proto", ".md", ".c"].contains(where: path.hasSuffix) {
            for text in try Repository.text(of: path).components(separatedBy: "design, \"").dropFirst() {
                let cited = String(text.prefix { $0 != "\"" })
                count += 1
                if !headings.contains(where: { $0.hasSuffix("# \(cited)") }) { found.append("\(path): \(cited)") }
            }
        }
        #expect(found == [])
        #expect(count > 40)
    }

    /// Reference tables are for look-up, and may be longer.
    @Test func noPageOfTheManualHasOver3500Words() throws {
        let tables = ["commands", "http-api", "legal-compliance", "metrics"].map { "ops/docs/reference/\($0).md" }
        var found: [String] = []
        var count = 0
        for page in try Self.documents() where !tables.contains(page) {
            let words = try Repository.text(of: page).split(whereSeparator: { $0.isWhitespace }).count
            count += 1
            if words > 3_500 { found.append("\(page): \(words) words") }
        }
        #expect(found == [], "divide the page by reader and job")
        #expect(count > 10)
    }

    /// Checks the page that leads a reader from file to file: the named files exist and declare the named functions.
    @Test func theWayOfADocumentNamesExistingFilesAndFunctions() throws {
        let sources = try TidinessTests.ours(under: "Sources")
        let way = try TidinessTests.lines(of: "ops/docs/design/code-tour.md")
        var found: [String] = []
        var count = 0
        for row in way where row.hasPrefix("| `") {
            let cells = row.split(separator: "|")
            var text = ""
            for name in cells[0].matches(of: Self.inCode) {
                let files = sources.filter { $0.hasSuffix("/\(name.1).swift") }
                if files.count != 1 { found.append("\(name.1): \(files.count) files") }
                for file in files { text += try Repository.text(of: file) }
            }
            for name in cells[1].matches(of: /`([a-z][A-Za-z]*)`/) {
                count += 1
                let declaration = try Regex("(func|var|case) \(name.1)\\b")
                if text.firstMatch(of: declaration) == nil { found.append("\(cells[0]): no \(name.1)") }
            }
        }
        #expect(found == [])
        #expect(count > 50)
    }
}
