/// Major version of a release.
///
/// The centre's members run one major version, so no rule depends on a level. Only the link tolerates a
/// difference: a territory can run an older release than the centre.
package struct Level: Hashable, Comparable, Sendable {
    package var number: UInt32

    package init(number: UInt32) {
        self.number = number
    }

    /// Level of a greeting or a store that names none.
    package static let first = Level(number: 1)
    /// Major version of this program.
    package static let newest = Level(number: 8)
    /// Oldest program of a territory with which this centre works. A release that changes a message of the link serves
    /// the old form, too. The next release deletes that form, and raises this constant.
    package static let oldestTerritory = Level(number: 7)

    package var isOlder: Bool { self < .newest }
    package var isNewer: Bool { self > .newest }
    /// False if a territory's program is too old for this centre.
    package var isServedTerritory: Bool { self >= .oldestTerritory }

    /// True if the program of this level was released with the text from which an edition was made, or after it.
    package func knowsEdition(ofLevel stated: Int) -> Bool { stated <= number }

    package static func < (left: Level, right: Level) -> Bool { left.number < right.number }
}

extension Greeting {
    /// Returns why a territory does not send its entries to the centre that sent this greeting. Returns nil if it does.
    /// An older program may be unable to read them.
    package func refusalOfCentre(release: String) -> String? {
        guard level.isOlder else { return nil }
        return """
            the centre (\(software)) has an older release than this node (\(release)). Nothing was sent, and documents \
            are still registered: upgrade the centre to \(release)
            """
    }

    /// Returns why a centre does not work with the territory's node that sent this greeting. Returns nil if it does.
    package func refusalOfTerritory(release: String) -> String? {
        guard !level.isServedTerritory else { return nil }
        return """
            its program (\(software)) works at level \(level.number), and this centre (\(release)) works with \
            territories from level \(Level.oldestTerritory.number) on. Nothing was accepted, and the node continues to \
            register: install \(release) there
            """
    }

    /// Returns why a member does not work with the node of the centre that sent this greeting. Returns nil if it does.
    package func refusalOfMember(release: String) -> String? {
        guard level != .newest else { return nil }
        return """
            it runs \(software), and this node runs \(release). All members of the centre need the same major version: \
            stop those that have the older one, install \(level.isOlder ? release : software), and start them again
            """
    }

    /// True if the sender's group has finished an upgrade to a release after this program.
    package var isOfLaterGroup: Bool { groupLevel.isNewer }
}
