import ArgumentParser
import Client
@testable import ClientCommands
import Contract
import Foundation
import Terminal
import TestSupport
import Testing
import esep

/// Tests of the file of sessions, and of commands that use a session or a token.
@Suite struct SessionTests {
    private let folder: TemporaryFolder
    private let environment: [String: String]
    private var file: SessionFile { .ofUser(environment) }
    private var path: String { folder.path("esep/sessions.json") }

    init() throws {
        folder = try TemporaryFolder()
        environment = ["XDG_RUNTIME_DIR": folder.url.path]
    }

    private func entry(_ node: String, _ session: String) -> SessionFile.Entry {
        SessionFile.Entry(node: node, login: "a.serikova", role: "registrar", session: session)
    }

    /// Runs a command with `--data` of this test's folder.
    private func run(_ words: String..., variables: [String: String] = [:]) async throws {
        let arguments = words + ["--data", folder.url.path]
        let command = try #require(try Esep.parseAsRoot(arguments) as? any AsyncParsableCommand)
        try await Credential.$environment.withValue(environment.merging(variables) { $1 }) {
            var command = command
            try await command.run()
        }
    }

    // MARK: File

    @Test func onlyTheUserCanReadTheSessions() throws {
        try file.keep(entry("/a", "1"))
        let mode = try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
        #expect(mode == 0o600)
        try FileManager.default.setAttributes([.posixPermissions: 0o644], ofItemAtPath: path)
        #expect(throws: Failure.self, "another user may have copied the session") { try file.entry(for: "/a") }
        #expect(throws: Failure.self) { try file.keep(entry("/a", "2")) }
    }

    @Test func eachNodeHasOneSession() throws {
        try file.keep(entry("/a", "1"))
        try file.keep(entry("/b", "2"))
        try file.keep(entry("/a", "3"))
        #expect(try file.entry(for: "/a")?.session == "3")
        #expect(try file.entry(for: "/b")?.session == "2")
        try file.forget(entry("/a", "1"))
        #expect(try file.entry(for: "/a")?.session == "3", "a newer session stays")
        try file.forget(entry("/a", "3"))
        #expect(try file.entry(for: "/a") == nil)
        #expect(try file.entry(for: "/b") != nil)
    }

    @Test func aDamagedFileHoldsNoSession() throws {
        try file.keep(entry("/a", "1"))
        try TestFile.write(Array("[{\"node\":".utf8), to: path)
        #expect(try file.entry(for: "/a") == nil)
        try file.keep(entry("/a", "2"))
        #expect(try file.entry(for: "/a")?.session == "2")
    }

    @Test func withoutARuntimeFolderTheSessionsAreInTheHomeFolder() throws {
        let missing = ["XDG_RUNTIME_DIR": folder.path("missing"), "HOME": folder.url.path]
        try SessionFile.ofUser(missing).keep(entry("/a", "1"))
        #expect(FileManager.default.fileExists(atPath: folder.path(".cache/esep/sessions.json")))
        #expect(try file.entry(for: "/a") == nil)
    }

    // MARK: Commands

