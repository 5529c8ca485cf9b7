import Contract
import Law
import Terminal

/// Lines about the cluster's setup.
enum SetupText {
    static let running = "setup: " + SetupWords.running.en

    /// Writes to stderr, because stdout can be JSON, or a password slip that goes to another person.
    static func announceEnd(if endsSetup: Bool) {
        if endsSetup { Console.complain(SetupWords.ended.en + " See `esep sender list`.") }
    }
}
