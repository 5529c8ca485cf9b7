import Foundation
import TestSupport
import Testing

/// Runs the command with which the packaged service slows the restarts of a failing voter.
struct RestartPaceTests {
    @Test func onlyANodeOfTheCentreThatFailsAgainWaitsBeforeItsRestart() throws {
        let unit = try Repository.text(of: "ops/packaging/esep@.service").replacing("\\\n", with: " ")
        let script = try #require(unit.firstMatch(of: /ExecStopPost=\/bin\/sh -c '(.*)'/)).1.replacing("$$", with: "$")
        let folder = try TemporaryFolder()
        func pause(after result: String, _ status: String) throws -> String {
            let (shell, output) = (Process(), Pipe())
            shell.executableURL = URL(fileURLWithPath: "/bin/sh")
            shell.arguments = ["-c", "sleep() { printf %s \"$1\"; }; " + script]
            shell.currentDirectoryURL = folder.url
            shell.environment = [
                "PATH": "/usr/bin:/bin", "RUNTIME_DIRECTORY": folder.url.path, "SERVICE_RESULT": result,
                "EXIT_STATUS": status,
            ]
            shell.standardOutput = output
            try shell.run()
            defer { shell.waitUntilExit() }
            return String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        }
        let raft = folder.path("raft")
        try FileManager.default.createDirectory(atPath: raft, withIntermediateDirectories: false)
        #expect(try pause(after: "exit-code", "1") == "")
        #expect(try pause(after: "signal", "ILL") == "55")
        #expect(try pause(after: "success", "0") == "" && pause(after: "exit-code", "64") == "")
        try FileManager.default.setAttributes(
            [.modificationDate: Date(timeIntervalSinceNow: -200)], ofItemAtPath: folder.path("failed"))
        #expect(try pause(after: "exit-code", "1") == "")
        try FileManager.default.removeItem(atPath: raft)
        #expect(try pause(after: "exit-code", "1") == "", "a territory holds no elections")
    }
}
