package import Contract
import Foundation
import Synchronization

/// Output of the program: answers on stdout, everything else on stderr.
package enum Console {
    /// Prints text for people. Replaces characters that could control the terminal.
    package static func say(_ text: String) {
        write(Array((DisplayText.printableLines(text) + "\n").utf8), to: STDOUT_FILENO)
    }

    package static func complain(_ text: String) {
        let text = "esep: \(DisplayText.printableLines(text))"
        let lines = Journal.receivesErrors ? Journal.lines(text, .error) : text
        write(Array((lines + "\n").utf8), to: STDERR_FILENO)
    }

    /// Prints a value alone on stdout, where programs capture it, and a sentence for people on stderr.
    package static func say(value: String, explained sentence: String) {
        write(Array((DisplayText.printableLines(sentence) + "\n").utf8), to: STDERR_FILENO)
        say(value)
    }

    /// Prints JSON for programs on one line.
    package static func say(_ json: JSONValue) {
        // JSON allows these controls unescaped, but terminals obey them.
        var bytes: [UInt8] = []
        for scalar in json.line.unicodeScalars {
            switch scalar.value {
            case 0x7F...0x9F, 0x2028...0x202E, 0x2066...0x2069:
                bytes += "\\u\(String(0x10000 + scalar.value, radix: 16).dropFirst())".utf8
            default: bytes += scalar.utf8
            }
        }
        write(bytes + [UInt8(ascii: "\n")], to: STDOUT_FILENO)
    }

    /// Error number of the first failed write to stdout. A reader that closed its pipe, such as `head`, is no error.
    private static let outputError = Mutex<Int32?>(nil)

    /// Reason why stdout lacks a part of the answer; nil if it lacks nothing.
    package static var outputFailure: Failure? {
        outputError.withLock { $0 }.map { error in
            Failure(
                "The output is not complete, because it could not be written: \(String(cString: strerror(error))).",
                remedy: "Changes that the command was to make may have been made: check before you repeat it.")
        }
    }

    /// Reports a failed write to stdout, and lets stdout get the answers from now on. A command that repeats its work
    /// calls this after each round.
    package static func resumeOutput() {
        guard let failure = outputFailure else { return }
        complain(failure.description)
        outputError.withLock { $0 = nil }
    }

    /// Writes all bytes. Stops without an error if the output is closed. After another error, stdout gets nothing more
    /// until `resumeOutput`, and `outputFailure` gives the reason.
    package static func write(_ bytes: [UInt8], to descriptor: Int32) {
        let isOutput = descriptor == STDOUT_FILENO
        if isOutput, outputError.withLock({ $0 != nil }) { return }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Foundation.write(descriptor, $0.baseAddress, $0.count) }
            let error = errno
            if count > 0 {
                rest = rest.dropFirst(count)
            } else if isOutput, error == EAGAIN {
                // A program that shares the pipe can have made it non-blocking.
                var output = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
                _ = poll(&output, 1, -1)
            } else if error != EINTR {
                if isOutput, error != EPIPE { outputError.withLock { $0 = error } }
                return
            }
        }
    }

    /// False after the reader of stdout has closed its pipe, or after a write has failed. A long answer can then end.
    package static var hasReader: Bool {
        var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
        return outputFailure == nil && (poll(&output, 1, 0) <= 0 || output.revents & Int16(POLLERR) == 0)
    }

    package static func isTerminal(_ descriptor: Int32) -> Bool { isatty(descriptor) == 1 }

    /// Columns of the terminal on stdout, or 120 if it reports none, as a serial line does. Nil for a pipe or a file.
    package static var screenWidth: Int? {
        var size = winsize()
        guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0 else { return nil }
        return size.ws_col > 0 ? Int(size.ws_col) : 120
    }
}
