import Synchronization
package import Wire

/// Last known level of the centre's group, and the highest level of this node. Neither falls.
///
/// Code that writes or sends anything an older program cannot read must check `current` first.
package final class LevelInForce: Sendable {
    private let highestAtStart: Level
    private let held: Mutex<(group: Level, decided: Level)>

    package init(_ level: Level = .newest, highest: Level = .newest) {
        highestAtStart = highest
        held = Mutex((level, .first))
    }

    /// Level of the centre's group. At a territory with an older program, it can be above `highest`.
    package var group: Level { held.withLock { $0.group } }

    /// Level up to which an operator has ended the holds of all nodes; the first level if none has done so.
    package var decided: Level { held.withLock { $0.decided } }

    /// Highest level that this node supports: that of its program, or a lower one at which an operator holds the node.
    package var highest: Level { max(highestAtStart, decided) }

    /// Level at which this node works.
    package var current: Level { min(group, highest) }

    /// - Returns: true if the level was lower before.
    @discardableResult
    package func raise(to level: Level) -> Bool {
        held.withLock { held in
            defer { held.group = max(held.group, level) }
            return level > held.group
        }
    }

    /// Ends the hold below this level. The node's directory must have the decision first, because other nodes rely on
    /// it from now on.
    package func note(decided level: Level) {
        held.withLock { $0.decided = max($0.decided, level) }
    }
}
