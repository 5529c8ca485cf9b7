package import Vault

/// Batch of one author's log from a bundle. The type checks only the chain. The host has checked the signature and the
/// recipient.
package struct BundledBatch: Hashable, Sendable {
    package var author: UInt32
    package var first: UInt64
    /// Chained digests before the first entry and after the last.
    package var previous: Digest
    package var digest: Digest
    package var entries: [[UInt8]]

    package init(author: UInt32, first: UInt64, previous: Digest, digest: Digest, entries: [[UInt8]]) {
        self.author = author
        self.first = first
        self.previous = previous
        self.digest = digest
        self.entries = entries
    }

    /// Index of the last entry; the index before `first` if there are no entries.
    package var last: UInt64 { first - 1 + UInt64(entries.count) }

    /// True if the entries lead from `previous` to `digest`.
    package var isWhole: Bool {
        entries.reduce(previous) { LogChain.digest(after: $0, $1) } == digest
    }

    /// Returns the first index at which the archive has a different digest; nil if both logs agree as far as both go.
    package func disagreement<Failure>(
        upTo frontier: UInt64, archived: (UInt64) throws(Failure) -> Digest?
    ) throws(Failure) -> UInt64? {
        for (index, digest) in [(first - 1, previous), (last, digest)] where index <= frontier {
            guard try archived(index) == digest else { return index }
        }
        return nil
    }

    package enum Rest: Hashable, Sendable {
        /// The frontier includes the whole batch.
        case passed
        /// The remaining entries, to be proposed. They continue the digest `previous`.
        case continues(Batch, previous: Digest)
        /// The batch does not belong to the log at the frontier.
        case diverges
    }

    /// Returns the entries after the frontier. The earlier ones must lead to the frontier's digest.
    package func rest(after frontier: Frontier) -> Rest {
        let passed = Int(clamping: frontier.index + 1 - min(frontier.index + 1, first))
        guard passed < entries.count else { return .passed }
        let previous = entries[..<passed].reduce(previous) { LogChain.digest(after: $0, $1) }
        guard previous == frontier.digest else { return .diverges }
        let batch = Batch(
            author: author, first: first + UInt64(passed), entries: Array(entries[passed...]), digest: digest)
        return .continues(batch, previous: previous)
    }
}

/// Result of comparing the frontier of a receipt file with the territory's log.
package enum FrontierComparison: Hashable, Sendable {
    case agrees
    /// The territory's log ends before the frontier, because it was restored from an older copy.
    case isAhead
    /// The territory's log differs at the frontier.
    case differs

    /// Compares the frontier with the log.
    ///
    /// - Parameter own: this log's digest at that entry; nil if the log ends before it.
    package init(_ frontier: Frontier, last: UInt64, own: Digest?) {
        if frontier.index > last {
            self = .isAhead
        } else {
            self = own == frontier.digest ? .agrees : .differs
        }
    }

    /// Returns the refusal with which an online session would end after this comparison; nil if the logs agree.
    package func refusal(at frontier: UInt64, last: UInt64) -> Refusal? {
        switch self {
        case .agrees: nil
        case .isAhead:
            Refusal(
                code: .behind,
                reason: """
                    the centre has this log up to entry \(frontier), this node only up to \(last): it was restored \
                    from an older copy
                    """)
        case .differs:
            Refusal(code: .diverged, reason: "this node and the centre hold different logs up to entry \(frontier)")
        }
    }
}
