import ArgumentParser
import Contract
import Foundation
import TestSupport
import Testing
import esep

/// Compares the program with the lists of what released programs offer (`Tests/Released`).
///
/// `ESEP_RELEASED=8.0.0 ops/test --filter ReleasedTests` writes the list of the present program.
struct ReleasedTests {
    private static let folder = "Tests/Released"
    private static let files = ["7.0.0"].map { "\(folder)/\($0).txt" }
    static let newRelease = ProcessInfo.processInfo.environment["ESEP_RELEASED"]

    /// Promises that the present release breaks on purpose, each with the words by which the changelog names it.
    private static let deliberateBreaks = [
        "Level is missing": "/v1/level", "LevelRequest is missing": "/v1/level",
        "POST /v1/level raiseLevel is missing": "/v1/level",
        "esep catalogue enact no longer takes [--coming]": "--coming",
        // The folder was optional only with `--coming`.
        "esep catalogue enact no longer takes [<1>]": "--coming",
        "esep catalogue export no longer takes [--coming]": "--coming",
        "esep cluster config no longer takes [--level=]": "--level",
        "esep node downgrade is missing": "node downgrade",
        "esep node init no longer takes [--highest-level=]": "--highest-level",
        "esep node start no longer takes [--highest-level=]": "--highest-level",
    ]

    private static func present() throws -> Promises {
        let request = #expect(throws: (any Error).self) {
            _ = try Esep.parseAsRoot(["--experimental-dump-help"])
        }
        let help = try JSONReader.read(Array(Esep.fullMessage(for: #require(request)).utf8))
        return try Promises(help: #require(help["command"]), api: OpenAPITests.document())
    }

    /// Runs a command that needs no node, and returns its exit status.
    private static func status(of call: String) async -> String {
        do {
            var command = try Esep.parseAsRoot(call.split(separator: " ").dropFirst().map(String.init))
            if var asking = command as? any AsyncParsableCommand { try await asking.run() } else { try command.run() }
            return "0"
        } catch {
            return String(Esep.exitCode(for: error).rawValue)
        }
    }

    @Test func everythingThatAReleaseOfferedExistsOrIsBrokenOnPurpose() throws {
        #expect(try Repository.files(under: Self.folder, suffix: ".txt") == Self.files)
        var present = try Self.present()
        var broken: Set<String> = []
        for file in Self.files {
            let released = try Promises(text: Repository.text(of: file))
            #expect(released.lines.count > 150, "\(file)")
            for (line, words) in released.lines where line.verb == .ends { present.lines[line] = words }
            broken.formUnion(released.broken(by: present))
        }
        #expect(broken.sorted() == Self.deliberateBreaks.keys.sorted())
    }

    @Test func theChangelogNamesEachDeliberateBreak() throws {
        let changelog = try Repository.text(of: "ops/docs/CHANGELOG.md")
        #expect(Set(Self.deliberateBreaks.values).filter { !changelog.contains($0) } == [])
    }

    @Test func callsThatFailStillEndWithTheSameStatus() async throws {
        var calls: [String: Set<String>] = [:]
        for file in Self.files {
            for (line, statuses) in try Promises(text: Repository.text(of: file)).lines where line.verb == .ends {
                calls[line.subject] = statuses
            }
        }
        #expect(calls.count > 10)
        for (call, statuses) in calls {
            let status = await Self.status(of: call)
            #expect(statuses == [status], "\(call)")
        }
    }

    @Test(.enabled(if: newRelease != nil, "only with ESEP_RELEASED"))
    func theListOfANewReleaseIsWritten() async throws {
        var present = try Self.present()
        let written = try Repository.files(under: Self.folder, suffix: ".txt")
        let last = try Promises(text: Repository.text(of: #require(written.last)))
        for line in last.lines.keys where line.verb == .ends {
            present.lines[line] = [await Self.status(of: line.subject)]
        }
        let path = Repository.root.appendingPathComponent("\(Self.folder)/\(Self.newRelease ?? "").txt").path
        try TestFile.write(Array(present.text.utf8), to: path)
    }

    @Test func aBrokenPromiseIsNamed() {
        let released = Promises(text: "esep a takes --x= [--y]\nRecord gives number [sum]\nesep b takes")
        let same = Promises(text: "esep a takes [--x=] [--y] [--z]\nRecord gives number sum more\nesep b takes")
        #expect(released.broken(by: same) == [])
        let broken = Promises(text: "esep a takes --x= --y --z\nRecord gives [number]")
        #expect(
            released.broken(by: broken) == [
                "Record no longer gives [sum]", "Record no longer gives number", "esep a no longer takes [--y]",
                "esep a now demands --z", "esep b is missing",
            ])
    }
}
