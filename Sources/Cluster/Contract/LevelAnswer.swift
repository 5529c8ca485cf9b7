/// `POST /v1/level`: raises the level of the cluster.
package struct LevelRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("LevelRequest", Self.self)

    package var level: UInt64
    @DefaultedMember package var isDryRun: Bool

    package init(level: UInt64, isDryRun: Bool) {
        self.level = level
        self.isDryRun = isDryRun
    }
}

package struct LevelAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Level", Self.self)

    /// Level in force after the request.
    package var level: UInt64
    /// False for a dry run, and if an operator has decided on this level before.
    package var changed: Bool

    package init(level: UInt64, changed: Bool) {
        self.level = level
        self.changed = changed
    }
}
