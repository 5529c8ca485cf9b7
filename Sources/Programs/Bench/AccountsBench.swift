import Foundation
import Terminal

/// Measures how long a stopped centre needs to derive all accounts again, with the command that operators use.
struct AccountsBench {
    let centre: StageNode
    let documents: Int

    /// Number of documents in the goal, and the seconds allowed for them.
    static let goalDocuments = 1_000_000.0
    static let goalSeconds = 60.0

    func run() async throws -> [Figure] {
        BenchRun.showStep("accounts: deriving them again from \(documents) documents")
        let begun = ContinuousClock.now
        let before = Self.childrensProcessorSeconds()
        let process = Process()
        process.executableURL = URL(fileURLWithPath: StageNode.program)
        process.arguments = ["node", "verify", "--accounts", "--data", centre.directory]
        process.standardInput = FileHandle.nullDevice
        let report = URL(fileURLWithPath: centre.directory + ".verified")
        try Data().write(to: report)
        process.standardOutput = try FileHandle(forWritingTo: report)
        try process.run()
        var peak = 0.0
        while process.isRunning {
            peak = max(peak, StageNode.memory(of: process.processIdentifier)?.peak ?? 0)
            try await Task.sleep(for: .milliseconds(20))
        }
        process.waitUntilExit()
        let output = try String(contentsOf: report, encoding: .utf8)
        guard process.terminationStatus == 0, output.contains(/[1-9][0-9]* register entries/) else {
            Console.complain(output)
            throw Failure(
                "The derived registers differ from the stored ones, or could not be derived.",
                remedy: "Read the messages above.")
        }
        let seconds = (ContinuousClock.now - begun) / .seconds(1)
        let scale = Self.goalDocuments / Double(documents)
        return [
            Figure(
                .accounts, "derived anew, for each million documents", seconds * scale, "s",
                goal: .atMost(Self.goalSeconds)),
            Figure(.accounts, "derived anew, all of them", seconds, "s"),
            Figure(.accounts, "CPU meanwhile", Self.childrensProcessorSeconds() - before, "s of CPU"),
            Figure(.accounts, "memory at most", peak, "MB", goal: .atMost(250)),
        ]
    }

    /// Returns the user and system time of all child processes that have ended.
    static func childrensProcessorSeconds() -> Double {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_CHILDREN.rawValue), &usage)
        func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1_000_000 }
        return seconds(usage.ru_utime) + seconds(usage.ru_stime)
    }
}
