import Foundation
import Synchronization
import Terminal

/// Restart of a node by `execv`, with the same process id. This is the simplest way to reopen all files of a node whose
/// store was replaced.
///
/// Meanwhile the node's socket is closed. A mark in the node's directory lets commands wait for the node instead of
/// failing.
package struct Restart: Sendable {
    private static let variable = "ESEP_RESTARTED"
    /// Longest wait of a command for a node that restarts. Before the restart, open requests have 20 seconds to end.
    /// Afterwards the node opens its store.
    package static let patience = Duration.seconds(60)
    private static let pause = Duration.milliseconds(50)

    private let mark: String
    private let ready = ReadyLine(isWritten: getenv(Restart.variable) != nil)

    /// - Parameter directory: the directory of the node.
    package init(directory: String) {
        mark = directory + "/restarting"
    }

    /// Prints the line `ready …` once, also if the process replaces itself later.
    package func say(ready line: String) { ready.write(line) }

    /// Lets commands wait for the node. Call this before the node's socket closes.
    package func announce() {
        // An error is ignored: without the mark, early commands only fail instead of waiting.
        try? "\(getpid())".write(toFile: mark, atomically: true, encoding: .utf8)
    }

    /// Replaces the process by a new one. Does not return.
    package func now() -> Never {
        if ready.isWritten { setenv(Self.variable, "1", 1) }
        // The new process inherits the blocked signals of this thread, and would not hear a request to stop.
        var none = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, nil)
        var words: [UnsafeMutablePointer<CChar>?] = CommandLine.arguments.map { strdup($0) } + [nil]
        execv("/proc/self/exe", &words)
        Console.complain("The node could not restart itself (error \(errno)). Start it again.")
        isDone()
        _exit(1)
    }

    /// Removes the mark, because the node's socket is open again.
    package func isDone() {
        unlink(mark)
    }

    /// True if the process that wrote the mark is alive, and so has not opened its socket yet.
    private var isRestarting: Bool {
        guard let text = try? String(contentsOfFile: mark, encoding: .utf8), let process = pid_t(text) else {
            return false
        }
        return kill(process, 0) == 0 || errno == EPERM
    }

    /// Sends a request. If the node is restarting or has no room for a connection, waits and sends the request again.
    ///
    /// - Parameters:
    ///   - patience: longest wait for the node.
    ///   - isUnsent: returns true for errors that prove that the request did not reach a node.
    ///   - isBusy: returns true if the node runs, but had no room for the connection.
    package func outlasting<Value>(
        within patience: Duration = Restart.patience, _ isUnsent: (any Error) -> Bool, isBusy: (any Error) -> Bool,
        _ ask: () async throws -> Value
    ) async throws -> Value {
        let begun = ContinuousClock.now
        while ContinuousClock.now - begun < patience {
            do {
                return try await ask()
            } catch  where isBusy(error) || isUnsent(error) && isRestarting {
                try await Task.sleep(for: Self.pause)
            }
        }
        return try await ask()
    }
}

/// Line `ready …`, which is printed only once.
private final class ReadyLine: Sendable {
    private let written: Mutex<Bool>

    init(isWritten: Bool) { written = Mutex(isWritten) }

    var isWritten: Bool { written.withLock { $0 } }

    func write(_ line: String) {
        written.withLock { isWritten in
            if !isWritten { Console.say(line) }
            isWritten = true
        }
    }
}
