/// The upgrade entry: the first leader after an upgrade names the store from which the centre continues.
package struct LevelRaise: Hashable, Sendable {
    /// Major version of the leader's program.
    package var level: UInt32
    /// The version of the leader's program. An error message names it to the operator of a node whose program is too
    /// old.
    package var software: String
    /// Applied index at which the leader's store was migrated. A stored entry can lack it, and then has no effect.
    package var upgradedAfter: UInt64?

    package init(level: UInt32, software: String, upgradedAfter: UInt64? = nil) {
        self.level = level
        self.software = software
        self.upgradedAfter = upgradedAfter
    }
}
