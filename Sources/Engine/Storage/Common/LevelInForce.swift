import Synchronization
package import Wire

/// Last known level of the centre's group, which never falls, and the highest level of this node.
///
/// Code that writes or sends anything an older program cannot read must check `current` first.
package final class LevelInForce: Sendable {
    /// Highest level that this node supports: that of its program, or a lower one at which an operator holds the node.
    package let highest: Level
    private let held: Mutex<Level>

    package init(_ level: Level = .newest, highest: Level = .newest) {
        self.highest = highest
        held = Mutex(level)
    }

    /// Level of the centre's group. At a territory with an older program, it can be above `highest`.
    package var group: Level { held.withLock { $0 } }

    /// Level at which this node works.
    package var current: Level { min(group, highest) }

    /// - Returns: true if the level was lower before.
    @discardableResult
    package func raise(to level: Level) -> Bool {
        held.withLock { held in
            defer { held = max(held, level) }
            return level > held
        }
    }
}
