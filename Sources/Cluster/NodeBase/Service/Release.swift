package import Transport
package import Wire

/// Release of this program.
package enum Release {
    /// The first number equals `Level.newest`.
    package static let version = "8.0.0"
    /// Name of the program in greetings, in the journal and in error messages.
    package static let software = "esep " + version
    /// Major version of this program.
    package static let level = Level.newest.number
}

extension Configuration {
    /// Settings of a connection whose greeting names this program, and no group.
    package static var ofThisRelease: Configuration {
        var configuration = Configuration()
        configuration.software = Release.software
        return configuration
    }

    /// - Parameter groupLevel: Returns the major version of this member's group. Called for each greeting.
    package init(groupLevel: @escaping @Sendable () -> Level) {
        self = .ofThisRelease
        self.groupLevel = groupLevel
    }
}
