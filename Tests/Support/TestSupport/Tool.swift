import Glibc

/// Output and exit status of a program that is installed on the machine.
package struct Tool: CustomStringConvertible {
    package let status: Int32
    package let output: String
    package var description: String { "exit \(status)\n\(output)" }

    /// Runs a program to its end.
    ///
    /// - Parameter words: name of the program and its arguments.
    package init(_ words: [String], environment: [String: String] = [:], seconds: Int = 60) throws {
        let folder = try TemporaryFolder()
        let file = open(folder.path("output"), O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
        defer { close(file) }
        let child = try Child(
            "/usr/bin/env", words, streams: .init(output: file, errors: file), environment: environment)
        guard let status = child.wait(seconds: seconds) else {
            child.kill()
            throw Child.Failure(description: "\(words[0]) did not end within \(seconds) s")
        }
        self.status = status
        output = String(decoding: try TestFile.bytes(folder.path("output")), as: UTF8.self)
    }
}
