import Foundation

/// Handler for Ctrl-C while a change awaits its response. The node does not abandon a change when its client ends.
struct InterruptionNotice {
    /// Returns nil for a read, and if the program ignores or handles the signal already.
    init?(_ rule: RetryRule) {
        var present = sigaction()
        // The handler is the first member, whose name differs between C libraries. The default handler is zero.
        guard rule != .read, sigaction(SIGINT, nil, &present) == 0,
            withUnsafeBytes(of: present, { $0.load(as: UInt.self) }) == 0
        else { return nil }
        if rule == .write {
            signal(SIGINT) { _ in endProgram(advising: "Repeat the command to see the outcome.\n") }
        } else {
            signal(SIGINT) { _ in endProgram(advising: "Check the outcome before you repeat the command.\n") }
        }
    }

    func end() { signal(SIGINT, SIG_DFL) }
}

/// Prints the notice and ends the program by the signal. It runs in a signal handler, so it must not allocate.
private func endProgram(advising advice: StaticString) {
    let notice: StaticString = "esep: Interrupted. Unless this is a dry run, the change may still be made.\n  "
    _ = write(STDERR_FILENO, notice.utf8Start, notice.utf8CodeUnitCount)
    _ = write(STDERR_FILENO, advice.utf8Start, advice.utf8CodeUnitCount)
    signal(SIGINT, SIG_DFL)
    kill(getpid(), SIGINT)
}
