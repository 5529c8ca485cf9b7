import Foundation

/// Journal of systemd. It reads the priority of a message from the beginning of each line.
package enum Journal {
    package enum Priority: Int, Sendable {
        case critical = 2, error, warning, notice, info, debug
    }

    /// True if the journal receives the program's stderr. A shell that started the program can have a journal, too, so
    /// the variable must name the open file.
    package static let receivesErrors = isNamed(ProcessInfo.processInfo.environment["JOURNAL_STREAM"], STDERR_FILENO)

    /// Returns true if the value of `JOURNAL_STREAM` names the file behind a descriptor.
    package static func isNamed(_ stream: String?, _ descriptor: Int32) -> Bool {
        guard let stream, let file = file(behind: descriptor) else { return false }
        return stream == file
    }

    /// Returns the name that `JOURNAL_STREAM` would give to the file behind a descriptor; nil if none is open.
    package static func file(behind descriptor: Int32) -> String? {
        var file = stat()
        return fstat(descriptor, &file) == 0 ? "\(file.st_dev):\(file.st_ino)" : nil
    }

    /// Returns every line of the text with its priority.
    package static func lines(_ text: String, _ priority: Priority) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).map { "<\(priority.rawValue)>\($0)" }
            .joined(separator: "\n")
    }
}
