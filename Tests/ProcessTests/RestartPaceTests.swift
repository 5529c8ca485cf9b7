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
            let shell = try Child(
                "/bin/sh",
                ["-c", "cd \"$RUNTIME_DIRECTORY\"; : >pause; sleep() { printf %s \"$1\" >pause; }; " + script],
                environment: ["RUNTIME_DIRECTORY": folder.url.path, "SERVICE_RESULT": result, "EXIT_STATUS": status])
            #expect(shell.wait(seconds: 60) == 0)
            return String(decoding: try TestFile.bytes(folder.path("pause")), as: UTF8.self)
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
