import ArgumentParser
import Foundation

/// Option value that should not be on a command line, where every user of the machine can read it.
package enum SecretWord {
    /// Returns the given value; for `-`, one line from standard input. Throws if more input is left.
    ///
    /// - Parameter reserved: number of later lines that other options read.
    package static func read(_ given: String, _ option: String, before reserved: Int = 0) throws -> String {
        guard given == "-" else { return given }
        prompt(option)
        guard let line = try StandardInput.next()?.trimmingCharacters(in: .whitespaces), !line.isEmpty else {
            throw empty(option)
        }
        try StandardInput.requireEnd(after: reserved)
        return line
    }

    /// Returns the values on all lines of standard input that are not blank. There is at least one.
    static func readList(_ option: String) throws -> [(line: Int, value: String)] {
        prompt(option)
        let lines = zip(1..., try StandardInput.all()).map { ($0, $1.trimmingCharacters(in: .whitespaces)) }
        let values = lines.filter { !$0.1.isEmpty }
        guard !values.isEmpty else { throw empty(option) }
        return values
    }

    private static func prompt(_ option: String) {
        if isatty(0) == 1 { FileHandle.standardError.write(Data("\(option): ".utf8)) }
    }

    private static func empty(_ option: String) -> ValidationError {
        ValidationError("With \(option) -, give the value on standard input. It was empty.")
    }
}
