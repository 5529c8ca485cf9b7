import ArgumentParser
import Terminal

/// Options that give the reasons for using personal data. The journal stores them with the officer's name.
package struct BasisOptions: ParsableArguments {
    @Option(help: "The legal basis of this query, for the audit log: a case, a request.") private(set) var basis:
        String?
    @Option(help: "The purpose of this query, for the audit log.") private var purpose: String?

    package init() {}

    /// Both reasons as query parameters.
    var given: [(String, String?)] { [("basis", basis), ("purpose", purpose)] }

    /// Prints a warning if a reason is missing. Call this after the answer, because a refusal names the options itself.
    func warnIfMissing() {
        let missing = [("--basis", basis), ("--purpose", purpose)].filter { $0.1 == nil }.map(\.0)
        guard !missing.isEmpty else { return }
        Console.complain(
            "the audit log has no basis for this query: next time add \(missing.joined(separator: " and "))")
    }
}
