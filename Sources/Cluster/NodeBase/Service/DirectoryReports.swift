/// Entries that only another copy of a territory's directory has.
package struct AdoptReport: Hashable, Sendable {
    /// Author of the log, and the last entry in that copy.
    package var author: UInt32
    package var last: UInt64
    /// Number of entries that only that copy has.
    package var entries: UInt64
    /// Unsent parts of that copy that damage has destroyed, such as `entries 12 to 19 of author 4`.
    package var lost: [String] = []
    /// Provisional numbers of the lost cards, as far as the numbers can be read.
    package var lostCards: [String] = []
    /// True if the lost parts can include unsent cards.
    package var hasLostEntries = false

    package init(author: UInt32, last: UInt64, entries: UInt64) {
        self.author = author
        self.last = last
        self.entries = entries
    }
}

/// Result of checking the files of a stopped node.
package struct VerifyReport: Hashable, Sendable {
    package struct Check: Hashable, Sendable {
        package enum Verdict: String, Hashable, Sendable {
            case good
            case damaged = "DAMAGED"
            case notCompared = "not compared"
        }

        package var name: String
        package var verdict: Verdict
        /// Extent of the comparison, or the fault and its place.
        package var finding: String
        package var passed: Bool { verdict == .good }

        /// Finding of a check that cannot begin yet, on a running node and on a stopped one.
        package static let deriving = """
            After an upgrade the centre derives its registers again, while it runs. Let the node run, and verify the \
            registers later
            """

        package init(name: String, verdict: Verdict, finding: String) {
            self.name = name
            self.verdict = verdict
            self.finding = finding
        }

        package init(name: String, passed: Bool, finding: String) {
            self.init(name: name, verdict: passed ? .good : .damaged, finding: finding)
        }
    }

    package var checks: [Check]

    package init(checks: [Check]) {
        self.checks = checks
    }
}
