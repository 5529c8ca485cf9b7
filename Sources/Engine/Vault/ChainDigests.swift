/// The digests of a chain along consecutive entries: before the first entry and after each one.
///
/// Computed once, outside of the centre's turn: SHA-256 over 1 MiB of entries takes longer than the rest of the turn.
package struct ChainDigests: Hashable, Sendable {
    package let before: Digest
    package let after: [Digest]

    package init(before: Digest, _ entries: some Collection<[UInt8]>) {
        self.before = before
        var last = before
        after = entries.map { entry in
            last = LogChain.digest(after: last, entry)
            return last
        }
    }

    private init(before: Digest, after: [Digest]) {
        self.before = before
        self.after = after
    }

    package var last: Digest { after.last ?? before }

    /// Returns the digests without the first `count` entries.
    package func dropFirst(_ count: Int) -> ChainDigests {
        ChainDigests(before: count == 0 ? before : after[count - 1], after: Array(after.dropFirst(count)))
    }
}
