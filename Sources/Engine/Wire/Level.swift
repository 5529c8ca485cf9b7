/// A set of formats and rules that a program supports.
///
/// A centre runs at the levels from `oldest` to `newest`. Its leader raises the group's level by a log entry when
/// all members support the next one. Code that changes a stored or sent format, or a rule that voters apply, must check
/// the level in force first. Programs of different releases then derive the same rows from one log.
package struct Level: Hashable, Comparable, Sendable {
    package var number: UInt32

    package init(number: UInt32) {
        self.number = number
    }

    /// The formats of release 0.1.0. Territories with this program can connect. The level of a group that was never
    /// raised.
    package static let first = Level(number: 1)
    /// The third release. Its voters know officers and approvals, and write these decisions to the journal under names
    /// of their own.
    package static let third = Level(number: 3)
    /// The fourth release.
    package static let fourth = Level(number: 4)
    /// The fifth release.
    package static let fifth = Level(number: 5)
    /// The sixth release.
    package static let sixth = Level(number: 6)
    /// The seventh release.
    package static let seventh = Level(number: 7)
    /// The lowest level at which a group of the centre works. A store of an earlier release rises with the first leader
    /// after the upgrade, so its nodes are upgraded together.
    package static let oldest = fourth
    /// The highest level that this program supports. A node can be held at a lower one, so code that asks for the
    /// level of a node uses `LevelInForce.highest`.
    package static let newest = seventh
    /// The lowest level of a territory's program with which this centre works. There is no upper bound: a territory
    /// with a newer program works at the level of the centre. `ops/docs/operating/upgrading.md` states the same range.
    package static let oldestTerritory = first

    package static func < (left: Level, right: Level) -> Bool { left.number < right.number }

    /// Reads the highest level of a release from its name, such as `esep 3.0.1`: the first number. Returns nil if the
    /// name has no such number.
    package init?(release: String) {
        let version = release.split(separator: " ").last ?? ""
        guard let number = UInt32(version.prefix { $0 != "." }), number > 0 else { return nil }
        self.init(number: number)
    }
}

extension Greeting {
    /// Highest level of the program that runs the node. It is above `level` if an operator holds the node at an older
    /// level. The files and the way of joining depend on the program, not on the held level.
    package var programLevel: Level { max(level, Level(release: software) ?? level) }

    /// Returns the next step for an operator of this node, so that it supports a level.
    ///
    /// - Parameter release: a release that supports the level.
    package func remedy(for needed: Level, release: String) -> String {
        programLevel >= needed
            ? "start it there without `--highest-level \(level.number)`" : "install \(release) or a later release there"
    }

    /// Returns why a territory does not send its entries to the centre that sent this greeting. Returns nil if it does.
    /// A centre that was replaced by an older program could not read them.
    ///
    /// - Parameter current: level at which the territory's node has worked.
    package func refusalOfCentre(by current: Level, release: String) -> String? {
        guard level < current else { return nil }
        return """
            the centre (\(software)) supports the levels up to \(level.number), and this node (\(release)) has worked \
            at level \(current.number). Nothing was sent, and documents are still registered: at the centre, \
            \(remedy(for: current, release: release))
            """
    }

    /// Returns why a centre does not work with the territory's node that sent this greeting. Returns nil if it does.
    package func refusalOfTerritory(oldest: Level = .oldestTerritory, release: String) -> String? {
        guard level < oldest else { return nil }
        return """
            its program (\(software)) works at level \(level.number), and this centre (\(release)) works with \
            territories from level \(oldest.number) on. Nothing was accepted, and the node continues to register: \
            \(remedy(for: oldest, release: release))
            """
    }
}