    /// Otherwise the next command would run as the system account, also for an officer who was disabled.
    @Test func afterTheEndOfASessionEachCommandIsRefusedUntilTheOfficerSignsOut() async throws {
        let ended = CannedNode.Answer.problem(
            "not-signed-in", status: 401, "The session has ended.", remedy: "Sign in.")
        let good = CannedNode.Answer(status: 200, body: .array([]))
        let node = try CannedNode(directory: folder.url.path, [good, ended, ended, ended, good])
        defer { node.close() }
        try file.keep(entry(folder.url.path, "s3cret"))
        try await run("officer", "list")
        for _ in 0..<2 { await #expect(throws: ExitCode(1)) { try await run("officer", "list") } }
        try await run("sign-out")
        try await run("officer", "list")
        let areBearing = node.requests.map { $0.lowercased().contains("authorization: bearer s3cret\r\n") }
        #expect(areBearing == [true, true, true, true, false])
    }

    @Test func aTokenOfAProgramReplacesTheSession() async throws {
        let node = try CannedNode(
            directory: folder.url.path, Array(repeating: .init(status: 200, body: .array([])), count: 2))
        defer { node.close() }
        try file.keep(entry(folder.url.path, "session"))
        try TestFile.write(Array("of-file\n".utf8), to: folder.path("token"))
        try await run("officer", "list", variables: ["ESEP_TOKEN": "of-variable"])
        try await run(
            "officer", "list", "--token-file", folder.path("token"), variables: ["ESEP_TOKEN": "of-variable"])
        #expect(node.requests.count == 2)
        #expect(node.requests.first?.contains("Bearer of-variable\r\n") == true)
        #expect(node.requests.last?.contains("Bearer of-file\r\n") == true)
        try TestFile.write(Array("two lines\r\nX: y".utf8), to: folder.path("token"))
        await #expect(throws: ExitCode(1)) { try await run("officer", "list", "--token-file", folder.path("token")) }
        #expect(node.requests.count == 2, "nothing was sent")
    }

    @Test func onlyATokenCannotReadEditions() throws {
        let connection = try Connection.parse(["--data", folder.url.path])
        func mayRead(_ variables: [String: String]) throws -> Bool {
            try Credential.$environment.withValue(environment.merging(variables) { $1 }) {
                try connection.mayUse(.listEditions)
            }
        }
        #expect(try mayRead([:]), "the node judges a caller who has not signed in")
        #expect(try !mayRead(["ESEP_TOKEN": "of-a-program"]))
        try file.keep(entry(folder.url.path, "s3cret"))
        #expect(try mayRead([:]))
    }

    @Test func aRequestForTwoOfficersEndsWithItsOwnStatus() async throws {
        let remedy = "Another operator signs in and runs `esep approve 7`."
        let node = try CannedNode(
            directory: folder.url.path,
            Array(repeating: .problem("needs-second-officer", status: 409, "It waits.", remedy: remedy), count: 2))
        defer { node.close() }
        await #expect(throws: ExitCode(3)) { try await run("cluster", "token", "--role", "centre") }
        let connection = try Connection.parse(["--data", folder.url.path])
        let problem = await #expect(throws: ProblemAnswer.self) {
            try await Credential.$environment.withValue(environment) {
                _ = try await connection.withClient { try await $0.bytes(.issueToken) }
            }
        }
        let command = "esep approve 7 --data \(folder.url.path)"
        #expect(problem?.remedy == "Another operator signs in and runs `\(command)`.")
        _ = try Esep.parseAsRoot(command.split(separator: " ").dropFirst().map(String.init))
    }

    @Test func aMonitorReportsAnEndedSessionAsUnknown() async throws {
        let node = try CannedNode(
            directory: folder.url.path,
            [
                .problem("not-signed-in", status: 401, "The session has ended.", remedy: "Sign in."),
                .problem("no-leader", status: 503, "The centre has no leader.", remedy: "Wait."),
            ])
        defer { node.close() }
        try file.keep(entry(folder.url.path, "s3cret"))
        await #expect(throws: ExitCode(3)) { try await run("cluster", "check", "--nagios") }
        await #expect(throws: ExitCode(2)) { try await run("cluster", "check", "--nagios") }
    }

    @Test func signingOutForgetsTheSessionEvenIfTheNodeIsDown() async throws {
        try file.keep(entry(folder.url.path, "1"))
        await #expect(throws: ExitCode(1)) { try await run("sign-out") }
        #expect(try file.entry(for: folder.url.path) == nil)
        try await run("sign-out")
    }

    @Test func theAdviceToSignInNamesTheSameNode() throws {
        let connection = try Connection.parse(["--data", "/srv/node 1"])
        let problem = ProblemAnswer(code: "not-signed-in", status: 401, title: "", detail: "")
        #expect(connection.advised(problem, nil).remedy.text.hasSuffix("esep sign-in LOGIN --data '/srv/node 1'"))
        let token = connection.advised(problem, .token("t", source: "ESEP_TOKEN"))
        #expect(token.remedy.contains("ESEP_TOKEN"))
    }

    @Test(arguments: [
        ("http://127.0.0.1:80", true), ("http://localhost:80", true), ("http://[::1]:80", true),
        ("https://node.example:443", true), ("http://node.example", false), ("HTTP://127.example.org", false),
        ("http://10.0.0.1", false),
    ])
    func credentialsAreOnlySentWhereOthersCannotReadThem(address: String, isPrivate: Bool) throws {
        let connection = Connection()
        if isPrivate {
            try connection.requirePrivacy(of: address)
        } else {
            #expect(throws: Failure.self) { try connection.requirePrivacy(of: address) }
        }
    }

    @Test func passwordAndCodeAreTwoLines() throws {
        func read(_ lines: String...) throws -> [String?] {
            var rest = lines[...]
            let (password, code) = try OwnPassword.read { rest.popFirst() }
            return [password, code]
        }
        #expect(try read("word", "123 456") == ["word", "123456"])
        #expect(try read("word", "") == ["word", nil])
        #expect(try read("word") == ["word", nil])
        #expect(throws: Failure.self) { try read("", "123456") }
    }
}
