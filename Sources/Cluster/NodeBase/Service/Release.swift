package import Storage
import Transport
package import Wire

/// Release of this program.
package enum Release {
    /// The first number equals `Level.newest`, so that an operator can see which release supports a level.
    package static let version = "7.0.0"
    /// Name of the program in greetings, in the journal and in error messages.
    package static let software = "esep " + version
    /// Highest level that this program supports, and at which a node can be held.
    package static let highestLevel = Level.newest.number
    /// Lowest level at which a node of this program works.
    package static let lowestLevel = Level.oldest.number
}

extension Configuration {
    /// - Parameters:
    ///   - level: highest level of this node.
    ///   - groupLevel: Returns the level in force in this node's group. Called for each greeting.
    package init(level: Level, groupLevel: @escaping @Sendable () -> Level = { .first }) {
        self.init()
        software = Release.software
        self.level = level
        self.groupLevel = groupLevel
    }

    /// Greets with the present levels of a running node of the centre.
    package init(member levels: LevelInForce) {
        self.init(level: levels.highest) { levels.current }
        decidedLevel = { levels.decided }
    }
}
