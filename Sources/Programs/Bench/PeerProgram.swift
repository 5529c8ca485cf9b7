import Foundation
import Terminal

/// Programs of other stores, for comparison.
enum PeerProgram {
    /// Returns the path of an installed program. Debian keeps the server of PostgreSQL outside the search path, in a
    /// folder for each release.
    static func find(_ program: String) -> String? {
        let servers = "/usr/lib/postgresql"
        let releases = (try? FileManager.default.contentsOfDirectory(atPath: servers)) ?? []
        let newest = releases.compactMap { Int($0) }.max().map { ["\(servers)/\($0)/bin"] } ?? []
        let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
        let folders: [String] = newest + path.split(separator: ":").map { String($0) }
        return folders.map { "\($0)/\(program)" }.first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    /// - Parameter account: account that runs the program if the caller is root; nil for the caller's own.
    static func start(
        _ program: String, _ arguments: [String], as account: String? = nil, output: Pipe? = nil
    ) throws -> Process {
        guard let path = find(program) else { throw Failure("\(program) is not installed.") }
        var words = [path] + arguments
        if let account, getuid() == 0 {
            // It replaces itself by the program, which so keeps the process id.
            words = ["/usr/bin/setpriv", "--reuid=\(account)", "--regid=\(account)", "--clear-groups"] + words
        }
        let process = Process()
        process.executableURL = URL(fileURLWithPath: words[0])
        process.arguments = Array(words.dropFirst())
        // The other account may not enter the caller's folder.
        process.currentDirectoryURL = URL(fileURLWithPath: "/")
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output ?? FileHandle.nullDevice
        process.standardError = process.standardOutput
        try process.run()
        return process
    }

    /// Runs a program to its end and returns its output, with its errors.
    @discardableResult
    static func run(_ program: String, _ arguments: [String], as account: String? = nil) throws -> String {
        let output = Pipe()
        let process = try start(program, arguments, as: account, output: output)
        let said = try output.fileHandleForReading.readToEnd() ?? Data()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            let last = String(decoding: said.suffix(2_000), as: UTF8.self)
            throw Failure("\(program) ended with \(process.terminationStatus): \(last)")
        }
        return String(decoding: said, as: UTF8.self)
    }
}
