import Foundation

/// Installed program that reads a short text and prints its answer.
enum PipedProgram {
    /// Longest text. A pipe has room for it before the program reads.
    private static let longest = 60_000

    /// Returns what the program prints; nil if it is missing or fails.
    ///
    /// - Parameters:
    ///   - program: full path, so that no other program of the search path gets the text.
    ///   - text: not an argument, because other users of the machine can read arguments.
    static func output(of program: String, _ arguments: [String], reading text: String) -> [UInt8]? {
        guard text.utf8.count <= longest else { return nil }
        let (input, output) = (Pipe(), Pipe())
        let process = Process()
        process.executableURL = URL(fileURLWithPath: program)
        process.arguments = arguments
        process.standardInput = input
        process.standardOutput = output
        process.standardError = FileHandle.nullDevice
        do {
            try input.fileHandleForWriting.write(contentsOf: Data(text.utf8))
            try input.fileHandleForWriting.close()
            try process.run()
            let printed = try output.fileHandleForReading.readToEnd()
            process.waitUntilExit()
            return process.terminationStatus == 0 ? printed.map { [UInt8]($0) } : nil
        } catch {
            return nil
        }
    }
}
