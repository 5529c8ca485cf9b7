/// Raises the feature level (`Wire.Level`) of the centre's group from the next entry of the Raft log on.
package struct LevelRaise: Hashable, Sendable {
    package var level: UInt32
    /// The version of the leader's program. An error message names it to the operator of a node whose program is too
    /// old.
    package var software: String

    package init(level: UInt32, software: String) {
        self.level = level
        self.software = software
    }
}
