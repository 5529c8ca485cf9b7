import Foundation
import Law
import Synchronization
import Terminal

/// Lines of standard input for the values of options, in any Unicode encoding. A command takes its lines and then
/// calls `requireEnd`, so that it drops no input.
package enum StandardInput {
    private struct State {
        var bytes: [UInt8] = []
        var hasEnded = false
        var taken = 0

        /// Reads more bytes. Returns false at the end, or if none arrive in time. -1 waits without a limit.
        mutating func fill(milliseconds: Int32 = -1) throws -> Bool {
            var input = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
            guard !hasEnded, poll(&input, 1, milliseconds) != 0 else { return false }
            var buffer = [UInt8](repeating: 0, count: 1 << 16)
            let count = read(STDIN_FILENO, &buffer, buffer.count)
            guard count >= 0, bytes.count + count <= mostBytes else {
                let fault = count < 0 ? String(cString: strerror(errno)) : "it has more than \(mostBytes >> 20) MiB"
                throw Failure(
                    "Standard input cannot be read: \(fault). Nothing was done.",
                    remedy: "Give text with one value on each line.", exit: 64)
            }
            bytes += buffer[..<count]
            hasEnded = count == 0
            return !hasEnded
        }

        func unread() throws -> [String] {
            do throws(TextDecoder.Fault) {
                let text = String(decoding: try TextDecoder.text(of: bytes), as: UTF8.self)
                let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
                return lines.dropLast(lines.last == "" ? 1 : 0).dropFirst(taken).map(String.init)
            } catch {
                throw FileProblem(error)
            }
        }
    }

    private static let mostBytes = 1 << 20
    private static let state = Mutex(State())
    private static var isTerminal: Bool { Console.isTerminal(STDIN_FILENO) }
    /// Time in which the next line of a pasted text arrives at a terminal.
    private static let pasteMilliseconds: Int32 = 100

    /// Number of lines that `next` has returned.
    package static var linesTaken: Int { state.withLock { $0.taken } }

    /// Returns the next line; nil at the end.
    package static func next() throws -> String? {
        try state.withLock { state in
            while state.bytes.count(where: { $0 == UInt8(ascii: "\n") }) <= state.taken, try state.fill() {}
            guard let line = try state.unread().first else { return nil }
            state.taken += 1
            return line
        }
    }

    /// Returns all lines. At a terminal, these are one typed line or a pasted text.
    static func all() throws -> [String] {
        try state.withLock { state in
            while try state.fill(milliseconds: isTerminal && !state.bytes.isEmpty ? pasteMilliseconds : -1) {}
            return try state.unread()
        }
    }

    /// Throws if a line is left that is not blank.
    ///
    /// - Parameter reserved: number of lines that the command can still take.
    package static func requireEnd(after reserved: Int = 0) throws {
        try state.withLock { state in
            // A calling program can keep its pipe open until this command has ended.
            while try state.fill(milliseconds: isTerminal ? pasteMilliseconds : 3_000) {}
            let rest = try state.unread().dropFirst(reserved)
            if let extra = rest.firstIndex(where: { !$0.allSatisfy(\.isWhitespace) }) {
                throw Failure(
                    "Line \(state.taken + extra + 1) of standard input belongs to no option. Nothing was done.",
                    remedy: "Remove the extra lines, or run the command once for each value.", exit: 64)
            }
            if !state.hasEnded, !isTerminal, reserved == 0 {
                Console.complain("Standard input is still open. Nothing after line \(state.taken) is read.")
            }
        }
    }
}
