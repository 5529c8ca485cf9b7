/// Rank of an entry among those that open the same record. The lowest decides on which day and for which territory the
/// record counts, whichever entry arrived first.
package struct OpeningRank: Hashable, Comparable, Sendable {
    /// True if the clock of the author was ahead of the centre's. Such an opening comes after all others.
    package var isSuspect: Bool
    package var stamp: Stamp
    package var at: LogAddress

    package init(isSuspect: Bool, stamp: Stamp, at: LogAddress) {
        self.isSuspect = isSuspect
        self.stamp = stamp
        self.at = at
    }

    package static func < (left: OpeningRank, right: OpeningRank) -> Bool {
        (left.isSuspect ? 1 : 0, left.stamp, left.at) < (right.isSuspect ? 1 : 0, right.stamp, right.at)
    }
}
